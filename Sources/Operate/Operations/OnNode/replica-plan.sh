# On a node: assigns new replicas.
# continue_replication TOPIC:FACTOR...: resumes a pending reassignment, or starts a new one. Prints nothing when all are done.
continue_replication() {
  local plan=$MOUNT/.move-replicas
  if [ ! -s "$plan" ]; then
    check_registered '' >&2 && assign_replicas "$@" > "$plan.new" || return
    if [ ! -s "$plan.new" ]; then rm "$plan.new"; return; fi
    mv "$plan.new" "$plan"
  fi
  continue_reassignment replicas && { [ -e "$plan" ] || echo "Finished the reassignment"; }
}

print_pending_replication() { if [ -s "$MOUNT/.move-replicas" ]; then echo pending; fi; }

# Prints the reassignment plan. Existing replicas do not move. A new replica goes to the rack that has the fewest replicas of that
# partition, on its least loaded broker. The broker that leads the fewest partitions becomes the preferred leader.
assign_replicas() {
  local state
  state=$(tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP && topics --describe) || return
  awk -v factors="$*" '
    BEGIN { for (i = split(factors, words, "[ :]"); i > 0; i -= 2) factor[words[i - 1]] = words[i] }
    function add(b) { list[++n] = b; used[b]; inRack[rack[b]]++; load[b]++ }
    / \(id: / { sub(/\)$/, "", $5); rack[$3] = $5 }
    /Partition: / { rows[++count] = $0; for (i = split($8, old, ","); i; i--) load[old[i]]++; leads[old[1]]++ }
    END {
      for (row = 1; row <= count; row++) {
        $0 = rows[row]; have = split($8, old, ",")
        want = $2 in factor ? factor[$2] : factor[""] > have ? factor[""] : have
        if (want == have) continue
        n = 0; split("", used); split("", inRack); leads[old[1]]--
        for (i = 1; i <= have; i++) { load[old[i]]--; if (i == 1 || want > have) add(old[i]) }
        while (n < want) {
          best = ""
          for (b in rack) if (!(b in used) && (want > have || index("," $8 ",", "," b ",")) &&
            (best == "" || inRack[rack[b]] * 1e9 + load[b] < inRack[rack[best]] * 1e9 + load[best])) best = b
          if (best == "") { print "too few brokers for " want " replicas of " $2 > "/dev/stderr"; exit 1 }
          add(best)
        }
        ids = best = list[1]
        for (i = 2; i <= n; i++) if (leads[list[i]] < leads[best]) ids = best = list[i]
        for (i = 1; i <= n; i++) if (list[i] != best) ids = ids "," list[i]
        leads[best]++
        plan = plan (plan ? "," : "") "{\"topic\":\"" $2 "\",\"partition\":" $4 ",\"replicas\":[" ids "]}"
      }
      if (plan) print "{\"version\":1,\"partitions\":[" plan "]}"
    }' <<< "$state"
}
