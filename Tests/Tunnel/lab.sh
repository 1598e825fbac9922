#!/bin/bash
# Functions for tests of `cluster.sh tunnel`, with the stand-ins in bin/. Source this file in a new network namespace.
ip link set lo up
export LAB=$PWD PATH=${BASH_SOURCE[0]%/*}/bin:$PATH

# instances BROKER:ID...: sets the running instances.
instances() {
  local instance
  for instance in "$@"; do echo "${instance/:/ } running 10.0.0.1 m5.large None us-east-1a None"; done > instances.new
  mv instances.new instances
}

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
ask() { (exec 3<> "/dev/tcp/127.0.0.1/$1" && echo >&3 && head -n 1 <&3); }

# occupy PORT: starts another program on a local port.
occupy() {
  session-manager-plugin other 0 "$1" > /dev/null &
  eventually test -s "$1.pid"
}
