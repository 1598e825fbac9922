AWSTemplateFormatVersion: '2010-09-09'
Description: Kafka cluster launched, Confluent Platform 8.3.0
Metadata:
  cfn-lint:
    config:
      ignore_checks:
      - W3010
  Nodes:
    About: 'For reading alone: what a node does when it boots. EC2 takes 16,384 bytes, so the launch templates have it as gzip. The whole text is in broker-1/user-data.yaml, and what EC2 has: aws ec2 describe-launch-template-versions --launch-template-name launched-broker-1 --versions "\$Latest" --query "LaunchTemplateVersions[].LaunchTemplateData.UserData" --output text | base64 --decode | gunzip'
    UserData: |
      #cloud-config
      # kafka-cloud-init: broker 1 of launched, kafka.launched.internal, launch 73deb4c1
      # No broker? On the instance: sudo kafka-node status. Mend what it names, then: sudo kafka-node boot
      write_files:
      -
       path: /etc/kafka-node/docker-compose.yml
       content: |
        services:
          broker:
            image: confluentinc/cp-kafka:8.3.0
            container_name: broker
            # For other containers.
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
      -
       path: /etc/kafka-node/node.env
       content: |
        CLUSTER='launched'
        BROKER_ID='1'
        BOOTSTRAP='localhost:29092'
        STEPS='packages claim disk mount directories route53 start verify signal checkout'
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
        HOST='kafka.launched.internal'
        HOSTED_ZONE='launched.internal'
      -
       path: /usr/sbin/kafka-node
       permissions: '0755'
       content: |
        #!/bin/bash
        # Makes this instance a Kafka broker, in steps. Each does what is still missing.
        # shellcheck disable=SC1091,SC2086,SC2153
        set -euo pipefail
        export HOME=/root DEBIAN_FRONTEND=noninteractive
        . /etc/kafka-node/node.env

        fail() {
          echo "kafka-node: $*" >&2
          exit 1
        }

        # Asks the instance metadata service, which wants a token with each question (IMDSv2).
        ask_instance() {
          local url=http://169.254.169.254/latest token
          token=$(curl -sfm 5 --noproxy '*' -X PUT -H 'X-aws-ec2-metadata-token-ttl-seconds: 60' $url/api/token)
          curl -sfm 5 --noproxy '*' -H "X-aws-ec2-metadata-token: $token" "$url/meta-data/$1" ||
            fail "the instance metadata service doesn't know $1"
        }

        # Prepares the AWS CLI, which has the rights of the instance's role.
        use_aws() {
          # Ubuntu has it as a snap.
          PATH=$PATH:/snap/bin
          if ! type aws &> /dev/null; then apt-get -qy install awscli || snap install aws-cli --classic; fi
          AWS_DEFAULT_REGION=$(ask_instance placement/region)
          export AWS_DEFAULT_REGION AWS_PAGER=
        }

        # Prints a tag of this instance, or nothing.
        instance_tag() {
          aws ec2 describe-tags --output text --query 'Tags[].Value' \
            --filters "Name=resource-id,Values=$(ask_instance instance-id)" "Name=key,Values=$1"
        }

        # 1. Docker and the tools of these steps, if the image lacks them.
        step_packages() {
          if type apt-get &> /dev/null; then
            # Finishes what a power cut left half installed.
            dpkg --configure -a || true
            if type dockerd git mkfs.xfs nvme &> /dev/null && [ -z "$(dpkg --audit docker.io)" ]; then return; fi
            timeout 5m apt-get -qq update
            apt-get -qyf install curl git nvme-cli xfsprogs
            type dockerd &> /dev/null || apt-get -qy install docker.io
          elif ! type cmp dockerd git mkfs.xfs nvme &> /dev/null; then
            yum -qy install diffutils docker git nvme-cli xfsprogs
          fi
        }

        # 2. The data volume that is tagged for this broker is attached. EC2 gives it to one instance only.
        step_claim() {
          local instance zone all volumes own others disk
          # At a reboot the volume is still attached.
          if blkid -c /dev/null -t UUID="${VOLUME_UUID-none}"; then return; fi
          use_aws
          instance=$(ask_instance instance-id)
          zone=$(ask_instance placement/availability-zone)
          all=$(list_volumes)
          volumes=$(leave_one "$all")
          own=$(awk -v instance="$instance" '$5 == instance' <<< "$volumes")
          if [ -z "$own" ]; then
            own=$(awk -v zone="$zone" '$3 == zone && $4 == "available" {print; exit}' <<< "$volumes")
            [ -n "$own" ] || fail "no volume is free in $zone. Broker, volume, zone, state and instance: ${volumes:-none}"
            aws ec2 attach-volume --device "$DEVICE" --instance-id "$instance" --volume-id "$(awk '{print $2}' <<< "$own")"
            # Until Linux has the disk.
            sleep 10
          fi
          if [ -z "$BROKER_ID" ]; then become_broker $own; fi
          # The next step would format a blank one, while the broker's records may be on another.
          others=$(awk -v own="$own" '$0 != own {print $2}' <<< "$all" | xargs)
          if [ -z "$others" ]; then return; fi
          own=$(awk '{print $2}' <<< "$own")
          disk=$(find_by_name) || fail "Linux doesn't see the volume $own yet"
          blkid -p "$disk" ||
            fail "volume $own is blank, and broker $BROKER_ID has had $others: ./cluster.sh launch gives it that again"
        }

        # Prints broker, volume, zone, state and instance of the cluster's data volumes.
        list_volumes() {
          local tag="Tags[?Key=='kafka-broker-id']|[0].Value" id="Tags[?Key=='kafka-cluster-id']|[0].Value"
          # Volumes of a cluster of the same name have another cluster id, or none.
          aws ec2 describe-volumes --output text \
            --filters "Name=tag:kafka-cluster,Values=$CLUSTER" "Name=tag:kafka-broker-id,Values=${BROKER_ID:-*}" \
            --query "Volumes[].[$tag,VolumeId,AvailabilityZone,State,Attachments[0].InstanceId,$id]" |
            awk -v id="${CLUSTER_ID:-None}" '$6 == id && $4 != "deleting"' | sort -n
        }

        # leave_one VOLUMES: prints one of each broker.
        leave_one() {
          local several made
          several=$(awk '{print $1}' <<< "$1" | uniq -d | xargs)
          if [ -z "$several" ]; then
            echo "$1"
            return
          fi
          # An earlier stack's volumes have the same tags. This instance's own are named in a tag.
          made=$(instance_tag kafka-volumes) || made=''
          [ -n "$made" ] ||
            echo "kafka-node: broker $several has several volumes: remove the tag kafka-broker-id from the wrong ones" >&2
          awk -v several=" $several " -v made="$made" '!index(several, " " $1 " ") || index(made, $2)' <<< "$1"
        }

        # 3. A blank data volume gets a file system with this broker's UUID, by which later boots find it. No other is touched.
        step_disk() {
          local disks new=/etc/kafka-node/new
          disks=$(blkid -c /dev/null -t UUID="$VOLUME_UUID" -o device) || true
          [[ $disks != *$'\n'* ]] ||
            fail "several disks are this broker's volume, detach the copies:" "$(lsblk -dno NAME,SERIAL $disks | xargs)"
          if [ -z "$disks" ]; then
            format_if_blank
          # A file system that mkfs.xfs hasn't finished never held a file (`sb_inprogress` in fs/xfs/libxfs/xfs_format.h of Linux).
          # mkfs.xfs leaves that mark in the copies of the superblock, so a volume has it too after somebody restored one of them.
          elif [ -e $new ] && od -An -j126 -N1 -td1 "$disks" | grep -q 1; then
            mkfs.xfs -fm uuid="$VOLUME_UUID" "$disks"
          fi
          rm -f $new
        }

        format_if_blank() {
          local disk
          # If lsblk fails, so does this. blkid looks for RAID at a disk's end first, and finds nothing if it can't read that, so the
          # UUID is read here too. No answer counts as ours.
          lsblk -dnpo NAME | while read -r disk; do
            [[ ${VOLUME_UUID//-/} != $(od -An -j32 -N16 -tx1 "$disk" | tr -d ' ')* ]] ||
              fail "$disk can't be read, and may be this broker's volume: mend or detach it"
          done
          disk=$(find_by_name) || fail "no volume is attached as $DEVICE: is it in another zone?"
          is_blank "$disk" ||
            fail "$disk holds other data: attach this broker's volume as $DEVICE, or if that is lost: ./cluster.sh replace"
          touch $new
          sync
          mkfs.xfs -L kafka-data -m uuid="$VOLUME_UUID" "$disk"
          # fstab finds the UUID by udev's link.
          udevadm trigger --settle --name-match="$disk"
        }

        # No signature that wipefs knows (-n only looks), and zeros at the start, at the end and at 511 places between.
        is_blank() {
          local size place
          [ -z "$(wipefs -n "$1" || echo no)" ] || return
          size=$(blockdev --getsize64 "$1") || return
          cmp -n 130M "$1" /dev/zero || return
          cmp -n 1M -i $((size - 2**20)):0 "$1" /dev/zero || return
          for place in {1..511}; do
            cmp -n 16K -i $((place * size / 512)):0 "$1" /dev/zero || return
          done
        }

        # Prints the disk that EC2 attached as $DEVICE. Its NVMe controller has that name, with or without /dev/, where the
        # vendor's own data begin.
        find_by_name() {
          local disk
          for disk in /dev/nvme*n1; do
            [[ /dev/$(nvme id-ctrl -b "$disk" | tail -c 1024 | head -c 32 | tr -d '\0 ') != *"$DEVICE" ]] || echo "$disk"
          done | grep .
        }

        # 4. Mounts the volume, now and at every boot. Without it the instance boots, but Docker doesn't start.
        step_mount() {
          local line="UUID=$VOLUME_UUID $MOUNT xfs $FSTAB_OPTIONS 0 2" new=/etc/fstab.$$
          if ! mountpoint -q "$MOUNT"; then
            mkdir -p "$MOUNT"
            [ -z "$(ls -A "$MOUNT")" ] || fail "$MOUNT has files on the root disk: move them away"
            # Without the volume nobody can write there.
            chattr +i "$MOUNT"
          fi
          if ! grep -qxF "$line" /etc/fstab; then
            awk -v mount="$MOUNT" '$2 != mount' /etc/fstab > $new
            echo "$line" >> $new
            # A power cut leaves the old or the new file.
            sync $new
            ln /etc/fstab{,.orig} 2> /dev/null || true
            mv $new /etc/fstab
            systemctl daemon-reload
          fi
          mountpoint -q "$MOUNT" || mount "$MOUNT"
          [ "$(findmnt -no UUID "$MOUNT")" = "$VOLUME_UUID" ] || fail "another disk is mounted at $MOUNT: unmount it"
        }

        # 5. The containers don't run as root, so their directories belong to their user.
        step_directories() {
          local name
          for name in $DATA_DIRECTORIES; do
            mkdir -p "$MOUNT/$name"
            [ "$(stat -c %u:%g "$MOUNT/$name")" = "$OWNER" ] || chown -R "$OWNER" "$MOUNT/$name"
          done
        }

        # 6. The node's name points at this instance. A reboot doesn't change the address, and so needs no network.
        step_route53() {
          local address made=/etc/kafka-node/route53
          address=$(ask_instance local-ipv4)
          if grep -qsxF "$address" $made; then return; fi
          use_aws
          change_record UPSERT "$address" || fail "hosted zone $HOSTED_ZONE doesn't take a record of $HOST, see above"
          echo "$address" > $made
        }

        change_record() {
          local zone zones=$HOSTED_ZONE
          # The zone that was made with the cluster is known by its domain. Zones of other VPCs with that domain refuse this role.
          if [[ $HOSTED_ZONE = *.* ]]; then
            zones=$(aws route53 list-hosted-zones-by-name --dns-name "$HOSTED_ZONE" --output text \
              --query "HostedZones[?Name=='$HOSTED_ZONE.' && Config.PrivateZone].Id")
          fi
          for zone in $zones; do
            if aws route53 change-resource-record-sets --hosted-zone-id "$zone" --change-batch '{"Changes": [{
              "Action": "'"$1"'", "ResourceRecordSet": {"Name": "'"$HOST"'", "Type": "A", "TTL": 60,
                "ResourceRecords": [{"Value": "'"$2"'"}]}}]}'; then return; fi
          done
          return 1
        }

        # An instance that ends takes its record along, since AWS deletes no hosted zone that has any. One that stops or reboots
        # keeps its address, and starts without Route 53.
        step_leave() {
          local address made=/etc/kafka-node/route53
          if [[ $(systemctl list-jobs) != *poweroff.target* ]] || [ ! -e $made ]; then return; fi
          use_aws
          [ "$(aws ec2 describe-instances --instance-ids "$(ask_instance instance-id)" --output text \
            --query 'Reservations[].Instances[].State.Name')" = shutting-down ] || return 0
          address=$(< $made)
          rm $made
          change_record DELETE "$address"
        }

        # 7. The broker starts before other images are pulled.
        step_start() {
          local plugins=/usr/local/lib/docker/cli-plugins container
          sysctl -qw vm.max_map_count=1048576 || true
          systemctl enable --now docker
          # Compose's image is only copied from: its container never runs.
          if ! docker compose version; then
            mkdir -p $plugins
            container=$(docker create "$COMPOSE_IMAGE" none)
            docker cp "$container:/docker-compose" $plugins
            docker rm "$container"
          fi
          compose up -d --pull missing --quiet-pull $BROKER_SERVICES
        }

        compose() { docker_runs && docker compose -f "$COMPOSE_FILE" "$@"; }

        # 8. The broker is up when its cluster knows it.
        step_verify() {
          # The compose file may have been mended.
          step_start
          until list_brokers; do
            ((SECONDS < 90)) || fail "the cluster doesn't know this broker yet: are most nodes up?"
            sleep 5
          done
        }

        # Prints the brokers that this one sees, and succeeds if it is one of them.
        list_brokers() {
          tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null |
            sed -n '\|ERROR|!s/.* (id: \([0-9]*\) .*/\1/p' | sort -n | xargs | sed "/\b$BROKER_ID\b/!q1"
        }

        # Says how many of the partitions that kafka-topics lists lack a copy or a leader.
        count_late() {
          awk -F'\t' '
            /Partition: / { all++; late += !/Leader: [0-9]/ || split(substr($6, 6), ids, ",") < split($5, ids, ",") }
            END { if (late) print late " of " all " partitions lack copies" }'
        }

        topics() { tool timeout 50 kafka-topics --bootstrap-server $BOOTSTRAP "$@"; }

        # Runs one of Kafka's tools in the broker's container, without the broker's Java options.
        tool() {
          local terminal=''
          docker_runs
          # For Ctrl-C.
          if [ -t 0 ] && [ -t 1 ]; then terminal=-t; fi
          docker exec -i $terminal broker sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
        }

        # Without the volume, Docker's commands hang.
        docker_runs() { systemctl -q is-active docker || fail "Docker doesn't run"; }

        # 9. Tells the CloudFormation stack that its broker is up. The stack waits for that when it makes the instance's group.
        step_signal() {
          local stack answer told=/etc/kafka-node/signal
          if [ -e $told ]; then return; fi
          use_aws
          stack=$(instance_tag kafka-stack)
          # A stack that waits no more refuses the signal.
          [ -z "$stack" ] ||
            answer=$(aws cloudformation signal-resource --status SUCCESS --unique-id "$(ask_instance instance-id)" \
              --stack-name "${stack% *}" --logical-resource-id "${stack#* }" 2>&1) ||
            [[ $answer = *ValidationError* ]] || fail "$answer"
          touch $told
        }

        # 10. Confluent's example, only to compare: git -C /opt/kafka-node diff
        step_checkout() {
          local repo=/opt/kafka-node
          if [ ! -e $repo ]; then
            rm -rf $repo.new
            git init -q $repo.new
            cd $repo.new
            timeout 5m git fetch -q --depth 1 "$REPOSITORY" "$COMMIT" || fail "no answer from git, which can wait"
            git checkout -q FETCH_HEAD
            sync
            mv $repo.new $repo
          fi
          cp /etc/kafka-node/docker-compose.yml "$repo/$DIRECTORY/"
        }

        # Each minute: takes an enlarged volume's room. A broker that a full one stopped gets the reserve.
        step_room() {
          local used reserve=$MOUNT/reserve
          xfs_growfs "$MOUNT" &> /dev/null || return 0
          used=$(df --output=pcent "$MOUNT" | tr -dc 0-9)
          if ((used < 85)); then
            fallocate -l $(($(stat -fc %b*%S/20 "$MOUNT"))) $reserve
          elif ((used > 98)) && ! list_brokers; then
            rm -f $reserve
          fi
        }

        # Succeeds if clients are served.
        show_status() {
          local brokers up=true faults text
          brokers=$(list_brokers) || up=false
          faults=$(find_faults 2>&1) || true
          text=$(describe 2>&1) || true
          if [ "$1" = --json ]; then
            text=$(sed 's/[[:cntrl:]]//g; s/[\\"]/\\&/g; s/.*/"&"/' <<< "$text" | paste -sd ,)
            text="{\"up\": $up, \"sees\": [${brokers// /, }], \"text\": [$text]}"
          fi
          echo "$text"
          [ -z "$faults" ]
        }

        describe() {
          echo "broker $BROKER_ID of $CLUSTER sees brokers: ${brokers:-none}"
          echo "${faults:-all is well}"
          df -h / "$MOUNT"
          (docker_runs; docker ps -a; docker logs -n 99 broker |& grep -v $'^\tat ' | tail -n 9)
          journalctl -b -u kafka-node -n 20
        }

        find_faults() {
          local address down
          # A step that is tried again has the last word.
          journalctl -b -u kafka-node -n 1 -o cat | grep '^kafka-node: .* ' | grep -v 'can wait'
          docker_runs
          # The name may still lead to the instance before this one.
          read -r address _ < <(getent ahostsv4 "$NAME") || true
          [[ ! ${address:-10.} =~ ^(10|172|192)[.] || $(ip -o address) = *" $address/"* ]] ||
            echo "$NAME leads to ${address:-nothing}, not here"
          ! df / "$MOUNT" | grep -qE ' (9.|100)% ' || echo "/ or $MOUNT is full: enlarge the volume"
          down=$(sed -n 's/.*container_name: //p' "$COMPOSE_FILE" |
            grep -vxFf <(docker ps -a --format '{{.Names}} {{.Status}}' | sed -nE 's/ (Up|Exited \(0\)).*//p') | xargs)
          [ -z "$down" ] || echo "down: $down"
          $up || { echo "the cluster doesn't know this broker" && return; }
          { topics --describe | count_late || echo "it doesn't list its partitions"; } | sed 's/$/: replace none that is up/'
        }

        [ $EUID = 0 ] || fail "only for root: sudo kafka-node"
        case ${1-} in
          boot | service)
            # What cloud-init wrote has to outlive a power cut.
            sync
            # For boot: the service retries each step, and stops the containers in order at a shutdown.
            systemctl start kafka-node
            # In a scope of its own, since needrestart restarts services whose processes use an old libc, and so would stop the broker.
            [ $1 = boot ] || systemd-run --scope -u kafka-room sh -c "while sleep 60; do $0 room; done" &> /dev/null &
            for step in $STEPS; do
              until flock /run/kafka-node "$0" $step; do [ $1 = service ] || exit; sleep 30; done
            done
            ;;
          stop) systemctl stop kafka-node; compose stop; echo "to start: kafka-node boot" ;;
          status) show_status "${2-}" ;;
          compose | tool) "$@" ;;
          *)
            if ! type "step_${1-}" &> /dev/null; then
              echo "usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|${STEPS// /|}" >&2
              exit 64
            fi
            echo "kafka-node: $1"
            step_$1
            ;;
        esac
      -
       path: /etc/systemd/system/kafka-node.service
       content: |
        [Unit]
        After=docker.service
        [Service]
        ExecStart=/usr/sbin/kafka-node service
        RemainAfterExit=yes
        Restart=on-failure
        ExecStopPost=-/usr/sbin/kafka-node compose stop
        ExecStopPost=-/usr/sbin/kafka-node leave
        TimeoutStopSec=10min
        StandardOutput=journal+console
        [Install]
        WantedBy=multi-user.target
      -
       path: /etc/systemd/system/docker.service.d/kafka-node.conf
       content: |
        [Unit]
        RequiresMountsFor=/data
        [Service]
        ExecStartPre=/bin/sh -c 'pgrep containerd-shim || { mountpoint -q /data && kafka-node disk; }'
      -
       path: /etc/docker/daemon.json
       content: |
        {"live-restore": true, "log-driver": "local", "bip": "198.18.0.1/26", "default-address-pools": [{"base": "198.18.0.128/25", "size": 27}]}
      runcmd:
      - systemctl enable kafka-node
      - systemctl try-restart docker
      - systemctl start kafka-node
Parameters:
  SubnetApNortheast2a:
    Type: AWS::EC2::Subnet::Id
    Description: The subnet in ap-northeast-2a
  Vpc:
    Type: AWS::EC2::VPC::Id
    Description: The VPC of the subnets
  Clients:
    Type: String
    Description: The addresses that clients connect from; the default is the range of every default VPC
    Default: 172.31.0.0/16
    AllowedPattern: '[0-9.]+/[0-9]+'
  Broker1VolumeId:
    Type: String
    Default: ''
    AllowedPattern: (vol-[0-9a-f]+)?
    Description: 'If an earlier stack left the data volume of broker 1: its id, at this and every later update. Nodes go by its tags, which one made from a snapshot lacks'
Conditions:
  MakesBroker1Volume: {'Fn::Equals': [{Ref: Broker1VolumeId}, '']}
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
      Comment: 'Nobody''s address (RFC 5737), for nodes that boot: a resolver keeps the answer that a name is missing for 15 minutes'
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
            Action: ['ec2:DescribeTags', 'ec2:DescribeVolumes']
            Resource: '*'
            Condition: {StringEquals: {'aws:RequestedRegion': {'Fn::Sub': '${AWS::Region}'}}}
          - Effect: Allow
            Action: ec2:AttachVolume
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:volume/*'}
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': launched, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ec2:AttachVolume
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': launched, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - {Effect: Allow, Action: 'cloudformation:SignalResource', Resource: {'Fn::Sub': '${AWS::StackId}'}}
          - {Effect: Allow, Action: ['ec2:DescribeInstances', 'route53:ListHostedZonesByName'], Resource: '*'}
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
      Tags: [{Key: Name, Value: kafka.launched.internal}, {Key: kafka-cluster, Value: launched}, {Key: kafka-broker-id, Value: '1'}]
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
        UserData: H4sIAAAAAAACA6Vc+1/bRrb/PX/FRHFjnFryg0DAqdt1idN4A5hrm3R7gfXK0hhUZEnRyDwK3L/9nnNmRhoJSPO5t7ufYGveZ87jex7yKy+M177txdEyOH/xil26y0vXlg+DKMh6bJHGlzxlHRYvWeiuI++C+03Zz9HfnSDKeBq5YVN1Ye82fb5463VgysNYzfELG0csu+AsiETmRh7vMbH2Y7VmFPucwfNsLRx2wCOfXV+4GQsyFrkrLpo4Mno8YhHH2YvrNMj4fBmEXPRe2C9Y4mYXPdbimdcqurb82INdwFlXSSy4c7sKXzA4eMYjOOb9C8YET68CD+dg8J/ctPzMWLByz2HDSKhwDSOCyGt5iU3T93acTaetOuKMbhDxdI771vRTja/YxzhlMRwlLToKR7VGPLuO00vRY3c+X7rrEPZ154aBK2BP7OQZmp89PKjxPLoK0jha4YHUI8Y+Dz5+HswPxx+G89GHHutUGo4m473hdDqfjPeHU73bJu4tjcMw3zhje/vH09lwQpMcu7//tvrrt86Xne3h56s/trrTNNm5rsy8Nz6cwaz7MOa/jseT44P5lzFMAIt0/vHMUXq77d3N56fZH8EODuHD4eAAN1s0Vcb8Ohl/hm6Twd7nHnMTuP4USO6KzO66eddXbC8MgFSCrQVnR/uD0eFs+K/Z/NN4OnMqE+qVYdG8Y6/Vajv0v14X9t1tlqcwmqm12Cy0PHXQwYcvw8lsNB1+eG6556j2zPJh7LnhRSwy2sAzJ5pPh3vHk9HsD+SE2XhvvD8/GByZ6+afqisUDcbZ8ofV0x3PxvO9yXAwG85n46PR3nQ+PBz8uj/ssfrSDQWvVwZ8GH4cHO/P5pPh0f5obzAbjQ/nHwd7s/HkMRMfjA7no8PpH4d7uvv0cafxx4/T4WwqV/+uaWeTweEU2rDPdIY73x//9v8YSducPtF9+mkwGQKnjycfRocDmFEN+v6tfnuGZxf+bTI+PgLSjWajwT4s9Otgf3C4NwTi7w/+mB8AFduVEZ+Gg6P5+GgGTfa/VqLT7r5d4acb/elfvR+HN0E2jsbrbLw84Ks4vR2maaw1SQKyiNqsTlwrebfeZPVO9x2JS4e4lf6pn6kxV3G4Xmm9zJjNWr6buUq348de68pNW2GwkM+oWXVOORiVFDTpOgLzIGyRxUnCfdWK3+bnqevxecLTIPZ7bHul2tZhsApwr3dRjLYFyNfG/x6eNzH4jwNquGJYlO7s17XsIrMrJTX60K936Pt4PJsC4xxBt1xyJXmgFcYfTfv1xPUuwRAJ5oVusGJ+IC7ZKl5HGXxMuZfFaQCNabzO+NYmo5OzKzjY8paJ4ByUBYPlvUtox0k/DL+M9ob9esvnVy3hL/HZl/H+8cFwfnyMG2svO7sdvruwu90ltzvcc+2F627ZO92Fv/nW973uzhYOOhgfH85wHqA7fv8I3PcrsgnwLOxaWTPRjGI3C1Yc/i7dIMSe498PkTBI2R7+Q9sazED+R5Mh8vpoCBMUN43te+ODo/F0OP842sfN/62ZN8eMDga/wSDZqaU62Ysg6l11nbdtZ/Mf4sLtbm33+Oau7+5029ue93bH2+Zdb3fX45vvOrubW5wvd/13fLl85y+22213d3dz6W9uvfP5zuLd1na3wyUt1RVPhxOkM5xDmldsAqEeT0dwvj/69YssSwQo7PMgu1gvHNhUq4oz3DAEPGbHEVeHORgBvbc7Xrv7bguQVrvjL9u843LXX8AO33Y6i0X37aLj7my1l7QXTU9YrzQfEmq1Bqh3i73QsipyPzY02AE1/992ABP23+PDYcHvRo9CdtYibQmgvHF50MbTVSBEEEcgePX2uy3kr5IwvXrZwkELV1zgN3bgXgLLZxeByIElc9lnnFPDGWgAWeAJIMuhC+jUj2GEhJcCGoIwZLRodO7QlOKChyEJCkqYuwh5f7rXae92mtO9bntnG/90tjYJMmbM5uuYJUHCkafhGb9BHQeEAFK2UsCnIGe/jgagvCdgJ4eHH/pRHBFBXC8LruDQzHlek0ArzrvRYHekl7h3ETOr6NljtTcW+/m1NPAcVC9p+YcXdJKBuBQlzM1WPHNRkDTabQIhAqDJtYtQyGUZUCxi18CKjCOtvq5BgcJ1sI3RwYfpVbeBJHLF5VzPmO+MtBZbp2EfGRr4ubO963S33jrqbyt0M5hLrkAj6FO/tuHBIGaL5YptMRtOlaTxzS2rv6mDPWFHxzNmf2L1f9nutbC517X1EWwab2dZaAsOPOIDy2y366wG07XcJGhRe4OW+sYSn5j13NxAXPprMYsmxVZSQ61ax2L398pS4AUx65tkJp6L6hm7jOJrBqOLOzpKeeKmXN7T4PcpmIuRvpULVz5Og/MLuB7wwcxV6qjqQ443Ahh2DmfIL+MVO16AWVjTDMATLt6tiNxEQtujwexTv4b/9lr4FEWKGoIle8my2wRk6Fqw1z8zsg3ROgzfkwcGcDqzz5Hrv97KfYDwQFcvDIAetIL52MbnNvzrgnh579kyoFXglAbA+w2sBHCByVQsCcEmoyfTSvk5sF9DsTeJ1uPh9OgIVPukbxI2UDztnkvSGTqiycATi8AVU1Kvn8+hc05FpAFwBfO58NJgwW1oFHAesJ/JGjiZ3wAhbBCRFHhpBm0nZ84XFxR3nZ1qsGIDdgBZF8w6BIewDxcdr1OP24HfpK6ienT9AXo0LDXqkt/mvU3e6TjsA5ky5oLHjLyRxXGoGUVwqfaaeK3EOOjFgo/uSa2wwoNjj7nGFfnJcQBxgbrux5xQuLRBFIDGVBrVBYR3je4t0CfkywwYMFxqlgBLoIb5yeU5MgYFHtYpZ7aL/JOla649brUDaap9BtaRrS6XwrlZChZdrXhpT+z1a3bC7L9AUDfU3O7ahyFyuBPEQMszxcMpz9ZplHMjKCIAJXCnbGtl8PdXtk5AhPV+DMbPzyPVCu4MN0TMDrsD3XIu9MzmEUobhtM+JUv5fiXDh4VAeqvkO4lRuqDb9aq8QLBcrsHmCTXZN7ZP9FGc1nXYDDiIdJrE47CItKAgFOfcZ0sQKBIxFTKCT26WuWT/2XCvCwtdcVJGWcwAeRTKMo7C25wVCdlWjEre8y8ch6dQLgGLryMZTxEEhpXuGyAfphyDQ8T3asO5tc/3pXl9EV4GPrM9437sjBEItmp3BiYG0xHxB+tpRlJKWE6qtvwt6aaOeKTntZ97BbbFXQQhADQbu8pBQAIYEwYimytKyOfqC7Zx94rPkVxWDXpbsh3IhWtdXzL7qtiiVdMfLVavbbF+vzAx7KeffoIp1MRqGqCYEjaYMJcrxXClNeh0Vg3/4NybODddIshr7S1+s9QRQ+hwl6DKfk8w5uHppRmuHOUroxhJ8xvFxjUvU46kZrSww35VOFB2aNIOmhRt5KQ4i4hk7U47m+qmtfQrSyA5x1Yr2TawC1p3qyZ9KQseGTfMTMraapR8TgSqywOzWjc/LR6rYeXK9RhcgJDtB9H6JgcDyOhaj4qQ8wQc00JezdvJfcxC9y0AKa34XMkoLpez7yuS8AiNGkoiu47XIYn1ivT6InSjS0aUA3ASctqL8mgAiMC8qS/Yyr2FNaAbEJYEU+5UymjBF8gk6g7rtTZ72SdJfkwOZF12z27c9Fw84j2a81m1XvDhc2SmbkhN6LcMIn++uKWobaPgKkl5Dd4E56Y+wVnYLc/kdSkdksDsOOcjfGgOQi2J5GwS++nLyK+LrvrC9Zk6Y485LS9cw62kjrjQQfZCn5LhPXeDyHqEfhbfyfoaW6pl4EYNVU8halPbVPQzWIC+Rfjnl8/8tq8ddrk28Hv97P6kraCRxQL/qc5q4WpvxZlftL5fAieqrnrLAq6MsgRAsiuu+S7vBUBLYr2IO0+jOm1MysDuOQQHh+2VtpwjMxXnsR51zAmRd73L77pnv3mwjMUkmrTUgQFQntRgoqb8PvKbA8Mi/Dde5hTvsjkgxYQ2QyDxRupaYUAt8M8sdp8rMqn7fTRsRlDfPiR1B9K4TfrfVxoaJNPyecgzwMlWHURRIAK3o4LRCksj7eS0xxLJe/gM7oj8SEkC4iPdv8JEgl+BSwyuuOtLzKUeVIW4kwsx+mBsHQVfme0/pyTUJFUjJd1oiaVlmBB1h6lFAUVEsPU0DICHgJjeJciE5hRitJz30CtAeGS4F3UJTcCvI85EOZOOiGRBPCOcy3Q6VFZLm3NUQdSrLiPjyurhI2n2Sgcx4wFam2h6oi7Rn7Vxg/OuYnWEYu2cTcF+xitqvE7j6BwvUhRBBsVC+nqsYikLn9Ou9U7rL0Gv8psN1aMJXaB/B//QEWUr9m2Cem4UN1vw16bDBsr4mOgTgDP6dhiZZeIW5HAloxYGBIVLQMzWZItb5U9jCCKlpCFghADVX+ZghlJqDMSy8VoDQ0KjqMkrfIqPAHTz6/6joA2/zk0K2rpvokoDVALZYiaRRKPkBZ2csJpcDsTwTa1+GtXfsLOzqmXR5JddkefKRNC63+eoI6Saj5MA+AADGxuhgI2CCAGCwvhfczqcjAb7emUtV1ZFsKi1KlYSLMyD5ZwuTAtS6ZbIWuXOC3AnWtaldCJ9oCuchV1wQB7qcjf+IxYAjdEtAedZ/AdFaSlaMBgj/jfy41yu7FygwiGj3XDU6vlSpHiEWt9NL3Gigha5NVknPF3AVYNxFjHL+U0FUsC/Zu4SuUgAjlrE/i2lGOIU9q70nfaslfsG9AKrD7wBYgs6NQaOAM1i/9npbjP7sAMs4XcKet4zOGUCHhvrlCibn8Jerth6Tfq7xEJ6BlOHpeD6LWltLU6VC3qCtRXVRksm+QJZTBApKGyKnOUorBPGMTAI+n2TAYAWQok4BbAcJvCXQSoyiXBQ1oQOtyATASU9Fy8+5a5PV0JLwIF1+AoOhQJJ7SCcFNkgWXUjQQEGTHsIDGzFa51Dzzk5kawM1JRQlWaxU9rdeziIdiVAvkzvrtWyWw8oa7WN/Jo2u3hLcFXZTaeAdiCjaHTqrN4oS6SWSeqozriQG5CkUAD5KQntsRXSDeipJDVQ0NIHzvoOsFpygbSPixRS3kkPnwPlgxycExz8RYm2kDzxHH6VJ7qIQ7hJOZhSb2qhJw9krE0YjMJQMmgQYnqrDGuB79HvtVRsGBSxZl1QxreR96IsB/usSAsx+1tCoUHkEqztQvEiijrxGNiGNehe2HMYRMqvwgeuD6oqDc7P4aC2LXiWhejwIcltECHvol9MriwVMCdl2bJ1qqIj15gWEBT0FWwDLDiGOqTcNCQ7/MXTGC9L6h5M2DX1N+QF7AJftzodGRQAEvPsmvOIYpbiSSkWwV8qhKCRA4XF1F4IRlD0WmKHiCJj+NXAQDgFGTBQg0ALODeaW3i4/ZZGNyr9MTYFE3c22wdydrJ4eLZnOh4wOwAp26C92qz75k233Wj02t8ejaqGDoYsfNdxHKDLgyHPevbtz2p62fmNJEkLyNj9+0WUsJXdKO13y2vFaNYT8uWwEXQ9/HLAWVFBo9x2VxYyNSVIgXPgX4w50jbQpSYdR/rvFbuCu49TBSKJwRf8PKBLN2X/OfWNdKLdApkk9rha8TdRp6z6qKW2QeHDwLe9DFMkC1PHodwDfMHcPny9ICXqMdCIuf47bYMGJHRShEBIHWqEXcgf0lWbN6cg8FuHHUhVXnjWTYZZEsX7CAhuCbM57HdFtCArZ7UI0QHOgyYVD89ddhSpHM5RrrxCNRB7wKuEykzlwWqU1caIKKuVEtqszbpWAQBJqzi1WpE/oVWSGL0VsOOWnMiqmHM/SGWwQLYWwa2/JCYD85M3NkqRLrUx5CuqecNgCyWJMNyJ9AY7osD9CsC6e1uEkzT9jCBGFBOIAUvFqI4O21Ku40seMC5c9Y9BeaNFpOmlxis3H6EL0tJiBVlKZ1Z+A1Gnr6cDh7OL/ENP68ZQ9nOh/XN/Tc7/c6kJ8aWZc1AgD6BYSLY0o6DWNdEqD5uBOTHnCCNj5bumE4Pif2DdSrzeyE6sriSkK0blMyPI9TKQRhd8rMhOeRi7vkm1p9mDHD4q5ShR+gS5AWV+hd3BwhNvGowB/nnZ5hmcoq281AVCzs9JquQEWBYjF5VQQ8nklgz2FyWKKLwI1tYRqjtkNA3XgrRUerKA0wLCy3TbWkinXzlTeceKDKIyyzUXhXIweFstBDHUV1V+WjUcVUgREA1jXKiuflj3fjiv9FN0o+oTRTFgMNC19qR4/MTUZduwLcmEvh+oato2Xauy50Y4AF1YlY/QigkkKzqXHrjr++jZSEAAZI04J7SsK0JzAqrCngrx1HDpeFd9UjVEOu6yYzXbQLPYQXL1Ng+eKJkWJNRqGPjtuMLfpz7kyeYyIsyOj8CfnJnT5OyJJU7AjZQPqBmFIzmNMveSUyaHZgLXino1KQ7rLkDHWUZNRLHAz3Kn+qJK+6nQjtbGf4Aqxg6MeDj1kGDOlTTWcQZehBglxIsQTAYZSssK5MZhGJ8jx1KK4ZejPaEHu5nqBadbYgUq8YtO50tH+6RMFTCyDjobJaWq9r6BQU1d94WRWlsSl3JGwl7cEnDFhEUk5EfLnNt6JvZpBCQ/0Xx0opNfKL7Zr5tTOHX0bvcooesAarpyM469z5yRr0LtildQxv+SCUCZoBGGYMO5zaPIu7PzrLm8RITjGK41ziizKjLPZNtq2AJxOqvfWXv0XVg9dnKXH80aeFjZAg+tOiLCutVk1kStNKGFpjyD5juK56p+eGTZdXab0MMBfZntW1h+0synZ9XJ5PKWjGvLybrwz8PZA/y//rRc5Z6ffF6q7YkK/EP8xMmvoXIoZEIlNS4qZBCZAPtheQlFcznpF1MAaQrEFG5067CxfoIVkgLNqFRfgpa+5DyRi5RVF2ItkSPbCd4h29rM1RfZ5v+r8lICsVEYWGLzP+OFkACUMEC8XDqwC/BWlFsOtuAlBWBIcs/+XnudyORcJUWgKS3KCT5BnZ+v3nguo6BKRoA/eAqCguVuJ0XQHj9TVN9BvquTsRIX6wxj8LaPesbw11SJbqHbf5JnbegIUC0PqJcV84fh/nA2NPRmwVrvpGFTkWR1rQsOgst1qHRFZagYa0zWurCDLpl6Vy45CdfgvYg+1fzRIyrW1VWYYWCrHgXkUF6/wIu2v16zq5Wzcm/mKzeZU+Sn32m/3dl6t13CZQVv8AgzylTqda0KHZRO35M1n2CwZTVMIKRTTlFAGfnuEWvnW1ExSQA/wilgr6qeUCWkWGWLVYtPg/yaOl71HRG4LT1NyjEjZ9VKhaoWZa104lt3RdCTT9GrFLxa1cXUKGAEY1QJxesjrBN06WwbL1QXRBKvBjyTD2uVitbcwsoZ8NbVenOkFhqECpnspXFGLOBFmPUP8I0U5+2UOA/uBjZ1jRJLN6LMrQynBIVbJ0ucjeI3iV7lkhRExqgbJW0WHCbDMJuu/iiYVqoCSrhTrlNuwjROGxvT4d748MOU/cR22w0j9GaigVKpn1kRc8uzHonMCvQuwUY83y9WKZe/9e0ghNqUVM40OSpvAERaB689j+CjDLIGohqVNo+WUwyrxooqqHY5H+Qmga3YG9UfmYEsdRMblRflrXXpesVj0ucCsbIjVj+9H04m48n9S9ECHLMR+D12unHStnfP3pw2mPOmddppJUaKUace8AlMYbVOF0WK/HTRevnVTBNN3VsBBu0arjq61cH8BK41IPUqCSbPBSYt8ARRQlA1HOaU4+QWzZyLHqQvnRZSNHPMGRkVgeDDfqyfgquq31hpHelFeqwFAuCG4Y8/vqdUE/uxz1629mlCsP141BaVSSZhkG2I9QLouFHbbrLtRpOBNQEc0bQawFyyQ23LfKpf8xoefoBV4Ho3cImGTLbK5Sw8t0UFUpZ5djqjTHNY7KGuiSbpQFL7NAMoQn37zkvyO0GxVxxHNdh1oUoSVbIljxDnuqiZA4ZS+z/dK5fFCR3AeSFZtFp2gMXikRvqHKmhel4Ur9vtZWlo7zlG+ipjbZmLoc+dHBXk89mZAcBIf/Eb7lFMUffJjeMF+ph1aufRFfah4lqLqmst9s/Bl8GcasGtWv5ZKr06DsYPBRM/js80VUCLKLYC3vYxZyZrVo3z0iUW5s/+CpJvy/pyfYRcV1UiZDC8uL9d0L88DKWu2cP3QD9SxggrwCkJrgL4mSjpaKm1ZYdrF1tlNSB6TVJ7g1heclEtXz4HhJcU0IFeUalGs2lSlfTJ4tB/hBLlMON+OZZth/73oD2a/elMPDU18hSmcXp5QsDPKwRE0n+TR5Nbccy4O40rpezlWZTPRu/aLgsa0wS5v4OZB3onlk2P9/BFTXiABQ/rvIrseexp+nC0Ce333dG3HxjWndh2GJ8HnrGknFj2efWGQZ/uz687jWL7iMLVdQDqBm8m8Gnv9JaXRt0qUin7lTI6eDNGAXPbIZ+RXnbBvOGNu0pCrM5GTJbFZMXBZPaoTNXeYy1QCcblUzlrXjqq3m2qcFDKk7hfGVdwi/QOsE8ll43J03Qpm5wiVHhOCbSAYnfVNs9/9MgoLcaRS44eKQzF0sEku2CYUyxeBrIkOjoYzaxSWk/Rm8oyYBr9egAFbV2dJZR700TART4OZ3uf8J29D0bc04hg6r3KTyVMmHzH+9OwWRzXquUvF7UMXUav2oCuBBeup9xS2C6PQnTPfKXe6BWGeEUlHlKfyGI2tkQEQdBGvrAn6z0ozE1OEzeCYnG1XniNeEH166sonvpKvbBgAFTP9VIU4ddqcXbJu8IJEawvc4+un3jciNXqjIjHwMjnYbSNDdrJT2xnq9EoF0qAjYatgs22Q0xU6XDl0mM/LN78MG1120WQF4Bmzdw+lRWouX9muzvQDsbsZQW1Vlh5WZ7DrO2eGpjRUy9FI0yl3tKzA2A1l5qoQmqNR9dJH90wJt/0I3/XeI1e6Gpl9ZWQMwyhV3/lfmiczm2rWbTmKTw8nBcvQvnlT/QgoaYEXx8u608BSrUs12oKJF5dtE5Oel4ECKF3dtZqnb9n8OT01DprnZ6+ll8Bl1qvrZauTMLReNuJK/DyhM+aDXNi6+7UWienVo/V1kmTnVoIzfHrSe1OHb7VYq0mezjDVhwjW/HT2UPJMVNxTVrSNCmSOmBT9BVqclTeEntcV4ohVFX0Rz6Dvh4sfNYfzcJntYM7uWIP3xtEg38NEEH1QJG4ANxbSlpsGMjkvcYfCQBJN/8GZody0bu7WvDvX6uwMyim+r9PURzqeRISOkoy/wlGCiwkgZwFs9fmj0FAr247r3Qp+OiZkBNGUgzzDkvnbzSkGAqgitq86jqEC2fXcarcxr/ZRwdLukC+dcKz/m+zRA/cn3pe6XPF6lqPPwdjKcuAxhvdWPkKQ0h1M3ElDSpDNNotdFTkUNa+6GPPQR/9tAHqFPWXiyFAcYVZfSyYsR7Vn70EzlAjezZY6wfW/x/2741O+77zrnvf2e02Thyy+IChEjy06txAcGAxHVxqWeUyGcVYVKSDR0EvwVxJlQo9YCY4o/ofyVkvkeFaptpVqYohUHRj17nvtNuNH5C6OgPdQq9OpUzxzQBQ7z1thQycrfM7VDSuPVaU/uoPerTQR63GMPSx1I3efFwCiU2+xypiWUhfv7ujsJ54eGDwcUpK9eGhrrxcOxriumzjOLnHF+nh0elG+7TRAD0EKzfKda66Fq94GUIeGh+ATNNz6gjKCFvvVPv3hCssNCoaOkvn847lHmGuge8NN7nYQFAkulDvk8NQOKTob6jzwllrrZ6u/aF4Vy6G66SV+6oAOoeY+eyT75ZjI4KJ6GtgTvLRz8Pg2T1XAL6769gPTL3jSGm4e/1mZqNIjuOyxW/fYO1rJuv+8IWldRaiM2W83+Y8BlXS41zQXsgfUG9/AhkpPUql0KhqdMAcg+tZOdUKOge0DL7ShzgI4754jc6j/LJ8u78Caal0D0uNBbj75IUj5WG8zgBgblH9JoL+bQSR//INwEqMmCVpDF/Qp8HEFOgmdKbCYOHlGUr5aghu33DanTz7WuvAPRGZ6arknn0b08fgi9DOco2J8E150ZYs1pNxsO022gpWaxNAfE8RsQpKe11UnUr9jQkl+qUEI2anQ3pLrGViLdiD6T5YtTbWL8NgWk1tXV+blCiQwvdqU5vt90VKhpkf379/oX9QolG6JCBRsd77PCqJDe+1NMZM/UhF5ZeNrGJa1BINE4ehWe7aD3kXPfE9RUoaFFjQbW8aRXZNvU1oEXYmubCef3lQK+q1oJ8/qmzvHg9xr7ZzIsHW2b3ayD2FlEjBO45zX7uji0Hsc/9Q1JLnL61vv9WXGTxb2V6U68vNd0zac+F6lV/mUHyn/hrX7qgLrvy0wMkxiD2CqgEW+PbVq5h5X3YylR+xy/CGe1O8tP5TP2TAikETjllemhH1ef+WC3pKN96PIxsV2Trl+ZxxcgQ2uW8/Oa/JPt83gpJu0HUmHVHsPeVev9NekTqEM0S+m/pj6dUoWPMj0EXEIR16JF8cxUP/7mL5yK+3/RXAqsCm4g6Zbfs25cuUdHzzKvAV4OfuYcK/rgPQUrJADFRrX/+0y5NXcZTyPv04hArKJWSOc9Xq2+IiWEkzWK7BoVnR3JUCC1gq/FCvnEzlrGRxj4McX9n8nYV2wlZF4QDtEU01mQWA1/ZTaEox90tIFPPGiyDB753dHaezg79/0+pu43P1mym2QkR2gkFUmUBegEUrj+nutLpbOArrHKGp++7h7OEFqDpv5fde2I/zYobVMFuz9NbWxkElzexvWZz/BdWQakE/TgAA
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
      Description: For instances that version 0.1 launched, until they are replaced
      AssumeRolePolicyDocument: {Version: '2012-10-17', Statement: [{Effect: Allow, Principal: {Service: ec2.amazonaws.com}, Action: 'sts:AssumeRole'}]}
      Policies:
      - PolicyName: boot
        PolicyDocument:
          Version: '2012-10-17'
          Statement:
          - Effect: Allow
            Action: ['ec2:DescribeTags', 'ec2:DescribeVolumes']
            Resource: '*'
            Condition: {StringEquals: {'aws:RequestedRegion': {'Fn::Sub': '${AWS::Region}'}}}
          - Effect: Allow
            Action: ec2:AttachVolume
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:volume/*'}
            Condition: {StringEquals: {'aws:ResourceTag/kafka-cluster': launched, 'aws:ResourceTag/kafka-broker-id': '1'}}
          - Effect: Allow
            Action: ec2:AttachVolume
            Resource: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/*'}
            Condition:
              StringEquals: {'aws:ResourceTag/kafka-cluster': launched, 'aws:ResourceTag/kafka-broker-id': '1'}
              ArnEquals:
                ec2:SourceInstanceARN: {'Fn::Sub': 'arn:${AWS::Partition}:ec2:${AWS::Region}:${AWS::AccountId}:instance/${!ec2:InstanceID}'}
          - {Effect: Allow, Action: 'cloudformation:SignalResource', Resource: {'Fn::Sub': '${AWS::StackId}'}}
          - {Effect: Allow, Action: ['ec2:DescribeInstances', 'route53:ListHostedZonesByName'], Resource: '*'}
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
    Description: Where clients connect, by listener PLAINTEXT
    Value: kafka.launched.internal:29092
  NextCommand:
    Description: What to run next, where the cluster was rendered
    Value: ./output/launched/cluster.sh connect
  VolumeIds:
    Description: The data volumes, in the order of the brokers
    Value: {'Fn::If': [MakesBroker1Volume, {Ref: Broker1Volume}, {Ref: Broker1VolumeId}]}
  AutoScalingGroupNames:
    Description: The Auto Scaling groups of the brokers
    Value: {Ref: Broker1Group}
  LaunchTemplateNames:
    Description: Their launch templates
    Value: launched-broker-1
  SecurityGroupId:
    Description: The security group of the nodes
    Value: {'Fn::GetAtt': [Nodes, GroupId]}
