"""A cluster of real Kafka that the rendered cluster.sh operates, including restarts and new instances.

Nodes are network namespaces (see `nodes`). This module takes the place of EC2, systemd and Docker: the scripts send it requests over a
loopback socket. A new instance boots the user-data that was last deployed, and keeps the broker's data volume.
"""
import json
import os
import re
import shutil
import signal
import socketserver
import subprocess
import threading
import time

import yaml

from . import nodes, places, profile, shell
from .places import sh

SMALL = {"KAFKA_HEAP_OPTS": "-Xmx256m", "KAFKA_JVM_PERFORMANCE_OPTS": "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"}
# The image's directory of start scripts, and the tools that the images of Tests/KafkaRuntime lack.
SCRIPTS = "etc/confluent/docker"
TOOLS = {"kafka-features": "org.apache.kafka.tools.FeatureCommand", "zookeeper-security-migration": "kafka.admin.ZkSecurityMigrator"}
# The boot steps that run here, before and after Kafka starts.
EARLY_STEPS = ("directories", "secrets", "keys", "passwords")
LATE_STEPS = ("zookeeper", "new-users")

PROGRAMS = {
    "request": 'exec 3<> "/dev/tcp/127.0.0.1/$CONTROL_PORT"; echo "$*" >&3; read -r reply <&3; [ "$reply" = ok ]',
    "systemctl": '. /etc/kafka-node/node.env; case $1 in restart | stop) request "$1" "$BROKER_ID" ;; esac',
    "journalctl": "true",
    "kafka-node": """. /etc/kafka-node/node.env
case $1 in
  start) request start "$BROKER_ID" ;;
  compose) request restart "$BROKER_ID" "${*: -1}" ;;
  *) /etc/kafka-node/kafka-node "$@" ;;
esac""",
    "docker": """. /etc/kafka-node/node.env
case $1 in
  stop) exec request stop "$BROKER_ID" "$2" ;;
  inspect) [ -e "/proc/$(cat "/etc/kafka-node/$4.pid")/root" ] && echo true; exit ;;
  exec) shift; while [[ $1 = -* ]]; do shift; done ;;
  *) exit 0 ;;
esac
pid=$(cat "/etc/kafka-node/$1.pid") && mapfile -d '' variables < "/proc/$pid/environ" || exit
exec nsenter -t "$pid" -m -n -r -w env -i "${variables[@]}" "${@:2}" """,
    # Parameter Store, with the CA as its only parameter.
    "aws": """case $2 in
  terminate-instances) request terminate "$4" ;;
  describe-parameters) if [ -e "$NODES_IN/parameter" ]; then echo key; fi ;;
  list-aliases) echo key ;;
  describe-key) echo Enabled ;;
  put-parameter) cat > "$NODES_IN/parameter" ;;
  get-parameter) cat "$NODES_IN/parameter" ;;
esac""",
}
# An instance's id is its broker's id. Like Systems Manager, a node finishes a command even if cluster.sh is interrupted. `restore` only
# does what follows the boot of the restored nodes. This also has to fit the cluster.sh of earlier releases.
WITHOUT_AWS = r"""
for function in take_lock load_cluster finish_restore update_dns report_boot_errors check_successors check_replaceable \
  check_not_suspended check_templates check_capacity plan_deploy plan_dns verify_deployment have_volumes_attached \
  load_deployment check_zones tag_cluster_id upload_bundle check_can_launch \
  plan_requirements record_requirements plan_restore_tag_removal remove_restore_tags; do eval "$function() { :; }"; done
load_resources() {
  INSTANCES=$(cd "$NODES_IN" && ls node-*/user-data | sed -E 's/node-([0-9]+).*/\1 \1 running - - group - - \1/')
  DATA_VOLUMES=$INSTANCES RESTORE_VOLUMES='' TERMINATING=''
}
load_resources
ACCOUNT=local REGION=local
deploy() { if declare -F create_ca > /dev/null; then create_ca; fi; request deploy; }
instance_difference() { user_data "$2" | is_user_data_current "$1" - || echo "has other user-data"; }
take_stage_backup() { for broker in $(instances broker); do request snapshot "$broker" "$1-$STAGE_NAME"; done; }
run_restore() { wait_healthy; echo "lost topics: [$(find_lost_topics)]"; }
user_data() { cat "$NODES_IN/node-$1/user-data"; }
run_on_instance() { setsid --wait flock --shared "$NODES_IN/busy" on-node "$1" "$2" < /dev/null; }
"""


class Cluster:
    """The cluster `shop`, whose profile is `settings`."""

    def __init__(self, folder, network, settings):
        self.folder, self.network, self.settings = folder, network, {"cluster": "shop", "delivery": ["launch-template"]} | settings
        self.output = folder / "output/shop"
        self.images, self.deployed, self.machines = {}, {}, {}
        self.program, self.before_rollback, self.keeps_snapshots = places.program, None, False
        self.lock, self.ended = threading.RLock(), threading.Event()
        (folder / "bin").mkdir(parents=True)
        for name, text in PROGRAMS.items():
            (folder / "bin" / name).write_text(f"#!/bin/bash\n{text}\n")
            (folder / "bin" / name).chmod(0o755)
        cluster = self

        class Handler(socketserver.StreamRequestHandler):
            def handle(self):
                action, *words = self.rfile.readline().decode().split()
                with cluster.lock:
                    error = getattr(cluster, action)(*map(int, words[:1]), *words[1:])
                self.wfile.write(f"{error or 'ok'}\n".encode())

        self.server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler)
        self.path = os.environ["PATH"]
        os.environ.update(PATH=f"{folder}/bin:{self.path}", CONTROL_PORT=str(self.server.server_address[1]), NODES_IN=str(folder))
        for target in (self.server.serve_forever, self.restart_exited):
            threading.Thread(target=target, daemon=True).start()

    def close(self):
        self.ended.set()
        with self.lock:
            for broker in self.machines:
                self.stop(broker, now=True)
        self.server.shutdown()
        os.environ["PATH"] = self.path

    def render(self, **changes):
        """Edits the profile, where None removes a key, and renders it."""
        self.settings = {key: value for key, value in (self.settings | changes).items() if value is not None}
        (self.folder / "shop.yaml").write_text(json.dumps(self.settings))
        sh(self.program, "render", "./shop.yaml", cwd=self.folder)

    def script(self, *arguments, status=0, interrupt=None):
        """Runs cluster.sh and returns all that it printed. Interrupts it shortly after a line matches `interrupt`."""
        script = self.output / "without-aws.sh"
        script.write_text((self.output / "cluster.sh").read_text().replace("\ncheck_account\n", WITHOUT_AWS))
        process = subprocess.Popen(["bash", script, *arguments], env=os.environ | {"CALM": "0", "PATIENCE": "420"}, text=True,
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
        if process.wait() != status or interrupt:
            raise RuntimeError(f"cluster.sh {' '.join(arguments)}: exit {process.returncode}: {said[-3000:]}")
        sh("flock", self.folder / "busy", "true")
        script.unlink()
        return said

    def node(self, broker, arguments):
        return shell.on_node(self.folder / f"node-{broker}", f"kafka-node {arguments}")

    def deploy(self):
        """Stores the rendered user-data, and launches the brokers that have no instance.

        If `before_rollback` is set, only the first new broker starts. After that function has run, the deployment is rolled back.
        """
        previous = self.deployed
        self.deployed = {node.id: node for node in map(profile.Node, self.output.glob("broker-*"))}
        self.support = (self.output / "support.sh").read_text()
        for broker in sorted(self.deployed.keys() - self.machines.keys()):
            self.boot(broker)
            if self.before_rollback:
                try:
                    self.before_rollback()
                finally:
                    self.remove_instance(broker)
                    self.deployed, self.before_rollback = previous, None
                return "rolled back"

    def remove_instance(self, broker):
        self.stop(broker, now=True)
        del self.machines[broker]
        (self.folder / f"node-{broker}/user-data").unlink()

    def volume(self, broker):
        return self.folder / f"node-{broker}" / self.deployed[broker].MOUNT.lstrip("/")

    def snapshot(self, broker, name):
        """Copies a data volume at one instant, while the node's processes are frozen."""
        if not self.keeps_snapshots:
            return
        target, processes = self.folder / "snapshots" / name / str(broker), self.machines[broker].processes.values()
        shutil.rmtree(target, ignore_errors=True)
        target.parent.mkdir(parents=True, exist_ok=True)
        for process in processes:
            process.send_signal(signal.SIGSTOP)
        try:
            sh("cp", "-a", "--sparse=always", self.volume(broker), target)
        finally:
            for process in processes:
                process.send_signal(signal.SIGCONT)

    def restore(self, name, files):
        """Replaces all nodes with instances that boot the output directory `files` on the snapshots `name`."""
        with self.lock:
            for broker in list(self.machines):
                self.remove_instance(broker)
                shutil.rmtree(self.volume(broker))
            for snapshot in (self.folder / "snapshots" / name).iterdir():
                volume = self.folder / f"node-{snapshot.name}" / self.deployed[1].MOUNT.lstrip("/")
                sh("cp", "-a", "--sparse=always", snapshot, volume)
            shutil.rmtree(self.output)
            shutil.copytree(files, self.output)
            self.deploy()
        return self.script("restore")

    def terminate(self, broker):
        self.stop(broker, now=True)
        self.boot(broker)

    def boot(self, broker):
        node, folder = self.deployed[broker], self.folder / f"node-{broker}"
        shutil.rmtree(folder / "etc", ignore_errors=True)
        shell.install(node, folder, self.output)
        (folder / "etc/kafka-node/support.sh").write_text(self.support + "use_aws() { :; }\n")
        (folder / "user-data").write_bytes(node.document)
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
        files, link = machine.folder / "etc/kafka-node", machine.folder / machine.node.MOUNT.lstrip("/") / ".certificates"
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
        machine.start(service, **SMALL)
        (machine.folder / f"etc/kafka-node/{service}.pid").write_text(str(machine.processes[service].pid))

    def pull(self, release):
        """Unpacks a release's images, and splits their start script into `configure` and `launch`, as in Confluent's images."""
        for name, (root, config) in nodes.unpacked(release, self.folder / f"images-{release}").items():
            self.images[name] = root, config
            if "/cp-kafka:" not in name:
                continue
            (root / "var/tmp").mkdir(parents=True, exist_ok=True)
            topics = (root / "usr/bin/kafka-topics").read_text()
            files = {f"usr/bin/{tool}": re.sub(r"\S+TopicCommand", main, topics) for tool, main in TOOLS.items()}
            files[f"{SCRIPTS}/configure"] = f"#!/bin/bash\n/{SCRIPTS}/run --print-properties > /etc/kafka/kafka.properties\n"
            files[f"{SCRIPTS}/launch"] = (root / SCRIPTS / "run").read_text().replace("/usr/bin/kafka-storage", "true")
            for path, text in files.items():
                (root / path).write_text(text)
                (root / path).chmod(0o755)
            for tool in [*root.glob("usr/bin/kafka-*"), *root.glob("usr/bin/zookeeper-*")]:
                tool.write_text(tool.read_text().replace("/bin/java ", f"/bin/java {SMALL['KAFKA_JVM_PERFORMANCE_OPTS']} "))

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
        """Kills a node's processes, and boots it again. Without its volume, it becomes a new instance."""
        with self.lock:
            self.stop(broker, now=True)
            if not lose_volume:
                return self.start(broker)
            shutil.rmtree(self.volume(broker))
            self.boot(broker)

    def restart_exited(self):
        """Docker's restart policy `unless-stopped`."""
        while not self.ended.wait(3):
            with self.lock:
                for machine in self.machines.values():
                    for service in [name for name, process in machine.processes.items() if process.poll() is not None]:
                        self.start_container(machine, service)
