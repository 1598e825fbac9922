import Foundation
import TestSupport
import Testing

/// The order in which `restore` starts the brokers.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct RestoreOrderTests {
  private let script = ClusterScriptTests()

  /// `back_up_in_order 2 3 1` takes a backup in which broker 2 has the oldest snapshot, and broker 1 the newest.
  ///
  /// `started` prints the brokers whose restored volume is attached, and `all_volumes` counts the data volumes.
  private static let helpers = """
    \(ClusterScriptTests.snapshots)
    back_up_in_order() {
      local minute=0 broker
      back_up 2026-12-20T03:00
      for broker in "$@"; do
        printf '%s\\t2026-12-20T03:%02d:07.000Z\\n' "$(snapshot_of $broker)" $minute
        minute=$((minute + 20))
      done > lab/times
    }
    snapshot_of() { tagged describe-snapshots Name=tag:kafka-broker-id,Values=$1 --query 'Snapshots[].SnapshotId'; }
    broker="Tags[?Key=='kafka-broker-id']|[0].Value"
    started() { tagged describe-volumes Name=status,Values=in-use Name=tag:kafka-restore,Values='new/*' --query "Volumes[].[$broker]" | sort | xargs; }
    all_volumes() { tagged describe-volumes --query 'length(Volumes[?!(Attachments[0].DeleteOnTermination)])'; }
    restore() { cluster --yes restore "${1:-2026-12-20}" > lab/result && sed -n 's/ (UTC).*//p' lab/result; }
    """

  private static let otherSubnet =
    "$(aws ec2 describe-subnets --filters Name=availability-zone,Values=ap-northeast-2d --query 'Subnets[0].SubnetId' --output text)"

  private static let forms = [
    ("launch-template", ""), ("launch-template", "identity: volume\nroute53: {}"), ("autoscaling", ""),
    ("cloudformation", ""), ("terraform", "route53: {zone_id: Z0123456789}"),
  ]

  @Test(arguments: hasTerraform ? forms : forms.dropLast())
  func `the oldest snapshot's broker waits for the quorum, also when the restore resumes without its snapshots`(
    _ form: String,
    _ more: String
  ) throws {
    let outcome = try script.run(
      """
      \(Self.helpers)
      \(form == "launch-template" && more.isEmpty ? "touch lab/no-claim" : "")
      cluster launch > /dev/null
      back_up_in_order 2 3 1
      seq 3 > lab/down
      failed restore | grep -o 'timed out: [^.]*'
      echo "started: $(started), volumes: $(all_volumes)"
      failed cluster launch
      cluster status | grep -c 'waits for its restored volume' || true
      for id in 1 2 3; do aws ec2 delete-snapshot --snapshot-id $(snapshot_of $id); done
      failed restore 2026-12-20T03:40 > /dev/null
      echo "started: $(started), volumes: $(all_volumes)"
      : > lab/down
      : > lab/said
      restore 2026-12-20T03:40
      grep -o -e 'Resume the restore' -e '^The backup was taken [^(]*' lab/said
      has 2026-12-20T03:00
      echo "volumes: $(all_volumes), instances: $(instances | wc -l)"
      find output -name '*override*'
      """,
      "order-\(form)\(more.isEmpty ? "" : "-2")",
      "delivery: [\(form)]\n\(more)"
    )
    #expect(
      outcome.output == """
        timed out: broker 1, 3 must start before the others
        started: 1 3, volumes: 6
        cluster.sh: a restore was interrupted. To finish it, run: SELF restore 2026-12-20T03:40
        1
        started: 1 3, volumes: 6
        Restored the cluster to 2026-12-20T03:40
        Resume the restore
        The backup was taken from 2026-12-20T03:00:07 to 2026-12-20T03:40:07\u{20}
        volumes: 6, instances: 3

        """,
      "\(outcome.errors)"
    )
  }

  /// Leaves a restore that has started brokers 1 and 3, and holds broker 2 back.
  private static let interrupted = """
    \(helpers)
    back_up_in_order 2 3 1
    seq 3 > lab/down
    fails restore
    : > lab/down
    """

  @Test func `delete during a restore takes a final backup that restore accepts`() throws {
    let outcome = try script.runLaunched(
      """
      \(Self.interrupted)
      cluster delete --and-data --yes > /dev/null
      time=$(tagged describe-snapshots --query "Snapshots[].Tags[?Key=='kafka-final'][].[Value]" | sort | tail -n 1)
      cluster restore $time --dry-run | grep -c 'a snapshot of'
      """,
      "autoscaling",
      "identity: volume\nroute53: {}"
    )
    #expect(outcome.output == "3\n", "\(outcome)")
  }

  @Test(.enabled(if: hasTerraform, missingTerraform))
  func `a plain terraform apply changes nothing during a restore`() throws {
    let outcome = try script.run(
      """
      cluster launch > /dev/null
      plain() { terraform -chdir=output/$CLUSTER/terraform "$1" -no-color 2>&1; }
      plain plan > /dev/null
      \(Self.interrupted)
      fails plain apply | grep -m 1 -o 'precondition failed'
      started
      restore 2026-12-20T03:40
      plain plan > /dev/null
      """,
      "order-plain",
      "delivery: [terraform]\nroute53: {zone_id: Z0123456789}\nnetwork: {clients: [10.99.0.0/16]}"
    )
    #expect(
      outcome.status == 0 && outcome.output == "precondition failed\n1 3\nRestored the cluster to 2026-12-20T03:40\n",
      "\(outcome)"
    )
  }

  /// A new stack waits until each node has signaled (CloudFormation's user guide, "CreationPolicy attribute").
  ///
  /// Here a node signals once it has its volume, and `restore` has accepted that copy. While lab/interrupt exists, the CLI stops waiting.
  private static let signals = #"""
    touch lab/node/.volume-id
    cat > lab/replies << 'END'
    have_signaled() {
      local instances instance
      instances=$(world ec2 describe-volumes --filters Name=tag-key,Values=kafka-broker-id --query 'Volumes[].Attachments[].InstanceId' --output text)
      [ "$(wc -w <<< "$instances")" = 3 ] || return
      for instance in $instances; do
        if [ -d "$LAB/$instance" ]; then mkdir -p "$LAB/$instance/run/steps" && echo 'has a copy' > "$LAB/$instance/run/steps/start"; fi
      done
      [ ! -e "$LAB/node/.volume-id" ]
    }
    if [ "$2 ${3-}" = 'deploy --template-file' ]; then
      "$real" "$@"
      touch "$LAB/creating"
      [ ! -e "$LAB/interrupt" ] || exit 130
      for _ in {1..180}; do if have_signaled; then exit; else /bin/sleep 1; fi; done
      exit 255
    fi
    if [ "$2" = describe-stacks ] && [ -e "$LAB/creating" ] && ! have_signaled; then
      /bin/sleep 1
      echo >> "$LAB/creating"
      (($(wc -l < "$LAB/creating") < 180)) || exit 255
      "$real" "$@" | sed s/CREATE_COMPLETE/CREATE_IN_PROGRESS/
      exit
    fi
    END
    """#

  @Test(arguments: [false, true])
  func `after delete, a new stack gets the signals of all restored brokers`(isInterrupted: Bool) throws {
    let outcome = try script.runLaunched(
      """
      \(Self.helpers)
      cluster --yes delete --and-data > /dev/null
      for id in 1 2 3; do printf '%s\\t2026-12-20T03:00:0%s.000Z\\n' "$(snapshot_of $id)" $((4 - id)); done > lab/times
      \(Self.signals)
      \(isInterrupted ? "touch lab/interrupt; failed restore 2099-12-31 > /dev/null; rm lab/interrupt" : "")
      restore 2099-12-31 | cut -c -23
      grep -oE 'create-tags.*kafka-broker-id\\W+Value\\W+[0-9]' lab/calls | grep -o '.$' | xargs
      echo "volumes: $(all_volumes), instances: $(instances | wc -l)"
      """,
      "cloudformation"
    )
    #expect(outcome.output == "Restored the cluster to\n1 2 3\nvolumes: 3, instances: 3\n", "\(outcome.errors)")
  }

  @Test func `a broker whose zone is down is restored in another, as the plan says`() throws {
    let outcome = try script.runLaunched(
      """
      \(Self.helpers)
      back_up_in_order 1 2 3
      cluster restore
      tail -n 1 lab/said
      cluster restore 2026-12-20 --dry-run | grep -oE 'If .* is down|--allow-zone-change'
      fault 'ec2 run-instances --launch-template*broker-3*' 'An error occurred (InsufficientInstanceCapacity)'
      failed restore > /dev/null
      rm lab/fail
      sed -i s/northeast-2c/northeast-2d/ cluster.yaml
      draw --allow-zone-change 3 --set "network.subnets.ap-northeast-2d=\(Self.otherSubnet)"
      restore
      has 2026-12-20T03:00
      tagged describe-volumes Name=tag:kafka-broker-id,Values=3 --query 'Volumes[].AvailabilityZone'
      tagged describe-volumes Name=tag:kafka-restore,Values='new/*' --query 'length(Volumes)'
      """
    )
    #expect(
      outcome.output == """
        2026-12-20T03:40
          taken from 2026-12-20T03:00:07 to 2026-12-20T03:40:07
        If ap-northeast-2b or ap-northeast-2c is down
        --allow-zone-change
        Restored the cluster to 2026-12-20T03:40
        ap-northeast-2d
        0

        """,
      "\(outcome.errors)"
    )
  }

  @Test func `a group that cannot launch in a broker's new zone stops the restore before any change`() throws {
    let outcome = try script.run(
      """
      \(Self.helpers)
      cluster launch > /dev/null
      instances > first
      back_up_in_order 1 2 3
      sed -i s/northeast-2c/northeast-2d/ cluster.yaml
      draw --allow-zone-change 3 --set "network.subnets.ap-northeast-2d=\(Self.otherSubnet)"
      failed restore | cut -d . -f 1,2
      instances | cmp - first
      all_volumes
      """,
      "order-group",
      "identity: volume\nroute53: {}"
    )
    let refusal = "cluster.sh: the Auto Scaling group order-group-brokers cannot launch in ap-northeast-2d"
    #expect(outcome.output == "\(refusal)\n3\n", "\(outcome.errors)")
  }

  @Test func `volumes that were set aside without all brokers are refused, and not replaced by an older backup`() throws
  {
    let outcome = try script.runLaunched(
      """
      \(Self.helpers)
      back_up_in_order 1 2 3
      volume=$(tagged describe-volumes Name=tag:kafka-broker-id,Values=1 --query 'Volumes[].VolumeId')
      aws ec2 create-tags --resources $volume --tags Key=kafka-restore,Value=old/1/2026-12-21T14:00:00
      failed restore 2026-12-21T14:00:00 | cut -d . -f 1,2
      """
    )
    let refusal = "cluster.sh: the volumes that were set aside at 2026-12-21T14:00:00 lack broker 2,3"
    #expect(outcome.output == "\(refusal)\n", "\(outcome.errors)")
  }

  @Test func `restore fails while a ZooKeeper server is not in the quorum`() throws {
    let outcome = try script.run(
      """
      \(Self.helpers)
      rm -r output
      sed -i 's/^release: .*/release: 7.9.8\\nservices: [zookeeper, broker]/' cluster.yaml
      draw
      touch lab/no-claim
      cluster launch > /dev/null
      back_up_in_order 1 2 3
      touch lab/no-zookeeper
      failed restore | grep -o 'timed out: [^.]*'
      rm lab/no-zookeeper
      restore
      """,
      "order-zookeeper"
    )
    #expect(
      outcome.output == """
        timed out: broker 1: its ZooKeeper server is not in the quorum
        Restored the cluster to 2026-12-20T03:40

        """,
      "\(outcome.errors)"
    )
  }
}
