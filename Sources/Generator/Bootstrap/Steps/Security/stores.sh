#!/bin/bash
# This directory holds the TLS keys and passwords that the node can recreate. Only root can read it.
export KEYS=/etc/kafka-node/keys
# Keys are processed in a temporary directory in memory. Only root can read the directory, and it is deleted when the step exits.
work=/run/kafka-node.$$

# Enters the temporary directory and loads the CA's private key and certificate. Writes the trusted CA certificates to ca.pem;
# during a CA rotation there is more than one.
use_ca() {
  if [ "$PWD" = "$work" ]; then
    return
  fi
  mkdir -m 700 "$work"
  trap 'rm -r "$work"' EXIT
  cd "$work"
  # Normalize the text first, so that the checks below read the same bytes as everything after them.
  print_ca | tr -d '\r\0' > authority.pem
  sed -n '/^-----BEGIN CERT/,/^-----END /p' authority.pem > ca.pem
  openssl pkey -noout -passin pass: -in authority.pem || fail "the CA has no private key in PEM format."
  check_pin # with ca-parameter
  # Only a signature proves that the writer had the CA's private key: an EC key file stores its public key, which anyone can copy.
  # The proof is needed even if nothing else will be signed, because passwords are derived from the same text.
  sign test 1 &> /dev/null || fail "the CA could not sign a certificate. Check its key, its expiry date and the clock: $(date -u)"
}

# Checks that this node can load the CA.
step_authority() {
  use_ca
}

new_key() {
  openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve
}

# sign USER DAYS EXTENSION...: prints a new key and its certificate for a Kafka user.
sign() {
  new_key > key
  openssl req -new -sha256 -subj "/CN=$1" -key key > request
  printf '%s\n' basicConstraints=critical,CA:FALSE keyUsage=critical,digitalSignature subjectKeyIdentifier=hash \
    authorityKeyIdentifier=keyid "${@:3}" > extensions
  openssl x509 -req -sha256 -days "$2" -set_serial "0x$(tr -d - < /proc/sys/kernel/random/uuid)" \
    -CA authority.pem -CAkey authority.pem -extfile extensions -in request > certificate &&
    openssl verify -partial_chain -CAfile ca.pem certificate > /dev/null && cat key certificate
}

# Prints the expiry date of the last signed certificate or of the CA, whichever is earlier.
print_expiry() {
  local file
  for file in certificate authority.pem; do
    date -d "$(openssl x509 -noout -enddate -in $file | cut -d = -f 2)" +%s
  done |
    sort -n | head -n 1
}

# make_stores SERVICE: creates the key store, trust store and client settings for a service.
make_stores() {
  local directory=services/$1 user=$1 use=serverAuth,clientAuth own="$1 $NAMES"
  case $1 in
    # All brokers and controllers are the same Kafka superuser.
    broker | controller) user=kafka ;;
    zookeeper) ;;
    # Leave the node's host names out of these services' certificates. With those names, a service could impersonate the broker.
    grafana | kafka-ui | node-exporter | prometheus) own="$1 localhost" ;;
    # All other services are only Kafka clients.
    *) use=clientAuth own=$1 ;;
  esac
  # Pass the password in the environment, because any user of the instance can read arguments.
  KEY_STORE_PASSWORD=$(sed -n 's/^KEY_STORE_PASSWORD=//p' "$MOUNT/.kafka-node")
  export KEY_STORE_PASSWORD
  mkdir -p "$directory"
  cp ca.pem "$directory"
  make_key_store "$user" $use $own > "$directory/node.p12"
  # Schema Registry gets a second certificate for HTTPS, because its clients verify the host name. The subject is `localhost`, which
  # has no ACLs in Kafka.
  if [ "$1" = schema-registry ]; then
    # shellcheck disable=SC2046  # two names
    make_key_store localhost serverAuth,clientAuth "$1" $(cut -d ' ' -f 1,2 <<< "$NAMES") > "$directory/https.p12"
  fi
  print_trust_store > "$directory/ca.jks"
  # Raise request.timeout.ms. Some tools wait only five seconds for the TLS handshake, which is too short for a JVM that has just
  # started. kafka-leader-election rejects more than its own limit of 30 seconds.
  cat > "$directory/client.properties" << PROPERTIES
security.protocol=SSL
request.timeout.ms=30000
ssl.keystore.type=PKCS12
ssl.keystore.location=/etc/kafka/secrets/node.p12
ssl.keystore.password=$KEY_STORE_PASSWORD
ssl.truststore.location=/etc/kafka/secrets/ca.jks
ssl.truststore.password=$KEY_STORE_PASSWORD
PROPERTIES
  add_manager_settings "$1" "$directory/client.properties" # with manager-settings
}

# make_key_store USER USE NAME...: prints a new key and its certificate as PKCS12.
make_key_store() {
  local name addresses=''
  for name in "${@:3}"; do
    if [[ $name =~ ^[0-9.]+$|: ]]; then
      addresses+=,IP:$name
    else
      addresses+=,DNS:$name
    fi
  done
  sign "$1" 365 "extendedKeyUsage=$2" "subjectAltName=${addresses#,}" > node.pem
  cat node.pem ca.pem | openssl pkcs12 -export -name node -passout env:KEY_STORE_PASSWORD $KEY_STORE_OPTIONS
}

# Prints the certificates of ca.pem as a JKS store. Java finds no trusted certificates in a PKCS12 file from openssl.
print_trust_store() {
  python3 << 'PYTHON'
import hashlib, os, re, ssl, struct, sys

certificates = re.findall("-----BEGIN.*?END CERTIFICATE-----", open("ca.pem").read(), re.DOTALL)
certificates = enumerate(map(ssl.PEM_cert_to_DER_cert, certificates))
# A JKS entry header: entry type, alias (3 characters), date (zero), certificate type (5 characters) and length.
entries = [struct.pack(">IH3sQH5sI", 2, 3, b"%03d" % number, 0, 5, b"X.509", len(der)) + der for number, der in certificates]
store = struct.pack(">III", 0xFEEDFEED, 2, len(entries)) + b"".join(entries)
password = os.environ["KEY_STORE_PASSWORD"].encode("utf-16-be")
sys.stdout.buffer.write(store + hashlib.sha1(password + b"Mighty Aphrodite" + store).digest())
PYTHON
}
