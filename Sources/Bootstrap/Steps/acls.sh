#!/bin/bash
# Creates the users and ACLs that are missing in Kafka. The file .users-made caches the ones that are known to exist, one per line.
step_users() {
  local step
  case ${1-} in
    --remove) step_remove-users; return ;;
    --password) step_new-password "${2-}"; return ;;
  esac
  for step in $STEPS; do
    if [[ $step = passwords || $step = user-certificates ]]; then "$0" $step; fi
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
  ! describe_stale_acls | grep . || fail "could not remove these."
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

# Lists the users and ACLs that were removed from the profile but are still in Kafka. They are not deleted automatically, because a
# client may still need them.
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
  if [ "$CLIENT_MECHANISM" = SCRAM-SHA-512 ]; then cat /etc/kafka-node/acls; else grep -v '^user ' /etc/kafka-node/acls; fi
}

# Splits each line of kafka-acls options into several lines, each with one operation and one resource.
split_acls() {
  awk -F ' --' '
    /^user / {print}
    /^--/ {
      names = $NF ~ /^resource-pattern-type/ ? " --" $NF : ""
      for (i = 2; i <= NF; i++)
        for (j = i + 1; j <= NF; j++)
          if ($i ~ /^operation/ && $j !~ /^(operation|resource-)/) print $1 " --" $i " --" $j names
    }'
}

read_acls() {
  local acls
  acls=$(tool kafka-acls --bootstrap-server $BOOTSTRAP --list < /dev/null) || fail "could not list Kafka's ACLs."
  known_users=''
  if is_defined describe_users; then
    known_users=$(describe_users < /dev/null) || fail "could not list Kafka's users."
  fi
  {
    acls_as_options <<< "$acls"
    sed -n "s/.*user-principal '\(.*\)' are .*SCRAM-SHA-512=.*/user \1/p" <<< "$known_users"
  } >> "$MOUNT/.users-made"
}

knows_user() { grep -F "user-principal '$1' are" <<< "$known_users" | grep SCRAM-SHA-512= > /dev/null; }

# Converts the output of `kafka-acls --list` to the options that would add those ACLs.
acls_as_options() {
  sed -nE '
    /resourceType=/ {
      s/.*resourceType=(.*), name=(.*), patternType=(.*)\).*/ --\L\1\E \2 --resource-pattern-type \L\3/
      s/transactional_/transactional-/; s/(--cluster) .*/\1/; s/ --resource-pattern-type literal//
      h
    }
    /principal=/ {
      s/.*principal=(.*), host=(.*), operation=(.*), permissionType=(.*)\).*/--\L\4\E-principal \1 --\L\4\E-host \2 --operation \3/
      s/ --[a-z]+-host \*//; s/([A-Z]+)_([A-Z])([A-Z]+)$/\1\n\2\L\3/; s/([A-Z])([A-Z]+)(\n.*|$)/\1\L\2\E\3/; s/\n//
      G; s/\n//p
    }'
}

apply_acls() {
  local line arguments refused='' made=$MOUNT/.users-made
  while read -r line; do
    if ! grep -qvxFf "$made" <(split_acls <<< "$line"); then continue; fi
    read -ra arguments <<< "$line"
    # If Kafka rejects a user or an ACL, continue with the remaining lines.
    if case $line in
      user*) knows_user "${line#user }" || create_user "${line#user }" ;;
      *) tool kafka-acls --bootstrap-server $BOOTSTRAP --add "${arguments[@]}" > /dev/null ;;
    esac < /dev/null; then split_acls <<< "$line" >> "$made"; else refused+="; $line"; fi
  done < <(list_acls)
  describe_stale_acls
  [ -z "$refused" ] || fail "could not create:${refused#;}"
}

# Replaces a password that has leaked.
step_new-password() {
  local user=${1-}
  is_defined create_user || fail "only SCRAM passwords can be changed individually. See docs/secure.md."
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
