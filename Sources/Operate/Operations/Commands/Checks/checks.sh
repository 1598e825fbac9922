# Checks that instances can be terminated and launched.
# check_zones ROWS: checks that each volume is in its broker's zone, because EBS cannot attach across zones. A row is "BROKER VOLUME ZONE".
check_zones() {
  local broker volume zone expected advice
  while read -r broker volume zone; do
    expected=$(node "$broker" zone)
    # Without data.claim or a subnet in the profile, the instance is launched in the volume's zone.
    if [ -z "$CLAIMS$(node "$broker" subnet)" ]; then continue; fi
    if [ "${expected:-$zone}" = "$zone" ]; then continue; fi
    advice="see docs/recover.md to move the broker with $self relocate or $self restore"
    may_have_run || advice="if the cluster has never run, start over with $self delete --and-data"
    fail "broker $broker is in $expected, but its data volume $volume is in $zone. Restore the previous zone in the profile, or $advice."
  done <<< "$1"
}

# check_group_zones BROKERS [own]: exits unless the brokers' Auto Scaling groups can launch in the new zones. With `own`, checks only the
# user's own groups, which no deployment updates.
check_group_zones() {
  local broker group zones
  if [[ ${2-} && $SCALING_GROUPS ]]; then return; fi
  for broker in $1; do
    for group in $(instances group "broker=$broker" group!=None | grep . || echo "${pasted_group-}"); do
      zones=$(describe_group "$group" 'AvailabilityZones[]') || exit
      grep -qwF "$(node "$broker" zone)" <<< "$zones" ||
        fail "the Auto Scaling group $group cannot launch in $(node "$broker" zone). Suspend its process AZRebalance, replace its subnet" \
          "in the old zone with one in the new zone, and run this command again."
    done
  done
}

# check_successors BROKERS: exits unless their instances can be terminated, and new ones can be launched.
check_successors() {
  local outdated
  check_not_suspended "$1"
  check_can_terminate "$(instances id "broker=$1")"
  check_can_launch "$1"
  check_capacity "$1"
  check_network
  outdated=$(outdated_own_templates "$1" | first)
  [ -z "$outdated" ] || fail "$outdated, so nothing was changed. If the Auto Scaling group or its launch template is your own, update it" \
    "yourself. $self launch --no-wait deploys the rendered launch templates."
}

check_not_suspended() {
  local suspended
  suspended=$(suspended_groups "broker=$1") || exit
  [ -z "$suspended" ] || fail "the Auto Scaling group $(first <<< "$suspended") is suspended, so it would not replace a terminated" \
    "instance. To resume it, run $self start."
}

# suspended_groups [CONDITION]: prints the Auto Scaling groups of these instances that would not replace a terminated instance (Auto Scaling
# user guide, "Considerations for suspending processes").
suspended_groups() {
  local group processes
  for group in $(instances group group!=None "$@" | sort -u); do
    processes=$(describe_group "$group" 'SuspendedProcesses[].[ProcessName]') || exit
    if grep -qxE 'Launch|Terminate|HealthCheck|ReplaceUnhealthy' <<< "$processes"; then echo "$group"; fi
  done
}

# plan_rebalancing GROUP: see suspend_rebalancing.
plan_rebalancing() {
  local processes
  processes=$(describe_group "$1" 'SuspendedProcesses[].[ProcessName]')
  [[ $processes = *AZRebalance* ]] || plan_step "Suspend the process AZRebalance of the Auto Scaling group $1."
}

# describe_group GROUP QUERY: prints nothing if the Auto Scaling group does not exist.
describe_group() { aws autoscaling describe-auto-scaling-groups --auto-scaling-group-names "$1" --query "AutoScalingGroups[].$2"; }

# tagged_groups FIELD: queries the Auto Scaling groups that have the cluster's tags, and are not being deleted.
tagged_groups() {
  or_skip 'Auto Scaling groups' aws autoscaling describe-auto-scaling-groups --query "AutoScalingGroups[?!Status &&
    Tags[?Key=='kafka-cluster' && Value=='$CLUSTER'] && !(Tags[?Key=='kafka-cluster-id' && Value!='$CLUSTER_ID'])].[$1]"
}

# check_can_terminate INSTANCES: fails if any has termination protection. Otherwise EC2 would terminate only some of them (EC2 API
# reference, TerminateInstances).
check_can_terminate() {
  local instance protected
  for instance in $1; do
    protected=$(aws ec2 describe-instance-attribute --instance-id "$instance" --attribute disableApiTermination \
      --query DisableApiTermination.Value) || exit
    [ "$protected" != True ] || fail "$instance has termination protection. To turn it off, run:" \
      "aws ec2 modify-instance-attribute --region $REGION --instance-id $instance --no-disable-api-termination"
  done
  if [ "$1" ]; then ignore_error DryRunOperation aws ec2 terminate-instances --dry-run --instance-ids $1; fi
}

# check_can_launch BROKERS: does a dry run with each broker's AMI, instance type and subnet. DryRunOperation means success. Fail only on an
# invalid value: an IAM policy may deny the dry run because it omits other launch settings.
check_can_launch() {
  local broker image subnet result
  check_public_addresses "$1"
  for broker in $1; do
    image=$(node "$broker" image)
    image=$(resolve_image "$image")
    subnet=$(node "$broker" subnet)
    subnet=${subnet:-$(instances subnet "broker=$broker" "zone=$(node "$broker" zone)" subnet!=None | first)}
    result=$(aws ec2 run-instances --dry-run --image-id "$image" --instance-type "$(node "$broker" type)" \
      ${subnet:+--subnet-id "$subnet"} 2>&1 | grep .) || true
    case $result in
      *DryRunOperation*) ;;
      *'(InvalidAMIID'* | *'(InvalidSubnetID'* | *'(InvalidParameterValue)'* | *'(Unsupported)'*)
        fail "EC2 would reject the new instance of broker $broker. Fix the profile and render again. $result" ;;
      *)
        log_once "Note: skipped the dry run of the new instances. $result"
        plan_step "EC2 did not confirm that new instances can be launched. If they cannot, a terminated broker stays down." ;;
    esac
  done
}

# resolve_image SOURCE: SOURCE is an AMI ID, or resolve:ssm:PARAMETER for the latest AMI of an operating system.
resolve_image() {
  if [[ $1 = ami-* ]]; then echo "$1" && return; fi
  aws ssm get-parameters --names "${1#resolve:ssm:}" --query 'Parameters[].[Value]' | grep ^ami- ||
    fail "found no AMI for $1 in $REGION. Set instance.image in the profile and render again."
}

# is_permitted SUBJECT COMMAND...: the policy may no longer cover a resource that the profile has dropped.
is_permitted() {
  if [[ $("${@:2}" 2>&1) != *AccessDenied* ]]; then return; fi
  plan_step "Skip $1, because AWS denies $3 $4. iam/operator.json has the permissions."
  return 1
}
