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
  content: H4sIAAAAAAACA5U7aVfbxtrf/SsmqhovQZbtBBJInJaCc8sbAhwgPfccID7CGoOKLKkamaXG97e/zzIjjQVJ7/3QYM3yzLNvM1VFkBfj2c1Utdpi0bhN4/lMjpXMoyAWjtt3xEf48+Xzp5Pxl+3jz6NjRzw+iiKfy4Z6SCaNZcOaG/qymPg3wfQm8JI0lP40zWdBUUTJVeMuUHTMOEoKmefzrJAhHRmnEziKT2zwn6HbeopIGw/OZTHPk8ZVLjPh/aXuYYaXOHUsX74UZzDWymUQjq/lPRPTH2yIftsRQ9HriwvA3kwTKmkovO1EeMV9X3h/wo6BI7wD+Pva4e1IufBC0RRN2DuNknB8+TCezyOblDBSN6pB/wIhl/FNBGAnwg/lrZ/M4xjgi69f93aHjrv443D/65fRGD+BY4lcwoGpgJXRRBLBZ8L9BbAdiAv8kvdR0YimotVyW3cT4d2JDx8+AGp0GHDoIxDXfi+Ka5k0pkEEjFPyVuYGKXEd3EqYjZS4zNMbmTcVYdIVu7IIJte4UUzS7EEESQi8vkzTYku4rVgBFUB3koqD7S+jtZPR8d72vuBjgSn3QX6l2g4wpCEn12mJkMWjJJjJGo+QEGR/HCUAXMKuxe7oj72dka9C//42XDqaEi10gA76RFtFlGh+3s5kJ+m/F2GK4EjizD06UWPikMRL+D/RVmD1hT7AQtqxTgtBIPpT9IEWCzCRgoeLKPQmRQ5CvSxVBBkPAu/3Bm/g8xpIxM/Xg0p9znugQo9iMi/w0xfeVLxePUDVmfVD0p8hmbGPFS8Gdv7SWIrBx0oNV22dj6vkrEWsSWJ7S0UT9pz1vM3Am1500AQm13JyMyZpj1GWwWVcF7NitNFISqMoD8pYo4S3Jwbrm2uD3qC9QikrkhHvC4IyXDFqIhaZ29/QBuO4uEpL3DIw3/dsobN9uHySEvPE4E/KPwsexGXdVphjXXEssyDKBeLJdhMVXafUGO1UVDDL4hU5Kjkp0hzgweeN/tPQg+Qp4BukIzzvShbq7ydej/fBypaB5APh7XYjDEU0HZKsLtWwv/EZjHieFMP1/kCoIijmaojOxQL1dIe6iTIErZHzxMabdvs7u1FCtA5F9Ka3uSHe9TcH4CiU/Ev0RAXFF4ACgLHhgodqs9I+j4Pj0lJH09D/HgXM6kiNtR7PcLmOKfQ7SyHUQJTAyHD49eC0ignolGY4B4qOmlGuaD/VGuOWL0ptn0YxWM2DKuSMDgPFNADLkyw7w1NfCDDE5yZXdBG9LwIXDFwEheAt4LeVwDUyROVDt8z6tkTNumHSx0Qvk38Tgnp6WXlk40x4qE9geBDhbHIprGhT4LMmaQIeLFGEihJpQlEhhzPJKrviS0pBRM4Ah8k1hPdcvIoq6kx6sGwcfz0Y+vk8sTKCxsnp9unoZOjCnA9EZqqB1IwB/ygeo0yJAEotmAuTApwp7PVY4RTmK4IBAk6zhryXE7H5URBEOCyReZcMC8VCW7xEbJpIMhNePhUuY9GQsZINXrSJ7CzyIBNNDLKi3xSno+MvDUJMANwxYUuKq2IJ7vB1D48wmYj4lmZFlCZg5hq6T9qSzgt9Nu/a7Fl+gkhPk4kh2tCrijQTFdM8XPd9Qg0B9v6KSQjgCawaH0ry0HeZ37bjgm9jhr1Ku8x2dAe0BB32yeno6ITY1BX1dBD/6crkFhkHhpvJJITUEHM42O2woZjzzajhHp/eR4MvOW02gspdgs+9qQdtl3exm9CnEVlgT+O7NA8BAuGr0ztCYIGoIRTNRhg0A7jovVgyvFJZq2S0iWNNAkoaAMt5rcG4fvji8Oh07/Bge39MaHhLRsQSw4oUgkIO2Q0ISKGB62iiw+o0ToFecDKFc7UUB7UGGf7RTCPDYM/ewRiU6gAS+AeJfqqn+TH4+LKPSYs08EDhrhwboqa4AlhlT4QhRBROhyCDsmEAVAVUNJX/rdKPLeH7zbZWDkvIfVsJ5NDMWOkmTUCmSmc6FjpwFuTAqE5uX3vQcpmd2sWRKp5V++8pN3Ga+Gy4z6pYSylxcMttfaiva9vpgrzPUlC03w+/jMBfoqPdHf22t30w/nR8eHA6OtjF2EdlUzApInC++zvj7f394Q6SR/jyaTYn3Q6w4eUAM3CgWhOFpvar02AHB1NGE2n6DEIjcglDIGx2B8LpiIsLVmCIB0UQxzq8Fg+ZJFDipZ1QsllICIZ6XSgncZBL4X0ypaS9eAZRhk8W7gijMBRldjwCbeX86y4qroWahykEHI0I5I4z8bbXI2/YmARKCnfR95YgJfKqbVH6VvH+PZaVXFHVgg3NgbNtk8sdk6+kIXQbMHid3o35A411gPYJ00Waxm1yVPgLZ37dGvDUJJ1lKSADuT3lCpyboLYjfB1aZa7MSABadz0vwvQugaG7oJhc6z1tZjDA7LQFaGNsvCIPShVg8V1OmEzkhahkwJo/JsasWK0zV8EVKIkVIZAxj4jSo6b3zPP+VGly8ahJeiRaKVnvdruP7oJswfeF/7hkVSO12nijfcoLUfq5JjtSLQTVtE2aoto7NFgMa26fQpqjY9q7ysRXdBs8pCat75TsB26UQvxxPG3UhKGPOIHRDLjGIT/Q9e8apvmofHVu4YG2wOjMu2vK3zhBIEdB3hQzlZWc0CRJ2gOQ++Eyw3ZAUaga8B86UWR+Ec0k5BNivadx4R1ekEUeVPkKvCKkdxThFaYyHnJc5sL97fDw9OT0ePtopQAUjw30wd4oEU3f+yhGx8eHx374Xii/2zlvReApW1jsXYACdjv+ed/PsGhV6Ku8pCz7jasDRB3tROBn6UYWvx0ffh4dj/d2tziVLt0K5fdgjKHMoXbM4mgSmPw9uIO07VPzvMBGi38E2hOhz4cAgZNx/OpVQ+9QcIyCX0XLXV9Dhq0JZ82BIALhE5LIclbNL4EnLXdjTWy0VxZORct9I178R/j7ULbJfEsQ0T7KyED5IMxxbREHV1cQRAGFZQN8M+YLAEKPtkWWY9WhP4EL6RT+QY/liMzQoQR6RaLcqyh3xBJLatDCaMJa8LzUecE/CJoc/ZIgWApVFA/DZhN499c8yiW4wAnoj45lBXlfKpHgd7+MZLjHK9AS3QUkCjsQkrb3IFfweLcgC/Yi4cJCXSovwXNiy6NJc5Dw4fzR9unvUNzhH0f83/Yf22MKeI5b/nYI6yZu1uhTmoWnjDny1ewaartIeTooamKWNerYMdbgVEFml4mAKJNA3NUJUtcpi72/5mk+n/1AGjNZBGFQBB6v/AexhFJN8ugSQmIpeNCHmlkKVP9mwz34JIZQjrJaOqBoSXoHCu22YALraMhEzZpPaRynd7gKBIjLPGvZR9Ff70GsXGjldND15bADcNMhX9MPOU4gmBDURmCTtm4sATWBYRQyr6TK0iTEPcgU9r/YTLb4zlpHbaksnoNFqKE/V7lP434cXfq82J/EkadXoHxZuHfidtadBffjWYDumroBvTfv1t9uWD1oowsyod4Nlop3olLsF/q3MJFZO0qt3FUtY05HZNHhGjnPSgBQYRSY9uwcfjk6PBmN975s/wt0Fp1au2EWYYRGEFuaMk+f61Qn6KVQg/FSXcnrhcS3moGaE3/b/jyCAgCq1jpV3tRC7NPevralCux4zimCoau/PuNE30CYZ9iK9LwMVXAWKYXuywOtjmTBgxog/h5HM0gg2ElVB3CdzsGefuayZJoxZ21hz1ul6c9o4jKFFo6kkVC+uX2XWhYAqSyaWcNmQQ4brEqoiwu0Y8PGx6IscTyrBVimDjK2KyeG9nQZ4lek88l1tYZFd5dHhQSezOZF2QDVnRHA3os4azM6CzZPFUp/tX3yq906qSeHJr0j9lRKD96PPzzNV2pg4eYMxWcI4Ipqhdd6RnOaEiT0+oOeduElLkBgPV0immuDrLYzpNf99HV/X9/DPOt5aSsfM87yFFJCVSbOOGegry6xxJ1FIdVl8JfKslZGNfifwW3Qtq4CfNzpu7CKqir/NsjJ55Dj9tFpOyDwqWld6U4FjxvW3USk+QDDqWwHuMRVrQfjQ55Fyqvqpiru7DqASGBcS86FnrqOZhSQrOskLbLV1qZGCfPqaS7lWGXBxAplmu+jkxP0SywlKpfAFMYmTFlcnOfx8Loosi3f729sdgfrb7r6rx+D0aoClP0GEwD8F1ziZI7XHGo6E+tk3sDd+wfR7DSF929x9PVUeL+L5r+94E55cjKoAiPt94oihngIZIdqS2z0msIFcD6krj7Ntxs/AP+7cL4HF6oB+ov+DgHiLInQp5uLR6u1anghDARTkVghjdtG/S5HM6gwgMU3patjoZS1sAiyAlv1xpayG/SYQOI0uppj2RuUVlTfqe2O/4TiCionvBzt3k8hEOO1Eudh1LPVcIN5CKt4RzdK25WOVj0XK2pp3MCD/gW+HciVjWroYSpMIU1sx/PxWA/isAAcgPdXihJgG+knWDaeoSnEbdZJ5UEl5s/t+vEmRIt99ItVjCaz7Ps81Nx5mM/GJbhoOp1DdafMsc8SzqZj7SPhP2ByB6h5oMbgnYrhQnMbkpK1YBb8nSZxlMzvu3iLMY6mUNmAP4pijAjD3rIkScdC0i6FAbJQ9VyJ23rslLpW3TqfBepG9N6+bZgwpLt44AtpI/WoRjvHo1PuUunWpHC+UaYx7DplYxBvk7lwMxkPXU16UOuw34TA4gOLEhn7eZCE6cxHxwRq97Fqr5GPowrJjDztrJbWBidyoMSCoNks4yZ82iWKvC80AxZ2QvOz31n61DzGFeiOgvK+xWYSRWlNWZ/ruxfmG3di6xHVxlMGZ60nFXNXVhtiu4m8cxqzW/vTbqNqiT7jZ+mu8DaI51KAgkiFFRhFLxxHie0dQN5ysDMC3326vbt9uk2yox1A5xMXjukM7v2pM1wCgQTz1VAP/vzzsLMcurTZcZvnSZOFVHHecWlHqYNRKBMoSx+4trJpMCsgZY6mPM+9EbtdYeJtqwWKd3iweyI+DsVmr/YMwbpH/V4B0cVmwdFodHzyagdjJmwHCQeQ2/2ZAvIPWElbZQhe2WbdJTpIDrFlRNXncIuVWzHrJhprq+NGVM3sFNsQWHQGLhRsAAx3pux6mbTsH7NKKyF2dfPjZHSMDw9OECM6CvVXZzwcL8itMFrtVXum9YbLlnnVQDummiixAFElnMAxSXAm9UP1Or7eGCMaQYJFqBnHrj9dOxsWgHIxGqLlLhjWTz91SLmWwGVtLjyhfYJmkIGwcs8IlVzMGkAYVIvKCrLEiROmquDQ7xHKS+BVwViMN7co9nxN3KtcrnGT+V2WKyVvqmSLd9bbBlrNrAyYrzqnmBTa+dnQXLcCCJzsilESB/kV3ayWDw0OdWqOY8CmcD4Bi1sToYwlVFXa+YEdYZ9hjd4tqOs0L6S+s4VFCfYXADFSfGxDmsprNbWseCp6DYiD46s8vZuqp7e6T5NPXE0fsyChpk8GNV8MfAYX23wKQCtxBaNMYlj2iruwHO7xndNMBgqzKQqm1dU1upl3pZehegEEqtHCq1vtBviStzb/eW9//1njrJ2ZTaR1q9+G2Phu3fJsSCWWt16MLxyqbSr6W1q7fDEAf/iljFZaYDps6E18YQLVIraQtME63N8eVK+K8BpNvyKaiJ63qS9xKm5aSh5Hs6gYbr4r76rswqz0VnrVBiLzQ9KHDLDdNuVZyc66YXFyslIG2rZmymnj056amUGNL+90McttFVGrcqwchjKTlVN1kkc1nKedh9VzKV/rrGje/+4mqlcA9yUqNh6r5GAT2CLHeuABQhTEUHIk3CRi3J5g/UylDVKprqssInScRjbPsyHaYOnYKdlq6AX4LMuK622d/sMe6jg1yoDI72fGJRCXVlVhg8xcJ2nUcKyu0DRsZyU0rG7UTY4+NjL4CqpUVQZGQ/rMFYiUr7G52xkc8uxpOMJGVgmuduer+UI/DVd4HHJmNQkyyUjwHbY3wmvs1tm3rYtOe6t1Fnh/w4/Wlmj/0up22r5z3ne2xMKhO2r45ZwPnDXh8B00fr5xlj5erGSBQl+iQrHWNvzThLx2nj26iTc1vvPSebqfNy7OnXl27uCV2Zo4d5SUCr/O3MUAb+7WxPKCxpE4nFjQ7bRa4iBiwIvx1wVdsFkocLpY0n92tjVJijzeurjw/Su8Qzo7P3cu/PPzl/5Vs+S2pZ2Moc4Jn7kmgnTP3dn/ClXEsUDEjSJv4U2vXlTa/2Kw5V1D2CmuH2AQ3eg1uN3y+VMlwn/uhWHXMTAfMdbB+IBo02Sv+k0EW/ytcJvfzoEmes5pXDS9JfozhWAaxNTJvsTemnV9CGsGPfM41ihl3e+sqF15Uaf8b0bV+DkDvaIS5+Z1g581nw9ifruWmDPn/B8mIGQ8T169cU31/Bu71ecPZYqDWZJJNR4kvl6rmhb/EHOfw/ppq6vWMWecr1NgITGT+JewwZSFwphdsI/3mvXuOdSqdJWb0+tdjgDk7evFhvHM5JZt58V9+tX3IP9VGWSxZrFyC9Uob/7Ka6TaxdHzV6pVrf/kBvImSe8SsOzKobh+V+ymBjMKPmlO15+YOAXlGyKmoutXr4BLbluaHIRhju1dw0b9LcaQSn1oXVGCKgLcqW7foB3jAwOP9uLg0mlbbXN85GEAREmjiTbX73U7+OftgP9uwt82XkND4UxPlvWGtr6O1p8+XUJbTRB62AAzaXwLrqZIwcnopehqQG7JFXhF5ArJ0BTlIC3rMcaqatSebs2VecS2csER1C44QLr8f02I5mLRPaEdy2X5LEo7OZPLMMSnD+VREc/M+zcgvXksy8yj1X/9tt1E+lfe1r0aNrviCJxRcBk/YBWMHngmZ2n+sCXmCmWvZgFdGgISGWpFIMhj5BU78GVQt1k926jsxO0bPzDP0IXzoVuevmpa6vshTZ/FO62FSmQp6PNDqUq1cVIozVdAJ5OTAjmLTNS076BxLJcCRn4H3dqhuttMHhGQ7gHIAbhtnr9VxtXW+jdAzescBcCQEBWuM080yp22NnlQiK9Zh3vdMIgOweDq6DdOvKRNio0fzdF9hIba6oFg2tbLmSQVaeKhawfXiGgxseZdUHmg1kDzJsliH7+WGz5zLY0n4IvK1ddTHKaCSYxhZ+WZSacc4JZFtaDjQbk4z+yBHMgH8OXIVIK4gQ3lAERWL4wwzwT0zS7d26nAWA7rcfX5g4ULGK2kvxCy8uoAujb3oFSeIADrHLPFVNRtwyR3cXR8uPt1B/IQfpjpuTyztDbHc4iBsIfZN9CS0BDAJxlp6FjAE45+WoF3jG5HDP8DZt6qJPL4dwoslhnAfTRYdTue4TymApa5Yo/c4zKqv0VoLMGz8UGrb0BgBc2LV6K/pDipX6xRC/r/AY/bBxP8NQAA
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
