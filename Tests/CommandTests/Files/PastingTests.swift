import Foundation
import TestSupport
import Testing

/// What `render` prints for someone who pastes the user-data.
@Suite(.waiting) struct PastingTests {
  private let scratch: Scratch

  private static let three = """
    cluster: shop
    release: 8.3.0
    nodes: {count: 3, host: 'kafka-{id}.shop.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}

    """

  private static let emptyReplacement = "the new one does not get its data volume"

  init() throws {
    scratch = try Scratch()
    try scratch.write(Self.three, to: "profiles/shop.yaml")
  }

  @Test func `--stdout prints gzip+base64 when the plain text exceeds the EC2 limit`() throws {
    let printed = try scratch.run(["render", "asg", "--node", "1", "--stdout"])
    #expect(printed.status == 0 && printed.errors.contains("so the output is gzip+base64"), "\(printed.errors)")
    #expect(try #require(Data(base64Encoded: printed.bytes)).count <= 16_384)
    #expect(try scratch.run(["render", "asg"]).status == 0)
    #expect(try printed.bytes == scratch.data("output/asg/brokers/user-data.gz.base64"))
  }

  @Test func `--encoding plain prints oversized user-data with a warning`() throws {
    let printed = try scratch.run(["render", "asg", "--node", "1", "--stdout", "--encoding", "plain"])
    #expect(printed.output.hasPrefix("#cloud-config\n") && printed.errors.contains("[user-data-over-limit]"))
  }

  @Test func `--stdout, compose and plan find the earlier render in --output`() throws {
    // A mapping under `services` keeps the services of the earlier render, and a missing `delivery` keeps its format.
    let first = ["render", "shop", "-o", "there", "--set", "services=[broker]", "--delivery", "terraform"]
    #expect(try scratch.run(first).status == 0)
    try scratch.write(Self.three + "services: {broker: {heap: 2g}}\n", to: "profiles/shop.yaml")
    let compose = try scratch.run(["compose", "shop", "--node", "2", "-o", "there"])
    let userData = try scratch.run(["render", "shop", "--node", "2", "--stdout", "--encoding", "plain", "-o", "there"])
    let plan = try scratch.run(["plan", "shop", "-o", "there"])
    #expect(plan.status == 0 && !plan.output.contains("schema-registry"))
    #expect(try scratch.run(["render", "shop", "-o", "there"]).status == 0)
    #expect(try compose.output == scratch.read("there/shop/broker-2/docker-compose.yml"))
    #expect(try userData.output == scratch.read("there/shop/broker-2/user-data.yaml"))
    #expect(try scratch.run(["compose", "shop", "--node", "2"]).output.contains("schema-registry"))
  }

  @Test func `render notes once that a replacement starts empty, and names the key`() throws {
    let errors = try scratch.run(["render", "kraft-prod"]).errors
    #expect(errors.components(separatedBy: Self.emptyReplacement).count == 2, "\(errors)")
    #expect(errors.contains("`identity: volume`"))
    #expect(try scratch.run(["render", "kraft-prod"]).errors == "")
    #expect(try scratch.run(["render", "kraft-dev", "--stdout"]).errors.contains(Self.emptyReplacement))
  }

  @Test(arguments: [["asg"], ["shop"], ["kraft-prod", "--set", "data.claim=true"]])
  func `user-data that claims its volume gets no such note`(arguments: [String]) throws {
    let outcome = try scratch.run(["render"] + arguments)
    #expect(outcome.status == 0 && !outcome.errors.contains(Self.emptyReplacement), "\(outcome.errors)")
  }

  @Test(arguments: [
    (["shop"], "cloudformation"), (["kraft-dev"], nil),
    (["shop", "--stdout", "--node", "1"], "launch-template"), (["shop", "--delivery", "terraform"], nil),
    (["asg"], nil),
  ])
  func `a profile without delivery gets a note if its default is a stack`(arguments: [String], format: String?) throws {
    let errors = try scratch.run(["render"] + arguments).errors
    #expect(errors.firstMatch(of: /defaults to `delivery: \[(.*?)\]`/).map { String($0.1) } == format)
  }

  @Test(arguments: [
    ["kraft-prod", "--set", "instance.security_groups=[sg-01234567]"],
    ["kraft-prod", "--set", "network.vpc=vpc-01234567"],
  ])
  func `launch is also suggested in the profile's own VPC`(arguments: [String]) throws {
    let outcome = try scratch.run(["render"] + arguments)
    #expect(outcome.output.contains(/next: .*paste output/) && outcome.output.contains("cluster.sh launch"))
    for page in ["README.md", "index.html"] {
      #expect(try scratch.read("output/\(arguments[0])/\(page)").contains("cluster.sh launch"))
    }
  }

  @Test func `a stack with a security group but no VPC starts with choosing the VPC`() throws {
    let output = try scratch.run(["render", "shop", "--set", "instance.security_groups=[sg-01234567]"]).output
    #expect(output.contains("choosing the VPC") && !output.contains("cluster.sh launch"), "\(output)")
    #expect(try scratch.read("output/shop/README.md").contains("Unless `sg-01234567` is in your default VPC"))
  }

  /// Renders a cluster that is pasted, and returns what `render` prints for a change.
  private func change(_ more: String, to setting: String) throws -> String {
    try scratch.write(Self.three + "delivery: [launch-template]\n" + more, to: "profiles/shop.yaml")
    #expect(try scratch.run(["render", "shop"]).status == 0)
    return try scratch.run(["render", "shop", "--set", setting]).output
  }

  private static let group =
    "identity: volume\nroute53: {zone_id: Z0123456789}\nservices: {controller: {on: [1, 2, 3]}, broker: }\n"

  @Test func `a new instance type must go into the user's own launch template before roll`() throws {
    let output = try change(Self.group, to: "instance.type=m5.xlarge")
    let template =
      /first: if you use a launch template other than `shop-brokers`.* InstanceType .*\n  next: .*cluster.sh roll`/
    #expect(output.contains(template) && !output.contains("DNS"), "\(output)")
  }

  @Test func `without route53, a replacement comes with a reminder of the DNS records`() throws {
    #expect(try change("", to: "instance.type=m5.xlarge").contains("first: be ready to update the DNS record"))
  }

  @Test func `new brokers join the user's own Auto Scaling group`() throws {
    let output = try change(Self.group, to: "nodes.count=6")
    #expect(output.contains("capacity of your Auto Scaling group to 6") && !output.contains("launches"), "\(output)")
  }

  @Test func `the compose file points clients to a listener that they can reach`() throws {
    #expect(try scratch.run(["render", "dev"]).status == 0)
    #expect(try scratch.read("output/dev/broker-1/docker-compose.yml").contains("# Clients use PLAINTEXT.\n"))
  }

  @Test(arguments: [("eu-west-1a", true), ("us-east-1a", false), ("ap-northeast-2a", false)])
  func `a price from another region is marked as such`(zone: String, isMarked: Bool) throws {
    let created = try scratch.run(["init", "orders", "--zones", zone]).output
    #expect(try scratch.run(["render", "orders"]).status == 0)
    for text in try [created]
      + ["README.md", "index.html", "operator.json"].map({ try scratch.read("output/orders/\($0)") })
    {
      #expect(text.contains(" at us-east-1 prices (those of eu-west-1 are unknown)") == isMarked)
    }
  }

  @Test func `clients of kraft-dev are given port 9092, which advertises the host name`() throws {
    #expect(try scratch.run(["render", "kraft-dev"]).status == 0)
    #expect(try scratch.read("output/kraft-dev/README.md").contains("\n    kafka-1.example.com:9092\n"))
    #expect(try scratch.read("output/kraft-dev/broker-1/docker-compose.yml").contains("://kafka-1.example.com:9092"))
  }

  @Test func `the page has the copy button in the step that pastes`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "prod"]).status == 0)
    let step = try scratch.read("output/prod/index.html").components(separatedBy: "<strong>Step").first {
      $0.contains(": Paste.")
    }
    #expect(step?.contains("Copy broker-1/user-data.gz.base64") == true)
  }

  @Test(arguments: [("nodes.zones=[us-east-1a]", false), ("services=[broker, rest-proxy]", true)])
  func `a cluster gets DNS steps only if something needs its host name`(edit: String, isNeeded: Bool) throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "quickstart", "--set", edit]).status == 0)
    for (file, text) in [
      ("README.md", "osted zone"), ("operator.json", #""isWrittenByOperator" : true"#),
      ("broker-1/user-data.yaml", " NAME="),
    ] {
      #expect(try scratch.read("output/quickstart/\(file)").contains(text) == isNeeded, "\(file)")
    }
  }
}
