"""Boot scenarios in which nodes lose power, and with it all that Linux has not written."""
import contextlib
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from . import checks, pasted, storage  # noqa: F401
from .checks import expect
from .clusters import start_nodes
from .faults import wait_until_healthy
from .kafka import Client, answers
from .lab import Lab
from .machine import Failed, Machine
from .places import sh
from .runner import scenario

# For how long records stay in the page cache before a power loss or a snapshot.
UNWRITTEN_SECONDS = 10
# What docs/recover.md promises.
MAX_LOST_SECONDS = 35
# Kafka first applies retention 30 seconds after it has loaded its logs (LogManager).
RETENTION_SECONDS = 35
SEGMENT_SECONDS = 20
TIME_INDEX_ENTRY_BYTES = 12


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


@scenario("prod-power", "all brokers lose power during writes, and come back unattended without the last seconds", after="prod")
def lose_unwritten_records(lab: Lab, machines: list[Machine]) -> None:
    client = Client(lab.profile.release, machines[0].node.bootstrap)
    with recording(client, "outage", len(machines)) as acknowledged:
        leave_unwritten(machines)
        moment = time.time()
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda machine: machine.kill(), machines))
    for machine in machines:
        machine.power_on()
    wait_until_healthy(machines)
    expect(count_lost(lab, client, "outage", acknowledged, moment) > 0, True, "whether the power loss dropped anything")
    expect_equal_replicas(lab, machines, "outage")


def write_slowly(client: Client, topic: str, count: int, prefix: int) -> list[str]:
    """Writes small batches to every partition. Kafka indexes only every 4 KB, so it has to add the last record when it closes the segment."""
    values = client.acknowledged(client.produce(topic, count, rate=100, keys=30, prefix=prefix), 300)[0]
    expect(len(values), count, "the acknowledged records")
    return values


def count_damaged_indexes(lab: Lab, machine: Machine, topic: str) -> int:
    """Counts the partitions whose first segment is closed, and has an empty last entry in its time index. It reads a copy of the volume."""
    copy = lab.folder / "copy"
    storage.mount(lab.copy(machine.volumes["data"]).path, copy)
    try:
        indexes = [path.read_bytes() for path in copy.glob(f"kafka-data/{topic}-*/{0:020}.timeindex")]
    finally:
        sh("umount", copy)
    # An open index is padded with megabytes of zeros.
    return sum(len(index) < 4096 and index.endswith(bytes(TIME_INDEX_ENTRY_BYTES)) for index in indexes)


def keep_all_records(lab: Lab, machine: Machine, client: Client, topic: str, records: list[str]) -> None:
    """Cuts the power of a single broker whose time indexes have an unwritten entry."""
    machine.kill()
    expect(count_damaged_indexes(lab, machine, topic) > 0, True, "whether the power loss damaged a time index")
    machine.power_on()
    wait_until_healthy([machine])
    time.sleep(RETENTION_SECONDS)
    newest = write_slowly(client, topic, 60, prefix=9)
    lost = client.missing(topic, records + newest, until=newest)
    lab.note(f"{len(lost)} of {len(records)} acknowledged records are lost")
    expect(len(lost), 0, "the number of lost records")


@scenario("quickstart-power", "the broker loses power just after it has rolled its segments, and keeps every acknowledged record", after="quickstart",
          samples=(2,))
def roll_segments(lab: Lab, machine: Machine) -> None:
    client = Client(lab.profile.release, machine.node.bootstrap)
    client.create_topic("rolled", 3, 1, f"segment.ms={SEGMENT_SECONDS * 1000}")
    records = write_slowly(client, "rolled", 500, prefix=0)
    time.sleep(SEGMENT_SECONDS)
    # Kafka saves its recovery points every minute. After a power loss, it rebuilds only the indexes of the segments beyond them.
    flushed = "awk '$1 == \"rolled\" { sum += $3 } END { print sum }' /data/kafka-data/recovery-point-offset-checkpoint"
    checks.wait_until(lambda: machine.out(flushed) == str(len(records)), 120, lambda: f"recovery points after all records, got {machine.out(flushed)}")
    machine.write_back()
    keep_all_records(lab, machine, client, "rolled", records + write_slowly(client, "rolled", 60, prefix=1))


@scenario("dev-power", "the node loses power just after `docker stop broker`, and keeps every acknowledged record", after="dev")
def stop_broker(lab: Lab, machine: Machine) -> None:
    """Unlike `kafka-node stop`, Docker does not flush the volume."""
    client = Client(lab.profile.release, machine.node.bootstrap)
    client.create_topic("stopped", 3, 1)
    records = write_slowly(client, "stopped", 500, prefix=0)
    machine.write_back()
    machine.out("docker stop -t 120 broker")
    # Kafka skips its recovery only if this mark survives. XFS writes it within 30 seconds; flushing the empty file writes no index.
    expect(machine.out("sync /data/kafka-data/.kafka_cleanshutdown"), "", "flushing the mark of a clean shutdown")
    keep_all_records(lab, machine, client, "stopped", records)


def start_single(lab: Lab) -> list[Machine]:
    """Boots the single broker that `init` writes."""
    lab.profile.init_again("--brokers", "1", "--delivery", "launch-template")
    machines = start_nodes(lab)
    wait_until_healthy(machines)
    return machines
