import Foundation
import Operations
import TestSupport
import Testing

/// The steps that a change needs in addition to updating the nodes, and combined changes.
@Suite(.waiting) struct ChangeStepTests {
  private static let three = """
    cluster: shop
    release: 8.3.0
    nodes: {count: 3, host: 'kafka-{id}.example', zones: [us-east-1a, us-east-1b, us-east-1c]}

    """

  /// Renders a cluster with `more` in its profile, then replaces the profile with `later`.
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

  @Test func `two changes that each need their own steps are rejected together`() throws {
    let later = Self.three.replacing("kafka-", with: "broker-")
    let scratch = try rendered(release: "7.6.0", then: later)
    let outcome = try scratch.run(["check", "shop.yaml"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        "error: the host names and the release can't change at the same time, because each change needs its own "
          + "rollout [several-orders]\n"
      ),
      "\(outcome.errors)"
    )
  }

  @Test func `a change with its own steps still launches new brokers`() throws {
    let later = Self.three.replacing("kafka-", with: "broker-").replacing("count: 3", with: "count: 4")
    let output = try rendered(then: later).run(["render", "shop.yaml"]).output
    #expect(
      output.contains(
        """

          step 5: `./output/shop/cluster.sh launch` launches broker 4
          step 6: `./output/shop/cluster.sh move 1,2,3,4` rebalances the partitions across all brokers

        """
      )
    )
  }

  @Test func `adding brokers to one Auto Scaling group leaves the running ones unchanged`() throws {
    let subnets = "abc".map { "us-east-1\($0): subnet-0123456\($0)" }.joined(separator: ", ")
    let group =
      "services: {controller: {on: [1, 2, 3]}, broker: }\nidentity: volume\ndelivery: [autoscaling]\nnetwork: {subnets: {\(subnets)}}\ninstance: {security_groups: [sg-01234567]}\n"
    let later = Self.three.replacing("count: 3", with: "count: 6") + group
    let scratch = try rendered(group, then: later)
    let outcome = try scratch.run(["render", "shop.yaml"])
    #expect(outcome.output.contains("  brokers 1, 2 and 3: no restart is needed"), "\(outcome.output)")
    #expect(
      outcome.output.contains(
        "  step 1: `./output/shop/cluster.sh launch` deploys the new files to AWS, and launches brokers 4, 5 and 6\n"
      )
    )
  }

  @Test func `with Terraform, a single roll deploys the files and resizes the volumes`() throws {
    let more = "delivery: [terraform]\n"
    let later = Self.three + more + "data: {volume: {size: 300}}\n"
    let output = try rendered(more, then: later).run(["render", "shop.yaml"]).output
    #expect(
      output.contains(
        "  next: `./output/shop/cluster.sh roll` modifies the data volumes\n"
      )
    )
    let none = try rendered(more, then: Self.three + more).run(["render", "shop.yaml"])
    #expect(!none.output.contains("cluster.sh"))
  }

  @Test func `changed client ranges come with roll, and a command to revoke the old ones`() throws {
    let scratch = try rendered(
      "network: {clients: [10.0.0.0/8]}\n",
      then: Self.three + "network: {clients: [10.1.0.0/16]}\n"
    )
    let output = try scratch.run(["render", "shop.yaml"]).output
    let revocation =
      "; for PORT in 8081 8082 9092 29092; do aws ec2 revoke-security-group-ingress --region us-east-1 --group-id $GROUP --protocol tcp --port $PORT "
      + "--cidr 10.0.0.0/8 > /dev/null; done\n"
    #expect(output.contains("roll` deploys the change to AWS\n  step 2: GROUP=$(aws "), "\(output)")
    #expect(output.contains(revocation), "\(output)")
    #expect(try rendered(then: Self.three).run(["check", "shop.yaml"]).errors.contains("ranges-changed") == false)
  }

  @Test func `changes to claimed volumes are detected and applied by roll`() throws {
    let claimed = "data: {claim: true, volume: {size: 100}}\n"
    let faster = try rendered(claimed, then: Self.three + "data: {claim: true, volume: {size: 100, iops: 6000}}\n")
    let output = try faster.run(["render", "shop.yaml"]).output
    #expect(
      output.contains("  next: `./output/shop/cluster.sh roll` modifies the data volumes\n"),
      "\(output)"
    )
    let volume = try faster.description(of: "shop").resources.dataVolume
    #expect(volume.type == "gp3" && volume.iops == 6000 && volume.throughput == 125 && volume.size == 100)
    let moved = try rendered(claimed, then: Self.three.replacing("1a,", with: "1d,") + claimed)
    #expect(try moved.run(["check", "shop.yaml"]).errors.contains("error: node 1 would move to zone `us-east-1d`"))
  }

  @Test func `changing the security groups gets a warning that nodes may lose contact`() throws {
    let scratch = try rendered(then: Self.three + "instance: {security_groups: [sg-01234567]}\n")
    let outcome = try scratch.run(["render", "shop.yaml"])
    #expect(outcome.errors.contains("warning: new instances would be in different security groups"))
    #expect(
      outcome.output.contains("  step 1: allow traffic between the old and the new security groups")
    )
  }

  @Test func `removing a default service gets a warning`() throws {
    let errors = try rendered(then: Self.three + "services: {controller: , broker: {heap: 1g}}\n")
      .run(["check", "shop.yaml"]).errors
    #expect(
      errors.contains(
        "warning: services `kafka-ui`, `rest-proxy` and `schema-registry` would be removed from the nodes "
          + "[service-gone]\n"
      )
    )
    #expect(errors.contains("help: to keep them, list them under `services`"), "\(errors)")
  }

  @Test func `a new user is applied by roll without a restart`() throws {
    let scratch = try rendered(
      "security: {users: {a: [{topic: a}]}}\n",
      then: Self.three + "security: {users: {a: [{topic: a}], b: [{topic: b}]}}\n"
    )
    let outcome = try scratch.run(["render", "shop.yaml"])
    #expect(
      outcome.output.contains(
        """
          next: brokers 1, 2 and 3: `./output/shop/cluster.sh roll` applies the users and ACLs, and asks before it revokes any \
        that the profile has dropped

        """
      ),
      "\(outcome.output)"
    )
    #expect(try scratch.read("output/shop/acls").contains("\nuser b\n"))
  }

  @Test func `launch creates new IAM roles`() throws {
    let group =
      "delivery: [autoscaling]\nnetwork: {subnets: {us-east-1a: subnet-01234567, us-east-1b: subnet-01234568, us-east-1c: subnet-01234569}}\n"
      + "instance: {security_groups: [sg-01234567]}\n"
    let scratch = try rendered(group, then: Self.three + group)
    // Version 0.1 had one role for all brokers.
    let edit = "sed -i 's/kafka-shop-broker-[123]/kafka-shop/' output/shop/cluster.json"
    #expect(try scratch.shell(edit).status == 0)
    let output = try scratch.run(["render", "shop.yaml"]).output
    #expect(
      output.contains(": `./output/shop/cluster.sh launch` creates the roles"),
      "\(output)"
    )
  }

  @Test func `omitting the previous upstream file gets a warning`() throws {
    let scratch = try Scratch()
    try scratch.write(Self.three, to: "shop.yaml")
    let kafka = "{image: 'confluentinc/cp-kafka:8.3.0', environment: {KAFKA_LOG_RETENTION_HOURS: 87600}}"
    try scratch.write("services: {kafka: \(kafka)}\n", to: "up.yaml")
    #expect(try scratch.run(["render", "shop.yaml", "--upstream", "up.yaml"]).status == 0)
    let errors = try scratch.run(["check", "shop.yaml"]).errors
    #expect(errors.contains("warning: the previous render used `up.yaml`; without `--upstream`"), "\(errors)")
    #expect(errors.contains("warning: the brokers would delete records older than 168 hours"), "\(errors)")
  }

  @Test func `DNS records are kept in both hosted zones until every node is updated`() throws {
    func zone(_ id: String) -> String { "route53: {zone_id: \(id)}\n" }
    let scratch = try rendered(zone("Z0123456789ABCDEFGHIJ"), then: Self.three + zone("Z0123456789ABCDEFGHIK"))
    let output = try scratch.run(["render", "shop.yaml"]).output
    #expect(
      output.contains("step 1: copy the nodes' DNS records from Z0123456789ABCDEFGHIJ to Z0123456789ABCDEFGHIK\n"),
      "\(output)"
    )
    #expect(output.contains("also update each node's DNS record in Z0123456789ABCDEFGHIJ;"), "\(output)")
  }

  @Test func `an ensemble change also updates brokers outside the ensemble`() throws {
    let profile = Self.three.replacing("8.3.0", with: "7.9.8").replacing("count: 3", with: "count: 4")
    func on(_ servers: String) -> String { "services: {zookeeper: {on: [\(servers)]}, broker: }\n" }
    let scratch = try Scratch()
    try scratch.write(profile + on("1, 2, 3"), to: "shop.yaml")
    #expect(try scratch.run(["render", "shop.yaml"]).status == 0)
    try scratch.write(profile + on("1, 2"), to: "shop.yaml")
    let output = try scratch.run(["render", "shop.yaml"]).output
    #expect(
      output.contains(/\n  step \d+: broker 4: on one broker at a time, copy broker-ID\/docker-compose.yml to/),
      "\(output)"
    )
  }

  @Test func `a removed port stays open between nodes that aren't updated yet`() throws {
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
