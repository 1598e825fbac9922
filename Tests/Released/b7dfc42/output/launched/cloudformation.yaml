AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster launched, Confluent Platform 8.3.0
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
Parameters:
  SubnetApNortheast2a:
    Type: AWS::EC2::Subnet::Id
    Description: Subnet in ap-northeast-2a
  Vpc:
    Type: AWS::EC2::VPC::Id
    Description: VPC of the subnets
  Clients:
    Type: String
    Description: CIDR block that clients connect from; the default is that of a default VPC
    Default: 172.31.0.0/16
    AllowedPattern: '[0-9.]+/[0-9]+'
  Clients2: {Type: String, Default: '', Description: Second client CIDR block}
  Clients3: {Type: String, Default: '', Description: Further block; needs Clients2}
  Clients4: {Type: String, Default: '', Description: Further block; needs Clients2}
  Clients5: {Type: String, Default: '', Description: Further block; needs Clients2}
  Broker1VolumeId:
    Type: String
    Default: ''
    AllowedPattern: (vol-[0-9a-f]+)?
    Description: ID of an existing data volume with the tags of broker 1. Keep this value in later updates
Conditions:
  MakesBroker1Volume: {'Fn::Equals': [{Ref: Broker1VolumeId}, '']}
  HasClients2: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients2}, '']}]}
  HasClients3: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients3}, '']}]}
  HasClients4: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients4}, '']}]}
  HasClients5: {'Fn::Not': [{'Fn::Equals': [{Ref: Clients5}, '']}]}
Resources:
  Nodes:
    Type: AWS::EC2::SecurityGroup
    Properties:
      GroupDescription: Nodes of the Kafka cluster launched
      VpcId: {Ref: Vpc}
      SecurityGroupIngress:
      - {IpProtocol: tcp, FromPort: 29092, ToPort: 29092, CidrIp: {Ref: Clients}, Description: 'Kafka, listener PLAINTEXT'}
      - {IpProtocol: tcp, FromPort: 22, ToPort: 22, CidrIp: 10.9.0.0/24, Description: SSH}
      SecurityGroupEgress: [{IpProtocol: '-1', CidrIp: 0.0.0.0/0, Description: 'Packages, images, git and other networks'}]
      Tags: [{Key: Name, Value: kafka-launched}, {Key: kafka-cluster, Value: launched}]
  MoreClients:
    Type: AWS::EC2::PrefixList
    Condition: HasClients2
    Properties:
      PrefixListName: kafka-launched-clients
      AddressFamily: IPv4
      MaxEntries: 4
      Entries:
      - {Cidr: {Ref: Clients2}}
      - {'Fn::If': [HasClients3, {Cidr: {Ref: Clients3}}, {Ref: 'AWS::NoValue'}]}
      - {'Fn::If': [HasClients4, {Cidr: {Ref: Clients4}}, {Ref: 'AWS::NoValue'}]}
      - {'Fn::If': [HasClients5, {Cidr: {Ref: Clients5}}, {Ref: 'AWS::NoValue'}]}
  MoreClients29092:
    Type: AWS::EC2::SecurityGroupIngress
    Condition: HasClients2
    Properties:
      GroupId: {Ref: Nodes}
      IpProtocol: tcp
      FromPort: 29092
      ToPort: 29092
      SourcePrefixListId: {Ref: MoreClients}
  Zone:
    Type: AWS::Route53::HostedZone
    Properties:
      Name: launched.internal
      VPCs: [{VPCId: {Ref: Vpc}, VPCRegion: {Ref: 'AWS::Region'}}]
      HostedZoneTags: [{Key: kafka-cluster, Value: launched}]
  ZoneMissing:
    Type: AWS::Route53::RecordSet
    Properties:
      HostedZoneId: {Ref: Zone}
      Name: '*.launched.internal'
      Type: A
      TTL: '5'
      ResourceRecords: ['192.0.2.1']
      Comment: Placeholder (RFC 5737) for nodes without a record yet. Resolvers would cache NXDOMAIN for 15 minutes
  Broker1Role:
    Type: AWS::IAM::Role
    Properties:
      AssumeRolePolicyDocument: {Version: '2012-10-17', Statement: [{Effect: Allow, Principal: {Service: ec2.amazonaws.com}, Action: 'sts:AssumeRole'}]}
      Policies:
      - PolicyName: boot
        PolicyDocument:
          Version: '2012-10-17'
          Statement:
          - Effect: Allow
            Action: ['ec2:DescribeInstances', 'ec2:DescribeTags', 'ec2:DescribeVolumes']
            Resource: '*'
            Condition: {StringEquals: {'aws:RequestedRegion': {'Fn::Sub': '${AWS::Region}'}}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:volume/*'}
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': launched, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': launched, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - {Effect: Allow, Action: 'route53:ListHostedZonesByName', Resource: '*'}
          - Effect: Allow
            Action: route53:ChangeResourceRecordSets
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:route53:::hostedzone/${Zone}'}
            Condition:
              ForAllValues:StringEquals:
                route53:ChangeResourceRecordSetsNormalizedRecordNames: [kafka.launched.internal]
                route53:ChangeResourceRecordSetsRecordTypes: [A]
                route53:ChangeResourceRecordSetsActions: [UPSERT, DELETE]
              'Null':
                route53:ChangeResourceRecordSetsNormalizedRecordNames: 'false'
                route53:ChangeResourceRecordSetsRecordTypes: 'false'
                route53:ChangeResourceRecordSetsActions: 'false'
          - Effect: Allow
            Action:
            - ssm:UpdateInstanceInformation
            - ssmmessages:CreateControlChannel
            - ssmmessages:CreateDataChannel
            - ssmmessages:OpenControlChannel
            - ssmmessages:OpenDataChannel
            Resource: '*'
  Broker1Profile:
    Type: AWS::IAM::InstanceProfile
    Properties:
      Roles: [{Ref: Broker1Role}]
  Broker1Volume:
    Type: AWS::EC2::Volume
    Condition: MakesBroker1Volume
    DeletionPolicy: RetainExceptOnCreate
    UpdateReplacePolicy: Retain
    Properties:
      AvailabilityZone: ap-northeast-2a
      VolumeType: gp3
      Size: 100
      Encrypted: true
      Tags:
      - {Key: Name, Value: kafka.launched.internal}
      - {Key: kafka-cluster, Value: launched}
      - {Key: kafka-broker-id, Value: '1'}
      - {Key: kafka-requires, Value: 'release:8.3/metadata:kraft-combined/security:off/quorum:1'}
  Broker1Template:
    Type: AWS::EC2::LaunchTemplate
    Properties:
      LaunchTemplateName: launched-broker-1
      LaunchTemplateData:
        ImageId: ami-0123456789abcdef0
        InstanceType: m5.large
        IamInstanceProfile: {Arn: {'Fn::GetAtt': [Broker1Profile, Arn]}}
        MetadataOptions: {HttpEndpoint: enabled, HttpTokens: required, HttpPutResponseHopLimit: 1}
        BlockDeviceMappings: [{DeviceName: /dev/xvda, Ebs: {VolumeType: gp3, VolumeSize: 30, Encrypted: true, DeleteOnTermination: true}}]
        TagSpecifications:
        - ResourceType: instance
          Tags:
          - {Key: Name, Value: kafka.launched.internal}
          - {Key: kafka-cluster, Value: launched}
          - {Key: kafka-broker-id, Value: '1'}
          - {Key: kafka-volumes, Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}}
          - {Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker1Group'}}
        - {ResourceType: volume, Tags: [{Key: Name, Value: kafka.launched.internal root}, {Key: kafka-cluster, Value: launched}]}
        UserData:
          Fn::Base64: |
            #cloud-config
            # kafka-cloud-init: broker 1 of launched, kafka.launched.internal, launch 73deb4c1
            # Troubleshooting: sudo kafka-node status
            # Requires an existing data volume with the tags kafka-cluster=launched kafka-broker-id=1
            # Requires the IAM role of instance profile kafka-launched-broker-1.
            # Requires the Route 53 hosted zone launched.internal.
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
                      # Clients use PLAINTEXT.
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
                STEPS='packages claim disk mount directories route53 start verify signal topics checkout'
                OPTIONAL_STEPS='signal topics checkout'
                DEVICE='/dev/sdf'
                VOLUME_UUID='0f191e9b-22fe-1eca-baa5-82bd34ddc285'
                MOUNT='/data'
                FSTAB_OPTIONS='defaults,noatime,nofail'
                OWNER='1000:1000'
                DATA_DIRECTORIES='kafka-data'
                COMPOSE_FILE='/etc/kafka-node/docker-compose.yml'
                COMPOSE_IMAGE='docker/compose-bin:v2.40.3@sha256:e39da8206cc48c6e2c99ce371935eef9d7eff7db600a993fd357de8b75621edf'
                BROKER_SERVICES='broker'
                BROKER_COUNT='1'
                REPOSITORY='https://github.com/confluentinc/cp-all-in-one'
                COMMIT='61c0275eb401df0e1aeadb193411bb24b1a850ff'
                DIRECTORY='cp-all-in-one-community'
                NAME='kafka.launched.internal'
                HOST='kafka.launched.internal'
                HOSTED_ZONE='launched.internal'
            - path: /etc/kafka-node/topics
              content: |
                orders --partitions 1 --replication-factor 1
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
                ExecStop=-/usr/bin/timeout 30 /usr/sbin/kafka-node leave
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
              content: H4sIAAAAAAACA5Vbe1fbyJL/X5+io/VEFkGS7STMxIkzlwHnhg0BFsjcuwvER1iy0WBLih48Ynw/+/6quluSDfM6JydYre7q6npXdSm8S5OsEJ8/fTgZfd4+/jQ8HnhhMfau/cm178RJEHqTJJv7RRHFU+PWz0fz60k+iuIizLIyLcKgbYuFMc3CVDjf8jthtto3yaych6M8zCJ/hoGuKR4eRDi+SkScxKFtYqyxoSmePxdntDAJhLMdC+e3bm9LOAdd4RR3XQaANQNhiU7XEhfG0phEcTC6vB+VZST3nyVjbBVE+XVu8P+DVvtydh0B4Fh4QXjjxeVsBnjiy5e93YHZWvx6uP/l83BEjw5htTSFkwjMjMahTfieidbP2LQnLhj7u6gwzjDG0MWzgdhoWeextSEu6L0x8SMcNQ9vwkwjIq78m1AUV1EuLrPkOsysnHd3xW5Y+OMrvArFOEnvhR8HIgsvk6Toi1Z7lgNz4QRxIg62Pw83T4bHe9v7eucHcedn09w2DSaoKYfNBlFifx6uEcXIQj+YRTHAhliy2B3+urcz9PLAu7sJlswecJmniihWBLuZhxtx960IEjo4j7XaNCqiwBkXGch5qfYHBFEQBUDtbqf3Co9X2JEeX/boXYbzCOu8IyybaWe2JAqmJJ9onMU0ArADi1imXBxsRZ7oZKJBIkUdKWVyDfhoYc1Zx3njO5OLDeutWBrjq3B8PWJijYga/uXsEZUqsKkkvXD2RO/1m81ehw5xexXNQpHxuSStNG1WpMnzHG9Jh2zIM4gAcd7S8lyRTJIFRFkVo5ZkRC7KWKPKMjL378XlukhJ6rjiOEz9KBPERileUeFKWoKEBGaU+/N0FuaNU1/iD2SK/xjygRUHP8Bu4TjTsMij7+HWK6mFpKnVtLZa7Ynu1sufXtn01ggCEU0GzI3LfNDd+gQJL+Ni8LrbE3nhF2U+IG0jQI+n5tdR2gDsiC2C2lwGUcnCosxig+SV55HAvuq82RI/dd/0QPQ8/CY6ooke9gaYJtyubdvMvN/BwWzxVFMh3/0dHBRxaepoTjNHaQLLyASeXwfghpOSrTv8cnBqGmfC+U5WbgYMtqthWDbWAMV5HsS2MdQpzsUEIpeLJGZbkcFAsNy54nPCpiWcg8XjK1jnTLyIKpgEr8hKwi2U9v3j4efhwGMAu8Nf9rYPRh+ODw9Ohwe7dCa25v64iAB0f2e0vb8/2GFR5JNI3awdAmzUhineP+8ZZBRFF7tcwS/cJhnbYgGFMEULci5I0UWrJ0wSb1LCKB8FIeyU9BoQ1PHMz0LhfJD6+7421TR7DhIwBtCwITQL8DpNYmVlLHXhNiquRF4GCagBqhU+mfpgLn7sdISHWQ1vZoz9PITCdp0lBMcgm2sb+X1ehPNxMSM+g1qN6dkcyj4Beien26fDE9MAuBFmp7nx9q0Bk8T+AhDisQITOISX4+Qw7ThaqaCB9nORX5FJNKUlyWchjNVWhwRRtDrE3jn9jkN4xAYpxPPHWBSZnwpL0t8Sp8PjzwbED0Sp0GOocouXHQmWMS6SdPXASdo87ziZpwkoROOK8yf4mYaBkBuQIMbhXaEclitOE0m1PnOgAUvQe1NuStoDTb5KbkfygbxQz4HrwesiSWY2Y06/6M0/+j35SqPzIKT9lsYOj4TfSKlJmAG22foHr9iwjWginola1OCWQZAR89x8SweI1cnK3J9CnNdQfiDYDwrNM8f5LU/iiweFyQOjyM7Bdd2H1uLkdHh04nnCe1g2lGLrFdwxIaI1g3mHmaaUdI542Bws9g93Pg13iRQXEjkhRwb30PzwLhyLCZu5NUHG0o7Jp34LK/GUknZNQ528a1ZEJXaEuT+G0kpZGqzB9aRwV3LU8Bb0DLbn5awYdGoDp4SSLTJPgUGWh2UT64r1gJL+c8P4RjLqKQoRGLZiC+YjWV0EVtHknginR9Q0WApFNxKHKC5DJghg6zPUMx9PU8fpGg00FodHp3uHB9v7I0aIWNNA6RK+9FqafukGREsCMaR9wws2bnVIbNGYVWmvB36QedPorVDYL8IBWTeILQJsUJQ8wKBeWUXaog+A9LIOrgEQpnwKM6reEBGUmEAEeu+fdynoCEP13p0l0xWFUIjW67WvhXwRMvDNMsqLRbcJg/QRCFu597UpgZ5n2Ws68CRpu5oz8vhJWkRJ7M8act3iN5BpRsNsYPhY7pnjcD+Sio010E3FMHJZsygvagkX7XGgBZlkTFI5/yhcJco2yNcwycrBEhvZ+IHtY4RjDVams3IKXzTwyjzzeMibRZeenOeNZ5GjZojKipFZJpvsfLsVN3N37t+N5j5ZOY5BOq9+ev3jVuXaaxMexhwgOjj/rZDwpWbJ30LbUGhQDsIqhtfqq/AwKjzAZr0Usl6QuOwcfj46PBmO9j5v/xNBO6dxhp5EClYt7qsjOmpbs95AzYcza8w3SbqW2tDLsIDnjSDOOfFC7/3L9qchdGOGo6ydzJk0UPywtz/UhnFprPkJZlADvsF5Z03LKHfkg6OUCeEZQnmCkpJqcfShdmfXiYyy2+uoaLxizooX1bmH9F2MAdjT8E/yNUKhaK5NVHME9ElZHqtjBE5+Fc05EGokwmR/KPiJx+FojhQg8Au/IZBlNhtcFUXa97zu1hu39/qVq/56MzA5L0SBM8QG/w8RGJeU4eWTuXjNspVmyd29sDYs4fxbHH05Fc5HYf3b8W9zJxz3HL2jw+udopg5eQiMg7yPGMcSLYDz/DTy+L1t/AH4j8L8PbhQZ/5LDCaA9Nah156sMqgEioIUTQuhIQgVrSGEDiDBhdDmu+tS+lzm4QibMsWOtk8/Drw89lOP8IC2esA3C+PCu4zifove9+V7PEttK+4R7mH2Suym+OmnBaVS0Ox7oQNUTAVcYiLBaQ7TfqAJ2J/n0ZgFYPtfJ6Pd4YftL/uno+PhP2FCwaFH3IbR8cfhnNDMwil03dbx/+P1PHQEbT4eNAWn8KdMAToIyI8QPR9n0WXo4AXyFicpi7SEqFAE6DjfyjAD007x7uzC/dWflXAf54bjwDgjpUCUd+DPwwH8Y1Jm49CJgk2elD+JvR7BNKoR8dLr8L5a0iU2cUST+uNrhG65ViZJe0Xkx/Q3gvR6ShRN4kk0LSnj8Ctd1cuVVss/gZgiiqNSl3s3yQVXPVZj8iqAayvgfhlgiVzuRoldx3NSzpiPRTQPQULxet6QiW+iTEGA0GiIyaQSCFYUwoaQYNEARtCWaW408A5W0cPhnpK5Crvm0r+xkrY3wlkt7+N5+hcppjhxX85HFcxoMimRU+QakadPyf6hsY59BJ4ZP+RZIYxsMVgo0sJRbvpz/3sSzxDk3bmUz4+iyaiM/RvYBnKVg86yOlftJyBWbHAbJrMyId8p3qTp0oYjI7+Ntc1XKUmC40HguY4EychFa2d/e+/zcHf0y/9Kt/GHAo+QprGAa5jQkaZ551DqrKoeXZAIcppDJcTHkqbMWaXZf6pxBh3yT6yKImE0i4p75zsHAaAKFnE0pYhjq4IdKTmmjFL4WkUrs4Xppm2AfHjp314L56ZCYmC29E9TWK3XYjCoObBIsygu3nIddmmJd+/eAZjax1wnjZI1GsFOjQLLyJfkokBd8U0vMsnjFRRK9BR0Wmqbj5ay+Cvdl9DVdiuHYmKare+czVutl3SY76rw1XpFT2Ylj+afne6Jg1DJA9KuTlGZa7+g0p+jzuY4sp4t6nKr4zSFrklxR62S408Tw+CMSRZAV8V/1Jhn3PpRMUI6yOXW6iSmURPul+PDT8Pj0d5ubSUvES3Mw1pS5A+zXs5iLdWsprOcNainY0zOH1QLQf8uUVyBJg70KKpTqEviY6yiPAlpVWjXsiV3VooH+SnjkpIeJT9KBmT4oQCr/amQeznz4+tNLuIqLBTCsCp5QhmSUBu4JhyoeZoIQOdiCw8rXDcpx6Ny4D38qUBOdU2JERx9X7jIKUpYsczNr8TML+PxFbNLJVA1n1cNzdKoHx7d/LA9DAPnkhWGpF8W+B6bNyLJH5o3XZr/dnP3YdJcXNfmK+tbm7V15aPJzWeerUM+kLkyF/jty7uVBLu13zV3tDcFSB4VMNaEpSqqkzsIXXEaZvMopqSHyufVfqvq1nAREyRngcH/K6G0Dj7UIiVM0dYSzTXRTfr7Uv5tSxtnHrCR+JnsApJ6qcKQrCKhua9tAcX7HdFU0v+01cHzdQjPCCBam7trpqWCJEjq1szUMzif8K5NMAhbVdM17ep03TWDJW270nCtj4167Zrkk9DrCzOFkCs+ECUR5TNF6VJjrirdAgGoqtTJ9SRVkyyZ88vbLEF2BsShP0oJ40Tyt1bCyuByhYqOWe+34A378ipQ6uC/YMX4Woy1cBbU0gXOFFpONpWyEUyaKLezcibjJl3HjBNkDuNi9S2F05x2VJ5IqdYf359S1ZTul+SFaPUkuLq+YnYbMgqJCudpwQU69ZuwXXRd99XrpbwHkfHG+gWYvntETCgFTOJE96ddubEFGYfMKFwryVhatoK5oD99p45l6HryyWKKvXwiwnnKUVf1oka4g5Xttj7cD6LLmtWhWx6eSUUvD5m9d1nmXjqOkB/lYz9mwe2KJys7ACrL5z1Z7KszolUX+9f8addc8w3dKg310zT0M77EAFfedITKm12xV4hbKIncMQyk/7iNgCUMVmUn/KkfxSxLzSiswX/I2sDkHO3nT+H9YGCtqZF18XDWUembKaLgqcnKuazPfpwn6gh5NVV8nBMCqf4K6CrN29n/cnJKbQHrEyuEq6mLKo7oOxtLk7eROan5q8QDaelZCyA25fNesLndiGH/j3T0hGqLm9tMTopyczrenuIjFrSw4drbXQ6rLqCXhg5iA1IKhTrjcyCbCqzWFgeygYr8EHeYQTgLqZ+C7wFaP4pn/xFe++4m8B/ywO/+bLc8i0qqlLg7Mfi6GkU368XKfCLqMtTvwSNjzxfjZRx9o8vm1aiGLbVaWAeyytJ0m/VfGdw2ywTKGOugv2qSqCyFRAduQ2PJLokAqWjWUh5GvV91Mpww0VtM3YQnta3qOLoKkEHCwtcvm5YuCKDYOXx6Rn5xPZ5RCww17clkhwE5UXrzyv7bZTrOi6u6P11qqp1wLImSovD4yo+n4SiIqRdhTKXxL0cwtafNFZXbHCflTFqK2ywqpDPcPTgRaiUFOB8PT07JpF8lIEwgPTgPIuD5v8ODoVt1i1Tg32uUdD6PjB/iLXyCkd/QhT8BqJoqzK96rVi7qOUTtf/Ckeyq5iJLvusrGozkE9B/YFLjHHVWO6Fr5uYrumx25T0zI6QWt8lAKb4Lso+OpBFnrzkiW4f9ETKlOJc/zSZU8wk7pgzMR4ZDFgSmki3VwFqhucXFay45uUdZdAMrQ7NhWwKESSAB+WM+qA5H+NKWztZEWpLJqWpoklZU9iAj2ziNdDQq9nPUsku/QGxiLcwdfs7NvjhbGOb2mLIGPJgWaZRF8eix2uGYNzgJC7xesA1W81geeOrpfcqD2/xwum9SjXfTWAMhNzOlp5AgevhvebHEP+uxD2/eqXW1ks9C/yb8+yquBKRR2mfm/5Zc5rIDKU1uwyyZTNwC9jAsVAMObOIz6pFSuvFUCU+LIIdqj9yfNij5amRA991/WvH8PVGzQNYwu+FEjxya9k30m52XS0yyOCTMr0pu1XMCKlFd1M0qovOXzV42r2zDY63eHe4PT4cNrdaMkhe0zCnZKcDRiHRZUrDb7ZPhzuHB7ol4hzDHtmsT1+hookBdFuenEYUFYSDbO7hZTmW4HJ7Dz0nzq29FqksYabDmSB2y+ypy3qHJgOLDxEF4fktgSzk7JMDfyiQr59xxlbq2qQK/11WDT+MkfEBuAqhquZ3VvMRPI0fdtZEUUEtBTv0aDjGR8p9fDg9PT06Pt4/WwmCD6glOLCzPeS+Gx8eHx96z3INRa0dIUc7b1NB2sXFuC3fDO+96aSNI0H5d3cSa3vllXWM5v/SefWO3yVeJIyQ6dP0VprNo7OsOTnbbH6zzwhKW4R35WRHJwoKHtASZ3YsXb5HpTKd0C/ZiIJ55+6EPMNBwwsrjewwALNp5eYnjtltbm2ILqTZkHzZiE8b/nZrQet0cXRrDg12650cAr+DbQqYRejuT2GRy/dUUqcYM+VwWCj6LU5/FFEsLBy2SNBrLm92neSUn/Al7dHGYQDTjaZn7zQaWtXKXKEOqgpuU5P1AgSDsokpB1CqnUNaOa97c4eFEoqXfazGWvUIWvw/jG5rD11Im3z6Z4r+3f90ecV+X2ap+y4tPixbTD1CigSCTozaIzje67lRtXwqbSiN35bNWRnkZ6tal8jyaxv5stXUB+gWLkII14e+ZZ7lMUeovmVmG+3Toya+qggM/yXqDodFQ/n88S8pAtjFDcIREovKodIcgm31OvuzsDE9OMEDhcqlLoX9mt8lS8+46gFjw0w+CUhLHmSXTaNzYT0KVc/5rQyxlZwZZQ+4lrUgIJwXXGQWM9JCaGDY4X6gmkBuzgiSUPELwnRe6H1m3E+q5JmS4RCCg7TpMAV/tj1gPGv0qH+5kxiBj7cV1LAP/Sl3IFNqyY7gaU10CjlSq1SuVWhGVnMxhNQayT9Fz5VuHxkQc3kKjpyUnWap7gzRMIm62aJJpYJaus9FFPzdiIb3aPv7nr2fdC7GgWWetLgSKmtSW4lkbCQXiKxq3LQ3mUUuSRKSZFWGjJ2/wVImCyxl1S490fuD2HDosnG5nxbTbqpjRbqubEuVLqKkYyn9LtlFZ6x0ijC5bqJIB1XXIDpYpVZ4AG3sgysm5OEVWsdVcrOwHF8IiY6Vp2a8JrCPNphgQw6sJZ/+4AJvfPbrK1mWoeuIGTXz/XtP2rQipRUMy8AXlf425nYulWcV6SsiI0lqJ5aqVqmGd/ig5AxpUGmeO9dUKV2zDGYRxUk6vNAFAr58buWLSvNnj0n3GYVUljerRqNg7j8m1Jty03+zX5cLbE98PrEZbd5N8NM2S20le9+Wu37RWkwkfaruZVEHgIB1TOla39Mpu8bGAu7VluYsP8U789LohLzM6HynjjBqeEf/CsglnMhY/XG78cOL1OvVBbFsaCDq0KbNABfO9ePMTt3MjGF6RV4xw945epbaFhZvCijvNzllV5QA0PbsvVHcznMoEBHDFMJ5R8N2ojLqqHajRKdpsV68YO6A0EmFCcjkL57kMmGXjIgfwRfXZBkvr/1AYTRr0idBzXVd2gylwg1Wl5LAUO3CnkaG30Jex1ZbaZsuElhAg/qk0YMQUWJ2iDEeX5Ec2lVYFF7W6SEY8bFHQ55nPTU/XPGgCckY+oUaXH0gs6lXts6/9iw273z7zne/40e4L++e2u2F75nmXsznuo6Nc7LxHqZtsjaPHV+aSuvUYE3NxbpbpOcZbZbopzs08DHN6PGstFJGo4XVTLC/4LSFCrxfcJJkvaZAAySX0C1rfuIvi02iN1wQ1+cMedRgZqVA0PKRznZ31x3GRzfoXF543fSswcn5uXnjn58+9qaViXmeoa12pn5MG5IHYJD+0wpRGR7u+jmgWEVmTuaSiSnmCzq4Fj+4J9E+l9PpMC32OvnMV+rPi6h7vSJ2vEEBXnwDUjDPazS633kpBRcVi4K7jV0/QsZwC/TdvqjxHtyneiJb19ZwU3aq+w8FE2/gN8QYiHQ72LtfUEzN6Hf3VkEb+iTybQhpjReB0lpJ7X8+lxJ3bfWmGuXlYnOvmS6QoXOTgsIi+K6oowe6HP5ngLyYoFoUjoFKD7PpVVJULZXzDs7H1fVi4XDjVTnlpPBPBpF6vK3AQHdF+4z50Ox37ByLNwzrYP7BCnPk1g3t97a3pMoLlfdd+XDSjiKRR6TojewQPKFf1ERm4SzH4j/ja7nYeuj/2HrpvevaZy8YKkSZ/vKQm2+r7CfXomfojIXUKjn0oqJzdQEQRGTS2AcGuYPCgikS6lbtRHK7moLtRpc98MUNNu6n1qJty/eMnmsofGKyn4IoJ6nsDmI8mO/92lr/C5EUdcGqNps8Cnsxoa14/Shc5oqX4VOXbIELLc8VuovCRX4BAaAmaj+zAr/qqJequZ1UtndXB13q4y1x981C30rI2c6cqUWjwtdVtUXIgsxJhLRZcyinzJV2d8UcqsusZaUkFAyxM6SYRUGjBsUR2h0iwXAqMUE1SVRzVy6MEJLnnAhEg60bwldA0io2NI58c/wYI+iXdkPdPG5awzrpUcbDpuwpLASRCtLsvf7StDf1p1ouB5YojmBD/cnYvKM2GAZXllz63MfginyMyoTvf0E+JuL5gnctqqaR2MteinYAB8LCGdxFxst3BTgjC1kaS2CEbU2ahraMo/WWDZHwtk5QASGkrU7LgEum+M4/ynHSEYkT98cnK3QqVA/LBEyUCambPB921b4mkcfXHMzKSKxWhjWpAdiDWEzYchIhl2hyQdbZ6ZIKgF8esB+AJnCCiQAUn1qtUBasG0xD8h9WaRwMX2I6Q/8LoZfUGXNlxEL5xlbixj14CfxGU4zCzKyq1FkfHh7tfduBHZYu/01Kvlo3lUrNtRcCe/F6ngmFZFQ9VsKTeqPRJ2tINMp+O06658vA9AZnDFJAfNGbuhqOpT86rvhfIqbHRkd/DdPuMyJLvqHin1eoPpvAE8UJ0ZQSjPlDiysr/Axe2HlY7PQAA
            runcmd:
            - systemctl enable kafka-node
            - systemctl try-restart docker
            - systemctl start kafka-node
        SecurityGroupIds: [{'Fn::GetAtt': [Nodes, GroupId]}]
  Broker1Group:
    Type: AWS::AutoScaling::AutoScalingGroup
    DependsOn:
    - ZoneMissing
    CreationPolicy:
      ResourceSignal: {Count: 1, Timeout: PT30M}
    Properties:
      AutoScalingGroupName: launched-broker-1
      MinSize: '1'
      MaxSize: '1'
      DesiredCapacity: '1'
      VPCZoneIdentifier: [{Ref: SubnetApNortheast2a}]
      AvailabilityZones: [ap-northeast-2a]
      LaunchTemplate: {LaunchTemplateId: {Ref: Broker1Template}, Version: {'Fn::GetAtt': [Broker1Template, LatestVersionNumber]}}
      HealthCheckType: EC2
      HealthCheckGracePeriod: 900
      Tags: [{Key: kafka-cluster, Value: launched, PropagateAtLaunch: false}]
  Role:
    Type: AWS::IAM::Role
    Properties:
      Description: Used by instances from version 0.1 until they are replaced
      AssumeRolePolicyDocument: {Version: '2012-10-17', Statement: [{Effect: Allow, Principal: {Service: ec2.amazonaws.com}, Action: 'sts:AssumeRole'}]}
      Policies:
      - PolicyName: boot
        PolicyDocument:
          Version: '2012-10-17'
          Statement:
          - Effect: Allow
            Action: ['ec2:DescribeInstances', 'ec2:DescribeTags', 'ec2:DescribeVolumes']
            Resource: '*'
            Condition: {StringEquals: {'aws:RequestedRegion': {'Fn::Sub': '${AWS::Region}'}}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:volume/*'}
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': launched, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ['ec2:AttachVolume', 'ec2:DetachVolume']
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': launched, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - Effect: Allow
            Action: cloudformation:SignalResource
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:cloudformation:${AWS::Region}:${AWS::AccountId}:stack/${AWS::StackName}/*'}
          - {Effect: Allow, Action: 'route53:ListHostedZonesByName', Resource: '*'}
          - Effect: Allow
            Action: route53:ChangeResourceRecordSets
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:route53:::hostedzone/${Zone}'}
            Condition:
              ForAllValues:StringEquals:
                route53:ChangeResourceRecordSetsNormalizedRecordNames: [kafka.launched.internal]
                route53:ChangeResourceRecordSetsRecordTypes: [A]
                route53:ChangeResourceRecordSetsActions: [UPSERT, DELETE]
              'Null':
                route53:ChangeResourceRecordSetsNormalizedRecordNames: 'false'
                route53:ChangeResourceRecordSetsRecordTypes: 'false'
                route53:ChangeResourceRecordSetsActions: 'false'
          - Effect: Allow
            Action:
            - ssm:UpdateInstanceInformation
            - ssmmessages:CreateControlChannel
            - ssmmessages:CreateDataChannel
            - ssmmessages:OpenControlChannel
            - ssmmessages:OpenDataChannel
            Resource: '*'
  Profile:
    Type: AWS::IAM::InstanceProfile
    Properties:
      Roles: [{Ref: Role}]
Outputs:
  BootstrapServers29092:
    Description: Bootstrap servers for clients, listener PLAINTEXT
    Value: kafka.launched.internal:29092
  NextCommand:
    Description: Next command to run, in the directory where you ran render
    Value: ./output/launched/cluster.sh connect
  VolumeIds:
    Description: Data volumes, in broker order
    Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
  AutoScalingGroupNames:
    Description: Auto Scaling groups of the brokers
    Value: {Ref: Broker1Group}
  LaunchTemplateNames:
    Description: Launch templates of the brokers
    Value: launched-broker-1
  SecurityGroupId:
    Description: Security group of the nodes
    Value: {'Fn::GetAtt': [Nodes, GroupId]}
