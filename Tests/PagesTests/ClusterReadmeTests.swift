import Foundation
import TestSupport
import Testing

/// The generated README of a cluster.
@Suite(.waiting) struct ClusterReadmeTests {
  private func readme(_ profile: String) throws -> String {
    let scratch = try Scratch()
    try scratch.write(profile, to: "profiles/c.yaml")
    let outcome = try scratch.run(["render", "c"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    return try scratch.read("output/shop/README.md")
  }

  private static let one = "cluster: shop\nrelease: 5.3.1\nnodes: {count: 1, host: kafka.internal}\n"
  private static let three = """
    cluster: shop
    release: 8.3.0
    nodes: {count: 3, host: 'kafka-{id}.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}

    """

  @Test func `pasting is in the open`() throws {
    let text = try readme(
      Self.three + "delivery: [launch-template]\nidentity: volume\nroute53: {zone_id: Z0123456789}\n"
    )
    let launch = try #require(text.firstMatch(of: #/(?s)^.*?<details>/#)).0
    #expect(launch.contains("User data | Paste `brokers/user-data.gz.base64`"))
  }

  @Test(arguments: ["alarms: {email: ops@example.com}", "backup: {days: 7}"])
  func `the README names a missing protection`(line: String) throws {
    let key = "`\(line.prefix { $0 != " " }) {"
    #expect(try readme(Self.three).contains(key) && !readme(Self.three + line).contains(key))
  }

  @Test func `the README lists the hosts that this cluster's nodes connect to`() throws {
    let (plain, more) = (try readme(Self.one), try readme(Self.three + "alarms: {email: ops@example.com}\n"))
    for host in ["`monitoring.", "`cloudformation.us-east-1.amazonaws.com`", "`pkg-containers.githubusercontent.com`"] {
      #expect(more.contains(host) && !plain.contains(host), "\(host)")
    }
    #expect(plain.contains("`auth.docker.io`") && plain.contains("`github.com`"))
  }

  @Test func `clients are given one listener, which is not the inter-broker one`() throws {
    let three = try readme(Self.three)
    let servers = "kafka-1.internal:9092,kafka-2.internal:9092,kafka-3.internal:9092"
    #expect(three.contains("use these bootstrap servers, without TLS or a password:\n\n    \(servers)\n"))
    #expect(three.contains("| 29092 | Kafka, listener PLAINTEXT | clients, nodes |"))
    #expect(
      try readme(Self.three + "security: {}\n").contains(
        "use these bootstrap servers, with SASL_SSL and a user's login:\n\n    kafka-1.internal:9094,"
      )
    )
    #expect(try readme(Self.one).contains("without TLS or a password:\n\n    kafka.internal:29092\n"))
  }

  @Test func `a secured cluster without users has a README too`() throws {
    let text = try readme(Self.three + "security: {users: {}}\n")
    #expect(text.contains(" `security.users` in the profile is empty, so no application can connect yet."))
  }

  @Test func `the paste steps list all tags`() throws {
    let text = try readme(Self.three + "delivery: [launch-template]\ncluster_id: 4L6g3nShT-eMCtK--X86sw\n")
    #expect(
      text.contains(
        "| `kafka-cluster` = `shop`, `kafka-cluster-id` = `4L6g3nShT-eMCtK--X86sw` and `kafka-broker-id` = the broker id"
      )
    )
  }

  /// The bold title of each numbered step.
  private func steps(in text: String) -> [Substring] { text.matches(of: #/\n\*\*Step \d+: (.+?)\.\*\*/#).map(\.1) }

  @Test func `the steps for an Auto Scaling group create it, and keep the tags off the root volume`() throws {
    let text = try readme(
      Self.three + "delivery: [launch-template]\nidentity: volume\nroute53: {zone_id: Z0123456789}\n"
    )
    #expect(
      steps(in: text) == ["Prepare", "Paste", "Start", "Check"] && text.contains("| In the Auto Scaling group |")
    )
    #expect(text.contains("| Tags of instances | `kafka-cluster` = `shop` |") && !text.contains("empty data volume"))
  }

  @Test func `the steps for plain instances include DNS, and warn that a replacement starts empty`() throws {
    let text = try readme(Self.three + "delivery: [launch-template]\n")
    #expect(text.contains("writes the DNS records") && text.contains("would not get the data volume"))
  }

  @Test(arguments: ["terraform", "cloudformation", "launch-template"], ["fixed", "volume"])
  func `the README refers only to files that exist`(delivery: String, identity: String) throws {
    let scratch = try Scratch()
    try scratch.write(
      Self.three + "delivery: [\(delivery)]\nidentity: \(identity)\ndata: {claim: true}\n",
      to: "c.yaml"
    )
    #expect(try scratch.run(["render", "c.yaml"]).status == 0)
    let paths = try scratch.read("output/shop/README.md").matches(
      of: #/`((?:iam|autoscaling|terraform|broker[^`/]*)(?:/[^`]*)?)`/#
    )
    #expect(!paths.isEmpty)
    for path in paths { #expect(scratch.exists("output/shop/\(path.1.replacing("-ID", with: "-1"))"), "\(path.1)") }
  }

  @Test func `a listener that advertises the private IP address needs no host name`() throws {
    let text = try readme(Self.one + "listeners: [{name: PLAINTEXT, port: 9092, advertise: local-ipv4}]\n")
    #expect(text.contains("connect to the private IP address of any broker, on port 9092"))
  }

  @Test func `clients of Schema Registry get a certificate`() throws {
    let text = try readme(Self.three + "security: {}\n")
    #expect(text.contains("    curl --cacert ca.pem --cert client.pem https://kafka-1.internal:8085/subjects\n"))
    #expect(text.contains("| 8085 | schema-registry, by TLS with a certificate | clients, nodes |"))
  }

  @Test(arguments: ["bash", "zsh"]) func `every command is valid in bash and zsh`(_ shell: String) throws {
    let scratch = try Scratch()
    let pasted = "delivery: [launch-template]\ndata: {claim: true}\nbackup: {days: 7}\n"
    for profile in [Self.one, Self.three, Self.three + "security: {}\n", Self.three + pasted] {
      let commands = try readme(profile).split(separator: "\n").filter { $0.hasPrefix("    ") }
      try scratch.write(commands.map { $0.dropFirst(4) }.joined(separator: "\n") + "\n", to: "commands")
      let outcome = try scratch.shell("\(shell) -n commands")
      #expect(outcome.status == 0, "\(outcome.errors)")
    }
  }

  @Test func `the command that creates the CA works`() throws {
    let security = "security: {authority_file: /etc/authority.pem}\n"
    let text = try readme(Self.one.replacing("5.3.1", with: "8.3.0") + security)
    let scratch = try Scratch()
    let blocks = text.split(separator: "\n\n").filter { $0.hasPrefix("    ") }.map(String.init)
    let making = try #require(blocks.first { $0.contains("openssl req") })
    let made = try scratch.shell(
      "set -e\n\(making)\ncd output/shop/secrets\nopenssl pkey -in authority.pem -noout\nopenssl x509 -in authority.pem -noout -text"
    )
    #expect(made.status == 0, "\(made.errors)")
    #expect(made.output.contains("CA:TRUE") && made.output.contains("Certificate Sign"))
  }
}
