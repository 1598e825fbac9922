import Foundation
import TestSupport
import Testing

/// What a change takes beside new files for the nodes, and changes that come together.
@Suite(.waiting) struct ChangeStepTests {
  private static let three = """
    cluster: shop
    release: 8.3.0
    nodes: {count: 3, host: 'kafka-{id}.example', zones: [us-east-1a, us-east-1b, us-east-1c]}

    """

  /// A cluster that has been rendered, and then its profile with more of its text.
  private func rendered(_ more: String = "", release: String = "8.3.0", then later: String) throws -> Scratch {
    let scratch = try Scratch()
    func profile(_ text: String) -> String {
      text.contains("delivery:") ? text : text + "delivery: [launch-template]\n"
    }
    try scratch.write(profile(Self.three.replacing("8.3.0", with: release) + more), to: "shop.yaml")
    #expect(try scratch.run(["render", "shop.yaml"]).status == 0)
    try scratch.write(profile(later), to: "shop.yaml")
    return scratch
  }

  @Test func `two changes with steps of their own don't come at once`() throws {
    let later = Self.three.replacing("kafka-", with: "broker-")
    let scratch = try rendered(release: "7.6.0", then: later)
    let outcome = try scratch.run(["check", "shop.yaml"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        "error: the host names and the release would change at once, and each takes steps of its own [several-orders]\n"
      ),
      "\(outcome.errors)"
    )
  }

  @Test func `steps that a change takes don't hide that a broker is to be launched`() throws {
    let later = Self.three.replacing("kafka-", with: "broker-").replacing("count: 3", with: "count: 4")
    let output = try rendered(then: later).run(["render", "shop.yaml"]).output
    #expect(
      output.contains(
        """

          step 5: `./output/shop/cluster.sh launch` launches broker 4
          step 6: `./output/shop/cluster.sh move 1,2,3,4` spreads the partitions over all brokers

        """
      )
    )
  }

  @Test func `more brokers of one group change nothing about those that run`() throws {
    let subnets = "abc".map { "us-east-1\($0): subnet-0123456\($0)" }.joined(separator: ", ")
    let group =
      "services: {controller: {on: [1, 2, 3]}, broker: }\nidentity: volume\ndelivery: [autoscaling]\nnetwork: {subnets: {\(subnets)}}\ninstance: {security_groups: [sg-01234567]}\n"
    let later = Self.three.replacing("count: 3", with: "count: 6") + group
    let scratch = try rendered(group, then: later)
    let outcome = try scratch.run(["render", "shop.yaml"])
    #expect(outcome.output.contains("  brokers 1, 2 and 3: nothing to do"), "\(outcome.output)")
    #expect(
      outcome.output.contains(
        "  step 1: `./output/shop/cluster.sh launch` brings the files to AWS, and launches brokers 4, 5 and 6\n"
      )
    )
  }

  @Test func `what AWS has is changed by an apply, and the file systems grow after it`() throws {
    let more = "delivery: [terraform]\n"
    let later = Self.three + more + "data: {volume: {size: 300}}\n"
    let output = try rendered(more, then: later).run(["render", "shop.yaml"]).output
    #expect(
      output.contains(
        "  next: `./output/shop/cluster.sh launch` brings the files to AWS, and changes the data volumes\n"
      )
    )
    let none = try rendered(more, then: Self.three + more).run(["render", "shop.yaml"])
    #expect(!none.output.contains("cluster.sh"))
  }

  @Test func `who has left the network still comes in, and who is new there doesn't`() throws {
    let scratch = try rendered(
      "network: {clients: [10.0.0.0/8]}\n",
      then: Self.three + "network: {clients: [10.1.0.0/16]}\n"
    )
    let output = try scratch.run(["render", "shop.yaml"]).output
    func command(_ verb: String, _ range: String) -> String {
      "for PORT in 8081 8082 9092 29092; do aws ec2 \(verb)-security-group-ingress --region us-east-1 --group-id GROUP --protocol tcp --port $PORT "
        + "--cidr \(range); done\n"
    }
    #expect(output.contains("  step 1: \(command("authorize", "10.1.0.0/16"))"), "\(output)")
    #expect(output.contains("  step 2: \(command("revoke", "10.0.0.0/8"))"), "\(output)")
    #expect(try rendered(then: Self.three).run(["check", "shop.yaml"]).errors.contains("ranges-changed") == false)
  }

  @Test func `volumes that wait for their instances are known by the commands that made them`() throws {
    let claimed = "data: {claim: true, volume: {size: 100}}\n"
    let faster = try rendered(claimed, then: Self.three + "data: {claim: true, volume: {size: 100, iops: 6000}}\n")
    let output = try faster.run(["render", "shop.yaml"]).output
    #expect(
      output.contains("  next: `./output/shop/cluster.sh launch` modifies the data volumes\n"),
      "\(output)"
    )
    #expect(
      try faster.read("output/shop/cluster.sh").contains(
        "\nVOLUME='--volume-type gp3 --iops 6000 --throughput 125 --size 100'\n"
      )
    )
    let moved = try rendered(claimed, then: Self.three.replacing("1a,", with: "1d,") + claimed)
    #expect(try moved.run(["check", "shop.yaml"]).errors.contains("error: node 1 would move to zone `us-east-1d`"))
  }

  @Test func `nodes in another security group needn't reach the others`() throws {
    let scratch = try rendered(then: Self.three + "instance: {security_groups: [sg-01234567]}\n")
    let outcome = try scratch.run(["render", "shop.yaml"])
    #expect(outcome.errors.contains("warning: new instances would be in different security groups"))
    #expect(
      outcome.output.contains("  step 1: allow traffic between the old and the new security groups")
    )
  }

  @Test func `a service that ran by default doesn't go without a word`() throws {
    let errors = try rendered(then: Self.three + "services: {controller: , broker: {heap: 1g}}\n")
      .run(["check", "shop.yaml"]).errors
    #expect(
      errors.contains(
        "warning: services `kafka-ui`, `rest-proxy` and `schema-registry` would be gone from the nodes [service-gone]\n"
      )
    )
    #expect(errors.contains("help: if they should go on, `services` has to have them too"), "\(errors)")
  }

  @Test func `a new user takes a file and a command`() throws {
    let scratch = try rendered(
      "security: {users: {a: [{topic: a}]}}\n",
      then: Self.three + "security: {users: {a: [{topic: a}], b: [{topic: b}]}}\n"
    )
    let outcome = try scratch.run(["render", "shop.yaml"])
    #expect(
      outcome.output.contains(
        """
          brokers 1, 2 and 3: a command brings the change of /etc/kafka-node/acls
          next: brokers 1, 2 and 3: `./output/shop/cluster.sh roll` tells Kafka of them, and names what has left the profile and stays \
        in force until you remove it

        """
      ),
      "\(outcome.output)"
    )
    #expect(try scratch.read("output/shop/acls").contains("\nuser b\n"))
  }

  @Test func `roles that new templates name are made before all else`() throws {
    let group =
      "delivery: [autoscaling]\nnetwork: {subnets: {us-east-1a: subnet-01234567, us-east-1b: subnet-01234568, us-east-1c: subnet-01234569}}\n"
      + "instance: {security_groups: [sg-01234567]}\n"
    let scratch = try rendered(group, then: Self.three + group)
    // Version 0.1 had one role for all.
    let edit = "sed -i 's/kafka-shop-broker-[123]/kafka-shop/' output/shop/cluster.json"
    #expect(try scratch.shell(edit).status == 0)
    let output = try scratch.run(["render", "shop.yaml", "--set", "instance.key_name=ops"]).output
    #expect(
      output.contains("  step 1: `./output/shop/cluster.sh launch` creates the roles\n"),
      "\(output)"
    )
  }

  @Test func `what came from a compose file doesn't go without a word`() throws {
    let scratch = try Scratch()
    try scratch.write(Self.three, to: "shop.yaml")
    let kafka = "{image: 'confluentinc/cp-kafka:8.3.0', environment: {KAFKA_LOG_RETENTION_HOURS: 87600}}"
    try scratch.write("services: {kafka: \(kafka)}\n", to: "up.yaml")
    #expect(try scratch.run(["render", "shop.yaml", "--upstream", "up.yaml"]).status == 0)
    let errors = try scratch.run(["check", "shop.yaml"]).errors
    #expect(errors.contains("warning: the nodes' files were made of `up.yaml`, and what that says"), "\(errors)")
    #expect(errors.contains("warning: the brokers would delete what is older than 168 hours"), "\(errors)")
  }

  @Test func `names are in both hosted zones until every node has its new files`() throws {
    func zone(_ id: String) -> String { "route53: {zone_id: \(id)}\n" }
    let scratch = try rendered(zone("Z0123456789ABCDEFGHIJ"), then: Self.three + zone("Z0123456789ABCDEFGHIK"))
    let output = try scratch.run(["render", "shop.yaml"]).output
    #expect(
      output.contains("step 1: copy the records of the nodes from Z0123456789ABCDEFGHIJ to Z0123456789ABCDEFGHIK\n"),
      "\(output)"
    )
    #expect(output.contains("write the node's new address into Z0123456789ABCDEFGHIJ too;"), "\(output)")
  }

  @Test func `a broker outside the ensemble gets its new files too`() throws {
    let profile = Self.three.replacing("8.3.0", with: "7.9.8").replacing("count: 3", with: "count: 4")
    func on(_ servers: String) -> String { "services: {zookeeper: {on: [\(servers)]}, broker: }\n" }
    let scratch = try Scratch()
    try scratch.write(profile + on("1, 2, 3"), to: "shop.yaml")
    #expect(try scratch.run(["render", "shop.yaml"]).status == 0)
    try scratch.write(profile + on("1, 2"), to: "shop.yaml")
    let output = try scratch.run(["render", "shop.yaml"]).output
    #expect(output.contains(/\n  step \d+: broker 4: copy broker-ID\/docker-compose.yml to/), "\(output)")
  }

  @Test func `nodes with their old files still reach each other when a port goes`() throws {
    let terraform = "delivery: [terraform]\nnetwork: {vpc: vpc-01234567}\n"
    func listeners(_ ports: Int...) -> String {
      "listeners: [\(ports.map { "{name: L\($0), port: \($0)}" }.joined(separator: ", "))]\n"
    }
    let scratch = try rendered(terraform + listeners(9092, 9093 + 10), then: Self.three + terraform + listeners(9092))
    let rule = "\"port_9103_from_nodes\""
    let module = "output/shop/terraform/kafka/main.tf.json"
    #expect(try scratch.read(module).contains(rule))
    #expect(try scratch.run(["render", "shop.yaml"]).status == 0)
    #expect(try scratch.read(module).contains(rule))
    #expect(try scratch.run(["render", "shop.yaml", "--check"]).status == 0)
  }
}
