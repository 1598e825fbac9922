#!/bin/bash
# True if this node's server is in a quorum that no broker has used. ZooKeeper itself has at most 5 znodes, and Kafka adds about 20.
is_new_cluster() {
  ask_zookeeper | grep -x 'Node count: [1-5]'
}
