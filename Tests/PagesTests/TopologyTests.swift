import Foundation
import TestSupport
import Testing

@testable import Pages
import Text

/// The diagram of a cluster.
@Suite(.waiting) struct TopologyTests {
  /// The diagram's texts, in order.
  private func texts(_ profile: String) throws -> [String] {
    let scratch = try Scratch()
    try scratch.write(profile, to: "profiles/c.yaml")
    let outcome = try scratch.run(["render", "c"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    let picture = try scratch.read("output/shop/topology.svg")
    return picture.matches(of: /<text [^>]*>([^<]*)<\/text>/).map { String($0.1) }
  }

  private static func cluster(_ count: Int, _ more: String = "") -> String {
    """
    cluster: shop
    release: 8.3.0
    nodes: {count: \(count), host: 'kafka-{id}.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}
    instance: {type: m5.xlarge}
    \(more)

    """
  }

  @Test func `a node is drawn with its services, ports and volume, and a legend explains the quorum mark`() throws {
    let drawn = try texts(Self.cluster(3, "services: [controller, broker, schema-registry]"))
    let first = try #require(drawn.firstIndex(of: "broker 1"))
    #expect(
      drawn[first...].prefix(7) == [
        "broker 1", "kafka-1.internal", "m5.xlarge", "controller :9093 \u{2605}", "broker :29092 :9092",
        "schema-registry :8081", "gp3 100 GiB, xfs at /data",
      ]
    )
    #expect(drawn.contains("3 controllers run with brokers 1, 2 and 3; one may be down"))
    #expect(drawn.contains("\u{2605} Quorum member"))
  }

  @Test func `plan --svg prints the diagram that render writes`() throws {
    let scratch = try Scratch()
    try scratch.write(Self.cluster(3), to: "profiles/c.yaml")
    #expect(try scratch.run(["render", "c"]).status == 0)
    #expect(try scratch.run(["plan", "c", "--svg"]).output == scratch.read("output/shop/topology.svg"))
  }

  @Test func `a port bound to localhost is labelled`() throws {
    let drawn = try texts("cluster: shop\nrelease: 5.3.1\nnodes: {count: 1, host: kafka.internal}\n")
    #expect(drawn.contains("broker :29092 :9092 (localhost)") && drawn.contains("any zone"))
    #expect(drawn.contains("zookeeper :2181 (localhost) \u{2605}"))
  }

  @Test func `clients and administrators are shown with their CIDR blocks or security groups`() throws {
    let ranges = try texts(Self.cluster(3, "network: {clients: [10.0.0.0/16], administrators: [10.9.0.0/16]}"))
    #expect(ranges.contains("Clients from 10.0.0.0/16") && ranges.contains("Administrators from 10.9.0.0/16"))
    #expect(ranges.contains("\u{2193} Kafka, listener PLAINTEXT_HOST :9092"))
    #expect(ranges.contains("\u{2193} Kafka, listener PLAINTEXT :29092"))
    let own = try texts(Self.cluster(3).replacing("m5.xlarge", with: "m5.xlarge, security_groups: [sg-01234567]"))
    #expect(own.contains("Clients allowed by your security groups"))
    let made = try texts(Self.cluster(3, Self.groups))
    #expect(made.contains("Clients, once you admit them") && made.contains("Administrators, through cluster.sh ui"))
  }

  private static let groups = """
    delivery: [terraform]
    network: {vpc: vpc-01234567, subnets: {us-east-1a: subnet-01234567, us-east-1b: subnet-01234568, us-east-1c: subnet-01234569}}
    """

  @Test func `long text wraps`() throws {
    let host = "kafka.\(String(repeating: "a", count: 30)).\(String(repeating: "b", count: 30)).internal"
    let scratch = try Scratch()
    try scratch.write("cluster: shop\nrelease: 8.3.0\nnodes: {count: 1, host: \(host)}\n", to: "profiles/c.yaml")
    let picture = try scratch.run(["plan", "c", "--svg"]).output
    #expect(picture.contains(">kafka.\(String(repeating: "a", count: 30)).</text>") && !picture.contains("textLength"))
  }

  @Test func `a hundred nodes are merged into a few boxes that count all of them`() throws {
    let drawn = try texts(Self.cluster(100, "services: [controller, broker]"))
    #expect(drawn.count < 60)
    let more = drawn.compactMap { $0.wholeMatch(of: /and (\d+) similar brokers, .*/).flatMap { Int($0.1) } }.reduce(
      0,
      +
    )
    let single = drawn.count { $0.wholeMatch(of: /broker \d+/) != nil } + drawn.count { $0.hasPrefix("and broker ") }
    #expect(more + single == 100)
  }

  @Test func `the AWS resources match the output format`() throws {
    let drawn = try texts(Self.cluster(3, "route53: {zone_id: Z0123456789}\n\(Self.groups)")).filter {
      $0.hasPrefix("AWS: ")
    }
    #expect(
      drawn == [
        "AWS: 3 Auto Scaling groups of one instance each", "AWS: 3 launch templates",
        "AWS: 3 data volumes, claimed by their tags at boot", "AWS: one instance role per broker",
        "AWS: Route 53 records in Z0123456789, written at boot", "AWS: a lifecycle hook that waits for replicas",
      ]
    )
  }

  @Test(arguments: [
    ("a & <b> \"c\"", "a &amp; &lt;b&gt; &quot;c&quot;"), ("a\u{1}\u{7F}b\r", "a\u{FFFD}\u{FFFD}b&#13;"),
  ])
  func `markup in text is escaped`(_ text: String, _ written: String) {
    var bytes: [UInt8] = []
    bytes.append(markup: text)
    #expect(bytes == Array(written.utf8))
  }
}
