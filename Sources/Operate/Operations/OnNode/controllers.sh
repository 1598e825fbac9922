# On a node: checks the KRaft quorum.
# A controller's node.id is its broker's ID, or that ID + 10,000.

# check_quorum EXCLUDED_BROKER: reports voters that are dead or lagging.
check_quorum() {
  list_quorum | awk -v excluded="$1" '
    $1 == excluded || (excluded != "" && $1 == excluded + 10000) { next }
    $2 == "voter" && $3 == "lagging" { print "controller " $1 " is lagging" }
    $2 == "voter" && $3 == "silent" { dead[$1] }
    $2 == "observer" && $3 != "silent" { observing[$1] }
    END {
      for (id in dead) {
        if (id in observing) print "controller " id " has a new volume, and has not replaced its old voter entry"
        else print "controller " id " is a voter, but has stopped fetching from the quorum leader"
      }
    }' || echo "the controller quorum is unavailable"
}

# check_voters BROKER...: reports the brokers whose controller is not a voter.
check_voters() {
  local voters broker
  if [ -z "$DYNAMIC_QUORUM" ]; then return; fi
  voters=$(list_quorum | awk '$2 == "voter" {print $1}') || { echo "the controller quorum is unavailable" && return; }
  for broker in "$@"; do
    grep -qxE "$broker|$((broker + 10000))" <<< "$voters" ||
      echo "the controller of broker $broker is not a voter, so the quorum tolerates fewer failures. Render, and run roll."
  done
}

# check_quorum already covers every voter.
check_own_voter() { :; }

is_quorum_leader() { describe_quorum | grep -E "^($1|$(($1 + 10000)))[^0-9].*Leader" > /dev/null; }

# Prints "ID ROLE STATE DIRECTORY" for each voter and observer. STATE is current, lagging (by more than two records), or silent (for 15
# seconds). Kafka lists a dead voter as a follower, so compare its last fetch with the leader's, which is the current time.
list_quorum() {
  describe_quorum | awk '
    !("Lag" in column) { for (i = 1; i <= NF; i++) column[$i] = i; next }
    {
      fetched = $(column["LastFetchTimestamp"])
      if ($NF == "Leader") now = fetched
      state = "current"
      if ($(column["Lag"]) > 2) state = "lagging"
      if (now - fetched > 15000) state = "silent"
      print $1, ($NF == "Observer" ? "observer" : "voter"), state, ("DirectoryId" in column ? $(column["DirectoryId"]) : "-")
    }'
}

describe_quorum() { tool timeout 60 kafka-metadata-quorum --bootstrap-server $BOOTSTRAP describe --replication; }
