import Foundation
import TestSupport
import Testing

/// Releases, systems and instance types that appear after this version of the program.
@Suite(.waiting) struct LaterReleaseTests {
  private func render(_ settings: [String]) throws -> (Scratch, Outcome, ids: [String]) {
    let scratch = try Scratch()
    try scratch.write("cluster: shop\nrelease: 8.3.0\nnodes: {count: 1, host: kafka.internal}\n", to: "shop.yaml")
    let outcome = try scratch.run(["render", "shop.yaml"] + settings.flatMap { ["--set", $0] })
    return (
      scratch, outcome,
      outcome.errors.matches(of: /(warning|error): .*\[(.*)\]/).map { "\($0.1) \($0.2)" }.filter {
        $0 != "warning idle-timeout"
      }.sorted()
    )
  }

  @Test(arguments: [
    (["release=8.4.1"], [], "cp-kafka:8.4.1"), (["release=8.7.2"], ["warning unknown-release"], "cp-kafka:8.7.2"),
    (
      ["release=8.5.0", "broker.log.retention.days=3"], ["warning unknown-property", "warning unknown-release"],
      "RETENTION_DAYS"
    ),
    (["instance.operating_system=ubuntu-28.04"], ["warning unknown-operating-system"], "server/28.04/stable"),
    (["instance.type=r9g.xlarge"], ["warning unknown-instance-type"], "default-arm64"),
    (["instance.type=r9g.xlarge", "instance.memory=32g"], [], "r9g.xlarge"),
  ])
  func `a later one renders with one warning`(settings: [String], ids: [String], text: String) throws {
    let (scratch, outcome, found) = try render(settings)
    #expect(outcome.status == 0 && found == ids, "\(outcome.errors)")
    #expect(
      try ["user-data.yaml", "launch-template.json"].map { try scratch.read("output/shop/broker-1/\($0)") }.joined()
        .contains(text)
    )
  }

  @Test(arguments: [
    "release=9.0.0", "release=7.10.0", "instance.operating_system=ubuntu-25.04", "instance.type=m4.large",
    "instance.type=m50.large",
    "instance.type=q9.large",
  ])
  func `one that can't be derived is rejected`(setting: String) throws {
    #expect(try render([setting]).1.status == 1)
  }

  @Test func `a release without a known branch checks out the nearest earlier one`() throws {
    func commit(_ release: String) throws -> Substring? {
      try render(["release=\(release)"]).0.read("output/shop/broker-1/user-data.yaml").firstMatch(
        of: /COMMIT='(\w{40})'/
      )?.1
    }
    #expect(try commit("8.4.1") != nil && commit("8.4.1") == commit("8.3.0"))
    #expect(try commit("7.9.11") == commit("7.9.8") && commit("7.9.8") != commit("8.0.0"))
  }

  @Test func `init writes 8.3.2, and accepts later ones`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["init", "a", "--zones", "us-east-1a"]).status == 0)
    #expect(try scratch.read("profiles/a.yaml").contains("release: 8.3.2\n"))
    let later = try scratch.run([
      "init", "b", "--zones", "us-east-1a", "--release", "8.6.0", "--instance-type", "m9g.large",
    ])
    #expect(later.status == 0, "\(later.errors)")
  }
}
