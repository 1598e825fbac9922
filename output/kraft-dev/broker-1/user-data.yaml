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
  content: H4sIAAAAAAACA5VaWVvbyNK+16/o6Ggiy0GS5UnI4MSZYcA5ky8k8ACZG0z8CKkNGrRFLbHE+Pvtp6q6W5Ihc5abYPVSXV3rW9URdVjVi+x6KQYOWxk3RdpkfCF4lYQpM63AZO/gz6eP708Wn3aPP86OTfbwwOqq4Ya4zyNjbfTmpj6vI/86XF6Hbl7E3F8WVRbWdZJfGrehoGMWSV7zqmrKmsd05GXFS+Z+E3dwzuAH58NxPLoqWF7k3DEfM/P8OTvDjUXM3N2cuX8F423mfg6YW98FRAD2TJnNRoHNzoHdZZLHi4v7RdMk8vy0iOCoOBHXwqB/p9bgIr1OgGDE/Jjf+HmTpkCPffnyYX9qWqs/Dw++fJot8NNFrtYmcwsGK5OIO8jvGbN+hUPH7Jy4v0tq4wzGiDp7NmVDy57n9pCd47yxDBO4quA3vNKMsKvwhrP6KhHsoiqueWULOt1j+7wOoyuY4iwqynsW5jGr+EVR1BNmDVIBnDM3zgv2effTbOtkdvxh90Cf/MDuwupSOKZBAjXlsNkTSh5mnIRS8TBOkxxocVi32p/9+WFv5ovYv7uJ16QTUC3xypJcSekm48M8eMPiAm9LY9ZASoUIqwNNh0RgWpKoKaXAeiyZRgxSBXbJNDzgr0cF2WN4FktiN6or0MyFMhRWoyRBa8Fo/BI+r+AS+PnzGOcqkAuz5yNmv2EbFKXl/7v7sB/c4g1xjLM5N1Ih94B0fjXWbPyuM5xNlyLue1pSClL8S1comA17zkbuTuguz4fEbnTFo+sF6WuBugkvUqmollYpVc7cD2z8amdrPMJL314lKWcVyUFeT6tnw4p93/XXqJWeH4HQwI22tR/RnTsxMtvZNF9Lyk6wJtf8kW1m4T27eGzKUiQeO+ZlmFQMJS/NOqk9qXzQOZJZiDArU6WhC/BU5Z3wA+TLXPeS1yL5zrdfSlfHcNAuk+tAMyzY/vmXlw7OGnHMkuWU5H0hpsH2R3CjJq+nr4IxE3VYN2KKLo2Eni4V10nZI+yybaTa3waGXPG6qXKyJ1qHBvVytLPNfgl2xiBhwb+xEeuzB2cDmT7dwHEc0tTf8GBatNRUzAd/w4OSJC5dZLhyURYQfkma2XUMondLDKiHXz6fmsYZc79jKAVjdnfbYQif5J9KzTQIx+bga7lgS7AvwYqcAlIFUYiMzGOfCopfPAN9RleQAir2ImlptilkbZyc7p7OTqZ+1eT9xCFqXgqjAp7j6ciAyQWN9AI2fsM9RZPWsKK9jSUJkvhpCUgfxmZHJyRPjz1OUfiPx/MbI1myZxB3xeK2qGJglTZhvkEyxPIK7HtBoQlCdbK8RyPRI2oZ+OobvHdOIkryhr8BGSHts5bSlJE3F00Nku2R6IgOBi9e0N0Z/JY/tE0QbaleFmjaWj4dF09ZUKIKjN4VV4dHpx8OP+8eLOiy7nrjuhfggdfShtSBliQCalM8UzjrEriNYzbJDpXgg9li8NLsbWgvrPkUbYrHDOAAaAtNadrtbHEBmwBBnOygABDMAVMQNKEZFIJpjUwZSMfvngcYqjhX815aXCqhyNSnGO32a6dNDGIGnFzmEhBynwZQFcCwLfyvnQlNmO/bDrLwn0QbaM3I6xdlnRR5mJJ+VP6jGUjlxIbZ41DO908ljVsBk1Ls7Xk+1goL0PsTUXfewwZRrJ0ETU1KWfzBPOUmzkb20p6KauR3ZVHV7I/DTzPwV/T1/dnvH3Y/L94fH34+nX3ex/BD6C6M6gT8/2BvsXtwMN2jFEHKf3oJaygZRpBE7GoZErOQqEy8IjoNLLTGzMS0g9ygBXLALRJFQgKJ0rDizH2vUWt7B1ydQbTqmR9GxMcxB+KfNYNkCEeN+iEPVsn0dZvUV0w0cQExDWJfHSIqjDP2egThHCkaUSg4ZNbAXUPYMRCUOYCSQfZZVJPNg/h6B1YZZOVl6y5mF+eMN28MAAwEKCXOlmRiF7lxXQHYD+7aKGqgjIyJK8Q6pkz5IuWg1+0RoRdrhKE5k1gFIHNfv8+fclFXYclsqRCbnc6OPxmQOkAULXtEVR7x80hBIOS4LsrNCxdl/75RkZUFSAjHlSmcwM8SPEoegEkk53e1QrQeOy2k1CYk9x4thvOmPBQzH2Thq+J2IT/Q/cbocTBdF0XqEOf4C2d+m4zllGbnQcbjhUQl6OLA1EKlOF4BbdP6jXYMHZklOtsD3A4CWZDONyKM2YjwEuz7EcsPSPtBsXnmun+JIj9/UJw8EIuE4jzPe7BW5JC+z/yHdc9Ltl8aXUoJNvOJii/SviG+6Azxo7wWqOqJsv7q4HDv42wfpaaJyJHpPSR4fscjtiQ0Q5aug+1vZi92bbh1YBpKNIHZSh31xUUY6agkAaHM6nT3Osk43uPVSAlOrnDDMnEhPQoIlwBOXJSkQDN10Ul4xazfDw9PT06Pd48eRS8DwzVEcdt337HZ8fHhsf9M+N6QDRKImPMBouzz4dxh3tCfB35po/oxysEeVS6pmG/68wvr9+NDqDoXH/bnF/6zbwGWToTAFpCieQXIvEyTKNSVbXgLyPy9Pa8BLhv+EdhxggEf8gUELIgeL168YWl4eYmp7MWUPfMPAPLyasKIKx9DkACC9UA0F3DdgbW9xbadLSh8xBYztwDuvlULrFf90bUBwRjRypINFH2HlRWE5vY4kxXg8sgE/FtqzgTDEEp3cbu7mGxtw0XBcJNI5pAf60ou+A/qkTazJnX3ArJMhWLqJgA4omuUZZMLaeRQeY8kUqLfQWug3SZp53KnNFZLTaqiQ0VHm+YA7TE3YUe7p38AksY/Jvu/3T93F5TaTKv9LU3cxs34AwvRjjmSRBfs3G8QFlyV+RQnbQ7Zl9+QRHJImwq+eCQIim8LuaEnkDJtQFFi6jei8mnIT5MLX67zozRx1QrWBiqMvJKTW3aTeVl4t8hCDGRUIoxe/vLq9XaveaMZ5zkVay547q1iXEY5dQkdJpX/qSDXAW7Fh9HyAeBJbwUEWSMI2zv8dHR4Mlt8+LT7T5AqtXK0uiKEre3mibqiq441uwPUeshXvfUmxsK1juUSCnQ6QqPRZ/+++3EGiDMV/PHN3GWPxfcfDmZma6a3VVLzRZJlTd2W3KqegV1uIlODFiq4CyG2YLPo+a1f8DxKLkSxb/LUzeq0AzYlP1xlNVCPQaGOVEp0ZAIq6j6Ub9FDxiNt9i1n/dSr2wky4ZHMSsKBLVuxK66SjOy31y6T5goxvQyja8huknmwlfoe0EhY1liOb8ALZSxxeX0JBgbkl8llgygtbDnT29Ud5J+YXUKiw3ahd7cUst2zCVvaxDVQxMMmhi1yu5cUTpfHJBamCNHGrKxl1/32jTVlDHZqdEP3S6YRXtRUKXGDTLjgeAw4KqsCE8ODZP0Jr0bvRvEm47Cnd0x7Sst3f+v/sBMZM3hKfksUoqz8L2WpdHTfZIuWZrJcNgDIhGbkh/eXntfbR5YE38QfgFQOxlZPV0roEIK2wiz8XuQpFKV3HjYyFskSUmd4A0ES3Ws6Wrf30h5IBic4hJK6X/5TK06WjNRT8L0e0sLO6NRa9V36J3+49qnOb7JQXLPR69eQg5roqi2wsGNAVKljMNs7np3KnoEqRJn51cL5qWc+KUhNOQNVI7XHXEjMPsgo8sF3fRBgzlO/CvO4yHx0JDDOd11lR/AZQX47gspzRXsKhrvynk6jYLkxaigRye4BSUiC6T7ConsMBnCrw8/7J8DdzshxuvTU6861OYpfwn5eAfKhuocazmmDQ3D/uQGOJ4NIGzPakCNryoxnRXXfSmgPFwMViJAhy8K/Cgis9whCkPC3pqjAbLB7WHqOacjS4pXuXykToHLoiQ3UWC+ArMF8MjG1bQMHQBM64smgQ+YoCTibmsblJJ5H+5qSNOmW6HtZIgRGW9f91iS8loNS6bLdQMLUXLyYQtaiAwbWCsn+4x+y47/uWu84rFSvApnevdFvg+SdxqQQwgndIi0WLOx6ImkQqlaccJf2DPUpMwvG8yxHfFvQi0K/zzdlP37cOO9aimxkgPsvLqvidim6ft7jQNUuRn4QD0CudCEGlBAGyojD+V0rULaUIwaYl8qrwYAu8Zb98ko3vAxI23g/wBJuio1SyJBQQkEKjthPF8OfTnzIeO1FHCzY1KVNGRQVzXds5xdqA0OU7LsHjhCs0LvUsWlxeQkW7fardmbGPOUAi5leDdWO7IqC/S5BAB6b5SlUDtQA1b1uhVN6VWpPa5qNppxiTmwNSRq37AioNSDMPudkd7CNcI3RuoHU86Kl05oopVxl6TEXUZVc8AVda3NJv7qUVapOp3p3XSxo2MZyyjefm77N3r59q03bIfNs2aUP1HW3a3D2dXI+dCaDs9D9Dj8GE+b8OvCGjm/OA3PCVib1wuCXOR+bUNrI9hZ+vjTX2HEjTszV3GzKOYxbTbnF5qbgXODnmbVSQsIKeoutz2kWGcHpFTU6xRoHkZDcgr/O16SsDUd96qNUEdFlZCGAdeYM73V2Nonyukon5+e+f/mGwch8bp778/lz/9JW1SQsVW8+ZSjQrEXMtuS7VE8pvZ6ZCq7Wqi1BJ9I9MYZaewdfoKw/Znh3bU0gEC0AtbQNPit9j4l7xcO0vrpfUwu119do+Yg4FIdLqgSFAlR/M4cVGPj5FZS37ZtCp3xj0Mfl4w0AolAGWIgbtl8pQiwow3d22syi25U3zLK/zjEC2O2rHyx0jL8KCDthSlXQxSO/hRXjkX7r1AKQTti3UN0wEP7XuTTRuTORLVZ6lWBz3XH1S3sjlXTXpnxCDy703kLgQSULekboYQadb2k1HH3Pa4/6Mhq1rg2oxJbdft1uB1tjgx3vIRiNnJ9QDg+Pyf6bWER5p1916CfCMI4hqgm2gPj7dgBYE2N1eFWIWtzgG9sKu1MuRS0cXJtdyDg7g6hqrRSFiRuMvDWb/j/7OghGD8Hr8UOwM3bOPEom1iChh0612FHtXfXpm/ptUd2IWmIwU6Q3YN910T8GhHcFqRn8GMVISIYgZB7hRTttesMWqdA7LnbtS/tJ4ff4zRSXUrvzMdpRClHdT4g9fdX+z4BqQ+HYYFGtFO1q2KT8YaOp0/uTLs41FPQ5YmjVBgMhWL7H9gvFj+xHgwEjtTCCCq59WJGse77d1ortxR894jRCdWC7qp/cmIpqAsVfrcAy4Sry/4Iwe7XyTmjHeg0xnFrm8tmjEaylASoseYQZnjYcS2b3UATrNYORP8D69gja6cmjAkRy732GM4GyfgnqwgwAnCQ3hkchQoEhCPRLOYS6osjjoc3sswAbgQ52eW1FEAUxCH5+7dhD/cj7Ymp77AhiB1QrgF6hkoToK5HuBLEXiFBkgFXgBhBYSxRuyMj/qs4qsT7zbDwJOAA+7NldgpocjOAkgGWPRorcxXgDZbOjcZVuo0rFdzZpBdramhLDv2R64ir4ukbUqFvhfT1Sl05Mf9C5w56xmAaPXjZkVA2jFAPmRqN22A5I3N0tGLoAGpuyP1CB9IF8O7LkwC7YZTsAKcCNE0Q5cGO9SxULHZme4T9stiJ7vEDs4PQXAmDVHUANVxcAXYQEeufoLZAo4gbynNNKyVodHR/uf9mDJCzf+FxLTa1726VnO0qAY/l60NKw7VaH+mlYzpiq0UmxdIjh03UHnVYevhcgZl4C5QfNmTd0tfQxkdHzGAE1gZ0CVzbfgwkxAmBen7TZlIUltIC9YIGEP+q5hLqe/wLi3cj/JSYAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
