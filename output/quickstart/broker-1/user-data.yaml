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
      volume_serial "$1" > "$MKFS_MARKER" || true
      sync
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
  content: H4sIAAAAAAACA5VaW3ebyLJ+51dUGBKEYoTQJE6sRJnx2MqJT3xbtjNrr2U5WlggmzECQoMvsXV++6mq7gZke2bv/RIL6K6ue31Vneg2z4oS9r5+Pp7ubR59HR+NvKiceVfB/Cpw0yyMvHlWLIKyjNML4yYQ08XVXEzjtIyKosrLKOw4cG9cFFEO7g9xC6bVuc6SahFNRVTEQYIvfBMeHiCaXWaQZmnkmPiudaAJr17BKW3MQnA3U3D/8gfr4O774Ja3PhPAPSOwoe/bcGYsjXmchtPzu2lVxfL8JJvhUWEsroTB/46sznlyFSPBGXhhdO2lVZIgPfj2bWd7ZFr3fx7sftsbT+nRJa6WJrgZ4Mp4FjnE7ylYv+GhAzhj7m/j0jjFd0wdXoyga9mT1O7CGX035kGMooroOio0I3AZXEdQXsYCzovsKipswaf3YDsqg9klfopgluV3EKQhFNF5lpVDsDqJQM7BDdMM9jf3xmvH46OdzV198gPcBsWFcEyDFWrK12ZLKWmwiB4pxSiiIEziFMlGuOV+e/znztbYE6F3ex0u2TxoZV4KcaoUdr2Iuqn/AcKMBOd3VkcqiM9QZ5sOa8O0JFFTKgRa3JlGiApGztlLeshqiwpxCnQWxKE7Kws00rnyGShJqWhAvz94g4+XKAQ9/jqgbwWqCOxJH+wPsEJRPBb+n0SDZwT6wMzT1zQyEiH3oKJ+M5Yw+NS4k7Hi6CxIy3bKbEoUGSAZ2LjntO9uBO78rMuczy6j2dWUrTglMwXnyRPz1WRz6RPg7sDg7cbaoE+quLmMkwgK1o6UVBttxc09z/WWZKtWoKEqMc7WdaCx+I1ywXZW/duSahRQpZpVdt5FcAfnj31daqcHR1EexAWQEaTfx2VPugR6ApGZimCRJyt2O8c/6Oz8x5APHNH4A7UPrnsRlSL+Ga2/kemBUki9rKN2e+Cv//r+jUNfjTCEeD5ia5yLkb/+FUOvSsvRW38AogzKSowoDRChp0vFVZy3CLuwTlTb29Dji6isipS9jdeRu73pb6zDe39jgEoX0Q/oQ5s9PBvJtOn6juOw8f6GB9PipaZi3v8bHpRyael0QSuneYYpmxW8uArRGm5OSfjg2/6JaZyC+5PSL7q6u1m/xpTLgawszy/x2BSDMhUwR5cTkKWcxArMXOx3PdjLOOdFCzTx7BLLRgGv45om0SuLiniLZOH5crA3HnlMYHv8x87m/vTz0cH+yXh/m2TiMhPMyhiJ7m5NN3d3R1vsiiyJTDFNpcLk2TXh06uBQdkafDzlEgvWTVZwkQAMCBMs9HOgfAXWAExybwrCWEzDCBOoLGfoqLMkKCJwP8v4bQU9rV6gClrOSmpGGaq0VTVRqdYYgw6P6rf1iKtkmNzE5SWIKsxQUajQMqDyFC7gXR99hN1+FogII9h3l+hJBlUHxxB3oowWszIhw6P6WgcWC4z+OfJ7fLJ5Mj42DTxqiqtzYXz4YGCO4sqGFNKZIhO6xI3rCixCKGulqKExFiAuKdOaMrWIJMLstd7nhGn1yd4LmR6xdrd0A6+eclEWQQ62NIgNJ+OjPQP9EVVRs8dU5RG/9lXWJY7LLF8VOMvb8s6yRZ6hhui9coVj/JlHIcgDyDPT6LZUpbUHJ5nU2pD13qIF9N2Uh1I4YWhfZjdT+UD1cuBikcTPZZYlDnNOv+jL78OB/KTZeQCZ0GX2w0fib6riJiqQtmn9zju6jhHP4QU0vocAAhUyZZtjFUIBUiVZJYIL9O9HLD8Q7QfF5qnr/iWy9OxBcfLALHK16PV6D9b98cn48NjzwHtYtqJk/Q0CB2LkVLr6SPKfVSWcSRaUf2d5+QHkUh1VbGYkasqtDOM4ldzvHmx9HW+T1jQR+WZ0h1kjuo1mMOcUyZ6OG/omq4UPeCasfdNQqvHNWutkr0gEMwxz6WyPY9CT3l9gAgxH/SYeWqFLz+gfokpKXFGnRuW9nMt5CaZyKSon5x48xsj0Ty9Kr6VFn9MPkeH8d88Gp3yNWDGe35Ha9Bu1DHOM0hr5TZxWkdb8aU2pbac2iYZop/P6NcsO+Fv+0AWGactaAb6mrfXTcPGUBaUq32iJeH9weLJzsL+5O2Vhyegtcc+xwl/JgqQOtCQRQ2Zd/MApt+kgbHpn1ynEQ5tT0tXsrVgvKKMRJVaMHexH0FpUl0bNzroxgSESpI9NL4IEscBcYHJXX0gJyhXRzQafXvkEhaJIfe8l2cVKVCpGm/0aAaAPEzOIGCSCRSW3aVBSQIZt4X1ve7nn2c6j6HpWtb62jBQf4zLO0iBpxY7FXzBumA2zxeHT2GKLY1GUWmztwQShPYSgRCzKJnqgMwt1kJCrSS2LL9BTYeKsAGVd9smMnIHR7DMEiS1T5kl1gWVw5FWi8PiVl8TnnlznzZLYVSugTqVUG6gwuD9u4HrRWwS300VAqZaRUf/N+7fv1mvA0dSRKGXY6qL8NyDpy6iVv0EncgwkgYpVBm9Sg+LDqPlAM+ut6OslucvWwd7hwfF4urO3+T/YEXHXa+hFFGD15qES0VXHms0Baj1W1NZ6k7xrqauNBCu8boruLMgW+uw/Nr+OMTYSFOWRZO68xeLnnd2xTr5L46aIy2gaLxZVWfchCsbhLjeWxUsrdRaU7Fv+Ktb7vY3zHpU/ptji2ODGv7FOLFz54KrwRBiKLQtRySlYGUopeRgRYEvvD/qq62g4a4MD3WPJkswc5OyxNVuhKy7jBaO01mSBMhQhsxT7wwW2LmFQBi2XrYpkdFmW+dDz/PWN3uDtm5766yXoBqKEEnlKDf4XnWRWUXMr5gt4y96XF9ntHdhdG9x/weG3E3C/gP0vN7gRbjQbuPpEl/e7ZZm4IkKOQzFEKGaDheS8II89/u4Y/0D+C5h/RxcDnv+SCxBB+urSZ0+ObVTjR1hK6wI0BVCgEqF/iD5e6opi+T2TLY8FOw9mVwhdpN0xzMo7hJpBXlIDt4IdVZyF+dUFso9yzuOLiiB4UBtVb1fml39CuEAUQ0Op3u1cyEnCKiatUUlHEQ+qELfI7b04cxqQIgXgTFrGi4iK69tFza774wdUOUoeGc2ruzlo+M4WIG6ICRdzFiBHaIYLwSIQ6094NVoShauM457WMfUpNd/trf/FTmLMiBJOeUxhtsj/Q10qG91Vi2lNM57PK0TbQjPyrPwyabX2ceLCZ+YPO5AI47Qc3SulY/ZeCxbBzyxNEHnc9qj1ncbzaZUG1+iOlJlG/WUtl05e7HAYI2jFNsbj0Y7EBdyFer0WjKb528i6b2fDl1536TGYqxaBuIL+u3cYw9Xssq6iBAuZKsPC8dbR+EQCQ4U2wPxu0fdRz3yCOkz5BaEBz1hc+Age6mjmYdrzUIFplHhFkIbZwqMchM75qSnfDKOog6vfkPFcUZ9ClSK/49O4zqy81TH5TC7jCc11kGCUkXD8SMLt7GOR398aT/fGJ5vbmyebLCYvRBGeZEeCLLT3l+5oaToajfCrly9H3eXI4q1Kpue1Xo+GmNc4jBB+lnfsMCvc1xaXiJeFkY0fYxVZELi5NDodNNLB/vYxKnuj7zhNO96aWNFYSyaxC9wfFYjQuEfnKW1S0Ss058TAPCLLSV096uIjcdAiWmTFXW3wLVqMVLBWBrAI/sqwxN5BNmfCP6qswCigiVrec0xDtsFv6wFOSxIWkHu6OjX1VUMoV7hYDFyFWgQGFXWIgtpvl/I08mf9cXBwcnxytHn4CJ0ZBEcRpdqe+wnGR0cHR94L4fW60IkREU46NLA8604c6HW9ie/lNiFYmt7gHjWPVpjW9Cbn1h9HB1/HR9Od7cm59+KHbzJeoSEUtiBU9qM8iRE6qKuD4OYK3M/2pLTBNrxDRIcxAVrEw2hxDO/Xrz9AElxcUPV/PYIX3m4UIJkhMFce6VkgwbIjqnMUt2Otr8G6swZxKNbAXDMdNLpcYL1tv10a4/1t6sbm0FH0HciLOC3r40wykwmcYzAmFGcCaDTEsriNLCYsbRQU81g8kxj5eVvJBf/GPDqjEYlWlKILLmKE+iPbXsFQ3BgiEOrLVpB/+3VRq3e5soFXiZq7cER0lv6u3ViOfmz+jvFIaw43T76MTIv+mPC/m39uTnluZ1r1bwkhbdpMP2jG3zAog7fGeJggEeapsZ7ipo7Ibfmsg1GCwF47vzPmeJLgS5r0YCLF2rAQpCB6QahLIUGJKLjWSALOahqn5ZwsHu2rck7Tbk6RsoiFIMdw3R9VHJXypczosmHk1KK5eD1CNM8HdKx7IvvLL/LSaNnc3tBrlfEUStG7V8avGD+JxFjcPzWLdJ6kkVwbm1IwYp9NnqXLnnqUiJtw7iKlCM74Uqo99h3B8/djZ82EGfoG1vbpRZHdzEUz3n2MQurFxA/1SdhDuBgOOdb4fIaZvTUZlpcOM8Co5ja402EhPsL7t3pkgWA0Ifmwx3ITmptj54CdLrYmM3h53n157GEnUAvi0KhNCW1KxKNofoKN93wrgBConWLpDbdbepc6Fpv2C/RJtz1vBTOMkggDH/RqhNJySI6+O0cF9GCcJpgbeR6ub0NU/9aaL7ZvPRQbVT4iwFs7knRuOc1Sa1CZbc7Z73Ab93tGHQbSztOaTu2ijKeVp4eRmBXxeTRlsVaXtOeCcr6o04reXWZTfm1TwfDMV6Znw8ePH7VrO+yeNbv8QLZudnVOvw/Pus6wcxq4P/FHZwjOb51e1/HMiW8O4d7kaQb+MicDE5O3HFDQ4xtzSTMT5sS8n5hVPsH3VpWvwcQUUSTo8dS6V0qi2ecaLM/4KzFCn+95VCWW9JIIyS3062zJxloJ1KcxyjmfhZFZjirpmOQ6PR3O0rJIhmdnnnfxAfDNZGKeeZPJK+/CVvUSl6oLwjwQ5NYihDV5n9kySuu2Q+Vo674uskMZnlSqrK3db8cn4yMg2bU3oUK0AtRSswFmSo6hexkFSXl5h98oRi+x+NbXQ43hjE571jBY6QxUHkfrukH9lFDvgyBhY6PGSHpYdA2W/X1C0WvXN7240DH+yjBlBAkXivNHMYcrBn191a2ZbwVQEIYYjIKzurHicBrhCO/7RHrcxBnKmRePiWGiR2AIb1YqQ6MJLg98nca3aQz0Ve7nuW4L3+v6xavx6Luo7PGAXHeYS+MFhPNmv55/outAZ6P34Pf7zktSzcNjsv+QWriMtIGBvhPWepliOv3Ywb6QUm9wmYlSXNMN6j1dE7isQ3qJ2L3OAKenmCSte0Vh6Pr93hJG/wffO37/wX83ePA3Bs5pj2sDdgR8ya0WO+qeTT16pr5MVhLx3QR+yZJrdNcyax+DyrvESothSWpkmK67DRS0sWavW8NwvsOnMWpuP5lvPb4kp6V87/QYyiuDqGsoTCVt0/7X3cKKwQkRKuyno5tui55Fxo3dn8DOqzS7SQkPKdyOSrC8Hmxnih95MYgOTNSCWYRdh550S9Z7nl2PxGrBH03VK6GuwprhJkc2zw65gf1u+ZaJosj/HQT2/X3vmHcsl5iS+e5SzqErATUNNGEezahg84YjyewWqWC5BHzzBb1vi5Ga/niYoUruevt4JlLWo/km8yBeiVOjexhQZe+iQr/lXTkn62JDcepT5+LQdZutCJIiOv6v7xy7q6/wX4/sHhxiOgnOE2zNEK5jMpVt3JCgFKpQLBB6oASYJ3NSbgAcf0XjlTRL6dl0EnKAfNjj25gs2enjSYiyHr3JUpfyTVVEjoZJ+j5LGr7xScvX3lbllM0l00NXodElgUB9J9m2I7cVYvRMq0HXC2LkP7pilok2mCWUMFc6y279QsLoZkHXRQxY5e0XBWofyddv5hGyi35Zv8Cq4IYxgRaUWO9SnXBDpuX4D6u9U4sXzB0R/8UEWDQHcIfoIj6bEYHWOXoL1o6wmkWFU2vJuj88Otj+toU1VV66uJb6tGxtl5HtKAUO5DVuTcO2axvquzr5xVSNGefSLqVP1+00Vnn4maGaoxwpP2jOel1Xa58KGf8/BcZdgqZ6rrwF9YfMCGJzfdJqF4lLeAG8Bl+iGXVvzR3a/wMbOd+F/CcAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
