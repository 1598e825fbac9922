#cloud-config
# kafka-cloud-init: any of the 3 brokers of every-step; a tag on its data volume sets the broker id, launch 3578af1f
# In the EC2 console, paste user-data.gz.base64, the gzip form of this file in the same directory, and select "User data has already been base64 encoded".
# Requires an existing data volume with the tags kafka-cluster=every-step kafka-cluster-id=Zm9vYmFyYmF6cXV4cXV1eA kafka-broker-id=ID
# Requires the IAM role of instance profile kafka-every-step.
# Requires the Route 53 hosted zone Z0123456789ABC.
# Troubleshooting: sudo kafka-node status
write_files:
- path: /etc/kafka-node/broker-1.yml
  content: |
    (broker-1/docker-compose.yml)
- path: /etc/kafka-node/broker-2.yml
  content: |
    (broker-2/docker-compose.yml)
- path: /etc/kafka-node/broker-3.yml
  content: |
    (broker-3/docker-compose.yml)
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='every-step'
    CLUSTER_ID='Zm9vYmFyYmF6cXV4cXV1eA'
    BOOTSTRAP='localhost:29092'
    PRODUCER_OPTION='--broker-list'
    OPTIONAL_STEPS='signal extra-packages'
    DEVICE='/dev/sdf'
    MOUNT='/var/data'
    FSTAB_OPTIONS='defaults,noatime,nofail,allocsize=64k'
    OWNER='0:0'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    COMPOSE_FILE='/opt/kafka-node/compose/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    REPOSITORY='https://git.example/kafka.git'
    COMMIT='0123456789abcdef0123456789abcdef01234567'
    DIRECTORY='compose'
    PACKAGES='htop'
    INSTANCE_METADATA='PUBLIC_IPV4=public-ipv4'
    HOSTED_ZONE='Z0123456789ABC'
    GROUP='every-step-brokers'
    SERVICES_FOUND_BY_LABEL='report'
    BROKER_ID=''
    STEPS='packages claim earlier-volume disk mount directories checkout secrets metadata route53 start verify signal schemas services lifecycle-hook kafka-manager extra-packages'
    . /etc/kafka-node/broker.env
- path: /etc/kafka-node/broker.env
  content: |
    # The step `claim` copies its broker's settings here.
- path: /etc/kafka-node/broker-1.env
  content: |
    BROKER_ID='1'
    STEPS='packages claim earlier-volume disk mount directories checkout secrets metadata route53 start verify signal schemas services lifecycle-hook kafka-manager extra-packages'
    VOLUME_UUID='9fda6aac-6d66-7779-522a-0d09408c1f36'
    EARLIER_UUID='3714107f-0e58-3dd2-4c82-1bcbd15ebd97'
    SECRETS='APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    SCHEMAS='_schemas --replication-factor 3'
    NAME='kafka-1.example'
    HOST='kafka-1.example'
    PEERS='kafka-2.example:29092,kafka-3.example:29092'
    PEER_VOTERS='kafka-2.example:2181,kafka-3.example:2181'
- path: /etc/kafka-node/broker-2.env
  content: |
    BROKER_ID='2'
    STEPS='packages claim earlier-volume disk mount directories checkout secrets metadata route53 start verify signal schemas services lifecycle-hook extra-packages'
    VOLUME_UUID='9026ae1e-8aa7-e900-57f6-f53d81740de8'
    EARLIER_UUID='b086c0a4-5967-5d05-75f5-9d682894745d'
    SECRETS=''
    SCHEMAS='_schemas --replication-factor 3'
    NAME='kafka-2.example'
    HOST='kafka-2.example'
    PEERS='kafka-1.example:29092,kafka-3.example:29092'
    PEER_VOTERS='kafka-1.example:2181,kafka-3.example:2181'
- path: /etc/kafka-node/broker-3.env
  content: |
    BROKER_ID='3'
    STEPS='packages claim earlier-volume disk mount directories checkout secrets metadata route53 start verify signal services lifecycle-hook extra-packages'
    VOLUME_UUID='6808980c-a675-aeb4-c97e-085acc6a3f54'
    EARLIER_UUID='cb84d4a2-dfc7-e023-9baf-3386b23b7390'
    SECRETS=''
    NAME='kafka-3.example'
    HOST='kafka-3.example'
    PEERS='kafka-1.example:29092,kafka-2.example:29092'
    PEER_VOTERS='kafka-1.example:2181,kafka-2.example:2181'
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
    RequiresMountsFor=/var/data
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
- path: /etc/systemd/system/containerd.service.d/open-files.conf
  content: |
    [Service]
    LimitNOFILE=1048576
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    #!/bin/bash
    # Runs the STEPS of node.env at boot.
    set -euo pipefail
    . /etc/kafka-node/node.env
    . /etc/kafka-node/support.sh

    # The steps `disk`, `mount`, `directories` and `checkout` run these commands after their checks.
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
      count=$(read_samples "$1" | list_used_sectors | wc -l) || fail "$1 is unreadable. Repair or detach it."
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

    # Checks out cp-all-in-one and installs our compose file.
    step_checkout() {
      local repo=/opt/kafka-node
      if [ ! -e $repo ]; then
        rm -rf $repo.new
        git init -q $repo.new
        cd $repo.new || exit
        check_out_commit || back_off || fail "git fetch failed. Check the outbound internet access."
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

    # Starts the broker, unless that could lose records.
    step_start() {
      has_free_space || fail "$FULL_MESSAGE"
      start_docker
      repair_time_indexes
      wait_if_blank
      compose_up $BROKER_SERVICES
    }

    main "$@"
- path: /etc/kafka-node/support.sh
  (support.sh)
- {path: /etc/motd, content: "a $b 'c'\n\té\n"}
runcmd:
- systemctl enable kafka-node
- systemctl try-restart containerd docker
- systemctl start kafka-node
- 'until kafka-node status --json | grep -q ''"up": true''; do sleep 10; done'
- kafka-node extra-packages
- [touch, /tmp/x]
- 'echo $HOME'
packages: [htop]
timezone: Asia/Seoul
