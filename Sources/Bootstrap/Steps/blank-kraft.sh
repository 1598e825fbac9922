#!/bin/bash
# True if this node's controller is in a quorum with which no broker has registered. The first leader begins the log with the
# feature levels. A controller that joins an older quorum gets a snapshot instead of this file, or registrations in its first fetch.
# All voters that are not lost must have registered too. One with data could still return, win an election, and elect this broker.
is_new_cluster() {
  local found file=/var/lib/kafka/data/__cluster_metadata-0/00000000000000000000.log
  found=$(IN_CONTAINER='docker exec controller' tool timeout 50 kafka-dump-log --cluster-metadata-decoder --files $file |
    grep -oE 'FEATURE_|BROKER_|controllerId":[0-9]*' | sort -u) || return
  # One word is for the feature levels, and one for each voter.
  [[ $found != *BROKER_* ]] && (($(wc -w <<< "$found ${LOST-}") > ${QUORUM-0}))
}
