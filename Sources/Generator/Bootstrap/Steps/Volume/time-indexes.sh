#!/bin/bash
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
