#cloud-config
# kafka-cloud-init: broker 1 of prod, kafka-1.example.internal, launch e8a0f03b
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
          ZOOKEEPER_SERVER_ID: 1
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
          KAFKA_BROKER_ID: 1
          KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.internal:29092,PLAINTEXT_HOST://kafka-1.example.internal:9092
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
        networks: {default: {aliases: [kafka-1.example.internal]}}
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
          SCHEMA_REGISTRY_HOST_NAME: kafka-1.example.internal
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
          KAFKA_REST_HOST_NAME: kafka-1.example.internal
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKA_REST_ID: rest-proxy-1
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
      kafka-manager:
        image: hlebalbau/kafka-manager:2.0.0.2
        container_name: kafka-manager
        command: -Dpidfile.path=/dev/null
        environment:
          ZK_HOSTS: zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
          APPLICATION_SECRET: ${APPLICATION_SECRET}
          KAFKA_MANAGER_AUTH_ENABLED: 'true'
          KAFKA_MANAGER_PASSWORD: ${KAFKA_MANAGER_PASSWORD}
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['9000:9000']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='prod'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages disk mount directories secrets start verify schemas services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='865880d3-9e71-019c-c6ff-4e224d989eaa'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    NAME='kafka-1.example.internal'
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
  content: H4sIAAAAAAACA5Vaa1vbSJb+rl9R0biR7SDJdiekceLMuMHZsFwXSO8FEz9CkkGNLCm6EIjx/PZ5z6nSxSazu/MlWFLVqXN9z6XiPyZxmovjw08Xs+Px+eHkfGT7uWvfO/N7x4xiz7fncbpw8jyIbrXvTjZb3M+zWRDlfpoWSe577Y5YarepnwjzW/Yo9Fb7IQ6LhT/L/DRwQrzo6+L5WfjuXSyiOPI7Ot41DtTF1pa4oo2xJ8xxJMw/+4MdYZ70hZk/9pkA9oyEIXp9Q1xrK20eRN7s5mlWFIE8P4xdHOUF2X2m8b+jVvsmvA9A0BW25z/YURGGoCe+fDnYH+mt5R+nR1+OJzN6NImrlS7MWGBl4Pod4vdKtP6KQwfimrl/DHLtCu+Yung1Et2WMY2Mrrim79rcCSBq5j/4acmIuHMefJHfBZm4SeN7PzUyPt0S+37uuHf45As3Tp6EE3ki9W/iOB+KVjvMwLkwvSgWJ+PjyfbF5PxgfFSe/CwenfQ26+gaK1SXr/WGUiJn4W8oRUt9xwuDCGR9bFnuT/442JvYmWc/PngrNg+szEtFECmFPSz8btR/L7yYBOd3rTa9FYFnunkKdd6o80FB5KQBaLvfG7zB4x1OpMdfB/QthTzCmPaE0WHd6S3Jgi7VJxqy6JoHc2AT+5QFwdb8iSQTDRUp7Ugvk3tgRwN7rnrmrmPOr7vGe7HS3DvfvZ+xsmakDecmfKGlimwiVS/MAzF4u7s96JEQ3++C0BcpyyV1VepmzZts27RXJGTDn6EEuPNO6c+VyqRaoJR1N2pJQ2SiiEpW2UcWzpO42XQpqR1LnPuJE6SCzCjdK8gtqUuokMjMMmeRhH7WkPoGf+BT/EeTDxw4+AFzC9O89fMs+OHvvJFRSJFaLWur3bbo7/z625sOfdU8TwTzEVvjJhv1dw7h4UWUj972ByLLnbzIRhRtROjl0uw+SBqETbFDVJvb4CqpnxdppJG/8jpy2De93R3xW393AKVn/jfRE032cDbINOn2O50OG++f8KC3eKmumO//Ex6UcmnpbEErZ0kMZGQFL+49WMNMCOtOv5xc6tqVMH8QyoXgYFy9BrJxBCjL80scGyGcokzM4XKZiCPGihQAwX5nieOYocVfwMTuHdA5Fa+DiibRy9OCePMlvn8+PZ6MbCawP/n9YHwy+3R+enI5OdknmRjNHTcPQPRobzY+OhrtsSuyJDI264QAjOrq4uPWQCNQFH2ccoe88D1OGYsFAkIXLfi5oEAXrYHQyb0pCINs5vnAKZk14Khu6KS+MD/J+P1YQzWtXkAFzAEibILIAr1eU1lpEclY+B7kdyIrvBjagNZyh6DeW4h3vZ6wsaqRzTTXyXwEbN9cwXE0wtyOlj1lub9w85DsDG01lqcLBPsc7F1cji8nF7oGcjOsTjLt/XsNkMT5AhQiV5HxTOLLNDNAO0QrFDXofiGyO4JEXSJJFvoAq50eOaJo9ci8C/od+ciIDVWIrZdc5KmTCEPq3xCXk/NjDe4HpVTsMVV5xK89SZY5zuNkXeA4acrrxoskhobovbL8BX4mvifkAeSIkf+Yq4RlictYam3IFmjQEvRdl4dS9CCS7+LvM/lAWWhgIvXgcx7HYYc5p1/05W/DgfxUsvMsJH5LsMMj8TdTYeKnoK23/sY7uh0tmItXonY1pGUoZMY219+TAJGSrMicW7jzBsvPRPtZsXllmn9mcXT9rDh5ZhY5OViW9dxaXlxOzi5sW9jPq0ZQ7LxBOiZGyshg22GlLj2dKx6Gg+XR6d7hZJ9UcS2ZE/LN6AmR7z/6rpgzzG04Mrb2dJb6PVDiZ0Ha1zUleV+vlErm8DPHRdBKXxpt0LWlc1d+1MgW9AyzZ0WYj3o1wCmnZETmJQBkKSxDrCU2C0r6x/KjB2mon2mIyDCKLdmOhLoorIL5EymufKOWASmU3sgdgqjwWSGgXcpQr3y5TInT1xpsLE/PLg9OT8ZHM2aITNNg6Qa59F5Cv0wDoiWJaBLf8IHBrS6JDXpnVNFrwx4EbyV7axp2cn9E6Aa3RYENjVIGGNU7q0pbDEGQPtbFNQgCym8Bo+oLKUG5CVxg8HGrT0WH76vvVhjfrgWEYrTeX+Za+Bcxg9wsq7xI9Js0KB7BsJHZX5seaNtGZyMGfqrafmkZKX6c5EEcOWHDr1v8BT7NbOgNDl/6PVsc6UdqsbEHsakMRikrDLK89nDRdr3SkcnHpJazz8JSrtyB+hqQrBIsmZHBD2Z3UY41TJmExS1y0cgustTmV3YY3Nhyne2GgalWiArFCJYJk81v38XDwlo4j7OFQyjHNUjvzW9v3+1Uqb2GcD/iAtGE/N+FpC8jS/4WJYYigjIoVhm8Dl/Fh1bxATOXW+HrObnL3unx2enFZHZwPP43FO3cxmnlIgqwavNQiWiqY/X6ALUeyayxXifvWpVAL8sCXjeDO2dki/Ls38eHE8RGCFE2JDPnDRY/HRxNSmBcaRt5gg3UoK9x31nrMshM+WCqYEJ5hlKeqCQUWlx9qNM5daKj7A96qhqvjLOWRcveQ+Yu5iBh/6rY8szsLlhwYdNobDXiHvCdOO498pTkHYbNn1BXOElOxflaoaAs6yX3t/AGUJ8HtwWVV07FWLldiSD/eOIWKYv6eutxnglu8dYLkCpbtRVxp/CwRW63grhTJy8ZYhy7ebDw4yIXbxcVu+a3b6JIPDiVVr96mouyanMLtJXEDTFhIkoEOErS+DbTGnx76+xBuAaxilbFXXPrv7CTjtf8kEOJKbiL5P+pMWWJp2Ixq2gG83mBAiorGfm5lBwMjX0cEHhm/lBU+vCofLRUqgUqbDsL50ccobkvHi1qXmbBfFZEzgPgj3Bh1FtVctVBAbfKfER33szvNDhQ+Yb7CNtqlBs0qBi1ls0o+8XurmxO5MXCQcPae/cOtVyB1rNEZyoJmCqXBJO988mlLApUFhP61xZ9H1n6i2ymyy9IOdwlm+KDsKEj10aA2lBg5Id2iq44XtgULXDBj3Va4PRMRXn1hoxnZtUphEDJE5/G+LX2tow8WXOwhmTxy0lDxjoX2Fq7DalOT/YvwN1ur9Opm5NGk06dfBRTxXyL/X6KVMkdC89/woJeQf6phvCSSFEBQ4UrMiEt/EWcPlUa2qPFoOLkwhEL5884DfInEc+Z8LciTuE2NERIrI6uyVbgbdWzNiRhAbmurSK2p4piucJ0ksBU6QPNq0lVckYtiEkNEPhr/X56enlxeT4+20iTGtUFKBcM2/woJufnp+f2q8y2uqIdIDVP2zSjue5OO8Lq2tO+nRhUSlDDij1q0qWKC92e3rR+Pz89nJzPDvanN/arb32dEwf13UXkEaL7SRi4TjmUdL7fo7U0prkhDM0+Q5oOqLJAYYKYQjy8fv1ehM7tLQH765F4ZR/5DsgMBXNlk54zEMzbWXEDcdutnW2x09kWgZdtC31b78DockHrbfPtSkNfTaXrXLQV/Y5IUnTZ1XE6mUkXHJQiKTnLBHXDLItZy6KLlQFBEfiBK4uVn9tKLvg/zFNCAJFohD5ccBGg5hoZxlp6hAhXlOOo75ZZAPmuwvpql5kz4Ctk46bFDESr/F66sWx/Df4O2KA1Z+PLzyO9RX908e/jP8YzHlXoreq3zOUGbaYf0ESDQVZHnb6BKMjgapKhuKkicl8+l8Eo87vF2pB1zow12CjePz3KyvnDhw9Uu96jwIoIkEpFUxB15Pi0eqdKJlOaYwNyEd5ASj6heSSwce/z5Hh8gW0NZ+hXWRww4TsRAjmJ4RRPI6ovIGUDy3kO8QLMc2rUAZrIA4uMbEsvIEFZnyjqplkS6KxDNi1nnNvYVyQMyWZCQb4Isox82jS/FYGfy5cSvWXTwahYcvF6hIqQD2i3lkT2L3+Rk/RVPdKm1wrDVd1R7l4bliH0Q4+NyTV4vajEbxkXCydC+SRr8xKO0Kkcjj8djmfH4xNUtOezs/HFxX+enu9TvY4K2PHguEPCI/1lLoTBNS5UzOxivhAo/8xD5CfW+12c5cPdXq9nK2TPAOymiYrHMbHFj1zu3X/cf8bCrK60OSbW+JWIQWHyP4cIhIvLiw4lCehdl4lx7+gLWpPzLd71h0Tn0cAaWL0t5PaCksFZGuexG4dI3MhTX84PLv97dnZ+enm6d3pknh2ND04uJ/91udqCW4V7cDnUp2k2okqRZFTD9Ikw9mGKV89OSGPkJ7oLAe9GqWWaWzUcryAdoyMm6CkLCfUoq22qcRcRQXzM9yHNUehI/Pxq5rqeuoqehmppdpvG3+dZPfLcrOuqxcQP6XkOBwVeJqiaEtfH+fW0VA7iXQHY54a13WYhPojf3tKcmGs5NB4kH4V2SLNkdA3oSdF6uOKXm+4vFzbcoBKkQ/MoJbQua0hF86PY/Y0n5SgqmzmY3nBjVO5Sx6K9Jl8wm0NJoXt+6CMziHI1ulw5OAa4zaEAS0yiEMmTZ8TlDYHqtBpDuOZNgGKjSNj8VbhKCJEzoSvwDEbKGzGO1f8o/PSJov+Q2LMsSzbaihz03hSSgQAncBOnVbgkXWJWHVlhBrcsCno8P3PT4MafsQbWl3CWYqQeCTmvK1NUuTuPZ/zaoOLD1rd021CozljTYU+u2OUHcot6V/vq6/C62xm2rxzzB360h6Lz17bV7dj6tK8PxVLnEQV+6dOBjkJATh3o8Y2+okEIc6Ivp3qRTPG+VSTbYqpnvp/R41VrqZREs8Rtsbrmr8QIfV7y/Clb0UsiJLfQr+sV23UNOV+CJtcPLIzMmASDE5Lr6mroRnkaDq+vbfv2vcCb6VS/tqfTLfvWULUXlqr7tcTJKAIyT2xT8lkzSuOyQOX71rIq2IYykqnsKYFLkOyl40EhpQLU0iobLEs5huad74T53RO+UTjfoZCrbldqw2nt5gBhsNaWKbSFdU2nekKMZZQVdnererucAD2IlvF1SoFuVFecWNjR/oyBLk7IRcfNRnhixaBXXsiWzDdizfE8xG3GaVZbc7hGeppKj5t2hnKQxXNZMS3nWkhNa6m61gTna76N4sso7rJUMuaBaqO5KmshXo2jn/zc4tl02cSvtFfCm9f7y6EmXEe0d63nfq/X+YVU87xJ9n9BIc7rzSKzvFIt9TID8n5ooyknlHYoo2YPdAFJU3e9jvorwqPWUu0amv2etRKjv4uv7X7vuf9u8NzfHXSuLAarVjvge2G1uKOuptSjrZf3r0oKnu/jSxw+wEXzuHkMFHYHwEMokuq4zeP+OnJJuNqCVrdq4/hKnuahXE+sD6o275VpKd/dbLaCygjqKgfw0TTnv9xtrhl5WZevZUTTjctPO6va1i/aFq6PqdpVfR+U0LItsR8rfuTlGpyWqDmuj661HFlL1i3bqKZlleAb4/EiU9dJde3E0cxDQC6Mvrb6LR2iyP+3Iozl0rrgHasVYJjv/+RAuchERQMmTHyX8jlvOJfM7pEKViuBN1Sv7XG5XH4841rcOsGZoFzO2Gu0QTkTRFr3zKHE34VCvyRdFGZx5HXRkF71qfPt0JWVoQiSItr9X991jG556/16ZFgCVdyNcxOitUe7BwCVY4AhVVpQYbZAZQIJgI0JKdcRHHNp7ZU0vLIMOgkcgA9j8hiQJds9nIQibONNHJmEMUXqd8oqqrw0koavfbLVL72tSAjBJdNDU7UEK6rEy3u9ph25Lc1GP2lV6Z4gG/U3rmkluDpuSCC5NpnoVi9kL1Mv6JooEYuk+SKF9kG+ejNHCwYx6xfIBKYXUKECictdapJSk2k4/vN6793gBdjh81+qqesDeMJgonxziUDjnHIL8oVXuH7aqbTUWqJk3/+yhzwqb0/Mlvq0amyXkd1RChzIq9CKhmFUNlTFkvqiq8aesbRL8Gma7doqzz9iqNlPQPm55MzqmqX2KXnx1T7XWhmNUU151dgfMiMo3cuT1qcQWMILxGvRlxWMuvvlDv8fuDpWBZYmAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
