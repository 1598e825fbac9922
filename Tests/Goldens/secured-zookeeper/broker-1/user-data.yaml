#cloud-config
# kafka-cloud-init: broker 1 of secured-zookeeper, kafka.example.com, launch 492c172c
# In the EC2 console, paste user-data.gz.base64, the gzip form of this file in the same directory, and select "User data has already been base64 encoded".
# Not for Auto Scaling groups: a replacement would start without data. See README.md.
# Requires the IAM role of instance profile kafka-secured-zookeeper-broker-1.
# Requires the bundle in Parameter Store: ./cluster.sh upload-bundle
# Troubleshooting: sudo kafka-node status
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    (broker-1/docker-compose.yml)
- path: /etc/kafka-node/node.env
  content: |
    BUNDLE='/kafka-cloud-init/secured-zookeeper/board/(its hash)'
    CLUSTER='secured-zookeeper'
    BROKER_ID='1'
    BOOTSTRAP='broker:29094 --command-config /etc/kafka/secrets/client.properties'
    PRODUCER_OPTION='--broker-list'
    STEPS='packages bundle disk mount directories secrets keys start verify passwords zookeeper new-users services kafka-manager checkout'
    OPTIONAL_STEPS='checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='d7239a47-83f1-a09f-f5e6-6e7a3b178336'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='12345:12345'
    DATA_DIRECTORIES='zk-data zk-txn-logs kafka-data connect-plugins'
    SECRETS='KEY_STORE_PASSWORD APPLICATION_SECRET KAFKA_MANAGER_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='zookeeper broker'
    REPOSITORY='https://github.com/confluentinc/examples'
    COMMIT='22c78d174b0974e79910890866965fffd55caa52'
    DIRECTORY='cp-all-in-one'
    NAME='kafka.example.com'
    CERTIFICATES='broker:12345 schema-registry:0 connect:0 rest-proxy:0 ksql-server:0 kafka-manager:0'
    KEY_STORE_OPTIONS='-keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1'
    CERTIFICATE_NAMES='localhost kafka.example.com'
    JAAS='zookeeper broker'
    LOGINS='scram zookeeper'
    CLIENT_MECHANISM='SCRAM-SHA-512'
    SECURITY_PROTOCOL='SSL'
    ZOOKEEPER='zookeeper:2181'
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
    ExecStartPre=-/usr/sbin/kafka-node guard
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
- path: /etc/systemd/system/containerd.service.d/open-files.conf
  content: |
    [Service]
    LimitNOFILE=1048576
- path: /etc/systemd/system/kafka-node-renewal.service
  content: |
    [Service]
    Type=oneshot
    ExecStart=/usr/sbin/kafka-node renewal
    EnvironmentFile=-/etc/environment
- path: /etc/systemd/system/kafka-node-renewal.timer
  content: |
    [Timer]
    OnCalendar=daily
    RandomizedDelaySec=12h
    [Install]
    WantedBy=timers.target
- path: /usr/sbin/kafka-node
  permissions: '0755'
  content: |
    (the script)
- path: /etc/kafka-node/support.sh
  (support.sh)
runcmd:
- systemctl enable kafka-node
- systemctl try-restart containerd docker
- systemctl start kafka-node
- systemctl enable --now kafka-node-renewal.timer
