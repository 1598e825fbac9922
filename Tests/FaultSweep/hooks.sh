#!/bin/bash
# cluster.sh reads this file first, as BASH_ENV. It makes a run repeatable.
unset BASH_ENV

# The local API changes state at once. The loop that watches a deployment would make a random number of calls, so it ends here.
sleep() { [ "${FUNCNAME[1]-}" != watch_deployment ]; }

# Tags contain the time.
date() { command date -d "@$NOW" "$@"; }

if [ "${CHECKPOINT_BUILTIN-}" ]; then
  enable -f "$CHECKPOINT_BUILTIN" checkpoint
  set -o functrace
  trap checkpoint DEBUG
fi
