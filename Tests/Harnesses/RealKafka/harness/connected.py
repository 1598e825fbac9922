"""A workstation whose cluster.sh runs under the operator's policy, and reaches the lab's machines as through Systems Manager."""
import json
import pathlib
import shlex
import shutil
import socketserver
import subprocess
import threading
from collections.abc import Callable

from . import container_images, local_api, manual
from .machine import Failed, Machine
from .network import REGION, address
from .places import guest, has_kafka_runtime, program, sh
from .profile import Node
from .workstation import Workstation


class Agent(socketserver.StreamRequestHandler):
    """Runs a command as root and without HOME, as the document AWS-RunShellScript does."""

    def handle(self) -> None:
        instance, path = self.rfile.readline().decode().split()
        machine = self.server.workstation.machine(instance)
        if machine and machine.is_on and machine.answers():
            self.wfile.write(machine.out(f"exec 2> /dev/null; unset HOME\n{pathlib.Path(path).read_text()}", 3600).encode())


class ConnectedWorkstation(Workstation):
    # While this is true, a new instance in the last node's zone gets no machine.
    is_last_node_late: Callable[[], bool] = staticmethod(lambda: False)

    def launch(self) -> None:
        """Leaves the account and the directory empty."""
        shutil.rmtree(self.lab.profile.folder)
        (self.api.lab / "latest").write_text(f"{local_api.IMAGE}\n")
        agent = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Agent)
        agent.workstation, agent.daemon_threads = self, True
        threading.Thread(target=agent.serve_forever, daemon=True).start()
        self.environment = self.api.operator_environment | {
            "SSM_AGENT": str(guest / "ssm-agent"), "SSM_AGENT_PORT": str(agent.server_address[1]), "CALM": "0", "PATIENCE": "900"}

    def shell(self, commands: str, status: int = 0, typed: str = "") -> str:
        """Returns all that the commands printed."""
        with open(self.directory / "printed", "w") as output:
            done = subprocess.run(["bash", "-ec", f"kafka-cloud-init() {{ '{program}' \"$@\"; }}\n{commands.replace('us-east-1', REGION)}"], input=typed,
                                  cwd=self.directory, env=self.environment, stdout=output, stderr=subprocess.STDOUT, text=True)
        self.record(commands, self.printed)
        if done.returncode != status:
            raise Failed(f"`{commands.strip()}` exited with status {done.returncode}: {self.printed[-1500:]}")
        return self.printed

    @property
    def printed(self) -> str:
        """The output of the last commands, also while they run."""
        return (self.directory / "printed").read_text(errors="replace")

    def secrets(self, user: str) -> pathlib.Path:
        return self.directory / "output/orders/secrets" / user

    def create_files(self) -> None:
        """Follows the tutorial up to the launch."""
        self.shell(manual.block("docs/tutorial.md", "init") + manual.block("docs/tutorial.md", "render"))
        self.read_files()

    def read_files(self) -> None:
        self.lab.profile.nodes = self.lab.profile.read_nodes()
        if has_kafka_runtime:
            self.lab.internet.images |= container_images.images_for([node.compose for node in self.lab.profile.nodes], self.lab.is_emulated)

    def apply(self) -> None:
        self.zone = self.zone or self.api.aws("route53 list-hosted-zones", "HostedZones[].Id")
        super().apply()
        for machine in self.lab.machines:
            if machine.is_on:
                sh("ln", "-sf", machine.console_path, self.api.lab / f"console-{machine.instance_id}")

    def follow_instance(self, instance: str, state: str, zone: str, address: str) -> None:
        if self.machine(instance) or zone != self.lab.profile.nodes[-1].zone or not self.is_last_node_late():
            super().follow_instance(instance, state, zone, address)

    def back_up(self, machine: Machine) -> str:
        """Takes a snapshot of a running broker, with the volume's tags, as a backup policy with CopyTags does."""
        volume = machine.volumes["data"]
        tags = [{"Key": key, "Value": value} for key, value in self.api.rows(f"ec2 describe-volumes --volume-ids {volume.id}", "Volumes[].Tags[].[Key, Value]")]
        specification = shlex.quote(json.dumps([{"ResourceType": "snapshot", "Tags": tags}]))
        snapshot = self.api.aws(f"ec2 create-snapshot --volume-id {volume.id} --tag-specifications {specification}", "SnapshotId")
        self.fill_snapshot(snapshot, machine)
        return snapshot

    def fill_snapshot(self, snapshot: str, machine: Machine) -> None:
        self.snapshots[snapshot] = self.lab.copy(machine.volumes["data"])

    def start(self, node: Node, slot: int, instance: str) -> Machine:
        """cluster.sh knows its DNS records by the instances' addresses."""
        private = self.api.aws(f"ec2 describe-instances --instance-ids {instance}", "Reservations[].Instances[].PrivateIpAddress")
        self.addresses[private], self.lab.internet.instance_addresses[address(slot)] = address(slot), private
        return super().start(node, slot, instance)
