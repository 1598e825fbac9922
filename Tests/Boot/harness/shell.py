"""Runs kafka-node and cluster.sh against the simulated nodes of `nodes`, without AWS, systemd or Docker."""
import os
import re
import shutil
import subprocess

from .places import sh

# Stand-ins for the programs that the scripts call on a node. `docker exec` enters the broker's root, with its environment.
PROGRAMS = {
    "sudo": 'exec "$@"',
    "systemctl": "[ -e /etc/kafka-node/broker.pid ]",
    "docker": """[ "$1" = exec ] || exit 0
while [ "$1" != broker ]; do shift; done
pid=$(cat /etc/kafka-node/broker.pid)
mapfile -d '' variables < "/proc/$pid/environ"
exec nsenter -t "$pid" -m -n -r -w env -i "${variables[@]}" "${@:2}" """,
    "on-node": """exec unshare --mount --propagation private bash -ec \\
  'mount --bind "$1/etc/kafka-node" /etc/kafka-node; exec bash -c "$2"' on-node "$NODES_IN/node-$1" "$2" """,
}
# Replaces what cluster.sh asks AWS. An instance's id is its broker's id, and no broker needs a restart.
WITHOUT_AWS = """
for function in take_lock load_cluster load_resources remember update_dns report_boot_errors order_brokers apply \\
  check_can_roll missing_brokers check_successors plan_deployment resource_ids verify_deployment verify_brokers; do eval "$function() { :; }"; done
instances() { nodes broker,broker | sed 's/$/ running/' | select_rows 'id broker state' "$@"; }
run_on_instance() { on-node "$1" "$2" < /dev/null; }
"""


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
    os.environ["PATH"] = f"{folder}/bin:{os.environ['PATH']}"


def install(node, folder, output):
    """Writes a node's files, as cloud-init would on a new instance. The data volume is a directory in `folder`."""
    files = folder / "etc/kafka-node"
    files.mkdir(parents=True, exist_ok=True)
    (folder / node.MOUNT.lstrip("/")).mkdir(parents=True, exist_ok=True)
    for path in node.files_below("/etc/kafka-node"):
        (folder / path.lstrip("/")).write_text(node.file(path))
    shutil.copy(output / "support.sh", files)
    with open(files / "node.env", "a") as settings:
        settings.write(f"MOUNT={folder}{node.MOUNT}\n")
    (files / "kafka-node").write_text(node.file("/usr/sbin/kafka-node"))
    (files / "kafka-node").chmod(0o755)


def issue_certificates(node, folder):
    """Runs the steps that create a node's keys, and fills in the variables that Compose would read from .env."""
    for step in ("secrets", "directories", "keys"):
        on_node(folder, f"/etc/kafka-node/kafka-node {step}")
    link = folder / node.MOUNT.lstrip("/") / ".certificates"
    link.unlink()
    link.symlink_to(folder / "etc/kafka-node/keys")
    for line in (folder / "etc/kafka-node/.env").read_text().split():
        name, value = line.split("=")
        node.compose = re.sub(rf"\$\{{{name}[^}}]*\}}", value, node.compose)


def on_node(folder, command):
    return run(["on-node", folder.name.removeprefix("node-"), command], folder.parent)


def cluster_script(output, nodes_in, *arguments, status=0):
    """Runs a command of the rendered cluster.sh, and returns all that it printed."""
    script = output / "without-aws.sh"
    script.write_text((output / "cluster.sh").read_text().replace("\ncheck_account\n", WITHOUT_AWS))
    try:
        return run(["bash", script, *arguments], nodes_in, status)
    finally:
        script.unlink()


def run(command, nodes_in, status=0):
    done = subprocess.run(command, env=os.environ | {"NODES_IN": str(nodes_in)}, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, timeout=1200)
    if done.returncode != status:
        raise RuntimeError(f"{' '.join(map(str, command))}: exit {done.returncode}: {done.stdout[-3000:]}")
    return done.stdout
