import Foundation
import TestSupport
import Testing

/// Rendering a broker's move to another zone; RelocationTests applies it.
@Suite(.waiting) struct ZoneChangeTests {
  private func nodes(_ letters: String) -> [String: String?] {
    let zones = letters.map { "us-east-1\($0)" }.joined(separator: ", ")
    return ["nodes": "{count: \(letters.count), host: 'kafka-{id}.shop.internal', zones: [\(zones)]}"]
  }

  @Test func `only the brokers that are named may change their zones`() throws {
    let cluster = try StagedCluster(nodes("abc"))
    #expect(try cluster.errors(nodes("adc")) == ["zone-changed"])
    for (letters, allowed) in [("adc", "1"), ("ade", "2"), ("adc", "2,two")] {
      #expect(try cluster.run("render", nodes(letters), "--allow-zone-change", allowed).status == 1, "\(allowed)")
    }
    let outcome = try cluster.run("render", nodes("adc"), "--allow-zone-change", "2")
    #expect(outcome.output.contains("step 1: `./output/shop/cluster.sh relocate 2` "), "\(outcome)")
    #expect(try cluster.run("render", [:], "--check").status == 0)
    // The permission does not outlast the command.
    #expect(try cluster.errors(nodes("aec")) == ["zone-changed"])
  }

  @Test(arguments: [("a", "b", "1"), ("abc", "dec", "1,2")])
  func `a move that the quorum cannot survive needs a backup`(old: String, new: String, allowed: String) throws {
    let outcome = try StagedCluster(nodes(old)).run("render", nodes(new), "--allow-zone-change", allowed)
    #expect(outcome.output.contains("step 1: `./output/shop/cluster.sh restore` "), "\(outcome)")
  }

  @Test func `a broker can leave its zone between two stages of a migration, but not as part of one`() throws {
    let cluster = try StagedCluster.zooKeeper()
    try cluster.migrate(through: "controllers")
    let both = nodes("adc").merging(["migration": "brokers"]) { $1 }
    #expect(try cluster.run("render", both, "--allow-zone-change", "2").errors.contains("[several-orders]"))
    #expect(try cluster.run("render", nodes("adc"), "--allow-zone-change", "2").status == 0)
  }

  @Test func `the option does not allow another region`() throws {
    let moved: [String: String?] = ["nodes": "{count: 1, host: 'kafka-{id}.shop.internal', zones: [eu-west-1a]}"]
    let outcome = try StagedCluster(nodes("a")).run("render", moved, "--allow-zone-change", "1")
    #expect(outcome.status == 1 && outcome.errors.contains("would move to Region `eu-west-1`"), "\(outcome)")
  }
}
