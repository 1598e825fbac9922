"""Boot scenarios in which brokers with blank volumes meet a cluster that has data."""
import re
import shlex
import time
from functools import partial

from . import checks
from .checks import expect, expect_match
from .clusters import cluster
from .kafka import Client
from .lab import Lab
from .machine import Machine
from .places import node_functions
from .profile import settings
from .runner import scenario
from .scenarios import first_boot
from .secured import secured_cluster, secured_options

HELD = "step start failed: this broker has no data, and would erase the replicas"
HAS_STARTED = "kafka-node: verify"


def give_blank_volume(lab: Lab, machine: Machine, is_new_instance: bool = True) -> None:
    if is_new_instance:
        machine.new_instance()
    machine.attach(lab.volume())


def segments(machine: Machine) -> str:
    """Checksums without file names, because a broker renames the directory of a partition that its cluster does not list."""
    return machine.out("sha256sum /data/kafka-data/orders-*/*.log | cut -c -64")


def stop_brokers(machines: list[Machine]) -> None:
    for machine in machines:
        machine.out("kafka-node compose stop broker")


def wait_for_voter(machine: Machine) -> None:
    machine.wait_until(lambda: machine.out("systemctl -q is-active docker && docker ps -qf name=zookeeper -f name=controller -f name=^broker$"), "the voter")


def check_records(lab: Lab, machines: list[Machine]) -> None:
    """Checks that all brokers are healthy, and that every acknowledged record is there."""
    for machine in machines:
        machine.wait_for_boot()
    first = machines[0]
    client = Client(lab.profile.release, first.node.bootstrap, first.node.settings)
    first.wait_until(lambda: [len(in_sync) for _, in_sync in client.replicas("orders")] == [3] * 6, "all replicas to be in sync")
    checks.records_are_there(lab, first, first.records)
    machines[-1].wait_until(lambda: "\nhealthy\n" in machines[-1].out("kafka-node status"), "a healthy status")


def lose_volume(lab: Lab, machines: list[Machine], is_crash: bool, is_first: bool) -> list[Machine]:
    *survivors, blank = machines
    before = [segments(machine) for machine in survivors]
    if not is_crash:
        stop_brokers(survivors)
    for machine in machines:
        machine.kill()
    # After a crash, Docker restarts the old instance's broker before any boot step has run.
    give_blank_volume(lab, blank, is_new_instance=not (is_crash and is_first))
    if is_first:
        blank.power_on()
        wait_for_voter(blank)
    # If a broker is also a voter, the first has stale metadata, and must not form a quorum with the blank one (docs/node.md).
    for machine in reversed(survivors):
        machine.power_on()
    for machine in survivors:
        machine.wait_for_boot()
    if not is_first:
        blank.power_on()
    blank.wait_for_console(f"{HELD}.*elect-leaders|{HAS_STARTED}")
    if HAS_STARTED in blank.console():
        lab.note("the other brokers led all partitions, so the blank broker started without a further step")
    else:
        status = blank.out("kafka-node status")
        expect_match(status, f"^{HELD}.*Attach its own volume", "the status")
        expect(blank.out("docker ps -qf name=^broker$"), "", "the blank broker's container")
        command = re.search(r"sudo (kafka-node [\w-]+)$", status, re.M)[1]
        code, said = blank.run(command)
        expect(code, 0, f"{command} ({said[-800:]})")
        lab.note(f"the blank broker waited for `{command}`")
    check_records(lab, machines)
    expect([segments(machine) for machine in survivors], before, "the other brokers' segments")
    return machines


def return_volume(lab: Lab, machines: list[Machine]) -> None:
    """Swaps the old volume back in while the blank broker waits, as "The data volume is lost" in docs/recover.md says."""
    *survivors, blank = machines
    old = blank.volumes["data"]
    stop_brokers(survivors)
    for machine in machines:
        machine.kill()
    give_blank_volume(lab, blank)
    for machine in machines:
        machine.power_on()
    blank.wait_for_console(HELD)
    blank.kill()
    blank.attach(old)
    blank.power_on()
    check_records(lab, machines)


def lose_majority(lab: Lab, machines: list[Machine]) -> None:
    """Starts the survivor beside two blank nodes. Then follows "Continue from one of three volumes" in docs/by-hand.md."""
    survivor, *lost = machines
    before = segments(survivor)
    for machine in machines:
        machine.kill()
    snapshot = lab.copy(survivor.volumes["data"])
    for machine in lost:
        give_blank_volume(lab, machine)
        machine.power_on()
    for machine in lost:
        machine.wait_for_console("step start failed|kafka-node: checkout")
    lab.note(f"the blank brokers {'have started' if HAS_STARTED in lost[0].console() else 'wait'}")
    survivor.power_on()
    survivor.wait_for_console(HAS_STARTED)
    # Long enough for elections, and for the sessions of brokers to expire.
    time.sleep(75)
    expect(segments(survivor), before, "the survivor's segments")

    for machine in machines:
        machine.kill()
    for machine in lost:
        give_blank_volume(lab, machine)
    survivor.attach(snapshot)
    survivor.power_on()
    wait_for_voter(survivor)
    lost[0].power_on()
    survivor.wait_for_boot()
    code, said = lost[0].run(f"kafka-node elect-leaders {lost[1].node.id}")
    expect(code, 0, f"the election ({said[-800:]})")
    lost[1].power_on()
    check_records(lab, machines)


# cluster.sh runs this on a node. In the first attempt, it can't disable unclean elections again.
ELECTION = """
. /etc/kafka-node/node.env; . /etc/kafka-node/support.sh; {functions}
(eval "$(declare -f tool | sed '1s/tool/real_tool/')"; tool() {{ [[ $* != *--delete-config* ]] && real_tool "$@"; }}; elect_leaders 1) || true
elect_leaders 1 && [[ $(broker_defaults --describe) != *unclean.leader.election.enable=true* ]]
"""


def elect_with_script(lab: Lab, machines: list[Machine]) -> None:
    first, *others = machines
    for machine in reversed(others):
        machine.shut_down()
    first.kill()
    give_blank_volume(lab, first)
    for machine in others:
        machine.power_on()
    for machine in others:
        machine.wait_for_boot()
    functions = node_functions(lab.profile.folder / lab.profile.name)
    status, said = others[0].run(f"BROKERS='1 2 3' RELEASE={lab.profile.release} bash -euo pipefail -c {shlex.quote(ELECTION.format(functions=functions))}")
    expect(status, 0, f"the election ({said[-500:]})")
    first.power_on()
    check_records(lab, machines)


def growing(count: int) -> list[str]:
    nodes = f"{{count: {count}, host: 'kafka-{{id}}.example.internal'}}"
    return settings(f"nodes={nodes}", "services=[broker]", "delivery=[launch-template]")


@scenario("grown", "the two blank nodes that grow a single broker start without a further step", profile="kraft-dev", options=growing(1))
def grown(lab: Lab) -> None:
    first = first_boot(lab)
    # The first stage, as `cluster.sh roll` applies and records it.
    compose = shlex.quote(lab.profile.render(*growing(3))[0].compose)
    code, said = first.run("kafka-node tool kafka-features upgrade --feature kraft.version=1 && "
                           f"printf %s {compose} > /etc/kafka-node/docker-compose.yml && kafka-node stop && kafka-node boot")
    expect(code, 0, f"the first stage ({said[-800:]})")
    (lab.profile.folder / lab.profile.name / "launched-in").write_text("123456789012 us-east-1\nstage 1 started\nstage 1 done\n")
    added = [lab.machine(node, slot=node.id - 1) for node in lab.profile.render(*growing(3))[1:]]
    for machine in added:
        machine.attach(lab.volume())
        machine.power_on()
    for machine in added:
        machine.wait_for_boot()
        checks.sees_brokers(lab, machine.node, [1, 2, 3])
        expect(re.findall("step start failed.*", machine.console()), [], "the failures of the step `start`")
    checks.records_are_there(lab, added[0], first.records)


CLUSTERS = {
    "zookeeper": ("prod", settings("services=[zookeeper, broker]"), cluster),
    "kraft": ("kraft-prod", settings("release=7.9.8", "services=[controller, broker]"), cluster),
    "elr": ("kraft-prod", settings("services=[controller, broker]"), cluster),
    "secured": ("kraft-prod", settings("release=7.9.8") + secured_options("broker"), secured_cluster),
}
for name, (profile, options, start) in CLUSTERS.items():
    scenario(f"blank-{name}", "three nodes that run only Kafka", profile=profile, options=options)(start)
    for stop in ("stopped", "crashed"):
        # tutorial-election covers a blank broker that returns last to a cluster with eligible leader replicas.
        for order in ("first",) if name == "elr" else ("last", "first"):
            scenario(f"blank-{name}-{stop}-{order}", f"all brokers have {stop}; the one with a blank volume returns {order}, and no record is lost",
                     after=f"blank-{name}")(partial(lose_volume, is_crash=stop == "crashed", is_first=order == "first"))
    scenario(f"blank-{name}-majority", "two blank voters form a quorum; the survivor keeps its records, and the cluster is recovered",
             after=f"blank-{name}")(lose_majority)
for name in ("zookeeper", "kraft"):
    scenario(f"{name}-lost-volume", "the last in-sync replica loses its volume; cluster.sh's election among the others keeps the records",
             after=f"blank-{name}")(elect_with_script)
scenario("old-volume", "a blank broker that waits gets its old volume back, and no record is lost", after="blank-zookeeper")(return_volume)
scenario("prod-blank", "all brokers stop, and the last returns with a blank volume; it waits for the election, and no record is lost", after="prod",
         samples=(3,))(partial(lose_volume, is_crash=False, is_first=False))
