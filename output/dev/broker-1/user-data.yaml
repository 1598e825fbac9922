#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka-1.example.com, launch c28c5222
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
          KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        user: '12345:0'
        ports: ['127.0.0.1:2181:2181']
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
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
          # Clients use PLAINTEXT.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://localhost:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
          KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE: 'false'
          KAFKA_NUM_PARTITIONS: 3
          KAFKA_OFFSETS_RETENTION_MINUTES: 43200
          KAFKA_REPLICA_LAG_TIME_MAX_MS: 30000
          KAFKA_ZOOKEEPER_SESSION_TIMEOUT_MS: 18000
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        networks: {default: {aliases: [kafka-1.example.com]}}
        user: '12345:0'
        ports: ['29092:29092', '127.0.0.1:9092:9092']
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
          SCHEMA_REGISTRY_HOST_NAME: schema-registry
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: PLAINTEXT://broker:29092
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:5.3.1
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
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
          KSQL_HEAP_OPTS: -Xmx1024m -XX:+ExitOnOutOfMemoryError
          KSQL_KSQL_STREAMS_ACKS: all
        ports: ['8088:8088']
        restart: unless-stopped
      kafka-manager:
        image: hlebalbau/kafka-manager:2.0.0.2
        container_name: kafka-manager
        command: -Dpidfile.path=/dev/null
        environment:
          ZK_HOSTS: zookeeper:2181
          APPLICATION_SECRET: ${APPLICATION_SECRET}
          KAFKA_MANAGER_AUTH_ENABLED: 'true'
          KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['9000:9000']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets start verify services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='4fad887c-79c6-f10e-dfa6-0c73c637c38e'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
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
  content: H4sIAAAAAAACA5VaW1vbyLJ916/oaDuR7USS7cllMPHMMOCc4YQAH5A5FyD6hCWDBllSdOEyxue3n1XV3ZIMzJ69XxJL6q6ursuq1dUUpZ+X3uJ6XnR7YmncpHG1CL0izCM/FmZnaIqf8N+Xz5+OvS9bR5+nR6Z4eBBlXoVGcZ/MjJXR+jZxw3LmXvvza99O0iB052m+8MsySi6NW7/gZbwoKcM8r7IyDHjJyzzMhP29uMM63WfWx3Lh7CoVSZqEPfOxMq9eiVOamAbC3kqE/cdw9F7Y+0Nhl3dDFoA5E2GJwdAS51B3HiWBd3HvVVUk14/TGZYKouK6MPjfSad7EV9HEDgTbhDeuEkVx5Anvn7d3ZmYneXvB3tfv0w9erRJq5Up7FRgZDQLe6Tvqej8jEVH4py1v4tK4xTvWLp4MRH9jnWWWH1xTt+NuR9hq0V4E+ZaEXHl34SivIoKcZGn12FuFby6I3bC0p9d4VMoZml2L/wkEHl4kablWHS6cQHNhR0kqdjf+jJ9czw92t3a0ys/iDs/vyx6psEGNeVrs2WUxF+EbJQ89IM4SiArxLjlzvT33e2pWwTu3U2wYp/AtayriBJlpZtF2E+GmyJIabf8rtOVVmHBakGzxyYwO1KoKa0gWiqZRgCrQl0ODQf6taSQeoLWElFgz8ocnrlQgSJKsiS8NhyM3uLxCpugxx9G9C2HXYR1NhDWpliTKCP/n+1HPLOLTdaYviahERdyDqzzs7ESo5+awFlPKda+5SXlIKW/TIVUWJhzOrA3fHt+3md1Z1fh7Npjf3nkG/8ilo6qZWXS5cLeFaN3G29GA9r07VUUhyJnO8jtafesRbHr2u6KvNLKIxgNafRe5xHvuTGjsHrr4duRtitElWj9ODYX/r24eBzK0iSOOAozP8oFWV6GdVQ60vnwOYnxCn+RxcpDF8hUlZ34AfsK274My+JPmeYEBfUQOQZegfN79MkIAhHNJ2zoi2IyfP8Z+VMl5eTdcCSK0i+rYkK5TFKeDi2uo6wl1Rbv30JqexoiOA/LKk84kHgcRdLbwcZ78eNwYwTTFuF3MRBt3bA2xLTlDnu9HrvoL3QwOzzUVMoP/0IHZUIa6i1opJelwF024+I6gM3tjJD04Ov+iWmcCptsCPSA7+vXwE1OTOVffollEyRZUog5AqsQacJIlAN+OLoc8SVl4AoXcOTsCtifi9dRLbOuHSvj+GTrZHo8cfMqaVeMogyzwsihczAZGPjo8ZsWUtOz3vag2U1HCmTz8xBYH++mh8dsT0c8rk30jxMmN0Y0Fy8AuIV3m+YBVOVJVGhIDKu8RGB7jEnA6Gh+T0Gi36hhSNJN2nfCJoqSKtyEjUj2aS1pIjiN06qEZVsiGqHd7uvXvHeB3/KHjgmWLd0rhlq2tk+jxVMVlKmGRmuLy4PDk92D/a09jzdrr9a2e4HUu5YxpBbsSCFwm9KZcayp3Ba9s9h25AQXYUuopdVb855fhhOKqTAQ4AHwFoXSpJlZEwIxhkD62HAACExAJpiT8BcygtkZmBJBRz+9GhJGhaH67sTppTKKrHlK0Wa+TtrIYGWQ5LKIwMhtGZBaQGGrcL81ITQWrmv1SIW/M+1Qe0ZuP83KKE38mP2jCh9/QQ1nNcyWhvJ7e1X2eGcopBVbc16NtMOGlP1RUTbZI7qzQCcJhZq08m/CUVnSW6taOlHJi+Fdlual+O3gyxTpSqm+M/11d2vf+3R0sH8y3d8h9GFW58/KCOm/t+1t7e1Ntrk0sO+f7qHTl/oSOWJttQlZVxQok3ZIOYOBnZEwqdyQNhSAIfiKZI8oHLPYz0Nhf9Jstd4DjV4ArFrRR4D4GHIAf50piiCWGrQRD6Nk2bqNyitRVEEKSAP0lT6xwWAhPgyA5iTRmPlFiIo6tFdAHYPIWA/sGKZfzEoOeZivtWC+QDWe14hVg5yxuWmAJjCNlOxaCgls0sW2CzA+7NSukkjLgzsW4sy48IsrYjqmLPhFHMK5PzB1ITz0CAyXQ8fZWEk6g8UlnmvO8R2cafCSNt+am8D9nQGh+0I+gm63Y+TV452UuZ8JS7rUEifToy8Gag+MWW+Rl1dLDBR5ol2XabZusjRrW2yWLrIUNqb3KpiO8TNDSsoFqAol4V2puLAjTlJp9zF7riVL0HdTLkqYhjJ+ld568oHyd0Qpi89lmsY91px+0ZdfxiP5SavzIAHdk3yGMAJKeapGhjlkm51feEa/J8tME71g/DCIx1GzBlFmVfiXyJBHKj+Q7Ael5qlt/1GkyfmD0uSBVWT+5zjOQ2fJKe26wn1YtfLs/VujqUnD9YKkAEpmCABKl5jnCuNQnbuYNiz3DrY/T3fIalqIfDO5B0MI78KZmDMd4lzRaP2L2QK/NWAYmoYyzdCsrU7+Cgt/pmFNUklJC3jvZbQIaR/vBspwcoTtZ5GN+loAb8FubLJkQWFqU6KFuej8enBwcnxytHX4CP8Mwnt7mgjLtX8S06OjgyP3ReE6/bNuBMztEj8/7/eE03fPhm5mkfcJJlE51DlL1QzTPbvo/Hp0gOOqt7tzduG++D6kMxczOA8lPsxB6bM4mvn6SOzfgtJ/ss5K8GzDPUQYR1QwUG+AeICf1683RexfXlIpfD0RL9w9cOUwHwtWyuU0hsCyW1QX2G238/6NeN97gxNT8UaYb8CVP6oBnXfttysDaE5sZy66Sn5PZDmwvV7OFCkqLimBfzOtWSEIg3kvdrMXU6wsbBRxG81kDXreVXLA33hHhsyKvd1C9LK8n1gWyMrsmuxYJYWMbxzXB5Jl8e9hHZs0wZbRLSfJELUj0cEndUYREk4t/gSOSJ8Pt05+A/+m/0zxn1u/b3lcEc1O/VvGtUWT6QedWxu1eP8NwgFxo8JWBVMpUpeeHfmM2pOg2irS4/D2GdQ8OaFlBj6ZZnEFHxUTtypyl9+7cXThysHuLI5sNcJ4QSWgIeVPisAa54cac6SEI6YJSu0l03t9hDMJtOV+bsXNwln4d97CJwzk48ng7Y/vPrxvdYz09sOET4g2kv5WbV8CpDKFRliVugofG7KvN0L7Js6mQ2pRCwCHLYkGbh98OTw4nnq7X7b+Ax7iLpL2/IyIM4kYKyPZal2zWUENRaWTQ02C0JUuAZKDNF6mgNMr/rr1eQqmGxfh413Z85Zin3b3pmYd3mqIV2UyYdTGhu8WEjm1iCqjc7htZwRWi6goKDlt+3sVhaV8qSXe5lEZetFiUZV110CdzKCHHckapV2ExGXuOVw/vv3SPro9qnIssZ2A3JBrfI04lw+2imScLF9MuFZmpDVzLmUhLvyUr6OBTsVaszYH0B0RGYZsqoyDuFYrsIuraMHB3Or4yRRCccn82TXKrFQekVfeg1r5WUkdhTWWo0IvyK7JvhA/jy4rIpx+rZmervYg/wvEJSoudTydu3khO1br7KmuoF0l3K8CTJHTnSjtNQVVsnoGrVaoa3Xt798RDwHi3Whe3c+FJquzKo9ZG1LCBg4IaJTlKZWoB6n6E12N1o6CdcUxp7VMvUqtd3vqvzGTFDPCmFGAJcwW2b9oS+Wj+2rh1TKj+bwCMyy0Is/uX+Zyax5HEp5ZPzDuEMFWTpbK6AC0N/7C/zNNYhyv7xxqyXjRHEXcvwFiUnpNBqt6XzoDOeCKEJBUFo8xWx5+GWhdp0X5qLk76SzbIPHS7a9c7lhUC7+4FoMPH1ANq9lVfVQkrs9Sufcx3T6ansjuh8Z38xtj2MQxnxytJboRlnKHzwZFcGGjmYvcdWHAJIzd3E+CdOFSIiE4f2rOqMzj6cRSvyHn2UW9itmhDfFqDLprbw1lItkHYQtJVt+meryPbhe7OtjfOYZ2G4Ner6lVrQZjXTfDS8wPc3AwPsJxzzyu6BX2f2Yg8SSI1JhRQ44siItwkeb3tYW2aTCkACF9sfD/SAGs90SHSPD3Ks0RNtQAzZweyiKfcd7pTpwKAT7bPYmBkg4usDXCZ1EQm6EX8IRGPAk6HI5SQG/d0zSczbPWxlKU83h6RG125u1cv9gHqkGkV1qKpu5wUbbloZV/5mFdTKUAIJckuNwlUflFwP3x40fxeF2xjnmtAqflIUW4c8Pe1GZ4PUEN5h12O0vS8h//kLcmq+b6gl6r2FNIqmevtS7BReKAI4I31QzSfpFpt/ATFARJqpj7J9zu+bz16fOW92VrH/ThyDvcOj7+r4OjHeJYYT7xg0WUjIn9m09zGJY2GHrt4ni+EKho9mfkFTv+Ki3K8cZgMHBVRBYISNsGhvs2poTJjEDA/PP6Nwykhnabq67pK/k5cdT//QwWenxy3KPgRgqbMqG3977i4Hb0imf9LvnUZOSMnMErYFJFQXyYp2U6S2MADvLr69Huyf94h0cHJwfbB3v24d7W7v7J9L9PVq+yNI63wfZRcvNiQrWP9qhuLabC2oErXjz4MbXu7+neC7pb2srURmDjMj2gorxI6LiU8s1Wu+08Ec9fsp03HW4xMIDh3mWe3s6Lhsk+08H6W65LcgrQgRAGZdKfQf0YXoLfrKeda9Snv5anyYJ01nUENR7nQ4sE5+Hj1hCfgHQRfHYZWLm74Tz8ePoOJ73eS0utOGeNKUntmC4UwL9K4JQ9n4mXF/2Xxy6ir7Zwr1eHK1Sgk5Yita1OSAujFAAD2NjldYpK3JKdKzUGgdrGbM5oTGMSbNQIJ73v1XLq5GcDK0gKwmKWRxehx+VwfUi7gyE7IZop6dll6vFri07srvnKdC1GJwUaPQ7JWl1+oMZxM6t7+m2M4/24e+rbf+JHdyx6P3edfs81z4bmWCxNbtjil3k2MnF+lj1YenxrrqgtzJqYyzOzys7wvlNlb8SZWYRhQY+nnaUyEnVp3ojVOX8lRejzkrvxxYpekiA5hX6dr9hZaxD4FP342M2bkedO7mXQvk5Px7OkzOPx+bnrXm4KvDk7M8/ds7NX7qWlWhYYqm4kM7+gmCoC8Ubemrac0ursqrrZWdZ9jrFMWiqPGoEE7V1HEwyiDaCG1rC+1PsY21fIxPLqfsV9/lbvrNZjFuZlNOd2Q6G48l98o/M+jjtXwm0uvhrnG932IW60xi1VNiNCbL9+ilNZ/zY2atKge+o3omN9O6P0s+o7aQzsGX+kQC4/5uPyBZ1yWnwPI0YDfROvDSCTsB2hdVMKlUmHqLwG4JszcaZvBVCT1khCs2tmCnwpyHeCTAsbZrBss0HNpHg0Vr4PS4fLvz6PrDS6qvmPUAqQCIh6RDH/pp/A5fxRO6flecXYnrr9uQ/wub779oMAWFcID8zxYxcnkBBb96kMFzdvKeioeWrXtXllNmhzegow7iyVhLE9HDgrMfk/8a07HDwMP4wehhuj3qnD1anTjfgGXw3uqfsL9eia+tJc2YM7tviSxjdIjTJtLwPDX+F4DAggFzC/5YNFMuO2S81QnH7NX/kPFOhWignJeoPh8R8D0FDuxj/mwDUrY08Attph8W/T7LVgoQagavXpLKUe+rON0CZqnnQZr5P0NmHaKLu0MELHdcROqvSRVRXBT9JQ2EHX9cWhVN1xrbqDUG/80SVlVeib05p8MQJw84aZ1bfOsGNiK/KPnIS1XDrHPGO1AvzznZCpLk5FLQMuzMIZVWaecCSV3SYTrFYCb4jwbTPh1x8PU5jk3tnHmpCsbzobhAJjihKjf+iDkgZ9GPRr1gezS5OgbwnrdCj71JubhqUEkiG6wx8+9Ky+/iOG1xPLEaCBFzjD4kxTlQTc8vwzFpALExYLcAzsAJickXF9wdmbN1FJp3bHopWgAfSwpncRebI7wErgeY/epIlNWFXlYU+zOt3ll45vYrIz1NFWZVQ5pNJjWzW+VkTl9U1N24/cRS4mz3SW6ZBEl+LrV3cSkP1ZTFi7do/Qr1/I01gzoG+DhVZZ+wVOTCS+fjPH8QnbbF6gethBRAQJO9az1BGyEdMK/If1VnlLF2BHyP8TKW8W4AsBO4wRaxDQWkdPQY0JKsBlr7ZSZwnOv/N1G/Vb3mHbHfVp1ZouM7unDDiSl1u1DMuqfaj/9EF+MVUznrG0T/Bp293GKw9/pjBzmEHyg9bM6dva+lQD+f6XOV5B/SNb3g0Nx6wITgd6pfVLAwzhAeK1GErmpG7zuD///ylBMK7+KAAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
