#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1.example.com]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: EyWR5AdOMeRACsMnCcRI7w
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1.example.com:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.com:29092,PLAINTEXT_HOST://kafka-1.example.com:9092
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
      rest-proxy:
        image: confluentinc/cp-kafka-rest:8.3.0
        container_name: rest-proxy
        depends_on: [broker]
        environment:
          KAFKA_REST_HOST_NAME: kafka-1.example.com
          KAFKA_REST_BOOTSTRAP_SERVERS: broker:29092
          KAFKA_REST_SCHEMA_REGISTRY_URL: http://schema-registry:8081
          KAFKAREST_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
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
          JAVA_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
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
    NAME='kafka-1.example.com'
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
    # Runs the STEPS of node.env at boot.
    set -euo pipefail
    . /etc/kafka-node/node.env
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

    # Unused EBS sectors are zeros, or random if encrypted. Used ones mix data with 8 zero bytes, or have 64 bytes of text.
    is_unused() {
      local used
      used=$(read_samples "$1" | od -An -v -tx8 -w512 |
        sed -En '/^[ 0]*$/d; / 0{16}|( ([0-7].){8}){8}/{p;q}') || [ "$used" ] || fail "$1 is unreadable."
      [ -z "$used" ]
    }

    format_disk() {
      start_mkfs "$1"
      wipefs -a "$1"
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Mounts the data volume.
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

    # Creates the data directories.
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
      compose_up $BROKER_SERVICES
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
  content: H4sIAAAAAAACA5VaW1vbyLJ916/oaCuR7USW5cllgDgzDDhnckICH5B5wcSfsGTQYF2iC5cxPr/9rKrulmTD7Nn7JVhSd3V1XVatrk5R+nk5ja/nRacrlsZNuqjicFqEeeQvhGl5pviAP18+fzyZftk9/jw+NsXDgyjzKjSK+2RmrIzWt5EbljP32p9f+06SBqE7T/PYL8souTRu/YKXmUZJGeZ5lZVhwEte5mEmnB/FHdbpPLE+lgtnV6lI0iTsmpvKvHghzmhiGghnNxHOn97wrXC+esIp7zwWgDkjYYuBZ4tzqDuPkmB6cT+tqkiuv0hnWCqIiuvC4H9HVudicR1B4Ey4QXjjJtViAXni27dP+yPTWv5xePDty3hKjw5ptTKFkwqMjGZhl/Q9E9YvWHQozln7u6g0zvCOpYtnI9Gz7Eli98Q5fTfmfoStFuFNmGtFxJV/E4ryKirERZ5eh7ld8Op9sR+W/uwKn0IxS7N74SeByMOLNC23hdVZFNBcOEGSiq+7X8avTsbHn3YP9MoP4s7PL4uuabBBTfnabBkl8eOQjZKHfrCIEsgKMW65P/7j097YLQL37iZYsU/gWtZVRImy0k0c9hJvRwQp7ZbfWR1pFRasFjS7bALTkkJNaQXRUsk0AlgV6nJo9KFfSwqpJ2gtEQXOrMzhmQsVKKIkS8Jr3mD4Go9X2AQ9/jSkbznsIuzJQNg7Yk2ijPx/tx/xxC52WGP6moTGopBzYJ1fjJUYfmgCZz2lWPuWl5SDlP4yFVJhY87ZwNnynfl5j9WdXYWz6yn7a0q+8S8W0lG1rEy6XDifxPDN1qvhgDZ9exUtQpGzHeT2tHvWoth1HXdFXmnlEYyGNHqr84j33JhR2N318LWk7QpRJVo/js3YvxcXm6EsTdIXx2HmR7kgy8uwjsq+dD58TmKmhR9nC+WhC2Sqyk78gH2F41yGZfGXTHOCgnqIHAOvwPld+mQEgYjmIzb0RTHy3n5G/lRJOXrjDUVR+mVVjCiXScrjocV1lLWkOuLta0htT0ME52FZ5QkHEo+jSHo92Horfva2hjBtEf4QA9HWDWtDTFuu1+122UV/o4Np8VBTKe/9jQ7KhDR0GtPIaZYCd9mM8XUAmzsZIenht6+npnEmHLIh0AO+r18DNzkxlX/5JZZNkGRJIeYIrEKkCSNRDvjh6OqLLykDVxjDkbMrYH8uXka1zLp2rIyT093T8cnIzaukXTGKMswKI4fOwWhg4OOU37SQmp71tgfNbiwpkM3PQ2B9vBsfnbA9+2KzNtE//TC5MaK5eAbALaa3aR5AVZ5EhYbEsMpLBPaUMQkYHc3vKUj0GzUMSbpD+07YRFFShTuwEck+qyWNBKdxWpWwbEtEI7TTefmS9y7wW/7QMcGypXuFp2Vr+zRaPFZBmcozWltcHh6dfjr8unsw5c06q7XtXiD1rmUMqQUtKQRuUzozjjWV26Z3NtuOnOAibAm1tHpr3vPLcEQxFQYCPADeolAaNTNrQiC2IZA+NhwAAhOQCeYk/IWMYFoDUyLo8MMLjzAqDNX3/iK9VEaRNU8p2szXSRsZrAySXBYRGLktA1ILKGwX7vcmhLaF69pdUuGfTOtpz8jtp1kZpYm/YP+owsdfUMNZDbOlofzeXpU9bnlCWrE158VQO8yj7I+Ksske0ZkFOkko1KSVfxd9lSXdtaqlE5W8GN5laV6K3w+/jJGulOr7498+7X6dfjw+/Ho6/rpP6MOszp+VEdL/YG+6e3Aw2uPSwL5/vAerJ/UlcsTaahOyrihQJu2QcgYDraEwqdyQNhSAIfiKZI8oHLOFn4fC+ajZar0HGh0DrFrRR4C4CTmAP2uMIoilBm3EwyhZtm6j8koUVZAC0gB9pU9sMIjFuwHQnCQaM78IUVE9ZwXUMYiMdcGOYfp4VnLIw3ytBfMY1XheI1YNcsbOjgGawDRSsmspJHBIF8cpwPiwU6dKIi0P7ojFxLjwiytiOqYs+MUihHN/YupCeDglMFx6/f7WStIZLC7xXHOOH+BMg+e0+dbcBO63BoTusXwE3W7HyIvNnZS5nwlbutQWp+PjLwZqD4xZb5GXV0sMFHmiXZdptm6yNGtbbJbGWQob03sVTCf4mSEl5QJUhZLwrlRcuC9OU2n3bfZcS5ag76ZclDANZfwqvZ3KB8rfIaUsPpdpuuiy5vSLvvy6PZSftDoPEtCnks8QRkCpqaqRYQ7ZpvUrz+h1ZZlpoheMHwaZctSsQZRZFf4lMmRD5QeS/aDUPHOcP4s0OX9Qmjywisz/+v3+g7XklHZd4T6sWnn29rXR1CRvvSApgJIZAoDSJeapwuipcxfThuXB4d7n8T5ZTQuRb0b3YAjhXTgTc6ZDnCsarX81W+C3BgyeaSjTeGZtdfJXWPgzDWuSSkpawHsvozikfbwZKMPJEY6fRQ7qawG8BbtxyJIFhalDiRbmwvrt8PD05PR492gD/wzCe2ecCNt1Pojx8fHhsfuscPu9SScC5naIn5/3uqLfcyeem9nkfYJJVA51zlI1w3QnF9Zvx4c4rk4/7U8u3Gc/PDpzMYObosSHOSh9tohmvj4S+7eg9B/tSQmebbhHCOOICgbqDRAP8PPy5Y5Y+JeXVApfjsQz9wBcOcy3BSvlchpDYNkpqgvstmO9fSXedl/hxFS8EuYrcOX3aoD1pv12ZQDNie3MRUfJ74osB7bXy5kiRcUlJfBvpjUrBGEw78Vp9mKKlY2NIm6jmaxBT7tKDvgH78iQWbG3W4helvcj2wZZmV2THaukkPGN4/pAsiz+7dWxSRMcGd1ykgxRJxIWPqkzipBwavMncET6fLR7+jv4N/0xxf/u/rE75YpoWvVvGdc2TaYfdG5t1OL9NwgHxI0KRxVMpUhdevblM2pPgmqrSE+ft8+gNpUTWmbgk2m2qOCjYuRWRe7ye3cRXbhysDtbRI4aYTyjEtCQ8kdFYI3zQ405UqIvxglK7SXTe32EMwm05X5uxU3cj/27aewTBvLxZPD65zfv3rY6Rnr7YcInRAdJf6u2LwFSmUIjrEpdhY8N2dcboX0TZ9MhFdcCwGFLooF7h1+ODk/G009fdv8HHuIukvb8jIgzidhWRnLUumazghqKSieHmgShK10CJAdpvEwBp1f8bffzGEx3UYSbu3LmLcU+fjoYm3V4qyHTKpMJozbmvYklcmoRVUbncMfJCKziqCgoOR3nRxWFpXypJd7mURlOoziuyrproE5m0MOJZI3SLkLiMvf01o9vv7aPbhtVjiW2E5Abco2vEefywVGRjJPlsxHXyoy0Zs6lLMSFn/J1ONCpWGvW5gC6IyLDkE2VcRDXagVOcRXFHMytjp9MIRSXzJ9do8xK5RF55T2olZ+V1FFYYzkq9ILsmuwL8fPosiLC6dea6elqD/JPIC5Rcanj2b+bF7Jjtc6e6graUcL9KsAUOb0fpd2moEpWz6DVCnWtrvPjB+IhQLwbzav7udBkdVblC9aGlHCAAwIaZXlKJepBqv5IV6O1o2BdccxpLVOvUuvdnvpfzCTFjHDBKMASZnH2H9pS+ei+iqe1zGg+r8AMC63Ik/uXudyax5GEZ9YPjDtEsJWjpTI6AO2VH/t/pckCx+u7PrVkptEcRdy/AWJSeo0Gq3pfOgM54IoQkFQWm5gtD78MtG6/RfmouTuylm2QeO72Vi53LKrYL67F4N07VMNqdlUfFYnrs1TufYz3jsensvuh8d38zhg26puPjtYS3QhLucPngCK4sNHMRe66MGASLtzcT4I0dimREJwfmjMq83g6sdRvyHlOUa9iWrQhXo1Bd+2toUwk+yBsIcnq21SP99HpYFeHX/dPoN3WoNttalWrwVjXzfAS88McHIyPcNwzX1T0CvufGEg8CSI1ZtSQIwtiHMZpfl9baI8GQwoQ0hex/2cKYL0nOkSCf1RpjrChBmjW76Is8hnnje7EqRDgs92jGCjp4AJbI3zigtgMvYAnNOJJ0OFwlAK6656m4WyetTaWopwn42NqszNv5/rFPlANIr3SUjR1h4uyIw+t/DMP62IqBQC5JMHlLonKLwLu9+/fi811xTrmtQqclocU4c4Ne1Ob4eUINZh32LGWpOW//iVvTVbN9QW9VrGnkFTPXmtdgossAo4I3lQzSPuFDrjsEy5cVC7ihIh8yncu7YboSDx9/XPe9F7FwAC6TC/z9HZeNBzrid7KP7IwklOgUIWxnzAdzeCHBQIHmWU/7qkCOf9eni5j0lnXEdTY9FSLnuXhZtOCubmG5yeXGQu7s9V/+PnsDc4g3ee2WnHOGlP4OAtqdYMZ4AwL6jETzy96z09cVPrawt2u/u1CBToDKLrVOqO3skdBA1JuRBaog0dmlOypqDEI8jaacKxhGtMzo8496f1pLacOSzawSpYgLGZ5dBFOGajXh7TP1vKMrmu4nl2mU35t01nSNV+Yrs15o8K5yyFZq8sP1NJsZnXOvm/j4LndOfOdv/Cjsy26v3T6va5rTjxzWyxNbiXilzkZmjjZye4gPb42V9SwZE3M5cSssgneW1X2SkzMIgwLejyzlspI1D94JVbn/JUUoc9L7hMXK3pJguQU+nW+YmetJefjvOQDIW9Gnoj4lE37OjvbniVlvtg+P3fdyx2BN5OJee5OJi/cS1sdpjFU3ZVlfkExVQTilbzPazml1XNUiG4t6xP4tkxaAm5r7+Dbyen4WNDedTTBINoAamgNOEu9j23nCplYXt2vuAPd6urUesxCnI3nfBAuFIv7m290EgURv8Lpvr6SaZxvdNrHi+Ea61HZjAhx/PppkUpk3tqqy5nu9t4Iy/4+ofSz69tSDOwaf6ZALn/BB7kL4t8tJoIRw4G+I9YGkEnYjtC6XVK433WIygY13+mIie5Xu5m9Vr6aXXMN4+sqvq1iwtLUrGWbp+gaz6Ox8n1Y9rkwaaa80uiq5m+gFCARELVBfv7hpMuFZqPR0PK84hKP3f7UB/hc38r6QQCsK8QUnOZ9B9w4xNb9q7Qoi5vXFHTU1nMY8OjlymzQ5uwMYGwtlYRtxxv0V2L0f+J7xxs8eO+GD97WsHvW5+pkdSK+W1aDu6qzrh5dU1/nKntwLxFf0sUNUqNM28vA8Fc4uAECyAXMvJjyJjNuCFAgKHyrmRVfndN9SWY/OvpuXlPTUO4Tb7Kzmi+wJwBb7bD4rwngWrBQa0o1oXSWUnf3yRZdEzWP+l/XSXqbMKGR/UMYwXL7Yj9V+siqiuAnaSjsIJL6Skuq3nft+mxbb3zj+qwq9J2e1WkjALcVmMR/tzzLxFbkf78R9nLZP+EZqxXgn28rTHWlJ2oZcGEWzqgy84RjqewemWC1EnjzO6Jvj6mo/niUwiT3/a9YE5L1HVyDUGBMUWL0jvwKxujBoN+yHs5BaRL0bGGfebKDurNj2EogGaLj/fSua/f09frLkd0XR4AdnK7AtnHyBXBLZr4tIBcmLGJwDOwAmJyRcX3B2Zs3UUnnyb5NK0ED6GGP7yLyZGeAlcDzNt6kiUNYhWN+V7M63X+Wjm9i0vJ0tFUZVQ6p9LajWjIrIpn6DqHtR+5vFqMnep5E3+m6dv1SSQKyP1sQ1q51uHv1C3lOaAb0HLDQKmu/AJcn8fWbOYg9ttm8QPVwgogIEnasZ6nDTSOmFfgP603cli7AjpD/Aj7zZgFuVTvhArEGAa119BTUmKACXHZrK1nLo+PD/W97qN/ydtWx1KdVa7rM7K4y4FBeu9QybLv2ob6Ul19M1SZmLO0RfDpOp/HKw18pzBxmkPygNev3HG19qoF8M8kcr6DOhiNvLbxtVgSnA73SejsbQ3iAeCk8yZzUPRN3jv8fzy8u35gnAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
