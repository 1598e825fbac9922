import Diagnostics
import Foundation
import TestSupport
import Testing
import YAML

/// The resources of a cluster in each delivery form.
@Suite(.waiting) struct StackTests {
  @Test(arguments: [
    ("5.3.1", [2181, 2888, 3888, 8081, 8082, 8088, 9092, 29092], [8081, 8082, 8088, 9092, 29092], [22, 9000]),
    ("8.3.0", [8081, 8082, 9092, 9093, 29092], [8081, 8082, 9092, 29092], [22, 8080]),
  ])
  func `ports are open only to the nodes and to the CIDR blocks of the profile`(
    _ release: String,
    _ nodePorts: [Int],
    _ clientPorts: [Int],
    _ administratorPorts: [Int]
  ) throws {
    let scratch = try rendered(profile("a", release: release, "delivery: [terraform, cloudformation]"))
    let module = try #require(
      JSONSerialization.jsonObject(with: scratch.data("output/a/terraform/kafka/main.tf.json")) as? [String: Any]
    )
    let resources = try #require(module["resource"] as? [String: [String: [String: Any]]])
    let rules = try #require(resources["aws_vpc_security_group_ingress_rule"])
    let seen = rules.values.map { rule in
      "\(rule["from_port"] ?? "") \(rule["cidr_ipv4"] ?? rule["referenced_security_group_id"] ?? "")"
    }
    let nodes = nodePorts.map { "\($0) ${aws_security_group.nodes.id}" }
    let clients = clientPorts.map { "\($0) 10.0.0.0/16" }
    let administrators = administratorPorts.map { "\($0) 10.9.0.0/24" }
    #expect(Set(seen) == Set(nodes + clients + administrators))
    #expect(seen.count == Set(seen).count)
  }

  @Test func `a group's launch template creates no data volume, and gives no volume a broker id`() throws {
    let scratch = try rendered(profile("a", "delivery: [terraform]"))
    let template = try scratch.read("output/a/broker-1/launch-template.json")
    #expect(template.matches(of: /"DeviceName"/).count == 1)
    #expect(template.matches(of: /"kafka-broker-id"/).count == 1, "the instance's")
  }

  @Test func `a multi-zone Auto Scaling group never moves an instance to another zone`() throws {
    let scratch = try rendered(profile("a", "identity: volume\ndelivery: [terraform, cloudformation]"))
    let module = try scratch.read("output/a/terraform/kafka/main.tf.json")
    #expect(
      module.contains(#""AZRebalance""#) && module.contains(#""capacity_distribution_strategy": "balanced-only""#)
    )
    let template = try scratch.read("output/a/cloudformation.yaml")
    #expect(template.contains("CapacityDistributionStrategy: balanced-only"))
  }

  @Test func `with volume identity all brokers share one user-data`() throws {
    let scratch = try rendered(profile("a", "identity: volume"))
    #expect(
      try scratch.names("output/a/brokers")
        == ["launch-template.json", "user-data.gz.base64", "user-data.yaml"]
    )
    for id in 1...3 {
      #expect(try scratch.names("output/a/broker-\(id)") == ["docker-compose.yml"])
      let printed = try scratch.run(["render", "cluster.yaml", "--node", "\(id)", "--stdout", "--encoding", "plain"])
      #expect(printed.bytes == (try scratch.data("output/a/brokers/user-data.yaml")))
    }
  }

  @Test func `an Auto Scaling group for the AWS CLI also uses balanced-only`() throws {
    let scratch = try rendered(
      profile(
        "a",
        """
        identity: volume
        delivery: [autoscaling]
        instance: {security_groups: [sg-0123456789abcdef0]}
        """
      ).replacing(
        "network:",
        with: """
          network:
            subnets: {ap-northeast-2a: subnet-0aaaaaaaaaaaaaaaa, ap-northeast-2b: subnet-0bbbbbbbbbbbbbbbb, ap-northeast-2c: subnet-0cccccccccccccccc}
          """
      )
    )
    let group = try scratch.read("output/a/autoscaling/a-brokers.json")
    #expect(group.contains(#""CapacityDistributionStrategy": "balanced-only""#))
  }

  // MARK: A new cluster

  /// A profile as `init` writes it, with host names in the cluster's own domain.
  private static let own = """
    cluster: orders
    cluster_id: 5CBO9xbrF00tFBLXuQO4-A
    release: 8.3.0
    nodes: {count: 3, host: 'kafka-{id}.orders.internal', zones: [eu-west-1a, eu-west-1b, eu-west-1c]}
    services: [controller, broker]
    delivery: [terraform, cloudformation]

    """

  @Test func `the module reads only files in its own directory, and requires only its clients`() throws {
    let scratch = try rendered(Self.own)
    let module = try scratch.read("output/orders/terraform/kafka/main.tf.json")
    let files = module.matches(of: /\${path\.module}\/([^"\\]+)\\"/).map { String($0.1) }
    #expect(files.count == 3 && !module.contains("path.module}/.."))
    for file in files {
      #expect(try scratch.data("output/orders/terraform/kafka/\(file)") == scratch.data("output/orders/\(file)"))
    }
    let variables = try #require(
      JSONSerialization.jsonObject(with: scratch.data("output/orders/terraform/variables.tf.json"))
        as? [String: [String: [String: Any]]]
    )
    #expect(
      Set(variables["variable"]?.keys.map(\.self) ?? []) == ["vpc", "subnets", "clients", "ignores_pending_restore"]
    )
    #expect(variables["variable"]?.filter { $0.value["default"] == nil }.map(\.key) == ["clients"])
    #expect(!scratch.exists("output/orders/terraform/moved.tf.json"), "the cluster is newer than the module")
  }

  @Test func `a hosted zone is created only for the cluster's own domain`() throws {
    let scratch = try rendered(Self.own)
    func zones() throws -> [Bool] {
      [
        try scratch.read("output/orders/terraform/kafka/main.tf.json").contains(#""aws_route53_zone": {"#),
        try scratch.read("output/orders/cloudformation.yaml").contains("Type: AWS::Route53::HostedZone"),
        try scratch.read("output/orders/broker-1/user-data.yaml").contains("HOSTED_ZONE='orders.internal'"),
      ]
    }
    #expect(try zones() == [true, true, true])
    // Later renders keep the zone.
    #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
    #expect(try zones() == [true, true, true])
    for host in ["kafka-{id}.example.internal", "kafka-{id}.myorders.internal"] {
      try scratch.write(Self.own.replacing("kafka-{id}.orders.internal", with: host), to: "cluster.yaml")
      #expect(try scratch.shell("rm -r output").status == 0)
      #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
      #expect(try zones() == [false, false, false])
    }
  }

  private func template(_ scratch: Scratch, _ cluster: String = "orders") throws -> (tree: Mapping, size: Int) {
    let bytes = Array(try scratch.data("output/\(cluster)/cloudformation.yaml"))
    var diagnostics = DiagnosticCollector()
    return (try #require(YAMLNode.parse(Source(name: "t", bytes: bytes), into: &diagnostics)?.mapping), bytes.count)
  }

  /// The value at a path of keys.
  private func value(_ tree: Mapping, _ keys: String...) -> YAMLNode? {
    keys.dropFirst().reduce(tree[keys[0]]) { $0?.mapping?[$1] }
  }

  @Test func `a template for three brokers needs no S3 bucket, and describes the boot steps`() throws {
    let services = "\nservices: [broker]\nuser_data_form: gzip"
    let scratch = try rendered(
      Self.own.replacing("\nservices: [controller, broker]", with: services).replacing("terraform, ", with: "")
    )
    let (tree, size) = try template(scratch)
    // Leave space for what a profile may add.
    #expect(size < 50_500)
    let steps = try #require(value(tree, "Metadata", "Nodes", "Steps")?.mapping)
    #expect(steps["claim"]?.scalar?.text.hasPrefix("Attaches the data volume that is tagged") == true)
    let composeFile = value(tree, "Metadata", "Nodes", "ComposeFileOfBroker1")?.scalar?.text
    #expect(composeFile == (try scratch.read("output/orders/broker-1/docker-compose.yml")))
    // The common part appears once, and each launch template still gets the complete user-data.
    let common = try sharedText(in: tree)
    for id in 1...3 {
      let join = value(
        tree,
        "Resources",
        "Broker\(id)Template",
        "Properties",
        "LaunchTemplateData",
        "UserData",
        "Fn::Join"
      )
      let own = try #require(join?.sequence?.last?.sequence?.first?.scalar?.text)
      try scratch.write(own + common, to: "packed")
      let unpacked = try scratch.shell(
        "base64 --decode packed | gunzip | cmp - output/orders/broker-\(id)/user-data.yaml"
      )
      #expect(unpacked.status == 0, "\(unpacked)")
    }
  }

  @Test func `user-data that needs no compression appears in the template as text`() throws {
    let withoutID = Self.own.replacing("cluster_id: 5CBO9xbrF00tFBLXuQO4-A\n", with: "")
    let scratch = try rendered(
      withoutID.replacing("orders.internal", with: "example.internal").replacing("terraform, ", with: "")
        .replacing("controller, ", with: "") + "instance: {profile: mine}\ndata: {claim: false}\nuser_data_form: text\n"
    )
    let (tree, size) = try template(scratch)
    #expect(size < 51_200)
    let shared = try sharedText(in: tree)
    for id in 1...3 {
      let data = value(tree, "Resources", "Broker\(id)Template", "Properties", "LaunchTemplateData", "UserData")
      let join = data?.mapping?["Fn::Base64"]?.mapping?["Fn::Join"]?.sequence?.last?.sequence
      let own = try #require(join?.first?.scalar?.text)
      #expect(own + shared == (try scratch.read("output/orders/broker-\(id)/user-data.yaml")))
    }
  }

  @Test func `the stack and the module wait for the brokers, and tag each instance with its volume`() throws {
    let scratch = try rendered(Self.own)
    let (tree, _) = try template(scratch)
    let policy = value(tree, "Resources", "Broker2Group", "CreationPolicy", "ResourceSignal")?.mapping
    #expect(policy?["Count"]?.scalar?.text == "1" && policy?["Timeout"]?.scalar?.text == "PT30M")
    let text = try scratch.read("output/orders/cloudformation.yaml")
    let volume = "{'Fn::If': [MakesBroker2Volume, {Ref: Broker2Volume}, {Ref: Broker2VolumeId}]}"
    #expect(text.contains("{Key: kafka-volumes, Value: \(volume)}"))
    #expect(text.contains("{Key: kafka-stack, Value: {'Fn::Sub': '${AWS::StackName} Broker2Group'}}"))
    let module = try scratch.read("output/orders/terraform/kafka/main.tf.json")
    #expect(module.contains(#""kafka-volumes": "${aws_ebs_volume.broker_2.id}""#))
    #expect(module.matches(of: /"wait_for_capacity_timeout": "30m"/).count == 3)
    #expect(module.contains(#""initial_lifecycle_hook""#))
  }

  @Test func `missing metrics clear only the alarm whose metric stops on success`() throws {
    let (tree, _) = try template(try rendered(Self.own + "security: {}\nalarms: {email: ops@example.com}\n"))
    let treatments = ["Broker1Full", "OfflinePartitions", "UnderReplicatedPartitions", "Renewal"].map {
      value(tree, "Resources", "Alarm\($0)", "Properties", "TreatMissingData")?.scalar?.text
    }
    #expect(treatments == ["ignore", "ignore", "ignore", "notBreaching"])
  }

  @Test func `missing broker metrics fire an alarm, and alarms exist only if configured`() throws {
    let scratch = try rendered(Self.own + "alarms: {email: ops@example.com}\n")
    let (tree, _) = try template(scratch)
    let alarm = try #require(value(tree, "Resources", "AlarmBroker2Down", "Properties")?.mapping)
    #expect(
      alarm["TreatMissingData"]?.scalar?.text == "breaching" && alarm["Namespace"]?.scalar?.text == "kafka-orders"
    )
    let module = try scratch.read("output/orders/terraform/kafka/main.tf.json")
    #expect(module.matches(of: /"treat_missing_data": "breaching"/).count == 3)
    #expect(module.contains(#""endpoint": "ops@example.com""#))
    for file in ["cloudformation.yaml", "terraform/kafka/main.tf.json"] {
      // The role can write only to that namespace.
      let text = try scratch.read("output/orders/\(file)")
      #expect(text.contains("cloudwatch:namespace"), "\(file)")
    }
    let plain = try rendered(Self.own)
    #expect(!(try plain.read("output/orders/cloudformation.yaml")).lowercased().contains("cloudwatch"))
    #expect(!(try plain.read("output/orders/broker-1/user-data.yaml")).contains("alarms"))
  }

  @Test func `a secured stack waits for its users, and has an alarm for a failed renewal`() throws {
    let users = (1...20).map { "app\($0): [{topic: t\($0)}]" }.joined(separator: ", ")
    let scratch = try rendered(Self.own + "security: {users: {\(users)}}\nalarms: {email: ops@example.com}")
    let (tree, _) = try template(scratch)
    let policy = value(tree, "Resources", "Broker1Group", "CreationPolicy", "ResourceSignal")?.mapping
    let minutes = try #require(policy?["Timeout"]?.scalar?.text.firstMatch(of: /\d+/).flatMap { Int($0.0) })
    #expect(minutes > 30)
    let steps = try scratch.read("output/orders/broker-1/user-data.yaml").firstMatch(of: /\bSTEPS='(.*)'/)?.1
    #expect(steps?.contains("new-users signal") == true)
    #expect(try scratch.read("output/orders/cloudformation.yaml").contains("MetricName: RenewalFailed"))
  }

  @Test func `with the operator's instance profile nothing waits for a signal`() throws {
    let scratch = try rendered(Self.own + "instance: {profile: mine}\n")
    #expect(!(try scratch.read("output/orders/cloudformation.yaml")).contains("CreationPolicy"))
    let module = try scratch.read("output/orders/terraform/kafka/main.tf.json")
    #expect(!module.contains("lifecycle_hook\": [") && module.contains(#""wait_for_capacity_timeout": "0""#))
  }

  // MARK: Descriptions that must not change

  /// The descriptions of security groups and their rules in a module or template.
  private func descriptions(_ path: String, of scratch: Scratch) throws -> [String] {
    var diagnostics = DiagnosticCollector()
    let file = try #require(YAMLNode.parse(Source(name: path, bytes: Array(scratch.data(path))), into: &diagnostics))
    var found: [String] = []
    func search(_ node: YAMLNode, _ path: String) {
      for (index, item) in (node.sequence ?? []).enumerated() { search(item, "\(path) \(index)") }
      for entry in node.mapping?.entries ?? [] {
        if ["description", "Description", "GroupDescription"].contains(entry.key), let text = entry.value.scalar?.text {
          found.append("\(path): \(text)")
        }
        search(entry.value, "\(path) \(entry.key)")
      }
    }
    for entry in file.mapping?["resource"]?.mapping?.entries ?? [] where entry.key.contains("security_group") {
      search(entry.value, entry.key)
    }
    for entry in file.mapping?["Resources"]?.mapping?.entries ?? []
    where entry.value.mapping?["Type"]?.scalar?.text.hasPrefix("AWS::EC2::SecurityGroup") == true {
      search(entry.value, entry.key)
    }
    return found.sorted()
  }

  @Test(arguments: [("terraform", "terraform/kafka/main.tf.json"), ("cloudformation", "cloudformation.yaml")])
  func `security group descriptions never change, because that would replace the group`(
    _ profile: String,
    _ file: String
  ) throws {
    let scratch = try Scratch()
    try FileManager.default.copyItem(
      at: Scratch.checkout.appending(path: "Tests/Released/a0ca915/output"),
      to: scratch.url.appending(path: "output")
    )
    let before = try descriptions("output/\(profile)/\(file)", of: scratch)
    #expect(before.count > 4)
    let source = Scratch.checkout.appending(path: "Tests/Released/a0ca915/profiles/\(profile).yaml").path
    #expect(try scratch.run(["render", source]).status == 0)
    #expect(try descriptions("output/\(profile)/\(file)", of: scratch) == before)
  }

  private func sharedText(in tree: Mapping) throws -> String {
    let pieces = try #require(value(tree, "Mappings", "UserData", "OfAllNodes")?.mapping).entries.compactMap(
      \.value.scalar?.text
    )
    #expect(pieces.allSatisfy { $0.utf8.count <= 4_096 })
    return pieces.joined()
  }
}
