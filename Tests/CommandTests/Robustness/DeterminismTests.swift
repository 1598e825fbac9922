import Foundation
import TestSupport
import Testing

@Suite(.waiting) struct DeterminismTests {
  /// Ways to render `$PROFILE` into `$OUTPUT`; both are absolute paths.
  private static let ways = [
    "cd / && \"$PROGRAM\" render \"$PROFILE\" -o \"$OUTPUT\"",
    "LC_ALL=tr_TR.UTF-8 LANGUAGE=tr \"$PROGRAM\" render \"$PROFILE\" -o \"$OUTPUT\"",
    "LC_ALL=C \"$PROGRAM\" render \"$PROFILE\" -o \"$OUTPUT\"",
    "TZ=Pacific/Chatham \"$PROGRAM\" render \"$PROFILE\" -o \"$OUTPUT\"",
    "umask 077; \"$PROGRAM\" render \"$PROFILE\" -o \"$OUTPUT\"",
    "env -i \"$PROGRAM\" render \"$PROFILE\" -o \"$OUTPUT\"",
    "HOSTNAME=other USER=other COLUMNS=20 \"$PROGRAM\" render \"$PROFILE\" -o \"$OUTPUT\"",
    "cat \"$PROFILE\" | \"$PROGRAM\" render - -o \"$OUTPUT\"",
    "cd profiles && \"$PROGRAM\" render ./prod.yaml -o \"$OUTPUT\"",
    "\"$PROGRAM\" render prod -o \"$OUTPUT\"", "\"$PROGRAM\" render prod -o \"$OUTPUT\" > /dev/null 2>&1",
  ]

  @Test(arguments: ["plain", "gzip"], ways)
  func `the same profile gives the same bytes`(encoding: String, way: String) throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "prod", "--encoding", encoding]).status == 0)
    let variables = ["PROFILE": "\(scratch.url.path)/profiles/prod.yaml", "OUTPUT": "\(scratch.url.path)/other/output"]
    #expect(try scratch.shell("\(way) --encoding \(encoding)", environment: variables).status == 0)
    #expect(try scratch.tree("other/output") == (try scratch.tree("output")))
  }

  @Test func `the output doesn't contain the current year`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "prod", "--encoding", "gzip"]).status == 0)
    let tree = try scratch.tree("output")
    let year = try scratch.shell("date +%Y").output.prefix(4)
    for (path, data) in tree where path.hasSuffix(".yaml") || path.hasSuffix(".md") {
      #expect(!String(decoding: data, as: UTF8.self).contains(year), "\(path)")
    }
  }

  @Test func `the order of profiles on the command line doesn't affect the output`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "dev", "prod"]).status == 0)
    #expect(try scratch.run(["render", "prod", "dev", "-o", "other/output"]).status == 0)
    #expect(try scratch.tree("other/output") == (try scratch.tree("output")))
  }
}
