#!/bin/bash
export HOME=/root DEBIAN_FRONTEND=noninteractive LC_ALL=C

log() {
  echo "kafka-node: $*" >&2
}

fail() {
  log "$@"
  exit 1
}

# has_word LIST WORD: succeeds if the space-separated LIST contains WORD.
has_word() {
  [[ " $1 " = *" $2 "* ]]
}

# retry SECONDS COMMAND...: repeats the command until it succeeds. `set -e` does not apply within it.
retry() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < deadline)) || return
    sleep 3
  done
}

# connect HOST:PORT SCRIPT [PREFIX...]: runs the script with a TCP connection as descriptor 3.
connect() {
  "${@:3}" timeout 15 bash -c "exec 3<> /dev/tcp/${1/://} && $2" 2> /dev/null
}

# A command is a program or a function. A node has only the functions that its cluster needs.
has_command() {
  type "$@" &> /dev/null
}
