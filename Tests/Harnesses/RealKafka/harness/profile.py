"""The files that the boot tests boot, and the git repositories that their nodes check out."""
import base64
import gzip
import os
import pathlib
import re
import shlex
import shutil
import tempfile

import yaml

from . import container_images
from .network import REGION
from .places import checkout, has_kafka_runtime, program, released_program, sh


KAFKA = ("zookeeper", "controller", "broker")
# The earlier release from which nodes must be able to upgrade to this checkout's output.
RELEASED = "a0ca915"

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
        self.files = written_files(self.document)
        if (bundle := folder.parent / "bundle.sh").exists():
            self.files |= bundled_files(bundle.read_text())
        encoded = launch / "user-data.gz.base64"
        self.pasted = base64.b64decode(encoded.read_bytes()) if encoded.exists() else self.document
        self.compose = (folder / "docker-compose.yml").read_text()
        settings = self.file("/etc/kafka-node/node.env") + ("" if launch == folder else self.file(f"/etc/kafka-node/broker-{self.id}.env"))
        self.environment = dict(word.split("=", 1) for word in shlex.split(settings) if "=" in word)
        self.host = self.environment.get("NAME")
        self.zone = "".join(re.findall(r"KAFKA_BROKER_RACK: (\S+)", self.compose)) or f"{REGION}a"
        self.services = re.findall(r"^  ([\w-]+):$", self.compose, re.M)
        self.release = re.search(r"image: \S+/cp-(?:kafka|server):(\S+)", self.compose)[1]
        self.containers = sorted(re.findall(r"container_name: (\S+)", self.compose))
        advertised = re.search(r"KAFKA_ADVERTISED_LISTENERS: (\w+://\S+)", self.compose)[1].split(",")
        self.listeners = dict(listener.split("://") for listener in advertised)
        # Use the SASL client listener if there is one, otherwise the first listener that is not on localhost.
        self.bootstrap = self.listeners.get("CLIENT") or next(address for address in self.listeners.values() if "localhost" not in address)
        # The client properties file, which is only set for a secured cluster.
        self.settings = None

    @property
    def user_data(self):
        """The user-data to boot with, in the encoding that the program chose."""
        return self.for_lab(self.pasted)

    @property
    def commit(self):
        """The commit that the node checks out in the lab."""
        if not has_kafka_runtime:
            return self.COMMIT
        with tempfile.TemporaryDirectory() as tree:
            return stand_in(self, tree)

    def for_lab(self, user_data):
        """Replaces the two checksums that no stand-in can have: the digest of the Compose image, and the commit."""
        if not has_kafka_runtime:
            return user_data
        digest = container_images.compose_image()[container_images.COMPOSE].digest
        user_data = replaced(user_data, rb"(docker/compose-bin:\S+?@)sha256:\w+", rb"\1" + digest.encode())
        return replaced(user_data, self.COMMIT.encode(), self.commit.encode())

    def file(self, path):
        """The text of a file that the user-data writes."""
        return self.files[path]

    def files_below(self, folder):
        """The paths of the files that the user-data writes under a directory."""
        return [path for path in self.files if path.startswith(f"{folder}/")]

    def __getattr__(self, name):
        """Exposes the variables in node.env as attributes."""
        try:
            return self.environment[name]
        except KeyError:
            raise AttributeError(name) from None


def written_files(document):
    """The text of each file that cloud-init or support.sh writes, by path."""
    files = {file["path"]: gzip.decompress(base64.b64decode(file["content"])).decode() if file.get("encoding") == "gz+b64" else file["content"]
             for file in yaml.load(document, yaml.CSafeLoader)["write_files"]}
    for path, text in re.findall(r"(?:/dev/stdin|cat >>) (\S+) << 'EOF'\n(.*?)EOF\n", files["/etc/kafka-node/support.sh"], re.S):
        files[path] = files.get(path, "") + text
    return files


def bundled_files(bundle):
    """The text of each file that `install_bundle` writes, by path."""
    words = shlex.split(bundle.partition("install_bundle() {")[2])
    return {words[index + 1]: words[index - 1] for index, word in enumerate(words) if word == ">"}


def replaced(user_data, pattern, replacement):
    """Edits user-data that may be compressed, or have encoded files."""
    def edit_file(found):
        return base64.b64encode(replaced(base64.b64decode(found[0]), pattern, replacement))
    if user_data.startswith(b"\x1f\x8b"):
        text, count = re.subn(pattern, replacement, gzip.decompress(user_data))
        return gzip.compress(text, mtime=0) if count else user_data
    return re.sub(pattern, replacement, re.sub(rb"(?<=content: )H4sI\S+", edit_file, user_data))


class Profile:
    """A cluster's files in `folder`/NAME. Those of a shipped profile are the committed ones, unless it has options for `render`."""

    def __init__(self, name, options, folder, is_emulated):
        self.name, self.folder, self.source, self.arguments = name, folder, name, [name]
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir(parents=True)
        if not (checkout / "profiles" / f"{name}.yaml").exists():
            sh(program, "init", name, "--no-secure", cwd=folder)
            self.source = folder / "profiles" / f"{name}.yaml"
        self.nodes = self.render(*options)
        if not options:
            shutil.copytree(checkout / "output" / name, folder / name, dirs_exist_ok=True)
            self.nodes = self.read_nodes()
        if is_emulated and len(self.nodes) > 1:
            self.nodes = self.render(*options, *emulation_options(self.nodes[0]), is_new=True)
        self.release = self.nodes[0].release

    def render(self, *options, is_new=False):
        self.arguments = [self.source, *options]
        sh(program, "render", *self.arguments, *(["--not-launched"] if is_new else []), "--output", self.folder, cwd=checkout)
        return self.read_nodes()

    def init_again(self, *options: str) -> None:
        """Replaces a profile from `init` with one for these options."""
        shutil.rmtree(self.folder / self.name)
        self.source.unlink()
        sh(program, "init", self.name, "--no-secure", *options, cwd=self.folder)
        self.nodes = self.render()

    def read_nodes(self):
        return sorted((Node(path) for path in (self.folder / self.name).glob("broker-*")), key=lambda node: node.id)

    def released_user_data(self, folder):
        """The first broker's user-data as the released program renders it."""
        # It accepts /dev/xvdf only on an instance type that runs on Xen.
        sh(released_program(RELEASED), "render", self.source, *self.arguments[1:], *settings("instance.type=m4.large", "instance.memory=8g"), "--output", folder, cwd=checkout)
        return self.nodes[0].for_lab((folder / self.name / "broker-1" / "user-data.yaml").read_bytes())

    @property
    def bootstrap(self):
        return ",".join(node.bootstrap for node in self.nodes)


def settings(*assignments):
    """The options of `render` that set these keys."""
    return [word for assignment in assignments for word in ("--set", assignment)]


def emulation_options(node):
    """Three emulated machines lack the resources for the companion services, and need longer timeouts."""
    timeouts = PATIENT["zookeeper" if "zookeeper" in node.services else "controller"]
    return settings(f"services=[{', '.join(service for service in KAFKA if service in node.services)}]",
                    *(f"broker.{name}={milliseconds}" for name, milliseconds in timeouts.items()))


def publish_repository(node, folder):
    """Creates a stand-in for the repository that the node checks out."""
    bare = pathlib.Path(folder, "/".join(node.REPOSITORY.removesuffix(".git").split("/")[-2:]))
    with tempfile.TemporaryDirectory() as tree:
        stand_in(node, tree)
        sh("git", "init", "-q", "--bare", bare)
        sh("git", "-C", tree, "push", "-q", bare, node.DIRECTORY)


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
