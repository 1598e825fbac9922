#!/bin/bash
# Loaded by node.env, so that the rendered code runs unchanged. It lists the external commands of each step in /run/commands, as
# "STEP NAME CALL_STACK". If FAULT is "COUNT STEP NAME CALL_STACK", that call fails in the first attempt. So do all later commands of
# the step, and the step itself, because a loop or `|| true` would otherwise hide the fault.

intercept() {
  local call="$swept_step $1 ${BASH_LINENO[*]:1}"
  echo "$call" >> /run/commands
  if [ "${FAULT#* }" = "$call" ] && [ "$(command grep -cxF "$call" /run/commands)" = "${FAULT%% *}" ]; then : > /run/failed; fi
  [ ! -e /run/failed ] && command "$@"
}

if [[ ${IN_RUNNER-} && ! -v swept_step && ! -e /run/retried && (${FAULT-} = none || ${FAULT-} =~ ^[0-9]+\ $1\ ) ]]; then
  export swept_step=$1
  # shellcheck disable=SC1091  # written by prepare_instance
  . /sweep/wrappers
  trap '[ ! -e /run/failed ] || exit 1' EXIT
fi
