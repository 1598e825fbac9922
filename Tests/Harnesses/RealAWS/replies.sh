#!/bin/bash
# LAB/replies of the local API's `aws`, for ./run: gives each cluster directory its own LAB, and runs the code of `inject`.
export CLUSTER=${PWD##*/}
export LAB=$LABS/$CLUSTER
if [ ! -d "$LAB" ]; then
  mkdir -p "$LAB/node"
  echo "MOUNT=$LAB/node BOOTSTRAP=localhost:29092" > "$LAB/node/node.env"
  case $CLUSTER in
    *-pasted) echo 1 ;;
    *) seq 3 ;;
  esac > "$LAB/brokers"
fi
if [ "$1" = --version ]; then echo aws-cli/local && exit; fi
# shellcheck disable=SC1091  # written by the test
. "$LABS/inject"
if [ "$1 $2" = 'ec2 get-console-output' ]; then
  console='[   61.2] kafka-node: step disk failed: a message on the console'
  if [[ $* = *' --query '* ]]; then echo "$console"; else echo "{\"Output\": \"$console\"}"; fi
  exit
fi
PATH=${BASH_SOURCE[0]%/*}/node:$PATH
