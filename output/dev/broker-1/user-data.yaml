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
  content: H4sIAAAAAAACA5VaaXvbOJL+zl9R4ahNSQlJSZ04sRJlRm0r216fazu9h+XooUjIZpsiGYL0EVnz26eqAB6yM7s7X2IRR6FQx1sHIh7SJMvh6ODL+exofHYwORu5IvfdW29x69lxEgh3kWRLL8/D+Nq49+RsebuQszDORZYVaS6CdgdWxnUmUrC/ywcwW+27JCqWYiZFFnoRDvRNeHoC4d8kECex6Jg41jjQhK0tuKSNSQD2OAb7z/5gG+zjPtj5Q58J4J4RWNDrW3BlrI1FGAez+eOsKEJ1fpT4eFQQyltp8L+jVnse3YZI0Ac3EHduXEQR0oOvX/f3RmZr9cfJ4dejyYw+beJqbYKdAK4MfdEhfi+h9Vc8dABXzP1DmBuXOMbU4dUIui1rGltduKJ5Y+GFeFUp7kRWMgI33p2A/CaUMM+SW5FZkk93YE/knn+DUwL8JH0ELw4gE/MkyYfQakcSOQc7iBM4Hh9N3pxPzvbHh+XJT/DgZdeyYxosUFMNmw2hxN5SPBOKkQkviMIYyQrcstqb/LG/O3Fl4D7cBWtWD2qZl0IYa4HdLUU37n+EIKGL81irTaMQBrafZyjOuT4fKUBOEkBp93uDt/h5gyfS568DmsvwPmBNe2B1WHZmS7FgKvFB4y6mEaA6cBPblIMX27Anuhk0RKSlo6xM7UE9WrjnsmfvePbiqmt9hLXh3wj/dsbCmpE0vHn0QkoV2VSJHux9GLzbeTPo0SXub8JIQMb3UrIqZbNhTa5ru2u6ZMOeUQhoztulPVciU2JBoWyaUUspQkIRl6yyjSy9R5g/NyklHQfOROqFGZAalXmFuaNkiSIkMjPpLdNIyMat5/gHbYr/GOqDHQd/oLrBtq9FLsMfYvut8kLy1GpZW+92ob/964e3HZo1ggDCxYi1MZej/vYBWngR56N3/QHI3MsLOSJvI0Ivl8rbMG0QtmGbqDa3oalkIi+y2CB75XVksG97O9vwob8zQKFL8R160GQPz0YyTbr9TqfDyvsnPJgtXmpq5vv/hActXFo6W9LKWZogMrKAl7cBasNOCetOvh5fmMYl2D8I5SLkYFwNI7KxB2jN8yAeG6M7xRIWaHISkpixIkOAYLtz4ChhaBFLVLF/g+icweuwokn08qwg3oTC999PjiYjlwnsTX7bHx/PvpydHF9MjvfoTozmnp+HSPRwdzY+PBztsinyTZRv1gEBMaprwuetgUGgCH085Qbjwn2SMRYDOoQJLbRzIEeH1gBMMm9ywlDOAoE4paIGGqofeZkA+4vy3881VNPqJYqAOUAPm6BnIb1eU1hZEStfuA/zG5BFkKA0UGq5R1AfLOF9rwcurmpEM8P3pECH7dtrNByDMLdjyEeZi6WfR6RnlFZjebZEZ18ge+cX44vJuWkguRmuTqXx8aOBkMTxAinEviYT2MSXbUuEdrxaoamh7JcgbwgSTYUkMhIIVts9MkRo9Ui9S/odC4yIDVHA1ksu8sxLwVLyt+BicnZkoPmhUCr2mKo64teeIssc50m6eeEkbd7XT5ZpghKica35c/yZigDUAWSIsXjIdcBy4CJRUhuyBhq0gOZNdSh5D3ryTXI/Ux8UhQY2hh6czpMk6jDn9Itm/jYcqKmSnSdQ+K3ADj+Jv5l2E5EhbbP1N97R7RjhAl5BbWoYllEgM9a5+ZEuEOubFdK7RnN+xvIT0X7SbF7a9p8yia+eNCdPzCIHB8dxnlqr84vJ6bnrgvu0bjjF9lsMx8RI6RmsO1xpKkvnjIfhYHV4snsw2SNRXCnmQI2MHtHzxYPwYcEw98yQcWvP5Ft/RJT4mZP2TUPfvG9WQiV1COn56LTKlkbP6LrKuCs7akQL+ka1yyLKR70a4LRRMiLzEgRkdVmGWAeeJ5T0jyPiO6Won0mIyDCKrViPhLqYWIWLRxJcOaKXIVJouZE5hHEhWCBIu7xDvfLlMn2dvtFgY3VyerF/cjw+nDFDpJoGS3OMpbcK+lUYgJYiYih8wwkGtzoltmjMqrzXRX0QvJXsbUjYy8WI0A3NFhNslChFgFG9s8q0YYgEabJOrpEgQvk1wqieISFoM0ETGHze6lPSIYSed6LkesMhNKP1/jLWon0RMxibVZYXQ79Jg/wRGbak+61pga5rdZ75wE9F2y81o66fpHmYxF7UsOsWz6BNMxtmg8OXds8ax/CjpNjYg76pFUYhKwplXls4tP2gNGSyMSVl+Ts42pQ7KL4GJOsAS2pk8EO1+5iONVSZRsU1xqKRW8jM5SE3CueuWuf6UWjrFVChGMEyYbL9/R7uls7Se5gtPUI5zkF6bz+8e79dhfYawkXMCaKN978HRV95lvoNJYaiB0kUrFZ47b6aD6PiA9VcbkVbz8lcdk+OTk/OJ7P9o/G/YdLOZZxRLiIHqzYP9RVtfaxZH6DXYzBrrDfJutYl0Ku0gNfN0Jwl6aI8+7fxwQR9I8KrPLuZvWiw+GX/cFIC49p4FidYQQ36BtedtSxDaasPWzsTpmeYyhOVlFyLsw99OodOrCj7g57OxivlbETRsvZQsYs5SNm+KrYCW96ES05sGoWtQdwjfKeef4txSvGOis0fMa/w0pyS841EQWs2SG+v0RqQ+iK8Lii98irGyu36CupPANcYsqiudx4WErjE20xAqmjV1sS9IsAtarsTJp06eCkXY9/Nw6VIihzeLSt27e/foUgDNCqjHnpcQJm1+QWWlcQNMWGjlwBylGbJtTQafAeb7OHlGsQqWhV3za3/wk463hARuxJT8Jfp/1NiWhOPxXJW0QwXiwITKFky8vNbsjM09rFD4Dfzh0mlQIvKRystWkSFN97S+5HEWNwXDw4VL7NwMSti7w7hj3Bh1FtX96qdAs1KCvTuvBnfqXGg4w3XEa7TSDeoUTFqrZpe9ovbXbscyIulhwVr7/17zOUKLD1LdKaUgKlySjDZPZtcqKRARzEwv7VofuSYL6KZqWYw5HCVbMMncFFGvosO6qIAYxG5GVbFydIlb0ET/FyHBQ7PlJRXI6Q8W1anEAKlj3wa49fGaOl5KudgCankl4OG8nVOsI12G291crx3jtzt9DqdujhpFOlUyccJZczXuF9kGCq5YuH+T1TQEN5/aqB7KaSogKHCFRWQlmKZZI+VhHZpMVLxcvBg6f2ZZGH+CMmCCX8vkgzNhpoIqdMxDVUKvKtq1sZN+IKc11Ye29NJsVphe2lo6/CBxatNWbKkEsSmAgj5a/12cnJxfnE2Pn0WJg3KCzBdsFz7M0zOzk7O3FfSdbrQDjE0T9vUo7nqTjvgdN1p300tSiWoYMU9utOlkwvTnc5bv52dHEzOZvt707n76nvf5MBBdXcRB4ToIo1C3yubkt79LZaW1jS3wDLcUwzTIWUWmJigT6E/vH79ESLv+pqA/fUIXrmHwkMyQ2CuXJKzRIJ5WxZzvG67tf0GtjtvIAzkGzDfmB1UulrQetccXRtYV1PquoC2pt+BNMMquzrOJDWZwE4JacmZBKqG+S52fRcT1hZeFB0/9FWy8nNdqQX/h3pKCCASDddHE1yGmHONLGsjPOIVLinGUd2togDGuwrrq112zoCvkY2LFjuEVjlfmrEqfy2eR9igNafji99HZov+mPDv4z/GM25VmK3qt4rlFm2mHyiJBoMsjjp8I6JgBNedDM1N5ZF76rt0RhXfnSYgcjH/AhFzqnYReRBMl5IERAOIS2WQV4GWwVkR6GziHi1nsHi2r0gZ1+yUPGUZSkmGYdvfi1DkalBBoMrcGVpKLl6PMK3iA9qtFZH9y19UO3pd94VpWAOhDt7l7o2OE/pPFLBEOJGtF5UgqIxr6cWYg6gEt/RpTPcPxl8OxrOj8TGmhWez0/H5+X+enO1R0otppBeg9ofk1ObLgILQa3C0t+X5YgmYQ9kHCPIs95tE5sOdXq/naniUiI62jWmDZ+MWEftcAP+4/R0XyjpdZcPa4Fe5Hdna/xygNZ1fnHcIaVHupoouu4dfMb8/2+JdfyiIGw2cgdPbwgBZEKKeZkme+EmE0Q/B/uvZ/sV/z07PTi5Odk8O7dPD8f7xxeS/LtZbaRJFu+jEmORlckTpFt1Rd6QnYO2hKl49eRH1Yh/pQQF5t0opU/OnYXgFyRjLSvLfMhrrT5WyUqK4jAknE35UaPYTR/Dz942runUJPQNTjtl1ltwvZN03fJ4cVYuJH5LzAg0UQSfF1CP1BZ5ftxxVN9sHxE6u+tptvsQn+PCOmq2cEGH2TvfDksKOqCGLqTcWdpi/+/DLvPvLuYtmUF2kQ00dfWlTJWKa5mfY+cDtZszMmoGMRri6KHfpY7FGJVuwm509MAMRCYRXKFdjqai6r4gQCxSAA5M4wgjEjdayza7LlUYnq9lO12wUKau/clcFIaqxcok8IyPlsxL76n8UInsk7z8g9hzHUdWqJodyb16SgQBP4ErIqHBJmcSsOrLCDM77NfQEQvpZOBczlsDmEoZ6bhSMQDW9Spwvd+fJjIctiuCuuWW6Fnz69KnEmg5bcsUuf5BZ1Lval9+GV93OsH3p2T/wR3sInb+2nW7HNad9cwgrk+t8/GVOByZGU1W60+dbc03dBObEXE3NIp3ieKtI38DUlEJI+rxsrbSQqCH3BtZXPEuM0PSKmzhyTYNESG2hX1dr1usGcr4ETQ7CfBkVdggGJ3Svy8uhH+dZNLy6ct3rj4Aj06l55U6nW+61pRMYXKofqVJPkgfIAN5Q8NlQSqPjroNma1VlPUPlyZQ7lMAFdPfS8FAgpQD00ioarMp7DO0b4UX5zSPOkTvfYDZUPVHUijPazSp8sFHbaLRF7dpe9YU+Jikq7OxUSWvZRrmDlvVtSo5uVe+EuLBj/JkgungRR+75M/fEFYNe+apZMt/wNS8I0G8lh1ljw+Aa4WmqLG7aGapuEDc3YVo2hzA0bYTqWhIcr/lJh190uFTRwZi7ko0KpUwoeDUe/Shyhxu8ZSW8Nl5BsKj3l51BNB1o7zhP/V6v8wuJ5uk52f8FhTiuNzO18l2ylMsMkfdTGytbQmmPIqq8o1c8al2btddfEh61VnrX0O73nDWM/g7f2v3eU//94Km/M+hcOgxWrXbIj6t6cUe/7+hP1ywfMfUtuEmOM0l0hyaaJ81jUGA3CHjoiiQ6rpW4SI19ulytQadb1UL8rk1NRc4nNrs9zx9naSk/gDyvp7QS9HsIwkdTnf9yybahZErLdQJeejQ9W/y0PKl1/SL3v42T+5iSUl08oRBargN7ieZHvVCh0RI1zxdY+pV9X8W641pVy6m6+LMecyH1m0ydO7E3cyeNE6NvrX7LxKuo//wB1mrlnPOO9RphmB/RVFe2kFDRQBWmwqd4zhvOFLO7JIL1GnCE8rVdTpfLydMERfLoHOOZSLlsVNdog+lMGBvdU48CfxcF+jXtYmKWxEEXq7rLPpWPHXr3sTRBEkS7/+v7jtUtn45fjywHMIube/MI62OsmRBAVS09pEwLRSiXmJngDRAbUxKuB+xzWW2V1AFyLDoJOUA+rMlDSJps9/AkTMKejSSxTRhTZKJTZlHly4tSfG2TrX5pbUVKCK6YHtq6JFhTJl4+jjX1yLWdHP2k3qNmuxz1n711KnD1/IhAcqO871YDqpapF3RtTBGLtDmQofSRfDWyEMgu2mU1gJHADkJKVPDG5S7djqjJNAz/abOAbfCC2CH4L+XU9QFcptuYvvlEoHFOuQXjRVD4IutUUmqtMGXf+7qLcVQ9QdgtPbVubFee3dECHKj3xIqGZVU61MmSnjF1dcxY2iX4tO12rZWnHwmKWaRI+ankzOnapfQpePH7OOdaknqRtnqv6w+ZEUzdy5M2S3lcwgvgNfRVBqMfULlM/gdgnXyA2yUAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
