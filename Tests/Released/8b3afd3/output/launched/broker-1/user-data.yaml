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
