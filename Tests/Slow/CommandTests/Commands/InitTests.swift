import Foundation
import TestSupport
import Testing

/// `init`, with options and with prompts.
@Suite(.waiting) struct InitTests {
  private let scratch: Scratch

  init() throws { scratch = try Scratch() }

  private static let id = "iWOXtWI5Nx82stkAYVorjQ"
  private static let groups = [
    "--zones", "us-east-1a,us-east-1b", "--subnets", "subnet-0123456789abcdef0,subnet-0123456789abcdef1",
    "--vpc", "vpc-0123456789abcdef0", "--security-groups", "sg-0123456789abcdef0", "--clients", "10.0.0.0/16",
  ]

  @Test func `a name is enough, and the next command is printed`() throws {
    let outcome = try scratch.run(["init", "orders", "--cluster-id", Self.id])
    #expect(
      outcome.output == """
        profiles/orders.yaml: 3 brokers of Kafka 4.3 (Confluent Platform 8.3.2), about 283 USD a month at us-east-1 prices
          next: kafka-cloud-init render orders

        """
    )
    #expect(
      try scratch.read("profiles/orders.yaml") == """
        cluster: orders
        # Identifies this cluster. Never change it once launched. In a copy for another cluster, delete it, and change the host names.
        cluster_id: \(Self.id)
        release: 8.3.2
        # Clients and brokers must resolve these host names; {id} is the broker id.
        nodes:
          count: 3
          host: kafka-{id}.orders.internal
        # `cluster.sh tunnel` forwards the brokers to localhost on your machine. No port is opened to the network.
        tunnel: {}
        # 3 partitions per new topic; keep consumer offsets for 30 days; close idle connections before EC2 drops them.
        # Kafka deletes only whole segments, so close them daily.
        # A consumer that sets `client.rack` to its Availability Zone reads from a replica in that zone.
        broker:
          num.partitions: 3
          offsets.retention.minutes: 43200
          connections.max.idle.ms: 300000
          log.roll.hours: 24
          replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector
          # Kafka deletes records after 7 days. To change the retention, uncomment and edit this line:
          # log.retention.hours: 168
        # You can add schema-registry, but then every user can delete any schema, even a removed one for up to 90 days.
        # rest-proxy has no login: whatever runs on its node could read and write every topic. See docs/secure.md.
        services: [controller, broker, kafka-ui]
        # TLS, passwords and ACLs. Without this key, anyone who can reach the ports has full access.
        security: {}
        # The launch sets up daily snapshots of the data volumes; `plan` shows the cost.
        backup: {days: 7}
        # EC2's 16 KB of user-data are too tight, so the nodes download part of their code from Parameter Store.
        user_data_form: bundle
        # Brokers create no topics on their own. List yours here; see docs/use.md.
        # topics:
        #   events: {partitions: 6, config: {retention.ms: 86400000}}

        """
    )
  }

  @Test func `releases before 5.5 get longer timeouts`() throws {
    #expect(try scratch.run(["init", "orders", "--release", "5.4.0"]).status == 0)
    let properties =
      "43200\n  replica.lag.time.max.ms: 30000\n  zookeeper.session.timeout.ms: 18000\n  connections.max.idle.ms: 300000\n"
    #expect(try scratch.read("profiles/orders.yaml").contains(properties))
    #expect(try scratch.run(["init", "later", "--release", "5.5.0"]).status == 0)
    #expect(
      try scratch.read("profiles/later.yaml").contains(
        "offsets.retention.minutes: 43200\n  connections.max.idle.ms: 300000\n"
      )
    )
  }

  @Test(arguments: [("5.3.1", false), ("5.4.0", true)])
  func `the replica selector is set from Kafka 2.4`(_ release: String, _ isSet: Bool) throws {
    #expect(try scratch.run(["init", "orders", "--release", release]).status == 0)
    #expect(try scratch.run(["render", "orders"]).status == 0)
    let file = try scratch.read("output/orders/broker-1/docker-compose.yml")
    #expect(file.contains("KAFKA_REPLICA_SELECTOR_CLASS: org.apache.kafka.common.replica.RackAware") == isSet)
  }

  @Test func `the retention line overrides a compose file only when it is uncommented`() throws {
    #expect(try scratch.run(["init", "orders"]).status == 0)
    try scratch.write(
      "services:\n  broker:\n    image: confluentinc/cp-kafka:8.3.0\n    environment: {KAFKA_LOG_RETENTION_HOURS: 720}\n",
      to: "compose.yaml"
    )
    let profile = try scratch.read("profiles/orders.yaml")
    for (text, hours) in [(profile, 720), (profile.replacing("# log.retention", with: "log.retention"), 168)] {
      try scratch.write(text, to: "profiles/orders.yaml")
      let outcome = try scratch.run(["render", "orders", "--upstream", "compose.yaml", "--output", "out\(hours)"])
      #expect(outcome.status == 0, "\(outcome.errors)")
      let file = try scratch.read("out\(hours)/orders/broker-1/docker-compose.yml")
      #expect(file.contains("KAFKA_LOG_RETENTION_HOURS: \(hours)\n"))
    }
  }

  @Test(arguments: ["--brokers 1", "--brokers 1 --asg", "--dev", "--brokers 3"])
  func `a new profile in one zone flushes each write without naming the property`(_ options: String) throws {
    let arguments = ["init", "orders", "--zones", "us-east-1a"] + options.split(separator: " ").map(String.init)
    #expect(try scratch.run(arguments).status == 0)
    #expect(try scratch.run(["render", "orders"]).status == 0)
    let file = try scratch.read("output/orders/broker-1/docker-compose.yml")
    #expect(file.contains("KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 1\n"))
    #expect(try !scratch.read("profiles/orders.yaml").contains("flush"))
  }

  @Test func `a type with too little memory is rejected, and the suggested type passes check`() throws {
    let rejected = try scratch.run(["init", "orders", "--no-secure", "--instance-type", "t4g.small"])
    #expect(rejected.status == 1 && rejected.errors.contains("help: use `t4g.medium`"), "\(rejected.errors)")
    #expect(try scratch.run(["init", "orders", "--no-secure", "--instance-type", "t4g.medium"]).status == 0)
    #expect(try scratch.run(["check", "orders"]).status == 0)
  }

  @Test(arguments: [
    ["--brokers", "1"], ["--brokers", "5", "--release", "5.3.1"], groups + ["--delivery", "terraform"],
    groups + ["--delivery", "autoscaling,cloudformation", "--hosted-zone", "Z0123456789ABCDEFGHIJ"],
    ["--address", "10.0.1.11,10.0.1.12,10.0.1.13", "--zones", "us-east-1a"],
    ["--instance-type", "m6i.xlarge", "--volume-size", "500", "--key-name", "ops", "--administrators", "10.1.0.0/16"],
  ])
  func `the profile renders unchanged, and has at most 28 lines without comments`(_ options: [String]) throws {
    let written = try scratch.run(["init", "new"] + options)
    #expect(written.status == 0, "\(written.errors)")
    #expect(try scratch.read("profiles/new.yaml").split(separator: "\n").filter { !$0.contains("# ") }.count <= 28)
    let rendered = try scratch.run(["render", "new"])
    #expect(rendered.status == 0, "\(rendered.errors)")
  }

  @Test(.enabled(if: works("script --version"), "needs script of util-linux"))
  func `no profile is written if input ends or is a pasted command`() throws {
    for answers in ["", "5\n", "5\n\nkafka-cloud-init plan orders\n\n\n\n\n\n\n\n\n\n"] {
      try scratch.write(answers, to: "answers")
      let outcome = try scratch.shell("script -qec \"$PROGRAM init orders\" /dev/null < answers")
      #expect(outcome.status == 1, "\(outcome.output)")
      #expect(outcome.output.contains("error: a prompt was not answered, so no profile was written [no-answer]"))
      #expect(!scratch.exists("profiles/orders.yaml"))
    }
  }

  @Test(arguments: ["launch-template", "autoscaling", "terraform", "cloudformation"], [1, 2, 5])
  func `a secured cluster renders in every output format`(_ form: String, _ brokers: Int) throws {
    let options = Self.groups + ["--delivery", form, "--brokers", "\(brokers)", "--secure"]
    #expect(try scratch.run(["init", "new"] + options).status == 0)
    #expect(try scratch.read("profiles/new.yaml").split(separator: "\n").filter { !$0.contains("# ") }.count <= 28)
    let rendered = try scratch.run(["render", "new"])
    #expect(rendered.status == 0, "\(rendered.errors)")
    let next =
      form == "launch-template" ? "run ./output/new/cluster.sh launch, or " : "./output/new/cluster.sh launch; "
    #expect(rendered.output.contains("; next: \(next)"))
    #expect(try scratch.run(["render", "new"]).output.contains(", nothing changes; "))
  }

  @Test(arguments: [[], ["--no-secure"], ["--release", "5.3.1"]])
  func `--asg needs no subnets or security groups, and renders one launch template`(_ options: [String]) throws {
    let zones = ["--zones", "us-east-1a,us-east-1b,us-east-1c", "--hosted-zone", "Z0123456789"]
    #expect(try scratch.run(["init", "orders", "--asg", "--email", "a@corp.com"] + zones + options).status == 0)
    let profile = try scratch.read("profiles/orders.yaml")
    for line in ["identity: volume", "route53: {zone_id: Z0123456789}", "delivery: [launch-template]"] {
      #expect(profile.contains("\n\(line)\n"), "\(profile)")
    }
    #expect(profile.contains("\nbackup: {days: 7}\n"))
    let rendered = try scratch.run(["render", "orders"])
    // The boot steps of a secured cluster need a bundle.
    let notes = rendered.errors.matches(of: /note: .*/).filter { !$0.0.contains("user_data_form: bundle") }
    #expect(rendered.status == 0 && notes.isEmpty, "\(rendered.errors)")
    #expect(options != ["--no-secure"] || !rendered.errors.contains("note:"))
    #expect(rendered.output.contains("paste output/orders/brokers/user-data."))
    #expect(try scratch.tree("output").keys.filter { $0.hasSuffix("launch-template.json") }.count == 1)
  }

  @Test(arguments: ["billing,billing-eu", "billing-eu,shop,billing"])
  func `users whose prefixes overlap are rejected`(users: String) throws {
    let outcome = try scratch.run(["init", "new", "--zones", "us-east-1a", "--users", users])
    #expect(outcome.status == 64 && !scratch.exists("profiles/new.yaml"))
    #expect(outcome.errors.contains("user `billing` could read and write the topics of `billing-eu`"))
    #expect(try scratch.run(["init", "new", "--zones", "us-east-1a", "--users", "billing,billing_eu"]).status == 0)
  }

  @Test(arguments: [([], true), (["--email", "ops@example.com"], false)])
  func `init and check point out a secured cluster without alarms`(options: [String], isNoted: Bool) throws {
    for command in [["init", "new", "--zones", "us-east-1a", "--secure"] + options, ["check", "new"]] {
      #expect(try scratch.run(command).errors.contains("no alarm fires if certificate renewal fails") == isNoted)
    }
  }

  @Test func `--asg reports all missing arguments at once`() throws {
    let outcome = try scratch.run(["init", "--asg"])
    #expect(outcome.status == 64)
    for missing in ["NAME", "--zones"] {
      #expect(outcome.errors.contains(missing), "\(outcome.errors)")
    }
  }

  @Test func `--asg with a stack needs no hosted zone, because the stack creates one`() throws {
    #expect(
      try scratch.run(["init", "orders", "--asg", "--zones", "us-east-1a", "--delivery", "cloudformation"]).status == 0
    )
    #expect(try scratch.run(["render", "orders"]).status == 0)
    #expect(try scratch.read("output/orders/cloudformation.yaml").contains("AWS::Route53::HostedZone"))
  }

  @Test func `the account is written only if it is known`() throws {
    #expect(try scratch.run(["init", "orders", "--account", "123456789012"]).status == 0)
    #expect(try scratch.read("profiles/orders.yaml").contains("\naccount: '123456789012'\n"))
    #expect(try scratch.run(["init", "other"]).status == 0)
    #expect(try !scratch.read("profiles/other.yaml").contains("account"))
  }

  @Test func `cluster ids are unique and never start with a dash`() throws {
    let ids = try (0..<70).map { number in
      #expect(try scratch.run(["init", "c\(number)"]).status == 0)
      let text = try scratch.read("profiles/c\(number).yaml")
      return try #require(text.firstMatch(of: /cluster_id: '?([A-Za-z0-9_][A-Za-z0-9_-]{21})'?\n/)).1
    }
    #expect(Set(ids).count == ids.count)
  }

  @Test func `an existing profile is not overwritten`() throws {
    try scratch.write("kept\n", to: "profiles/orders.yaml")
    let outcome = try scratch.run(["init", "orders"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors == """
        kafka-cloud-init: error: profiles/orders.yaml already exists [profile-exists]
          help: edit the file, or choose another name. If the cluster was never launched, you can remove profiles/orders.yaml and output/orders and start again

        """
    )
    #expect(try scratch.read("profiles/orders.yaml") == "kept\n")
  }

  @Test func `an invalid cluster name is rejected before any prompt`() throws {
    let outcome = try scratch.run(["init", "Our Orders", "--brokers", "3"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors == """
        kafka-cloud-init: error: invalid cluster name `Our Orders` [bad-cluster-name]
          help: use up to 40 lowercase letters, digits and hyphens, starting with a letter

        """
    )
  }

  @Test func `a path sets the file and the cluster name`() throws {
    #expect(try scratch.run(["init", "a folder/pay.yml"]).output.contains("render 'a folder/pay.yml'\n"))
    #expect(try scratch.read("a folder/pay.yml").hasPrefix("cluster: pay\n"))
  }

  @Test(arguments: [
    ([], "missing argument NAME", "name the cluster: `init orders`"),
    (
      ["x", "--brokers", "many"], "invalid number of brokers `many`: expected a number from 1 to 1000",
      "specify `--brokers NUMBER`"
    ),
    (
      ["x", "--brokers", "5000"], "invalid number of brokers `5000`: expected a number from 1 to 1000",
      "specify `--brokers NUMBER`"
    ),
    (
      ["x", "--delivery", "terraform", "--subnets", "subnet-0123456789abcdef0"],
      "Auto Scaling groups need Availability Zones", "specify `--zones ZONES`"
    ),
    (
      ["x", "--delivery", "autoscaling", "--zones", "us-east-1a"],
      "`--delivery autoscaling` needs subnets", "specify `--subnets IDS`"
    ),
    (
      ["x", "--delivery", "autoscaling", "--zones", "us-east-1a", "--subnets", "subnet-0123456789abcdef0"],
      "`--delivery autoscaling` needs existing security groups", "specify `--security-groups IDS`"
    ),
    (
      ["x", "--asg", "--zones", "us-east-1a", "--host", "kafka-{id}.acme.com"],
      "`--asg` needs a Route 53 hosted zone, and can't create its own with these options",
      "specify `--hosted-zone ID`, or leave out `--host` and `--security-groups`"
    ),
    (
      ["x", "--asg", "--hosted-zone", "Z0123456789"], "Auto Scaling groups need Availability Zones",
      "specify `--zones ZONES`"
    ),
    (
      ["x", "--brokers", "2", "--address", "10.0.0.1"], "`--address` lists 1, but `--brokers` is 2",
      "specify `--brokers NUMBER`"
    ),
  ])
  func `missing or conflicting options are usage errors that name the option`(
    _ options: [String],
    _ message: String,
    _ help: String
  ) throws {
    let outcome = try scratch.run(["init"] + options)
    #expect(outcome.status == 64)
    #expect(
      outcome.errors.hasPrefix("kafka-cloud-init: error: \(message) [usage]\n  help: \(help)\n"),
      "\(outcome.errors)"
    )
    #expect(!FileManager.default.fileExists(atPath: scratch.url.appending(path: "profiles/x.yaml").path))
  }

  @Test(arguments: [
    (["--zones", "no\nwhere"], "`nodes.zones[0]`"), (["--host", "a b"], "`nodes.host`"),
    (["--cluster-id", "x: y"], "`cluster_id`"), (["--volume-size", "1 # TiB\nrelease: 1"], "`data.volume.size`"),
    (["--key-name", "a\u{301}\n"], "`instance.key_name`"), (["--vpc", "'"], "`network.vpc`"),
  ])
  func `an invalid value is reported with the profile, and nothing is written`(
    _ options: [String],
    _ key: String
  ) throws {
    let outcome = try scratch.run(["init", "x"] + options)
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(key) && outcome.errors.contains("was not written. It would have contained:"),
      "\(outcome.errors)"
    )
    #expect(!FileManager.default.fileExists(atPath: scratch.url.appending(path: "profiles/x.yaml").path))
  }

  /// Runs `init` on a terminal with these answers, and a fake AWS CLI whose body is `aws`.
  private func answering(_ answers: [String], _ options: String = "orders", aws: String = "exit 255") throws -> Outcome
  {
    try scratch.write(answers.joined(separator: "\n") + "\n", to: "answers")
    try scratch.write("#!/bin/sh\necho \"$AWS_EC2_METADATA_DISABLED $*\" >> calls\n\(aws)\n", to: "bin/aws")
    return try scratch.shell(
      "chmod +x bin/aws; PATH=$PWD/bin:$PATH script -qec \"$PROGRAM init \(options)\" /dev/null < answers"
    )
  }

  @Test(.enabled(if: works("script --version"), "needs script of util-linux"))
  func `prompts repeat after an invalid answer, and Enter accepts the default`() throws {
    let outcome = try answering(
      [
        "Our Orders", "orders", "many", "5000", "2", "", "", "us-east-1", "us-east-1a, us-east-1b us-east-1c",
        "", "perhaps", "YES", "", "ops", "ops@example.com",
      ],
      ""
    )
    #expect(outcome.status == 0, "\(outcome.output)")
    for question in [
      "Name of the cluster [orders]: ", "  use up to 40 lowercase letters", "later [3]: ",
      "  enter a number from 1 to 1000", "  two brokers are no safer than one", "Availability Zones, such as",
      "  a value is required", "add a zone letter, as in `us-east-1a`", "  enter yes or no", "  use a single address",
    ] {
      #expect(outcome.output.contains(question), "\(question)")
    }
    let text = try scratch.read("profiles/orders.yaml")
    #expect(text.contains("zones: [us-east-1a, us-east-1b, us-east-1c]\n"))
    #expect(
      text.contains("\nsecurity: {}\n")
        && text.contains("\nroute53: {}\nalarms: {email: ops@example.com, backup: true}\n"),
      "\(text)"
    )
    #expect(text.contains("\nbackup: {days: 7}\n") && !text.contains("cloudformation"), "\(text)")
    #expect(try scratch.run(["render", "orders"]).status == 0)
  }

  @Test(.enabled(if: works("script --version"), "needs script of util-linux"))
  func `the default zones and the account come from the AWS CLI, with instance metadata disabled`() throws {
    let outcome = try answering(
      ["", "", "", "", "", ""],
      aws: "[ $1 = sts ] && echo 012345678901 || printf 'us-east-1d\\nus-east-1b\\nus-east-1a\\nus-east-1c\\n'"
    )
    #expect(outcome.status == 0, "\(outcome.output)")
    #expect(outcome.output.contains("Availability Zones [us-east-1a,us-east-1b,us-east-1c]: "))
    #expect(try scratch.read("profiles/orders.yaml").contains("zones: [us-east-1a, us-east-1b, us-east-1c]\n"))
    #expect(try scratch.read("profiles/orders.yaml").contains("\nsecurity: {}\n"), "Enter secures the cluster")
    let calls = try scratch.read("calls").split(separator: "\n").sorted()
    try #require(calls.count == 2, "\(calls)")
    #expect(
      calls[0].hasPrefix("true ec2 describe-availability-zones ") && calls[1].hasPrefix("true sts get-caller-identity ")
    )
    #expect(try scratch.read("profiles/orders.yaml").contains("\naccount: '012345678901'\n"))
  }

  @Test(.enabled(if: works("script --version"), "needs script of util-linux"))
  func `a hanging AWS CLI is abandoned silently`() throws {
    let start = Date.now
    let outcome = try answering(["", "eu-west-1a", "", "", "", ""], aws: "echo trouble >&2; exec sleep 60")
    #expect(outcome.status == 0 && !outcome.output.contains("trouble"), "\(outcome.output)")
    #expect(Date.now.timeIntervalSince(start) < 20)
  }

  @Test(.enabled(if: works("script --version"), "needs script of util-linux"))
  func `--zones suppresses the prompts`() throws {
    let outcome = try answering([], "orders --zones us-east-1a,us-east-1b")
    #expect(outcome.status == 0 && !outcome.output.contains("]: "), "\(outcome.output)")
    #expect(!scratch.exists("calls"))
    #expect(try scratch.read("profiles/orders.yaml").contains("\ndelivery: [cloudformation]\n"))
  }

  @Test(.enabled(if: works("script --version"), "needs script of util-linux"))
  func `a VPC is validated, and needs a subnet for each zone`() throws {
    let (vpc, subnets) = ("vpc-0123456789abcdef0", (1...3).map { "subnet-0123456789abcdef\($0)" })
    let outcome = try answering([
      "", "eu-west-1a,eu-west-1b,eu-west-1c", "mine", vpc, "", subnets.joined(separator: ","), "no", "",
    ])
    #expect(outcome.status == 0 && outcome.output.contains("  enter 3 values, one for each zone"), "\(outcome.output)")
    let text = try scratch.read("profiles/orders.yaml")
    #expect(text.contains("  vpc: \(vpc)\n") && text.contains("    eu-west-1c: \(subnets[2])\n"), "\(text)")
    #expect(try scratch.run(["check", "orders", "--strict"]).status == 0)
  }

  @Test(arguments: [[], ["--host", "kafka-{id}.corp.internal"]])
  func `a hosted zone without a host gets a warning`(host: [String]) throws {
    let outcome = try scratch.run(
      [
        "init", "orders", "--asg", "--zones", "us-east-1a,us-east-1b,us-east-1c", "--hosted-zone",
        "Z0123456789ABCDEFGHIJ",
      ] + host
    )
    #expect(outcome.status == 0 && outcome.errors.contains("warning: without `--host`") == host.isEmpty, "\(outcome)")
  }

  @Test(arguments: [
    "$PROGRAM init orders --region eu-north-1", "$PROGRAM init --region=eu-north-1 orders",
    "AWS_REGION=eu-north-1 AWS_DEFAULT_REGION=us-east-2 $PROGRAM init orders",
  ])
  func `the advice keeps the user's region`(command: String) throws {
    let errors = try scratch.shell(command).errors
    #expect(errors.contains("--zones eu-north-1a,eu-north-1b,eu-north-1c") && !errors.contains("us-east"), "\(errors)")
  }

  @Test func `a single broker listens on 9092, as three do`() throws {
    #expect(try scratch.run(["init", "orders", "--no-secure", "--brokers", "1", "--zones", "us-east-1a"]).status == 0)
    let plan = try scratch.run(["plan", "orders"]).output
    #expect(
      plan.contains("  clients    kafka.orders.internal:9092 (PLAINTEXT)\n")
        && plan.contains("  ports      9092 for clients"),
      "\(plan)"
    )
  }
}
