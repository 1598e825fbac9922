#!/bin/bash
subcommand=${1-}

# Prints the shared CA. Never store its private key on disk: it can sign a certificate for any identity in the cluster.
print_ca() {
  use_aws >&2
  aws ssm get-parameter --with-decryption --name "$AUTHORITY_PARAMETER" --query Parameter.Value --output text ||
    fail "could not read the CA parameter $AUTHORITY_PARAMETER. Check the instance role."
}

# Fails if ca.pem has certificates that are neither pinned nor signed by the pinned CA. Otherwise anyone who can write the parameter
# could take over the cluster.
check_pin() {
  local own=$KEYS/ca.pem
  # A replacement instance has no ca.pem yet, and a power loss during a renewal can empty it. The data volume has a copy.
  if [ ! -s "$own" ]; then
    own=$MOUNT/.pinned-ca.pem
  fi
  # Nothing is pinned if the volume is new, or was set up by an earlier version of this program.
  if [ ! -e "$own" ] || is_signed; then
    return
  fi
  echo "The unsigned CA has $(openssl x509 -noout -fingerprint -sha256 -in ca.pem)." >&2
  [ "$subcommand" = certificates ] ||
    fail "$AUTHORITY_PARAMETER holds a new CA that the current CA did not sign. Restore its previous version." \
      "Only if you replaced the CA or restored an old snapshot, run on this node: sudo kafka-node certificates"
}

is_signed() {
  list_certificates < ca.pem | grep -vxFf <(list_certificates < "$own") > new
  # grep exits with status 1 if all certificates are pinned. After an error, it exits with status 2.
  [ $? = 1 ] || tr -d '\n' < new | openssl dgst -sha256 -verify <(openssl x509 -noout -pubkey -in "$own") \
    -signature <(sed -n 's/^SIGNATURE=//p' authority.pem | base64 -d) > /dev/null
}

list_certificates() {
  tr -d '\n' | sed 's/-----END CERTIFICATE-----/&\n/g'
}
