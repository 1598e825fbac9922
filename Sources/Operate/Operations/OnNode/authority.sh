# Creates and rotates a CA, here or on a node.
has_ca() { if [ -e /etc/kafka-node/keys/ca.pem ]; then echo yes; fi; }

# edit_ca_file FUNCTION ARGUMENT...: pipes the CA file through a function. If the output is a CA, it is stored; otherwise it is printed.
edit_ca_file() {
  local file=${AUTHORITY_FILE:-$MOUNT/.authority}
  umask 077
  "$@" < "$file" > "$file.new" || return
  if grep -q 'PRIVATE KEY' "$file.new"; then mv "$file.new" "$file"; else cat "$file.new" && rm "$file.new"; fi
}

read_rotation_step() { sed -n 's/^RENEWAL=//p' | grep . || echo '1 next'; }

write_rotation_step() {
  grep -v ^RENEWAL=
  if [ "$1" ]; then echo "RENEWAL=$1"; fi
}

hash_certificates() { sed -n '/^-----BEGIN CERT/,/^-----END /p' | openssl sha256 -r | cut -d ' ' -f 1; }

# change_authority STEP: step 1 adds a new CA, step 2 makes it the signer, and step 3 removes the old CA. The old CA signs the new CA
# certificate (without its line breaks), so that nodes accept it.
change_authority() {
  local text secret next signature
  text=$(cat)
  secret=$(sed -n 's/^PASSWORD_SECRET=//p' <<< "$text")
  # Fall back to the CA's private key: earlier versions of this program derived the passwords from it.
  if [ -z "$secret" ]; then secret=$(select_pem k1 <<< "$text" | base64 | tr -d '\n'); fi
  signature=$(sed -n 's/^SIGNATURE=//p' <<< "$text")
  case $1 in
    1)
      select_pem k1 c1 <<< "$text" || return
      next=$(new_authority)
      echo "$next"
      signature=$(select_pem c1 <<< "$next" | tr -d '\n' |
        openssl dgst -sha256 -sign <(select_pem k1 <<< "$text") | base64 | tr -d '\n')
      ;;
    2) select_pem k2 c2 k1 c1 <<< "$text" || return ;;
    3)
      select_pem k1 c1 <<< "$text" || return
      # Change the passwords, except with SASL/PLAIN: brokers read PLAIN passwords only at startup.
      if [ "$CLIENT_MECHANISM" != PLAIN ]; then secret=$(openssl rand -base64 24); fi
      ;;
  esac
  echo "PASSWORD_SECRET=$secret"
  echo "SIGNATURE=$signature"
  grep ^ZOOKEEPER_PASSWORD= <<< "$text" || true
  echo "RENEWAL=$1"
}

# Prints a new CA key and certificate. Use a named curve: Java rejects the explicit parameters that LibreSSL (macOS) defaults to.
new_authority() {
  printf '%s\n' '[req]' distinguished_name=req x509_extensions=ca \
    '[ca]' basicConstraints=critical,CA:TRUE keyUsage=critical,keyCertSign,cRLSign subjectKeyIdentifier=hash |
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -pkeyopt ec_param_enc:named_curve -nodes -days 3650 -subj "/CN=$CLUSTER" -config /dev/stdin \
      -keyout /dev/stdout 2> /dev/null | cat
}

# Prints PEM blocks by position: k1 is the first private key, c2 the second certificate. Fails if one is missing.
select_pem() {
  awk -v wanted="$*" '
    /^-----BEGIN/ { kind = $0 ~ "PRIVATE" ? "k" : "c"; count[kind]++; name = kind count[kind] }
    name { block[name] = block[name] $0 "\n" }
    /^-----END/ { name = "" }
    END {
      size = split(wanted, names, " ")
      for (i = 1; i <= size; i++) { if (!(names[i] in block)) exit 1; printf "%s", block[names[i]] }
    }'
}

# has_loaded_ca HASH: whether the node trusts the CA certificates with this hash and no others, and its broker has started since.
has_loaded_ca() {
  local keys=/etc/kafka-node/keys started
  started=$(date -d "$(docker inspect -f '{{.State.StartedAt}}' broker)" +%s)
  [ "$(sha256sum < $keys/ca.pem)" = "$1  -" ] && ((started >= $(awk 'NR == 1 {print $1}' $keys/ends) + 0))
}

# restart_with_ca HASH
restart_with_ca() {
  if has_loaded_ca "$1"; then return; fi
  systemctl restart kafka-node || return
  echo restarted
}

print_own_ca() { if [ -z "${AUTHORITY_PARAMETER-}" ]; then cat "${AUTHORITY_FILE:-$MOUNT/.authority}"; fi; }

# Keeps the CA's key out of later snapshots.
remove_own_ca() { if [ "${AUTHORITY_PARAMETER-}" ]; then rm -f "$MOUNT/.authority"; fi; }
