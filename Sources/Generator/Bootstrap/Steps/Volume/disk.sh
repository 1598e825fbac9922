#!/bin/bash
# Formats the data volume if it is unused.
step_disk() {
  local disk
  disk=$(find_by_uuid)
  if [ -z "$disk" ]; then
    check_disks_readable
    disk=$(find_by_name) || fail "no volume is attached as $DEVICE. Found: $(device_names | xargs)"
    is_unused "$disk" || fail "$disk holds other data. Attach this broker's volume as $DEVICE."
    refuse_group # with single-broker
    format_disk "$disk"
  elif was_mkfs_interrupted "$disk"; then
    format_disk "$disk"
  fi
  rm -f "$MKFS_MARKER"
  sync
}

# An unused EBS sector is all zeros, or random if encrypted.
is_unused() {
  local count
  count=$(read_samples "$1" | list_used_sectors | wc -l) || fail "$1 is unreadable. Repair or detach it."
  [ "$count" = 0 ]
}

# od prints each sector as one line of 8-byte words. Random sectors have no word of zeros, and no 8 words of ASCII in a row.
list_used_sectors() {
  local all_zeros='^[ 0]*$' zero_word=' 0{16}' ascii_word=' ([0-7].){8}'
  od -An -v -tx8 -w512 | sed -En "/$all_zeros/d; /$zero_word|($ascii_word){8}/p"
}

format_disk() {
  start_mkfs "$1"
  # Random bytes can look like a signature.
  wipefs -a "$1"
  make_file_system "$1"
  udevadm trigger --settle --name-match="$1"
}
