#!/bin/bash
# cluster.sh reads this file first, as BASH_ENV. It makes a run repeatable.
unset BASH_ENV

# The local API changes state at once. The loop that watches a deployment would make a random number of calls, so it ends here.
sleep() { [ "${FUNCNAME[1]-}" != watch_deployment ]; }

ssh-keygen() { printf 'ssh-ed25519 %080d\n' 0 | tee "${!#}" > "${!#}.pub"; }

# Encryption is random, so reuse the result for the same content and certificate. The calls that carry it can then be answered from memory.
openssl() {
  local content saved
  if [ "$1 ${2-}" != 'smime -encrypt' ]; then command openssl "$@"; return; fi
  content=$(base64)
  saved=$LOCAL_AWS/encrypted-$(cat - "${!#}" <<< "$content" | cksum)
  [ -s "$saved" ] || base64 --decode <<< "$content" | command openssl "$@" > "$saved"
  cat "$saved"
}

# Tags contain the time.
date() { command date -d "@$NOW" "$@"; }

# Once it is unset, SECONDS is an ordinary variable.
unset SECONDS
SECONDS=0

# describe_shell ARGUMENT...: writes what the rest of the run depends on, apart from files and AWS.
describe_shell() {
  { echo "$* $BASH_COMMAND ${BASH_LINENO[*]}" && declare -p; } > "$CHECKPOINT_SHELL"
}

if [ "${CHECKPOINT_BUILTIN-}" ]; then
  # Use files for here-strings, as bash did before 5.1. A copy of the shell could not reread a pipe.
  BASH_COMPAT=5.0
  enable -f "$CHECKPOINT_BUILTIN" checkpoint
  set -o functrace
  # A copy resumes in a directory that has been deleted and restored since.
  trap 'last_status=$?; if checkpoint is-due; then describe_shell "$@"; checkpoint; cd "$PWD"; fi' DEBUG
fi
