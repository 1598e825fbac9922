#cloud-config
# kafka-cloud-init: broker 1 of quickstart, kafka-1, launch d3809f2a
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: Tad-gRNH20Lf-F5SUCXlDA
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:29092,PLAINTEXT_HOST://${LOCAL_IPV4}:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'true'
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
          KAFKA_HEAP_OPTS: -Xms512m -Xmx512m -XX:+ExitOnOutOfMemoryError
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='quickstart'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets metadata start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='31f410ba-9839-c5ee-7ecb-081d84574ee9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS=''
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    INSTANCE_METADATA='LOCAL_IPV4=local-ipv4'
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
  content: H4sIAAAAAAACA5VaW1fbyLJ+16/oaJTIdiLJ8gQymHFmGHB2OOG2gMzaa2HiJaw2aNAtaonLGJ/ffqqquyXZkD1nv4Ddl+q619fVFmVQlNPkdi46XbYw7rK4SvhU8CIKYmZavsk+wr/DL5/Opoc7p1/GpyZ7emJlUXFDPKYzY2m05kYeL2febTC/DZw0C7k3z4okKMsovTbuA0HHTKO05EVR5SUP6cjrgufM+S4e4JzOC+fDcXx2k7E0S3nXXGfmzRt2gRuzkDk7KXP+8gebzDnymVM++EQA9oyYzfq+zS6B3XmUhtOrx2lVRfL8OJvBUWEkboVBf0dW5yq+jYDgjHkhv/PSKo6BHvv6dX9vZFqLP48Pvh6Op/jVQa6WJnMyBiujGe8ivxfM+g0OHbBL4v4hKo0LGCPq7NWI9Sx7kto9donzxjyIQFTB73ihGWE3wR1n5U0k2FWR3fLCFnS6y/Z4GcxuYIqzWZY/siANWcGvsqwcMqsTC+CcOWGasaOdw/G7s/Hp/s6BPvmJPQTFteiaBinUlMNmSylpkHBSSsGDMI5SoMVh3WJv/Of+7tgTofdwFy7JJmBa4pVFqdLSXcJ7qb/NwgylpTGrI7VChNWBZpdUYFqSqCm1wFosmUYIWgV2yTVc4K9FBdljeBaLQmdWFmCZK+UorERNgtX8/uA9fL0BIfDrzwOcK0AvzJ70mb3NVihKz/9P8rAXpNgmjnE25UYs5B7Qzm/Gkg0+No6zGlLEfctKykCKfxkKGbNhz0Xf2Qqc+WWP2J3d8NntlOw1RdsEV7E0VE0rlyZnzj4bbGy9G/RR6PubKOasID1I8bR5VrzY8xxviVZpxREoDcJoU8cRydyokdndVfe1pO4Eq1LNH/lmEjyyq3VXlipx2SnPg6hgqHnp1lHpSuODzZHMVARJHisLXUGkquiED6Bf5jjXvBR/yzDHVFAvkWvAKmD8Lk4ZYcii+YgUfSVG/uYXiJ8qLUcb/oCJMigrMcJYRirPl4rbKG9Rddjme6Da3gYeXPCyKlJyJFqHnvS+v7XJfvG3BqBawb+zPmvzBmcDmTZdv9vtkol+wINp0VJTMe//gAelQlw6TXDlNM8g75Iak9sQdO7kmEmPvx6dm8YFc1CHkD3A9vUw5E0KTGVfGoRjUwiyVLA5OJZgWUqZqID0Q97lssOMEhdPwJCzG8j9BXsb1TTr2rE0zs53zsdnI6+o0nbFECXPhVEAz+Gob8DklEZamRq/a7H7jTSWJEjqpyWgfRgbn5yRPl22Xpvwj8vTOyOas1eQcMX0PitCYJU2YaFBMsTyAhx7SjkJcnQ0f0Qn0SNqGQTpNsqdkoqitOLboCOkfVFTGjEK46wqQbMtEg3RTuftW5KdwWf5QfsE0ZbmZb6mrfXTcPGcBaUq32iJuDg+Od8/Pto5mJKwznJF3CsIvVvpQ+pASxIBsymeKY81ldvGMZt0h0bwwG0xa2n2VqwXlHyEPsVDBjgArIWuNGp21oCADYEgTjYYAAimACYIk9AMKsG0+qbMoIOPb3zMUZyreTfOrpVSZM1TjDb7ddBGBjEDQS6LCCi5TQOoCmDYFt63xoWGzPPsLrLwT6r1tWWk+FleRlkaxGQfVfhoBmo4sWG2OJTz7VPJ4pbPpBZbe94MtMF8jP5IlE30sM4s1EGCria1/Jm5Kkq6K1VLBypakT/kWVGyz8eHYwhXDPW98R/7O0fTT6fHR+fjoz3MPoTqglkZQfgf7E53Dg5Gu1QayPbPZbB6kl8ER8StViHxCgXKRAkxZmChNWAmlhvkBh2QA16R6BEKxywOCs6cTxqt1jLg6gSSVcv7MCGupxxIf9YYiiAc1W9nPFgly9Z9VN4wUYUZpDRIfWWAaDBM2Ic+ZHOkaMwCwaGi+s4Sso6BYKwL6BhUn8xKcnlQX+vAIoFqPK8zVp3kjO1tA2ACwUiJriWR0EFeHEcA4gNJnSqNND0wR8ImxlUgbhDpmLLgi5iDcX8m6IL5cIrJcOG77tZSwhk4XOZzjTm+A2bqv0bhW3tTML/Vx+yeyK8At9s+8mZdkrIIcmZLk9rsfHx6aEDtAWXWItLx6oi+Ak8odZnlqyrL8rbGZlmSZ6BjHFfOdAYfcwhJeQBWoZQ/lAoLu+w8k3ofkuVatBjOm/JQzGlQxm+y+6n8gvE7wJCF6TLL4i5xjp9w5vfhQE5pdp5kQp9KPIM5ApiaqhrJC6BtWr/Tjl5XlpnGewHxg0Km5DUrKcqsRHANEbLG8hPSflJsXjjOXyJLL58UJ0/EIuE/13WfrAWFtOcx72nZirPN90ZTk/zVgqQSlIwQSFC6xLxUGH117yLYsDg43v0y3kOtaSJyZPQICIE/8BmbExyiWNHZ+nezlfxWEoNvGko1vllrHe3FRTDTaU1CSQkLSPYySjjKsdFXipMrnCCPHKivAvItoBsHNSnQTR0MNF4w64/j4/Oz89Odk7X8Z2C+d8Ypsz3nIxufnh6feq+E5/YmnQhybgfx+WWvy9yeN/G93EbrY5qEyqHuWapmmN7kyvrj9Biuq9P9vcmV9+q7j3cuQnBTKPG8AEifx9Es0Ffi4B4g/Sd7UgLONrwTcOMICwbUG8h4kH7evt1mcXB9jaXw7Yi98g4AK/NiyIgpj8IYCJYdUV2BtB1r8x3b7L6DG5N4x8x3gJV/VQusjfbo0oBsjmhnzjqKfpflBeT2+jiTZVBxkQn4m2vOBMMcTLI4jSwmW9ogKPhtNJM16GVTyQX/YB3pMkuydiujl+XjyLYBrMxuUY9VKqR/w3W9L1EWffZr38QNjvRuuUm6qBMxC6bUHYXJdGrTFGBEnD7ZOf8M+Bv/mex/dv7cmVJFNK36s/RrGzfjB7y3NmyR/E2Gg4wbCUcVTMVIXXr25HeoPSlUWwV6XBKfktpUbmipgW6meVyBjcTIq0Th0bgXR1eeXOzN4shRK4xXWAIaUP6sCKxgfmBjDiHhsnEKpfaa4L2+wpmYtKU89+wucZPgYZoEmAPpetJ//8vGh81Wx0iLz1O6IToQ9PdKfJkglSp0hlWhq/JjA/a1ICg3YjbtUklNADBsiTBw9/jw5PhsPN0/3PkXWIi6SNryMwTOSGKolOSoc83mBLUUKp1camIKXeoSIDFIY2V0OH3iHztfxoB0Y8HXpXLmLcY+7R+Mzdq91ZJplcuAUYL5G4nMnJpEleM93HFyTFZJJAQGp+N8ryJeykFN8b6ISj6NkqQq666BupkBH04ka5Q2EQQuYU9/9fr2e/vqtlbliGI7AKkh19ga/Fx+cZQnw83y1YhqZY5cE+ZSGqLCj/E66OtQrDlrYwDdEZFuSKrKyYlrtkJH3EQJOXOr40cIEjFcOuPThJdBGJRBK46qIh7dlGU+9Dx/c8sdbLx31X8vBn8SJaSwW/BE+guON6uwASXmCdsgZ86L7OGR2T2bOf9mJ1/PEWHb/3aCe+Hw2cDRJzq03ynLGDIdsByKIdvs28wCch6ULI/mu8Z/IP+ZmT+iC0WU/qNXIUGcdXDak/1U1bLBMNa6YJoCUwAUrvOhzD7qBui7JpkeCnMezG4BokjDQ9SWjwBLg7zEbswKQlRhG+a36Jsg5zy6rhCsB7VV9XZlf/kvZNeAVrBb7D7Mhez2rSLPGn10FPGgCmGL3O5GWbcBI1IASvitNKHZdb5/h1gCybnRDD3OmQb6ZAHkBplwIIcy4AjMgOX9SbL+jFejJVG4yjjsaR1Tn1Lz3d76X+xExgweUwYlCrMk/3/qUtnosUqmNc1oPq8AVQvNyIvyyzzY2kdRCN+JP7itcAjUcrRQSodi8C5Igr+zNI7S6sHFdtY0mgMACu7AHTE1jfrLWi6dvcjhIEbAimK93snGARUpz23BZWyMj6xFO8G+9npLj7o9VRKIW9b/8AFiuJrd1NdsvCcRVeobjXdPx+eyc6Rro/mN8v/INZ+1JWRlwDpE3VEH4JUHOpp5kPc8UGDKY68I0jBLPExC4Jwfm/s93YHwtlePoPEcUZ9iWigQnUYFa2VUx+QLuYx6q3dBDFGGwtFXFG7/CK5rR7vj6eH4fGdv53yHxKSFIMKz7IgYHPf+1Bstza5uV9DQ69ej3nJk0VYl08tar5u6xGsUcri0lY8SErW5ry0uW2IkjLzgtVE/8dvpgJGOj/bOQNlb/W63gS2tXnMNofg17OcFwHG6zdPzSVzhEJhzYkAekfWkLh919ZHYKOFJVjzWBt/FxUAFimXAkuCvDGrsIyJjJPy9ygqIAuyF524XEBJddzdWVKCy7DOXLvEOC64D0ZAIBLY4gHVGFT+ZQym6JIHuquPiclLPSkdT3T7Oxqf44kJXOIIy5FKqV6hPWrAGglDNcWT/gj4WvMZVkgAkYnnXoYaZShdYw3/99Ve2fi5bTeEtrKPpgf2piUfW1Gp4OwI4RhJ2rAVy+dNP8gFt2bxk4bByMlUY9O6VLjbA0liWNRKqWaTtgr0OsglhGEQOSYp3uoye39q98RF7+SXwsmnDs74ByXJ6XWT3c9HA7RfabP8IyJGOgLrLkyClm0kOdojBcSBR2M/b61AIfkxPV2VprNsI2Fi3VAupF3y9f0XXNF1tXjxmzOzOlvv0y8UGXEe7r2114pw4RvdxYnz1AJBYQgQ58xl7fdV7feYB6Ks13O3qzx6wgNdBhbxb7ZpW9KjUACE3Qg3UziMjSrbX1Bpw8nY2IV+DbYTUjTr2pPWnNZ3aLUnBKlhCLmZFdMWnVHdWl7TbLLJdoyGJ3l1mUxq2sa3gmW9Mz6a4Ue7cJZes2aUv2N1udnUuvg0ve91h5yJw/oYPnSHr/tZxe13PnPjmkC1M6irDJ3MyMOGSLxvF+PW9ucTeNXFiLiZmlU9g3Kryd2xiCs4Ffr2wFkpJ2Ep6x5aXNIuM4PSCngzEEgeRkNyCny6XZKyV4Hwel9QbIGFkJaCGC8p1cTGcpWURDy8vPe96m8HIZGJeepPJG+/aVn0VWKqeTfNAoE+JkL2TT7sto7TazyqjW4u6GTOUQYuJ29o9+Hp2Pj5lKLv2JlCIVoBaajb1T8kxdG4gEsubxyU9RrQafDUfM16U0Zx6IkKB0h/MYVMC7mQ3zGte5xrjG532TXOwAuJUNIOHOEH9Lc5kZt7aqsuZbvzfMcv+NsHws+uHc1jYNf7KIHMFMd3pr/Aq1gJWsGLQ1z8X0AqQQdj20LpzJrxv2kXlWwU977GJfrrwcnulfDVSUw2jl0t6uCT81dSsRRt26RpPq+HkR166VJg08F/q7Kr2r2UpSImQotaw3D80PajQrPWcWpZXWOK52V+aAJvrB/ogDCHXCTYFTPNrB6A+4CQW3GSiFHfv0emww+tQwsNBgGN1trm4gGRsLRSFoeP33SUb/S/71vH7T/6HwZO/NeheuFSdAOTRzwzU4q56ZFFfPVO/7Ct9UFsZZrL4DkKjzNrHgOJv4A4PKQBNQMhLA0jsDaEjqPxWIyv6FQU+neX2sy7I+i8WcCk9GayjsxovkCUgbbXd4r8GgCvOgl1K1Y/UUYqN/he7tY3XPGuF3qbZfUqARraSQQmW57K9TPEjqyo4P1KDwg5AUr9uStZdz67bHLXgay+pldDPu1annQGow0R3km+Wb5kgivwlFrMXC/eMdiyXkP7p4cpUr7uspgEmzPkMKzNtOJXM7qIKlksGI5/B+3YJiurJkwxU8ugewZlAWT/HNhkKEFOUGr2ToAJl9EChX/OebH30bGZf+LKZvr1t2IogKqLj//yha/f0Ly3ejmyXnUDagcsioG24yEPilsh8yIAuqFAkgDFAAsjJOSo3YBS9ReOVeD12bTwJOAA+7PFDhJbs9OEkwHlrI1nqYK6qCt7VqE4/RUjDNz5p+drbqhwrh2R66Kju3BJBpn5OatuRWt1i9EL7G+E7vtyvvi/KhBzMYsy1K48dvXpA3hOaBT0HUGiVtwcAyyP5emQOwB7EbAagejhhhAAJJNa71OWmIdNy/KfVfn6LF8gdnP5D+iyaA+jVwuEx+BoQaJ2jt0CNCStIl91aS9bi5PR47+su1G/50O5YamrZ2i4ju6sUOJAvcDUN265tqH+fIWdM9WJAubSH6dNxOo1Vnv7OQM08B8pPmjO352jtYw2kR2rCeAIbNY58wPKHxAjcDvRJqy8bsIQWsLfMl8hJPTnSI8L/ASHc1Z2jKQAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
