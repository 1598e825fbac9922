#cloud-config
# kafka-cloud-init: broker 2 of kraft-prod, kafka-2.example.internal, launch 067e9f0b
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
          KAFKA_NODE_ID: 10002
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
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-2.example.internal]}}
        environment:
          KAFKA_NODE_ID: 2
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2b
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2.example.internal:29092,PLAINTEXT_HOST://kafka-2.example.internal:9092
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
        - kafka-2.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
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
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-2.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-2
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-prod'
    BROKER_ID='2'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='a4bb5c43-2665-f66e-380d-6c8194d185db'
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
    NAME='kafka-2.example.internal'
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
  content: H4sIAAAAAAACA5VaW1vbyLJ951d09HniS5BleRISSDyzGXB2ckIgB8i8YOJPSG2jQZYUXQjE+Pz2s6q6W5INsy95CFKru7qqui6rqi3v0iQrxIeTz+ORkyVJIQ7Hf3zcP56+Pz05Ph8fH47iJA7jQmaeX4S3UhwdTPePjkYHWzMvjDpdsdwSQvrXibBuvNmNZ8dJIPdEq2eJ354P6dtdWAh3a7V17eXTH0kW0BpxcSEs0XLx30hgamsorJ64vHwrVlthPg3kLIylmhlIP/IyKez3wmq5oCqcQN46cRlFNHvhhbHm4kK0xl8/HoLiQFyKhwdBHAorK2NRXIe5+BEW1yIvg6RvYXYY54UXRcIOFuL1YCAczHNqETDD93IpWkvXXmEy3oW4gn66/CREfp8XcuEXkQAdaHBtKf3LFsLOZmD67Hz/fHxmmeEynmJlmuv3t2/5IZfZbejLmnrsr20U2CSHbed+kkIZpd4PJ7YQ+bWwfWH9uA4jKfJIylTsDN6KIBGtgaAZ9BxLSzxvKE88/9d8lnEB7VXcMjlF+9eBorchQJGkT+kmSR+rxk8WaQLl0lc9pEzoDAOpDPTmxbUUsbwrRCZJ831xnihl7/ExNujyyVibDHlFmXehneTHVL1AyOXQXllmSpEkUZdlpCf6+o+9Yf3ZsPkg/Gvp30xvk6hc0CvxPfWTuIDxyQx7WK1/VKt6RgvhTDwTtTULixQ5ZYOy3pJwsZ5opC9zbw7f2RDrgXZ70AJc2PZfeRJfPmjeHpjx4/3PY9Hv9x9ay7Pz8ZczxxHOw8p4oN6C/HDnpX6fhTWTxjHZBLDaUo72/Dk8yv5JWjk6Ofg0PiTFXSrGhRoZ3cschKUvZlHi32z6EJYOLNbN23rDJ2KFa05Oa8i1qqNoHqnMPR9xRJnpaGMvR/lUZa86JoAtj6wQZpvJvIyK0QCji5sgzISdCm3zGJolmZoWxkKpgYyct+8LRxZ+cy/6ry/j263qmJ/SIZGzKA4t2QrgMeJWZuHsnlRrRvQ0hDKtWTKrMC5lpTIj0jpFLY1LtBqbL0++nH88Od4/mjIbdGT1DrTyKpPeDehqB85kUWaQWJHbUtEXnzj0zjPsan/P70SbxtpVjHBwRBR8DWsbyvYKOaLYC5uXWQbFzvA8qtdiqiEt9kCUPrNYbBsgioQzR6DXX7ZYx9qWYBvD3567cMJCSj2jHyXzpkcxGc1yk4oRd0vbPzM3anUKyhN2LNwmPXJzCNDOnW9NY3Wcdndr022e1LqrWdIKSdIiTGIv0ueq3KDF3+ACzIq1xu1jR2ErQNJUum2sYjfXR0mpNgrzonYD0fEDY+lkLkr3+QcYtjLWLlTaSAw4iCIjA1xtSYUOPn96fzb9vH/6aXw62vQFOM7CK2Cy860f0MjiZpZPGS9kZVqoHN447zsI2FFxdIqUF3qROlNz+AAbskvaa2ypQxEWJoGw95EF/3KHO8I+doVd3LlMoEtAoi0GbltcQgEIuMH06n5almGwZpxBmN9Q5uW/OPqr6CYMKHvW4tuF+AoYMcKx/nly9PXzeEqvNnGGc7UTIBLO1MQzIMfv2Hio8AaFWMIhGGX64hnATas9iduEbTCDbVChklwiFhiGYEtAVgxSrrLkRmbtnHnoi0NZeP41Z0Ik/nvhxYHOhjj+TpSDfyCYOOEUsH02Pv24f2R2fxB3XjbPu7UxqQ9WQ0Gxt5CPFMTG5AVRGIM4OdnycPznx4OxkwfO3W2w4uOigEmTKWAq5d0uZC92q7AJNfB4q0NfRBjYfpFBvVeaD/Iw5Xm+cAfDl3i9xq70+uuQviFCw/8mA9HusiatlmLDUspsymTpiIZlbGl9iLhmZewHDXVpTSnb09aJmIE1FwN717Nnl702OYBK/Ky2KenEu4qe1FdFOlVHIeyPYvhqd3s4IFEUMstYOqW1ppbW7MxxbGdF4jasHeqAse8Ya6+UpxQE9TTNyxhYSx1ODixlGGfrWXj34mrT2JSu+uJUph4yIx2tMryw6BvdQqVEaJp7izSS6wn2itJ/rv5gUL2ye+EBRgDgOpdFHv6UOy+Vv5JPV9M6er0j3J1f37zs0lcWJggQaUd8Slf5yN35BC8ANhy9coca31F5IonY46n5TZg2iNtAP6DcXAYjqjMChOaZZNAvB7s74o27O8Qx5PI7Coomk9gdhJqU3W63Wx3p33BitXi6pUVw/5YTrWyaPF3Q3GmaIKJqhVfYBTHy5OvxucWVD+M0xANYTPUBMbFRBqlBoVFrzjk5F0nMsYULPzKYvviccCiSCz54/xqxPRMvwoqqSQ/gkLE44IIPI1ozhzQq59hj5JR55vCQE4VXjprp+FFo6xmiAtFbXDVQyWB//yFuF/2FdzddeASzWVuDl29evd6pNm/WGDJm47YRon8ItceWhmXqrQLyCLk5knADKtRIUHOkgb/mCuZjSMD2C4qFByefv5ycjacfP+//E6GIE5Y6dj2RTqYisKeFtjUL1vpGeg1KsMYaS+ETBB+1RpXBPHMKcJSTtRsu/tj/NAbWiiDchqz2rMHs+49HY4PE6dzWyhd9dI0d2KRgT7WOw9xWL7aGZzAuBCmilBJYY0PTHHDNhyzqDgc6wjSOba30M/FVhR+WM+VYXDEX2Pl1uGArbqR0JQRKhdTzb1AzGRFw5sU9ymMvLSjerNW7jUMP0ps5zAWbzMJ5Sb0Fr8FhTUbLo/4EYo4CiuBN/26WC85p6/V0VS919AZeGWCJWt4Pk25dPilfryB+ES5kUhbi1aJi3f7+XZRpAJvjGfXw/axqXfgl8ilxRczYcCsBztIsmSvjasgQrLMKYRsEK3oVp5vL/4vVxAbhjYj9j2n4i/Q/1GHjjO7LxbSiHM5mZREiuml2/k5m9prGSrYovDOftp1LGF0xWmp1I6hsewvvZxID6ZR3fYrS03A2LWPvFiGTgsposKrkq70HhpdLBIRiPQkSltKlDodKp98ohQm9jVrLpkP+4vRWji4jy4WHbD14/XqLuhIlMm9dCFBmYtpcmo4PTsfndXGqgbWwvrVozqhvPSqoLPUFdQ4DBlu8Ew405jvwaAfqjGXkZIAGycIh54KZ/tasQ3SlSB2pxigdqp1Xe1H4Su95Tw6Aa6NbWmmq+tU6Uy0erlRUkMgrmTodSHlyfHgGTncH3W6dxBqohaBNnFBvaA4aMkOtxg0+hspRSUN9cUDhBUMerC7JYTQ4ilxQO7FM+6okVD2tV42822BJ88pNlspJB7pDo+bYXhraOrEg/dqEzfMi81KbWnrgs/XHycn52fnp/peNMkv3/QIqPduTh/Hp6cnpw7Pc6fdEJ0R5N+kQFr3sTbqi33MmrpO2qSilggwrNLrXZarlTK5af5yeoFyafjycXDnPvrsWpxDCD2UcUGSXaRT6Xl2UeT8AWd+3JwUwJDPjfEFCD6lORaEL14HZv3jxVkTefE5B/sVIPHOOgAGR1wTz5tDR5CBbdPLyCmJ3WjvbYqe7DbifbwtrG0DvnZ7QetUcXfGG4+ND6o7MREfv0RVpBqxTbWmJBHlMsP+J1HCnj5CksmupLLFqQ2T4eOirwvfpc1MT/s1RGW8nEmteDrtahKjjR+32o6QJQS4o81H/WaUDZMEq6Fcr7UJHfh3OuINmh6JlZhgTV43dNn9HnKA5X/bPPwBK0h9L/M/+n/tTbt1brepZ5fk2LaYHaKTBJKulTusIHMjsurOvuamc7VC9Gz9Teb/PWlFoaMqabLSK3t+piurdu3dUNd4AkMUUd4zCybW6qnysxjSwstWxbERZwAMERt6huSXC4MGH8ef9MyxrGIVbJXVEAOnF8PE0gXHcjwh1QMpG+OZuu/FvA0r0Yts23ysv092hgVXNLVMOpnZKvrwI85zM1ba/l6EseNBEPWrAr1lQSQ6bSbY5kyr0qwFeBHYWMfl5wo2AJqYfiac7E5d1ESGoyYm8OJ1nyY9ZXmP3zTzemE5cEdydQQi4S4r8mPoSPNTAX1WcvoDn6x5Yp8PCvBNvXlEBVGVvIFKSlc41okIJUBLFDjCpL3656v1y5gAaViJ1qX+uFWAZ7KAp/yZ233A5CDDRDMw0wqjZrGtsHiXzOezWbt7JCCuQkUSQEGbFntAVEex7BnX0xTiOcNZc/JiCuILijUuE9cJXs1OmI4KPiF4JYMMih7PfFcLc81yAe7Bj2kSclP+3lNk92cwnYrLf75s+niaJs2gKzEkQuzDWxyyz0UgZy7TamLqj3QacJUboXGXuZ+GVnLI2Nidx4GLXHQl1w2CiloKCikaRTPlTm3KUYz23nLZ2dZpgdfW1C2Q2zPMLGU69snPxbe+y193rXHj2Tzx09kT3906/13WsiWvtiaXFPVE8WZOhhWyhmpz0+tJaqe6r5shaTqwyneBbq0y3xcTKpczp9aK11Gqjm5Btsbrkr8QMfV5yRzxf0SARUkvo6XJlVc1hBZ1YsrrENmq2uM2oxVJBlRL5mCS8uNjz4yKL9i4vHWf+VmBkMrEuncnkuTNv64SNqbr5lHo5+UkeiG2KT2sHtXa/qpNCneYpN7YOjr6enY9PBclubAcKMQrY0+GhlmhpZNizr6UXFdf3K91ib9xVVVz4EuF1xgk213nsb76pjIbwcQ3s0GhO1IaAl04jF701GQcmYnvVG9yX4+3ublU9mp71rWi1v00okrSr5iEmkkn8lSCQeREntasN38ec4cA0PY30a27sBQHCQs4we41lc1psut8myngn3T3VgudLJzExHXkAtEeQwDT9zA5TBMt3HdROFFq9a4DS/JZaYtQ0tJoueUFBo7XU6/Zsd9BfidH/iW8dd/Dgvh4+uLvD7kWfI0qrE3L/Uk/u6kt1/epYzf6gtgJuUuJrEt3CboqkuRXS/TUiE/yDEj9jbi6CYl9FxGd0zE4zMegqBOYvOrv9B3cw6P5CZ2SCnUMtxf8w3tb67veqPgA3qun2JW0/amts9ldpKl9Xq+ZCRUMXQlZ1e42ooS7TFJP/ZXHB1xKmkCc4u6xBjXERujp+EoHXqnkEahk1qeu6qkKAMlpOXxwmmiv1kwPolCh6vhRedW2mBOg77aq7Uing0TVdSRaq25BVp4u9kdtHXDZ+a7ktCyKpex7RXi77Z7xiteJYzL+SUBdZZS4qKjCYVPqU8nnJqWL5gJSxWgmMfIDpHzDeMh+/MFbrH2NX0DZ3fTVgAfbRv8PoffEIHfSg3q9pD7V4Egc9FDEXLtVLXXMTj2+Y0R7fhaTxzqDb7gFPbYwksU3eW2aya+BQfdts3KW2oZZrbKNMKcwqufdsjQBXhLfNDwrW9c0lRj56ouxQsHNE4HWxQCFuQCzdLuYj98mfoqjw5vkRhai1erRXDSgy9YSeDTxYps2BDLrDJtXIDCAbqqgHEI3tIMxoYKLvF8za72WSlYsGsYYpP6zVWtWJaL6UB3WbgjcEHm7MBr0kkvwXMWJjGQ/19fon1yHgB6W/ts4MmXXmbFrLL6cnh18PkF3Vja7d0p9W67QjLoJtQEqf5G2Q9gJUcBv8wCLNDu32mnVp3KW/Wrps5Mjfo2Bv253aWh5+JjhgmUKUh0qCnm3OnZIW/4Sqgm05dehs9VsKd4+VizrB7AZ7qspdZ9P2nJb6u1Krea14IdwaH+lfzHCB+f/6reUVRSYAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
