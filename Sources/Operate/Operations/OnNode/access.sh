# On a node: client settings, passwords and certificates.
# pack_client_files USER PROTOCOL MECHANISM SERVERS [PORT]: prints a tar archive of the user's client settings. With PORT, it fails unless
# the broker accepts them on that port.
pack_client_files() (
  umask 077
  work=$(mktemp -d /run/access.XXXXXX)
  trap 'rm -rf "$work"' EXIT
  cp "$MOUNT/.certificates/ca.pem" "$work" && cd "$work" || exit
  # Include the JKS trust store: Java clients before Kafka 2.7 cannot read a PEM trust store.
  cp "$MOUNT/.certificates/broker/ca.jks" . || true
  cp "$MOUNT/.user-certificates/$1.pem" . 2> /dev/null || true
  settings="bootstrap.servers=$4"$'\n'"security.protocol=$2"
  printf '%s\n' "$settings" ssl.ca.location=ca.pem > kcat.conf
  printf '%s\n' "$settings" ssl.truststore.type=PEM "ssl.truststore.certificates=$(one_line < ca.pem)" > client.properties
  if [[ $2 = SASL_* ]]; then add_password "$1" "$3" || exit; fi
  if [ -e "$1.pem" ]; then
    printf '%s\n' "ssl.certificate.location=$1.pem" "ssl.key.location=$1.pem" >> kcat.conf
    printf '%s\n' ssl.keystore.type=PEM "ssl.keystore.key=$(sed '/^-----END .*KEY/q' "$1.pem" | one_line)" \
      "ssl.keystore.certificate.chain=$(sed -n '/^-----BEGIN CERT/,$p' "$1.pem" | one_line)" >> client.properties
  elif [ "$2" = SSL ]; then
    echo "this node has no certificate for $1" >&2
    exit 1
  fi
  if [ "${5-}" ]; then test_client_files "$1" "$2" "$5" || exit; fi
  tar -c -f - -- *
)

# test_client_files USER PROTOCOL PORT: logs in with the client.properties of the current directory. The tool needs no ACL.
test_client_files() {
  local settings output store='' status=0
  if [ -e "$1.pem" ] && ! output=$(openssl verify -partial_chain -CAfile ca.pem "$1.pem" 2>&1); then
    echo "the certificate of $1 is not valid. Run sudo kafka-node user-certificates on this node." $output >&2
    return 1
  fi
  settings=$(cat client.properties)
  # Kafka's tools read PEM only since release 6.1 (KIP-651). Give older ones the same certificates as Java key stores.
  if [[ $RELEASE = 5.* || $RELEASE = 6.0.* ]]; then
    settings=$(grep -v '^ssl[.]' client.properties && echo ssl.truststore.location=/etc/kafka/secrets/ca.jks)
    if [ "$2" = SSL ]; then
      store=$MOUNT/.certificates/broker/test-$BASHPID.p12
      openssl pkcs12 -export -in "$1.pem" -passout pass:test $KEY_STORE_OPTIONS > "$store" && chown --reference "${store%/*}" "$store"
      settings+=$(printf '\nssl.keystore.%s' type=PKCS12 password=test "location=/etc/kafka/secrets/${store##*/}")
    fi
  fi
  # The tool then queries every broker. A security group may close their client ports to this node, so keep the timeout short.
  output=$(tool kafka-broker-api-versions --bootstrap-server "localhost:$3" --command-config /dev/stdin 2>&1 \
    <<< "$settings"$'\nrequest.timeout.ms=15000') || status=1
  rm -f "$store"
  if [ $status = 0 ] && [[ $output = *' (id: '* ]]; then return; fi
  if [[ $output = *AuthenticationException* ]]; then
    echo "Kafka rejected the credentials that this node has for $1." >&2
  else
    echo "could not log in as $1: $(grep -v $'^\tat ' <<< "$output" | tail -n 1)" >&2
  fi
  return 1
}

# add_password USER MECHANISM
add_password() {
  local password module=scram.Scram
  password=$(awk -v name="$1" '$1 "" == name {print $2; exit}' /etc/kafka-node/keys/passwords)
  [ "$password" ] || { echo "this node has no password for $1. If the user is new, run roll first." >&2 && return 1; }
  if [ "$2" = PLAIN ]; then module=plain.Plain; fi
  printf '%s\n' "sasl.mechanism=$2" "sasl.username=$1" "sasl.password=$password" >> kcat.conf
  printf '%s\n' "sasl.mechanism=$2" "sasl.jaas.config=org.apache.kafka.common.security.${module}LoginModule required \
username=\"$1\" password=\"$password\";" >> client.properties
}

# Escapes line breaks for a Java properties file.
one_line() { awk '{printf "%s\\n", $0}'; }

# Prints the users whose password an operator has changed on this node.
list_changed_passwords() {
  kafka-node passwords > /dev/null || return
  if [ -e "$MOUNT/.users" ]; then cut -d ' ' -f 1 "$MOUNT/.users"; fi
}

# store_passwords EXCLUDED_USERS: stores this node's passwords in Kafka, if this is the node that creates the users.
store_passwords() (
  excluded=$1
  if [ -z "$(users_step)" ]; then exit; fi
  # shellcheck disable=SC1091  # The node's own functions know how this release stores a password.
  . /etc/kafka-node/support.sh || exit
  for user in $(list_users); do
    has_word "$excluded" "$user" || create_user "$user" > /dev/null || fail "could not store the password of $user."
  done
)

# Succeeds unless renewal is overdue. A node renews its one-year certificates every month.
are_certificates_fresh() {
  local expiry=/etc/kafka-node/keys/ends
  [ ! -e $expiry ] || (($(awk 'END {print $2}' $expiry) > $(date +%s) + 300 * 86400))
}
