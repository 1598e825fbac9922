#cloud-config
# kafka-cloud-init: broker 1 of kraft-dev, kafka-1.example.com, launch 2c772d9a
# Troubleshooting: sudo kafka-node status
# In an Auto Scaling group, a replacement starts empty. Set data.claim to prevent that.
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
  content: H4sIAAAAAAACA5VaW1/bSLJ/16eoaDWR5SDJ9iQkOHF2GfCc4YQEFsi8YOKfkNpGgy0paolLjM9nP1XVrYtNds/Zl2C1uqvr+q+LIh6yNC/g86ffz6ef988+jc9GvihC/zaY3QZukkbCn6X5MiiKOJkb94GcLm9nchonhcjzMitE1HFgZcxzkYH7XT6AaXXu0kW5FFMp8jhY4ELfhKcnEOFNCkmaCMfEtdaFJrx8CZd0MI3A3U/A/as/2AX3Sx/c4qHPBPDMCGzo9W24MtbGLE6i6fXjtCxjdf8iDfGqKJa30uB/R1bnenEbI8EQ/Ejc+Um5WCA9+Pr16HBkWqs/T46/fh5P6dElrtYmuCngzjgUDvF7Cdbf8dIBXDH3D3FhXOIaU4cXI+ha9iSxu3BF741ZEKOoUtyJvGIEboI7AcVNLOE6T29Fbku+3YNDUQThDb4SEKbZIwRJBLm4TtNiCFZnIZFzcKMkhS/7n8c75+Ozo/3j6uYneAjyuXRMgxVqqmWzpZQkWIotpRi5CKJFnCBZgUdWh+M/jw7Gvoz8h7tozeZBK/NWiBOtsLul6Cb99xClJDivWR1ahThywyJHdV7r+5ECFKQB1Ha/N3iNjzd4Iz3+OqB3OcoD9qQHtsO6My3FgqnUBy1ZTCNCc+Ah9ikPBdvwJ5IMWirS2lFeps6gHW08c9lz9wJ3dtW138PaCG9EeDtlZU1JG8H14pmWarKZUj24RzB4s7cz6JEQ9zfxQkDOcildVbrZ8Cbfd/01CdnyZ1QCuvNu5c+1ypRaUCmbbmQpQ0gok4pV9pFl8AjX2y6ltOPBmciCOAcyo3KvuPCULlGFRGYqg2W2ELIl9TX+QZ/iP4Z64MDBH2hucN25KGT8Q+y+VlFIkVpv6+jTPvR3f3332qG3RhRBPBuxNa7lqL/7CT28TIrRm/4AZBEUpRxRtBGh51vlbZy1CLuwS1Tbx9BVclGUeWKQv/I+ctjXvb1deNffG6DSpfgOPWizh3cjmTbdvuM4bLx/wYNp8VZTM9//Fzxo5dLW6ZJ2TrMUkZEVvLyN0BpuRlh38vXLhWlcgvuDUG6BHOzXy4hsHAHa8ryI1yYYTomEGbqchDRhrMgRINjvPPicMrSIJZo4vEF0zuFVXNMkekVeEm9C4fsfJ5/HI58JHI5/O9r/Mv397OTLxfjLIcnEaB6ERYxEjw+m+8fHowN2RZZExWaTEBCjuiZ8fDkwCBShj7fcYF64T3PGYsCAMMFCPwcKdLAGYJJ7UxDGchoJxCmVNdBRw0WQC3B/V/H7sYFq2r1EFTAHGGFjjCyk12srKy8TFQv3cXEDsoxS1AZqrQgI6qMlvO31wMddrWxmhIEUGLB9d42OYxDmOoZ8lIVYhsWC7Izaam3PlxjsM2Tv/GL/YnxuGkhuirszabx/byAkcb5ACkmoyUQu8eW6EqEdRSs1NdT9EuQNQaKpkEQuBILVbo8cEawemXdJvxOBGbGlCnj5nIsiDzKwlf5tuBiffTbQ/VApNXtMVV3xa0+RZY6LNNsUOM3a8obpMktRQ7SuLX+OPzMRgbqAHDERD4VOWB5cpEprQ7ZAixbQe1NdStGDkXyT3k/VA2WhgYupB18XabpwmHP6RW/+MRyoVxU7T6DwW4EdPhJ/Ux0mIkfapvUPPtF1jHgGL6BxNUzLqJAp29x8TwIkWrJSBnN05y2Wn4j2k2bz0nX/kmly9aQ5eWIWOTl4nvdkrc4vxqfnvg/+07oVFLuvMR0TI1VksO1wp6k8nSsehoPV8cnBp/EhqeJKMQdqZfSIkS8eRAgzhrktR8ajPZOlfo8o8bMg7ZuGlrxv1kolcwgZhBi0ypdGW3R95dy1H7WyBT2j2WW5KEa9BuC0UzIi8xYEZCUsQ6wH2wUl/eOJ5E4Z6mcaIjKMYiu2I6EuFlbx7JEUV63obYgUWm/kDnFSClYI0q5kaHY+36bF6RstNlYnpxdHJ1/2j6fMEJmmxdI15tJbBf0qDYCliBgK3/AFg1tTEtu0ZtfR66M9CN4q9jY0HBRiROiGbosFNmqUMsCoOVlX2jBEgvSyKa6RIEL5HGFUvyElaDdBFxh8fNmnokMI/d5bpPONgNCMNuerXIv+RcxgblZVXgL9Ng2KR2TYlv63tgf6vu1sxcBPVduvLKPET7MiTpNg0fJri9+gTzMbZovD537PFsf0o7TYOoOxqQ1GKWsRy6LxcOiEUeXI5GNKy/IP8LQrO6i+FiTrBEtmZPBDs4dYjrVMmS3KOeaikV/K3OclfxFf+2qfHy5iV++AGsUIlgmT3e/3cLf0lsHDdBkQynEN0nv97s3b3Tq1NxAuEi4QXZT/HhR9FVnqN1QYihEkUbHa4E34aj6Mmg80c3UUfb0gdzk4+Xx6cj6eHn3e/y8s2rmNM6pNFGD14aEW0dXXms0Fej8ms9Z+k7xrXQG9Kgt43xTdWZItqrt/2/80xthYoChbkrmzFou/Hx2PK2BcG1t5gg3Uom9w39noMpauenB1MGF5hqU8UckotLj60Ldz6sSOsj/o6Wq8Ns5GFq16D5W7mIOM/atmK3LlTbzkwqbV2BrEPcJ3FoS3mKcU72jY4hHriiArqDjfKBS0ZaPsdo7egNRn8byk8iqoGauOaxHUnwjmmLKor/ceZhK4xdssQOps1dHEgzLCI+q4F6dOk7xUiHHsFvFSpGUBb5Y1u+7371BmETqV0Sw9zqCq2sIS20rihphwMUoAOcrydC6NFt/RJnsoXItYTavmrn30PzhJ1xtiwaHEFMJl9v/UmLbEY7mc1jTj2azEAkpWjPxcSg6G1jkOCHxm/rCoFOhRxWilVYuosBMsgx9pgs19+eBR8zKNZ9MyCe4Q/ggXRr11LVcTFOhWUmB0F+38ToMDnW+4j/C9VrlBg4qRtWpH2S9+d+1zIi+XATasvbdvsZYrsfWs0JlKAqbKJcH44Gx8oYoCncXA/GbR+5FnPstmpnqDKYe7ZBc+gI86Cn0MUB8VmIiFn2NXnC59ihZ0wY9NWuD0TEV5vULGc2V9CyFQ9si3MX5trFaRp2oO1pAqfjlpqFjnAtvodFCqky+H58jdXs9xmuak1aRTJ5+kVDHP8bzIMVVyx8Lzn0VJSyj/xMDwUkhRA0ONKyohLcUyzR9rDR3QZqQSFBDAMvgrzePiEdIZE/5epjm6DQ0RMs8xDdUKvKl71pYkLCDXtXXE9nRRrHa4QRa7On1g8+pSlSypBXGpAUL+rN9OTi7OL872T7fSpEF1AZYLtu9+hPHZ2cmZ/0L6Xhc6MabmSYdmNFfdiQNe15/0/cymUoIaVjyjJ126uDD9ybX129nJp/HZ9Ohwcu2/+N43OXFQ310mESG6yBZxGFRDyeD+FltLe1LYYBv+KabpmCoLLEwwpjAeXr16D4tgPidgfzWCF/6xCJDMEJgrn/QskWDRkeU1ituxdndg19mBOJI7YO6YDhpdbbDetFfXBvbVVLrOoKPpO5Dl2GXX15lkJhM4KCGrOJNA3TDL4jaymLC2UVAM/DhUxcrPbaU2/B/mqSCASLRCH11wGWPNNbLtjfSIIlxSjqO+W2UBzHc11ten3IIBXyMbNy1uDFb1vnJj1f7a/B5hg/ac7l/8MTIt+mPCf+//uT/lUYVp1b9VLrfpMP1ATbQYZHU06RsRBTO4nmRobuqIPFTPVTCq/O61AZGb+WeIWFC3i8iDYLqUpCBaQFyqkrxKtAzOioCziXu0ncFi61yZMa65GUXKMpaSHMN1v5exKNSigkBVuTO0VFy8GmFZxRd0rBWR/dvf1Dh63cyFaVkDoU7e1emNiRPGzyJijXAh22yqQJDGEi2VlBSM2PCQZ1V5Qj+qYopKmGVCEZzyuLs96RrBzyfvV81QDXoGJsPpPE/vZ7KZaG2n7Xoz8UMF6wxVh+GQYVLMQoH3N8MwNWcNAaOa+5FOh4X4AO/e0BiQUzXWlSQfFrvugkaFWBRiy4GVZQi/XHd/OfexyKsFcWjcoIU2VYmgaX6EvXc8CMWaoQ2xtMJ1b3VKX4vd0xx90m3PnMCMxEJg4EO1G5sYNRdE352hAjwYJwvERh4BVgNgXUi3ZiztQa9mo8xGVAfWjqScW7X8l8gzMlJ98GAv+mcp8kfyy0/Enud5qo/S5FDvbSHZRfEGrtGNOmKUS0zrK2tv5opUB0UkZJjH12LKGtjcwiDELewI1DimQqDqdJFOedmm3OKbL03fhg8fPlRR4LAn1+zyA7lFc6pz+W141XWGncvA/YE/OkNw/t7xuo5vTvrmEFYmd6D4y5wMTMR51VTS42tzTX0uc2KuJmaZTXDdKrMdmJhSCEmPl9ZKK4lGRTuwvuK3xAi9XvF4Qa5pkQipI/Tras123Yjp5+HM6YGFUYBISXdMcl1eDsOkyBfDqyvfn78HXJlMzCt/Mnnpz22dWnGr/nySBZIiQEawQ7C4YZTWLFjDubWq8/FQRTJlNevg+Cu2zGdAsleOhwqpFKC31ji1quQYujciWBQ3j/iOwvkG83Q9PG8MZ3Ta/eFgo+rWkI/WdYP6CWNMUj2xt1eXU1WDfweW/W1CgW7XX7Bwo2P8lSK6BAvOKddb4Yk7Br3qe1vFfCvWgijCuJWcAIwNh6uKIel/myiPmzhDNafgsRtMqrEFVkIbSaTRBGcS/tjA3xq4iNZpgudlrdq5SnW8G69+FIXHo8eqR1sbLyCaNeermRW6DnT2vKd+r+f8Qqp52ib7b1CIM067hqi+mFV6mSLyfuhgz0UoHdykspB39H2JhqpmE/WXhEfWSp8auv2et4bR/8C3Tr/31H87eOrvDZxLj8HK6sT82U9vdvSXB/3om9XnNS0Fj2/xTbq4Qxct0vY1qLAbBDwMRVIdV/HcPiUhCddY0OvWVTp/caVxV2Y/m0NsfzakrTya3670tRH0pB7ho23O/7iZ2DAyFYy6NKwimgbqPy2cG1s/q0pvk/Q+oXJJl/WoBMv34DDV/KhvJ+i0RC0IBTYl1URSse75dj0MqQXfmn6WUn8taIZQHM084+GG8JvVt0wURf23BLBXK++cT6zXCMP8eUfNC0sJNQ00YSZCyud84Ewxe0AqWK8BV/5ANzzgQq56eZqiSh69L3gnUq5GqA3aYDkTJ0b3NKDE30WFfs262FOnSdTFfuOyT42NQ18kbE2QFNHp//rWsbvVR81XI9uDU4QQ7NSxc8NqHgFUdXlDqrRQhXKJlQlKgNiYkXID4JjLG6+k2YRn003IAfJhjx9ismSnhzdhEba1kiYuYUyZC6eqoqpvAsrwjU9a/crbyowQXDE9dHWxuqYasfps07Yjdx1y9JNOhMbActTf+gqnwDUIFwSSG41nt15QVXazoetiiVhm7YUctY/k65WZQHbRL+sFzARuFFOhghJXp3Sj3JBpOf7TZmvV4gWxQ/BfBL28uYAbSBfLt5AItO6pjmC+iMpQ5E6tJWt1enZy+PUA86gajruWfrVuHVeR7WgFDtSXrpqGbdc21MWSfmPqvo2xtEvw6bqdxipPP1JUs8iQ8lPFmdd1K+1T8uIvt1xrSZqSuepLUn/IjGDpXt202WTiFt4Ar6CvKhj9aY8buP8FRlup3nUkAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
