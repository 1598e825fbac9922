# Gives the flush of each write only to nodes that can take it, and only after a yes.
FLUSH_LINE="^ *KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: '?1'?[[:space:]]*\$"
NO_FLUSH='set log.flush.interval.messages to 9223372036854775807 under broker in the profile'

flushes() { grep -E "$FLUSH_LINE" > /dev/null; }

# withhold_flush BROKER REPORT: with the flush, every segment roll leaves an index that only INDEX_REPAIR makes safe. So a node that stays
# without the repair gets a compose file without that line.
withhold_flush() {
  if [[ $2 != *"lacks: $INDEX_REPAIR"* ]] || flushes <<< "$2" || ! flushes < "broker-$1/docker-compose.yml"; then return; fi
  mkdir -p "$scratch/broker-$1"
  grep -vE "$FLUSH_LINE" "broker-$1/docker-compose.yml" > "$scratch/broker-$1/docker-compose.yml"
}

# compose_file BROKER: prints the path of the compose file that the broker should run.
compose_file() {
  if [ -e "$scratch/broker-$1" ]; then echo "$scratch/broker-$1/docker-compose.yml"; else echo "broker-$1/docker-compose.yml"; fi
}

# is_compose_file_current BROKER HASH
is_compose_file_current() {
  is_accepted "$1" docker-compose.yml "$2" || [[ -e $scratch/broker-$1 && $2 = "$(hash_text < "$(compose_file "$1")")" ]]
}

# plan_flush BROKER
plan_flush() {
  local current
  flushes < "$(compose_file "$1")" || return 0
  current=$(running_compose_file "$1")
  if flushes <<< "$current"; then return; fi
  plan_step "Kafka will flush each write, so that a power loss costs no acknowledged record. That can cost most of the throughput." \
    "To decline it, $NO_FLUSH, and render."
  plan_question "Flush each write?"
}

# `render` gives a running cluster of three or more brokers no flush by default, but a job may render into an empty directory.
check_flush_is_chosen() {
  local reports
  reports=$(cat "$scratch"/report-* 2> /dev/null) || return 0
  if [[ -z $FLUSHES_BY_DEFAULT || $BROKERS != *' '*' '* || $STAGE ]] || flushes <<< "$reports"; then return; fi
  fail "the rendered files flush each write, because the profile does not spread the brokers over several zones. The running brokers do" \
    "not, and it can cost most of the throughput. Name their zones in the profile, or set log.flush.interval.messages to 1 under broker." \
    "To decline, $NO_FLUSH. Then render again."
}
