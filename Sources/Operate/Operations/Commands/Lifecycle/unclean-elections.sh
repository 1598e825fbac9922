# Restarts the brokers of Kafka 2.3 after an unclean election.
# A running broker ignores the deletion of unclean.leader.election.enable (KAFKA-9625), so a later failure could lose records.
keeps_unclean_elections() { [[ $RELEASE = 5.3.* && $BROKERS = *' '* ]]; }

# Prints the brokers that have run since the last election, and fails if a node does not respond.
brokers_with_unclean_elections() {
  local broker instance rows=''
  keeps_unclean_elections || return 0
  while read -r -u 3 broker instance; do
    rows+="$broker $(time_limit=$(at_most 30) call_node "$instance" print_election_times)"$'\n' || return
  done 3<<< "$(instances broker,id state=running "broker=$BROKERS")"
  awk 'NF == 3 { started[$1] = $3; if ($2 > elected) elected = $2 }
    END { for (broker in started) if (elected && started[broker] <= elected) print broker }' <<< "$rows" | sort -n | xargs
}

plan_election_restarts() {
  local brokers
  brokers=$(brokers_with_unclean_elections 2> /dev/null) || return 0
  if [ "$brokers" ]; then plan_step "Restart broker ${brokers// /, }, one at a time, because an election has left unclean elections on."; fi
}

end_unclean_elections() {
  local brokers broker advice="Run $self roll, which restarts the brokers that still have unclean elections on."
  brokers=$(brokers_with_unclean_elections) || fail "could not check whether unclean elections are on. $advice"
  for broker in $brokers; do
    wait_for_others "$broker" "$advice"
    log "Broker $broker: restarting Kafka, which turns unclean elections off"
    time_limit=3600 call_node "$(require_instance "$broker")" restart_kafka "$broker" "$(at_most 900)" >&2 || fail "the restart failed. $advice"
    wait_healthy "$advice"
  done
}
