"""What a user does first: paste the committed quickstart file, and add their own cloud-config to a profile."""
import json
import urllib.request

from . import checks, network
from .checks import expect, expect_match
from .lab import Lab
from .machine import Machine
from .places import has_kafka_runtime
from .profile import settings
from .runner import EVERY_SAMPLE, scenario
from .scenarios import first_boot

# A package, one of its settings files, and a command that needs both.
ADDITIONS = "{packages: [wget], write_files: [{path: /etc/wgetrc, content: output_document = /root/from-runcmd}], runcmd: [wget -q -t 1 localhost:8081 || true]}"


def boot_by_address(lab: Lab, machine: Machine) -> None:
    machine.node.bootstrap = f"{machine.address}:9092"
    machine.power_on()
    machine.wait_for_boot()
    checks.is_up(lab, machine)


def register_schema(machine: Machine) -> int | None:
    """Returns the id that Schema Registry assigns, or None while it is starting (its API reference, POST /subjects/SUBJECT/versions)."""
    request = urllib.request.Request(f"http://{machine.address}:8081/subjects/orders-value/versions", json.dumps({"schema": '"string"'}).encode(),
                                     {"Content-Type": "application/vnd.schemaregistry.v1+json"})
    try:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=30) as response:
            return json.load(response)["id"]
    except OSError:
        return None


@scenario("quickstart", "the committed file boots in 2 GiB with no DNS record and no role, is healthy, and accepts records and a schema",
          profile="quickstart", samples=EVERY_SAMPLE)
def quickstart(lab: Lab) -> Machine:
    checks.need_client()
    machine = lab.machine(cpus=1, memory=2048, has_role=False)
    machine.attach(lab.volume())
    boot_by_address(lab, machine)
    machine.records = checks.write_records(lab, machine)
    checks.records_are_there(lab, machine, machine.records)
    machine.wait_until(lambda: register_schema(machine) == 1, "the id of the first schema")
    lab.note(f"{'the stand-in for ' * has_kafka_runtime}Schema Registry accepted a schema")
    machine.wait_until(lambda: "\nhealthy\n" in machine.out("kafka-node status"), "a healthy status")
    expect(machine.out("docker inspect -f '{{.RestartCount}}' broker"), "0", "the broker's restarts, such as for lack of memory")
    lab.note(f"the machine's processes use {sum(map(int, machine.out('ps -eo rss=').split())) // 1024} MiB")
    return machine


@scenario("quickstart-moved", "after a restart with another address, clients read the old records and write new ones there", after="quickstart")
def moved(lab: Lab, machine: Machine) -> None:
    machine.shut_down()
    machine.address = network.address(1)
    boot_by_address(lab, machine)
    checks.records_are_there(lab, machine, machine.records)
    checks.records_are_there(lab, machine, checks.write_records(lab, machine, topic="later"), topic="later")


@scenario("extended", "a first boot with the profile's own package, settings file and command; Compose works in the checkout", samples=(4,),
          options=settings(f"cloud_config={ADDITIONS}"))
def extended(lab: Lab) -> Machine:
    machine = first_boot(lab)
    expect(machine.out("ls /root/from-runcmd"), "/root/from-runcmd", "the file that the command wrote")

    def in_checkout(command: str) -> str:
        return machine.out(f"cd /opt/kafka-node/{machine.node.DIRECTORY} && {command}")
    containers = machine.out("docker ps -q --no-trunc | sort")
    expect(in_checkout("docker compose up -d 2> /dev/null && docker compose ps -q | sort"), containers, "the containers after `up -d`")
    expect_match(in_checkout("docker compose logs broker"), r"KafkaServer id=1\] started", "the broker's log")
    for edit in ("echo >> docker-compose.yml", "echo >> .env", "git checkout .", "touch docker-compose.override.yml"):
        expect_match(in_checkout(f"{{ {edit} || echo refused; }}"), "^refused$", edit)
    expect_match(in_checkout("git diff"), r"^\+ +KAFKA_HEAP_OPTS: ", "git diff")
    return machine


def leave_free(machine: Machine, percent: float) -> None:
    # XFS frees a truncated file's space at once, but a deleted file's in the background.
    machine.out(f"truncate -s 0 /data/filler; fallocate -l $(($(stat -fc '%a*%S - %b*%S*{int(percent * 10)}/1000' /data))) /data/filler")


def running(machine: Machine) -> list[str]:
    return sorted(machine.out("systemctl -q is-active docker && docker ps -f name=broker -f name=zookeeper --format '{{.Names}}'").split())


def wait_for_space_check(machine: Machine) -> None:
    """kafka-room sleeps between its checks. So a whole check has run once it has begun to sleep twice more."""
    sleeps = set()

    def has_checked() -> bool:
        sleeps.update(machine.out("pgrep --exact sleep --parent $(systemctl show -P MainPID kafka-room)").split())
        return len(sleeps) > 2
    machine.wait_until(has_checked, "a check of the free space")


@scenario("full-volume", "a full volume stops the broker but not ZooKeeper; neither a companion, a little space nor a power loss starts it, "
          "but releasing the reserve does", after="extended", samples=(4,))
def full_volume(lab: Lab, machine: Machine) -> Machine:
    leave_free(machine, 1.5)
    machine.wait_for_console("stopping broker: /data is full.*delete /data/reserve")
    machine.wait_until(lambda: running(machine) == ["zookeeper"], "only ZooKeeper to run")
    expect(machine.out("ls /data/kafka-data/.kafka_cleanshutdown"), "/data/kafka-data/.kafka_cleanshutdown", "the mark of a clean shutdown")
    machine.out("truncate -s -12M /data/filler")
    wait_for_space_check(machine)
    expect_match(machine.out("kafka-node services"), "broker is not running", "starting the companions")
    expect(running(machine), ["zookeeper"], "the containers at 98%")

    machine.out("rm /data/filler")
    checks.status_when_up(machine)
    machine.out("systemctl kill -s STOP kafka-room")
    leave_free(machine, 0.1)
    machine.write_back()
    machine.kill()
    machine.power_on()
    machine.wait_for_console("step start failed: /data is full")
    expect(machine.out("pgrep java"), "", "Kafka's processes after a power loss")
    machine.out("rm /data/reserve")
    machine.wait_for_boot()
    checks.records_are_there(lab, machine, machine.records)
    machine.out("rm /data/filler")
    return machine


@scenario("started-by-hand", "a shutdown stops the broker cleanly after `stop` and `start`, and while Docker's daemon is down", after="full-volume")
def started_by_hand(_: Lab, machine: Machine) -> Machine:
    stops = "docker logs broker 2>&1 | grep -c 'KafkaServer id=1. shut down completed'"
    machine.out("kafka-node stop; kafka-node start; kafka-node verify")
    before = int(machine.out(stops))
    machine.reboot()
    machine.wait_for_boot()
    expect(int(machine.out(stops)), before + 1, "clean shutdowns in the broker's log")
    machine.out("systemctl stop docker.socket docker; systemctl stop kafka-node")
    expect(machine.out("ls /data/kafka-data/.kafka_cleanshutdown"), "/data/kafka-data/.kafka_cleanshutdown", "the mark of a clean shutdown")
    expect(machine.run("kafka-node boot")[0], 0, "the exit status of `boot`")
    return machine


@scenario("full-without-docker", "a full volume stops the broker while Docker's daemon is down", after="started-by-hand")
def full_without_docker(lab: Lab, machine: Machine) -> Machine:
    machine.out("systemctl stop docker.socket docker")
    leave_free(machine, 1.5)
    machine.wait_until(lambda: machine.run("test -e /data/kafka-data/.kafka_cleanshutdown")[0] == 0, "a clean shutdown of the broker")
    machine.wait_for_console("stopping broker: /data is full")
    expect(machine.run("truncate -s 0 /data/filler; kafka-node boot")[0], 0, "the exit status of `boot`")
    checks.records_are_there(lab, machine, machine.records)
    return machine


@scenario("edited-broker", "`services` restarts an edited broker, but not a ZooKeeper that the operator has stopped", after="full-without-docker")
def edited_broker(_: Lab, machine: Machine) -> None:
    machine.wait_for_boot()
    machine.out("sed -i 's/^\\( *\\)KAFKA_BROKER_ID: 1/&\\n\\1EDITED: by-hand/' /etc/kafka-node/docker-compose.yml; kafka-node services", 1800)
    expect(machine.out("docker exec broker printenv EDITED"), "by-hand", "the running broker's variable")
    expect_match(machine.out("docker stop zookeeper; kafka-node services"), "is not running", "starting the companions")
    expect(machine.out("docker inspect -f '{{.State.Running}}' zookeeper"), "false", "ZooKeeper's state")
