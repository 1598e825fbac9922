"""Boot scenarios that write with acks=all through seeded random faults. A fault may begin before the cluster has recovered from the last."""
import os
import random
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import pairwise

from . import checks
from .asg import Account
from .kafka import Client, answers
from .lab import Lab
from .machine import Failed, Machine
from .network import SILENCE
from .runner import scenario

FAULTS = ["kill", "reboot", "cut", "frozen leader", "frozen controller", "replacement"]
FAULTS_PER_SEED = 3
# The node kills its broker after a minute, and the broker's session then expires. The producer asks for the new leader whenever a
# request times out, which is every 30 seconds, so writes resume just after 90 or 120 seconds.
MAX_SECONDS_WITHOUT_WRITES = 130
STALL_SECONDS = 135


def is_quorum_leader(machine: Machine) -> bool:
    if "zookeeper" in machine.node.services:
        return "Mode: leader" in machine.out("timeout 5 bash -c 'exec 3<> /dev/tcp/localhost/2181; echo srvr >&3; cat <&3'")
    directory, voter = ("controller-data", 10000 + machine.node.id) if "controller" in machine.node.services else ("kafka-data", machine.node.id)
    return f'"leaderId":{voter},' in machine.out(f"cat /data/{directory}/__cluster_metadata-0/quorum-state")


def inject(fault: str, machine: Machine, seconds: int) -> None:
    if fault == "kill":
        machine.kill()
        machine.power_on()
    elif fault == "reboot":
        machine.reboot()
    elif fault == "cut":
        checks.expect(machine.out(f"{SILENCE.format('A')} && sleep {seconds} && {SILENCE.format('D')}"), "", "iptables")
    else:
        containers = "broker" if fault == "frozen leader" else "zookeeper|controller"
        checks.signal(machine, "STOP", containers)
        time.sleep(seconds)
        checks.signal(machine, "CONT", containers)


def wait_until_healthy(machines: list[Machine]) -> None:
    for machine in machines:
        machine.wait_for_boot()
    for machine in machines:
        checks.wait_for_status(machine, "^healthy$")


def stall(machine: Machine) -> float:
    """Freezes the data volume for longer than writes may fail, and returns when that began."""
    machine.out("fsfreeze --freeze /data")
    started = time.time()
    try:
        machine.wait_until(lambda: not machine.run("test -e /run/kafka-node/stalled")[0], "the node to notice the stall")
        checks.expect_match(checks.problems(machine), "/data is stalled", "the stalled node's status")
        time.sleep(max(0, started + STALL_SECONDS - time.time()))
    finally:
        machine.out("fsfreeze --unfreeze /data")
    return started


def check_writes_resumed(lab: Lab, events: list[dict], started: float) -> None:
    """Each partition's last pause must have ended while the volume was still frozen."""
    resumed = 0
    for partition in range(3):
        times = sorted(event["timestamp"] / 1000 - started for event in events if event["partition"] == partition)
        points = [0, *(seconds for seconds in times if 0 < seconds < STALL_SECONDS), STALL_SECONDS]
        resumed = max([resumed, *(end for start, end in pairwise(points) if end - start > 5)])
    if resumed > MAX_SECONDS_WITHOUT_WRITES:
        raise Failed(f"a partition accepted no writes until {resumed:.0f} s after the stall began")
    lab.note(f"writes resumed {resumed:.0f} s after the stall began")


def write_through_faults(lab: Lab, machines: list[Machine], seed: int, replace: Callable[[Machine], Machine]) -> None:
    chance, topic = random.Random(seed), f"seed-{seed}"
    client = Client(lab.profile.release, lab.profile.bootstrap)
    # A new topic has a leader on each broker.
    client.create_topic(topic, 3, 3)
    producer = client.produce(topic, -1, rate=50, keys=30)
    with ThreadPoolExecutor() as pool:
        answered = pool.submit(client.acknowledged, producer, 3600)
        try:
            faults = chance.sample(FAULTS, FAULTS_PER_SEED)
            # A stall takes minutes, so each seed has one, in place of another fault.
            faults[chance.randrange(FAULTS_PER_SEED)] = "stalled quorum leader" if seed % 2 else "stall"
            for fault in faults:
                time.sleep(chance.randint(3, 8))
                if "stall" in fault:
                    # Only two brokers that are in sync can accept writes.
                    wait_until_healthy(machines)
                # Sessions expire after 9 seconds with KRaft, and after 18 with ZooKeeper.
                candidates, seconds = chance.sample(machines, len(machines)), chance.randint(8, 22)
                candidates.sort(key=lambda machine: "kafka-node: verify" not in machine.console())
                machine = max(candidates, key=is_quorum_leader) if fault in ("frozen controller", "stalled quorum leader") else candidates[0]
                if fault == "stall":
                    # The others only drop a stalled follower from the ISR.
                    leaders = client.leaders(topic)
                    machine = next(each for each in candidates if each.node.id in leaders)
                lab.note(f"{fault} on node {machine.node.id}")
                if fault == "replacement":
                    machines[machines.index(machine)] = replace(machine)
                elif "stall" in fault:
                    stalled_at = stall(machine)
                else:
                    inject(fault, machine, seconds)
            wait_until_healthy(machines)
        finally:
            producer.terminate()
    values, said = answered.result()
    check_writes_resumed(lab, answers(said), stalled_at)
    if len(values) < 100:
        raise Failed(f"only {len(values)} records were acknowledged")
    checks.records_are_there(lab, machines[0], values, topic)


def replace_instance(machine: Machine) -> Machine:
    machine.kill()
    machine.new_instance()
    machine.power_on()
    return machine


def in_group(lab: Lab, state: tuple[Account, list[Machine]], seed: int) -> None:
    account, machines = state
    with account.followed():
        write_through_faults(lab, machines, seed, account.replace)


SUMMARY = "after a stalled volume and random faults, every acknowledged record is read back, and all nodes are healthy"
# An odd seed stalls the volume of the quorum's leader.
SEED = int(os.environ.get("FAULT_SEED", 1))
scenario("prod-faults", SUMMARY, after="prod", samples=(0,))(partial(write_through_faults, seed=SEED, replace=replace_instance))
scenario("asg-faults", SUMMARY, after="asg")(partial(in_group, seed=SEED + 1))
