import TestSupport
import Testing

/// What `cluster.sh status` advises, given EC2's listings and the nodes' reports.
@Suite(.waiting) struct StatusAdviceTests {
  /// Loads `cluster.sh` with stand-ins for AWS and the nodes.
  ///
  /// The file `i-N` is a node's report; without it, the node is unreachable.
  private static let cluster = #"""
    sed '/^verbose=.* name=/,$d' output/shop/cluster.sh > functions; . ./functions
    self=cluster.sh name=status options='' verbose='' launched=2020-01-01T00:00 status_checks='ok ok' suspended_processes=''
    DATA_VOLUMES='' INSTANCES='' RESTORE_VOLUMES='' TERMINATING=''
    add_volume() { DATA_VOLUMES+="$1 vol-$1 $2 - us-east-1$3"$'\n'; }
    add_instance() { INSTANCES+="$1 $2 running - - group us-east-1$3 - $launched - - - $4 None"$'\n'; }
    add_broker() { add_volume $1 i-$1 $2; add_instance $1 i-$1 $2 vol-$1; echo "up, sees $3, volume 5%" > i-$1; }
    for function in load_resources has_agent create_reply_key check_no_pending_restore print_image_age; do eval "$function() { :; }"; done
    call_node() { cat "$1" 2> /dev/null || { echo 'timed out' >&2 && return 255; }; }
    aws() {
      case $2 in
        describe-instance-status) echo "$status_checks" ;;
        describe-volumes) echo "$held_volume" ;;
        describe-auto-scaling-groups) echo "$suspended_processes" ;;
        get-console-output) echo 'kafka-node: step claim failed: no data volume is available' ;;
      esac
    }

    """#

  /// Runs `status` after `setUp`, in which brokers 2 and 3 exist already and see the brokers `seen`.
  private func status(_ setUp: String, seen: String = "2 3") throws -> Outcome {
    let scratch = try Scratch()
    let nodes = "{count: 3, host: 'kafka-{id}.shop.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}"
    try scratch.write("cluster: shop\nrelease: 8.3.0\nnodes: \(nodes)\nidentity: volume\n", to: "c.yaml")
    #expect(try scratch.run(["render", "c.yaml"]).status == 0)
    let script = "\(Self.cluster)add_broker 2 b '\(seen)'; add_broker 3 c '\(seen)'\n\(setUp)\nrun_status\n"
    try scratch.write(script, to: "status.sh")
    return try scratch.shell("bash status.sh")
  }

  @Test(arguments: [
    ("not up, volume 100%, kafka-node: verify", "Increase data.volume.size, render, and run cluster.sh launch"),
    ("not up, volume 95%, x\n/ or /data is full.", "Increase data.volume.size, render, and run cluster.sh launch"),
    ("not up, volume 9%, x\n/ is full.", "run cluster.sh shell 1 sudo docker image prune -af"),
    ("not up, volume 9%, kafka-node: verify", "Run cluster.sh shell 1 sudo kafka-node status"),
    ("not up, volume missing, still booting, at the step packages", "Wait, then run cluster.sh status again"),
    ("up, sees 1 2 3, volume 9%\nstep services failed: could not start a", "run cluster.sh logs 1 boot"),
    ("up, sees 1 2 3, volume 9%\ncontainer connect is not up: Restarting (1)", "run cluster.sh logs 1 connect"),
  ])
  func `a node's report ends in the next command`(report: String, advice: String) throws {
    let outcome = try status("add_broker 1 a ''; echo '\(report)' > i-1")
    #expect(outcome.status == 1 && outcome.output.contains("\(advice)\n2 kafka-2"), "\(outcome)")
  }

  @Test func `a node that lacks a fix gets a warning, and the cluster is still healthy`() throws {
    let outcome = try status("add_broker 1 a '1 2 3'; echo 'lacks: wait_if_blank' | tee -a i-1 >> i-3", seen: "1 2 3")
    #expect(
      outcome.status == 0 && outcome.output.hasSuffix("healthy\n") && !outcome.output.contains("lacks"),
      "\(outcome)"
    )
    #expect(
      outcome.errors.hasPrefix("Warning: broker 1, 3 lacks a fix, without which a blank volume can erase"),
      "\(outcome)"
    )
  }

  @Test(arguments: [
    ("1 2 3", "add_broker 1 a ''; rm i-1", "Another broker reports that it is up"),
    ("1 2 3", "add_broker 1 a ''; rm i-*", "Kafka may be healthy"),
    ("2 3", "add_broker 1 a ''; rm i-1; status_checks='initializing ok'", "It is still booting"),
    ("2 3", "launched=$(date -u +%FT%R); add_broker 1 a ''; rm i-1", "step claim failed"),
  ])
  func `an unreachable broker that may be healthy is not replaced`(seen: String, setUp: String, cause: String) throws {
    let outcome = try status(setUp, seen: seen)
    #expect(outcome.status == 1 && outcome.output.contains(cause) && !outcome.output.contains("replace"), "\(outcome)")
  }

  @Test(arguments: [
    ("add_broker 1 a ''; rm i-1", "The other brokers do not see it, so it is down"),
    ("add_broker 1 a ''; rm i-1; status_checks='ok impaired'", "It fails EC2's status checks"),
    ("add_volume 1 None a; add_instance 1 i-1 b None", "its data volume is in us-east-1a"),
  ])
  func `an unreachable broker that is known to be down is replaced`(setUp: String, cause: String) throws {
    let outcome = try status(setUp)
    #expect(outcome.output.contains("\(cause). Run cluster.sh replace 1\n"), "\(outcome)")
  }

  @Test(arguments: [
    ("add_broker 1 a ''; rm i-1 i-2; status_checks='ok impaired'", "A lost majority"),
    ("add_broker 1 a ''; rm i-1 i-2", "A lost majority"),
    (
      "add_instance 1 i-1 a None; echo 'not up, x' | tee i-1 > i-2; DATA_VOLUMES='3 vol-3 i-3 - us-east-1c'",
      "Two volumes are lost"
    ),
  ])
  func `with two brokers down, replace is not advised`(setUp: String, section: String) throws {
    let output = try status(setUp, seen: "3").output
    #expect(output.contains("See \"\(section)\"") && !output.contains("cluster.sh replace"), "\(output)")
  }

  @Test func `without any report, a lost majority is not asserted`() throws {
    let output = try status("add_broker 1 a ''; rm i-1 i-2 i-3; status_checks='ok impaired'").output
    #expect(output.contains("If your clients fail, see") && !output.contains("No node sees"), "\(output)")
  }

  @Test(arguments: [
    ("1 vol-9 error -", "which has failed. Run cluster.sh replace 1\n"),
    ("None vol-9 in-use kafka-1.shop.internal", "--resources vol-9 --tags Key=kafka-broker-id,Value=1\n"),
    ("None vol-9 in-use kafka-4.shop.internal", "which is not tagged for a broker"),
    ("2 vol-9 error -", "which broker 2 no longer uses"),
    // The first listing has omitted a healthy volume.
    ("1 vol-9 in-use kafka-1.shop.internal", "Wait until"),
  ])
  func `the advice for an instance without a broker follows its volume`(volume: String, advice: String) throws {
    let output = try status("add_volume 1 None a; add_instance None i-9 a vol-9; held_volume='\(volume)'").output
    #expect(output.contains(advice), "\(output)")
  }

  @Test(arguments: [
    ("a", "Wait until an instance in its zone", false), ("b", "It needs an instance in us-east-1a", true),
  ])
  func `an instance without a volume is terminated only if it is in the wrong zone`(
    zone: String,
    advice: String,
    isTerminated: Bool
  ) throws {
    let output = try status("add_volume 1 None a; add_instance None i-9 \(zone) None").output
    #expect(output.contains(advice) && output.contains("\n  step claim failed: ") && !output.contains("launch"))
    #expect(output.contains("--instance-ids i-9\n") == isTerminated, "\(output)")
  }

  @Test(arguments: [("AZRebalance", "healthy\n"), ("HealthCheck", "run cluster.sh start\n")])
  func `a suspended Auto Scaling group is not healthy`(processes: String, end: String) throws {
    let outcome = try status("add_broker 1 a '1 2 3'; suspended_processes=\(processes)", seen: "1 2 3")
    #expect(outcome.output.hasSuffix(end), "\(outcome)")
  }

  @Test func `the reserve is released only on a full volume, after the clients are blocked`() throws {
    let full = try status("add_broker 1 a ''; echo 'not up, volume 100%, x' > i-1").output
    #expect(
      full.contains(#/(?s)in 1 2 3; .* -I PREROUTING .* --dports 9092 .*rm -f /data/reserve.*retention.ms=/#),
      "\(full)"
    )
    let nearly = try status("add_broker 1 a ''; echo 'up, sees 1 2 3, volume 91%' > i-1").output
    #expect(nearly.contains("retention.ms=") && !nearly.contains("reserve"), "\(nearly)")
    let blocked = try status("add_broker 1 a '1 2 3'; echo 'the firewall blocks clients on port 9092' >> i-1")
    #expect(blocked.status == 1 && blocked.output.contains(" -D PREROUTING "), "\(blocked)")
  }
}
