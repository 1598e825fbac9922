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
  content: H4sIAAAAAAACA5VaaVvbyLL+rl/R0dEg20GW5UlIcOLMeMA5w2V9gMxdMPEjpDZo0Ba1xBLj+9tPVXW3JEPmLF+C1Ut1da1vVUeUflHOk9uF6HTZ0rjL4irhc8GLyI+ZaXkm+wR/Dvc/n80PJ6f701OTPT2xsqi4IR7TwFgZrbmxy8vAvfUXt76TZiF3F1mR+GUZpdfGvS/omHmUlrwoqrzkIR15XfCcOd/EA5zT+cH5cBwPbjKWZinvms+Z2dhgF7gxC5kzSZnzpzfcYs6Rx5zywSMCsGfMbDbwbHYJ7C6iNJxfPc6rKpLnx1kAR4WRuBUG/Tu2OlfxbQQEA+aG/M5NqzgGeuzLl73dsWkt/zg++HI4neOng1ytTOZkDFZGAe8ivxfM+gUOHbJL4v4hKo0LGCPq7NWY9Sx7lto9donzxsKP4KqC3/FCM8Ju/DvOyptIsKsiu+WFLej0PtvlpR/cwBRnQZY/Mj8NWcGvsqwcMasTC+CcOWGasaPJ4XTzbHq6NznQJz+xB7+4Fl3TIIGacthsCSX1E05CKbgfxlEKtDisW+5O/9jbmboidB/uwhXpBFRLvLIoVVK6S3gv9T6wMMPb0pjVkVIhwupAs0siMC1J1JRSYC2WTCMEqQK7ZBp94K9FBdljeBaLQicoC9DMlTIUVqIkQWveYPgGPm/gEvj58xDnCpALs2cDZn9gaxSl5f+z+7Af3OIDcYyzKTdiIfeAdH4xVmz4qTGcdZci7ltaUgpS/EtXyJgNey4GzrbvLC57xG5ww4PbOelrjrrxr2KpqJpWLlXOnD02fLu9ORzgpe9vopizguQgr6fVs2bFruu4K9RKy49AaOBGW9qP6M6NGJndXTdfS8pOsCrV/JFtJv4ju3puylIkfXbKcz8qGEpemnVU9qXyQedIZi78JI+Vhq7AU5V3wg+QL3Oca16K6DvfeiNdHcNBvUyuA80wb+vn92+6OGuEIYsWY5L3lRh7W/vgRlVajt96QyZKv6zEGF0aCb1cKm6jvEXYYVtItb0NDLngZVWkZE+0Dg3qzWB7i733tocgYcG/sQFrswdnA5k2Xa/b7ZKm/oIH06KlpmLe+wselCRx6TzBlfM8g/BL0kxuQxC9k2NAPf5ydG4aF8z5jqEUjNmZ1MMQPsk/lZppEI5NwddSwRZgX4JlKQWkAqIQGVmfHWYUv3gC+gxuIAUU7HVU06xTyMo4O5+cT8/GblGl7cQhSp4LowCew/HAgMk5jbQCNn7DPUUVl7Civo0lCZL4aQlIH8amJ2ckzz57nqLwnz5P74xowV5B3BXz+6wIgVXahPkGyRDLS7DvOYUmCNXR4hGNRI+oZeCrH/DeKYkoSiv+AWSEtC9qSmNG3pxVJUi2RaIh2um8fk13Z/Bb/tA2QbSlepmnaWv5NFy8ZEGJyjNaV1wen5zvHR9NDuZ0WWe1dt0r8MBbaUPqQEsSAbUpnimcNQncxjGbZIdKcMFsMXhp9ta055d8jDbFQwZwALSFpjRudta4gI2AIE42UAAIpoApCJrQDArBtAamDKTDTxsehirO1Xw/zq6VUGTqU4w2+7XTRgYxA04ucwkIuU0DqApg2Bbu18aERsx17S6y8K9E62nNyOtneRllqR+TflT+oxlI5cSG2eJQzrdPJY1bHpNSbO3ZGGqFeej9kSgb72GdINROgqYmpSx+Z33lJt217KU9FdXIH/KsKNnvx4dT8Ff09d3pb3uTo/nn0+Oj8+nRLoYfQnd+UEbg/wc788nBwXiHUgQp/+UlrJ5kGEESsatlSMxCojLxiug0sNAaMhPTDnKDFsgBt0gUCQkkiP2CM+ezRq31HXB1AtGqZX4YEZ/HHIh/1hSSIRw1aIc8WCXT131U3jBRhRnENIh9pY+oMEzYuwGEc6RoBL7gkFk9ZwVhx0BQ1gWUDLJPgpJsHsTXOrBIICsvancxmzhnfPhgAGAgQClxtiQTOsiN4wjAfnDXSlEDZSRM3CDWMWXKFzEHvW4NCL1YAwzNicQqAJnb+t14yUVZ+DmzpUJsdj49PTQgdYAoavaIqjzi54GCQMhxmeXrF87y9n2DLMkzkBCOK1M4g585eJQ8AJNIyh9KhWj77DyTUhuR3Fu0GM6b8lDMfJCFb7L7ufxA9xuix8F0mWVxlzjHXzjz62gopzQ7TzIezyUqQRcHpuYqxfECaJvWr7Sj15VZorE9wO0gkDnpfC3CmJXwr8G+n7H8hLSfFJsXjvOnyNLLJ8XJE7FIKK7f7z9ZS3JI12Xu06rlJVtvjCaleOv5RMUXad8QX3SG+FFe81T1RFl/eXC8sz/dRalpInJk/AgJnj/wgC0IzZCl62D7q9mKXWtu7ZmGEo1n1lJHfXHhBzoqSUAoszrdvYwSjvd4O1CCkyscP48cSI8CwiWAEwclKdBMHXQSXjDrt+Pj87Pz08nJs+hlYLiGKG67zic2PT09PnVfCbffY50IIuasgyj7sjfrsn7PnXlubqP6McrBHlUuqZhvurMr67fTY6g653u7syv31TcPSydCYHNI0bwAZJ7HUeDryta/B2T+2Z6VAJcN9wTsOMKAD/kCAhZEj9evP7DYv77GVPZ6zF65BwB5eTFixJWLIUgAwbIjqiu4bsfa2mRb3U0ofMQmMzcB7n5UC6y37dGVAcEY0cqCdRT9LssLCM31cSbLwOWRCfg315wJhiGU7uI0dzHZyoaLguFGgcwhP9aVXPAv1CNtZkXqbgVkSBpJBKlwbNuAOIJbFGaVCmnlUHoPJFSi315tofUuRxq63Cmt1YmYpedV5aFCpE3zAPlwzcnk/HeA0/jHZP81+WMyp/xmWvVvaec2bsYfWI02DJI4mojnfIPY4Kj0p7ipE8mu/IZMkkLuVBimT9KgIDeXG1pSyeMKtCXGbiUKl4bcOLpy5To3iCNHrWB1tMLwKzm5Z3dJP/Ef5omP0YzqhMGb92/fbbU6OJpxnlLF5oD73ivGZahTl9CxUjmhinQN6lZ8GDUfgKD0VoCRJSKxnePDk+Oz6XzvcPJ3kCr1c7TKAsSu9eaRuqKjjjWbA9R6SFqt9SYGxJUO6BIPNDpCw9Fn/zbZnwLsjAV/fjNn0WLx897B1Kxt9b6ISj6PkqQq67pbFTWwy4lkftBCBZ8h2OatVz6/tqueZxmGKLbNnlpajXbApuSHo6wGijKo1pFKjt5MaEXdh5IueslwoM2+5qydf3VPQWY9kllOYLBmK3TETZSQ/bZ6ZtJcIbDnfnALKU4yD7ZSPgIk8fMSa/I1jKGMJcxvr8HAgPwiuq4Qqvk1Z3q7uoP8E7JryHbYM+w/LITs+axjlzp7dRRxvwphi9zej7Juk8wkIKYoUQeupGbX+faNVXkIdmo0Q48LpmFeUBUxcYNMOOB4DDjKiwyzw5Nk/QWvRutG4TrjsKd1TH1KzXd763+wExkzeEx+SxSCJP83Zal09Fgl85pmtFhUgMqEZuSH95ee19pHlgTfxB8gVQ7GVo6XSugQgjb9xP+epTFUpg997GbMowXkT/8OgiS613iwqu+lPZAMTnAIJWW7B0D9OFk3UmPB7bfgFrZHx9ay7dI/ub2VS8V+lfjilg3evYNEVAU3dZWFbQOiSm2D6c7p9Fw2DlQ1ysyvFs6P++aLqtSUM1A6Uo/MgezsgowCF3zXBQGmPHYLPw2zxEVHAuP81JR3hKER6dcjqDxH1KdguMsf6TQKlmujhhKRbCGQhCSibsMsukenA7c6Pto9A+62B91uk55aLbo6R/Fr2M8LgD9U/FDXOa5wCO4/M8DxZBCpY0YdcmRhmfAkKx5rCe3gYqACEdJnif9nBoH1EZEIEv5WZQWYDbYQ837XNGR98VY3sZQJUE30wgZKLBpA1mA+iUAMgQOgCR3xZNAhc5QEuuuaxuUknmf7qpw06eToe0kkBEZbx/lWRbyUg1LpsudAwtRcvB5D1qIDOtYSyf7tb7Ltv2r67zisVK8Cmd691nSD5B2HpBDCCc0iLRZp9YmfQjyW+EHDXuF+3Z983p/MDydHkHVP5yeTs7P/Pj7dRUwBWdoPASCNEPeaL10IjM2gyOeIs0XCIKE4+2DWJPebTJSj7cFg4CqDEGAPjgMh1HdgC08D9EHz++3vsFA0aICw1xq/EpkiHPu/fQBcZ+dnXbQtkLsp/Wnn4AvULKcbtOsPCUDGw/6wP9iAkFChDZ0UWZkFWQz+Dub95XTv/H/nJ6fH58c7xwfOycFk7+h8+j/nq408i+MdwLmQ8QoxxtSDd1Rt9ymzd0EVr578GHvPj/hwA7zbWspYQ7cMr0IZF5wgro4/6lPmb8yaSYqlREaPN+2W6pj9+B3psunesoEBQXZ+XWT3C9G0Tp+ng3ox8oNyBkTiQKTNIdjmAYfzm66r7N4HDMoLqmQ7HbrER/b+re4tGgCO8H6A2JwYe9KAQ6BaBaATsJ+uej+duWAG9UW6WBurS5sy9Sian9j2e+q4Qy5qByEcIfCmd6lj4+wabcFpN0iYGfKYQwXC9GooLGUDGqLEAgTQZ9M0hiKNes36WUGhwVZDoKU1zUaVk/prd5UhRDZf1BoQZptz8m7YRujRqION1PO8plMHAgI2Kp6EXARFdMXndK31Je1CXjYENGjRu8tsTsM2Vq6uuWG6Nvv48aMOIF0yz5pd+kBdN7s6F19Hl73uqHPhO9/hR2fEur90+r2ua848c8SWJrUd4Zc5G5pQRcpOIn6+MVfY3CROzOXMrPIZjFtVvslmpuBc4OeFtVRCwmbFJltd0iwygtNL6imLFQ4iIbkFf12uSFlr4fBlJKTiky4jyy2MbVO818XFKEjLIh5dXrru9QcGI7OZeenOZhvuta0Kd1iqntdyX6BZi5BtyifAllJa7UmVwqxlXe2PpHtiptLRiOHdtTWBQLQA1NI6xC/1PUbODffj8uZxRd3qVgup5iPgUIcvqOgWCrb+xRzWuuDnN8xtnm8a5RuddvUzXIN5KgyDhTh+/RUjkIV0sb1d52/dGb5jlv11hhHArh9YYWHX+DODsOPHVGtePfNbWDEc6GdlLQDphG0LbSWpmTTRWXcku9n0AMRmurkNCWotYTfXpqxNb1v0tEUQTaVkerFpITONamg1HP3Iyz61wHRtsDKg3l00+/XLBtga62z3n7zBoPsTyuHpOdl/Eosou7drO/0a64chRDXB5hB/P3YA0WOs9jGvijt8zlxiI9Cpk+3KbELGxQVEVWupKIwcb9BfsfH/s68db/DkvRs+edvD7kWfkonViehNWS3uqk66+nRN/YyrbkTdR5jJ4juw7zJrHwPCuwEABH6MYiS8SEA9DfCijTb7vRoP0pM5PpAQwlgvr58/T+NS6iw/x5RKIarRDLGnrdr/GLauKRx7WaprpV0N+8E/7Ok1en/RMLtNs/sUKxXVcQQhWG6f7WaKH9n6BwNGan4AdXL9hiVZ77t2XZHXF3/2XlYJ1exu0BS5MbUuCCp9tTzLhKvI/3bD7OWyf0Y7ViuI4fQ6IV+YKsFqGqDCnAeY4WnDqWR2B0WwWjEYQQS3QwBaT55kIJLH/hGcCZT1o1sTZgDgRKnRO/ERCvRAoF/yHkC1LA17NrMvPOy5drGhbiuCKIiO9/O7rt3T7+mvx3afAa67gpoQagSo1yH6ynpihNgLRCgSwCpwAwisOQrXZ+R/RWOVWAX3bTwJOAA+7OlDhJrsDOAkgGXPRrLUwXhTFbyrcZXuWEvFNzZpedraqhzDv2R65KgiYYXYXL86tPVIDVEx/kGTFNvzYuw9e0SSUdUPYgyYaz3xXj0gq5tmQc8B0Fjl7YECpA/k65EFB3bBLusBSAFOGCHKgRvrXaoka8i0DP9pvevb4gViB6e/iLKbA6i37QCgC5BA6xy9BRJFWEGe69ZSspYA4ne/7EASls+pjqWmVq3t0rO7SoBD+VBT07DtWof6FV7OmKqlTLG0h+HTcTqNVp6+ZyBmngPlJ81Zv+do6WMio5dIAmoC+zGOfOfwRsQIgHl90nr/G5bQAvaaeRL+qJcp6i3/Aw8fpdaQJwAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
