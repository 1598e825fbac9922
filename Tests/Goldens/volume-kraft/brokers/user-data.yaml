#cloud-config
# kafka-cloud-init: any of the 3 brokers of volume-kraft; a tag on its data volume sets the broker id, launch 52d63079
# In the EC2 console, paste user-data.gz.base64, the gzip form of this file in the same directory, and select "User data has already been base64 encoded".
# Requires an existing data volume with the tags kafka-cluster=volume-kraft kafka-broker-id=ID
# Requires the IAM role of instance profile kafka-volume-kraft.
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
    CLUSTER='volume-kraft'
    BOOTSTRAP='localhost:29092'
    OPTIONAL_STEPS='signal checkout'
    DEVICE='/dev/sdf'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    GROUP='volume-kraft-brokers'
    QUORUM='3'
    CONTROLLER_LISTENERS='CONTROLLER://:9093'
    BROKER_ID=''
    STEPS='packages claim disk mount directories secrets start verify signal schemas services lifecycle-hook checkout'
    . /etc/kafka-node/broker.env
- path: /etc/kafka-node/broker.env
  content: |
    # The step `claim` copies its broker's settings here.
- path: /etc/kafka-node/broker-1.env
  content: |
    BROKER_ID='1'
    STEPS='packages claim disk mount directories secrets start verify signal schemas services lifecycle-hook checkout'
    VOLUME_UUID='43728c6d-0cdb-4286-c043-4ff8aba05f09'
    SECRETS='KAFKA_UI_PASSWORD'
    NAME='kafka-1.example'
    PEERS='kafka-2.example:29092,kafka-3.example:29092'
    PEER_VOTERS='kafka-2.example:9093,kafka-3.example:9093'
- path: /etc/kafka-node/broker-2.env
  content: |
    BROKER_ID='2'
    STEPS='packages claim disk mount directories start verify signal schemas services lifecycle-hook checkout'
    VOLUME_UUID='96108b45-7eca-852b-e1a3-f402b367684e'
    NAME='kafka-2.example'
    PEERS='kafka-1.example:29092,kafka-3.example:29092'
    PEER_VOTERS='kafka-1.example:9093,kafka-3.example:9093'
- path: /etc/kafka-node/broker-3.env
  content: |
    BROKER_ID='3'
    STEPS='packages claim disk mount directories start verify signal schemas services lifecycle-hook checkout'
    VOLUME_UUID='24ac9597-07b7-be82-354e-6c04e042bb40'
    NAME='kafka-3.example'
    PEERS='kafka-1.example:29092,kafka-2.example:29092'
    PEER_VOTERS='kafka-1.example:9093,kafka-2.example:9093'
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
    (the script)
- path: /etc/kafka-node/support.sh
  (support.sh)
runcmd:
- systemctl enable kafka-node
- systemctl try-restart docker
- systemctl start kafka-node
