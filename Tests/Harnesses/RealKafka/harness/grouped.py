"""Boot scenarios with the single broker of `dev` in an Auto Scaling group."""
import re
import shlex

from . import checks
from .asg import Account
from .checks import expect, expect_match
from .lab import Lab
from .machine import Machine
from .network import REGION
from .profile import settings
from .runner import scenario

REFUSAL = "this broker has no data, and an Auto Scaling group would replace it without its volume"
WARNING = "warning: this instance is in an Auto Scaling group"
FOR_GROUP = settings("identity=volume", "route53={}", "nodes.host=kafka-{id}.dev.internal", f"nodes.zones=[{REGION}a]", "delivery=[launch-template]")


@scenario("group-refused", "in a group, the committed file neither formats its volume nor starts, and prints the command that renders it for one")
def refuse(lab: Lab) -> Machine:
    checks.need_client()
    machine, data = lab.machine(cpus=1), lab.volume()
    before = data.fingerprint()
    machine.lifecycle_state = "InService"
    machine.attach(data)
    machine.power_on()
    checks.waits(machine, REFUSAL)
    machine.write_back()
    expect(data.fingerprint(), before, "the volume's bytes")
    command = re.search("kafka-cloud-init render .*|$", checks.problems(machine), re.M)[0]
    expect(shlex.split(command), ["kafka-cloud-init", "render", "dev", "-o", "group", *FOR_GROUP], "the command in the status")
    return machine


@scenario("group-late", "the broker does not start either if the metadata shows the group only after the volume is formatted", after="group-refused")
def refuse_late(_: Lab, machine: Machine) -> Machine:
    machine.lifecycle_state = None
    machine.wait_for_console("kafka-node: mount")
    machine.lifecycle_state = "InService"
    machine.wait_for_console("step start failed|kafka-node: verify")
    expect_match(checks.problems(machine), f"^step start failed: {REFUSAL}", "the status")
    expect(machine.out("docker ps -q"), "", "running containers")
    return machine


@scenario("group-detached", "the broker starts once its instance is detached from the group", after="group-late")
def detach(lab: Lab, machine: Machine) -> Machine:
    machine.lifecycle_state = "Detached"
    machine.wait_for_boot()
    checks.is_up(lab, machine)
    checks.wait_for_status(machine, r"\Ahealthy\Z")
    machine.records = checks.write_records(lab, machine)
    return machine


@scenario("group-joined", "a broker with data that joins a group prints a warning, stays healthy, and starts after a reboot", after="group-detached")
def join(lab: Lab, machine: Machine) -> None:
    machine.lifecycle_state = "InService"
    code, status = machine.run("kafka-node status")
    expect_match(status, f"^healthy\n{WARNING}", "the status")
    expect(code, 0, "the exit status of `status`")
    machine.reboot()
    machine.wait_for_boot()
    checks.wait_for_status(machine, f"^healthy\n{WARNING}")
    checks.records_are_there(lab, machine, machine.records)


@scenario("group-replaced", "rendered with that command, `dev` boots in a group, and its next instance has the volume and the records", options=FOR_GROUP)
def replace(lab: Lab) -> None:
    checks.need_client()
    account = Account(lab)
    with account.followed():
        old = account.start(lab.profile.nodes[0], 0)
        old.lifecycle_state = "InService"
        old.wait_for_boot()
        checks.is_up(lab, old)
        facts, records = checks.facts(old), checks.write_records(lab, old)
        new = account.replace(old)
        new.lifecycle_state = "InService"
        new.wait_for_boot()
        checks.is_up(lab, new)
        checks.wait_for_status(new, r"\Ahealthy\Z")
        expect(checks.facts(new), facts, "the volume's files")
        checks.records_are_there(lab, new, records)
