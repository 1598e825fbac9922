#cloud-config
# kafka-cloud-init: broker 1 of kraft-prod, kafka-1.example.internal, launch 7ce68a32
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
  content: H4sIAAAAAAACA5VaW1/bSpJ/16eoaHQiy0GS7ZOQQOLMcMDZZAOBAXJeMPFPSG3QQZYUtUQgxvvZt6q6dbHJzO68BKvVXV3Xf10UcZ9nRQlHnz+czY72Tj9PTse+KEP/NpjfBm6aRcKfZ8UiKMs4vTZ+BHK2uJ3LWZyWoiiqvBRRz4GlcV2IHNzv8h5Mq3eXJdVCzKQo4iDBhaEJj48gwpsM0iwVjolrnQtNeP4cLuhgFoG7l4L713C0De6XIbjl/ZAJ4Jkx2DAY2nBprIx5nEazq4dZVcXq/iQL8aoolrfS4H/HVu8quY2RYAh+JO78tEoSpAdfv346GJvW8s/jw69Hkxk9usTVygQ3A9wZh8Ihfi/A+jteOoJL5v4+Lo0LXGPq8GwMfcuepnYfLum9MQ9iFFWKO1HUjMBNcCegvIklXBXZrShsybd7cCDKILzBVwLCLH+AII2gEFdZVu6C1Uskcg5ulGbwZe9osnU2Of20d1jf/Aj3QXEtHdNghZpq2ewoJQ0WYkMpRiGCKIlTJCvwyPJg8uen/YkvI//+LlqxedDKvBXiVCvsbiH66fAtRBkJzmtWj1YhjtywLFCdV/p+pAAlaQC1PRyMXuLjDd5Ij7+P6F2B8oA9HYDtsO5MS7FgKvVBRxbTiNAceIh9ykPB1vyJJIOOirR2lJepM2hHG89cDNydwJ1f9u23sDLCGxHezlhZM9JGcJU80VJDNleqB/cTjF7tbI0GJMSPmzgRULBcSle1bta8yfddf0VCdvwZlYDuvF37c6MypRZUyrobWcoQEqq0ZpV9ZBE8wNWmSynteHAq8iAugMyo3CsuPaVLVCGRmclgkSdCdqS+wj/oU/zHUA8cOPgDzQ2uey1KGf8U2y9VFFKkNtt6+rQPw+3f37x06K0RRRDPx2yNKzkebn9GD6/ScvxqOAJZBmUlxxRtROjpVnkb5x3CLmwT1e4xdJVClFWRGuSvvI8c9uVgZxveDHdGqHQpvsMAuuzh3UimS3foOA4b71/wYFq81dTMD/8FD1q5tHW2oJ2zPENkZAUvbiO0hpsT1h1//XJuGhfg/iSUS5CDvWYZkY0jQFueF/HaFMMplTBHl5OQpYwVBQIE+50HRxlDi1igicMbROcCXsQNTaJXFhXxJhS+fzw+mox9JnAw+ePT3pfZh9PjL+eTLwckE6N5EJYxEj3cn+0dHo732RVZEhWbbUJAjOqb8P75yCBQhCHecoN54UdWMBYDBoQJFvo5UKCDNQKT3JuCMJazSCBOqayBjhomQSHA/aDi930L1bR7gSpgDjDCJhhZSG/QVVZRpSoWfsTlDcgqylAbqLUyIKiPFvB6MAAfd3WymREGUmDADt0VOo5BmOsY8kGWYhGWCdkZtdXZXiww2OfI3tn53vnkzDSQ3Ax359J4+9ZASOJ8gRTSUJOJXOLLdSVCO4pWaWqo+wXIG4JEUyGJTASC1faAHBGsAZl3Qb9TgRmxowp4/pSLsghysJX+bTifnB4Z6H6olIY9pqqu+H2gyDLHZZavC5zlXXnDbJFnqCFa15Y/w5+5iEBdQI6YivtSJywPzjOltV22QIcW0HtTXUrRg5F8k/2YqQfKQiMXUw++LrMscZhz+kVv/rE7Uq9qdh5B4bcCO3wk/mY6TESBtE3rH3yi7xjxHJ5B62qYllEhM7a5+ZYESLVklQyu0Z03WH4k2o+azQvX/Utm6eWj5uSRWeTk4Hneo7U8O5+cnPk++I+rTlBsv8R0TIzUkcG2w52m8nSueBgOlofH+58nB6SKS8UcqJXxA0a+uBchzBnmNhwZjw5MlvotosSvgnRoGlryodkolcwhZBBi0CpfGm/Q9ZVzN37UyRb0jGaXVVKOBy3AaadkROYtCMhKWIZYDzYLSvrHE+mdMtSvNERkGMWWbEdCXSys4vkDKa5e0dsQKbTeyB3itBKsEKRdy9DufLpNizM0Omwsj0/OPx1/2TucMUNkmg5LV5hLbxX0qzQAliJiKHzDFwxubUls05rdRK+P9iB4q9lb03BQijGhG7otFtioUcoA4/ZkU2nDLhKkl21xjQQRyq8RRvUbUoJ2E3SB0fvnQyo6hNDvvSS7XgsIzWh7vs616F/EDOZmVeWlMOzSoHhEhm3pf+t6oO/bzkYM/FK1w9oySvwsL+MsDZKOX1v8Bn2a2TA7HD71e7Y4ph+lxc4ZjE1tMEpZSSzL1sOhF0a1I5OPKS3Lj+BpV3ZQfR1I1gmWzMjgh2YPsRzrmDJPqmvMRWO/koXPS34SX/lqnx8msat3QINiBMuEye73H3C38BbB/WwREMpxDTJ4+ebV6+0mtbcQLlIuEF2U/wco+iqy1G+oMRQjSKJitcHb8NV8GA0faOb6KPp6Se6yf3x0cnw2mX062vsvLNq5jTPqTRRgzeFdLaKrrzXbC/R+TGad/SZ516oGelUW8L4ZurMkW9R3/7H3eYKxkaAoG5K58w6LHz4dTmpgXBkbeYIN1KFvcN/Z6jKWrnpwdTBheYalPFHJKbS4+tC3c+rEjnI4GuhqvDHOWhatew+Vu5iDnP2rYSty5U284MKm09gaxD3Cdx6Et5inFO9o2PIB64ogL6k4XysUtGWj/PYavQGpz+PrisqroGGsPq5FUH8iuMaURX29dz+XwC3eegHSZKueJh5UER5Rx704c9rkpUKMY7eMFyKrSni1aNh1v3+HKo/QqYx26WEOddUWVthWEjfEhItRAshRXmTX0ujwHa2zh8J1iDW0Gu66R/+Dk3S9IRIOJaYQLvL/p8a0JR6qxayhGc/nFRZQsmbk11JyMHTOcUDgM/OHRaVAjyrHS61aRIWtYBH8zFJs7qt7j5qXWTyfVWlwh/BHuDAerBq52qBAt5ICo7vs5ncaHOh8w32E73XKDRpUjK1lN8p+8/srnxN5tQiwYR28fo21XIWtZ43OVBIwVS4JJvunk3NVFOgsBuY3i96PPfNJNjPVG0w53CW78A581FHoY4D6qMBUJH6BXXG28Cla0AXft2mB0zMV5c0KGc+VzS2EQPkD38b4tbZaR56qOVhDqvjlpKFinQtso9dDqY6/HJwhdzsDx2mbk06TTp18mlHFfI3nRYGpkjsWnv8kFS2h/FMDw0shRQMMDa6ohLQQi6x4aDS0T5uRSlBCAIvgr6yIywfI5kz4e5UV6DY0RMg9xzRUK/Cq6Vk7krCAXNc2ETvQRbHa4QZ57Or0gc2rS1WypBbEpQYI+bP+OD4+Pzs/3TvZSJMG1QVYLti++x4mp6fHp/4z6Xt96MWYmqc9mtFc9qcOeH1/OvRzm0oJaljxjJ506eLC9KdX1h+nx58np7NPB9Mr/9n3ocmJg/ruKo0I0UWexGFQDyWDH7fYWtrT0gbb8E8wTcdUWWBhgjGF8fDixVtIgutrAvYXY3jmH4oAyewCc+WTniUSLHuyukJxe9b2Fmw7WxBHcgvMLdNBo6sN1qvu6srAvppK1zn0NH0H8gK77OY6k8xkAgcl5DVnEqgbZlncVhYTVjYKioEfh6pY+bWt1Ib/wzw1BBCJTuijCy5irLnGtr2WHlGEC8px1HerLID5rsH65pRbMuBrZOOmxY3Bqt/XbqzaX5vfI2zQnpO9849j06I/Jvz33p97Mx5VmFbzW+Vymw7TD9REh0FWR5u+EVEwg+tJhuamicgD9VwHo8rvHmtD1Tkz1mCneP9wryrnd+/eUe16iwVWSoBUK5qCyFHj02ZNl0yuMscG5GJ4I1LyDd0rERv3P06O9s7wWMcZhk0WR5gQQYqBnGfoFA9jqi9Qyg6W8xziCZiX1KgjaGIeWEiyLS2gBHV9oqm7bk3AWYds2s44t3GuyhmS3ZyCfBFLST7tut+rWJRqUaG3ajoYFWsuXoyxIuQLetaSyP7tb2qSvmpH2rSsMVzXHfXptWEZhn4SsTG5Bm831fhNE5WOSirCEezVKCjqFKcfVR1I1dciJfDJeFLfHdKN4dcfDS7beSAMDMzjs+si+zGX7TBus+JoNhM/VGvPUXUYyTnm8zwUeH87x1Mj4hAQkLiV6vVYiHfw5hVNMLnKwJKY5COnS2jKifUsdktYFIfw21X/tzMf69NGEIcmJVpoU1U3muZ72HnDM1wsd7rZgVa4ZK9P6Wux8bvGcHK74zIwI5EIxCyod2P/pUaaGHZzVIAHkzRBWOfpZT271j1AZzzUnVFrNqp8TCVs40jKudW04gJ5RkbqbzXsRf+sRPFAfvmZ2PM8T7WAmhzqvSskuyjewO2F0USMcolZc2XjzVxM66CIhAyL+ErMWAPrWxg/GUPGoCZJNXjWp8tsxss2pUXffG76tsYbjgKHPblhlx/ILdpTvYtvu5d9Z7d3Ebg/8UdvF5y/97y+45vTobkLS5ObZ/xlTkcmpijVD9PjS3NFLTpzYi6nZpVPcd2q8i2YmlIISY8X1lIriaZcW7C65LfECL1e8mRErmiRCKkj9OtyxXZdi+mn4cyZjYVRWE71woTkurjYDdOySHYvL33/+i3gynRqXvrT6XP/2tZVAW7VX37yQFIEyAi2CBbXjNIZY+tMZC2bUmJXRTIlZGv/8Ct2+6dAsteOhwqpFaC3Nji1rOXYdW9EkJQ3D/iOwvkGS4xm7t8azuh1W9vRWsOgsxVa1w2aJ4wxSaXQzk5TCdaziTuw7G9TCnS7+fiGGx3jrwzRJUg4HV5thCfuGA3qT4U1851YC6II41ZyAjDWHK6u46T/bao8bursqhELTwxhWk9csIhbSyKtJjiT8HcS/kzC9b9OEzzq65T9dZbm3Xj1gyg9nprW7eXKeAbRvD1fj9vQdaC34z0OBwPnN1LN4ybZf4NCnHG65U/9sa/WywyR910P20VC6eAmk6W8o09jNA8226i/IDyylvrUrjsceCsY/w986w0Hj8PXo8fhzsi58BisrF7MXyz1Zkd/NNGPvll/GdRS8OQZ32TJHbpomXWvQYXdIOBhKJLquAHhzi8NSbjWgl6/aTD4YzFN6nL7yQhl84snbeWvCptNijaC/siA8NE153/cB60ZedkWVnVE07eAX9b8ra2fFNRcuVEdpjsSVILle3CQaX7UZx90WqIWhAL7qXqYqlj3fLuZ4zSCbwxuK6k/dLTzM45mHk9xL/vNGlomiqL+RwXYy6V3xidWK4Rh/jKlRp2VhIYGmjAXIeVzPnCqmN0nFaxWgCsf0Q33uZCrX55wleh9wTuRcj39bdEGy5k4NfonASX+Pir0a96XAuWK+tgqXQypJ3PoY4qtCZIiesPfXzt2v/4e+2Jse3CCEBJcJdh0YiOCAKoa1F2qtFCFcoGVCUqA2JiTcgPgmCtar6SximfTTcgB8mFP7mOyZG+AN2ERtrGSpS5hTFUIp66i6s8ZyvCtT1rD2tuqnBBcMb3r6mJ1RTVi/cWpa0dumOT4F00UTbDleLjxAVGBaxAmBJJrPXO/WVBVdruh72KJWOXdhQK1j+SblTk2Byhmu4CZwI1iKlRQ4vqU7vFbMh3Hf1zvCju8IHYI/ougV7QXcO/rYvkWEoHOPfURzBdRFYrCabRkLU9Ojw++7mMeVXN919KvVp3jKrIdrcCR+kjX0LDtxoa6WNJvTN1yMpb2CT5dt9da5fFnhmoWOVJ+rDnz+m6tfUpe/NGZay1JAz5XfQQb7jIjWLrXN633x7iFN8ALGKoKRn+V5N7zfwGQLkjUMCUAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
