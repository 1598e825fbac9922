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
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    # Runs the STEPS of node.env in order at each boot.
    set -euo pipefail
    . /etc/kafka-node/node.env
    # Commented source: the rendered support.sh.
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

    # Unwritten EBS sectors are zeros, or random if encrypted. Used ones mix data with 8 zero bytes, or have 64 bytes of text.
    is_unused() {
      local written
      written=$(read_samples "$1" | od -An -v -tx8 -w512 |
        sed -En '/^[ 0]*$/d; / 0{16}|( ([0-7].){8}){8}/{p;q}') || [ "$written" ] || fail "$1 is unreadable."
      [ -z "$written" ]
    }

    format_disk() {
      start_mkfs "$1"
      wipefs -a "$1"
      mkfs.xfs -f -L kafka-data -m uuid="$VOLUME_UUID" "$1"
      udevadm trigger --settle --name-match="$1"
    }

    # Adds the volume to fstab and mounts it.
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

    # Creates the data directories, owned by the containers' user.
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
      compose up -d --pull missing --quiet-pull $BROKER_SERVICES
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
  content: H4sIAAAAAAACA5VaW3ebyLJ+51d0GBKEYkBoEidWosx4bGXHJ74t25m117IcLQwtmzECQoMvsXV++6mq7gZke2af/RKLvlTXvb6ujqjCspotruai57B74zpP6wWfCV4mYcpMKzDZJ/iz9/Xz8Wxv8+jr5MhkDw+sKmtuiLssMpZGZ27s8yryr8L5Vehmecz9eV4uwqpKsgvjJhR0zCzJKl6WdVHxmI68KHnB3B/iFs7pPXM+HMejy5xlecYd8zEzr16xU9yYx8zdzJj7VzBcZ+5+wNzqNiACsGfMbDYIbHYG7M6TLJ6d383qOpHnp3kER8WJuBIG/Tu2eufpVQIEI+bH/NrP6jQFeuzbt53tsWnd/3mw+21vMsNPF7lamszNGaxMIu4gv6fM+g0OHbIz4v42qYxTGCPq7MWY9S17mtl9dobzxjxMQFTBr3mpGWGX4TVn1WUi2HmZX/HSFnS6x7Z5FUaXMMVZlBd3LMxiVvLzPK9GzOqlAjhnbpzlbH9zb7J2PDna2dzVJz+w27C8EI5pkEJNOWx2lJKFC05KKXkYp0kGtDisu9+e/LmzNfFF7N9ex0uyCZiWeGVJprR0veD9LPjA4hylpTGrJ7VChNWBpkMqMC1J1JRaYB2WTCMGrQK75Boe8NehguwxPIslsRtVJVjmXDkKq1CTYLVgMHwDn5cgBH7+OsS5EvTC7OmA2R/YCkXp+f8kD3tGig/EMc5m3EiF3APa+c1YsuGn1nFWQ4q471hJGUjxL0MhZzbsOR24G6E7P+sTu9Elj65mZK8Z2iY8T6WhGlqFNDlzd9jw7cbacIBC31wmKWcl6UGKp82z4sW+7/pLtEonjkBpEEbrOo5I5laNzHZW3deSuhOszjR/5JuL8I6dP3ZlqRKPHfEiTEqGmpdunVSeND7YHMnMRLgoUmWhc4hUFZ3wA/TLXPeCVyL5ydffyFDHdNAsk+vAMixY//X9GwdnjThmyXxM+j4X42D9K4RRnVXjt8GQiSqsajHGkEZCT5eKq6ToEHbZOlLtbgNHLnlVlxn5E61Dh3oz2Fhn74ONIWhY8B9swLrswdlApks3cByHLPU3PJgWLTUV88Hf8KA0iUtnC1w5K3JIv6TNxVUMqncLTKgH3/ZPTOOUuT8xlYIzu5vNMKRPik9lZhqEYzOItUywOfiXYHlGCamELERO5rG9nPIXX4A9o0soASV7nTQ0mxKyNI5PNk8mx2O/rLNu4RAVL4RRAs/xeGDA5IxGOgkbv0FOUacVrGiksSRBUj8tAe3D2OTwmPTpscclCv/xeHZtJHP2AvKumN3kZQys0iasN0iGWL4H/55RaoJUnczv0En0iFoGsfoB5c5IRUlW8w+gI6R92lAaM4rmvK5Asx0SLdFe7/Vrkp3Bb/lD+wTRluZlgaat9dNy8ZQFparA6Ih4f3B4snOwv7k7I2Hd5Yq45xCBV9KH1IGWJAJmUzxTOmsLuI1jNukOjeCD22Ly0uytWC+s+Bh9iscM4ABYC11p3O5scAEbAUGcbKEAEMwAUxA0oRlUgmkNTJlIh59eBZiqOFfzXppfKKXI0qcYbffroE0MYgaCXNYSUHKXBlAVwLAt/O+tC42Y79sOsvCfVBtoy0jx86JK8ixMyT6q/tEMlHJiw+xwKOe7p5LFrYBJLXb2vBpqgwUY/Ymo2uhhvSjWQYKuJrUsvjBPhYmzUr10pKIZ+W2RlxX7crA3gXjFWN+e/LGzuT/7fHSwfzLZ38b0Q+gujKoE4n93a7a5uzveohJBxn8qhNWXDCNIIna1DolZKFQmiohBAwutITOx7CA36IEccItEkVBAojQsOXM/a9TayICrF5CtOu6HGfFxzoH8Z02gGMJRg27Kg1WyfN0k1SUTdZxDToPcV4WICuMFezeAdI4UjSgUHCpr4C4h7RgIyhxAyaD7RVSRz4P6OgeWC6jK8yZczDbPGR8+GAAYCFBKnC3JxC5y47oCsB/IWitqYIwFE5eIdUxZ8kXKwa7rA0Iv1gBT80JiFYDMXfu+espFVYYFs6VBbHYyOdozoHSAKhr2iKo84teBgkDIcZUXqwLnRVfeKF8UOWgIx5UrHMPPAiJKHoBFJOO3lUK0HjvJpdZGpPcOLYbzpjwUKx9U4cv8ZiY/MPyGGHEwXeV56hDn+Atnfh8N5ZRm50Hm45lEJRjiwNRMlTheAm3T+p129B1ZJVrfA9wOCpmRzVcyjFmL8AL8+xHLD0j7QbF56rp/iTw7e1CcPBCLhOI8z3uw7ikgfZ/5D8tOlKy/MdqSEqzWE5VfpH9DftEV4rm6FqjbE1X9+92Dra+TbdSaJiJHxndQ4Pktj9ic0Ax5uk62v5ud3LUS1oFpKNUEZqN1tBcXYaSzkgSEsqqT7FWy4CjH24FSnFzhhkXiQnkUkC4BnLioSYFu6mKQ8JJZfxwcnByfHG0ePspeBqZryOK2735ik6OjgyP/hfC9PuslkDGnPUTZZ/2pw7y+Pw38wkbzY5aDPeq6pHK+6U/PrT+ODuDWOdvZnp77L34EeHUiBDaDEs1LQOZFmkShvtmGN4DMP9vTCuCy4R+CHyeY8KFeQMKC7PH69QeWhhcXWMpej9kLfxcgLy9HjLjyMQUJIFj1RH0O4vas9TW27qzBxUesMXMN4O5HtcB62x1dGpCMEa3MWU/Rd1hRQmpujjNZDiGPTMC/heZMMEyhJIvbymKypQ2CguMmkawhz9tKLvgP5pE+syRzdxKyLIVi7CYAOKIr1GWdCenkcPMeSKREv4PGQdtN0s/lTumslppUlw6VHW2aA7TH3IQdbp58ASSNf0z2P5t/bs6otJlW81u6uI2b8QdeRFvmSBNtsnN/QFpwVeVTnDQ1ZFt+QxHJoGwq+OKRIii/zeSGjkKKtAZDibFfi9KnIT9Nzn25zo/SxFUrWJOoMPNKTm7Y9cJbhLezRYiJjK4Igzfv375b7zRvNOM8o8uaC5F7oxiXWU4JodOkij+V5FrArfgwGj4APOmtgCArBGFbB3uHB8eT2c7e5r9Aq9TK0eaKELY2m0dKRFcda7YHqPVQrzrrTcyFS53LJRRobYROo8/+Y/PrBBBnKvhjydx5h8XPO7sTs3HTmzKp+CxZLOqquXKr+wzschNZGrRSIVwIsQWrl57fuxeeR8WFKHZdnrpZrXXAp+SHq7wG7mNwUUcqBQYyARUlD9VbjJDhQLt9w1m39Op2gix4pLOCcGDDVuyKy2RB/ttplxHsQuCTRXy2gBt7HFZhx2frMh1fVlUx8v1gfcMbvn3jqb9+Cn4gKkgcV+A79C94SVRj90bMF+wtuV9R5rd3zO7bzP03O/x2wtwvzP63G94Il0dDV5/o0n63qlLIL8ByLEaAdGxmATkfKoVP847xD+S/MPPv6ELtor/oA0gQZ12c9mUzUvU7EKpoXTBNgSnMBpfgWEa6ujcFnkmmh3pYhNEVIANpeIiz6g6QXFhU2MpYgWYq0OLi6gLYBznnyUWNCDdsrKq3K/vLPzG7AJCArVbvdi5kq2wV8jVFv6eIh3UMW+R2L8mdFgNIASi7Nvl+0bDr/vjB6gIk50Y7dDdnGh2TBZAbZMKFpMWAIzADFtUHyfoTXo2ORPEq47Cnc0xzSsN3d+t/sRMZM3hKOY8oRIvi/6lLZaO7ejFraCbzeQ1gVmhGnpVfZq3OPopC+Cb+AOBzCNRqfK+UDul7LVyEP/MshQv9rYdNoFkyB9gRXoM7YmoaD5aNXDp7kcNBjIAVu60TamPK6zb1Y3yvg1Kxqzy27rvp8KXfX/rUI6kXobhig3fvIIbr6LK5nGK3hahSt2WydTQ5kf0WdYln5ncL58ee+eQyb8oZuHFTa9EFUOODjiIf8p4PCsx46pdhFucLH5MQOOen9lZMVw+8IDUjaDxXNKdgqSju6DQqNCujOiafyWXUmLwOU4gyFI4+Ubidfbgm7W9NZnuTk83tzZNNEpMWgghPsiNCX9z7S3+8NB19yaehly/H/eXYoq1Kpue13nREidck5nBXqu4k/Ohy31hcNpJIGHmv6oJt4rfXAyMd7G8fg7I3Bo7TIpVOo7aBK/wC9vMSQDBdgentIa1xCMw5NSCPyHrSlI+m+sj2woIv8vKuMfgWLgYqUCxDtgj/yqHG3iEeRcI/6ryEKMBGcuE5piFvmW9XVKCy7BOXrvDqCK4D0bAQY9s2cADrjCp+ModSdEkCzqrj4nJSz6N9dUGO6RaYShaJEFh4XfdHnfBKDkoflp0nUqbm4vUYAAwd0LPukewvv8jHn2X7CoPDysYqL+vdK61XwHGprCoEGdtFWi14x+9WY7y1lJwguA509SlBBpb2RYZXnZwel7ot3zF7/p3rrO0us4EB2Wx2UeY3c9G2dh/n3WYx8oPQEGCTCymtgKxWRODLna6wfF2IGFx/6Kbd65EQH9n7t7r3CeU3RfkAVrop9swBLMFtGtBYxF6e918e+wB+GkEcvLsroU2Z4xXNT2zjPb0IQNLvhgeOEMLUu9SxaX5xAR7tdhs4zIx5yuGGxPRqAA+yQQ7+OwcFeGySpXCJpF64fvZQkLXTsOhYTbNRF2Ms8Y0jSeeWzSG1BpTZ5Zz8DrYRxDWaMJB2njV0GhclBKE8PeYiKpNzPiOxVpd0Gw2yYaHRgd5d5TMatvFm7ZuvTN9mHz9+1K7tkHs27NIH2rrd1Tv9PjrrO6Peaej+hB+9EXN+63l9xzengTli9ya1ReGXOR2acMuVnU78fGMusflKnJj3U7MupjBu1cUam5qCc4Gfp9a9UhI2U9bY8oxmkRGcvqeet1jiIBKSW/DX2ZKMtRKoT2OULsckjEzK2HKYoFynp6Moq8p0dHbm+xcfGIxMp+aZP52+8i9s1ViAper5rwgFurWI2Zp8ouwYpdM+VcnVum+6ESMZnphDra3db8cnkyOGsmtvAoVoBailZluKlBwj95KHaXV5t6RueqfF1fAR8bJK5tQUEAof/s0cXsYhzi+Z3z4vtcY3et0r2nAFTynQBB7ihs1XiojRzdjGRlNZdOf6mln29ylmALt5AIaFjvFXDmknTOlCfP4obmHFcKCfvbUCZBB2PVT3joT/fSpddOqMZLedHqjYVDff/cJeKSWt2FRP6O2Nnt4IC6liQS9KHQik6y2thqPveOVRi06D8KUBl/J5u1+/vICvsd6G9xAMBs5L1MPDY7L/kIuo7nQvoPq1OIxjyGqCzSD/fuwBdMZcHV7mohLX+Nx6j41Kl7IWDgK8aVLG6SlkVeteURi5wcBbsvH/su+9YPAQvBs+BBtD59SjYgKgid681WJHdfrVp2/qZ2YlEXVHYSZPr8G/q7x7DCjvEkozxDGqkZCMBmQgaGtNr98gFXrSxwecwn7SA3j8fI5LqfP9GO0og6hGOOSermn/a0C1YnDstamumg417Fc/23Ns7f6koXeV5TcZXglURxSUYPke284VP/JpAhwYqYVwgQ2bNzbJuufbTdugEfzRe14tVDO+bQBRGFN/hTD+dyuwTBBF/rcgZt/fe8e0Y7mEHE6vJ/IFrBasoQEmLHiEFZ42HElmt1AFyyWDkS/gfVsE7fTkYQ4qufP24UygrB8F2zQDACfJjP5hiFCgDwr9VvRlK6FvM/s0wJ6wgw1/WxFERfSCX985dl+/978e2x47hNwBly9Ar3Axhuwrke4IsReoUCwAq4AEkFgLVG7IKP7K1ivxuunZeBJwAHzYk9sELdkbwEkAyx6N5JmL+aYuuaNxle6oS8O3PmkF2tvqAtO/ZHrkKvi6RNSoX0W6dqSGrRg/08TF5wMxDh49csmsGkYpJsyVnn2/GZC4u13QdwE01kV3oATtA/lmZM6BXfDLZgBKgBsniHJAYr1LXRZaMh3Hf1jtSnd4gdzB6S8kwLI9gHrvLgC6CAl0ztFboFDENdQ5p9GSdX94dLD9bQuKsHzudS01texsl5HtKAUO5UNSQ8O2Gxvq/yUgZ0zV86Zc2sf06bq91ioPP3NQMy+A8oPmzOu7WvtYyOillICawMaHK99hghExAmBen7Tan4cltIC9ZoGEP+rljBrg/wfQiSwZMCgAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
