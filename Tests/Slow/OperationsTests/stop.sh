#!/bin/bash
# The scenario of StopTests, which defines the functions that it calls.
suspended() {
  aws autoscaling describe-auto-scaling-groups --output text \
    --query "AutoScalingGroups[?starts_with(AutoScalingGroupName, '$CLUSTER-')].SuspendedProcesses[].[ProcessName]" | grep -c HealthCheck || true
}
instances > first
volumes > data
failed cluster stop
instances | cmp - first
: > lab/calls
cluster stop --yes | sed -n "1s,[.].*,,p"
grep -oE 'suspend-processes|docker stop|stop-instances' lab/calls | uniq | xargs
echo "running: $(instances | wc -l), suspended: $(suspended)"
for command in status launch roll 'replace 1' lag 'logs 1' connect; do
  # shellcheck disable=SC2086  # a command and its argument
  failed cluster $command | tail -n 1
done | uniq
cluster stop --yes > /dev/null
fault 'ec2 start-instances*' 'An error occurred (InsufficientInstanceCapacity)'
failed cluster start | grep -o 'could not start'
fault 'ec2 delete-tags*' 'Connection was closed'
failed cluster start
rm lab/fail
failed cluster replace 1
cluster start
instances | cmp - first
volumes | cmp - data
echo "suspended: $(suspended)"
cluster status | tail -n 1
cluster logs 1 schema-registry
