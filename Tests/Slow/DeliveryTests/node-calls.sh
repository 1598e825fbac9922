#!/bin/bash
# Sourced by NodePermissionTests beside cluster.yaml. Launches the cluster, and runs the boot steps that call AWS as one of its nodes.
# Prints the calls in the steps' source that did not run, and the answer to attaching a foreign volume.
# shellcheck disable=SC1090,SC1091,SC2034,SC2317,SC2329  # The steps are sourced, and use these variables and functions.
steps=$CHECKOUT/Sources/Generator/Bootstrap/Steps
mkdir lab etc
touch lab/no-claim etc/broker.env
"$PROGRAM" render cluster.yaml >&2
export CLUSTER
LAB=$PWD/lab PATH=$CHECKOUT/Tests/Harnesses/LocalAWS/nodes:$CHECKOUT/Tests/Harnesses/LocalAWS/bin:$PATH PATIENCE=0 "output/$CLUSTER/cluster.sh" launch --no-wait >&2
export AWS_DEFAULT_OUTPUT=text AWS_MAX_ATTEMPTS=1
node=$(aws ec2 describe-instances --filters "Name=tag:kafka-cluster,Values=$CLUSTER" --query 'Reservations[0].Instances[0].InstanceId')
aws ec2 describe-instance-attribute --instance-id "$node" --attribute userData --query UserData.Value | base64 --decode | gzip -dcf |
  python3 -c 'import sys, yaml
print(*(file["content"] for file in yaml.safe_load(sys.stdin)["write_files"] if file["path"].endswith("/node.env")))' > etc/node.env
foreign=$(aws ec2 create-volume --availability-zone ap-northeast-2a --size 1 --query VolumeId)

# The steps run to their end whatever the API answers: only its evaluation of each call counts.
(
  set +e
  # The bundle is downloaded but not installed, because it would write to this machine's /etc.
  sed "s:/etc/kafka-node:$PWD/etc:g; /install_bundle/d" etc/node.env "$steps"/*/{aws,instance-tag,claim,route53,leave,signal,alarms,lifecycle-hook,bundle,ca-parameter}.sh > steps.sh
  . ./steps.sh
  MOUNT=$PWD BROKER_ID=${BROKER_ID:-1} HOST=${HOST:-kafka-1.$CLUSTER.internal}
  aws() {
    echo "$1 $2" >> called
    # moto has no signals, no lifecycle actions, and no instance that stays in shutting-down.
    case $2 in
      signal-resource | *-lifecycle-action*) AWS_SESSION_TOKEN=ask-$AWS_SESSION_TOKEN env aws "$@" 2> /dev/null || true ;;
      describe-instances) env aws "$@" > /dev/null && echo shutting-down ;;
      *) env aws "$@" ;;
    esac
  }
  instance_metadata() {
    case $1 in
      instance-id) echo "$node" ;;
      local-ipv4) echo 172.31.0.9 ;;
      placement/region) echo ap-northeast-2 ;;
      *) echo ap-northeast-2a ;;
    esac
  }
  fail() { echo "$*" >&2 && exit 1; }
  systemctl() { echo poweroff.target; }
  # No disk appears, so `claim` detaches its volume again.
  for name in find_by_uuid find_by_name lsblk tee sleep topics count_under_replicated is_signed docker; do eval "$name() { :; }"; done
  for step in step_{claim,route53,leave,signal,report,lifecycle-hook,bundle} print_ca; do (as_node "$node" "$step") > /dev/null; done
)
echo "not called:$(grep -ohE '^[^#]*\baws [a-z][a-z0-9]+ [a-z]+-[a-z-]+' "$steps"/*/*.sh | sed 's/.*aws //' | grep -vxFf called | sed 's/^/ /')"
grep -q 'complete-lifecycle-action' called
echo "another volume: $(DENIED_CALLS=/dev/null as_node "$node" aws ec2 attach-volume --device /dev/sdg --instance-id "$node" --volume-id "$foreign" 2>&1 |
  grep -o UnauthorizedOperation)"
