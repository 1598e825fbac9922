"""Simulates nodes as network namespaces on this host, and starts their compose services without Docker."""
import json
import os
import subprocess
import tarfile
import time

import yaml

from .places import kafka_runtime, sh

NETWORK = "10.88.0"
# Sets up a container's mounts, then execs its process. Containers can share an image, so each gets a private tmpfs, with the
# original owner and mode, for the directories that its start script writes to.
START = """
root=$1 user=$2; hostname "$3"; shift 3
# Java finds the free space of a directory only if the root is a mount point.
mount --bind "$root" "$root"
mount -t proc proc "$root/proc"
mount --bind /dev "$root/dev"
for folder in tmp etc/kafka; do mount -t tmpfs -o "$(stat -c mode=%a,uid=%u,gid=%g "$root/$folder")" tmpfs "$root/$folder"; done
while [ "$1" != -- ]; do [ -e "$root$2" ] || mkdir "$root$2"; mount --bind "$1" "$root$2"; shift 2; done
shift
exec chroot --userspec="$user" "$root" env -i "$@"
"""


def unpacked(name, folder):
    """Builds and unpacks the images for a name such as `7.9.0` or `kminion:v2.3.5`; returns each one's root and config by tag."""
    sh(kafka_runtime / "make-images", "--out", folder, name)
    archive = next(folder.glob("*.tar"))
    images = {}
    with tarfile.open(archive) as tar:
        for image in json.load(tar.extractfile("manifest.json")):
            root = folder / image["RepoTags"][0].replace("/", "_").replace(":", "_")
            for layer in image["Layers"]:
                with tarfile.open(fileobj=tar.extractfile(layer)) as files:
                    files.extractall(root)
            for directory in ("dev", "proc", "tmp", "etc/kafka"):
                (root / directory).mkdir(parents=True, exist_ok=True)
            images[image["RepoTags"][0]] = root, json.load(tar.extractfile(image["Config"]))["config"]
    archive.unlink()
    return images


class Network:
    """A bridge in the calling process's network namespace, connected to one namespace per node."""

    def __init__(self, names):
        """Assigns consecutive addresses to the nodes' host names."""
        self.addresses = {name: f"{NETWORK}.{number}" for number, name in enumerate(names, 1)}
        os.makedirs("/run/netns", exist_ok=True)
        sh("mount", "-t", "tmpfs", "tmpfs", "/run/netns")
        sh("ip", "link", "set", "lo", "up")
        sh("ip", "link", "add", "nodes", "type", "bridge")
        sh("ip", "address", "add", f"{NETWORK}.254/24", "dev", "nodes")
        sh("ip", "link", "set", "nodes", "up")
        for number, address in enumerate(self.addresses.values(), 1):
            sh("ip", "netns", "add", address)
            sh("ip", "link", "add", f"node{number}", "type", "veth", "peer", "name", "eth0", "netns", address)
            sh("ip", "link", "set", f"node{number}", "master", "nodes", "up")
            for words in (["link", "set", "lo", "up"], ["address", "add", f"{address}/24", "dev", "eth0"], ["link", "set", "eth0", "up"]):
                sh("ip", "-n", address, *words)

    @property
    def hosts(self):
        """The lines of a hosts file."""
        return "127.0.0.1 localhost\n" + "".join(f"{address} {name}\n" for name, address in self.addresses.items())


class Machine:
    """A node with the containers of its compose file."""

    def __init__(self, node, network, folder, images):
        """`node` holds the rendered files, and `folder` is the directory for everything that the node writes."""
        self.node, self.folder, self.images = node, folder, images
        self.address = network.addresses[node.host]
        self.services = yaml.safe_load(node.compose)["services"]
        self.processes = {}
        folder.mkdir(parents=True, exist_ok=True)
        # Containers resolve each other by service name, and must also resolve the test host's name, which they inherit.
        (folder / "hosts").write_text(f"{network.hosts}{self.address} {' '.join(self.services)} {os.uname().nodename}\n")

    def place(self, source):
        """Returns the host directory for a path on the node, creating it with the files that the user-data writes there."""
        path = self.folder / source.lstrip("/")
        if not path.exists():
            path.mkdir(parents=True)
            if source.startswith(f"{self.node.MOUNT}/"):
                os.chown(path, *map(int, self.node.OWNER.split(":")))
            for name in self.node.files_below(source):
                (path / name[len(source) + 1:]).write_text(self.node.file(name))
        return path

    def start(self, name, **variables):
        """Starts a container. It shares the node's network here, so its metrics listen directly on the published port."""
        service = self.services[name]
        root, config = self.images[service["image"]]
        command = [word.replace("$$", "$") for word in service.get("command", config["Cmd"])]
        for port in service.get("ports", []):
            published, _, target = port.rpartition(":")
            command = [word.replace(f"={target}:", f"={published}:") for word in command]
        mounts = [self.folder / "hosts", "/etc/hosts"]
        for volume in service.get("volumes", []):
            source, target = volume.split(":")[:2]
            (root / target.lstrip("/")).mkdir(parents=True, exist_ok=True)
            mounts += [self.place(source), target]
        (root / "etc/hosts").touch()
        environment = dict(variable.split("=", 1) for variable in config["Env"]) | (service.get("environment") or {}) | variables
        words = [f"{key}={str(value).replace('$$', '$')}" for key, value in environment.items() if value is not None]
        user = service.get("user") or ("1000:1000" if config["User"] else "0:0")
        log = open(self.folder / f"{name}.log", "a")
        self.processes[name] = subprocess.Popen(
            ["ip", "netns", "exec", self.address, "unshare", "--uts", "--mount", "--propagation", "private", "bash", "-ec", START, name,
             root, user, service.get("hostname", os.uname().nodename), *map(str, mounts), "--", *words, *command], stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def run(self, name, *command, **options):
        """Starts a host program in the node's network namespace."""
        log = open(self.folder / f"{name}.log", "a")
        self.processes[name] = subprocess.Popen(["ip", "netns", "exec", self.address, *map(str, command)], stdin=subprocess.DEVNULL,
                                                stdout=log, stderr=log, **options)

    def stop(self, name, now=False):
        """Stops a container's process with SIGTERM, or with SIGKILL if `now` is set."""
        process = self.processes.pop(name)
        process.kill() if now else process.terminate()
        process.wait()

    def log(self, name):
        return (self.folder / f"{name}.log").read_text(errors="replace")


def wait(what, holds, seconds=180):
    """Polls `holds` and returns its first true result. `what` is the text for the timeout error, or a function returning it."""
    end = time.monotonic() + seconds
    while True:
        found = holds()
        if found:
            return found
        if time.monotonic() > end:
            raise RuntimeError(f"timed out after {seconds} s waiting for: {what() if callable(what) else what}")
        time.sleep(1)
