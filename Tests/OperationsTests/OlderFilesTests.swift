import Foundation
import TestSupport
import Testing

/// `cluster.sh` from a checkout that lacks somebody else's change.
extension ClusterScriptTests {
  /// `keep` copies the files, and `stale` runs the copy and prints whether it asked.
  private static let stale = """
    keep() { rm -rf stale && mkdir stale && cp -r output/$CLUSTER stale; }
    stale() {
      cp output/$CLUSTER/launched-in stale/$CLUSTER
      if [ -e output/$CLUSTER/terraform ]; then cp output/$CLUSTER/terraform/terraform.tfstate stale/$CLUSTER/terraform; fi
      stale/$CLUSTER/cluster.sh "$@" > /dev/null 2> lab/stale <<< "${ANSWER-}" || true
      grep -oE '(Kafka will |These users |The nodes )?(OPEN|DELETE|GET ACCESS) [^,]*|Apply it from these files|EBS cannot shrink it' lab/stale |
        sed 's/ of the security group [^ ]*//' | LC_ALL=C sort || echo "no question: $(tail -n 1 lab/stale)"
    }
    """

  private static let tracked = hasTerraform ? ["cloudformation", "terraform"] : ["cloudformation"]

  @Test(.enabled(if: hasAWS, missingAWS))
  func `older files are recognized, even if they were once the next step`() throws {
    let outcome = try runLaunched(
      """
      \(Self.stale)
      draw --set broker.log.retention.hours=24
      cluster roll --yes | named 'shorter retention'
      grep -c 'DELETE records older than 1 day, which it now keeps for 7 days' lab/said | named warnings
      keep
      draw
      cluster roll | named 'default retention'
      # The first question is about the deletion.
      ANSWER=y stale launch --no-wait | named 'older launch'
      ANSWER=y stale roll | named 'older roll'
      { grep -l RETENTION_HOURS lab/i-*/docker-compose.yml || true; } | wc -l | named 'changed nodes'
      stale roll --yes > /dev/null
      grep -l RETENTION_HOURS lab/i-*/docker-compose.yml | wc -l | named 'changed nodes after --yes'
      """
    )
    let question = "Apply it from these files\nKafka will DELETE records older than 1 day"
    outcome.expectResults([
      "shorter retention": Self.upToDate,
      "warnings": "1",
      "default retention": Self.upToDate,
      "older launch": question,
      "older roll": question,
      "changed nodes": "0",
      "changed nodes after --yes": "3",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `files without a history state the risk, and are recognized once they were deployed and replaced`() throws {
    let outcome = try runLaunched(
      """
      \(Self.stale)
      keep
      for hours in 720 240 720 240; do
        rm -r output && draw --set broker.log.retention.hours=$hours && output/shop/cluster.sh launch --no-wait <<< y 2>> lab/said
      done
      grep -c 'do not record what' lab/said | named notes
      # A change that version 0.6 has rendered, which left no hashes.
      draw --set broker.log.retention.hours=200
      sed -i '/earlier_user_data/d; /"program"/s/: .*/: "0.6.0",/' output/shop/cluster.json
      draw --set broker.log.retention.hours=200 --set broker.num.io.threads=9
      cluster launch --no-wait --yes
      ANSWER=y stale launch --no-wait | named question
      """
    )
    outcome.expectResults([
      "notes": "2",
      "question": "Apply it from these files\nKafka will DELETE records older than 7 days",
    ])
  }

  @Test func `a template is recognized although AWS returns question marks for other characters than ASCII`() throws {
    let scratch = try rendered(profile("shop", "delivery: [cloudformation]\ninstance: {tags: {Owner: Jürgen}}"))
    let outcome = try scratch.shell(
      """
      deployed_template=$(sed 's/ü/?/' output/shop/cloudformation.yaml)
      "$PROGRAM" render *.yaml --set broker.log.retention.hours=72
      eval "$(grep -E '^(EARLIER_USER_DATA=|hash_text)' output/shop/cluster.sh)"
      . '\(Scratch.checkout.path)/Sources/Operate/Operations/Commands/Checks/older-files.sh'
      cd output/shop && is_template_descended && ! deployed_template=other is_template_descended
      """
    )
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test(.enabled(if: hasAWS, missingAWS), arguments: tracked)
  func `older files ask before they open a port or attach a policy, and never shrink a volume`(form: String) throws {
    let outcome = try run(
      """
      \(Self.stale)
      cluster launch --no-wait
      cp -r output launched
      draw --set 'network.clients=[10.99.0.0/16]' --set 'instance.policies=[CloudWatchAgentServerPolicy]' --set broker.num.io.threads=9
      keep
      rm -r output && mv launched output
      draw --set broker.num.io.threads=10
      cluster launch --no-wait
      stale launch --no-wait | grep -v 'port [^9]' | named question
      draw --set data.volume.size=200
      cluster launch --no-wait
      stale launch --no-wait --yes | named 'smaller volume'
      """,
      "older-\(form)",
      "delivery: [\(form)]\n" + (form == "terraform" ? "route53: {zone_id: Z0123456789}" : "")
    )
    outcome.expectResults([
      "question": """
      Apply it from these files
      OPEN port 9092 to 10.99.0.0/16.
      The nodes GET ACCESS to AWS through the policy arn:aws:iam::aws:policy/CloudWatchAgentServerPolicy.
      """,
      "smaller volume": "EBS cannot shrink it",
    ])
  }

  @Test(arguments: [
    ("", "LOG_RETENTION_MS: 3600000", "records older than 1 hour, which it now keeps for 7 days"),
    (
      "LOG_RETENTION_MS: '-1'", "LOG_RETENTION_HOURS: 720",
      "older than 30 days, which it now keeps for an unlimited time"
    ),
    ("LOG_RETENTION_HOURS: 1", "LOG_RETENTION_MINUTES: 90", ""),
    ("", "LOG_RETENTION_BYTES: 5000000000", "larger than 5000000000 bytes"),
    ("LOG_CLEANUP_POLICY: compact", "", "old records, where it now keeps the latest"),
    ("", "LOG_CLEANUP_POLICY: compact,delete", "all but the latest record"),
    ("OFFSETS_RETENTION_MINUTES: 43200", "", "after 7 days instead of 30 days"),
    ("MIN_INSYNC_REPLICAS: 2", "", "a write will need 1 instead of 2"),
    ("", "MIN_INSYNC_REPLICAS: 2", ""),
    ("", "UNCLEAN_LEADER_ELECTION_ENABLE: 'true'", "not in sync can become the leader"),
    ("AUTHORIZER_CLASS_NAME: a", "", "GET ACCESS without an ACL"),
    ("AUTHORIZER_CLASS_NAME: a", "AUTHORIZER_CLASS_NAME: a\n      KAFKA_SUPER_USERS: User:b", "User:b GETS ACCESS"),
    ("", "AUTHORIZER_CLASS_NAME: a\n      KAFKA_SUPER_USERS: User:b", ""),
  ])
  func `the plan states the consequence of a broker setting`(old: String, new: String, words: String) throws {
    let scratch = try Scratch()
    for (path, setting) in [("old.yml", old), ("broker-1/docker-compose.yml", new)] {
      let line = setting.isEmpty ? "KAFKA_NODE_ID: 1" : "KAFKA_\(setting)"
      try scratch.write("services:\n  broker:\n    environment:\n      \(line)\n", to: path)
    }
    let outcome = try scratch.shell(
      """
      for part in differences older-files; do . '\(Scratch.checkout.path)'/Sources/Operate/Operations/Commands/*/$part.sh; done
      plan_risk() { echo "$*"; }; plan_question() { touch asked; }
      plan_broker_risks 1 "$(< old.yml)"
      """
    )
    #expect(outcome.output.count { $0 == "\n" } == (words.isEmpty ? 0 : 1) && outcome.errors.isEmpty, "\(outcome)")
    #expect(words.isEmpty || outcome.output.contains(words), "\(outcome.output)")
    #expect(scratch.exists("asked") == outcome.output.contains("Kafka will DELETE"))
  }
}
