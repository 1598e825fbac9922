#cloud-config
# kafka-cloud-init: broker 1 of growing, kafka.growing.internal, launch fcb61b11
# Troubleshooting: sudo kafka-node status
# In an Auto Scaling group, a replacement starts empty. Set data.claim to prevent that.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        command:
        - bash
        - '-ec'
        - |
          # A blank controller joins the running quorum, and never forms a new one.
          /etc/confluent/docker/configure
          kafka-storage format --no-initial-controllers --ignore-formatted --cluster-id="$$CLUSTER_ID" -c /etc/kafka/kafka.properties
          exec /etc/confluent/docker/launch
        hostname: kafka.growing.internal
        networks: {default: {aliases: [kafka.growing.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: ZRalFZefzfR-bOzJLJgyyg
          KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS: kafka.growing.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_CONTROLLER_QUORUM_AUTO_JOIN_ENABLE: 'true'
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.growing.internal:29092,PLAINTEXT_HOST://kafka.growing.internal:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
          KAFKA_DEFAULT_REPLICATION_FACTOR: 1
          KAFKA_MIN_INSYNC_REPLICAS: 1
          KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
          KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
          KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '9092:9092', '9093:9093']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='growing'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='d4243f42-92c9-a70b-fb65-faec7a3096cf'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka.growing.internal'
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
  content: H4sIAAAAAAACA5VZa3ubyJL+zq+o8DBBKEYITeKJlSjneGzNjje+re3MF8vRg6ElMZaA0OBLbO1v36rq5iIlZ3fPF1s03dV1feuCeMzSvICTz39cTk/2Lz6PL0aeKELvLpjdBW6SRsKbpfkqKIo4mRsPgZyu7mZyGieFyPMyK0TUceDZmOciA/ebfATT6tyny3IlplLkcbDEBd+ElxcQ4SKFJE2EY+Ja60ITXr+GazqYRuDuJ+D+7Q92wT31wS0efSaAZ0ZgQ9+34cZYG7M4iaa3T9OyjNX9yzTEq6JY3kmD/46szu3yLkaCIXiRuPeScrlEevDly9HhyLSe/zo7/nIyntKjS1ytTXBTwJ1xKBzi9xqsf+ClA7hh7h/jwrjGNaYOr0bQtexJYnfhht4bsyBGUaW4F3nFCCyCewHFIpZwm6d3Ircl396DQ1EE4QJfCQjT7AmCJIJc3KZpMQSrs5TIObhRksLp/sl453J8cbR/XN38Ao9BPpeOabBCTbVstpSSBCuxpRQjF0G0jBMkK/DI8+H4r6ODsScj7/E+WrN50Mq8FeJEK+x+JbqJ/wGilATnNatDqxBHbljkqM5bfT9SgII0gNr2+4O3+LjAG+nx1wG9y1EesCd9sB3WnWkpFkylPmjJYhoRmgMPsU/1ULANfyLJoKUirR3lZeoM2tHGM9d9dy9wZzdd+wOsjXAhwrspK2tK2ghulz9oqSabKdWDewSDd3s7gz4J8bCIlwJylkvpqtLNhjd5nuutSciWP6MS0J13K3+uVabUgkrZdCNLGUJCmVSsso+sgie43XYppZ0eXIgsiHMgMyr3ioue0iWqkMhMZbDKlkK2pL7Ff+hT/M9QDxw4+APNDa47F4WMv4vdtyoKKVLrbR192gN/99f3bx16a0QRxLMRW+NWjvzdz+jhZVKM3vkDkEVQlHJE0UaEftwq7+KsRdiFXaLaPoaukouizBOD/JX3kcO+7e/twnt/b4BKl+Ib9KHNHt6NZNp0fcdx2Hj/ggfT4q2mZt7/Fzxo5dLW6Yp2TrMUkZEVvLqL0BpuRlh39uX0yjSuwf1OKLdEDvbrZUQ2jgBteV7EaxMMp0TCDF1OQpowVuQIEOx3PThJGVrECk0cLhCdc3gT1zSJXpGXxJtQ+P7n2cl45DGBw/HvR/un0z8uzk6vxqeHJBOjeRAWMRI9PpjuHx+PDtgVWRIVm01CQIzqmvDp9cAgUAQfb1lgXnhIc8ZiwIAwwUI/Bwp0sAZgkntTEMZyGgnEKZU10FHDZZALcP9Q8fupgWravUIVMAcYYWOMLKTXbysrLxMVCw9xsQBZRilqA7VWBAT10Qp+6/fBw12tbGaEgRQYsL67RscxCHMdQz7JQqzCYkl2Rm21tucrDPYZsnd5tX81vjQNJDfF3Zk0PnwwEJI4XyCFJNRkIpf4cl2J0I6ilZoa6n4FckGQaCokkUuBYLXbJ0cEq0/mXdHvRGBGbKkCXv/IRZEHGdhK/zZcjS9ODHQ/VErNHlNVV/zaV2SZ4yLNNgVOs7a8YbrKUtQQrWvLX+LPTESgLiBHTMRjoRNWD65SpbUhW6BFC+i9qS6l6MFIXqQPU/VAWWjgYurB10WaLh3mnH7Rm38OB+pVxc4LKPxWYIePxN9Uh4nIkbZp/ZNPdB0jnsEraFwN0zIqZMo2Nz+QAImWrJTBHN15i+UXov2i2bx23b9lmty8aE5emEVODr1e78V6vrwan196Hngv61ZQ7L7FdEyMVJHBtsOdpvJ0rngYDp6Pzw4+jw9JFTeKOVAroyeMfPEoQpgxzG05Mh7tmyz1B0SJnwWpbxpact+slUrmEDIIMWiVL4226HrKuWs/amULekazy3JZjPoNwGmnZETmLQjISliG2B5sF5T0pyeSe2Won2mIyDCKPbMdCXWxsIpnT6S4akVvQ6TQeiN3iJNSsEKQdiVDs/PHbVoc32ix8Xx2fnV0drp/PGWGyDQtlm4xl94p6FdpACxFxFD4hi8Y3JqS2KY1u45eD+1B8Faxt6HhoBAjQjd0WyywUaOUAUbNybrShiESpJdNcY0EEcrnCKP6DSlBuwm6wODTa5+KDiH0+94ynW8EhGa0OV/lWvQvYgZzs6ryEvDbNCgekWFbel/bHuh5trMVAz9VrV9ZRomfZkWcJsGy5dcWv0GfZjbMFoc/+j1bHNOP0mLrDMamNhilrGUsi8bDoRNGlSOTjyktyz+hp13ZQfW1IFknWDIjgx+aPcRyrGXKbFnOMReNvFLmHi95y/jWU/u8cBm7egfUKEawTJjsfnuA+1VvFTxOVwGhHNcg/bfv3/22W6f2BsJFwgWii/I/gKKvIkv9hgpDMYIkKlYbvAlfzYdR84Fmro6irxfkLgdnJ+dnl+Pp0cn+f2DRzm2cUW2iAKsPD7WIrr7WbC7Q+zGZtfab5F3rCuhVWcD7pujOkmxR3f37/ucxxsYSRdmSzJ21WPzj6HhcAePa2MoTbKAWfYP7zkaXsXTVg6uDCcszLOWJSkahxdWHvp1TJ3aU/qCvq/HaOBtZtOo9VO5iDjL2r5qtyJWLeMWFTauxNYh7hO8sCO8wTyne0bDFE9YVQVZQcb5RKGjLRtndHL0Bqc/ieUnlVVAzVh3XIqh/EcwxZVFf33ucSeAWb7MAqbNVRxMPygiPqOO9OHWa5KVCjGO3iFciLQt4t6rZdb99gzKL0KmMZulpBlXVFpbYVhI3xISLUQLIUZanc2m0+I422UPhWsRqWjV37aP/xkm63hBLDiWmEK6y/6fGtCWeytW0phnPZiUWULJi5OdScjC0znFA4DPzh0WlQI8qRs9atYgKO8Eq+J4m2NyXjz1qXqbxbFomwT3CH+HCqL+u5WqCAt1KJVR2KlXZMSIqR+bq0eh0LscHZ6eHl/AR9vqO01TerQ6U2tQkpXJwjudFjnmAy3EebixLWuqZMDHQd1QY1F5fB41C25VYpflTncwOaDNSCQoIsPH9O83j4gnSGRP+VqY56oQ65KznmIaqc9/VDVlLEhaQi7baHfu64lM73CCLXY2N2Jm5VAJKqq9dqu6RP+v3s7Ory6uL/fOtHGBQ0sNcaHvuJxhfXJxdeK+k1+tCJ8a8M+nQAOKmO3Gg1/UmvpfZlCepG8MzeoyjM6fpTW6t3y/OPo8vpkeHk1vv1TffZFSkprJMIoIrkS3jMKgmbsHDHfZN9qSwwTa8c8xBMaVNzLroMGjsN28+wDKYzwm13ozglXcsAiQzBObKIz1LJFh0ZHmL4nas3R3YdXYgjuQOmDvY63/UG6x37dW1gU0j1WUz6Gj6DmQ5tpD1dSaZyQT2OMgqziRQq8eyuI0sJqxtFBS9Og5VJv65rdSG/8M8lX8TiVYqRhdcxVhQjGx7A/tRhGsCcGoqFcQhmNdAVp9yC0YzHbZckbsxWNX7yo1Vb2fzeyxuac/5/tWfI9Oifyb85/5f+1Puw02r/q0SlU2H6QdqosUgq6PJTe43Sk+6Tdfc1BF5qJ6rYFTJq9dEOzWXLZWU5HVYtpIKR2pq4OlHlRIpEa0SctWUh5btecUIfj4/vWlGI9A3ENKm8zx9mMlmLrENvvVm4ofKjhlaGO2eIbRlocD7m5GGmpaFgO7LVWWnw0J8hPfvaJjDgIvVAcmHJYu7pIEPpnYsHLE+COGX2+4vlx6m6loQh5pGLbSpgF7T/AR773mchcjfxhJa4eqlOqWvxRp4jsp325MDMCOxFOjhUO3GUlRNd9BIM1RAD8bJEkGABznVGE+XQ61OuT2u02yU2YiyOYZdigi/kuir2JCrxu0aeUZGqrE1l8f/VYr8iSLzM7GHfauqhjU51HtbSIZ5vIErLaO6YqRcYlpfSd2EU9cVxADZT8gwj2/FlDWwuYWjjRuREaimugq16nSRTnnZJhD1zNemZ8PHjx/xEG0wHfbkml1+ILdoTnWuvw5vus6wcx243/FHZwjOPzq9ruOZE98cwrPJfQT+MicDEwFNtQb0+NZcU7fCnJjPE7PMJrhuldkOTEwphKTHa+tZK4ka/h1Y3/BbYoReP3OTKNe0SITUEfp1s2a76maGpanGgZVCTf6woYVRkU/ZZUxyXV8Pw6TIl8ObG8+bfwBcmUzMG28yee3NbZ1DcKsegmeBpAiQEexQ/G8YpTXR07hlPdeJZ6gimeDbOjj+go3PBZDsleOhQioF6K31V4jnSo6huxDBslg84TsK5wUmpHoE2hjO6LSr/MFG7aSxDa3rBvUTxpikxLm3V9cNVZt2D5b9dUKBbtffIXCjY/ydIroESwbP263wxB2DfvXVpGK+FWtBFGHcIpwGK2FsOFyV9bHbnSiPmzhD1W3y8AQmVfOJKZ+nIkSDv6vUmuD6ikfGPDEmbDct2qanHlqr6qDCdN6NVz+JoscDpKrSXhvY6s2a89XkAV0HOnu9F7/fd34h1bxsk/1fUIgrqXayrL57VHqZIvJ+7GDlTCgdLFJZyHv6SkCjMbOJ+mvCI+tZnxq6fr+3htF/w9eO33/xfxu8+HsD57rHYGV1Yv54ozc7en6sHz2z+kiipeAhHL5Jl/fookXavgYVtkDAw1Ak1XG5ykVwEpJwjQV73boc5e9mNLTI7B+6ye2PP7SVB6zbJa02gp63Iny0zflvV80bRqbKSNdAVUTTWPSnFWJj6x/Kr7skfUioLtD1KyrB8npwmGp+1AQcnZaoBSF2mvVcSbHe8+y6pa0F35phlVLPfJtRAkczd+qkodFXy7dMFEV9XAb7+bl3ySfWa4RhHtKrqU8poaaBJsxESPmcD1woZg9IBes14Mqf6IYH3PdWL89TVMlT7xTvRMrVIKxBGyxn4sTongeU+Luo0C9ZVwqUK+piYX3tUwXv0FzZ1gRJER3/198cu1t9mnozsntwjhCC/Ra2KFi2IoCqdmZIlRaqUK6wMkEJEBszUm4AHHN545XUYfZsugk5QD7s8WNMluz08SYswrZW0sQljMH23qmqqGqyqwzf+KTlV95WZoTgiumhu4qlpBihqrMavrftyOW1HP2k5KZhnhz5W99SFLgG4ZJAcqPD6tYLaijRbOi6WCKWWXshR+0j+XplJpBd9Mt6ATOBG8VUqKDE1SndETZkWo7/stlDtHhB7BD8H0Evby7gTsnF8i0kAq17qiOYL6IyFLlTa8l6Pr84O/xygHlUjThdS79at46ryHa0Agfqe0VNw7ZrG+piSb8xdYPCWNol+HTdTmOVl+8pqllkSPml4qzXdSvtU/Li729ca0madbjqe4A/ZEawdK9u2uymcAtvgDfgqwpGf6DhTuV/ACOBQsA7IgAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
