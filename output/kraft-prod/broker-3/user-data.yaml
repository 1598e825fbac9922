#cloud-config
# kafka-cloud-init: broker 3 of kraft-prod, kafka-3.example.internal, launch 067e9f0b
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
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
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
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
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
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
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-prod'
    BROKER_ID='3'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='7c3a066e-3e23-e78c-82d1-ff6ea1fbd2df'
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
    NAME='kafka-3.example.internal'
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
    # Runs the STEPS of node.env in order at each boot.
    set -euo pipefail
    . /etc/kafka-node/node.env
    # Commented source: the rendered support.sh.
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

    # Unwritten EBS sectors are zeros, or random if encrypted. Used ones mix data with 8 zero bytes, or have 64 bytes of text.
    is_unused() {
      local written
      written=$(read_samples "$1" | od -An -v -tx8 -w512 |
        sed -En '/^[ 0]*$/d; / 0{16}|( ([0-7].){8}){8}/{p;q}') || [ "$written" ] || fail "$1 is unreadable."
      [ -z "$written" ]
    }

    format_disk() {
      start_mkfs "$1"
      wipefs -a "$1"
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Adds the volume to fstab and mounts it.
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

    # Creates the data directories, owned by the containers' user.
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
      compose up -d --pull missing --quiet-pull $BROKER_SERVICES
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
  encoding: gz+b64
  content: H4sIAAAAAAACA5VaWXubyNK+51d0OEwQigGhSZxYjjLjsZWTfPH22M7cWI4eDC2bMQJCg5fI+n77qaruBmRnznITi16qq2t9qzqiCstqtriZi57DlsZtntYLPhO8TMKUmVZgsg/w5+DLx9PZwc7Jl8mJyR4fWVXW3BAPWWSsjM7c2OdV5N+E85vQzfKY+/O8XIRVlWRXxl0o6JhZklW8LOui4jEdeVXygrnfxT2c0/vJ+XAcj65zluUZd8ynzLx8yc5xYx4zdydj7l/BcJO5hwFzq/uACMCeMbPZILDZBbA7T7J4dvkwq+tEnp/mERwVJ+JGGPTv2OpdpjcJEIyYH/NbP6vTFOixr18/741Na/nn0f7Xg8kMP13kamUyN2ewMom4g/yeM+s3OHTILoj7+6QyzmGMqLMXY9a37Glm99kFzhvzMIGrCn7LS80Iuw5vOauuE8Euy/yGl7ag0z22x6swuoYpzqK8eGBhFrOSX+Z5NWJWLxXAOXPjLGeHOweTjdPJyeedfX3yI7sPyyvhmAYJ1JTDZkcoWbjgJJSSh3GaZECLw7rl3uTPz7sTX8T+/W28Ip2AaolXlmRKSrcL3s+CbRbneFsas3pSKkRYHWg6JALTkkRNKQXWYck0YpAqsEum4QF/HSrIHsOzWBK7UVWCZi6VobAKJQlaCwbD1/B5DZfAz1+HOFeCXJg9HTB7m61RlJb/7+7DfnKLbeIYZzNupELuAen8ZqzY8ENrOOsuRdx3tKQUpPiXrpAzG/acD9yt0J1f9Ind6JpHNzPS1wx1E16mUlENrUKqnLmf2fDN1sZwgJe+u05SzkqSg7yeVs+aFfu+669QKx0/AqGBG21qP6I7t2JktrNuvpaUnWB1pvkj21yED+zyqSlLkXjshBdhUjKUvDTrpPKk8kHnSGYmwkWRKg1dgqcq74QfIF/mule8EskPvvlaujqGg2aZXAeaYcHmr+9eOzhrxDFL5mOS96UYB5tfwI3qrBq/CYZMVGFVizG6NBJ6vlTcJEWHsMs2kWp3Gxhyyau6zMieaB0a1OvB1iZ7F2wNQcKCf2cD1mUPzgYyXbqB4zikqb/hwbRoqamYD/6GByVJXDpb4MpZkUP4JWkubmIQvVtgQD36enhmGufM/YGhFIzZ3WmGIXySfyo10yAcm4GvZYLNwb4EyzMKSCVEITIyjx3kFL/4AvQZXUMKKNmrpKHZpJCVcXq2czY5HftlnXUTh6h4IYwSeI7HAwMmZzTSCdj4DfcUdVrBiuY2liRI4qclIH0Ymxyfkjw99jRF4T8ez26NZM5eQNwVs7u8jIFV2oT5BskQy0uw7xmFJgjVyfwBjUSPqGXgq9t474xElGQ13wYZIe3zhtKYkTfndQWS7ZBoifZ6r17R3Rn8lj+0TRBtqV4WaNpaPi0Xz1lQogqMzhWXR8dnn48Od/ZndFl3tXbdS/DAG2lD6kBLEgG1KZ4pnLUJ3MYxm2SHSvDBbDF4afbWtBdWfIw2xWMGcAC0haY0bnc2uICNgCBOtlAACGaAKQia0AwKwbQGpgykww8vAwxVnKt5L82vlFBk6lOMtvu10yYGMQNOLnMJCLlLA6gKYNgW/rfWhEbM920HWfhPog20ZuT186JK8ixMST8q/9EMpHJiw+xwKOe7p5LGrYBJKXb2vBxqhQXo/YmoWu9hvSjWToKmJqUsPjFPuYmzlr20p6Ia+X2RlxX7dHQwAX9FX9+b/PF553D28eTo8GxyuIfhh9BdGFUJ+P/+7mxnf3+8SymClP/8ElZfMowgidjVMiRmIVGZeEV0GlhoDZmJaQe5QQvkgFskioQEEqVhyZn7UaPW5g64egHRqmN+GBGfxhyIf9YEkiEcNeiGPFgl09ddUl0zUcc5xDSIfVWIqDBesLcDCOdI0YhCwSGzBu4Kwo6BoMwBlAyyX0QV2TyIr3NguYCsPG/cxWzjnLG9bQBgIEApcbYkE7vIjesKwH5w11pRA2UsmLhGrGPKlC9SDnrdHBB6sQYYmhcSqwBk7ur35XMuqjIsmC0VYrOzycmBAakDRNGwR1TlEb8OFARCjqu8WL9wXnTvG+WLIgcJ4bgyhVP4WYBHyQMwiWT8vlKI1mNnuZTaiOTeocVw3pSHYuaDLHyd383kB7rfED0Opqs8Tx3iHH/hzO+joZzS7DzKeDyTqARdHJiaqRTHS6BtWr/Tjr4js0Rre4DbQSAz0vlahDFrEV6BfT9h+RFpPyo2z133L5FnF4+Kk0dikVCc53mP1pIc0veZ/7jqeMnma6NNKcF6PlHxRdo3xBedIX6W1wJVPVHWX+4f7X6Z7KHUNBE5Mn6ABM/vecTmhGbI0nWw/d3sxK41tw5MQ4kmMBupo764CCMdlSQglFmd7l4lC473eDNQgpMr3LBIXEiPAsIlgBMXJSnQTF10El4y64+jo7PTs5Od4yfRy8BwDVHc9t0PbHJycnTivxC+12e9BCLmtIco+6I/dZjX96eBX9iofoxysEeVSyrmm/700vrj5Aiqztnnveml/+J7gKUTIbAZpGheAjIv0iQKdWUb3gEy/2hPK4DLhn8MdpxgwId8AQELoserV9ssDa+uMJW9GrMX/j5AXl6OGHHlYwgSQLDqifoSrtuzNjfYprMBhY/YYOYGwN33aoH1pju6MiAYI1qZs56i77CihNDcHGeyHFwemYB/C82ZYBhC6S5uexeTrWy4KBhuEskc8nNdyQX/QT3SZlak7k5AlqlQjN0EAEd0g7KsMyGNHCrvgURK9DtoDLTdJO1c7pTGaqlJVXSo6GjTHKA95ibseOfsEyBp/GOy/9v5c2dGqc20mt/SxG3cjD+wEG2ZI0m0wc79DmHBVZlPcdLkkD35DUkkg7Sp4ItHgqD4NpMbOgIp0hoUJcZ+LUqfhvw0ufTlOj9KE1etYE2gwsgrObljtwtvEd7PFiEGMioRBq/fvXm72WneaMZ5RsWaC557pxiXUU5dQodJ5X8qyLWAW/FhNHwAeNJbAUFWCMJ2jw6Oj04ns88HO/8EqVIrR6srQtjabB6pK7rqWLM9QK2HfNVZb2IsXOlYLqFAqyM0Gn32HztfJoA4U8Gf3sydd1j8+Hl/YjZmelcmFZ8li0VdNSW3qmdgl5vI1KCFCu5CiC1YL3p+7xY8T5ILUeyaPHWzWu2ATckPV1kN1GNQqCOVAh2ZgIq6D+Vb9JDhQJt9w1k39ep2gkx4JLOCcGDDVuyK62RB9ttpl0lzhZhehNENZDfJPNhK9QBoJCwqLMfX4IUylri4uQIDA/Lz5KpGlBY2nOnt6g7yT8yuINFhu9C7nwvZ7lmHLU3i6iniYR3DFrndS3KnzWMSC1OEaGLWomHX/f6d1UUMdmq0Qw9zphFeVJcpcYNMuOB4DDgqyhwTw6Nk/RmvRudG8TrjsKdzTHNKw3d36/+wExkzeEp+SxSiRfFfylLp6KFezBqayXxeAyATmpGf3l96XmcfWRJ8E38AUjkYWzVeKqFDCNoIF+GPPEuhKL33sJExS+aQOsNbCJLoXuPBqrmX9kAyOMEhlFTd8p9acbJkpJ6C73WQFnZGx9ay69K/+P2VT3V+vQjFDRu8fQs5qI6umwILOwZElToGk92TyZnsGahClJnfLJwfe+azgtSUM1A1UnvMhcTsg4wiH3zXBwFmPPXLMIvzhY+OBMb5oa3sCD4jyG9GUHmuaE7BcFc80GkULNdGDSUi2T0gCUkw3UVYdI9eD251dLh3CtxtDRynTU+d7lyTo/gV7OclIB+qe6jhnNY4BPefGuB4Mog0MaMJObKmXPBFXj40EtrFxUAFImTIFuFfOQTWBwQhSPh7nZdgNtg9LDzHNGRp8Ub3r2QamRG+6HQcPt5LEPv+/XtEmDeQvzJUgYYhKABHNqubMZWRXAlWnhgZXAhsg07oHgnWsPtpcrBzCts6UCloIhoIhocZsF7kAJkexhhsAQh0rJcquWfmW2GpA2YClr8QY9s2cABuoIO1ou66moCzbqS4nDT7ZF9dkBG6BYaNRSIEJgrX/V4nvJKD0l5lp4TsQHPxagwJlw7oWUsk+49/yMeKVftqgMPKalUM1rvXWoWAO9KYbIkgTrtIWyzWpB2R1IiyS06QUTu1+pRJEVPRIkNontNjSLdFOWY/f5e5aLuhbGBA5JpdlfndXLStyKcxtlmM/CCUgTTvQvgqIIIVEYfz2y6m7IZHDOA6VYa9Hl3iPXv3RvfqDEAceD80uhR7vJDcofoD9BCxXy77v5z6kKybizhYa6pLmzKeK5of2NY76mBDgO96No4QItK71LFpfnUFzuh2Gw7MjHnKAdEzvRoKNdnQBdebgwA8NslSKHqod6vb9ApidQrsjtY0G3UxxnTeGJI0btnMUGtAmF3Oye5gG0Eyo3EDqedZQ6cxUUILytJjLqIyueQzutb6km5hLAtsjQT07iqf0bCNlaBvvjR9WwURMm2HzLNhlz5Q1+2u3vm30UXfGfXOQ/cH/OiNmPNbz+s7vjkNzBFbmtTGg1/mdGhCVSY7c/j52lxhs5A4MZdTsy6mMG7VxQabmoJzgZ/n1lIJCYv/Dba6oFlkBKeX1KMVKxxEQnIL/rpYkbLWHPW5j1IxR5eRNQyWyBO81/n5KMqqMh1dXPj+1TaDkenUvPCn05f+la0KYViqnquKUKBZi5htyCe1jlI67T6VF6xlUz2PpHti+Ld297+enk1OGN5dWxMIRAtALW2Cz1LfY+Re8zCtrh9W1P3ttGQaPiIOwXpORaxQWPBv5rB4BD+/hsq8eQ5plW/0uiXFcA07KYAEFuKGzVeK6NDN2NZWkxR1p/WWWfa3KUYAu3mwhIWO8VcOYSdMqYC7fOK3sGI40M+0WgDSCbsWqnsdwv82lSY6dUayO0wPKmyqm8V+Ya+lkvbalE/orYieigj3qGRBLyAduKOhAq2Gox945VFLSQPulQFF5Lzdr18KwNZYb8t7DAYD5xeUw+NTsv8mFlHe6RZM+nUzjGOIaoLNIP6+7wFMxlgdXueiErf4PLjExppLUQsHV2YbMs7PIapaS0Vh5AYDb8XG/8++9YLBY/B2+BhsDZ1zj5KJ1UvojVYtdlRnWn36pn4WVTeibh7M5Okt2HeVd48B4V1DagY/RjESCCP0m0V40VabXr8BWfQEjQ8Ohf2sZn363ItLqVP7FKgphajGLcSermr/Zyy4pvBlC7W0q2F/9ac9slbvzxpQhOUQmakOHgjB8j22lyt+ZCsdDBiphREUn82bkGTd8+2mzG0u/uT9qRaqedw2LMiNqR9AeP6bFVgmXEX+NxZmL5feKe1YrSCGU7dfvtjUgjU0QIUFjzDD04YTyewuimC1YjDyCaxvl6Cdnjwm3OgdwplAWT9itWEGAE6SGf3jEKFAHwT6tehDSZRncd9m9nmAPUwHG9S2IoiC6AW/vnXsvn6ffjW2PXYMsQMKLQDeUARD9JUgfYTYC0QoFoBV4AYQWAsUbsjI/8rWKrG09Gw8CTgAPuzJfYKa7A3gJIBlT0byzMV4AxW/o3GV7gBLxbc2aQXa2uoCw79keuQq+LpC1Ki7+F09UoNRjH/SdMR2txgHTx5lZFQNoxQD5lqPud8MSNzdLui7ABrrojtQgvSBfDMyh3IBrtkOQApw4wRRDtxY71J1TkumY/iP613UDi8QOzj9hQBYtgdQr9gFQBchgc45egskiriGPOc0UrKWxydHe193IQnL50nXUlOrznbp2Y4S4FA+fDQ0bLvRoX7VljOm6tFSLO1j+HTdXquVxx85iJkXQPlRc+b1XS19TGT0skdATWCTw5XvBsGIGAEwr09a7yfDElrAXrFAwh/10kMN238BtHKiyuAmAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
