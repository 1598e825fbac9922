#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# In an Auto Scaling group, a replacement starts empty. Set data.claim to prevent that.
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
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    # Runs the STEPS of node.env in order, at every boot. Each is safe to repeat.
    set -euo pipefail
    . /etc/kafka-node/node.env
    # Helpers and the other steps. Commented source: support.sh in the output directory.
    . /etc/kafka-node/support.sh

    # Formats the data volume if it is unused. Later boots find it by UUID.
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

    # Unwritten EBS sectors read as zeros, or as random bytes if encrypted. A sector is in use if it mixes data with 8 zero bytes, or
    # has 64 bytes of text.
    is_unused() {
      local written
      written=$(read_samples "$1" | od -An -v -tx8 -w512 |
        sed -En '/^[ 0]*$/d; / 0{16}|( ([0-7].){8}){8}/{p;q}') || [ "$written" ] || fail "$1 is unreadable."
      [ -z "$written" ]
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

    # Adds the volume to fstab and mounts it.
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
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA5Vaa1vbyJL+zq+o6PHElyDJ9iQkkHjOYcA5w4YAC2S+YOJHSG2jQZYUXbgEvL993+qLJBtm95z5MLFa3dV1r7dKiPs0yQr64/jreORmSVLQ/vj3g92j6efT46Pz8dH+KE7iMC5E5vlFeCvocG+6e3g42tuYeWHU6dLjBpHwrxOybrzZjWfHSSB2qNWz6LfXQ353HxY02FhuXHv59C7JAj5DFxdkUWuA/40IW1tDsnp0efmRlhthPg3ELIyF2hkIP/IyQfZnsloDUCU3ELduXEYR7154Yay5uKDW+NvBPij26ZKenog5JCsrYyquw5zuwuKa8jJIHAu7wzgvvCgiO1jQ+36fXOxzaxGww/dyQa3Hgb3EZjwTXUE/XfmLKH/IC7Hwi4hABxpcOcr/ZQuysxmYPjvfPR+fWWa5jKc4meb6+eNH+SMX2W3oi5p67K9cFNgsh23nfpJCGaW+DxZbUH5Ntk/W3XUYCcojIVLa6n+kIKFWn3gH/46FRa8byqPX/zefZVxAexW3kpyi/Wtf0VsToEjSl3STpM9V4yeLNIFy+a1eUi50hoVUBPry4lpQLO4LygRr3qHzRCl7R5qxQVdaxlpnyCvKvAvtJHdT9QAhH4f20jJbiiSJulJG/sVv/7kzrF8bNp/Ivxb+zfQ2icoFPzLfUz+JCzifyHCH1fpndapntBDO6BXV3kwWK3IqHcr6yMLFeqORvsy9OWJnTawnvu1JC3Bh23/lSXz5pHl7kowf7X4dk+M4T63Hs/PxyZnrkvu0NBGor+A43Hqrn2dhzaQJTOkCOG2pQHv9GhFl/2StHB7vfRnvs+IuFeOkVkYPIgdh4dMsSvyb9RjC0b4ldfOxvvCFXDEwltMaGliVKZomFbnnI48oNx2t3eWqmKr8VecEsOWxF8JtM5GXUTHqY3VxE4QZ2Slpn8fSLMnUtjAmpQZ2cnm9Q64o/OZd/D9HxLcblZlf0iGTszgPPUovQMTQrcjC2QOr1qzobUhlWrPsVmFcikplRqRVilqaAdNqXP54fHJ+cHy0eziVbLDJ6hv45FUmvBvQ1QGciaLMILEit6GyL17J1DvPcKv9I7+nNq+1qxzhwkScfA1ra8r2CjHi3AufF1kGxc7we1SfxVZDmnZAlF9LsaRvgCgKzhyJXr/ZkDrWvgTfGP72eoAgLITQO5womTcjSpLRLDepGHE3tP9L5katTsF1wo5p0KTHYQ4B2rn7vemsrtvubqyHzYtaH2iWtEKStAiT2Iu0XVUYtOQ7hIBkxVrh9nmgSC9A0VS6bZySYa5NyaU2CvOiDgPq+IHxdHYXpfv8Dzi2ctYuVNooDDBEkbEDLjeEQgdfv3w+m37dPf0yPh2txwICZ+EVcNn5xh00sriZ5VOJF7IyLVQNb9j7HgJ2VB6douSFXqRsaowPsCG6rL3GlToV4WASkL2LKvjXYLhF9tGA7OJ+IAl0GUi0qT9o0yUUgIQbTK8epmUZBivOGYT5DVde+S9MfxXdhAFXz1p8u6BvgBEjmPXP48NvX8dTfrSZM9jVToBIZKVmngE5/oGLhwpvcIplHIJVSZ9eAdy02pO4zdgGO6QPKlSSC+QCwxB8CchKgpSrLLkRWTuXPDi0LwrPv5aVEIX/gbw40NUQ5u9EOfgHgokTWQI2z8anB7uH5vYnuveyed6tnUm9sBoKir2FeKYg6UxeEIUxiHOQPe6P/zzYG7t54N7fBktpLk6YvJkTplLe7UL04kGVNqEGud7q8BsKA9svMqj3SvPBEaYiz6dBf/gWj9e4lR9/HfI7ZGjE36RP7a7UpNVSbFhKmU2ZLJ3RcEx6mgMRV7xMxkFDXVpTyve0dyJn4MxF39727Nllr80BoAq/VNuUdeJdRS/qqyKdKlOQfUDDd9ubwz6LopBZJqVTWmtqacXPXNd2lyxuw9uhDjj7lvH2SnlKQVBP072Mg7WUcXJgKcO49J6F90BX686mdOXQqUg9VEY2rXK8sHCMbqFSJjTNvUUaidUCe8XlP1f/YFE9yvDCDzgBgOtcFHn4U2y9VfHKMV1t6+jzLg22fv3wtstvpTBBgEw7kla6ykeDrS+IAmDD0bvBUOM7bk8EE3u+Nb8J0wZxG+gHlJvH4ER1RYDQcic79Nv+9hZ9GGwPYYZc/EBD0WQSt4NQk/Kg2+1WJv0bTqyW3G5pEQZ/y4lWNm+eLnjvNE2QUbXCK+yCHHn87ejckp2PxGnIB/CY6gVyYqMNUoukUWsua3JOSSxzi2z82GEc+prIVCQW0vD+NXJ7Rm/CiqopD+BQYnHABR9OtOIOaVTOccfILfPMlUtuFF65aqfrR6Gtd1AFojdk18Atg/3jjm4XzsK7ny48htlSW/23H96936oub/YYIpbObSNF35G6Y0PDMvVUAXmk3BxFuAEVaiSoOdLAX3MF9zEk4PsF58K9468nx2fj6cHX3X8hFcmCpcyuN7JlKgI7Wmhbs2CtXqTPoAVrnLEUPkHyUWdUGyx3TgGOcvZ2w8Xvu1/GwFoRhFuT1Z41mP18cDg2SJztttK+aNM1bpAuBX+qdRzmtnqwNTyDcyFJMaWUwZp0NM2B7PlQRQfDvs4wDbOttH4mv6r0I+VMZS6umAvs/DpcSC9ulHQlBFqF1PNv0DMZEWDz4gHtsZcWnG9W+t2G0YP0Zg53wSWzcF7ybMFrcFiT0fKofwKao4FieOPcz3KSNW21n676pY6+wCsDHFHHnTDp1u2TivUK4hfhQiRlQe8WFev2jx9UpgF8Tu6olx9m1ejCL1FPmStmxkZYEThLs2SunKshQ7DKKoRtEKzoVZyuH/8PTjMbjDciGX+Shr9I/00dNmz0UC6mFeVwNiuLENlNs/N3MsuoaZyUHoVnyadt5wJOV4wetbqRVDa9hfcziYF0ynuHs/Q0nE3L2LtFyuSkMuovK/nq6IHj5QIJoVgtgoyldKsjU6XrNFphRm+j1mMzIH9xe0tXt5HlwkO17r9/v8FTiRKVt24EuDJJ2rI1He+djs/r5lQDa7K+t3jPyLGeNVSWeoM+RwIGmz6RC435LiLahTpjEbkZoEGycDm44Ka/NfsQ3SnyRKqxyka18+ouTl/pg7xTJsCV1Q2tNNX9ap2pEY/sVFSSyCuZOh1IeXy0fwZOt/vdbl3EGqiFoU2c8GxoDhoiQ68mB3wSKkclLzm0x+kFSx68LsnhNDBFTjxOLFNHtYRqpvWuUXcbLGle5ZClCtK+ntCoPbaXhrYuLCi/NmPzvMi81OaRHvhs/X58fH52frp7stZm6blfwK1ne/I0Pj09Pn16lbtOjzoh2rtJh7HoZW/SJafnTgZu2uamlBsynNDoXreplju5av1+eox2aXqwP7lyX/0YWLKEMH4o44Azu0ij0Pfqpsy7A2T93J4UwJCSGfcEBT3kPhWNLkIHbv/mzUeKvPmck/ybEb1yD4EBUddI8uayaXKQLTp5eQWxO62tTdrqbgLu55tkbQLofdIbWu+aq0t54fhon6cjM+roO7qUZsA61ZUWJahjJOOPUsOdNiFLZddSWbRsQ2TEeOirxvdlu6kN/4+pTLQziZUoh18tQvTxo3b7WdGEIBdc+Xj+rMoBqmCV9KuTdqEzv05ncoJmh9QyO4yLq8FuW75HnuA9J7vnfwBK8j8W/dfun7tTObq3WtVvVefbfJh/QCMNJqVa6rKOxIHKrif7mpsq2PbVs4kzVfedZg6UI2sTJKayq7Iq0616X7mqHrH0rWpvmcqMZKccEIswz9nmtv2jDEUhF03q4Cn2ihlK9vpMSMOZfKsfDXphxLCIOVgS2U03gfGIXm7vL2skTjwpRHGZzrPkbpbXAHi9GDa2M1eMGWcQAj6XosikvgAPNXpWbZtPCB89SOp0pDCf6MM77iKqEghYx7ICddoRdxvAY+gYAOx8+uWq98uZC3xVidTlIbRWgGUKsKb8G21/kD0VKnIzu/GKhJ7mXOPyKJnPYXy7+WGDrEBEApFG5sQO6bYCTjKDOhwaxxFsLTsI01VWeLYxiV/tHjU7ZTpiDIYUkKD2LnJEzH1B5mPJBbgHO2bWIivbf5cie2Cf+cJMOo5jhmGaJGzRFFhWEtwiATN2mYtGylmm1cU8Yuw2MCEzwnYVuZ+FV2IqtbG+SUa/bPtGpMb0JvQVnlI0imQqX7U50bvWa8tt06dPn3CQN1hd/e0CMhvm5QM7Tn2yc/F957LX3elcePZP/OjsUPcfHafXda3JwNqhR0sOFvHLmgwtpFw1KeTHt9ZSjTA1R9bjxCrTCd61ynSTJlYuRM6PF61HrTb+nLBJy0v5lpnh149yrJwveZEJqSP863JpVRNWhT+kZHWfatRsyVmdFktlJq6GY5bw4mLHj4ss2rm8dN35R8LKZGJdupPJa3fe1lUPW/UEJ/VyjpM8oE3OTyuGWvlIqTNrXSu5wLT2Dr+dnY9PiWU3vgOFGAXs6PRQS/RoZNixr4UXFdcPSz2nbnzwqbjwBQrXTFapXBeDv3mnygLSxzUKcKPDrx0BD51GQv9o0jZcxPaqJ4SvzLfb21ULZga/t9Rqf59wJmlXEzhsZJf4K0Ei8yJZGa7WYh97hn0zOTTSr4SxFwRIC7nEqissG2tJ1/0+Uc476e6oObb8ckMTM9YGynlWV83kzNwwRbL81EEDwqnVuwayy295rsSTN6sZkhecNFqP+tyOPeg7Sxr9D33vDPpPg/fDp8H2sHvhyIzS6oRyCKg3d/WXaf3oWs0hm/YCOenD2yS6hd8USfMq1MxrZCbEB1dPCVxlJxH7KiO+YjO7zcKgoTzcnzrbztOg3+/+wjYyyc7ludy/mW9rfTu9qpmW017+hJG2n80G1oeUvFV+81UdekVDdxNW9QkYWUN9kVJM/ocIXc72TTfMmJBBm4ZnJkT4++uLMLZWzTNkeBMnd7H65lXBbCij5Tq0n2iu1Hd76JQper4gr/r2pARw3HY1oqgU8OxbV8keqmd51bhIRqOcwcje63tr0LIgkvpYQu3HR+dMnlguZS6Wf2qgvgaVOVVU4DCp8LnkyyOniuU9VsZySVj5A66/J/GWeXmSQDkPzhFuBW3zwawGLMA++o8Zeiceo4Me1Pst7aGhTeKgh07gYsBNR9d8zsY77GiP70PWeKffbfeAp9ZWktjm6C0z0TVwqP5ka8Kl9qHWwPhGmXKaVXLv2BoBLhm0mq/yq/qWOD0fvYDdFewc8VhnsUA3q8c7xJ/o8tHgxb/nUOnN8yNOUStNXa9aUGTqDT0beLBMmwsZdIdLqpWZgDiZqBeQje0gzHhhoof05uyPMsnKRYNYw5WfVhqWyiKaLxVB3abgDYGHa7tBL4mE/Bc5Yu2YXHL0+RfPIeEHpb9yziyZc8Y2rceT0+P9b3uoruqzqN3Sr5artCPZSdqAlD7L2yDtBWiD1viBR5ob2u0V79K4S7+1dO8lM3+Pk71td2pvefqZwMAihShPlQQ929idi5b8O6QKtuU85rLVHyQMdqRy0SeY2+BPVc/orvue21L/LtVpeZbe0KDGR/rPTmSX9r8GPnVwiiUAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
