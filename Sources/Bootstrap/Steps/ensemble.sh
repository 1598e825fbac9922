#!/bin/bash
# Each node checks its own ZooKeeper server. On a node without one, a lost quorum makes the partitions unknown.
check_ensemble() {
  if is_running zookeeper && [[ $(ask_zookeeper) != *Mode* ]]; then
    echo "ZooKeeper is not in a quorum"
  fi
}
