#cloud-config
# kafka-cloud-init: any of the 2 brokers of by-hand-volume; a tag on its data volume sets the broker id, launch bcc7a4fa
# In the EC2 console, paste user-data.gz.base64, the gzip form of this file in the same directory, and select "User data has already been base64 encoded".
# Requires an existing data volume with the tags kafka-cluster=by-hand-volume kafka-broker-id=ID
# Requires the IAM role of instance profile kafka-by-hand-volume.
# Troubleshooting: sudo kafka-node status
write_files:
- path: /etc/kafka-node/broker-11.yml
  content: |
    (broker-11/docker-compose.yml)
- path: /etc/kafka-node/broker-12.yml
  content: |
    (broker-12/docker-compose.yml)
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='by-hand-volume'
    BOOTSTRAP='localhost:29092'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='broker'
    SCHEMAS='_schemas --replication-factor 2'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='e511f47329fd2632e7ff422a67a6f0af88fee855'
    DIRECTORY='cp-all-in-one-community'
    QUORUM='1'
    BROKER_ID=''
    STEPS='packages claim disk mount directories secrets start verify schemas services checkout'
    . /etc/kafka-node/broker.env
- path: /etc/kafka-node/broker.env
  content: |
    # The step `claim` copies its broker's settings here.
- path: /etc/kafka-node/broker-11.env
  content: |
    BROKER_ID='11'
    STEPS='packages claim disk mount directories secrets start verify schemas services checkout'
    VOLUME_UUID='910be9d0-eb31-66db-6178-29f16b8e18d3'
    SECRETS='KAFKA_UI_PASSWORD'
    NAME='kafka-11.example'
    PEERS='kafka-12.example:29092'
    PEER_VOTERS=''
    CONTROLLER_LISTENERS='CONTROLLER://:9093'
- path: /etc/kafka-node/broker-12.env
  content: |
    BROKER_ID='12'
    STEPS='packages claim disk mount directories start verify schemas services checkout'
    VOLUME_UUID='2d646b2e-d9bb-3170-89ae-2bb97b4e12ce'
    NAME='kafka-12.example'
    PEERS='kafka-11.example:29092'
    PEER_VOTERS='kafka-11.example:9093'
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
