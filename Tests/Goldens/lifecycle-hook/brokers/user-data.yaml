#cloud-config
# kafka-cloud-init: any of the 1 brokers of lifecycle-hook; a tag on its data volume sets the broker id, launch abe14ed7
# In the EC2 console, paste user-data.gz.base64, the gzip form of this file in the same directory, and select "User data has already been base64 encoded".
# Requires an existing data volume with the tags kafka-cluster=lifecycle-hook kafka-broker-id=ID
# Requires the IAM role of instance profile kafka-lifecycle-hook.
# Troubleshooting: sudo kafka-node status
write_files:
- path: /etc/kafka-node/broker-1.yml
  content: |
    (broker-1/docker-compose.yml)
- path: /etc/kafka-node/node.env
  content: |
    CLUSTER='lifecycle-hook'
    BOOTSTRAP='localhost:29092'
    STEPS='packages claim disk mount directories start verify signal lifecycle-hook checkout'
    OPTIONAL_STEPS='signal checkout'
    DEVICE='/dev/sdf'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='1d2497ef468c76372c70f8ad3bd305036872a603'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-1.example'
    GROUP='lifecycle-hook-brokers'
    BROKER_ID=''
    . /etc/kafka-node/broker.env
- path: /etc/kafka-node/broker.env
  content: |
    # The step `claim` copies its broker's settings here.
- path: /etc/kafka-node/broker-1.env
  content: |
    BROKER_ID='1'
    VOLUME_UUID='639bdccc-e7ef-3892-f6ca-a0e1757ee631'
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
