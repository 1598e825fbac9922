#!/bin/bash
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
