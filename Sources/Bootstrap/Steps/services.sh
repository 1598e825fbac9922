#!/bin/bash
# Starts the companion services.
step_services() {
  # Start the services one at a time, so that an image that can't be pulled does not block the other services.
  compose config --services | xargs -n 1 "$0" compose up -d --pull missing --quiet-pull
}
