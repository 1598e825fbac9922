#!/bin/bash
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
