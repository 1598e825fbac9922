#!/bin/bash
# Runs every minute. Grows XFS to fill an enlarged volume, and reserves 5% of the volume in a file. If the volume fills up and the
# broker stops, deletes that file so that the broker can start and an operator can shorten the retention.
step_room() {
  local used reserve=$MOUNT/reserve
  [ "$(findmnt -no UUID "$MOUNT")" = "${VOLUME_UUID-none}" ] || return 0
  xfs_growfs "$MOUNT" &> /dev/null || return 0
  used=$(df --output=pcent "$MOUNT" | tr -dc 0-9)
  if ((used < 85)); then
    fallocate -l $(($(stat -fc %b*%S/20 "$MOUNT"))) "$reserve"
  elif ((used > 98)) && ! list_brokers && rm "$reserve"; then
    logger -t kafka-node "deleted $reserve: $MOUNT is full. Enlarge the volume."
  fi
}
