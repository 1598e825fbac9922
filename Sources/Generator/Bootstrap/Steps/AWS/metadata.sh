#!/bin/bash
# Adds values from the instance metadata, such as the public address, to Compose's variables.
step_metadata() {
  local pair value lines=''
  for pair in $INSTANCE_METADATA; do
    value=$(instance_metadata "${pair#*=}")
    lines+="${pair%%=*}=$value"$'\n'
  done
  write_env "$lines"
}
