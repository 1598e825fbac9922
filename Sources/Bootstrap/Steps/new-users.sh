#!/bin/bash
# Creates the users and ACLs that are new in the profile.
step_new-users() {
  touch "$MOUNT/.users-made"
  # A new volume has no record of existing users or of changed passwords, so Kafka is queried first.
  if list_acls | split_acls | grep -vxFf "$MOUNT/.users-made" > /dev/null; then read_acls; fi
  apply_acls
}
