#!/bin/bash
# Functions for tests of `cluster.sh tunnel`, against the local API. Source this file in a new network namespace.
ip link set lo up
export LAB=$PWD CLUSTER=shop POLICY=developer
touch forwarding no-claim names

# launch BROKER NAME: gives a broker a new instance, which `named` calls NAME. The file NAME holds its id.
launch() {
  aws ec2 run-instances --image-id ami-0123456789abcdef0 --query 'Instances[].InstanceId' --output text --tag-specifications \
    "ResourceType=instance,Tags=[{Key=kafka-cluster,Value=shop},{Key=kafka-broker-id,Value=$1}]" > "$2"
  echo "s/$(< "$2")/$2/" >> names
}
named() { sed -f names; }

# eventually COMMAND...: waits up to a minute for COMMAND to succeed.
eventually() {
  local end=$((SECONDS + 60))
  until "$@"; do
    ((SECONDS < end)) || { echo "timed out: $*" && cat said && return 1; }
    sleep 0.2
  done
}

# Starts the tunnel in a process group of its own, as an interactive shell does, and waits for its last instruction.
start_tunnel() {
  set -m
  output/shop/cluster.sh tunnel &> said &
  tunnel=$!
  set +m
  eventually grep -qs 'another terminal' said
}

# stop_tunnel SIGNAL: prints the exit status, and what is left behind.
stop_tunnel() {
  kill "-$1" -- "-$tunnel"
  wait "$tunnel" 2> /dev/null || echo "status $?"
  eventually is_closed
}
is_closed() { [ -z "$(ss -Hltn)" ]; }

# ask PORT: prints the instance and the port that a local port leads to.
ask() { (exec 3<> "/dev/tcp/127.0.0.1/$1" && echo >&3 && head -n 1 <&3) | named; }

# occupy PORT: starts another program on a local port.
occupy() {
  session-manager-plugin other 0 "$1" > /dev/null &
  eventually test -s "$1.pid"
}
