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

# A command is a program or a function. A node has only the functions that its cluster needs.
has_command() {
  type "$@" &> /dev/null
}
