import Findings
import TestSupport
import Testing
import YAML

@testable import Profile

/// The one table of keys.
@Suite struct SchemaTests {
  /// What is found about a profile that has a value at a path of the table.
  private static func findings(_ path: String, _ value: String) throws -> [Finding] {
    var document = """
      cluster: dev
      release: 8.3.0
      nodes: \(path.contains("nodes[]") ? "[{id: 1, host: k.example}]" : "{count: 1, host: k.example}")
      listeners: [{name: A, port: 9092}]

      """
    if path.hasPrefix("services.*.") {
      document += "services: {broker: {\(path.contains("ports[]") ? "ports: [{port: 1}]" : "")}}\n"
    }
    if path.hasPrefix("security.users.*[]") {
      // An item is about one resource, which some keys say and others need.
      let item = ["prefix", "operations"].contains { path.hasSuffix($0) } ? "topic: a" : ""
      document += "security: {users: {some: [{\(path.hasSuffix("cluster") ? "operations: [Describe]" : item)}]}}\n"
    }
    var diagnostics = Diagnostics()
    let concrete = path.replacing("[]", with: "[0]").replacing("services.*", with: "services.broker")
      .replacing("environment.*", with: "environment.A").replacing("subnets.*", with: "subnets.eu-west-1a")
      .replacing("*", with: "some")
    let node = try #require(Node.parse(Source(name: "t.yaml", text: document), into: &diagnostics))
    let changed = try #require(Override("\(concrete)=\(value)", into: &diagnostics)).applied(
      to: node,
      into: &diagnostics
    )
    _ = Profile.read(changed, into: &diagnostics)
    return diagnostics.findings
  }

  // A profile is laid over the one that it extends before it is read.
  @Test(arguments: Schema.paths.filter { $0 != "extends" })
  func `a key that nobody reads would be taken without a word, whatever it has`(_ path: String) throws {
    #expect(try Self.findings(path, "[[[]]]") != [])
  }

  @Test(arguments: Schema.entries.compactMap { entry in entry.key.example.map { (entry.path, $0) } })
  func `each example is taken`(_ path: String, _ example: String) throws {
    #expect(try Self.findings(path, example) == [])
  }

  /// A row is `| key | says | default |`.
  @Test func `docs/profile.md has a row for each key, with the default that holds`() {
    let rows = Schema.reference.split(separator: "\n").dropFirst(2).map { $0.split(separator: " | ") }
    #expect(rows.map { "\($0[0])" } == Schema.paths.map { "| `\($0)`" })
    for (row, entry) in zip(rows, Schema.entries) {
      let key = entry.key
      let text = key.standard?.scalar.map { Int($0.text) == nil ? "`\($0.text)` |" : "\($0.text) |" }
      let said = String(row[2])
      #expect(said == (key.need == nil ? text ?? said : "required |") && (key.need == nil) == (said != "required |"))
    }
  }

  /// Every profile of this target's tests is set against the schema too, by `expect` and `profile`.
  @Test(.enabled(if: SchemaValidator.shared != nil, "needs Python's jsonschema"))
  func `a schema that takes everything, or nothing, would be noticed`() throws {
    let validator = try #require(SchemaValidator.shared)
    func fault(_ text: String) throws -> String {
      var diagnostics = Diagnostics()
      return try validator.fault(of: try #require(Node.parse(Source(name: "t.yaml", text: text), into: &diagnostics)))
    }
    #expect(try fault("cluster: a\nrelease: 8.3.0\nnodes: {count: 1, host: k.example}\n") == "")
    #expect(try fault("cluster: a\nrelease: 8.3\nnodes: {count: 1, host: k.example}\n").contains("8.3 is not valid"))
    #expect(try fault("cluster: a\nrelease: 8.3.0\nnodes: {host: k.example}\n").contains("'count' is a required"))
    #expect(try fault("extends: a.yaml\nnodes: {host: k.example}\n") == "")
  }

  @Test(arguments: [
    ("", "key_name"), ("", "port"), ("", "zone"), ("instance", "lifecycle_hook"), ("instance", "mount"),
    ("data", "iops"), ("checkout", "device"), ("network", "encrypted"),
  ])
  func `a key that is known elsewhere is told where it belongs`(_ section: String, _ key: String) {
    let text = section.isEmpty ? "«\(key)»: 1\n" : "\(section): {«\(key)»: 1}\n"
    expect(minimal + text, gives: .error("unknown-key"))
  }

  @Test func `a key that is nearly one that is missing is that one, and what stands there is read`() {
    expect(
      "«clustr»: dev\n«relase»: 5.3.1\nnodes: {«cuont»: «x», host: k.example}\n",
      gives: .error("unknown-key"),
      .error("unknown-key"),
      .error("unknown-key"),
      .error("wrong-type")
    )
  }

  @Test func `of two slips for one key only the first is read as it`() {
    expect(
      "«clustr»: dev\n«clustre»: Bad\nrelease: 5.3.1\nnodes: {count: 1, host: k.example}\n",
      gives: .error("unknown-key"),
      .error("unknown-key")
    )
  }

  // MARK: One cause, one error

  @Test func `keys that stand beside the key that they belong below are one mistake`() {
    expect(
      "cluster: dev\nrelease: 5.3.1\nnodes:\n«count»: 1\nhost: k.example\ninstance:\n  type: m5.large\n",
      gives: .error("bad-indentation")
    )
  }

  @Test func `keys without the one that they belong below are one mistake`() {
    expect("cluster: dev\nrelease: 5.3.1\n«count»: 1\nhost: k.example\n", gives: .error("bad-indentation"))
  }

  @Test func `what is indented in thought is checked too`() {
    expect(minimal + "data:\n«device»: «/dev/xvdf»\n", gives: .error("bad-indentation"), .error("bad-device"))
  }

  // MARK: The right form

  @Test(arguments: [
    "data: {volume: {size: «100GB»}}", "data: {volume: {throughput: «250 MB»}}", "data: {volume: {size: «1TB»}}",
    "data: {volume: {size: «512000MiB»}}", "data: {volume: {throughput: «1GB»}}",
    "nodes: {count: «3x», host: k.example}",
  ])
  func `a number with its unit is shown without`(_ text: String) {
    expect(
      (text.hasPrefix("nodes") ? "cluster: dev\nrelease: 5.3.1\n" : minimal) + text + "\n",
      gives: .error("wrong-type")
    )
  }

  @Test func `a value that is wrong in a list too gets an example`() {
    expect(minimal + "network: {clients: «10.0.0.0»}\n", gives: .error("wrong-type"))
  }

  @Test func `an amount that a key can't have isn't proposed`() {
    expect(minimal + "data: {volume: «1TB»}\n", gives: .error("wrong-type"))
    expect(minimal + "data: {volume: {size: «70368744177663PB»}}\n", gives: .error("wrong-type"))
    expect(minimal + "data: {volume: {iops: «3k»}}\n", gives: .error("wrong-type"))
  }

  @Test(arguments: [
    ("kafka-{id}.example:9092", "kafka-{id}.example"), ("kafka.example:9092", "kafka.example"),
    ("https://kafka.example/", "kafka.example"),
  ])
  func `of an address only the name is a host`(_ address: String, _ name: String) {
    expect("cluster: dev\nrelease: 5.3.1\nnodes: {count: 1, host: «'\(address)'»}\n", gives: .error("bad-host-name"))
  }

  @Test func `one value in the place of a list is shown in a list`() {
    expect(
      minimal + "network: {clients: «10.0.0.0/16»}\ndelivery: «terraform»\nlisteners: «9092»\n"
        + "cloud_config: {packages: «jq»}\nservices: {broker: {on: «1»}}\n",
      gives: .error("wrong-type"),
      .error("wrong-type"),
      .error("wrong-type"),
      .error("wrong-type"),
      .error("wrong-type")
    )
  }

  @Test func `a word for a boolean is shown as one`() {
    expect(minimal + "lifecycle_hook: «yes»\n", gives: .error("wrong-type"))
  }
}
