"""The installed jars of Apache Kafka and ZooKeeper, and which of them make up each Confluent Platform release."""
import os
import pathlib
import re
import sys
import zipfile

here = pathlib.Path(__file__).resolve().parent
directory = here.parents[2] / (os.environ.get("KAFKA_RUNTIME_DIR") or ".build/kafka-runtime")
# The programs of Scripts/unpack-tools.
os.environ["PATH"] = f"{here.parents[2]}/.build/tools/bin:{os.environ['PATH']}:/usr/sbin:/sbin"
pinned_list = here / "jars.txt"
# `install` copies the pinned list here once every jar on it is in place.
installed_list = directory / "installed.txt"

# The newest patch of the Kafka version in each release line stands in for all patches of that line.
# Source: docs.confluent.io/platform/current/installation/versions-interoperability.html
KAFKA_VERSIONS = {
    "5.3": "2.3.1", "5.4": "2.4.1", "5.5": "2.5.1", "6.0": "2.6.3", "6.1": "2.7.2", "6.2": "2.8.2",
    "7.0": "3.0.2", "7.1": "3.1.2", "7.2": "3.2.3", "7.3": "3.3.2", "7.4": "3.4.1", "7.5": "3.5.2",
    "7.6": "3.6.2", "7.7": "3.7.2", "7.8": "3.8.1", "7.9": "3.9.2",
    "8.0": "4.0.2", "8.1": "4.1.2", "8.2": "4.2.1", "8.3": "4.3.1", "8.4": "4.4.0",
}

# The main class of each command-line tool. Its package differs between Kafka versions.
TOOL_CLASSES = {
    "kafka-acls": "AclCommand",
    "kafka-broker-api-versions": "BrokerApiVersionsCommand",
    "kafka-cluster": "ClusterTool",
    "kafka-configs": "ConfigCommand",
    "kafka-console-consumer": "ConsoleConsumer",
    "kafka-console-producer": "ConsoleProducer",
    "kafka-consumer-groups": "ConsumerGroupCommand",
    "kafka-dump-log": "DumpLogSegments",
    "kafka-features": "FeatureCommand",
    "kafka-get-offsets": "GetOffsetShell",
    "kafka-leader-election": "LeaderElectionCommand",
    "kafka-log-dirs": "LogDirsCommand",
    "kafka-metadata-quorum": "MetadataQuorumCommand",
    "kafka-preferred-replica-election": "PreferredReplicaLeaderElectionCommand",
    "kafka-producer-perf-test": "ProducerPerformance",
    "kafka-reassign-partitions": "ReassignPartitionsCommand",
    "kafka-share-groups": "ShareGroupCommand",
    "kafka-storage": "StorageTool",
    "kafka-streams-groups": "StreamsGroupCommand",
    "kafka-topics": "TopicCommand",
    "kafka-transactions": "TransactionsCommand",
    "kafka-verifiable-producer": "VerifiableProducer",
    "zookeeper-shell": "ZooKeeperMain",
}

# ZooKeeper clients before 3.5.8 cannot resolve host names on Java 14 and later (ZOOKEEPER-3779), so these brokers get a newer client.
# The ZooKeeper servers keep the release's version.
NEWER_ZOOKEEPER_CLIENT = {
    "zookeeper-3.4.14.jar": ["zookeeper-3.5.9.jar", "zookeeper-jute-3.5.9.jar", "commons-cli-1.4.jar"],
    "zookeeper-3.5.7.jar": ["zookeeper-3.5.9.jar"],
    "zookeeper-jute-3.5.7.jar": ["zookeeper-jute-3.5.9.jar"],
}
ZOOKEEPER_SERVER_JARS = re.compile(r"zookeeper|slf4j|reload4j|netty|metrics-core|snappy|commons-(cli|io|lang)|audience")


def is_installed():
    return installed_list.exists() and installed_list.read_bytes() == pinned_list.read_bytes()


def jar(name):
    return directory / "jars" / name


def kafka_version(release):
    """Returns the Kafka version of a release, such as 2.3.1 for 5.3.8."""
    line = ".".join(release.split(".")[:2])
    if line not in KAFKA_VERSIONS:
        sys.exit(f"Unknown release {release}. Use a release of one of these lines: {', '.join(KAFKA_VERSIONS)}.")
    return KAFKA_VERSIONS[line]


def has_connect(version):
    return (here / "class-paths" / f"{version}-connect.txt").exists()


def class_path(version, component="kafka"):
    """Returns the jars of a Kafka version's `kafka`, `zookeeper` or `kafka-connect` component."""
    if not is_installed():
        sys.exit(f"Kafka's jars in {directory} are missing or out of date. Run `make kafka-runtime`.")
    names = (here / "class-paths" / f"{version}.txt").read_text().split()
    if component == "zookeeper":
        return [jar(name) for name in names if ZOOKEEPER_SERVER_JARS.match(name)]
    names = [replacement for name in names for replacement in NEWER_ZOOKEEPER_CLIENT.get(name, [name])]
    if component == "kafka-connect":
        names += (here / "class-paths" / f"{version}-connect.txt").read_text().split()
    return [jar(name) for name in names]


def tools(jars):
    """Returns the main class and fixed arguments of each command-line tool that the jars contain, by the tool's name."""
    classes = {}
    for path in jars:
        if not path.name.startswith(("kafka", "zookeeper")):
            continue
        with zipfile.ZipFile(path) as archive:
            for entry in archive.namelist():
                name = entry.removesuffix(".class").replace("/", ".")
                simple_name = name.rpartition(".")[2]
                # While a tool moves to org.apache.kafka.tools, only the class there has a main method.
                if entry.endswith(".class") and (simple_name not in classes or name.startswith("org.apache.kafka.tools")):
                    classes[simple_name] = name
    commands = {tool: [classes[name]] for tool, name in TOOL_CLASSES.items() if name in classes}
    if "zookeeper-shell" in commands:
        # As in Kafka's bin/zookeeper-shell.sh.
        commands["zookeeper-shell"].append("-server")
    return commands
