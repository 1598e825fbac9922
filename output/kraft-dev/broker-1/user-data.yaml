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
  content: H4sIAAAAAAACA5VaWVvbyNK+16/o6Ggiy0GS5UnI4MSZYcA5ky8k8ACZG0z8CKkNGrRFLbHE+Pvtp6q6W5Ihc5abYPVSXV3rW9URdVjVi+x6KQYOWxk3RdpkfCF4lYQpM63AZO/gz6eP708Wn3aPP86OTfbwwOqq4Ya4zyNjbfTmpj6vI/86XF6Hbl7E3F8WVRbWdZJfGrehoGMWSV7zqmrKmsd05GXFS+Z+E3dwzuAH58NxPLoqWF7k3DEfM/P8OTvDjUXM3N2cuX8F423mfg6YW98FRAD2TJnNRoHNzoHdZZLHi4v7RdMk8vy0iOCoOBHXwqB/p9bgIr1OgGDE/Jjf+HmTpkCPffnyYX9qWqs/Dw++fJot8NNFrtYmcwsGK5OIO8jvGbN+hUPH7Jy4v0tq4wzGiDp7NmVDy57n9pCd47yxDBO4quA3vNKMsKvwhrP6KhHsoiqueWULOt1j+7wOoyuY4iwqynsW5jGr+EVR1BNmDVIBnDM3zgv2effTbOtkdvxh90Cf/MDuwupSOKZBAjXlsNkTSh5mnIRS8TBOkxxocVi32p/9+WFv5ovYv7uJ16QTUC3xypJcSekm48M8eMPiAm9LY9ZASoUIqwNNh0RgWpKoKaXAeiyZRgxSBXbJNDzgr0cF2WN4FktiN6or0MyFMhRWoyRBa8Fo/BI+r+AS+PnzGOcqkAuz5yNmv2EbFKXl/7v7sB/c4g1xjLM5N1Ih94B0fjXWbPyuM5xNlyLue1pSClL8S1comA17zkbuTuguz4fEbnTFo+sF6WuBugkvUqmollYpVc7cD2z8amdrPMJL314lKWcVyUFeT6tnw4p93/XXqJWeH4HQwI22tR/RnTsxMtvZNF9Lyk6wJtf8kW1m4T27eGzKUiQeO+ZlmFQMJS/NOqk9qXzQOZJZiDArU6WhC/BU5Z3wA+TLXPeS1yL5zrdfSlfHcNAuk+tAMyzY/vmXlw7OGnHMkuWU5H0hpsH2R3CjJq+nr4IxE3VYN2KKLo2Eni4V10nZI+yybaTa3waGXPG6qXKyJ1qHBvVytLPNfgl2xiBhwb+xEeuzB2cDmT7dwHEc0tTf8GBatNRUzAd/w4OSJC5dZLhyURYQfkma2XUMondLDKiHXz6fmsYZc79jKAVjdnfbYQif5J9KzTQIx+bga7lgS7AvwYqcAlIFUYiMzGOfCopfPAN9RleQAir2ImlptilkbZyc7p7OTqZ+1eT9xCFqXgqjAp7j6ciAyQWN9AI2fsM9RZPWsKK9jSUJkvhpCUgfxmZHJyRPjz1OUfiPx/MbI1myZxB3xeK2qGJglTZhvkEyxPIK7HtBoQlCdbK8RyPRI2oZ+OobvHdOIkryhr8BGSHts5bSlJE3F00Nku2R6IgOBi9e0N0Z/JY/tE0QbaleFmjaWj4dF09ZUKIKjN4VV4dHpx8OP+8eLOiy7nrjuhfggdfShtSBliQCalM8UzjrEriNYzbJDpXgg9li8NLsbWgvrPkUbYrHDOAAaAtNadrtbHEBmwBBnOygABDMAVMQNKEZFIJpjUwZSMfvngcYqjhX815aXCqhyNSnGO32a6dNDGIGnFzmEhBynwZQFcCwLfyvnQlNmO/bDrLwn0QbaM3I6xdlnRR5mJJ+VP6jGUjlxIbZ41DO908ljVsBk1Ls7Xk+1goL0PsTUXfewwZRrJ0ETU1KWfzBPOUmzkb20p6KauR3ZVHV7I/DTzPwV/T1/dnvH3Y/L94fH34+nX3ex/BD6C6M6gT8/2BvsXtwMN2jFEHKf3oJaygZRpBE7GoZErOQqEy8IjoNLLTGzMS0g9ygBXLALRJFQgKJ0rDizH2vUWt7B1ydQbTqmR9GxMcxB+KfNYNkCEeN+iEPVsn0dZvUV0w0cQExDWJfHSIqjDP2egThHCkaUSg4ZNbAXUPYMRCUOYCSQfZZVJPNg/h6B1YZZOVl6y5mF+eMN28MAAwEKCXOlmRiF7lxXQHYD+7aKGqgjIyJK8Q6pkz5IuWg1+0RoRdrhKE5k1gFIHNfv8+fclFXYclsqRCbnc6OPxmQOkAULXtEVR7x80hBIOS4LsrNCxdl/75RkZUFSAjHlSmcwM8SPEoegEkk53e1QrQeOy2k1CYk9x4thvOmPBQzH2Thq+J2IT/Q/cbocTBdF0XqEOf4C2d+m4zllGbnQcbjhUQl6OLA1EKlOF4BbdP6jXYMHZklOtsD3A4CWZDONyKM2YjwEuz7EcsPSPtBsXnmun+JIj9/UJw8EIuE4jzPe7BW5JC+z/yHdc9Ltl8aXUoJNvOJii/SviG+6Azxo7wWqOqJsv7q4HDv42wfpaaJyJHpPSR4fscjtiQ0Q5aug+1vZi92bbh1YBpKNIHZSh31xUUY6agkAaHM6nT3Osk43uPVSAlOrnDDMnEhPQoIlwBOXJSkQDN10Ul4xazfDw9PT06Pd48eRS8DwzVEcdt337HZ8fHhsf9M+N6QDRKImPMBouzz4dxh3tCfB35po/oxysEeVS6pmG/68wvr9+NDqDoXH/bnF/6zbwGWToTAFpCieQXIvEyTKNSVbXgLyPy9Pa8BLhv+EdhxggEf8gUELIgeL168YWl4eYmp7MWUPfMPAPLyasKIKx9DkACC9UA0F3DdgbW9xbadLSh8xBYztwDuvlULrFf90bUBwRjRypINFH2HlRWE5vY4kxXg8sgE/FtqzgTDEEp3cbu7mGxtw0XBcJNI5pAf60ou+A/qkTazJnX3AjIkjSyBVDi1bUAc0TUKs8mFtHIovUcSKtHvoLXQdpcrDV3ulNbqJszS86ryUCHSpnmAfLjmaPf0D4DT+Mdk/7f75+6C8ptptb+lndu4GX9gNdoxSOLoIp77DWKDq9Kf4qZNJPvyGzJJDrlTYRiPpEFBbiE39KRSpg1oS0z9RlQ+DflpcuHLdX6UJq5awdpoheFXcnLLbjIvC+8WWYjRjOqE0ctfXr3e7nVwNOM8p4rNBfe9VYzLUKcuoWOlckIV6TrUrfgwWj4AQemtACNrRGJ7h5+ODk9miw+fdv8JUqV+jlZZhNi13TxRV3TVsWZ3gFoPSau33sSAuNYBXeKBTkdoOPrs33c/zgB2poI/vpm77LH4/sPBzGxt9bZKar5Isqyp27pbFTWwy01kftBCBZ8h2BZsVj6/9aueRxmGKPbNnlpanXbApuSHq6wGijKo1pFKid5MaEXdh5Iuesl4pM2+5ayff3VPQWY9kllJYLBlK3bFVZKR/fZ6ZtJcIbCXYXQNKU4yD7ZS3wMkCcsaa/INjKGMJS6vL8HAgPwyuWwQqoUtZ3q7uoP8E7NLyHbYM/TulkL2fDaxS5u9Bop42MSwRW73ksLpkpkExBQl2sCVtey6376xpozBTo1u6H7JNMyLmiolbpAJFxyPAUdlVWB2eJCsP+HV6N0o3mQc9vSOaU9p+e5v/R92ImMGT8lviUKUlf+lLJWO7pts0dJMlssGUJnQjPzw/tLzevvIkuCb+AOkysHY6ulKCR1C0FaYhd+LPIXK9M7DbsYiWUL+DG8gSKJ7TUfr9l7aA8ngBIdQUvd7ANSPk3UjNRZ8rwe3sD06tVZ9l/7JH659KvabLBTXbPT6NSSiJrpqqyxsGxBVahvM9o5np7JxoKpRZn61cH7qmU+qUlPOQOlIPTIXsrMPMop88F0fBJjz1K/CPC4yHx0JjPNdV94Rhkak346g8lzRnoLhrryn0yhYbowaSkSyhUASkoi6D7PoHoMB3Orw8/4JcLczcpwuPfVadG2O4pewn1cAf6j4oa5z2uAQ3H9ugOPJINLGjDbkyMIy41lR3bcS2sPFQAUiZMiy8K8CAus9IhEk/K0pKjAbbCGWnmMasr54pZtYygSoJnpiAzUWDSBrMJ9MIIbAAdCEjngy6JA5SgLOpqZxOYnn0b6mJE26JfpelgiB0dZ1vzUJr+WgVLrsOZAwNRcvppC16ICBtUKy//iHbPuvu/47DivVq0Cmd2803SB5pzEphHBCt0iLBau7nkgaxKsVJ/ClPUN9ysyC8TzLEeQW9KzQb/ZN2Y9fOM67viIbGeD+i8uquF2Krqn3OFC1i5EfxAOQK12IASWEgTLicH7XD5R95YgB8KUaazCgS7xlv7zSXS8D0jbeD7CEm2K3FDIk1FGQgiP208XwpxMfMl57EQerNnVpUwZFRfMd2/mFesEQJfvugSMEK/QudWxaXF6CRbv90p2ZMU85YGOmV0PJI1ujYL9LEIDHZnkK5QN1QXXDW+GUXqna05pmoymnmBNbQ5LGLdsCag0Is8852R1sI1xjtG4g9bxo6bQmSilXWXrMRVQlF3xB19pc0i8xZamq06neXRcLGraxpvLN56Zvs7dv32rTdsg8W3bpA3Xd7RqcfZ2cD53J4Cx0v8OPwYQ5vw68oeOb88CcsJVJDTH4Zc7HJtQ3sseFny/NNbbdiBNzNTebcg7jVlNusbkpOBf4eWatlJCwjN5i63OaRUZwekXdTrHGQSQkt+Cv8zUpa8NRn/oolUV0GVkIYLE5w3udnU2ivK7Syfm571++YTAyn5vn/nz+3L+0VUkJS9XDTxkKNGsRsy35ONVTSq9xpoKrtWrr0Il0T4yh1t7BF6jtjxneXVsTCEQLQC1tg89K32PiXvEwra/u19RH7TU3Wj4iDhXikspBoQDV38xhFQZ+fgU1bvuw0CnfGPRx+XgDgCiUARbihu1XihALavGdnTaz6J7lDbPsr3OMAHb79AcLHeOvAsJOmFIVdPHIb2HFeKQfPLUApBP2LVR3DYT/dS5NdO5MZJ+VnibYXLdd/dLeSCXdtSmf0KsLPboQeFDJgt4SephB51taDUff89qj5oxGrWsDKrFlt1/33MHW2GDHewhGI+cnlMPDY7L/JhZR3ulXHfqdMIxjiGqCLSD+vh0A1sRYHV4VohY3+NC2whaVS1ELB9dmFzLOziCqWitFYeIGI2/Npv/Pvg6C0UPwevwQ7IydM4+SiTVI6LVTLXZUj1d9+qZ+YFQ3or4YzBTpDdh3XfSPAeFdQWoGP0YxEpIhCJlHeNFOm96wRSr0mIut+9J+Uvg9fjjFpdTzfIx2lEJUCxRiT1+1/zOg2lA4dllUP0W7GnYqf9ht6vT+pJVzDQV9jhha9cJACJbvsf1C8SOb0mDASC2MoIJrX1ck655vt7Vie/FHLzmNUG3YruonN6aimkDxVyuwTLiK/A8hzF6tvBPasV5DDKe+uXz7aARraYAKSx5hhqcNx5LZPRTBes1g5A+wvj2CdnryqACR3Huf4UygrJ+DujADACfJjeFRiFBgCAL9Ug6hrijyeGgz+yzAbqCDrV5bEURBDIKfXzv2UL/0vpjaHjuC2AHVCqBXqCQh+kqkO0HsBSIUGWAVuAEE1hKFGzLyv6qzSqzPPBtPAg6AD3t2l6AmByM4CWDZo5EidzHeQNnsaFyle6lS8Z1NWoG2tqbE8C+ZnrgKvq4RNep+eF+P1KoT0x+077BxLKbBo+cNGVXDKMWAudGtHbYDEnd3C4YugMam7A9UIH0g344sObALdtkOQApw4wRRDtxY71LFQkemZ/gPm/3IHi8QOzj9hQBYdQdQ19UFQBchgd45egskiriBPOe0UrJWR8eH+1/2IAnLhz7XUlPr3nbp2Y4S4Fg+IbQ0bLvVoX4fljOmanZSLB1i+HTdQaeVh+8FiJmXQPlBc+YNXS19TGT0RkZATWCnwJUd+GBCjACY1ydtdmZhCS1gL1gg4Y96M6Gu578A3PI0pSomAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
