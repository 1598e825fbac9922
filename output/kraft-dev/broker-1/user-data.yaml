#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# In the EC2 console, paste user-data.gz.base64, the gzip form of this file in the same directory, and select "User data has already been base64 encoded".
# Not for Auto Scaling groups: a replacement would start without data. See README.md.
# Troubleshooting: sudo kafka-node status
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.com]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: EyWR5AdOMeRACsMnCcRI7w
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1.example.com:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://kafka-1.example.com:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
          KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
          KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
        container_name: schema-registry
        depends_on: [broker]
        environment:
          SCHEMA_REGISTRY_HOST_NAME: schema-registry
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: kraft-dev
          KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29092
          KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://schema-registry:8081
          AUTH_TYPE: LOGIN_FORM
          SPRING_SECURITY_USER_NAME: admin
          SPRING_SECURITY_USER_PASSWORD: ${KAFKA_UI_PASSWORD}
          KAFKA_CLUSTERS_0_METRICS_PROMETHEUSEXPOSE: 'false'
          MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE: health
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8080:8080']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='5b31f644-d319-8a33-91fc-8edcdb9885c5'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-1.example.com'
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
    StandardOutput=journal+console
    EnvironmentFile=-/etc/environment
- path: /etc/systemd/system/docker.service.d/kafka-node.conf
  content: |
    [Unit]
    RequiresMountsFor=/data
    [Service]
    ExecStartPre=/usr/sbin/kafka-node check_volume
- path: /etc/docker/daemon.json
  content: |
    {"live-restore": true, "log-driver": "local", "bip": "198.18.0.1/26", "default-address-pools": [{"base": "198.18.0.128/25", "size": 27}]}
- path: /etc/systemd/system/kafka-room.service
  content: |
    [Unit]
    After=docker.service
    [Service]
    ExecStart=/usr/sbin/kafka-node watch_volume
    ExecStop=-/usr/sbin/kafka-node stop_at_shutdown
    TimeoutStopSec=10min
    Restart=always
    StandardOutput=journal+console
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    # Runs the STEPS of node.env at boot.
    set -euo pipefail
    . /etc/kafka-node/node.env
    . /etc/kafka-node/support.sh

    # The steps `disk`, `mount`, `directories` and `checkout` run these commands after their checks.
    make_file_system() {
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
    }

    add_to_fstab() {
      local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2"
      grep -qxF "$line" /etc/fstab || replace_fstab "$line"
    }

    set_owner() {
      chown -R "$OWNER" "$1"
    }

    check_out_commit() {
      timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" && git checkout -q FETCH_HEAD
    }

    # Formats the data volume if it is unused.
    step_disk() {
      local disk
      disk=$(find_by_uuid)
      if [ -z "$disk" ]; then
        check_disks_readable
        disk=$(find_by_name) || fail "no volume is attached as $DEVICE. Found: $(device_names | xargs)"
        is_unused "$disk" || fail "$disk holds other data. Attach this broker's volume as $DEVICE."
        refuse_group
        format_disk "$disk"
      elif was_mkfs_interrupted "$disk"; then
        format_disk "$disk"
      fi
      rm -f "$MKFS_MARKER"
      sync
    }

    # An unused EBS sector is all zeros, or random if encrypted.
    is_unused() {
      local count
      count=$(read_samples "$1" | list_used_sectors | wc -l) || fail "$1 is unreadable. Repair or detach it."
      [ "$count" = 0 ]
    }

    # od prints each sector as one line of 8-byte words. Random sectors have no word of zeros, and no 8 words of ASCII in a row.
    list_used_sectors() {
      local all_zeros='^[ 0]*$' zero_word=' 0{16}' ascii_word=' ([0-7].){8}'
      od -An -v -tx8 -w512 | sed -En "/$all_zeros/d; /$zero_word|($ascii_word){8}/p"
    }

    format_disk() {
      start_mkfs "$1"
      # Random bytes can look like a signature.
      wipefs -a "$1"
      make_file_system "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Mounts the data volume.
    step_mount() {
      check_file_system
      mountpoint -q "$MOUNT" || lock_mount_point
      add_to_fstab
      mountpoint -q "$MOUNT" || mount "$MOUNT"
      is_volume_mounted || fail "another disk is mounted at $MOUNT. Unmount it."
    }

    # replace_fstab LINE: replaces the entry for the mount point in one rename, and keeps the original file.
    replace_fstab() {
      [ -e /etc/fstab.orig ] || cp /etc/fstab /etc/fstab.orig
      awk -v mount="$MOUNT" '$2 != mount' /etc/fstab > /etc/fstab.new
      echo "$1" >> /etc/fstab.new
      sync
      mv /etc/fstab.new /etc/fstab
      systemctl daemon-reload
    }

    # Creates the data directories.
    step_directories() {
      local name
      for name in $DATA_DIRECTORIES; do
        mkdir -p "$MOUNT/$name"
        [ "$(stat -c %u:%g "$MOUNT/$name")" = "$OWNER" ] || set_owner "$MOUNT/$name"
      done
    }

    # Starts the broker, unless that could lose records.
    step_start() {
      has_free_space || fail "$FULL_MESSAGE"
      start_docker
      repair_time_indexes
      refuse_blank_broker_in_group
      compose_up $BROKER_SERVICES
    }

    # Checks out cp-all-in-one and installs our compose file.
    step_checkout() {
      local repo=/opt/kafka-node
      if [ ! -e $repo ]; then
        rm -rf $repo.new
        git init -q $repo.new
        cd $repo.new || exit
        check_out_commit || back_off || fail "git fetch failed. Check the outbound internet access."
        sync
        mv $repo.new $repo
      fi
      cd "$repo/$DIRECTORY" || exit
      write_immutable docker-compose.yml < /etc/kafka-node/docker-compose.yml
      # Compose then uses the original here too, with the same project and variables.
      if [ ! "$COMPOSE_FILE" -ef docker-compose.yml ]; then
        write_immutable .env . <<< "COMPOSE_FILE=$COMPOSE_FILE"
      fi
    }

    main "$@"
- path: /etc/kafka-node/support.sh
  content: |
    # The cluster's output directory has this file with its comments.
    start_mkfs() {
      volume_serial "$1" > "$MKFS_MARKER" || true
      sync
    }
    MKFS_MARKER=/etc/kafka-node/formatting
    was_mkfs_interrupted() {
      local serial
      serial=$(volume_serial "$1") || return
      grep -qsx "$serial" "$MKFS_MARKER" && [ "$(read_hex "$1" 126 1)" = 01 ]
    }
    read_hex() {
      od -An -tx1 -j "$2" -N "$3" "$1" | tr -d ' '
    }
    find_by_uuid() {
      local disks
      disks=$(blkid -c /dev/null -t UUID="${VOLUME_UUID-none}" -o device) || [ $? = 2 ] || exit
      if (($(wc -w <<< "$disks") > 1)); then
        fail "several disks have this broker's UUID. Detach the copy and reboot: $(lsblk -dno NAME,SERIAL $disks | xargs)"
      fi
      echo "$disks"
    }
    find_by_name() {
      local disk
      if readlink -e "${DEVICE/sd/xvd}"; then
        return
      fi
      for disk in /dev/nvme*n1; do
        if [ "$(device_name "$disk")" = "${DEVICE#/dev/}" ]; then
          echo "$disk"
          return
        fi
      done
      return 1
    }
    device_name() {
      nvme id-ctrl -b "$1" | tail -c 1024 | head -c 32 | tr -d '\0 ' | cut -d / -f 3
    }
    device_names() {
      local disk
      for disk in /dev/nvme*n1; do
        device_name "$disk"
      done
      ls /dev/xvd?
    } 2> /dev/null
    volume_serial() {
      lsblk -dno SERIAL "$1" | grep -o 'vol[0-9a-f]*'
    }
    check_disks_readable() {
      local disks disk uuid
      disks=$(lsblk -dnpo NAME -I 259,202)
      for disk in $disks; do
        if ! uuid=$(read_hex "$disk" 32 16) || [ "$uuid" = "${VOLUME_UUID//-/}" ]; then
          fail "$disk is unreadable. Repair or detach it."
        fi
      done
    }
    read_samples() {
      local sectors blocks block
      sectors=$(blockdev --getsz "$1") || return
      blocks=$((sectors / 32))
      dd if="$1" bs=16K count=512 status=none || return
      dd if="$1" bs=16K skip=$((blocks - 64)) status=none || return
      for block in 4096 8192 $(seq 0 $((blocks / 512)) $((blocks - 1))); do
        dd if="$1" bs=16K skip="$block" count=1 status=none || return
      done
    }
    is_volume_mounted() {
      mountpoint -q "$MOUNT" && [ "$(findmnt -no UUID "$MOUNT")" = "${VOLUME_UUID-none}" ]
    }
    check_file_system() {
      if findmnt "$MOUNT" > /dev/null && ! ls "$MOUNT" > /dev/null; then
        fail "the file system at $MOUNT has failed. Reboot the instance."
      fi
    }
    lock_mount_point() {
      mkdir -p "$MOUNT"
      [ -z "$(ls -A "$MOUNT")" ] || fail "$MOUNT contains files on the root disk. Move them elsewhere."
      chattr +i "$MOUNT" || true
    }
    RUN=/run/kafka-node
    STATES=$RUN/steps
    boot_until_done() {
      local delay=30
      sync
      systemctl --no-block start kafka-room
      exec 9> $RUN/runner.lock
      if flock -n 9; then
        rm -rf $STATES
      else
        flock 9
      fi
      trap 'exit 1' TERM
      until run_steps; do
        rm $RUN/back-off 2> /dev/null || delay=30
        sleep $delay
        delay=$((delay < 480 ? delay * 2 : delay))
      done
    }
    boot_once() {
      systemctl stop kafka-node-boot
      exec 9> $RUN/runner.lock
      flock 9
      systemctl start kafka-node kafka-node-boot
      rm -rf $STATES
      run_steps
    }
    run_steps() {
      local step status=0
      mkdir -p $STATES
      for step in $STEPS; do
        . /etc/kafka-node/node.env
        if is_pending "$step" && ! run_step "$step"; then
          status=1
          is_optional "$step" || break
        fi
      done
      return $status
    }
    is_pending() {
      has_word "$STEPS" "$1" && ! { is_done start && is_done "$1"; }
    }
    is_done() {
      grep -qsx 'done' "$STATES/$1"
    }
    is_optional() {
      has_word "${OPTIONAL_STEPS-}" "$1"
    }
    run_step() {
      local state=failed error file=$STATES/$1
      if [ ! -e "$file" ]; then
        echo running > "$file"
      fi
      if IN_RUNNER=yes "$0" "$1" 2>&1 | tee "$file.log"; then
        echo 'done' > "$file"
        return
      fi
      error=$(tail -n 1 "$file.log" | sed 's/^kafka-node: //')
      if is_optional "$1"; then
        state=optional
      fi
      echo "$state: $error" > "$file"
      log "step $1 failed: $error"
      return 1
    }
    list_steps() {
      local step
      for step in $STEPS; do
        if [ -e "$STATES/$step" ]; then
          echo "$step:$(< "$STATES/$step")"
        fi
      done
    }
    export HOME=/root DEBIAN_FRONTEND=noninteractive LC_ALL=C
    log() {
      echo "kafka-node: $*" >&2
    }
    fail() {
      log "$@"
      exit 1
    }
    has_word() {
      [[ " $1 " = *" $2 "* ]]
    }
    has_command() {
      type "$@" &> /dev/null
    }
    retry() {
      local deadline=$((SECONDS + $1))
      until "${@:2}"; do
        ((SECONDS < deadline)) || return
        sleep 3
      done
    }
    back_off() {
      touch $RUN/back-off
      return 1
    }
    connect() {
      "${@:3}" timeout 15 bash -c "exec 3<> /dev/tcp/${1/://} && $2" 2> /dev/null
    }
    main() {
      [ $EUID = 0 ] || fail "run this with sudo."
      install -dm 700 $RUN
      case ${1-} in
        boot) boot_once ;;
        service) boot_until_done ;;
        stop) stop_node ;;
        status) show_status "${2-}" ;;
        tool) run_tool "${@:2}" ;;
        compose | check_volume | stop_containers | stop_at_shutdown | watch_volume) "$@" ;;
        *) call_step "$@" ;;
      esac
    }
    call_step() {
      if ! has_command "step_${1-}"; then
        echo "usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|${STEPS// /|}" >&2
        exit 64
      fi
      if ! has_word 'start services' "$1"; then
        exec 8> "$RUN/$1.lock"
        flock 8
      fi
      echo "kafka-node: $1"
      "step_$1" "${@:2}"
    }
    watch_volume() {
      while sleep 3; do
        "$0" room > /dev/null || true
      done
    }
    ask_brokers() {
      tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null
    }
    list_brokers() {
      local ids
      ids=$(echo "${1-$(ask_brokers)}" | sed -En '/-> ERROR/d; s/.*\(id: ([0-9]*) .*/\1/p' | sort -n | xargs)
      echo "$ids"
      [[ " $ids " = *" ${BROKER_ID:-none} "* ]]
    }
    count_under_replicated() {
      awk -F'\t' '
        /Partition: / {
          all++
          replicas = split($5, ids, ",")
          in_sync = split(substr($6, 6), ids, ",")
          if ($4 !~ /Leader: [0-9]/) offline++
          else if (in_sync < replicas) lagging++
        }
        END {
          if (offline) print offline " of " all " partitions have no leader"
          if (lagging) print lagging " of " all " partitions are under-replicated"
        }'
    }
    topics() {
      tool timeout 50 kafka-topics --bootstrap-server $BOOTSTRAP "$@"
    }
    tool() {
      local tty=''
      require_docker
      if [ -t 0 ] && [ -t 1 ]; then
        tty=-t
      fi
      ${IN_CONTAINER-docker exec -i $tty broker} sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
    }
    is_docker_active() {
      systemctl -q is-active docker
    }
    require_docker() {
      is_docker_active || fail "Docker is not running. For the cause, run: journalctl -u docker"
    }
    check_quorum() {
      tool timeout 50 kafka-metadata-quorum --bootstrap-server $BOOTSTRAP describe --replication 2> /dev/null | awk '
        $NF == "Leader" { now = $(NF - 1) }
        $NF == "Follower" && now - $(NF - 1) > 15000 { print "controller " $1 " is not in a quorum" }' |
        sed "s/controller $BROKER_ID /this broker /; s/controller $((BROKER_ID + 10000)) /this controller /" ||
        echo "the quorum did not respond in time"
    }
    start_docker() {
      local name plugins=/usr/local/lib/docker/cli-plugins
      sysctl -qw vm.max_map_count=1048576 || true
      systemctl enable --now docker
      if ! docker compose version; then
        mkdir -p $plugins
        name=$(timeout 5m docker create "$COMPOSE_IMAGE" none) || back_off
        docker cp "$name:/docker-compose" $plugins
        docker rm "$name"
      fi
    }
    compose() {
      require_docker
      COMPOSE_BAKE=false docker compose -f "$COMPOSE_FILE" "$@"
    }
    compose_up() {
      timeout 15m "$0" compose up -d --pull missing --quiet-pull "$@" || back_off
    }
    pull_images() {
      compose_up --no-start --no-recreate "$@"
    }
    start_error() {
      docker inspect -f '{{.State.Error}}' "$1" 2> /dev/null | grep .
    }
    is_running() {
      is_docker_active && [ "$(docker ps -q -f "name=^$1$")" ]
    }
    once() {
      local marker=$STATES/$1.once
      if [ -z "${IN_RUNNER-}" ]; then
        "${@:2}"
      elif [ ! -e "$marker" ]; then
        "${@:2}" && touch "$marker"
      fi
    }
    write_immutable() {
      chattr -f -i "$@" || true
      cat > "$1"
      chattr +i "$@" || true
    }
    stop_node() {
      systemctl stop kafka-node
      stop_containers
      echo "Stopped until a reboot, or sudo kafka-node boot"
    }
    stop_at_shutdown() {
      if [ "$(systemctl is-system-running)" = stopping ]; then
        if is_docker_active; then
          docker stop -t 120 broker || true
        fi
        stop_containers
      fi
    }
    stop_containers() {
      trap flush_volume EXIT
      rm -f $RUN/full $RUN/stopped
      is_docker_active || stop_broker_process "Docker is not running."
      compose stop
      rm -f $RUN/full $RUN/stopped
    }
    stop_broker_process() {
      local pid
      for pid in $(pgrep java); do
        if has_kafka_data "/proc/$pid"; then
          log "stopping broker: $1"
          kill "$pid"
          timeout 120 tail --pid="$pid" -f /dev/null
        fi
      done
    }
    flush_volume() {
      if mountpoint -q "$MOUNT"; then
        sync -f "$MOUNT"
      fi
    }
    check_volume() {
      pgrep containerd-shim || find_by_uuid
      if is_volume_mounted; then
        has_free_space || fail "$FULL_MESSAGE"
        repair_time_indexes
      fi
    }
    repair_time_indexes() {
      local segments
      if [ ! -d "$MOUNT/kafka-data" ] || is_kafka_data_in_use; then
        return
      fi
      segments=$(list_damaged_segments) || fail "could not read the time indexes in $MOUNT/kafka-data." \
        "If the log names one, delete it and the .index file of the same name. Kafka will rebuild both."
      if [ -z "$segments" ] || is_kafka_data_in_use; then
        return
      fi
      log "$(wc -l <<< "$segments") time indexes end in zeros, such as ${segments%%$'\n'*}.timeindex." \
        "Deleting the indexes of those segments, which Kafka will rebuild from the records."
      xargs -d '\n' printf '%s.index\0' <<< "$segments" | xargs -0 rm -f
      xargs -d '\n' printf '%s.timeindex\0' <<< "$segments" | xargs -0 rm -f
    }
    list_damaged_segments() {
      local files
      files=$(find "$MOUNT/kafka-data" -name '*.timeindex' -size +11c) || return
      [ "$files" ] || return 0
      xargs -d '\n' -n 100 -P 16 tail -qc 12 <<< "$files" > /dev/null || return
      xargs -d '\n' tail -qc 12 <<< "$files" | od -An -v -tx4 -w12 | paste - <(echo "$files") |
        sed -En 's/^ \w{8} 0{8} \w{8}\t(.*)\.timeindex$/\1/p'
    }
    is_kafka_data_in_use() {
      local process
      for process in /proc/[0-9]*; do
        if has_kafka_data "$process"; then
          return
        fi
      done
      return 1
    }
    has_kafka_data() {
      [ "$1/root/var/lib/kafka/data" -ef "$MOUNT/kafka-data" ]
    }
    has_data() {
      [ -e "$MOUNT/kafka-data/recovery-point-offset-checkpoint" ]
    }
    instance_metadata() {
      query_metadata "$1" || fail "the instance metadata service did not return $1."
    }
    query_metadata() {
      local url=http://169.254.169.254/latest token
      token=$(curl -sfm 5 --noproxy '*' -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' $url/api/token) || return 1
      curl -sfm 5 --noproxy '*' -H "X-aws-ec2-metadata-token: $token" "$url/meta-data/$1"
    }
    group_state() {
      local state
      state=$(query_metadata autoscaling/target-lifecycle-state) || [ $? = 22 ] || return
      echo "${state#Detached}"
    }
    warn_of_group() {
      if [ "$(group_state)" ]; then
        echo "warning: this instance is in an Auto Scaling group, and a replacement would not get its data volume."
      fi
    }
    refuse_group() {
      local state zone
      state=$(group_state) ||
        fail "the instance metadata service did not respond, so this may be an empty replacement in an Auto Scaling group."
      if [ "$state" ]; then
        zone=$(instance_metadata placement/availability-zone)
        fail "this broker has no data, and an Auto Scaling group would replace it without its volume." \
          "Attach its previous volume, if any. For a group, use the user-data from:" \
          "kafka-cloud-init render $CLUSTER -o group --set identity=volume --set 'route53={}'" \
          "--set 'nodes.host=kafka-{id}.$CLUSTER.internal' --set 'nodes.zones=[$zone]' --set 'delivery=[launch-template]'"
      fi
    }
    refuse_blank_broker_in_group() {
      if ! has_data; then
        pull_images broker
        refuse_group
      fi
    }
    step_packages() {
      if has_command apt-get; then
        dpkg --configure -a || true
        if has_command chattr docker dockerd git mkfs.xfs nvme && [ -z "$(dpkg --audit docker.io)" ]; then
          return
        fi
        timeout 5m apt-get -qq update
        apt-get -qyf install curl e2fsprogs git nvme-cli xfsprogs || has_command chattr git mkfs.xfs nvme
        has_command dockerd || apt-get -qy install docker.io
        has_command docker || apt-get -qy install docker-cli
      elif ! has_command chattr cmp dockerd git mkfs.xfs nvme; then
        yum_install diffutils docker e2fsprogs git nvme-cli xfsprogs
      fi
    }
    yum_install() {
      yum -qy --setopt={timeout=10,amazonlinux.skip_if_unavailable=0} install "$@"
    }
    step_secrets() {
      local name file=$MOUNT/.kafka-node
      umask 077
      touch "$file"
      for name in $SECRETS; do
        grep -q "^$name=." "$file" || echo "$name=$(tr -d - < /proc/sys/kernel/random/uuid)" >> "$file"
      done
      sync "$file"
      has_word "$STEPS" metadata || write_env ''
    }
    write_env() {
      local text file=${COMPOSE_FILE%/*}/.env
      text=$(cat "$MOUNT/.kafka-node" && echo "$1")
      if ! echo "$text" | cmp -s "$file"; then
        umask 077
        echo "$text" > "$file.new"
        mv "$file.new" "$file"
      fi
    }
    step_verify() {
      retry 90 is_broker_up || fail "this broker did not respond in time. $(check_container broker)"
    }
    is_broker_up() {
      require_docker
      connect "${BOOTSTRAP%% *}" true docker exec broker && list_brokers
    }
    step_services() {
      local names name output problems=''
      require_kafka
      if [ -z "${IN_RUNNER-}" ]; then
        compose_up $BROKER_SERVICES
      fi
      names=$(compose config --services)
      for name in $names; do
        if has_word "$BROKER_SERVICES" "$name"; then
          continue
        fi
        output=$(once "$name" start_companion "$name" 2>&1) || problems+=" $name (${output##*$'\n'})"
        echo "$output"
      done
      [ -z "$problems" ] || fail "could not start$problems"
    }
    start_companion() {
      pull_images "$1" || return
      require_kafka
      compose_up "$1"
    }
    require_kafka() {
      local name
      for name in $BROKER_SERVICES; do
        is_running "$name" || fail "$name is not running. To start it, run: sudo kafka-node boot"
      done
    }
    FULL_MESSAGE="$MOUNT is full. Enlarge the volume, or stop the producers and delete $MOUNT/reserve."
    STALL_MESSAGE="$MOUNT is stalled. Check the status of its EBS volume."
    step_room() {
      rm -f $RUN/stalled
      if read -rt 60 < <(write_to_volume > /dev/null || true); (($? > 128)); then
        touch $RUN/stalled
        stop_for_volume "$STALL_MESSAGE" KILL $BROKER_SERVICES
        return
      fi
      is_volume_mounted || return 0
      has_free_space || xfs_spaceman -c 'prealloc -s' "$MOUNT" || true
      if has_free_space; then
        rm -f $RUN/full
        restart_stopped
        restart_failed
        return
      fi
      touch $RUN/full
      if (($(measure avail "$MOUNT") >= 8)); then
        stop_for_volume "$FULL_MESSAGE" TERM broker
      else
        stop_for_volume "$FULL_MESSAGE" KILL $BROKER_SERVICES
      fi
    }
    write_to_volume() {
      is_volume_mounted || return
      xfs_growfs "$MOUNT"
      if (($(measure pcent "$MOUNT") < 85)); then
        fallocate -l $(($(measure size "$MOUNT") / 20))M "$MOUNT/reserve"
      fi
      touch "$MOUNT"
      sync -d "$MOUNT"
      if [ -e $RUN/full ]; then
        flush_volume
      fi
    }
    measure() {
      df -m --output="$1" "$2" | tail -n 1 | tr -dc 0-9
    }
    has_free_space() {
      local limit=98
      if [ -e $RUN/full ]; then
        limit=96
      fi
      (($(measure pcent "$MOUNT") <= limit))
    }
    stop_for_volume() {
      local name
      is_docker_active || stop_broker_process "$1"
      for name in "${@:3}"; do
        if is_running "$name"; then
          log "stopping $name: $1"
          echo "$name" >> $RUN/stopped
          docker kill -s "$2" "$name" &
        fi
      done
      wait
    }
    restart_stopped() {
      local name
      for name in $BROKER_SERVICES; do
        if grep -qsx "$name" $RUN/stopped; then
          log "starting $name: $MOUNT works again."
          docker restart "$name"
          sed -i "/$name/d" $RUN/stopped
        fi
      done
    }
    restart_failed() {
      local name
      if (($(measure avail /) < 64)); then
        touch $RUN/root-full
      elif [ -e $RUN/root-full ] && is_docker_active && systemctl -q is-active kafka-node; then
        rm $RUN/root-full
        for name in $(docker ps -a -q); do
          if start_error "$name"; then
            docker restart "$name" || true
          fi
        done
      fi
    }
    show_status() {
      local replies brokers is_up=true problems text
      replies=$(ask_brokers) || true
      brokers=$(list_brokers "$replies") || is_up=false
      problems=$(find_problems $is_up "$replies" 2>&1) || true
      text=$(print_status "$brokers" "$problems" 2>&1) || true
      if [ "$1" = --json ]; then
        print_json $is_up "$brokers" "$text"
      else
        echo "$text"
      fi
      [ -z "$problems" ]
    }
    print_json() {
      local steps text
      steps=$(list_steps | escape_json | sed -E 's/([^:]*):([a-z]*)(: )?(.*)/"\1": {"state": "\2", "error": "\4"}/' | paste -sd ,)
      text=$(echo "$3" | escape_json | sed 's/.*/"&"/' | paste -sd ,)
      echo "{\"up\": $1, \"sees\": [${2// /, }], \"steps\": {$steps}, \"text\": [$text]}"
    }
    escape_json() {
      sed -E 's/[[:cntrl:]]//g; s/[\\"]/\\&/g'
    }
    print_status() {
      echo "broker ${BROKER_ID:-none} of $CLUSTER sees brokers: ${1:-none}"
      echo "${2:-healthy}"
      warn_of_group
      df -h / "$MOUNT"
      list_steps
      if is_docker_active; then
        docker ps -a
        docker logs -n 99 broker 2>&1 | grep -v $'^\tat ' | tail -n 9
      fi
      journalctl -b -t kafka-node -n 20
    }
    find_problems() {
      local names name
      [ ! -e $RUN/stalled ] || fail "$STALL_MESSAGE"
      list_steps | sed -En 's/^([^:]*):failed/step \1 failed/p'
      check_usage /
      check_file_system
      if ! mountpoint -q "$MOUNT"; then
        echo "$MOUNT is not mounted yet."
        return
      fi
      has_free_space || echo "$FULL_MESSAGE"
      check_usage "$MOUNT"
      require_docker
      check_host_name
      names=$(compose config --services 2> /dev/null) || echo "services are unknown, because Compose rejects $COMPOSE_FILE."
      for name in $names; do
        check_container "$name"
      done
      has_free_space || return
      check_kafka "$@" | sed -E '
        s/^this ([a-z]*).*/&. If that lasts while the other nodes work: sudo docker restart \1/
        t
        s/$/. Before a restart, find the sick node./'
    }
    check_kafka() {
      if [ "$1" = false ]; then
        echo "this broker did not respond in time"
        return
      fi
      check_quorum
      echo "$2" | sed -En 's/.*\(id: ([0-9]*) .*-> ERROR.*/broker \1 is registered, but does not respond/p'
      topics --describe 2> /dev/null | count_under_replicated || echo "partitions are unknown, because kafka-topics failed"
    }
    check_usage() {
      if (($(measure pcent "$1") >= 90)); then
        echo "$1 is $(measure pcent "$1")% used. Enlarge the volume."
      fi
    }
    check_host_name() {
      local address
      read -r address _ < <(getent ahostsv4 "${NAME-localhost}") || true
      case $address in
        '' | 10.* | 172.* | 192.*)
          [[ $(ip -o address) = *" $address/"* ]] || echo "$NAME resolves to ${address:-nothing}, not this instance."
          ;;
      esac
    }
    check_container() {
      local status
      status=$(start_error "$1" || docker ps -a -f "name=^$1$" --format '{{.Status}}')
      if is_healthy "$1" "$status"; then
        return
      fi
      if [[ $status = 'Restarting (137)'* ]]; then
        status+='. Probably out of memory.'
      fi
      echo "container $1 is not up: ${status:-missing}"
    }
    is_healthy() {
      local restarts policy
      read -r restarts policy < <(docker inspect -f '{{.RestartCount}} {{.HostConfig.RestartPolicy.Name}}' "$1" 2> /dev/null)
      case $2 in
        *Paused* | *unhealthy*) false ;;
        Up*second*) [ "$restarts" = 0 ] ;;
        Up*) true ;;
        'Exited (0)'*) has_word 'no on-failure' "$policy" ;;
        *) false ;;
      esac
    }
    run_tool() {
      local option=--bootstrap-server words=1
      case ${1-} in
        kafka-run-class) option='' ;;
        kafka-*s | kafka-*-quorum | kafka-console-consumer | kafka-leader-election) ;;
        kafka-console-producer) option=${PRODUCER_OPTION-$option} ;;
        kafka-cluster) words=2 ;;
        *) option='' ;;
      esac
      if [ "$option" ] && [[ ! $* =~ --(bootstrap-|zookeeper)|producer.*--broker-list ]]; then
        set -- "${@:1:words}" $option $BOOTSTRAP "${@:words + 1}"
      fi
      tool "$@"
    }
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
