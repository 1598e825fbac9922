import TestSupport
import Testing

/// How `roll` brings the repair of time indexes and the flush to running nodes.
extension ClusterScriptTests {
  /// `make_old` gives the running nodes the code and the compose file of a version without either.
  private static let oldNodes = #"""
    make_old() {
      cluster status > /dev/null
      sed -i s/repair_time_indexes/true/ lab/i-*/code
      sed -i /KAFKA_LOG_FLUSH/d lab/i-*/docker-compose.yml
      instances > first
    }
    kept() { instances | comm -12 - first | wc -l; }
    said() { grep -oE -e "$1" lab/said | masked | uniq; : > lab/said; }
    """#

  private static let oneBroker = #"""
    echo 1 > lab/brokers; touch lab/no-claim; rm -r output
    one() { draw --set nodes.count=1 --set 'nodes.zones=[ap-northeast-2a]' "$@"; }
    flushing() { grep -c KAFKA_LOG_FLUSH lab/$(instances)/docker-compose.yml || true; }
    """#

  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll replaces the instances that can lose data, once their launch template has the fix`() throws {
    let outcome = try runLaunched(
      #"""
      \#(Self.oldNodes)
      make_old; volumes > data
      cluster status > /dev/null; said 'broker 1, 2, 3 lacks a fix.*' | named status
      roll_plan | named plan
      template=output/shop/broker-3/launch-template.json
      old=$(sed s/repair_time_indexes/true/ output/shop/broker-3/user-data.yaml | gzip | base64 -w 0)
      sed -i "s|\"UserData\": \"[^\"]*|\"UserData\": \"$old|" $template
      fails cluster roll; said 'template of broker . lacks the fix' | named 'old template'
      kept | named 'kept with the old template'
      draw; sed -i '1a "predates_index_repair": true,' output/shop/cluster.json
      cluster roll | named roll
      kept | named kept
      volumes | cmp - data
      roll_plan | named 'last plan'
      grep ^fixed output/shop/launched-in | named history
      """#
    )
    outcome.expectResults([
      "status":
        "broker 1, 2, 3 lacks a fix, without which a power loss can make Kafka delete whole segments. Run SELF roll.",
      "plan": "1 replace\n3 replace\n2 replace",
      "old template": "template of broker 3 lacks the fix",
      "kept with the old template": "3",
      "roll": Self.upToDate,
      "kept": "0",
      "last plan": Self.upToDate,
      "history": "fixed repair_time_indexes",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll only restarts an instance that it cannot replace for a fix`() throws {
    let outcome = try runLaunched(
      #"""
      \#(Self.oldNodes)
      make_old
      protected=$(tagged describe-instances Name=tag:kafka-broker-id,Values=1 --query 'Reservations[].Instances[].[InstanceId]')
      aws ec2 modify-instance-attribute --instance-id $protected --disable-api-termination
      draw --set broker.num.partitions=7
      cluster roll | named roll
      said 'Warning: Broker 1 still lacks a fix|has termination protection' | named warning
      kept | named kept
      grep -cm 1 'PARTITIONS: 7' lab/$protected/docker-compose.yml | named restarted
      """#
    )
    outcome.expectResults([
      "roll": "Broker 1 still needs a new instance. Everything else is up to date.",
      "warning": "has termination protection\nWarning: Broker 1 still lacks a fix\nhas termination protection",
      "kept": "1",
      "restarted": "1",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll asks before it adds the flush, which comes with a new instance`() throws {
    let outcome = try run(
      #"""
      \#(Self.oldNodes)
      \#(Self.oneBroker)
      one; cluster launch > /dev/null; make_old
      failed cluster roll | named unasked
      said 'To decline it, set log.flush.interval.messages to [0-9]+' | named decline
      kept | named 'kept without a yes'
      cluster roll --yes | named roll
      kept | named kept
      flushing | named flushing
      """#,
      "flush-asked"
    )
    outcome.expectResults([
      "unasked": Self.cancelled(without: "--yes"),
      "decline": "To decline it, set log.flush.interval.messages to 9223372036854775807",
      "kept without a yes": "1",
      "roll": Self.upToDate,
      "kept": "0",
      "flushing": "1",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `--yes approves no new address for a fix, and that node gets no flush`() throws {
    let outcome = try run(
      #"""
      \#(Self.oldNodes)
      \#(Self.oneBroker)
      by_address() { one --set 'listeners=[{name: IN, port: 29092}, {name: OUT, port: 9092, advertise: local-ipv4}]' "$@"; }
      by_address; cluster launch > /dev/null; make_old
      roll_plan | named 'plan for the flush alone'
      by_address --set broker.num.partitions=7
      : > lab/said; cluster roll --yes | named roll
      said 'run [^ ]* replace 1' | named advice
      kept | named kept
      grep -c 'PARTITIONS: 7' lab/$(instances)/docker-compose.yml | named restarted
      flushing | named flushing
      roll_plan | named 'next plan'
      cluster replace 1; roll_plan | named 'plan after replace'
      flushing | named 'flushing after replace'
      """#,
      "flush-address"
    )
    outcome.expectResults([
      "roll": "Broker 1 still needs a new instance. Everything else is up to date.",
      "advice": "run SELF replace 1",
      "kept": "1",
      "restarted": "1",
      "flushing": "0",
      "plan after replace": Self.upToDate,
      "flushing after replace": "1",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a fix waits for the last stage`() throws {
    let outcome = try runLaunched(
      #"""
      \#(Self.oldNodes)
      make_old
      draw --set release=8.4.1
      roll_plan | grep '^[0-9]' | named plan
      said 'When the last stage of the current change is done' | named advice
      echo "stage $(jq .stage.number output/shop/operator.json) done" >> output/shop/launched-in
      roll_plan | grep '^[0-9]' | named 'plan after the stage'
      """#
    )
    outcome.expectResults([
      "plan": "1 restart\n3 restart\n2 restart",
      "advice": "When the last stage of the current change is done",
      "plan after the stage": "1 replace\n3 replace\n2 replace",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `three running brokers get no flush by default, even from an empty directory`() throws {
    let outcome = try run(
      #"""
      \#(Self.oldNodes)
      touch lab/no-claim
      in_one_zone() { rm -r output; draw --set 'nodes.zones=[ap-northeast-2a]' "$@"; }
      in_one_zone; cluster launch > /dev/null; make_old
      cp output/$CLUSTER/launched-in .
      in_one_zone; cp launched-in output/$CLUSTER
      fails cluster roll --yes; said 'Name their zones' | named refusal
      kept | named kept
      in_one_zone --set broker.log.flush.interval.messages=1; cp launched-in output/$CLUSTER
      roll_plan | wc -l | named 'plan with the property'
      """#,
      "flush-zone"
    )
    outcome.expectResults(["refusal": "Name their zones", "kept": "3", "plan with the property": "3"])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a secured instance whose containers can use its role is not replaced for a fix`() throws {
    let outcome = try runLaunched(
      #"""
      \#(Self.oldNodes)
      make_old
      open=$(tagged describe-instances Name=tag:kafka-broker-id,Values=1 --query 'Reservations[].Instances[].[InstanceId]')
      aws ec2 modify-instance-metadata-options --instance-id $open --http-put-response-hop-limit 2 > /dev/null
      roll_plan | named plan
      said 'set instance.metadata_hop_limit' | named advice
      """#,
      "launch-template",
      "security: {}"
    )
    outcome.expectResults(["plan": "3 replace\n2 replace", "advice": "set instance.metadata_hop_limit"])
  }
}
