"""The Auto Scaling recipe of a cluster's README, followed against a local AWS API whose instance is a virtual machine.

The cluster has one broker, because three emulated machines need more than two cores.
"""
import base64
import re
import shlex
import threading

from . import checks, local_api
from .machine import Failed
from .places import checkout, program, sh
from .profile import Node
from .runner import Skipped, scenario
from .scenarios import need_client


def commands(page: str) -> str:
    """The indented lines of a Markdown text."""
    return "".join(re.findall(r"^    (.*\n)", page, re.M))


def profile() -> str:
    """The commands of docs/paste.md that create the hosted zone and render the profile."""
    section = (checkout / "docs/paste.md").read_text().partition("## An Auto Scaling group\n")[2].partition("\n## ")[0]
    return commands(section).replace("us-east-1a,us-east-1b,us-east-1c", "us-east-1a --brokers 1").replace("us-east-1", "eu-west-1")


def recipe(readme: str) -> str:
    """The README's steps up to the backups, which moto lacks."""
    return commands(re.split(r"\*\*Step \d+: (?:Network|Backups)\.", readme)[1])


class Account:
    """An AWS account with the recipe's resources. Its attachments and DNS records take effect in the lab."""

    def __init__(self, lab):
        if not local_api.MOTO:
            raise Skipped(local_api.MISSING)
        self.lab, self.directory = lab, lab.folder / "group"
        self.api = local_api.LocalAPI(self.directory, "eu-west-1", "orders")
        lab.internet.aws_port = self.api.port
        options = shlex.join([*lab.profile.arguments[1:], "--set", f"instance.image={local_api.IMAGE}"])
        self.shell(f'kafka-cloud-init() {{ if [ "$1" = render ]; then set -- "$@" {options}; fi; {program} "$@"; }}\n{profile()}')
        self.shell(recipe((self.directory / "output/orders/README.md").read_text()))
        self.node = Node(self.directory / "output/orders/broker-1")
        self.volume = lab.volume(id=self.api.aws("ec2 describe-volumes --filters Name=tag:kafka-broker-id,Values=1", "Volumes[].VolumeId"))

    def shell(self, commands: str) -> str:
        return sh("bash", "-euo", "pipefail", "-c", commands, cwd=self.directory, env=self.api.environment).strip()

    def boot(self, machine) -> None:
        """Starts the machine as the group's running instance, and waits until its steps have succeeded."""
        machine.new_instance(self.api.aws("ec2 describe-instances --filters Name=instance-state-name,Values=running", "Reservations[].Instances[].InstanceId"))
        self.lab.internet.aws_caller = f"node|{self.directory}/denied-calls|{machine.instance_id}"
        encoded = self.api.aws(f"ec2 describe-instance-attribute --instance-id {machine.instance_id} --attribute userData", "UserData.Value")
        machine.user_data = self.node.for_lab(base64.b64decode(encoded))
        self.lab.network.resolve({})
        machine.power_on()
        booted = threading.Event()
        follower = threading.Thread(target=self.follow, args=(machine, booted), daemon=True)
        follower.start()
        try:
            machine.wait_for_boot()
        finally:
            booted.set()
            follower.join()
            if self.api.denials:
                raise Failed(self.api.denials)

    def follow(self, machine, booted: threading.Event) -> None:
        zone = self.api.aws("route53 list-hosted-zones", "HostedZones[0].Id")
        while not booted.wait(3):
            # The node would retry a denied call until the boot times out.
            if self.api.denials:
                machine.kill()
            holder = self.api.aws(f"ec2 describe-volumes --volume-ids {self.volume.id}", "Volumes[].Attachments[].InstanceId")
            if holder == machine.instance_id and not machine.volumes:
                # The guest's `nvme` derives the device name from the serial, which the local API chose at random.
                machine.out(f"sed -i 's/vol0f[*]/{self.volume.serial}/' /usr/local/sbin/nvme")
                machine.attach(self.volume)
            address = self.api.aws(f"route53 list-resource-record-sets --hosted-zone-id {zone}",
                                 f"ResourceRecordSets[?Name=='{self.node.host}.'].ResourceRecords[].Value")
            self.lab.network.resolve({self.node.host: address} if address else {})


@scenario("group", "the recipe's gzip user-data claims its volume, takes its id from it and writes its DNS record", image="bookworm-aws",
          profile="kraft-dev minimal")
def group(lab):
    need_client()
    account = Account(lab)
    machine = lab.machine(account.node, cpus=1)
    account.boot(machine)
    checks.is_up(lab, machine)
    machine.records = checks.write_records(lab, machine)
    return account, machine


@scenario("group-replaced", "the group's next instance has another address, and takes over volume, id, host name and records", after="group")
def group_replaced(lab, state):
    account, old = state
    before = checks.facts(old)
    old.shut_down()
    account.shell(f"aws autoscaling terminate-instance-in-auto-scaling-group --instance-id {old.instance_id} --no-should-decrement-desired-capacity")
    machine = lab.machine(account.node, slot=1, cpus=1)
    account.boot(machine)
    if machine.instance_id == old.instance_id:
        raise Failed("the group launched no new instance")
    checks.is_up(lab, machine)
    checks.expect(checks.facts(machine), before, "the volume's files after the replacement")
    checks.records_are_there(lab, machine, old.records)
