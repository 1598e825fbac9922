"""A running broker of an earlier release gets the fixes that protect its data from `cluster.sh roll`."""
from . import checks, power, tutorial
from .checks import expect, expect_match
from .connected import ConnectedWorkstation
from .faults import wait_until_healthy
from .lab import Lab
from .machine import Machine
from .network import REGION
from .places import released_program
from .procedures import writing
from .profile import settings
from .runner import scenario

# Version 0.13, the last that does not repair time indexes.
WITHOUT_REPAIR = "9abb0e11"


def protections(machine: Machine) -> tuple[bool, bool]:
    """Whether the node has the repair, and whether its broker flushes each write."""
    has_repair = machine.run("grep -rq repair_time_indexes /etc/kafka-node")[0] == 0
    return has_repair, machine.out("docker exec broker printenv KAFKA_LOG_FLUSH_INTERVAL_MESSAGES") == "1"


@scenario("fixes-rolled", "`roll` replaces a broker of version 0.13, which keeps its records, and gets the index repair and the flush",
          profile="orders", options=settings("delivery=[launch-template]"))
def roll_fixes(lab: Lab) -> Machine:
    checks.need_client()
    user, earlier = ConnectedWorkstation(lab), released_program(WITHOUT_REPAIR)
    user.shell(f"'{earlier}' init orders --brokers 1 --zones {REGION}a --delivery launch-template")
    user.edit("^  log.flush.interval.messages: 1\n", "")
    user.edit("^broker:\n", "services: [broker]\nroute53: {}\nbroker:\n")
    user.shell(f"'{earlier}' render orders")
    user.read_files()
    with user.followed():
        user.shell("./output/orders/cluster.sh launch")
        old, = lab.machines
        wait_until_healthy([old])
        expect(protections(old), (False, False), "the repair and the flush of the earlier release")
        facts, records = checks.facts(old), checks.write_records(lab, old, count=1000)

        user.render()
        user.read_files()
        expect_match(user.shell("./output/orders/cluster.sh status"), "^Warning: broker 1 lacks a fix, .* roll[.]$", "the status")
        printed = user.shell("./output/orders/cluster.sh roll --yes")
        expect_match(printed, r"Kafka will flush each write[\s\S]*^All brokers are up to date", "the roll")
        new, = lab.machines
        expect(new is old, False, "whether the instance is the old one")
        wait_until_healthy([new])
        expect(protections(new), (True, True), "the repair and the flush of the new instance")
        expect(checks.facts(new), facts, "the volume's files")
        checks.records_are_there(lab, new, records)
        expect("lacks a fix" in user.shell("./output/orders/cluster.sh status"), False, "whether the status still warns")
        expect_match(user.shell("./output/orders/cluster.sh roll --dry-run"), "No broker needs a restart or a new instance", "the next roll")
    return new


scenario("fixes-power", "that broker then keeps its records in a power loss just after it has rolled its segments", after="fixes-rolled")(power.roll_segments)


@scenario("fixes-group", "`roll` replaces the brokers of a secured Auto Scaling group of version 0.13 during writes, and its client keeps its login",
          profile="orders", options=settings("delivery=[launch-template]"))
def roll_group(lab: Lab) -> ConnectedWorkstation:
    checks.need_client()
    user, earlier = ConnectedWorkstation(lab), released_program(WITHOUT_REPAIR)
    user.shell(f"'{earlier}' init orders --asg --secure --zones {REGION}a,{REGION}b,{REGION}c; '{earlier}' render orders")
    user.read_files()
    with user.followed():
        user.shell("./output/orders/cluster.sh launch; ./output/orders/cluster.sh connect")
    user.client, user.records = tutorial.client_of(user, "client"), []
    user.client.create_topic("payments", 6, 3)
    old = list(lab.machines)
    expect({protections(machine) for machine in old}, {(False, False)}, "the repair and the flush of the earlier release")
    with writing(lab, user):
        user.render()
        user.read_files()
        expect_match(user.shell("./output/orders/cluster.sh roll --yes"), "^All brokers are up to date", "the roll")
    expect([machine for machine in lab.machines if machine in old], [], "the old instances")
    expect({protections(machine) for machine in lab.machines}, {(True, False)}, "the repair and the flush of the new instances")
    expect_match(user.shell("./output/orders/cluster.sh roll --dry-run"), "No broker needs a restart or a new instance", "the next roll")
    return user
