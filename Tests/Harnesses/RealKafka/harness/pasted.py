"""What a user does first: paste the committed quickstart file, and add their own cloud-config to a profile."""
from . import checks, network
from .checks import expect, expect_match
from .lab import Lab
from .machine import Machine
from .places import checkout
from .profile import Node
from .runner import scenario
from .scenarios import first_boot, need_client


def boot_by_address(lab: Lab, machine: Machine) -> None:
    """The lab's git server lacks the real commit, so the last step keeps failing, as it does where GitHub is blocked."""
    machine.node.bootstrap = f"{machine.address}:9092"
    machine.power_on()
    machine.wait_for_console("step checkout failed", 3600)
    machine.wait_for_agent()
    checks.containers_run(machine)
    checks.sees_brokers(lab, machine.node, [1])


# Debian 13's image has Compose, so not even the digest of the Compose image must change.
@scenario("quickstart", "the committed file boots unedited in 2 GiB, with no DNS record and no role, and is healthy", image="trixie", profile="quickstart")
def quickstart(lab: Lab) -> Machine:
    need_client()
    node = Node(checkout / "output/quickstart/broker-1")
    machine = lab.machine(node, user_data=node.document, cpus=1, memory=2048, has_role=False)
    machine.attach(lab.volume())
    boot_by_address(lab, machine)
    checks.wait_until(lambda: "\nhealthy\n" in machine.out("kafka-node status"), 900, "a healthy status")
    machine.records = checks.write_records(lab, machine)
    checks.records_are_there(lab, machine, machine.records)
    return machine


@scenario("quickstart-moved", "after a restart with another address, clients read the old records and write new ones there", after="quickstart")
def moved(lab: Lab, machine: Machine) -> None:
    machine.shut_down()
    machine.address = network.address(network.SLOTS)
    boot_by_address(lab, machine)
    checks.records_are_there(lab, machine, machine.records)
    checks.records_are_there(lab, machine, checks.write_records(lab, machine, topic="later"), topic="later")


@scenario("extended", "a first boot with the profile's own package, settings file and command; Compose works in the checkout", profile="prod extended",
          fast=True)
def extended(lab: Lab) -> Machine:
    machine = first_boot(lab)
    expect(machine.out("ls /root/from-runcmd"), "/root/from-runcmd", "the file that the command wrote")

    def in_checkout(command: str) -> str:
        return machine.out(f"cd /opt/kafka-node/{machine.node.DIRECTORY} && {command}")
    containers = machine.out("docker ps -q --no-trunc | sort")
    expect(in_checkout("docker compose up -d 2> /dev/null && docker compose ps -q | sort"), containers, "the containers after `up -d`")
    expect_match(in_checkout("docker compose logs broker"), r"KafkaServer id=1\] started", "the broker's log")
    for edit in ("echo >> docker-compose.yml", "echo >> .env", "git checkout .", "touch docker-compose.override.yml"):
        expect_match(in_checkout(edit), "Operation not permitted", edit)
    expect_match(in_checkout("git diff"), r"^\+ +KAFKA_BROKER_ID: 1$", "git diff")
    return machine


@scenario("full-volume", "Kafka stays down on a full volume, and starts once the reserve is released; no companion starts it", after="extended")
def full_volume(lab: Lab, machine: Machine) -> Machine:
    seen, running = len(machine.console()), "docker inspect -f '{{.State.Running}}' broker"
    machine.out("fallocate -l $(($(stat -fc %a*%S /data) - 1000000)) /data/filler")
    machine.wait_for_console("step start failed: /data is full", since=seen)
    expect_match(machine.out("kafka-node services"), "is not running", "starting the companions")
    expect(machine.out(running), "false", "the broker's state")
    expect(machine.out("rm /data/reserve"), "", "releasing the reserve")
    checks.status_when_up(machine)
    checks.sees_brokers(lab, machine.node, [1])
    checks.records_are_there(lab, machine, machine.records)
    return machine


@scenario("edited-broker", "`services` restarts an edited broker, but not a ZooKeeper that the operator has stopped", after="full-volume")
def edited_broker(_: Lab, machine: Machine) -> None:
    machine.wait_for_boot()
    machine.out("sed -i 's/^\\( *\\)KAFKA_BROKER_ID: 1/&\\n\\1EDITED: by-hand/' /etc/kafka-node/docker-compose.yml; kafka-node services", 1800)
    expect(machine.out("docker exec broker printenv EDITED"), "by-hand", "the running broker's variable")
    expect_match(machine.out("docker stop zookeeper; kafka-node services"), "is not running", "starting the companions")
    expect(machine.out("docker inspect -f '{{.State.Running}}' zookeeper"), "false", "ZooKeeper's state")
