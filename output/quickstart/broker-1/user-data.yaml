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
  content: H4sIAAAAAAACA5U7a1fbxrbf/Ssmqk78CLJsJyGB1GkpOKfcEGAB6TprAfES1hhUZEnVyDxqfH773Y8ZaSyT9N4PDdY89uz3a6aqCPJiPLudqlZbLBp3aTyfybGSeRTEwnH7jvgIf758/nQ6/rJz8nl04oinJ1Hkc9lQj8mksWxYc0NfFhP/NpjeBl6ShtKfpvksKIoouW7cB4qOGUdJIfN8nhUypCPjdAJH8YkN/jN0W+uItPHgXBbzPGlc5zIT3l/qAWZ4iVPH8uVLcQ5jrVwG4fhGPjAx/cGm6LcdMRS9vrgE7M00oZKGwttJhFc89IX3J+wYOMI7hL+vHd6OlAsvFE3RhL3TKAnHV4/j+TyySQkjdasa9C8QchXfRgB2IvxQ3vnJPI4Bvvj6dX9v6LiLP44Ovn4ZjfETOJbIJRyYClgZTSQRfC7cXwDbgbjEL/kQFY1oKlott3U/Ed69+PnnnwE1Ogw49BGIa38QxY1MGtMgAsYpeSdzg5S4Ce4kzEZKXOXprcybijDpij1ZBJMb3CgmafYogiQEXl+labEt3FasgAqgO0nF4c6X0cbp6GR/50DwscCUhyC/Vm0HGNKQk5u0RMjiURLMZI1HSAiyP44SAC5h12Jv9Mf+7shXof9wFy4dTYkWOkAHfaKtIko0P+9mspP0P4gwRXAkceYenagxcUjiJfyfaCuw+lIfYCHtWKeFIBD9KfpAiwWYSMHDRRR6kyIHoV6VKoKMB4H3e4M38HkDJOLn60GlPhc9UKEnMZkX+OkLbyperx6g6sz6IenPkMzYx4oXAzt/aSzF4GOlhqu2zsdVctYi1iSxvaWiCXvOe95W4E0vO2gCkxs5uR2TtMcoy+AqrotZMdpoJKVRlAdlrFHC2xeDt1sbg96gvUIpK5IR7wuCMlwxaiIWmdvf1AbjuLhKS9wyMN/3bKGzfbh8khLzxOBPyj8LHsVV3VaYY11xIrMgygXiyXYTFV2n1BjtVFQwy+IVOSo5KdIc4MHnrf7T0IPkKeAbpCM871oW6u81r8f7YGXLQPKB8Ha7EYYimg5JVldq2N/8DEY8T4rh2/5AqCIo5mqIzsUCtb5D3UYZgtbIeWLzTbv9nd0oIVqHInrT29oU7/tbA3AUSv4leqKC4gtAAcDYcMFDtVlpn8fBcWmpo2nof48CZnWkxlqPZ7hcxxT6naUQaiBKYGQ4+np4VsUEdEoznANFR80oV7TXtca45ctS26dRDFbzqAo5o8NAMQ3A8iTLzvDUFwIM8bnJFV1E74vABQMXQSF4C/htJXCNDFH50C2zvi1Rs26Z9DHRy+TfhqCeXlYe2TgXHuoTGB5EOJtcCivaFPisSZqAB0sUoaJEmlBUyOFMssqu+JJSEJEzwGFyA+E9F6+iijqTHiwbJ18Ph34+T6yMoHF6tnM2Oh26MOcDkZlqIDVjwD+KxyhTIoBSC+bCpABnCns9VjiF+YpggIDTrCEf5ERsfRQEEQ5LZN4lw0Kx0BYvEVsmksyEl0+Fy1g0ZKxkgxdtITuLPMhEE4Os6DfF2ejkS4MQEwB3TNiS4qpYgjt83cMjTCYivqVZEaUJmLmG7pO2pPNCn827tnqWnyDS02RiiDb0qiLNRMU0D9d9n1BDgL2/YhICWINV40NJHvou89t2XPBtzLBXaZfZju6AlqDDPj0bHZ8Sm7qing7iP12Z3CHjwHAzmYSQGmIOB7sdNhRzvhk13OPT+2jwJafNRlC5K/C5t/Wg7fIudhP6NCIL7Gl8n+YhQCB8dXpHCCwQNYSi2QiDZgAXfRBLhlcqa5WMNnGsSUBJA2A5rzUY1w9fHB2f7R8d7hyMCQ1vyYhYYliRQlDIIbsBASk0cB1NdFidxinQC06mcK6W4qDWIMM/mmlkGOzZPxyDUh1CAv8o0U/1ND8GH1/2MWmRBh4o3LVjQ9QUVwCr7IkwhIjC6RBkUDYMgKqAiqbyv1X6sS18v9nWymEJuW8rgRyaGSvdpAnIVOlMx0IHzoIcGNXJ7WsPWi6zU7s4UsWzav895SZOE58N91kVayklDm67rZ/r69p2uiAfshQU7fejLyPwl+ho90a/7e8cjj+dHB2ejQ73MPZR2RRMigic78HueOfgYLiL5BG+fJrNSbcDbHg5wAwcqNZEoan96jTYwcGU0USaPofQiFzCEAib3YFwOuLykhUY4kERxLEOr8VjJgmUeGknlGwWEoKhXhfKSRzkUnifTClpL55BlOGThTvCKAxFmR2PQFs5/7qPihuh5mEKAUcjArnjTLzr9cgbNiaBksJd9L0lSIm8aluUvlV8+IBlJVdUtWBDc+Bs2+Ryx+QraQjdBgzepPdj/kBjHaB9wnSRpnGbHBX+wplftwc8NUlnWQrIQG5PuQLnJqjtCF+HVpkrMxKA1t3MizC9T2DoPigmN3pPmxkMMDttAdoYG6/Ig1IFWHyXEyYTeSEqGbDmj4kxK1brzFVwDUpiRQhkzBOi9KTpPfe8P1WaXD5pkp6IVkrWu93uk7sgW/B94T8tWdVIrTbfaJ/yQpR+rsmOVAtBNW2Tpqj2Hg0Ww5rbp5Dm6Jj2vjLxFd0GD6lJ6zsl+4EbpRB/HE8bNWHoI05hNAOuccjHpCeRD4Uug7viLOWAsE2qWOcdHm+LjzC4v6FsjtMFchvkWzFvWckQTcqk/QE5Iy46bHcUhaoB/6FLRVEU0UxCdiHe9jQuvMMLssiDml+Bj4Rkj+K9wsTGQ/7LXLi/HR2dnZ6d7ByvlIPiqYEe2Rsloul7H8Xo5OToxA8/COV3OxetCPxmC0u/S1DHbse/6PsZlrAKPZeXlE0A4/gAUUe7FPhZOpXFbydHn0cn4/29bU6sSydD2T6YZihzqCSzOJoEJpsP7iGJ+9S8KLDt4h+DDCKMABAucDKOX71q6B0KjlHwq2i5bzeQYRvC2XAgpEAwhZSynFXzK+BJy93cEJvtlYVT0XLfiBf/Ff4BFHEy3xZEtI8yMlB+Fua4toiD62sIqYDCsgGeGrMHAKFH2yLLsQbRn8CFdAr/oP9yRGboUAJ9JFHuVZQ7YokFNuhkNGEteF7qvOAfBE1uf0kQLIUqisdhswm8+2se5RIc4gT0R0e2gnwxFUzwu1/GNdzjFWiX7gLShl0IUDv7kDl4vFuQPXuRcGGhLpyX4EexAdKkOUj/cP545+x3KPXwjyP+Z+ePnTGFP8ctfzuEdRM3a/Qp6cJTxhwHa1YOlV6kPB0iNTHLGnXsJmtwqpCzx0RAzEkgCut0qeuUpd9f8zSfz9al8dpIYyaLIAyKwOOV/yCWUKpJHl1BgCwFD/pQM0uB6t9suIefxBCKU1ZLBxQtSe9Bod0WTGBVDXmpWfMpjeP0HleBAHGZZy37KPpvexA5F1o5HXSEOewA3HQCoOmHjCcQTAhqI7BJWzf6Rk1gGIXMK6myNAlxDzKFvTG2li2+s9ZRkyqL52ARaujPVe7TuB9HVz4v9idx5OkVKF8W7r24m3VnwcN4FqDzpt5A7837t+82rY600QWZUCcHC8d7USn2C/1bmDitHaVW7qqyMacjsuhwjdXNSgBQbxSYBO0efTk+Oh2N97/s/Bt0Fp1au2EWYbxGENuaMk+f61Qn6KVQkfFSXdfrhcS3moGaE3/b+TyCcgBq2DpV3tRC7NP+gbalCux4zgmDoav/dsZpv4Ewz7Ax6XkZquAsUgrdlwdaHcmCBzVA/D2OZpBOsJOqDuCqnUM//cxlyTRjztrCnrdK063RxGUKLRxJI6F8c/suNTAAUllCs4bNghw2WHVRFxdox4ZtkEVZ8HhWQ7BMJGRs11EMbX0Z4lek88lNtYZFd59HhQSezOZF2Q7VfRLA3os4hzM6CzZP9Up/tZnyq91IqaeKJtkj9lRKD96PPzzNV2pn4eYMxWcI4Ppqhdd6RnOa0iX0+oOeduElLkBgPXkimmuDrLYzpBekcHR8PNobfzo6GZ8e7+yOnvW/BIAPG2d5CmmiKpNpnDNnrC6xhJ5FIdVq8JdKtVZGdfmfwV3Qtq4HfNzpu7CKKi3/LsjJ85D79tF1OyD2qWln6e4FjxsG3kak/wDDqSwIeMWVrgfjQ55F+quKpyr47NqASGBcS/6FnrqJZhSWrCsmLbjVdqdGCXPtaS7lWGXBxApo7qevBwfjL6PTU/ROLCsqocAgxiZYWVyc5/Hwpiiybd/vb251B2/fdPVfPwbTVQWo/C2mAfgvOMbJHK8+1HQm3pKRA3cfHkWz0xTef8Tx1zPh/S6a//GCe+XJyaAKj7TfK4oYoiKQHaptsdlrChfA+ZDA+jTfbvwA/O/C+R5cqBDoL3o9BIizJEKfbjOerHar4YUwEEyVYgU2biX1uxzToOoAFt+WDo+FUtbHIsgKbN8bi8pu0W8CidPoeo6lcFDaUn2ntj7+E4prqKbwwrT7MIVwjFdNnI1RH1fDDeYhrOId3ShtVzpa9WGs2KVxAz/6F3h4IFc2qqHHqTDFNbEdz8djPYjGAnAA3l8rSoNtpNewbDxDU4jbrJPKg0rMn9v1402IFnvqF6sYTWbZ93moufM4n41LcNF0OoeKT5ljnyWcTcfaR8J/xBQPUPNAjcE7FcOF5jakJhvBLPg7TeIomT908WZjHE2hvgF/FMUYF4a9ZUmSjoikXQrDZKHqGRO3+tgpda1adj4L1K3ovXvXMMFId/bAF9JG6luNdk9GZ9y50u1K4XyjfGPYdcpmId4wc/lm8h66rvSg4mG/CeHFBxYlMvbzIAnTmY+OCdTuY9VyIx9HdZIZWe+2ltYGJ3K4xLKg2SyjJ3zahQrW4cyAhZ3W/MvvLH1qKOMKdEdBeQdjM4litaasz1XeC/ONO7EdiWrjKYOz1pOKuSurDbHdRN47jdmd/Wm3VrVEn/GzdH94F8RzKUBBpMI6jKIXjqPE9g8hezncHYHvPtvZ2znbIdnRDqBzzYVjUoN7f+oMl0AgwXw11IP/+tewsxy6tNlxmxdJk4VUcd5xaUepg1EoEyhOH7nCsmkwKyBxjqY8z/0Su2lh4m2rBYp3dLh3Kj4OxVav9jTBulv9XhnRxZbB8Wh0cvpqF2MmbAcJB5Dh/ZkC8o9YT1vFCF7jZt0lOkgOsWVE1edw25UbMm9NNNZWx82pmtkptiGw6AxcKNgAGO5M2VUzadk/5pZWWuzqFsjp6AQfI5wiRnQU6q/OeDhekFthtNqr9kzrDZct86qBdkxNUWIBoko4jWOS4Ezqkep13OEaIxpBgqWoGcebALqKNiwA5WI0RMtdMKyffuqQci2By9pceEL7BM0gA2Hl7hHquZg1gDCoFpV1ZIkTJ0xV2aHfKJQXw6uCsRhvblbs+Zq4V7lc4ybzuyxaSt5UyRbvrDcPtJqt5cHmEpS6jh6c7FHy1rBTtqG5lQWoU6C5K0ZJHOTXdAFbvkc40jk7jgHnwvkEjHBDhDKWUG5pfwimhQ2IDXreoG7SvJD6ahcWJdh4AFzJFrA/aUqy1WyzYrPoNSA0jq/z9H6q1i9/1/NRXE0fsyChblAGxWAMrAev21wHoPW6glHmNawOmm2cAeBzqJkMFCZYFF+rG270PO9Lx0MlBHBao4U3vNoz8F1wbf7z/sHBs/ZaOzObSOvyvw3h8v1by9khlVj3ejE+hKi2qehvae3yxQBc5JcygGmB6UiiN/G9CpSR2FvSNuxwG3xQPT7C2zb92Ggiet6WvuupuGnpfRzNomK49b680lqv2Eo3ptduIko/ZMCQwbbbpm4rmVq3OM5anqkSbVM0NbdxeetWaBDk+z5d8XLvRdSKICvFocTlmbN1JkiFnqc9jNWeKZ/5rOji/9+XVM8HHkqE1rFZJQ27xhZp1vsQEK4gFpPP4a4SY7iG+3dLc5BWdedlEaQDOzJ+ng3RQstIQNlZQy/At11WItDW9QLsoUZVo4yg/AhnXAJxaVUVZ8gJ6KzOtEn5fs5xNXBnJZis7tTNkT42QPgiq9Rh6nqOaUgfugKRMjz2BnbOh6xbD2DYACvB1W6ONWPop2ELj0OWrSZBJhkJvgn3RngZ3jr/tn3ZaW+3zgPvb/jR2hbtX1rdTtt3LvrOtlg4dNMNv5yLgbMhHL7Jxs83ztLHC5ksUOhqVCg22oaBmpDXzrNHN/GGx3deOuv7eePiwplnFw5evG2IC0dJqfDr3F0M8P5vQywvaRyJw4kF3XGrJQ4iBrwYf13SNZ2FAieYJf3n59uTpMjj7ctL37/Gu6fziwvn0r+4eOlfN+mFpKUK1tW3TiOfuV+CDNHdPfgKhceJQMyNKm/jhbFeVPqExWDbu4GwVNw8wiC62Rtwy+UrqkqG/9xEw3ZlYD5iLJ3xHdKWSXj10wq2/zvhNr9dgGTpVahx4fQk6c8Ugm0QUwv8Cpty1r0jrBn0zBtbo5V1L7Sid+UNn/K/GV3jVxH0GEtcmEcSftZ8Psj57Vouz5zzf5igkPWsPZ7jMuz5p3qrryjKFAgTK5OKPEp8BFf1Of4hJj+H9Xp3rNZqZ5xvUmAhMZP4l7DFlLXFmF2xjxei9bY7lLd0B5zTI2COB+T76/WJ8dDknm3vxQ3+1Wcl/6fKyWLNYuX6qlFeGZb3T7Ubp+fvYqv2wNrV5W2S3idg2pVHcf2u2EsNZhSE0pzuTTGxCsqnSExF168eE5fctjQ5CMMcO8KGjfpbjCHV+rl1TQmsCHCnunuDdozvFDzai4NLp2312/GtiAEQJY0m2ly/1+3gn3cD/rsFf9t4fw21Nr181hva+h5bf/p0e231Teh9BMyk8R24miIFJ6OXoqsBuSXX4BaRKyRDU8eDtKw3HauqUXsBNlfmLdzKzUhQuxkB6fL/fCGai0X3lHYsl+XrKu3kTGbDENff26MinptndEB680SWGUir//pdu4n0rzzRezVsdsUxOKPgKn7Ewhk98EzO0vxxW8wVyl7NArptBCQy1IpAkMfIK3bgA6Nus3r9UdmJ2zd+YJ6hC+dDtz19R7XUF0uaPot3WguVyFLQ58dSlWrjpFCar4BOJicFchaZqGnfReNYLgWM/A66tUulupk8JiDdQ5ADcNu8oquMq631b4Ca1zkOgCEhKlxnnmiUO21t8qAQX7MOt8dhEB2CwdXRT6V4SZsUGz+ao4cIDbXVA8G0rQc4SSrSxEPXDq4R0WJizfOi8kCtgeZpk8U+fnQ3fOY+G0/Ah5mrj7A4TAWTGMPOyvuUTjnAXY5qQceDcnKe2QM5kA/gy5GpBHEDG8oBiKxeGGGmCeibXbodVIGxHNbT6rsJCxcwWkl/IWTl1QF03+5BKT1BANY5ZoupuNuGSe7i+ORo7+su5CH8vtNzeWZpbY7nEANhD7NvoCWhIYBPMtLQsYAnHP0mAy8n3Y4Y/hfMvFVJ5OnvFFgsM4D7ZLDqdjzDeUwFLHPFtrrHpVV/m9BYgmfjg1Yfj8AKmhevRH9JcVI/fKOu9f8CE/C8jkM2AAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
