#cloud-config
# kafka-cloud-init: any of the 3 brokers of asg; a tag on its data volume sets the broker id, launch 8bee3156
# Troubleshooting: sudo kafka-node status
# Requires an existing data volume with the tags kafka-cluster=asg kafka-broker-id=ID
# Requires the IAM role of instance profile kafka-asg.
# Requires the Route 53 hosted zone Z0123456789ABCDEFGHIJ.
# Paste the gzip file instead.
write_files:
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='asg'
    BOOTSTRAP='localhost:29092'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='controller-data kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='controller broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    HOSTED_ZONE='Z0123456789ABCDEFGHIJ'
    BROKER_ID=''
    STEPS='packages claim disk mount directories secrets route53 start verify schemas services checkout'
    . /etc/kafka-node/broker.env
- path: /etc/kafka-node/broker.env
  content: |
    # The step `claim` copies its broker's settings here.
- path: /etc/kafka-node/broker-1.env
  content: |
    BROKER_ID='1'
    STEPS='packages claim disk mount directories secrets route53 start verify schemas services checkout'
    VOLUME_UUID='b4586f88-42db-2b1e-5717-d3d989ec9846'
    SECRETS='KAFKA_UI_PASSWORD'
    NAME='kafka-1.example.internal'
    HOST='kafka-1.example.internal'
- path: /etc/kafka-node/broker-1.yml
  content: |
    services:
      controller:
        image: confluentinc/cp-kafka:8.3.0
        container_name: controller
        # The image sets this variable to an empty value, which Kafka rejects.
        command: [env, -u, KAFKA_ADVERTISED_LISTENERS, /etc/confluent/docker/run]
        environment:
          KAFKA_NODE_ID: 10001
          KAFKA_PROCESS_ROLES: controller
          CLUSTER_ID: H7YVEJ1OyosJKNAu6jKxIg
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: CONTROLLER://:9093
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['9093:9093']
        volumes:
        - /data/controller-data:/var/lib/kafka/data
        extra_hosts:
        - kafka-1.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: H7YVEJ1OyosJKNAu6jKxIg
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.internal:29092,PLAINTEXT_HOST://kafka-1.example.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        # Lets the broker reach its controller.
        extra_hosts:
        - kafka-1.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-1.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-1
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: asg
          KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29092
          KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://schema-registry:8081
          AUTH_TYPE: LOGIN_FORM
          SPRING_SECURITY_USER_NAME: admin
          SPRING_SECURITY_USER_PASSWORD: ${KAFKA_UI_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8080:8080']
        restart: unless-stopped
- path: /etc/kafka-node/broker-2.env
  content: |
    BROKER_ID='2'
    STEPS='packages claim disk mount directories route53 start verify schemas services checkout'
    VOLUME_UUID='47e67f31-403c-cfd2-1661-488d243df09d'
    NAME='kafka-2.example.internal'
    HOST='kafka-2.example.internal'
- path: /etc/kafka-node/broker-2.yml
  content: |
    services:
      controller:
        image: confluentinc/cp-kafka:8.3.0
        container_name: controller
        # The image sets this variable to an empty value, which Kafka rejects.
        command: [env, -u, KAFKA_ADVERTISED_LISTENERS, /etc/confluent/docker/run]
        environment:
          KAFKA_NODE_ID: 10002
          KAFKA_PROCESS_ROLES: controller
          CLUSTER_ID: H7YVEJ1OyosJKNAu6jKxIg
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: CONTROLLER://:9093
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['9093:9093']
        volumes:
        - /data/controller-data:/var/lib/kafka/data
        extra_hosts:
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-2.example.internal]}}
        environment:
          KAFKA_NODE_ID: 2
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: H7YVEJ1OyosJKNAu6jKxIg
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        # Lets the broker reach its controller.
        extra_hosts:
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-2.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-2
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/kafka-node/broker-3.env
  content: |
    BROKER_ID='3'
    STEPS='packages claim disk mount directories route53 start verify schemas services checkout'
    VOLUME_UUID='25c2f739-343a-92c9-580b-4662b6997a66'
    NAME='kafka-3.example.internal'
    HOST='kafka-3.example.internal'
- path: /etc/kafka-node/broker-3.yml
  content: |
    services:
      controller:
        image: confluentinc/cp-kafka:8.3.0
        container_name: controller
        # The image sets this variable to an empty value, which Kafka rejects.
        command: [env, -u, KAFKA_ADVERTISED_LISTENERS, /etc/confluent/docker/run]
        environment:
          KAFKA_NODE_ID: 10003
          KAFKA_PROCESS_ROLES: controller
          CLUSTER_ID: H7YVEJ1OyosJKNAu6jKxIg
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_LISTENERS: CONTROLLER://:9093
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['9093:9093']
        volumes:
        - /data/controller-data:/var/lib/kafka/data
        extra_hosts:
        - kafka-3.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-3.example.internal]}}
        environment:
          KAFKA_NODE_ID: 3
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: H7YVEJ1OyosJKNAu6jKxIg
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2c
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3.example.internal:29092,PLAINTEXT_HOST://kafka-3.example.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        # Lets the broker reach its controller.
        extra_hosts:
        - kafka-3.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: kafka-3.example.internal
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR: 3
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-3.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-3
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/systemd/system/kafka-node.service
  content: |
    [Unit]
    After=docker.service
    Wants=kafka-node-boot.service
    [Service]
    RemainAfterExit=yes
    ExecStop=-/usr/sbin/kafka-node stop_containers
    TimeoutStopSec=10min
    [Install]
    WantedBy=multi-user.target
- path: /etc/systemd/system/kafka-node-boot.service
  content: |
    [Unit]
    After=kafka-node.service
    PartOf=kafka-node.service
    [Service]
    ExecStart=/usr/sbin/kafka-node service
    RemainAfterExit=yes
    Restart=on-failure
    IgnoreSIGPIPE=no
    StandardOutput=journal+console
- path: /etc/systemd/system/docker.service.d/kafka-node.conf
  content: |
    [Unit]
    RequiresMountsFor=/data
    [Service]
    ExecStartPre=/usr/sbin/kafka-node check_volume
- path: /etc/docker/daemon.json
  content: |
    {"live-restore": true, "log-driver": "local", "bip": "198.18.0.1/26", "default-address-pools": [{"base": "198.18.0.128/25", "size": 27}]}
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    # Runs the STEPS of node.env at boot.
    set -euo pipefail
    . /etc/kafka-node/node.env
    . /etc/kafka-node/support.sh

    # Formats the data volume if it is unused.
    step_disk() {
      local disk
      disk=$(find_by_uuid)
      if [ -z "$disk" ]; then
        check_disks_readable
        disk=$(find_by_name) || fail "no volume is attached as $DEVICE. Found: $(device_names | xargs)"
        is_unused "$disk" || fail "$disk holds other data. Attach this broker's volume as $DEVICE."
        format_disk "$disk"
      elif was_mkfs_interrupted "$disk"; then
        format_disk "$disk"
      fi
      rm -f "$MKFS_MARKER"
      sync
    }

    # Unused EBS sectors are zeros, or random if encrypted. Used ones mix data with 8 zero bytes, or have 64 bytes of text.
    is_unused() {
      local used
      used=$(read_samples "$1" | od -An -v -tx8 -w512 |
        sed -En '/^[ 0]*$/d; / 0{16}|( ([0-7].){8}){8}/{p;q}') || [ "$used" ] || fail "$1 is unreadable."
      [ -z "$used" ]
    }

    format_disk() {
      start_mkfs "$1"
      wipefs -a "$1"
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Mounts the data volume.
    step_mount() {
      local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2" new=/etc/fstab.new
      mountpoint -q "$MOUNT" || lock_mount_point
      if ! grep -qxF "$line" /etc/fstab; then
        { awk -v mount="$MOUNT" '$2 != mount' /etc/fstab; echo "$line"; } > $new
        sync
        mv $new /etc/fstab
        systemctl daemon-reload
      fi
      mountpoint -q "$MOUNT" || mount "$MOUNT"
      [ "$(findmnt -no UUID "$MOUNT")" = "$VOLUME_UUID" ] || fail "another disk is mounted at $MOUNT. Unmount it."
    }

    # Creates the data directories.
    step_directories() {
      local name
      for name in $DATA_DIRECTORIES; do
        mkdir -p "$MOUNT/$name"
        [ "$(stat -c %u:%g "$MOUNT/$name")" = "$OWNER" ] || chown -R "$OWNER" "$MOUNT/$name"
      done
    }

    # Starts the broker.
    step_start() {
      start_docker
      compose_up $BROKER_SERVICES
    }

    # Checks out cp-all-in-one and installs our compose file.
    step_checkout() {
      local repo=/opt/kafka-node
      if [ ! -e $repo ]; then
        rm -rf $repo.new
        git init -q $repo.new
        cd $repo.new
        timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" || fail "git fetch failed."
        git checkout -q FETCH_HEAD
        sync
        mv $repo.new $repo
      fi
      cd "$repo/$DIRECTORY"
      write_immutable docker-compose.yml < /etc/kafka-node/docker-compose.yml
      [ "$COMPOSE_FILE" -ef docker-compose.yml ] || write_immutable .env . <<< "COMPOSE_FILE=$COMPOSE_FILE"
    }

    main "$@"
- path: /etc/kafka-node/support.sh
  content: |
    start_mkfs() {
      volume_serial "$1" > "$MKFS_MARKER" || true
      sync
    }
    MKFS_MARKER=/etc/kafka-node/formatting
    was_mkfs_interrupted() {
      grep -qsx "$(volume_serial "$1" || echo none)" "$MKFS_MARKER" && [ "$(od -An -j126 -N1 -tx1 "$1")" = ' 01' ]
    }
    find_by_uuid() {
      local disks
      disks=$(blkid -c /dev/null -t UUID="${VOLUME_UUID-none}" -o device) || [ $? = 2 ] || exit
      [[ $disks != *$'\n'* ]] ||
        fail "several disks have this broker's UUID. Detach the copy and reboot: $(lsblk -dno NAME,SERIAL $disks | xargs)"
      echo "$disks"
    }
    find_by_name() {
      readlink -e "${DEVICE/sd/xvd}" || for disk in /dev/nvme*n1; do
        [[ /dev/$(device_name "$disk") != *"$DEVICE" ]] || echo "$disk"
      done | grep .
    }
    device_name() { nvme id-ctrl -b "$1" | tail -c 1024 | head -c 32 | tr -d '\0 '; }
    device_names() {
      for disk in /dev/nvme*n1; do device_name "$disk"; echo; done
      ls /dev/xvd?
    } 2> /dev/null
    volume_serial() { lsblk -dno SERIAL "$1" | grep -o 'vol[0-9a-f]*'; }
    check_disks_readable() {
      lsblk -dnpo NAME -I 259,202 | while read -r disk; do
        [[ ${VOLUME_UUID//-/} != $(od -An -j32 -N16 -tx1 "$disk" | tr -d ' ')* ]] ||
          fail "$disk is unreadable and may be this broker's volume. Repair or detach it."
      done
    }
    read_samples() {
      blocks=$(blockdev --getsz "$1") && blocks=$((blocks / 32)) &&
        dd if="$1" bs=16K count=512 status=none && dd if="$1" bs=16K skip=$((blocks - 64)) status=none || return
      for block in 4096 8192 $(seq 0 $((blocks / 512)) $((blocks - 1))); do
        dd if="$1" bs=16K skip="$block" count=1 status=none || return
      done
    }
    lock_mount_point() {
      mkdir -p "$MOUNT"
      [ -z "$(ls -A "$MOUNT")" ] || fail "$MOUNT contains files on the root disk. Move them."
      chattr +i "$MOUNT" || true
    }
    STATES=/run/kafka-node/steps
    round=0
    run_steps() {
      local step status=0
      mkdir -p $STATES
      for step in $STEPS; do
        . /etc/kafka-node/node.env
        if ! has_word "$STEPS" "$step" || { is_done verify && is_done "$step"; }; then continue; fi
        if [ "$step" = checkout ] && is_done verify && ((++round & (round - 1))); then return 1; fi
        if run_step "$step"; then continue; fi
        status=1
        has_word "${OPTIONAL_STEPS-}" "$step" || break
      done
      return $status
    }
    is_done() { grep -qsx 'done' "$STATES/$1"; }
    run_step() {
      local state=failed error file=$STATES/$1
      grep -qs : "$file" || echo running > "$file"
      if "$0" "$1" 2>&1 | tee "$file.log"; then
        echo 'done' > "$file"
        return
      fi
      error=$(tail -n 1 "$file.log" | sed 's/^kafka-node: //')
      if has_word "${OPTIONAL_STEPS-}" "$1"; then state=optional; fi
      echo "$state: $error" > "$file"
      echo "kafka-node: step $1 failed: $error" >&2
      return 1
    }
    list_steps() { (cd $STATES && grep -H . $STEPS) 2> /dev/null || true; }
    export HOME=/root DEBIAN_FRONTEND=noninteractive LC_ALL=C
    fail() {
      echo "kafka-node: $*" >&2
      exit 1
    }
    has_word() { [[ " $1 " = *" $2 "* ]]; }
    is_defined() { declare -F "$1" > /dev/null; }
    main() {
      local lock=/run/kafka-node
      [ $EUID = 0 ] || fail "run this with sudo."
      install -dm 700 $lock
      case ${1-} in
        boot)
          systemctl start kafka-node
          rm -rf $STATES
          run_steps
          ;;
        service)
          sync
          systemd-run --scope --unit kafka-room \
            bash -c "while sleep 3; do for _ in {1..9}; do df $MOUNT | grep -q 100% || sleep 3; done; $0 room; done" &> /dev/null &
          rm -rf $STATES
          trap 'exit 1' TERM
          until run_steps; do sleep 30; done
          ;;
        stop)
          systemctl stop kafka-node
          compose stop
          echo "Stopped until the next reboot. To start: sudo kafka-node boot"
          ;;
        status) show_status "${2-}" ;;
        tool) run_tool "${@:2}" ;;
        compose | check_volume | stop_containers) "$@" ;;
        *)
          if ! is_defined "step_${1-}"; then
            echo "usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|${STEPS// /|}" >&2
            exit 64
          fi
          if [ "$1" = checkout ]; then lock=/opt; fi
          if has_word "$STEPS" "$1" && [ -z "${LOCKED-}" ]; then LOCKED=yes exec flock $lock "$0" "$@"; fi
          echo "kafka-node: $1"
          "step_$1" "${@:2}"
          ;;
      esac
    }
    list_brokers() {
      tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null |
        sed -En '/-> ERROR/!s/.*\(id: ([0-9]*) .*/\1/p' | sort -n | xargs | sed "/\b$BROKER_ID\b/!q1"
    }
    count_under_replicated() {
      awk -F'\t' '
        /Partition: / { all++; lagging += !/Leader: [0-9]/ || split(substr($6, 6), ids, ",") < split($5, ids, ",") }
        END { if (lagging) print lagging " of " all " partitions are under-replicated" }'
    }
    topics() { tool timeout 50 kafka-topics --bootstrap-server $BOOTSTRAP "$@"; }
    tool() {
      local tty=''
      docker_runs
      if [ -t 0 ] && [ -t 1 ]; then tty=-t; fi
      docker exec -i $tty broker sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
    }
    docker_runs() { systemctl -q is-active docker || fail "Docker is not running."; }
    start_docker() {
      local name plugins=/usr/local/lib/docker/cli-plugins
      ! df "$MOUNT" | grep -q 100% || fail "$MOUNT is full. Enlarge the volume."
      sysctl -qw vm.max_map_count=1048576 || true
      systemctl enable --now docker
      if ! docker compose version; then
        mkdir -p $plugins
        name=$(timeout 5m docker create "$COMPOSE_IMAGE" none)
        docker cp "$name:/docker-compose" $plugins
        docker rm "$name"
      fi
    }
    compose() { docker_runs && COMPOSE_BAKE=false docker compose -f "$COMPOSE_FILE" "$@"; }
    compose_up() { timeout 15m "$0" compose up -d --pull missing --quiet-pull "$@"; }
    write_immutable() {
      chattr -f -i "$@" || true
      cat > "$1"
      chattr +i "$@" || true
    }
    stop_containers() {
      docker_runs
      [ "$(systemctl is-system-running)" != stopping ] || docker stop -t 120 broker || true
      compose stop
    }
    instance_metadata() {
      local url=http://169.254.169.254/latest token
      token=$(curl -sfm 5 --noproxy '*' -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' $url/api/token)
      curl -sfm 5 --noproxy '*' -H "X-aws-ec2-metadata-token: $token" "$url/meta-data/$1" ||
        fail "the instance metadata service did not return $1."
    }
    use_aws() {
      PATH=/snap/aws-cli/current/bin:$PATH:/snap/bin
      if ! type aws &> /dev/null; then apt-get -qy install awscli || snap install aws-cli --classic; fi
      AWS_DEFAULT_REGION=$(instance_metadata placement/region)
      export AWS_DEFAULT_REGION AWS_PAGER=
    }
    instance_tag() {
      aws ec2 describe-tags --output text --query 'Tags[].Value' \
        --filters "Name=resource-id,Values=$(instance_metadata instance-id)" "Name=key,Values=$1"
    }
    step_packages() {
      if type apt-get &> /dev/null; then
        dpkg --configure -a || true
        if type docker dockerd git mkfs.xfs nvme &> /dev/null && [ -z "$(dpkg --audit docker.io)" ]; then return; fi
        timeout 5m apt-get -qq update
        apt-get -qyf install curl git nvme-cli xfsprogs || type git mkfs.xfs nvme
        type dockerd &> /dev/null || apt-get -qy install docker.io
        type docker &> /dev/null || apt-get -qy install docker-cli
      elif ! type cmp dockerd git mkfs.xfs nvme &> /dev/null; then
        yum_install diffutils docker git nvme-cli xfsprogs
      fi
    }
    yum_install() { yum -qy --setopt={timeout=10,amazonlinux.skip_if_unavailable=0} install "$@"; }
    step_claim() {
      local instance zone all volumes own broker volume others disk
      [ -s $CLAIMED_BY ] || instance_metadata instance-id > $CLAIMED_BY
      disk=$(find_by_uuid)
      if [ "$disk" ] && ! is_copy; then return; fi
      use_aws
      instance=$(instance_metadata instance-id)
      zone=$(instance_metadata placement/availability-zone)
      all=$(list_volumes)
      volumes=$(one_per_broker "$all")
      own=$(awk -v instance="$instance" '$5 == instance {print; exit}' <<< "$volumes")
      if [ "$disk" ]; then
        [ "$own" ] || fail_as_copy
        is_volume "$disk" "$(cut -f 2 <<< "$own")" || fail_as_copy
      elif [ -z "$own" ]; then
        own=$(awk -v zone="$zone" '$3 == zone && $4 == "available" {print; exit}' <<< "$volumes")
        [ "$own" ] || fail_without_volume
        aws ec2 attach-volume --device "$DEVICE" --instance-id "$instance" --volume-id "$(cut -f 2 <<< "$own")"
      fi
      read -r broker volume _ <<< "$own"
      wait_for_disk "$volume"
      if [ -z "$BROKER_ID" ]; then become_broker "$broker" "$volume"; fi
      others=$(awk -v broker="$broker" -v volume="$volume" '$1 == broker && $2 != volume {print $2}' <<< "$all" | xargs)
      if [ "$others" ] && is_unused "$disk"; then
        fail "volume $volume is blank, and broker $broker also has $others." \
          "To use the other volume, run on your workstation: ./cluster.sh launch"
      fi
      echo "$instance" > $CLAIMED_BY
    }
    CLAIMED_BY=/etc/kafka-node/claimed-by
    is_copy() { [ -s $CLAIMED_BY ] && instance_metadata instance-id | grep -qvxFf $CLAIMED_BY; }
    check_claim() { ! is_copy || fail_as_copy; }
    check_volume() {
      check_claim
      pgrep containerd-shim || find_by_uuid
    }
    fail_as_copy() { fail "this instance is a copy of $(< $CLAIMED_BY), so its data may be stale. Terminate it."; }
    fail_without_volume() {
      local found
      found=$(awk 'NF {print $2 " (broker " $1 ", " $3 ", " ($5 == "None" ? $4 : "attached to " $5) ")"}' <<< "$all" | xargs)
      broker=$(awk -v zone="$zone" -v kept=" $(cut -f 1 <<< "$volumes" | xargs) " \
        '$3 == zone && !index(kept, " " $1 " ") {print $1; exit}' <<< "$all")
      [ -z "$broker" ] || fail "broker $broker has several volumes. Found: $found. Remove the tag kafka-broker-id from the wrong ones."
      fail "no data volume is available in $zone. Found: ${found:-none}." \
        "Wait for the old instance to terminate, launch in the volume's zone, or correct the volume's tags."
    }
    is_volume() { [ "$(volume_serial "$1" || echo "${2/-/}")" = "${2/-/}" ]; }
    wait_for_disk() {
      local attempt
      for attempt in {1..45}; do
        disk=$(lsblk -dnpo NAME,SERIAL | awk -v serial="${1/-/}" '$2 == serial {print $1}')
        disk=${disk:-$(find_by_name 2> /dev/null || true)}
        if [ "$disk" ] && is_volume "$disk" "$1"; then return; fi
        if ((attempt % 15 == 0)); then tee /sys/bus/pci/rescan <<< 1 > /dev/null || true; fi
        sleep 2
      done
      aws ec2 detach-volume --instance-id "$instance" --volume-id "$1"
      fail "volume $1 did not appear within 90 seconds. It was detached, and will be attached again."
    }
    list_volumes() {
      local tag="Tags[?Key=='kafka-broker-id']|[0].Value" id="Tags[?Key=='kafka-cluster-id']|[0].Value"
      aws ec2 describe-volumes --output text \
        --filters "Name=tag:kafka-cluster,Values=$CLUSTER" "Name=tag:kafka-broker-id,Values=${BROKER_ID:-*}" \
        --query "Volumes[].[$tag,VolumeId,AvailabilityZone,State,Attachments[0].InstanceId,$id,Attachments[0].Device]" |
        awk -v id="${CLUSTER_ID:-None}" '$6 == id && $4 != "deleting" && $7 !~ /(xvda|sda1?)$/' | sort -n
    }
    one_per_broker() {
      local several own
      several=$(cut -f 1 <<< "$1" | uniq -d | xargs)
      if [ -z "$several" ]; then
        echo "$1"
        return
      fi
      own=$(instance_tag kafka-volumes) || exit
      awk -v several=" $several " -v own="$own" '!index(several, " " $1 " ") || index(own, $2)' <<< "$1"
    }
    become_broker() {
      local files=/etc/kafka-node/broker-$1
      [ -e "$files.env" ] || fail "$2 is tagged for broker $1, which is not in the profile. Correct its tag kafka-broker-id."
      cp "$files.yml" /etc/kafka-node/docker-compose.yml
      sync
      cp "$files.env" /etc/kafka-node/broker.env
      echo "kafka-node: this instance is now broker $1."
    }
    step_secrets() {
      local name file=$MOUNT/.kafka-node copy=${COMPOSE_FILE%/*}/.env
      umask 077
      touch "$file"
      for name in $SECRETS; do
        grep -q "^$name=." "$file" || echo "$name=$(tr -d - < /proc/sys/kernel/random/uuid)" >> "$file"
      done
      sync "$file"
      cmp -s "$file" "$copy" || cp "$file" "$copy"
    }
    step_route53() {
      local address marker=/etc/kafka-node/route53
      address=$(instance_metadata local-ipv4)
      if is_defined check_claim; then check_claim; fi
      if ! grep -qsxF "$address" $marker; then
        change_dns_record UPSERT "$address" || fail "could not write the DNS record of $HOST in hosted zone $HOSTED_ZONE."
        echo "$address" > $marker
      elif ! getent ahostsv4 "$HOST" | grep "^$address " > /dev/null; then
        (change_dns_record UPSERT "$address") || true
      fi
    }
    change_dns_record() {
      local zone zones=$HOSTED_ZONE
      use_aws
      if [[ $HOSTED_ZONE = *.* ]]; then
        zones=$(aws route53 list-hosted-zones-by-name --dns-name "$HOSTED_ZONE" --output text \
          --query "HostedZones[?Name=='$HOSTED_ZONE.' && Config.PrivateZone].Id")
      fi
      for zone in $zones; do
        if aws route53 change-resource-record-sets --hosted-zone-id "$zone" --change-batch '{"Changes": [{
          "Action": "'"$1"'", "ResourceRecordSet": {"Name": "'"$HOST"'", "Type": "A", "TTL": 60,
            "ResourceRecords": [{"Value": "'"$2"'"}]}}]}'; then return; fi
      done
      return 1
    }
    step_verify() {
      until list_brokers; do
        ((SECONDS < 90)) || fail "this broker is not registered with the cluster." \
          "$(check_container broker | grep memory || echo Check that a majority of the quorum is up.)"
        sleep 5
      done
    }
    create_topic() { grep -Fx "$1" <<< "${known=$(topics --list)}" || topics --create --topic "$@"; }
    step_schemas() { create_topic $SCHEMAS --partitions 1 --config cleanup.policy=compact; }
    step_services() {
      local name text problems=''
      text=$(compose config --services)
      for name in $text; do
        ! has_word "$BROKER_SERVICES" "$name" || continue
        text=$({ compose_up --no-start --no-recreate "$name" && xargs -n 1 docker top <<< $BROKER_SERVICES > /dev/null &&
          compose_up "$name"; } 2>&1) || problems+=" $name (${text##*$'\n'})"
        echo "$text"
      done
      [ -z "$problems" ] || fail "could not start$problems"
    }
    step_room() {
      [ "$(findmnt -no UUID "$MOUNT")" = "${VOLUME_UUID-none}" ] || return 0
      xfs_growfs "$MOUNT" > /dev/null || true
      ! df "$MOUNT" | grep -q 100% || xfs_spaceman -c 'prealloc -s' "$MOUNT" || true
      if df "$MOUNT" | grep -q 100%; then
        docker kill $BROKER_SERVICES
        systemctl restart kafka-node-boot
      elif ! df "$MOUNT" | grep -qE '(9.|8[5-9])%'; then
        fallocate -l $(($(stat -fc %b*%S/20 "$MOUNT"))) "$MOUNT/reserve"
      fi
    }
    show_status() {
      local brokers up=true problems text steps
      brokers=$(list_brokers) || up=false
      problems=$(find_problems 2>&1) || true
      text=$(describe_node 2>&1) || true
      if [ "$1" = --json ]; then
        text=$(to_json 's/.*/"&"/' <<< "$text")
        steps=$(list_steps | to_json 's/([^:]*):([a-z]*)(: )?(.*)/"\1": {"state": "\2", "error": "\4"}/')
        text="{\"up\": $up, \"sees\": [${brokers// /, }], \"steps\": {$steps}, \"text\": [$text]}"
      fi
      echo "$text"
      [ -z "$problems" ]
    }
    to_json() { sed -E 's/[[:cntrl:]]//g; s/[\\"]/\\&/g' | sed -E "$1" | paste -sd ,; }
    describe_node() {
      echo "broker ${BROKER_ID:-none} of $CLUSTER sees brokers: ${brokers:-none}"
      echo "${problems:-healthy}"
      if is_defined describe_certificates; then describe_certificates; fi
      df -h / "$MOUNT"
      list_steps
      (docker_runs 2> /dev/null; docker ps -a; docker logs -n 99 broker |& grep -v $'^\tat ' | tail -n 9)
      journalctl -b -t kafka-node -n 20
    }
    find_problems() {
      list_steps | sed -En 's/^([^:]*):failed/step \1 failed/p'
      for name in / "$MOUNT"; do
        mountpoint -q "$name" || { echo "$name is not mounted yet." && return; }
        ! df "$name" | grep -qE '(9.|100)%' || echo "$name is full. Enlarge the volume."
      done
      docker_runs
      if is_defined check_certificates; then check_certificates; fi
      read -r address _ < <(getent ahostsv4 "${NAME-localhost}") || true
      [[ ! ${address:-10.} =~ ^(10|172|192)[.] || $(ip -o address) = *" $address/"* ]] ||
        echo "$NAME resolves to ${address:-nothing}, not this instance."
      sed -n 's/.*container_name: //p' "$COMPOSE_FILE" | while read -r name; do check_container "$name"; done
      $up || { echo "this broker is not registered with the cluster." && return; }
      { topics --describe | count_under_replicated || echo "partitions are unknown"; } |
        sed 's/$/. Do not restart or replace a running broker./'
    }
    check_container() {
      local status
      status=$(docker ps -a -f "name=^$1$" --format '{{.Status}}')
      case "$status $(docker inspect -f '{{.RestartCount}} {{.HostConfig.RestartPolicy.Name}}' "$1" 2> /dev/null)" in
        *Paused* | Up*second*' '[1-9]*) ;;
        'Restarting (137)'*) status+='. Probably out of memory: use a smaller heap or a larger instance.type.' ;;
        Up* | 'Exited (0)'*no | 'Exited (0)'*on-failure) return ;;
      esac
      echo "container $1 is not up: ${status:-missing}"
    }
    run_tool() {
      local servers=--bootstrap-server words=1
      case ${1-} in
        kafka-acls | kafka-broker-* | kafka-configs | kafka-*-groups | kafka-*-records | kafka-features | kafka-log-dirs) ;;
        kafka-*-quorum | kafka-*-partitions | kafka-topics | kafka-console-consumer | kafka-leader-election) ;;
        kafka-console-producer) servers=${PRODUCER_OPTION-$servers} ;;
        kafka-cluster) words=2 ;;
        *) servers='' ;;
      esac
      if [ "$servers" ] && [[ ! $* =~ --(bootstrap-|zookeeper)|producer.*--broker-list ]]; then
        set -- "${@:1:words}" $servers $BOOTSTRAP "${@:words + 1}"
      fi
      tool "$@"
    }
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
