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
  content: H4sIAAAAAAACA5U7a1fbxrbf/Ssmqk78CLJsJyGB1GkpOKfcEGAB6TprAfES1hhUZEnVyDxqfH773Y8ZaSyT9N4PDdY89uz3a6aqCPJiPLudqlZbLBp3aTyfybGSeRTEwnH7jvgIf758/nQ6/rJz8nl04oinJ1Hkc9lQj8mksWxYc0NfFhP/NpjeBl6ShtKfpvksKIoouW7cB4qOGUdJIfN8nhUypCPjdAJH8YkN/jN0W+uItPHgXBbzPGlc5zIT3l/qAWZ4iVPH8uVLcQ5jrVwG4fhGPjAx/cGm6LcdMRS9vrgE7M00oZKGwttJhFc89IX3J+wYOMI7hL+vHd6OlAsvFE3RhL3TKAnHV4/j+TyySQkjdasa9C8QchXfRgB2IvxQ3vnJPI4Bvvj6dX9v6LiLP44Ovn4ZjfETOJbIJRyYClgZTSQRfC7cXwDbgbjEL/kQFY1oKlott3U/Ed69+PnnnwE1Ogw49BGIa38QxY1MGtMgAsYpeSdzg5S4Ce4kzEZKXOXprcybijDpij1ZBJMb3CgmafYogiQEXl+labEt3FasgAqgO0nF4c6X0cbp6GR/50DwscCUhyC/Vm0HGNKQk5u0RMjiURLMZI1HSAiyP44SAC5h12Jv9Mf+7shXof9wFy4dTYkWOkAHfaKtIko0P+9mspP0P4gwRXAkceYenagxcUjiJfyfaCuw+lIfYCHtWKeFIBD9KfpAiwWYSMHDRRR6kyIHoV6VKoKMB4H3e4M38HkDJOLn60GlPhc9UKEnMZkX+OkLbyperx6g6sz6IenPkMzYx4oXAzt/aSzF4GOlhqu2zsdVctYi1iSxvaWiCXvOe95W4E0vO2gCkxs5uR2TtMcoy+AqrotZMdpoJKVRlAdlrFHC2xeDt1sbg96gvUIpK5IR7wuCMlwxaiIWmdvf1AbjuLhKS9wyMN/3bKGzfbh8khLzxOBPyj8LHsVV3VaYY11xIrMgygXiyXYTFV2n1BjtVFQwy+IVOSo5KdIc4MHnrf7T0IPkKeAbpCM871oW6u81r8f7YGXLQPKB8Ha7EYYimg5JVldq2N/8DEY8T4rh2/5AqCIo5mqIzsUCtb5D3UYZgtbIeWLzTbv9nd0oIVqHInrT29oU7/tbA3AUSv4leqKC4gtAAcDYcMFDtVlpn8fBcWmpo2nof48CZnWkxlqPZ7hcxxT6naUQaiBKYGQ4+np4VsUEdEoznANFR80oV7TXtca45ctS26dRDFbzqAo5o8NAMQ3A8iTLzvDUFwIM8bnJFV1E74vABQMXQSF4C/htJXCNDFH50C2zvi1Rs26Z9DHRy+TfhqCeXlYe2TgXHuoTGB5EOJtcCivaFPisSZqAB0sUoaJEmlBUyOFMssqu+JJSEJEzwGFyA+E9F6+iijqTHiwbJ18Ph34+T6yMoHF6tnM2Oh26MOcDkZlqIDVjwD+KxyhTIoBSC+bCpABnCns9VjiF+YpggIDTrCEf5ERsfRQEEQ5LZN4lw0Kx0BYvEVsmksyEl0+Fy1g0ZKxkgxdtITuLPMhEE4Os6DfF2ejkS4MQEwB3TNiS4qpYgjt83cMjTCYivqVZEaUJmLmG7pO2pPNCn827tnqWnyDS02RiiDb0qiLNRMU0D9d9n1BDgL2/YhICWINV40NJHvou89t2XPBtzLBXaZfZju6AlqDDPj0bHZ8Sm7qing7iP12Z3CHjwHAzmYSQGmIOB7sdNhRzvhk13OPT+2jwJafNRlC5K/C5t/Wg7fIudhP6NCIL7Gl8n+YhQCB8dXpHCCwQNYSi2QiDZgAXfRBLhlcqa5WMNnGsSUBJA2A5rzUY1w9fHB2f7R8d7hyMCQ1vyYhYYliRQlDIIbsBASk0cB1NdFidxinQC06mcK6W4qDWIMM/mmlkGOzZPxyDUh1CAv8o0U/1ND8GH1/2MWmRBh4o3LVjQ9QUVwCr7IkwhIjC6RBkUDYMgKqAiqbyv1X6sS18v9nWymEJuW8rgRyaGSvdpAnIVOlMx0IHzoIcGNXJ7WsPWi6zU7s4UsWzav895SZOE58N91kVayklDm67rZ/r69p2uiAfshQU7fejLyPwl+ho90a/7e8cjj+dHB2ejQ73MPZR2RRMigic78HueOfgYLiL5BG+fJrNSbcDbHg5wAwcqNZEoan96jTYwcGU0USaPofQiFzCEAib3YFwOuLykhUY4kERxLEOr8VjJgmUeGknlGwWEoKhXhfKSRzkUnifTClpL55BlOGThTvCKAxFmR2PQFs5/7qPihuh5mEKAUcjArnjTLzr9cgbNiaBksJd9L0lSIm8aluUvlV8+IBlJVdUtWBDc+Bs2+Ryx+QraQjdBgzepPdj/kBjHaB9wnSRpnGbHBX+wplftwc8NUlnWQrIQG5PuQLnJqjtCF+HVpkrMxKA1t3MizC9T2DoPigmN3pPmxkMMDttAdoYG6/Ig1IFWHyXEyYTeSEqGbDmj4kxK1brzFVwDUpiRQhkzBOi9KTpPfe8P1WaXD5pkp6IVkrWu93uk7sgW/B94T8tWdVIrTbfaJ/yQpR+rsmOVAtBNW2Tpqj2Hg0Ww5rbp5Dm6Jj2vjLxFd0GD6lJ6zsl+4EbpRB/HE8bNWHoI05hNAOuccjHpCeRD4Uug7viLOWAsE2qWOcdHm+LjzC4v6FsjtMFchvkWzFvWckQTcqk/QE5Iy46bHcUhaoB/6FLRVEU0UxCdiHe9jQuvMMLssiDml+Bj4Rkj+K9wsTGQ/7LXLi/HR2dnZ6d7ByvlIPiqYEe2Rsloul7H8Xo5OToxA8/COV3OxetCPxmC0u/S1DHbse/6PsZlrAKPZeXlE0A4/gAUUe7FPhZOpXFbydHn0cn4/29bU6sSydD2T6YZihzqCSzOJoEJpsP7iGJ+9S8KLDt4h+DDCKMABAucDKOX71q6B0KjlHwq2i5bzeQYRvC2XAgpEAwhZSynFXzK+BJy93cEJvtlYVT0XLfiBf/Ff4BFHEy3xZEtI8yMlB+Fua4toiD62sIqYDCsgGeGrMHAKFH2yLLsQbRn8CFdAr/oP9yRGboUAJ9JFHuVZQ7YokFNuhkNGEteF7qvOAfBE1uf0kQLIUqisdhswm8+2se5RIc4gT0R0e2gnwxFUzwu1/GNdzjFWiX7gLShl0IUDv7kDl4vFuQPXuRcGGhLpyX4EexAdKkOUj/cP545+x3KPXwjyP+Z+ePnTGFP8ctfzuEdRM3a/Qp6cJTxhwHa1YOlV6kPB0iNTHLGnXsJmtwqpCzx0RAzEkgCut0qeuUpd9f8zSfz34gjZksgjAoAo9X/oNYQqkmeXQFAbIUPOhDzSwFqn+z4R5+EkMoTlktHVC0JL0HhXZbMIFVNeSlZs2nNI7Te1wFAsRlnrXso+i/7UHkXGjldNAR5rADcNMJgKYfMp5AMCGojcAmbd3oGzWBYRQyr6TK0iTEPcgU9sbYWrb4zlpHTaosnoNFqKE/V7lP434cXfm82J/EkadXoHxZuPfibtadBQ/jWYDOm3oDvTfv377btDrSRhdkQp0cLBzvRaXYL/RvYeK0dpRauavKxpyOyKLDNXKelQCg3igwCdo9+nJ8dDoa73/Z+TfoLDq1dsMswniNILY1ZZ4+16lO0EuhIuOluq7XC4lvNQM1J/6283kE5QDUsHWqvKmF2Kf9A21LFdjxnBMGQ1f/7YzTfgNhnmFj0vMyVMFZpBS6Lw+0OpIFD2qA+HsczSCdYCdVHcBVO4d++pnLkmnGnLWFPW+VplujicsUWjiSRkL55vZdamAApLKEZg2bBTlssOqiLi7Qjg3bIIuy4PGshmCZSMjYrqMY2voyxK9I55Obag2L7j6PCgk8mc2Lsh2q+ySAvRdxDmd0Fmye6pX+ajPlV7uRUk8VTbJH7KmUHrwff3iar9TOws0Zis8QwPXVCq/1jOY0pUvo9Qc97cJLXIDAevJENNcGWW1nSC9I4ej4eLQ3/nR0Mj493tkdPet/CQAfNs7yFNJEVSbTOGfOWF1iCT2LQqrV4C+Vaq2M6vI/g7ugbV0P+LjTd2EVVVr+XZCT5yH37aPrdkDsU9PO0t0LHjcMvI1I/wGGU1kQ8IorXQ/GhzyL9FcVT1Xw2bUBkcC4lvwLPXUTzSgsWVdMWnCr7U6NEuba01zKscqCiRXQ3E9fDw7GX0anp+idWFZUQoFBjE2wsrg4z+PhTVFk277f39zqDt6+6eq/fgymqwpQ+VtMA/BfcIyTOV59qOlMvCUjB+4+PIpmpym8/4jjr2fC+100/+MF98qTk0EVHmm/VxQxREUgO1TbYrPXFC6A8yGB9Wm+3fgB+N+F8z24UCHQX/R6CBBnSYQ+3WY8We1WwwthIJgqxQps3ErqdzmmQdUBLL4tHR4LpayPRZAV2L43FpXdot8EEqfR9RxL4aC0pfpObX38JxTXUE3hhWn3YQrhGK+aOBujPq6GG8xDWMU7ulHarnS06sNYsUvjBn70L/DwQK5sVEOPU2GKa2I7no/HehCNBeAAvL9WlAbbSK9h2XiGphC3WSeVB5WYP7frx5sQLfbUL1Yxmsyy7/NQc+dxPhuX4KLpdA4VnzLHPks4m461j4T/iCkeoOaBGoN3KoYLzW1ITTaCWfB3msRRMn/o4s3GOJpCfQP+KIoxLgx7y5IkHRFJuxSGyULVMyZu9bFT6lq17HwWqFvRe/euYYKR7uyBL6SN1Lca7Z6MzrhzpduVwvlG+caw65TNQrxh5vLN5D10XelBxcN+E8KLDyxKZOznQRKmMx8dE6jdx6rlRj6O6iQzst5tLa0NTuRwiWVBs1lGT/i0CxWsw5kBCzut+ZffWfrUUMYV6I6C8g7GZhLFak1Zn6u8F+Ybd2I7EtXGUwZnrScVc1dWG2K7ibx3GrM7+9NurWqJPuNn6f7wLojnUoCCSIV1GEUvHEeJ7R9C9nK4OwLffbazt3O2Q7KjHUDnmgvHpAb3/tQZLoFAgvlqqAf/9a9hZzl0abPjNi+SJgup4rzj0o5SB6NQJlCcPnKFZdNgVkDiHE15nvsldtPCxNtWCxTv6HDvVHwciq1e7WmCdbf6vTKiiy2D49Ho5PTVLsZM2A4SDiDD+zMF5B+xnraKEbzGzbpLdJAcYsuIqs/htis3ZN6aaKytjptTNbNTbENg0Rm4ULABMNyZsqtm0rJ/zC2ttNjVLZDT0Qk+RjhFjOgo1F+d8XC8ILfCaLVX7ZnWGy5b5lUD7ZiaosQCRJVwGsckwZnUI9XruMM1RjSCBEtRM443AXQVbVgAysVoiJa7YFg//dQh5VoCl7W58IT2CZpBBsLK3SPUczFrAGFQLSrryBInTpiqskO/USgvhlcFYzHe3KzY8zVxr3K5xk3md1m0lLypki3eWW8eaDVby4PNJSh1HT042aPkrWGnbENzKwtQp0BzV4ySOMiv6QK2fI9wpHN2HAPOhfMJGOGGCGUsodzS/hBMCxsQG/S8Qd2keSH11S4sSrDxALiSLWB/0pRkq9lmxWbRa0BoHF/n6f1UrV/+ruejuJo+ZkFC3aAMisEYWA9et7kOQOt1BaPMa1gdNNs4A8DnUDMZKEywKL5WN9zoed6XjodKCOC0RgtveLVn4Lvg2vzn/YODZ+21dmY2kdblfxvC5fu3lrNDKrHu9WJ8CFFtU9Hf0trliwG4yC9lANMC05FEb+J7FSgjsbekbdjhNvigenyEt236sdFE9LwtfddTcdPS+ziaRcVw6315pbVesZVuTK/dRJR+yIAhg223Td1WMrVucZy1PFMl2qZoam7j8tat0CDI93264uXei6gVQVaKQ4nLM2frTJAKPU97GKs9Uz7zWdHF/78vqZ4PPJQIrWOzShp2jS3SrPchIFxBLCafw10lxnAN9++W5iCt6s7LIkgHdmT8PBuihZaRgLKzhl6Ab7usRKCt6wXYQ42qRhlB+RHOuATi0qoqzpAT0FmdaZPy/ZzjauDOSjBZ3ambI31sgPBFVqnD1PUc05A+dAUiZXjsDeycD1m3HsCwAVaCq90ca8bQT8MWHocsW02CTDISfBPujfAyvHX+bfuy095unQfe3/CjtS3av7S6nbbvXPSdbbFw6KYbfjkXA2dDOHyTjZ9vnKWPFzJZoNDVqFBstA0DNSGvnWePbuINj++8dNb388bFhTPPLhy8eNsQF46SUuHXubsY4P3fhlhe0jgShxMLuuNWSxxEDHgx/rqkazoLBU4wS/rPz7cnSZHH25eXvn+Nd0/nFxfOpX9x8dK/btILSUsVrKtvnUY+c78EGaK7e/AVCo8TgZgbVd7GC2O9qPQJi8G2dwNhqbh5hEF0szfglstXVJUM/7mJhu3KwHzEWDrjO6Qtk/DqpxVs/3fCbX67AMnSq1DjwulJ0p8pBNsgphb4FTblrHtHWDPomTe2RivrXmhF78obPuV/M7rGryLoMZa4MI8k/Kz5fJDz27Vcnjnn/zBBIetZezzHZdjzT/VWX1GUKRAmViYVeZT4CK7qc/xDTH4O6/XuWK3VzjjfpMBCYibxL2GLKWuLMbtiHy9E6213KG/pDjinR8AcD8j31+sT46HJPdveixv8q89K/k+Vk8Waxcr1VaO8Mizvn2o3Ts/fxVbtgbWry9skvU/AtCuP4vpdsZcazCgIpTndm2JiFZRPkZiKrl89Ji65bWlyEIY5doQNG/W3GEOq9XPrmhJYEeBOdfcG7RjfKXi0FweXTtvqt+NbEQMgShpNtLl+r9vBP+8G/HcL/rbx/hpqbXr5rDe09T22/vTp9trqm9D7CJhJ4ztwNUUKTkYvRVcDckuuwS0iV0iGpo4HaVlvOlZVo/YCbK7MW7iVm5GgdjMC0uX/+UI0F4vuKe1YLsvXVdrJmcyGIa6/t0dFPDfP6ID05oksM5BW//W7dhPpX3mi92rY7IpjcEbBVfyIhTN64JmcpfnjtpgrlL2aBXTbCEhkqBWBII+RV+zAB0bdZvX6o7ITt2/8wDxDF86Hbnv6jmqpL5Y0fRbvtBYqkaWgz4+lKtXGSaE0XwGdTE4K5CwyUdO+i8axXAoY+R10a5dKdTN5TEC6hyAH4LZ5RVcZV1vr3wA1r3McAENCVLjOPNEod9ra5EEhvmYdbo/DIDoEg6ujn0rxkjYpNn40Rw8RGmqrB4JpWw9wklSkiYeuHVwjosXEmudF5YFaA83TJot9/Ohu+Mx9Np6ADzNXH2FxmAomMYadlfcpnXKAuxzVgo4H5eQ8swdyIB/AlyNTCeIGNpQDEFm9MMJME9A3u3Q7qAJjOayn1XcTFi5gtJL+QsjKqwPovt2DUnqCAKxzzBZTcbcNk9zF8cnR3tddyEP4fafn8szS2hzPIQbCHmbfQEtCQwCfZKShYwFPOPpNBl5Ouh0x/C+YeauSyNPfKbBYZgD3yWDV7XiG85gKWOaKbXWPS6v+NqGxBM/GB60+HoEVNC9eif6S4qR++EZd6/8FAs6lbEM2AAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
