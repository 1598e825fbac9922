#!/bin/bash
subcommand=${1-}

# Prints the shared CA. Never store its private key on disk: it can sign a certificate for any identity in the cluster.
print_ca() {
  local own=$KEYS/ca.pem
  # A replacement instance has no ca.pem yet, so it uses the copy of the CA certificates on the data volume.
  if [ ! -e "$own" ]; then own=$MOUNT/.pinned-ca.pem; fi
  use_aws >&2
  aws ssm get-parameter --with-decryption --name "$AUTHORITY_PARAMETER" --query Parameter.Value --output text > parameter ||
    fail "could not read the CA parameter $AUTHORITY_PARAMETER. Check that it exists and that the instance role may read it."
  [ "$subcommand" = certificates ] || is_signed ||
    fail "$AUTHORITY_PARAMETER holds a new CA that the current CA did not sign." \
      "The current CA has $(openssl x509 -noout -fingerprint -sha256 -in "$own")." \
      "If you replaced the CA or restored an old snapshot, run on this node: sudo kafka-node certificates." \
      "Otherwise restore the previous version of the parameter."
  cat parameter
}

# Accepts a new CA only if the current CA has signed it. Otherwise anyone who can write the parameter could take over the cluster.
is_signed() {
  # Accept any CA if none is stored yet: the volume is new, or was set up by an earlier version of this program.
  if [ ! -e "$own" ]; then return; fi
  list_certificates < parameter | grep -vxFf <(list_certificates < "$own") | tr -d '\n' > new || true
  [ "$(openssl pkey -pubout -passin pass: -in parameter)" = "$(openssl x509 -noout -pubkey -in parameter)" ] &&
    { [ ! -s new ] || openssl dgst -sha256 -verify <(openssl x509 -noout -pubkey -in "$own") \
      -signature <(sed -n 's/^SIGNATURE=//p' parameter | base64 -d) new > /dev/null; }
}

list_certificates() { sed -n '/^-----BEGIN CERT/,/^-----END /p' | tr -d '\r\n' | sed 's/-----END CERTIFICATE-----/&\n/g'; }
