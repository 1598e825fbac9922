#!/bin/bash
# Runs before Docker starts. After a power loss, Docker restarts the containers before any boot step has run.
check_volume() {
  check_claim # with claim
  # This fails if a copy of the data volume is attached, because the wrong one may be mounted. That is too late if containers are
  # running, each of which has a containerd-shim process.
  pgrep containerd-shim || find_by_uuid
  if is_volume_mounted; then
    has_free_space || fail "$FULL_MESSAGE"
    repair_time_indexes
    lock_if_blank # with blank
  fi
}
