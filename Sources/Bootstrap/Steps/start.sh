#!/bin/bash
# Starts the broker.
step_start() {
  start_docker
  compose up -d --pull missing --quiet-pull $BROKER_SERVICES
}
