#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# In an Auto Scaling group, a replacement starts empty. Set data.claim to prevent that.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        # Aliases for containers.
        networks: {default: {aliases: [kafka.example.com]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: EyWR5AdOMeRACsMnCcRI7w
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka.example.com:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:29092,PLAINTEXT_HOST://kafka.example.com:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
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
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          # No underscore here.
          KAFKAREST_HEAP_OPTS: -Xmx256m
        ports: ['8082:8082']
        restart: unless-stopped
      kafka-ui:
        image: ghcr.io/kafbat/kafka-ui:v1.5.0
        container_name: kafka-ui
        depends_on: [broker]
        environment:
          KAFKA_CLUSTERS_0_NAME: kraft-dev
          KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: broker:29092
          KAFKA_CLUSTERS_0_SCHEMAREGISTRY: http://schema-registry:8081
          AUTH_TYPE: LOGIN_FORM
          SPRING_SECURITY_USER_NAME: admin
          SPRING_SECURITY_USER_PASSWORD: ${KAFKA_UI_PASSWORD}
          JAVA_OPTS: -Xmx256m
        ports: ['8080:8080']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='kraft-dev'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='5b31f644-d319-8a33-91fc-8edcdb9885c5'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS='KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka.example.com'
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
  content: H4sIAAAAAAACA5Vaa1vbSLL+zq+o6NHElyDJ9iQkQDyzDDg7bLgdIPMFEz9CahsNsqSoJS6DfX77qarulmTDnN2dD8FqdVfXvd4qjXjM0ryA30+PR0MvT9MCDka/He6dTL6cn55cjk4OhkmaREkhcj8oonsBR/uTvaOj4f7G1I/idgeeNwBEcJuCdedP73wnSUOxA3bXgl/eDujdY1RAf2O5cevLyUOah3QGrq7AAruP/wwBt9oDsLpwfb0Ly41ITkIxjRKhdoYiiP1cgPMFLLuPVMELxb2XlHFMu+d+lGgursAefTs8QIo9uIbFAohDsPIygeI2kvAQFbcgyzB1LdwdJbLw4xiccA4fez3wcJ9Xi4A7Al8KsJ/7zhI34zPADeqnw78A5JMsxDwoYkA6qMGVo/RfPgcnnyLTF5d7l6MLyyyXyQRPZlI/7+7yDyny+ygQNfUkWLkodEgOx5FBmqEySn0fWmwO8hacAKyH2ygWIGMhMtjq7UKYgt0D2kG/E2HB24by4O3/z2eZFKi9ilsmp2j/3FP01gQo0uw13aTZS9UE6TxLUbn0Vi8pF7rAhUyE+vLiVkAiHgvIBWnehctUKXuHzdigy5ax1hnyi1J2UDvpw0Q9oJDPA2dpmS1FmsYdlpF+0dt/7Azq14bNBQS3Irib3KdxOadH4nsSpEmBzidyvMOy/1Gd6hotRFN4A7U3g0WKnLBDWbskXKI3GulL6c8wdtbEWtBtCy3AleP8KdPkeqF5WzDjJ3vHI3Bdd2E/X1yOzi48D7zF0kSgvoLicOu9fp5GNZMmMNkF8LSlAu3tW4wo5y/SytHp/tfRASnuWjEOamX4JCQSFgFM4zS4W48hPNqzWDe79YWv5Iq+sZzWUN+qTNE0qZB+gHlEuelw7S5PxVTlrzonIFs+eSG6bS5kGRfDHq7O78IoBycD7fO4NE1ztS1KQKmBnJyvd8ETRdC8i/5xRXK/UZn5NR0SOYvy0DN7AUYM3Is8mj6Ras2K3oapTGuW3CpKSlGpzIi0SlFL0ydajcufT88uD09P9o4mzAaZrL6BTt7kwr9DujqAc1GUOUqsyG2o7IuvOPXOcrzV+SEfoUVrrSpHeGgiSr6GtTVl+4UYUu5Fnxd5joqd4u9hfRa3GtKwg0TpNYvFvoFEseDMMNHrNxusY+1L6BuDX972MQgLIfQON05nzYhiMprlJhUj7ob2f2ZuaLcLqhNOAv0mPQpzFKAlve9NZ/W8VmdjPWxe1Xpfs6QVkmZFlCZ+rO2qwsDmdxgCzIq1wu3LQGEvwKKpdNs4xWGuTUmlNo5kUYcBtIPQeDq5i9K9/B0dWzlrB1XaKAxoiCInB1xuCIUOjr9+uZgc751/HZ0P12MBA2fuF+iysw1Mc+Hk5mlSllG44hJhJO+o3vFfVPhNfBeFVLPqS50CvmHxHqIy/zg9+nY8mtAjXpEI1KaTIg7g+kjcYaH/Fav8QFV5SmxU/XGV6cMbhBR2a5y0CFHgDra8wgJSYAQahtCCiGcYGtzk6Z3IW5J5cOFAFH5wy/UHy+0T+EmoaxAqvR1L5B9xQ5Jy4t28GJ0f7h2Z2xfw6Ocz2alNqF5YaBejoMSfixcKYhP6YRwlSJxc+/lg9Mfh/siTofd4Hy45QihN0WZKU0p593PRTfpVskI18LrdpjcQhU5Q5KjeG80H+bXy9wD6vcF7fLzFW+nx5wG9w7yIXj/uQavDmrRsxYallNmUydJ5BI+xT7kooqqRE4Qzkc/wEBrq0priKNZn0LItPHPVc7Z9Z3rdbZHbqXLLapuQTvyb+FV9VaQzZQpwDmHwYXtz0CNRFB7KWTqltaaWVvzM8xxvSeLa7RR37yHS+hPV4Zz0t9AzH/tN5SkFoXqa7mUczFbGkYhgDOPsPXP/CW7WnU3pyoVzkflYj8i0yvGiwjW6RZUSoYn051ksVsvaDRVdqf7gonrk8MIf6AQIF2eikNFfYus9K71D4V9ta+vzHvS3fv70vkNvWZgwxPw2ZCvdyGF/6ytGASKy4Yf+QKMqagoEEXu5Vd5FWYO4g5gDKTePoRPVeRiF5p3k0O9721vwqb89QDNI8QNhfJNJvB0JNSn3O51OZdK/4cSyebulRej/LSda2bR5Mqe9kyzFvkcrvEIMln18+u3k0uJ+g9ER5gP0mOpFx2o2H2oRNFaUXAklpAnnFm63yGFcOE45FYk5Gz64xYyaw7uoomqSMnLICBiLdIBOtOIOWVzO8I6hV8rc4yUvjm48tdML4sjRO6CCrhuM1QmoOz8e4H7uzv3HydwncMva6r3/9OHjVnV5E9mLhJ3bwRT9AOqODQ2G1FMFnzHlSix9jQJd4y/NkYbbmit0H0MCfb+gXLh/enx2ejGaHB7v/RNTEVlPwWyzkSxTEdjRQjuaBWv1In0GG5/GGUuhAkw+6oxqPnnnBCGJZG9fFcyZNjj7cng0MmCXjLTSIWg7Ncix/6Dz1AqNpKMeHI2A0JMwIxGljPAQe5XmgNsqLJn9QU+nk4aNVrork0xVrmGhMk68FXOhI2+jObtso34rIRCNZ35wh22JEQENXDxhB+pnBSWXlZayYeEwu5uhb+Al02hWUvvuNzisySh5QphhczK/m0r3cSqBK9dqr1r1Im1N2S9DPKKOu1HaqVsTFdEVfC6iuUjLAj7MK56dHz+gzEL0LN5RLz9Nq7FAUGLVJK6IGQeDB5CzLE9nyoVWmH+7hp4aBCt6FacEC2IOE6YRzLP/UAkN7T6V81Xi0XRaYscsjX/8HePs4GxWKTC2itV6QrBEY3XOOp7b6OUICA3t56a7/+R1l57ug8q5j4Wv9/HjBrXVJRaxGslSkmfa3FuN9s9Hl3V3pTsBsL7btGfoWi86Aku9QaDOtdeBz+ChRIGH8eKhuImIvRyrbDr3yHXRF35pAmnd6tBIpbFKindkdRdlguyJ7+RcsrJqlKbaN60zNaNgqK1CUFYytdso5enJwQVyut3rdOp60AAAhBKSlIYbM6Qhcmw2eELFqDMuacmFPQydeSrRmmgDRBXZr6qRUZOYD4261eBDM8ijgcr9e3quoPY4fhY5OjFj+XII28oi9zOHBlHInP3b6enlxeX53tlac6CnVSE1TK3xYnR+fnq+eCM9twvtCJuScZuw3HV33AG36437XtaiVoraCDyh0bFurixvfGP/dn6KfcXk8GB847350bc4BVP9LZOQkqXI4ijAWDUthf+AkO9La1wgBmNmvDMsiBF1V9ieYX7DiHj3bhdifzajvPluCG+8I8RQWBeAefPIHhLJFm1Z3qDYbXtrE7Y6mwiX5SZYmwiUPusN9ofm6pIvHJ0cUE8/hba+owNZjlihutKCFEsDMYL/ZoY7CTTHZKmcWioLli0UGXN1FKh27XW7qQ3/xlSm/BCJldBGZ5pH2H0OW60XdQgFuaJiQlNTlWixsFTptDrpFDqn6hzDcx8nAtvsMH6txpEtfo/Jgfac7V3+jlCM/ljwr70/9iY8cLbs6rcqnS06TD9QIw0mWS11pcRsgcVSz6M1N1WEHahnE1yqlLpWVc/0oNUEiSmWqlLRgFW/r1xVDwZ6VrW3zDgNORkFxDySkmzuOD/KSBS8aPIFzV5XzFCS1+eCDWeSrH7EPZioJ7M8fZjKGvet1xbd5dMUi4gRVJri3egqWVkMs0CgG9agUXUrAaDX66lFu808fIZPHwg8VyVlis6akkOCExPIRmSCQBkhTgA/3XR/uvAQaVQQt0MTT823ZQqapvwLbH/iVgIrXDMp0QojLnOucXmczmZoM6c5RQcrFLHAAAFzAntvhabRtlNUhwujJEYTMXA2zVQF4xpj39WmSbNTZkNCIxi5KeLYuURHfyzATOavkHtkx4wYuAr9TynyJzL1V2LSdV0zedEk0RZNgTnr4y2oWUnWNRfhNgZa1cU0z+o00BExQnYVMsijGzFhbaxv4qDlbmcIaiZsIlbhE0WjSCf8qkX52bPeWl4LPn/+jAdpg9XRg3KU2TDPD+Q49cn21fed625np33lO3/hj/YOdH5tu92OZ4371g48WzzFwl/WeGBhplRjKXp8by3VvExzZD2PrTIb4zu7zDZhbEkhJD1e2c9abTS73oTlNb8lZuj1M88w5ZIWiZA6Qr+ul1Y1zlNYgSWr2zOjZgSInGZZLJVQqIiNSMKrq50gKfJ45/ra82a7gCvjsXXtjcdvvVlLFyvcqgcXmS8pTmQIm5RWVgy18kVMJ8S6xFFdsPePvl1cjs6BZDe+gwoxCtjRQ69aomcjw45zK/y4uH1a6qFo4+tCxUUgsN5MubhIncP/5p3K5pg+brFuNhrb2hHwod3Iw7sm26KLOH71hOHLaXJ7u2pGzJTxHuzW9zFlklY1eMKN5BJ/ppjI/JgT+s1a7OOeQc8MzIz0K2HshyGmBcm4coVlYy123e9j5bzjzo4amvJnAhibGSqCkxfl0AyMzA0TTJaf24jnKbX6twjG5D2NU2jgZDVD8oqShv2sz+04/Z67hOH/wvd2v7fofxws+tuDzpXLGcVuRzz70ps7+jOofvSs5mxJewEPuPBtGt+j3xRp8yosdbeYmTA+qOgxyOTeIAlURnxDZvaahUHDbnR/aG+7i36v1/mJbGSSnUfjqP8w39b6drtVW8lDTpqXZ60XXfL6bI628gdG1atWNDTyt6rvjZg11OcPxeR/iab5m5ZpDwnKEdbSqMqECH3sexV91qp5AejukvQhUR9YKnSMyrA9Fw5SzZX6SIw6JYp+gA109aFDCeB6rapZrxTw4sNKSR6qR1jVlISjkacR3Cd9t/u2hSKpyTy0np/dCz6xXHIu5u/a6tNDKaGigg6TiYBKPh85VyzvkzKWS8CV39H19xkmmZdnKSrnyT3BW5G2+TpTAxbsxPSX8+6ZT+igi+r9lnWx+UyTsIsA/qpPvULHfDvFd7ijNXqMSOPtXqfVTdL1lTRxKHrLXHQMHKq/D5pwqX3I7hvfKDNKs0ruHUcDtyVhTfMJeFXfDK/l8BXIrdDikAYc8zl2nnrQAfQ9SA77r/7PAyq9+UFMKWqlF+tWC4pMvaHrIB4ss+ZCjrrDS6qVqUBxclEvYDZ2wiinhbGeTZuzP8o0L+cNYg1XXqz0GZVFNF8qgjpNwRsCD9Z2I700FvwXc8TaMV5y9flXz2HCD8tg5ZxZMueMbezns/PTg2/7WF3VNzjH1q+Wq7RjbgAdhJQBydsg7YfYvazxgx5pbmi1VrxL4y791tItE2f+LiV7x2nX3rL4K0UDiwxFWVQSdB1jdypa/D+9VLBN0tTIUV+/+zus3CWWBX0b+lPV6nnrvufZ6u9Sneaz8A76NT7S/48DN1f/B4ZPCdL3IwAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
