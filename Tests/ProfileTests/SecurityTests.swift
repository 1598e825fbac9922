import Catalog
import Diagnostics
import Profile
import TestSupport
import Testing

/// The `security` section of a profile.
@Suite struct SecurityTests {
  private func user(_ acls: String, name: String = "orders") -> String {
    minimal + "security: {users: {\(name): \(acls)}}\n"
  }

  @Test func `an empty security section enables TLS and SCRAM`() throws {
    let profile = try profile(minimal + "security: {}\n")
    let security = try #require(profile.security)
    #expect(security.mechanism.value == .scramSHA512 && security.users == nil)
    #expect(
      profile.listeners.map { "\($0.name.value) \($0.port.value) \($0.securityProtocol.value.rawValue)" } == [
        "INTERNAL 29094 SSL", "CLIENT 9094 SASL_SSL",
      ]
    )
  }

  @Test func `a listed listener defaults to SASL_SSL and the inter-broker listener is added`() throws {
    let profile = try profile(minimal + "security: {}\nlisteners: [{name: OUTSIDE, port: 9094}]\n")
    #expect(
      profile.listeners.map { "\($0.name.value) \($0.securityProtocol.value.rawValue)" } == [
        "INTERNAL SSL", "OUTSIDE SASL_SSL",
      ]
    )
  }

  @Test func `a listed SSL listener becomes the inter-broker listener`() throws {
    let listeners = "listeners: [{name: NODES, port: 9095, protocol: SSL}, {name: OUTSIDE, port: 9094}]"
    let profile = try profile(minimal + "security: {}\n\(listeners)\n")
    #expect(profile.listeners.map(\.name.value) == ["NODES", "OUTSIDE"])
  }

  @Test
  func `during a migration, the secured listeners are added to the old ones on separate ports`()
    throws
  {
    func listeners(_ more: String) throws -> [String] {
      let profile = try profile(minimal + "security: {plaintext: everybody}\n\(more)")
      return profile.listeners.map { "\($0.name.value) \($0.port.value) \($0.securityProtocol.value.rawValue)" }
    }
    let new = ["INTERNAL 29094 SSL", "CLIENT 9094 SASL_SSL"]
    #expect(try listeners("") == new + ["PLAINTEXT 29092 PLAINTEXT", "PLAINTEXT_HOST 9092 PLAINTEXT"])
    #expect(try listeners("listeners: [{name: OLD, port: 9092}]") == new + ["OLD 9092 PLAINTEXT"])
    #expect(
      try listeners("listeners: [{name: OLD, port: 9092}, {name: OUTSIDE, port: 9096, protocol: SASL_SSL}]")
        == [new[0], "OLD 9092 PLAINTEXT", "OUTSIDE 9096 SASL_SSL"]
    )
  }

  @Test func `clients with certificates get a listener separate from the inter-broker one`() throws {
    func listeners(_ more: String) throws -> [String] {
      let profile = try profile(minimal + "security: {mechanism: certificates}\n\(more)")
      return profile.listeners.map { "\($0.name.value) \($0.port.value) \($0.securityProtocol.value.rawValue)" }
    }
    #expect(try listeners("") == ["INTERNAL 29094 SSL", "CLIENT 9094 SSL"])
    #expect(try listeners("listeners: [{name: OUTSIDE, port: 9096}]\n") == ["INTERNAL 29094 SSL", "OUTSIDE 9096 SSL"])
  }

  @Test func `each ACL entry has one resource and defaults to the usual client operations`() throws {
    let profile = try profile(
      user(
        "[{topic: orders}, {group: o-, prefix: true}, {transactional_id: '*'}, {cluster: true, operations: [Describe]}]"
      )
    )
    let acls = try #require(profile.security?.users?.first).acls.map(\.value)
    #expect(
      acls == [
        ACL(.topic, [.read, .write], on: "orders"), ACL(.group, [.read], on: "o-", isPrefix: true),
        ACL(.transactionalID, [.write]), ACL(.cluster, [.describe], on: ""),
      ]
    )
  }

  // MARK: Invalid values

  @Test(arguments: ["CN=kafka", "two words", "-x", "a:b", "ANONYMOUS", "*", "é", "a$(id)", "a\\\"b"])
  func `reserved and unsafe user names are rejected`(_ name: String) {
    expect(user("[]", name: "«\"\(name)\"»"), gives: .error("bad-user-name"))
  }

  @Test func `a user's ACLs must be a list`() {
    expect(user("«read»"), gives: .error("wrong-type"))
  }

  @Test func `an ACL without a resource is rejected`() {
    expect(user("[«{»operations: [Read]}]"), gives: .error("acl-resource"))
  }

  @Test func `an ACL with two resources is rejected`() {
    expect(user("[{topic: a, group: «b»}]"), gives: .error("acl-resource"))
  }

  @Test func `an invalid operation gets the list of valid ones`() {
    expect(user("[{group: a, operations: [«Write»]}]"), gives: .error("acl-operation"))
  }

  @Test func `a cluster ACL must list its operations`() {
    expect(user("[{cluster: «true»}]"), gives: .error("acl-operation"))
  }

  @Test func `an empty list of operations is rejected instead of using the defaults`() {
    expect(user("[{topic: «a», operations: []}]"), gives: .error("acl-operation"))
  }

  @Test(arguments: ["topic: '*'", "cluster: true, operations: [Describe]"])
  func `a prefix without a name is rejected`(_ resource: String) {
    expect(user("[{\(resource), prefix: «true»}]"), gives: .error("acl-prefix"))
  }

  @Test(arguments: ["a b", "-a", ".", "a/b", "é"]) func `an invalid topic name is rejected`(_ topic: String) {
    expect(user("[{topic: «'\(topic)'»}]"), gives: .error("bad-topic"))
  }

  // Kafka would treat the asterisk as part of the name.
  @Test(arguments: ["report-*", "*-report"])
  func `a wildcard pattern is rejected as a consumer group`(_ group: String) {
    expect(user("[{group: «'\(group)'»}]"), gives: .error("bad-group"))
  }

  @Test(arguments: ["a b", "--add", "é"]) func `a consumer group that Kafka's tools would misparse is rejected`(
    _ group: String
  ) {
    expect(user("[{group: «'\(group)'»}]"), gives: .error("bad-group"))
  }

  @Test(arguments: ["kafka", "/aws/kafka", "/SSM/kafka", "/a//b", "/a b", "/a/$(id)"])
  func `an invalid Systems Manager parameter name is rejected`(_ name: String) {
    expect(minimal + "security: {authority_parameter: «'\(name)'»}\n", gives: .error("bad-parameter"))
  }

  @Test(arguments: ["alias/kafka", "arn:aws:kms:eu-west-1:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab"])
  func `a KMS key alias or ARN is rejected`(_ key: String) {
    expect(minimal + "security: {authority_parameter: /a, kms_key: «'\(key)'»}\n", gives: .error("bad-kms-key"))
  }

  @Test func `a misspelled mechanism gets a suggestion`() {
    expect(minimal + "security: {mechanism: «SCRAM-SHA-521»}\n", gives: .error("unknown-value"))
  }
}
