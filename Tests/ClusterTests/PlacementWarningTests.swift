import TestSupport
import Testing

/// Zones and host names that fail only when an instance or a zone does, or that break other applications.
@Suite struct PlacementWarningTests {
  private func nodes(
    host: String = "'k-{id}.shop.internal'",
    zones: String = "us-east-1a, us-east-1b, us-east-1c",
    _ more: String = ""
  ) -> String {
    "cluster: shop\nrelease: 8.3.0\nnodes: {count: 3, host: \(host), zones: [\(zones)]}\n\(more)\n"
  }

  @Test(arguments: ["«us-east-1a»", "«us-east-1a», us-east-1b"])
  func `a quorum needs three zones`(zones: String) {
    expect(nodes(zones: zones), besides: [], gives: .warning("zone-quorum"))
  }

  @Test(arguments: ["acme.com", "acme.co.uk", "prod.acme.com", "ec2.internal"])
  func `a shared domain is reported, unless its zone exists`(domain: String) {
    expect(nodes(host: "«'k-{id}.\(domain)'»"), besides: [], gives: .warning("hidden-domain"))
    expect(nodes(host: "'k-{id}.\(domain)'", "route53: {zone_id: Z1}"), besides: [])
    expect(nodes(host: "'k-{id}.kafka.\(domain)'"), besides: [])
  }

  @Test func `a pasted node that claims its volume needs a real hosted zone`() {
    expect(nodes("data: {claim: «true»}"), besides: [], gives: .warning("stale-name"))
    expect(
      nodes("data: {claim: true}\nroute53: {zone_id: «Z0123456789ABCDEFGHIJ»}"),
      besides: [],
      gives: .warning("example-value")
    )
  }
}
