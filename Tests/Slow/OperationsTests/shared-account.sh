#!/bin/bash
# Functions of SharedAccountTests and PasteCheckTests.
# shellcheck disable=SC1091,SC2016  # JMESPath, and AWS's $Latest
set -eu
. "${BASH_SOURCE[0]%/*}/../CommandTests/Documentation/launch.sh"

# draw [OPTION...]: renders CLUSTER with one broker, which may change in any way until its launch.
draw() {
  echo "{cluster: $CLUSTER, release: 8.3.0, delivery: [launch-template], instance: {image: ami-0123456789abcdef0},
    nodes: {count: 1, host: 'kafka-{id}.orders.internal', zones: [us-east-1a]}}" > cluster.yaml
  [ -e "output/$CLUSTER/launched-in" ] || set -- --not-launched "$@"
  "$PROGRAM" render cluster.yaml "$@" &> log
}
draw_group() { draw --set identity=volume --set 'route53={}' "$@"; }
draw_three() { "$1" --set nodes.count=3 --set 'nodes.zones=[us-east-1a, us-east-1b, us-east-1c]' "${@:2}"; }

export -f as_node
administrator() { BASH_ENV='' cluster "$@"; }
# Runs under the operator's policy, which is expected to deny some calls.
denied() { DENIED_CALLS=$PWD/expected cluster "$@"; }
said() { grep -oE -e "$1" log; }
# refused PATTERN COMMAND...
refused() { if "${@:2}"; then echo succeeded; else said "$1"; fi; }
# follow PATTERN: runs the printed AWS commands that match.
follow() { grep -oE "aws $1.*" log > commands && bash -e commands > /dev/null; }
# fail_call PATTERN ERROR
fail_call() { printf '%s\t%s\n' "$@" > lab/fail; }

new_vpc() { own_vpc | tee vpc && aws ec2 modify-vpc-attribute --vpc-id "$(< vpc)" --enable-dns-hostnames; }
new_security_group() { query GroupId ec2 create-security-group --group-name "$1" --description "$1"; }
default_subnet() { query "Subnets[?DefaultForAz && AvailabilityZone == 'us-east-1$1'].SubnetId" ec2 describe-subnets; }
running() { query "Reservations[].Instances[?State.Name == 'running'][].[${1:-InstanceId}]" ec2 describe-instances; }
records() { resources | sed -n 's/^record\t\([^\t]*\).*/\1/p' | paste -sd ' '; }

# put_record HOST ADDRESS
put_record() {
  aws route53 change-resource-record-sets --hosted-zone-id "$(zones)" \
    --change-batch "Changes=[{Action=UPSERT,ResourceRecordSet={Name=$1,Type=A,TTL=60,ResourceRecords=[{Value=$2}]}}]" > /dev/null
}

# latest TEMPLATE FILTER: applies a jq filter to the template's latest version.
latest() {
  aws ec2 describe-launch-template-versions --launch-template-name "$1" --versions '$Latest' --output json |
    jq -r ".LaunchTemplateVersions[0].LaunchTemplateData | $2"
}
edit_template() { aws ec2 create-launch-template-version --launch-template-name "$1" --launch-template-data "$(latest "$@")" > /dev/null; }
