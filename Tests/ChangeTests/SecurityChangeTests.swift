import Change
import Cluster
import Diagnostics
import State
import TestSupport
import Testing

/// Diagnostics for securing a running cluster, or removing its security.
@Suite struct SecurityChangeTests {
  private static let clients = "network: {clients: [vpc]}\n"

  private func profile(nodes: Int, _ more: String = "") -> String {
    "cluster: test\nrelease: 8.3.0\nnodes: {count: \(nodes), host: 'kafka-{id}.example'}\n\(more)"
  }

  private func expect(
    _ old: String,
    with certificateAuthority: CALocation? = nil,
    becomes new: String,
    gives expected: ExpectedDiagnostic...,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let after = try cluster(MarkedText(new).text)
    var diagnostics = DiagnosticCollector()
    ChangeCheck.check(
      from: Deployment(
        directory: "output/test",
        nodes: try nodes(of: try cluster(old)),
        hasVolumeIdentity: false,
        claimsVolumes: false,
        explicitClusterID: nil,
        certificateAuthority: certificateAuthority,
        instanceProfile: try cluster(old).nodeGroups[0].instanceProfile
      ),
      to: try nodes(of: after),
      of: after,
      into: &diagnostics
    )
    let reported = diagnostics.diagnostics.filter {
      !["claim-changed", "closed-port", "instance-profile-changed", "service-gone"].contains($0.id)
    }.map(
      \.withoutNotes
    )
    #expect(reported == MarkedText(new).diagnostics(expected).map(\.withoutNotes), sourceLocation: sourceLocation)
  }

  @Test func `securing a cluster in one step is rejected with the staged procedure`() throws {
    try expect(profile(nodes: 3), becomes: profile(nodes: 3, "security: «{»}\n"), gives: .error("split-brokers"))
    try expect(
      profile(nodes: 3),
      becomes: profile(nodes: 3, "security: «{»plaintext: ‹clients›}\n"),
      gives: .error("split-brokers")
    )
    try expect(
      profile(nodes: 3, "security: {plaintext: everybody}\n"),
      becomes: profile(nodes: 3, "security: «{»}\n"),
      gives: .error("split-brokers")
    )
  }

  @Test func `each stage leaves brokers and clients with a listener in common`() throws {
    let (first, second) = ("security: {plaintext: everybody}\n", "security: {plaintext: clients}\n")
    try expect(profile(nodes: 3), becomes: profile(nodes: 3, first))
    try expect(profile(nodes: 3, first), becomes: profile(nodes: 3, second))
    try expect(profile(nodes: 3, second), becomes: profile(nodes: 3, first))
    try expect(
      profile(nodes: 3, second),
      becomes: profile(nodes: 3, "security: «{»}\n"),
      gives: .warning("clients-need-passwords")
    )
  }

  @Test func `removing security in one step is rejected`() throws {
    let plain = profile(nodes: 3, Self.clients).replacing("cluster: test", with: "cluster: «test»")
    try expect(profile(nodes: 3, "security: {}\n"), becomes: plain, gives: .error("split-brokers"))
    // With ZooKeeper, that render explains how to remove the ACLs.
    try expect(profile(nodes: 3, "security: {plaintext: clients}\n"), becomes: plain, gives: .error("split-brokers"))
  }

  @Test func `securing a single broker only warns that clients need credentials`() throws {
    try expect(
      profile(nodes: 1),
      becomes: profile(nodes: 1, "security: «{»}\n"),
      gives: .warning("clients-need-passwords")
    )
  }

  @Test func `removing security from a single broker gets a warning, and needs named clients`() throws {
    let plain = profile(nodes: 1).replacing("cluster: test", with: "cluster: «test»")
    let secured = profile(nodes: 1, "security: {}\n")
    try expect(secured, becomes: plain + Self.clients, gives: .warning("plaintext-open"), .warning("client-port-gone"))
    try expect(
      secured,
      becomes: plain,
      gives: .warning("plaintext-open"),
      .warning("client-port-gone"),
      .error("unnamed-clients")
    )
  }

  @Test func `switching from passwords to certificates gets a warning`() throws {
    try expect(
      profile(nodes: 3, "security: {}\n"),
      becomes: profile(nodes: 3, "security: «{»mechanism: certificates}\n"),
      gives: .warning("clients-need-passwords")
    )
  }

  @Test func `a rolling change of ZooKeeper TLS is rejected in both directions`() throws {
    func profile(_ nodes: Int, _ security: String) -> String {
      self.profile(nodes: nodes, "security: {\(security)}\nservices: [zookeeper, broker]\n").replacing(
        "8.3.0",
        with: "7.9.0"
      )
    }
    try expect(profile(3, ""), becomes: profile(3, "zookeeper: «tls»"), gives: .error("split-ensemble"))
    try expect(
      profile(3, "zookeeper: tls"),
      becomes: profile(3, "").replacing("{}", with: "«{»}"),
      gives: .error("split-ensemble")
    )
    try expect(profile(1, ""), becomes: profile(1, "zookeeper: tls"))
    try expect(profile(3, "zookeeper: tls"), becomes: profile(3, "zookeeper: tls"))
  }

  @Test(arguments: [1, 3])
  func `brokers can't stop authenticating while ZooKeeper has ACLs, even on a single node`(
    _ nodes: Int
  ) throws {
    func profile(_ security: String) -> String {
      self.profile(nodes: nodes, "\(security)services: [zookeeper, broker]\n" + Self.clients).replacing(
        "8.3.0",
        with: "7.9.0"
      )
    }
    let diagnostic = ExpectedDiagnostic.error("zookeeper-login")
    let closed = profile("security: {}\n")
    try expect(closed, becomes: profile("").replacing("cluster: test", with: "cluster: «test»"), gives: diagnostic)
    try expect(closed, becomes: profile("security: «{»plaintext: everybody}\n"), gives: diagnostic)
    try expect(closed, becomes: profile("security: {plaintext: clients}\n"))
    try expect(profile("security: {plaintext: clients}\n"), becomes: profile("security: {plaintext: everybody}\n"))
    try expect(
      profile("security: {plaintext: everybody}\n"),
      becomes: profile("").replacing("cluster: test", with: "cluster: «test»"),
      gives: .warning("client-port-gone")
    )
  }

  @Test func `moving the CA gets a warning with the command to copy it`() throws {
    let old = profile(nodes: 3, "security: {}\n")
    try expect(
      old,
      with: .parameter("/a"),
      becomes: profile(nodes: 3, "security: «{»authority_parameter: /b}\n"),
      gives: .warning("split-brokers")
    )
    try expect(
      old,
      with: .parameter("/a"),
      becomes: profile(nodes: 3, "security: «{»authority_file: /etc/b}\n"),
      gives: .warning("split-brokers")
    )
    try expect(old, with: .parameter("/kafka-cloud-init/test"), becomes: old)
  }

  @Test func `changing the SASL mechanism gets a warning`() throws {
    try expect(
      profile(nodes: 3, "security: {}\n"),
      becomes: profile(nodes: 3, "security: «{»mechanism: PLAIN}\n"),
      gives: .warning("clients-need-passwords")
    )
  }

  @Test func `adding a user to a secured cluster has no diagnostics`() throws {
    try expect(profile(nodes: 3, "security: {}\n"), becomes: profile(nodes: 3, "security: {users: {client: []}}\n"))
  }

  private func listeners(_ items: String...) -> String {
    profile(nodes: 3, "listeners: [\(items.map { "{\($0)}" }.joined(separator: ", "))]\n")
  }

  /// The security group allows either the old or the new port, so it would block brokers that aren't updated yet.
  @Test(arguments: ["name: PLAINTEXT, port: 29093", "name: INNER, port: 29092"])
  func `changing the inter-broker listener is rejected with advice to add one first`(_ new: String) throws {
    let (old, others) = ("name: PLAINTEXT, port: 29092", "name: PLAINTEXT_HOST, port: 9092")
    try expect(
      listeners(old, others),
      becomes: listeners(new, others).replacing("cluster: test", with: "cluster: «test»"),
      gives: .error("split-brokers")
    )
  }

  @Test func `adding a listener first lets the inter-broker listener change safely`() throws {
    let (old, new) = ("name: PLAINTEXT, port: 29092", "name: INNER, port: 29093")
    try expect(listeners(old), becomes: listeners(old, new))
    try expect(listeners(old, new), becomes: listeners(new, old))
    try expect(
      listeners(new, old),
      becomes: listeners(new).replacing("29093", with: "«29093»"),
      gives: .warning("client-port-gone")
    )
  }
}
