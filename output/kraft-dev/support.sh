#!/bin/bash
# Records the volume that is about to be formatted, for was_mkfs_interrupted. With `data: {format: never}`, format.sh replaces this
# file.
start_mkfs() {
  volume_serial "$1" > "$MKFS_MARKER" || true
  sync
}

# This file holds the volume's serial number while mkfs runs.
MKFS_MARKER=/etc/kafka-node/formatting

# Variables that are set only in a pipeline or a command substitution need no `local`.

# format_disk runs wipefs first, because the random bytes of a new volume can look like a signature.

# True if this node started mkfs on the volume and did not finish. In that case sb_inprogress (byte 126 of the XFS superblock) is
# still set.
was_mkfs_interrupted() {
  grep -qsx "$(volume_serial "$1" || echo none)" "$MKFS_MARKER" && [ "$(od -An -j126 -N1 -tx1 "$1")" = ' 01' ]
}

# Prints the disk that has this broker's file system, if there is one.
find_by_uuid() {
  local disks
  # blkid exits with status 2 if nothing matches.
  disks=$(blkid -c /dev/null -t UUID="${VOLUME_UUID-none}" -o device) || [ $? = 2 ] || exit
  [[ $disks != *$'\n'* ]] ||
    fail "several disks have this broker's UUID. Detach the copy and reboot: $(lsblk -dno NAME,SERIAL $disks | xargs)"
  echo "$disks"
}

# Prints the disk that is attached as $DEVICE. Xen instances rename the device, for example from sdf to xvdf. Nitro instances store
# the name, with or without /dev/, at the start of the last 1,024 bytes of the NVMe controller data. Source: EC2 user guide, "Amazon
# EBS and NVMe".
find_by_name() {
  readlink -e "${DEVICE/sd/xvd}" || for disk in /dev/nvme*n1; do
    [[ /dev/$(device_name "$disk") != *"$DEVICE" ]] || echo "$disk"
  done | grep .
}

device_name() { nvme id-ctrl -b "$1" | tail -c 1024 | head -c 32 | tr -d '\0 '; }

# Prints the device names of all attached volumes.
device_names() {
  for disk in /dev/nvme*n1; do device_name "$disk"; echo; done
  ls /dev/xvd?
} 2> /dev/null

# Prints an NVMe disk's serial number, which is its volume id without the hyphen (EC2 user guide, "Amazon EBS and NVMe"). The
# function fails for a Xen disk, which has no serial number.
volume_serial() { lsblk -dno SERIAL "$1" | grep -o 'vol[0-9a-f]*'; }

# Fails if an unreadable disk may be this broker's volume. blkid ignores disks with read errors, so the function reads the UUID from
# each superblock directly. Only NVMe and Xen disks (major numbers 259 and 202) can be EBS volumes.
check_disks_readable() {
  lsblk -dnpo NAME -I 259,202 | while read -r disk; do
    # If the read fails, the pattern is only `*`, which matches any UUID.
    [[ ${VOLUME_UUID//-/} != $(od -An -j32 -N16 -tx1 "$disk" | tr -d ' ')* ]] ||
      fail "$disk is unreadable and may be this broker's volume. Repair or detach it."
  done
}

# Prints samples of a disk: the first 8 MiB, the last MiB, and 512 evenly spaced blocks of 16 KiB. Also prints the blocks at 64 and
# 128 MiB, where Btrfs and ext4 keep backup superblocks. Fails if any read fails.
read_samples() {
  # --getsz counts 512-byte sectors, whatever the disk's own sector size (blockdev(8)).
  blocks=$(blockdev --getsz "$1") && blocks=$((blocks / 32)) &&
    dd if="$1" bs=16K count=512 status=none && dd if="$1" bs=16K skip=$((blocks - 64)) status=none || return
  for block in 4096 8192 $(seq 0 $((blocks / 512)) $((blocks - 1))); do
    dd if="$1" bs=16K skip="$block" count=1 status=none || return
  done
}

# Creates the mount point and makes it immutable, so that nothing is written to the root disk while the volume is missing. Fails if
# the directory contains files. Stock AMIs have no /data (Amazon Linux 2023 user guide, "Filesystem Layout"; file-hierarchy(7)).
lock_mount_point() {
  mkdir -p "$MOUNT"
  [ -z "$(ls -A "$MOUNT")" ] || fail "$MOUNT contains files on the root disk. Move them."
  chattr +i "$MOUNT" || true
}

# This directory has a file for each step that has started. The file holds the step's state: `running`, `done`, `failed: ERROR` or
# `optional: ERROR`. The last state means that one of the OPTIONAL_STEPS failed, which does not affect Kafka.
STATES=/run/kafka-node/steps
round=0

# Runs the steps in order, and stops if a required step fails. Until the broker is up, each retry starts from the first step,
# because a volume may have been attached or detached in the meantime.
run_steps() {
  local step status=0
  mkdir -p $STATES
  for step in $STEPS; do
    # Reload the settings, because the step `claim` can change them, including the list of steps.
    . /etc/kafka-node/node.env
    if ! has_word "$STEPS" "$step" || { is_done verify && is_done "$step"; }; then continue; fi
    # The git server may be blocked for good, so try the last step only in rounds 1, 2, 4, 8 and so on.
    if [ "$step" = checkout ] && is_done verify && ((++round & (round - 1))); then return 1; fi
    if run_step "$step"; then continue; fi
    status=1
    has_word "${OPTIONAL_STEPS-}" "$step" || break
  done
  return $status
}

is_done() { grep -qsx 'done' "$STATES/$1"; }

# Runs a step in its own process, so that `set -e` applies. If the step fails, its last line of output is saved as the error
# message.
run_step() {
  local state=failed error file=$STATES/$1
  # While a failed step is retried, keep its previous error in the state file instead of writing `running`.
  grep -qs : "$file" || echo running > "$file"
  if "$0" "$1" 2>&1 | tee "$file.log"; then
    echo 'done' > "$file"
    return
  fi
  error=$(tail -n 1 "$file.log" | sed 's/^kafka-node: //')
  if has_word "${OPTIONAL_STEPS-}" "$1"; then state=optional; fi
  echo "$state: $error" > "$file"
  echo "kafka-node: step $1 failed: $error" >&2
  return 1
}

# Prints STEP:STATE for each step that has started.
list_steps() { (cd $STATES && grep -H . $STEPS) 2> /dev/null || true; }

export HOME=/root DEBIAN_FRONTEND=noninteractive LC_ALL=C

fail() {
  echo "kafka-node: $*" >&2
  exit 1
}

# has_word LIST WORD: succeeds if the space-separated LIST contains WORD.
has_word() { [[ " $1 " = *" $2 "* ]]; }

# True if a function exists. A node has only the functions that its cluster needs.
is_defined() { declare -F "$1" > /dev/null; }

main() {
  local lock=/run/kafka-node
  [ $EUID = 0 ] || fail "run this with sudo."
  install -dm 700 $lock
  case ${1-} in
    boot)
      systemctl start kafka-node
      rm -rf $STATES
      run_steps
      ;;
    service)
      # Flush the files that cloud-init wrote, so that they survive a power loss.
      sync
      # Run `room` every 30 seconds, or within 3 if the volume is full: a crashed broker needs longer to start again.
      # The loop has its own systemd scope, so it continues after this unit stops. The fixed name prevents a second loop.
      # On Amazon Linux 2, systemd 219 has no `-u` (its run.c).
      systemd-run --scope --unit kafka-room \
        bash -c "while sleep 3; do for _ in {1..9}; do df $MOUNT | grep -q 100% || sleep 3; done; $0 room; done" &> /dev/null &
      rm -rf $STATES
      # systemd counts SIGTERM as a successful exit, and would not restart the loop (systemd.service(5), Restart=).
      trap 'exit 1' TERM
      until run_steps; do sleep 30; done
      ;;
    stop)
      systemctl stop kafka-node
      compose stop
      echo "Stopped until the next reboot. To start: sudo kafka-node boot"
      ;;
    status) show_status "${2-}" ;;
    tool) run_tool "${@:2}" ;;
    compose | check_volume | stop_containers) "$@" ;;
    *)
      if ! is_defined "step_${1-}"; then
        echo "usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|${STEPS// /|}" >&2
        exit 64
      fi
      # Take a lock, so that the service and an operator can't run boot steps at the same time. LOCKED lets one step call another.
      # `checkout` has its own lock, because it can wait for minutes.
      if [ "$1" = checkout ]; then lock=/opt; fi
      if has_word "$STEPS" "$1" && [ -z "${LOCKED-}" ]; then LOCKED=yes exec flock $lock "$0" "$@"; fi
      echo "kafka-node: $1"
      "step_$1" "${@:2}"
      ;;
  esac
}

# Prints the ids of the brokers in the cluster. Succeeds if the local broker is among them.
list_brokers() {
  tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null |
    sed -En '/-> ERROR/!s/.*\(id: ([0-9]*) .*/\1/p' | sort -n | xargs | sed "/\b$BROKER_ID\b/!q1"
}

# Reads `kafka-topics --describe`, and reports how many partitions have no leader or a replica that is not in sync.
count_under_replicated() {
  awk -F'\t' '
    /Partition: / { all++; lagging += !/Leader: [0-9]/ || split(substr($6, 6), ids, ",") < split($5, ids, ",") }
    END { if (lagging) print lagging " of " all " partitions are under-replicated" }'
}

topics() { tool timeout 50 kafka-topics --bootstrap-server $BOOTSTRAP "$@"; }

# Runs a command in the broker's container, without the broker's Java options.
tool() {
  local tty=''
  docker_runs
  # Allocate a terminal for interactive use, so that Ctrl-C reaches the command.
  if [ -t 0 ] && [ -t 1 ]; then tty=-t; fi
  docker exec -i $tty broker sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
}

# Fails if Docker is not running. Without this check, Docker commands would hang while the data volume is missing.
docker_runs() { systemctl -q is-active docker || fail "Docker is not running."; }

start_docker() {
  local name plugins=/usr/local/lib/docker/cli-plugins
  # See step_room.
  ! df "$MOUNT" | grep -q 100% || fail "$MOUNT is full. Enlarge the volume."
  # Raise the limit on memory maps, because Kafka maps two index files for each log segment.
  sysctl -qw vm.max_map_count=1048576 || true
  systemctl enable --now docker
  if ! docker compose version; then
    # Copy the Compose plugin out of its image, without starting the container.
    mkdir -p $plugins
    name=$(timeout 5m docker create "$COMPOSE_IMAGE" none)
    docker cp "$name:/docker-compose" $plugins
    docker rm "$name"
  fi
}

# Since Compose 2.40.2, building with Bake needs Buildx 0.17, which Amazon Linux 2023 and Debian 13 lack (amazon-linux-2023#1032).
compose() { docker_runs && COMPOSE_BAKE=false docker compose -f "$COMPOSE_FILE" "$@"; }

# Docker waits forever for a stalled download, so end it. The step is then retried.
compose_up() { timeout 15m "$0" compose up -d --pull missing --quiet-pull "$@"; }

# write_immutable FILE [DIRECTORY]: writes a file of the checkout. Unless the containers run from the compose file there, its .env
# makes Compose use the original, with the same project and variables (Compose manual, "Pre-defined environment variables"). So an
# edit or an override file would have no effect, and `git checkout` could bring back a file without the data volume.
write_immutable() {
  chattr -f -i "$@" || true
  cat > "$1"
  chattr +i "$@" || true
}

# Runs when kafka-node.service stops. EC2 gives an instance about three minutes to shut down (awslabs/amazon-eks-ami#2390). During a
# shutdown, the broker stops first and gets 120 seconds. The remaining time is for stopping the other containers and flushing the
# volume.
stop_containers() {
  docker_runs
  [ "$(systemctl is-system-running)" != stopping ] || docker stop -t 120 broker || true
  compose stop
}

# Runs before Docker starts. Fails if both the data volume and a copy of it are attached, because the wrong one may be mounted.
# Skips the check while containers are running (each has a containerd-shim process). claim.sh has its own version.
check_volume() { pgrep containerd-shim || find_by_uuid; }

# Installs Docker and the tools that the steps need, unless the machine image has them.
step_packages() {
  if type apt-get &> /dev/null; then
    # Completes an installation that a power loss interrupted.
    dpkg --configure -a || true
    if type docker dockerd git mkfs.xfs nvme &> /dev/null && [ -z "$(dpkg --audit docker.io)" ]; then return; fi
    timeout 5m apt-get -qq update
    # apt also fails if it can't configure one of the profile's packages.
    apt-get -qyf install curl git nvme-cli xfsprogs || type git mkfs.xfs nvme
    type dockerd &> /dev/null || apt-get -qy install docker.io
    # Since Debian 13 the client is a separate package, which docker.io only recommends.
    type docker &> /dev/null || apt-get -qy install docker-cli
  elif ! type cmp dockerd git mkfs.xfs nvme &> /dev/null; then
    yum_install diffutils docker git nvme-cli xfsprogs
  fi
}

# By default, Amazon Linux 2023 waits 12 minutes for an unreachable repository, skips it, and reports the packages as unknown. With
# these options, dnf reports the repository's URL and the network error after about two minutes.
yum_install() { yum -qy --setopt={timeout=10,amazonlinux.skip_if_unavailable=0} install "$@"; }

# Generates passwords once and keeps them on the volume, readable only by root. Compose reads them from .env.
step_secrets() {
  local name file=$MOUNT/.kafka-node copy=${COMPOSE_FILE%/*}/.env
  umask 077
  touch "$file"
  for name in $SECRETS; do
    grep -q "^$name=." "$file" || echo "$name=$(tr -d - < /proc/sys/kernel/random/uuid)" >> "$file"
  done
  sync "$file"
  # Copy the file only if it has changed, so that a reboot works even if the root volume is full.
  cmp -s "$file" "$copy" || cp "$file" "$copy"
}

# Waits until the broker is registered with the cluster.
step_verify() {
  until list_brokers; do
    ((SECONDS < 90)) || fail "this broker is not registered with the cluster." \
      "$(check_container broker | grep memory || echo Check that a majority of the quorum is up.)"
    sleep 5
  done
}

# Starts the companion services.
step_services() {
  local name text problems=''
  text=$(compose config --services)
  # Start the services one at a time, so that an image that can't be pulled does not block the other services.
  for name in $text; do
    ! has_word "$BROKER_SERVICES" "$name" || continue
    # Compose also starts what a service depends on. So pull first, and continue only if nobody has stopped Kafka: `docker top`
    # fails for a stopped container. Without --no-recreate, the pull would leave an edited broker stopped.
    text=$({ compose_up --no-start --no-recreate "$name" && xargs -n 1 docker top <<< $BROKER_SERVICES > /dev/null &&
      compose_up "$name"; } 2>&1) || problems+=" $name (${text##*$'\n'})"
    echo "$text"
  done
  [ -z "$problems" ] || fail "could not start$problems"
}

# Grows XFS to fill an enlarged volume, and reserves 5% of the volume in a file. If the volume fills up, an operator stops the
# producers and deletes that file, so that the broker can start and delete old records.
step_room() {
  [ "$(findmnt -no UUID "$MOUNT")" = "${VOLUME_UUID-none}" ] || return 0
  xfs_growfs "$MOUNT" > /dev/null || true
  # df counts the space that XFS has preallocated for open segments, and would give back when it runs out (xfs_spaceman(8)).
  ! df "$MOUNT" | grep -q 100% || xfs_spaceman -c 'prealloc -s' "$MOUNT" || true
  if df "$MOUNT" | grep -q 100%; then
    # Docker must not restart Kafka on a full volume. Kafka 4 empties a segment, even of its metadata log, if a write fails during
    # recovery (LogLoader.recoverLog). The step `start` then waits for free space. df rounds up, so 100% means more than 99%.
    # If a container is already stopped, this kills the others and fails, so the next line does not undo an operator's `stop`.
    docker kill $BROKER_SERVICES
    systemctl restart kafka-node-boot
  elif ! df "$MOUNT" | grep -qE '(9.|8[5-9])%'; then
    fallocate -l $(($(stat -fc %b*%S/20 "$MOUNT"))) "$MOUNT/reserve"
  fi
}

# Prints the node's status, and succeeds if no problem is found.
show_status() {
  local brokers up=true problems text steps
  brokers=$(list_brokers) || up=false
  problems=$(find_problems 2>&1) || true
  text=$(describe_node 2>&1) || true
  if [ "$1" = --json ]; then
    text=$(to_json 's/.*/"&"/' <<< "$text")
    steps=$(list_steps | to_json 's/([^:]*):([a-z]*)(: )?(.*)/"\1": {"state": "\2", "error": "\4"}/')
    text="{\"up\": $up, \"sees\": [${brokers// /, }], \"steps\": {$steps}, \"text\": [$text]}"
  fi
  echo "$text"
  [ -z "$problems" ]
}

# to_json EXPRESSION: escapes each line, applies the sed expression to it, and joins the lines with commas.
to_json() { sed -E 's/[[:cntrl:]]//g; s/[\\"]/\\&/g' | sed -E "$1" | paste -sd ,; }

describe_node() {
  echo "broker ${BROKER_ID:-none} of $CLUSTER sees brokers: ${brokers:-none}"
  echo "${problems:-healthy}"
  if is_defined describe_certificates; then describe_certificates; fi
  df -h / "$MOUNT"
  list_steps
  (docker_runs 2> /dev/null; docker ps -a; docker logs -n 99 broker |& grep -v $'^\tat ' | tail -n 9)
  journalctl -b -t kafka-node -n 20
}

# Runs in a subshell, so its variables need no `local`.
find_problems() {
  list_steps | sed -En 's/^([^:]*):failed/step \1 failed/p'
  for name in / "$MOUNT"; do
    # Docker waits for the data volume, and with `identity: volume` the node has no host name until then.
    mountpoint -q "$name" || { echo "$name is not mounted yet." && return; }
    ! df "$name" | grep -qE '(9.|100)%' || echo "$name is full. Enlarge the volume."
  done
  docker_runs
  if is_defined check_certificates; then check_certificates; fi
  # Check that the host name resolves to this instance, not to the previous one. Skip public addresses, which do not appear on the
  # instance's network interfaces. NAME is unset if clients connect by address.
  read -r address _ < <(getent ahostsv4 "${NAME-localhost}") || true
  [[ ! ${address:-10.} =~ ^(10|172|192)[.] || $(ip -o address) = *" $address/"* ]] ||
    echo "$NAME resolves to ${address:-nothing}, not this instance."
  sed -n 's/.*container_name: //p' "$COMPOSE_FILE" | while read -r name; do check_container "$name"; done
  $up || { echo "this broker is not registered with the cluster." && return; }
  { topics --describe | count_under_replicated || echo "partitions are unknown"; } |
    sed 's/$/. Do not restart or replace a running broker./'
}

# A container is healthy if it is running and Docker has not restarted it in the last minute. A one-time job is healthy once it has
# succeeded.
check_container() {
  local status
  status=$(docker ps -a -f "name=^$1$" --format '{{.Status}}')
  case "$status $(docker inspect -f '{{.RestartCount}} {{.HostConfig.RestartPolicy.Name}}' "$1" 2> /dev/null)" in
    *Paused* | Up*second*' '[1-9]*) ;;
    # Status 137 is SIGKILL. Docker doesn't restart a container that it has killed itself, so the kernel probably did.
    'Restarting (137)'*) status+='. Probably out of memory: use a smaller heap or a larger instance.type.' ;;
    Up* | 'Exited (0)'*no | 'Exited (0)'*on-failure) return ;;
  esac
  echo "container $1 is not up: ${status:-missing}"
}

# Implements `kafka-node tool NAME ...`. It adds the broker's address and the client settings to the tool's arguments, unless the
# arguments already name a server.
run_tool() {
  local servers=--bootstrap-server words=1
  case ${1-} in
    kafka-acls | kafka-broker-* | kafka-configs | kafka-*-groups | kafka-*-records | kafka-features | kafka-log-dirs) ;;
    kafka-*-quorum | kafka-*-partitions | kafka-topics | kafka-console-consumer | kafka-leader-election) ;;
    kafka-console-producer) servers=${PRODUCER_OPTION-$servers} ;;
    # kafka-cluster expects its subcommand before any options.
    kafka-cluster) words=2 ;;
    *) servers='' ;;
  esac
  if [ "$servers" ] && [[ ! $* =~ --(bootstrap-|zookeeper)|producer.*--broker-list ]]; then
    set -- "${@:1:words}" $servers $BOOTSTRAP "${@:words + 1}"
  fi
  tool "$@"
}
