#cloud-config
# kafka-cloud-init: broker 3 of kraft-prod, kafka-3.example.internal, launch 067e9f0b
# Troubleshooting: sudo kafka-node status
# In an Auto Scaling group, a replacement starts empty. Set data.claim to prevent that.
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
        # Aliases for containers.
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m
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
          # No underscore here.
          KAFKAREST_HEAP_OPTS: -Xmx256m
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
    SCHEMAS_TOPIC='_schemas'
    SCHEMAS_REPLICAS='3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-3.example.internal'
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    # Runs the STEPS of node.env in order, at every boot. Each is safe to repeat.
    set -euo pipefail
    . /etc/kafka-node/node.env
    # Helpers and the other steps. Commented source: support.sh in the output directory.
    . /etc/kafka-node/support.sh

    # Formats the data volume if it is unused. Later it is found by UUID.
    step_disk() {
      local disk
      disk=$(find_by_uuid)
      if [ -z "$disk" ]; then
        check_disks_readable
        disk=$(find_by_name) || fail "no volume is attached as $DEVICE."
        is_unused "$disk" || fail "$disk holds other data. Attach this broker's volume as $DEVICE."
        format_disk "$disk"
      elif was_mkfs_interrupted "$disk"; then
        format_disk "$disk"
      fi
      rm -f "$MKFS_MARKER"
      sync
    }

    # An unwritten EBS sector reads as zeros, or as random bytes if encrypted.
    # A written one has 8 zero bytes beside other data, or 64 bytes of text. Each row is a sector.
    is_unused() {
      local written
      written=$(read_samples "$1" | od -An -v -tx8 -w512 |
        sed -En '/^[ 0]*$/d; / 0{16}|( ([0-7].){8}){8}/{p;q}') || [ "$written" ] || fail "$1 is unreadable."
      [ -z "$written" ]
    }

    # True if this node began mkfs on this volume, and sb_inprogress (byte 126) is still set.
    was_mkfs_interrupted() {
      grep -qsx "$(volume_serial "$1" || echo none)" "$MKFS_MARKER" && [ "$(od -An -j126 -N1 -tx1 "$1")" = ' 01' ]
    }

    format_disk() {
      if is_defined check_format_policy; then check_format_policy "$1"; fi
      volume_serial "$1" > "$MKFS_MARKER" || true
      sync
      # Random bytes can look like a signature.
      wipefs -a "$1"
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Adds the volume to fstab and mounts it. Docker requires it.
    step_mount() {
      local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2" new=/etc/fstab.new
      mountpoint -q "$MOUNT" || lock_mount_point
      if ! grep -qxF "$line" /etc/fstab; then
        awk -v mount="$MOUNT" '$2 != mount' /etc/fstab > $new
        echo "$line" >> $new
        sync
        [ -e /etc/fstab.orig ] || ln /etc/fstab /etc/fstab.orig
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

    # Starts the broker, before any companion service.
    step_start() {
      start_docker
      compose up -d --pull missing --quiet-pull $BROKER_SERVICES
    }

    # Checks out cp-all-in-one and installs our compose file. Compare: git -C /opt/kafka-node diff
    step_checkout() {
      local repo=/opt/kafka-node
      if [ ! -e $repo ]; then
        rm -rf $repo.new
        git init -q $repo.new
        cd $repo.new
        timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" || fail "git fetch failed. Check outbound access."
        git checkout -q FETCH_HEAD
        sync
        mv $repo.new $repo
      fi
      cp /etc/kafka-node/docker-compose.yml "$repo/$DIRECTORY/"
    }

    main "$@"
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
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA5VaW1vbSJO+51dU9GjiQ5BkMwkJJp75GHA2bDgtkLnBxI+Q2kaDLClqicMY72/fqupuSTbM7rdzEaxWd3Wd663SiMcszQv4eno8Gnp5mhZwMPrjcO9k8uX89ORydHIwTNIkSgqR+0ER3Qs42p/sHR0N9zemfhS3O7DYABDBbQrWnT+9850kDcUA7K4Fv73donePUQH9jeXGrS8nD2ke0hm4ugIL7D7+MwTcam+B1YXr611YbkRyEopplAi1MxRB7OcCnC9g2X2kCl4o7r2kjGPaPfejRHNxBfbo++EBUuzBNTw/A3EIVl4mUNxGEh6i4hZkGaauhbujRBZ+HIMTzuFjrwce7vNqEXBH4EsB9qLvLHEzPgPcoH46/AtAPslCzIMiBqSDGlw5Sv/lc3DyKTJ9cbl3ObqwzHKZTPBkJvXz7i7/kCK/jwJRU0+ClYtCh+RwHBmkGSqj1PehxeYgb8EJwHq4jWIBMhYig+3eLoQp2D2gHfQ7ERa8bSgP3v7vfJZJgdqruGVyivavPUVvTYAizV7TTZq9VE2QzrMUlUtv9ZJyoQtcyESoLy9uBSTisYBckOZduEyVsgdsxgZdtoy1zpBflLKD2kkfJuoBhVxsOUvLbCnSNO6wjPSL3v5rsFW/Nmw+Q3ArgrvJfRqXc3okvidBmhTofCLHOyz7X9WprtFCNIU3UHszWKTICTuUtUvCJXqjkb6U/gxjZ02sZ7rtWQtw5Th/yTS5fta8PTPjJ3vHI3Bd99leXFyOzi48D7znpYlAfQXF4fZ7/TyNaiZNYLIL4GlLBdrbtxhRzt+klaPT/W+jA1LctWIc1MrwSUgkLAKYxmlwtx5DeLRnsW526wtfyRV9Yzmtob5VmaJpUiH9APOIctPh2l2eiqnKX3VOQLZ88kJ021zIMi6GPVyd34VRDk4G2udxaZrmaluUgFIDOTlf74IniqB5F/3jiuR+ozLzazokchbloQV7AUYM3Is8mj6Ras2K3oapTGuW3CpKSlGpzIi0SlFL0ydajcsXp2eXh6cne0cTZoNMVt9AJ29y4d8hXR3AuSjKHCVW5DZU9sVXnHpnOd7q/JSP0KK1VpUjPDQRJV/D2pqy/UIMKfeiz4s8R8VO8fewPotbDWkYIFF6zWKxbyBRLDgzTPT6zQbrWPsS+sbWb2/7GISFEHqHG6ezZkQxGc1yk4oRd0P7PzM3tNsF1QkngX6THoU5CtCS3o+ms3peq7OxHjavar2vWdIKSbMiShM/1nZVYWDzOwwBZsVa4fZloLAXYNFUum2c4jDXpqRSG0eyqMMA2kFoPJ3cRelefkXHVs7aQZU2CgMaosjJAZcbQqGD429fLibHe+ffRufD9VjAwJn7BbrsbAPTXDi5eZqUZRSuuEQYyTuqd/wXFX4T30Uh1az6UqeA71i8h6jMP0+Pvh+PJvSIVyQCtemkiAO4PhJ3WOh/xyq/pao8JTaq/rjK9OENQgq7NU5ahChwB1teYQEpMAINQ2hBxDMMDW7y9E7kLck8uHAgCj+45fqD5fYJ/CTUNQiV3o4l8o+4IUk58W5ejM4P947M7c/w6Ocz2alNqF5YaBejoMSfixcKYhP6YRwlSJxce3Ew+vNwf+TJ0Hu8D5ccIZSmaDOlKaW8+7noJv0qWaEaeN1u0xuIQicoclTvjeaD/Fr5ewD93tZ7fLzFW+nx1y16h3kRvX7cg1aHNWnZig1LKbMpk6XzCB5jn3JRRFUjJwhnIp/hITTUpTXFUazPoGVbeOaq5+z4zvS62yK3U+WW1TYhnfg38av6qkhnyhTgHMLWh53NrR6JovBQztIprTW1tOJnnud4SxLXbqe4ew+R1l+oDuekv42e+dhvKk8pCNXTdC/jYLYyjkQEYxhn75n7T3Cz7mxKVy6ci8zHekSmVY4XFa7RLaqUCE2kP89isVrWbqjoSvUHF9Ujhxf+QCdAuDgThYz+FtvvWekdCv9qW1uf96C//eun9x16y8KEIea3IVvpRg77298wChCRDT/0tzSqoqZAELGXW+VdlDWIO4g5kHLzGDpRnYdRaN5JDv2+t7MNn/o7W2gGKX4ijG8yibcjoSblfqfTqUz6D5xYNm+3tAj9f+REK5s2T+a0d5Kl2PdohVeIwbKPT7+fXFrcbzA6wnyAHlO96FjN5kMtgsaKkiuhhDTh3MLtFjmMC8cppyIxZ8MHt5hRc3gXVVRNUkYOGQFjkQ7QiVbcIYvLGd4x9EqZe7zkxdGNp3Z6QRw5egdU0HWDsToBdefnA9zP3bn/OJn7BG5ZW733nz583K4ubyJ7kbBzO5iiH0DdsaHBkHqq4DOmXImlr1Gga/ylOdJwW3OF7mNIoO8XlAv3T4/PTi9Gk8Pjvf/AVETWUzDbbCTLVAQGWmhHs2CtXqTPYOPTOGMpVIDJR51RzSfvnCAkkeztq4I50wZnXw6PRgbskpFWOgRtpwY59h90nlqhkXTUg6MREHoSZiSilBEeYq/SHHBbhSWzv9XT6aRho5XuyiRTlWtYqIwTb8Vc6MjbaM4u26jfSghE45kf3GFbYkRAAxdP2IH6WUHJZaWlbFg4zO5m6Bt4yTSaldS++w0OazJKnhBm2JzM76bSfZxK4Mq12qtWvUhbU/bLEI+o426UdurWREV0BZ+LaC7SsoAP84pn5+dPKLMQPYt31MtP02osEJRYNYkrYsbB4AHkLMvTmXKhFebfrqGnBsGKXsUpwYKYw4RpBPPs31RCQ7tP5XyVeDSdltgxS+Mf/8Q4OzibVQqMrWK1nhAs0Vids47nNno5AkJDe9F091+87tLTfVA597Hw9T5+3KC2usQiViNZSvJMm3ur0f756LLurnQnANYPm/YMXetFR2CpNwjUufY68Bk8lCjwMF48FDcRsZdjlU3nHrku+sJvTSCtWx0aqTRWSfGOrO6iTJA98Z2cS1ZWjdJU+6Z1pmYUDLVVCMpKpnYbpTw9ObhATnd6nU5dDxoAgFBCktJwY4Y0RI7NBk+oGHXGJS25sIehM08lWhNtgKgi+101MmoS86FRtxp8aAZ5NFC5f0/PFdQex88iRydmLF8OYVtZ5H7m0CAKmbP/OD29vLg83ztbaw70tCqkhqk1fh6dn5+eP7+RntuFdoRNybhNWO66O+6A2/XGfS9rUStFbQSe0OhYN1eWN76x/zg/xb5icngwvvHe/OxbnIKp/pZJSMlSZHEUYKyalsJ/QMj3pTUuEIMxM94ZFsSIuitszzC/YUS8e7cLsT+bUd58N4Q33hFiKKwLwLx5ZA+JZIu2LG9Q7La9vQnbnU2Ey3ITrE0ESp/1BvtDc3XJF45ODqinn0Jb39GBLEesUF1pQYqlgRjBfzPDnQSaY7JUTi2VBcsWioy5OgpUu/a63dSG/8NUpvwQiZXQRmeaR9h9DlutF3UIBbmiYkJTU5VosbBU6bQ66RQ6p+ocw3MfJwLb7DB+rcaRLX6PyYH2nO1dfkUoRn8s+M+9P/cmPHC27Oq3Kp0tOkw/UCMNJlktdaXEbIHFUs+jNTdVhB2oZxNcqpS6VlXPJNZDzFVVjGitUvxUPckjTTr2v46O9y4ml6dnh/sKf5m9GpU4yiYv9zpOw+Z9GLPTOJXNcdmZIveYFeuj56Ozo8P9vQurqpqYBISflJmbpXjsaUhlHU/VCZwHxkYQU/T1Wccx76uQ0wOOnlXtLTNOp05GgT2PpCTfdZyfZSQKXjR30Qx5xZ1Kit5csAOaYqEfcQ8WnMksTx+mssav6zVSTytoGkfECPJN8W50+awshlkgMJxq8Ku6rgAwevX0pd1mHj7Dpw/UBFSlcYpBlwZsnpiaBURYCPgRqgXwy033lwsPEVMF1Ts0udV8W6Ywa8q/wc4nbomwUjeTK60wcjTnGpfH6WyGvuc0vwaAFYpYYKCDOTEA3RWgj05RHS6MkhhNxA2AaQorONoYX682f5qdMhsSqsIMlCIen0sM2McCzBeGK+Qe2TGjEq6m/1WK/IlM/Y2YdF3XTJA0SbRFU2CuXngLalaSdc1FuI0BY3UxzeU6DZRHjJBdhQzy6EZMWBvrmzj5cNc2BDXbNplH4SxFo0gn/KpFdcaz3lpeCz5//owHaYPV0QN/lNkwzw/kOPXJ9tWPwXW3M2hf+c7f+KM9gM7vbbfb8axx3xrAwuJpHP6yxlsWZnw1XqPH99ZSzf00R9ZibJXZGN/ZZbYJY0sKIenxyl5otdEMfhOW1/yWmKHXC57FyiUtEiF1hH5dL61qLKkwD0tWt5lGzQh0uVywWCoxUjEekYRXV4MgKfJ4cH3tebNdwJXx2Lr2xuO33qyliy5u1QOYzJcUJzKETUqPK4Za+bKnE3tdqqm+2ftH3y8uR+dAshvfQYUYBQz08K6WaGFkGDi3wo+L26elHu42vpJUXAQCc+iUi6TUtegf3qmqhOnjFut/o0GvHQEf2o16smuqBrqI41dPGL6cJnd2qqbKTEvvwW79GFMmaVUDNNxILvFXionMj7kw3azFPu7Z6pnBn5F+JYz9MMS0IBkfr7BsrMWu+2OsnHfcGajhL3/ugLGZBSPIelHWzeDL3DDBZPm5jX0JpVb/FkGlvKexEA3OrGZIXlHSsBf63MDp99wlDP8bfrT7vef+x63n/s5W58rljGK3I57h6c0d/TlXP3pWc0amvYAHdfg2je/Rb4q0eRWW7FvMTBgfVLwZLHOPkwQqI74hM3vNwqDbB3R/aO+4z/1er/ML2cgkO4/Gav9mvq317Xar9piHtTT3z1ovuv31GSNt5Q+lqueuaOgOxqq+m2LWUJ9xFJP/z66Av82ZNpcg6aLGJiZE6KPlqyi6Vs0LYHqXpA+J+lBUoXxUhu25cJBqrtTHbtQpUfQDAX71wUYJ4HqtauhQKeDFB6KSPFSP4qppD0cjT1W43/th922CQ+oLA7QWC/eCTyyXnIv5+7z6hFJKqKigw2QioJLPR84Vy/ukjOUScOUruv4+wyTz8owRlnuCtyJt85WpBizYUer/A6B75hM66KJ6v2ddbKLTJOxiI3LVp56nY74B4zvc0Ro9RqTxdq/T6ibp+grDwCguc9ExcKj+zmnCpfYhu298o8wozSq5B44GbkvCzOZT9qq+uU2Qw1daB4UWhwQ553PsoA30pO9acth/9X+CUOnND2JKUSs9ZbdaUGTqDV0H8WCZNRdy1B1eUq1MEVOjKuoFzMZOGOW0MNYzdnP2Z5nm5bxBrOHKzyv9UmURzZeKoE5T8IbAW2u7kV4aC/6LOWLtGC+5+vyr5zDhh2Wwcs4smXPGNvbi7Pz04Ps+Vlf1LdGx9avlKu2YG1kHIWVA8jZI+yF2YWv8oEeaG1qtFe/SuEu/tXTrx5m/S8necdq1tzz/naKBRYaiPFcSdB1jd+6drpuwTdL0y1Ff8fsDVu4Sy4K+Df2palm9dd/zbPV3qU7zWXgH/Rof6f9Xg5vE/wHpovITvyQAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
