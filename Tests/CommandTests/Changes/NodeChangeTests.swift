import Foundation
import Operations
import TestSupport
import Testing

/// What `check` and `render` report about a change's effect on running instances.
@Suite(.waiting) struct NodeChangeTests {
  private func rendered(_ profile: String = "kraft-prod", _ more: [String] = []) throws -> Scratch {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", profile] + more).status == 0)
    return scratch
  }

  /// A run's standalone notes, each with its help.
  private func notes(_ outcome: Outcome) -> [String] {
    let lines = outcome.errors.split(separator: "\n")
    return lines.indices.filter { lines[$0].contains("kafka-cloud-init: note: output/") }.map { index in
      let help = index + 1 < lines.count && lines[index + 1].hasPrefix("  help: ") ? "\n" + lines[index + 1] : ""
      // PastedChangeTests covers the procedures.
      return lines[index] + help.replacing(/\. Without cluster.sh.*/, with: "")
    }
  }

  private let all = "kafka-cloud-init: note: output/kraft-prod, brokers 1, 2 and 3: "
  private let restart =
    "\n  help: `./output/kraft-prod/cluster.sh roll` restarts the brokers one at a time"
  private let replacement =
    "\n  help: `./output/kraft-prod/cluster.sh roll` replaces the instances one at a time, and keeps their data volumes; each instance runs "
    + "unchanged until it is replaced"

  @Test func `a new or unchanged cluster gets no change notes`() throws {
    let scratch = try Scratch()
    #expect(try notes(scratch.run(["render", "kraft-prod"])) == [])
    #expect(try notes(scratch.run(["render", "kraft-prod"])) == [])
  }

  @Test func `render prints what changed and what to do next`() throws {
    let outcome = try rendered().run(["render", "kraft-prod", "--set", "broker.log.retention.hours=24"])
    #expect(notes(outcome) == [])
    #expect(
      outcome.output.hasPrefix(
        """
        output/kraft-prod: 3 nodes; the user-data is output/kraft-prod/broker-1/user-data.gz.base64 (one for each broker)
          brokers 1, 2 and 3: the change to `controller` and `broker` needs a restart
          first: if you use a launch template other than `kraft-prod-broker-ID`, add a version to it with the user-data \
        output/kraft-prod/broker-ID/user-data.gz.base64
          next: brokers 1, 2 and 3: `./output/kraft-prod/cluster.sh roll` restarts the brokers one at a time
          without cluster.sh: follow "Change a setting" in docs/by-hand.md

        """
      ),
      "\(outcome.output)"
    )
  }

  @Test func `a compose file change needs a restart, and the changed containers are listed`() throws {
    let outcome = try rendered().run(["check", "kraft-prod", "--set", "broker.log.retention.hours=24"])
    #expect(
      notes(outcome) == [all + "the change to `controller` and `broker` needs a restart" + restart],
      "\(outcome.errors)"
    )
  }

  @Test func `a new boot script needs no action on running instances`() throws {
    let scratch = try rendered()
    #expect(
      try scratch.shell(
        "sed -i 's/ timeout 5m / timeout 6m /' output/*/*/user-data.yaml; rm output/*/*/launch-template.json"
      ).status == 0
    )
    #expect(
      try notes(scratch.run(["check", "kraft-prod"]))
        == [all + "no restart is needed; instances launched later get the new /usr/sbin/kafka-node"]
    )
  }

  @Test func `a new instance type or first-boot setting needs a new instance`() throws {
    let scratch = try rendered()
    #expect(
      try notes(scratch.run(["check", "kraft-prod", "--set", "instance.type=m5a.large"]))
        == [all + "the change to InstanceType needs a new instance" + replacement]
    )
    #expect(
      try notes(scratch.run(["check", "kraft-prod", "--set", "cloud_config.packages=[htop]"]))
        == [
          all + "the change to node.env (PACKAGES) needs a new instance"
            + replacement
        ]
    )
    #expect(
      try notes(scratch.run(["check", "kraft-prod", "--set", "cloud_config.timezone=Asia/Seoul"]))
        == [all + "the change to `timezone` needs a new instance" + replacement]
    )
  }

  @Test func `while securing a cluster, only the node that creates the users is replaced`() throws {
    let scratch = try rendered("kraft-prod", ["--set", "security.plaintext=everybody"])
    let output = try scratch.run(["render", "kraft-prod", "--set", "security.plaintext=clients"]).output
    #expect(output.contains(/\n  broker 1: the change to .* needs a new instance\n/), "\(output)")
    #expect(output.contains(/\n  brokers 2 and 3: the change to .* needs a restart/), "\(output)")
  }

  @Test func `a change to the README needs no action on the nodes`() throws {
    let scratch = try rendered()
    #expect(try scratch.shell("echo more >> output/kraft-prod/README.md").status == 0)
    #expect(
      try notes(scratch.run(["check", "kraft-prod"]))
        == [all + "no restart is needed; nothing on the running instance changes"]
    )
  }

  @Test func `each broker's change is reported separately`() throws {
    let scratch = try rendered()
    let path = "output/kraft-prod/broker-2/docker-compose.yml"
    #expect(try scratch.shell("sed -i 's/REGISTRY_HOST_NAME: kafka-2/REGISTRY_HOST_NAME: other/' \(path)").status == 0)
    #expect(
      try notes(scratch.run(["check", "kraft-prod"])) == [
        "kafka-cloud-init: note: output/kraft-prod, brokers 1 and 3: no restart is needed; nothing on the running instance "
          + "changes",
        "kafka-cloud-init: note: output/kraft-prod, broker 2: the change to `schema-registry` needs a restart"
          + restart,
      ]
    )
  }

  @Test func `with shared user-data, only the affected broker needs a restart`() throws {
    let groups = ["--set", "delivery=[terraform]", "--set", "identity=volume"]
    let scratch = try rendered("kraft-prod", groups)
    #expect(
      try scratch.shell(
        "sed -i 's/REGISTRY_HOST_NAME: kafka-2/REGISTRY_HOST_NAME: other/' output/*/broker-2/docker-compose.yml output/*/brokers/user-data.yaml; rm output/*/*/launch-template.json"
      )
      .status == 0
    )
    let found = try notes(scratch.run(["check", "kraft-prod"] + groups))
    #expect(
      found.count == 2 && found[1].contains(", broker 2: the change to `schema-registry` needs a restart\n"),
      "\(found)"
    )
    #expect(found[0].contains(", brokers 1 and 3: no restart is needed; "), "\(found)")
  }

  @Test func `new brokers and rejected changes get no change notes`() throws {
    let scratch = try rendered()
    let more = try notes(scratch.run(["check", "kraft-prod", "--set", "nodes.count=4"]))
    #expect(!more.isEmpty && more.allSatisfy { !$0.contains(#/broker.* 4.*: /#) }, "\(more)")
    #expect(try notes(scratch.run(["check", "kraft-prod", "--set", "data.mount=/srv/kafka"])) == [])
  }

  @Test(.enabled(if: isInstalled("jq"), "needs jq"))
  func `the JSON output reports changes as notes, not warnings`() throws {
    let scratch = try rendered()
    let outcome = try scratch.shell(
      "\"$PROGRAM\" check kraft-prod --json --set broker.log.retention.hours=24 | jq -r '.[] | [.severity, .id, .message] | @tsv'"
    )
    #expect(
      outcome.output.contains(
        "note\tchange-restart\toutput/kraft-prod, brokers 1, 2 and 3: the change to `controller` and `broker` needs a "
          + "restart\n"
      ),
      "\(outcome.output)"
    )
  }
}

/// Clusters whose name another cluster in the account may also have.
@Suite(.waiting) struct SharedNameTests {
  private static let warning = """
    profiles/kraft-prod.yaml:3:10: warning: `kraft-prod` is the name of an example profile; two clusters with the same name in \
    one AWS account can claim each other's volumes [shared-name]
      cluster: kraft-prod
               ^~~~~~~~~~
      help: choose another name

    """

  @Test(arguments: ["check", "render", "diff"])
  func `a new cluster named after a shipped profile gets a warning`(command: String) throws {
    #expect(try Scratch().run([command, "kraft-prod", "--set", "data.claim=true"]).errors.contains(Self.warning))
  }

  @Test func `a cluster with an id, a different name or previous output gets no name warning`() throws {
    let scratch = try Scratch()
    let id = try scratch.shell("head -c 16 /dev/urandom | base64 | tr +/ __ | tr -d =").output.trimmingCharacters(
      in: .newlines
    )
    #expect(try scratch.run(["check", "kraft-prod", "--set", "cluster_id=\(id)"]).errors == "")
    #expect(try !scratch.run(["check", "kraft-prod", "--set", "cluster=orders"]).errors.contains("example profile"))
    #expect(try scratch.run(["render", "kraft-prod"]).errors.contains(":3:10: note: `kraft-prod` is the name of an"))
    let errors = try scratch.run(["check", "kraft-prod"]).errors
    #expect(errors.contains("has no `cluster_id`") && !errors.contains("example profile"))
  }

  @Test func `every shipped profile's name is reported`() throws {
    let names = try FileManager.default.contentsOfDirectory(atPath: Scratch.checkout.appending(path: "profiles").path)
    #expect(
      Set(names) == ["asg.yaml", "dev.yaml", "prod.yaml", "kraft-dev.yaml", "kraft-prod.yaml", "quickstart.yaml"]
    )
    for name in names {
      let profile = String(name.dropLast(5))
      #expect(try Scratch().run(["check", profile]).errors.contains("`\(profile)` is the name of an example profile"))
    }
  }

  @Test func `the cluster id is a tag on every resource, and IAM permissions are limited to that tag`() throws {
    let scratch = try Scratch()
    let id = "4L6g3nShT-eMCtK--X86sw"
    try scratch.write(
      """
      cluster: shop
      release: 7.9.8
      nodes: {count: 1, host: kafka.example.com, zones: [eu-west-1a]}
      services: [zookeeper, broker]
      network: {vpc: vpc-0123456789abcdef0, subnets: {eu-west-1a: subnet-0123456789abcdef0}, clients: [10.0.0.0/16]}
      instance: {security_groups: [sg-0123456789abcdef0]}
      delivery: [autoscaling, terraform, cloudformation]
      """,
      to: "profiles/shop.yaml"
    )
    let set = ["--set", "cluster_id=\(id)"]
    #expect(try scratch.run(["render", "shop"] + set).status == 0)
    for (path, text) in [
      ("broker-1/launch-template.json", "\"Key\": \"kafka-cluster-id\""),
      ("iam/policy-broker-1.json", "\"aws:ResourceTag/kafka-cluster-id\": \"\(id)\""),
      ("terraform/kafka/main.tf.json", "\"kafka-cluster-id\": \"\(id)\""),
      ("cloudformation.yaml", "aws:ResourceTag/kafka-cluster-id: \(id)"),
      ("broker-1/user-data.yaml", "CLUSTER_ID='\(id)'"),
    ] { #expect(try scratch.read("output/shop/\(path)").contains(text), "\(path)") }
    #expect(try scratch.description(of: "shop").resources.tags.contains(["kafka-cluster-id", id]))
    let composeFile = try scratch.read("output/shop/broker-1/docker-compose.yml")
    #expect(!composeFile.contains(id), "in ZooKeeper mode, the first broker generates Kafka's cluster id")
    // The next run reads the id from the rendered files.
    let without = try scratch.run(["check", "shop"])
    #expect(without.status == 1)
    #expect(without.errors.contains("profiles/shop.yaml:1:10: error: the volumes have cluster id `\(id)`, "))
    #expect(try scratch.run(["check", "shop"] + set).status == 0)
  }
}
