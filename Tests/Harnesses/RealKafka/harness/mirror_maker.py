"""Adds MirrorMaker 2 to the lab's cp-kafka image. Confluent's has it already (kafka/Dockerfile.ubi9 in github.com/confluentinc/kafka-images)."""
import io
import json
import pathlib
import tarfile

from . import container_images
from .lab import Lab
from .places import has_kafka_runtime, runtime

# The main class and the defaults are those of Kafka's bin/connect-mirror-maker.sh. Confluent's image lacks that log configuration too.
SCRIPT = b"""#!/bin/bash
exec /opt/java/bin/java ${KAFKA_HEAP_OPTS:--Xms256M -Xmx2G} ${KAFKA_LOG4J_OPTS:--Dlog4j2.configurationFile=/usr/bin/../config/connect-log4j2.yaml} \\
  -cp '/usr/share/java/kafka/*:/usr/share/java/mirror/*' org.apache.kafka.connect.mirror.MirrorMaker "$@"
"""
# Like Kafka's config/tools-log4j2.yaml, which Confluent's package installs in /etc/kafka.
TOOLS_LOG = b"""Configuration:
  Appenders: {Console: {name: STDERR, target: SYSTEM_ERR, PatternLayout: {pattern: "[%d] %p %m (%c)%n"}}}
  Loggers: {Root: {level: WARN, AppenderRef: {ref: STDERR}}}
"""


def jars(release: str) -> list[pathlib.Path]:
    """What MirrorMaker needs besides a broker's jars."""
    version = runtime.kafka_version(release)
    own = [runtime.jar(f"{name}-{version}.jar") for name in ("connect-mirror", "connect-mirror-client")]
    return own + sorted(set(runtime.class_path(version, "kafka-connect")) - set(runtime.class_path(version)))


def publish(lab: Lab) -> None:
    if not has_kafka_runtime:
        return
    images, name, layer = lab.internet.images, f"confluentinc/cp-kafka:{lab.profile.release}", io.BytesIO()
    manifest = json.loads(images[name].bytes)
    layers = [images[one["digest"]].bytes for one in manifest["layers"]]
    with tarfile.open(fileobj=layer, mode="w") as archive:
        # Without its own entry, the directory would belong to root, and no broker could write its settings.
        archive.addfile(next(entry for one in layers for entry in tarfile.open(fileobj=io.BytesIO(one)) if entry.name == "etc/kafka"))
        container_images.put(archive, "etc/kafka/tools-log4j2.yaml", TOOLS_LOG, 0o644)
        container_images.put(archive, "usr/bin/connect-mirror-maker", SCRIPT, 0o755)
        for jar in jars(lab.profile.release):
            container_images.put(archive, f"usr/share/java/mirror/{jar.name}", jar.read_bytes(), 0o644)
    config = json.loads(images[manifest["config"]["digest"]].bytes)
    config["rootfs"]["diff_ids"].append(container_images.Blob(layer.getvalue()).digest)
    container_images.add(images, name, json.dumps(config).encode(), [*layers, layer.getvalue()])
