#cloud-config
# kafka-cloud-init: broker 1 of quickstart, kafka-1, launch d3809f2a
# Troubleshooting: sudo kafka-node status
# An Auto Scaling replacement starts empty without data.claim and route53.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka-1]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: Tad-gRNH20Lf-F5SUCXlDA
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:29092,PLAINTEXT_HOST://${LOCAL_IPV4}:9092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'true'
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
          KAFKA_HEAP_OPTS: -Xms512m -Xmx512m -XX:+ExitOnOutOfMemoryError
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
          SCHEMA_REGISTRY_HEAP_OPTS: -Xmx256m -XX:+ExitOnOutOfMemoryError
        ports: ['8081:8081']
        restart: unless-stopped
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='quickstart'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories secrets metadata start verify services checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='31f410ba-9839-c5ee-7ecb-081d84574ee9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    SECRETS=''
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    INSTANCE_METADATA='LOCAL_IPV4=local-ipv4'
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
    StandardOutput=journal+console
    EnvironmentFile=-/etc/environment
- path: /etc/systemd/system/docker.service.d/kafka-node.conf
  content: |
    [Unit]
    RequiresMountsFor=/data
    [Service]
    ExecStartPre=/usr/sbin/kafka-node check_volume
- path: /etc/docker/daemon.json
  content: |
    {"live-restore": true, "log-driver": "local", "bip": "198.18.0.1/26", "default-address-pools": [{"base": "198.18.0.128/25", "size": 27}]}
- path: /etc/systemd/system/kafka-room.service
  content: |
    [Unit]
    After=docker.service
    [Service]
    ExecStart=/usr/sbin/kafka-node watch_volume
    ExecStop=-/usr/sbin/kafka-node stop_at_shutdown
    TimeoutStopSec=10min
    Restart=always
    StandardOutput=journal+console
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    # Runs the STEPS of node.env at boot.
    set -euo pipefail
    . /etc/kafka-node/node.env
    . /etc/kafka-node/support.sh

    # These commands stay plain text for as long as anything does.
    make_file_system() {
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
    }

    add_to_fstab() {
      local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2"
      grep -qxF "$line" /etc/fstab || replace_fstab "$line"
    }

    set_owner() {
      chown -R "$OWNER" "$1"
    }

    check_out_commit() {
      timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" && git checkout -q FETCH_HEAD
    }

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

    # An unused EBS sector is all zeros, or random if encrypted.
    is_unused() {
      local count
      count=$(read_samples "$1" | list_used_sectors | wc -l) || fail "$1 is unreadable."
      [ "$count" = 0 ]
    }

    # od prints each sector as one line of 8-byte words. Random sectors have no word of zeros, and no 8 words of ASCII in a row.
    list_used_sectors() {
      local all_zeros='^[ 0]*$' zero_word=' 0{16}' ascii_word=' ([0-7].){8}'
      od -An -v -tx8 -w512 | sed -En "/$all_zeros/d; /$zero_word|($ascii_word){8}/p"
    }

    format_disk() {
      start_mkfs "$1"
      # Random bytes can look like a signature.
      wipefs -a "$1"
      make_file_system "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Mounts the data volume.
    step_mount() {
      check_file_system
      mountpoint -q "$MOUNT" || lock_mount_point
      add_to_fstab
      mountpoint -q "$MOUNT" || mount "$MOUNT"
      is_volume_mounted || fail "another disk is mounted at $MOUNT. Unmount it."
    }

    # replace_fstab LINE: replaces the entry for the mount point in one rename, and keeps the original file.
    replace_fstab() {
      [ -e /etc/fstab.orig ] || cp /etc/fstab /etc/fstab.orig
      awk -v mount="$MOUNT" '$2 != mount' /etc/fstab > /etc/fstab.new
      echo "$1" >> /etc/fstab.new
      sync
      mv /etc/fstab.new /etc/fstab
      systemctl daemon-reload
    }

    # Creates the data directories.
    step_directories() {
      local name
      for name in $DATA_DIRECTORIES; do
        mkdir -p "$MOUNT/$name"
        [ "$(stat -c %u:%g "$MOUNT/$name")" = "$OWNER" ] || set_owner "$MOUNT/$name"
      done
    }

    # Starts the broker, unless that could lose records.
    step_start() {
      has_free_space || fail "$FULL_MESSAGE"
      start_docker
      compose_up $BROKER_SERVICES
    }

    # Checks out cp-all-in-one and installs our compose file.
    step_checkout() {
      local repo=/opt/kafka-node
      if [ ! -e $repo ]; then
        rm -rf $repo.new
        git init -q $repo.new
        cd $repo.new || exit
        check_out_commit || fail "git fetch failed."
        sync
        mv $repo.new $repo
      fi
      cd "$repo/$DIRECTORY" || exit
      write_immutable docker-compose.yml < /etc/kafka-node/docker-compose.yml
      # Compose then uses the original here too, with the same project and variables.
      if [ ! "$COMPOSE_FILE" -ef docker-compose.yml ]; then
        write_immutable .env . <<< "COMPOSE_FILE=$COMPOSE_FILE"
      fi
    }

    main "$@"
- path: /etc/kafka-node/support.sh
  encoding: gz+b64
  content: H4sIAAAAAAACA507a1fbxrbf/Ssmqho/gizbCSSQOC0F55YbAiwgXWctIF7CGoOKLKkamUeNz28/+zEjjQVJz70fGqx57Nnv10xVEeTFeHYzVa22WDRu03g+k2Ml8yiIheP2HfER/nz5/Olk/GX7+PPo2BGPj6LI57KhHpJJY9mw5oa+LCb+TTC9CbwkDaU/TfNZUBRRctW4CxQdM46SQub5PCtkSEfG6QSO4hMb/Gfotp4i0saDc1nM86RxlctMeH+pe5jhJU4dy5cvxRmMtXIZhONrec/E9Acbot92xFD0+uICsDfThEoaCm87EV5x3xfen7Bj4AjvAP6+dng7Ui68UDRFE/ZOoyQcXz6M5/PIJiWM1I1q0L9AyGV8EwHYifBDeesn8zgG+OLr173doeMu/jjc//plNMZP4Fgil3BgKmBlNJFE8JlwfwFsB+ICv+R9VDSiqWi13NbdRHh34sOHD4AaHQYc+gjEtd+L4lomjWkQAeOUvJW5QUpcB7cSZiMlLvP0RuZNRZh0xa4sgsk1bhSTNHsQQRICry/TtNgSbitWQAXQnaTiYPvLaO1kdLy3vS/4WGDKfZBfqbYDDGnIyXVaImTxKAlmssYjJATZH0cJAJewa7E7+mNvZ+Sr0L+/DZeOpkQLHaCDPtFWESWan7cz2Un670WYIjiSOHOPTtSYOCTxEv5PtBVYfaEPsJB2rNNCEIj+FH2gxQJMpODhIgq9SZGDUC9LFUHGg8D7vcEb+LwGEvHz9aBSn/MeqNCjmMwL/PSFNxWvVw9QdWb9kPRnSGbsY8WLgZ2/NJZi8LFSw1Vb5+MqOWsRa5LY3lLRhD1nPW8z8KYXHTSBybWc3IxJ2mOUZXAZ18WsGG00ktIoyoMy1ijh7YnB+ubaoDdor1DKimTE+4KgDFeMmohF5vY3tME4Lq7SErcMzPc9W+hsHy6fpMQ8MfiT8s+CB3FZtxXmWFccyyyIcoF4st1ERdcpNUY7FRXMsnhFjkpOijQHePB5o/809CB5CvgG6QjPu5KF+vuJ1+N9sLJlIPlAeLvdCEMRTYckq0s17G98BiOeJ8VwvT8QqgiKuRqic7FAPd2hbqIMQWvkPLHxpt3+zm6UEK1DEb3pbW6Id/3NATgKJf8SPVFB8QWgAGBsuOCh2qy0z+PguLTU0TT0v0cBszpSY63HM1yuYwr9zlIINRAlMDIcfj04rWICOqUZzoGio2aUK9pPtca45YtS26dRDFbzoAo5o8NAMQ3A8iTLzvDUFwIM8bnJFV1E74vABQMXQSF4C/htJXCNDFH50C2zvi1Rs26Y9DHRy+TfhKCeXlYe2TgTHuoTGB5EOJtcCivaFPisSZqAB0sUoaJEmlBUyOFMssqu+JJSEJEzwGFyDeE9F6+iijqTHiwbx18Phn4+T6yMoHFyun06Ohm6MOcDkZlqIDVjwD+KxyhTIoBSC+bCpABnCns9VjiF+YpggIDTrCHv5URsfhQEEQ5LZN4lw0Kx0BYvEZsmksyEl0+Fy1g0ZKxkgxdtIjuLPMhEE4Os6DfF6ej4S4MQEwB3TNiS4qpYgjt83cMjTCYivqVZEaUJmLmG7pO2pPNCn827NnuWnyDS02RiiDb0qiLNRMU0D9d9n1BDgL2/YhICeAKrxoeSPPRd5rftuODbmGGv0i6zHd0BLUGHfXI6OjohNnVFPR3Ef7oyuUXGgeFmMgkhNcQcDnY7bCjmfDNquMen99HgS06bjaByl+Bzb+pB2+Vd7Cb0aUQW2NP4Ls1DgED46vSOEFggaghFsxEGzQAuei+WDK9U1ioZbeJYk4CSBsByXmswrh++ODw63Ts82N4fExrekhGxxLAihaCQQ3YDAlJo4Dqa6LA6jVOgF5xM4VwtxUGtQYZ/NNPIMNizdzAGpTqABP5Bop/qaX4MPr7sY9IiDTxQuCvHhqgprgBW2RNhCBGF0yHIoGwYAFUBFU3lf6v0Y0v4frOtlcMSct9WAjk0M1a6SROQqdKZjoUOnAU5MKqT29cetFxmp3ZxpIpn1f57yk2cJj4b7rMq1lJKHNxyWx/q69p2uiDvsxQU7ffDLyPwl+hod0e/7W0fjD8dHx6cjg52MfZR2RRMigic7/7OeHt/f7iD5BG+fJrNSbcDbHg5wAwcqNZEoan96jTYwcGU0USaPoPQiFzCEAib3YFwOuLighUY4kERxLEOr8VDJgmUeGknlGwWEoKhXhfKSRzkUnifTClpL55BlOGThTvCKAxFmR2PQFs5/7qLimuh5mEKAUcjArnjTLzt9cgbNiaBksJd9L0lSIm8aluUvlW8f49lJVdUtWBDc+Bs2+Ryx+QraQjdBgxep3dj/kBjHaB9wnSRpnGbHBX+wplftwY8NUlnWQrIQG5PuQLnJqjtCF+HVpkrMxKA1l3PizC9S2DoLigm13pPmxkMMDttAdoYG6/Ig1IFWHyXEyYTeSEqGbDmj4kxK1brzFVwBUpiRQhkzCOi9KjpPfO8P1WaXDxqkh6JVkrWu93uo7sgW/B94T8uWdVIrTbeaJ/yQpR+rsmOVAtBNW2Tpqj2Dg0Ww5rbp5Dm6Jj2rjLxFd0GD6lJ6zsl+4EbpRB/HE8bNWHoI05gNAOuccgPdP27hmk+Kl+dW3igLTA68+6a8jdOEMhRkDfFTGUlJzRJkvYA5H64zLAdUBSqBvyHThSZX0QzCfmEWO9pXHiHF2SRB1W+Aq8I6R1FeIWpjIccl7lwfzs8PD05Pd4+WikAxWMDfbA3SkTT9z6K0fHx4bEfvhfK73bOWxF4yhYWexeggN2Of973MyxaFfoqLynLfuPqAFFHOxH4WbqRxW/Hh59Hx+O93S1OpUu3Qvk9GGMoc6gdsziaBCZ/D+4gbfvUPC+w0eIfgfZE6PMhQOBkHL961dA7FByj4FfRctfXkGFrwllzIIhA+IQkspxV80vgScvdWBMb7ZWFU9Fy34gX/xb+PpRtMt8SRLSPMjJQPghzXFvEwdUVBFFAYdkA34z5AoDQo22R5Vh16E/gQjqFf9BjOSIzdCiBXpEo9yrKHbHEkhq0MJqwFjwvdV7wD4ImR78kCJZCFcXDsNkE3v01j3IJLnAC+qNjWUHel0ok+N0vIxnu8Qq0RHcBicIOhKTtPcgVPN4tyIK9SLiwUJfKS/Cc2PJo0hwkfDh/tH36OxR3+McR/7v9x/aYAp7jlr8dwrqJmzX6lGbhKWOOfDW7htouUp4OipqYZY06dow1OFWQ2WUiIMokEHd1gtR1ymLvr3maz2c/kMZMFkEYFIHHK/9BLKFUkzy6hJBYCh70oWaWAtW/2XAPPokhlKOslg4oWpLegUK7LZjAOhoyUbPmUxrH6R2uAgHiMs9a9lH013sQKxdaOR10fTnsANx0yNf0Q44TCCYEtRHYpK0bS0BNYBiFzCupsjQJcQ8yhf0vNpMtvrPWUVsqi+dgEWroz1Xu07gfR5c+L/YnceTpFShfFu6duJ11Z8H9eBagu6ZuQO/Nu/W3G1YP2uiCTKh3g6XinagU+4X+LUxk1o5SK3dVy5jTEVl0uEbOsxIAVBgFpj07h1+ODk9G470v2/8DOotOrd0wizBCI4gtTZmnz3WqE/RSqMF4qa7k9ULiW81AzYm/bX8eQQEAVWudKm9qIfZpb1/bUgV2POcUwdDVX59xom8gzDNsRXpehio4i5RC9+WBVkey4EENEH+PoxkkEOykqgO4TudgTz9zWTLNmLO2sOet0vRnNHGZQgtH0kgo39y+Sy0LgFQWzaxhsyCHDVYl1MUF2rFh42NRljie1QIsUwcZ25UTQ3u6DPEr0vnkulrDorvLo0ICT2bzomyA6s4IYO9FnLUZnQWbpwqlv9o++dVundSTQ5PeEXsqpQfvxx+e5is1sHBzhuIzBHBFtcJrPaM5TQkSev1BT7vwEhcgsJ4uEc21QVbbGdLrfvq6v6/vYZ71vLSVjxlneQopofq+Izb6iZvMsat7LT3IopAKNvhL9Voro+L8z+A2aFt3BD7u9F1YReWWfxvk5IzIo/vozR3QhKnpaekWBo8bnurKUnOaMeLU9CYiYwHoTmVuwFguhD0YH/IsMqsqiKp60C4diDimomR26KnraEYxzLqB0lJe7YZqZDEVn+ZSjlUWTKzop0U1OjlBV8aCpQoLrGdsIpvF33keD6+LItvy/f7GZnew/qar//ox2LkqwD5uMGfAf8GLTuZ4M6KmM7FOHgH4fv8gmp2m8P4ljr6eCu930fyXF9wpT04GVSyl/V5RxBBCgexQbYmNXlO4AM6HbNen+XbjB+B/F8734IKU6C+6SASIsyRcny47Hq1urOGFMBBMEWNFQe409bscAKEoARbflN6RhVKWzyLICuzuG/PLbtDJAonT6GqOlXJQGl59pzZV/hOKKyi28D61ez8Fk8GbKE7dqM2r4QbzEFbxjm6Utivtrdo0VqDTuIHT/QvCAZArG9XQw1SY2pvYjufjsR6EbgE4AO+vFOXMNtJPsGw8Q1OI26yTyoNKzJ/b9eNNiBa79RerGE1m2fd5qLnzMJ+NS3DRdDqHglCZY58lnE3H2kfCf8B8EFDzQI3BUxTDheY25DFrwSz4O03iKJnfd/HiYxxNoRgCTxXFGESGvWVJkg6fpF0KY2qh6ukVdwLZXXWtUnc+C9SN6L192zCRSzf+wEvSRmprjXaOR6fc2NLdTOF8o+Rk2HXKXiJeQHOtZ5Ikus30oDxijwqxyAcWJTL28yAJ05mPjgnU7mPVkSMfR0WVGXnajC2tDU7k2Io1RLNZhlr4tKsaeV9oBizsHOhnv7P0qd+MK9AdBeUVjc0kCuyasj6XhC/MN+7EbiWqjacMzlpPKuaurDbEdhN55zRmt/an3XnVEn3Gz9L14m0Qz6UABZEKizaKaziOEts7gFTnYGcEvvt0e3f7dJtkRzuAzicuHDMg3PtTZ7gEAgnmq6Ee/PnnYWc5dGmz4zbPkyYLqeK849KOUgejUCZQyT5wOWbTYFZAlh1NeZ7bKXaHw0TiVgsU7/Bg90R8HIrNXu3lgnX1+r2ao4v9haPR6Pjk1Q7GTNgOEg4gHfwzBeQfsPi2Khe85c26S3SQHGLLiKrP4a4sd2/WTTTWVse9q5rZKbYhsOgMXCjYABjuTNklNmnZPyaiVg7t6n7JyegY3yqcIEZ0FOqvzoU4XpBbYbTaq/ZM6w2XLfOqgXZMAVJiAaJKOOdjkuBMaqHqdXwjMkY0ggTrVjOOFwV0U21YAMrFaIiWu2BYP/3UIeVaApe1ufCE9gmaQQbCytUkFH8xawBhUC0qi84SJ06YqhpFP2Eo741XBWMx3ly82PM1ca9yucZN5ndZ4ZS8qZIt3llPcLWaWUkz345OMSm087OhuaEFEDjZFaMkDvIruowt3yYc6mwex4BN4XwCFrcmQhlLKMS08wM7wtbEGj11UNdpXkh9zQuLEmxJAGKk+Ni5NMXaampZ8VT0GhAHx1d5ejdVTy+CnyafuJo+ZkFCfaIMysQY+AwutvkUgFbiCkaZxLDsFTduOdzj06iZDBRmUxRMq9tudDPvSi9DlQQIVKOFt73aDfC9cG3+897+/rPGWTszm0jrIUAbYuO7dcuzIZVYEXsxPoqotqnob2nt8sUA/OGXMlppgemwoTfxHQsUmNh10gbrcEt8UD1Ewps3/fBoInrepr73qbhpKXkczaJiuPmuvN6ya7mq9OFVG4jMD0kfMsB22xRuJTvrhsXJyf+vcqwXMZaNmsrd+MKn5vlsNccdHFEDbOU+lNGsYKuTQ6r9PO10rPZO+TBoRWP/7+6lenBwX6Ji47FKDvabLXKstyQgfEGCIAfE/SjG7QnWzxT1IM3qZswiQsd3ZPM8G6LtlgGBkrSGXoAvwKx8oK3LBthDza1GGUj5qc64BOLSqirckHvQyR31NqvbOg3bWQkpqxt1P6WPPRO+7SpVnIHRkD5zBSLleewm7MwPefY0jGHPrARXu17WfKGfhis8Drm2mgSZZCT4utwb4Y156+zb1kWnvdU6C7y/4UdrS7R/aXU7bd857ztbYuHQdTj8cs4Hzppw+LobP984Sx/vcLJAoQ9SoVhrG/5pQl47zx7dxEsh33npPN3PGxfnzjw7d7AFsibOHSWlwq8zdzHAS8I1sbygcSQOJxZ0Ea6WOIgY8GL8dUF3eRYKnGaW9J+dbU2SIo+3Li58/wqvq87Oz50L//z8pX/VLLltaSdjqHPJZ26kIE10d/a/QvVxLBBxo8hbeKmsF5X2vxhsedcQrorrBxhE93sN7rp8aVWJ8J/bbtjgDMxHjPUzvlXaNFmvfn7BFn8r3Oa3c6CJXo4a107Plv5MIQgHMTXNL7GNZ91UwppBz7zDNUpZ9zsralfeCSr/m1E1fjlBD7bEuXlI4WfN54Of364l9Mw5/4eJCxnPkwd2XIs9/5xv9aVFmRphdmVSlAeJD+WqZsc/xOrnsH7aIqs15xnn6xRYSMwk/iVsMGWBMWYX7OMVar1RDzUu3Rrn9FCYIwB5+3qRYjwzuWXbefGVwOrTk/+qfLJYs1i58GqUl4zljVXtjur529uqR/DksvMmSe8SsOzKobh+V+ymBjMKPmlON62YcAXlcyWmoutXD45LbluaHIQhQFENw0b9LcaQgn1oXVFiKwLcqW7foB3jWwaP9uLg0mlbHXp8T2IAREmjiTbX73U7+OftgP9uwt823nhDwU2vo/WGtr751p8+3XdbzRN6QwEzaXwLrqZIwcnopehqQG7JFXhF5ArJ0BTzIC3r3ceqatReic2VeS+3cpcS1O5SQLr8P2iI5mLRPaEdy2X5Aks7OZPLMMSnb/JREc/MUzsgvXksy8yj1X/9tt1E+lee8b0aNrviCJxRcBk/YPWMHngmZ2n+sCXmCmWvZgHdTwISGWpFIMhj5BU78BFSt1m9EKnsxO0bPzDP0IXzoVuevtVa6qsoTZ/FO62FSmQp6PNDqUq1cVIozVdAJ5OTAjmLTNS076BxLJcCRn4H3dqhet1MHhGQ7gHIAbhtXtpVxtXW+jdAzescBcCQEBWuM080yp22NnlQiK9Zh3vkMIgOweDq6OdUvKRNio0fzdF9hIba6oFg2tYjnSQVaeKhawfXiGgxseYJUnmg1kDz/MliHz/MGz5zA44n4OPN1YdaHKaCSYxhZ+VFS6cc4FZHtaDjQZk5z+yBHMgH8OXIVIK4gQ3lAERWL4wwzwT0zS7dE6rAWA7rcfWlhYULGK2kvxCy8uoAuqH3oMSeIADrHLPFVOJtwyR3cXR8uPt1B/IQfgPquTyztDbHc4iBsIfZN9CS0BDAJxlp6FjAE45+xYHXmW5HDP8NZt6qJPL4dwoslhnAfTRYdTue4TymApa5Ym/d4zKqv0VoLMGz8UGrz01gBc2LV6K/pDipH8dR6/o/eFVWE2c2AAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
