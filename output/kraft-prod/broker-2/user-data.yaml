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
      start_mkfs "$1"
      wipefs -a "$1"
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Adds the volume to fstab and mounts it.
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
  content: H4sIAAAAAAACA5VaWVvbyNK+16/o6Ggiy0GW5UlIMHFmGHBO8oXtATI3mPgRUhs0aItaYonx99tPVXW3JEPmLDfB6qW6uta3qiOqoKzm6c1C9By2NG7zpE75XPAyDhJmWr7JPsCfgy8fT+cHOydfpicme3xkVVlzQzxkobEyOnMTj1ehdxMsbgI3yyPuLfIyDaoqzq6Mu0DQMfM4q3hZ1kXFIzryquQFc7+Lezin95Pz4TgeXucsyzPumE+ZefmSnePGPGLuTsbcv/zRJnMPfeZW9z4RgD0TZrOhb7MLYHcRZ9H88mFe17E8P8lDOCqKxY0w6N+J1btMbmIgGDIv4rdeVicJ0GNfv37em5jW8s+j/a8H0zl+usjVymRuzmBlHHIH+T1n1m9w6IhdEPf3cWWcwxhRZy8mrG/Zs8zuswucNxZBDFcV/JaXmhF2HdxyVl3Hgl2W+Q0vbUGnD9ger4LwGqY4C/PigQVZxEp+mefVmFm9RADnzI2ynB3uHEw3Tqcnn3f29cmP7D4or4RjGiRQUw6bHaFkQcpJKCUPoiTOgBaHdcu96Z+fd6eeiLz722hFOgHVEq8szpSUblPez/xtFuV4WxqzelIqRFgdaDokAtOSRE0pBdZhyTQikCqwS6YxAP46VJA9hmexOHLDqgTNXCpDYRVKErTmD0ev4fMaLoGfv45wrgS5MHs2ZPY2W6MoLf/f3Yf95BbbxDHOZtxIhNwD0vnNWLHRh9Zw1l2KuO9oSSlI8S9dIWc27DkfuluBu7joE7vhNQ9v5qSvOeomuEykohpahVQ5cz+z0ZutjdEQL313HSeclSQHeT2tnjUr9jzXW6FWOn4EQgM32tR+RHduxchsZ918LSk7wepM80e2mQYP7PKpKUuRDNgJL4K4ZCh5adZxNZDKB50jmbkI0iJRGroET1XeCT9Avsx1r3gl4h9887V0dQwHzTK5DjTD/M1f3712cNaIIhYvJiTvSzHxN7+AG9VZNXnjj5iogqoWE3RpJPR8qbiJiw5hl20i1e42MOSSV3WZkT3ROjSo18OtTfbO3xqBhAX/zoasyx6cDWS6dH3HcUhTf8ODadFSUzHv/w0PSpK4dJ7iynmRQ/glaaY3EYjeLTCgHn09PDONc+b+wFAKxuzuNMMQPsk/lZppEI7NwNcywRZgX4LlGQWkEqIQGdmAHeQUv3gK+gyvIQWU7FXc0GxSyMo4Pds5m55OvLLOuolDVLwQRgk8R5OhAZNzGukEbPyGe4o6qWBFcxtLEiTx0xKQPoxNj09JngP2NEXhPwOe3Rrxgr2AuCvmd3kZAau0CfMNkiGWl2DfcwpNEKrjxQMaiR5Ry8BXt/HeGYkozmq+DTJC2ucNpQkjb87rCiTbIdES7fVevaK7M/gtf2ibINpSvczXtLV8Wi6es6BE5RudKy6Pjs8+Hx3u7M/psu5q7bqX4IE30obUgZYkAmpTPFM4axO4jWM2yQ6V4IHZYvDS7K1pL6j4BG2KRwzgAGgLTWnS7mxwARsDQZxsoQAQzABTEDShGRSCaQ1NGUhHH176GKo4V/ODJL9SQpGpTzHa7tdOGxvEDDi5zCUg5C4NoCqAYVt431oTGjPPsx1k4T+J1teakdfPiyrOsyAh/aj8RzOQyokNs8OhnO+eShq3fCal2NnzcqQV5qP3x6JqvYf1wkg7CZqalLL4xAbKTZy17KU9FdXI74u8rNino4Mp+Cv6+t70j887h/OPJ0eHZ9PDPQw/hO6CsIrB//d35zv7+5NdShGk/OeXsPqSYQRJxK6WITELicrEK6LTwEJrxExMO8gNWiAH3CJRJCSQMAlKztyPGrU2d8DVKUSrjvlhRHwacyD+WVNIhnDUsBvyYJVMX3dxdc1EHeUQ0yD2VQGiwihlb4cQzpGiEQaCQ2b13RWEHQNBmQMoGWSfhhXZPIivc2CZQlZeNO5itnHO2N42ADAQoJQ4W5KJXOTGdQVgP7hrraiBMlImrhHrmDLli4SDXjeHhF6sIYbmVGIVgMxd/b58zkVVBgWzpUJsdjY9OTAgdYAoGvaIqjzi16GCQMhxlRfrF86L7n3DPC1ykBCOK1M4hZ8FeJQ8AJNIxu8rhWgH7CyXUhuT3Du0GM6b8lDMfJCFr/O7ufxA9xuhx8F0leeJQ5zjL5z5fTySU5qdRxmP5xKVoIsDU3OV4ngJtE3rd9rRd2SWaG0PcDsIZE46X4swZi2CK7DvJyw/Iu1Hxea56/4l8uziUXHySCwSihsMBo/WkhzS85j3uOp4yeZro00p/no+UfFF2jfEF50hfpbXfFU9UdZf7h/tfpnuodQ0ETkyeYAEz+95yBaEZsjSdbD93ezErjW39k1DicY3G6mjvrgIQh2VJCCUWZ3uXsUpx3u8GSrByRVuUMQupEcB4RLAiYuSFGimLjoJL5n1x9HR2enZyc7xk+hlYLiGKG577gc2PTk5OvFeCG/QZ70YIuashyj7oj9z2KDvzXyvsFH9GOVgjyqXVMw3vdml9cfJEVSd8897s0vvxXcfSydCYHNI0bwEZF4kcRjoyja4A2T+0Z5VAJcN7xjsOMaAD/kCAhZEj1evtlkSXF1hKns1YS+8fYC8vBwz4srDECSAYNUT9SVct2dtbrBNZwMKH7HBzA2Au+/VAutNd3RlQDBGtLJgPUXfYUUJobk5zmQ5uDwyAf8WmjPBMITSXdz2LiZb2XBRMNw4lDnk57qSC/6DeqTNrEjdnYAMSSONIRVObBsQR3iDwqwzIa0cSu+hhEr0228stNnlSkOXO6W1ujGz9LyqPFSItGkeIB+uOd45+wRwGv+Y7P92/tyZU34zrea3tHMbN+MPrEZbBkkcbcRzv0NscFX6U9w0iWRPfkMmySB3KgwzIGlQkJvLDR2pFEkN2hITrxalR0NeEl96cp0XJrGrVrAmWmH4lZzcsdt0kAb38zTAaEZ1wvD1uzdvNzsdHM04z6hic8F97xTjMtSpS+hYqZxQRboWdSs+jIYPQFB6K8DICpHY7tHB8dHpdP75YOefIFXq52iVhYhdm81jdUVXHWu2B6j1kLQ6600MiCsd0CUeaHWEhqPP/mPnyxRgZyL405u5iw6LHz/vT83GVu/KuOLzOE3rqqm7VVEDu9xY5gctVPAZgm3+euXze7fqeZJhiGLX7Kml1WoHbEp+uMpqoCiDah2pFOjNhFbUfSjpopeMhtrsG866+Vf3FGTWI5kVBAYbtiJXXMcp2W+nZybNFQJ7EYQ3kOIk82Ar1QNAkqCosCZfwxjKWKLi5goMDMgv4qsaoVrQcKa3qzvIPxG7gmyHPcPB/ULIns86dmmyV08RD+oItsjtgzh32mQmATFFiSZwpQ277vfvrC4isFOjHXpYMA3zwrpMiBtkwgXHY8BRUeaYHR4l6894NTo3itYZhz2dY5pTGr67W/+HnciYwRPyW6IQpsV/KUulo4c6nTc048WiBlQmNCM/vb/0vM4+siT4Jv4AqXIwtmqyVEKHELQRpMGPPEugMr0fYDdjHi8gfwa3ECTRvSbDVXMv7YFkcIJDKKm6PQDqx8m6kRoL3qADt7A9OrGWXZf+xeuvPCr26zQQN2z49i0kojq8bqosbBsQVWobTHdPpmeycaCqUWZ+s3B+MjCfVaWmnIHSkXpkLmRnD2QUeuC7Hggw44lXBlmUpx46Ehjnh7a8IwyNSL8ZQeW5ojkFw13xQKdRsFwbNZSIZAuBJCQRdRdm0T16PbjV0eHeKXC3NXScNj11WnRNjuJXsJ+XAH+o+KGuc1LjENx/ZoDjySDSxIwm5MjCMuVpXj40EtrFxUAFImTA0uCvHALrAyIRJPy9zkswG2whFgPHNGR98UY3sWQamRPI6LQdPt5LJPv+/XuEmTeQvzJUgcYiKABHdqybMZWRXIlYnhgZXAhsg07oHgnWsPtperBzCts6eMlvIhoIhgcZsF7kgJseJhhsAQh0rJfKuWfmW2G9A2YClp8KhD84ADfQwVpRd11NwFk3UlxOmn2yry7ICN0Cw0YaC4GJwnW/1zGv5KC0V9kuITvQXLyaQMKlA3rWEsn+4x/yxWLVPh3gsLJaFYP17rV+IeCOJCJbIojTLtIWi4VpRyQ1Qu2SE27UTq0+ZVLEVJRmiM9zehHp9ikn7OePMxdtS5QNDYhc86syv1uIth/5NMY2i5EfhDKQ5l0IXwVEsCLkcH7bypQt8ZABZqfysNejS7xn797ohp0BiAPvh0aXYKMXkjuUgIAeQvbLZf+XUw+SdXMRBwtOdWlTxnNF8wPbekdtbAjwXc/GEUJEepc6NsmvrsAZ3W7XgZkRTzjAeqZXQ7Umu7rgegsQwIBNswQqH2rg6l69glidKrujNc1GXUwwnTeGJI1bdjTUGhBml3OyO9hGkMxo3EDqed7QaUyU0IKy9IiLsIwv+Zyutb6kWx3LKlsjAb27yuc0bGM56JkvTc9WQYRM2yHzbNilD9R1u6t3/m180XfGvfPA/QE/emPm/NYb9B3PnPnmmC1N6uXBL3M2MqE0k+05/HxtrrBjSJyYy5lZFzMYt+pig81MwbnAz3NrqYSEHYANtrqgWWQEp5fUqBUrHERCcgv+uliRstYc9bmPUkVHl5E1DNbJU7zX+fk4zKoyGV9ceN7VNoOR2cy88Gazl96VraphWKrerIpAoFmLiG3Id7WOUjo9P5UXrGVTQo+le2L4t3b3v56eTU8Y3l1bEwhEC0AtbYLPUt9j7F7zIKmuH1bUAu70ZRo+Qg7BekGVrFBY8G/msIAEP7+G8rx5E2mVb/S6JcVoDTspgAQW4gbNV4Lo0M3Y1laTFHW79ZZZ9rcZRgC7ebWEhY7xVw5hJ0iogLt84rewYjTUb7VaANIJuxaqGx7C+zaTJjpzxrJFTK8qbKY7xl5hr6WS9tqUT+jBiN6LCPeoZEHPIB24o6ECrYajH3g1oL6SBtwrA4rIRbtfPxeArbHe1uDRHw6dX1AOj0/J/ptYRHmnWzDpJ84giiCqCTaH+Pu+BzAZY3VwnYtK3OIb4RK7ay5FLRxcmW3IOD+HqGotFYWx6w8HKzb5f/at5w8f/bejR39r5JwPKJlYvZgeatViR7Wn1adn6rdRdSNq6cFMntyCfVd59xgQ3jWkZvBjFCOBMEK/WYgXbbU56Dcgi96h8dWhsJ/VrE/ffHEptWufAjWlENW9hdjTVe3/jAXXFL5soZZ2NWyy/rRR1ur9WReKsBwiM9XGAyFY3oDt5Yof2U8HA0ZqQQjFZ/MwJFkfeHZT5jYXf/IIVQvVQW4bFuTG1A8gPP/N8i0TriL/Lwuzl8vBKe1YrSCGU8tfPtvUgjU0QIUFDzHD04YTyewuimC1YjDyCaxvl6Cdnjwm3Dg4hDOBsn7JasMMAJw4M/rHAUKBPgj0a9GHkijPor7N7HMfG5kOdqltRRAF0fN/fevYff1I/WpiD9gxxA4otAB4QxEM0VeC9DFiLxChSAGrwA0gsBYo3ICR/5WtVWJpObDxJOAA+LCn9zFqsjeEkwCWPRnJMxfjDVT8jsZVug0sFd/apOVra6sLDP+S6bGr4OsKUaNu5Xf1SF1GMflJ5xF73mLiP3mZkVE1CBMMmGuN5n4zIHF3u6DvAmisi+5ACdIH8s3IAsoFuGY7ACnAjWJEOXBjvUvVOS2ZjuE/rrdSO7xA7OD0FwJg2R5ADWMXAF2IBDrn6C2QKKIa8pzTSMlaHp8c7X3dhSQs3yhdS02tOtulZztKgCP5+tHQsO1Gh/ppW86Yqk9LsbSP4dN1e61WHn/kIGZeAOVHzdmg72rpYyKj5z0CagKbHK58PPDHxAiAeX3SelMZltAC9or5Ev6o5x5q2P4Lt7vYoOUmAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
