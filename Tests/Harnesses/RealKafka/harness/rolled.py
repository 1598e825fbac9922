"""Runs `cluster.sh` against running machines while a client produces records.

Each instance in a local AWS API (moto) maps to a lab machine: terminating the instance cuts the machine's power, and launching
one boots it. Commands reach the machines over SSH.
"""
import shutil
import subprocess
import threading
import time

from . import checks, clusters, local_api  # noqa: F401  # registers the scenarios that these depend on
from .kafka import Client, longest_pause
from .machine import Failed
from .network import REGION
from .places import sh
from .runner import Skipped, scenario

# Selects Debian's SSH user, and an AMI that exists in the local API.
OPTIONS = ["--set", "instance.operating_system=debian-12", "--set", f"instance.image={local_api.IMAGE}",
           "--set", "network.administrators=[10.42.0.0/24]"]


class Amazon:
    """A local AWS API with one instance per machine, and the cluster.sh that calls it."""

    def __init__(self, lab, machines):
        if not local_api.MOTO:
            raise Skipped(local_api.MISSING)
        self.lab, self.machines, self.folder = lab, {machine.node.id: machine for machine in machines}, lab.folder / "amazon"
        self.instances = {}
        self.api = local_api.LocalAPI(self.folder, REGION, lab.profile.name)
        (self.folder / "ssh").write_text(f'#!/bin/sh\nexec {shutil.which("ssh")} -F {self.folder}/config "$@"\n')
        (self.folder / "ssh").chmod(0o755)
        # Commands go by SSH, and volumes are attached by the script.
        for name in ("no-agent", "no-claim"):
            (self.folder / name).touch()
        self.environment = self.api.operator_environment | {"PATH": f"{self.folder}:{self.api.operator_environment['PATH']}"}
        sh("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.folder / "key")
        for machine in machines:
            self.admit(machine)
        self.ended, self.follower = threading.Event(), threading.Thread(target=self.follow, daemon=True)
        self.follower.start()

    def close(self):
        """Stops the polling thread, then the API server."""
        self.ended.set()
        self.follower.join()
        self.api.close()

    def admit(self, machine):
        """Authorizes the SSH key, as an EC2 key pair would."""
        key = (self.folder / "key.pub").read_text().strip()
        machine.out(f"id admin || useradd -m -s /bin/bash admin; echo 'admin ALL=(ALL) NOPASSWD:ALL' > /etc/sudoers.d/admin; "
                    f"mkdir -p ~admin/.ssh; echo '{key}' > ~admin/.ssh/authorized_keys; systemctl unmask ssh; systemctl start ssh")

    def follow(self):
        """Polls the API and applies instance launches and terminations to the machines."""
        while not self.ended.wait(2):
            rows = self.api.rows("ec2 describe-instances --filters Name=instance-state-name,Values=running",
                                 "Reservations[].Instances[].[Tags[?Key=='kafka-broker-id']|[0].Value, InstanceId, PrivateIpAddress]")
            found = {int(broker): (instance, address) for broker, instance, address in rows}
            for broker, machine in self.machines.items():
                before, now = self.instances.get(broker), found.get(broker)
                if before and before != now:
                    self.lab.note(f"the instance of broker {broker} was terminated")
                    machine.kill()
                if now and before != now:
                    self.instances[broker] = now
                    lines = [f"Host {address}\nHostName {self.machines[one].address}\n" for one, (_, address) in self.instances.items()]
                    (self.folder / "config").write_text("".join(lines) + f"Host *\nIdentityFile {self.folder}/key\nUserKnownHostsFile /dev/null\n")
                    if before:
                        machine.new_instance(now[0])
                        machine.power_on()
                        machine.wait_for_shell()
                        self.admit(machine)
                    else:
                        # The machine was started before its instance, and cluster.sh compares the ids.
                        machine.out(f"echo {now[0]} > /var/lib/cloud/data/instance-id")

    def cluster(self, *words, until=None):
        """Runs cluster.sh, which must succeed, or print `until` if that is given. Its progress is written to the report."""
        started, name = time.monotonic(), self.lab.profile.name
        progress = self.lab.report / f"{name}-cluster.txt"
        with open(progress, "a") as errors:
            done = subprocess.run([self.lab.profile.folder / name / "cluster.sh", *words], env=self.environment,
                                  stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=errors, text=True)
        if self.api.denials:
            raise Failed(self.api.denials)
        if until not in progress.read_text() if until else done.returncode:
            raise Failed(f"cluster.sh {' '.join(words)}: exit {done.returncode}: {progress.read_text()[-1500:]}")
        self.lab.note(f"cluster.sh {' '.join(words)} took {time.monotonic() - started:.0f} s: {done.stdout.strip()}")
        return done.stdout


def rolled(lab, machines):
    """Rolls out a new compose file, then replaces an instance, without interrupting clients."""
    profile = lab.profile
    options = profile.arguments[1:] + OPTIONS
    profile.render(*options, is_new=True)
    amazon = Amazon(lab, machines)
    try:
        amazon.cluster("launch")
        client = Client(profile.release, profile.bootstrap)
        producer = client.produce("orders", -1, rate=50, prefix=8)
        answered = []
        reader = threading.Thread(target=lambda: answered.append(client.acknowledged(producer, None)), daemon=True)
        reader.start()
        for machine, node in zip(machines, profile.render(*options, "--set", "broker.log.retention.hours=720"), strict=True):
            machine.node, machine.user_data = node, node.user_data
        checks.expect(amazon.cluster("roll"), "All brokers are up to date.\n", "the output of roll")
        amazon.cluster("replace", "2")
        producer.terminate()
        reader.join()
    finally:
        amazon.close()
    values, said = answered[0]
    if len(values) < 1000:
        raise Failed(f"only {len(values)} records acknowledged: {said[-500:]}")
    lab.note(f"{len(values)} records acknowledged during the rollout; the longest pause was {longest_pause(said):.1f} s")
    for machine in machines:
        checks.is_up(lab, machine, [node.id for node in profile.nodes])
    checks.records_are_there(lab, machines[0], machines[0].records + values)
    return machines


for name in ("prod", "kraft-prod"):
    scenario(f"{name}-rolled", "cluster.sh rolls out a setting and replaces a broker during writes; no records are lost", after=name)(rolled)
