#!/bin/bash
# Adds values from the instance metadata, such as the public address, to Compose's variables.
step_metadata() {
  local pair value
  for pair in $INSTANCE_METADATA; do
    value=$(instance_metadata "${pair#*=}")
    echo "${pair%%=*}=$value" >> "${COMPOSE_FILE%/*}/.env"
  done
}

# kafka-cloud-init 0.1 called this step `identity`.
step_identity() { step_metadata; }
