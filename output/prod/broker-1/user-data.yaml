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
  content: H4sIAAAAAAACA5Vaa1vbyJL+zq/o6PHgS5BkexISnHjO8YBzwnJdILMXTPwISTYaZEnRhUvA+9v3repuSTbM7jn5EKxWd3VVdV3eqpb/kMRpLr6eHI2HdhrHudgb/74/Op5+OTs5vhgf7w2jOAqi3E8dNw/ufHG4Ox0dHg53N2ZOELba4mlDCN+9iYVx68xuHTOKPX8gGh1D/LbZp3cPQS56G8uNGyeb3sepR2vE5aUwRKOH/4YCUxt9YXTE1dUnsdwIsqnnz4LIlzM93w2d1BfmF2E0eqAqbM+/s6MiDGn2wgkixcWlaIy/7e+BYldciednQRwKIy0ikd8EmbgP8huRFV5sGZgdRFnuhKEwvYX40O0KG/PsSgTMcJ3MF42nnrnEZDwLcQ39tPmXENljlvsLNw8F6ECDK0vpX7oQZjoD0+cXo4vxuaGHi2iKlUmmnj994h+Zn94Frl9Rj9yVjTyT5DDNzI0TKKNQ++HEFiK7EaYrjPubIPRFFvp+Ira7n4QXi0ZX0Az6HfmG2KwpT2z+33wWUQ7tldwyOUn7166ktyZAHiev6SZOXqrGjRdJDOXSWzUkTegcA4nvqc3zG19E/kMuUp80b4mLWCp7wMdYo8snY6wz5ORF1oZ24vupfICQT31zaegpeRyHbZaRftHbvw/61WvN5rNwb3z3dnoXh8WCHonvqRtHOYzPT7GH0fh7uaqjtRDMxBtRWbMwSJFTNijjEwkXqYla+iJz5vCdNbGeabdnJcClaf6ZxdHVs+LtmRk/Hh2NhWVZz42n84vx6bltC/t5qT1QbUF+uP1OPc+CikntmGwCWG1IR9vchEeZP0krhye7B+M9UtyVZFzIkeGjn4Gw74pZGLu36z6EpV2DdfOp2vCVWNHTJ6c01DPKo6gfqZ85LuKINNPh2l629KnSXlVMAFsOWSHMNvWzIsyHXYwubr0gFWYilM1jaBancloQCakGMnLe3hK2n7v1veg/y4/uNspjfk2HRM6gOPTEVgCPEXd+GsweSbV6RE1DKFOaJbMKosIvVaZFWqWopOkRrdrmTyenF/snx6PDKbNBR1btQCuvU9+5BV3lwKmfFykkluQ2ZPTFKw698xS7mj+yB9GksWYZI2wcEQVfzdqasp3cH1Lshc37aQrFzvB7WK3FVE1aDECUXrNYbBsgioQzR6BXbzZYx8qWYBv93zZ7cMLc99UMK4zndY9iMorlOhUt7oayf2Zu2GjllCfMSPTq9MjNIUAzs7/XjdW2m+2Ndbd5Ves9xZJSSJzkQRw5oTpX6QYNfgcXYFaMFW5fOgpbAZKm1G1tFbu5OkpKtWGQ5ZUbiJbraUsnc5G6z77CsKWxtqHSWmLAQeQpGeByw5fo4Ojgy/n0aHR2MD4brvsCHGfh5DDZ+cY9NLK4nWVTxgtpkeQyh9fO+wECtmQcnSLlBU4oz1QfPsCG3ybt1bZUoQgLY0+YI2TBP3v9bWEe94SZP/SYQJuARFN0e01xBQUg4HrT68dpUQTeinF6QXZLmZf/4uivw9vAo+xZiW/m4htgxBDH+sfJ4bej8ZQeTeIM52rGQCScqYlnQI6/YeO+xBsUYgmHYJTpizcAN43mJGoStsEMtkGJSjIfsUAzBFsCsmKQcp3Gt37azJgHS+z5uePecCZE4n8UTuSpbIjjb4UZ+AeCiWJOAVvn47P90aHe/Vk8OOk8a1fGJF8YNQVFzsJ/oSA2JscLgwjEycme9sZ/7O+O7cyzH+68JR8XBUyaTAFTKu9u4XeiXhk2oQYeb7TojQg8081TqPda8UEeJj3PFb1u/x0eb7ArPf7ap3eI0PC/SVc026xJoyHZMKQy6zIZKqJhGVuaBRFXrIz9oKYupSlpe8o6ETOw5rJr7jjm7KrTJAeQiZ/VNiWdONfhq/oqSSfyKIS5L/rvd7b6XRJFIrOUpZNaq2tpxc5s27SXJG7N2qEOGPu2tvZSeVJBUE/dvLSBNeThZMBSmnG2noXzKK7XjU3qyhJnfuIgM9LRSsMLckvrFiolQtPMWSShv5pgryn9Z/IPBuUjuxd+wAgAXOd+ngU//e130l/Jp8tpLbXeFr3tXz++a9NbFsbzEGmHfErX2bC3fQAvADYcvu/1Fb6j8sQnYi+nZrdBUiNuAv2Acn0ZjKjKCBCaZ5JBv+vubIuPvZ0+jiHzf6CgqDOJ3UGoTrnXbrfLI/0LTowGTzeUCL2/5EQpmyZPFzR3msSIqErhJXZBjDz5dnxhcOXDOA3xABZTvkBMrJVBclAo1JpxTs5EHHFs4cKPDMYSRzGHIn/BB+/eILan4m1QUtXpARwyFgdccGFEK+aQhMUcewztIkttHrLD4NqWM203DEw1Q5QgeoOrBioZzB/34m5hLZyH6cIhmM3a6r77+P7Ddrl5vcbwIzZuEyH6Xsg9NhQsk08lkEfIzZCEa1ChQoKKIwX8FVcwH00Ctp9TLNw9OTo9OR9P949G/0Ao4oQlj11NpJMpCQyU0KZiwVjdSK1BCVZbY0h8guAj18gymGdOAY4ysnbNxe+jgzGwVgjh1mQ1ZzVmv+wfjjUSp3NbKV/U0dV2YJOCPVU6DjJTPpgKnsG4EKSIUkJgjQ1NccA1H7Jor99VEaZ2bCuln46vMvywnAnH4pI5z8xuggVbcS2lSyFQKiSOe4uaSYuAM88fUR47SU7xZqXerR26l9zOYS7YZBbMC+otODUOKzJKHvnHE3MUUARvrIdZJjinrdbTZb3UUhs4hYclcrkVxO2qfJK+XkL8PFj4cZGL94uSdfPHD1EkHmyOZ1TDj7OydeEWyKfEFTFjwq0EOEvSeC6NqyaDt8oqhK0RLOmVnK4v/xdWExuEN0L2P6bhLpJ/Uoe1M3osFtOScjCbFXmA6KbY+SuZ2WtqK9mi8Mx8mmbmw+jy4ZNSN4LKlrNwfsYRkE7xYFGUngazaRE5dwiZFFSG3WUpX+U9MLzMR0DIV5MgYSlV6nCotK1aKUzobdh4qjvkL3Znaasyslg4yNbdDx82qCtRIPNWhQBlJqbNpel492x8URWnClgL43uD5gwt40VBZcg3qHMYMJjis7ChMdeGR9tQZ+SHdgpoEC9sci6Y6W/1OkRVitSRqo3SoZpZuReFr+SR9+QAuDK6oZQmq1+lM9ni4UpFBomslKnVgpQnx3vn4HSn225XSayGWgjaRDH1huag4aeo1bjBx1A5LGjIErsUXjDkwOriDEaDo8gEtROLxJIloexpva/l3RpLilduspRO2lUdGjnHdJLAVIkF6dckbJ7lqZOY1NIDn43fT04uzi/ORqdrZZbq+3lUejYnz+Ozs5Oz5zeZbXVEK0B5N2kRFr3qTNrC6tiTnp00qSilggwrFLpXZaphT64bv5+doFya7u9Nru03P3oGpxDCD0XkUWT3kzBwnaooc+4BWb80JzkwJDNjnyKhB1SnotCF68Ds3779JEJnPqcg/3Yo3tiHwIDIa4J5s+loMpDNW1lxDbFbje0tsd3eAtzPtoSxBaD3WU1ovK+PLnnD8fEedUdmoqX2aIskBdYptzREjDwm2P9EorlTR0hSmZVUhlg2ITJ8PHBl4fv6uckJ/89RaW8nEiteDrtaBKjjh83mi6QJQS4p81H/WaYDZMEy6JcrzVxFfhXOuINmBqKhZ2gTl43dJr9HnKA5p6OLr4CS9McQ/zb6YzTl1r3RKH/LPN+kxfQDGqkxyWqp0joCBzK76uwrbkpn25PP2s9k3rdYKxINTVmTtVbRlwdZUX3+/JmqxlsAsojijlY4uVZblo/lmAJWpjyWtSgLeIDAyDvUt0QY3P06PhqdY1nNKHplUkcE8J0IPp7EMI7HIaEOSFkL39xt1/6tQYlabJr6fellqjvUNcq5RcLB1EzIlxdBlpG5muaPIvBzHtRRTxrdwokAVDRM1l6f2d8PRl8ORtOj0THg5Nn0dHR+/h8nZ3sEnQE/HQ/2MCDHN17mFEOFEIYBZnY+WwggLvMAEZ5N9QYRb7DT7XZtFQ8zMVElomkCWTgmFvqRy53an7dfMT2rAC8b3Qrv0jXJDv/7AJZ2fnGOVFFSRAySaWb38Nv5xfhsk9f+IQPjsG/1re4msmaRBvnjaRrnsRuHSIiI9N/O9i/+a3p6dnJxsntyaJ4ejvaPL8b/ebHcxOmFuzhZgMM0GxI+0zKrin0smnuI2m+enZBq00dqwUCKptY9XX6seG9Bmk999nedptWjBr0ENBcRxdiYmzD1emooXu8KXVUFnKAGMzDJdJ7G97OsqpvWMVRtOnFFmp/hYBCqEmCTxPXBQ1V0yWrfFYi6qv/YarEwn8XH91R8lsgJ1QDJSj4VUpEKGI9CE/WAK3657vxybsNISpHadHehFGBo3KYo/yZ2PnIpDiBXT4o0whWLXlfbPIznZClm/T5MGJ4f+gjQQq8YCFWNIrbMoA5LjKMQfsaFp25GlGVQ7QJntemg2CkSNg2YZwzItsgQaB9yoe/YLsE92NEtOgZE/1746SP56wExaVmW7qEqkjiLusAMQLAL11mYpTcaSmOZlhtTZ7pdKyWIETpXP3PT4NqfsjbWJ3HS4LA5FPJ2R2cMCcMljTye8qsm4QPb2DTspgqzNMFoqysvyKyZ5wcynGpl6/L74KrTHrQuHfMnfrQGov23ltVp28akZwzEk8H9aPwyJn0DmVo2mOnxnbGUnW/FkfE0MYpkgneNItkSEyPz/YweLxtPSm10C7Ulllf8lpih1098G5EtaZAIySX062pplI15CVtZsqq9odVscItXiSUTGoXTMUl4eTlwozwNB1dXtj3/JDAymRhX9mSyac+bCixhqmr8JU5GfpJ5Yotyw8pBrdxtq4RcQSzCJTrUCZJd2w4UohUwUOGhkuhJyzAwb3wnzG8el+p6o3ZPWHLh+khtMwY3mcIQf/FOogmEjxvgtlpjqDIEPLRqOOCTzvYwEdMpn+C+nOt2dsrKXd8X3IlG8/uEIkmzbNxiIpnEnzECmRMyoLhe833M6Xd1w1lLv+LGjuchLGRc4qywrE9L5smJNN5JeyCvP/jCT0z0bQhy5As4phuueocpguXnFupWCq0OpcfsjtqR1LA16i55SUGj8aTWDcxe11qK4f+I761e97n3of/c2+m3Ly2OKI1WwL1jNbmtPmhQj7ZR780qK+AGMd7G4R3sJo/rWwFq3SAywT8IdHG9wwVo5MqI+IaO2a4nBlUBwvxFa8d67nW77V/ojHSws6md+0/G20rfVqfswfAlAd18MQxZbSmt97ZpKn8qIBs7JQ1VhBrllwOIGvIiUzL5LxZ2fCWkmyhUSjxVgFK7CF3bv1r9VKp5UVAwYpVXpWV1BmU0bEvsxYor+bkHdEoUHdcXTnllKQWw7GbZ2SoV8OKKtCALVS3gEnSxN3LrjrHU90avYUAkeccmmk9P1jmvWC45FvMXKvISschESQUGk/gupXxeciZZ3iVlLJcCIwT1dhnr6penjJOtY+wK2vqetQIswD7qG5jOqUPooAP1fks6QHRx5HVQQF72qFZt668g8A4zmuOHgDTe6rabHeCptZE4Msl7i9RvazhU3fRrd6lsqNHTtlEkFGal3ANToe8l1Tr6Y45VfXN5lw1fKfkk5B9S4bAAzvV0AUE3u9mw9+pnQDK8OW5IIWqlF9ApBySZakLHBB4skvpACt1hk3JkhgIHqqgGEI1NL0hpQMNsvfZHEafFokasZsrPK3VueSKKL+lB7brgNYH7a7NBLw59/ksgfHUZD1lq/avrEPC9wl1Zp4f0On02jSdUAHvfdpFd5W262VCvlqu0Q25AmICULslbI83V0ho/sEi9Q7O5Yl0Kd6m3hirZOfJ3KNibZquyluefMQ7YTyDKcylBx9TnTkmLP18rYVtG3VFTfsfSG7ByUSfo3WBPZavBXrc9uyH/LuVqXiveil6Fj9TXSlzc/y8FnK+/wScAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
