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
  content: H4sIAAAAAAACA5VaaVvbyLL+rl/R0dEg24ksy5OQwYkz4wHnhBu2B8jcBRM9QmqDBm1RSwRifH/7qarulmSSOcuXYPVSXV3rW9URVVBWfnq7FL0+Wxl3eVKn3Be8jIOEmZZnsnfw5/Dj+zP/cHb6cX5qssdHVpU1N8RDFhprozM3dXkVurfB8jZwsjzi7jIv06Cq4uza+BoIOsaPs4qXZV1UPKIjr0teMOeLuIdzej84H47j4U3OsjzjffMpM1tb7AI35hFzZhlz/vTG28w58phT3XtEAPZMmc1Gns0ugd1lnEX+1YNf17E8P8lDOCqKxa0w6N+p1btKbmMgGDI34nduVicJ0GOfPu3vTU1r9cfxwafDuY+fDnK1NpmTM1gZh7yP/F4w61c4dMwuifv7uDIuYIyos2dTNrDsRWYP2CXOG8sghqsKfsdLzQi7Ce44q25iwa7K/JaXtqDTh2yPV0F4A1OchXnxwIIsYiW/yvNqwqxeIoBz5kRZzo5mh/MXZ/PT/dmBPvmR3QflteibBgnUlMNmRyhZkHISSsmDKIkzoMVh3Wpv/sf+7twVkXt/F61JJ6Ba4pXFmZLSXcoHmfeGRTnelsasnpQKEVYHmn0SgWlJoqaUAuuwZBoRSBXYJdMYAn8dKsgew7NYHDlhVYJmrpShsAolCVrzRuOX8HkDl8DPn8c4V4JcmL0YMfsN26AoLf+f3Yf94BZviGOczbiRCLkHpPOrsWbjd63hbLoUcd/RklKQ4l+6Qs5s2HMxcnYCZ3k5IHbDGx7e+qQvH3UTXCVSUQ2tQqqcOfts/GrnxXiEl/56EyeclSQHeT2tng0rdl3HXaNWOn4EQgM32tZ+RHduxcjs/qb5WlJ2gtWZ5o9sMw0e2NVTU5YiGbJTXgRxyVDy0qzjaiiVDzpHMr4I0iJRGroCT1XeCT9Avsxxrnkl4m98+6V0dQwHzTK5DjTDvO2ff3nZx1kjili8nJK8r8TU2/4IblRn1fSVN2aiCqpaTNGlkdD3S8VtXHQIO2wbqXa3gSGXvKrLjOyJ1qFBvRztbLNfvJ0xSFjwL2zEuuzB2UCmS9fr9/ukqb/gwbRoqamY9/6CByVJXOqnuNIvcgi/JM30NgLROwUG1ONPR+emccGcbxhKwZidWTMM4ZP8U6mZBuHYDHwtE2wJ9iVYnlFAKiEKkZEN2WFO8YunoM/wBlJAyZ7HDc0mhayNs/PZ+fxs6pZ11k0couKFMErgOZqODJj0aaQTsPEb7inqpIIVzW0sSZDET0tA+jA2PzkjeQ7Z0xSF/wx5dmfES/YM4q7wv+ZlBKzSJsw3SIZYXoF9+xSaIFTHywc0Ej2iloGvvsF7ZySiOKv5G5AR0r5oKE0ZeXNeVyDZDomWaK/3/DndncFv+UPbBNGW6mWepq3l03LxPQtKVJ7RueLq+OR8//hoduDTZZ31xnWvwANvpQ2pAy1JBNSmeKZw1iZwG8dskh0qwQWzxeCl2dvQXlDxKdoUjxjAAdAWmtK03dngAjYBgjjZQgEgmAGmIGhCMygE0xqZMpCO3215GKo4V/PDJL9WQpGpTzHa7tdOGxvEDDi5zCUg5C4NoCqAYVu4n1sTmjDXtfvIwr8Srac1I6+fF1WcZ0FC+lH5j2YglRMbZodDOd89lTRueUxKsbNna6wV5qH3x6JqvYf1wkg7CZqalLL4wIbKTfob2Ut7KqqR3xd5WbEPx4dz8Ff09b357/uzI//96fHR+fxoD8MPobsgrGLw/4Ndf3ZwMN2lFEHK//4S1kAyjCCJ2NUyJGYhUZl4RXQaWGiNmYlpB7lBC+SAWySKhAQSJkHJmfNeo9bmDrg6hWjVMT+MiE9jDsQ/aw7JEI4adUMerJLp62tc3TBRRznENIh9VYCoMErZ6xGEc6RohIHgkFk9Zw1hx0BQ1geUDLJPw4psHsTXObBMISsvG3cx2zhnvHljAGAgQClxtiQTOciN4wjAfnDXWlEDZaRM3CDWMWXKFwkHvW6PCL1YIwzNqcQqAJm7+t36nouqDApmS4XY7Hx+emhA6gBRNOwRVXnEzyMFgZDjKi82L5wX3fuGeVrkICEcV6ZwBj8L8Ch5ACaRjN9XCtEO2XkupTYhuXdoMZw35aGY+SAL3+RfffmB7jdGj4PpKs+TPnGOv3Dmt8lYTml2HmU89iUqQRcHpnyV4ngJtE3rN9ox6Mss0doe4HYQiE8634gwZi2Ca7DvJyw/Iu1HxeaF4/wp8uzyUXHySCwSihsOh4/WihzSdZn7uO54yfZLo00p3mY+UfFF2jfEF50hfpTXPFU9UdZfHRzvfpzvodQ0ETkyfYAEz+95yJaEZsjSdbD9zezErg239kxDicYzG6mjvrgIQh2VJCCUWZ3uXsUpx3u8GinByRVOUMQOpEcB4RLAiYOSFGimDjoJL5n1+/Hx+dn56ezkSfQyMFxDFLdd5x2bn54en7rPhDscsF4MEXPRQ5R9OVj02XDgLjy3sFH9GOVgjyqXVMw33cWV9fvpMVSd/v7e4sp99sXD0okQmA8pmpeAzIskDgNd2QZfAZm/txcVwGXDPQE7jjHgQ76AgAXR4/nzNywJrq8xlT2fsmfuAUBeXk4YceViCBJAsOqJ+gqu27O2X7Dt/gsofMQLZr4AuPtWLbBedUfXBgRjRCtL1lP0+6woITQ3x5ksB5dHJuDfQnMmGIZQuovT3sVkaxsuCoYbhzKH/FhXcsG/UI+0mTWpuxOQZSoUUycGwBHeoizrTEgjh8p7JJES/fYaA203STuXO6WxWmpSFR0qOto0B2iPOTE7mZ1/ACSNf0z2X7M/Zj6lNtNqfksTt3Ez/sBCtGWOJNEGO+cLhAVHZT7FSZND9uQ3JJEM0qaCL0MSBMU3X27oCKRIalCUmLq1KF0acpP4ypXr3DCJHbWCNYEKI6/k5Cu7S4dpcO+nAQYyKhFGL3959Xq707zRjPOMijUHPPerYlxGOXUJHSaV/6kg1wJuxYfR8AHgSW8FBFkhCNs9Pjw5Ppv7+4ezv4NUqZWj1RUibG02T9QVHXWs2R6g1kO+6qw3MRaudSyXUKDVERqNPvv32cc5IM5E8Kc3c5YdFt/vH8zNxky/lnHF/ThN66opuVU9A7ucWKYGLVRwF0Js3mbR81u34HmSXIhi1+Spm9VqB2xKfjjKaqAeg0IdqRToyARU1H0o36KHjEfa7BvOuqlXtxNkwiOZFYQDG7YiR9zEKdlvp10mzRViehGEt5DdJPNgK9UDoJGgqLAc34AXylii4vYaDAzIL+PrGlFa0HCmt6s7yD8Ru4ZEh+3C4f1SyHbPJmxpEldPEQ/qCLbI7cM477d5TGJhihBNzEobdp0vX1hdRGCnRjv0sGQa4YV1mRA3yIQDjseAo6LMMTE8Sta/49Xo3CjaZBz2dI5pTmn47m79D3YiYwZPyG+JQpgW/6YslY4e6tRvaMbLZQ2ATGhGfnh/6XmdfWRJ8E38AUjlYGzVdKWEDiHoRZAG3/IsgaL0foiNDD9eQuoM7iBIontNR+vmXtoDyeAEh1BSdct/asXJkpF6Cu6wg7SwMzq1Vl2X/skdrF2q8+s0ELds9Po15KA6vGkKLOwYEFXqGMx3T+fnsmegClFmfrZwfjo0vytITTkDVSO1xxxIzC7IKHTBd10QYMYTtwyyKE9ddCQwzndtZUfwGUF+M4LKc0RzCoa74oFOo2C5MWooEcnuAUlIgukuwqJ79Hpwq+OjvTPgbmfU77fpqdOda3IUv4b9vATkQ3UPNZyTGofg/gsDHE8GkSZmNCFH1pQpT/PyoZHQLi4GKhAhA5YGf+YQWB8QhCDhL3Vegtlg97AY9k1DlhavdP9KphGf8EWn4/D+XoLYt2/fIsK8hfyVoQo0DEEB9GWzuhlTGcmRYOWJkcGFwDbohO6RYA27H+aHszPY1oFKXhPRQDA8yID1IgfI9DDFYAtAoGO9VMl9Z74VljpgJmD5qZjatoEDcAMdrBV1x9EE+ptGistJs0/21QUZoVNg2EhjITBROM6XOuaVHJT2KjslZAeai+dTSLh0QM9aIdm//U0+VqzbVwMcVlarYrDevdEqBNyRRGRLBHHaRdpipcOmQQapREIfDdaF+/nj7P3HmX84OwLAcOqfzM7O/vv4dA/hEACMIErjbIJo3fze+0HhBgVtR5wtUwa50PkIHklyv8lFNdkZjUausmUBpuw4EP0DB7bwLMTwYX67/QALRQtkCDZu8CvxNCLJ//sIWPHs/KyPbgFyN2Uo2D34BJXW6Rbt+kNip+l4OB6OtiCa1Wj+J2Ve5WGeQKgCz/x0un/+v/7J6fH58e7xgXNyMNs/Op//z/l6C8wq2QWTg2RdiilmTbyjeiyYM3sPVPHsMUiwY/6Az03Au62ljJV/x/BqlHHJCZjr0Kk+JfTAhJ9mWADl9OTUbQRP2Y9fvy7bnjMbGZAf/Osy/7oUbcP3aSZrFiM/KGcAUw4kiQLyRBFyOL/tFcs3h5BBUUT1d69Hl3jLfnmlO6IG4Dq8H7p2gp10gFBQYwNGC9lPV4Ofzlwwg+Yifazo1aVNmTUVzXds5xd6J4A02o2fOEK4U+9Sxyb5NdqC023rMDPiCYe6ienVUA7LtjkEuCUIYMjmWQKlJXXI9WOIArKdNkZHa5qNuiD1N+4qQ4hsGak1IMwu5+TdsI2Ar9EEG6lnv6HTBALCZCqeRFyEZXzFfbrW5pJu+0G2MTTe0rur3KdhG+tt19wyXVuFagogfTLPhl36QF23u3oXnyeXg/6kdxE43+BHb8L6v/aGg75rLjxzwlYmNUvhl7kYm1D7yv4nfr4019iSJU7M1cKsiwWMW3Xxgi1MwbnAzwtrpYSELZYXbH1Js8gITq+oEy7WOIiE5Bb8dbkmZW2Ew+8jIZXMdBlZKWJsm+O9Li4mYVaVyeTy0nWv3zAYWSzMS3ex2HKvbdVugKXqUbAIBJq1iNgL+XDZUUqnqaqyr7VqehQT6Z6YZHU0Ynh3bU0gEC0AtbQJ8St9j4lzw4OkunlYU4+90/hq+Ag5pMQltQqEQtx/MYclOvj5DXPbR6dW+UavW7iNNxCqCsNgIU7QfCWIwSFd7Ow00EP3s++YZX9eYASwm2dhWNg3/swh7AQJlclXT/wWVoxH+jFcC0A6YddCO0lqIU100Z/IHjw9W7GFbslDgtpI2O21KWvTixw9yBG6VCmZ3pk6oFIDMloNRz/wakiNO13WrA0o1Zftfv0eA7bGejvDR2806v+Ecnh8SvafxCLK7t2yVL8hB1EEUU0wH+Lv2x4UIxirA8yr4g4fYVfYvnSaZLs225BxcQFR1VopChPHGw3XbPr/7HPPGz16r8eP3s64fzGkZGL1YnoJV4v7qv+vPl1TPz6rG1HPFGby5A7su8q7x4DwbgAAgR+jGAnqUo2RhXjRVpvDQQNl6aEfn3UIYWx2Bp4+quNS6oc/hcNKIao9DrGnq9r/GHFvKHzVAlrtatjF/mEnstX7d20+QsyIf1WfFIRguUO2lyt+5IMFGDBSC0Io8ZuXN8n60LWbZkJz8SevfLVQLfoWTZEbU9eFoNJny7NMuIr8z0LMXq2GZ7RjvYYYTm8q8l2sFqyhASoseIgZnjacSmZ3UQTrNYMRRHC7BKD15Amh8+ERnAmU9VNhG2YA4MSZMTgJEAoMQKCfigFAtTyLBjazLzzsFPfxGcBWBFEQPe/n1317oP8XwPOpPWSA666gnIXypq4w+spSaILYC0QoUsAqcAMIrAUKN2Dkf2VrlVjAD208CTgAPuz5fYya7I3gJIBlT0byzMF4U5e8r3GV7rNLxbc2aXna2uoCw79keuKoImGN2Fy/lXT1SG1cMf1BaxcfFcTUe/L0JaNqECYYMDc6+YNmQFY37YKBA6CxLroDJUgfyDcjSyjK4JrtAKQAJ4oR5cCN9S5VTbZkOob/uNmr7vACsYPTX0TZ7QHUkXcA0IVIoHOO3gKJIqohz/UbKVkrAPF7n3YhCctHYMdSU+vOdunZfSXAsXxeamjYdqND/X8H5IypOuEUSwcYPh2n12rl8VsOYuYFUH7UnA0HjpY+JjJ6PyWgJrCV5MjXGW9CjACY1ydtdu1hCS1gz5kn4Y96T6O2+D8AXLok0EYoAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
