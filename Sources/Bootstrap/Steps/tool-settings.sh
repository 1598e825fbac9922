#!/bin/bash
# For `kafka-node tool NAME`, renames the option for the client settings in BOOTSTRAP if the tool has its own name for it. A sourced
# file sees the arguments of kafka-node.
case ${1-}:${2-} in
  tool:kafka-cluster) BOOTSTRAP=${BOOTSTRAP/--command-/--} ;;
  tool:kafka-console-consumer) BOOTSTRAP=${BOOTSTRAP/--command-/--consumer.} ;;
  tool:kafka-console-producer) BOOTSTRAP=${BOOTSTRAP/--command-/--producer.} ;;
  tool:kafka-leader-election) BOOTSTRAP=${BOOTSTRAP/--command-/--admin.} ;;
esac
