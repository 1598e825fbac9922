"""Paths used by the boot tests, inside and outside the checkout."""
import json
import os
import pathlib
import subprocess
import sys

checkout = pathlib.Path(__file__).resolve().parents[4]
cache = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "kafka-cloud-init"
report = checkout / ".build" / "boot-test"
program = pathlib.Path(os.environ.get("PROGRAM") or checkout / ".build" / "debug" / "kafka-cloud-init").absolute()
# The programs of Scripts/unpack-tools.
tools = checkout / ".build/tools/bin"
guest = pathlib.Path(__file__).parent / "guest"

# Builds images that run real Kafka under Confluent's image names, and provides Kafka's command-line tools. If its jars are not
# installed, Confluent's own images are pulled from their registry.
kafka_runtime = checkout / "Tests/Harnesses/KafkaRuntime"
sys.path.append(str(kafka_runtime))
import runtime  # noqa: E402

has_kafka_runtime = runtime.is_installed()


def released_program(commit):
    """Returns the path of an earlier release's binary, building it in a separate clone if necessary."""
    clone = checkout / ".build" / f"released-{commit}"
    program = clone / ".build" / "debug" / "kafka-cloud-init"
    if not program.exists():
        sh("git", "clone", "-q", checkout, clone)
        sh("git", "-C", clone, "checkout", "-q", commit)
        sh("swift", "build", "--package-path", clone, "--product", program.name)
    return program


def node_functions(directory: pathlib.Path) -> str:
    """The shell functions that the operator sends to every node of a rendered cluster, as NodeFunctions.swift selects them."""
    uses_zookeeper = json.loads((directory / "operator.json").read_text())["nodeFunctions"]["usesZooKeeper"]
    names = ["on-node", "node-changes", "placement", "zookeeper-tools", "replica-plan", "first-record", "daily-tools", "restored-data",
             "access", "grants", "zookeeper" if uses_zookeeper else "controllers"]
    paths = [checkout / f"Sources/Generator/Bootstrap/Steps/{name}.sh" for name in ("Kafka/kafka", "Security/split-acls")]
    paths += [checkout / f"Sources/Operate/Operations/OnNode/{name}.sh" for name in names]
    return "".join(path.read_text() for path in paths)


def sh(*command, **options):
    """Runs a command and returns its standard output. If it fails, raises an error that includes its output."""
    options = {"text": True, "errors": "replace", "stdin": subprocess.DEVNULL} | options
    if "input" in options:
        del options["stdin"]
    done = subprocess.run([str(word) for word in command], capture_output=True, **options)
    if done.returncode:
        raise RuntimeError(f"{' '.join(map(str, command))}: exit {done.returncode}\n{done.stdout[-2000:]}{done.stderr[-4000:]}")
    return done.stdout
