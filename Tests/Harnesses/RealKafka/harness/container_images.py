"""Container images for the fake registry, with real Kafka from the jars of Tests/Harnesses/KafkaRuntime.

Services that it does not build (Schema Registry, REST Proxy, ksqlDB, Kafka Manager) are replaced by a small web
server on the same port. That shows whether the node starts the container, but not whether the service works.
"""
import functools
import hashlib
import io
import json
import pathlib
import re
import shutil
import sys
import tarfile
from dataclasses import dataclass

from .jvm import QUICK_START
from .machine import PATIENCE
from .places import cache, kafka_runtime, sh, tools

MEDIA_TYPE = "application/vnd.docker."
REAL = re.compile(r"confluentinc/cp-(?:kafka|zookeeper|server):([\d.]+)$")

# Nodes give a tool about a minute, which an emulated JVM can need just to start. So an emulated tool ignores the signal of the node's
# `timeout`, and has a limit of its own, in seconds. `kafka-node status` runs two tools, and must end within PATIENCE.
EMULATED_EXEC = f"trap '' TERM; exec timeout -s KILL {PATIENCE // 2 - 30}"


@dataclass
class Blob:
    """The content that the registry serves for a digest or tag."""
    bytes: bytes

    @functools.cached_property
    def digest(self):
        return "sha256:" + hashlib.sha256(self.bytes).hexdigest()


def images_for(composes, emulated):
    """The registry's content, by digest and by name:tag, for the images of these compose files."""
    content, names = dict(compose_image()), {}
    for compose in composes:
        for service in re.split(r"\n  (?=[\w-]+:\n)", compose):
            if image := re.search(r"image: (\S+)", service):
                # Remove the registry host, if any; Docker Hub image names have none.
                name = re.sub(r"^[^/]+\.[^/]+/", "", image[1])
                names[name] = re.search(r"'(?:[\d.]+:)?\d+:(\d+)'", service)
    for release in sorted({found[1] for name in names if (found := REAL.match(name))}):
        content |= saved_images(release, emulated)
    for name, port in names.items():
        if name not in content:
            add(content, name, json.dumps(web_server_config(port[1] if port else "80")).encode(), [web_server_layer()])
    return content


def saved_images(release, emulated):
    """Returns the registry content for a release's images, building them unless they are cached."""
    options = [f"--jvm-options={QUICK_START}"]
    sources = [path.read_bytes() for path in sorted(kafka_runtime.rglob("*")) if path.is_file() and path.suffix != ".pyc"]
    folder = cache / "container-images" / hashlib.sha256(repr([options, sources]).encode()).hexdigest()[:12]
    tar = folder / f"cp-{release}.tar"
    if not tar.exists():
        print(f"building container images of Kafka for release {release}", file=sys.stderr, flush=True)
        sh(kafka_runtime / "make-images", "--out", folder / "part", *options, release)
        (folder / "part" / tar.name).rename(tar)
    content = {}
    with tarfile.open(tar) as archive:
        def read(name):
            return archive.extractfile(name).read()
        for image in json.loads(read("manifest.json")):
            config, layers = json.loads(read(image["Config"])), [read(layer) for layer in image["Layers"]]
            layers.append(tool_layer(layers[-1], emulated))
            config["rootfs"]["diff_ids"].append(Blob(layers[-1]).digest)
            for name in image["RepoTags"]:
                add(content, name, json.dumps(config).encode(), layers)
    return content


def add(content, name, config, layers):
    """Adds an image. Its layers stay uncompressed, since an emulated machine unpacks slowly."""
    parts = [Blob(config), *map(Blob, layers)]
    kinds = [MEDIA_TYPE + "container.image.v1+json"] + [MEDIA_TYPE + "image.rootfs.diff.tar"] * len(layers)
    entries = [{"mediaType": kind, "digest": part.digest, "size": len(part.bytes)} for kind, part in zip(kinds, parts, strict=True)]
    manifest = Blob(json.dumps({"schemaVersion": 2, "mediaType": MEDIA_TYPE + "distribution.manifest.v2+json",
                                "config": entries[0], "layers": entries[1:]}).encode())
    content |= {part.digest: part for part in [*parts, manifest]} | {name: manifest}


# The image that nodes copy Compose out of.
COMPOSE = "docker/compose-bin"


# The closest to the nodes' Compose version that conda-forge has.
CURRENT_COMPOSE = "2.40.1"


def current_compose() -> pathlib.Path | None:
    """Returns the path of conda-forge's Compose, installing it unless it is cached. Returns None without micromamba."""
    prefix = cache / f"compose-{CURRENT_COMPOSE}"
    program = prefix / "bin" / "docker-compose"
    if not program.exists() and shutil.which("micromamba"):
        sh("micromamba", "create", "-qy", "-p", prefix, "-c", "conda-forge", f"docker-compose={CURRENT_COMPOSE}")
    return program if program.exists() else None


@functools.cache
def compose_image(program: pathlib.Path = tools / "docker-compose") -> dict[str, Blob]:
    """The registry content for the Compose image, which contains only the program."""
    buffer, content = io.BytesIO(), {}
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        put(archive, "docker-compose", program.read_bytes(), 0o755)
    config = {"architecture": "amd64", "os": "linux", "config": {}, "rootfs": {"type": "layers", "diff_ids": [Blob(buffer.getvalue()).digest]}}
    add(content, COMPOSE, json.dumps(config).encode(), [buffer.getvalue()])
    return content


def put(archive, name, data, mode):
    entry = tarfile.TarInfo(name)
    entry.size, entry.mode = len(data), mode
    archive.addfile(entry, io.BytesIO(data))


def tool_layer(layer, emulated):
    """Builds a layer with the Kafka tools from `layer`, patched to start quickly.

    The options must be in the scripts, because nodes run Kafka's tools without the image's environment.
    """
    buffer, command = io.BytesIO(), f"{EMULATED_EXEC if emulated else 'exec'} /opt/java/bin/java {QUICK_START}"
    with tarfile.open(fileobj=buffer, mode="w") as archive, tarfile.open(fileobj=io.BytesIO(layer)) as files:
        for tool in files:
            if tool.isfile() and tool.name.startswith("usr/bin/kafka-"):
                put(archive, tool.name, files.extractfile(tool).read().replace(b"exec /opt/java/bin/java", command.encode()), 0o755)
    return buffer.getvalue()


# Answers every request with one body that satisfies the calls to Kafka Manager (the broker ids, and "already exists" for adding a
# cluster) and to Schema Registry (the id of a new schema).
ANSWER = """#!/bin/sh
length=0
while read -r name value && [ "$name" != "$(printf '\\r')" ]; do
  case $name in [Cc]ontent-[Ll]ength:) length=$(echo "$value" | tr -d '\\r') ;; esac
done
head -c "$length" > /dev/null
body='{"brokers": [1, 2, 3, 4, 5, 6, 7, 8, 9], "message": "already exists", "id": 1}'
printf 'HTTP/1.1 200 OK\\r\\nContent-Type: application/json\\r\\nContent-Length: %d\\r\\nConnection: close\\r\\n\\r\\n%s' ${#body} "$body"
"""


@functools.cache
def web_server_layer():
    """Builds a layer with busybox and a minimal web server."""
    buffer = io.BytesIO()
    with tarfile.open(fileobj=buffer, mode="w") as archive:
        put(archive, "bin/busybox", (tools / "busybox").read_bytes(), 0o755)
        for name in ("sh", "nc", "head", "tr"):
            link = tarfile.TarInfo("bin/" + name)
            link.type, link.linkname = tarfile.SYMTYPE, "busybox"
            archive.addfile(link)
        put(archive, "etc/passwd", b"root:x:0:0::/:/bin/sh\n", 0o644)
        put(archive, "bin/printenv", b'#!/bin/sh\neval "echo \\$$1"\n', 0o755)
        put(archive, "bin/answer", ANSWER.encode(), 0o755)
    return buffer.getvalue()


def web_server_config(port):
    command = f"trap exit TERM; nc -ll -p {port} -e /bin/answer & wait"
    return {"architecture": "amd64", "os": "linux", "created": "2026-01-01T00:00:00Z",
            "config": {"Entrypoint": ["/bin/sh", "-c", command], "Env": ["PATH=/bin"]},
            "rootfs": {"type": "layers", "diff_ids": [Blob(web_server_layer()).digest]}, "history": [{"created_by": "boot-test"}]}
