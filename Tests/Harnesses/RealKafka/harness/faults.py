"""Boot scenarios that write with acks=all through seeded random faults. A fault may begin before the cluster has recovered from the last."""
import random
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from . import checks
from .asg import Account
from .kafka import Client
from .lab import Lab
from .machine import Failed, Machine
from .runner import scenario

FAULTS = ["kill", "reboot", "cut", "frozen leader", "frozen controller", "replacement"]
FAULTS_PER_SEED = 3


def is_quorum_leader(machine: Machine) -> bool:
    if "zookeeper" in machine.node.services:
        return "Mode: leader" in machine.out("timeout 5 bash -c 'exec 3<> /dev/tcp/localhost/2181; echo srvr >&3; cat <&3'")
    return f'"leaderId":{10000 + machine.node.id},' in machine.out("cat /data/controller-data/__cluster_metadata-0/quorum-state")


def inject(fault: str, machine: Machine, seconds: int) -> None:
    if fault == "kill":
        machine.kill()
        machine.power_on()
    elif fault == "reboot":
        machine.reboot()
    elif fault == "cut":
        rules = "iptables -t mangle -{0} PREROUTING -i eth0 -j DROP && iptables -t mangle -{0} POSTROUTING -o eth0 -j DROP"
        checks.expect(machine.out(f"{rules.format('A')} && sleep {seconds} && {rules.format('D')}"), "", "iptables")
    else:
        containers = "broker" if fault == "frozen leader" else "zookeeper|controller"
        checks.signal(machine, "STOP", containers)
        time.sleep(seconds)
        checks.signal(machine, "CONT", containers)


def write_through_faults(lab: Lab, machines: list[Machine], seed: int, replace: Callable[[Machine], Machine]) -> None:
    chance, topic = random.Random(seed), f"seed-{seed}"
    client = Client(lab.profile.release, lab.profile.bootstrap)
    # A new topic has a leader on each broker.
    client.create_topic(topic, 3, 3)
    producer = client.produce(topic, -1, rate=50)
    with ThreadPoolExecutor() as pool:
        answered = pool.submit(client.acknowledged, producer, 3600)
        try:
            for fault in chance.sample(FAULTS, FAULTS_PER_SEED):
                time.sleep(chance.randint(3, 8))
                # Sessions expire after 9 seconds with KRaft, and after 18 with ZooKeeper.
                candidates, seconds = chance.sample(machines, len(machines)), chance.randint(8, 22)
                candidates.sort(key=lambda machine: "kafka-node: verify" not in machine.console())
                machine = max(candidates, key=is_quorum_leader) if fault == "frozen controller" else candidates[0]
                lab.note(f"{fault} on node {machine.node.id}")
                if fault == "replacement":
                    machines[machines.index(machine)] = replace(machine)
                else:
                    inject(fault, machine, seconds)
            for machine in machines:
                machine.wait_for_boot()
            for machine in machines:
                checks.wait_for_status(machine, "^healthy$")
        finally:
            producer.terminate()
    values = answered.result()[0]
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


SUMMARY = "after random faults, every acknowledged record is read back, and all nodes are healthy"
for seed in range(1, 11):
    scenario(f"prod-faults-{seed}", SUMMARY, after="prod", fast=seed == 1)(partial(write_through_faults, seed=seed, replace=replace_instance))
    scenario(f"asg-faults-{seed}", SUMMARY, after="asg")(partial(in_group, seed=seed))
