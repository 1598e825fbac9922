"""An external Kafka client, which finds the brokers through their advertised listeners like any other client."""
import itertools
import json
import re
import shutil
import subprocess

from .machine import PATIENCE, Failed
from .places import has_kafka_runtime, kafka_runtime


# The option for the client properties file, for tools that do not use --command-config.
SETTINGS = {"kafka-console-consumer": "--consumer.config", "kafka-verifiable-producer": "--producer.config"}


class Client:
    """Runs a release's Kafka command-line tools, from Tests/Harnesses/KafkaRuntime or PATH, on the machines' network.

    For a secured cluster, `settings` is the client properties file.
    """

    def __init__(self, release, bootstrap, settings=None):
        self.release, self.bootstrap, self.settings = release, bootstrap, settings

    def tool(self, name, *arguments):
        if self.settings:
            arguments = [*arguments, SETTINGS.get(name, "--command-config"), str(self.settings)]
        if has_kafka_runtime:
            return [str(kafka_runtime / "kafka"), self.release, name, *arguments]
        found = shutil.which(name) or shutil.which(name + ".sh")
        if not found:
            raise Failed(f"{name} was not found on PATH")
        return [found, *arguments]

    def run(self, name, *arguments):
        """Returns a tool's output. Tries three times, because an emulated broker can be slower than the client's timeout."""
        for _ in range(3):
            done = subprocess.run(self.tool(name, *arguments), stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=PATIENCE)
            said = done.stdout + done.stderr
            if not done.returncode or "already exists" in said:
                return done.stdout
        raise Failed(f"{name}: exit {done.returncode}: {said[-1500:]}")

    def brokers(self):
        """The ids of the brokers that this client sees."""
        said = self.run("kafka-broker-api-versions", "--bootstrap-server", self.bootstrap)
        return sorted(int(number) for number in re.findall(r"\(id: (\d+) ", said))

    def create_topic(self, topic, partitions, replicas, *settings):
        self.run("kafka-topics", "--bootstrap-server", self.bootstrap, "--create", "--topic", topic, "--partitions", str(partitions),
                 "--replication-factor", str(replicas), *(word for setting in settings for word in ("--config", setting)))

    def replicas(self, topic):
        """For each partition, its replicas and in-sync replicas."""
        said = self.run("kafka-topics", "--bootstrap-server", self.bootstrap, "--describe", "--topic", topic)
        return [(sorted(found[0].split(",")), sorted(found[1].split(","))) for found in re.findall(r"Replicas: ([\d,]+)\s+Isr: ([\d,]+)", said)]

    def leaders(self, topic):
        """The ids of the brokers that lead a partition."""
        said = self.run("kafka-topics", "--bootstrap-server", self.bootstrap, "--describe", "--topic", topic)
        return {int(leader) for leader in re.findall(r"Leader: (\d+)", said)}

    def produce(self, topic, count, rate=-1, prefix=0, keys=None):
        """Starts a producer that waits for all replicas; see `acknowledged`. With a number of `keys`, it writes to all partitions in turn."""
        # In older releases this tool has no --bootstrap-server option, and their class paths lack a jar that it needs.
        # Use a newer tool, which works with brokers since Kafka 0.10.
        newer = Client(self.release if int(self.release.split(".")[0]) > 6 else "6.2.0", self.bootstrap, self.settings)
        return subprocess.Popen(newer.tool("kafka-verifiable-producer", "--bootstrap-server", self.bootstrap, "--topic", topic,
                                           "--acks", "-1", "--max-messages", str(count), "--throughput", str(rate),
                                           "--value-prefix", str(prefix), *(["--repeating-keys", str(keys)] if keys else [])),
                                stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def acknowledged(self, producer, timeout):
        """Waits for a producer to exit; returns the acknowledged values and its output."""
        said, _ = producer.communicate(timeout=timeout)
        return [event["value"] for event in answers(said)], said

    def offer(self, topic):
        """Sends one record without retries and returns the producer's output."""
        with open(self.settings, "a") as settings:
            settings.write("max.block.ms=60000\nretries=0\n")
        return self.acknowledged(self.produce(topic, 1), 300)[1]

    def write(self, topic, count, prefix=0):
        """Writes until `count` records are acknowledged, and returns their values. Each of up to five attempts uses the next prefix."""
        values = []
        for attempt in range(5):
            more, said = self.acknowledged(self.produce(topic, count - len(values), prefix=prefix + attempt), 1800)
            values += more
            if len(values) == count:
                return values
        raise Failed(f"{len(values)} of {count} records acknowledged: {said[-600:]}")

    def takes_a_record(self, topic):
        """Whether a broker creates the topic and acknowledges a record."""
        try:
            self.create_topic(topic, 1, 1)
            return bool(self.write(topic, 1))
        except Failed:
            return False

    def missing(self, topic, values, quiet=300, until=None):
        """Returns the values that a consumer cannot find in the topic. Stops as soon as all have been found, or all of `until`."""
        # A new consumer group needs the offsets topic, which an emulated broker takes a minute to create.
        consumer = subprocess.Popen(self.tool("kafka-console-consumer", "--bootstrap-server", self.bootstrap, "--topic", topic,
                                              "--from-beginning", "--timeout-ms", str(quiet * 1000)),
                                    stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True, errors="replace")
        missing, awaited = set(values), set(until or values)
        for line in consumer.stdout:
            missing.discard(line.strip())
            awaited.discard(line.strip())
            if not awaited:
                break
        consumer.kill()
        consumer.wait()
        return missing


def answers(said):
    """Extracts the acknowledgment events from a producer's output."""
    events = [json.loads(line) for line in said.splitlines() if line.startswith("{")]
    return [event for event in events if event["name"] == "producer_send_success"]


def longest_pause(said):
    """The longest gap between two acknowledgments, in seconds."""
    times = [event["timestamp"] / 1000 for event in answers(said)]
    return max(after - before for before, after in itertools.pairwise(times))


def available():
    """Whether this machine has Kafka's tools."""
    return has_kafka_runtime or bool(shutil.which("kafka-topics") or shutil.which("kafka-topics.sh"))
