#!/bin/bash
# check_quorum EXCLUDED_BROKER: reports controllers that lag by more than two metadata records. A controller's node.id is its broker's ID,
# or that ID + 10,000.
check_quorum() {
  describe_quorum | awk -v excluded="$1" '
    !lag { for (i = 1; i <= NF; i++) if ($i == "Lag") lag = i; next }
    $NF != "Observer" && $lag > 2 && $1 != excluded && $1 != excluded + 10000 { print "controller " $1 " is lagging" }' ||
    echo "the controller quorum is unavailable"
}

is_quorum_leader() { describe_quorum | grep -E "^($1|$(($1 + 10000)))[^0-9].*Leader" > /dev/null; }

describe_quorum() { tool timeout 60 kafka-metadata-quorum --bootstrap-server $BOOTSTRAP describe --replication; }
