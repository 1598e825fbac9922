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
          KAFKA_HEAP_OPTS: -Xmx512m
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
        # Aliases for containers.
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m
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
          # No underscore here.
          KAFKAREST_HEAP_OPTS: -Xmx256m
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
          KSQL_HEAP_OPTS: -Xmx1024m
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
          JAVA_OPTS: -Xmx256m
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
    SCHEMAS_TOPIC='_schemas'
    SCHEMAS_REPLICAS='3'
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

    # Formats the data volume if it is unused. Later it is found by UUID.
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

    # An unwritten EBS sector reads as zeros, or as random bytes if encrypted.
    # A written one has 8 zero bytes beside other data, or 64 bytes of text. Each row is a sector.
    is_unused() {
      local written
      written=$(read_samples "$1" | od -An -v -tx8 -w512 |
        sed -En '/^[ 0]*$/d; / 0{16}|( ([0-7].){8}){8}/{p;q}') || [ "$written" ] || fail "$1 is unreadable."
      [ -z "$written" ]
    }

    # True if this node began mkfs on this volume, and sb_inprogress (byte 126) is still set.
    was_mkfs_interrupted() {
      grep -qsx "$(volume_serial "$1" || echo none)" "$MKFS_MARKER" && [ "$(od -An -j126 -N1 -tx1 "$1")" = ' 01' ]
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

    # Adds the volume to fstab and mounts it. Docker requires it.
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
  content: H4sIAAAAAAACA5Vaa1vbyJL+zq/o6PHgSyLJ9iQkOPHM8YCzYcNtMZm9YOJHyDJokCVFLXEJeH/7vlXdLcnA7J6dDxOr1V1d93qrRHCXJlkuvhwdjIduliS52B3/sTc6nH0+OTo8HR/uDuMkDuM8yDw/D28Csb8zG+3vD3c2Fl4YtdriYUOIwL9KhHXtLa49O07mwUA0Opb4bbNP7+7CXPQ2VhtXnpzdJtmczoizM2GJRg//GwpsbfSF1RHn5x/FaiOUs3mwCONA7ZwHfuRlgbA/C6vRA1XhzoMbNy6iiHYvvTDWXJyJxvjb3i4odsW5eHwUxKGwsiIW+VUoxW2YXwlZzBPHwu4wlrkXRcKeL8X7ble42OdWImCH78lANB569gqb8SzEBfTT5l9CyHuZB0s/jwToQINrR+m/bCnsbAGmJ6ej0/HEMstFPMPJVOrnjx/5hwyym9APKuqxv3bR3CY5bFv6SQplFPo+WGwp5JWwfWHdXoVRIGQUBKnY6n4U80Q0uoJ20O84sMRmTXli83/ns4hzaK/klskp2r92Fb0nAuRJ+pJukvS5avxkmSZQLr3VS8qFJlhIg7m+PL8KRBzc5SILSPOOOE2Usgdsxhpdtoz1lCEvL2Qb2kluZ+oBQj707ZVltuRJErVZRvpFb/8x6FevDZuPwr8K/OvZTRIVS3okvmd+EudwviDDHVbjH+WpjtFCuBCvROXNwiJFztihrI8kXKw3GukL6V0idp6I9Ui3PWoBzmz7L5nE54+at0dm/HB0MBaO4zw2Hian4+OJ6wr3cWUiUF9Bcbj1Vj8vwopJE5jsAjhtqUDb3ERE2T9JK/tHO1/Hu6S4c8W4UCvD+0CCcOCLRZT4109jCEe7FuvmY3XhC7miZyynNdSzSlPUTRpIz0ceUW46fHKXq2Kq9FedE8CWR14It80CWUT5sIvV5fU8zISdCu3zWFokmdoWxkKpgZycr3eEG+R+/S76nxPENxulmV/SIZGzKA89sBcgYsRNkIWLe1KtWdHbkMq0ZsmtwrgISpUZkdYpaml6RKt2+cPR8ene0eFof8ZskMmqG+jkRRZ416CrAzgL8iKDxIrchsq+eMWp9zLDrfYPeSeatNYsc4QLE1HyNaw9UbaXB0PKvfD5IMug2AV+D6uz2GpIiwGI0msWi30DRFFwLpHo9ZsN1rH2JfhG/7fNHoIwDwK9w4mSy3pEMRnNcp2KEXdD+z8zN2y0cqoTdix6dXoU5hCgKd3vdWd13WZ742nYvKj1nmZJKyRJ8zCJvUjbVYVBg98hBJgVa43b54HCXoCiqXRbO8Vhrk1JpTYKZV6FgWj5c+Pp5C5K9/ILHFs5axsqrRUGGCLPyAFXG4FCBwdfP09mB6OTr+OT4dNYQOAsvRwue7mBNDefXdzPiiKcr7nEPJTXVO/4Xyj8IroO51SzqkvtXHxD8R5CmX8e7X87GM/oEVfEAbRpJ8ABXB+JOxT631Hl+6rKU2Kj6o9Vpi9eAVI0mtO4SYgCO9jyCgvIABFoGIIFgWcYGlxkyXWQNSXz4IjdIPf8K64/KLf3wovnugZB6a1Ign/ghjjhxPtmMj7ZG+2b2x/FnZddynZlQvXCgl2MgmJvGTxTEJvQm0dhDOLk2g+74z/3dsaunLt3N/MVRwilKdpMaUop72YZdOJemaygBl5vtOiNCOe2n2dQ74Xmg/xa+bsvet3+Wzxe4VZ6/LVP75AX4fXTrmi2WZNWQ7FhKWXWZbJ0HsEx9ikHIqoaOQOcCT2Gh6KmLq0pjmJ9BpZt4sxZ19727MV5p0lup8otq21GOvEuohf1VZJOlSmEvSf677bf9LskisJDGUuntFbX0pqfua7trkjcRivB7hGQ1l9Qh33Y24Jn3vXqylMKgnrq7mUcrKGMI4FgDOPsPUvvXlw8dTalK0ecBKmHekSmVY4X5o7RLVRKhGbSW6ZRsF7WLqjoSvUPFtUjhxd+wAkAFy+DXIY/g623rPQ2hX+5raXPu6K39euHt216y8LM58hvQ7bShRz2tr4iCoDIhu96fY2qqCkIiNjzrfI6TGvEbWAOUK4fgxNVeRhC805y6Lfd7S3xobfdhxlk8AMwvs4kbgehOuVeu90uTfo3nFgN3m5pEXp/y4lWNm2eLWnvLE3Q92iFl4jBahwcfTs8tbjfYHSEfACPKV+0rXrzoRaFxoqSK6EUScy5hdstchhHHCScioIlG96/QkbNxOuwpGqSMjhkBIwi7cOJ1twhjYpL3DF0C5m5vORG4YWrdrp+FNp6hyih6wZjdQLq9o9bcbN0lt7dbOkRuGVtdd9+ePd+q7y8juyDmJ3bRoq+FeqODQ2G1FMJn5FyJUpfrUBX+EtzpOG25gruY0jA93PKhTtHB8dHk/Fs72D0L0hFZD0Fs81GskxJYKCFtjUL1vpF+gwan9oZS6ECJB91RjWfvHMGSCLZ29cFsxc1zj7v7Y8N2CUjrXUI2k41cuw/cJ5KoaG01YOtERA8CRmJKKWEh9irNAfcVqFk9vpdnU5qNlrrrkwyVbmGhUo58ZbMzW15FS7ZZWv1WwkBNJ56/jXaEiMCDJzfowP10pySy1pLWbPwPL2+hG/gkkV4WVD77tU4rMgoeebiEs3J8nohnbuFFFy51nvVshdpacpeMccRddwJk3bVmqiILuFzHi6DpMjFu2XJs/3jhyjSOTyLd1TL94tyLOAXqJrEFTFjI3gEOEuz5FK50Brzm0/QU41gSa/klGBBxGHCNPxl+k8qoabd+2K5TjxcLAp0zNL4x98xzg7OZpUBYitfrycESzRW56zjOrVejoDQsPFQd/df3M7K1X1QsfRQ+Lrv329QW12giFVIlpI80+bearxzMj6tuivdCQjre4P2DB3rWUdgqTcA6lx7bfFJuJDIdxEvLsSNg8jNUGWTpUuuC1/4rQ6kdatDI5XaKineluVdlAnSe76Tc8naqlGaat+0ztSMgqG2CkFZytRqQcqjw90JON3utttVPagBAEIJcULDjUvQCDI0GzyhYtQZFbTkiBFCZ5lIWBM2AKpIf1eNjJrEvKvVrRofmkEeDZTu39VzBbXH9tLQ1okZ5csmbCvzzEttGkSBucYfR0enk9OT0fGT5kBPq+bUMDWnj+OTk6OTx1fSdTqiFaIpmbYIy513pm3hdNxpz02b1EpRG4ETGh3r5spypxeNP06O0FfM9nanF+6rHz2LUzDV3yKeU7IM0ij0EaumpfBuAfk+N6c5MBgz4x6jIIbUXaE9Q35DRLx+/VFE3uUl5c3XQ/HK3QeGQl0QzJtL9pAgm7dkcQGxW42tN2Kr/QZwWb4R1hsApU96Q+NdfXXFF44Pd6mnX4iWvqMt0gxYobzSEglKAzGC/6eGOylojslS2ZVUllg1ITJydeirdu1lu6kN/4epTPkhEmuhDWdahug+h83mszoEQc6omNDUVCVaFJYynZYn7VznVJ1jeO5jh6Jhdhi/VuPIJr9HcqA9x6PTL4Bi9I8l/nX052jGA2erUf5WpbNJh+kHNFJjktVSVUpkCxRLPY/W3JQRtqueTXCpUupYZT2TqIfIVWWMaK1S/JQ9yR1NOna+jA9Gk9np0fHejsJfZq9GJbayyfO9tl2zeU9M2Wns0uZYthfgHlmxOnoyPt7f2xlNrLJqIgkEXlykTprg2P2QyjpOVQmcB8ZGEFP09VnbNu/LkNMDjq5V7i1STqd2SoG9DKUk37XtH0UY5Lxo7lIeuPRiAAGDOU0KkO73r6PPX0ezg9EhsNnJ7Hg0mfz70cku4VBgOW8O5xhQFrCeVxVL5xOutracLJYCiMb+ihzPfnuF1DfY7na7rs6IUmuT9IkC7tk4GMQ+Dxt/Xn/BdlmhR/bANd5VnJJT/tdXuN3kdIJiUVJEQlKFZmf/2+R0fLLJZ/9UWXLYd/pOdxN1s8jC/P44S/LETyKUROT6byd7p/85Oz45Oj3aOdq3j/dHe4en4/84XW3CeNEO/ADgK5NDwj9GZt3+jkVzFyn81aMXUaN3T/MMSNE0uqf5/VooF6T5LODgN4VaP2IPiv3sMktuF7LqHZ7iEz0pokkoESOFLaBPpJu0yIepHyCVVY2H6nh9gcypJ1+tFvPwSXx4Rw1YCUsWSHiJz6ERUaMGdItmCzDZF79cdH6ZuLBt2Sa1aWqu+bYMKNKUfxPbH7gdBUqqFzZaYdRuztUuj5JLMrBd/xIjrHkQBUiywpwYCN2RIT8soA5HjOMI4cHNl2nIy1ag9ulgvfHW7BQpWxRelaAXWkoky7tcmK87Z+Ae7JgxFSOZfyuC7J7C7Csx6TiOmd5pkrBFXWBGDrgFmpVkXXMRtjFYLy+mmWi7hrCJEbJrIP0svAhmrI2nmzjxc8c8FOq7gsn6CuMqGnky41dNqvGutWm5TfHp0yccpA1WW39sgcyGeX4gx6lOts6+D8477UHrzLN/4kdrINq/t5xO27WmPWsgHiyehOKXNe1bqLZqtEmPb62VmrlqjqyHqVWkU7xrFOkbMbVkEEh6PGs8aLXR9483YnXOb4kZev3Ac3C5okUipI7Qr/OVVY6EFd5kyaoW36gZTQaXahZLFSXKgmOS8Oxs4Md5Fg3Oz1338qPAynRqnbvT6aZ72dSAB1v18Cv1JMWJnIs3VJrWDLX2VVUX1QomEbYwGUqQ7MZ3oBCjgIEenFYSPRgZBvZV4EX51f1KD9ZrX6hKLvwA9WvBAEVqHPA37xQiQPq4AvaqDUcqR8BDq1bLP5qKDRexvfIJ4cslanu7bGjNpPpGNJrfp5RJmuXwEhvJJf5KkMi8iEHBxZPYx55+1wxdjfRrYezN50gLknuTNZaNtVR5myrnnbYHavDOn5rE1MzhUdqeQSozdDQ3zJAsP7XQE1Jq9aiqyRsaydHQ0qqH5BkljcaDPjewe11nJYb/Lb63et3H3vv+Y2+73z5zOKM0WiHPT/Xmtv6Urh9dqz6f1F7AQ1K8TaIb+E2e1K8CXLpCZkJ8EHDiRoX7y9hXGfEVmdmtFwbdusH9RWvbeex1u+1fyEYm2bk00vwn822lb6dTjiZ4UE7fXBg9rE9ans53aSt/pFbzjpKG7h6t8ps1sob6hKaY/H92ZPxd1IwYqB14qHChCRH6YPxiB1Op5llTcB0nt7H6SFd2WFBGw3XEbqK5Un9oAJ0SRc8PhFd+LFMCOG6zHPiUCnj2ca4gD9Vj0BIrcTTyRIsh0PdGr0FQVH3dEc2HB2fCJ1YrzsX8txHq81UhRUkFDpMGPpV8PnKiWN4hZaxWAiuE0HYYopqXx4xunUPcCtrmC18FWADQ9F9fdI49QgcdqPdb2gEQS+J5B03gWY/6zbb5/o532NEc34Wk8Va33ezEydMVhuBhVGRB28Ch6huzCZfKhxo94xtFSmlWyT2wNWheUb9i/oxgXd/cosnhC22bQupDgvtLwNO5gf30TVEOey/+AYpKb54fUYpa6+c75YIiU23o2MCDRVpfyKA7XFKuLNDPQBXVArKxPQ8zWjDo2Jz9USRZsawRq7ny41qvWlpE86UiqF0XvCZw/8lu0EuigP8l7Lx+jJccff7Fc0j488JfO2eWzDljm8YDgPvutx1UV/Ud127oV6t12hEPEWxASp/krZHmJucJP/BIc0OzueZdGnfpt5ZuuznzdyjZ23ar8pbHnwkMHKQQ5bGUoGMbu3Pfel6HbZImj7b6C4regJW7QlnQt8GfynGB+9T33Ib6d6VO81nxWvQqfKT/ToYb9P8BVIfHvzsmAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
