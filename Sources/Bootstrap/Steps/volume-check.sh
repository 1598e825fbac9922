#!/bin/bash
# Runs before Docker starts. Fails if both the data volume and a copy of it are attached, because the wrong one may be mounted.
# Skips the check while containers are running (each has a containerd-shim process). claim.sh has its own version.
check_volume() { pgrep containerd-shim || find_by_uuid; }
