#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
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
      volume_serial "$1" > "$MKFS_MARKER" || true
      sync
      wipefs -a "$1"
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Adds the volume to fstab and mounts it.
    step_mount() {
      local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2" new=/etc/fstab.new
      mountpoint -q "$MOUNT" || lock_mount_point
      if ! grep -qxF "$line" /etc/fstab; then
        awk -v mount="$MOUNT" '$2 != mount' /etc/fstab > $new
        echo "$line" >> $new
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
  content: H4sIAAAAAAACA5VaWVvbSLO+16+o6NNEloMsy5OQgcSZYcBzJicEeIDMDSZ+hNQ2GmRJ0cIS4/PbT1V1tyRDvu0mWL1UV9fy1tIR93lWVPD50x9ns897p58mp2NPVKF3E8xvAjfNIuHNs2IZVFWcLoy7oJwtb+blLE4rURR1Xomo58DKWBQiB/dbeQ+m1bvNknopZqUo4iDBAd+Ex0cQ4XUGaZYKx8SxzoEmvHwJF7Qxi8DdS8H92x9tg3vkg1vd+0wA94zBhqFvw6WxNuZxGs2uHmZ1HcvzkyzEo6K4vCkN/nds9a6SmxgJhuBF4tZL6yRBevDly8eDsWmt/jo+/PJ5MqNPl7ham+BmgCvjUDjE7wVYv+KhI7hk7u/jyrjAMaYOL8bQt+xpavfhkuaNeRDjVUtxKwrNCFwHtwKq67iEqyK7EYVd8ukDOBBVEF7jlIAwyx8gSCMoxFWWVbtg9ZISOQc3SjM42vs82TqbnH7cO9QnP8J9UCxKxzRYoKYcNjtCSYOleCIUoxBBlMQpkhW4ZXUw+evj/sQrI+/+NlqzelDLvBTiVAnsdin6qf8OoowuzmNWTwqIz1Bnmw5Lw7QkUVMKBDrcmUaEAkbO2UoGyGqHCnEKdBbEkRtWBSrpStkMVCRUVKA/HL3Gz2u8BH3+PKK5AkUE9nQI9jvYoFg+vfy/uhr84ELvmHmaTYWRlHIPCupXYw2jD605GRuGzhfp6E6pTV1FOkgGNu65GLo7gTu/7DPn4bUIb2asxRmpKbhKnqmvIZtLmwD3I4ze7GyNhiSKu+s4EVCwdORNtdI2zNzzXG9Nuuo4GooS/WxbOxpfvxUu2M6mfVtSjCXUqWaVjXcZPMDVU1uX0hnAqciDuABSgrT7uBpIk0BLIDKzMljmyYbervAPGjv/MeQHezT+QOmD6y5EVcbfxfZrCQ8EIc2yntrtgb/98y+vHZo1ogji+Zi1cVWO/e1P6Hp1Wo3f+CMoq6CqyzHBABF6vrS8ifMOYRe2iWp3G1p8Iaq6SNnaeB2Z2+vhzjb84u+MUOil+AZD6LKHZyOZLl3fcRxW3j/hwbR4qamY9/8JD0q4tHS2pJWzPEPIZgEvbyLUhpsTCB9/OTo3jQtwvxP8oqm7e80wQi47stI8D+KxKTplWsIcTa6ELGUQKxC52O4G8DljzBNLVHF4jWGjgFdxQ5PoVUVNvAkZeP48/jwZe0zgYPL7x72j2R+nx0fnk6MDuhOHmSCsYiR6uD/bOzwc77Mp8k0kxLSRCsGzb8KHlyOD0Bp8POUaA9ZdVnCQAHQIEyy0cyC8AmsEJpk3OWFcziKBACrDGRpqmASFAPcP6b8dp6fVSxRBx1hJzHiHOu1ETRSqNUGnw6OGXTniKukmd3F1DWUdZSgoFGgVUHiKlvB2iDbCZh8GpUAP9t01WpJB0cExyoeyEsuwSkjxKL7OgcUSvX+O/J6d751PzkwDj5rh6rw03r0zEKM4siGFNFRkIpe4cd0SgxDetVbUUBlLKK8JaU0JLWUiEL22hwyY1pD0vZTwiLG7Ixt4+ZyLqghysKVCbDifnH420B5RFA17TFUe8fNQoS5xXGX55oWzvHvfMFvmGUqIxpUpnOHPXEQgDyDLTMV9pULrAM4zKbVdlnuHFtC8KQ8ld0LXvs7uZvKD4uXIxSCJ01WWJQ5zTr9o5rfdkZzS7DyCBHSJfvhJ/M2U34gCaZvWb7yj7xjxHF5Aa3uYQKBAZqxzjEJ4gVTdrC6DBdr3E5YfifajYvPCdf8us/TyUXHyyCxytBgMBo/W6ux8cnLmeeA9rjtesv0aEwdi5EKa+ljyn9UVXEoWlH1nefUO5FLtVaxmJGrKrZzGMZSsDo/3P00OSGqaiBwZPyBqiHsRwpwhki0dNwxNFgsf8AO39k1DicY3G6mTvkQZhOjm0tie+qAnrb9AAIzGw9YfOq5L32gfZZ1UuKKBRmW9jOW8BKFcXpXBeQBPc2T6ZyDSW6nRH8mHyDD+rVjhhNeYK8bzBxKbHlHLEGOU1Mhu4rQWWvIXDaWunrokWqK93qtXfHfA3/KHDjBMW8YK8DVtLZ+Wi+csKFH5RueKq+OT84/HR3uHM74sKb1z3SuM8DcyIKkDLUnEkKiLEwy5bQVh05jdQIiHOifQ1extaC+oxJiAFX0H6xHUFsWlcbuzKUxgFwnSZFuLIEEMMAsEdzVDQlCmiGY2+vDSp1RICDU/SLLFhlcqRtv9OgNAGyZmMGOQGSwKuUuDQAEZtkvva9fKPc92nnjXD0Xra83I66NfxlkaJB3fsXgG/YbZMDscPvct1jgGRSnFzh4ECG0hlErEZdV6D/TCSDsJmZqUcvknDJSbOBuJsg77pEZGYFR7iEliR5V5Ui8wDI69uiw8HvKS+MqT67wwiV21AhoopdhAgcH9dge3y8EyuJ8tA4JazoyGr39583a7STjaOCJSTltdvP8dSPrSa+Vv0ECOjlSiYJXCW2hQfBgNH6hmvRVtvSJz2T/+fHJ8Npl9/Lz3P1gRcdVr6EXkYM3mXXVFVx1rtgeo9RhRO+tNsq61jjYyWeF1MzTnknShz/5979MEfSPBqzy5mTvvsPjHx8OJBt+1cVfElZjFy2VdNXWISuNwlxvL4KWFGgYV25a/mev91s3znoQ/ptjh2ODCv9VOXLryw1XuiWkolixEJSdn5VRK3YczAizp/dFQVR0tZ93kQNdYMiQzBzlbbMNW5JbX8ZKztE5ngbnHoJMH4Q2GX8k7mkr1gOlSkFdUhGzkP8pWovxmgfaF1OfxoqY0MmgY09vVFeSfCBYYiamxMrifl7Ia3syrmsjaU8SDOsItcvsgzpw20EqnZTSo4qWgAPFm2bDrfvsGdR6hmRrt0MMcdAoa1liBEzfEhIt+B8hRXmSLkq9ArD/j1ejcKNpkHPd0jmlOafjubv0vdhJjhkjYbZlCuMz/Q1kqHT3Uy1lDM57Pa8wYS83ID+8vHa+zj50Pv5k/zKIF2lo1XimhIwJtBcvge5YmGD3vB1S+zeL5rE6DW4Ra8q7xcN3cSzsgG1wpEEmqbp7C7QkZ27iS8gadVJB6SGNr1fXon7z+2uOEpF4GWLIP377F5LXG4ltHAkptmCqnNpP908m5TG5UxATzq0Xz44H5LHKacgbDG/cJXHgPHsoo9NB1PRRgKhKvCNIoW3rkR2icH9oQxKkAVSHNCCnPLZtTCO3yBz6NsXJjVPukTHNYQjLb5wAlUYArCqPXw1sdHx2cIXc7Q8dpa7BOm4J6GWlGJcIC94sCwzIXZtyaS2oawvtPDXQ8iSENZDSII4PfUiyz4qGR0D4tRioIkAEsg78zxNUHyOZM+FudFWg21EbJB45pyNrnTVO1d27CF+REvvHloaoC5Ao3yGNXhSos310qC0qquVyq+JA/6/fj4/Oz89O9kych2aAcBFMT23M/wOT09PjUe1F6gz70YkwDpj3qUl32pw4M+t7U93Kb0hYq2XGPakKqRMb0plfW76fHnyans48H0yvvxTff5CBFnQfMOwnrRZ7EGC9Uvzi4u8Hi2p5WNtiGd4IpQUxZDCZB6FPoD69evYMkWCwI8l+N4YV3KAIkswvMlUdyLpFg1SvrK7xuz9regm1nC+Ko3AJzy3RQ6XKB9aY7ujYmRweUgs+hp+g7kBdxWjXHmaQmE9gpIdeclUD9AL6L297FhLWNF0XHj0OZGP1YV3LBv1GPhgAi0XF9NMFljPnd2LY3AidXAxj9hjL/599+EwWaXa6s2hSycemFYdzS89qMZb1v8zzCBq052Tv/c2xa9MeE/937a2/GzRrTan7LvMGmzfSDGrstgyyONrAjomBsV70cxU3jkQfyWzujjPyDLiBy9+IZIlZU3iPyIJguSxIQDSAu6fAvQzCDsyTgbOIeLWeweLKvzhnX3Jw8ZRmXJRmG636rY1HJQQmBskpgaNFcvBpjCscH9KwVkf3HP+RLwbpt2dOwAkIV1vXujZ4b+k8SsUQ4aW4XaRCkPkxHJDU5IxZXZFk6TqhPmWZRcrNMyYMzfono9vrG8ONHkcu2rQhDA4PhbFFkd/Oy7ek9DdvNYuKHkmNMHF10hxyDYh4KPL9tB8pOcwjo1Vz79Hp8iffwyxtdpxqYw9L9MLF2E2qWYrqI5Q3moyH8dNX/6czD9K+5iEP9FXVpU6YIiuYH2PmFW8GYM3QhlkY4x9a71LFYqS3QJt1ukw3MSCQCHR/0aiyYZGcUbXeOAhjAJE0QG7kJqlvgKmnvNJW6rW7FRp2PKUNsDEkat2xhqDUozC7nbHe4jZN8o3EDqedZQ6cxUU5AlaVHogyL+ErM+FqbS7rNINlU0rCid1fZjIdtChie+dL0bHj//r02bYfNs2GXP0jX7a7exdfdy76z27sI3O/4o7cLzq+9Qd/xzKlv7sLK5BIWf5nTkYngLatS+nxtrqlQZk7M1dSs8ymOW3W+BVOzFKKkzwtrpYREDa8tWF/yLDFC0yvuT5RrGiRCcgv9ulyzsjYc9bmPMubzZSTKUSSd0L0uLnbDtCqS3ctLz1u8AxyZTs1Lbzp96S1sFS9xqXoVyoOSzLqMYEs+YnWU0mlxK4y2Vk2Q3ZXuSaHK2j/8gjX3KdDdtTWhQLQA1NIGfFb6HrvutQiS6voB58hHrzH4Nm8CreKMXrfAHG2k0grHUbtu0HwlVCxgkrCz0+RIukNwC5b9dUreazfPe7jQMf7OEDKChAPF1ROfwxWjoX7f1Mx3HCiIInTGklHd2DA4neGU3teptLipsysbHdwbhKnue2B6sxEZWklweOA3FH5C4cxYYT838zoJsY5fvBqPfhDVgLuiuiRbGy8gmrf7ddMLTQd6O4NHfzh0fiLRPD4l+y+ghcNINzHQD4FaLjOE0/c9LKQIeoPrrKzKW3o2W1Fv2GUZ0uDabBHg4gJB0lopCruuPxysYfx/8LXnDx/9t6NHf2fkXAw4Nli9mF821WJHPa6oT8/UL4jqRtyQxpksuUVzrbLuMSi8a4y06JYkRk7TuT5KQ7poq81Bv0nD+eGWeme5/ayp8fRllJbyY8PTVF4pRL09IJR0VftfVwsbCqeMUOV+2rvpieCHmXGr92dp502a3aWUD6m8HYVgeQM4yBQ/8jUIDZioBaHAqkO3NyXrA89u+iDNxZ+0UutSvX+0HS32bG4YccX31fItE68i/0sI2KvV4Ix3rNcIyfxgJZuPdQkNDVRhLkIK2LzhVDK7TyJYrwFH/kTr2+dMTU+eZCiSh8ERnomUdT+2RR7MV+LU6J8EFNn7KNAveR+L5iyN+lhQXPhUuTj0xmIrgiSInv/zW8fu63fbV2N7ACcIJ1iKY2mG6TqCqSzjdimVQhGWS0w98AaIkzkJNwD2v6K1Smo+DGw6CTlAPuzJfUya7A3xJMyynoxkqUt4UxfC0WmSfsSQim9t0vK1tdU5oblketdV2eiakkD9ENXVI5cV5fgHpQb1lMux/+RdUQJtECYEmBuVZb8ZkGl0u6DvYg5Y592BAqWP5JuRuUB20S6bAYwKbhRT0oI31rtUJdyS6Rj+42bt1OEFsUPwXwTAoj2AK0QX87OQCHTO0VswdkR1KAqnkZK1Ojk9PviyjzFVdtpdS02tO9ulZztKgCP5dtfQsO1Gh/qBRs6YqjBjLO0TfLpur9XK4/cMxSxypPyoORv0XS19CmT8OM15V0ltMFc+ffm7zAjm5vqkzSoSl/ACeAW+zGbUYyVXaP8PtIYmAPElAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
