#!/bin/bash
# Starts the broker. Companion services follow in a later step.
step_start() {
  start_docker
  compose up -d --pull missing --quiet-pull $BROKER_SERVICES
}
