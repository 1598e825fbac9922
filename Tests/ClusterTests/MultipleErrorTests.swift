import TestSupport
import Testing

/// Reporting several errors in one run, without follow-on errors.
@Suite struct MultipleErrorTests {
  @Test func `eight different errors are reported in one run`() {
    expect(
      """
      «relase»: 8.3.0
      cluster: «Shop»
      nodes:
        count: ‹3›
        host: «kafka.example.com»
      listeners:
        - {name: A, port: ‹9092›}
        - {name: B, port: «9092»}
      services: {broker: , «conect»: }
      broker: {log.retention.hours: «7d»}
      data: {volume: {type: st1, size: «100»}}
      instance: {type: «m5.lrge»}
      """,
      gives: .error("unknown-key"),
      .error("bad-cluster-name"),
      .error("one-host", notes: 1),
      .error("duplicate-port", notes: 1),
      .error("unknown-service"),
      .error("property-type"),
      .error("volume-size"),
      .error("unknown-instance-type")
    )
  }

  @Test func `an invalid value causes no follow-on errors`() {
    // The invalid listener and node count must not also be reported as a missing listener or node.
    expect(
      """
      cluster: shop
      release: 8.3.0
      nodes: {count: «three», host: 'kafka-{id}.example'}
      listeners: [{name: INTERNAL, port: «x»}]
      services: {broker: , schema-registry: {on: [3]}}
      broker: {listener.name.internal.ssl.client.auth: required, default.replication.factor: 3}
      """,
      gives: .error("wrong-type"),
      .error("wrong-type")
    )
  }

  @Test func `an unknown release suppresses errors about services`() {
    expect(
      """
      cluster: shop
      release: «12.0.0»
      nodes: {count: 1, host: kafka.example}
      services: [zookeeper, broker, quantum]
      data: {options: «defaults»}
      """,
      gives: .error("unknown-release"),
      .error("no-nofail")
    )
  }

  @Test(arguments: [
    ("log.retention.hours", "2w", "336", "hours"), ("log.retention.ms", "1 h", "3600000", "milliseconds"),
    ("log.retention.minutes", "90min", "90", "minutes"), ("log.segment.bytes", "1GB", "1073741824", "bytes"),
    ("log.retention.bytes", "20GiB", "21474836480", "bytes"),
  ])
  func `a value with a unit gets a suggestion in the property's unit`(
    _ name: String,
    _ value: String,
    _ number: String,
    _ unit: String
  ) {
    let diagnostics = resolve(MarkedText(profile(nodes: 3, "broker: {\(name): «\(value)»}")).source).diagnostics
    #expect(diagnostics.count == 1)
    #expect(diagnostics.first?.description.hasSuffix("(use `\(number)`: the value is in \(unit))") == true)
  }

  @Test(arguments: ["3s", "1.5h", "h", "90s"])
  func `no number is suggested if the conversion is not exact`(_ value: String) {
    let diagnostics = resolve(MarkedText(profile(nodes: 3, "broker: {log.retention.hours: «\(value)»}")).source)
      .diagnostics
    #expect(diagnostics.first?.description.contains("(use `") == false)
  }
  @Test func `a misspelt property is reported even if the listeners are invalid`() {
    expect(
      "cluster: a\nrelease: 8.3.0\nnodes: {count: 1, host: a.example}\nlisteners: «PLAINTEXT»\n"
        + "broker: {«log.retention.huors»: 1}\n",
      gives: .error("wrong-type"),
      .error("unknown-property")
    )
  }
}
