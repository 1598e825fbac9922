#cloud-config
# kafka-cloud-init: broker 1 of launched, kafka.launched.internal, launch dda0f275
# Troubleshooting: sudo kafka-node status
# In an Auto Scaling group, a replacement starts empty. Set data.claim to prevent that.
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    services:
      broker:
        image: confluentinc/cp-kafka:8.3.0
        container_name: broker
        networks: {default: {aliases: [kafka.launched.internal]}}
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          CLUSTER_ID: UaWGmzG1V86EKvY52Srp8w
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka.launched.internal:9093
          KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          KAFKA_BROKER_RACK: ap-northeast-2a
          # Clients use PLAINTEXT_HOST.
          KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.launched.internal:29092,PLAINTEXT_HOST://localhost:9092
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
          KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
        ports: ['29092:29092', '127.0.0.1:9092:9092']
        volumes:
        - /data/kafka-data:/var/lib/kafka/data
        restart: unless-stopped
        stop_grace_period: 6m
        ulimits: {nofile: 100000}
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='launched'
    BROKER_ID='1'
    BOOTSTRAP='localhost:29092'
    STEPS='packages disk mount directories start verify checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='0f191e9b-22fe-1eca-baa5-82bd34ddc285'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka.launched.internal'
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
      if is_defined check_format_policy; then check_format_policy "$1"; fi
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
  content: H4sIAAAAAAACA5Vaa1vbxrb+zq9Y0ePGlyDLchMaIO7eFJxTTgiwgfQLJn6ENDYqsqRoJC4Fn99+3jUzutjQffbph2CNZtas67suqnhIkyyn30++jkdOliQ5HYx/O9w7nn4+Ozm+GB8fjOIkDuNcZJ6fh3eCjvane0dHo/2NmRdGnS49bRAJ/yYh69ab3Xp2nARih1o9i359O+R3D2FO7sZy48aT0/skC/gMXV6SRS0X/4wIW1tDsnp0dbVLy41QTgMxC2OhdwbCj7xMkP2ZrJYLquQE4s6Jiyji3QsvjA0Xl9Qafzs8AMUBXdHzMzGHZGVFTPlNKOk+zG9IFkHSt7A7jGXuRRHZwYJ+GQzIwT6nFgE7fE8Kaj259hKb8Ux0Df101S8i+ShzsfDziEAHGlw5yv9lC7KzGZg+v9i7GJ9b5XIRT3EyleZ5d1f9kCK7C31RU4/9lYsCm+WwbeknKZRRmPtgsQXJG7J9su5vwkiQjIRIaWuwS0FCrQHxDv4dC4veNpRHb/89n0WcQ3sVt4qcpv3zQNNbEyBP0td0k6QvVeMnizSBcvmtWdIudI6FVATm8vxGUCwecsoEa75PF4lW9o4yY4Ousoy1zpCXF7IL7ST3U/0AIZ+G9tIqt+RJEnWVjPyL3/5zZ1i/Ltl8Jv9G+LfTuyQqFvzIfE/9JM7hfCLDHVbrn9WpXqmFcEZvqPZmsliRU+VQ1i4LF5uNpfSF9OaInTWxnvm2ZyPApW3/KZP46tnw9qwYP977OqZ+v//cejq/GJ+eOw45z8syAs0VHIdb783zLKyZLANTuQBOWzrQ3r5FRNl/sVaOTva/jA9YcVeacdIro0chQVj4NIsS/3Y9hnB0YCnd7NYXvoIVbmk5oyHXqkzRNKmQng8c0W46WrvL0TFV+avBBLDlsRfCbTMhiygfDbC6uA3CjOyUjM9jaZZkelsYk1YDO7m6vk+OyP3mXfxPX8R3G5WZX9Mhk7MYh56UFyBi6E5k4eyRVVuumG2AMqNZdqswLkSlslKkVYpGGpdpNS5/Ojm9ODw53juaKjbYZPUNfPI6E94t6JoAzkReZJBYk9vQ6ItXCnrnGW61f8gHavNau8IIByZi8C1ZW1O2l4sRYy98XmQZFDvD71F9FltL0rQDovxaiaV8A0SRcOYAevNmQ+nY+BJ8Y/jrWxdBmAthdvSjZN6MKEXGsNykUoq7YfxfMTdqdXLOE3ZMbpMehzkEaEvne9NZHafd3VgPm1e17hqWjEKSNA+T2IuMXXUYtNQ7hIBixVrh9mWgKC9A0tS6bZxSYW5Myak2CmVehwF1/KD0dHYXrXv5OxxbO2sXKm0kBhgiz9gBlxtCVwdfv3w+n37dO/syPhutxwICZ+HlcNn5xj00sridyamqF7IizXUOb9j7AQJ2NI5OkfJCL9I2LY2PYkN0WXuNKw0U4WASkL2HLPinO9wi+9glO39wFYEuFxJtGrhtuoICALjB9PpxWhRhsOKcQShvOfOqvzD9dXQbBpw9a/HtnL6hjBjBrH+cHH37Op7yo82cwa52gopEZWrmGSXHP3DxUNcbDLFch2BV0ac3KG5a7Unc5toGO5QP6qpECmBByRB8CZWVKlKus+RWZG2peOjTgcg9/0ZlQiT+R/LiwGRDmL8TSfCPCiZOVArYPB+fHe4dlbc/04OXzWW3dib9wmooKPYW4oWClDN5QRTGIM5B9nQw/uNwf+zIwHm4C5bKXAyYvJkBUyvvbiF6sVvBJtSg1lsdfkNhYPt5BvVeGz44wnTk+eQOhu/xeINb+fHnIb8DQiP+JgNqd5UmrZZmw9LKbMpkGUTDMeVpfYi44mUqDhrqMprSvme8E5iBM5cDe9uzZ1e9NgeATvxKbVPWiXcdvaqvinSqTUH2IQ0/bG8OByyKrswyJZ3WWlNLK37mOLazZHEb3g51wNm3Sm+vlKcVBPU03at0sJY2jkQtVTKuvGfhPdL1urNpXfXpTKQeMiObVjtemPdL3UKlTGgqvUUaidUEe83pX+o/WNSPKrzwA06AwnUuchn+Jbbe63jlmK62dcx5h9ytnz++7/JbJUwQAGlHykrXcuRufUEUoDYcfXCHpr7j9kQwsZdb5W2YNojbqH5AuXkMTlRnBAitdrJDvx9sb9FHd3sIM0jxAw1Fk0ncDkJNym63261M+jecWC213TIiuH/LiVE2b54ueO80TYCoRuFV7QKMPPl2fGGpzkfVacADeEz1ApjYaIP0IpmqVaqcLCmJFbaoxo8dpk9fEwVFYqEM798A2zN6F1ZUy/QADlUtjnLBhxOtuEMaFXPcMXIKmTlqyYnCa0fvdPwotM0OqoroDdU1cMtg/7inu0V/4T1MFx6X2Upbg/cfP/yyVV3e7DFErJzbBkTfk75jw5Rl+qkq5AG5Ekm4USrUlaDhyBT+hiu4T0kCvp8zFu6ffD09OR9PD7/u/RegSCUsbXazkS1TEdgxQtuGBWv1InMGLVjjjKXrE4CPPqPbYLVziuJIKm9fFcyeNTj7fHg0LstuNtJKr2Ls1CCn/AfOUys0lLZ+sE0tBk8CIjGllCsz5VWGA9XgIWW6w4GBk4aNVvq8Ekw11iihUgW8FXOBLW/ChXLZRv7WQqAvSD3/Fg1SKQIMnD+iF/bSnMFlpbltWDhIb+fwDVwyC+cFDxK8Boc1GS1PQHO0SVzE9B9mklTmWu2aq66oYyh7RYAj+ng/TLp1k6Qjuirk83AhkiKnD4uKZ/vHDyrSAJ6ldtTLj7NqQOEXyJrMFTNjI3gInKVZMtcutML827U6rkGwoldxymVBpMJE0fAX6X+ohIZ2H4vFKvFwNivQu8vSP/6OceXgyqy6JzJG1Y2/ql+1N8kKVjud8/H+yfHBOX2i7UG3W0NbI5dxwosTnhjMQUNkqODV2EcVUFHBS33aZz/EkgchEwn+UMdK4iFTkfZ1o6AnHR8aaNxgyfCqWu/KqAPTt+s9tpeGtoEbgLLNFZvMMy+1edADPlu/nZxcnF+c7Z2uFd9mGhRwQ9KePI/Pzk7Ont9Ip9+jToiif9LhCuWqN+lSv+dMXCdtc6vCZTpOmJrPNC+WM7lu/XZ2giJ6engwuXbe/HAtBSycVYo4YAgQaRT6Xl2qe/coZD63JzkqC8WMcwqYD7l7QfuDqIWd373bpcibzxkN3o3ojXOEygBoR4o3h00jQTbvyOIaYndaW5u01d1EESg3ydpE+v9kNrQ+NFeX6sLx8QH3zDPqmDu6lGbIgNWVFiUAPGYE/6Yld8aELJVdS2XRsg2RgUChr9uh1+2mN/wfpipBlUmsZDz41SJEdzdqt1+gKwS5ZIjkqaSGD8BlBRLVSTs3SGEiR81V7JBa5Y7SxfW4r63ei/iO95zuXfyOAoP/WPTfe3/sTdVA12pVv3VCaPNh/gGNNJhUaqnx3/7BKcDMew03VbAd6OcyznSC6FsVSvO8cUU1BXtiJpQyR7qIcMxjmXoY7hcxO3Ci+p5mCTOi1xuxq7pmIp7pAFum8yy5n8m6VFmHw8Z25oqz+wwWhx+kRT5KfQEe6jpHF9g+waVNy9/pKGE+0ccPXO9VKDiDJybsbWRHXBcimaK2Q1b26afr3k/nDpJjJVKXx4VGAVaJwYbyr7T9UVW/AOUm4vCKKhLKc43Lo2Q+h0Hs5giarEBEAt5P5Qm0i7oAhOFmUEefxnEEqFC1Xln/V5VHY2a6Wucbdop0xAkUYZmg9FpIePFDTuVY+xLcg52yK1Zt2r8KkT1y7H5hJvv9fjm2MCRhi6bACt1xCzQr2U3Ki0baWabVxTwM6jYSOjPCdhXSz8JrMVXaWN+kIlIV6CPSA9UyHHVK1TTyZKpetRl8Heut5bTp06dPOMgbrK6ZMkPmknn1wI5Tn+xcft+56nV3Opee/Rd+dHao+49Ov9d1rIlr7dCTpUZA+GVNhhZgUM90+PG9tdTDJsOR9TSxinSCd60i3aSJJYWQ/HjZejJq48HvJi2v1Ftmhl8/qQGgXPIiE9JH+NfV0qpmYbqZVpLVHUWpZktNVYxYGi04Q41ZwsvLHT9GZ79zdeU4813CymRiXTmTyVtn3jaZCFtNr516kuNEBrTJmLFiqJXPSQbt6vzFoN/aP/p2fjE+I5a99B0opFTAjoGHWqKnUoYd+0Z4UX7zuDQTxcZovuLCF0gmM5U5pAHov3mnoRrwcYOk2OjFakfAQ6cBsrsllMJFbK96QvhKztzb21X9XI7o7qjV/j5hJGlXsxJsZJf4MwGQeZFC6+u12Mee4aCc8ZTSr4SxFwSABSC4txArLJfWUq77faKdd9Ld0RNHNWOnSTmAROXxIteVM47yhinA8lMHJShDq3eDakve8QSAZyRWMyQvGTRaT+bcju0O+ksa/Q9977iDZ/eX4TOa8e5lXyFKqxOqcY3Z3DXfEM2jYzXHIcYL1EwGb5PoDn6TJ82rkMdugEyID85oqphU5Wzsa0R8w2Z2monBTDPh/tTZ7j+7g0H3J7ZRCXYOT1D+Q7yt9d3vVZ2QmsvxsDltv2js1sdJvFV9ndPtVUUDB/mVVX2sA2robweayf9n1aymsGVHw3UaF1KmZCpDhL+UvVpa1qp5Ua3domuP9deJqvSFMlpOnw4Sw5X+wgqdMkXPR89XfSXQAvSddtVfVgp48VWiYA81U5eqsVfRqBpo1tboe8ttWRBJj7Wp/fTUP1cnlkuFxeqjsJ7bF5IqKnCYVPic8tWRM83yPitjuSSs/A7X31c9aPnyNIFyHvvHuBW0y08bdcGC2sd8du6delwd9KDeb2lPCkgY9FCdX7rcCHTLD494hx3t8UPIGu8Muu0e6qm1lSS2OXrRCHfLcqj+uFaGS+1DLbf0jSJlmNVy79iLUEqOGS4ky++nq/pWtbMcvVJP61Z8xD35YuHFgenNiT+myJH76pd3DW+eHzFErTRavWpBk6k39GzUg0XaXMigO1xSrcwExIF/VQtAYzsIM16YmHFqefZHkWTodmtiDVd+XmkiKosYvnQEdZuCNwQeru0GvSQS6i8wYu2YWuqb86+eA+AHhb9yrlwqz5W2aT2dnp0cfNtHdtUfsOyWebVcpR2p7s5GSemzvA3SXoDWZI0feGR5Q7u94l2m7jJvLdMPKeTvMdjbdqf2lue/EhhYpBDluZKgZ5d256Sl/o+RqmyTPOiw9adjd0cpF31CeRv8qerjnHXfc1r671KfVmfpHbl1fWT+BwHVOf0vh73pFjQjAAA=
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
