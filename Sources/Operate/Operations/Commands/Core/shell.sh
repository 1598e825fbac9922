# Runs commands on an instance.
# has_agent INSTANCE...: whether every instance is online in Systems Manager.
has_agent() {
  local states
  if [ "${all_online-}" ]; then return; fi
  states=$(aws ssm describe-instance-information --filters "Key=InstanceIds,Values=$(tr ' ' , <<< "$*")" \
    --query 'InstanceInformationList[].[PingStatus]' 2> "$scratch/$1.denied") || return
  rm "$scratch/$1.denied"
  [ "$(grep -cx Online <<< "$states")" = $# ]
}

# run_on_instance INSTANCE COMMAND: uses Systems Manager, or else SSH. Returns the command's status, 255 if the node is
# unreachable, or 254 if AWS refuses the request. `time_limit` is in seconds.
run_on_instance() {
  if has_agent "$1"; then run_by_agent "$@"; return; fi
  run_ssh "$1" "if grep -sqvx $1 /var/lib/cloud/data/instance-id; then echo 'another instance now has this address' >&2; exit 255; fi
    ${time_limit:+timeout $time_limit} bash -c $(quote "$2")" < /dev/null
}

# Systems Manager returns the first 24,000 characters of the output (API reference, GetCommandInvocation), and accepts about 100,000 bytes
# of parameters. Longer replies and calls travel in pieces of this length.
PIECE_LENGTH=23000
MOST_REPLY_PIECES=200

# Runs on the node, with a command, a certificate and PIECE_LENGTH as its arguments. AWS stores the output for 30 days, so the node encrypts
# it. The reply is OUTPUT:STATUS:ERRORS on standard output, because the agent adds its own text to standard error. A long reply is saved
# instead, and the script prints "saved FILE LENGTH".
AGENT_SCRIPT='set -o pipefail
encrypt() { gzip | openssl smime -encrypt -aes256 -binary -outform DER <(echo "$1") | base64 -w 0; }
reply=$(
  { errors=$({ bash -c "$1" 3>&- | encrypt "$2" >&3; } 2>&1); status=$?; } 3>&1
  echo ":$status:$(printf %s "$errors" | tail -c 4000 | base64 -w 0)"
)
if ((${#reply} <= $3)); then echo "$reply"; else file=$(mktemp) && echo "$reply" > "$file" && echo "saved $file ${#reply}"; fi'

# run_by_agent INSTANCE COMMAND
run_by_agent() {
  # A compromised node controls its reply, and bash would run a command that it finds in place of a number.
  local reply output status errors saved='^saved ([^ ]+) ([1-9][0-9]*)'
  create_reply_key
  reply=$(send_command "$1" "bash -c $(quote "$AGENT_SCRIPT") cluster.sh $(quote "$2") '$(cat "$scratch/reply.pem")' $PIECE_LENGTH") || return
  if [[ $reply =~ $saved ]]; then reply=$(fetch_reply "$1" "${BASH_REMATCH[1]}" "${BASH_REMATCH[2]}") || return; fi
  IFS=: read -r output status errors <<< "$reply"
  [ "$status" ] || { log "the node's reply is incomplete" && return 255; }
  if [ "$errors" ]; then log "$(base64 --decode <<< "$errors")"; fi
  base64 --decode <<< "$output" | openssl smime -decrypt -inform DER -inkey "$scratch/reply.key" | gzip -dc || return 255
  return "$status"
}

# fetch_reply INSTANCE FILE LENGTH: prints a reply that AGENT_SCRIPT has saved, and deletes the file.
fetch_reply() {
  local start piece
  if (($3 > MOST_REPLY_PIECES * PIECE_LENGTH)); then
    send_command "$1" "rm $2" > /dev/null
    fail "the output is too large to fetch through Systems Manager. Run $self shell without a command."
  fi
  for ((start = 1; start <= $3; start += PIECE_LENGTH)); do
    piece=$(send_command "$1" "cut -c $start-$((start + PIECE_LENGTH - 1)) $2") || return
    printf %s "$piece"
  done
  send_command "$1" "rm $2" > /dev/null
}

# send_command INSTANCE SCRIPT: runs the script through Systems Manager, and prints its output.
send_command() {
  local limit=${time_limit:-3600} id reply end
  end=$((SECONDS + limit))
  id=$(aws ssm send-command --instance-ids "$1" --document-name AWS-RunShellScript --query Command.CommandId --timeout-seconds 60 \
    --parameters "{\"executionTimeout\": [\"$((limit > 30 ? limit : 30))\"], \"commands\": [\"$(escape_json <<< "$2")\"]}") || return 254
  while
    reply=$(or_empty InvocationDoesNotExist aws ssm get-command-invocation --instance-id "$1" --command-id "$id" \
      --query '[Status, StandardOutputContent]') || return 254
    [[ ${reply:-Pending} =~ ^(Pending|InProgress|Delayed|Cancelling) ]]
  do
    ((SECONDS < end)) || { log "no answer within $limit seconds" && return 255; }
    sleep 2
  done
  [[ $reply = Success* ]] || { log "the command did not finish: ${reply%%$'\t'*}" && return 255; }
  echo "${reply:8}"
}

create_reply_key() {
  [ -e "$scratch/reply.pem" ] ||
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=cluster.sh -keyout "$scratch/reply.key" -out "$scratch/reply.pem" 2> /dev/null ||
    fail "openssl could not create a temporary key pair."
}

# send_file INSTANCE FILE: stores FILE as /etc/kafka-node/NAME.new. Systems Manager stores commands, so encrypt the file with a one-time
# public key from the node.
send_file() {
  call_node "$1" create_file_key > "$scratch/node.pem" ||
    fail "could not create a temporary key pair on $1. Check that it is reachable and has openssl."
  call_node "$1" receive_file "${2##*/}" "$(gzip < "$2" | openssl smime -encrypt -aes256 -binary -outform DER "$scratch/node.pem" | encode)"
}

encode() { base64 | tr -d '\n'; }

# quote TEXT: prints TEXT as one shell word. It splits {{, with which Systems Manager's references to parameters begin.
quote() { printf "'%s'" "$(LC_ALL=C sed -e "s/'/'\\\\''/g" -e "s/{{/{''{''/g" <<< "$1")"; }

# Prints standard input as the content of a JSON string.
escape_json() {
  LC_ALL=C sed 's/[\\"]/\\&/g' | LC_ALL=C awk '{
    for (code = 1; code < 32 && /[[:cntrl:]]/; code++) gsub(sprintf("%c", code), sprintf("\\u%04x", code))
    printf "%s\\n", $0
  }'
}

# run_ssh INSTANCE [ARGUMENT...]: tries EC2 Instance Connect and the user's own SSH keys. Stores the host key under the instance ID, because
# IP addresses are reused. If AWS refused the request to Systems Manager, that may be a policy, so SSH needs the user's consent.
run_ssh() {
  local address key=$scratch/$1.ssh
  if [ -s "$scratch/$1.denied" ] && [ -z "${USE_SSH-}" ]; then
    log "$(grep . "$scratch/$1.denied" | tail -n 1) (To use SSH instead of Systems Manager, set USE_SSH=yes.)"
    return 254
  fi
  # The caller may have redirected standard error, so use the copy.
  log_once "Note: $1 is not reachable through Systems Manager. Trying SSH, with a temporary key from EC2 Instance Connect." 2>&8
  if [[ $RULES = *'here '* ]]; then log_once "If SSH times out because this machine's address has changed, run $self launch --no-wait." 2>&8; fi
  address=$(aws ec2 describe-instances --instance-ids "$1" \
    --query "Reservations[].Instances[].[$SSH_ADDRESS || PrivateIpAddress]") || return
  if [ ! -e "$key" ]; then ssh-keygen -q -t ed25519 -N '' -f "$key"; fi
  aws ec2-instance-connect send-ssh-public-key --instance-id "$1" --instance-os-user "$SSH_USER" \
    --ssh-public-key "file://$key.pub" &> /dev/null || true
  ssh -i "$key" -o "HostKeyAlias=$1" -o StrictHostKeyChecking=accept-new -o LogLevel=ERROR -o ConnectTimeout=10 \
    -o ServerAliveInterval=15 "$SSH_USER@$address" "${@:2}"
}
