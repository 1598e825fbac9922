"""Boot scenarios with the ordinary accidents of a running cluster, and the status that each must show."""
import re
from functools import partial

from . import checks, manual, network
from .asg import Account
from .blank import HAS_STARTED, check_records
from .checks import expect, expect_match, wait_for_status
from .clusters import write_more
from .lab import Lab
from .machine import Machine
from .pasted import leave_free
from .places import sh
from .profile import settings
from .runner import scenario

COPY = "step start failed: this broker has a copy of its volume"
LONE_COPY = f"{COPY}, and no other broker responds"


def stale_record(lab: Lab, machines: list[Machine]) -> None:
    records = {machine.node.host: machine.address for machine in machines}
    lab.network.resolve(records | {machines[2].node.host: network.GATEWAY})
    try:
        wait_for_status(machines[0], "^broker 3 is registered, but does not respond", 30)
    finally:
        lab.network.resolve(records)


def other_zookeeper(_: Lab, machines: list[Machine]) -> None:
    machines[1].out("docker stop zookeeper")
    try:
        wait_for_status(machines[0], f"^ZooKeeper at {machines[1].node.host}:2181 is not in a quorum", 30)
    finally:
        machines[1].out("docker start zookeeper")


def unclean_elections(_: Lab, machines: list[Machine]) -> None:
    """Broker 1 keeps running and becomes the controller, so its settings decide whether a stale replica is elected."""
    first, leader, stale = machines

    def leader_after_double_failure(topic: str) -> str:
        topics = f"kafka-node tool kafka-topics --topic {topic}"
        first.out(f"{topics} --create --replica-assignment 2:3 --config min.insync.replicas=1")
        stale.out("docker stop broker")
        leader.out("docker stop broker")
        stale.out("docker start broker; kafka-node verify")
        found = first.out(f"sleep 5; {topics} --describe | grep -o 'Leader: [0-9a-z-]*'")
        leader.out("docker start broker; kafka-node verify")
        wait_for_status(first, "^healthy$")
        return found

    said = first.out(". /etc/kafka-node/node.env; . /etc/kafka-node/support.sh; elect_unclean")
    expect_match(said, "stay on until you restart each broker", "the election's output")
    expect(leader_after_double_failure("before-restart"), "Leader: 3", "the leader before broker 1 has restarted")
    first.out("docker restart broker; kafka-node verify")
    wait_for_status(first, "^healthy$")
    expect_match(leader_after_double_failure("after-restart"), "Leader: (none|-1)", "the leader after all brokers have restarted")


def few_replicas(_: Lab, machines: list[Machine]) -> None:
    for topic, replicas in (("single", 1), ("pair", 2)):
        machines[0].out(f"kafka-node tool kafka-topics --create --topic {topic} --partitions 1 --replication-factor {replicas}")
    wait_for_status(machines[1], "^healthy\nnote: .* too few replicas: (single pair|pair single)$", 60)
    machines[0].out("kafka-node tool kafka-topics --delete --topic 'single|pair'")


def restore_by_hand(lab: Lab, machines: list[Machine]) -> None:
    """Follows "Restore with your own tools" in docs/by-hand.md."""
    copies = {machine: lab.copy(machine.volumes["data"]) for machine in machines}
    for machine in machines:
        machine.kill()
        machine.detach()
        machine.new_instance()
        machine.power_on()
    late, *early = machines
    for machine in early:
        machine.attach(copies[machine])

    # The voters can form a quorum meanwhile. Even then, neither copy may start at its next attempt.
    for machine in early:
        machine.wait_for_console(f"{LONE_COPY}(?s:.*){LONE_COPY}|{HAS_STARTED}")
    for machine in early:
        expect_match(checks.problems(machine), f"^{LONE_COPY}.* sudo rm /data/.volume-id$", "the status of a copy without peers")
        expect(machine.out("docker ps -qf name=^broker$"), "", "the broker's container")
    for machine in early:
        machine.out("rm /data/.volume-id")
    late.wait_until(lambda: any(re.search(rf"sees brokers: .*\b{machine.node.id}\b", machine.out("kafka-node status")) for machine in early), "a broker")

    has_controller = "controller" in late.node.services
    if has_controller:
        late.out("systemctl stop kafka-node-boot")
    late.attach(copies[late])
    if has_controller:
        code, said = late.run(manual.block("docs/by-hand.md", "discard-metadata") + "ls /data/kafka-data/__cluster_metadata-0")
        expect((code, said.endswith("is a mountpoint\n")), (0, True), f"the status, and whether the metadata is gone ({said[-800:]})")
    late.wait_for_console(f"{COPY}|{HAS_STARTED}")
    if HAS_STARTED in late.console():
        lab.note("the last node started without the command")
    else:
        late.out("rm /data/.volume-id")
    check_records(lab, machines)


def older_snapshot(lab: Lab, machines: list[Machine], is_crash: bool) -> None:
    """Broker 3 stops last, and returns with a copy of its volume. After a crash it keeps its instance, whose Docker restarts the broker."""
    *others, last = machines
    copy = lab.copy(last.volumes["data"])
    others[0].records = write_more(lab, others[0])
    for machine in others:
        # The pause lets the broker's session expire.
        machine.out("docker kill broker; sleep 12" if is_crash else "docker stop broker")
    last.kill()
    others[0].out("sleep 20")
    for machine in others:
        machine.out("docker start broker")
    for machine in others:
        machine.out("kafka-node verify")
    status = checks.problems(others[0])
    if not is_crash:
        last.new_instance()
    last.attach(copy)
    last.power_on()
    last.wait_for_console(f"sudo kafka-node elect-leaders|{HAS_STARTED}")
    expect_match(last.console(), f"{COPY}, and would erase the replicas on broker 1 2", "the console")
    expect_match(status, r"^\d+ of \d+ partitions have no leader", "the status of another broker")
    code, said = last.run("kafka-node elect-leaders")
    expect(code, 0, f"the election ({said[-800:]})")
    check_records(lab, machines)


for name in ("zookeeper", "elr"):
    after = f"blank-{name}"
    scenario(f"stale-record-{name}", "the status reports a registered broker whose host name resolves to another address", after=after)(stale_record)
    if name == "zookeeper":
        scenario("other-zookeeper", "the status reports a ZooKeeper server that is down on another node", after=after)(other_zookeeper)
    scenario(f"older-snapshot-{name}", "the broker that stopped last returns with an older snapshot; it waits, and no record is lost",
             after=after)(partial(older_snapshot, is_crash=name == "elr"))
    scenario(f"restored-{name}", "copies of all volumes wait, and the cluster is restored in the manual's order", after=after)(restore_by_hand)


@scenario("full-root", "a broker that crashes on a full root volume starts again once there is space", options=settings("services=[zookeeper, broker]"))
def full_root(lab: Lab) -> None:
    machine = lab.machine()
    sh("mount", "-t", "tmpfs", "-o", "size=2G", "root", machine.root)
    try:
        machine.create_root()
        machine.attach(lab.volume())
        machine.power_on()
        machine.wait_for_boot()
        machine.out("cat /dev/zero > /filler")
        checks.signal(machine, "KILL", "broker")
        machine.out("for second in {1..10}; do cat /dev/zero >> /filler; sleep 1; done")
        status = checks.problems(machine)
        machine.out("rm /filler")
        wait_for_status(machine, "^healthy$", 90)
        expect_match(status, "^container broker is not up: .*no space left", "the status on the full volume")
    finally:
        machine.kill()
        sh("umount", "--lazy", machine.root)


@scenario("nearly-full", "at 90%, the status does not call the volume full, or advise deleting the reserve", after="dev")
def nearly_full(_: Lab, machine: Machine) -> None:
    leave_free(machine, 8)
    status = checks.problems(machine)
    machine.out("rm /data/filler")
    expect(re.sub(r"9\d", "9x", status), "/data is 9x% used. Enlarge the volume.", "the status")


@scenario("file-limit", "containers with Java 8 do not inherit an unlimited number of open files", after="dev")
def file_limit(_: Lab, machine: Machine) -> None:
    expect(machine.out("systemctl show -P LimitNOFILE containerd"), "1048576", "containerd's limit")
scenario("unclean-elections", "after `elect-leaders`, Kafka 2.3 elects stale replicas until each broker has restarted", after="prod")(unclean_elections)
SUMMARY = "the status names the topics that a restart takes down"
scenario("prod-few-replicas", SUMMARY, after="prod")(few_replicas)


@scenario("asg-few-replicas", SUMMARY, after="asg")
def few_replicas_in_group(lab: Lab, state: tuple[Account, list[Machine]]) -> None:
    few_replicas(lab, state[1])
