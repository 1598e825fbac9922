#!/bin/bash
# Everything that you do with the Kafka cluster kraft-prod once it is rendered: ./cluster.sh --help
# Written by `kafka-cloud-init render`: change the profile instead, and render again.
# shellcheck disable=SC2013,SC2016,SC2029,SC2086  # lists of words; queries of AWS; ssh takes what is known here

# Of each broker: host name, zone, subnet, address and instance type; a hyphen leaves it to AWS.
NODES='1 kafka-1.example.internal ap-northeast-2a - - m5.large
2 kafka-2.example.internal ap-northeast-2b - - m5.large
3 kafka-3.example.internal ap-northeast-2c - - m5.large'
CLUSTER='kraft-prod'
CLUSTER_ID=''
REGION='ap-northeast-2'
VPC=''
DOMAIN='example.internal'
IDENTITY='fixed'
CLAIMS=''
RELEASE='8.3.0'
COST='286'
BOOTSTRAP_SERVERS='kafka-1.example.internal:9092,kafka-2.example.internal:9092,kafka-3.example.internal:9092'
CLIENT_USERS=''
CLIENT_PROTOCOL='PLAINTEXT'
SSH_USER='ec2-user'
SSH_ADDRESS='PublicIpAddress'
UI='kafka-ui 1 8080 http://localhost:8080 admin KAFKA_UI_PASSWORD'
MOUNT='/data'
PARTS='templates security_group volumes instances backup'
SECURITY_GROUPS=''
RULES='nodes 29092 9092 9093 8081 8082
vpc 29092 9092 8081 8082
here 22'
DEVICE='/dev/sdf'
VOLUME='--volume-type gp3 --iops 3000 --throughput 125 --size 100'
ENCRYPTED='--encrypted'
TAGS='{"Key": "kafka-cluster", "Value": "kraft-prod"}'
PASTED=''
set -euo pipefail
# The script as whoever reads its messages calls it.
self=$0
if [[ $self != */* ]]; then self=./$self; fi
cd "$(dirname "$0")"
# The AWS CLI itself asks again where AWS says that it is asked too often.
export AWS_DEFAULT_OUTPUT=text AWS_PAGER='' AWS_RETRY_MODE=standard AWS_MAX_ATTEMPTS=${AWS_MAX_ATTEMPTS:-8}
# Seconds that the brokers have to come up or to be in sync, and in which nothing may be wrong then.
PATIENCE=${PATIENCE:-2400}
CALM=${CALM:-30}
BROKERS=$(awk '{print $1}' <<< "$NODES" | xargs)

say() { echo "$*" >&2; }

fail() {
  say "cluster.sh: $*"
  exit 1
}

# Prints each call with --verbose. (`command aws` would end bash 3.2, which a Mac has, at each error that is caught.)
aws() {
  if [ "$verbose" ]; then say "+ aws $*"; fi
  env aws "$@"
}

# ask PATTERN COMMAND...: prints what a command answers. An error with this pattern is the answer that there is nothing; any other ends
# the script.
ask() {
  local error
  error=$(mktemp "$scratch/error.XXXXXX")
  "${@:2}" 2> "$error" || grep -qE "$1" "$error" || fail "$(grep . "$error")"
}

# pass PATTERN COMMAND...: runs a command. With this pattern in its error, what it makes is there, or what it deletes is gone.
pass() { ask "$@" > /dev/null; }

# confirm QUESTION: goes on after a yes, or with --yes.
confirm() {
  local answer=''
  if [ "$yes" ]; then return; fi
  printf '%s [y/N] ' "$1" >&2
  read -r answer || say
  [[ $answer = [yY]* ]] || fail "nothing is changed. Without a terminal say --yes"
}

# node BROKER FIELD: prints a field of NODES; nothing for a hyphen.
node() { awk -v id="$1" -v field="$2" '$1 == id && $field != "-" {print $field}' <<< "$NODES"; }

# Only one run at a time changes the cluster: AWS lets only the first write this parameter. It says where that run is, with the name of
# its folder, which no other run has, in a second container either.
lock=/kafka-cloud-init/$CLUSTER/lock
me=''
machine=$(echo "$(hostname) $(readlink /proc/self/ns/pid || true)" | xargs)
scratch=$(mktemp -d "${TMPDIR:-/tmp}/kafka-cluster.XXXXXX")
trap end EXIT
# Ctrl-C ends the run. Without this the script would take a node for one that doesn't answer, since ssh returns 255 then too
# (`client_loop` of github.com/openssh/openssh-portable).
trap 'exit 130' HUP INT TERM

# Begins a change: from here on the survey holds.
take_lock() {
  local holder
  say "$CLUSTER: account $ACCOUNT, $REGION"
  me="$machine, process $$ in $scratch"
  pass ParameterAlreadyExists aws ssm put-parameter --name "$lock" --type String --value "$me"
  holder=$(ask ParameterNotFound aws ssm get-parameter --name "$lock" --query Parameter.Value)
  [ "$holder" ] || fail "another run has ended just now: run this again"
  if [ "$holder" != "$me" ] && is_left "$holder"; then
    say "an earlier run on this machine ended without giving the lock back"
    aws ssm put-parameter --name "$lock" --type String --value "$me" --overwrite > /dev/null
  elif [ "$holder" != "$me" ]; then
    fail "another run changes the cluster, on $holder. If that is gone: aws ssm delete-parameter --region $REGION --name $lock"
  fi
  survey
}

# is_left HOLDER: whether the run is gone that has the lock. It was on this machine if its folder is, and only one other run can take
# that away. Whoever may write the parameter could name any folder there.
is_left() {
  local folder=${1##* in } process=${1##*, process }
  [[ ${1%, process *} = "$machine" && $folder = */kafka-cluster.?????? && -O $folder ]] &&
    ! kill -0 "${process%% *}" 2> /dev/null && mv "$folder" "$scratch/left"
}

# Gives the lock back, also after Ctrl-C. If AWS doesn't take it, the empty folder stays, by which the next run knows.
end() {
  trap '' HUP INT TERM
  if give_back; then
    rm -rf "$scratch"
  else
    rm -rf "${scratch:?}"/*
    say "the lock stays until the next run on this machine"
  fi
}

give_back() {
  local holder
  if [ -z "$me" ]; then return 0; fi
  holder=$(env aws ssm get-parameter --name "$lock" --query Parameter.Value 2> "$scratch/lock") ||
    grep -q ParameterNotFound "$scratch/lock" || return 1
  [ "$holder" != "$me" ] || env aws ssm delete-parameter --name "$lock"
}

# Finds out which account and region the commands are for. The first launch notes them in the file `launched-in`, and from then on no
# other is taken for the cluster's.
find_place() {
  local account='' region='' given=$REGION way='Sign in to the first'
  if [ -e launched-in ]; then read -r account region _ < launched-in || true; fi
  REGION=${REGION:-${AWS_REGION:-${AWS_DEFAULT_REGION:-${region:-$(env aws configure get region || true)}}}}
  [ "$REGION" ] || fail "which region? Run this with AWS_REGION=..., or write zones into the profile"
  export AWS_REGION=$REGION AWS_DEFAULT_REGION=$REGION
  ACCOUNT=$(aws sts get-caller-identity --query Account)
  if [ "${account:-$ACCOUNT} ${region:-$REGION}" = "$ACCOUNT $REGION" ]; then return; fi
  if [ "$account" = "$ACCOUNT" ]; then way="Run this with AWS_REGION=$region"; fi
  if [ "$account $given" = "$ACCOUNT $REGION" ]; then way="Write zones of $region into the profile, and render"; fi
  fail "$CLUSTER is in account $account, $region, and this would be account $ACCOUNT, $REGION. $way. For another cluster, render in another folder"
}

# What AWS has of the cluster at the start of a command, which decides from that. An error of AWS is never an answer: it ends the script.
survey() {
  local listed others
  DATA_VOLUMES=$(volumes)
  ASIDE=$(aside)
  if [[ $name != restore && $name != delete ]]; then need_restored; fi
  listed=$(list_instances)
  others=$(select_cluster 0 <<< "$listed")
  [ -z "$others" ] || fail "another cluster $CLUSTER runs in this region: give this one another name"
  INSTANCES=$(name_instances "$DATA_VOLUMES" "$listed")
  if [ -z "$DATA_VOLUMES$INSTANCES" ] || [ -e launched-in ]; then return; fi
  if [ -z "$CLUSTER_ID" ]; then
    say "AWS has a cluster $CLUSTER, and from this folder none was launched. If that is somebody else's, stop, and give this one another name"
    # Scripts that were written before there was this question go on, but not to what can't be undone.
    if [ "$yes" ] || { [ ! -t 0 ] && [[ $name = delete || $name = restore ]]; }; then
      fail "--yes doesn't answer that. If it is this one: echo $ACCOUNT $REGION > ${self%/*}/launched-in"
    elif [ -t 0 ]; then
      confirm "Is it this one?"
    fi
  fi
  # The cluster was launched from another folder, and may have been up.
  note "up $BROKERS"
}

# note LINE: keeps in `launched-in` where the cluster is, and below that what it has had.
note() {
  local line
  for line in "$ACCOUNT $REGION" "$1"; do grep -qsx "$line" launched-in || echo "$line" >> launched-in; done
}

# Prints the brokers that have left the profile, with their instances.
list_leaving() {
  awk -v known=" $BROKERS " 'NF && $1 != "None" && !index(known, " " $1 " ") {print "  broker " $1 ": " $2}' <<< "$INSTANCES"
}

# need_zones [BROKER]: stops where a data volume isn't in its broker's zone, since it can't leave the one where it was made.
need_zones() {
  local broker volume place zone
  while read -r broker volume _ _ place _; do
    zone=$(node "$broker" 3)
    # Without `claim` an instance goes where the volume is, but for its subnet.
    if [ -z "$CLAIMS$(node "$broker" 4)" ] || [ "${zone:-$place}" = "$place" ] || [ "${1:-$broker}" != "$broker" ]; then continue; fi
    fail "the data volume $volume of broker $broker is in $place, and the broker in $zone. Make one there from a snapshot, and take the tag" \
      "kafka-broker-id from this one: docs/backup.md"
  done <<< "$DATA_VOLUMES"
}

# select_cluster 1: selects what is this cluster's from a list with cluster ids in the eighth column; 0 selects what is another's of
# the same name, which has another id, or none.
select_cluster() { awk -v id="$CLUSTER_ID" -v own="$1" '(($8 == "None" ? "" : $8) "" == id "") == own'; }

# need_own TAGS WHAT: stops if something with these tags is another's. What is older than the profile's cluster_id carries none.
need_own() {
  if [ "$CLUSTER_ID" ] && [[ $1 = *"$CLUSTER_ID"* ]]; then return; fi
  if [[ $1 != *kafka-cluster-id* && (-z $CLUSTER_ID || -n $DATA_VOLUMES$INSTANCES) ]]; then return; fi
  fail "$2 isn't this cluster's, but another's of the same name: give this one another name, or delete that one from its own folder"
}

# Prints broker, volume, instance, state, zone, size, time, cluster id and tag for backups of each data volume. A root volume goes with its
# instance, and one in the state `error` has lost its data (Amazon EBS user guide, the states of a volume).
volumes() {
  aws ec2 describe-volumes --filters "Name=tag:kafka-cluster,Values=$CLUSTER" Name=tag-key,Values=kafka-broker-id \
    --query "Volumes[?State != 'deleting' && State != 'error' && !(Attachments[0].DeleteOnTermination)].[
      Tags[?Key=='kafka-broker-id']|[0].Value, VolumeId, Attachments[0].InstanceId, State, AvailabilityZone, Size, CreateTime,
      Tags[?Key=='kafka-cluster-id']|[0].Value, Tags[?Key=='kafka-backup']|[0].Value]" | select_cluster 1
}

# volume BROKER: prints its data volume and the instance that has it, as the volumes were listed last; nothing where there is none.
volume() {
  local found
  found=$(awk -v id="$1" '$1 == id {print $2, $3}' <<< "$DATA_VOLUMES")
  [ "$(wc -l <<< "$found")" -eq 1 ] ||
    fail "broker $1 has several data volumes. Remove the tag kafka-broker-id from those that aren't its own:" \
      "$(awk '{print $1}' <<< "$found" | xargs)"
  echo "$found"
}

# Prints broker, instance, state, private address, type, Auto Scaling group, zone, cluster id and time of each instance of the name.
list_instances() {
  aws ec2 describe-instances --filters "Name=tag:kafka-cluster,Values=$CLUSTER" \
    Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query "Reservations[].Instances[].[Tags[?Key=='kafka-broker-id']|[0].Value, InstanceId, State.Name, PrivateIpAddress,
      InstanceType, Tags[?Key=='aws:autoscaling:groupName']|[0].Value, Placement.AvailabilityZone,
      Tags[?Key=='kafka-cluster-id']|[0].Value, LaunchTime]"
}

# Prints the same of this cluster's instances, without the id.
instances() {
  local volumes listed
  volumes=$(volumes) || exit
  listed=$(list_instances) || exit
  name_instances "$volumes" "$listed"
}

# name_instances VOLUMES INSTANCES: if no tag says which broker an instance is, its data volume does. Only a node that claims its identity
# has neither at first; any other instance, such as a client's, is no node.
name_instances() {
  { awk '{print "volume", $1, $3}' <<< "$1" && select_cluster 1 <<< "$2"; } | awk -v identity="$IDENTITY" '
    $1 == "volume" { broker[$3] = $2; next }
    $1 == "None" && $2 in broker { $1 = broker[$2] }
    NF && ($1 != "None" || identity == "volume") { print $1, $2, $3, $4, $5, $6, $7, $9 }' | sort -n
}

# instance BROKER: prints its instance, as the instances were listed last; nothing where there is none.
instance() {
  local found
  found=$(awk -v id="$1" '$1 == id {print $2}' <<< "$INSTANCES")
  [ "$(wc -l <<< "$found")" -eq 1 ] ||
    fail "broker $1 has several instances, of which one at most has its data: end the others in the EC2 console:" $found
  echo "$found"
}

# may_end INSTANCES: stops if AWS wouldn't end all of these. It answers a dry run of a role that may with the error DryRunOperation. Of
# several it ends those in other zones than a protected one (Amazon EC2 API reference, "TerminateInstances"), which the attribute
# disableApiTermination tells (Amazon EC2 user guide, "Change instance termination protection").
may_end() {
  local instance protected
  for instance in $1; do
    protected=$(aws ec2 describe-instance-attribute --instance-id "$instance" --attribute disableApiTermination \
      --query DisableApiTermination.Value)
    [ "$protected" != True ] || fail "$instance has termination protection. If it may end:" \
      "aws ec2 modify-instance-attribute --region $REGION --instance-id $instance --no-disable-api-termination"
  done
  if [ "$1" ]; then pass DryRunOperation aws ec2 terminate-instances --dry-run --instance-ids $1; fi
}

# need_instance BROKER: prints its instance, which has to be there.
need_instance() {
  local found
  INSTANCES=$(instances) || exit
  found=$(instance "$1") || exit
  [ "$found" ] || fail "broker $1 has no instance: $self launch"
  echo "$found"
}

# Prints the same of the volumes that `restore` gives the brokers, which are new, or has put aside, which are old. That stands behind the
# cluster id, and then the time that their records are of.
aside() {
  aws ec2 describe-volumes --filters "Name=tag:kafka-cluster,Values=$CLUSTER" Name=tag-key,Values=kafka-restore \
    --query "Volumes[?State != 'deleting'].[Tags[?Key=='kafka-restore']|[0].Value, VolumeId, Attachments[0].InstanceId, State,
      AvailabilityZone, Size, CreateTime, Tags[?Key=='kafka-cluster-id']|[0].Value]" | select_cluster 1 |
    awk '{split($1, mark, "/"); print mark[2], $2, $3, $4, $5, $6, $7, $8, mark[1], mark[3]}'
}

# Stops if a restore was cut off while brokers have no volume: anything else would give them blank ones.
need_restored() {
  local time
  time=$(awk 'NR == FNR {has[$1]; next} $9 == "new" && !($1 in has) {print $10; exit}' <(echo "$DATA_VOLUMES") <(echo "$ASIDE"))
  [ -z "$time" ] || fail "a restore was cut off, and its volumes wait for it. Run it again: $self restore $time"
}

# Once the brokers are up, what a restore has given them is like any other volume. What it didn't come to give them stays aside.
settle_volumes() {
  local broker volume mark time
  while read -r broker volume _ _ _ _ _ _ mark time; do
    if [ "$mark" ] && [[ $DATA_VOLUMES = *"$volume"* ]]; then
      aws ec2 delete-tags --resources "$volume" --tags Key=kafka-restore
    elif [ "$mark" = new ]; then
      aws ec2 create-tags --resources "$volume" --tags "Key=kafka-restore,Value=old/$broker/$time"
    fi
  done <<< "$ASIDE"
  ASIDE=''
}

## launch [--no-wait]
##   Makes the cluster, or brings what was rendered last to AWS, and waits until every broker is up. It never makes a second instance of
##   a broker, and ends none without asking.
run_launch() {
  local instance
  take_lock
  if [ -z "$DATA_VOLUMES$INSTANCES" ]; then find_untagged; fi
  need_volumes
  before_launch
  if [ "$CLAIMS" ]; then return_volumes; fi
  apply
  if [ "${AUTHORITY_PARAMETER-}" ]; then keep_authority; fi
  INSTANCES=$(instances)
  # If a volume was made larger, its file system follows.
  for instance in $(awk '$3 == "running" {print $2}' <<< "$INSTANCES"); do
    within=$(at_most 120) on_instance "$instance" 'sudo kafka-node mount' &> /dev/null || true
  done
  if [ "$DOMAIN" ]; then name_brokers; fi
  if [[ $options = *--no-wait* ]]; then return; fi
  say "waiting until every broker is up, which takes some minutes at first"
  await
  echo "all brokers are up. To send a first record: $self connect"
}

# Brings what was rendered last to AWS, by the form of delivery.
apply() {
  find_made
  need_zones
  if [ "${AUTHORITY_PARAMETER-}" ]; then need_authority; fi
  note "$ACCOUNT $REGION"
  if [ "${BUNDLE_PATH-}" ]; then upload_bundle; fi
  deploy
}

# Asks before a launch gives blank volumes to brokers that have been up.
need_volumes() {
  local known lost instance reason="no other broker runs"
  known=$(grep -s ^up launched-in) || return 0
  # A launch makes no volume for a broker that has an instance. Brokers that were never up are new in the profile.
  lost=$(awk -v known="$(xargs <<< "$known") " 'NR == FNR {has[$1]; next} !($1 in has) && index(known, " " $1 " ") {print $1}' \
    <(echo "$DATA_VOLUMES"$'\n'"$INSTANCES") <(echo "$NODES") | xargs)
  if [ -z "$lost" ]; then return; fi
  if (($(wc -w <<< "$lost") * 2 > $(wc -l <<< "$NODES"))); then
    # If they are most of the cluster, they may decide that there are no topics.
    say "AWS shows no data volume of the brokers ${lost// /, }. With blank ones the cluster begins anew, without its topics and records." \
      "If volumes only lack their tags, or there are snapshots: docs/backup.md"
    confirm "Begin anew?"
    return
  fi
  accept_loss "$lost"
  instance=$(awk '$3 == "running" {print $2; exit}' <<< "$INSTANCES")
  if [ "$instance" ]; then
    if reason=$(within=$(at_most 300) ask_node "$instance" lead_without "$lost" 2> "$scratch/error"); then return; fi
    reason=${reason:-$(tail -n 1 "$scratch/error")}
  fi
  say "The others can't lead all partitions now: $reason. If a blank volume comes up before they do, Kafka may take it for the newest copy, and" \
    "drop theirs"
  [ -z "$yes" ] || fail "--yes doesn't answer that"
  confirm "Go on all the same?"
}

# accept_loss BROKERS: asks whether these get blank volumes.
accept_loss() {
  say "AWS shows no data volume of broker ${1// /, }. If it lacks only its tags, stop here and give it those (docs/replace.md). With a" \
    "blank one the broker copies what the others have; what only it had is lost, unless $self restore has a backup"
  confirm "Give broker ${1// /, } a blank volume?"
}

# What `launch` says and looks at before it makes anything.

# Says what is launched and what it costs, and finds what would fail half an hour later.
before_launch() {
  local missing types plugin=https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-working-with-install-plugin.html
  missing=$(awk 'NR == FNR {found[$1]; next} !($1 in found)' <(echo "$INSTANCES") <(echo "$NODES"))
  # One that boots may not know yet which broker it is.
  if [ -z "$missing" ] || grep -q ^None <<< "$INSTANCES"; then return; fi
  types=$(awk '{print $6}' <<< "$missing" | sort | uniq -c | awk '{printf "%s%s × %s", separator, $1, $2; separator = " and "}')
  check_vpc
  check_quota "$missing"
  type session-manager-plugin &> /dev/null ||
    say "$self ui and $self shell will need the Session Manager plugin: $plugin"
  say "launching $types${COST:+; the cluster costs about $COST USD a month}"
  if [ -t 0 ]; then
    say "Ctrl-C within 5 seconds stops it"
    sleep 5
  fi
}

# Nodes find each other by names that only a VPC with DNS host names resolves. A default VPC has them.
check_vpc() {
  local vpc
  vpc=$(given_vpc)
  if [ -z "$vpc" ] || [ "$(awk '{print $5}' <<< "$NODES" | grep -c -- -)" -eq 0 ]; then return; fi
  [ "$(aws ec2 describe-vpc-attribute --vpc-id "$vpc" --attribute enableDnsHostnames --query EnableDnsHostnames.Value)" != False ] ||
    fail "the brokers couldn't find each other, since $vpc has no DNS host names. This turns them on, and harms nothing:" \
      "aws ec2 modify-vpc-attribute --vpc-id $vpc --enable-dns-hostnames"
}

# Prints the VPC of the profile, or that of its subnets; nothing where it names neither.
given_vpc() {
  local subnet
  subnet=$(awk '$4 != "-" {print $4; exit}' <<< "$NODES")
  if [ "$VPC" ] || [ -z "$subnet" ]; then echo "$VPC" && return; fi
  aws ec2 describe-subnets --subnet-ids "$subnet" --query 'Subnets[].[VpcId]'
}

# check_quota NODES: compares the processors of these nodes with what the account may run, as far as it may ask for that. The quota is
# for all types that begin with one of these letters (Amazon EC2 user guide, "On-Demand Instance quotas").
check_quota() {
  local code=L-1216C47A quota types sizes used needed
  quota=$(aws service-quotas get-service-quota --service-code ec2 --quota-code $code --query Quota.Value 2> /dev/null) || return 0
  types=$(awk '{print $6}' <<< "$1" | sort -u)
  sizes=$(aws ec2 describe-instance-types --instance-types $types \
    --query 'InstanceTypes[].[InstanceType, VCpuInfo.DefaultVCpus]' 2> /dev/null) || return 0
  used=$(aws ec2 describe-instances --filters Name=instance-state-name,Values=pending,running \
    --query "Reservations[].Instances[?InstanceLifecycle != 'spot'][].[InstanceType, CpuOptions.CoreCount, CpuOptions.ThreadsPerCore]" \
    2> /dev/null) || return 0
  used=$(awk '/^[acdhimrtz][0-9]/ {sum += $2 * $3} END {print sum + 0}' <<< "$used")
  needed=$(awk 'NR == FNR {size[$1] = $2; next} $6 ~ /^[acdhimrtz][0-9]/ {sum += size[$6]} END {print sum + 0}' <(echo "$sizes") <(echo "$1"))
  quota=${quota%.*}
  if ((needed == 0 || used + needed <= quota)); then return; fi
  fail "the brokers need $needed vCPUs, and your account may run $quota, of which $used are in use. This asks AWS for more:" \
    "aws service-quotas request-service-quota-increase --service-code ec2 --quota-code $code --desired-value $((used + needed))"
}

# Nodes are launched without tags where somebody pastes their user-data. AWS then shows no cluster, and a launch would make a second,
# empty one with the same names. So this looks at the user-data of all instances without tags, and asks.
find_untagged() {
  local listed data instance found=''
  listed=$(aws ec2 describe-instances --filters Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query "Reservations[].Instances[?!(Tags[?Key=='kafka-cluster'])][].[InstanceId, BlockDeviceMappings[1].Ebs.VolumeId]")
  # In an account with many, only those with a data volume.
  if (($(wc -l <<< "$listed") > 50)); then listed=$(awk '$2 != "None"' <<< "$listed"); fi
  while read -r instance _; do
    if [ -z "$instance" ]; then break; fi
    data=$(ask UnauthorizedOperation aws ec2 describe-instance-attribute --instance-id "$instance" --attribute userData --query UserData.Value)
    data=$(base64 --decode <<< "$data" 2> /dev/null | gzip -dcf 2> /dev/null | tr -d '\0') || continue
    if grep -qE "^# kafka-cloud-init: broker .* of (cluster )?$CLUSTER, |^ *CLUSTER='?$CLUSTER'?$" <<< "$data"; then
      found="$found $instance"
    fi
  done <<< "$listed"
  if [ -z "$found$PASTED" ]; then return; fi
  if [ "$found" ]; then
    say "these instances run as $CLUSTER, and lack the tags by which a cluster is found:$found"
  else
    say "AWS shows no cluster $CLUSTER. If you launched it before there was a cluster.sh, it may run without the tags by which it is found"
  fi
  say "Give each of its instances and data volumes their tags, and run this again:"
  say "  aws ec2 create-tags --region $REGION --resources INSTANCE VOLUME --tags Key=kafka-cluster,Value=$CLUSTER" \
    "Key=kafka-broker-id,Value=BROKER${CLUSTER_ID:+ Key=kafka-cluster-id,Value=$CLUSTER_ID}"
  confirm "Launch a new, empty cluster?"
}

MADE="their launch templates, and the roles and groups that launch has made"

# Looks at the launch templates, which have to be this cluster's.
find_made() {
  local name tags
  for name in broker*/launch-template.json; do
    name=$CLUSTER-${name%/*}
    tags=$(ask 'NotFound|does not exist' aws ec2 describe-launch-template-versions --launch-template-name "$name" --versions '$Latest' \
      --query 'LaunchTemplateVersions[].LaunchTemplateData.TagSpecifications[].Tags[].[Key, Value]')
    if [ -z "$tags" ]; then continue; fi
    [[ $tags = *kafka-cluster[[:space:]]"$CLUSTER"* ]] || fail "the launch template $name is no cluster's: rename this cluster, or delete that"
    need_own "$tags" "the launch template $name"
  done
}

# No hosted zone goes with the cluster.
find_records() { :; }

# Makes what isn't there yet, and brings the rest up to date.
deploy() {
  local part leaving
  leaving=$(list_leaving)
  if [ "$leaving" ]; then say "These brokers aren't in the profile any more, and run until you end them (docs/grow.md):"$'\n'"$leaving"; fi
  for part in $PARTS; do "make_$part"; done
}

# Makes what instances are launched with.
prepare() {
  local part
  for part in $PARTS; do
    case $part in roles | templates | security_group) "make_$part" ;; esac
  done
}

# Deletes it in the opposite order, and backups end once nothing runs; data volumes stay.
remove() {
  local part parts=backup
  for part in ${PARTS% backup}; do parts="$part $parts"; done
  for part in $parts; do "remove_$part"; done
}

# Only Terraform has them in a state.
forget_volumes() { :; }

# Makes the launch templates, or a new version of each whose file has changed: its description is the file's sum.
make_templates() {
  local file name sum now
  for file in broker*/launch-template.json; do
    name=$CLUSTER-${file%/*}
    sum=$(cksum < "$file")
    pass AlreadyExists aws ec2 create-launch-template --launch-template-name "$name" --version-description "$sum" \
      --launch-template-data "file://$file"
    now=$(aws ec2 describe-launch-template-versions --launch-template-name "$name" --versions '$Latest' \
      --query 'LaunchTemplateVersions[].[VersionDescription]')
    if [ "$sum" != "$now" ]; then
      aws ec2 create-launch-template-version --launch-template-name "$name" --version-description "$sum" \
        --launch-template-data "file://$file" > /dev/null
    fi
  done
}

remove_templates() {
  local file
  for file in broker*/launch-template.json; do
    pass NotFound aws ec2 delete-launch-template --launch-template-name "$CLUSTER-${file%/*}"
  done
}

# Each rule says who may connect, and to which ports. Who is the nodes, the VPC, this machine's public address, or a range.
make_security_group() {
  local vpc range source ports port security_group
  vpc=$(find_vpc)
  range=$(aws ec2 describe-vpcs --vpc-ids "$vpc" --query 'Vpcs[].[CidrBlock]')
  security_group=$(find_security_group)
  [ "$security_group" ] || security_group=$(aws ec2 create-security-group --group-name "kafka-$CLUSTER" --vpc-id "$vpc" \
    --description "Kafka cluster $CLUSTER" --query GroupId)
  while read -r source ports; do
    case $source in
      nodes) source="--source-group $security_group" ;;
      vpc) source="--cidr $range" ;;
      here)
        source=$(curl -sS --max-time 20 https://checkip.amazonaws.com) ||
          fail "this machine's public address isn't known, from which SSH is let in. Write network.administrators into the profile, and render"
        source="--cidr $source/32" ;;
      *) source="--cidr $source" ;;
    esac
    for port in $ports; do
      pass InvalidPermission.Duplicate aws ec2 authorize-security-group-ingress --group-id "$security_group" --protocol tcp \
        --port "$port" $source
    done
  done <<< "$RULES"
}

find_security_group() {
  local vpc
  vpc=$(find_vpc) || exit
  aws ec2 describe-security-groups --filters "Name=group-name,Values=kafka-$CLUSTER" "Name=vpc-id,Values=$vpc" \
    --query 'SecurityGroups[].[GroupId]'
}

remove_security_group() {
  local security_group
  security_group=$(find_security_group)
  if [ -z "$security_group" ]; then return; fi
  aws ec2 delete-security-group --group-id "$security_group" > /dev/null ||
    fail "the security group $security_group stays, as AWS says above. If something else uses it, take it away there, and run this again"
}

# make_volumes [BROKER]: makes the data volumes that nodes claim, and gives the type, speed and size of the profile to those that are
# there. A broker that has an instance has had a volume, and gets another only if it is named.
make_volumes() {
  local broker found volume
  found=$(volumes)
  for broker in $BROKERS; do
    volume=$(awk -v id="$broker" '$1 == id {print $2; exit}' <<< "$found")
    if [ "$volume" ]; then
      fit_volume "$broker" "$volume"
    elif [ "$CLAIMS" ] && { [ "${1-}" = "$broker" ] || ! grep -q "^$broker " <<< "$INSTANCES"; }; then
      aws ec2 create-volume --availability-zone "$(node "$broker" 3)" $VOLUME $ENCRYPTED > /dev/null \
        --tag-specifications "[{\"ResourceType\": \"volume\", \"Tags\": [{\"Key\": \"Name\", \"Value\": \"$(node "$broker" 2)\"},
          {\"Key\": \"kafka-broker-id\", \"Value\": \"$broker\"}, $TAGS]}]"
    fi
  done
}

# fit_volume BROKER VOLUME: gives a volume what the profile has more. What somebody has made larger or faster stays so, since EBS makes
# nothing smaller, and there was a reason.
fit_volume() {
  local now plan options
  now=$(aws ec2 describe-volumes --volume-ids "$2" --query 'Volumes[].[VolumeType, Iops, Throughput, Size]')
  # Each setting beside its own. A faster type keeps its speed, and another one takes all that the profile says.
  plan=$(awk -v now="$now" '
    BEGIN {
      split(now, has)
      split("--volume-type --iops --throughput --size", names, " ")
      for (i in names) old[names[i]] = has[i] == "None" ? 0 : has[i]
      count = split("standard sc1 st1 gp2 gp3 io1 io2", types, " ")
      for (i = 1; i <= count; i++) rank[types[i]] = i
    }
    {
      # A faster type has speeds of its own, so those of two types are not compared.
      is_other = $2 != old["--volume-type"]
      is_faster = rank[$2] > rank[old["--volume-type"]]
      for (i = 1; i < NF; i += 2) {
        is_speed = $i == "--iops" || $i == "--throughput"
        if ($i == "--volume-type" || is_other && is_speed ? is_faster : $(i + 1) > old[$i] + 0) options = options " " $i " " $(i + 1)
        else if ($(i + 1) != old[$i] && !(is_other && is_speed)) kept = kept ", " substr($i, 3) " " old[$i] " instead of " $(i + 1)
      }
      print options
      print substr(kept, 3)
    }' <<< "$VOLUME")
  if [ "$(sed -n 2p <<< "$plan")" ]; then
    say "broker $1: its data volume $2 was changed by hand, and stays so: $(sed -n 2p <<< "$plan")"
  fi
  options=$(sed -n 1p <<< "$plan")
  if [ -z "$options" ]; then return; fi
  if ! aws ec2 modify-volume --volume-id "$2" $options > /dev/null 2> "$scratch/volume"; then
    grep -qE 'ModificationRate|IncorrectModificationState|OPTIMIZING' "$scratch/volume" || fail "$(grep . "$scratch/volume")"
    say "broker $1: EBS changes a volume once in six hours, so run this again later: $(grep . "$scratch/volume")"
    return
  fi
  # Its size is the new one from the state `optimizing` on.
  while [ "$(aws ec2 describe-volumes-modifications --volume-ids "$2" \
    --query 'VolumesModifications[].[ModificationState]')" = modifying ]; do sleep 5; done
}

remove_volumes() { :; }

# Launches an instance for each broker that has none, and starts one that was stopped. One that hasn't claimed its volume yet may be any
# broker of its zone.
make_instances() {
  local broker found taken state
  found=$(instances)
  DATA_VOLUMES=$(volumes)
  for broker in $BROKERS; do
    read -r taken state <<< "$(awk -v id="$broker" -v zone="$(node "$broker" 3)" '
      $1 == id || $1 == "None" && $7 == zone {print $2, $3; exit}' <<< "$found")"
    found=$(sed "/ ${taken:-none} /d" <<< "$found")
    if [ "$state" = stopped ]; then
      say "broker $broker: starting its instance $taken, which was stopped"
      aws ec2 start-instances --instance-ids "$taken" > /dev/null
    elif [ -z "$taken" ]; then
      say "broker $broker: launching an instance"
      taken=$(launch_instance "$broker")
    fi
    if [ -z "$CLAIMS" ]; then attach_volume "$broker" "$taken"; fi
  done
}

# Launches a broker's instance, and prints its id. It goes where the data volume is, if there is one; else the template makes one.
launch_instance() {
  local template=$CLUSTER-broker-$1 zone disk='' subnet address place launched
  if [ "$IDENTITY" = volume ]; then template=$CLUSTER-brokers; fi
  if [ -z "$SECURITY_GROUPS" ]; then SECURITY_GROUPS=$(find_security_group) || exit; fi
  zone=$(awk -v id="$1" '$1 == id {print $5}' <<< "$DATA_VOLUMES")
  if [ "$zone" ] && [ -z "$CLAIMS" ]; then disk="--block-device-mappings DeviceName=$DEVICE,NoDevice="; fi
  zone=${zone:-$(node "$1" 3)}
  subnet=$(node "$1" 4)
  address=$(node "$1" 5)
  if [ "$address" ]; then
    place="--network-interfaces DeviceIndex=0,PrivateIpAddress=$address${subnet:+,SubnetId=$subnet},Groups=[$SECURITY_GROUPS]"
  else
    place="--security-group-ids ${SECURITY_GROUPS//,/ } ${subnet:+--subnet-id $subnet}"
  fi
  launched=$(aws ec2 run-instances --launch-template "LaunchTemplateName=$template,Version=\$Latest" $disk $place \
    ${zone:+--placement "AvailabilityZone=$zone"} --query 'Instances[].[InstanceId]') || exit
  # AWS may list it a little later, and who looks meanwhile would launch a second one.
  aws ec2 wait instance-exists --instance-ids "$launched"
  echo "$launched"
}

# attach_volume BROKER INSTANCE: gives the instance the data volume that its broker had before, which may still be on its way from the
# last one.
attach_volume() {
  local volume holder found
  found=$(volume "$1")
  read -r volume holder <<< "$found"
  if [ -z "$volume" ] || [ "$holder" = "$2" ]; then return; fi
  aws ec2 wait volume-available --volume-ids "$volume"
  aws ec2 wait instance-running --instance-ids "$2"
  aws ec2 attach-volume --device "$DEVICE" --instance-id "$2" --volume-id "$volume" > /dev/null
}

remove_instances() {
  local found
  found=$(awk '{print $2}' <<< "$INSTANCES")
  if [ -z "$found" ]; then return; fi
  aws ec2 terminate-instances --instance-ids $found > /dev/null
  aws ec2 wait instance-terminated --instance-ids $found
}

# Has Data Lifecycle Manager make a snapshot of each data volume every day, or no longer if `backup` has left the profile. The brokers
# come up without it too.
make_backup() {
  set_backup 2> "$scratch/backup" ||
    say "AWS makes no backups, and this is why: $(grep -m 1 . "$scratch/backup"). Mend that, and run $self launch again"
  mark_volumes
}

set_backup() {
  local policy role
  local -x AWS_MAX_ATTEMPTS=2
  policy=$(find_backup) || return
  if [ "${BACKUP_TAG-}" ] && [ "$policy" ]; then
    aws dlm update-lifecycle-policy --policy-id "$policy" --state ENABLED --policy-details "$LIFECYCLE"
  elif [ "${BACKUP_TAG-}" ]; then
    # AWS's own role for that. Data Lifecycle Manager learns of a new one some seconds after IAM.
    role=$(aws dlm create-default-role --resource-type snapshot) || return
    if [ "$role" ]; then sleep 15; fi
    role=$(aws iam get-role --role-name AWSDataLifecycleManagerDefaultRole --query Role.Arn) || return
    aws dlm create-lifecycle-policy --description "$BACKUP_NAME" --state ENABLED \
      --execution-role-arn "$role" --policy-details "$LIFECYCLE" > /dev/null
  elif [ "$policy" ]; then
    echo "no more backups are made, since \`backup\` has left the profile. Those that are there stay"
    aws dlm delete-lifecycle-policy --policy-id "$policy"
  fi
}

# Prints the policy. A cluster whose volumes have no tag for it has none, so nothing is asked.
find_backup() {
  if [ "${BACKUP_TAG-}" ] || awk 'NF && $9 != "None" {found = 1} END {exit !found}' <<< "$DATA_VOLUMES"; then
    aws dlm get-lifecycle-policies --target-tags "kafka-backup=${CLUSTER_ID:-$CLUSTER}" --query 'Policies[].[PolicyId]'
  fi
}

# Ends the policy. The snapshots stay.
remove_backup() {
  local policy
  local -x AWS_MAX_ATTEMPTS=2
  policy=$(find_backup 2> "$scratch/backup") || say "the policy for backups may still be there: $(grep -m 1 . "$scratch/backup")"
  if [ "$policy" ]; then aws dlm delete-lifecycle-policy --policy-id "$policy"; fi
}

# Gives the data volumes the tag by which they are backed up each day, or takes it away.
mark_volumes() {
  local others
  others=$(volumes | awk -v tag="${BACKUP_TAG-None}" '$9 != tag {print $2}')
  if [ -z "$others" ]; then return; fi
  if [ "${BACKUP_TAG-}" ]; then
    aws ec2 create-tags --resources $others --tags "Key=kafka-backup,Value=$BACKUP_TAG"
  else
    aws ec2 delete-tags --resources $others --tags Key=kafka-backup
  fi
}

# Prints the VPC of the profile, or the account's default one.
find_vpc() {
  local vpc
  vpc=$(given_vpc) || exit
  vpc=${vpc:-$(aws ec2 describe-vpcs --filters Name=is-default,Values=true --query 'Vpcs[].[VpcId]')} || exit
  [ "$vpc" ] || fail "this region has no default VPC: write network.vpc and network.subnets into the profile, and render"
  echo "$vpc"
}

# Waits until every broker has an instance, and writes their names: no broker comes up before the others are found by theirs.
name_brokers() {
  local end=$((SECONDS + PATIENCE))
  point_names
  while [ -z "$pointed" ]; do
    ((SECONDS < end)) || fail "waited long enough for an instance of each broker. See $self status, and then run this again"
    sleep 5
    INSTANCES=$(instances)
    point_names
  done
}

# When every broker has an instance, writes the hosts' names into the private hosted zone of their domain. If there is none, this says which
# records to make.
point_names() {
  local now vpc zone answer='' broker address host old other
  now=$(awk -v known=" $BROKERS " 'index(known, " " $1 " ") {print $1, $4}' <<< "$INSTANCES")
  if [ "$now" = "$pointed" ] || (($(wc -l <<< "$now") < $(wc -w <<< "$BROKERS"))); then return; fi
  vpc=$(aws ec2 describe-instances --instance-ids "$(awk 'NR == 1 {print $2}' <<< "$INSTANCES")" --query 'Reservations[].Instances[].[VpcId]')
  zone=$(aws route53 list-hosted-zones-by-vpc --vpc-id "$vpc" --vpc-region "$REGION" \
    --query "HostedZoneSummaries[?Name=='$DOMAIN.'].[HostedZoneId]")
  if [ -z "$zone" ] && [ -t 0 ]; then
    say "No private hosted zone answers for $DOMAIN in $vpc. One that is made answers for every name there that ends so."
    read -rp "Make it? [y/N] " answer
  fi
  if [[ $answer = [yY]* ]]; then
    zone=$(aws route53 create-hosted-zone --name "$DOMAIN" --vpc "VPCRegion=$REGION,VPCId=$vpc" --caller-reference "$(date +%s)" \
      --query HostedZone.Id)
  fi
  if [ -z "$zone" ]; then say "make these records, by which nodes and clients find each other:"; fi
  while read -r broker address; do
    host=$(node "$broker" 2)
    if [ -z "$zone" ]; then
      say "  $host A $address"
    else
      # A cluster with the same hosts would lose its names, and its clients would write here.
      old=$(aws route53 list-resource-record-sets --hosted-zone-id "$zone" \
        --query "ResourceRecordSets[?Name=='$host.' && Type=='A'].not_null(ResourceRecords[].Value, [AliasTarget.DNSName])[]" | xargs)
      if [ "$old" = "$address" ]; then continue; fi
      [[ $old != *[a-z]* ]] || fail "$host is another name of $old: give the brokers other hosts in the profile"
      other=$([ -z "$old" ] || aws ec2 describe-instances --filters "Name=private-ip-address,Values=${old// /,}" --query "Reservations[].Instances[?
        (VpcId == '$vpc' || Tags[?Key=='kafka-cluster']) && !(Tags[?Key=='kafka-cluster' && Value=='$CLUSTER'])][].[InstanceId]")
      [ -z "$other" ] || fail "$host leads to the instance $other, which isn't this cluster's. If the name is, delete that record from the" \
        "hosted zone $zone; else give the brokers other hosts in the profile"
      aws route53 change-resource-record-sets --hosted-zone-id "$zone" --change-batch "Changes=[{Action=UPSERT,ResourceRecordSet={
        Name=$host,Type=A,TTL=60,ResourceRecords=[{Value=$address}]}}]" > /dev/null
    fi
  done <<< "$now"
  pointed=$now
}
pointed=''

## connect [USER]
##   Writes a first record on a broker and reads it, and says how an application connects. In a secured cluster the folder secrets/USER,
##   which git ignores, gets what it needs for that.
run_connect() {
  local user=${1-} found instance reads folder
  # Its first column is the user, the second a topic that it may read.
  if [ -z "${CLIENT_USERS-}" ]; then
    [ -z "$user" ] || fail "this cluster has no users: whoever reaches it may do everything"
  else
    user=${user:-${CLIENT_USERS%% *}}
    reads=$(awk -v name="$user" '$1 "" == name {print $2}' <<< "$CLIENT_USERS")
    [ "$reads" ] || fail "there is no user $user, but $(awk '{print $1}' <<< "$CLIENT_USERS" | xargs)"
  fi
  found=$(instances) || exit
  instance=$(awk '$3 == "running" && !found {print $2; found = 1}' <<< "$found")
  [ "$instance" ] || fail "no broker runs: $self launch"
  within=240 ask_node "$instance" try_record > /dev/null || fail "no record went through the cluster, see above. How it is says $self status"
  echo "A record was written to the topic \`first\`, and read."
  if [ "$user" ]; then
    folder=secrets/$user
    (
      umask 077
      mkdir -p "$folder"
      echo '*' > secrets/.gitignore
      ask_node "$instance" pack_access "$user" "$CLIENT_PROTOCOL" "$CLIENT_MECHANISM" "$BOOTSTRAP_SERVERS" | tar -x -f - -C "$folder"
    ) || fail "the files of user $user can't be had, see above"
    echo "Applications connect with the settings in ${self%/*}/$folder: client.properties for Java, kcat.conf for all others."
    echo "To try them, copy that folder to a machine in the VPC, and run there:"
    echo
    if [ "$reads" = first ]; then echo "    kcat -F kcat.conf -t first -C -e"; else echo "    kcat -F kcat.conf -L"; fi
  else
    echo "Applications in the VPC connect to these servers, without TLS or password:"
    echo
    echo "    $BOOTSTRAP_SERVERS"
  fi
}

## status
##   A line for each broker, below it what is wrong and what to do.
run_status() {
  local broker found data instance state zone answer advice line wrong='' said=''
  found=$(instances)
  data=$(volumes)
  for broker in $BROKERS; do
    read -r instance state zone <<< "$(awk -v id="$broker" '$1 == id {print $2, $3, $7; exit}' <<< "$found")"
    answer=${state:-no instance}
    if [ "$state" = running ]; then
      answer=$(ask_node "$instance" describe "$broker" 2> "$scratch/error") || answer='no answer'
    fi
    echo "$broker $(node "$broker" 2) $instance ${answer%%$'\n'*}"
    # What is wrong with all brokers is said once.
    while read -r line; do
      if [ "$line" ] && [[ $said != *"$line"* ]]; then echo "  $line"; fi
      said="$said$line "
    done <<< "$(sed 1d <<< "$answer")"
    if [[ $answer = *$'\n'* ]]; then wrong=yes; fi
    line=$(awk -v id="$broker" -v zone="$zone" '$1 == id && zone && $5 != zone {print $2 " is in " $5}' <<< "$data")
    case ${answer%%$'\n'*} in
      'no instance') advice="$self launch" ;;
      'no answer')
        advice="neither Systems Manager nor SSH reaches it: $(tail -n 1 "$scratch/error")"
        # What this command may not ask says nothing of the broker.
        [[ $advice =~ AccessDenied|ExpiredToken|Throttling|RequestLimit ]] || advice="$advice. If it isn't new: $self replace $broker"
        ;;
      'not up, '*)
        advice="$self shell $broker sudo kafka-node status"
        if ! grep -q "^$broker " <<< "$data"; then advice="AWS shows no data volume of it: $self replace $broker"; fi
        if [ "$line" ]; then advice="its data volume $line, and the instance in $zone: $self replace $broker"; fi
        ;;
      *' volume 9'?% | *' volume 100%')
        advice="its disk is nearly full. Write a larger data.volume.size into the profile, render, launch"
        ;;
      *'not renewed, '*) advice="$self shell $broker sudo kafka-node status" ;;
      *) continue ;;
    esac
    echo "  $advice"
    wrong=yes
  done
  if [ "$wrong" ]; then return 1; fi
  DATA_VOLUMES=$data
  ASIDE=$(aside)
  need_restored
  wrong=$(ask_node "$instance" look)
  [ -z "$wrong" ] || fail "$wrong"
  echo "all is well"
}

## shell BROKER [COMMAND]
##   A shell on the broker's instance, or what a command prints there.
run_shell() {
  local instance
  instance=$(need_instance "$1")
  if (($# > 1)); then
    on_instance "$instance" "${*:2}"
  elif has_agent "$instance"; then
    aws ssm start-session --target "$instance"
  else
    by_ssh "$instance"
  fi
}

# Whether Systems Manager reaches the instance, which takes no open port and no key. Who may not ask it comes by SSH.
has_agent() {
  local state
  state=$(aws ssm describe-instance-information --filters "Key=InstanceIds,Values=$1" \
    --query 'InstanceInformationList[].PingStatus' 2> "$scratch/refused") || return
  rm "$scratch/refused"
  [ "$state" = Online ]
}

# on_instance INSTANCE COMMAND: returns what the command returns, 255 if the node doesn't answer, and 254 if AWS lets nobody ask it. `within`
# is how many seconds the command has.
on_instance() {
  local limit=${within:-3600}
  if has_agent "$1"; then
    by_agent "$@"
  elif by_ssh "$1" "if grep -sqvx $1 /var/lib/cloud/data/instance-id; then echo 'another machine has the address now' >&2; exit 255; fi
      ${within:+timeout $within} bash -c \"\$(echo $(encode <<< "$2") | base64 --decode)\"" < /dev/null; then
    return
  else
    set -- $?
    if [ "$1" != 255 ] || [ ! -s "$scratch/refused" ]; then return "$1"; fi
    grep . "$scratch/refused" >&2
    return 254
  fi
}

# at_most SECONDS: prints how long an answer may take.
at_most() { echo $((PATIENCE < $1 ? PATIENCE : $1)); }

# Systems Manager has the output when the command has ended, and only its first 24,000 characters. It keeps them for 30 days, passwords
# too, so they are encrypted for this run alone.
by_agent() {
  local id answer output end=$((SECONDS + limit))
  if [ ! -e "$scratch/seal" ]; then
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=cluster.sh -keyout "$scratch/seal" -out "$scratch/seal.pem" 2> /dev/null ||
      fail "openssl makes no key"
  fi
  id=$(aws ssm send-command --instance-ids "$1" --document-name AWS-RunShellScript --query Command.CommandId --timeout-seconds 60 \
    --parameters "{\"executionTimeout\": [\"$((limit > 30 ? limit : 30))\"],
      \"commands\": [\"bash -c \\\"\$(echo $(encode <<< "$(seal "$2")") | base64 --decode)\\\"\"]}") || return 254
  # At first Systems Manager may not know the command yet.
  while answer=$(invocation "$1" "$id" '[Status, ResponseCode]' 2>&1) || [[ $answer = *InvocationDoesNotExist* ]] || { say "$answer" && return 254; }
    grep -qE 'InvocationDoesNotExist|Pending|InProgress|Delayed|Cancelling' <<< "$answer"; do
    ((SECONDS < end)) || { say "no answer within $limit seconds" && return 255; }
    sleep 1
  done
  invocation "$1" "$id" StandardErrorContent >&2 || return 254
  output=$(invocation "$1" "$id" StandardOutputContent) || return 254
  if [ "$output" ]; then
    base64 --decode <<< "$output" | openssl smime -decrypt -inform DER -inkey "$scratch/seal" 2> /dev/null | gzip -dc 2> /dev/null ||
      fail "the command prints more than Systems Manager returns: use $self shell without a command"
  fi
  answer=${answer##*[[:space:]]}
  # A command that never ran has the code -1, and one that ended well has printed something, if only what encrypts nothing.
  if [ "$answer" = -1 ] || [ "$answer$output" = 0 ]; then return 255; fi
  return "$answer"
}

# Makes a command print its output encrypted.
seal() {
  cat << COMMAND
set -o pipefail
bash -c "\$(echo $(encode <<< "$1") | base64 --decode)" |
  gzip | openssl smime -encrypt -aes256 -binary -outform DER <(echo '$(cat "$scratch/seal.pem")') | base64 -w 0
COMMAND
}

# send_file INSTANCE FILE PATH: brings a file to an instance. It may have secrets, and Systems Manager keeps commands for 30 days, so it is
# encrypted with a key that the instance makes for it alone.
send_file() {
  local key=/run/kafka-node.seal
  on_instance "$1" "sudo bash -c 'umask 077; openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=node -keyout $key 2> /dev/null'" \
    > "$scratch/node.pem" || fail "$1 makes no key: is openssl there?"
  on_instance "$1" "echo $(openssl smime -encrypt -aes256 -binary -outform DER "$scratch/node.pem" < "$2" | encode) |
    base64 --decode | sudo openssl smime -decrypt -inform DER -inkey $key -out $key.text &&
    sudo cat $key.text | sudo tee $3 > /dev/null && sudo rm $key $key.text"
}

# The AWS CLI ends each text with a line more.
invocation() { aws ssm get-command-invocation --instance-id "$1" --command-id "$2" --query "$3" | sed '${/^$/d;}'; }

# Prints its input as one word that no shell changes.
encode() { base64 | tr -d '\n'; }

# by_ssh INSTANCE [ARGUMENT...]: EC2 lets a new key in for a minute, if the image has EC2 Instance Connect; your own keys are tried
# too. The instance is known by its id, since its address may have been another's.
by_ssh() {
  local address
  address=$(aws ec2 describe-instances --instance-ids "$1" \
    --query "Reservations[].Instances[].[$SSH_ADDRESS || PrivateIpAddress]") || return
  if [ ! -e "$scratch/key" ]; then ssh-keygen -q -t ed25519 -N '' -f "$scratch/key"; fi
  aws ec2-instance-connect send-ssh-public-key --instance-id "$1" --instance-os-user "$SSH_USER" \
    --ssh-public-key "file://$scratch/key.pub" &> /dev/null || true
  ssh -i "$scratch/key" -o "HostKeyAlias=$1" -o StrictHostKeyChecking=accept-new -o LogLevel=ERROR -o ConnectTimeout=10 \
    -o ServerAliveInterval=15 "$SSH_USER@$address" "${@:2}"
}

## ui [SERVICE]
##   The web UI at localhost, until you press Ctrl-C, with its user and password. If its port is taken on your machine, choose
##   another: LOCAL_PORT=8081 ./cluster.sh ui
run_ui() {
  local instance broker port url user password here
  read -r broker port url user password <<< "$(awk -v name="${1-}" 'name == "" || $1 == name {$1 = ""; print; exit}' <<< "$UI")"
  [ "$broker" ] || misused "the web UIs are $(awk '{print $1}' <<< "$UI" | xargs)"
  instance=$(need_instance "$broker")
  here=${LOCAL_PORT:-$port}
  url=${url/:$port/:$here}
  if [ "$user" ]; then
    password=$(on_instance "$instance" "sudo sed -n s/^$password=//p $MOUNT/.kafka-node")
    url="$url, user $user, password $password"
  fi
  echo "$url"
  if has_agent "$instance"; then
    aws ssm start-session --target "$instance" --document-name AWS-StartPortForwardingSession \
      --parameters "portNumber=$port,localPortNumber=$here"
  else
    by_ssh "$instance" -N -L "$here:localhost:$port"
  fi
}

## replace BROKER
##   A new instance that goes on with the broker's data volume. Nothing is ended unless all other brokers are in sync. If the volume is
##   lost, this asks whether to go on with a blank one.
run_replace() {
  take_lock
  replace "$1"
}

# replace BROKER: goes by the survey.
replace() {
  local found volume holder old group zone launched place made after='' hint='' status=0
  found=$(volume "$1")
  read -r volume holder <<< "$found"
  old=$(instance "$1")
  read -r group zone launched <<< "$(awk -v id="$1" '$1 == id {print $6, $7, $8}' <<< "$INSTANCES")"
  read -r place made <<< "$(awk -v id="$1" '$1 == id {print $5, $7}' <<< "$DATA_VOLUMES")"
  if [ -z "$CLAIMS" ] && [ "${group:-None}" != None ]; then
    fail "a group gives a new instance a blank volume, since data.claim is false in the profile. If every topic has copies elsewhere:" \
      "aws autoscaling terminate-instance-in-auto-scaling-group --no-should-decrement-desired-capacity --instance-id $old"
  fi
  need_zones "$1"
  if [ -z "$volume" ]; then
    accept_loss "$1"
    await "$1" lead_without
    make_volumes "$1"
    DATA_VOLUMES=$(volumes)
    apply
  fi
  # One that is newer than the volume, in its zone, and hasn't it yet, was launched by an earlier run.
  if [ "$old" ] && [ "$old" != "$holder" ] && [ "$zone" = "$place" ] && [[ ${launched%%[.+Z]*} > ${made%%[.+Z]*} ]]; then
    say "broker $1: its new instance $old is about to take the data volume $volume. If it never does, end it in the EC2 console"
  elif [ "$old" ]; then
    may_end "$old"
    hint="If broker $1 is down itself, end its instance $old in the EC2 console and run $self launch instead: its data volume stays"
    await "$1"
    hint=''
    say "broker $1: stopping Kafka, and ending instance $old"
    within=$(at_most 600) on_instance "$old" 'sudo systemctl stop kafka-node' || status=$?
    if [ "$status" = 254 ]; then confirm "Kafka can't be stopped there, as AWS says above. End the instance as it is?"; fi
    [ "$status" = 0 ] || say "it doesn't answer, so it ends as it is"
    # If it is in an Auto Scaling group, that launches the next one.
    aws ec2 terminate-instances --instance-ids "$old" > /dev/null
    aws ec2 wait instance-terminated --instance-ids "$old"
  fi
  if [ "${group:-None}" = None ]; then make_instances; fi
  say "broker $1: waiting until it is back, which takes some minutes"
  after=": that says when broker $1 is back, and a second replace would end its new instance"
  await
  say "broker $1 is back"
}

## restore [TIME]
##   The cluster as it was at its last backup up to TIME, such as 2026-12-21 or 2026-12-21T03:01 (UTC): all brokers get volumes of that
##   backup, and new instances. It says first what is lost, and keeps the present volumes aside. Without TIME it lists the backups.
run_restore() {
  local found backup time sources left fresh present broker source size volume made='' ends end
  if [ -z "${1-}" ]; then
    ASIDE=$(aside)
    found=$(backups)
    [ "$found" ] || fail "there is no backup. Write backup: {days: 7} into the profile, render, and $self launch: AWS makes one each night"
    awk '{print $1 ($2 == "-" ? "" : ", without broker " $2) ($3 ~ /=vol-/ ? ", put aside by a restore" : "")}' <<< "$found"
    return
  fi
  [[ $1 = 20[0-9][0-9]-[01][0-9]-[0-3][0-9]* ]] || misused "$1 is no time such as 2026-12-21 or 2026-12-21T03:01"
  take_lock
  found=$(backups)
  # What a restore put aside is taken only by its very time, since nobody means that by a date.
  backup=$(awk -v time="$1" '
    $2 == "-" && ($3 ~ /=vol-/ ? $1 == time : substr($1, 1, length(time)) <= time) {last = $0}
    END {print last}' <<< "$found")
  [ "$backup" ] || fail "no backup up to $1 has all brokers of the profile: $self restore lists what there is"
  if [ -z "$CLAIMS" ] && awk '$6 != "" && $6 != "None" {found = 1} END {exit !found}' <<< "$INSTANCES"; then
    fail "a group gives new instances blank volumes, since data.claim is false in the profile. Write true, render, and $self roll first"
  fi
  time=${backup%% *}
  # Broker, snapshot or volume, and size.
  sources=$(cut -d ' ' -f 3- <<< "$backup" | tr ' =' '\n ')
  left=$(awk -v known=" $BROKERS " '!index(known, " " $1 " ") {print $1}' <<< "$sources" | xargs)
  sources=$(awk -v known=" $BROKERS " 'index(known, " " $1 " ")' <<< "$sources")
  # An earlier run may have made some of the volumes, and put some of the present ones aside.
  fresh=$(awk -v time="$time" '$9 == "new" && $10 == time && $4 != "error" {print $1, $2}' <<< "$ASIDE")
  present=$(awk 'NR == FNR {fresh[$2]; next} !($2 in fresh)' <(echo "$fresh") <(echo "$DATA_VOLUMES"))
  found=$(awk 'NR == FNR {if ($3 ~ /^i-/) held[$2]; next} $2 in held {print $1}' <(echo "$DATA_VOLUMES") <(echo "$fresh") | sort -n | xargs)
  if [ "$found" = "$(tr ' ' '\n' <<< "$BROKERS" | sort -n | xargs)" ]; then
    say "an earlier run has given the brokers the volumes of $time: waiting until they are up"
    await
    echo "the cluster went back to $time (UTC) in that run, and has what was written since. To go back once more, run this again"
    return
  fi
  say "The cluster goes back to $time (UTC). Clients LOSE the records, topics, users and offsets that are newer, and Kafka is down for some" \
    "minutes. These instances end, and others are launched:"
  awk 'NF {print "  broker " $1 ": " $2}' <<< "$INSTANCES" >&2
  if [ "$left" ]; then say "What only broker ${left// /, } had is lost too, since the profile has none of that id any more."; fi
  say "These data volumes are put aside, and are billed:"
  echo "$present" | list_volumes >&2
  list_unknown >&2
  confirm "Go on?"
  # To stop at a later question would leave no broker.
  yes=yes
  # Whatever would stop the launch of the next instances stops the script here, and the old ones run on.
  found=$(awk 'NR == FNR {wanted[$2]; next} $2 in wanted' <(echo "$sources"$'\n'"$fresh") <(echo "$ASIDE"))
  DATA_VOLUMES=$found need_zones
  found=$(awk 'NR == FNR {own[$2]; next} $3 ~ /^i-/ && !($3 in own) {print $2 " from " $3}' <(echo "$INSTANCES") <(echo "$found") | xargs)
  [ -z "$found" ] || fail "an instance that isn't the cluster's has a volume that this needs. Detach $found"
  may_end "$(awk '{print $2}' <<< "$INSTANCES")"
  find_made
  prepare
  while read -r broker source size; do
    if [[ $source = vol-* ]]; then
      volume=$source
      aws ec2 create-tags --resources "$volume" --tags "Key=kafka-restore,Value=new/$broker/$time"
    else
      volume=$(awk -v id="$broker" '$1 == id {print $2; exit}' <<< "$fresh")
      volume=${volume:-$(make_from "$source" "$broker" "$size" "$time")}
    fi
    made="$made$broker $volume"$'\n'
  done <<< "$sources"
  put_aside "$present"
  # No broker with the data of then may meet one with those of now, so all of these end before any volume is given out.
  ASIDE=$(aside)
  ends=$(awk -v time="$time" 'NR == FNR {if ($9 == "new" && $10 == time) fit[$3]; next} NF && !($2 in fit) {print $2}' \
    <(echo "$ASIDE") <(echo "$INSTANCES"))
  while [ "$ends" ]; do
    say "ending the instances of all brokers"
    aws ec2 terminate-instances --instance-ids $ends > /dev/null
    aws ec2 wait instance-terminated --instance-ids $ends
    # A group may have launched one that took an old volume. Somebody may have attached another to a machine of his own.
    found=$(instances)
    present=$(kept)
    ends=$(awk 'NR == FNR {own[$2]; next} $3 in own {print $3}' <(echo "$found") <(echo "$present"))
  done
  # An earlier run may have been cut off while it waited.
  ends=$(aws ec2 describe-instances --filters "Name=tag:kafka-cluster,Values=$CLUSTER" Name=instance-state-name,Values=shutting-down \
    --query 'Reservations[].Instances[].[InstanceId]')
  if [ "$ends" ]; then aws ec2 wait instance-terminated --instance-ids $ends; fi
  while read -r broker volume; do
    if [ "$broker" ]; then aws ec2 create-tags --resources "$volume" --tags "Key=kafka-broker-id,Value=$broker"; fi
  done <<< "$made"
  # AWS may list the tags a little later, and whoever doesn't see them makes blank volumes.
  end=$((SECONDS + PATIENCE))
  while
    present=$(volumes)
    awk 'NR == FNR {seen[$2]; next} NF && !($2 in seen) {late = 1} END {exit !late}' <(echo "$present") <(echo "$made")
  do
    ((SECONDS < end)) || fail "AWS doesn't list the restored volumes yet: run this again"
    sleep 5
  done
  survey
  apply
  # Terraform takes this tag away, by which a restore that is cut off while it waits knows its volumes.
  while read -r broker volume; do
    if [ "$broker" ]; then aws ec2 create-tags --resources "$volume" --tags "Key=kafka-restore,Value=new/$broker/$time"; fi
  done <<< "$made"
  say "waiting until every broker is up"
  await
  echo "the cluster is as it was at $time (UTC). These volumes have what was there before. Delete them when nobody misses it:"
  kept | list_volumes
}

# Prints the backups, the oldest first: the time of the last snapshot, the brokers that lack one or else a hyphen, and
# BROKER=SNAPSHOT=SIZE of each. Then it prints the same of the volumes that a restore has put aside.
backups() {
  snapshots | group_by_time || exit
  awk '{print $1, $2, $10, $6}' <<< "$ASIDE" | group_by_time
}

# Prints broker, snapshot, time and size of each.
snapshots() {
  aws ec2 describe-snapshots --owner-ids self --filters "Name=tag:kafka-cluster,Values=$CLUSTER" \
    Name=tag-key,Values=kafka-backup Name=status,Values=completed --query "Snapshots[].[Tags[?Key=='kafka-broker-id']|[0].Value,
      SnapshotId, StartTime, VolumeSize, VolumeId, State, OwnerId, Tags[?Key=='kafka-cluster-id']|[0].Value]" | select_cluster 1
}

# Snapshots that begin within an hour are one backup: Data Lifecycle Manager makes them in the hour after 3:00 (its API reference,
# "CreateRule").
group_by_time() {
  sort -k 3,3 | awk -v brokers="$BROKERS" '
    function finish(count, i, ids, missing) {
      if (!time) return
      count = split(brokers, ids, " ")
      for (i = 1; i <= count; i++) if (!(ids[i] in has)) missing = missing (missing ? "," : "") ids[i]
      print time, missing ? missing : "-", all
    }
    !NF || $1 == "None" { next }
    { minute = substr($3, 12, 2) * 60 + substr($3, 15, 2) }
    substr($3, 1, 10) != substr(time, 1, 10) || minute - first >= 60 || $1 in has {
      finish()
      first = minute
      all = ""
      split("", has)
    }
    {
      # Of a snapshot the minute is enough.
      time = length($3) > 19 ? substr($3, 1, 16) : $3
      has[$1]
      all = all (all ? " " : "") $1 "=" $2 "=" $4
    }
    END { finish() }'
}

# make_from SNAPSHOT BROKER SIZE TIME: makes a data volume, which no node knows yet, and prints it once it is there.
make_from() {
  local zone options volume
  zone=$(node "$2" 3)
  zone=${zone:-$(awk -v id="$2" '$1 == id {print $5; exit}' <<< "$DATA_VOLUMES"$'\n'"$ASIDE")}
  [ "$zone" ] || fail "in which zone is broker $2? Write nodes.zones into the profile, and render"
  options=$(awk -v least="$3" '{for (i = 1; i < NF; i++) if ($i == "--size" && $(i + 1) < least + 0) $(i + 1) = least; print}' <<< "$VOLUME")
  # What comes from an encrypted snapshot is encrypted.
  volume=$(aws ec2 create-volume --snapshot-id "$1" --availability-zone "$zone" $options ${ENCRYPTED/--no-encrypted/} --query VolumeId \
    --tag-specifications "[{\"ResourceType\": \"volume\", \"Tags\": [{\"Key\": \"Name\", \"Value\": \"$(node "$2" 2)\"},
      {\"Key\": \"kafka-restore\", \"Value\": \"new/$2/$4\"}, $TAGS]}]") || exit
  aws ec2 wait volume-available --volume-ids "$volume" || exit
  echo "$volume"
}

# put_aside VOLUMES: no node finds these any more.
put_aside() {
  local broker volume now all
  if [ -z "$1" ]; then return; fi
  now=$(date -u +%Y-%m-%dT%H:%M:%S)
  forget_volumes
  while read -r broker volume _; do
    aws ec2 create-tags --resources "$volume" --tags "Key=kafka-restore,Value=old/$broker/$now"
  done <<< "$1"
  # At once: the next run takes those that still have it for volumes in use.
  all=$(awk '{print $2}' <<< "$1")
  aws ec2 delete-tags --resources $all --tags Key=kafka-broker-id Key=kafka-backup
}

# Prints the volumes that were put aside, as `volumes` does.
kept() { aside | awk '$9 == "old"' | sort -n; }

list_volumes() { awk 'NF {print "  broker " $1 ": " $2 ", " $6 " GiB, made " substr($7, 1, 10); some = 1} END {if (!some) print "  none"}'; }

# Warns of brokers whose data volume isn't known.
list_unknown() {
  awk -v known=" $(awk '{print $1}' <<< "$DATA_VOLUMES" | xargs) " 'NF && !index(known, " " $1 " ") {
    print "  broker " $1 ": none is known, so what it has may end with its instance" }' <<< "$INSTANCES"
}

## roll [--dry-run]
##   Brings what was rendered last to all nodes, one after the other, in the way that `render` has named: a restart, or a new instance.
##   New users and rights need neither. Brokers that are down come first, the quorum's leader last. If a broker isn't well, it stops
##   before the next, and goes on when it is run again. --dry-run only prints what would happen, in this order.
run_roll() {
  local broker order stack=''
  take_lock
  if [[ $options != *--dry-run* ]]; then
    need_volumes
    apply
    INSTANCES=$(instances)
  elif [ "${STACK-}" ]; then
    stack=$(aws cloudformation get-template --stack-name "$STACK" --query TemplateBody)
    if [ "$stack" = "$(cat cloudformation.yaml)" ]; then stack=''; else stack="$STACK deploy"; fi
  fi
  order=$(for broker in $BROKERS; do compare "$broker"; done | sort -n | cut -d ' ' -f 2-)
  if [ "$stack$order" ] && [[ $options = *--dry-run* ]]; then
    printf '%s\n' ${stack:+"$stack"} ${order:+"$order"}
    return
  fi
  set -- $order
  while (($#)); do
    survey
    "$2" "$1"
    shift 2
  done
  if [ -z "$order" ]; then CALM=0; fi
  if [[ $options != *--dry-run* ]]; then await; fi
  echo "all brokers have what was rendered last"
}

# Prints rank, broker, and replace, restart or grant; nothing for a broker that has what was rendered last.
compare() {
  local instance found launch way='' rank
  instance=$(instance "$1") || exit
  if [ -z "$instance" ]; then
    echo "0 $1 replace"
    return
  fi
  found=$(parts_of "$1" "$instance") || exit
  [ "$(sed 1,2d <<< "$found" | quorum)" = "$(quorum < "broker-$1/docker-compose.yml")" ] ||
    fail "broker $1 would get another quorum. That takes an order of its own, which render has printed: see docs/upgrade.md"
  launch=$(launch_of "$instance") || exit
  if ! fits "$1" launch "$launch"; then
    way=replace
  elif ! fits "$1" docker-compose.yml "$(sed -n 1p <<< "$found")"; then
    way=restart
  elif [ -e acls ] && ! fits "$1" acls "$(sed -n 2p <<< "$found")"; then
    way=grant
    # Brokers read the users of PLAIN when they start.
    if [ "$CLIENT_MECHANISM" = PLAIN ]; then way=restart; fi
  fi
  if [ -z "$way" ]; then return; fi
  rank=$(ask_node "$instance" rank "$1") || fail "broker $1 doesn't say whether it is up, so nothing is changed"
  echo "$rank $1 $way"
}

# fits BROKER PART MARK: whether a broker may keep a part that it has. `render` judges that, and keeps the marks of what fits.
fits() {
  local marks
  [ -r cluster.json ] || fail "cluster.json isn't here, which says what the brokers may keep: render again"
  marks=$(awk -F '"' -v broker="$1" -v key="fits.$2" '
    /^  "/ { all = $2 == "instances" }
    /^    "[0-9]+": / { own = $2 == broker }
    $2 == key && (all || own) { print $4 }' cluster.json)
  [[ " $marks " = *" $3 "* ]]
}

# Prints the mark of the launch that an instance comes from, which stands in its user-data; none for one of an earlier version.
launch_of() {
  local data
  data=$(aws ec2 describe-instance-attribute --instance-id "$1" --attribute userData --query UserData.Value) || exit
  data=$(base64 --decode <<< "$data" | gzip -dcf | sed -n '2s/.*, launch \([0-9a-f]*\)$/\1/p') || true
  echo "${data:-none}"
}

# parts_of BROKER INSTANCE: prints the marks of the node's compose file and list of users, and who has a vote. A node that boots
# answers later. One that can't be asked isn't known to differ, so it is left alone.
parts_of() {
  local found status end=$((SECONDS + PATIENCE)) said=''
  while true; do
    status=0
    found=$(on_instance "$2" "for file in docker-compose.yml acls; do
        sudo cat /etc/kafka-node/\$file 2> /dev/null | sha256sum | cut -c -8
      done
      sudo cat /etc/kafka-node/docker-compose.yml | grep -E 'SERVERS|VOTERS' || true" 2> "$scratch/parts") || status=$?
    if [ $status = 0 ]; then break; fi
    if [ $status != 255 ] || [[ $options = *--dry-run* ]] || ((SECONDS >= end)); then
      fail "broker $1 can't be asked what it has, so nothing is changed: $(tail -n 1 "$scratch/parts"). If it is broken: $self replace $1"
    fi
    if [ -z "$said" ]; then say "waiting, because broker $1 doesn't answer: $(tail -n 1 "$scratch/parts")"; fi
    said=yes
    sleep 5
  done
  echo "$found"
}

# Prints who has a vote. The controllers' port is another when a cluster is secured, and they are the same.
quorum() { grep -E 'ZOOKEEPER_SERVERS|QUORUM_VOTERS' | sed 's/:[0-9]*//g'; }

restart() {
  local store=''
  await "$1"
  say "broker $1: restarting Kafka with its new compose file"
  # On nodes of version 0.2 Schema Registry has one key for all that it does.
  if [ -e acls ]; then
    store="sudo bash -c '. /etc/kafka-node/node.env; cd \$MOUNT/.certificates/schema-registry 2> /dev/null || exit 0
      if [ ! -e https.p12 ]; then ln -s node.p12 https.p12; fi'; "
  fi
  bring "$1" "${store}sudo systemctl restart kafka-node"
  await
}

grant() {
  say "broker $1: new users and rights"
  # One node tells Kafka of them for all.
  bring "$1" "sudo bash -c 'set -o pipefail; . /etc/kafka-node/node.env
    case \" \$STEPS \" in *[-\\ ]users\\ *) kafka-node users | sed -n \"/no longer in the profile/p\" ;; esac'"
}

# bring BROKER COMMAND: gives the node its new files, and runs the command by which they take effect. If that fails, the old files come
# back and take effect, by which the next roll knows that there is something to do. The node does this by itself, also when the connection breaks.
bring() {
  local instance file files=''
  instance=$(instance "$1")
  for file in "broker-$1/docker-compose.yml" acls; do
    if [ -e "$file" ]; then
      send_file "$instance" "$file" "/etc/kafka-node/${file##*/}.new"
      files="$files ${file##*/}"
    fi
  done
  on_instance "$instance" "trap '' HUP
    put() { sudo cat /etc/kafka-node/\$1 | sudo tee /etc/kafka-node/\$2 > /dev/null; }
    for file in$files; do put \$file \$file.old; put \$file.new \$file; done
    status=0
    $2 || { status=1; for file in$files; do put \$file.old \$file; done; $2 || true; }
    for file in$files; do sudo rm -f /etc/kafka-node/\$file.old /etc/kafka-node/\$file.new; done
    exit \$status" ||
    fail "broker $1 didn't take its new files, see above. Mend that, and run this again"
}

## move BROKER,BROKER...
##   Spreads the partitions of all topics over these brokers, at 50 MB a second, and takes that limit away at the end. When it is
##   run again, it goes on with what it had begun.
run_move() {
  local instance broker answer said=''
  take_lock
  await
  for broker in $(tr , ' ' <<< "$1"); do
    instance=$(need_instance "$broker")
    answer=$(ask_node "$instance" describe "$broker")
    answer=${answer%%$'\n'*}
    case $answer in
      *' volume 8'?% | *' volume 9'?% | *' volume 100%') fail "the disk of broker $broker is ${answer##* } full, and moving fills it first." \
        "Write a larger data.volume.size into the profile, render, and launch" ;;
    esac
  done
  while answer=$(ask_node "$instance" spread "$1") || fail "nothing is moved, see above"; [ "$answer" ]; do
    if [ "$answer" != "$said" ]; then say "$answer"; fi
    said=$answer
    sleep 10
  done
  echo "the partitions are on brokers $1, and the limit is gone"
}

## delete [--and-data]
##   Ends all that `launch` made but names in a hosted zone of yours, after you have typed the cluster's name. The data volumes stay,
##   and are billed, unless you say --and-data.
run_delete() {
  local volume answer='' records left fate='stay, and are billed'
  take_lock
  [ -e launched-in ] || fail "AWS has nothing of $CLUSTER in this account and region, and from this folder nothing was launched"
  # What a restore has put aside is the cluster's too.
  DATA_VOLUMES=$(awk 'NF && !seen[$2]++' <<< "$DATA_VOLUMES"$'\n'"$ASIDE" | sort -n)
  find_made
  records=$(find_records)
  if [[ $options = *--and-data* ]]; then fate='are DELETED, with all records in them'; fi
  say "These instances end:"
  awk '{print NF ? "  broker " $1 ": " $2 ", " $5 : "  none"}' <<< "$INSTANCES" >&2
  say "With them goes $MADE."
  say "These data volumes $fate:"
  list_volumes <<< "$DATA_VOLUMES" >&2
  list_unknown >&2
  if [ "$records" ]; then say "These names, which others have written into the cluster's hosted zone, go with it:"$'\n'"$records"; fi
  if [ -z "$yes" ]; then
    printf "Type the cluster's name to go on: " >&2
    read -r answer || say
    [ "$answer" = "$CLUSTER" ] || fail "nothing is deleted, since that isn't the name $CLUSTER. Without a terminal say --yes"
  fi
  remove
  if [ "${BUNDLE_PATH-}" ]; then delete_bundle; fi
  left=$(instances | awk '{print $2}')
  [ -z "$left" ] || fail "these instances still run, and nothing knows them any more. See why, and end them in the EC2 console:" $left
  if [ "$(snapshots || true)" ]; then say "its snapshots stay, and are billed: docs/delete.md says how to delete them"; fi
  if [[ $options = *--and-data* ]]; then
    for volume in $(awk '{print $2}' <<< "$DATA_VOLUMES"); do
      if aws ec2 wait volume-available --volume-ids "$volume"; then aws ec2 delete-volume --volume-id "$volume" && continue; fi
      left="$left $volume"
    done
    [ -z "$left" ] || fail "these volumes stay, as AWS says above. Mend that, and run this again:$left"
    if [ "${AUTHORITY_PARAMETER-}" ]; then remove_authority; fi
    rm -f launched-in
    echo "$CLUSTER is deleted. Remove this folder too, or the next render takes it for a cluster that runs"
  else
    echo "$CLUSTER is deleted. $self launch makes it anew, with the data volumes that stay"
  fi
}

# On a node, as root, runs what stands from here to "Here again". It uses only what nodes of every release have.

# look [BROKER HOST [lead_without]]: says what is wrong with the brokers, their partitions, and the quorum. What the named broker lacks
# doesn't count.
look() {
  local without=${1-}
  "${3:-look_for_others}" "$without" || return 0
  # The named broker counts as in sync, and as the leader where no other is.
  topics --describe | awk -F'\t' -v OFS='\t' -v id="$without" '
    /Partition: / && $5 ~ "[ ,]" id "(,|$)" && $6 !~ "[ ,]" id "(,|$)" { $6 = $6 ($6 ~ /[0-9]/ ? "," : "") id }
    /Partition: / && $6 == "Isr: " id { $4 = "Leader: " id }
    { print }' | count_late || echo "the brokers don't answer"
  look_at_quorum "$without" "${2-}"
}

# look_for_others BROKERS: fails if a broker isn't registered that isn't one of these, and says which.
look_for_others() {
  local broker found
  found=" $(list_brokers) "
  for broker in $BROKERS; do
    if [[ " $1 " != *" $broker "* && $found != *" $broker "* ]]; then echo "broker $broker isn't registered" && return 1; fi
  done
}

# lead_without BROKERS: these have lost their data. Where they were the last in sync, a copy that was behind leads from now on. Else they
# would lead with blank volumes, and the others would drop what they have. Fails if it can't, and says why.
lead_without() {
  local change
  look_for_others "$1" || return
  if all_lead "$1"; then return; fi
  if [[ $RELEASE = 5.3.* ]]; then
    # kafka-leader-election came with Kafka 2.4 (KIP-460). Before that, the controller elects when this setting is turned on
    # (`DynamicLogConfig` in core/src/main/scala/kafka/server/DynamicBrokerConfig.scala of github.com/apache/kafka).
    for change in '--add-config unclean.leader.election.enable=true' '--delete-config unclean.leader.election.enable'; do
      tool timeout 50 kafka-configs --bootstrap-server $BOOTSTRAP --entity-type brokers --entity-default --alter $change > /dev/null
      sleep 5
    done
  else
    # The tool fails if a partition has no other copy.
    tool timeout 100 kafka-leader-election --bootstrap-server ${BOOTSTRAP/--command-config/--admin.config} --election-type unclean \
      --all-topic-partitions &> /dev/null || true
    sleep 5
  fi
  all_lead "$1" || { echo "partitions have no leader" && return 1; }
}

# all_lead BROKERS: whether each partition has a leader that has a copy on other brokers than these.
all_lead() {
  topics --describe | awk -F'\t' -v lost=" $1 " '
    /Partition: / && !/Leader: [0-9]/ {
      for (i = split(substr($5, 11), ids, ","); i; i--) if (!index(lost, " " ids[i] " ")) late = 1
    }
    END { exit late }'
}

# describe BROKER: prints a line on how it is, and how full its volume. Below stands what the node itself finds wrong.
describe() {
  local registered use certificates='' faults=''
  # Nodes of earlier releases find nothing.
  if grep -qs ^find_faults /usr/sbin/kafka-node; then
    faults=$(/usr/sbin/kafka-node status | sed '/^Filesystem /,$d; /^all is well$/d') || true
    registered=$(sed -n '1s/.* sees brokers: //p' <<< "$faults")
    faults=$(sed 1d <<< "$faults")
  else
    registered=$(list_brokers)
  fi
  use=$(df --output=pcent "$MOUNT" | tail -n 1 | xargs)
  if ! mountpoint -q "$MOUNT"; then use=missing; fi
  if type is_renewed &> /dev/null && ! is_renewed; then certificates='certificates not renewed, '; fi
  if [[ " $registered " = *" $1 "* ]]; then
    echo "up, sees $registered, ${certificates}volume $use"
  else
    echo "not up, volume $use, $(journalctl -b -u kafka-node -n 1 -o cat)"
  fi
  if [ "$faults" ]; then echo "$faults"; fi
  if [ "$faults" ] || [[ " $registered " != *" $1 "* ]]; then find_causes; fi
}

# Says what the containers' and the steps' messages of the last minutes mean.
find_causes() {
  local messages name heap
  messages=$(
    for container in $(docker ps -a --format '{{.Names}}'); do docker logs --since 5m -n 500 "$container" 2>&1; done
    journalctl -b -u kafka-node -n 20 -o cat
  )
  sed -nE "
    s/.*UnknownHostException: ([^ :]+).*/the name \1 has no address: write it into DNS/p
    s/.*Recovering unflushed.*/Kafka reads its logs after a hard stop, which takes minutes: don't touch the other brokers/p
    s/.*No space left on device.*/a disk is full: enlarge it/p
    s/.*toomanyrequests.*/the registry allows no more downloads for some hours: sudo docker login, with an account of Docker Hub/p
  " <<< "$messages" | sort -u
  heap=$(sed -n 's/.*failed to map \([0-9]*\) bytes.*/\1/p' <<< "$messages" | tail -n 1)
  if [ "$heap" ]; then
    echo "Java wants $((heap >> 20)) MB for a heap, and the instance has $(awk '/^MemTotal/ {print int($2 / 1024)}' /proc/meminfo) MB of memory:" \
      "take a smaller heap or a larger instance.type"
  fi
}

# rank BROKER: prints 0 where it is down, 2 where the quorum's leader is, else 1.
rank() {
  if [[ " $(list_brokers) " != *" $1 "* ]]; then echo 0; elif leads "$1"; then echo 2; else echo 1; fi
}

# spread BROKERS: plans which copies go where, keeps the plan on the volume, and begins. Run again, it says how many partitions are on
# their way. When it says nothing, all have arrived, and Kafka's tool has taken the limit away.
spread() {
  local plan=$MOUNT/.move-$1 topics answer
  if [ ! -s "$plan" ]; then
    topics=$(topics --list | sed 's/.*/{"topic": "&"}/' | paste -sd , -)
    answer=$(reassign --generate --broker-list "$1" --topics-to-move-json-file <<< "{\"version\": 1, \"topics\": [$topics]}")
    if [[ $answer != *Proposed* ]]; then echo "$answer" >&2 && return 1; fi
    grep '^{' <<< "$answer" | tail -n 1 > "$plan"
  fi
  answer=$(reassign --verify --reassignment-json-file < "$plan") || return
  if grep -q 'still in progress' <<< "$answer"; then
    echo "partitions on their way: $(grep -c 'still in progress' <<< "$answer")"
  elif grep -qE 'no active reassignment| failed$' <<< "$answer"; then
    answer=$(reassign --execute --throttle 50000000 --reassignment-json-file < "$plan")
    if [[ $answer != *Successfully* ]]; then rm "$plan" && echo "$answer" >&2 && return 1; fi
    echo "the move has begun"
  else
    rm "$plan"
  fi
}

# reassign OPTION...: runs the tool, whose last option is the file in standard input. Up to Kafka 2.5 it asks ZooKeeper.
reassign() {
  local servers="--bootstrap-server $BOOTSTRAP"
  if ((${RELEASE%%.*} < 6)); then servers="--zookeeper $(docker exec broker printenv KAFKA_ZOOKEEPER_CONNECT)"; fi
  tool timeout 60 sh -c 'cat > /var/tmp/move && exec kafka-reassign-partitions "$@" /var/tmp/move' sh $servers "$@"
}

# Prints the brokers that this one sees, and succeeds if it is one of them.
list_brokers() {
  tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null |
    sed -n '\|ERROR|!s/.* (id: \([0-9]*\) .*/\1/p' | sort -n | xargs | sed "/\b$BROKER_ID\b/!q1"
}

# Says how many of the partitions that kafka-topics lists lack a copy or a leader.
count_late() {
  awk -F'\t' '
    /Partition: / { all++; late += !/Leader: [0-9]/ || split(substr($6, 6), ids, ",") < split($5, ids, ",") }
    END { if (late) print late " of " all " partitions lack copies" }'
}

topics() { tool timeout 50 kafka-topics --bootstrap-server $BOOTSTRAP "$@"; }

# Runs one of Kafka's tools in the broker's container, without the broker's Java options.
tool() {
  local terminal=''
  docker_runs
  # For Ctrl-C.
  if [ -t 0 ] && [ -t 1 ]; then terminal=-t; fi
  docker exec -i $terminal broker sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
}

# Without the volume, Docker's commands hang.
docker_runs() { systemctl -q is-active docker || fail "Docker doesn't run"; }

# A controller may be two records behind. Its node id is its broker's, or 10,000 more.
look_at_quorum() {
  ask_quorum | awk -v without="$1" '
    !lag { for (i = 1; i <= NF; i++) if ($i == "Lag") lag = i; next }
    $NF != "Observer" && $lag > 2 && $1 != without && $1 != without + 10000 { print "controller " $1 " is behind" }' ||
    echo "the controllers have no majority"
}

# leads BROKER: whether the quorum's leader is on its node.
leads() { ask_quorum | grep -E "^($1|$(($1 + 10000)))[^0-9].*Leader" > /dev/null; }

ask_quorum() { tool timeout 60 kafka-metadata-quorum --bootstrap-server $BOOTSTRAP describe --replication; }

# Makes the topic `first` if it isn't there, writes a record, and prints one that it reads.
try_record() {
  local count topics made error servers=--bootstrap-server
  topics=$(topics --list) || return
  if ! grep -qx first <<< "$topics"; then
    count=$(wc -w <<< "$BROKERS")
    made=$(topics --create --topic first --partitions 3 \
      --replication-factor $((count < 3 ? count : 3))) || { echo "$made" >&2 && return 1; }
  fi
  # The producer has the general option since Kafka 2.5 (KIP-499). If it can't write, it says so, and ends well.
  if [[ $RELEASE = 5.[34].* ]]; then servers=--broker-list; fi
  error=$(echo hello | tool timeout 60 kafka-console-producer $servers ${BOOTSTRAP/--command-config/--producer.config} --topic first 2>&1 > /dev/null) ||
    error="ERROR $error"
  if [[ $error = *ERROR* ]]; then echo "$error" >&2 && return 1; fi
  tool timeout 60 kafka-console-consumer --bootstrap-server ${BOOTSTRAP/--command-config/--consumer.config} --topic first --from-beginning \
    --max-messages 1 --timeout-ms 50000 | grep .
}

# Here again.

# ask_node INSTANCE FUNCTION ARGUMENT...: runs one of these functions on a node, which has two minutes unless `within` says more.
ask_node() {
  local script within=${within:-$(at_most 120)}
  script="set -o pipefail; BROKERS='$BROKERS' RELEASE=$RELEASE; . /etc/kafka-node/node.env
    fail() { echo \"\$*\" >&2; exit 1; }
    $(sed -n '/^# On a node/,/^# Here again/p' "${0##*/}")
    $(printf '%q ' "${@:2}")"
  on_instance "$1" "sudo bash -c \"\$(echo $(encode <<< "$script") | base64 --decode)\""
}

# await [BROKER [lead_without]]: waits until nothing has been wrong for 30 seconds, but with the named broker, and says what it waits for.
# If that has lost its data, the others lead first.
await() {
  local without=${1-} since='' end=$((SECONDS + PATIENCE)) reason said='' instance answer
  if [ "$without" = "$BROKERS" ]; then return; fi
  if [ "$without" ]; then say "broker $without: seeing that all others are in sync"; fi
  while true; do
    INSTANCES=$(instances)
    if [ "$DOMAIN" ] && [ -z "$without" ]; then point_names; fi
    reason="no instance runs yet"
    for instance in $(awk -v id="$without" '$1 != id && $3 == "running" {print $2}' <<< "$INSTANCES"); do
      if answer=$(ask_node "$instance" look "$without" "$(node "$without" 2)" "${2-}" 2> "$scratch/error"); then reason=$answer && break; fi
      reason="$instance doesn't answer: $(tail -n 1 "$scratch/error")"
      [[ $reason != *AccessDenied* && $reason != *ExpiredToken* ]] || fail "$reason"
    done
    if [ "$reason" ]; then
      if [ "$reason" != "$said" ]; then say "waiting, because $reason${hint:+. $hint}"; fi
      ((SECONDS < end)) || fail "waited long enough: $reason. See $self status${after:-, and then run this again}"
      since=''
    else
      since=${since:-$SECONDS}
      if ((SECONDS >= since + CALM)); then break; fi
    fi
    said=$reason
    sleep 5
  done
  if [ "$without" ]; then return; fi
  # From now on the cluster has been up, and what a restore has made are volumes like any other.
  note "up $BROKERS"
  settle_volumes
}

# show_help [COMMAND]: what stands behind ## before its function, or before all.
show_help() {
  echo "usage: $self [--verbose] [--yes] COMMAND"
  echo "  --verbose shows each call of AWS, and --yes answers every question"
  sed -n 's/^## /  /p' "${0##*/}" | awk -v name="${1-}" '/^  [a-z]/ {shown = name == "" || $1 == name} shown'
}

misused() {
  say "cluster.sh: $*"
  show_help "${usage:+$name}" >&2
  exit 64
}

verbose=''
yes=''
name=''
usage=''
options=''
operands=''
while (($#)); do
  case $1 in
    --help | -h) options=--help ;;
    --verbose) verbose=yes ;;
    --yes) yes=yes ;;
    -*) options="$options $1" ;;
    *) if [ "$name" ]; then operands="$operands $1"; else name=$1; fi ;;
  esac
  shift
  # What follows the broker belongs to the command that runs there.
  if [ "$name" = shell ] && [ "$operands" ]; then break; fi
done
if [ -z "$name" ] || [[ $options = --help* ]]; then
  show_help "$name"
  exit
fi
usage=$(grep -E "^## $name( |\$)" "${0##*/}") || misused "there is no command $name"
for option in $options; do
  [[ $usage = *"[$option]"* ]] || misused "$name has no option $option"
done
if (($(wc -w <<< "$operands") > $(grep -o ' \[*[A-Z]' <<< "$usage" | wc -l))); then misused "this is more than $name takes:$operands"; fi
if [[ $usage = *" BROKER"* ]]; then
  if [[ $operands = *,* && $usage != *,* ]]; then misused "$name takes one broker"; fi
  for broker in $(tr , ' ' <<< "${operands:-none}"); do
    [ "$(node "$broker" 1)" ] || misused "name a broker of $CLUSTER: $BROKERS"
  done
fi
# Nodes encrypt their answers to this script.
type openssl &> /dev/null || fail "this needs openssl, which isn't installed here"
find_place
"run_$name" $operands "$@"
