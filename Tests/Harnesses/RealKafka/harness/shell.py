"""Runs the scripts of a node on the simulated nodes of `nodes`, without systemd or Docker."""
import os
import shutil
import subprocess
import sys

from . import jvm
from .places import has_kafka_runtime, sh

# Stand-ins for the programs that the scripts call on a node. Those that start or stop something send a request to `operated`.
PROGRAMS = {
    "request": 'exec 3<> "/dev/tcp/127.0.0.1/$CONTROL_PORT"; echo "$*" >&3; read -r reply <&3; [ "$reply" = ok ]',
    "on-node": """exec unshare --mount --propagation private bash -ec \\
  'for path in /etc/kafka-node /run/kafka-node; do mkdir -p "$1$path" $path; mount --bind "$1$path" $path; done; shift; exec "$@"' on-node "$@" """,
    # The way into a node for the commands of Systems Manager, which finish even if cluster.sh is interrupted.
    "sudo": """[ ! -e /etc/kafka-node/node.env ] || exec "$@"
exec setsid --wait flock --shared "$LAB/busy" on-node "$LAB/$INSTANCE" "${@/#\\/data/$LAB/$INSTANCE/data}" """,
    "iptables": 'exec nsenter --net="$LAB/$INSTANCE.netns" /usr/sbin/iptables "$@"',
    "systemctl": '. /etc/kafka-node/node.env; case $* in *-boot) ;; restart* | stop*) request "$1" "$BROKER_ID" ;; esac',
    "journalctl": "true",
    "kafka-node": """. /etc/kafka-node/node.env
case $1 in
  mount) ;;
  start) request start "$BROKER_ID" ;;
  compose) request restart "$BROKER_ID" "${*: -1}" ;;
  *) /etc/kafka-node/kafka-node "$@" ;;
esac""",
    # `docker exec` enters the container's root, with its environment.
    "docker": """. /etc/kafka-node/node.env
case $1 in
  stop) exec request stop "$BROKER_ID" "$2" ;;
  kill) exec request kill "$BROKER_ID" "$4" "$3" ;;
  restart) exec request restart "$BROKER_ID" "$2" ;;
  ps) [[ $2 != -q ]] || ls -d "/proc/$(cat "/etc/kafka-node/${4:6:-1}.pid")/root" 2> /dev/null; exit 0 ;;
  inspect) [[ $3 != *RestartCount* ]] && [ -e "/proc/$(cat "/etc/kafka-node/${!#}.pid")/root" ] && echo true; exit ;;
  exec) shift; while [[ $1 = -* ]]; do shift; done ;;
  *) exit 0 ;;
esac
pid=$(cat "/etc/kafka-node/$1.pid") && mapfile -d '' variables < "/proc/$pid/environ" || exit
exec nsenter -t "$pid" -m -n -r -w env -i "${variables[@]}" "${@:2}" """,
    # The AWS_CLI of LocalAWS/bin/aws.
    "followed-aws": '''"$LOCAL_AWS/aws" "$@" || exit
case $2 in run-instances | terminate-instances | attach-volume | create-snapshot | put-parameter) request follow ;; esac''',
}


def isolate():
    """Runs this program again as root in new namespaces, with the first argument --inside."""
    if not has_kafka_runtime:
        print("skipped  needs Kafka's jars: make kafka-runtime")
        sys.exit()
    if os.geteuid():
        os.execvp("sudo", ["sudo", sys.executable, *sys.argv])
    if sys.argv[1:2] != ["--inside"]:
        os.execvp("unshare", ["unshare", "--net", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc",
                              sys.executable, sys.argv[0], "--inside", *sys.argv[1:]])


def prepare(folder):
    """Gives this mount namespace its own /run, and a writable /etc with a mount point for a node's files."""
    sh("mount", "-t", "tmpfs", "tmpfs", "/run")
    for name in ("/run/etc", "/run/work"):
        os.mkdir(name)
    sh("mount", "-t", "overlay", "overlay", "-o", "lowerdir=/etc,upperdir=/run/etc,workdir=/run/work", "/etc")
    os.makedirs("/etc/kafka-node", exist_ok=True)
    (folder / "bin").mkdir()
    for name, text in PROGRAMS.items():
        (folder / "bin" / name).write_text(f"#!/bin/bash\n{text}\n")
        (folder / "bin" / name).chmod(0o755)
    os.environ["JAVA_TOOL_OPTIONS"] = jvm.OPTIONS
    os.environ["PATH"] = f"{folder}/bin:{os.environ['PATH']}"


def install(node, folder, output):
    """Writes a node's files, as cloud-init would on a new instance. The data volume's mount point is in `folder`."""
    files = folder / "etc/kafka-node"
    shutil.rmtree(files, ignore_errors=True)
    files.mkdir(parents=True)
    (folder / node.MOUNT.lstrip("/")).mkdir(parents=True, exist_ok=True)
    for path in node.files_below("/etc/kafka-node"):
        (folder / path.lstrip("/")).write_text(node.file(path))
    # A node has no instance metadata here, so its `aws` gets the region and the credentials of the test.
    (files / "support.sh").write_text((output / "support.sh").read_text() + "use_aws() { :; }\n")
    with open(files / "node.env", "a") as settings:
        settings.write(f"MOUNT={folder}{node.MOUNT}\n")
    (files / "kafka-node").write_text(node.file("/usr/sbin/kafka-node"))
    (files / "kafka-node").chmod(0o755)


def on_node(folder, command, environment):
    """Returns all that a shell command printed."""
    done = subprocess.run(["on-node", folder, "bash", "-c", command], env=environment, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=1200)
    if done.returncode:
        raise RuntimeError(f"{command} on {folder.name}: exit {done.returncode}: {done.stdout[-3000:]}")
    return done.stdout
