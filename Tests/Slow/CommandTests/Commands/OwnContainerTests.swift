import Foundation
import TestSupport
import Testing

/// What `check` says about a user's own containers beside three brokers.
@Suite(.waiting) struct OwnContainerTests {
  private static let head = """
    cluster: ferry
    release: 8.3.2
    cluster_id: q1Sh3xWcT0mB7uYkLp9ZaA
    nodes: {count: 3, host: 'kafka-{id}.ferry.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}

    """
  private static let worker = "BOOTSTRAP_SERVERS: 'broker:29092', CONFIG_STORAGE_TOPIC: c, OFFSET_STORAGE_TOPIC: o"
  private static let safeWorker =
    worker + ["CONFIG", "OFFSET", "STATUS"].map { ", CONNECT_\($0)_STORAGE_REPLICATION_FACTOR: -1" }.joined()

  private func app(_ settings: String) -> String { "services: {app: {image: 'example/app:1', \(settings)}}\n" }

  private func run(_ command: [String], _ profile: String, upstream: String? = nil) throws -> String {
    let scratch = try Scratch()
    try scratch.write(Self.head + profile, to: "p.yaml")
    try scratch.write(
      "services: {broker: {image: 'confluentinc/cp-kafka:8.3.2'}, app: {image: 'example/app:1', \(upstream ?? "")}}",
      to: "own.yml"
    )
    let outcome = try scratch.run(command + ["p.yaml"] + (upstream == nil ? [] : ["--upstream", "own.yml"]))
    return outcome.errors + outcome.output
  }

  /// The severity of each error, and of each diagnostic that has the id.
  private func severity(of id: String, _ profile: String, upstream: String? = nil) throws -> String {
    try run(["check", "--json"], profile, upstream: upstream).matches(of: /"severity": "(\w+)",\s*"id": "([a-z-]+)"/)
      .filter { $0.2 == id || $0.1 == "error" }.map(\.1).joined(separator: " ")
  }

  @Test(arguments: [
    ("PASSWORD: '${LEDGER}'", "warning"), ("PASSWORD: $LEDGER", "warning"),
    ("PASSWORD: '${PASSWORD:?unset}'", "warning"),
    ("PASSWORD: '${ledger}'", "warning"), ("URL: 'jdbc:mysql://${DB:-db}/a'", "warning"),
    ("JMX_HOSTNAME: 'kafka-{id}'", "warning"),
    ("A: '${B}', B: b", "note"), ("A: '${KAFKA_HOME}/libs'", "note"), ("A: '$$2a$$10'", "note"),
    ("A: '/users/{id}'", "note"),
    ("A: '${env:X}'", ""), ("A: '${PORT:8080}'", ""), ("A: '${topic}'", ""), ("A: 'Outer$INNER'", ""),
    ("A: '^a.*$'", ""),
  ])
  func `a placeholder is a warning only if nothing can expand it`(variables: String, expected: String) throws {
    #expect(try severity(of: "literal-placeholder", app("environment: {\(variables)}")) == expected)
  }

  @Test(arguments: ["'${A:-hunter22}'", "$HUNTER22", #""user: a\npassword: hunter22\nservers: kafka:9092""#])
  func `no diagnostic prints a password`(value: String) throws {
    let printed = try run(["check"], app("\n  environment: {PASSWORD: \(value)}"))
    #expect(printed.contains("docs/extend.md#secrets") && !printed.lowercased().contains("hunter22"), "\(printed)")
  }

  @Test(arguments: [
    ("command: ['--kafka.server=kafka:9092']", "warning"), ("environment: {BROKERS: 'localhost:1234'}", "warning"),
    ("environment: {A: 'PLAINTEXT://broker:19092'}", "warning"),
    ("network_mode: host, command: -b broker:29092", "warning"),
    ("environment: {BROKERS: 'broker:29092,kafka2:9092'}", "note"), ("environment: {A: 'localhost:9092'}", "note"),
    ("network_mode: host, environment: {BROKERS: 'localhost:9092'}", ""),
    ("environment: {BROKERS: 'b.example.com:9092'}", ""),
    ("environment: {BROKER_URL: 'redis://localhost:6379'}", ""),
    ("command: --listen=localhost:9092 --kafka=broker:9092", ""),
  ])
  func `a broker address is checked in both kinds of service`(settings: String, expected: String) throws {
    #expect(try severity(of: "unreachable-broker", app(settings)) == expected)
    #expect(try severity(of: "unreachable-broker", "", upstream: settings) == expected)
  }

  @Test(arguments: [
    ("single-copies", worker, "", "warning"), ("single-copies", safeWorker, "", ""),
    ("single-copies", "CONNECT_CONFIG_STORAGE_TOPIC: c, CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1", "", "warning"),
    ("single-copies", "BOOTSTRAP_SERVERS: 'b.example.com:9092', CONFIG_STORAGE_TOPIC: c", "", ""),
    (
      "internal-topic", safeWorker,
      "topics: {c: {config: {cleanup.policy: compact}, partitions: 3}, o: {partitions: 3}}", "warning warning"
    ),
    ("internal-topic", safeWorker, "topics: {c: {config: {cleanup.policy: compact}, partitions: 1}}", ""),
    ("unreachable-worker", safeWorker, "", "warning"),
  ])
  func `a Connect worker is checked in both kinds of service`(
    id: String,
    variables: String,
    topics: String,
    expected: String
  ) throws {
    #expect(try severity(of: id, app("environment: {\(variables)}") + topics) == expected)
    #expect(try severity(of: id, topics, upstream: "environment: {\(variables)}") == expected)
  }

  @Test(arguments: [
    (worker, "warning"), (worker + ", HEAP_OPTS: -Xmx256m", ""), ("JAVA_OPTS: -Xmx2g", "note"), ("A: a", ""),
  ])
  func `a heap that Java won't get is reported`(variables: String, expected: String) throws {
    #expect(try severity(of: "heap-ignored", app("heap: 256m, environment: {\(variables)}")) == expected)
  }

  @Test(arguments: [
    ("no-restart-policy", "user: a", "note"), ("no-restart-policy", "restart: always", ""),
    ("docker-settings", "logging: {driver: json-file}", "warning"),
    ("docker-settings", "logging: {driver: json-file, options: {max-size: 1m}}", ""),
    ("not-on-node", "command: tail /var/lib/docker/containers/*/*.log", "warning"),
    ("not-on-node", "volumes: ['/var/lib/docker/containers:/logs:ro']", "note"),
  ])
  func `restarts and logs of a compose file's service are checked`(id: String, settings: String, expected: String)
    throws
  {
    #expect(try severity(of: id, "", upstream: settings) == expected)
  }

  @Test(arguments: [
    ("write_files: [{path: /etc/cron.d/a, content: '@daily root true'}]}", "warning"),
    ("runcmd: ['echo @daily true | crontab -']}", "warning"), ("runcmd: ['cp /a /etc/cron.daily/']}", "warning"),
    ("runcmd: ['crontab /a'], packages: [cronie]}", ""), ("runcmd: ['dnf install -y cronie', 'crontab /a']}", ""),
    ("runcmd: ['crontab /a']}\ninstance: {operating_system: ubuntu-24.04}", ""),
    ("runcmd: ['chmod 700 /etc/cron.d/']}", ""),
    ("write_files: [{path: /etc/agent, content: 'path /var/lib/docker/containers/*/*-json.log'}]}", "warning"),
  ])
  func `cloud-config that needs absent software is reported`(settings: String, expected: String) throws {
    #expect(try severity(of: "not-on-node", "cloud_config: {\(settings)") == expected)
  }

  @Test func `Docker's settings need rotation with json-file`() throws {
    let file =
      #"cloud_config: {write_files: [{path: /etc/docker/daemon.json, content: '{"log-driver": "json-file"}'}]}"#
    #expect(try run(["check"], file).contains("without rotation"))
  }

  @Test func `several lines and trailing slashes reach the compose file`() throws {
    let file = try run(
      ["compose", "--node", "1"],
      app(#"environment: {A: "a:\n  b: c\n"}, volumes: ['/proc/:/host/proc/:ro']"#)
    )
    #expect(file.contains("A: |\n        a:\n          b: c\n") && file.contains("['/proc:/host/proc:ro']"), "\(file)")
    #expect(try severity(of: "", app("volumes: ['/data/:/a/']")) == "error")
    #expect(try severity(of: "", #"services: {broker: {environment: {KAFKA_OPTS: "a\nb"}}}"#) == "error")
  }

  @Test(arguments: [
    ("hostname: a", "remove `hostname`"), ("labels: {a: b}", "remove `labels`"),
    ("ports: ['81:80']", "write `{port: 81, target: 80}`"),
    ("environment: [A=b]", "write each `- NAME=value`"), ("volumes: ['/a:/a:z']", "remove `z`"),
    ("volumes: ['./a:/a']", "the nodes don't have your files"),
  ])
  func `the help for Compose's syntax is about that syntax`(settings: String, help: String) throws {
    #expect(try run(["check"], app(settings)).contains("help: \(help)"))
  }

  @Test(arguments: [
    ("environment: {KARAPACE_BOOTSTRAP_URI: 'broker:29092', KARAPACE_REPLICATION_FACTOR: 1}", "note"),
    ("command: kafka-topics --replication-factor 1", "warning"),
    ("command: '! kafka-topics --replication-factor=1'", "warning"),
    (#"command: "kafka-topics --replication-factor \\\n  1""#, "warning"),
    (#"command: "kafka-topics --replication-factor\t1;""#, "warning"),
    (#"command: 'bash -c "kafka-topics --replication-factor \"1\""'"#, "warning"),
    (#"command: "kafka-topics\n// --replication-factor 1""#, ""),
    ("command: kafka-topics --replication-factor 1.5", ""),
    (#"command: 'echo "a // b"; kafka-topics --replication-factor 1</dev/null'"#, "warning"),
    ("command: kafka-topics --replication-factor $$1", ""), ("command: 'kafka-topics # --replication-factor 1'", ""),
    ("environment: {OPTS: -Dreplication.factor=1}", "note"), ("command: [topic, create, a, --replicas, '1']", "note"),
    ("environment: {BROKERS: 'b.example.com:9092', TOPIC_REPLICATION_FACTOR: 1}", "note"),
    ("environment: {TOPIC_REPLICATION_FACTOR: -1, TOPIC_MIN_INSYNC_REPLICAS: 1, REPLICAS: 1}", ""),
    ("environment: {BROKERS: 'broker:29092', CASSANDRA_REPLICATION_FACTOR: 1}", ""),
    ("environment: {CONNECT_CONFIG_STORAGE_TOPIC: c, CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1}", ""),
  ])
  func `one replica is found in both kinds of service`(settings: String, expected: String) throws {
    #expect(try severity(of: "topic-of-one-copy", app(settings)) == expected)
    #expect(try severity(of: "topic-of-one-copy", "", upstream: settings) == expected)
  }

  @Test(arguments: [
    ("b.bootstrap.servers=broker:29092\na->b.enabled=true\nreplication.factor = 1", "note"),
    (#"{"kafka": {"replicationFactor": "1"}}"#, "note"), ("[kafka]\nreplication_factor = 1 # dev", "note"),
    ("kafka:\n  replication:\n    factor: 1", "note"), ("ring: {replication_factor: 1}", ""),
    ("! replication.factor=1\n// replication.factor=1\n/*\nreplication.factor=1\n*/\na=b # replication.factor=1", ""),
  ])
  func `one replica in a file is a note`(file: String, expected: String) throws {
    #expect(try severity(of: "topic-of-one-copy", app("files: {/a: \(file.debugDescription)}")) == expected)
  }

  @Test(arguments: [
    ("topic-of-one-copy", "A: a", "note"), ("topic-of-one-copy", "KARAPACE_KARAPACE_REST: true", ""),
    ("topic-of-one-copy", "KARAPACE_REPLICATION_FACTOR: 10", ""),
    ("replication-factor", "KARAPACE_REPLICATION_FACTOR: 10", "note"),
  ])
  func `Karapace's default and too many replicas are reported`(id: String, variables: String, expected: String) throws {
    #expect(try severity(of: id, "services: {app: {image: 'a/karapace:4', environment: {\(variables)}}}") == expected)
  }

  @Test(arguments: [("/a", "note"), ("/data/connect-plugins", "note"), ("/a, /connect-plugins/", "")])
  func `a plugin path without the plugin directory is reported`(path: String, expected: String) throws {
    let profile = "services: {connect: {environment: {CONNECT_PLUGIN_PATH: '\(path)'}}}"
    #expect(try severity(of: "list-replaced", profile) == expected)
  }

  @Test(arguments: [
    ("environment: {AWS_REGION: a}", "policies: [A]", "note"), ("files: {/a: 'type: aws_s3'}", "profile: a", "note"),
    ("command: copy s3://a", "policies: [A]", "note"), ("command: copy s3://a", "", ""),
    ("command: copy s3://a", "policies: [A], metadata_hop_limit: 2", ""),
    ("command: copy s3://a, network_mode: host", "policies: [A]", ""),
    ("environment: {AWS_SHARED_CREDENTIALS_FILE: /a}", "policies: [A]", ""),
    ("environment: {DB: db.aws.example.com}", "policies: [A]", ""),
  ])
  func `a service that can't get the role is reported`(settings: String, instance: String, expected: String) throws {
    #expect(try severity(of: "role-out-of-reach", app(settings) + "instance: {\(instance)}") == expected)
  }

  @Test func `a secured cluster is not told to raise the hop limit`() throws {
    let profile = "instance: {policies: [A]}\nservices: {connect: {on: [1]}}\n"
    #expect(try run(["check"], profile + "security: {}").contains("help: give the service its own AWS credentials"))
    #expect(try severity(of: "role-out-of-reach", profile) == "note")
  }

  @Test(arguments: [
    ("environment: {KAFKA_HEAP_OPTS: -Xms1g -Xmx8G}", "note"),
    ("command: [java, '-XX:MaxHeapSize=8192m']", "note"),
    ("command: java -Xmx8g -Xmx64m", ""), ("environment: {JAVA_TOOL_OPTIONS: -Xmx8g, JAVA_OPTS: -Xmx65536k}", ""),
    ("command: java -Xmx99999999999999999g", ""),
  ])
  func `-Xmx counts toward the node's memory`(settings: String, expected: String) throws {
    #expect(try severity(of: "heaps-too-large", app(settings)) == expected)
    #expect(try severity(of: "heaps-too-large", "", upstream: settings) == expected)
  }

  @Test func `-Xmx counts in the plan and against a limit, but changes no compose file`() throws {
    let profile = app(#"files: {/jvm.options: "-Xmx300m\n#-Xmx1g"}"#)
    #expect(try run(["plan"], profile).contains("app 300"))
    #expect(try !run(["compose", "--node", "1"], profile).contains("JAVA_TOOL_OPTIONS"))
    #expect(try severity(of: "memory-limit", "", upstream: "mem_limit: 200m, command: java -Xmx300m") == "note")
  }

  @Test(arguments: [
    ("stranger-asks", "servers=broker:29092", "note"), ("stranger-asks", "servers=broker:9094 # broker:29092", ""),
    ("unreachable-broker", "servers=broker:39092", "note"), ("unreachable-broker", "servers=broker:29092", ""),
  ])
  func `a secured cluster's closed port is found in a file`(id: String, file: String, expected: String) throws {
    #expect(try severity(of: id, app("files: {/a: '\(file)'}") + "security: {}") == expected)
  }

  @Test(arguments: [
    ("7.5.0", "command: [connect-mirror-maker, /a]", "note"), ("5.0.0", "command: kafka-mirror-maker", "warning"),
    ("7.5.0", "on: [1]", "error"), ("7.5.0", "command: sh /a, files: {/a: kafka-server-start /b}", "error"),
  ])
  func `only a server needs the cluster's release`(tag: String, settings: String, expected: String) throws {
    let profile = "services: {app: {image: 'confluentinc/cp-kafka:\(tag)', \(settings)}}"
    #expect(try severity(of: "other-release", profile) == expected)
  }

  @Test func `MirrorMaker is neither a server nor a Connect worker`() throws {
    let settings = "command: connect-mirror-maker /a, environment: {\(Self.worker)}"
    #expect(try severity(of: "unreachable-worker", app(settings)) == "")
    let second = "user: a}, copier: {image: 'confluentinc/cp-kafka:7.5.0', \(settings)"
    #expect(try severity(of: "other-release", "", upstream: second) == "note")
  }

  @Test(arguments: ["entrypoint: /bin/sh", "cap_add: [NET_ADMIN]"])
  func `the help for a key that needs a compose file doesn't lead in a circle`(setting: String) throws {
    #expect(try run(["check"], app(setting)).contains("define it and the broker in a compose file"))
    let printed = try run(["check"], "", upstream: "ports: ['81:80'], \(setting)")
    #expect(printed.contains("can do without") && printed.contains("publish it on `0.0.0.0`"))
  }

  @Test func `other tools' names are accepted, and an image without a tag is the only error`() throws {
    #expect(try severity(of: "", app("environment: {discovery.type: a, CONSOLE-URL: b}")) == "")
    #expect(try severity(of: "", "services: {schema-registry-ui: {image: 'a/ui:1'}}") == "")
    #expect(try severity(of: "", "services: {broker: {environment: {a.b: c}}}") == "error")
    #expect(try severity(of: "", "services: {akhq: {image: a/akhq}}") == "error")
  }
}
