#!/bin/bash
with_input() { base64 -d <<< "$1" | gzip -d | "${@:2}"; }

list_topics() {
  topics --describe | awk '
    BEGIN { printf "%-40s PARTITIONS REPLICAS\n", "TOPIC" }
    /Partition: / { count[$2]++; replicas[$2] = split($8, ids, ",") }
    END { fflush(); for (t in count) printf "%-40s %10d %8d\n", t, count[t], replicas[t] | "sort" }'
}
