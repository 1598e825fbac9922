#!/bin/bash
# Runs daily from kafka-node-renewal.timer, and saves the first error for `status` and the alarm. It loads the CA every day, so that
# an unavailable CA is noticed before a renewal is due.
step_renewal() {
  local step output error=''
  for step in authority user-certificates renew-if-due; do
    has_command "step_$step" || continue
    output=$("$0" $step 2>&1) || error=${error:-${output##*$'\n'}}
    echo "$output"
  done
  printf %s "${error#kafka-node: }" > "$KEYS/renewal-error"
  [ -z "$error" ]
}

# Renews the certificates if they are due. Most containers read certificates only at startup, so this also restarts them before the
# old certificates expire. The day of the restart depends on the broker id, so that the nodes restart on different days.
step_renew-if-due() {
  local days newest problems
  if is_due; then
    step_renew
  fi
  days=$(days_left)
  newest=$((($(awk 'END {print $2}' "$KEYS/ends") - $(date +%s)) / 86400))
  # Restart 35 to 64 days before expiry, ahead of the alarm at 30 days. Skip the restart if the new certificates would not last
  # longer, which happens when the CA itself is about to expire.
  if ((${days:-365} > 35 + BROKER_ID % 30 || newest <= days)); then
    return
  fi
  problems=$(check_kafka true '')
  [ -z "$problems" ] || fail "the restart is postponed by a day:" $problems.
  systemctl --no-block restart kafka-node
}

# Creates new certificates, which the broker loads without a restart (KIP-226).
step_renew() {
  local listener settings=''
  step_certificates
  for listener in $(docker exec broker env | grep ^KAFKA_LISTENER_SECURITY_PROTOCOL_MAP= | grep -oP '[^=,]+(?=:\w*SSL)'); do
    settings+=",listener.name.${listener,,}.ssl.keystore.location=/etc/kafka/secrets/node.p12"
  done
  if ! tool kafka-configs --bootstrap-server $BOOTSTRAP --alter --entity-type brokers --entity-name "$BROKER_ID" \
    --add-config "${settings#,}"; then
    # The renewal stays due, but a reboot can use these certificates without the CA.
    touch -d @0 "$KEYS/made-for"
    fail "the broker rejected its new certificate. The node retries tomorrow."
  fi
  rm -f "$KEYS/renewal-error"
}

# True if the CA has changed or the certificates are a month old. False if the CA is unavailable.
is_due() (
  use_ca && { ! cmp -s ca.pem "$KEYS/ca.pem" || [ -z "$(find "$KEYS/made-for" -mtime -30)" ]; }
) 2> /dev/null

# Prints the number of days until the earliest expiry among the certificates that running containers have loaded.
days_left() {
  local service start end
  end=$(for service in $CERTIFICATES; do
    start=$(docker inspect -f '{{if .State.Running}}{{.State.StartedAt}}{{end}}' "${service%:*}" 2> /dev/null)
    [ "$start" ] || continue
    awk -v start="$(date -d "$start" +%s)" '$1 <= start {end = $2} END {print end + 0}' "$KEYS/ends"
  done | sort -n | head -n 1)
  if [ "$end" ]; then
    echo $(((end - $(date +%s)) / 86400))
  fi
}

# Prints the problems with certificates that make the node unhealthy.
check_certificates() {
  local days
  [ -e "$KEYS/ca.pem" ] || return 0
  days=$(days_left)
  if ((${days:-1} < 1)); then
    echo "the containers' certificates have expired. Run: sudo systemctl restart kafka-node"
  fi
  if [ -s "$KEYS/renewal-error" ]; then
    echo "certificate renewal failed: $(cat "$KEYS/renewal-error") To retry, run: sudo kafka-node renewal"
  # Allow 32 days rather than 30, because two runs of the daily timer can be 36 hours apart.
  elif [ -z "$(find "$KEYS/made-for" -mtime -32 2> /dev/null)" ]; then
    echo "certificate renewal is overdue. To see why, run: sudo kafka-node authority"
  fi
}

# Prints the other lines about certificates in the output of `kafka-node status`.
describe_certificates() {
  [ -e "$KEYS/ca.pem" ] || return 0
  days_left | sed -n "s/^[1-9].*/the containers' certificates are valid for & days/p"
  if ! openssl x509 -noout -checkend 31536000 -in "$KEYS/ca.pem" > /dev/null; then
    echo "the CA expires within a year, after which TLS fails. Run: ./cluster.sh renew --authority"
  fi
  describe_stale_acls # with acls
}
