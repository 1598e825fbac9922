#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka-1.example.com, launch c28c5222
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
  content: H4sIAAAAAAACA5VaaVvbyJb+rl9R0XUj24ks252QxonTTYMzzbA+QHoWTPwISQY1sqRoYYnx/PZ5z6kqSYbc7UuwpKpTZ33PUgke0iQrxOH+57PZ4fbp/uR07ASF59y681vXjhM/cOZJtnCLIoyvjXs3ny1u5/ksjIsgy8q0CPx2RyyN6yxIhf0tfxBmq32XROUimOVBFroRXgxM8fQkAu8mEXESBx0T7xoHmmJjQ1zQxsQX9nYs7L8Gw01hHw2EXTwMmAD2jIUl+gNLXBorYx7G/uzqcVaWoTw/Sjwc5Yf5bW7wv+NW+yq6DUHQE44f3DlxGUWgJ7582dsdm63ln8cHXw4nM3q0iauVKexEYGXoBR3i90K0fsWhQ3HJ3D+EhXGBd0xdvBqLbsuaxlZXXNJ3Y+6GEDUP7oJMMyJu3LtAFDdhLq6y5DbIrJxP74ndoHC9G3wKhJekj8KNfZEFV0lSjESrHeXgXNh+nIij7cPJm7PJ6d72gT75STy42XXeMQ1WqClfmw2lxO4ieKYUIwtcPwpjkA2wZbk7+XNvZ+LkvvNw56/YPLAyLxVhrBR2twi68eCD8BMSnN+12lJBfIY62+ywNsyWJGpKhYgGd6bhQ8HgnL2kB1YbVIhTQWeJ0Le9IoORrpTPiIKUCgMO+sO3eLyBEPT485C+ZVCRsKZ9YX0QaxTz58L/I9HEDwT6wMzT1zgwolzugaJ+NVZi+Kl2J2PN0VmQhu2U2ZQoMkASYWHPRd/ecu35ZZc5924C73bGVpyRmdyr6IX5KrKp9Alh74nhu603wz6p4v4mjAKRsXakpNpoa27uOLazIls1Ag2qRJxt6kBj8WvlCquz7t8tqcZclLFmlZ134T6Kq+e+LrXTE6dB6oaZICNIvw+LnnQJeAKRmeXuIo3W7HaFP3B2/mPIB45o/ID2hW1fB0Uefg8230p4IAiplrXVbkcMNn/+5W2Hvhq+L8L5mK1xlY8Hm/sIvTIuxu8GQ5EXblHmY4IBIvRyaX4bpg3Cttgkqs1t8PgsKMosZm/jdeRub/tbm+KXwdYQSs+Db6IvmuzhbJBp0h10Oh023t/hwWzxUlMxP/g7PCjl0tLZglbO0gSQzQpe3Pqwhp0SCB9/OTo3jQthfyf4havb29VrQC4HsrI8v8SxMYIyzsUcLpeLJGYQy4Bc7Hc9cZgw5gULmNi7QdrIxOuwokn0iqwk3gKZeP44PpyMHSawO/l9b/to9vn0+Oh8crRLMnGacb0iBNGDndn2wcF4h12RJZEQU2cqgGfXFJ82hgahtRjglBskrPsk4yQhEBCmaMHPBeGVaA2FSe5NQRjmMz8AgMp0Bkf1IjcLhP1Zxm8j6Gn1AipoOCupGTKUcSNrQqmtCYIOR/WbesQqGSb3YXEj8tJPoCgotHApPfkL8b4PH2G399w8QAQP7BU8yaDs0DHyx7wIFl4RkeGhvsaB2QLRPwe/Z+fb55Mz08BRM6xOc+PDBwMYxZkNFGJPkfFt4sa2cyQhyFoqajDGQuQ3hLSmhJY8CoBem30GzFaf7L2Q8Ijc3dCN2HjJRZG5qbCkQSxxPjk9NOCPUEXFHlOVR/zcV6hLHBdJui5wkjbl9ZJFmkBD9F65whl+poEv5AHkmXHwUKjU2hPnidTaiPXeoCXouykPpXBCaN8k9zP5QPlyaCNJ4nORJFGHOadf9OW30VB+0uw8CQnoEv3wSPzNVNwEGWibrd94R7djhHPxStS+hwICCpmxzZGFIECsJCtz9xr+/YzlJ6L9pNi8sO2/8iS+fFKcPDGLnC16vd5Ta3l2Pjk5cxzhPK0aUbL5FoUDMXIhXX0s+U/KQlxKFpR/J2nxQcilOqrYzCBqyq1cxjGULA+Od/Ynu6Q1TUS+GT8CNYKHwBNzhkj2dGzom6wWPuAHYT0wDaWagVlpnewV5K6HMJfO9jwGHen9GQDQH/freGiELj3DP/IyKrCigkblvYzlvARQLkVlcO6J5zUy/dML4jtp0R/ph8gw/i3Z4ITXqBXD+SOpTb9Ry4AxSmvkN2FcBlrzFxWlpp2aJGqi7fbr1yy7wG/5QycYpi1zhRho2lo/NRcvWVCqGhgNEZfHJ+d7x0fbBzMWlozeEPcKGf5WJiR1YEsSMSTq4gNDbt1BWPTOqiDEgc0JdDV7a9Zzi2BMwIrYQT8Ca1FeGtc7q8ZEjECQPta9CAgiwVwD3NUXUoJyRbjZ8NPGgEqhIFDfe1FyvRaVitF6v64A4MPEDCoGWcFCyU0aBApg2Mqdr00vdxyr8yy6fqjagbaMFB9xGSaxGzVip8VfEDfMhtng8GVsscWRFKUWG3sAENpDqJQI86KOHtH2fB0k5GpSy/kfoqfCpLNWKOu0T2ZkBIbZPRSJDVOmUXmNNDh2yjxz+JUThVeOXOd4UWirFaKCUsoNlBjsb/fibtFbuA+zhUtQy5VR/+0v795vVgVHnUeCmMtWG/LfC0lfRq38LTSQI5ByKFYZvIYGxYdR8QEz663w9YLcZef48OT4bDLbO9z+D3RE3PUaehEFWLV5pES01bFmfYBaj4zaWG+Sd610tpHFCq+bwZ1zsoU++/ft/QliI4IozySz5w0WP+8dTDT4roz7LCyCWbhYlEXVh6gyDrvsUCYvrVTPLdi3Buu13m/NOu9Z+mOKDY4Nbvxr64S5LR9sFZ4oQ9GyEJWUgpVLKSUPVwRo6QfDvuo6as6axYHusWRKZg5S9tiKLd/Ob8IFV2mNyQJzj6STut4t0q/kHa5SPKJcctOCmpC1+kf5ip/eXsO/QH0eXpdURroVY3q7EkH+8cU1MjENVnoP81x2w+t1VZVZ24q4W/rYIrf3wqRTJ1oZtIwGRbgIKEG8W1Ts2t++iTL14aZG/epxLnQJ6pXowIkbYsJG3AlwlGbJdc4iEOsveDUaEvnrjGNP45jqlIrv5tZ/YycxZgQRhy1T8Bbpv6hLZaPHcjGraIbzeYmKMdeM/FB+GXiNfRx8eGb+UEUH8LVivFRKBwK9cRfu9ySOkD0fetS+zcL5rIzdO0AtRde4v6rk0gHIDpcHQJKiWafweELmNu6knF6jFKQZ0ri1bEb0T0535XBBUi5ctOz99+9RvJZovnUmoNKGqXJpM9k5nZzL4kZlTGF+bdH3cc98kTlN+QXpjecEtvgoHOjIcxC6DhQYB5GTubGfLByKIzjnpzoFcSlAXUj1hoxn59UphHbpI5/GWLn2VsekLHNYQ7La5wQlUYA7CqPdhlTHR7tn4G6r3+nUPVhjTEGzjDihFuEa+4MMaZkbMx7NRSW9gvxTA4EnMaSCjApxZPJbBIske6w0tEOLQQUA6YqF+1cCXH0UyZwJfyuTDG5DY5S01zEN2fu8q7r2hiQsIBfyVSz3VRcgV9huGtoqVaF9t6ktyKnnsqnjA3+t34+Pz8/OT7dPnqVkg2oQlCaWY38Sk9PT41PnVe70uqIdogyYtmlKddmddkSv60wHTmpR2UItO/aoIaQqZExnetX6/fR4f3I629udXjmvvg1MTlI0eUDdSVgfpFGIfKHmxe79LZpra1pYwjKcE5QEIVUxKIIQU4iH168/iMi9vibIfz0Wr5yDwAWZkWCuHNJzDoJFOy+vIG67tflGbHbeiNDP3wjzjdmB0eWC1rvm25UxOdqlEnwu2op+R6RZGBfVcSaZyRQclCLVnOWC5gEsi13LYoqVBUER+KEnC6Mf20ou+Cfm0RBAJBqhDxdchKjvxpa1lji5G0D268v6n38PqixQ7bJl16aQjVsvpPGW/q7dWPb7Fn8HbNCak+3zP8Zmi/6Y4j+3/9ye8bDGbFW/Zd1g0Wb6QYPdmkFWR53YgSjI7WqWo7ipInJXPutglJm/1wREnl68QMSC2nsgD8B0kZOC6AVwSad/mYIZnCWBzjru0XIGi2f7ypRxzU4pUhZhnpNj2Pa3MgwK+VJCoOwSGFo0F6/HKOH4gHZrSWT/9jd5U7CqR/b0WgGhSut699rMDfET+awRLprrRRoEpXMt3BjViSymdUyjtdjf/ry/PTvcPkIJejo72T47+6/j010qsFGyuj6sP6KgNl8mFECvwXWAnZ/NFwLVlb0PkGe93yR5Mdrq9/uOgscc6GjbKChcG1uC2KOMZH6//QML87o0Zsda41eGHfna/+7Dm87OzzqEtNC7KbPLzsEX9BKnG7zrTwlx42Fv2OtvIEGWhKgnWVIkXhIh+wHsv5zunf/P7OT0+Px45/jAPjnY3js6n/z3+WojTaJoB0GM8i/Lx1SIkYxqJj8R1i5M8erJjWga/Uh3PeDd0lqmaVfD8UrSMVpYil+djdWjLGaphFzEhJMJ3/c0J6pj8eOrp8t6eCv6BkqO2XWW3M/zenL6vDiqFhM/pGeU5zZAJ0XpkXoBzq+HrnKe7wlgJ3eY7TYL8VH88k5PAwx0CiQf2hc7opE0inI0kaj6PfHTVfenMwduUAnSoSmWEtqUhZii+Uls/cIDd1RmzURGb7iT0bvUseiHyRfs5ihTmH4QBYBXoVejLZXzZyDEHAroiUkcIQPxqFlfNKjWqDG6a14oKDbKlM1fhauEEDkoUmugzCbnHN3Yxq2UUYGNtPOsolMBAZf5Ck/8IPey8CqYsVjrS5ojNzm60+CtdxfJjF9blJYdc8N0LPHx40cNIB12z4pdfiBb17vaF19Hl93OqH3h2t/xoz0SnV/bvW7HMacDcySWJg8K8MucDk2kSNn70+Nbc0XjCObEXE7NMp3ifatM34ipmQdBTo8XraVSEo0V34jVJX8lRujzkqdA+YpeEiG5hX5drthYa3D4Egk5s7IwMpcQtk1IrouLkRcXWTS6vHSc6w8Cb6ZT89KZTjeca0tVJViq7t5SNye3zn3xRl4VNozSuEhQmbC1rEqZkQxPKgg0GgmSXXsTFKIVoJZWEL/Ucozsm8CNiptHfKMYvUGJU9281IYz2s02frjWsCgIhXVtt3qKqCUD1G9tVZWonsPciZb1dUrRa1WXqFjYMf5KABluxOn46lnMYcWwr2+RNfONAHJ9H8GYc+401hyukXOm0uOmnZEcJ/EEVkz1dAn5Zi3/1prgJMw3VXxRxf2HyrA8Mm20HbpK4NU4+jEoejx71o3vyngl/Hm9X48W4TqivdV7GvT7nZ9INU/Pyf4DaOFk3Sy/9HWr1ssMcPqxjXaVoNelNJnf0eXkkibwdpU7V2aNABcXAMnWUlEY2YN+byXG/ye+tgf9p8H74dNga9i56HFuaLVDvj9WizvqCks9Oqa+p1US8dgfX5LoDu5aJM1joLwb1DMIS1IjN0PchcYeCVpbs9etmh2+HqcJJRcM66Oj5/fPtJSvdJ43TMog6oYHUNI07b/dk60ZnOpuVWHr6KaLmB/2H7XdXxT3t3FyH1PVqbojKKHl9MRuoviRd25wYKLmegF6Oz1Elqz3HKuaNlWCPxtYl7m6ZaqLI45sHstx5fO1NWiZEEX+xxthLZe9M96xWgGS+VpQjnjLXFQ0YMI08Chh84ZTyewOqWC1EnhDBdkO18P640kClTz2jnAmKOupd408qFfC2OieuJTZu1Dol7SLyiuJ/S7atosB9YcdusmyFEFSRHvw8/uO1dW346/HVk+gTLtyryI0wGiKAKayWR5RKQUV5guUHpAAOJmScl3B8ZfVXkkjnp5FJ4ED8GFNHkKyZLuPk1BlPXuTxDbhTZkFHV0m6asiafjaJ1sD7W1lSmgumR7ZquZfUamtr/uaduTmLR//oKGjyX0+Hjy7vZVA63oRAeZa/96tXshmpV7QtVEDlmnzRQbtg3z1Zh6AXfhl9QJZwfZDKlogsd6l5g01mYbjP613qA1egB0B/6WiuT6A+3Ab9ZlHBBrn6C3IHX7pBVmn0lJriZp898sOcqq8z7Bb6tOqsV1GdkcpcChvSCsallXZUF+DyS+man8ZS7sEn7bdrq3y9D2BmoMUlJ80Z72urbVPiYz/CwDXXTkNG215wTgYMSOozfVJ6706lvAC8VoMZDWjroS5D/5/7W0HuVcnAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
