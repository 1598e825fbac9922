#!/bin/bash
# Creates a private key and a one-year certificate for each service that connects to Kafka. Certificates are renewed every month. A
# change of the node's host names or of the CA also triggers a renewal.
step_keys() {
  if ! has_command openssl; then
    { timeout 5m apt-get -qq update && apt-get -qy install openssl; } || yum_install openssl
  fi
  restrict_directories
  find_purpose
  if needs_certificates; then
    step_certificates
    # After a power loss, Docker has already started the containers. Restart them so that they load the new certificates.
    if is_docker_active; then
      docker ps -q | xargs -r docker restart -t 300
    fi
  fi
}

# The directories hold records and password hashes. `-w` is false for one that is missing, or that lock_if_blank has made
# immutable. wait_if_blank calls this again after the unlock.
restrict_directories() {
  local name
  for name in "$MOUNT"/{kafka-data,controller-data,zk-data,zk-txn-logs}; do
    [ ! -w "$name" ] || chmod 700 "$name"
  done
}

# Valid certificates are reused, so that a reboot works without network access.
needs_certificates() {
  [ ! -L "$MOUNT/.certificates" ] || [ "$purpose" != "$(cat "$KEYS/made-for" 2> /dev/null)" ] ||
    (($(awk 'END {print $2 + 0}' "$KEYS/ends") < $(date +%s))) || is_due
}

# Renews all certificates. Containers read their certificates only at startup, so run `sudo systemctl restart kafka-node`
# afterwards. To update the running broker without a restart, use the step `renew` instead.
step_certificates() {
  local service kind
  find_purpose
  use_ca
  prepare_directory
  for service in $CERTIFICATES; do
    make_stores "${service%:*}"
  done
  for kind in $LOGINS; do
    "print_${kind}_logins"
  done > jaas.conf
  for service in $JAAS; do
    mkdir -p "services/$service"
    cp jaas.conf "services/$service"
  done
  # Each container mounts its own directory and reads it as its own user.
  chmod -R u=rX,go= services
  chown -R "$OWNER" services
  for service in $CERTIFICATES; do
    chown -R "${service#*:}" "services/${service%:*}"
  done
  cp ca.pem services
  pin_ca
  # The file `made-for` marks the certificates as complete, and is written last. If power is lost before then, the next boot creates
  # the certificates again.
  rm -f "$KEYS/made-for"
  # The file `ends` records when each set of certificates was issued and when it expires. Start a new file if the CA has changed.
  if ! cmp -s ca.pem "$KEYS/ca.pem"; then
    rm -f "$KEYS/ends"
  fi
  echo "$(date +%s) $(print_expiry)" >> "$KEYS/ends"
  cp -r --preserve=mode,ownership services/* "$KEYS"
  sync
  echo "$purpose" > "$KEYS/made-for"
}

# Saves the CA certificates on the data volume. A replacement instance uses them to verify the signature on a rotated CA, which a
# fingerprint could not do.
pin_ca() {
  local file=$MOUNT/.pinned-ca.pem
  if cmp -s ca.pem "$file"; then
    return
  fi
  cp ca.pem "$file.new"
  sync "$file.new"
  mv "$file.new" "$file"
}

# Creates the directories for TLS keys on the root disk. The data volume gets only symbolic links, so its snapshots contain no
# private keys or certificates from these directories. Client passwords are on the data volume only if an operator has changed them.
prepare_directory() {
  mkdir -p "$KEYS/users"
  chmod 700 "$KEYS"
  if [ ! -L "$MOUNT/.certificates" ]; then
    rm -rf "$MOUNT/.certificates" "$MOUNT/.user-certificates"
    ln -s "$KEYS/users" "$MOUNT/.user-certificates"
    ln -s "$KEYS" "$MOUNT/.certificates"
  fi
}

# Sets NAMES to the node's host names and addresses, and `purpose` to everything that the certificates depend on. If `purpose`
# changes, the node creates new certificates.
find_purpose() {
  NAMES=$CERTIFICATE_NAMES
  add_metadata_names # with metadata-names
  # Each data volume has its own password for the key stores.
  purpose="$CERTIFICATES, $JAAS, $NAMES, $(sed -n 's/^KEY_STORE_PASSWORD=//p' "$MOUNT/.kafka-node" | sha256sum)"
  # With SASL/PLAIN, the broker's JAAS file lists the users, so the file must be recreated when the users change.
  purpose+=", $(list_users)" # with plain-logins
}

list_users() {
  sed -n 's/^user //p' /etc/kafka-node/acls
}
