# On a node: remembers the users and ACLs that the profile has granted, and revokes them.
# The list is on the data volume, so that it outlives the instance. Each line is a user, or one operation on one resource.

# Prints all that a profile has granted on this node, and that has not been revoked.
print_grants() {
  { if [ -e "$MOUNT/.users-granted" ]; then cat "$MOUNT/.users-granted"; fi && print_acls | split_acls; } | sort -u
}

# The boot steps of older nodes keep no list.
record_grants() {
  local file=$MOUNT/.users-granted
  mountpoint -q "$MOUNT" && print_grants > "$file.new" && sync "$file.new" && mv "$file.new" "$file"
}

# revoke_grants GRANTS: removes them from Kafka, if this is the node that creates the users.
revoke_grants() (
  grants=$1
  if [ -z "$(users_step)" ]; then exit; fi
  # shellcheck disable=SC1091  # The node's own functions know how this release stores a user.
  . /etc/kafka-node/support.sh && read_acls || exit
  while IFS= read -r line; do
    if grep -qxF -e "$line" <<< "$grants"; then remove_acl "$line" < /dev/null || fail "could not revoke: $line"; fi
  done < <(list_stale_acls)
)

# forget_grants GRANTS
forget_grants() {
  local file
  for file in "$MOUNT"/.users-{made,granted}; do
    if [ -e "$file" ]; then { grep -vxF -e "$1" "$file" || [ $? = 1 ]; } > "$file.new" && mv "$file.new" "$file" || return; fi
  done
}
