#!/bin/bash
# The units and the commands of kafka-node call these functions before the bundle defines them. At that time no volume is mounted
# and no container exists.
# shellcheck disable=SC2317  # the bundle defines these functions again
if [ ! -e /etc/kafka-node/bundle.sh ]; then
  check_volume() { :; }
  step_room() { :; }
  stop_node() { systemctl stop kafka-node; }
  stop_containers() { :; }
  stop_at_shutdown() { :; }
  require_bundle() { fail "the bundle is not installed yet."; }
  compose() { require_bundle; }
  run_tool() { require_bundle; }
  show_status() {
    if [ "$1" = --json ]; then
      echo '{"up": false, "sees": [], "steps": {}, "text": []}'
    else
      list_steps
    fi
    require_bundle
  }
fi
