#cloud-config
# kafka-cloud-init: broker 1 of prod, kafka-1.example.internal, launch e8a0f03b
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
  content: H4sIAAAAAAACA5VaaXvTyJb+rl9R6LqRbZBluyEQg+l2J2bIkO1JQs8SBz+KJCfqyJLQEhIcz2+f95yqkuSEu30hllR16qzvWYrgLk2yQhx8/ng6P5icfJ6ejJ2g8Jwbd3Hj2nHiB84iyZZuUYTxlfHdzefLm0U+D+MiyLIyLQK/3REr4yoLUmF/y++E2WrfJlG5DOZ5kIVuhBcDUzw8iMC7TkScxEHHxLvGgaZ4/lyc08bEF/YkFvZfg+GWsA8Hwi7uBkwAe8bCEv2BJS6MtbEIY39+eT8vy1CeHyUejvLD/CY3+N9xq30Z3YQg6AnHD26duIwi0BNfvuztjs3W6s+j/S8H0zk92sTV2hR2IrAy9IIO8XsuWr/h0KG4YO7vwsI4xzumLp6NRbdlzWKrKy7ou7FwQ4iaB7dBphkR1+5tIIrrMBeXWXITZFbOp/fEblC43jU+BcJL0nvhxr7IgsskKUai1Y5ycC5sP07E4eRg+vJ0erI32dcnP4g7N7vKO6bBCjXla7OhlNhdBo+UYmSB60dhDLIBtqx2p3/u7Uyd3Hfubv01mwdW5qUijJXCbpdBNx68E35CgvO7VlsqiM9QZ5sd1obZkkRNqRDR4M40fCgYnLOX9MBqgwpxKugsEfq2V2Qw0qXyGVGQUmHAQX/4Co/XEIIefx3StwwqEtasL6x3YoNi/lj4fySa+IlA75h5+hoHRpTLPVDUb8ZaDD/U7mRsODoL0rCdMpsSRQZIIizsOe/b2669uOgy59514N3M2YpzMpN7GT0xX0U2lT4h7D0xfL39ctgnVXy/DqNAZKwdKak22oabO47trMlWjUCDKhFnWzrQWPxaucLqbPp3S6oxF2WsWWXnXbr34vKxr0vt9MRJkLphJsgI0u/DoiddAp5AZOa5u0yjDbtd4g+cnf8Y8oEjGj+gfWHbV0GRhz+CrVcSHghCqmVttdsRg61f377q0FfD90W4GLM1LvPxYOszQq+Mi/HrwVDkhVuU+ZhggAg9XZrfhGmDsC22iGpzGzw+C4oyi9nbeB2526v+9pZ4O9geQul58E30RZM9nA0yTbqDTqfDxvs7PJgtXmoq5gd/hwelXFo6X9LKeZoAslnByxsf1rBTAuGjL4dnpnEu7B8Ev3B1e1K9BuRyICvL80scGyMo41ws4HK5SGIGsQzIxX7XEwcJY16whIm9a6SNTLwIK5pEr8hK4i2QiefT0cF07DCB3ekfe5PD+ceTo8Oz6eEuycRpxvWKEET3d+aT/f3xDrsiSyIhps5UAM+uKT48HxqE1mKAU66RsL4nGScJgYAwRQt+LgivRGsoTHJvCsIwn/sBAFSmMziqF7lZIOyPMn4bQU+rl1BBw1lJzZChjBtZE0ptTRF0OKrf1CNWyTD5HhbXIi/9BIqCQguX0pO/FG/68BF2e8/NA0TwwF7DkwzKDh0jv8+LYOkVERke6mscmC0R/Qvwe3o2OZuemgaOmmN1mhvv3hnAKM5soBB7ioxvEze2nSMJQdZSUYMxliK/JqQ1JbTkUQD02uozYLb6ZO+lhEfk7oZuxPOnXBSZmwpLGsQSZ9OTAwP+CFVU7DFVecSvfYW6xHGRpJsCJ2lTXi9Zpgk0RO+VK5ziZxr4Qh5AnhkHd4VKrT1xlkitjVjvDVqCvpvyUAonhPZ18n0uHyhfDm0kSXwukiTqMOf0i778PhrKT5qdByEBXaIfHom/uYqbIANts/U77+h2jHAhnona91BAQCFztjmyEASIlWRl7l7Bvx+x/EC0HxSb57b9V57EFw+KkwdmkbNFr9d7aK1Oz6bHp44jnId1I0q2XqFwIEbOpauPJf9JWYgLyYLy7yQt3gm5VEcVmxlETbmVyziGktX+0c7n6S5pTRORb8b3QI3gLvDEgiGSPR0b+iarhQ/4SVgPTEOpZmBWWid7BbnrIcylsz2OQUd6fwYA9Mf9Oh4aoUvP8I+8jAqsqKBReS9jOS8BlEtRGZx74nGNTP/0gvhWWvRn+iEyjH8rNjjhNWrFcHFPatNv1DJgjNIa+U0Yl4HW/HlFqWmnJomaaLv94gXLLvBb/tAJhmnLXCEGmrbWT83FUxaUqgZGQ8TV0fHZ3tHhZH/OwpLRG+JeIsPfyISkDmxJIoZEXXxgyK07CIveWRWEOLA5ga5mb8N6bhGMCVgRO+hHYC3KS+N6Z9WYiBEI0se6FwFBJJgrgLv6QkpQrgg3G354PqBSKAjU916UXG1EpWK03q8rAPgwMYOKQVawUHKTBoECGLZy52vTyx3H6jyKrp+qdqAtI8VHXIZJ7EaN2GnxF8QNs2E2OHwaW2xxJEWpxcYeAIT2EColwryoo0e0PV8HCbma1HL+SfRUmHQ2CmWd9smMjMAwu4cisWHKNCqvkAbHTplnDr9yovDSkescLwpttUJUUEq5gRKD/e27uF32lu7dfOkS1HJl1H/19vWbrargqPNIEHPZakP+70LSl1ErfwsN5AikHIpVBq+hQfFhVHzAzHorfL0gd9k5Ojg+Op3O9w4m/4GOiLteQy+iAKs2j5SItjrWrA9Q65FRG+tN8q61zjayWOF1c7hzTrbQZ/8x+TxFbEQQ5ZFk9qLB4se9/akG37XxPQuLYB4ul2VR9SGqjMMuO5TJSyvVcwv2rcFmrfd7s857lP6YYoNjgxv/2jphbssHW4UnylC0LEQlpWDlUkrJwxUBWvrBsK+6jpqzZnGgeyyZkpmDlD22Ysu38+twyVVaY7LA3CPppK53g/QreYerFPcol9y0oCZko/5RvuKnN1fwL1BfhFcllZFuxZjerkSQf3xxhUxMg5Xe3SKX3fBmXVVl1rYi7pY+tsjtvTDp1IlWBi2jQREuA0oQr5cVu/a3b6JMfbipUb+6XwhdgnolOnDihpiwEXcCHKVZcpWzCMT6E16NhkT+JuPY0zimOqXiu7n139hJjBlBxGHLFLxl+i/qUtnovlzOK5rhYlGiYsw1Iz+VXwZeYx8HH56ZP1TRAXytGK+U0oFAL92l+yOJI2TPux61b/NwMS9j9xZQS9E17q8ruXQAssPlAZCkaNYpPJ6QuY07KafXKAVphjRurZoR/YvTXTtckJRLFy17/80bFK8lmm+dCai0Yapc2kx3TqZnsrhRGVOYX1v0fdwzn2ROU35BeuM5gS3eCwc68hyErgMFxkHkZG7sJ0uH4gjO+aFOQVwKUBdSvSHj2Xl1CqFdes+nMVZuvNUxKcsc1pCs9jlBSRTgjsJotyHV0eHuKbjb7nc6dQ/WGFPQLCNOqEW4wv4gQ1rmxoxHc1FJryD/zEDgSQypIKNCHJn8lsEyye4rDe3QYlABQLpi6f6VAFfvRbJgwt/KJIPb0Bgl7XVMQ/Y+r6uuvSEJC8iFfBXLfdUFyBW2m4a2SlVo321qC3LquWzq+MBf64+jo7PTs5PJ8aOUbFANgtLEcuwPYnpycnTiPMudXle0Q5QBszZNqS66s47odZ3ZwEktKluoZcceNYRUhYzpzC5bf5wcfZ6ezPd2Z5fOs28Dk5MUTR5QdxLWB2kUIl+oebH7/QbNtTUrLGEZzjFKgpCqGBRBiCnEw4sX70TkXl0R5L8Yi2fOfuCCzEgwVw7pOQfBop2XlxC33dp6KbY6L0Xo5y+F+dLswOhyQet18+3amB7uUgm+EG1FvyPSLIyL6jiTzGQKDkqRas5yQfMAlsWuZTHF2oKgCPzQk4XRz20lF/wT82gIIBKN0IcLLkPUd2PL2kic3A0g+/Vl/c+/B1UWqHbZsmtTyMatF9J4S3/Xbiz7fYu/AzZozfHk7NPYbNEfU/zn5M/JnIc1Zqv6LesGizbTDxrs1gyyOurEDkRBblezHMVNFZG78lkHo8z8PdaGrKnmrMFGo/DxTlbp79+/pzr5BsVcTICkFU1B1JGT7eqdKs9saY5HkIvwBlLyCc0jgY07n6YHk1NsazjDoMrvgInAjRHIaQKnuB9T5QEpG1jOg5cnYF7QZAKgiTywzMm29AIS6MpFUbdtTaCzCdm0nHHu0b4yZUi2UwryZZjn5NO2/a0Mg0K+lOgtGxxGRc3FizGqTz6g3VoR2b/9TV5yrOvbBnqtMFxVJHr3xrgQoR/5bEyu9+tFGr9lXCzdGIWV7AM0HKEr+jz5+HkyP5gcono+mR9PTk//6+hkl3oDVNuuD8cdER6ZT3MhDG5wCWPnp4ulQGFof0Z+Yr1fJ3kx2u73+45C9hzAbtuohVwbW4LYo2Rq/rj5hIV5XdVzTGzwKxGDwuR/PyMQTs9OO5QkoHdTJsad/S9og06e864/JTqPh71hr/8cub2kZHCcJUXiJRESN/LUl5O9s/+ZH58cnR3tHO3bx/uTvcOz6X+frZ/DraIduBwq1ywfUw1JMqrrhKmwdmGKZw9uRIP0e7qmAu+W1jIN6hqOV5KO0X0T9OhCQj3KOpyq32VMEJ/wVVVzGDwWP781u6jnzqJvoFqaX2XJ90VeD30f13XVYuKH9IzOwgZepqiaUi/A+fW8WF5FeAKwz81xu81CvBdvX+tBhoEmh+Sj0I5omo5+Av0vGhZP/HLZ/eXUgRtUgnRoAKeENmUNqWh+ENtv+a4ARWUzB9MbbsL0LnUsWnnyBbs5hRWmH0QBMoPQq9FRy9E5wG0BBfTENI6QPHlKru9IVFfXmDo270IUG2XK5q/CVUKInHGpNVBmk3OObmzjLtCowEbaeV7RqYCAOxSFJ36Qe1l4GcxZrM0lzWmhnDrqvKN3F8mcX1tUUTjmc9OxFFQzgHTYPSt2+YFsXe9qn38dXXQ7o/a5a//Aj/ZIdH5r97odx5wNzJFYmTzjwC9zNjSR3eXYgh5fmWuapDAn5mpmlukM71tl+lLMzDwIcno8b62Ukmgi+lKsL/grMUKfVzzAytf0kgjJLfTrYs3G2oDDp0jIRQELI9MgYduU5Do/H3lxkUWjiwvHuXon8GY2My+c2ey5c2WpggpL1bVh6ubk1rkvXspbzoZRGncgKom3VlUVNpLhSbWMRiNBsmtvgkK0AtTSCuJXWo6RfR24UXF9j28Uo9eozqpLo9pwRrs5gRhu9FoKQmFd262eIuomAfXb21URrUdIt6JlfZ1R9FrV/S8Wdoy/EkCGG3Elcfko5rBi2NcX4Jr5RgC5vo9gzDl3GhsO18g5M+lxs85ITsJ4eCxmejCGfLORf2tNcBLmSza+Y+PWSWVYnvY2OiZd4PBqHH0fFD0em+uefW08E/6i3q+nonAd0d7uPQz6/c4vpJqHx2T/AbRwsm5WjvqmWOtlDjh930anTdDrUprMb+ledUWXB3aVO9dmjQDn5wDJ1kpRGNmDfm8txv8nvrYH/YfBm+HDYHvYOe9xbmi1Q776Vos76vZNPTqmvmJWEvGNBb4k0S3ctUiax0B516hnEJakRu7juIGOPRK0tmavW/VpfLNPw1UuGDanXo+vzmkp30Y97vWUQdTlFKCkadp/u53cMPiqrk91dNMd0k9bp9ruT/oSLoCpnFWNHZTQcnpiN1H8yOtCODBRc70Abamef0vWe45VDcoqwR/N2stcXZDVxRFHNk8UufL52hq0TIgi/8+QsFar3invWK8ByXyjKafTZS4qGjBhGniUsHnDiWR2h1SwXgu8oYJsh+th/fGYi+3eIc4EZT2wr5EH9UoYG91jlzJ7Fwr9knZReSWx30XHeT6g1rZDl3CWIkiKaA9+fdOxuvpi/8XY6gmUaZfuZYTeHf0cwFT2+SMqpaDCfInSAxIAJ1NSris4/rLaK2k61bPoJHAAPqzpXUiWbPdxEqqsR2+S2Ca8KbOgo8skfcslDV/7ZGugva1MCc0l0yNb1fxrKrX1TWXTjtx35uOf9KJ06ZCPB48uniXQul5EgLkxeuhWL2SzUi/o2qgBy7T5IoP2Qb56s0CPBTHrF8gKth9S0QKJ9S41KqnJNBz/YbO5bvAC7Aj4LxXN9QE8QrBRn3lEoHGO3oLc4ZdekHUqLbVWqMl3v+wgp8qrGLulPq0b22Vkd5QCh/Jyt6JhWZUN9Q2e/GKqzp2xtEvwadvt2ioPPxKoOUhB+UFz1uvaWvuUyPh/L3DdldOc1JZ3o4MRM4LaXJ+0OWbAEl4gXoiBrGbUbTa38P8P8owUaBIoAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
