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
  content: H4sIAAAAAAACA5VaW1fbyLJ+16/oaJTIdpBkeRISnDgzDDg7nHBbQGbttTDxElIbNOgWtcQl4PPbT1V1tyQDM/vsl2D1pbru9XV1RBWU1Ty9Wohen90b13lSp3wueBkHCTMt32Sf4M/e18/H873No6/TI5M9PLCqrLkh7rLQWBqduYnHq9C7ChZXgZPlEfcWeZkGVRVnF8ZNIOiYeZxVvCzrouIRHXlR8oI5P8QtnNN75nw4joeXOcvyjPfNx8y8esVOcWMeMWczY85f/midOfs+c6pbnwjAngmz2dC32Rmwu4izaH5+N6/rWJ6f5CEcFcXiShj078TqnSdXMRAMmRfxay+rkwTosW/fdrYnpnX/58Hut73pHD8d5GppMidnsDIOeR/5PWXWb3DoiJ0R97dxZZzCGFFnLyZsYNmzzB6wM5w3FkEMogp+zUvNCLsMrjmrLmPBzsv8ipe2oNNdts2rILyEKc7CvLhjQRaxkp/neTVmVi8RwDlzoixn+5t707Xj6dHO5q4++YHdBuWF6JsGKdSUw2ZHKVmQclJKyYMoiTOgxWHd/fb0z52tqSci7/Y6WpJNwLTEK4szpaXrlA8y/wOLcpSWxqye1AoRVgeafVKBaUmiptQC67BkGhFoFdgl13CBvw4VZI/hWSyOnLAqwTLnylFYhZoEq/nD0Rv4vAQh8PPXEc6VoBdmz4bM/sBWKErP/yd52DNSfCCOcTbjRiLkHtDOb8aSjT61jrMaUsR9x0rKQIp/GQo5s2HP6dDZCJzF2YDYDS95eDUne83RNsF5Ig3V0CqkyZmzw0ZvN9ZGQxT65jJOOCtJD1I8bZ4VL/Y8x1uiVTpxBEqDMFrXcUQyt2pkdn/VfS2pO8HqTPNHvpkGd+z8sStLlbjsiBdBXDLUvHTruHKl8cHmSGYugrRIlIXOIVJVdMIP0C9znAteifgnX38jQx3TQbNMrgPLMH/91/dv+jhrRBGLFxPS97mY+OtfIYzqrJq89UdMVEFViwmGNBJ6ulRcxUWHsMPWkWp3Gzhyyau6zMifaB061Jvhxjp772+MQMOC/2BD1mUPzgYyXbp+v98nS/0ND6ZFS03FvP83PChN4tJ5iivnRQ7pl7SZXkWgeqfAhHrwbf/ENE6Z8xNTKTizs9kMQ/qk+FRmpkE4NoNYywRbgH8JlmeUkErIQuRkLtvLKX/xFOwZXkIJKNnruKHZlJClcXyyeTI9nnhlnXULh6h4IYwSeI4mQwMm5zTSSdj4DXKKOqlgRSONJQmS+mkJaB/GpofHpE+XPS5R+I/Ls2sjXrAXkHfF/CYvI2CVNmG9QTLE8j3495xSE6TqeHGHTqJH1DKI1Q8od0YqirOafwAdIe3ThtKEUTTndQWa7ZBoifZ6r1+T7Ax+yx/aJ4i2NC/zNW2tn5aLpywoVflGR8T7g8OTnYP9zd05CessV8Q9hwi8kj6kDrQkETCb4pnSWVvAbRyzSXdoBA/cFpOXZm/FekHFJ+hTPGIAB8Ba6EqTdmeDC9gYCOJkCwWAYAaYgqAJzaASTGtoykQ6+vTKx1TFuZp3k/xCKUWWPsVou18HbWwQMxDkspaAkrs0gKoAhm3hfW9daMw8z+4jC/9Jtb62jBQ/L6o4z4KE7KPqH81AKSc2zA6Hcr57Klnc8pnUYmfPq5E2mI/RH4uqjR7WCyMdJOhqUsviC3NVmPRXqpeOVDQjvy3ysmJfDvamEK8Y69vTP3Y29+efjw72T6b725h+CN0FYRVD/O9uzTd3dydbVCLI+E+FsAaSYQRJxK7WITELhcpEETFoYKE1YiaWHeQGPZADbpEoEgpImAQlZ85njVobGXB1Ctmq436YER/nHMh/1hSKIRw17KY8WCXL101cXTJRRznkNMh9VYCoMErZuyGkc6RohIHgUFl9Zwlpx0BQ1geUDLpPw4p8HtTXObBMoSovmnAx2zxnfPhgAGAgQClxtiQTOciN4wjAfiBrraiBMVImLhHrmLLki4SDXdeHhF6sIabmVGIVgMxd+756ykVVBgWzpUFsdjI92jOgdIAqGvaIqjzi16GCQMhxlRerAudFV94wT4scNITjyhWO4WcBESUPwCKS8dtKIVqXneRSa2PSe4cWw3lTHoqVD6rwZX4zlx8YfiOMOJiu8jzpE+f4C2d+H4/klGbnQebjuUQlGOLA1FyVOF4CbdP6nXYM+rJKtL4HuB0UMiebr2QYsxbBBfj3I5YfkPaDYvPUcf4SeXb2oDh5IBYJxbmu+2DdU0B6HvMelp0oWX9jtCXFX60nKr9I/4b8oivEc3XNV7cnqvr3uwdbX6fbqDVNRI5M7qDA81sesgWhGfJ0nWx/Nzu5ayWsfdNQqvHNRutoLy6CUGclCQhlVSfZqzjlKMfboVKcXOEERexAeRSQLgGcOKhJgW7qYJDwkll/HBycHJ8cbR4+yl4GpmvI4rbnfGLTo6ODI++F8NwB68WQMWc9RNlng1mfuQNv5nuFjebHLAd71HVJ5XzTm51bfxwdwK1zvrM9O/de/PDx6kQIbA4lmpeAzIskDgN9sw1uAJl/tmcVwGXDOwQ/jjHhQ72AhAXZ4/XrDywJLi6wlL2esBfeLkBeXo4ZceVhChJAsOqJ+hzE7Vnra2y9vwYXH7HGzDWAux/VAuttd3RpQDJGtLJgPUW/z4oSUnNznMlyCHlkAv4tNGeCYQolWZxWFpMtbRAUHDcOZQ153lZywX8wj/SZJZm7k5ChaKQxlMKJbQPiCK9QmXUmpJfD1XsooRL99hsPbXY50tHlTumtTswsPa9uHipF2jQPkA/XHG6efAE4jX9M9j+bf27Oqb6ZVvNb+rmNm/EH3kZbBkkdbcZzfkBucFT5U9w0hWRbfkMlyaB2KgzjkjYoyc3lho5WiqQGa4mJV4vSoyEvic89uc4Lk9hRK1iTrTD9Sk5u2HXqpsHtPA0wm9E9Yfjm/dt3650OjmacZ3RjcyB8bxTjMtUpIXSuVEGoMl2LuhUfRsMHICi9FWBkhUhs62Dv8OB4Ot/Z2/wXaJX6OdpkIWLXZvNYieioY832ALUeilZnvYkJcakTusQDrY3QcfTZf2x+nQLsTAR/LJmz6LD4eWd3aja+elPGFZ/HaVpXzb1bXWpglxPL+qCVCjFDsM1fvfn83r31PKowRLHr9tTSaq0DPiU/HOU1cCmD2zpSKTCaCa0oeajoYpSMhtrtG8669Vf3FGTVI50VBAYbtiJHXMYp+W+nZ0bYC9FPFvJ5Ctf2KKiCjs/WZTK5rKpi7Hn++oY7evvGVX+9BPxAVJA9rsB36F/wkrDGFo5YpOwtuV9R5rd3zB7YzPk3O/x2wpwvzP63E9wIh4cjR5/o0H6nqhJIMsByJMYAd2xmATkPyoVH833jH8h/Yebf0YUCRn/RB5Agzjo47cmOpGp6IF7RumCaAlPADW7CkYx0dXnyXZNMD0WxCMIrgAfS8BBn1R3AuaCosJ+xgs9UoEXF1QWwD3Iu4osaYW7QWFVvV/aXfyJ2AUgB+63u7ULIftkq7msqf08RD+oItsjtbpz3WyAgBaAM2yT9tGHX+fGD1QVIzo126G7BNEQmCyA3yIQDSYsBR2AGrKwPkvUnvBodiaJVxmFP55jmlIbv7tb/YicyZvCEch5RCNPi/6lLZaO7Op03NOPFogZEKzQjz8ovs1ZnH0UhfBN/gPI5BGo1uVdKh/S9FqTBzzxL4FZ/62InaB4vAHsE1+COmJomw2Ujl85e5HAQI2DFbv+Eepnyzk1NGc/tQFVsLU+s+246fOkNlh41Suo0EFds+O4dxHAdXjY3VGy5EFVquUy3jqYnsumibvLM/G7h/MQ1n9zoTTkD127qLzqAbDzQUehB3vNAgRlPvDLIojz1MAmBc35qr8Z0/8BbUjOCxnNEcwqWiuKOTqNCszKqY/KZXEbdyesggShD4egThdvZh7vS/tZ0vjc92dzePNkkMWkhiPAkOyL+xb2/DCZLs69v+jT08uVksJxYtFXJ9LzWm7Yo8RpHHC5M1Z2EH13uG4vLbhIJIy9XXcRN/PZ6YKSD/e1jUPbGsN9vkUqnW9vAFX4B+3kJSJjuwfQAkdQ4BOacGZBHZD1pykdTfWSPIeVpXt41Bt/CxUAFimXA0uCvHGrsHYJSJPyjzkuIAuwmF27fNORV8+2KClSWfeLSFd4fwXUgGlKBcBIHsM6o4idzKEWXJNBfdVxcTup5tK8uyDGdAlNJGguBhddxftQxr+Sg9GHZfiJlai5eTwDA0AE96x7J/vKLfAFatk8xOKxsrPKy3r3SfwUcl8iqQpCxXaTVghf9bjXGq0vJCYfrQFefEmRgaU8zvO/k9MLU7ftO2POPXWdti5kNDchm84syv1mItr/7OO82i5EfhIYAmxxIaQVktSIEX+60huUTQ8jgDkTX7V6PhPjI3r/VDVAovwnKB7DSSbBxDmAJrtSAxkL28nzw8tgD8NMI0scLvBLalDle0fzENt7TswAk/W544AghTL1LHZvkFxfg0U63i8PMiCccrklMrwbwILvk4L8LUIDLplkCN0lqiOu3DwVZO12LjtU0G3UxwRLfOJJ0btkhUmtAmV3Oye9gG0FcowkDaed5Q6dxUUIQytMjLsIyPudzEmt1SbfbILsWGh3o3VU+p2Ebr9ee+cr0bPbx40ft2n1yz4Zd+kBbt7t6p9/HZ4P+uHcaOD/hR2/M+r/13EHfM2e+OWb3JvVG4Zc5G5lw1ZXtTvx8Yy6xA0ucmPczsy5mMG7VxRqbmYJzgZ+n1r1SEnZU1tjyjGaREZy+p8a3WOIgEpJb8NfZkoy1EqhPY5RuyCSMTMrYd5iiXKen4zCrymR8duZ5Fx8YjMxm5pk3m73yLmzVXYCl6g2wCAS6tYjYmnyn7Bil00NVydW6b1oSYxmemEOtrd1vxyfTI4aya28ChWgFqKVmW4qUHGPnkgdJdXm3pJZ6p8/V8BHysooX1BkQCh/+zRxeyCHOL5nXvjG1xjd63SvaaAVPKdAEHuIEzVeCiNHJ2MZGU1l0+/qaWfb3GWYAu3kFhoV9468c0k6Q0IX4/FHcworRUL99awXIIOx6qG4gCe/7TLrorD+WLXd6pWIz3YH3CnullLRiUz2hBzh6fyMspIoFPSt1IJCut7Qajr7jlUt9Og3ClwZcyhftfv38Ar7Gehvugz8c9l+iHh4ek/2HXER1p3sB1U/GQRRBVhNsDvn3Yw+gM+bq4DIXlbjGN9d77FY6lLVwEOBNkzJOTyGrWveKwtjxh+6STf6Xfe/5wwf/3ejB3xj1T10qJgCa6OFbLe6rdr/69Ez91qwkohYpzOTJNfh3lXePAeVdQmmGOEY1EpLRgAwEba3pDhqkQu/6+IpT2E96AI/f0HEptb8fox1lENUNh9zTNe1/DahWDI4NN9Va06GGTetnG4+t3Z909a6y/CbDK4Fqi4ISLM9l27niR75PgAMjtQAusEHz0CZZdz27aRs0gj961KuF6si3DSAKY+qvEMb/bvmWCaLI/xvE7Pt795h2LJeQw+kJRT6D1YI1NMCEBQ+xwtOGI8nsFqpguWQw8gW8b4ugnZ48zEEld+4+nAmU9ctgm2YA4MSZMTgMEAoMQKHfioFsJQxsZp/62BjuY9ffVgRRET3/13d9e6Af/V9PbJcdQu6AyxegV7gYQ/aVSHeM2AtUKFLAKiABJNYClRswir+y9Uq8bro2ngQcAB/29DZGS/aGcBLAskcjeeZgvqlL3te4SrfVpeFbn7R87W11gelfMj12FHxdImrUTyNdO1LXVkye6eTiG4KY+I9eumRWDcIEE+ZK437QDEjc3S4YOAAa66I7UIL2gXwzsuDALvhlMwAlwIliRDkgsd6lLgstmY7jP6y2pju8QO7g9BcSYNkeQA14BwBdiAQ65+gtUCiiGupcv9GSdX94dLD9bQuKsHzzdSw1texsl5HdVwocydekhoZtNzbU/1VAzpiq7025dIDp03F6rVUefuagZl4A5QfNmTtwtPaxkNFzKQE1gY0PRz7G+GNiBMC8Pmm1SQ9LaAF7zXwJf9TzGTXA/w9EkGa6NSgAAA==
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
