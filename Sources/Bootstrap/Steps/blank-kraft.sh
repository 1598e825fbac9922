#!/bin/bash
# True if this node's controller is in a quorum with which no broker has registered. The first leader begins the log with the
# feature levels. A controller that joins an older quorum gets a snapshot instead of this file, or registrations in its first fetch.
is_new_cluster() {
  local records log=/var/lib/kafka/data/__cluster_metadata-0/00000000000000000000.log
  records=$(IN_CONTAINER='docker exec controller' \
    tool timeout 50 kafka-dump-log --cluster-metadata-decoder --max-bytes 1000000 --files $log 2>&1) || return
  [[ $records = *FEATURE_LEVEL_RECORD* && $records != *REGISTER_BROKER_RECORD* ]]
}
