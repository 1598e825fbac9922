#cloud-config
# kafka-cloud-init: broker 1 of prod, kafka-1.example.internal, launch e8a0f03b
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      zookeeper:
        image: confluentinc/cp-zookeeper:5.3.1
        container_name: zookeeper
        environment:
          ZOOKEEPER_CLIENT_PORT: 2181
          ZOOKEEPER_TICK_TIME: 2000
          ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL: 24
          ZOOKEEPER_SERVER_ID: 1
          ZOOKEEPER_SERVERS: kafka-1.example.internal:2888:3888;kafka-2.example.internal:2888:3888;kafka-3.example.internal:2888:3888
          ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS: 'true'
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        user: '12345:0'
        ports: ['2181:2181', '2888:2888', '3888:3888']
        volumes:
        - /data/zk-data:/var/lib/zookeeper/data
        - /data/zk-txn-logs:/var/lib/zookeeper/log
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:5.3.1
        container_name: broker
        depends_on: [zookeeper]
        environment:
          KAFKA_BROKER_ID: 1
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.internal:29092,PLAINTEXT_HOST://kafka-1.example.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 3
          KAFKA_MIN_INSYNC_REPLICAS: 2
          KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_REPLICA_LAG_TIME_MAX_MS: 30000
          KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 18000
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        networks: {default: {aliases: [kafka-1.example.internal]}}
        user: '12345:0'
        ports: ['29092:29092', '9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
      schema-registry:
        image: confluentinc/cp-schema-registry:5.3.1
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
        image: confluentinc/cp-kafka-rest:5.3.1
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-1
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
          KAFKA_REST_PRODUCER_ACKS: all
        ports: ['8082:8082']
        restart: unless-stopped
      ksql-server:
        image: confluentinc/cp-ksql-server:5.3.1
        container_name: ksql-server
        depends_on: [broker]
        environment:
          KSQL_LISTENERS: http://0.0.0.0:8088
          KSQL_BOOTSTRAP_SERVERS: broker:29092
          KSQL_KSQL_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KSQL_KSQL_INTERNAL_TOPIC_REPLICAS: 3
          KSQL_KSQL_STREAMS_REPLICATION_FACTOR: 3
          KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KSQL_KSQL_STREAMS_ACKS: all
        ports: ['8088:8088']
        restart: unless-stopped
      kafka-manager:
        image: hlebalbau/kafka-manager:2.0.0.2
        container_name: kafka-manager
        command: -Dpidfile.path=/dev/null
        environment:
          ZK_HOSTS: zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
          APPLICATION_SECRET: ${APPLICATION_SECRET}
          KAFKA_MANAGER_AUTH_ENABLED: 'true'
          KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['9000:9000']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='prod'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets start verify schemas services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='865880d3-9e71-019c-c6ff-4e224d989eaa'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    NAME='kafka-1.example.internal'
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
  encoding: gz+b64
  content: H4sIAAAAAAACA5VaaVvbyLL+rl/R0XGQ7USW7ckymHFmGHBuuGF7gMxdgOgRlgwarCVaCMT4/vb7VnW3JBvmzDlfwJa6q6treevtaueFlxVudDvL2x2xMO6SeRkFbh5koTcXZmtgig/4d/D546l7sH3yeXJiisdHUWRlYOQP8dRYGo13Yycops6tN7v17DjxA2eWZJFXFGF8bXz3cl7GDeMiyLIyLQKfl7zOglTY3/J7rNN+Zn0sF0xvEhEncdAx15XZ2BDnNDHxhb0dC/vPwfCdsA8Hwi7uBywAc8bCEv2BJS6h7iyMfffqwS3LUK4/T6ZYyg/z29zgv+NW+2p+G0LgVDh+cOfE5XwOeeLLl73dsdla/HG0/+Vg4tJXm7RamsJOBEaG06BD+p6L1q9YdCguWfv7sDDO8Yylixdj0W1ZF7HVFZf03ph5IbaaB3dBphURN95dIIqbMBdXWXIbZFbOq/fEblB40xu8CsQ0SR+EF/siC66SpBiJVnueQ3Nh+3EiDrcPJq9PJyd72/t65Udx72XXecc02KCmfGw2jBJ7UcBGyQLPn4cxZAUYt9id/LG3M3Fy37m/85fsE7iWdRVhrKx0FwXdeLAl/IR2y89abWkVFqwWNDtsArMlhZrSCqKhkmn4sCrU5dDoQb+GFFJP0Foi9O1pkcEzVypQREGWhNcG/eEbfL3BJujrT0N6l8EuwrroC2tLrEiUkf/P9iOe2cUWa0xv48CY53IOrPOrsRTDD3XgrKYUa9/wknKQ0l+mQiIszDnv25uePbvssrrTm2B667K/XPKNdzWXjqpkpdLlwt4Tw7ebr4d92vT3m3AeiIztILen3bMSxY5jO0vySiOPYDSk0TudR7zn2ozC6qyGb0vaLhdlrPXj2Iy8B3G1HsrSJD1xEqRemAmyvAzrsOhJ58PnJMbNvSidKw9dIVNVduID7Cts+zoo8h8yzQkKqiFyDLwC53foleH7IpyN2dBX+Xjw7jPyp4yL8dvBUOSFV5T5mHKZpDwdmt+GaUOqLd69gdTmNERwFhRlFnMg8TiKpDf9zXfi58HmEKbNg2+iL5q6YW2IacoddDoddtFf6GC2eKiplB/8hQ7KhDTUjWikmybAXTZjdOvD5nZKSHr05fDMNM6FTTYEesD31WPgJiem8i8/xLIxkizOxQyBlYskZiTKAD8cXT1xkDBwBREcOb0B9mfiVVjJrGrH0jg92z6bnI6drIybFSMvgjQ3Mujsj/sGXrr8pIHU9F1vu1/vpiUFsvl5CKyPZ5PjU7ZnT6zXJvrTC+I7I5yJFwDc3P2eZD5U5UlUaEgMq7xAYLuMScDocPZAQaKfqGFI0i3ad8wmCuMy2IKNSPZ5JWksOI2TsoBlGyJqoe32q1e8d4HP8oOOCZYt3SsGWra2T63FUxWUqQZGY4uLo+OzvaPD7X2XN2svV7Z7hdS7lTGkFmxJIXCb0plxrK7cFj2z2HbkBAdhS6il1VvxnlcEY4qpwBfgAfAWhdK4nlkRAjGCQHpZcwAIjEEmmJPwGzKC2eqbEkGHHzYGhFFBoN735sm1MoqseUrRer5O2tBgZZDksojAyE0ZkJpDYSt3vtYhNBKOY3VIhb8z7UB7Rm4/SYswib05+0cVPn6DGs5qmA0N5fvmquzx1kBIKzbmbAy1wwaU/WFe1Nkj2lNfJwmFmrTyJ9FTWdJZqVo6UcmLwX2aZIX4dHQwQbpSqu9Oft/bPnQ/nhwdnk0Odwl9mNV50yJE+u/vuNv7++MdLg3s+6d7aHWlvkSOWFttQtYVBcqkHVLOYGBrKEwqN6QNBWAAviLZIwrHdO5lgbA/arZa7YFGRwCrRvQRIK5DDuCvNUERxFL9JuJhlCxb38PiRuSlnwDSAH2FR2zQj8T7PtCcJBpTLw9QUQf2EqhjEBnrgB3D9NG04JCH+RoLZhGq8axCrArkjK0tAzSBaaRk11KIb5Mutp2D8WGndhmHWh7cEYkL48rLb4jpmLLg5/MAzv2JqQvhoUtguBj0eptLSWewuMRzzTm+gTP1X9LmG3NjuL/VJ3SP5FfQ7WaMbKzvpMi8VFjSpZY4m5wcGKg9MGa1RV5eLdFX5Il2XSTpqsmStGmxaRKlCWxMz1UwneJjipSUC1AVioP7QnHhnjhLpN1H7LmGLEHvTbkoYRrK+E3y3ZVfKH+HlLJ4XSTJvMOa0yd689toKF9pdR4loLuSzxBGQClX1cggg2yz9RvP6HZkmamjF4wfBnE5alYgyixz7xoZsqbyI8l+VGqe2/afeRJfPipNHllF5n+9Xu+xteCUdhzhPC4befbujVHXpMFqQVIAJTMEAKVLzHOFcaDOXUwbFvtHO58nu2Q1LUQ+GT+AIQT3wVTMmA5xrmi0/s1sgN8KMAxMQ5lmYFZWJ38FuTfVsCappKQFvPcijALax9u+MpwcYXtpaKO+5sBbsBubLJlTmNqUaEEmWr8fHZ2dnp1sH6/hn0F4b09iYTn2BzE5OTk6cV7kTq970Q6BuW3i55fdjuh1nYuBk1rkfYJJVA51zlI1w3Qurlq/nxzhuOru7V5cOS++DejMxQzORYkPMlD6dB5OPX0k9r6D0n+0LgrwbMM5RhiHVDBQb4B4gJ9Xr7bE3Lu+plL4aixeOPvgykE2EqyUw2kMgUU7L6+w23br3WvxrvMaJ6b8tTBfgyv/oga03jafLg2gObGdmWgr+R2RZsD2ajlTJKi4pAT+plqzXBAG817sei+mWFrYKOI2nMoa9Lyr5IC/8Y4MmSV7u4HoRfEwtiyQlekt2bGMcxnfOK73Jcviz4MqNmmCLaNbTpIhaoeihVfqjCIknFr8ChyRXh9vn30C/6Z/pvjP7T+2Xa6IZqv6LOPaosn0gc6ttVq8/xrhgLhhbquCqRSpSs+u/I7aE6PaKtLT4+0zqLlyQsMMfDJN5yV8lI+dMs8cfu7MwytHDnam89BWI4wXVAJqUv6kCKxwfqgxQ0r0xCRGqb1meq+PcCaBttzPd3EX9SLv3o08wkA+nvTf/Pz2/btGx0hvP4j5hGgj6b+r7UuAVKbQCKtSV+FjTfb1RmjfxNl0SEWVAHDYgmjgztHB8dHpxN072P4PeIi7SNrzUyLOJGKkjGSrdc16BTUUlU4ONQlCl7oESA5Se5kCTq/4+/bnCZjuPA/Wd2XPGop93NufmFV4qyFumcqEURsbvI0kcmoRZUrncNtOCayiMM8pOW37WxkGhXyoJX7PwiJwwygqi6proE5m0MMOZY3SLkLiMvccrB7ffmse3daqHEtsJiA35GpfI87lF1tFMk6WL8ZcK1PSmjmXshAXfsrXYV+nYqVZkwPojogMQzZVykFcqeXb+U0YcTA3On4yhVBcUm96izIrlUfkFQ+gVl5aUEdhheWo0PPTW7IvxM/C65IIp1dppqerPch/vrhGxaWOZ+9+lsuO1Sp7qipoWwn3Sh9T5PRemHTqgipZPYNWI9S1uva3b4gHH/Fu1I8eZkKT1WmZzVkbUsIGDgholGYJlahHqfoTXY3GjvxVxTGnsUy1SqV3c+q/MZMUM4I5owBLmEbpv2hL5aOHMnIrmeFsVoIZ5lqRZ/cvc7kxjyMJ31k/MO4AwVaMF8roALTXXuT9SOI5jtf3PWrJuOEMRdy7A2JSeo37y2pfOgM54PIAkFTk65gtD78MtE6vQfmouTtuLZog8dLpLh3uWJSRl9+K/vv3qIbl9KY6KhLXZ6nc+5jsnEzOZPdD47v5lTFs3DOfHK0luhGWcofPBkVwYKOpg9x1YMA4mDuZF/tJ5FAiITg/1GdU5vF0YqmekPPsvFrFbNGGeDUG3ZWnhjKR7IOwhSSrb1I93ke7jV0dHe6eQrvNfqdT16pGg7Gqm8E15gcZOBgf4bhnPi/pEfZ/YSDxJIhUmFFBjiyIURAl2UNloR0aDClASE9E3p8JgPWB6BAJ/lYmGcKGGqBpr4OyyGect7oTJ8uRy0yn0Tv5eC/Z9C+//EJU9xbVMCYXaEJEBujIfnv1TFU2W9KmtSDDhhAbvEJzSUTDzqfJwfYpVYyatA0qRINhAi+G6mkC8vYwJrAFOWlELx9Ln4RvQWcuhAkiP8qJiNED7ECDtZJu21pAZzVIaTh7dqUDp9jy6eSEbgj4yMGll8NH9bb0SgtRl0zmE7Y8b/PHLKh4gBQA0JXcnBs8Chqo5pAH1tcVq3DdqM1aHuzDTScORG2GV2PQB95hu7UgLf/xD3nhs6xvXuixShtVBPTsla4raNTc52DmTdWDdMpIxIi8GLVM8kE+tsTcqfq8/fHztnuwfQjmc+Ieb5+e/tfRyS7RwyAbe34UxiM6uJhP4QeWNrhq2PnpLBIoxvZnQAI7/ibJi9Fmv993VDLlyCXbRvnxbEwJ4inhl/nj9hMGUi++SbNX9JVHC6LX//sZBPr07LRDeQn0MSUW7ex/wZnzZINn/SGp4HjYG/b6G4DTkvLvOEuKZJrMgZWAhi8ne2f/4x6fHJ0d7Rzt28f723uHZ5P/PltuIK7nO4h5sIUsH1PZpj2qC5eJsHbhiheP3pxuHR7oyg66W9rK1AFh4zKzIT4RxXTSS/hSrtkxH4vn7wcv6+a86BsoP+51lnyf5TUJf6b59rc0neTkyFPkfMznlRTqz+El+M162nRHaf1reZrnSGfdhlBjPR8a/D0L1rtafHjT9fvZZWDl9mbv8efztzikdl5aasUZa8yQNqe7EFDHAhBrz6bi5VX35amD6Kss3OlU4QoV6JCo+HijidPAKFU7gMns8ipFJW7Jppsag0BtlhvOaExj/m5UCCe971ZyquRnAytI8oN8moVXgcuVfHVIs/kimzia5OnZReLyY4uaDY65YTqWqg8MGh0OyUpd/kI973pW+/zr6LLbGbXPPfsHPrRHovNru9ftOObFwByJhcm9ZnwyL4Ymjv6yfUxf35hL6mizJubiwizTCzxvlelrcWHmQZDT1/PWQhmJGkyvxfKS35Ii9HrBFwn5kh6SIDmFPl0u2VkrEPgU/bhjwJuRR2Zuw9C+zs9H07jI5qPLS8e53hJ4cnFhXjoXFxvOtaW6LRiqLlNTL6eYyn3xWl74NpzSaEqrkt9aVC2akUxaquwagQTtXUcTDKINoIZWsL7Q+xjZN8jE4uZhyVcUjbZfpcc0QB2ecackVzT/L95RqwIntRvh1Hd2tfONdvP8OVyhxSqbESG2V32bJ7L+bW5WfEdfB9yJlvX1gtLPqq7TMbBj/JkAubw5n/Sv6IDWoKoYMezrHxFoA8gkbEZo1U9DZdIhKm8w+NJPXOgLDdSkFZJQ75qZAt9n8nUmM9qaGSyaRFaTQB6NlR+CosflXx+llhpd1fw1lAIkAqLW2PHftEK4nK91ohqeV2TzqdufewGf62t7z/eBdblwQXp/aePwFGDrHpXh/O4NBR31fe2qNi/NGm3OzwHGrYWSMLIH/d5SjP9PfG0P+o+D98PHweawc97j6tRqh/zjAzW4o65e1FfH1Pf9yh7cbMabZH6H1CiS5jIw/A1O9oAAcgFTcz4TxVPuGFUMpdetqDf/toIu1JiQrPZG1n/HQEP5ImGdvlesjD0B2GqGxb99QlgJlkVNwHWWUvv/2R5uHTVPGqTM8Jk2ygYzjNByemI3UfrIqorgJ2ko7Dhp6DtPqXrPsarmR7XxtfvVMteXvhX5YgTgvhMzq6+tQcvEVuTvs4S1WPROecZyCfjn6yxT3fmKSgZcmAZTqsw84UQqu0MmWC4FnhDh22HCr18e82mid4g1IVlf0tYIBcYUxkb32AMl9bsw6Je0C2aXxH7XEtb5QLbYt7YMSwkkQ7QHP73vWF39+4tXY6snQAOvcPzGcawsCLjl0W0kIBcmzCNwDOwAmJyScT3B2ZvVUUkNh55FK0ED6GFN7kPyZLuPlcDz1p4ksU1YVWZBR7M6fUEhHV/HZGugo61MqXJIpUe26tkticrrS6amH7kBno+faYrTIYnu81dvHSUge9M5Ye3KFUi3eiBPY/WArg0WWqbNBzgxkfjqyQzHJ2yzfoDqYfshESTsWM9Sp99aTCPwH1e7/A1dgB0B/ydSXi/Adxl2MEesQUBjHT0FNcYvAZedykqtBTj/7pcd1G95/W631KtlY7rM7I4y4FDey1UyLKvyof7VhnxjqnsExtIuwadtt2uvPP5IYOYgheRHrVmva2vrUw3kq2vmeDm1vmx5rTUYsSI4HeiVVu87MIQHiFdiIJmTuojkq4X/B/jaBSa5KQAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
