"""Boot scenarios in which nodes lose power during writes, and with it all that Linux has not written."""
import contextlib
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from . import checks, pasted  # noqa: F401
from .checks import expect
from .clusters import start_nodes
from .faults import wait_until_healthy
from .kafka import Client, answers
from .lab import Lab
from .machine import Failed, Machine
from .profile import settings
from .runner import scenario

# For how long records stay in the page cache before a power loss or a snapshot.
UNWRITTEN_SECONDS = 10
# What docs/recover.md promises.
MAX_LOST_SECONDS = 35


@contextlib.contextmanager
def recording(client: Client, topic: str, replicas: int) -> Iterator[dict[str, float]]:
    """Writes to a new topic. Afterwards, the result has the time at which each record was acknowledged."""
    acknowledged = {}
    client.create_topic(topic, 3, replicas)
    with ThreadPoolExecutor() as pool:
        producer = client.produce(topic, -1, rate=20, keys=30)
        answered = pool.submit(client.acknowledged, producer, 7200)
        try:
            checks.wait_until(lambda: client.run("kafka-console-consumer", "--bootstrap-server", client.bootstrap, "--topic", topic, "--from-beginning",
                                                 "--max-messages", "1"), 300, "the first record")
            yield acknowledged
        finally:
            producer.kill()
    acknowledged |= {event["value"]: event["timestamp"] / 1000 for event in answers(answered.result()[1].rpartition("\n")[0])}


def leave_unwritten(machines: list[Machine]) -> None:
    for machine in machines:
        machine.write_back()
    time.sleep(UNWRITTEN_SECONDS)


def count_lost(lab: Lab, client: Client, topic: str, acknowledged: dict[str, float], moment: float) -> int:
    """Counts the lost records from before the moment, and fails if one is older than the manual allows."""
    earlier = [value for value, seconds in acknowledged.items() if seconds < moment]
    # These end every partition, and would follow a difference between replicas that Kafka has not noticed.
    newest = client.acknowledged(client.produce(topic, 300, keys=30, prefix=1), 300)[0]
    expect(len(newest), 300, "the new records")
    missing = client.missing(topic, earlier + newest, until=newest)
    expect(missing.intersection(newest), set(), "the new records that are missing")
    ages = [moment - acknowledged[value] for value in missing]
    lab.note(f"{len(ages)} of {len(earlier)} acknowledged records are lost, from the last {max(ages, default=0):.0f} s")
    if len(ages) == len(earlier) or max(ages, default=0) > MAX_LOST_SECONDS:
        raise Failed("records are lost that Linux had written")
    return len(ages)


def expect_equal_replicas(lab: Lab, machines: list[Machine], topic: str) -> None:
    def checksums() -> set[str]:
        return {machine.out(f"cd /data/kafka-data && sha256sum {topic}-[0-9]/*.log") for machine in machines}
    checks.wait_until(lambda: len(found := checksums()) == 1 and f"  {topic}-2/" in found.pop(), 30, lambda: f"equal replicas, got {checksums()}")
    lab.note(f"the replicas of {topic} are equal")


def lose_power(lab: Lab, machines: list[Machine]) -> int:
    """Cuts the power of the whole cluster, which must come back unattended. Returns the number of lost records."""
    client = Client(lab.profile.release, machines[0].node.bootstrap)
    with recording(client, "outage", len(machines)) as acknowledged:
        leave_unwritten(machines)
        moment = time.time()
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda machine: machine.kill(), machines))
    for machine in machines:
        machine.power_on()
    wait_until_healthy(machines)
    lost = count_lost(lab, client, "outage", acknowledged, moment)
    expect_equal_replicas(lab, machines, "outage")
    return lost


def lose_unwritten_records(lab: Lab, machines: list[Machine]) -> None:
    expect(lose_power(lab, machines) > 0, True, "whether the power loss dropped anything")


SUMMARY = "all brokers lose power during writes, and come back unattended without the last seconds"
scenario("quickstart-power", SUMMARY, after="quickstart", fast=True)(lambda lab, machine: lose_unwritten_records(lab, [machine]))
scenario("prod-power", SUMMARY, after="prod")(lose_unwritten_records)


def start_single(lab: Lab) -> list[Machine]:
    lab.profile.init_again("--brokers", "1", "--delivery", "launch-template")
    machines = start_nodes(lab)
    wait_until_healthy(machines)
    return machines


@scenario("init-power", "the single broker that `init` writes loses power during writes, but no record", profile="orders", options=settings("delivery=[launch-template]"))
def keep_flushed_records(lab: Lab) -> None:
    expect(lose_power(lab, start_single(lab)), 0, "the lost records")
