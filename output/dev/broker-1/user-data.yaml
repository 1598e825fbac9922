#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka-1.example.com, launch c28c5222
# Troubleshooting: sudo kafka-node status
# In an Auto Scaling group, a replacement starts empty. Set data.claim to prevent that.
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
  content: H4sIAAAAAAACA5VaaVvbyJb+zq+o6HHjpZFkuxMSnLjvdYNzm4EAA6RnwcSPkMpGjSwpKokl2PPb5z21SLKhZ+7NhyCVajn7ec8p88c0yXL2++mX8dDNkiRnB+PfDkcn08/npyeX45ODYZzEYZzzzPPz8J6z4/3p6Ph4uL8188Ko1WbPW4xx/zZh1p03u/PsOAn4gDU6Fvt1u0/fHsOc9bZWW7eemD4kWUBr2NUVs1ijh/+GDFMbfWZ12PX1R7baCsU04LMw5mpmwP3IyzizPzOr0cOuzA34vRsXUUSzF14YayquWGP89fAAO3bZNVsuGVHIrKyIWX4bCvYQ5rdMFEHiWJgdxiL3oojZwYK973aZi3luxQJm+J7grPHcs1eYjHfGbiCftnxiTDyJnC/8PGLYBxJcW0r/sgWzsxmIvrgcXY4vLDNcxFOsTIV+//hRPgie3Yc+r3aP/bWDApv4sG3hJymEUejzoLEFE7fM9pn1cBtGnImI85Ttdj+yIGGNLqMZ9Bxzi23XhMe2/286iziH9Epq5XZq71+6ar8NBvIkfU02SfpSNH6ySBMIl77qIWVCFxhIeaAPz285i/ljzjJOknfYZaKEPZBqrO0rNWNtEuTlhWhDOsnDVL2Ayee+vbLMlDxJorbkkZ7o698H/eqzIXPJ/Fvu303vk6hY0CvRPfWTOIfx8QxnWI2/l6s6RgrhjL1hlTUziwQ5lQZlfSTmYj3RcF8Ibw7f2WBrSactNQNXtv2nSOLrpaZtKQk/GX0ZM8dxlo3ni8vx2YXrMne5Mh6ojyA/3H2r32dhRaRxTGkCWG0pR9vehkfZP0gqx6f7R+MDEty1IpypkeETF9iY+2wWJf7dpg9hadeSsvlYHfhKrOgZzWkJ9axSFXWVcuH5iCPKTIcbZ7nKp0p71TEBZHlkhTDbjIsiyoddjC7ugjBjdsq0zWNolmRqWhgzJQYycnm8w1ye+/Wz6D+Hx/dbpZpfkyFtZ1EcepZWAI9h9zwLZ08kWjOipyGUacmSWYVxwUuRGZbWd9Tc9Giv2uHPp2eXh6cno+OpJINUVp1AK28y7t1hX+3AGc+LDByr7bZU9MUnGXrnGU61v4tH1qSxZhkjXKiIgq8hbUPYXs6HFHth8zzLINgZnofVWkw1W7MBNqXPki1pG9gUCWeOQK+/bEkZa1uCbfR/3e7BCXPO9QwnSuZ1j5LbaJLruxh2t7T9S+KGjVZOecKOWa++H7k5GGgK91vdWF232d7adJtXpd7TJGmBJGkeJrEXab0qN2jIb3ABSYq1Ru1LR5FWgKSpZFtbJd1cq5JSbRSKvHID1vIDY+lkLkr24ncYtjLWNkRaSwxQRJ6RAa62uEIHX44+X0y/jM6PxufDTV+A4yy8HCY733qARBZ3MzGVeCEr0lzl8Jq+H8FgS8XRKVJe6EVKp0b5ABu8TdKrHalDERYmAbNHyIJ/9vq7zD7pMTt/7MkN2gQkmqzba7JrCAABN5jePE2LIgzWjDMIxR1lXvkXqr+J7sKAsmfFvp2zr4ARQ6j1j9Pjr1/GU3q1iTLo1U6ASGSmJpoBOf6Gg/sKb1CIJRyCUbk/ewNw02hO4iZhG8yQNqhQieCIBYYg2BKQlQQpN1lyx7OmkDQ47IDnnn8rMyES/xPz4kBnQ6i/FQnQDwQTJzIF7FyMzw9Hx+b0JXv0srloV8akPlg1AcXegr8QkDQmL4jCGJuTkz0fjP843B+7InAf74OVVBcFTJpMAVMJ737BO3GvDJsQgxxvtOgLCwPbzzOI90bTQR6mPM9nvW7/LV5vcSq9/tKnb4jQ8L9JlzXbUpJWQ5FhKWHWebJ0RMMyaWkOWFyzMukHNXFpSSnb09aJmIE1V117z7Nn150mOYBK/FJsU5KJdxO9Kq9y61SpgtmHrP9ub6ffJVYUMsskd0pqdSmt2Znr2u6K2K1ZO8QBY9811l4KTwkI4qmblzGwhlKOAJYyhEvrWXhP7GbT2JSsHHbOUw+ZkVSrDC/MHSNbiJQ2mgpvkUZ8PcHeUPoX6g8G1at0LzzACABc5zwX4Q+++1b5K/l0Oa2l17ust/vLh7dt+iqZCQJE2qHU0o0Y9naP4AXAhsN3vb7Gd1SecNrs5VRxF6a1zW2gH+xcXwYjqjICmJYzyaDfdvd22YfeXh9qEPw7Coo6kTgdG9V37rXb7VKlf0GJ1ZDTLc1C7y8p0cKmydMFzZ2mCSKqFniJXRAjT7+eXFqy8pE4DfEAFlN+QEyslUFqkGnUKmROFiyJZWyRhR8ZjMO+JDIU8YVUvH+L2J6xn8NyV5MeQKHE4oALPoxozRzSqJjjjKFbiMyVQ24U3rhqputHoa1nsBJEb8mqgUoG+/sDu184C+9xuvAIZktpdd9+ePd+tzy8XmPwWBq3jRD9wNQZWxqWqbcSyCPkCiThGlSokKCmSAN/TRXMx2wB288pFu6ffjk7vRhPD7+M/oFQJBOWUrueSJopNxhopm1NgrV+kF6DEqy2xlL4BMFHrVFlsJw5BTgSZO2Git9GR2NgrQjMbfBqz2rEfj48HhskTnpbK1+06monSJOCPVUyDoWtXmwNz2BcCFK0U0pgTRqapkDWfMiivX5XR5ia2tZKPxNfVfiRfKYyFpfEBba4DRfSimspXTGBUiH1/DvUTIYF6Dx/QnnspTnFm7V6t6b0IL2bw1xwyCycF9Rb8GoUVttoftSfgM1RQBG8cR5ngsmctl5Pl/VSSx/gFQGWqOVOmLSr8kn5egnx83DBkyJn7xYl6fb376xIA9icnFENP83K1oVfIJ8SVUSMDbdioCzNkrkyrhoPwTqpYLa2YblfSenm8n9hNZFBeCOS/if38BfpPynDmo6eisW03DmczYo8RHTT5PwVz9JraiulReFd0mnbgsPo8uGzFjeCyo638H4kMZBO8ehQlJ6Gs2kRe/cImRRUht1VyV/lPTA8wREQ8vUkSFhKlzoyVLpOrRQm9DZsPNcd8ie3s3J1GVksPGTr7vv3W9SVKJB5q0KAMpPcW5am4/3z8WVVnGpgzaxvDZozdKwXBZWlvqDOkYDBZp+YC4n5LjzahThjHrkZoEGycMm5YKa/1usQXSlSR6o2Skq1RXkWha/0SZ4pA+Da6JYWmqp+tcxUi0dWKipIiJKnVgtcnp4cXIDSvW67XSWxGmohaBMn1BuaYw+eoVaTDT4JlaOChhy2T+EFQx6sLhEwGqhCMGonFqmjSkLV03pXy7s1kjStsslSOmlXd2jUHNtLQ1snFqRfm7C5yDMvtamlBzobv52eXl5cno/ONsos3fcLqPRsTpbj8/PT8+Ub4Tod1gpR3k1ahEWvO5M2czrupOemTSpKqSDDCo3udZlquZObxm/npyiXpocHkxv3zfeeJVMI4YciDiiy8zQKfa8qyrwHQNbPzUkODCmJcc+Q0EOqU1HownVg9j///JFF3nxOQf7nIXvjHgMDIq8xSZtLqhHYNm+J4gZstxq7O2y3vQO4L3aYtQOg90lPaLyrj67kgeOTA+qOzFhLn9FmaQasUx5psQR5jEn/Y6mhTquQuLIrriy2aoJl+Hjoq8L3db2pCf+Pqoy30xZrXg67WoSo44fN5oukCUauKPNR/1mlA2TBMuiXK+1cR34dzmQHzQ5Zw8wwJq4au035HXGC5pyNLn8HlKQ/Fvu30R+jqWzdW43yWeX5Ji2mB0ikRqQUS5XWETiQ2XVnX1NTOtuBejd+pvK+U4+BsmVtnMRkdpVWZbhV30tT1S2WrlXOLVIZkeyUHGIRCkE6t+3vRchzOWhCh9LcwouR7Q3WNK4j3G9Ho89Ho+mX0Qkw2fn0bHRx8R+n5weEP4HhvABCHZD3WC8Ds6X9UOZSW1zMFgywxT5CmJT6vkXYGOx1u11XBxXBJrrOsm2kZ8/GQh77st354+53TBcVapSaW6Nd2Tcp87+PoK6LywvE23JHOLKK1fvHXy8ux+fbcu0fKroM+07f6W4j9RRZmD+dZUme+EmErIJw+fX88PK/pmfnp5en+6fH9tnx6PDkcvyfl6vtNImiffgMEFYmhgRyDM+67B2z5gFC35ulF1GB90R9DHDRNLKnG4Q1FyhI8hmXTmNynX41yJHQ2iKmQJXITka9KBmy11sr11UVxKhLi8Q+nWfJw0xUxccmEKlNJ6pI8jMoBv6eIsGnPgcNVeWiSmafIXTpJl6rJZn5xD68owquhB+A1MQrEL8dUaUHLIxqDaDaZz/ddH66cGEkJUttugDQArAM+NE7/8r2Psh6FmionlloRMJ+s652eJTMyVLs+qUSswIecUQ5ZlYMmC7p4KAziMNh4ziCn8nqzVT0ZS1RuwVZr9w1OUUqTQPmmQD3LASi1WPOzEXVFagHOabPJVHFvxc8eyJ/PSIiHccxjUi9JXRRZ1hmcZwiixXMMgcNlbFMy4Opvduu4XEihPTKhZ+FN3wqpbE5SUZeWXIPmboiMWFXYVm1R55M5acmJVnX2rbcJvv06RMW0gSrre+NwLMhXr6Q4VQrW1ffBted9qB15dk/8NAasPbfWk6n7VqTnjVgz5Zs6uLJmvQtpDvVpaXXt9ZKtY81RdbzxCrSCb41inSHTSzBuaDXq8azFhtd5eyw1bX8SsTQ52fZ0hcrGqSN1BJ6ul5ZZXdbYT/JWdUjMGK2ZJ9Us6WyAoXTMXF4dTXw4zyLBtfXrjv/yDAymVjX7mSy7c6bGnFgqu6epZ4gPxEB26HcsKaotQtindUqnELJ3YQ6Rrwb24FAjAAGOjxUHD0bHgb2Lfei/PZppe8IapdtJRU+B2iYSYQgdCL+i28qJSN83AL81LorlSHgpVVLph9NyoSJ2F75BveVuW5vryx/TdP9njWa3yYUSZpl9xMTyST+TBDIvEhm5ZsN38ecftd0bQ33a27sBQHCgpB1whrJRlsqT06U8U7aA3WHIG/N2MRcKSBHvsA0pmtpTpgiWH5qofij0OpRehT31NOjrqdVd8krChqNZ71uYPe6zooN/4d9a/W6y977/rK3129fOTKiNFqhbMDqyW39qwD96lr1Bqe2Atllxdckuofd5En9KOCVW0Qm+AchF1k0yCou9lVEfENqduuJQZdRMH/W2nOWvW63/RPpyAQ7l3qi/2S8reTtdMpGhuy00/WRhCHrfZnNBjFNlfftqjtS7qErOau8fkfUULeBish/sTqS9yqmE0F4nACzhsbGReju+9USohLNC1R+FycPsbpvLEscCKPhOuwg0VSp30xAprSj53Pmlfd+igHHbZbtoVIAL+4ZC7JQ3UctQZf0Rtn/kljqW6PXsMCSuqhizedn50KuWK1kLJY/81A3cYVg5S4wmJT7lPLlknNF8j4JY7ViGCGoty+xrvl4lkA4T84JTsXe5rKyAizAPvqHJJ0zj9BBB+L9mnaA6JI46KAKu+pRwdc2PyXAN8xojh9Dknir2252gKc2RpLYJu8tMt42cKi6LjfuUtlQo2dso0gpzCq+B7ZG3ysqGMwvItblLWskMXylblKQf0gttQVwbqBba4yuR8Ww9+pvaVR48/yIQtRaQd0pB9Q21YSODTxYpPWBDLLDIeXIjIOdjFcDiMZ2EGY0YGC2Wfu9SLJiUdusZsrLtWKx1IimS3lQu854jeH+xmzsl0Rc/iUQvr5MDjl6/avrEPCDwl9bZ4bMOqObxjMqgIOv+8iu6krabuhPq/W9I1nF24CUPvFb21pWSxv0wCLNCc3mmnVp3KW/WrrulZG/Q8HetluVtSx/JFAwT8HKsuSgYxu9U9KSvwErYZugFqOtfgzSG0jhok4wp8Geynrd3bQ9t6H+rtRquZb9zHoVPtI/+ZEV8v8C3/SGHQYnAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
