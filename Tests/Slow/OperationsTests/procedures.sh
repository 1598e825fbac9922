#!/bin/bash
# Functions of ProcedureTableTests. They read the commands from the section TITLE of the file PAGE, and run them on CLUSTER.
# shellcheck disable=SC1090,SC2016,SC2094,SC2153,SC2317,SC2329  # JMESPath; both streams are appended; the manual's commands call these functions, and set variables
set -eu
CHECKOUT=${BASH_SOURCE[0]%/Tests/*}

kafka-cloud-init() { "$PROGRAM" "$@" 2>> lab/said; }
# ANSWER replaces the yes to each question.
cluster.sh() { "output/$CLUSTER/cluster.sh" "$@" 2>> lab/said < <(yes "${ANSWER:-y}") | tee -a lab/said; }
./output/orders/cluster.sh() { cluster.sh "$@"; }
./output/kraft-prod/cluster.sh() { cluster.sh "$@"; }
# cluster.sh asks for this machine's public address before it opens SSH.
export OWN_ADDRESS=203.0.113.7
query() { aws "${@:2}" --output text --query "$1"; }
fail() { echo "$*" >&2 && exit 1; }
# `set -e` ignores the status of `! COMMAND`.
fails() { if "$@"; then fail "it succeeds: $*"; fi; }
said() { grep -qE -e "$1" lab/said || fail "no message matches: $1"; }
called() { grep -qE -e "$1" lab/calls || fail "no call matches: $1"; }

# EDIT is a sed command that puts the user's own values in place of the examples.
section() {
  awk -v title="$TITLE" '/^ *```/ {code = !code} !code && sub(/^#+ /, "") {on = $0 == title} on' "$CHECKOUT/$PAGE" |
    sed "s/orders/$CLUSTER/g; s/us-east-1/$AWS_REGION/g; ${EDIT-}"
}

# block LANGUAGE NUMBER
block() {
  echo "$TITLE $*" >> used
  section | awk -v fence="\`\`\`$1" -v number="$2" '/^ *```/ {on = $1 == fence && ++count == number; next} on' | grep . ||
    fail "\"$TITLE\" has no $1 block $2"
}

# follow NUMBER...: runs those shell blocks.
follow() {
  local number commands
  for number; do
    commands=$(block sh "$number")
    eval "$commands" >> lab/said
  done
}

# inline START: runs the command that the text has in backticks.
inline() {
  local commands
  commands=$(section | grep -oE "\`(\./output/$CLUSTER/)?$1[^\`]*\`" | sed -n '1s/`//gp')
  eval "$commands" >> lab/said
}

# on_node BROKER NUMBER
on_node() { cluster.sh shell "$1" "$(block sh "$2")" > /dev/null; }

# skip NUMBER...: the row leaves out these blocks on purpose.
skip() {
  local number
  for number; do block sh "$number" > /dev/null; done
}

# edit NUMBER: merges that YAML block into the profile.
edit() { block yaml "$1" | /usr/bin/python3 "$CHECKOUT/Tests/TestSupport/merge_edit.py" "profiles/$CLUSTER.yaml"; }
render() { kafka-cloud-init render "$CLUSTER" >> lab/said; }
apply() { PAGE=docs/change.md TITLE='Apply a change' follow 1; }
# see TITLE COMMAND...: follows a link to a section of recover.md.
see() { PAGE=docs/recover.md TITLE=$1 "${@:2}"; }

launch_tutorial() {
  PAGE=docs/tutorial.md TITLE='4. Write the profile' follow 1
  render
  cluster.sh launch
}

launch_stack() {
  kafka-cloud-init init orders --no-secure --clients vpc --zones us-east-1a,us-east-1b,us-east-1c --email ops@example.com
  render
  cluster.sh launch
}

launch_pasted() {
  mkdir -p profiles
  cp "$CHECKOUT/profiles/kraft-prod.yaml" profiles
  touch lab/no-claim
  render
  BASH_ENV='' cluster.sh prepare > prepared
  console output/kraft-prod < prepared
  cluster.sh prepare
}

# Prints the rows "BROKER INSTANCE VOLUME".
brokers() {
  query "Volumes[].[Tags[?Key=='kafka-broker-id'] | [0].Value, Attachments[0].InstanceId, VolumeId]" \
    ec2 describe-volumes --filters Name=tag-key,Values=kafka-broker-id | sort
}
instance_of() { brokers | awk -v broker="$1" '$1 == broker {print $2}'; }
volume_of() { brokers | awk -v broker="$1" '$1 == broker {print $3}'; }
has_shared_group() { grep -q '^identity: volume' "profiles/$CLUSTER.yaml"; }
running() { query 'Reservations[].Instances[].[InstanceId]' ec2 describe-instances --filters Name=instance-state-name,Values=running; }

# Accidents, each of the broker $1.
terminate() { aws ec2 terminate-instances --instance-ids "$(instance_of "$1")" > /dev/null; }
disconnect() {
  echo "if [[ \$2 = send-command && \$* = *$(instance_of "$1")* ]]; then echo 'An error occurred (InvalidInstanceId)' >&2 && exit 254; fi" >> lab/replies
  echo '{"InstanceStatuses": [{"InstanceStatus": {"Status": "impaired"}, "SystemStatus": {"Status": "ok"}}]}' > lab/impaired
  echo "if [[ \$2 = describe-instance-status && \$* = *$(instance_of "$1")* ]]; then cat \"\$LAB/impaired\" && exit; fi" >> lab/replies
}
lose_volume() {
  local instance volume
  instance=$(instance_of "$1") volume=$(volume_of "$1")
  # The node remembers its broker id, so it claims no other volume.
  cluster.sh shell "$1" sudo true
  echo "BROKER_ID=$1" | cat lab/node/node.env - > node.env
  mv node.env "lab/$instance"
  aws ec2 delete-tags --resources "$volume" --tags Key=kafka-broker-id
  aws ec2 detach-volume --volume-id "$volume" --instance-id "$instance" --device /dev/sdf > /dev/null
  aws ec2 delete-volume --volume-id "$volume"
}
delete_zone() {
  local zone records
  zone=$(query 'HostedZones[].Id' route53 list-hosted-zones)
  records=$(aws route53 list-resource-record-sets --hosted-zone-id "$zone" --output json \
    --query "{Changes: ResourceRecordSets[?Type=='A'].{Action: 'DELETE', ResourceRecordSet: @}}")
  aws route53 change-resource-record-sets --hosted-zone-id "$zone" --change-batch "$records"
  aws route53 delete-hosted-zone --id "$zone"
}
# EC2 no longer lists the instance as running, but it keeps its volume.
hang_in_shutdown() {
  instance_of "$1" > lab/stuck
  echo "if [[ \$* = *describe-instances*broker-id,Values=$1*pending,running* ]]; then exit; fi" >> lab/replies
}

# The files that the boot steps of a secured node write.
give_secrets() {
  mkdir -p lab/node/{keys,.certificates/broker}
  touch lab/node/{.kafka-node,.certificates/{ca.pem,broker/ca.jks}}
  printf '%s secret\n' client shop > lab/node/keys/passwords
}

images() { query 'Reservations[].Instances[].[ImageId]' ec2 describe-instances --filters Name=instance-state-name,Values=running | sort -u; }
publish_image() { query ImageId ec2 register-image --name "$1" | tee lab/latest; }

# Prints which brokers have another instance or volume than in the file `before`, and fails unless the cluster is complete and healthy.
print_changes() {
  if [ -z "$(running)" ]; then echo 'no instances' && return; fi
  [ "$(cluster.sh status | tail -n 1)" = healthy ] || fail 'the cluster is not healthy'
  brokers > after
  [ "$(running | sort)" = "$(cut -f 2 after | sort)" ] || fail "an instance has no data volume: $(running | xargs)"
  join -a 2 before after | awk '$2 != $4 {instances = instances " " $1} $3 != $5 {volumes = volumes " " $1}
    END {print (instances ? "instances" instances : "") (volumes ? ", volumes" volumes : "")}'
}

require_all_blocks() {
  local number
  touch used
  for number in $(seq "$(section | grep -c '```sh')"); do
    grep -qxF "$TITLE sh $number" used || fail "the row neither runs nor skips block $number"
  done
}
