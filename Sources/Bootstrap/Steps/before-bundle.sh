#!/bin/bash
# Docker's unit and the commands of kafka-node call these functions before the bundle defines them. At that time no volume is
# mounted and no container exists.
# shellcheck disable=SC2317  # the bundle defines these functions again
if [ ! -e /etc/kafka-node/bundle.sh ]; then
  check_volume() { :; }
  stop_containers() { :; }
  list_brokers() { false; }
  docker_runs() { fail "the bundle is not installed yet."; }
  compose() { docker_runs; }
  run_tool() { docker_runs; }
  show_status() {
    if [ "$1" = --json ]; then echo '{"up": false, "sees": [], "steps": {}, "text": []}'; else list_steps; fi
    docker_runs
  }
fi
