# Calls a function on a node.
# END node functions

# Read the node functions once, because `render` can replace this file while a command runs.
node_functions=$(
  echo "set -o pipefail; BROKERS='$BROKERS' VOTERS='$VOTERS' RELEASE=$RELEASE; . /etc/kafka-node/node.env"
  echo "DYNAMIC_QUORUM=$DYNAMIC_QUORUM MIGRATING=$MIGRATING RESTARTS_ONLY_BROKER=$RESTARTS_ONLY_BROKER"
  echo 'fail() { echo "$*" >&2; exit 1; }'
  sed -n '/^# BEGIN node/,/^# END node/p' "${0##*/}"
)

# call_node INSTANCE FUNCTION ARGUMENT...: runs FUNCTION on the instance, for up to `time_limit` seconds.
call_node() {
  local functions call start file=/run/kafka-node.call.$$.$RANDOM time_limit=${time_limit:-$(at_most 120)}
  # Only the functions are compressed and encoded, so that the history of Systems Manager shows which one was called.
  functions=$(gzip -n <<< "$node_functions" | encode)
  call=$(printf '%q ' "${@:2}")
  if ((${#call} > PIECE_LENGTH)); then
    # Give the pieces' names equal lengths, so that the shell lists them in order.
    for ((start = 0; start < ${#call}; start += PIECE_LENGTH)); do
      run_on_instance "$1" "printf %s $(quote "${call:start:PIECE_LENGTH}") | sudo bash -c 'umask 077; cat > $file.$(printf %09d $start)'" || return
    done
    call="call=\$(cat $file.*) && rm $file.* && eval \"\$call\""
  fi
  run_on_instance "$1" "sudo bash -c \"\$(echo $functions | base64 --decode | gzip -d)
    \"$(quote "$call")"
}

# Prints the instance of the first broker that is up. Falls back to any running instance, so that the caller gets an error to report.
serving_instance() {
  local broker instance
  for broker in $BROKERS; do
    if [ "$broker" = "$BROKERS" ]; then break; fi
    instance=$(instances id state=running "broker=$broker" | first)
    if [ "$instance" ] && call_node "$instance" is_registered "$broker" &> /dev/null; then echo "$instance" && return; fi
  done
  instances id state=running | first | grep . || fail "no instance is running. Check $self status."
}

# call_topics FUNCTION ARGUMENT...: runs FUNCTION on a node with this standard input. Prefers the first broker, which creates topics at boot.
call_topics() {
  local instance
  instance=$(serving_instance) || exit
  call_node "$instance" with_input "$(gzip | encode)" "$@" || fail "the topic operation failed. Check $self status."
}
