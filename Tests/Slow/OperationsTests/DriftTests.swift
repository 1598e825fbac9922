import Foundation
import TestSupport
import Testing

/// `roll --check` fails for each profile key that reaches AWS, and passes after one `roll`.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct DriftTests {
  /// A value for each key that a running cluster can change, and that AWS or a node shows.
  private static let edits = [
    "alarms.email=ops@shop.internal", "backup.days=3", "broker.num.io.threads=9", "cloud_config.packages=[jq]",
    "data.volume.iops=4000", "data.volume.size=200", "data.volume.throughput=250", "instance.key_name=mine",
    "instance.metadata_hop_limit=3",
    "instance.permissions_boundary=arn:aws:iam::123456789012:policy/limit",
    "instance.policies=[arn:aws:iam::aws:policy/ReadOnlyAccess]", "instance.root_volume.size=64",
    "instance.tags.team=data",
    "instance.type=m5.xlarge", "network.administrators=[10.8.0.0/24]", "network.clients=[10.7.0.0/16]",
    "topics=[invoices]",
  ]

  /// Each form has the keys that it leaves out.
  ///
  /// The groups of `autoscaling` have the user's own security group, and only an administrator can give a stack's roles a boundary.
  private static let forms = [
    ("launch-template", []), ("autoscaling", ["network."]), ("cloudformation", ["instance.permissions_boundary"]),
  ]

  @Test(arguments: forms) func `each key is a difference, and one roll removes them all`(
    form: String,
    omitted: [String]
  ) throws {
    let edits = Self.edits.filter { !omitted.contains(where: $0.hasPrefix) }
    // A stack's template is compared as a whole.
    let singly = form == "launch-template" ? edits : ["instance.root_volume.size=64"]
    let outcome = try ClusterScriptTests().runLaunched(
      """
      set -f
      aws ec2 create-key-pair --key-name mine > /dev/null
      check() { cluster roll --check --json > plan.json; }
      check
      cp -a output launched
      for edit in \(singly.joined(separator: " ")); do
        draw --set $edit || echo $edit | named rejected
        if check || ! grep -q '"changes": [[]$' plan.json; then echo $edit | named unnoticed; fi
        rm -r output && cp -a launched output
      done
      draw \(edits.map { "--set \($0)" }.joined(separator: " "))
      cluster roll --yes > /dev/null
      check || named 'after the roll' < plan.json
      """,
      form,
      "backup: {days: 7}"
    )
    outcome.expectResults(["unnoticed": "", "after the roll": ""])
  }

  /// These exclude some of the other keys, or need a secured cluster.
  @Test(arguments: [
    ("", "data.volume.type=io2 data.volume.iops=4000"),
    ("security: {users: {orders: [{topic: orders}]}}", "security.users.billing=[{\"topic\":\"bills\"}]"),
  ])
  func `a key of another kind of cluster converges too`(profile: String, edits: String) throws {
    let outcome = try ClusterScriptTests().runLaunched(
      """
      draw \(edits.split(separator: " ").map { "--set '\($0)'" }.joined(separator: " "))
      fails cluster roll --check > /dev/null
      cluster roll --yes > /dev/null
      cluster roll --check --json > plan.json || named 'after the roll' < plan.json
      """,
      "cloudformation",
      profile
    )
    outcome.expectResults(["after the roll": ""])
  }

  /// `shell: bash` is `bash -eo pipefail` ("Workflow syntax for GitHub Actions").
  @Test func `the manual's deploy job applies a change, and pushes only the history`() throws {
    let outcome = try ClusterScriptTests().runLaunched(
      #"""
      draw --set instance.type=m5.xlarge
      git init -q --bare origin
      git init -q -b main . && git add output && git -c user.name=test -c user.email=test@example.com commit -qm files
      git remote add origin "$PWD/origin" && git push -qu origin main
      touch output/shop/terraform.tfstate
      echo '# An earlier entry' >> output/shop/launched-in
      instances > old
      /usr/bin/python3 -c '
      import sys, yaml
      steps = yaml.safe_load(sys.stdin.read().split("name=workflow")[1].split("```")[0].replace("orders", "shop"))["jobs"]["deploy"]["steps"]
      print(*(step["run"] for step in steps if "run" in step and "env" not in step), sep="\0", end="\0")' \
        < '\#(Scratch.checkout.path)/docs/paste.md' > steps
      while read -rd '' step; do bash -eo pipefail -c "$step" >&2 < /dev/null; done < steps
      instances | comm -12 - old | named 'old instances'
      git -C origin show --name-only --format= main | named pushed
      """#
    )
    outcome.expectResults(["old instances": "", "pushed": "output/shop/launched-in"])
  }
}
