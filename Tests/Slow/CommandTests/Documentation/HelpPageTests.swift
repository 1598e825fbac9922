import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// `help PAGE [SECTION]`, piped and on a terminal.
@Suite(.waiting) struct HelpPageTests {
  private static let pages = MarkdownPage.paths.filter { $0.hasPrefix("docs/") }

  @Test(arguments: pages) func `prose fits the terminal without markup, and commands stay whole`(path: String) throws {
    func trimmed(_ line: String) -> String { line.trimmingCharacters(in: .whitespaces) }
    let code = Set(try MarkdownPage(path).blocks.map(\.text).joined().components(separatedBy: "\n").map(trimmed))
    let lines = try helpOnTerminal(path).components(separatedBy: "\n")
    #expect(code.subtracting(lines.map(trimmed)) == [])
    let prose = lines.filter { !code.contains(trimmed($0)) }
    let overflowing = prose.filter { $0.count > 80 }.filter { !$0.contains(#/^[ -]*\(?(`[^`]+`|http)\S*$/#) }
    #expect(overflowing == [])
    let text = prose.joined(separator: "\n")
    #expect(["](", "**", "```", "<!--", "| --- |"].filter { text.contains($0) } == [])
  }

  @Test func `a table becomes a list only if it is too wide`() throws {
    #expect(try helpOnTerminal("plan traffic").contains(#/\n  `100k` +100 +16 /#))
    #expect(
      try helpOnTerminal("plan traffic", columns: 40).contains("\n- `--rate`: `100k`\n  `--volume-size`: 100\n")
    )
  }

  @Test func `the pager gets the text, and a missing one loses nothing`() throws {
    #expect(try helpOnTerminal("restore", pager: "head -n 1 | tr a-z A-Z") == "RESTORE\n")
    #expect(try helpOnTerminal("restore", pager: "no-such-pager").contains("Restore\n-------\n"))
  }

  @Test(arguments: [
    (["restore"], "Restore", "backup"), (["backup", "restore"], "Restore", "backup"),
    (["back", "up"], "Back up", "backup"),
    (["adopt"], "Take over a hand-made broker", "move"), (["mirrormaker"], "Copy topics from another Kafka", "move"),
    (["larger", "disks"], "Larger disks", "change"), (["by-hand", "larger-disks"], "Larger disks", "by-hand"),
    (["change", "Change a setting"], "Change a Kafka setting", "change"),
    (["profile", "extending"], "Extending a profile", "profile"),
  ])
  func `words of a title select that section`(words: [String], title: String, page: String) throws {
    let output = try Scratch().run(["help"] + words).output.components(separatedBy: "\n## See also")[0]
    #expect(output.hasPrefix("## \(title)\n") && !output.contains("\n## "))
    #expect(try MarkdownPage.read("docs/\(page).md").contains("\(output)\n## "))
  }

  @Test(arguments: [
    (["recovr"], "did you mean `recover`?"), (["use", "xyzzy"], "log-in-to-a-node"), ([""], "list the commands"),
  ])
  func `an unknown topic is a usage error with a fix`(words: [String], help: String) throws {
    let outcome = try Scratch().run(["help"] + words)
    #expect(outcome.status == 64 && outcome.output.isEmpty && outcome.errors.contains(help))
  }

  @Test func `help lists each page with its title`() throws {
    let output = try Scratch().run(["help"]).output
    let titles = try Self.pages.map { try MarkdownPage.read($0).dropFirst(2).prefix { $0 != "\n" } }
    #expect(titles.filter { !output.contains("  \($0)\n") } == [])
    #expect(output.contains("[SECTION]`:\n  tutorial "))
  }

  @Test(arguments: [
    ("retention", "Change how long records are kept"), ("backups", "Back up"), ("passwords", "Change a password"),
    ("no volume is attached", "Volumes"), ("slow", "Kafka is slow"), ("migrate", "Migrate from ZooKeeper to KRaft"),
    ("troublesh", "Troubleshooting"), ("old-releases security", "Security"),
    ("deleted topic", "Restore one topic"), ("cert", "Client certificates"), ("webui", "Open the web UI"),
    ("ensemble", "Change the ZooKeeper ensemble"),
    ("messagetoolarge", "`RecordTooLargeException`, `MESSAGE_TOO_LARGE`"),
    ("Operation not permitted", "`chmod: … kafka-data: Operation not permitted`"),
    ("on-call retention", "When a disk is full"), ("login", "Log in to a node"), ("SSH", "Log in to a node"),
    ("alerts", "An alarm has fired"), ("mute alarms", "Silence an alarm"), ("ACLs", "Add a user"),
    ("laptop", "Connect from your machine"), ("timeout", "My client can't connect"), ("roll back", "Undo a change"),
    ("reboot", "Restart a broker"), ("oom", "`OutOfMemoryError`, `Cannot allocate memory`, exit code 137"),
    ("ordering", "Records are duplicated or out of order"), ("mirror-maker", "Copy topics from another Kafka"),
    ("scale in", "Fewer brokers"), ("scale down", "Fewer brokers"), ("scaling", "More brokers"),
    ("rebalance", "Uneven load: one broker does all the work"), ("mTLS", "Client certificates"),
    ("drift", "Find drift"), ("lost volume", "The data volume is lost"),
    ("compromised", "If a node is compromised"), ("break-in", "If a node is compromised"), ("quickstart", "One broker"),
    ("SECURITY.md", "Security"), ("security", "Secure a cluster"),
  ])
  func `a search prints the best section`(words: String, title: String) throws {
    #expect(try Scratch().shell("$PROGRAM help \(words)").output.prefix { $0 != "\n" }.hasSuffix("# \(title)"))
  }

  @Test(arguments: [
    ("TopicAuthorizationException", "{topic:"), ("GROUP_AUTHORIZATION_FAILED", "{group:"),
    ("TransactionalIdAuthorizationException", "{transactional_id:"),
    ("ClusterAuthorizationException", "{cluster: true"),
  ])
  func `an authorization error leads to its missing ACL`(error: String, acl: String) throws {
    #expect(try Scratch().run(["help", error]).output.components(separatedBy: "\n## See also")[0].contains(acl))
  }

  @Test(arguments: [("acl", "# Use a cluster"), ("security", "Before 7.5")])
  func `a search prefers whole words and current releases`(word: String, unwanted: String) throws {
    let outcome: Outcome = try Scratch().run(["help", word])
    #expect(outcome.status == 0 && !outcome.output.contains(unwanted))
  }

  @Test func `each title that has everyday words is a heading`() throws {
    let titles = try MarkdownPage.read("Sources/kafka-cloud-init/Manual.swift").matches(of: #/\n    "(.+?)": \[/#)
    let manual = try (Self.pages + ["README.md", "SECURITY.md"]).map(MarkdownPage.read).joined()
    #expect(titles.count > 10 && titles.map(\.1).filter { !manual.contains("# \($0)\n") } == [])
  }

  @Test func `the README links every page`() throws {
    let readme = try MarkdownPage.read("README.md")
    #expect(Self.pages.filter { !readme.contains("](\($0))") } == [])
  }

  @Test func `a search names the other matches, also in a pipe`() throws {
    #expect(try Scratch().run(["help", "delete"]).output.contains("`help recover delete-a-cluster`: Delete a cluster"))
  }
}
