import Diagnostics
import Foundation
import Rendering
import TestSupport
import Testing

@testable import Bootstrap
@testable import BootstrapTests

/// The layout of the boot script, which reviewers read line by line.
@Suite(.waiting) struct ScriptTests {
  static let hasShellcheck = shell("type shellcheck").status == 0

  /// Clusters that together use every file.
  static let profiles = [
    Machine.complete + "\ncloud_config: {packages: [jq]}\ncluster_id: 4L6g3nShT-eMCtK--X86sw\n",
    Machine.delivered + "\ntopics: {orders: {partitions: 6}}\n",
    Machine.delivered.replacing("m5.large", with: "m4.large, memory: 8g") + "\nidentity: volume\n",
    """
    release: 8.3.0
    nodes: {count: 1, host: kafka.prod.internal, zones: [eu-west-1a]}
    services: {broker: {image: 123456789012.dkr.ecr.eu-west-1.amazonaws.com/kafka:8.3.0}}

    """,
    Machine.secured.replacing("8.3.0", with: "5.3.1").replacing("[broker", with: "[zookeeper, broker"),
    Machine.securedByParameter + "\nmetrics: {}\n", Machine.withRegistry + "\nmetrics: {}\n",
    Machine.secured.replacing("{}", with: "{mechanism: PLAIN, users: {shop: []}}"),
    """
    release: 8.3.0
    nodes: {count: 1, host: kafka.prod.internal, zones: [eu-west-1a]}
    services: [controller, broker]
    delivery: [cloudformation]
    alarms: {email: ops@example.com}

    """,
    Machine.plain + "\nscripts: [a]\ncloud_config: {timezone: UTC}\n",
    "release: 7.9.8\nnodes: {count: 3, host: 'k{id}.example.internal'}\n",
    BundleStepTests.full,
    Machine.secured.replacing(
      "count: 1, host: kafka.example.internal",
      with: "count: 3, host: 'k{id}.example.internal', zones: [eu-west-1a]"
    )
      + "\ndelivery: [cloudformation]\nalarms: {email: ops@example.com}\n",
    Machine.plain.replacing("owner: 12345", with: "format: never"),
    """
    release: 5.3.1
    nodes: {count: 1, host: kafka.example.internal}
    services: [zookeeper, broker, kafka-manager]
    security: {}
    listeners: [{name: INSIDE, port: 29092}, {name: OUTSIDE, port: 9092, advertise: local-ipv4}]

    """,
  ]

  /// All shell code of a profile's nodes as one script, with its comments.
  private func script(of profile: String) throws -> String {
    let support = try #require(
      try rendering(profile: "cluster: prod\n" + profile).files.first { $0.path == "support.sh" }
    )
    let main = try #require(try userDataFiles(profile: "cluster: prod\n" + profile)["/usr/sbin/kafka-node"])
    let functions = String(decoding: support.bytes, as: UTF8.self).replacing("#!/bin/bash\n", with: "")
    return main.replacing(". \(supportPath)\n", with: functions)
  }

  @Test("every script is clean", .enabled(if: hasShellcheck, "shellcheck is missing"), arguments: profiles)
  func clean(profile: String) throws {
    // Its variables come from node.env, and lists are unquoted on purpose.
    #expect(shell("shellcheck --exclude SC1090,SC1091,SC2086,SC2153 -", input: try script(of: profile)).output == "")
  }

  @Test("each shell file is ASCII, with a shebang and lines of at most 132 characters", arguments: stepFiles)
  func form(part: String) throws {
    let text = try String(contentsOfFile: "\(steps)/\(part)", encoding: .utf8)
    #expect(text.hasPrefix("#!/bin/bash\n"))
    #expect(text.hasSuffix("\n") && !text.hasSuffix("\n\n"))
    #expect(text.utf8.allSatisfy { $0 == 0x0A || (0x20...0x7E).contains($0) })
    #expect(text.split(separator: "\n").allSatisfy { $0.count <= 132 && !$0.hasSuffix(" ") })
  }

  @Test func `every shell file is used by some cluster, and no function is defined twice`() throws {
    let unnamed = "services: {broker: {image: 'confluentinc/cp-kafka:8.3.0'}, app: {image: 'app:1'}}"
    let files = render(
      Source(name: "profile", text: "cluster: a\nrelease: 8.3.0\nnodes: {count: 1, host: a.internal}\n"),
      upstream: Source(name: "compose", text: unnamed)
    ).rendering?.files
    var all = String(decoding: try #require(files?.first { $0.path == "support.sh" }).bytes, as: UTF8.self)
    for profile in Self.profiles {
      let script = try script(of: profile)
      let names = script.split(separator: "\n").compactMap { $0.firstMatch(of: #/^([A-Za-z0-9_-]+)\(\) /#)?.output.1 }
      #expect(names.count > 15)
      #expect(Dictionary(grouping: names, by: \.self).filter { $1.count > 1 }.keys.sorted() == [])
      all += script
    }
    for part in stepFiles {
      let lines = try String(contentsOfFile: "\(steps)/\(part)", encoding: .utf8).split(separator: "\n")
      let line = lines.last { $0.contains("() {") && !$0.contains(" # with ") } ?? lines[1]
      #expect(all.contains("\n\(line)\n"), "\(part)")
    }
  }

  @Test func `every step of a node is a function with a comment above it`() throws {
    for profile in Self.profiles {
      let settings = try userDataFiles(profile: "cluster: prod\n" + profile)["/etc/kafka-node/node.env"] ?? ""
      let steps = try #require(settings.firstMatch(of: #/\nSTEPS='(.*)'/#)).output.1.split(separator: " ")
      let commented = try script(of: profile).matches(of: #/\n# [^\n]+\nstep_([a-z0-9-]+)\(\) /#).map(\.output.1)
      #expect(steps.count > 6 && Set(steps).isSubset(of: commented), "\(steps)")
    }
  }

  @Test func `each conditional line names a file`() throws {
    let text = try stepFiles.map { try String(contentsOfFile: "\(steps)/\($0)", encoding: .utf8) }.joined()
    let names = Set(text.matches(of: #/\S # with (\S+)\n/#).map { "\($0.output.1).sh" })
    #expect(names.count > 5 && names.isSubset(of: stepFiles.map { URL(filePath: $0).lastPathComponent }), "\(names)")
  }
}
