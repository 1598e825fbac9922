#cloud-config
# kafka-cloud-init: broker 1 of secured-kraft, kafka-1.example.internal, launch b3bf8315
# In the EC2 console, paste user-data.gz.base64, the gzip form of this file in the same directory, and select "User data has already been base64 encoded".
# Requires an existing data volume with the tags kafka-cluster=secured-kraft kafka-broker-id=1
# Requires the IAM role of instance profile kafka-secured-kraft-broker-1.
# Requires the bundle in Parameter Store.
# Troubleshooting: sudo kafka-node status
write_files:
- path: /etc/kafka-node/docker-compose.yml
  content: |
    (broker-1/docker-compose.yml)
- path: /etc/kafka-node/node.env
  content: |
    BUNDLE='/kafka-cloud-init/secured-kraft/board/(its hash)'
    CLUSTER='secured-kraft'
    BROKER_ID='1'
    BOOTSTRAP='broker:29094 --command-config /etc/kafka/secrets/client.properties'
    STEPS='packages bundle claim disk mount directories secrets keys start verify schemas passwords user-certificates new-users signal services checkout'
    OPTIONAL_STEPS='signal checkout'
    DEVICE='/dev/sdf'
    VOLUME_UUID='3e4f96e1-f875-6cc6-5357-127acbd4d8d9'
    MOUNT='/data'
    FSTAB_OPTIONS='defaults,noatime,nofail'
    OWNER='1000:1000'
    DATA_DIRECTORIES='controller-data kafka-data'
    SECRETS='KEY_STORE_PASSWORD KAFKA_UI_PASSWORD'
    COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
    COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
    BROKER_SERVICES='controller broker'
    SCHEMAS='_schemas --replication-factor 3'
    REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
    COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
    DIRECTORY='cp-all-in-one-community'
    NAME='kafka-1.example.internal'
    AUTHORITY_PARAMETER='/kafka-cloud-init/secured-kraft'
    CERTIFICATES='controller:1000 broker:1000 schema-registry:1000 kafka-ui:1000'
    KEY_STORE_OPTIONS='-keypbe AES-256-CBC -certpbe AES-256-CBC -macalg sha256'
    CERTIFICATE_NAMES='localhost kafka-1.example.internal'
    JAAS='broker'
    LOGINS='scram'
    CLIENT_MECHANISM='SCRAM-SHA-512'
    PEERS='kafka-2.example.internal:29094,kafka-3.example.internal:29094 --command-config /etc/kafka/secrets/client.properties'
    PEER_VOTERS='kafka-2.example.internal:9095,kafka-3.example.internal:9095'
    QUORUM='3'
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
- systemctl try-restart docker
- systemctl start kafka-node
- systemctl enable --now kafka-node-renewal.timer
