import TestSupport
import Testing

extension ClusterScriptTests {
  /// Shell functions for zones.
  ///
  /// `in_zones LETTERS OPTION...` renders the brokers in these zones. `zones` prints the zones of each broker's volume and instance.
  private static let zones = """
    subnet=$(aws ec2 describe-subnets --filters Name=availability-zone,Values=ap-northeast-2d --query 'Subnets[0].SubnetId' --output text)
    ALL_SUBNETS="${SUBNETS%?}, ap-northeast-2d: $subnet}"
    in_zones() {
      sed -i "s/zones: .*]/zones: [$(sed 's/./ap-northeast-2&, /g; s/, $//' <<< "$1")]/" cluster.yaml
      SUBNETS=$ALL_SUBNETS draw "${@:2}"
    }
    zones() {
      tagged describe-volumes Name=tag-key,Values=kafka-broker-id \\
        --query "Volumes[].[Tags[?Key=='kafka-broker-id']|[0].Value, AvailabilityZone, Attachments[0].InstanceId]" | sort |
        while read -r broker zone instance; do
          instance=$(aws ec2 describe-instances --instance-ids $instance --query 'Reservations[].Instances[].Placement.AvailabilityZone' --output text)
          echo $broker${zone: -1}${instance: -1}
        done | xargs echo "$(instances | wc -l) instances:"
    }
    """

  private static let movable = [
    ("cloudformation", ""), ("launch-template", ""), ("autoscaling", ""), ("cloudformation", "identity: volume"),
  ]

  @Test(.enabled(if: hasAWS, missingAWS), arguments: movable)
  func `a broker moves to another zone, and a backup is restored while that zone is down`(
    _ form: String,
    _ more: String
  )
    throws
  {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      \(Self.zones)
      instances > first
      volumes > data
      fails in_zones adc
      in_zones adc --allow-zone-change 2
      failed cluster --yes launch | cut -d . -f 1-2 | named launch
      failed cluster --yes relocate 2 | named 'relocate --yes'
      echo 3 > lab/behind
      failed cluster relocate 2 --blank-volumes | named 'lagging replica'
      : > lab/behind
      volumes | cmp - data
      # The first run fails after it has deployed, unless the local API has replaced the instance during a stack update.
      fault 'ec2 terminate-instances --instance*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      cluster --yes relocate 2 --blank-volumes > /dev/null || grep -q RequestLimitExceeded lab/said
      rm lab/fail
      cluster --yes relocate 2 --blank-volumes | masked | named relocate
      zones | named zones
      instances | comm -12 - first | wc -l | named 'kept instances'
      aws ec2 describe-volumes --volume-ids $(< data) --query 'length(Volumes)' | named 'kept volumes'

      back_up 2026-12-20T03:00
      down=$(tagged describe-volumes Name=tag:kafka-broker-id,Values=2 --query 'Volumes[].Attachments[].InstanceId' | grep ^i-)
      fault "ssm send-command*$down*" 'An error occurred (InvalidInstanceId): Instances not in a valid state'
      # Zone b is not used again, because the local API keeps a stack's parameter after the template has dropped it.
      in_zones aaa --allow-zone-change 2,3
      cluster --yes restore 2026-12-20 > /dev/null
      has 2026-12-20T03:00
      zones | named 'zones after restore'
      """,
      form,
      more
    )
    // The local API recreates a stack's Auto Scaling group whose subnets change, with all its instances. CloudFormation updates it in place.
    outcome.expectResults([
      "launch": "cluster.sh: broker 2 is in ap-northeast-2d, but its data volume VOLUME is in ap-northeast-2b",
      "relocate --yes": Self.cancelled(without: "--blank-volumes"),
      "lagging replica": """
      cluster.sh: broker 2 cannot move without its data volume yet: 1 partitions have another replica that is not in sync. \
      Check SELF status.
      """,
      "relocate": "Broker 2 is up in ap-northeast-2d.",
      "zones": "3 instances: 1aa 2dd 3cc",
      "kept instances": more.isEmpty ? "2" : "0",
      "kept volumes": "3",
      "zones after restore": "3 instances: 1aa 2aa 3aa",
    ])
  }
}
