#!/bin/bash
## shell BROKER [COMMAND]
##   Open a shell on the broker's instance, or run a command there.
run_shell() {
  local instance
  load_resources
  instance=$(require_instance "$1")
  if (($# > 1)); then
    run_on_instance "$instance" "${*:2}"
  elif has_agent "$instance"; then
    aws ssm start-session --target "$instance"
  else
    run_ssh "$instance"
  fi
}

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
  local status=0
  if has_agent "$1"; then run_by_agent "$@"; return; fi
  run_ssh "$1" "if grep -sqvx $1 /var/lib/cloud/data/instance-id; then echo 'another instance now has this address' >&2; exit 255; fi
    ${time_limit:+timeout $time_limit} $(quoted_command "$2")" < /dev/null || status=$?
  if [ $status != 255 ] || [ ! -s "$scratch/$1.denied" ]; then return $status; fi
  grep . "$scratch/$1.denied" >&2
  return 254
}

# Runs a command through Systems Manager. AWS stores the output (up to 24,000 characters) for 30 days, so the node encrypts it. The reply is
# OUTPUT:STATUS:ERRORS on standard output, because the agent adds its own text to standard error.
run_by_agent() {
  local limit=${time_limit:-3600} id script reply output status errors end
  end=$((SECONDS + limit))
  create_reply_key
  script="set -o pipefail
    encrypt() { gzip | openssl smime -encrypt -aes256 -binary -outform DER <(echo '$(cat "$scratch/reply.pem")') | base64 -w 0; }
    { errors=\$({ $(quoted_command "$2") 3>&- | encrypt >&3; } 2>&1); status=\$?; } 3>&1
    echo \":\$status:\$(printf %s \"\$errors\" | tail -c 4000 | base64 -w 0)\""
  id=$(aws ssm send-command --instance-ids "$1" --document-name AWS-RunShellScript --query Command.CommandId --timeout-seconds 60 \
    --parameters "{\"executionTimeout\": [\"$((limit > 30 ? limit : 30))\"],
      \"commands\": [\"$(quoted_command "$script" | sed 's/"/\\"/g')\"]}") || return 254
  while
    reply=$(or_empty InvocationDoesNotExist aws ssm get-command-invocation --instance-id "$1" --command-id "$id" \
      --query '[Status, StandardOutputContent]') || return 254
    [[ ${reply:-Pending} =~ ^(Pending|InProgress|Delayed|Cancelling) ]]
  do
    ((SECONDS < end)) || { log "no answer within $limit seconds" && return 255; }
    sleep 2
  done
  IFS=: read -r output status errors <<< "${reply#*$'\t'}"
  if ((${#reply} >= 24000)); then fail "the output exceeds the limit of Systems Manager. Run $self shell without a command."; fi
  [ "$status" ] || { log "the command did not finish: ${reply%%$'\t'*}" && return 255; }
  if [ "$errors" ]; then log "$(base64 --decode <<< "$errors")"; fi
  base64 --decode <<< "$output" | openssl smime -decrypt -inform DER -inkey "$scratch/reply.key" | gzip -dc || return 255
  return "$status"
}

create_reply_key() {
  [ -e "$scratch/reply.pem" ] ||
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=cluster.sh -keyout "$scratch/reply.key" -out "$scratch/reply.pem" 2> /dev/null ||
    fail "openssl could not create a temporary key pair."
}

# send_file INSTANCE FILE PATH: Systems Manager stores commands, so encrypt the file with a one-time public key from the node.
send_file() {
  local key=/run/kafka-node.seal
  run_on_instance "$1" "sudo bash -c 'umask 077; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=node -keyout $key 2> /dev/null'" \
    > "$scratch/node.pem" || fail "could not create a temporary key pair on $1. Check that it is reachable and has openssl."
  run_on_instance "$1" "echo $(openssl smime -encrypt -aes256 -binary -outform DER "$scratch/node.pem" < "$2" | encode) |
    base64 --decode | sudo bash -c 'umask 077; openssl smime -decrypt -inform DER -inkey $key -out $3 && rm $key'"
}

encode() { base64 | tr -d '\n'; }
# quoted_command SCRIPT: prints a one-line command that runs the script.
quoted_command() { echo "bash -c \"\$(echo $(encode <<< "$1") | base64 --decode)\""; }

# run_ssh INSTANCE [ARGUMENT...]: tries EC2 Instance Connect and the user's own SSH keys. Stores the host key under the instance ID, because
# IP addresses are reused.
run_ssh() {
  local address key=$scratch/$1.ssh
  address=$(aws ec2 describe-instances --instance-ids "$1" \
    --query "Reservations[].Instances[].[$SSH_ADDRESS || PrivateIpAddress]") || return
  if [ ! -e "$key" ]; then ssh-keygen -q -t ed25519 -N '' -f "$key"; fi
  aws ec2-instance-connect send-ssh-public-key --instance-id "$1" --instance-os-user "$SSH_USER" \
    --ssh-public-key "file://$key.pub" &> /dev/null || true
  ssh -i "$key" -o "HostKeyAlias=$1" -o StrictHostKeyChecking=accept-new -o LogLevel=ERROR -o ConnectTimeout=10 \
    -o ServerAliveInterval=15 "$SSH_USER@$address" "${@:2}"
}
