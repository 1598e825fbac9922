"""Boot scenarios with three brokers."""
import re
import threading
import time

from . import checks
from .checks import expect, expect_match, signal, wait_for_status
from .kafka import Client
from .machine import Failed
from .profile import settings
from .runner import scenario


def start_nodes(lab, count=None):
    """Creates a machine with a blank volume for each node, and starts all or the first `count`, in reverse order."""
    checks.need_client()
    machines = [lab.machine(node, slot=slot, cpus=1, data_first=slot == 1) for slot, node in enumerate(lab.profile.nodes)]
    for machine in machines:
        machine.attach(lab.volume())
    for machine in reversed(machines[:count]):
        machine.power_on()
    return machines


def check_cluster(lab, machines):
    for machine in machines:
        machine.wait_for_boot()
    for machine in machines:
        checks.is_up(lab, machine, [node.id for node in lab.profile.nodes])
    machines[0].records = checks.write_records(lab, machines[0], count=10000, partitions=6, replicas=3)
    checks.records_are_there(lab, machines[0], machines[0].records)
    if not machines[0].node.settings:
        expect(checks.verify(lab, wait="5m"), [], "failed verify checks")
    # Later scenarios cut the power of all nodes, which only older records survive (docs/recover.md).
    for machine in machines:
        machine.write_back()
    return machines


def check_return(lab, machine, facts, values):
    """Checks that a broker is back with the files that it had, and that its replicas catch up with what was written meanwhile."""
    machine.wait_for_boot()
    checks.is_up(lab, machine, [node.id for node in lab.profile.nodes])
    expect(checks.facts(machine), facts, "the volume's files")
    client = Client(lab.profile.release, machine.node.bootstrap, machine.node.settings)
    machine.wait_until(lambda: all(replicas == in_sync for replicas, in_sync in client.replicas("orders")), "all replicas to be in sync")
    checks.records_are_there(lab, machine, values)


def write_more(lab, machine):
    """Writes to the existing topic; returns the values of all its records."""
    return machine.records + Client(lab.profile.release, machine.node.bootstrap).write("orders", 300, prefix=len(machine.records))


@scenario("prod", "the three committed files form a quorum; an external client writes 10,000 records with acks=all and reads them back", profile="prod",
          samples=(0, 3))
def cluster(lab):
    return check_cluster(lab, start_nodes(lab))


@scenario("prod-reboot", "one of three nodes reboots while the others accept records; it returns with its data and catches up", after="prod")
def one_of_three_rebooted(lab, machines):
    before = checks.facts(machines[1])
    machines[1].shut_down("reboot")
    machines[0].records = write_more(lab, machines[0])
    machines[1].power_on()
    check_return(lab, machines[1], before, machines[0].records)
    return machines


@scenario("prod-replaced", "one of three brokers is killed and replaced during writes; no records are lost and all replicas catch up", after="prod-reboot")
def one_of_three_replaced(lab, machines):
    profile, victim = lab.profile, machines[1]
    before = checks.facts(victim)
    client = Client(profile.release, profile.bootstrap, profile.nodes[0].settings)
    producer = client.produce("orders", 15000, rate=50, prefix=9)
    answered = []
    reader = threading.Thread(target=lambda: answered.append(client.acknowledged(producer, 3600)), daemon=True)
    reader.start()
    time.sleep(40)
    victim.kill()
    lab.note("killed broker 2 while the producer is running")
    time.sleep(20)
    if not victim.node.settings:
        expect_match("\n".join(checks.verify(lab)), "broker 2", "failed verify checks while the broker is down")
    victim.new_instance()
    victim.power_on()
    reader.join()
    values = answered[0][0]
    lab.note(f"{len(values)} of 15000 records acknowledged during the replacement")
    if len(values) < 10000:
        raise Failed(f"only {len(values)} of 15000 records acknowledged: {answered[0][1][-500:]}")
    check_return(lab, victim, before, machines[0].records + values)
    return machines


def hang_voters(lab, machines):
    signal(machines[2], "STOP")
    wait_for_status(machines[2], "is not in a quorum")
    signal(machines[1], "STOP")
    wait_for_status(machines[0], "quorum")
    for machine in machines[1:]:
        signal(machine, "CONT")
    wait_for_status(machines[0], "^healthy$")
    return machines


@scenario("kraft-prod", "KRaft: three nodes start without logging a failure; an external client reads back 10,000 records", profile="kraft-prod")
def kraft_cluster(lab):
    machines = cluster(lab)
    expect([line for machine in machines for line in re.findall("kafka-node.*(?:failed|ERROR).*", machine.console())], [], "the logged failures")
    return machines


scenario("kraft-prod-replaced", "KRaft: one of three brokers is killed and replaced during writes; no records are lost", after="kraft-prod")(one_of_three_replaced)
for name in ("prod", "kraft-prod"):
    scenario(f"{name}-hung", "`kafka-node status` reports a hung voter, and then a lost quorum", after=name)(hang_voters)
scenario("init", "the three nodes of the profile that `init` writes form a quorum and accept records", profile="orders",
         options=settings("delivery=[launch-template]"))(cluster)
