#!/bin/bash
# Records the volume that is about to be formatted, for was_mkfs_interrupted.
start_mkfs() {
  volume_serial "$1" > "$MKFS_MARKER" || true
  sync
}

# This file holds the volume's serial number while mkfs runs.
MKFS_MARKER=/etc/kafka-node/formatting

# True if this node started mkfs on the volume and did not finish. In that case sb_inprogress (byte 126 of the XFS superblock) is
# still set.
was_mkfs_interrupted() {
  local serial
  serial=$(volume_serial "$1") || return
  grep -qsx "$serial" "$MKFS_MARKER" && [ "$(read_hex "$1" 126 1)" = 01 ]
}

# read_hex DISK OFFSET COUNT
read_hex() {
  od -An -tx1 -j "$2" -N "$3" "$1" | tr -d ' '
}

# Prints the disk that has this broker's file system, if there is one.
find_by_uuid() {
  local disks
  # blkid exits with status 2 if nothing matches.
  disks=$(blkid -c /dev/null -t UUID="${VOLUME_UUID-none}" -o device) || [ $? = 2 ] || exit
  if (($(wc -w <<< "$disks") > 1)); then
    fail "several disks have this broker's UUID. Detach the copy and reboot: $(lsblk -dno NAME,SERIAL $disks | xargs)"
  fi
  echo "$disks"
}

# Prints the disk that is attached as $DEVICE. Xen instances rename the device, for example from sdf to xvdf.
find_by_name() {
  local disk
  if readlink -e "${DEVICE/sd/xvd}"; then
    return
  fi
  for disk in /dev/nvme*n1; do
    if [ "$(device_name "$disk")" = "${DEVICE#/dev/}" ]; then
      echo "$disk"
      return
    fi
  done
  return 1
}

# Nitro instances store the name, with or without /dev/, at the start of the last 1,024 bytes of the NVMe controller data (EC2 user
# guide, "Amazon EBS and NVMe").
device_name() {
  nvme id-ctrl -b "$1" | tail -c 1024 | head -c 32 | tr -d '\0 ' | cut -d / -f 3
}

# Prints the device names of all attached volumes.
device_names() {
  local disk
  for disk in /dev/nvme*n1; do
    device_name "$disk"
  done
  ls /dev/xvd?
} 2> /dev/null

# Prints an NVMe disk's serial number, which is its volume id without the hyphen (EC2 user guide, "Amazon EBS and NVMe"). The
# function fails for a Xen disk, which has no serial number.
volume_serial() {
  lsblk -dno SERIAL "$1" | grep -o 'vol[0-9a-f]*'
}

# Fails if an unreadable disk may be this broker's volume. blkid ignores disks with read errors, so the function reads the UUID from
# each superblock directly. Only NVMe and Xen disks (major numbers 259 and 202) can be EBS volumes.
check_disks_readable() {
  local disks disk uuid
  disks=$(lsblk -dnpo NAME -I 259,202)
  for disk in $disks; do
    if ! uuid=$(read_hex "$disk" 32 16) || [ "$uuid" = "${VOLUME_UUID//-/}" ]; then
      fail "$disk is unreadable. Repair or detach it."
    fi
  done
}

# Prints samples of a disk: the first 8 MiB, the last MiB, and 512 evenly spaced blocks of 16 KiB. Also prints the blocks at 64 and
# 128 MiB, where Btrfs and ext4 keep backup superblocks. Fails if any read fails.
read_samples() {
  local sectors blocks block
  # --getsz counts 512-byte sectors, whatever the disk's own sector size (blockdev(8)).
  sectors=$(blockdev --getsz "$1") || return
  blocks=$((sectors / 32))
  dd if="$1" bs=16K count=512 status=none || return
  dd if="$1" bs=16K skip=$((blocks - 64)) status=none || return
  for block in 4096 8192 $(seq 0 $((blocks / 512)) $((blocks - 1))); do
    dd if="$1" bs=16K skip="$block" count=1 status=none || return
  done
}

is_volume_mounted() {
  mountpoint -q "$MOUNT" && [ "$(findmnt -no UUID "$MOUNT")" = "${VOLUME_UUID-none}" ]
}

# After an I/O error, XFS stays mounted but rejects every operation.
check_file_system() {
  if findmnt "$MOUNT" > /dev/null && ! ls "$MOUNT" > /dev/null; then
    fail "the file system at $MOUNT has failed. Reboot the instance."
  fi
}

# Creates the mount point and makes it immutable, so that nothing is written to the root disk while the volume is missing. Fails if
# the directory contains files. Stock AMIs have no /data (Amazon Linux 2023 user guide, "Filesystem Layout"; file-hierarchy(7)).
lock_mount_point() {
  mkdir -p "$MOUNT"
  [ -z "$(ls -A "$MOUNT")" ] || fail "$MOUNT contains files on the root disk. Move them elsewhere."
  chattr +i "$MOUNT" || true
}

RUN=/run/kafka-node
# This directory has a file for each step that has started. The file holds the step's state: `running`, `done`, `failed: ERROR` or
# `optional: ERROR`. The last state means that one of the OPTIONAL_STEPS failed, which does not affect Kafka.
STATES=$RUN/steps

# Implements kafka-node-boot.service: repeats the steps until all are done.
boot_until_done() {
  local delay=30
  # Flush the files that cloud-init wrote, so that they survive a power loss.
  sync
  systemctl --no-block start kafka-room
  # Only the holder of this lock runs the steps. If `kafka-node boot` has it, wait, and continue where that ends.
  exec 9> $RUN/runner.lock
  if flock -n 9; then
    rm -rf $STATES
  else
    flock 9
  fi
  # systemd counts SIGTERM as a successful exit, and would not restart the loop (systemd.service(5), Restart=).
  trap 'exit 1' TERM
  until run_steps; do
    rm $RUN/back-off 2> /dev/null || delay=30
    sleep $delay
    delay=$((delay < 480 ? delay * 2 : delay))
  done
}

# Implements `kafka-node boot`: takes over from the service for one attempt.
boot_once() {
  systemctl stop kafka-node-boot
  exec 9> $RUN/runner.lock
  flock 9
  systemctl start kafka-node kafka-node-boot
  rm -rf $STATES
  run_steps
}

# Runs the steps in order, and stops if a required step fails.
run_steps() {
  local step status=0
  mkdir -p $STATES
  for step in $STEPS; do
    # Reload the settings, because the step `claim` can change them, including the list of steps.
    . /etc/kafka-node/node.env
    if is_pending "$step" && ! run_step "$step"; then
      status=1
      is_optional "$step" || break
    fi
  done
  return $status
}

# Until Kafka has started, each attempt repeats all steps, because a volume may have been attached or detached in the meantime.
# After that, only unfinished steps are repeated, so that a container that an operator stops stays stopped.
is_pending() {
  has_word "$STEPS" "$1" && ! { is_done start && is_done "$1"; }
}

is_done() {
  grep -qsx 'done' "$STATES/$1"
}

is_optional() {
  has_word "${OPTIONAL_STEPS-}" "$1"
}

# Runs a step in its own process, so that `set -e` applies. If the step fails, its last line of output is its error message, which
# stays in the state file while the step is retried.
run_step() {
  local state=failed error file=$STATES/$1
  if [ ! -e "$file" ]; then
    echo running > "$file"
  fi
  if IN_RUNNER=yes "$0" "$1" 2>&1 | tee "$file.log"; then
    echo 'done' > "$file"
    return
  fi
  error=$(tail -n 1 "$file.log" | sed 's/^kafka-node: //')
  if is_optional "$1"; then
    state=optional
  fi
  echo "$state: $error" > "$file"
  log "step $1 failed: $error"
  return 1
}

# Prints STEP:STATE for each step that has started.
list_steps() {
  local step
  for step in $STEPS; do
    if [ -e "$STATES/$step" ]; then
      echo "$step:$(< "$STATES/$step")"
    fi
  done
}

export HOME=/root DEBIAN_FRONTEND=noninteractive LC_ALL=C

log() {
  echo "kafka-node: $*" >&2
}

fail() {
  log "$@"
  exit 1
}

# has_word LIST WORD: succeeds if the space-separated LIST contains WORD.
has_word() {
  [[ " $1 " = *" $2 "* ]]
}

# A command is a program or a function. A node has only the functions that its cluster needs.
has_command() {
  type "$@" &> /dev/null
}

# retry SECONDS COMMAND...: repeats the command until it succeeds. `set -e` does not apply within it.
retry() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < deadline)) || return
    sleep 3
  done
}

# Fails, and makes the runner wait twice as long as before, up to 8 minutes. A registry counts failed pulls towards its rate limit.
back_off() {
  touch $RUN/back-off
  return 1
}

# connect HOST:PORT SCRIPT [PREFIX...]: runs the script with a TCP connection as descriptor 3.
connect() {
  "${@:3}" timeout 15 bash -c "exec 3<> /dev/tcp/${1/://} && $2" 2> /dev/null
}

main() {
  [ $EUID = 0 ] || fail "run this with sudo."
  install -dm 700 $RUN
  case ${1-} in
    boot) boot_once ;;
    service) boot_until_done ;;
    stop) stop_node ;;
    status) show_status "${2-}" ;;
    tool) run_tool "${@:2}" ;;
    compose | check_volume | stop_containers | stop_at_shutdown | watch_volume) "$@" ;;
    *) call_step "$@" ;;
  esac
}

call_step() {
  if ! has_command "step_${1-}"; then
    echo "usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|${STEPS// /|}" >&2
    exit 64
  fi
  # The runner and an operator take turns at a step, except at those that can hang in an image pull.
  if ! has_word 'start services' "$1"; then
    exec 8> "$RUN/$1.lock"
    flock 8
  fi
  echo "kafka-node: $1"
  "step_$1" "${@:2}"
}

# Implements kafka-room.service. Three seconds is less than a crashed broker needs to start again. Each check is a new process,
# because the steps `claim` and `bundle` add settings and functions.
watch_volume() {
  while sleep 3; do
    "$0" room > /dev/null || true
  done
}

# Prints the reply of each registered broker, or ERROR.
ask_brokers() {
  tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null
}

# list_brokers [REPLIES]: prints the ids of the brokers that respond. Succeeds if the local broker is among them.
# shellcheck disable=SC2120  # only `kafka-node status` passes the replies
list_brokers() {
  local ids
  ids=$(echo "${1-$(ask_brokers)}" | sed -En '/-> ERROR/d; s/.*\(id: ([0-9]*) .*/\1/p' | sort -n | xargs)
  echo "$ids"
  [[ " $ids " = *" ${BROKER_ID:-none} "* ]]
}

# Reads `kafka-topics --describe`, and reports how many partitions have no leader or a replica that is not in sync.
count_under_replicated() {
  awk -F'\t' '
    /Partition: / {
      all++
      replicas = split($5, ids, ",")
      in_sync = split(substr($6, 6), ids, ",")
      if ($4 !~ /Leader: [0-9]/) offline++
      else if (in_sync < replicas) lagging++
    }
    END {
      if (offline) print offline " of " all " partitions have no leader"
      if (lagging) print lagging " of " all " partitions are under-replicated"
    }'
}

topics() {
  tool timeout 50 kafka-topics --bootstrap-server $BOOTSTRAP "$@"
}

# Runs a command without the broker's Java options. It runs in the broker's container, unless IN_CONTAINER names another way.
tool() {
  local tty=''
  require_docker
  # Allocate a terminal for interactive use, so that Ctrl-C reaches the command.
  if [ -t 0 ] && [ -t 1 ]; then
    tty=-t
  fi
  # shellcheck disable=SC2016  # the container's shell expands them
  ${IN_CONTAINER-docker exec -i $tty broker} sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
}

is_docker_active() {
  systemctl -q is-active docker
}

# Without this check, Docker commands would hang while the data volume is missing.
require_docker() {
  is_docker_active || fail "Docker is not running. For the cause, run: journalctl -u docker"
}

# Reports a lost quorum, and voters that have not caught up for 15 seconds. Kafka lists a dead voter as a
# follower. The last two columns are LastCaughtUpTimestamp and Status, and the leader's time in the first row is the current time.
# A controller has its broker's id, or in a container of its own 10000 more.
check_quorum() {
  tool timeout 50 kafka-metadata-quorum --bootstrap-server $BOOTSTRAP describe --replication 2> /dev/null | awk '
    $NF == "Leader" { now = $(NF - 1) }
    $NF == "Follower" && now - $(NF - 1) > 15000 { print "controller " $1 " is not in a quorum" }' |
    sed "s/controller $BROKER_ID /this broker /; s/controller $((BROKER_ID + 10000)) /this controller /" ||
    echo "the quorum did not respond in time"
}

start_docker() {
  local name plugins=/usr/local/lib/docker/cli-plugins
  # Raise the limit on memory maps, because Kafka maps two index files for each log segment.
  sysctl -qw vm.max_map_count=1048576 || true
  systemctl enable --now docker
  if ! docker compose version; then
    # Copy the Compose plugin out of its image, without starting the container.
    mkdir -p $plugins
    name=$(timeout 5m docker create "$COMPOSE_IMAGE" none) || back_off
    docker cp "$name:/docker-compose" $plugins
    docker rm "$name"
  fi
}

# Since Compose 2.40.2, building with Bake needs Buildx 0.17, which Amazon Linux 2023 and Debian 13 lack (amazon-linux-2023#1032).
compose() {
  require_docker
  COMPOSE_BAKE=false docker compose -f "$COMPOSE_FILE" "$@"
}

# Docker waits forever for a stalled download, so end it. The step is then retried.
compose_up() {
  timeout 15m "$0" compose up -d --pull missing --quiet-pull "$@" || back_off
}

# Starts nothing. Without --no-recreate, this would leave an edited broker stopped.
pull_images() {
  compose_up --no-start --no-recreate "$@"
}

# Prints why Docker could not start a container, if so. After such an error on a full disk, `docker ps` can still show it as up.
start_error() {
  docker inspect -f '{{.State.Error}}' "$1" 2> /dev/null | grep .
}

is_running() {
  is_docker_active && [ "$(docker ps -q -f "name=^$1$")" ]
}

# once NAME COMMAND...: the runner does not repeat the command after it has succeeded, so that it restarts nothing that an operator
# has stopped since. An operator's own `kafka-node STEP` does.
once() {
  local marker=$STATES/$1.once
  if [ -z "${IN_RUNNER-}" ]; then
    "${@:2}"
  elif [ ! -e "$marker" ]; then
    "${@:2}" && touch "$marker"
  fi
}

# write_immutable FILE [DIRECTORY]: an edit or an override file in the checkout would have no effect, and `git checkout` could bring
# back a file without the data volume.
write_immutable() {
  chattr -f -i "$@" || true
  cat > "$1"
  chattr +i "$@" || true
}

# Implements `kafka-node stop`. The unit is inactive if an operator has started the containers by hand.
stop_node() {
  systemctl stop kafka-node
  stop_containers
  echo "Stopped until a reboot, or sudo kafka-node boot"
}

# Runs when kafka-room.service stops. That unit is always active, however Kafka was started. EC2 gives an instance about three
# minutes to shut down (awslabs/amazon-eks-ami#2390), of which the broker gets two. The rest is for the other containers.
stop_at_shutdown() {
  if [ "$(systemctl is-system-running)" = stopping ]; then
    if is_docker_active; then
      docker stop -t 120 broker || true
    fi
    stop_containers
  fi
}

# Runs when kafka-node.service stops.
stop_containers() {
  # The broker may have stopped even if another container fails to.
  trap flush_volume EXIT
  rm -f $RUN/full $RUN/stopped
  is_docker_active || stop_broker_process "Docker is not running."
  compose stop
  # On a full volume, step_room lists the broker again until it has exited.
  rm -f $RUN/full $RUN/stopped
}

# stop_broker_process REASON: containers outlive Docker's daemon (`live-restore`). The broker is the Java process that has its data
# directory mounted.
stop_broker_process() {
  local pid
  for pid in $(pgrep java); do
    if has_kafka_data "/proc/$pid"; then
      log "stopping broker: $1"
      kill "$pid"
      timeout 120 tail --pid="$pid" -f /dev/null
    fi
  done
}

# Kafka leaves the ends of its indexes in the page cache when it stops.
flush_volume() {
  if mountpoint -q "$MOUNT"; then
    sync -f "$MOUNT"
  fi
}

# Runs before Docker starts. After a power loss, Docker restarts the containers before any boot step has run.
check_volume() {
  # This fails if a copy of the data volume is attached, because the wrong one may be mounted. That is too late if containers are
  # running, each of which has a containerd-shim process.
  pgrep containerd-shim || find_by_uuid
  if is_volume_mounted; then
    has_free_space || fail "$FULL_MESSAGE"
    repair_time_indexes
  fi
}

# When Kafka stops or rolls a segment, it appends an entry to the segment's time index, and does not flush it (KAFKA-20979). After a
# power loss or in a snapshot, that entry reads as zeros, so retention dates the segment to 1970 and deletes it. Kafka rebuilds both
# indexes of a segment whose offset index is missing (LogLoader). Retention ignores the timestamps in a controller's log.
repair_time_indexes() {
  local segments
  if [ ! -d "$MOUNT/kafka-data" ] || is_kafka_data_in_use; then
    return
  fi
  segments=$(list_damaged_segments) || fail "could not read the time indexes in $MOUNT/kafka-data." \
    "If the log names one, delete it and the .index file of the same name. Kafka will rebuild both."
  # Check again, because Docker or an operator may have started the broker meanwhile.
  if [ -z "$segments" ] || is_kafka_data_in_use; then
    return
  fi
  log "$(wc -l <<< "$segments") time indexes end in zeros, such as ${segments%%$'\n'*}.timeindex." \
    "Deleting the indexes of those segments, which Kafka will rebuild from the records."
  # The time indexes go last, so that an interrupted repair finds them again.
  xargs -d '\n' printf '%s.index\0' <<< "$segments" | xargs -0 rm -f
  xargs -d '\n' printf '%s.timeindex\0' <<< "$segments" | xargs -0 rm -f
}

# Prints each segment whose last index entry has lost its timestamp, without a file extension. An entry has 8 bytes of timestamp and
# 4 of offset. It can span two pages, so the second half of the timestamp can be lost alone.
list_damaged_segments() {
  local files
  files=$(find "$MOUNT/kafka-data" -name '*.timeindex' -size +11c) || return
  [ "$files" ] || return 0
  # Fill the page cache in parallel first, because each read from EBS takes about a millisecond.
  xargs -d '\n' -n 100 -P 16 tail -qc 12 <<< "$files" > /dev/null || return
  xargs -d '\n' tail -qc 12 <<< "$files" | od -An -v -tx4 -w12 | paste - <(echo "$files") |
    sed -En 's/^ \w{8} 0{8} \w{8}\t(.*)\.timeindex$/\1/p'
}

# The indexes of a running broker end in zeros too. Containers outlive Docker's daemon, so ask Linux.
is_kafka_data_in_use() {
  local process
  for process in /proc/[0-9]*; do
    if has_kafka_data "$process"; then
      return
    fi
  done
  return 1
}

# has_kafka_data /proc/PID: true if the process is in a container that has the broker's data directory.
has_kafka_data() {
  [ "$1/root/var/lib/kafka/data" -ef "$MOUNT/kafka-data" ]
}

# A broker creates this file before it first registers. A controller does not create it.
has_data() {
  [ -e "$MOUNT/kafka-data/recovery-point-offset-checkpoint" ]
}

# Prints a value from the instance metadata service.
instance_metadata() {
  query_metadata "$1" || fail "the instance metadata service did not return $1."
}

# Returns 22, curl's status for an HTTP error, if the service has no such value. IMDSv2 requires a token.
query_metadata() {
  local url=http://169.254.169.254/latest token
  token=$(curl -sfm 5 --noproxy '*' -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' $url/api/token) || return 1
  curl -sfm 5 --noproxy '*' -H "X-aws-ec2-metadata-token: $token" "$url/meta-data/$1"
}

# Prints the instance's target state in its Auto Scaling group, or nothing if it is not known to be in one. The value needs no
# IAM role. It can appear some time after the launch, and a former member has `Detached` (Auto Scaling user guide, "Retrieve the
# target lifecycle state through instance metadata").
group_state() {
  local state
  state=$(query_metadata autoscaling/target-lifecycle-state) || [ $? = 22 ] || return
  echo "${state#Detached}"
}

warn_of_group() {
  if [ "$(group_state)" ]; then
    echo "warning: this instance is in an Auto Scaling group, and a replacement would not get its data volume."
  fi
}

# A single broker has no replica to copy from. If it doesn't claim its volume, each replacement in an Auto Scaling group would
# start empty, and look healthy.
refuse_group() {
  local state zone
  state=$(group_state) ||
    fail "the instance metadata service did not respond, so this may be an empty replacement in an Auto Scaling group."
  if [ "$state" ]; then
    zone=$(instance_metadata placement/availability-zone)
    fail "this broker has no data, and an Auto Scaling group would replace it without its volume." \
      "Attach its previous volume, if any. For a group, use the user-data from:" \
      "kafka-cloud-init render $CLUSTER -o group --set identity=volume --set 'route53={}'" \
      "--set 'nodes.host=kafka-{id}.$CLUSTER.internal' --set 'nodes.zones=[$zone]' --set 'delivery=[launch-template]'"
  fi
}

# The step `disk` may have asked too early, so ask again as late as possible.
refuse_blank_broker_in_group() {
  if ! has_data; then
    pull_images broker
    refuse_group
  fi
}

# Installs Docker and the tools that the steps need, unless the machine image has them.
step_packages() {
  if has_command apt-get; then
    # Completes an installation that a power loss interrupted.
    dpkg --configure -a || true
    if has_command chattr docker dockerd git mkfs.xfs nvme && [ -z "$(dpkg --audit docker.io)" ]; then
      return
    fi
    timeout 5m apt-get -qq update
    # apt also fails if it can't configure one of the profile's packages.
    apt-get -qyf install curl e2fsprogs git nvme-cli xfsprogs || has_command chattr git mkfs.xfs nvme
    has_command dockerd || apt-get -qy install docker.io
    # Since Debian 13 the client is a separate package, which docker.io only recommends.
    has_command docker || apt-get -qy install docker-cli
  elif ! has_command chattr cmp dockerd git mkfs.xfs nvme; then
    yum_install diffutils docker e2fsprogs git nvme-cli xfsprogs
  fi
}

# By default, Amazon Linux 2023 waits 12 minutes for an unreachable repository, skips it, and reports the packages as unknown. With
# these options, dnf reports the repository's URL and the network error after about two minutes.
yum_install() {
  yum -qy --setopt={timeout=10,amazonlinux.skip_if_unavailable=0} install "$@"
}

# Generates passwords once and keeps them on the volume, readable only by root. Compose reads them from .env.
step_secrets() {
  local name file=$MOUNT/.kafka-node
  umask 077
  touch "$file"
  for name in $SECRETS; do
    grep -q "^$name=." "$file" || echo "$name=$(tr -d - < /proc/sys/kernel/random/uuid)" >> "$file"
  done
  sync "$file"
  # If there is a step `metadata`, it writes the file.
  has_word "$STEPS" metadata || write_env ''
}

# write_env MORE_LINES: writes Compose's variables in one rename, so that Compose never sees only some of them.
write_env() {
  local text file=${COMPOSE_FILE%/*}/.env
  text=$(cat "$MOUNT/.kafka-node" && echo "$1")
  # Leave an unchanged file alone, so that a reboot works even if the root volume is full.
  if ! echo "$text" | cmp -s "$file"; then
    umask 077
    echo "$text" > "$file.new"
    mv "$file.new" "$file"
  fi
}

# Waits until the broker responds as a member of the cluster.
step_verify() {
  retry 90 is_broker_up || fail "this broker did not respond in time. $(check_container broker)"
}

# Kafka's tool would compete with the starting broker for the CPU, so try the port first.
is_broker_up() {
  require_docker
  connect "${BOOTSTRAP%% *}" true docker exec broker && list_brokers
}

# Starts the companion services. If you run this step, it also applies an edit of the broker.
step_services() {
  local names name output problems=''
  require_kafka
  if [ -z "${IN_RUNNER-}" ]; then
    compose_up $BROKER_SERVICES
  fi
  names=$(compose config --services)
  # Start the services one at a time, so that an image that can't be pulled does not block the other services.
  for name in $names; do
    if has_word "$BROKER_SERVICES" "$name"; then
      continue
    fi
    output=$(once "$name" start_companion "$name" 2>&1) || problems+=" $name (${output##*$'\n'})"
    echo "$output"
  done
  [ -z "$problems" ] || fail "could not start$problems"
}

# Compose also starts what a service depends on, and somebody may stop Kafka during the pull.
start_companion() {
  pull_images "$1" || return
  require_kafka
  compose_up "$1"
}

require_kafka() {
  local name
  for name in $BROKER_SERVICES; do
    is_running "$name" || fail "$name is not running. To start it, run: sudo kafka-node boot"
  done
}

# $RUN/full and $RUN/stalled exist while the data volume is in that state. $RUN/stopped lists the containers to start once it works.
FULL_MESSAGE="$MOUNT is full. Enlarge the volume, or stop the producers and delete $MOUNT/reserve."
STALL_MESSAGE="$MOUNT is stalled. Check the status of its EBS volume."

# Stops Kafka while the volume is stalled, because the broker would keep leading its partitions. Also stops it before the volume
# is full: Docker would restart it there, and Kafka 4 empties a segment if a write fails during recovery (LogLoader.recoverLog).
step_room() {
  rm -f $RUN/stalled
  # EBS also counts I/O as stalled after 60 seconds (Amazon EBS user guide, "Pause I/O fault injection", VolumeStalledIOCheck).
  # `timeout` can't end a blocked process. That process keeps this step's lock, so the next check starts when the volume returns.
  # `read` returns more than 128 on a timeout, and 1 once the process has exited, for whatever reason.
  if read -rt 60 < <(write_to_volume > /dev/null || true); (($? > 128)); then
    touch $RUN/stalled
    # A clean shutdown needs the volume, and leaves the broker registered while it waits.
    stop_for_volume "$STALL_MESSAGE" KILL $BROKER_SERVICES
    return
  fi
  is_volume_mounted || return 0
  # df counts the space that XFS has preallocated for open segments, and would give back when it runs out (xfs_spaceman(8)).
  has_free_space || xfs_spaceman -c 'prealloc -s' "$MOUNT" || true
  if has_free_space; then
    rm -f $RUN/full
    restart_stopped
    restart_failed
    return
  fi
  touch $RUN/full
  if (($(measure avail "$MOUNT") >= 8)); then
    # ZooKeeper and controllers write little, so the quorum stays up while 8 MiB are left.
    stop_for_volume "$FULL_MESSAGE" TERM broker
  else
    stop_for_volume "$FULL_MESSAGE" KILL $BROKER_SERVICES
  fi
}

# Grows XFS to fill an enlarged volume, and keeps the reserve. Then waits for one write, which needs no free space.
write_to_volume() {
  is_volume_mounted || return
  xfs_growfs "$MOUNT"
  if (($(measure pcent "$MOUNT") < 85)); then
    fallocate -l $(($(measure size "$MOUNT") / 20))M "$MOUNT/reserve"
  fi
  touch "$MOUNT"
  # Without -d, the Rust coreutils of Ubuntu 26.04 flush all file systems (sync.rs in github.com/uutils/coreutils).
  sync -d "$MOUNT"
  # On a full volume, an earlier check has stopped the broker.
  if [ -e $RUN/full ]; then
    flush_volume
  fi
}

# measure FIELD PATH: prints a column of df as a number, in percent or MiB.
measure() {
  df -m --output="$1" "$2" | tail -n 1 | tr -dc 0-9
}

# The volume is full above 98%, and stays so until it is down to 96%. Deleting the reserve of 5% gets it there.
has_free_space() {
  local limit=98
  if [ -e $RUN/full ]; then
    limit=96
  fi
  (($(measure pcent "$MOUNT") <= limit))
}

# stop_for_volume REASON SIGNAL CONTAINER...: `docker kill` also prevents a restart by Docker. It waits for a killed container, and
# fails if that is blocked on the volume, so no container waits for another.
stop_for_volume() {
  local name
  is_docker_active || stop_broker_process "$1"
  for name in "${@:3}"; do
    if is_running "$name"; then
      log "stopping $name: $1"
      echo "$name" >> $RUN/stopped
      docker kill -s "$2" "$name" &
    fi
  done
  wait
}

# Uses `restart`, because a broker may still be shutting down. If one fails, the next check repeats only that one.
restart_stopped() {
  local name
  for name in $BROKER_SERVICES; do
    if grep -qsx "$name" $RUN/stopped; then
      log "starting $name: $MOUNT works again."
      docker restart "$name"
      sed -i "/$name/d" $RUN/stopped
    fi
  done
}

# Docker gives up if it can't restart a crashed container, as on a full root volume. This starts those once there is space again.
restart_failed() {
  local name
  if (($(measure avail /) < 64)); then
    touch $RUN/root-full
  elif [ -e $RUN/root-full ] && is_docker_active && systemctl -q is-active kafka-node; then
    rm $RUN/root-full
    for name in $(docker ps -a -q); do
      if start_error "$name"; then
        docker restart "$name" || true
      fi
    done
  fi
}

# cluster.sh searches this output; NodeMessageTests has the phrases that it needs.

# show_status [--json]: prints the node's status, and succeeds if no problem is found.
show_status() {
  local replies brokers is_up=true problems text
  replies=$(ask_brokers) || true
  brokers=$(list_brokers "$replies") || is_up=false
  problems=$(find_problems $is_up "$replies" 2>&1) || true
  text=$(print_status "$brokers" "$problems" 2>&1) || true
  if [ "$1" = --json ]; then
    print_json $is_up "$brokers" "$text"
  else
    echo "$text"
  fi
  [ -z "$problems" ]
}

# print_json IS_UP BROKERS TEXT
print_json() {
  local steps text
  steps=$(list_steps | escape_json | sed -E 's/([^:]*):([a-z]*)(: )?(.*)/"\1": {"state": "\2", "error": "\4"}/' | paste -sd ,)
  text=$(echo "$3" | escape_json | sed 's/.*/"&"/' | paste -sd ,)
  echo "{\"up\": $1, \"sees\": [${2// /, }], \"steps\": {$steps}, \"text\": [$text]}"
}

escape_json() {
  sed -E 's/[[:cntrl:]]//g; s/[\\"]/\\&/g'
}

# print_status BROKERS PROBLEMS
print_status() {
  echo "broker ${BROKER_ID:-none} of $CLUSTER sees brokers: ${1:-none}"
  echo "${2:-healthy}"
  warn_of_group
  df -h / "$MOUNT"
  list_steps
  if is_docker_active; then
    docker ps -a
    docker logs -n 99 broker 2>&1 | grep -v $'^\tat ' | tail -n 9
  fi
  journalctl -b -t kafka-node -n 20
}

# find_problems IS_UP REPLIES: prints a line for each problem.
find_problems() {
  local names name
  [ ! -e $RUN/stalled ] || fail "$STALL_MESSAGE"
  list_steps | sed -En 's/^([^:]*):failed/step \1 failed/p'
  check_usage /
  check_file_system
  # Docker waits for the data volume, and with `identity: volume` the node has no host name until then.
  if ! mountpoint -q "$MOUNT"; then
    echo "$MOUNT is not mounted yet."
    return
  fi
  has_free_space || echo "$FULL_MESSAGE"
  check_usage "$MOUNT"
  require_docker
  check_host_name
  names=$(compose config --services 2> /dev/null) || echo "services are unknown, because Compose rejects $COMPOSE_FILE."
  # Only a service from the user's compose file can have other containers than one of its own name.
  for name in $names; do
    check_container "$name"
  done
  # Nothing may be restarted on a full volume.
  has_free_space || return
  # A line that starts with `this CONTAINER` is about this node.
  check_kafka "$@" | sed -E '
    s/^this ([a-z]*).*/&. If that lasts while the other nodes work: sudo docker restart \1/
    t
    s/$/. Before a restart, find the sick node./'
}

# check_kafka IS_UP REPLIES
check_kafka() {
  if [ "$1" = false ]; then
    # The probe can't tell a broker that has not registered from one that is busy.
    echo "this broker did not respond in time"
    return
  fi
  check_quorum
  echo "$2" | sed -En 's/.*\(id: ([0-9]*) .*-> ERROR.*/broker \1 is registered, but does not respond/p'
  topics --describe 2> /dev/null | count_under_replicated || echo "partitions are unknown, because kafka-topics failed"
}

check_usage() {
  if (($(measure pcent "$1") >= 90)); then
    echo "$1 is $(measure pcent "$1")% used. Enlarge the volume."
  fi
}

# Reports a host name that resolves to nothing, or to the previous instance. A public address does not appear on the instance's
# network interfaces. NAME is unset if clients connect by address.
check_host_name() {
  local address
  read -r address _ < <(getent ahostsv4 "${NAME-localhost}") || true
  case $address in
    '' | 10.* | 172.* | 192.*)
      [[ $(ip -o address) = *" $address/"* ]] || echo "$NAME resolves to ${address:-nothing}, not this instance."
      ;;
  esac
}

check_container() {
  local status
  status=$(start_error "$1" || docker ps -a -f "name=^$1$" --format '{{.Status}}')
  if is_healthy "$1" "$status"; then
    return
  fi
  # Status 137 is SIGKILL. Docker doesn't restart a container that it has killed itself, so the kernel probably did.
  if [[ $status = 'Restarting (137)'* ]]; then
    status+='. Probably out of memory.'
  fi
  echo "container $1 is not up: ${status:-missing}"
}

# is_healthy CONTAINER STATUS
is_healthy() {
  local restarts policy
  read -r restarts policy < <(docker inspect -f '{{.RestartCount}} {{.HostConfig.RestartPolicy.Name}}' "$1" 2> /dev/null)
  case $2 in
    *Paused* | *unhealthy*) false ;;
    # Up for less than a minute, which is fine unless Docker has restarted it.
    Up*second*) [ "$restarts" = 0 ] ;;
    Up*) true ;;
    # A one-time job that has succeeded.
    'Exited (0)'*) has_word 'no on-failure' "$policy" ;;
    *) false ;;
  esac
}

# Implements `kafka-node tool NAME ...`. It adds the broker's address and the client settings to the tool's arguments, unless the
# arguments already name a server.
run_tool() {
  local option=--bootstrap-server words=1
  case ${1-} in
    kafka-run-class) option='' ;;
    # Most administration tools are named for a plural, such as kafka-topics and kafka-transactions.
    kafka-*s | kafka-*-quorum | kafka-console-consumer | kafka-leader-election) ;;
    kafka-console-producer) option=${PRODUCER_OPTION-$option} ;;
    # kafka-cluster expects its subcommand before any options.
    kafka-cluster) words=2 ;;
    *) option='' ;;
  esac
  if [ "$option" ] && [[ ! $* =~ --(bootstrap-|zookeeper)|producer.*--broker-list ]]; then
    set -- "${@:1:words}" $option $BOOTSTRAP "${@:words + 1}"
  fi
  tool "$@"
}
