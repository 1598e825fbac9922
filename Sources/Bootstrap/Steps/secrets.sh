#!/bin/bash
# Generates passwords once and keeps them on the volume, readable only by root. Compose reads them from .env.
step_secrets() {
  local name file=$MOUNT/.kafka-node copy=${COMPOSE_FILE%/*}/.env
  umask 077
  touch "$file"
  for name in $SECRETS; do
    grep -q "^$name=." "$file" || echo "$name=$(tr -d - < /proc/sys/kernel/random/uuid)" >> "$file"
  done
  sync "$file"
  # Copy the file only if it has changed, so that a reboot works even if the root volume is full.
  cmp -s "$file" "$copy" || cp "$file" "$copy"
}
