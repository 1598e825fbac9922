"""A cluster of real Kafka that the rendered cluster.sh operates, including restarts, new instances and restores.

The script calls the local AWS API, and this module makes machines (see `nodes`), volumes and snapshots follow what the API lists. It also
takes the place of systemd and Docker: the programs of `shell` send it requests over a loopback socket.
"""
import json
import os
import re
import pathlib
import signal
import socketserver
import subprocess
import threading
import time

import yaml

from . import jvm, local_api, nodes, places, profile, shell, storage
from .places import sh

# The tools that the images of Tests/Harnesses/KafkaRuntime lack.
TOOLS = {"zookeeper-security-migration": "kafka.admin.ZkSecurityMigrator"}
# The boot steps that run here, before and after Kafka starts.
EARLY_STEPS = ("directories", "secrets", "keys", "passwords")
LATE_STEPS = ("zookeeper", "new-users")
DATA_VOLUME = "BlockDeviceMappings[?DeviceName=='/dev/sdf']|[0].Ebs.VolumeId"


class Cluster:
    """The cluster `shop`, whose profile is `settings`."""

    def __init__(self, folder, network, settings):
        self.folder, self.network, self.output = folder, network, folder / "output/shop"
        # Without `administrators`, the script would ask the internet for this machine's address.
        self.settings = settings | {"cluster": "shop", "delivery": ["launch-template"], "network": {"administrators": ["10.9.0.0/24"]},
                                    "instance": {"image": local_api.IMAGE}}
        # Machines and their volumes by broker id, their broker ids by instance id, and the ids of the snapshots that were taken.
        self.machines, self.volumes, self.instances, self.snapshots, self.images = {}, {}, {}, set(), {}
        self.program, self.keeps_snapshots = places.program, False
        self.lock, self.ended = threading.RLock(), threading.Event()
        folder.mkdir(parents=True, exist_ok=True)
        # The files of volumes and snapshots, by their ids.
        self.store = storage.mount_store(folder / "ebs")
        self.api = local_api.LocalAPI(folder / "lab", "us-east-1", "shop")
        (self.api.lab / "no-claim").touch()
        cluster = self

        class Handler(socketserver.StreamRequestHandler):
            def handle(self):
                action, *words = self.rfile.readline().decode().split()
                with cluster.lock:
                    getattr(cluster, action)(*map(int, words[:1]), *words[1:])
                self.wfile.write(b"ok\n")

        self.server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler)
        control = {"CONTROL_PORT": str(self.server.server_address[1])}
        self.node_environment = self.api.environment | control
        self.operator_environment = self.api.operator_environment | control | {"AWS_CLI": "followed-aws", "CALM": "0", "PATIENCE": "420"}
        for target in (self.server.serve_forever, self.restart_exited, self.keep_writing_back):
            threading.Thread(target=target, daemon=True).start()

    def close(self):
        self.ended.set()
        with self.lock:
            for instance in list(self.instances):
                self.remove(instance)
        sh("umount", "--lazy", self.store)
        self.server.shutdown()
        self.api.close()

    def render(self, **changes):
        """Edits the profile, where None removes a key, and renders it."""
        self.settings = {key: value for key, value in (self.settings | changes).items() if value is not None}
        (self.folder / "shop.yaml").write_text(json.dumps(self.settings))
        sh(self.program, "render", "./shop.yaml", cwd=self.folder)

    def launch(self, **changes):
        """Renders and launches the cluster, and waits for its brokers."""
        self.render(**changes)
        self.script("launch", "--no-wait")
        self.script("roll")
        self.run_steps(1, LATE_STEPS)

    def script(self, *arguments, status=0, interrupt=None):
        """Runs cluster.sh and returns all that it printed. Interrupts it shortly after a line matches `interrupt`."""
        # Releases before 0.5 wrote no policy for the operator.
        unrestricted = {} if (self.output / "iam/operator.json").exists() else {"AWS_SESSION_TOKEN": "", "BASH_ENV": ""}
        process = subprocess.Popen([self.output / "cluster.sh", *arguments], env=self.operator_environment | unrestricted, text=True,
                                   stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True)
        said = ""
        with open(self.folder / "cluster.log", "a", buffering=1) as log:
            for line in process.stdout:
                said += line
                log.write(f"{time.strftime('%X')} {line}")
                if interrupt and re.search(interrupt, line):
                    time.sleep(3)
                    os.killpg(process.pid, signal.SIGTERM)
                    status, interrupt = 130, None
        if process.wait() != status or interrupt or self.api.denials:
            raise RuntimeError(f"cluster.sh {' '.join(arguments)}: exit {process.returncode}: {said[-3000:]}{self.api.denials}")
        sh("flock", self.api.lab / "busy", "true")
        return said

    def node(self, broker, arguments):
        return shell.on_node(self.folder / f"node-{broker}", f"kafka-node {arguments}", self.node_environment)

    def follow(self):
        """Takes the API's new snapshots, removes its terminated instances, and boots those that have their data volume."""
        for snapshot, volume in self.api.rows("ec2 describe-snapshots --filters Name=tag:kafka-cluster,Values=shop", "Snapshots[].[SnapshotId, VolumeId]"):
            if self.keeps_snapshots and snapshot not in self.snapshots:
                self.take_snapshot(snapshot, volume)
        running = self.api.rows("ec2 describe-instances --filters Name=instance-state-name,Values=running",
                                f"Reservations[].Instances[].[InstanceId, Tags[?Key=='kafka-broker-id']|[0].Value, {DATA_VOLUME}]")
        for instance in self.instances.keys() - {row[0] for row in running}:
            self.remove(instance)
        for instance, broker, volume in running:
            if instance not in self.instances and volume != "None" and self.has_ca(broker):
                self.attach(instance, int(broker), volume)

    def rendered(self, broker):
        return profile.Node(self.output / f"broker-{broker}")

    def has_ca(self, broker):
        """Whether the CA exists, if the node waits for one."""
        name = self.rendered(broker).environment.get("AUTHORITY_PARAMETER")
        return not name or name in self.api.aws("ssm describe-parameters", "Parameters[].Name").split()

    def mount_point(self, broker):
        return self.folder / f"node-{broker}" / self.machines[broker].node.MOUNT.lstrip("/")

    def create_volume(self, image: pathlib.Path, _: profile.Node) -> None:
        storage.create_xfs(image, "4G")

    def attach(self, instance, broker, volume):
        """Boots a new instance on its volume, which is blank unless it comes from a snapshot or has been used before."""
        image, node = self.store / volume, self.rendered(broker)
        if not image.exists():
            source = self.api.aws(f"ec2 describe-volumes --volume-ids {volume}", "Volumes[0].SnapshotId")
            storage.clone(self.store / source, image) if source in self.snapshots else self.create_volume(image, node)
        storage.mount(image, self.folder / f"node-{broker}{node.MOUNT}")
        self.instances[instance], self.volumes[broker] = broker, image
        (self.api.lab / instance).symlink_to(self.folder / f"node-{broker}")
        (self.api.lab / f"{instance}.netns").symlink_to(f"/run/netns/{self.network.addresses[node.host]}")
        self.boot(broker)

    def remove(self, instance):
        broker = self.instances.pop(instance)
        (self.api.lab / instance).unlink()
        self.stop(broker, now=True)
        # EC2 shuts Linux down before it terminates an instance.
        storage.write_back(self.mount_point(broker))
        self.disconnect_volume(broker)
        del self.machines[broker]

    def disconnect_volume(self, broker: int) -> None:
        storage.drop_unwritten(self.mount_point(broker), storage.loop_device_at(self.mount_point(broker)))
        sh("umount", "--lazy", self.mount_point(broker))

    def write_back(self) -> None:
        with self.lock:
            for broker in self.machines:
                storage.write_back(self.mount_point(broker))

    def keep_writing_back(self) -> None:
        while not self.ended.wait(storage.WRITEBACK_SECONDS):
            self.write_back()

    def terminate(self, broker):
        """Terminates an instance behind the script's back."""
        instance = next(instance for instance, owner in self.instances.items() if owner == broker)
        self.api.aws(f"ec2 terminate-instances --instance-ids {instance}")
        with self.lock:
            self.follow()

    def take_daily_backup(self):
        """Does what the backup policy does, which copies the volumes' tags. Returns the day."""
        for volume, tags in self.api.rows("ec2 describe-volumes --filters Name=tag-key,Values=kafka-backup", "Volumes[].[VolumeId, to_string(Tags)]"):
            specification = json.dumps([{"ResourceType": "snapshot", "Tags": json.loads(tags)}])
            self.take_snapshot(self.api.aws(f"ec2 create-snapshot --volume-id {volume} --tag-specifications '{specification}'", "SnapshotId"), volume)
        return time.strftime("%F", time.gmtime())

    def take_snapshot(self, snapshot, volume):
        storage.clone(self.store / volume, self.store / snapshot)
        self.snapshots.add(snapshot)

    def boot(self, broker):
        """Starts a node with the rendered files."""
        node, folder = self.rendered(broker), self.folder / f"node-{broker}"
        shell.install(node, folder, self.output)
        self.machines[broker] = nodes.Machine(node, self.network, folder, self.images)
        # As under Docker, a container without `hostname` has a name that no other node can resolve. Kafka 3.9.2 is exempt: unlike
        # release 7.9.8, for which it stands in, it advertises that name (KAFKA-20380).
        address = self.machines[broker].address
        (folder / "hosts").write_text(f"{self.network.hosts}{address} {' '.join(profile.KAFKA)}\n"
                                      f"{address if node.release.startswith('7.9.') else '127.0.1.1'} {os.uname().nodename}\n")
        self.start(broker)

    def start(self, broker, only=None):
        """Does what kafka-node.service does: runs the early steps, and starts the containers that node.env lists."""
        machine = self.machines[broker]
        files, link = machine.folder / "etc/kafka-node", self.mount_point(broker) / ".certificates"
        self.run_steps(broker, EARLY_STEPS)
        if link.is_symlink():
            link.unlink()
            link.symlink_to(files / "keys")
        compose = (files / "docker-compose.yml").read_text()
        for line in (files / ".env").read_text().split() if (files / ".env").exists() else []:
            compose = compose.replace("${" + line.partition("=")[0] + "}", line.partition("=")[2])
        machine.services = yaml.safe_load(compose)["services"]
        for service in machine.node.BROKER_SERVICES.split():
            if service not in machine.processes and only in (None, service):
                self.start_container(machine, service)

    def run_steps(self, broker, steps):
        for step in steps:
            if step in self.machines[broker].node.STEPS.split():
                self.node(broker, step)

    def start_container(self, machine, service):
        if (image := machine.services[service]["image"]) not in self.images:
            self.pull(image.rpartition(":")[2])
        machine.start(service, **jvm.CONTAINER_VARIABLES)
        (machine.folder / f"etc/kafka-node/{service}.pid").write_text(str(machine.processes[service].pid))

    def pull(self, release):
        """Unpacks a release's images, and adds the missing tools."""
        for name, (root, config) in nodes.unpacked(release, self.folder / f"images-{release}").items():
            self.images[name] = root, config
            if "/cp-kafka:" not in name:
                continue
            (root / "var/tmp").mkdir(parents=True, exist_ok=True)
            topics = (root / "usr/bin/kafka-topics").read_text()
            files = {f"usr/bin/{tool}": re.sub(r"\S+TopicCommand", main, topics) for tool, main in TOOLS.items()}
            for path, text in files.items():
                (root / path).write_text(text)
                (root / path).chmod(0o755)
            for tool in [*root.glob("usr/bin/kafka-*"), *root.glob("usr/bin/zookeeper-*")]:
                tool.write_text(tool.read_text().replace("/bin/java ", f"/bin/java {jvm.OPTIONS} "))

    def stop(self, broker, only=None, now=False):
        """Stops a node's containers, the broker first."""
        machine = self.machines[broker]
        for service in reversed(profile.KAFKA):
            if service in machine.processes and only in (None, service):
                # Compose kills a container after ten seconds, or a broker after its longer grace period.
                timer = threading.Timer(120 if service == "broker" else 10, machine.processes[service].kill)
                timer.start()
                machine.stop(service, now)
                timer.cancel()

    def restart(self, broker, only=None):
        self.stop(broker, only)
        self.start(broker, only)

    def cut_power(self, broker, lose_volume=False):
        """Drops what Linux has not written, and boots the node again. Without its volume, it starts as a new instance would."""
        with self.lock:
            self.stop(broker, now=True)
            self.disconnect_volume(broker)
            storage.mount(self.volumes[broker], self.mount_point(broker))
            if not lose_volume:
                return self.start(broker)
            sh("find", self.mount_point(broker), "-mindepth", "1", "-delete")
            self.boot(broker)

    def restart_exited(self):
        """Docker's restart policy `unless-stopped`."""
        while not self.ended.wait(3):
            with self.lock:
                for machine in self.machines.values():
                    for service in [name for name, process in machine.processes.items() if process.poll() is not None]:
                        self.start_container(machine, service)
