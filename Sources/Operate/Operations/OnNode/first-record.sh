# On a node: writes and reads a test record.
# Creates the topic `first` if needed, produces a test record, then consumes and prints one record.
try_record() {
  local count topics error servers=--bootstrap-server
  topics=$(topics --list) || return
  if ! grep -qx first <<< "$topics"; then
    count=$(wc -w <<< "$BROKERS")
    error=$(topics --create --topic first --partitions 3 \
      --replication-factor $((count < 3 ? count : 3))) || { echo "$error" >&2 && return 1; }
  fi
  # The producer accepts --bootstrap-server since Kafka 2.5 (KIP-499).
  if [[ $RELEASE = 5.[34].* ]]; then servers=--broker-list; fi
  # Capture the producer's errors, because it exits with status 0 even if it cannot write.
  error=$(echo hello | tool timeout 60 kafka-console-producer $servers ${BOOTSTRAP/--command-config/--producer.config} --topic first 2>&1 > /dev/null) ||
    error="ERROR $error"
  if [[ $error = *'ERROR '* ]]; then echo "$error" >&2 && return 1; fi
  tool timeout 60 kafka-console-consumer --bootstrap-server ${BOOTSTRAP/--command-config/--consumer.config} --topic first --from-beginning \
    --max-messages 1 --timeout-ms 50000 | grep .
}
