#cloud-config
# kafka-cloud-init: broker 1 of dev, kafka.example.com, launch c28c5222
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
          KAFKA_HEAP_OPTS: -Xmx512m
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
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:29092,PLAINTEXT_HOST://localhost:9092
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
        # Aliases for containers.
        networks: {default: {aliases: [kafka.example.com]}}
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:5.3.1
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
      ksql-server:
        image: confluentinc/cp-ksql-server:5.3.1
        container_name: ksql-server
        depends_on: [broker]
        environment:
          KSQL_LISTENERS: http://0.0.0.0:8088
          KSQL_BOOTSTRAP_SERVERS: broker:29092
          KSQL_KSQL_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KSQL_HEAP_OPTS: -Xmx1024m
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
          JAVA_OPTS: -Xmx256m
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
  content: H4sIAAAAAAACA5Vaa1vbSLL+zq/o6NHgSyLJ9iQkOPHMMuCc4YQAC2TOBRM/QmobDbKkqCUCwd7fvm/1RZINs2fPfJhYre7qutdbJfh9luYF+/3k83jk5WlasIPxb4d7x9OPZyfHF+Pjg1GSJlFS8NwPiuiOs6P96d7R0Wh/a+ZHcbvDHrcY48FNyqxbf3brO0ka8iGzuxb7ZXtA7+6jgvW3Vls3vph+T/OQzrDLS2Yxu4//jRi22gNmddnV1Xu22orENOSzKOFqZ8iD2M85cz4yy+6DKvNCfuclZRzT7oUfJZqLS2aPvxwegGKPXbHlkhGHzMrLhBU3kWDfo+KGiTJMXQu7o0QUfhwzJ1ywt70e87DPq0XAjsAXnNmPfWeFzXhm7Br66chfjIkHUfBFUMQMdKDBtaP0X75gTj4D0+cXexfjc8ssl8kUJzOhn9+/lz8Ez++igNfUk2DtotAhORxHBGkGZZT6PlhswcQNcwJmfb+JYs5EzHnGdnrvWZgyu8doB/1OuMW2G8pj2/+azzIpoL2KW0lO0f65p+htCFCk2XO6SbOnqgnSRZZCufRWLykXOsdCxkN9eXHDWcLvC5Zz0rzLLlKl7KE0Y4OutIy1yZBflKID7aTfp+oBQj4OnJVlthRpGnekjPSL3v5tOKhfGzaXLLjhwe30Lo3LBT0S39MgTQo4H89xh2X/rTrVNVqIZuwFq72ZWaTIqXQo6z0Jl+iNRvpS+HPEzoZYS7ptqQW4dJw/RZpcLTVvS8n48d7nMXNdd2k/nl+MT889j3nLlYlAfQXF4c5r/TyLaiZNYEoXwGlLBdr2NiLK+UFaOTrZ/zQ+IMVdKcaZWhk9cAHCPGCzOA1uN2MIR3uW1M37+sJnckXfWE5rqG9VpmialAs/QB5RbjrauMtTMVX5q84JYMsnL4Tb5lyUcTHqYXVxG0Y5czKmfR5LszRX26KEKTWQk8vrXebxImjeRf9zeXK3VZn5OR0SOYvy0KP0AkQMu+N5NHsg1ZoVvQ2pTGuW3CpKSl6pzIi0TlFL0ydajcsfT04vDk+O946mkg0yWX0DnbzOuX8LujqAc16UOSRW5LZU9sUrmXrnOW51vol71qK1VpUjPJiIkq9hbUPZfsFHlHvh8zzPodgZfo/qs9hqSLMhiNJrKZb0DRBFwZkj0es3W1LH2pfgG4NftvsIwoJzvcON03kzoiQZzXKTihF3S/u/ZG5ktwuqE07C+k16FOYQoCW8r01n9bxWZ2szbJ7Vel+zpBWSZkWUJn6s7arCwJbvEAKSFWuN26eBIr0ARVPptnFKhrk2JZXaOBJFHQasHYTG08ldlO7F73Bs5awdqLRRGGCIIicHXG1xhQ4+f/p4Pv28d/ZpfDbajAUEzsIv4LLzLaS5cHr9MC3LKFxziTASt1Tv5L9Q+HV8G4VUs+pLnYJ9QfEeQZl/nBx9+Tye0iOuSDi06aTAAbI+Enco9L+iyg9UlafERtUfq5I+ewFIYbcmSYsQBXZIyyssIDgi0DAECwLPSGhwnae3PG8JyYPLDnjhBzey/qDcPjA/CXUNgtLbsQD/wA1JKhPvq/Px2eHekbl9ye79fC46tQnVCwt2MQpK/AV/oiBpQj+MowTEybUfD8Z/HO6PPRF693fhSkYIpSnaTGlKKe9uwbtJv0pWUINct9v0hkWhExQ51Hut+SC/Vv4esH5v8BqPN7iVHn8e0DvkRXj9pMdaHalJy1ZsWEqZTZksnUdwTPqUCxFVjZwCzkS+hIesoS6tKRnF+gws28KZy56z6zuzq26L3E6VW6m2KenEv46f1VdFOlOmYM4hG7zZfTXokSgKD+VSOqW1ppbW/MzzHG9F4trtFLv3gLT+hDqc4/4OPPO+31SeUhDU03Qv42C2Mo4AgjGMS+9Z+A/setPZlK5cdsYzH/WITKscLypco1uolAhNhb/IYr5e1q6p6Ar1DxbVowwv/IATAC7OeSGiH3zntVR6h8K/2tbW5z3W3/n53esOvZXChCHy20ha6VqM+jufEAVAZKM3/YFGVdQUcCL2dKu4jbIGcQeYA5Sbx+BEdR6G0HInOfTr3u4Oe9ffHcAMgn8DjG8yidtBqEm53+l0KpP+BSeWLbdbWoT+X3KilU2bpwvaO81S9D1a4RVisOzPJ1+OLyzZb0h0hHwAj6ledKxm86EWmcaKQlZCwdJE5hbZbpHDuOxzKlMRX0jDBzfIqDl7GVVUTVIGhxIBo0gHcKI1d8jico47Rl4pck8ueXF07amdXhBHjt7BKui6JbE6AXXn23d2t3AX/v104RO4ldrqvX735u1OdXkT2fNEOreDFP2dqTu2NBhSTxV8RsoVKH2NAl3jL82RhtuaK7iPIQHfLygX7p98Pj05H08PP+/9B1IRWU/BbLORLFMRGGqhHc2CtX6RPoPGp3HGUqgAyUedUc2n3DkFJBHS29cFc2YNzj4eHo0N2CUjrXUI2k4NctJ/4Dy1QiPhqAdHIyB4EjISUcoID0mv0hzItgolsz/o6XTSsNFad2WSqco1UqhMJt6KudARN9FCumyjfishgMYzP7hFW2JEgIGLB3SgflZQcllrKRsWDrPbOXwDl8yieUntu9/gsCaj5AnZHM3J4nYm3PuZYLJyrfeqVS/S1pT9MsQRddyN0k7dmqiIruBzES14WhbszaLi2fn2jZVZCM+SO+rlh1k1FghKVE3iiphxEDwMnGV5OlcutMb89gZ6ahCs6FWcEiyIZZhIGsEi+zeV0NDuQ7lYJx7NZiU6ZmH8468Ylw4uzSo4YqtYrycESzRWl1nHcxu9HAGhkf3YdPefvO7K031QufBR+Hpv325RW12iiNVIlpK8pC17q/H+2fii7q50J8CsrzbtGbnWk47AUm8A1GXtddgH5kGiwEO8eBA34bGXo8qmC49cF77wSxNI61aHRiqNVVK8I6q7KBNkD/JOmUvWVo3SVPumdaZmFBJqqxAUlUztNqQ8OT44B6e7vU6nrgcNAEAoIUlpuDEHDZ6j2ZATKok645KWXLaH0FmkAtaEDYAqsl9VI6MmMW8adavBh2ZQjgYq9+/puYLa4/hZ5OjEjPLlELYVRe5nDg2iwJz928nJxfnF2d7pRnOgp1UhNUytyXJ8dnZytnwhPLfL2hGakkmbsNxVd9Jhbteb9L2sRa0UtRE4odGxbq4sb3Jt/3Z2gr5iengwufZefOtbMgVT/S2TkJIlz+IoQKyalsL/Dsj3sTUpgMEkM94pCmJE3RXaM+Q3RMTLl+9Z7M/nlDdfjtgL7wgYCnWBSd48socA2aItymuI3bZ3XrGdzivAZfGKWa8AlD7oDfab5upKXjg+PqCefsba+o4Oy3JghepKi6UoDcQI/p8Z7gSjOaaUyqmlstiqBZGRq6NAtWvP201t+D9MZcoPkVgLbTjTIkL3OWq1ntQhCHJJxYSmpirRorBU6bQ66RQ6p+ocI+c+TsRss8P4tRpHtuR7JAfac7p38TugGP1jsf/c+2NvKgfOll39VqWzRYfpBzTSYFKqpa6UyBYolnoerbmpIuxAPZvgUqXUtap6pgetJkhMsVSVigas+n3lqnow0LOqvWUm05CTUUAsIiHI5o7zrYx4IRdNvlCWW/gJCqjBaiZ0hPf1097HT3voq4+Bac6mp3vn5/91cnZA+A0YyA+h1CFFj/U0G1s6DmWVcsT5bMGABJxPyI3S3jdIGcPdXq/n6Uwi2ET3KY6Dwuc7OMiTQA7pftz+ju2iRl3Scmu8K/8mY/7vJ5jr/OIcSbaiiEBWCXr/6Mv5xfhsW579Q2WX0cAduL1t1Jsyj4qH0zwt0iCNUUqQI7+cHV78z/T07OTiZP/kyDk92js8vhj/98VqO0vjeB8xA9CSixHhBiOzbhvHrHWA1Pdi6cfUID3QHABStIzuae69FgIlaT7nMmhMgdOP2IMiOZ3n6feZqDH3Zl3XExaaIBIxUtgM+kSYZmUxygKOFFADdtUpBgwZR0+M2m3Jwwf27g01LlU5nyFRpJQMmBNTgwNUiCYF8DJgP113fzr3YNuqvejQtFnzbRkwoSn/wnbfyTYO6KJZEGhFol1zrnF5nM7JwE7zCwazQh5zJCdmTgyZ7mQQVzOow2XjJEZ4yKbFNLIVhG6M3NcbVs1OmUmLwqtS9BALgSRzXzDzVeQS3IMdM96RCODvJc8fKMw+EZOu65qplyYJWzQFlhUXt0CzgqxrLsI2CXKri2mW2GkgU2KE7MpFkEfXfCq1sblJJkzZaY6YmsebbKmwoaJRpFP5qkW10bO2La/FPnz4gIO0werojxSQ2TAvH8hx6pPty6/Dq25n2L70nR/40R6yzq9tt9vxrEnfGrJHS04Q8cuaDCxUKTUSpMfX1krNKjVH1uPEKrMJ3tll9opNLMG5oMdL+1Grjb4bvGKrK/mWmKHXj3J+LFa0SITUEfp1tbKqUarCaVKyujU2agY4lyVOiqWSOWXBMUl4eTkMkiKPh1dXnjd/z7AymVhX3mSy7c1bGihgqx4aZb6gOBEhe0Upfc1Qa18jdTGq4QXVZJOhGMlufAcKMQoY6oFjLdGjkWHo3HA/Lm4eVnog3fiyU3ERcNT6mSzsQtfPv3inKinSxw0wS2OoUDsCHtqNGvjeVDq4iONXTwhfWaJ2d6tG0Ex475jd+jqhTNKqhn7YSC7xZ4pE5seymF5vxD72DHpmWGmkXwtjPwyRFoTE9GssG2up8jZRzjvpDNXAWn6iYRMzv0ZpewJFzLDO3DBFsvzQRi9FqdWnqibuaJRFwz6rGZKXlDTsR31u6PR77oqN/sG+tvu9Zf/tYNnfHXQuXZlR7HYk5456c0d/gtaPntWc62kvkMNFvE3jO/hNkTavAsy4QWZCfBDgkABf9mVJoDLiCzKz1ywMuuWB+7P2rrvs93qdn8hGJtl5NAr8N/NtrW+3W7X0csBM3yokelifUGzORWmr/Lir5gQVDd11WdW3XmQN9elJMfn/7GTk90TTmhOMJpyrEa0JEfrQ+izyr1XzBEzfJun3RH3cqjoTKMP2XHaQaq7UB3rolCj6AWd+9ZFJCeB6rWpQUingyUetkjxUjw8rrCSjUU6CJAT6avdtCyKpryKs9fjonssTq5XMxfJvCtRnn1KwigocJuMBlXx55EyxvE/KWK0YVgih7UuIal6eplDOg3uMW0HbfBmrAQsAmv6rhe6pT+igC/V+yboAYmkSdtE8XfapT+uY79Z4hx2t8X1EGm/3Oq1ukm6upIlD0VvmvGPgUP1t1oRL7UN23/hGmVGaVXIPHQ2aV4Tzzef3dX3L1kaMnml3FFIf0XBpAXga6iETo29xYtR/9g83VHrzg5hS1Fof3K0WFJl6Q9cBHiyz5kIO3eGSamXGIU7O6wVkYyeMclow6Nic/VamebloEGu48nKtx6ssovlSEdRpCt4QeLCxG/TSmMt/CTuvH5NLrj7/7Dkk/LAM1s6ZJXPO2MZ+BHA/+LKP6qq+fzq2frVapx3L5tsBpAxI3gZp2eRs8AOPNDe0WmvepXGXfmvpdlVm/i4le8dp196y/JHCwDyDKMtKgq5j7E5FS/7BUQXbBE3sHPWXB/2hVO4KZUHfBn+q2mxv0/c8W/27UqflWfaS9Wt8pP++RDa2/wQrQsrQcyUAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
