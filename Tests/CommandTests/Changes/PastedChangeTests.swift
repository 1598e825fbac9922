import Foundation
import TestSupport
import Testing

/// What `render` plans for a running cluster that was pasted.
@Suite(.waiting) struct PastedChangeTests {
  private static let alarms = "alarms.email=ops@example.com"

  private func plan(_ profile: String, _ settings: [String]) throws -> String {
    let scratch = try Scratch()
    try scratch.write(
      MarkdownPage.read("profiles/\(profile).yaml"),
      to: "own/a.yaml"
    )
    _ = try scratch.run(["render", "own/a.yaml"])
    return try scratch.run(["render", "own/a.yaml"] + settings.flatMap { ["--set", $0] }).output
  }

  @Test(arguments: [
    ("asg", ["broker.log.retention.hours=720"], ["Change a setting"]),
    ("asg", [alarms], ["Update the IAM role", "Apply new user-data"]),
    ("quickstart", [alarms], ["Update the IAM role", "Apply new user-data"]),
    (
      "kraft-prod", ["instance.type=m5.xlarge", "data.volume.size=200"],
      ["Larger disks", "Change the instance type or other EC2 settings"]
    ),
    ("kraft-prod", ["topics.events={}"], ["Update the launch template", "Topics"]),
    (
      "asg", ["services=[controller, broker, connect]"],
      ["Open a port", "Apply new user-data"]
    ),
  ])
  func `the plan names the procedures, and no step that roll does`(
    profile: String,
    settings: [String],
    procedures: [String]
  ) throws {
    let plan = try plan(profile, settings)
    #expect(plan.matches(of: #/"([^"]+)" in docs/#).map { String($0.1) } == procedures, "\(plan)")
    #expect(
      plan.contains("cluster.sh roll") && !plan.contains("cluster.sh launch") && !plan.contains("aws ec2"),
      "\(plan)"
    )
  }

  @Test func `alarms are deployed after the nodes send metrics, and deleted before they stop`() throws {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "kraft-prod"])
    let added = try scratch.run(["render", "kraft-prod", "--set", Self.alarms]).output
    #expect(
      added.contains(
        #/roll` replaces.*also deploys the alarms.*aws cloudformation deploy .* output/kraft-prod/alarms.yaml/#
      ),
      "\(added)"
    )
    let removed = try scratch.run(["render", "kraft-prod"]).output
    #expect(removed.contains(#/step 1: .*delete-stack --stack-name alarms-kafka-kraft-prod/#), "\(removed)")
    #expect(!scratch.exists("output/kraft-prod/alarms.yaml"))
  }

  @Test(arguments: [1: 0, 3: 66, 6: 83, 9: 88], ["autoscaling", "cloudformation", "terraform", "launch-template"])
  func `every group terminates one instance before it launches`(size: (key: Int, value: Int), delivery: String) throws {
    let scratch = try Scratch()
    let text = """
      cluster: shop
      release: 8.3.0
      nodes: {count: \(size.key), host: 'k-{id}.shop.internal', zones: [us-east-1a]}
      services: [broker]
      identity: volume
      route53: {zone_id: Z0123456789}
      network: {subnets: {us-east-1a: subnet-01234567}}
      instance: {security_groups: [sg-01234567]}
      delivery: [\(delivery)]
      """
    try scratch.write(text, to: "a.yaml")
    let outcome = try scratch.shell(
      #""$PROGRAM" render a.yaml > log; grep -rhioP 'm(in|ax)_?healthy_?percentage\W+\K\d+' output | sort -nu"#
    )
    #expect(outcome.output == "\(size.value)\n100\n", "\(outcome.errors)")
  }
}
