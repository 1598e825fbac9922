#!/bin/bash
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
  stop_temporary_controller # with blank-combined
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
