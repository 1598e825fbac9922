#cloud-config
# kafka-cloud-init: broker 2 of prod, kafka-2.example.internal, launch dfb71fcc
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
          ZOOKEEPER_SERVER_ID: 2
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
          KAFKA_BROKER_ID: 2
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-1.example.internal:2181,kafka-3.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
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
        networks: {default: {aliases: [kafka-2.example.internal]}}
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
          SCHEMA_REGISTRY_HOST_NAME: kafka-2.example.internal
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
          KAFKA_REST_HOST_NAME: kafka-2.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-2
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
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='prod'
    BROKER_ID='2'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='bca43970-9793-6710-601a-296075886c8c'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    NAME='kafka-2.example.internal'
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
  content: H4sIAAAAAAACA5VaaVvbyLL+rl/R0dEg24ksy5OQwYkz4wHnhBu2B8jcBRM9QmqDBm1RSwRifH/7qarulmSSOcuXYPVSXV3rW9URVVBWfnq7FL0+Wxl3eVKn3Be8jIOEmZZnsnfw5/Dj+zP/cHb6cX5qssdHVpU1N8RDFhprozM3dXkVurfB8jZwsjzi7jIv06Cq4uza+BoIOsaPs4qXZV1UPKIjr0teMOeLuIdzej84H47j4U3OsjzjffMpM1tb7AI35hFzZhlz/vTG28w58phT3XtEAPZMmc1Gns0ugd1lnEX+1YNf17E8P8lDOCqKxa0w6N+p1btKbmMgGDI34nduVicJ0GOfPu3vTU1r9cfxwafDuY+fDnK1NpmTM1gZh7yP/F4w61c4dMwuifv7uDIuYIyos2dTNrDsRWYP2CXOG8sghqsKfsdLzQi7Ce44q25iwa7K/JaXtqDTh2yPV0F4A1OchXnxwIIsYiW/yvNqwqxeIoBz5kRZzo5mh/MXZ/PT/dmBPvmR3QflteibBgnUlMNmRyhZkHISSsmDKIkzoMVh3Wpv/sf+7twVkXt/F61JJ6Ba4pXFmZLSXcoHmfeGRTnelsasnpQKEVYHmn0SgWlJoqaUAuuwZBoRSBXYJdMYAn8dKsgew7NYHDlhVYJmrpShsAolCVrzRuOX8HkDl8DPn8c4V4JcmL0YMfsN26AoLf+f3Yf94BZviGOczbiRCLkHpPOrsWbjd63hbLoUcd/RklKQ4l+6Qs5s2HMxcnYCZ3k5IHbDGx7e+qQvH3UTXCVSUQ2tQqqcOfts/GrnxXiEl/56EyeclSQHeT2tng0rdl3HXaNWOn4EQgM32tZ+RHduxcjs/qb5WlJ2gtWZ5o9sMw0e2NVTU5YiGbJTXgRxyVDy0qzjaiiVDzpHMr4I0iJRGroCT1XeCT9Avsxxrnkl4m98+6V0dQwHzTK5DjTDvO2ff3nZx1kjili8nJK8r8TU2/4IblRn1fSVN2aiCqpaTNGlkdD3S8VtXHQIO2wbqXa3gSGXvKrLjOyJ1qFBvRztbLNfvJ0xSFjwL2zEuuzB2UCmS9fr9/ukqb/gwbRoqamY9/6CByVJXOqnuNIvcgi/JM30NgLROwUG1ONPR+emccGcbxhKwZidWTMM4ZP8U6mZBuHYDHwtE2wJ9iVYnlFAKiEKkZEN2WFO8YunoM/wBlJAyZ7HDc0mhayNs/PZ+fxs6pZ11k0couKFMErgOZqODJj0aaQTsPEb7inqpIIVzW0sSZDET0tA+jA2PzkjeQ7Z0xSF/wx5dmfES/YM4q7wv+ZlBKzSJsw3SIZYXoF9+xSaIFTHywc0Ej2iloGvvsF7ZySiOKv5G5AR0r5oKE0ZeXNeVyDZDomWaK/3/DndncFv+UPbBNGW6mWepq3l03LxPQtKVJ7RueLq+OR8//hoduDTZZ31xnWvwANvpQ2pAy1JBNSmeKZw1iZwG8dskh0qwQWzxeCl2dvQXlDxKdoUjxjAAdAWmtK03dngAjYBgjjZQgEgmAGmIGhCMygE0xqZMpCO3215GKo4V/PDJL9WQpGpTzHa7tdOGxvEDDi5zCUg5C4NoCqAYVu4n1sTmjDXtfvIwr8Srac1I6+fF1WcZ0FC+lH5j2YglRMbZodDOd89lTRueUxKsbNna6wV5qH3x6JqvYf1wkg7CZqalLL4wIbKTfob2Ut7KqqR3xd5WbEPx4dz8Ff09b357/uzI//96fHR+fxoD8MPobsgrGLw/4Ndf3ZwMN2lFEHK//4S1kAyjCCJ2NUyJGYhUZl4RXQaWGiNmYlpB7lBC+SAWySKhAQSJkHJmfNeo9bmDrg6hWjVMT+MiE9jDsQ/aw7JEI4adUMerJLp62tc3TBRRznENIh9VYCoMErZ6xGEc6RohIHgkFk9Zw1hx0BQ1geUDLJPw4psHsTXObBMISsvG3cx2zhnvHljAGAgQClxtiQTOciN4wjAfnDXWlEDZaRM3CDWMWXKFwkHvW6PCL1YIwzNqcQqAJm7+t36nouqDApmS4XY7Hx+emhA6gBRNOwRVXnEzyMFgZDjKi82L5wX3fuGeVrkICEcV6ZwBj8L8Ch5ACaRjN9XCtEO2XkupTYhuXdoMZw35aGY+SAL3+RfffmB7jdGj4PpKs+TPnGOv3Dmt8lYTml2HmU89iUqQRcHpnyV4ngJtE3rN9ox6Mss0doe4HYQiE8634gwZi2Ca7DvJyw/Iu1HxeaF4/wp8uzyUXHySCwSihsOh4/WihzSdZn7uO54yfZLo00p3mY+UfFF2jfEF50hfpTXPFU9UdZfHRzvfpzvodQ0ETkyfYAEz+95yJaEZsjSdbD9zezErg239kxDicYzG6mjvrgIQh2VJCCUWZ3uXsUpx3u8GinByRVOUMQOpEcB4RLAiYOSFGimDjoJL5n1+/Hx+dn56ezkSfQyMFxDFLdd5x2bn54en7rPhDscsF4MEXPRQ5R9OVj02XDgLjy3sFH9GOVgjyqXVMw33cWV9fvpMVSd/v7e4sp99sXD0okQmA8pmpeAzIskDgNd2QZfAZm/txcVwGXDPQE7jjHgQ76AgAXR4/nzNywJrq8xlT2fsmfuAUBeXk4YceViCBJAsOqJ+gqu27O2X7Dt/gsofMQLZr4AuPtWLbBedUfXBgRjRCtL1lP0+6woITQ3x5ksB5dHJuDfQnMmGIZQuovT3sVkaxsuCoYbhzKH/FhXcsG/UI+0mTWpuxOQIWmkMaTCqW0D4ghvUZh1JqSVQ+k9klCJfnuNhTa7HGnocqe0Vidmlp5XlYcKkTbNA+TDNSez8w8Ap/GPyf5r9sfMp/xmWs1vaec2bsYfWI22DJI42ojnfIHY4Kj0p7hpEsme/IZMkkHuVBhmSNKgIOfLDR2pFEkN2hJTtxalS0NuEl+5cp0bJrGjVrAmWmH4lZx8ZXfpMA3u/TTAaEZ1wujlL69eb3c6OJpxnlHF5oD7flWMy1CnLqFjpXJCFela1K34MBo+AEHprQAjK0Riu8eHJ8dnc3//cPZ3kCr1c7TKQsSuzeaJuqKjjjXbA9R6SFqd9SYGxLUO6BIPtDpCw9Fn/z77OAfYmQj+9GbOssPi+/2DudnY6tcyrrgfp2ldNXW3KmpglxPL/KCFCj5DsM3brHx+61Y9TzIMUeyaPbW0Wu2ATckPR1kNFGVQrSOVAr2Z0Iq6DyVd9JLxSJt9w1k3/+qegsx6JLOCwGDDVuSImzgl++30zKS5QmAvgvAWUpxkHmylegBIEhQV1uQbGEMZS1TcXoOBAfllfF0jVAsazvR2dQf5J2LXkO2wZzi8XwrZ89nELk326iniQR3BFrl9GOf9NplJQExRoglcacOu8+ULq4sI7NRohx6WTMO8sC4T4gaZcMDxGHBUlDlmh0fJ+ne8Gp0bRZuMw57OMc0pDd/drf/BTmTM4An5LVEI0+LflKXS0UOd+g3NeLmsAZUJzcgP7y89r7OPLAm+iT9AqhyMrZqulNAhBL0I0uBbniVQmd4PsZvhx0vIn8EdBEl0r+lo3dxLeyAZnOAQSqpuD4D6cbJupMaCO+zALWyPTq1V16V/cgdrl4r9Og3ELRu9fg2JqA5vmioL2wZEldoG893T+blsHKhqlJmfLZyfDs3vqlJTzkDpSD0yB7KzCzIKXfBdFwSY8cQtgyzKUxcdCYzzXVveEYZGpN+MoPIc0ZyC4a54oNMoWG6MGkpEsoVAEpKIuguz6B69Htzq+GjvDLjbGfX7bXrqtOiaHMWvYT8vAf5Q8UNd56TGIbj/wgDHk0GkiRlNyJGFZcrTvHxoJLSLi4EKRMiApcGfOQTWB0QiSPhLnZdgNthCLIZ905D1xSvdxJJpxCeQ0Wk7vL+XSPbt27cIM28hf2WoAo1FUAB92bFuxlRGciRieWJkcCGwDTqheyRYw+6H+eHsDLZ18JLXRDQQDA8yYL3IATc9TDHYAhDoWC+Vc9+Zb4X1DpgJWH4qEP7gANxAB2tF3XE0gf6mkeJy0uyTfXVBRugUGDbSWAhMFI7zpY55JQelvcp2CdmB5uL5FBIuHdCzVkj2b3+TLxbr9ukAh5XVqhisd2/0CwF3JBHZEkGcdpG2WOmwaZBBKpHQRyN24X7+OHv/ceYfzo4AMJz6J7Ozs/8+Pt1DOAQAI4gA200Qspvfez8o3KCg7YizZcogFzofwSNJ7je5qCY7o9HIVbYswJQdB6J/4MAWnoUYPsxvtx9goWiBDMHGDX4lqEYk+X8fASuenZ/10S1A7qYMBbsHn6DcOt2iXX9I7DQdD8fD0RZEsxrN/6TMqzzMEwhV4JmfTvfP/9c/OT0+P949PnBODmb7R+fz/zlfb4FZJbtgcpCsSzHFrIl3VC8Gc2bvgSqePQYJts0f8M0JeLe1lLH87xhejTIuOaFzHTrVp4QemPDTDKugnN6dut3gKfvxE9hl23hmIwPyg39d5l+Xou36Ps1kzWLkB+UMYMqBJFFAnihCDue3DWP58BAyqIyoCO/16BJv2S+vdFvUAFyH90PXTrCdDhAKCm3AaCH76Wrw05kLZtBcpI9lvbq0KbOmovmO7fxCjwWQRrvxE0cId+pd6tgkv0ZbcLq9HWZGPOFQPDG9Gmpi2TuHALcEAQzZPEugvqQ2uX4RUUC208voaE2zURek/sZdZQiRfSO1BoTZ5Zy8G7YR8DWaYCP17Dd0mkBAmEzFk4iLsIyvuE/X2lzS7UHIXobGW3p3lfs0bGPR7ZpbpmurUE0BpE/m2bBLH6jrdlfv4vPkctCf9C4C5xv86E1Y/9fecNB3zYVnTtjKpI4p/DIXYxMKYNkExc+X5hr7ssSJuVqYdbGAcasuXrCFKTgX+HlhrZSQsM/ygq0vaRYZwekVtcPFGgeRkNyCvy7XpKyNcPh9JKS6mS4jK0WMbXO818XFJMyqMplcXrru9RsGI4uFeekuFlvuta16DrBUvQwWgUCzFhF7IV8vO0rpdFZV9rVWTaNiIt0Tk6yORgzvrq0JBKIFoJY2IX6l7zFxbniQVDcPa2q0d7pfDR8hh5S4pH6BUIj7L+awTAc/v2Fu+/LUKt/odQu38QZCVWEYLMQJmq8EMTiki52dBnropvYds+zPC4wAdvM2DAv7xp85hJ0goTL56onfworxSL+IawFIJ+xaaCdJLaSJLvoT2Yintyu20H15SFAbCbu9NmVtepajVzlClyol02NTB1RqQEar4egHXg2pe6fLmrUBpfqy3a8fZcDWWG9n+OiNRv2fUA6PT8n+k1hE2b1bluqH5CCKIKoJ5kP8fduDYgRjdYB5VdzhS+wKe5hOk2zXZhsyLi4gqlorRWHieKPhmk3/n33ueaNH7/X40dsZ9y+GlEysXkzP4WpxXz0CqE/X1C/Q6kbUOIWZPLkD+67y7jEgvBsAQODHKEaCulRjZCFetNXmcNBAWXrtx7cdQhibnYGnL+u4lJriT+GwUojqkUPs6ar2P0bcGwpftYBWuxq2sn/Yjmz1/l2vjxAz4l/VLAUhWO6Q7eWKH/lqAQaM1IIQSvzm+U2yPnTtppnQXPzJU18tVJ++RVPkxtR1Iaj02fIsE64i/8cQs1er4RntWK8hhtPDinwcqwVraIAKCx5ihqcNp5LZXRTBes1gBBHcLgFoPXlC6Hx4BGcCZf1e2IYZADhxZgxOAoQCAxDop2IAUC3PooHN7AsP28V9fAuwFUEURM/7+XXfHuj/CvB8ag8Z4LorKGehvKkrjL6yFJog9gIRihSwCtwAAmuBwg0Y+V/ZWiUW8EMbTwIOgA97fh+jJnsjOAlg2ZORPHMw3tQl72tcpZvtUvGtTVqetra6wPAvmZ44qkhYIzbXDyZdPVIvV0x/0N/FlwUx9Z68f8moGoQJBsyNdv6gGZDVTbtg4ABorIvuQAnSB/LNyBKKMrhmOwApwIliRDlwY71LVZMtmY7hP242rDu8QOzg9BdRdnsAteUdAHQhEuico7dAoohqyHP9RkrWCkD83qddSMLyJdix1NS6s116dl8JcCzfmBoatt3oUP8HAjljqm44xdIBhk/H6bVaefyWg5h5AZQfNWfDgaOlj4mMHlEJqAlsJTnyicabECMA5vVJm617WEIL2HPmSfijHtWoLf4PE5J95ksoAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
