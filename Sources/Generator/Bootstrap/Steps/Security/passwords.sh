#!/bin/bash
# Writes each user's password to a file that only root can read. All nodes derive the same passwords from a random secret that is
# stored with the CA. If you change a password, it is also saved on the data volume, so that a replacement instance has it.
step_passwords() {
  local name derived password own=$MOUNT/.users
  umask 077
  mkdir -p "$KEYS"
  touch "$own" "$KEYS/passwords"
  for name in $(list_users); do
    if password_of "$name" > /dev/null; then
      continue
    fi
    use_ca
    derived=$({ print_secret; echo "user $name"; } | sha256sum | cut -c 1-32)
    echo "$name $derived" >> derived
    password=$(find_password "$name" "$own") || password=$derived
    echo "$name $password" >> "$KEYS/passwords"
  done
  # Remove the derived passwords that earlier versions of this program stored on the data volume.
  if [ -e derived ]; then
    grep -vxFf derived "$own" > "$own.new" || [ $? = 1 ]
    sync "$own.new"
    mv "$own.new" "$own"
  fi
}

# Derives new passwords for all users after PASSWORD_SECRET has changed. Only one node stores them in Kafka.
step_new-passwords() {
  local name
  rm -f "$MOUNT/.users" "$KEYS/passwords"
  "$0" passwords
  if has_command create_user && has_word "$STEPS" new-users; then
    for name in $(list_users); do
      create_user "$name"
    done
  fi
}

# Prints the secret that passwords are derived from. A CA created by an earlier version of this program has no PASSWORD_SECRET, so
# its private key is used instead.
print_secret() {
  if ! grep -q ^PASSWORD_SECRET= authority.pem; then
    sed -n '/^-----BEGIN .*PRIVATE KEY/,/^-----END /{p;/^-----END /q}' authority.pem
  fi
  sed -n 's/^PASSWORD_SECRET=//p' authority.pem | base64 -d
}

# Prints a user's password, or fails.
password_of() {
  find_password "$1" "$KEYS/passwords"
}

# Appending "" makes awk compare names as strings, even if they look like numbers.
find_password() {
  awk -v name="$1" '$1 "" == name {print $2; exit}' "$2" | grep .
}
