"""Accidents of the tutorial's cluster, and their procedures in docs/recover.md."""
import time

from . import checks, manual, tutorial  # noqa: F401
from .blank import HAS_STARTED, HELD
from .checks import expect, expect_match
from .connected import ConnectedWorkstation
from .lab import Lab
from .machine import Machine
from .procedures import writing
from .runner import scenario


def nodes(lab: Lab) -> list[Machine]:
    return sorted(lab.machines, key=lambda machine: machine.node.id)


def crash_brokers(lab: Lab, machines: list[Machine]) -> None:
    """Each broker's session expires before the next one crashes. A broker that has crashed is no eligible leader replica either (KIP-966)."""
    for machine in machines:
        # The active controller logs this (ReplicationControlManager in Kafka).
        search = f"docker logs --since {time.time():.3f} controller 2>&1 | grep 'Fencing broker {machine.node.id} .*session has timed out'"
        machine.out("docker kill broker")
        checks.wait_until(lambda search=search: any(one.out(search) for one in lab.machines), 120, f"broker {machine.node.id} to be fenced")


def start_brokers(machines: list[Machine]) -> None:
    for machine in machines:
        machine.out("docker start broker")
    for machine in machines:
        machine.out("kafka-node verify")


def expect_recovery(lab: Lab, user: ConnectedWorkstation) -> None:
    for machine in lab.machines:
        machine.wait_for_boot()
        machine.out("systemctl stop kafka-alarms.timer")
        checks.wait_for_status(machine, "^healthy$")
        expect(machine.out("stat -c %a /data/kafka-data"), "700", "the mode of the data directory")
    expect(user.client.missing("payments", user.records), set(), "lost records")
    lab.note(f"all {len(user.records)} acknowledged records read back")


@scenario("tutorial-two-down", "two instances fail, and the manual's steps bring both back without a restart of the third", after="tutorial-late")
def bring_two_back(lab: Lab, user: ConnectedWorkstation) -> None:
    third, *failed = nodes(lab)
    start_time = "docker inspect -f '{{.State.StartedAt}}' broker"
    started = third.out(start_time)
    for machine in failed:
        machine.kill()
    expect_match(user.shell("./output/orders/cluster.sh status", status=1), r"^2 .* no answer\n[\s\S]*^3 .* no answer$", "the status")
    user.shell(f"FAILED='2 3'\n{manual.block('docs/recover.md', 'terminate-failed')}")
    with user.followed():
        expect_match(user.run("recover", "launch-missing"), "^All brokers are up", "the launch")
        expect_recovery(lab, user)
    expect(third.out(start_time), started, "the third broker's start time")


@scenario("tutorial-lost-volume", "the manual's steps terminate the instance of a failed volume during writes, and its successor copies all records",
          after="tutorial-late")
def replace_volume(lab: Lab, user: ConnectedWorkstation) -> None:
    old = nodes(lab)[1]
    volume = old.volumes["data"].id
    with writing(lab, user):
        # The node still answers, but without Kafka.
        old.out("docker kill broker controller; xfs_io -x -c shutdown /data")
        user.run("recover", "untag-failed")
        expect_match(user.shell(manual.block("docs/recover.md", "replace-blank"), typed="y\n"), f"terminate {old.instance_id}", "the plan")
        expect((old in lab.machines, nodes(lab)[1].volumes["data"].id == volume), (False, False), "whether the old instance and its volume are in use")
    expect_recovery(lab, user)
    expect({len(in_sync) for _, in_sync in user.client.replicas("payments")}, {3}, "the in-sync replicas")


@scenario("tutorial-election", "the last in-sync replica loses its volume; its next instance waits, and starts after `elect-leaders`", after="tutorial-late")
def elect(lab: Lab, user: ConnectedWorkstation) -> None:
    *others, last = nodes(lab)
    crash_brokers(lab, [*others, last])
    start_brokers(others)
    last.shut_down = last.kill
    steps = "".join(manual.block("docs/by-hand.md", name) for name in ("untag-volume", "blank-volume", "terminate-broken"))
    user.shell(f". output/orders/variables.sh; select_broker 3\n{steps}")
    with user.followed():
        checks.wait_until(lambda: last not in lab.machines and len(lab.machines) == 3 and lab.machines[-1].is_on, 300, "the next instance")
        new = lab.machines[-1]
        new.wait_for_console(f"{HELD}.*elect-leaders|{HAS_STARTED}")
        expect_match(checks.problems(new), f"^{HELD}", "the status")
        user.on_node(new, manual.block("docs/recover.md", "elect-leaders"))
        expect_recovery(lab, user)
