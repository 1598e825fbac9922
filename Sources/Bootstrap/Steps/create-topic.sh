#!/bin/bash
# create_topic NAME OPTION...: creates a topic unless it exists. Don't use --if-not-exists, which needs Kafka 2.6 or later.
create_topic() { grep -Fx "$1" <<< "${known=$(topics --list)}" || topics --create --topic "$@"; }
