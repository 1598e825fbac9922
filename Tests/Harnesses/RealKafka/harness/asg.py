"""The README of the committed cluster `asg`, followed against a local AWS API whose instances are machines of the lab."""
import base64
import contextlib
import threading

from . import checks, local_api
from .clusters import check_cluster, check_return, write_more
from .machine import Failed
from .network import REGION, SLOTS
from .places import sh
from .profile import settings
from .runner import Skipped, scenario
from .volume import Volume


class Account:
    """An AWS account with the resources of the README's steps. Its attachments and DNS records take effect in the lab."""

    def __init__(self, lab):
        if not local_api.MOTO:
            raise Skipped(local_api.MISSING)
        self.lab, self.directory, self.readme = lab, lab.profile.folder.parent, lab.profile.folder / lab.profile.name / "README.md"
        self.api = local_api.LocalAPI(self.directory / "api", REGION, lab.profile.name)
        lab.internet.aws_port = self.api.port
        self.volumes, self.snapshots = {}, {}
        # The machines' addresses by those of their instances, for DNS records that cluster.sh has written.
        self.addresses = {}
        (self.api.lab / "no-claim").touch()
        (self.api.lab / "node").mkdir()
        (self.api.lab / "node/node.env").touch()
        self.launch()
        # cluster.sh has created the account's only zone, if the cluster needs one.
        self.zone = self.api.aws("route53 list-hosted-zones", "HostedZones[].Id")

    def launch(self) -> None:
        prepare = f"{self.readme.parent}/cluster.sh prepare" if "Step 1: Prepare" in self.readme.read_text() else "true"
        self.as_administrator(f"{prepare} > prepared; console {self.readme.parent} < prepared")

    def prepare(self) -> None:
        self.as_administrator(f"{self.readme.parent}/cluster.sh prepare")

    def as_administrator(self, commands: str) -> None:
        """cluster.sh reaches stand-ins, not the machines."""
        environment = self.api.operator_environment
        sh("bash", "-ec", f"exec < /dev/null\n{commands}", cwd=self.directory,
           env=environment | {"BASH_ENV": "", "PATH": f"{local_api.HARNESS}/nodes:{environment['PATH']}"})

    def shell(self, commands: str) -> str:
        return sh("bash", "-euo", "pipefail", "-c", commands, cwd=self.directory, env=self.api.environment).strip()

    def user_data(self, node, instance: str) -> bytes:
        encoded = self.api.aws(f"ec2 describe-instance-attribute --instance-id {instance} --attribute userData", "UserData.Value")
        return node.for_lab(base64.b64decode(encoded))

    def start(self, node, slot, instance=None):
        """Starts a machine as an instance, by default the group's in the node's zone. The node must then find out that it is this broker."""
        instance = instance or self.api.aws("ec2 describe-instances --filters Name=instance-state-name,Values=running",
                                            f"Reservations[].Instances[?Placement.AvailabilityZone=='{node.zone}'][].InstanceId")
        machine = self.lab.machine(node, slot, self.user_data(node, instance), cpus=1, has_record=False)
        machine.new_instance(instance)
        self.lab.internet.aws_callers[machine.address] = f"node|{self.api.lab}/denied-calls|{instance}"
        machine.power_on()
        return machine

    def replace(self, old):
        """Terminates an instance, and starts the group's next one, which has another address."""
        slot = min(set(range(SLOTS)) - {machine.slot for machine in self.lab.machines})
        old.kill()
        self.lab.machines.remove(old)
        self.shell(f"aws autoscaling terminate-instance-in-auto-scaling-group --instance-id {old.instance_id} --no-should-decrement-desired-capacity")
        machine = self.start(old.node, slot)
        if machine.instance_id == old.instance_id:
            raise Failed("the group launched no new instance")
        return machine

    @contextlib.contextmanager
    def followed(self):
        """Applies what the nodes change in the account to the lab."""
        done = threading.Event()

        def follow():
            while not done.wait(2):
                self.apply()
        follower = threading.Thread(target=follow, daemon=True)
        follower.start()
        try:
            yield
        finally:
            done.set()
            follower.join()
            if self.api.denials:
                raise Failed(self.api.denials)

    def new_volume(self, id: str, name: str = "sdf") -> Volume:
        snapshot = self.snapshots.get(self.api.aws(f"ec2 describe-volumes --volume-ids {id}", "Volumes[].SnapshotId"))
        return self.lab.copy(snapshot, name, id) if snapshot else self.lab.volume(name=name, id=id)

    def apply(self) -> None:
        attached = dict(self.api.rows("ec2 describe-volumes --filters Name=tag-key,Values=kafka-broker-id", "Volumes[].Attachments[].[InstanceId, VolumeId]"))
        for machine in self.lab.machines:
            # The node would retry a denied call until the boot times out.
            if self.api.denials:
                machine.kill()
            elif machine.instance_id in attached and not machine.volumes:
                id = attached[machine.instance_id]
                volume = self.volumes[id] = self.volumes.get(id) or self.new_volume(id)
                # In QEMU, the guest's `nvme` derives the device name from the serial, which the local API chose at random.
                machine.out(f"sed -i 's/vol0f[*]/{volume.serial}/' /usr/local/sbin/nvme")
                machine.attach(volume)
        if not self.zone:
            return
        records = [record for zone in self.zone.split() for record in
                   self.api.rows(f"route53 list-resource-record-sets --hosted-zone-id {zone}", "ResourceRecordSets[?Type=='A'].[Name, ResourceRecords[0].Value]")]
        self.lab.network.resolve({name.rstrip("."): self.addresses.get(address, address) for name, address in records if name[0].isalpha()})


@scenario("prod-pasted", "`prod` is prepared and pasted as its README says, and its brokers find each other by the DNS records of `prepare`", profile="prod")
def prod_pasted(lab):
    account = Account(lab)
    with account.followed():
        machines = [account.start(node, slot) for slot, node in enumerate(lab.profile.nodes)]
        private = dict(account.api.rows("ec2 describe-instances", "Reservations[].Instances[].[InstanceId, PrivateIpAddress]"))
        account.addresses = {private[machine.instance_id]: machine.address for machine in machines}
        # The nodes start while their names still have the placeholder.
        machines[0].wait_for_console("kafka-node: start")
        account.prepare()
        check_cluster(lab, machines)


@scenario("asg", "three instances of the committed gzip file claim their volumes, take their ids from them, and write their DNS records", profile="asg",
          samples=(2,))
def asg(lab):
    checks.need_client()
    account = Account(lab)
    with account.followed():
        return account, check_cluster(lab, [account.start(node, slot) for slot, node in enumerate(lab.profile.nodes)])


@scenario("asg-replaced", "the group's next instance has another address, and takes over volume, id, host name and records", after="asg", samples=(2,))
def asg_replaced(lab, state):
    account, machines = state
    first, old, _ = machines
    before = checks.facts(old)
    old.shut_down()
    values = write_more(lab, first)
    with account.followed():
        machines[1] = account.replace(old)
        check_return(lab, machines[1], before, values)


@scenario("frozen-controller", "only the node whose controller hangs sends Up=0 to the API, and the command in its status repairs it", profile="asg",
          options=settings("services=[controller, broker]", "alarms={email: ops@example.com}"))
def frozen_controller(lab):
    account = Account(lab)

    def wait_for_metric(broker: int, value: str) -> None:
        command = (f"aws cloudwatch get-metric-statistics --namespace kafka-asg --metric-name Up --dimensions Name=Broker,Value={broker} --period 60 "
                   "--statistics Minimum --start-time $(date -uIs -d -1min) --end-time $(date -uIs) --query 'Datapoints[-1].Minimum' --output text")
        checks.wait_until(lambda: account.shell(command) == value, 300, f"Up={value} of broker {broker}", pause=5)
        lab.note(f"broker {broker} reports Up={value}")

    with account.followed():
        machines = [account.start(node, slot) for slot, node in enumerate(lab.profile.nodes)]
        for machine in machines:
            machine.wait_for_boot()
        wait_for_metric(1, "1.0")
        checks.signal(machines[0], "STOP", "controller")
        wait_for_metric(1, "0.0")
        wait_for_metric(2, "1.0")
        checks.expect_match(checks.problems(machines[1]), "^controller 10001 is not in a quorum. Before a restart, find the sick node", "another node's status")
        checks.expect_match(checks.problems(machines[0]), "^this controller is not in a quorum.* sudo docker restart controller$", "the node's status")
        machines[0].out("docker restart -t 1 controller")
        checks.wait_for_status(machines[0], "^healthy$")
