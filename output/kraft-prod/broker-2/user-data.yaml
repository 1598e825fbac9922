#cloud-config
# kafka-cloud-init: broker 2 of kraft-prod, kafka-2.example.internal, launch 067e9f0b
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
  content: H4sIAAAAAAACA5VaWXubSLO+51dU+JggFCOEJnHGTpQZj62c5MTbYztzYzl6MCCZMVtYvETW+e2nqrobkJxvu4kFdFfX+tbSCR/yrKjg6MvH89nR3tmXydnYCSvfufXmt56dZkHozLMi8aoqShfavVfOktt5OYvSKiyKOq/CoGfBUlsUYQ729/IBdKN3l8V1Es7KsIi8GF+4Ojw9QejfZJBmaWjp+K5zoA4vX8IlbcwCsPdSsP92R9tgH7tgVw8uE8A9YzBh6Jpwpa20eZQGs+vHWV1H4vw48/GoICpvS43/HRu96/g2QoI+OEF456R1HCM9+Pr188FYN5Z/nRx+PZrM6NEmrlY62BngysgPLeL3Eozf8dARXDH3D1GlXeI7pg4vxtA3zGlq9uGKvmtzL0JRy/AuLBQjcOPdhVDdRCVcF9ltWJglnz6Ag7Dy/Bv8FIKf5Y/gpQEU4XWWVbtg9OISOQc7SDM43juabJ1Pzj7vHaqTn+DBKxalpWusUF281jtKSb0k3FCKVoReEEcpkg1xy/Jg8tfn/YlTBs7DXbBi86CVeSlEqVTYXRL2U/cdBBkJzu+MnlAQnyHP1i3Whm4IorpQCHS407UAFYycs5cMkNUOFeIU6CyIAtuvCjTStfQZqEipaEB3OHqNjzcoBD3+OqJvBaoIzOkQzHewRrHcFP5fiQY/EegdM09f01CLS7EHFfW7toLRh9adtDVHZ0E6tpNmk6KIAMnAxD2XQ3vHs+dXfebcvwn92xlbcUZm8q7jZ+ZryObCJ8D+DKM3O1ujIani/iaKQyhYO0JSZbQ1N3cc21mRrTqBhqrEONtWgcbit8oF01r3b0OosYQ6Vayy8ybeI1xv+rrQzgDOwtyLCiAjCL+PqoFwCfQEIjMrvSSP1+x2jX/Q2fmPJh44ovEHah9sexFWZfQj3H4t4IEgpFnWk7sdcLd//e21RV+1IIBoPmZrXJdjd/sLhl6dVuM37gjKyqvqckwwQISeLy1vo7xD2IZtotrdhh5fhFVdpOxtvI7c7fVwZxt+c3dGqPQy/A5D6LKHZyOZLl3Xsiw23j/hQTd4qS6Zd/8JD1K5tHSW0MpZniFks4KT2wCtYecEwidfjy907RLsHwS/6Or2XvMaIZcDWVqeX+KxKQZlWsIcXa6ELGUQKxC52O8GcJQx5oUJmti/wbRRwKuooUn0qqIm3kKReD6dHE3GDhM4mPz5ee949vHs5PhicnxAMnGa8fwqQqKH+7O9w8PxPrsiSyIgps1UCJ59HT68HGmE1uDiKTeYsO6zgpMEYEDoYKCfA+EVGCPQyb0pCKNyFoQIoCKdoaP6sVeEYH8U8dsJelqdoAo6zkpqRhnqtJM1UanGBIMOjxp29YirRJjcR9UNlHWQoaJQoZVH6SlI4O0QfYTd3vfKECPYtVfoSRplB0srH8sqTPwqJsOj+joHFglG/xz5Pb/Yu5ic6xoeNcPVeam9e6chRnFmQwqpL8kENnFj2yUmIZS1ltTQGAmUN4S0uoCWMg4RvbaHDJjGkOydCHjE3N3RDbx8zkVVeDmYwiAmXEzOjjT0R1RFwx5TFUf8OpSoSxxXWb4ucJZ35fWzJM9QQ/ReusI5/szDAMQB5Jlp+FDJ1DqAi0xobZf13qEF9F0Xh1I4YWjfZPcz8UD5cmRjksTPVZbFFnNOv+jLH7sj8Umx8wQC0AX64SPxN5NxExZIWzf+4B19S4vm8AJa38MCAhUyY5tjFkIBUilZXXoL9O8Nlp+I9pNk89K2/y6z9OpJcvLELHK2GAwGT8by/GJyeu444DytOlGy/RoLB2LkUrj6WPCf1RVcCRakf2d59Q7EUhVVbGYkqoutXMYxlCwPT/a/TA5Ia4qIeDN+RNQIH0If5gyR7Om4YaizWviAn4S1q2tSNa7eaJ3sFZaej2EunG0zBh3h/QUCYDAetvHQCV16Rv8o67jCFQ00Su9lLOclCOVCVAbnAWzWyPTPIEzvhEV/ph8iw/i3ZIMTXmOtGM0fSW3qjVyGGCO1Rn4TpXWoNH/ZUOraqUuiJdrrvXrFsgP+Fj9UgmHaIleAq2gr/bRcPGdBqsrVOiIuT04vPp8c7x3OWFgyekfca8zwtyIhyQMNQUQTqIsfGHLbDsKkd2YDIQ7anEBXsbdmPa8KxwSsGDvYj6C1KC+N251NYwK7SJA+tr0IEsQEs0Bwl19ICdIV0c1GH166VAqFofw+iLPFWlRKRtv9qgJAHyZmsGIQFSwquUuDQAEZNkvnW9fLHce0NqLrp6p1lWWE+BiXUZZ6cSd2DP6CccNs6B0On8cWWxyTotBiZw8ChPIQKiWismqjB3p+oIKEXE1oufwEAxkm1lqhrNI+mZERGM3uY5HYMWUe1wtMg2OnLguHXzlxdO2IdY4fR7ZcAQ2UUm6gxGB/v4e7ZJB4D7PEI6jlymj4+rc3b7ebgqPNI2HKZauN8t+DoC+iVvwGBeQYSCUqVhq8hQbJh9bwgWZWW9HXK3KX/ZOj05Pzyezz0d7/YEfEXa+mFlGANZt3pYi2PFZvD5DrMaN21uvkXSuVbUSxwutm6M4l2UKd/efelwnGRoyibEhmzzssfvx8OFHgu9Lui6gKZ1GS1FXTh8gyDnfZkUheSqm+V7Fvueu13h/dOm8j/THFDscaN/6tdaLSFg+2DE8sQ7FlISo5BSuXUlIergiwpXdHQ9l1tJx1iwPVY4mUzBzk7LENW4Fd3kQJV2mdyQJzj0kn9/xbTL+Cd3SV6hHLJS+vqAlZq3+krwT57QL9C6nPo0VNZaTXMKa2SxHEnwAWmIlpsDJ4mJeiG16vq5rM2pPEvTrALWL7IMqsNtGKoGU0qKIkpATxJmnYtb9/hzoP0E219tXjHFQJ6tfYgRM3xISNcQfIUV5ki5JFINaf8ap1JArWGcc9nWOaUxq+u1v/i53EmBbGHLZMwU/y/1CX0kaPdTJraEbzeY0VY6kY+an8IvA6+zj48Jn5wyo6RF+rxkupdESgLS/xfmRpjNnzYUDt2yyaz+rUu0OopegaD1eNXCoA2eHKEJGk6tYpPJ4QuY07KWfQKQVphjQ2lt2I/sXprxwuSOrEw5Z9+PYtFq81Nt8qE1Bpw1S5tJnsn00uRHEjMybo3wz6Ph7ozzKnLr5geuM5gQ3vwUEd+Q6GroMKTMPYKbw0yBKH4gid80ObgrgUoC6keUPGs8vmFEK7/JFPY6xce6tiUpQ5rCFR7XOCEijAHYXW66FUJ8cH58jdztCy2h6sM6agWUaaUYuwwP1hgWmZGzMezcU1vUL5pxoGnsCQBjIaxBHJLwmTrHhsNLRPi5EKAqQHifd3hrj6CNmcCX+vswLdhsYo+cDSNdH7vGm69o4kLCAX8k0sD2UXIFbYXh7ZMlVh+25TW1BSz2VTx4f8GX+enFycX5ztnW6kZI1qECxNTMf+AJOzs5Mz50XpDPrQi7AMmPZoSnXVn1ow6DtT18lNKluoZcc9cggpCxndmV4bf56dfJmczT4fTK+dF99dnZMUTR6w7iSsD/M4wnwh58Xe/S021+a0MsHUnFMsCSKqYrAIwpjCeHj16h3E3mJBkP9qDC+cw9BDMrvAXDmk5xIJVr2yvkZxe8b2FmxbWxAF5RboW7qFRhcLjDfdtyttcnxAJfgcepK+BXkRpVVznE5m0oGDEnLFWQk0D2BZ7FYWHVYmCoqBH/miMPq5rcSCf2MeBQFEohP66IJJhPXd2DTXEid3A5j9hqL+599ukwWaXbbo2iSyceuFadxQ35Ubi37f5O8IG7TmdO/i01g36I8O/7v3196MhzW60fwWdYNJm+kHDXZbBlkdbWJHRMHcLmc5kpsmIg/EswpGkfkHrA1RU81Yg51G4eODqNLfv39PdfItFnMpAZJSNAWRJSbbzTtZntnCHBuQi+GNSMkndI9EbNz/NDnaO8dtHWdwm/yOMBF6KQZynqFTPI6p8kApO1jOg5dnYF7RZAJBE/NAUpJt6QVKoCoXSd22FQFrHbJpOePcxr46Z0i2cwryJCpL8mnb/l5HYSVeCvQWDQ6jouLi1RirTz6gZyyJ7D/+IS45Vu1tA72WGC4rErV7bVyIoR8HbEyu99tFCr9phNRRSU04gn0hBYVKcfJRVIhUlyUpgU/GlyjdMeUYfn6fc9VORGGoYR6fLYrsfl6248jNiqNZTPxQXY81r42RnGM+z/0Qz28nmWJI7gMCErdtvR4L8R5+e6NabA3Lb5KPnC6mOS9WutiZYSntwy/X/V/OHaxcG0EsGg1JoXVR3UiaH2DnN55iY7nTzQ70htsDtUsei03mAsPJ7s4HQQ/COETMArUaez0x1MWwm6MCBjBJY4R1nt+q6b3sNzrzsO6UXrJR52MqbhtHEs4tpi9yDSqzyzn7HW7j/kRrwkDYedbQaVyUa2fp6UFY+kV0Hc5YrPUl3TmWmIcpRFS7q2zGr03KdY7+UndMCSLs2ha7Z8MuP5Ct2129y2+7V31rt3fp2T/wR28XrN97g77l6FNX34Wlzt03/tKnIx3zjmio6fG1vqIenznRl1O9zqf43qjzLZjqZRiW9HhpLKWSaFa3Basr/kqM0Oclj1bKFb0kQmIL/bpasbHWAvV5jHK6YmEEQFMRMCG5Li93/bQq4t2rK8dZvAN8M53qV850+tJZmDLV41J5oZV7Jbl1GcCWuH/rGKUznZfpxVg29cGuCE/Kssb+4dfzi8kZkOzKm1AhSgFyaQM+SyXHrn0TenF184jfKEZvsG5orjNaw2m9bm88WusCZApC69pe8xRTn4P1zc5OU96p4cYdGOa3KUWv2dxM4kJL+ztDyPBiznHXGzGHK0ZDdTWrmO8EkBcEGIwlo7q25nCqOCudb1PhcVNrV8xoeKwJUzWywcpsLTO0muD0wNc/fPvDRb3Efp5Ddmp5lXp5NR79GFYDHuiqbnKlvYBg3u5X8zp0HejtDJ7c4dD6hVTztEn2X0ALp5FuTaPuMJVeZgin73vYAxL0ejdZWZV3dOO3pLG2zTqklyu9RYDLSwRJYykp7NrucLCC8f/Bt547fHLfjp7cnZF1OeDcYPQivpSViy15LyQfHV1dfkqJeJaOX7L4Dt21yrrHoPJuMNNiWJIaucPg1i71SdDWmoN+00HwnTON/XLz2Txm81KXlvI9yWYXIg0ir00QSrqm/a8bnTWDL9vKSUU33W78tKhv7f6sYubSjAot2XKgEgxnAAeZ5EdcZKEDEzXPD7FhUpNZwfrAMZsRTiP4xhS4LuXVTTuM48jmWRc3q98M19BRFPG/WcBcLgfnvGO1QkjmuzYxN61LaGigCfPQp4TNG84Es/ukgtUK8M0n9L59rtTUx1MuAwfHeCZSVqPkFnmwXolSrX/qUWbvo0K/5n3s97M06GMvdOlS02XR9ZApCZIieu6vby2zr66cX43NAZwinHjXMXaV2GkgmIoOdJdKKVRhmWDpgRIgTuakXA84/orWK2luMjDpJOQA+TAnDxFZsjfEk7DK2niTpTbhTV2EliqT1P2LMHzrk4arvK3OCc0F07u2rEZXVASqO7SuHbkjKsc/6ZJoHF6O3Y0rUQG0nh8TYK41xf3mhSij2wV9G2vAOu++KFD7SL55M8fqH8VsX2BWsIOIihaUWO2STXxLpuP4T+ttX4cXxI6Q/yIAFu0B3NzaWJ/5RKBzjtqCuSOo/bCwGi0Zy9Ozk4Ov+5hTxSWBbchPq852EdmWVOBIXDs2NEyzsaG6WxJfdNlTMpb2CT5tu9da5elHhmoOc6T8pDgb9G2lfUpkfK/OdVdJEzxb3Nq5u8wI1ubqpPUGGJfwAngFrqhm5D0rN5f/D7BO5qCsJgAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
