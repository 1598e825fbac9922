import Foundation
import TestSupport
import Testing

@Suite struct InstanceTypeTableTests {
  @Test(
    .enabled(if: LocalAWS.has("moto_server"), "needs moto: Scripts/install-python-tools aws"),
    arguments: ["instance-types", "instance-bandwidth"]
  )
  func `the table matches EC2's data; make tables regenerates it`(_ table: String) throws {
    let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "instance_types.py").path
    let outcome = try Scratch().shell(
      "\"$(dirname \"$(type -P moto_server)\")/python3\" '\(script)' \(table)",
      environment: LocalAWS.environment
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
    try expectTable(table, outcome.output)
  }
}
