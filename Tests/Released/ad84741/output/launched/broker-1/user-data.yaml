#cloud-config
# kafka-cloud-init: broker 1 of launched, kafka.launched.internal
# No broker? On the instance: sudo kafka-node status. Mend what it names, then: sudo kafka-node boot
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        # The node's name for other containers.
        networks: {default: {aliases: [kafka.launched.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: UaWGmzG1V86EKvY52Srp8w
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka.launched.internal:9095
          KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use CLIENT.
          KAFKA_LISTENERS: INTERNAL://0.0.0.0:29094,CLIENT://0.0.0.0:9094,QUORUM://:9095
          KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka.launched.internal:29094,CLIENT://kafka.launched.internal:9094
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:SSL,CLIENT:SASL_SSL,QUORUM:SSL
          KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
          KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
          KAFKA_SSL_KEYSTORE_TYPE: PKCS12
          KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
          KAFKA_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
          KAFKA_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
          KAFKA_SSL_CLIENT_AUTH: required
          KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
          KAFKA_SUPER_USERS: User:CN=kafka
          KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf
        ports:
        - '127.0.0.1:29094:29094'
        - '9094:9094'
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        - /data/.certificates/broker:/etc/kafka/secrets:ro
        restart: unless-stopped
        stop_grace_period: 5m
        ulimits: {nofile: 100000}
        security_opt: ['no-new-privileges:true']
        cap_drop: [ALL]
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='launched'
    BROKER_ID='1'
    BOOTSTRAP='broker:29094 --command-config /etc/kafka/secrets/client.properties'
    STEPS='packages disk mount directories secrets keys start verify passwords new-users checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='0f191e9b-22fe-1eca-baa5-82bd34ddc285'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS='KEY_STORE_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    CERTIFICATES='broker:1000'
    KEY_STORE_OPTIONS='-keypbe AES-256-CBC -certpbe AES-256-CBC -macalg sha256'
    CERTIFICATE_NAMES='localhost kafka.launched.internal'
    JAAS='broker'
    LOGINS='scram'
    CLIENT_MECHANISM='SCRAM-SHA-512'
- path: /etc/kafka-node/acls
  content: |
    user client
    --allow-principal User:client --operation Create --operation DescribeConfigs --operation Read --operation Write --topic *
    --allow-principal User:client --operation Read --group *
    --allow-principal User:client --operation Write --transactional-id *
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    # Makes this instance a Kafka broker, in steps. Each does what is still missing.
    # shellcheck disable=SC1091,SC2086
    set -euo pipefail
    export HOME=/root DEBIAN_FRONTEND=noninteractive
    . /etc/kafka-node/node.env

    fail() {
      echo "kafka-node: $*" >&2
      exit 1
    }

    # 1. Docker and the tools of the steps below, if the machine image lacks them.
    step_packages() {
      if type apt-get &> /dev/null; then
        # Finishes what a power cut left half installed.
        dpkg --configure -a || true
        if type dockerd git mkfs.xfs nvme &> /dev/null && [ -z "$(dpkg --audit docker.io)" ]; then return; fi
        timeout 5m apt-get -qq update
        apt-get -qyf install curl git nvme-cli xfsprogs
        if ! type dockerd &> /dev/null; then apt-get -qy install docker.io; fi
      elif ! type cmp dockerd git mkfs.xfs nvme &> /dev/null; then
        yum -qy install diffutils docker git nvme-cli xfsprogs
      fi
    }

    # 2. A blank data volume gets a file system with this broker's own UUID, by which every later boot finds it. A disk
    # that holds anything else is left alone.
    step_disk() {
      local disks
      disks=$(blkid -c /dev/null -t UUID="$VOLUME_UUID" -o device) || true
      if [ -z "$disks" ]; then format_if_blank; fi
      [[ $disks != *$'\n'* ]] ||
        fail "several disks are this broker's volume, detach the copies:" "$(lsblk -dno NAME,SERIAL $disks | xargs)"
    }

    format_if_blank() {
      local disk
      for disk in $(lsblk -dnpo NAME); do
        head -c 4096 "$disk" > /dev/null || fail "$disk can't be read, and may be this broker's volume: mend or detach it"
      done
      disk=$(find_by_name) || fail "no volume is attached as $DEVICE: is it in another availability zone?"
      is_blank "$disk" ||
        fail "$disk holds other data: attach this broker's volume as $DEVICE, or a blank one if that is lost"
      mkfs.xfs -L kafka-data -m uuid="$VOLUME_UUID" "$disk"
      # fstab finds the UUID by udev's link.
      udevadm trigger --settle --name-match="$disk"
    }

    # No signature that wipefs knows (-n only looks), and zeros at the start, at the end and at 511 places between.
    is_blank() {
      local size place
      [ -z "$(wipefs -n "$1" || echo unreadable)" ] || return
      size=$(blockdev --getsize64 "$1") || return
      cmp -n 130M "$1" /dev/zero || return
      cmp -n 1M -i $((size - 1048576)):0 "$1" /dev/zero || return
      for place in {1..511}; do
        cmp -n 16K -i $((place * (size / 512))):0 "$1" /dev/zero || return
      done
    }

    # Prints the disk that EC2 attached as $DEVICE. Its NVMe controller has that name where the vendor's own data begin.
    find_by_name() {
      local disk
      for disk in /dev/nvme*n1; do
        case $(nvme id-ctrl -b "$disk" | tail -c 1024 | head -c 32 | tr -d '\0 ') in
          "$DEVICE" | "${DEVICE#/dev/}") echo "$disk" && return ;;
        esac
      done
      return 1
    }

    # 3. The volume is mounted, now and at every boot. Without it the instance boots (nofail), but Docker doesn't start
    # (docker.service.d), and nobody can write to the empty directory (chattr).
    step_mount() {
      local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2" new=/etc/fstab.$$
      if ! mountpoint -q "$MOUNT"; then
        mkdir -p "$MOUNT"
        [ -z "$(ls -A "$MOUNT")" ] || fail "$MOUNT has files on the root disk: move them away"
        chattr +i "$MOUNT"
      fi
      if ! grep -qxF "$line" /etc/fstab; then
        awk -v mount="$MOUNT" '$2 != mount' /etc/fstab > $new
        echo "$line" >> $new
        # A power cut leaves the old or the new file.
        sync $new
        mv $new /etc/fstab
        systemctl daemon-reload
      fi
      mountpoint -q "$MOUNT" || mount "$MOUNT"
      [ "$(findmnt -no UUID "$MOUNT")" = "$VOLUME_UUID" ] || fail "another disk is mounted at $MOUNT: unmount it"
      # The volume may have been made larger.
      xfs_growfs "$MOUNT" > /dev/null
    }

    # 4. The containers don't run as root, so their directories belong to their user.
    step_directories() {
      local name
      for name in $DATA_DIRECTORIES; do
        mkdir -p "$MOUNT/$name"
        if [ "$(stat -c %u:%g "$MOUNT/$name")" != "$OWNER" ]; then chown -R "$OWNER" "$MOUNT/$name"; fi
      done
    }

    # 5. Passwords are made once. They stay on the volume, for root alone; compose reads them from .env.
    step_secrets() {
      local name file=$MOUNT/.kafka-node
      umask 077
      touch "$file"
      for name in $SECRETS; do
        grep -q "^$name=." "$file" || echo "$name=$(tr -d - < /proc/sys/kernel/random/uuid)" >> "$file"
      done
      sync "$file"
      cp "$file" "${COMPOSE_FILE%/*}/.env"
    }

    # 6. Each service that talks to Kafka has a key, and a certificate for a year. The node makes them itself: again each
    # month, when its names change, and for another authority.
    step_keys() {
      local name
      if ! type openssl &> /dev/null; then
        { timeout 5m apt-get -qq update && apt-get -qy install openssl; } || yum -qy install openssl
      fi
      for name in $DATA_DIRECTORIES; do
        case $name in kafka-data | controller-data | zk-data | zk-txn-logs) chmod 700 "$MOUNT/$name" ;; esac
      done
      find_purpose
      # While they are good a reboot needs no network. A blank volume has another password for them, and no link.
      if [ ! -L "$MOUNT/.certificates" ] || [ "$purpose" != "$(cat "$KEYS/made-for" 2> /dev/null)" ] ||
        (($(awk 'END {print $2 + 0}' "$KEYS/ends") < $(date +%s))) || is_due; then
        step_certificates
        # After a power cut Docker has started the containers already.
        if systemctl -q is-active docker; then docker ps -q | xargs -r docker restart -t 300; fi
      fi
    }

    # Makes all of them anew. Containers read theirs when they start, so afterwards: sudo systemctl restart kafka-node. The step
    # `renew` tells the broker, which needs no restart.
    step_certificates() {
      local service kind
      find_purpose
      use_authority
      prepare_folder
      for service in $CERTIFICATES; do make_stores "${service%:*}"; done
      for kind in $LOGINS; do "print_${kind}_logins"; done > jaas.conf
      for service in $JAAS; do
        mkdir -p "services/$service"
        cp jaas.conf "services/$service"
      done
      # Each container sees its own folder, and reads it as a user of its own.
      chmod -R u=rX,go= services
      chown -R "$OWNER" services
      for service in $CERTIFICATES; do chown -R "${service#*:}" "services/${service%:*}"; done
      cp ca.pem services
      # If the power is cut before the last line, the next boot makes them again.
      rm -f "$KEYS/made-for"
      # When certificates were made, and when they end. Those of another authority are no longer good.
      if ! cmp -s ca.pem "$KEYS/ca.pem"; then rm -f "$KEYS/ends"; fi
      echo "$(date +%s) $(print_end)" >> "$KEYS/ends"
      cp -r --preserve=mode,ownership services/* "$KEYS"
      sync
      echo "$purpose" > "$KEYS/made-for"
    }

    # Keys, certificates and passwords of clients are on the root disk, so no snapshot of the volume has them, but for passwords
    # that somebody replaced. Links on the volume lead to them.
    prepare_folder() {
      mkdir -p "$KEYS/users"
      chmod 700 "$KEYS"
      if [ ! -L "$MOUNT/.certificates" ]; then
        rm -rf "$MOUNT/.certificates" "$MOUNT/.user-certificates"
        ln -s "$KEYS/users" "$MOUNT/.user-certificates"
        ln -s "$KEYS" "$MOUNT/.certificates"
      fi
    }

    # Sets NAMES to those by which the node is reached, and purpose to all that the files depend on.
    find_purpose() {
      local pair
      NAMES=$CERTIFICATE_NAMES
      for pair in ${INSTANCE_METADATA-}; do
        NAMES+=" $(ask_instance "${pair#*=}")"
      done
      purpose="$CERTIFICATES, $JAAS, $NAMES"
      # With PLAIN the users are in a file of the broker's.
      if [ "$CLIENT_MECHANISM" = PLAIN ]; then purpose+=", $(list_users)"; fi
    }

    # Prints the clients' users.
    list_users() { sed -n 's/^user //p' /etc/kafka-node/acls; }

    # Where the node has keys and passwords that it can make again, for root alone.
    export KEYS=/etc/kafka-node/keys
    # Keys are worked with in memory, in a folder for root alone that ends with the step.
    work=/run/kafka-node.$$

    # Goes there, and takes the cluster's authority along: a private key and its certificate, which sign, and others
    # that are trusted while one authority takes over from another. All certificates are in ca.pem.
    use_authority() {
      if [ "$PWD" = "$work" ]; then return; fi
      mkdir -m 700 "$work"
      trap 'rm -r "$work"' EXIT
      cd "$work"
      print_authority | tr -d '\r' > authority.pem
      sed -n '/^-----BEGIN CERT/,/^-----END /p' authority.pem > ca.pem
      # Passwords follow from the key, too.
      openssl pkey -noout -passin pass: -in authority.pem || fail "the cluster's authority has no private key in PEM, see above"
    }

    # Says whether this node can have the authority.
    step_authority() { use_authority; }

    new_key() { openssl genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -pkeyopt ec_param_enc:named_curve; }

    # sign USER DAYS EXTENSION...: prints a new key, and its certificate for a user of Kafka.
    sign() {
      new_key > key
      openssl req -new -sha256 -subj "/CN=$1" -key key > request
      printf '%s\n' basicConstraints=critical,CA:FALSE keyUsage=critical,digitalSignature subjectKeyIdentifier=hash \
        authorityKeyIdentifier=keyid "${@:3}" > extensions
      if ! openssl x509 -req -sha256 -days "$2" -set_serial "0x$(tr -d - < /proc/sys/kernel/random/uuid)" \
        -CA authority.pem -CAkey authority.pem -extfile extensions -in request > certificate ||
        ! openssl verify -partial_chain -CAfile ca.pem certificate > /dev/null; then
        fail "the cluster's authority can't sign, see above. The clock says $(date -u)"
      fi
      cat key certificate
    }

    # Prints when the certificate ends that was signed last, or before it the authority.
    print_end() {
      local file
      for file in certificate authority.pem; do date -d "$(openssl x509 -noout -enddate -in $file | cut -d = -f 2)" +%s; done |
        sort -n | head -n 1
    }

    # make_stores SERVICE: makes the files that its Java reads: its key, the certificates that it trusts, and the
    # settings of a client.
    make_stores() {
      local folder=services/$1 user=$1 use=serverAuth,clientAuth own="$1 $NAMES" known
      case $1 in
        # To Kafka all brokers and controllers are one user, who may do everything.
        broker | controller) user=kafka ;;
        zookeeper) ;;
        # With the host's name a certificate passes for the broker's, so these have none.
        grafana | kafka-ui | node-exporter | prometheus) own="$1 localhost" ;;
        # To Kafka the others are clients alone.
        *) use=clientAuth own=$1 ;;
      esac
      # In the environment, since any user of the instance can read a command's arguments.
      KEY_STORE_PASSWORD=$(sed -n 's/^KEY_STORE_PASSWORD=//p' "$MOUNT/.kafka-node")
      export KEY_STORE_PASSWORD
      mkdir -p "$folder"
      cp ca.pem "$folder"
      make_key_store "$user" $use $own > "$folder/node.p12"
      # Its clients ask for the host's name. In Kafka a user called localhost has no rights.
      if [ "$1" = schema-registry ]; then
        known=$(cut -d ' ' -f 1,2 <<< "$NAMES")
        make_key_store localhost serverAuth,clientAuth "$1" $known > "$folder/https.p12"
      fi
      print_trust_store > "$folder/ca.jks"
      # A Java that has just started may need longer for its first handshake than the five seconds that some tools wait.
      cat > "$folder/client.properties" << PROPERTIES
    security.protocol=SSL
    request.timeout.ms=60000
    ssl.keystore.type=PKCS12
    ssl.keystore.location=/etc/kafka/secrets/node.p12
    ssl.keystore.password=$KEY_STORE_PASSWORD
    ssl.truststore.location=/etc/kafka/secrets/ca.jks
    ssl.truststore.password=$KEY_STORE_PASSWORD
    PROPERTIES
      # Kafka Manager makes a consumer by these settings alone.
      if [ "$1" = kafka-manager ]; then
        printf '%s.deserializer=org.apache.kafka.common.serialization.ByteArrayDeserializer\n' key value >> "$folder/client.properties"
      fi
    }

    # make_key_store USER USE NAME...: prints a new key with its certificate, as Java reads them.
    make_key_store() {
      local name addresses=''
      for name in "${@:3}"; do
        if [[ $name =~ ^[0-9.]+$|: ]]; then addresses+=,IP:$name; else addresses+=,DNS:$name; fi
      done
      sign "$1" 365 "extendedKeyUsage=$2" "subjectAltName=${addresses#,}" > node.pem
      cat node.pem ca.pem | openssl pkcs12 -export -name node -passout env:KEY_STORE_PASSWORD $KEY_STORE_OPTIONS
    }

    # Prints the certificates of ca.pem as Java's own kind of store, JKS: it finds none in a PKCS12 file that openssl
    # made.
    print_trust_store() {
      python3 << 'PYTHON'
    import hashlib, os, re, ssl, struct, sys

    certificates = re.findall("-----BEGIN.*?END CERTIFICATE-----", open("ca.pem").read(), re.DOTALL)
    store = struct.pack(">III", 0xFEEDFEED, 2, len(certificates))
    for number, text in enumerate(certificates):
        certificate = ssl.PEM_cert_to_DER_cert(text)
        # Its mark, a name of 3 letters, no time, a type of 5 letters, and its length.
        store += struct.pack(">IH3sQH5sI", 2, 3, b"%03d" % number, 0, 5, b"X.509", len(certificate)) + certificate
    password = os.environ["KEY_STORE_PASSWORD"].encode("utf-16-be")
    sys.stdout.buffer.write(store + hashlib.sha1(password + b"Mighty Aphrodite" + store).digest())
    PYTHON
    }

    # kafka-node-renewal.timer starts this step each day. Most programs in the containers read certificates only when they
    # start, so a node that has run for most of a year restarts, each on another day than its neighbours.
    step_renewal() {
      local days lagging
      if is_due; then step_renew; fi
      ! is_late || fail "no new certificates for a month: sudo kafka-node authority"
      days=$(days_left)
      if ((${days:-365} > 30 + BROKER_ID % 30)); then return; fi
      lagging=$(tool kafka-topics --bootstrap-server $BOOTSTRAP --describe --under-replicated-partitions)
      [ -z "$lagging" ] || fail "partitions aren't in sync, so this node restarts for its new certificates another day"
      systemctl --no-block restart kafka-node
    }

    # Makes new certificates, which the broker takes while it runs (KIP-226).
    step_renew() {
      local listener settings=''
      step_certificates
      for listener in $(docker exec broker env | sed -n 's/^KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=//p' | tr , ' '); do
        if [[ $listener != *SSL ]]; then continue; fi
        listener=${listener%:*}
        settings+=",listener.name.${listener,,}.ssl.keystore.location=/etc/kafka/secrets/node.p12"
      done
      if ! tool kafka-configs --bootstrap-server $BOOTSTRAP --alter --entity-type brokers --entity-name "$BROKER_ID" \
        --add-config "${settings#,}"; then
        rm "$KEYS/made-for"
        fail "the broker doesn't take its new certificate, see above; it is asked again tomorrow"
      fi
    }

    # Whether the certificates are a month old, or the authority has changed, as far as the node can ask it.
    is_due() (
      use_authority && { ! cmp -s ca.pem "$KEYS/ca.pem" || [ -z "$(find "$KEYS/made-for" -mtime -30)" ]; }
    ) 2> /dev/null

    # Whether new certificates should have been made, which takes the authority.
    is_late() { [ -z "$(find "$KEYS/made-for" -mtime -31 2> /dev/null)" ]; }

    # Prints for how many days the certificates are good that the containers started with, if any run.
    days_left() {
      local service start end
      end=$(for service in $CERTIFICATES; do
        start=$(docker inspect -f '{{if .State.Running}}{{.State.StartedAt}}{{end}}' "${service%:*}" 2> /dev/null)
        if [ -z "$start" ]; then continue; fi
        awk -v start="$(date -d "$start" +%s)" '$1 <= start {end = $2} END {print end + 0}' "$KEYS/ends"
      done | sort -n | head -n 1)
      if [ -n "$end" ]; then echo $(((end - $(date +%s)) / 86400)); fi
    }

    # Goes on with the status.
    describe_certificates() {
      local days
      days=$(days_left)
      if ((${days:-1} < 1)); then
        echo "the containers' certificates are no longer good: sudo systemctl restart kafka-node"
      elif [ -n "$days" ]; then
        echo "the containers' certificates are good for $days days"
      fi
      if is_late; then echo "no new certificates for a month, so see whether the node has the authority: sudo kafka-node authority"; fi
      if ! openssl x509 -noout -checkend 31536000 -in "$KEYS/ca.pem" > /dev/null; then
        echo "the cluster's authority ends within a year, and with it all connections: ./cluster.sh renew --authority"
      fi
      if type describe_former_rights &> /dev/null; then describe_former_rights; fi
    }

    # Prints the authority of a node that is a cluster by itself. Its secrets are made once and stay on the node's
    # volume. In its last year it gets a new certificate for the same key, so what it has signed stays good.
    print_authority() {
      local file=$MOUNT/.authority
      umask 077
      if [ -e "$file" ]; then
        sed '/BEGIN CERT/,/END CERT/d' "$file" > secrets
      else
        new_key > secrets
        echo "ZOOKEEPER_PASSWORD=$(openssl rand -hex 16)" >> secrets
        echo "PASSWORD_SECRET=$(openssl rand -base64 24)" >> secrets
      fi
      # While another authority takes over, `cluster.sh renew` is at work on the file.
      if ! openssl x509 -noout -checkend 31536000 -in "$file" &> /dev/null && ! grep -qs ^RENEWAL= "$file"; then
        printf '%s\n' '[req]' distinguished_name=req x509_extensions=authority \
          '[authority]' basicConstraints=critical,CA:TRUE keyUsage=critical,keyCertSign,cRLSign subjectKeyIdentifier=hash > settings
        openssl req -x509 -new -sha256 -days 3650 -subj "/CN=$CLUSTER" -key secrets -config settings > certificate
        cat secrets certificate > "$file.new"
        # A power cut leaves the old file or the new one.
        sync "$file.new"
        mv "$file.new" "$file"
      fi
      cat "$file"
    }

    # How brokers let the clients' users in, for Java (JAAS): by passwords that Kafka keeps.
    print_scram_logins() { echo 'KafkaServer { org.apache.kafka.common.security.scram.ScramLoginModule required; };'; }

    # 7. The broker starts before other images are pulled. Images that are there need no network.
    step_start() {
      local plugins=/usr/local/lib/docker/cli-plugins container
      sysctl -qw vm.max_map_count=1048576 || true
      systemctl enable --now docker
      # Compose's image is only copied from: its container never runs.
      if ! docker compose version; then
        mkdir -p $plugins
        container=$(docker create "$COMPOSE_IMAGE" none)
        docker cp "$container:/docker-compose" $plugins
        docker rm "$container"
      fi
      compose up -d --pull missing --quiet-pull $BROKER_SERVICES
    }

    compose() { docker_runs && docker compose -f "$COMPOSE_FILE" "$@"; }

    # Without the volume, Docker's commands hang.
    docker_runs() { systemctl -q is-active docker || fail "Docker doesn't run: sudo systemctl status docker"; }

    # 8. The broker is up when its cluster knows it, which takes a majority of the nodes.
    step_verify() {
      # The compose file may have been mended.
      step_start
      until [[ " $(list_brokers) " = *" $BROKER_ID "* ]]; do
        [ $SECONDS -lt 90 ] ||
          fail "the cluster doesn't know this broker yet. Are the other nodes up, their names right? sudo docker logs broker"
        sleep 5
      done
    }

    list_brokers() {
      tool timeout 60 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null |
        grep -v ERROR | sed -n 's/.* (id: \([0-9]*\) .*/\1/p' | sort -n | xargs
    }

    # Runs one of Kafka's tools in the broker's container, without the broker's Java options.
    tool() {
      local terminal=''
      docker_runs
      # For Ctrl-C.
      if [ -t 0 ] && [ -t 1 ]; then terminal=-t; fi
      docker exec -i $terminal broker sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
    }

    # 9. Each user has a password, in a file for root alone. Passwords follow from a secret of the authority, so all nodes
    # have the same. Those that don't are on the volume too, for the next instance.
    step_passwords() {
      local name derived password own=$MOUNT/.users
      umask 077
      mkdir -p "$KEYS"
      touch "$own" "$KEYS/passwords"
      for name in $(list_users); do
        if password_of "$name" > /dev/null; then continue; fi
        use_authority
        derived=$({ print_secret; echo "user $name"; } | sha256sum | cut -c 1-32)
        echo "$name $derived" >> derived
        password=$(find_password "$name" "$own") || password=$derived
        echo "$name $password" >> "$KEYS/passwords"
      done
      # Volumes of earlier releases have all.
      if [ -e derived ]; then
        grep -vxFf derived "$own" > "$own.new" || true
        sync "$own.new"
        mv "$own.new" "$own"
      fi
    }

    # After another secret of the authority, all users have other passwords.
    step_new-passwords() {
      local name
      rm -f "$MOUNT/.users" "$KEYS/passwords"
      "$0" passwords
      if type make_user &> /dev/null; then
        for name in $(list_users); do make_user "$name"; done
      fi
    }

    # Prints what passwords follow from. An authority of an earlier release has no secret for them, but its key.
    print_secret() {
      if ! grep -q ^PASSWORD_SECRET= authority.pem; then print_key; fi
      sed -n 's/^PASSWORD_SECRET=//p' authority.pem | base64 -d
    }

    print_key() { sed -n '/^-----BEGIN .*PRIVATE KEY/,/^-----END /{p;/^-----END /q}' authority.pem; }

    # Prints a user's password, or fails.
    password_of() { find_password "$1" "$KEYS/passwords"; }

    # With "" awk compares names as text, also those that are numbers.
    find_password() { awk -v name="$1" '$1 "" == name {print $2; exit}' "$2" | grep .; }

    # 10. Tells Kafka of users and rights that are new in the profile. The file .users-made has those that it knows, one
    # right a line.
    step_new-users() {
      local line refused='' made=$MOUNT/.users-made
      touch "$made"
      while read -r line; do
        if ! grep -qvxFf "$made" <(split_rights <<< "$line"); then continue; fi
        # What Kafka refuses keeps nobody else from his rights.
        if tell_kafka "$line" < /dev/null; then split_rights <<< "$line" >> "$made"; else refused+="; $line"; fi
      done < <(list_rights)
      describe_former_rights
      [ -z "$refused" ] || fail "Kafka doesn't take${refused#;}, see above"
    }

    # Tells Kafka of all of them again, and makes first what new users come in by.
    step_users() {
      local step
      for step in $STEPS; do
        if [[ $step = passwords || $step = user-certificates ]]; then "$0" $step; fi
      done
      touch "$MOUNT/.users-made"
      list_former_rights > "$MOUNT/.users-made.new"
      mv "$MOUNT/.users-made.new" "$MOUNT/.users-made"
      step_new-users
    }

    # Takes from Kafka what has left the profile.
    step_remove-users() {
      local line arguments made=$MOUNT/.users-made
      while read -r line; do
        if [[ $line = user\ * ]]; then
          remove_user "${line#user }"
        else
          read -ra arguments <<< "$line"
          tool kafka-acls --bootstrap-server $BOOTSTRAP --remove --force "${arguments[@]}" > /dev/null
        fi < /dev/null
        grep -vxF -e "$line" "$made" > "$made.new" || true
        mv "$made.new" "$made"
        echo "removed: $line"
      done < <(list_former_rights)
    }

    # What has left the profile stays in force, since a client may still need it.
    describe_former_rights() {
      list_former_rights |
        sed 's/^/no longer in the profile, and in force until you run "sudo kafka-node users --remove": /'
    }

    list_former_rights() {
      if [ -e "$MOUNT/.users-made" ]; then grep -vxFf <(list_rights | split_rights) "$MOUNT/.users-made" | sort -u || true; fi
    }

    # Kafka itself keeps only users of SCRAM.
    list_rights() {
      if [ "$CLIENT_MECHANISM" = SCRAM-SHA-512 ]; then cat /etc/kafka-node/acls; else grep -v '^user ' /etc/kafka-node/acls; fi
    }

    # Prints each right by itself: one operation on one resource.
    split_rights() {
      awk -F ' --' '
        /^user / {print}
        /^--/ {
          names = $NF ~ /^resource-pattern-type/ ? " --" $NF : ""
          for (i = 2; i <= NF; i++)
            for (j = i + 1; j <= NF; j++)
              if ($i ~ /^operation/ && $j !~ /^(operation|resource-)/) print $1 " --" $i " --" $j names
        }'
    }

    tell_kafka() {
      local arguments
      if [[ $1 = user\ * ]]; then
        # A node with a blank volume doesn't know who was there before, nor whose password has changed since.
        knows_user "${1#user }" || make_user "${1#user }"
      else
        read -ra arguments <<< "$1"
        tool kafka-acls --bootstrap-server $BOOTSTRAP --add "${arguments[@]}" > /dev/null
      fi
    }

    # Gives a user another password, for one that somebody else has seen.
    step_new-password() {
      local file password
      type make_user &> /dev/null || fail "brokers have the passwords of PLAIN from the authority: see docs/secure.md"
      list_users | grep -xF -e "$user" > /dev/null || fail "no such user: sudo kafka-node users --password NAME"
      umask 077
      password=$(openssl rand -hex 16)
      for file in "$MOUNT/.users" "$KEYS/passwords"; do
        { awk -v name="$user" '$1 "" != name' "$file"; echo "$user $password"; } > "$file.new"
        mv "$file.new" "$file"
      done
      make_user "$user"
    }

    case "${1-} ${2-}" in
      'users --remove') set -- remove-users ;;
      'users --password') user=${3-} && set -- new-password ;;
    esac

    # Whether Kafka has a password of the user already.
    knows_user() {
      if [ -z "${known_users+asked}" ]; then
        known_users=$(tool kafka-configs --bootstrap-server $BOOTSTRAP --describe --entity-type users) ||
          fail "Kafka doesn't say which users it has, see above"
      fi
      grep -F "user-principal '$1' are" <<< "$known_users" | grep SCRAM-SHA-512= > /dev/null
    }

    # Gives Kafka a user's password: in standard input, since any user of the instance can read a command's arguments.
    make_user() {
      password_of "$1" | sed 's/^/SCRAM-SHA-512=password=/' |
        tool kafka-configs --bootstrap-server $BOOTSTRAP --alter --entity-type users --entity-name "$1" --add-config-file /dev/stdin
    }

    remove_user() {
      if knows_user "$1"; then
        tool kafka-configs --bootstrap-server $BOOTSTRAP --alter --entity-type users --entity-name "$1" --delete-config SCRAM-SHA-512
      fi
    }

    # 11. Confluent's example, only to compare: git -C /opt/kafka-node diff
    step_checkout() {
      local repo=/opt/kafka-node
      if [ ! -e $repo ]; then
        rm -rf $repo.new
        git init -q $repo.new
        cd $repo.new
        timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" || fail "no answer from git, which can wait"
        git checkout -q FETCH_HEAD
        sync
        mv $repo.new $repo
      fi
      cp /etc/kafka-node/docker-compose.yml "$repo/$DIRECTORY/"
    }

    # Succeeds if the broker is up.
    show_status() {
      local brokers up=false text
      brokers=$(list_brokers) || true
      if [[ " $brokers " = *" $BROKER_ID "* ]]; then up=true; fi
      text=$(describe 2>&1) || true
      if [ "$1" = --json ]; then
        text=$(sed 's/[[:cntrl:]]//g; s/[\\"]/\\&/g; s/.*/"&"/' <<< "$text" | paste -sd ,)
        text="{\"up\": $up, \"sees\": [${brokers// /, }], \"text\": [$text]}"
      fi
      echo "$text"
      $up
    }

    describe() {
      echo "broker $BROKER_ID of $CLUSTER sees brokers: ${brokers:-none}"
      findmnt -no TARGET,SIZE,USE% "$MOUNT" || echo "$MOUNT is not mounted"
      describe_certificates
      (docker_runs; docker ps -a; docker logs -n 9 broker)
      journalctl -b -u kafka-node -n 20
    }

    # `kafka-node tool NAME` says where the cluster is and who asks, unless the command line does.
    if [ "${1-}" = tool ] && [[ $* != *--b* && $* != *--zookeeper* ]]; then
      case ${2-} in
        kafka-acls | kafka-broker-api-versions | kafka-configs | kafka-consumer-groups | kafka-delete-records | kafka-log-dirs | \
          kafka-metadata-quorum | kafka-reassign-partitions | kafka-topics) option=--command-config ;;
        kafka-cluster) option=--config ;;
        kafka-console-consumer) option=--consumer.config ;;
        kafka-console-producer) option=--producer.config ;;
        *) option='' ;;
      esac
      # `kafka-cluster` wants them behind its own command.
      place=2
      if [ "$option" = --config ]; then place=3; fi
      if [ "$option" ]; then set -- "${@:1:place}" --bootstrap-server ${BOOTSTRAP/--command-config/$option} "${@:place + 1}"; fi
    fi

    [ $EUID = 0 ] || fail "only for root: sudo kafka-node"
    case ${1-} in
      boot | service)
        # What cloud-init wrote has to outlive a power cut.
        sync
        # For boot: the service retries each step, and stops the containers in order at a shutdown.
        systemctl start kafka-node
        for step in $STEPS; do
          until flock /run/kafka-node "$0" $step; do [ $1 = service ] || exit; sleep 30; done
        done
        ;;
      stop) systemctl stop kafka-node; compose stop ;;
      status) show_status "${2-}" ;;
      compose | tool) "$@" ;;
      *)
        if ! type "step_${1-}" &> /dev/null; then
          echo "usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|${STEPS// /|}" >&2
          exit 64
        fi
        echo "kafka-node: $1"
        step_$1
        ;;
    esac
- path: /etc/systemd/system/kafka-node.service
  content: |
    [Unit]
    After=docker.service
    [Service]
    ExecStart=/usr/sbin/kafka-node service
    RemainAfterExit=yes
    Restart=on-failure
    # Also runs when a step is cut off.
    ExecStopPost=-/usr/sbin/kafka-node compose stop
    TimeoutStopSec=10min
    StandardOutput=journal+console
    [Install]
    WantedBy=multi-user.target
- path: /etc/systemd/system/docker.service.d/kafka-node.conf
  content: |
    [Unit]
    RequiresMountsFor=/data
- path: /etc/docker/daemon.json
  content: |
    {"live-restore": true, "log-driver": "local", "bip": "198.18.0.1/26", "default-address-pools": [{"base": "198.18.0.128/25", "size": 27}]}
- path: /etc/systemd/system/kafka-node-renewal.service
  content: |
    [Service]
    Type=oneshot
    ExecStart=/usr/sbin/kafka-node renewal
- path: /etc/systemd/system/kafka-node-renewal.timer
  content: |
    [Timer]
    OnCalendar=daily
    RandomizedDelaySec=12h
    [Install]
    WantedBy=timers.target
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
- systemctl enable --now kafka-node-renewal.timer
