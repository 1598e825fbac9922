"""Adds MirrorMaker 2 to the lab's cp-kafka image. Confluent's has it already (kafka/Dockerfile.ubi9 in github.com/confluentinc/kafka-images)."""
import io
import json
import os
import pathlib
import tarfile

from . import container_images
from .lab import Lab
from .places import has_kafka_runtime, runtime
from .runner import Skipped

# The main class is that of Kafka's bin/connect-mirror-maker.sh.
SCRIPT = b"""#!/bin/bash
exec /opt/java/bin/java $KAFKA_HEAP_OPTS -Dlog4j2.configurationFile=/etc/confluent/tools-log4j.properties \\
  -cp '/usr/share/java/kafka/*:/usr/share/java/mirror/*' org.apache.kafka.connect.mirror.MirrorMaker "$@"
"""


def jars(release: str) -> list[pathlib.Path]:
    """What MirrorMaker needs besides a broker's jars. Its own are not pinned; see Tests/README.md."""
    version, cache = runtime.kafka_version(release), os.environ.get("KAFKA_RUNTIME_CACHE")
    own = sorted(pathlib.Path(cache).rglob(f"connect-mirror*-{version.rpartition('.')[0]}*.jar")) if cache else []
    if not own:
        raise Skipped(f"needs the jars connect-mirror and connect-mirror-client of Kafka {version} in KAFKA_RUNTIME_CACHE")
    return own + sorted(set(runtime.class_path(version, "kafka-connect")) - set(runtime.class_path(version)))


def publish(lab: Lab) -> None:
    if not has_kafka_runtime:
        return
    images, name, layer = lab.internet.images, f"confluentinc/cp-kafka:{lab.profile.release}", io.BytesIO()
    with tarfile.open(fileobj=layer, mode="w") as archive:
        container_images.put(archive, "usr/bin/connect-mirror-maker", SCRIPT, 0o755)
        for jar in jars(lab.profile.release):
            container_images.put(archive, f"usr/share/java/mirror/{jar.name}", jar.read_bytes(), 0o644)
    manifest = json.loads(images[name].bytes)
    config = json.loads(images[manifest["config"]["digest"]].bytes)
    config["rootfs"]["diff_ids"].append(container_images.Blob(layer.getvalue()).digest)
    container_images.add(images, name, json.dumps(config).encode(), [*(images[one["digest"]].bytes for one in manifest["layers"]), layer.getvalue()])
