import Foundation
import TestSupport
import Testing

/// The shell functions for topics, given the output of Kafka's tools.
///
/// Tests/Harnesses/RealKafka/topics runs them against real Kafka.
@Suite(.waiting) struct TopicScriptTests {
  /// Runs a script after some source files.
  ///
  /// `partitions` has the topic, number and replicas of each partition.
  private func run(_ script: String, partitions: String = "") throws -> String {
    let sources = Scratch.checkout.appending(path: "Sources").path
    let outcome = try Scratch().shell(
      """
      MOUNT=$PWD STATES=$PWD BOOTSTRAP=broker
      for file in Generator/Bootstrap/Steps/{Runner/{common,retries},Kafka/{create-topic,topics}} Operate/Operations/OnNode/{topic,replica}-plan; do
        eval "$(sed "s:/etc/kafka-node:$PWD:" '\(sources)'/$file.sh)"
      done
      topics() { printf '\\tTopic: %s\\tPartition: %s\\tLeader: 1\\tReplicas: %s\\tIsr: 1\\n' \(partitions); }
      \(script)
      """
    )
    return outcome.output + outcome.errors
  }

  private static let boot = """
    printf '%s\\n' 'a --partitions 1' 'a.b --partitions 2' 'c --partitions 3' > topics
    topics() { if [ "$1" = --list ]; then printf '%s\\n' a axb; else [ "$3" != "${rejected-}" ] && echo "$*"; fi; }

    """

  @Test func `a boot creates missing topics once, and continues after one that fails`() throws {
    #expect(
      try run(Self.boot + "(rejected=a.b; step_topics) 2>&1 || step_topics; echo again; step_topics") == """
        a
        --create --topic c --partitions 3
        kafka-node: could not create these topics: a.b. Are enough brokers up?
        --create --topic a.b --partitions 2
        again

        """
    )
  }

  @Test func `a boot waits for all brokers, but only for ten minutes`() throws {
    let script = """
      BROKER_COUNT=3; list_brokers() { echo 1 2; }; sleep() { ((SECONDS += $1)); }
      touch verify; (step_topics) 2>&1 || touch -t 200001010000 verify; step_topics | grep -c create
      """
    #expect(try run(Self.boot + script) == "kafka-node: waiting up to 10 minutes for all 3 brokers.\n2\n")
  }

  @Test(arguments: [
    "Dynamic configs for topic a are:\n  retention.ms=900 sensitive=false synonyms={}\n"
      + "  cleanup.policy=compact,delete sensitive=false synonyms={}\n  segment.ms=5 sensitive=false synonyms={}",
    "Configs for topic 'a' are retention.ms=900,cleanup.policy=compact,delete,segment.ms=5",
  ])
  func `a plan marks what can delete records, and removes only settings that were applied`(configs: String) throws {
    let script = """
      topic_configs() { echo "\(configs)"; }
      plan() { plan_topics <<< "a --partitions $1 --replication-factor 1 --config retention.ms=$2" | sort; }
      record_topics <<< 'a --partitions 1 --replication-factor 1 --config cleanup.policy=compact,delete'
      plan 1 1000
      plan 2 -1 | grep ' set '
      plan 2 99 | grep ' set '
      """
    #expect(
      try run(script, partitions: "a 0 1 a 1 1") == """
        a: cannot reduce partitions to 1 (now 2)
        a: keep segment.ms=5 (not in the profile)
        a: set retention.ms=1000 (now 900)
        a: unset cleanup.policy (now compact,delete; may delete records)
        a: set retention.ms=-1 (now 900)
        a: set retention.ms=99 (now 900; may delete records)

        """
    )
  }

  @Test func `a plan first removes unknown settings, and names values that the release rejects`() throws {
    let script = """
      topic_configs() {
        printf 'Dynamic configs for topic %s are:\\n  segment.bytes=%s sensitive=false synonyms={}\\n' a 99 b 200000 c 2000000 d 99
        printf '  %s=null sensitive=true synonyms={}\\n' message.format.version message.downconversion.enable
      }
      plan_topics 'message.downconversion.enable message.format.version' segment.bytes=1048576 << END | grep -v keep
      a --partitions 1 --replication-factor 1 --config segment.bytes=1048576
      d --partitions 1 --replication-factor 1 --config segment.bytes=1048576
      END
      """
    #expect(
      try run(script, partitions: "a 0 1 b 0 1 c 0 1 d 0 1") == """
        d: remove message.format.version,message.downconversion.enable (unknown to the release)
        a: set segment.bytes=1048576 (now 99)
        d: set segment.bytes=1048576 (now 99)
        b: cannot start with segment.bytes=200000 (the minimum is 1048576)

        """
    )
  }

  @Test func `a failed query gives no plan`() throws {
    #expect(
      try run("topics() { false; }; set -o pipefail; plan_topics <<< 'a --partitions 1' || echo failed") == "failed\n"
    )
  }

  @Test func `new replicas go to other zones, and leaders are spread`() throws {
    let script = """
      tool() { printf 'k:9092 (id: %s rack: %s) -> (\\n' 1 a 2 a 3 b 4 c; }
      assign_replicas :3 b:2
      """
    let plan = try run(script, partitions: "a 0 1 a 1 1 a 2 1 b 0 2,1,3 c 0 1,2,3,4")
    let replicas = plan.matches(of: /"replicas":\[(.*?)\]/).map { $0.1.split(separator: ",") }
    #expect(replicas.map { $0.sorted().joined() } == ["134", "134", "134", "23"], "\(plan)")
    #expect(Set(replicas.prefix(3).map { $0[0] }).count > 1)
  }
}
