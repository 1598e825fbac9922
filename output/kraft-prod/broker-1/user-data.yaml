#cloud-config
# kafka-cloud-init: broker 1 of kraft-prod, kafka-1.example.internal, launch 7ce68a32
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
          KAFKA_NODE_ID: 10001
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
        - kafka-1.example.internal:host-gateway
        restart: unless-stopped
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker
          CLUSTER_ID: Y5tvm-ahy3_l0oJpq_4YNQ
          KAFKA_CONTROLLER_QUORUM_VOTERS: 10001@kafka-1.example.internal:9093,10002@kafka-2.example.internal:9093,10003@kafka-3.example.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.internal:29092,PLAINTEXT_HOST://kafka-1.example.internal:9092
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
        - kafka-1.example.internal:host-gateway
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
        depends_on: [controller]
      schema-registry:
        image: confluentinc/cp-schema-registry:8.3.0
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
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-1
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: kraft-prod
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
    CLUSTER='kraft-prod'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify schemas services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='541c4f2f-5914-6642-bdde-fd2ad88e13a9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='controller-data kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='controller broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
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
  content: H4sIAAAAAAACA5VaW1vbyLJ916/oaGsi20GW5cllMHFmGHBOcgKBD8i8YOJPWDJosCVFFy5jfH77WVXdLcmG2bP3S7Ck7urquqxaXZ288LNisriZ5a22WBq3ybxchJM8zCJ/LkzLM8UH/Dn88vF0crh78mV0YorHR1FkZWjkD/HUWBmNb0M3LKbujT+78Z04CUJ3lmQLvyii+Mq483NeZhLFRZhlZVqEAS95lYWpcH7k91in9cz6WC6cXiciTuKwbW4q8/KlOKeJSSCc3Vg4f3r9t8L56gmnuPdYAOYMhS16ni0uoO4sioPJ5cOkLCO5/jyZYqkgym9yg/8dWq3L+U0EgVPhBuGtG5fzOeSJb98+7w9Na/nH0cG3w9GEHh3SamUKJxEYGU3DNul7LqxfsWhfXLD291FhnOMdSxcvhqJj2ePY7ogL+m7M/AhbzcPbMNOKiGv/NhTFdZSLyyy5CTM759W7Yj8s/Ok1PoVimqQPwo8DkYWXSVIMhNWa59BcOEGciK+7h6Ot09HJ590DvfKjuPezq7xtGmxQU742G0aJ/UXIRslCP5hHMWSFGLfcH/3xeW/k5oF7fxus2CdwLesqolhZ6XYRdmJvRwQJ7ZbfWS1pFRasFjTbbALTkkJNaQXRUMk0AlgV6nJodKFfQwqpJ2gtEQXOtMjgmUsVKKIgS8JrXq//Go/X2AQ9/tynbxnsIuxxT9g7Yk2ijPx/tx/xzC52WGP6GofGPJdzYJ1fjZXof6gDZz2lWPuGl5SDlP4yFRJhY855z9n2ndlFh9WdXofTmwn7a0K+8S/n0lGVrFS6XDifRf/N9la/R5u+u47mocjYDnJ72j1rUey6jrsirzTyCEZDGr3VecR7rs0o7PZ6+FrSdrkoY60fx+bCfxCXm6EsTdIVJ2HqR5kgy8uwjoqudD58TmImub9I58pDl8hUlZ34AfsKx7kKi/wvmeYEBdUQOQZegfPb9MkIAhHNhmzoy3zovf2C/CnjYvjG64u88IsyH1Iuk5SnQ/ObKG1IdcTb15DanIYIzsKizGIOJB5HkfS6t/1W/OJt92HaPPwheqKpG9aGmKZcr91us4v+RgfT4qGmUt77Gx2UCWnoZEEjJ2kC3GUzLm4C2NxJCUmPvn09M41z4ZANgR7wffUauMmJqfzLL7FsjCSLczFDYOUiiRmJMsAPR1dXHCYMXOECjpxeA/sz8SqqZFa1Y2Wcnu2ejU6HblbGzYqRF2GaGxl0DoY9Ax8n/KaB1PSst92rd2NJgWx+HgLr493o+JTt2RWbtYn+6YbxrRHNxAsAbj65S7IAqvIkKjQkhlVeIrAnjEnA6Gj2QEGi36hhSNId2nfMJoriMtyBjUj2eSVpKDiNk7KAZRsiaqGt1qtXvHeB3/KHjgmWLd0rPC1b26fW4qkKylSe0dji8uj47PPR192DCW/WWa1t9xKpdyNjSC1oSSFwm9KZcayu3Da9s9l25AQXYUuopdVb855fhEOKqTAQ4AHwFoXSsJ5ZEQIxgED6WHMACIxBJpiT8Bcygmn1TImg/Q8vPcKoMFTfu/PkShlF1jylaD1fJ21ksDJIcllEYOSmDEjNobCdu9/rEBoI17XbpMI/mdbTnpHbT9IiSmJ/zv5RhY+/oIazGmZDQ/m9uSp73PKEtGJjzsu+dphH2R/lRZ09ojUNdJJQqEkrfxJdlSXttaqlE5W8GN6nSVaIT0eHI6Qrpfr+6PfPu18nH0+Ovp6Nvu4T+jCr86dFhPQ/2JvsHhwM97g0sO+f7sHqSH2JHLG22oSsKwqUSTuknMFAqy9MKjekDQVgCL4i2SMKx3TuZ6FwPmq2Wu2BRi8AVo3oI0DchBzAnzVCEcRSvSbiYZQsW3dRcS3yMkgAaYC+wic2GCzEux7QnCQaUz8PUVE9ZwXUMYiMtcGOYfrFtOCQh/kaC2YLVONZhVgVyBk7OwZoAtNIya6lkMAhXRwnB+PDTp0yjrQ8uGMhxsaln18T0zFlwc/nIZz7M1MXwsMJgeHS63a3V5LOYHGJ55pz/ABn6v1Em2/MjeF+q0fovpCPoNvNGHm5uZMi81NhS5fa4mx0cmig9sCY1RZ5ebVET5En2nWRpOsmS9KmxabJIk1gY3qvgukUP1OkpFyAqlAc3heKC3fFWSLtPmDPNWQJ+m7KRQnTUMavk7uJfKD87VPK4nORJPM2a06/6Mtvg778pNV5lIA+kXyGMAJKTVSNDDPINq3feEanLctMHb1g/DDIhKNmDaLMMvevkCEbKj+S7Eel5rnj/Jkn8cWj0uSRVWT+1+12H60lp7TrCvdx1cizt6+NuiZ56wVJAZTMEACULjHPFUZPnbuYNiwPjva+jPbJalqIfDN8AEMI78OpmDEd4lzRaP2b2QC/NWDwTEOZxjMrq5O/wtyfaliTVFLSAt57ES1C2sebnjKcHOH4aeSgvubAW7AbhyyZU5g6lGhhJqzfj47OTs9Odo838M8gvHdGsbBd54MYnZwcnbgvcrfbGbciYG6L+PlFpy26HXfsualN3ieYROVQ5yxVM0x3fGn9fnKE4+rk8/740n3xw6MzFzO4CUp8mIHSp/No6usjsX8HSv/RHhfg2YZ7jDCOqGCg3gDxAD+vXu2IuX91RaXw1VC8cA/AlcNsIFgpl9MYAotWXl5ity3r7ZZ4297CiSnfEuYWuPJ7NcB603y7MoDmxHZmoqXkt0WaAdur5UyRoOKSEvg31ZrlgjCY9+LUezHFysZGEbfRVNag510lB/yDd2TIrNjbDUQvioehbYOsTG/IjmWcy/jGcb0nWRb/9qrYpAmOjG45SYaoEwkLn9QZRUg4tfkTOCJ9Pt49+wT+TX9M8b+7f+xOuCKaVvVbxrVNk+kHnVtrtXj/NcIBcaPcUQVTKVKVnn35jNoTo9oq0tPl7TOoTeSEhhn4ZJrOS/goH7plnrn83p1Hl64c7E7nkaNGGC+oBNSk/EkRWOP8UGOGlOiKUYxSe8X0Xh/hTAJtuZ87cbvoLvz7ycInDOTjSe/1L2/evW10jPT2w5hPiA6S/k5tXwKkMoVGWJW6Ch9rsq83QvsmzqZDalEJAIctiAbuHR0eH52OJp8Pd/8HHuIukvb8lIgziRgoIzlqXbNeQQ1FpZNDTYLQlS4BkoPUXqaA0yv+vvtlBKY7z8PNXTmzhmIfPx+MzCq81ZBJmcqEURvz3iwkcmoRZUrncMdJCawWUZ5TcjrOjzIKC/lSS7zLoiKcRItFWVRdA3Uygx5OJGuUdhESl7mnt358+615dNuociyxmYDckKt9jTiXD46KZJwsXwy5VqakNXMuZSEu/JSv/Z5OxUqzJgfQHREZhmyqlIO4Uitw8utowcHc6PjJFEJxSf3pDcqsVB6RVzyAWvlpQR2FNZajQi9Ib8i+ED+LrkoinH6lmZ6u9iD/BOIKFZc6nt37WS47VuvsqaqgLSXcLwNMkdO7UdKuC6pk9QxajVDX6jo/fiAeAsS7Ub96mAlNVqdlNmdtSAkHOCCgUZolVKIepepPdDUaOwrWFcecxjLVKpXezan/xUxSzAjnjAIsYbpI/0NbKh89lItJJTOazUoww1wr8uz+ZS435nEk4Zn1A+MOEWzFcKmMDkDb8hf+X0k8x/H6vkstmUk0QxH3b4GYlF7D3qral85ADrg8BCQV+SZmy8MvA63bbVA+au4OrWUTJH5yOyuXOxblws9vRO/dO1TDcnpdHRWJ67NU7n2M9k5GZ7L7ofHd/M4YNuyaT47WEt0IS7nD54AiuLDR1EXuujBgHM7dzI+DZOFSIiE4P9RnVObxdGKp3pDznLxaxbRoQ7wag+7aW0OZSPZB2EKS1TepHu+j1cKujr7un0K77V67XdeqRoOxqpvhFeaHGTgYH+G4Zz4v6RX2PzaQeBJEKsyoIEcWxEW4SLKHykJ7NBhSgJC+WPh/JgDWB6JDJPhHmWQIG2qApt02yiKfcd7oTpwsRxNmOo3eycd7yabfv39PVPcG1TAmF2hCRAZoy3579U5VNkfSpo0gw4YQG7xCc0lEw96n0eHuKVWMmrR5FaLBMKEfQ/U0AXl7GBLYgpw0opePpU/Ct6AzF8IEkb/IiYjRC+xAg7WS7jhaQHs9SGk4e3atA6fY8unohG4I+MjBpZfDR/W29EpLUZdM5hOOPG/zzyyseIAUANCV3JwbPAoaqOaQBzbXFetw3ajNWh7sw00nDkRthldD0AfeYctakpb/+pe88FnVNy/0WqWNKgJ69lrXFTRqHnAw86bqQTpl6GzOPuGaS5VuEdMZJOHromYvdyiev7m6qNvGomcAGCdXWXI3y2t6+Exb6B8JJMnJEUGIxpiZdAo/zBE4AAX7aTsYoP/38nQFls66iaDGpqcazDILN/stfKzQleXZZUbCbm13H385f4PjU/snW604Y4052ebUpQepwfEbrGkqfrrs/HTqgqRUFm639W8XKtDxRTHFRnuhkT0K1YAWQ7JAFTwyo2Q7SI1BkDeBkGMN05hZGlXuSe9PKjlVWLKBVbIEYT7NostwwjVmfUizLSDbC5p+6NlFMuHXNh2DXfOl6doKuTic2xySlbr8QN3Yelbr/PsAZ+ZB69x3/sKP1kC0f211O23XHHvmQCxN7oLilznumziUysYmPb42V9RrZU3M5dgs0zHeW2W6JcZmHoY5PZ5bS2Ukan1sidUFfyVF6POSW9z5il6SIDmFfl2s2Flryfk0L/ksy5uRhzluENC+zs8H07jI5oOLC9e92hF4Mx6bF+54/NK9slUfAEPVNV/q5xRTeSC25FVkwymNdqkqRtayah4MZNJSzbH2Dr6dno1OBO1dRxMMog2ghlaAs9T7GDjXyMTi+mHFzfNGQ6rSYxqiQsz4DJ8rAvo33+gQjTPEtXDr26Ta+UareTLqrxE2lc2IEMevnuaJRObt7aoS60b1rbDs72NKP7u66MXAtvFnAuTy53wGvaSjQ4NEYUS/p6+3tQFkEjYjtOr05O53HaKyt87XUWKsW+1uaq+Vr3rXXMP4po0v2phr1TVr2aRYmp7waKz8EBZdLkya5K80uqr5GygFSAREbfC2fzikc6HZ6JE0PK9o0FO3P/cBPtcXyn4QAOtyMQEde98CrQ+xdf86yYv89jUFHXUkHQY8erkya7Q5PwcYW0slYeB4ve5KDP9PfG95vUfvXf/R2+63z7tcnaxWxNfianBbXQqoR9fUN9HKHtwGxZdkfovUKJLmMjD8Nc6cgAByAZNGZuvxlHsZFAgK3ypSyLf+dNWT2k9O7Zs37DSUW9ybxLLiC+wJwFYzLP5r7roWLMuaGuospcb0s93FOmqetO6YezKhka1PGMFyu2I/UfrIqorgJ2ko7ODA+jZOqt517epYXm184+avzPV1pNVqIgB3RPj88d3yLBNbkf9zSNjLZfeUZ6xWgH++aDHVbaSoZMCFaTilyswTTqSye2SC1UrgzSdE3x5TUf3xmHlu9yvWhGR9fVgjFBhTFBudY7+EMTow6Le0gyNcEgcdW9jnnmz+7uwYthJIhmh5P79r2x39PwNeDe2uOAbs4GCIgwIO7QBueagYCMiFCfMFOAZ2AExOybi+4OzN6qiko3DXppWgAfSwR/cRebLVw0rgeRtvktghrCqzsK1ZnW6dS8fXMWl5OtrKlCqHVHrgqG7Sikimvv5o+pFbs/nwmXYt0Xe6aV6/D5OA7E/nhLVrzflO9UKeE+oBHQcstEybL8DlSXz1ZgZij23WL1A9nCAigoQd61nqXFaLaQT+43r/uaELsCPkv4DPrF6Au+xOOEesQUBjHT0FNSYoAZftykrW8vjkaP/bHuq3vBh2LPVp1ZguM7utDNiXN0aVDNuufKj/P4H8YqoON2Nph+DTcVq1Vx7/SmDmMIXkR61Zt+No61MN5EtV5ng5NWUceeHiDVgRnA70SuudeAzhAeKV8CRzUldk3PT+fzypevVTKAAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
