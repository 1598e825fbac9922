"""Runs the client code that `cluster.sh connect` saves, unedited, as a producer and a consumer in Java and in Python."""
import collections
import contextlib
import json
import pathlib
import re
import subprocess
import textwrap
import time
from collections.abc import Iterator

from . import checks, jvm
from .lab import Lab
from .machine import Machine
from .places import checkout, has_kafka_runtime, runtime
from .runner import Skipped

PROBES = pathlib.Path(__file__).parent / "probes"
PYTHON = checkout / ".build/python/bin/python"
CLIENT_VERSION = "4.3.1"


def example(printed: str, title: str) -> str:
    return textwrap.dedent(re.search(rf"^{title}\b.*:\n\n((?:    .*\n)+)", printed, re.M)[1])


def rendered(output: pathlib.Path, servers: str) -> str:
    """What `connect` would save for the cluster in this output directory."""
    lines = json.loads((output / "operator.json").read_text())["clients"]["examples"]
    return "".join(f"{line}\n" for line in lines).replace("@SERVERS@", servers)


def java() -> list[str]:
    if not has_kafka_runtime:
        raise Skipped("needs Kafka's jars: make kafka-runtime")
    jars = [*runtime.class_path(CLIENT_VERSION), runtime.jar(f"kafka-streams-{CLIENT_VERSION}.jar")]
    return ["java", *jvm.OPTIONS.split(), "-Xmx192m", "-cp", ":".join(map(str, jars))]


class Probe:
    def __init__(self, topic: str, command: list[object], directory: pathlib.Path, report: pathlib.Path) -> None:
        self.topic, self.log = topic, report / f"{topic}.log"
        self.process = subprocess.Popen(command, cwd=directory, stdin=subprocess.PIPE, stdout=open(self.log, "w"), stderr=open(f"{self.log}.err", "w"), bufsize=0)

    def times(self, event: str) -> dict[tuple[float, str], list[float]]:
        """When each record had the event, by the time at which it was sent and its partition."""
        found = collections.defaultdict(list)
        for sent, partition, now in re.findall(rf"^{event} (\d+) (\d) (\d+)\n", self.log.read_text(), re.M):
            found[int(sent) / 1000, partition].append(int(now) / 1000)
        return found

    def catch_up(self) -> None:
        checks.wait_until(lambda: self.times("sent"), 120, f"the first record of {self.topic}")
        sent = self.times("sent").keys()
        checks.wait_until(lambda: sent <= self.times("read").keys(), 180, lambda: f"{len(sent - self.times('read').keys())} records of {self.topic}")

    def longest_delay(self, since: float) -> float:
        """From send to read, in seconds."""
        self.catch_up()
        return max(times[0] - sent for (sent, _), times in self.times("read").items() if sent >= since)


@contextlib.contextmanager
def running(lab: Lab, node: Machine, printed: str, directory: pathlib.Path) -> Iterator[list[Probe]]:
    """In the end, each record that was sent must have been read exactly once."""
    source, suffix = lab.folder / "Probe.java", int(time.time())
    source.write_text((PROBES / source.name).read_text().replace("// EXAMPLE", example(printed, "Java")))
    commands = {f"java-{suffix}": [*java(), source, f"java-{suffix}"], f"python-{suffix}": [PYTHON, PROBES / "probe.py", f"python-{suffix}", example(printed, "Python")]}
    for topic in commands:
        node.out(f"kafka-node tool kafka-topics --create --topic {topic} --partitions 6 --replication-factor 3")
    probes = [Probe(topic, command, directory, lab.report) for topic, command in commands.items()]
    try:
        for probe in probes:
            probe.catch_up()
        yield probes
        for probe in probes:
            probe.process.stdin.write(b"\n")
            time.sleep(1)
            probe.catch_up()
            counts = collections.Counter(map(len, probe.times("read").values()))
            checks.expect((dict(counts), len(probe.times("failed"))), ({1: len(probe.times("sent"))}, 0), f"how often {probe.topic} was read, and its errors")
            lab.note(f"{probe.topic}: each of {counts[1]} records was read once")
    finally:
        for probe in probes:
            probe.process.kill()
