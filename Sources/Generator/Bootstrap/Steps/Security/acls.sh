#!/bin/bash
# Creates the users and ACLs that are missing in Kafka. The file .users-made caches the ones that are known to exist, one per line.
step_users() {
  case ${1-} in
    --remove) step_remove-users ;;
    --password) step_new-password "${2-}" ;;
    *) create_missing_users ;;
  esac
}

create_missing_users() {
  local step
  for step in $STEPS; do
    if [[ $step = passwords || $step = user-certificates ]]; then
      "$0" $step
    fi
  done
  touch "$MOUNT/.users-made"
  list_stale_acls > "$MOUNT/.users-made.new"
  mv "$MOUNT/.users-made.new" "$MOUNT/.users-made"
  read_acls
  apply_acls
}

# Removes the users and ACLs that are not in the profile.
step_remove-users() {
  local line made=$MOUNT/.users-made
  read_acls
  while IFS= read -r line; do
    remove_acl "$line" < /dev/null || continue
    grep -vxF -e "$line" "$made" > "$made.new" || true
    mv "$made.new" "$made"
    echo "removed: $line"
  done < <(list_stale_acls)
  # Ask Kafka again. kafka-acls trims a name that ends with a space, and then succeeds without removing anything (AclCommand).
  read_acls
  ! describe_stale_acls | grep . || fail "could not remove these users or ACLs. Remove them with kafka-configs or kafka-acls."
}

remove_acl() {
  local arguments name=${1#user }
  if [ "$name" = "$1" ]; then
    # Split around the options, because a principal or group that was added manually can contain spaces.
    mapfile -t arguments < <(sed -E 's/ (--[a-z-]+) ?/\n\1\n/g' <<< " $1" | grep .)
    tool kafka-acls --bootstrap-server $BOOTSTRAP --remove --force "${arguments[@]}" > /dev/null
  elif knows_user "$name"; then
    # Change the password, so that the old password does not work if the user is added again later.
    remove_user "$name" && change_password "$name"
  fi
}

# Lists the users and ACLs that Kafka has and the profile lacks. A node never deletes them unasked, because a client may need them.
describe_stale_acls() {
  list_stale_acls |
    sed 's/^/no longer in the profile, but in effect until you run "sudo kafka-node users --remove": /'
}

list_stale_acls() {
  if [ -e "$MOUNT/.users-made" ]; then
    grep -vxFf <(list_acls | split_acls) "$MOUNT/.users-made" | grep . | sort -u || true
  fi
}

# Prints the profile's users and ACLs. Users are omitted unless the mechanism is SCRAM, because Kafka stores only SCRAM users.
list_acls() {
  if [ "$CLIENT_MECHANISM" = SCRAM-SHA-512 ]; then
    cat /etc/kafka-node/acls
  else
    grep -v '^user ' /etc/kafka-node/acls
  fi
}

read_acls() {
  local acls
  acls=$(tool kafka-acls --bootstrap-server $BOOTSTRAP --list < /dev/null) || fail "could not list Kafka's ACLs."
  known_users=''
  if has_command describe_users; then
    known_users=$(describe_users < /dev/null) || fail "could not list Kafka's users."
  fi
  {
    acls_as_options <<< "$acls"
    sed -n "s/.*user-principal '\(.*\)' are .*SCRAM-SHA-512=.*/user \1/p" <<< "$known_users"
  } >> "$MOUNT/.users-made"
}

knows_user() {
  grep -F "user-principal '$1' are" <<< "$known_users" | grep SCRAM-SHA-512= > /dev/null
}

# Converts the output of `kafka-acls --list` to the options that would add those ACLs. A line with a resource, which sed holds, is
# followed by a line for each of its principals. An operation such as DESCRIBE_CONFIGS becomes DescribeConfigs.
acls_as_options() {
  sed -nE '
    /resourceType=/ {
      s/.*resourceType=(.*), name=(.*), patternType=(.*)\).*/ --\L\1\E \2 --resource-pattern-type \L\3/
      s/transactional_/transactional-/
      s/(--cluster) .*/\1/
      s/ --resource-pattern-type literal//
      h
    }
    /principal=/ {
      s/operation=([A-Z]+)_?([A-Z]*),/operation=\L\u\1\u\2,/
      s/.*principal=(.*), host=(.*), operation=(.*), permissionType=(.*)\).*/--\L\4\E-principal \1 --\L\4\E-host \2 --operation \3/
      s/ --[a-z]+-host \*//
      G
      s/\n//p
    }'
}

apply_acls() {
  local line refused=''
  # .users-made also has those that were made by hand. `cluster.sh roll` revokes only what a profile has granted.
  touch "$MOUNT/.users-granted"
  split_acls < /etc/kafka-node/acls | sort -u -o "$MOUNT/.users-granted" - "$MOUNT/.users-granted"
  while read -r line; do
    has_new_acls <<< "$line" || continue
    # If Kafka rejects a user or an ACL, continue with the remaining lines.
    if add_acl "$line" < /dev/null; then
      split_acls <<< "$line" >> "$MOUNT/.users-made"
    else
      refused+="; $line"
    fi
  done < <(list_acls)
  describe_stale_acls
  [ -z "$refused" ] || fail "could not create:${refused#;}"
}

# Reads users and ACLs, and succeeds if one is not known to exist.
has_new_acls() {
  split_acls | grep -vxFf "$MOUNT/.users-made" > /dev/null
}

add_acl() {
  local arguments name=${1#user }
  if [ "$name" = "$1" ]; then
    read -ra arguments <<< "$1"
    tool kafka-acls --bootstrap-server $BOOTSTRAP --add "${arguments[@]}" > /dev/null
  else
    knows_user "$name" || create_user "$name"
  fi
}

# Replaces a password that has leaked.
# shellcheck disable=SC2317  # the step always fails if passwords are fixed
step_new-password() {
  local user=${1-}
  refuse_new_password # with fixed-passwords
  list_users | grep -xF -e "$user" > /dev/null || fail "unknown user. Usage: sudo kafka-node users --password NAME"
  change_password "$user"
  create_user "$user"
}

change_password() {
  local file password
  umask 077
  password=$(openssl rand -hex 16)
  for file in "$MOUNT/.users" "$KEYS/passwords"; do
    { awk -v name="$1" '$1 "" != name' "$file"; echo "$1 $password"; } > "$file.new"
    mv "$file.new" "$file"
  done
}
