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

is_installed() {
  type "$@" &> /dev/null
}

# A node has only the functions that its cluster needs.
is_defined() {
  declare -F "$1" > /dev/null
}
