#!/bin/bash
# Starts the companion services.
step_services() {
  # One at a time, so that an image that can't be pulled does not block the others.
  compose config --services | xargs -n 1 "$0" compose up -d --pull missing --quiet-pull
}
