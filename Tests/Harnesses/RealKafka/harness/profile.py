"""Renders the shipped profiles for the boot tests, and creates the git repositories that the nodes check out."""
import base64
import gzip
import os
import pathlib
import random
import re
import shlex
import shutil
import tempfile

import yaml

from . import container_images, security
from .places import checkout, has_kafka_runtime, program, released_program, sh


KAFKA = ("zookeeper", "controller", "broker")
# The AWS CLI uses its own CA bundle unless it is configured to use the system's.
TRUST = r'{path: /root/.aws/config, content: "[default]\nca_bundle = /etc/ssl/certs/ca-certificates.crt\n"}'
# A package, one of its settings files, and a command that needs both.
ADDITIONS = "{packages: [wget], write_files: [{path: /etc/wgetrc, content: output_document = /root/from-runcmd}], runcmd: [wget -q -t 1 localhost:8081 || true]}"

# Longer timeouts, by metadata service. Three emulated machines on two cores miss Kafka's two-second default, and then hold
# elections forever or give up.
PATIENT = {"controller": {
    "controller.quorum.election.timeout.ms": 20000,
    "controller.quorum.fetch.timeout.ms": 60000,
    "controller.quorum.request.timeout.ms": 60000,
    "initial.broker.registration.timeout.ms": 1200000,
    "broker.session.timeout.ms": 60000,
    # By default an idle cluster sends messages twice a second, which leaves an emulated CPU no time to run a tool.
    "broker.heartbeat.interval.ms": 15000,
    "metadata.max.idle.interval.ms": 20000,
}, "zookeeper": {
    "zookeeper.session.timeout.ms": 40000,
    "zookeeper.connection.timeout.ms": 300000,
    "controller.socket.timeout.ms": 120000,
    "replica.socket.timeout.ms": 120000,
    "replica.lag.time.max.ms": 60000,
}}


class Node:
    """One broker's rendered files."""

    def __init__(self, folder):
        self.id = int(folder.name.rpartition("-")[2])
        launch = folder if (folder / "user-data.yaml").exists() else folder.parent / "brokers"
        self.document = (launch / "user-data.yaml").read_bytes()
        self.is_gzip = (launch / "user-data.gz.base64").exists()
        self.compose = (folder / "docker-compose.yml").read_text()
        settings = self.file("/etc/kafka-node/node.env") + ("" if launch == folder else self.file(f"/etc/kafka-node/broker-{self.id}.env"))
        self.environment = dict(word.split("=", 1) for word in shlex.split(settings) if "=" in word)
        self.host = self.environment.get("NAME")
        self.services = re.findall(r"^  ([\w-]+):$", self.compose, re.M)
        self.release = re.search(r"image: \S+/cp-kafka:(\S+)", self.compose)[1]
        self.containers = sorted(re.findall(r"container_name: (\S+)", self.compose))
        advertised = re.search(r"KAFKA_ADVERTISED_LISTENERS: (\S+)", self.compose)[1].split(",")
        self.listeners = dict(listener.split("://") for listener in advertised)
        # Use the SASL client listener if there is one, otherwise the first listener that is not on localhost.
        self.bootstrap = self.listeners.get("CLIENT") or next(address for address in self.listeners.values() if "localhost" not in address)
        # The client properties file, which is only set for a secured cluster.
        self.settings = None

    @property
    def user_data(self):
        """The user-data to boot with, in the encoding that the program chose."""
        return self.for_lab(gzip.compress(self.document) if self.is_gzip else self.document)

    def for_lab(self, user_data):
        """The user-data with the digest of the lab's stand-in for the Compose image."""
        if not has_kafka_runtime:
            return user_data
        digest = container_images.compose_image()[container_images.COMPOSE].digest
        text = re.sub(rb"(docker/compose-bin:\S+?@)sha256:\w+", rb"\1" + digest.encode(), gzip.decompress(user_data) if self.is_gzip else user_data)
        return gzip.compress(text, mtime=0) if self.is_gzip else text

    def spare(self):
        """Runs health checks less often, because each one takes seconds under emulation."""
        often, seldom = "healthcheck: {test", "healthcheck: {interval: 10m, test"
        self.document = self.document.replace(often.encode(), seldom.encode())
        self.compose = self.compose.replace(often, seldom)

    def file(self, path):
        """The text of a file that the user-data writes."""
        return next(file["content"] for file in yaml.safe_load(self.document)["write_files"] if file["path"] == path)

    def files_below(self, folder):
        """The paths of the files that the user-data writes under a directory."""
        return [file["path"] for file in yaml.safe_load(self.document)["write_files"] if file["path"].startswith(f"{folder}/")]

    def __getattr__(self, name):
        """Exposes the variables in node.env as attributes."""
        try:
            return self.environment[name]
        except KeyError:
            raise AttributeError(name) from None


class Profile:
    """A profile of the checkout, rendered by the program that was built from it.

    `NAME minimal` has no companion services, `NAME secured` also has `security`, and `NAME bundled` is also too large without a bundle.
    `NAME extended` is only the first node, with ADDITIONS.
    """

    def __init__(self, title, folder):
        name, _, variant = title.partition(" ")
        folder = folder / variant
        secured = variant in ("secured", "bundled")
        self.name, self.folder = name, folder
        self.release = re.search(r"^release: *(\S+)", (checkout / "profiles" / f"{name}.yaml").read_text(), re.M)[1]
        options = []
        if variant == "extended":
            variant, options = "", ["--set", "nodes.count=1", "--set", f"cloud_config={ADDITIONS}"]
        self.nodes = self.render(folder, *options)
        options += ["--set", f"security={{users: {security.USERS}}}", "--set", "listeners=[{name: CLIENT, port: 9094}]"] if secured else []
        if variant:
            padding = base64.b32encode(random.Random(1).randbytes(3000 if variant == "bundled" else 5)).decode()
            options += ["--set", f"cloud_config={{write_files: [{TRUST}, {{path: /etc/padding, content: {padding}}}]}}"]
        if len(self.nodes) > 1 or variant:
            # Three machines on one host, possibly emulated, lack the resources for the companion services. The single-broker
            # profiles run them all, except in the variants, because the fake services do not support certificates.
            services = [service for service in KAFKA if service in self.nodes[0].services]
            if len(self.nodes) > 1 and secured and "controller" in services:
                # Use combined mode: two JVMs with TLS on one emulated CPU starve any Kafka tool that runs beside them.
                services.remove("controller")
            options += ["--set", f"services=[{', '.join(services)}]"]
        if len(self.nodes) > 1:
            times = PATIENT[next(keeper for keeper in PATIENT if keeper in self.nodes[0].services)]
            options += [word for name, milliseconds in times.items() for word in ("--set", f"broker.{name}={milliseconds}")]
        if has_kafka_runtime:
            # The fake repository cannot contain the real branch's commit.
            with tempfile.TemporaryDirectory() as tree:
                options += ["--set", f"checkout.commit={stand_in(self.nodes[0], tree)}"]
        if options:
            self.nodes = self.render(folder, *options)
        if len(self.nodes) > 1:
            for node in self.nodes:
                node.spare()

    def render(self, folder, *options):
        self.arguments = [self.name, *options]
        # Remove the previous output, so that this render is not checked as a change to an existing cluster.
        shutil.rmtree(folder / self.name, ignore_errors=True)
        sh(program, "render", *self.arguments, "--output", folder, cwd=checkout)
        return sorted((Node(path) for path in (folder / self.name).glob("broker-*")), key=lambda node: node.id)

    def released_user_data(self, folder):
        """The first broker's user-data as the released program renders it."""
        # That release doesn't know the key `draft`.
        lines = (checkout / "profiles" / f"{self.name}.yaml").read_text().splitlines(keepends=True)
        source = folder / f"{self.name}.yaml"
        folder.mkdir(parents=True, exist_ok=True)
        source.write_text("".join(line for line in lines if not line.startswith("draft:")))
        # It accepts an unnamed disk of the volume's size if no other disk appears within a few minutes.
        sh(released_program(), "render", source, *self.arguments[1:], "--set", "data.volume.size=1", "--output", folder, cwd=checkout)
        text = (folder / self.name / "broker-1" / "user-data.yaml").read_text()
        return text.replace("    VOLUME_SIZE='1'\n", "    VOLUME_SIZE='1'\n    WAIT='20'\n").encode()

    @property
    def bootstrap(self):
        return ",".join(node.bootstrap for node in self.nodes)


def repositories(profiles, folder):
    """Creates fakes of the repositories that the nodes check out. Returns None if the real ones are used."""
    if not has_kafka_runtime:
        return None
    for node in {(node.REPOSITORY, node.DIRECTORY): node for profile in profiles for node in profile.nodes}.values():
        bare = pathlib.Path(folder, "/".join(node.REPOSITORY.removesuffix(".git").split("/")[-2:]))
        with tempfile.TemporaryDirectory() as tree:
            stand_in(node, tree)
            if not bare.exists():
                sh("git", "init", "-q", "--bare", bare)
            sh("git", "-C", tree, "push", "-q", bare, node.DIRECTORY)
    return pathlib.Path(folder)


def stand_in(node, tree):
    """Creates a repository in the empty directory `tree` with the node's checkout branch; returns its reproducible commit id."""
    def git(*words):
        return sh("git", "-C", tree, "-c", "user.name=boot-test", "-c", "user.email=boot-test@example.internal", *words,
                  env=os.environ | {"GIT_AUTHOR_DATE": "@0 +0000", "GIT_COMMITTER_DATE": "@0 +0000"})
    git("init", "-q", "-b", node.DIRECTORY)
    directory = pathlib.Path(tree, node.DIRECTORY)
    directory.mkdir(parents=True, exist_ok=True)
    (directory / "docker-compose.yml").write_text("services: {}\n")
    git("add", "-A")
    git("commit", "-q", "-m", f"Stand-in for {node.DIRECTORY}")
    return git("rev-parse", "HEAD").strip()
