#!/bin/bash
check_format_policy() {
  [ "${FORMAT_NOW-}" ] || fail "$1 is unused, but data.format is never. To format it, run: sudo kafka-node format"
}

# The only command that formats under `data: {format: never}`. It runs the steps up to `disk`, so their checks apply.
step_format() {
  local step
  for step in ${STEPS%% disk *} disk; do FORMAT_NOW=yes "$0" "$step"; done
}
