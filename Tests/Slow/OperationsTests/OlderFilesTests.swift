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
}
