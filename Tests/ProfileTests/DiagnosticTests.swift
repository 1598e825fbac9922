import Diagnostics
import TestSupport
import Testing

/// One test for each diagnostic that needs only the profile.
@Suite struct DiagnosticTests {
  // MARK: Keys

  @Test func `the cluster name is required`() {
    expect("«r»elease: 5.3.1\nnodes: {count: 1, host: kafka.example.com}\n", gives: .error("missing-key"))
  }

  @Test func `the release is required`() {
    expect("«c»luster: dev\nnodes: {count: 1, host: kafka.example.com}\n", gives: .error("missing-key"))
  }

  @Test func `the nodes key is required`() {
    expect("«c»luster: dev\nrelease: 5.3.1\n", gives: .error("missing-key"))
  }

  @Test func `every missing key is reported in one run`() {
    expect("«d»ata: {}\n", gives: .error("missing-key"), .error("missing-key"), .error("missing-key"))
  }

  @Test func `a pattern needs a count`() {
    expect("cluster: dev\nrelease: 5.3.1\nnodes: «{»host: kafka.example.com}\n", gives: .error("missing-key"))
  }

  @Test func `a pattern needs a host name`() {
    expect("cluster: dev\nrelease: 5.3.1\nnodes: «{»count: 1}\n", gives: .error("missing-key"))
  }

  @Test func `a listed node needs an ID`() {
    expect("cluster: dev\nrelease: 5.3.1\nnodes:\n- «h»ost: kafka.example.com\n", gives: .error("missing-key"))
  }

  @Test func `a listed node needs its host name`() {
    expect(
      "cluster: dev\nrelease: 5.3.1\nnodes:\n- {id: 1, host: a.example}\n- «i»d: 2\n",
      gives: .error("missing-key")
    )
  }

  @Test func `a listener needs its name`() {
    expect(minimal + "listeners:\n- «p»ort: 9092\n", gives: .error("missing-key"))
  }

  @Test func `a listener needs its port`() {
    expect(minimal + "listeners:\n- «n»ame: PLAINTEXT\n", gives: .error("missing-key"))
  }

  @Test func `a misspelled key gets a suggestion`() {
    expect(minimal + "«servces»: [broker]\n", gives: .error("unknown-key"))
  }

  @Test func `an unknown key with no close match gets the list of valid keys`() {
    expect(minimal + "checkout: {«xyzzy»: 1}\n", gives: .error("unknown-key"))
  }

  @Test func `a key is only valid in its own section`() {
    expect(minimal + "data: {«type»: gp3}\n", gives: .error("unknown-key"))
  }

  @Test func `every unknown key is reported in one run`() {
    expect(
      minimal + "«brokr»: {}\ndata: {«mout»: /data}\nlisteners: [{name: A, port: 1, «prot»: SSL}]\n",
      gives: .error("unknown-key"),
      .error("unknown-key"),
      .error("unknown-key")
    )
  }

  // MARK: Types

  @Test(arguments: ["«text»\n", "«[»a]\n", "«~»\n"])
  func `a profile is a mapping`(_ profile: String) {
    expect(profile, gives: .error("wrong-type"))
  }

  @Test func `nodes can't be just a number`() {
    expect("cluster: dev\nrelease: 5.3.1\nnodes: «3»\n", gives: .error("wrong-type"))
  }

  @Test func `services can't be a string`() {
    expect(minimal + "services: «broker»\n", gives: .error("wrong-type"))
  }

  @Test func `a list of services can't contain settings`() {
    expect(minimal + "services: [zookeeper, «{»broker: {heap: 1g}}]\n", gives: .error("wrong-type"))
  }

  @Test(arguments: ["data", "data: {volume: ", "instance", "checkout", "broker", "cloud_config"])
  func `a section is a mapping`(_ section: String) {
    let isInner = section.hasSuffix(" ")
    expect(minimal + (isInner ? "data: {volume: «[»]}\n" : "\(section): «[»]\n"), gives: .error("wrong-type"))
  }

  @Test(arguments: ["cloud_config: {runcmd: «{»a: b}}", "cloud_config: {write_files: «~»}", "delivery: «~»"])
  func `a key that expects a list rejects other types`(_ text: String) {
    expect(minimal + text + "\n", gives: .error("wrong-type"))
  }

  @Test(arguments: ["instance: {type: «[»]}", "data: {device: «{»}}", "broker: {log.dirs: «[»a, b]}"])
  func `a key that expects a string rejects collections`(_ text: String) {
    expect(minimal + text + "\n", gives: .error("wrong-type"))
  }

  @Test(arguments: ["x", "1.5", "'1'", "1e3", "99999999999999999999", "''", "true", "0b1"])
  func `a port must be an unquoted integer`(_ text: String) {
    expect(minimal + "listeners: [{name: A, port: «\(text)»}]\n", gives: .error("wrong-type"))
  }

  @Test(arguments: ["yes", "1", "'true'"])
  func `encrypted accepts only true or false`(_ text: String) {
    expect(minimal + "data: {volume: {encrypted: «\(text)»}}\n", gives: .error("wrong-type"))
  }

  @Test(arguments: ["true", "FALSE", "yes", "No", "on", "y"])
  func `a name that YAML parsers read as a boolean needs quotes`(_ text: String) {
    expect("cluster: «\(text)»\nrelease: 5.3.1\nnodes: {count: 1, host: a.example}\n", gives: .error("wrong-type"))
  }

  @Test func `a key without a value is an error`() {
    expect(minimal + "instance:\n  type: «~»\n", gives: .error("missing-value"))
  }

  @Test(arguments: [#""a\nb""#, #""a\0b""#, #""\e[31m""#, #""a\tb""#, #""\x7f""#, #""\x9b""#])
  func `control characters are rejected in settings`(_ text: String) {
    expect(minimal + "broker: {compression.type: «\(text)»}\n", gives: .error("control-character"))
  }

  // MARK: Ranges

  @Test(arguments: [
    "nodes: {count: «0», host: k.example}", "nodes: {count: «1001», host: k.example}",
    "nodes: {count: «-1», host: k.example}", "nodes: {count: 1, first_id: «-1», host: k.example}",
    "nodes: {count: 1, first_id: «2147483648», host: k.example}", "nodes: [{id: «2147483648», host: k.example}]",
  ])
  func `a node count or ID out of range is rejected`(_ text: String) {
    expect("cluster: dev\nrelease: 5.3.1\n\(text)\n", gives: .error("out-of-range"))
  }

  @Test(arguments: [
    "listeners: [{name: A, port: «0»}]", "listeners: [{name: A, port: «65536»}]", "data: {volume: {size: «0»}}",
    "data: {volume: {size: «65537»}}", "data: {volume: {iops: «99»}}", "data: {volume: {iops: «256001»}}",
    "data: {volume: {throughput: «124»}}", "data: {volume: {throughput: «2001»}}",
    "instance: {metadata_hop_limit: «0»}", "instance: {metadata_hop_limit: «65»}", "services: {broker: {on: [«-1»]}}",
  ])
  func `a number out of range is rejected`(_ text: String) {
    expect(minimal + text + "\n", gives: .error("out-of-range"))
  }

  @Test(arguments: ["512", "0m", "1.5g", "-1g", "+1g", "1t", "m", "g", "512 m", "512mb", "99999999999999999999g", "１g"])
  func `a memory size must be an integer with a unit`(_ text: String) {
    expect(
      minimal + "services: {broker: {heap: «\(text)»}}\ninstance: {memory: «\(text)»}\n",
      gives: .error("bad-memory"),
      .error("bad-memory")
    )
  }

  @Test func `an unknown value gets a suggestion`() {
    expect(minimal + "instance: {operating_system: «amazon-linux-2024»}\n", gives: .error("unknown-value"))
  }

  @Test func `an unknown value with no close match gets the list of valid values`() {
    expect(
      minimal + "data: {volume: {type: «standard»}}\nlisteners: [{name: A, port: 1, protocol: «HTTP»}]\n",
      gives: .error("unknown-value"),
      .error("unknown-value")
    )
  }

  @Test(arguments: ["kafka", "1000:", ":0", "1:2:3", "-1", "+1", "1:+1", "4294967295", "4294967296", "1 :1", "1.0"])
  func `the data owner must be numeric`(_ text: String) {
    expect(minimal + "data: {owner: «'\(text)'»}\n", gives: .error("bad-owner"))
  }

  // MARK: Nodes, listeners and services

  @Test(arguments: ["«[»]", "«{»}"])
  func `empty services are rejected`(_ services: String) {
    expect(minimal + "services: \(services)\n", gives: .error("no-services"))
  }

  @Test func `an empty list of nodes is rejected`() {
    expect("cluster: dev\nrelease: 5.3.1\nnodes: «[»]\n", gives: .error("no-nodes"))
  }

  @Test func `an empty list of listeners is rejected`() {
    expect(minimal + "listeners: «[»]\n", gives: .error("no-listeners"))
  }

  @Test(arguments: ["kafka-{number}.example", "kafka-{ID}.example", "kafka-{id.example", "kafka-id}.example", "{}"])
  func `the broker ID is the only placeholder allowed in a host name`(_ text: String) {
    expect("cluster: dev\nrelease: 5.3.1\nnodes: {count: 1, host: «'\(text)'»}\n", gives: .error("unknown-placeholder"))
  }

  @Test(arguments: ["localhost", "LocalHost", "localhost.localdomain"])
  func `localhost is rejected as a node's host name`(_ name: String) {
    expect("cluster: dev\nrelease: 5.3.1\nnodes: {count: 1, host: «\(name)»}\n", gives: .error("localhost-name"))
  }

  // MARK: cloud-config

  @Test(arguments: ["«t»ext", "«{»content: x}", "«[»/a]"])
  func `a file needs a path`(_ item: String) {
    expect(minimal + "cloud_config:\n  write_files:\n  - {path: /etc/motd}\n  - \(item)\n", gives: .error("bad-file"))
  }

  @Test(arguments: [
    "/etc/kafka-node/node.env", "/usr/sbin/kafka-node", "/etc/systemd/system/kafka-node.service",
    "/etc/systemd/system/docker.service.d/kafka-node.conf", "/opt/kafka-node/docker-compose.yml",
    "/etc/systemd/system/kafka-node-boot.service",
  ])
  func `a file can't overwrite a generated file`(_ path: String) {
    expect(minimal + "cloud_config: {write_files: [{path: «\(path)»}]}\n", gives: .error("taken-path"))
  }

  @Test func `a path that only shares a prefix with a generated file is accepted`() {
    expect(minimal + "cloud_config: {write_files: [{path: /etc/systemd/system/kafka-node-exporter.service}]}\n")
  }

  @Test(arguments: ["etc/motd", "/etc//kafka-node/node.env", "/etc/./motd", "/etc/../motd", "/"])
  func `a file path must be absolute and normalized`(_ path: String) {
    expect(minimal + "cloud_config: {write_files: [{path: «\(path)»}]}\n", gives: .error("bad-path"))
  }

  @Test(arguments: ["/srv/kafka", "/srv/kafka/x"])
  func `a file inside the mount point is rejected`(_ path: String) {
    expect(
      minimal + "data: {mount: /srv/kafka}\ncloud_config: {write_files: [{path: «\(path)»}]}\n",
      gives: .error("path-below-mount")
    )
  }

  @Test(arguments: ["«[»]", "«1»", "«{»a: b}", "«[»sleep, 5]", "«~»", "«true»"])
  func `a command must be a string or a list of strings`(_ item: String) {
    expect(minimal + "cloud_config:\n  runcmd:\n  - \(item)\n", gives: .error("bad-command"))
  }

  @Test(arguments: [
    "fs_setup", "disk_setup", "mounts", "bootcmd", "power_state", "disable_ec2_metadata", "manual_cache_clean",
  ])
  func `a harmful cloud-config key is rejected with a reason`(_ key: String) {
    expect(minimal + "cloud_config: {«\(key)»: []}\n", gives: .error("refused-key"))
  }

  @Test func `users must include the default user`() {
    expect(minimal + "cloud_config: {«users»: [{name: ann}]}\n", gives: .error("no-default-user"))
  }

  // MARK: Error recovery

  @Test func `an invalid value doesn't prevent further checks`() {
    expect(
      minimal + "data: {volume: {type: io2, iops: «1»}}\nlisteners: [{name: «a», port: 1}, {name: B, port: 2}]\n",
      gives: .error("out-of-range"),
      .error("bad-listener-name")
    )
  }

  @Test func `long values are truncated in messages`() {
    let long = String(repeating: "x", count: 1000)
    expect(minimal + "«\(long)»: 1\n", gives: .error("unknown-key"))
    expect(minimal + "data: {mount: «\(long)»}\n", gives: .error("bad-mount"))
  }

  // MARK: Delivery

  @Test(arguments: ["a#b", " a", "a ", "aws:name", "AWS:name", "a\\b", "${a}"])
  func `a tag key must be valid for AWS`(_ key: String) {
    expect(minimal + "instance: {tags: {«'\(key)'»: x}}\n", gives: .error("bad-tag-key"))
  }

  @Test(arguments: ["Name", "kafka-cluster", "kafka-cluster-id", "kafka-broker-id"])
  func `generated tags can't be overridden`(_ key: String) {
    expect(minimal + "instance: {tags: {«\(key)»: x}}\n", gives: .error("owned-tag"))
  }

  @Test func `a tag value over 256 characters is rejected`() {
    let value = String(repeating: "a", count: 257)
    expect(minimal + "instance: {tags: {a: «\(value)»}}\n", gives: .error("bad-tag-value"))
  }

  @Test func `more tags than EC2 allows are rejected`() {
    let tags = (0..<48).map { $0 == 45 ? "«t\($0)»: x" : "t\($0): x" }.joined(separator: ", ")
    expect(minimal + "instance: {tags: {\(tags)}}\n", gives: .error("too-many-tags"))
  }

  @Test func `a profile that leaves no tag for backups gets a warning`() {
    let tags = (0..<45).map { $0 == 44 ? "«t\($0)»: x" : "t\($0): x" }.joined(separator: ", ")
    expect(minimal + "instance: {tags: {\(tags)}}\n", gives: .warning("too-many-tags"))
  }

  @Test func `the cluster ID counts toward the tag limit`() {
    let tags = (0..<47).map { $0 == 44 ? "«t\($0)»: x" : "t\($0): x" }.joined(separator: ", ")
    expect(
      minimal + "cluster_id: 4L6g3nShT-eMCtK--X86sw\ninstance: {tags: {\(tags)}}\n",
      gives: .error("too-many-tags")
    )
  }

  @Test func `an unknown delivery method is rejected`() {
    expect(minimal + "delivery: [launch-template, «terrafrom»]\n", gives: .error("unknown-value"))
  }

  @Test(arguments: [
    ("nodes", "nodes: «[»#]\n"), ("services", "services: «[»#]\n"),
    ("services.broker.on", "services: {broker: {on: «[»#]}}\n"),
    ("delivery", "delivery: «[»#]\n"), ("cloud_config.packages", "cloud_config: {packages: «[»#]}\n"),
    ("network.clients", "network: {clients: «[»#]}\n"), ("listeners", "listeners: «[»#]\n"),
  ])
  func `a list over the item limit is rejected`(_ path: String, _ text: String) {
    let items = String(repeating: "1,", count: 1_001)
    let head = path == "nodes" ? "cluster: dev\nrelease: 5.3.1\n" : minimal
    expect(head + text.replacing("#", with: items), gives: .error("too-many-items"))
  }

  @Test(arguments: [
    "broker: «{»#}\n", "services: {broker: {environment: «{»#}}}\n", "instance: {tags: «{»#}}\n",
    "network: {subnets: «{»#}}\n", "services: «{»#}\n", "cloud_config: «{»#}\n",
  ])
  func `a mapping over the item limit is rejected`(_ text: String) {
    let items = (0...1_000).map { "a\($0): 1," }.joined()
    expect(minimal + text.replacing("#", with: items), gives: .error("too-many-items"))
  }

  @Test(.timeLimit(.minutes(10)), arguments: ["", "data", "instance", "checkout", "network", "route53"])
  func `the diagnostics are capped for a profile full of unknown keys`(_ path: String) {
    let indent = path.isEmpty ? "" : "  "
    let keys = (0..<1_000).map { "\(indent)mount\($0): 1\n" }.joined()
    let diagnostics = diagnostics(Array((minimal + (path.isEmpty ? "" : "\(path):\n") + keys).utf8))
    #expect(diagnostics.count == 101)
    #expect(diagnostics.last?.id == "more-findings")
    #expect(diagnostics.last?.description.hasPrefix(path.isEmpty ? "104:" : "105:") == true)
  }
}
