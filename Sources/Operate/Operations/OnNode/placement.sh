# On a node: checks where the replicas are.
# check_without_brokers BROKERS VOTER VOTER_HOST: prints why the cluster cannot lose these brokers' data. VOTER is the one among them that
# is in the quorum, if any.
check_without_brokers() {
  check_registered "$1" || return 0
  topics --describe | awk -F'\t' -v gone=" $1 " '
    # Counts the brokers in a field such as "Isr: 1,2", apart from those that move.
    function count_others(field,  ids, i, others) {
      sub(/^[^ ]* */, "", field)
      for (i = split(field, ids, ","); i; i--) others += !index(gone, " " ids[i] " ")
      return others
    }
    /Partition: / && !count_others($5) { alone++; example = substr($2, 8); next }
    /Partition: / && count_others($6) < count_others($5) { lagging++ }
    END {
      if (alone) print alone " partitions, such as one of topic " example ", have no other replica (add replicas, or use the command move)"
      if (lagging) print lagging " partitions have another replica that is not in sync"
    }' || echo "the brokers are not responding"
  check_quorum "$2" "$3"
}

# print_topics_elsewhere BROKER,BROKER...: prints the topics that have a replica on any other broker.
print_topics_elsewhere() {
  topics --describe | awk -F'\t' -v wanted=",$1," '
    /Partition: / { for (i = split(substr($5, 11), ids, ","); i; i--) if (!index(wanted, "," ids[i] ",")) print substr($2, 8) }' | sort -u
}

# print_saved_move BROKER,BROKER...: prints the plan's path if an earlier run has started this reassignment.
print_saved_move() { if [ -s "$MOUNT/.move-$1" ]; then echo "$MOUNT/.move-$1"; fi; }
