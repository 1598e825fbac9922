#!/bin/bash
# The steps `disk`, `mount`, `directories` and `checkout` run these commands after their checks.
make_file_system() {
  mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
}

add_to_fstab() {
  local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2"
  grep -qxF "$line" /etc/fstab || replace_fstab "$line"
}

set_owner() {
  chown -R "$OWNER" "$1"
}

check_out_commit() { # with checkout
  timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" && git checkout -q FETCH_HEAD # with checkout
} # with checkout
