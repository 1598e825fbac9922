#!/bin/bash
# status.sh calls these functions before the bundle defines them.
# shellcheck disable=SC2317  # the bundle defines these functions again
if [ ! -e /etc/kafka-node/bundle.sh ]; then
  ask_brokers() { :; }
  list_brokers() { false; }
  is_docker_active() { false; }
  measure() { echo 0; }
  describe_certificates() { :; } # with renewal
  warn_of_group() { :; } # with group
  check_file_system() { :; }
fi
