import TestSupport
import Testing

extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["autoscaling", "launch-template"])
  func `one roll gives a new tag to the running instances and their volumes`(form: String) throws {
    let outcome = try runLaunched(
      """
      instances > first
      echo 'instance: {tags: {cost center: "data, Value=[1]"}}' >> cluster.yaml; draw
      roll_plan | named 'dry run'; : > lab/said
      cluster roll > /dev/null
      grep -c 'Set the tag cost center of .*: none → data, Value=.1.' lab/said | named plan
      aws ec2 describe-tags --filters Name=key,Values='cost center' --query 'Tags[].[ResourceId, Value]' --output text > tagged
      cut -f 2 tagged | sort -u | named values
      sort first <(volumes) | comm -23 - <(cut -f 1 tagged | sort) | named untagged
      : > lab/said; roll_plan > /dev/null; { grep 'Set the tag' lab/said || true; } | named 'next plan'
      """,
      form
    )
    outcome.expectResults(["dry run": "", "plan": "1", "values": "data, Value=[1]", "untagged": "", "next plan": ""])
  }
}
