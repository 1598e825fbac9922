#!/bin/bash
# name_settings_option TOOL: renames the option for the client settings in BOOTSTRAP, if the tool has its own name for it.
name_settings_option() {
  local option=--command-config
  case $1 in
    kafka-cluster) option=--config ;;
    kafka-console-consumer) option=--consumer.config ;;
    kafka-console-producer) option=--producer.config ;;
    kafka-leader-election) option=--admin.config ;;
  esac
  BOOTSTRAP=${BOOTSTRAP/--command-config/$option}
}
