import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// Makes each profile edit of the manual in `quickstart`, in the README's cluster with `--no-secure`, and in the tutorial's, while they run.
///
/// An edit is a block `yaml edit=CLUSTERS`, with a key of `targets`, or `next` to continue from the previous edit. If a `text` block
/// follows its `render`, the output must have that text, where `…` stands for anything. The page must name each warning's id.
@Suite(.waiting) struct ManualEditTests {
  private static let all = ["quickstart", "orders", "tutorial"]
  /// For `secured`, the README's clusters get `security` first.
  ///
  /// A `new` cluster is not running, and has a test of its own.
  private static let targets = [
    "quickstart": ["quickstart"], "orders": ["orders", "tutorial"], "unsecured": ["orders"], "both": all,
    "secured": all, "new": [],
  ]

  private func name(of target: String) -> String { target == "tutorial" ? "orders" : target }

  private func running(_ target: String, isSecured: Bool) throws -> Scratch {
    let cluster = name(of: target)
    let scratch = try Scratch()
    try scratch.write(MarkdownPage.read("profiles/quickstart.yaml"), to: "profiles/quickstart.yaml")
    try scratch.write("echo hello\n", to: "profiles/company.sh")
    let creation = try MarkdownPage(target == "tutorial" ? "docs/tutorial.md" : "README.md").code("init").replacing(
      "\\\n",
      with: ""
    ).prefix { $0 != "\n" }
    let outcome = try scratch.shell(
      """
      ZONE=Z0765432QRSTUVWXYZABC
      \(cluster == "orders" ? creation.replacing("kafka-cloud-init", with: "\"$PROGRAM\"") + (target == "orders" ? " --no-secure" : "") : "")
      echo '\(isSecured && target != "tutorial" ? "security: {}" : "")' >> profiles/\(cluster).yaml
      "$PROGRAM" render \(cluster)
      """
    )
    try #require(outcome.status == 0, "\(outcome.errors)")
    return scratch
  }

  private func render(_ edit: String, of cluster: String, in scratch: Scratch) throws -> String {
    let merging = try scratch.execute(
      ["/usr/bin/python3", "\(Scratch.checkout.path)/Tests/TestSupport/merge_edit.py", "profiles/\(cluster).yaml"],
      input: Data(edit.utf8)
    )
    try #require(merging.status == 0, "\(merging.errors)")
    let outcome = try scratch.run(["render", cluster])
    #expect(outcome.status == 0, "\(cluster): \(edit)\(outcome.errors)")
    return outcome.errors + outcome.output
  }

  @Test(
    arguments: MarkdownPage.paths.filter { (try? MarkdownPage.read($0).contains(" edit=")) ?? true },
    all
  )
  func `each edit renders, reaches the nodes whole, and prints what the page says`(path: String, target: String) throws
  {
    let (page, cluster) = (try MarkdownPage(path), name(of: target))
    let blocks = page.blocks
    var current: Scratch?
    for (index, block) in blocks.enumerated() {
      guard let clusters = block.edit else { continue }
      if clusters != "next" {
        let applies = try #require(Self.targets[clusters]).contains(target)
        current = applies ? try running(target, isSecured: clusters == "secured") : nil
      }
      guard let scratch = current else { continue }
      let before = try NodeSettings.all(of: cluster, in: scratch)
      let printed = try render(block.text, of: cluster, in: scratch)
      for (broker, node) in try NodeSettings.all(of: cluster, in: scratch) {
        #expect(node.unexplainedDifferences(from: before[broker] ?? node) == [], "broker \(broker): \(block.text)")
      }
      let warnings = printed.matches(of: /warning: .*\[([a-z-]+)\]\n/).map(\.1)
      #expect(warnings.filter { !page.text.contains("`\($0)`") } == [], "\(block.text)")
      #expect(clusters == "next" || !printed.contains(/service-gone|removed-user/), "\(block.text)\(printed)")
      let following = blocks[(index + 1)...].first { $0.language != "sh" || !$0.text.hasPrefix("kafka-cloud-init ") }
      guard let shown = following, shown.language == "text", shown.text.contains(/…|docs\//) else { continue }
      #expect(shown.text.split(whereSeparator: "…\n".contains).filter { !printed.contains($0) } == [], "\(printed)")
    }
  }

  @Test func `the manual's users keep all ACLs of client, and dropping it warns`() throws {
    let scratch = try running("orders", isSecured: true)
    let before = try scratch.read("output/orders/acls").split(separator: "\n")
    let dropping = try scratch.run(["check", "orders", "--set", "security.users.shop=[{topic: a}]"])
    #expect(dropping.status == 0 && dropping.errors.contains("[removed-user]"))
    let users = try #require(MarkdownPage("docs/change.md").blocks.first { $0.edit == "secured" })
    _ = try render(users.text, of: "orders", in: scratch)
    #expect(Set(before).subtracting(try scratch.read("output/orders/acls").split(separator: "\n")) == [])
  }

  @Test func `a takeover advertises the old address, and leaves its DNS record alone`() throws {
    let (page, scratch) = (try MarkdownPage("docs/move.md"), try Scratch())
    #expect(try scratch.shell(page.code("init").replacing("kafka-cloud-init", with: "$PROGRAM")).status == 0)
    let printed = try render(page.code("listeners"), of: "orders", in: scratch)
    #expect(printed.matches(of: /warning: .*\[([a-z-]+)\]\n/).map(\.1) == ["end-of-support"])
    let lines = try scratch.read("output/orders/operator.json").split(separator: "\n")
    #expect(
      lines.filter { $0.contains("events.example.com") }.map { $0.drop { $0 == " " } } == [
        #""bootstrapServers" : "events.example.com:29092","#
      ]
    )
  }

  @Test(arguments: ["debezium", "akhq", "logs"])
  func `each example of a custom service passes a strict check`(name: String) throws {
    let scratch = try running("orders", isSecured: false)
    _ = try render(MarkdownPage("docs/extend.md").code(name), of: "orders", in: scratch)
    let outcome = try scratch.run(["check", "orders", "--strict"])
    #expect(outcome.status == 0, "\(outcome.errors)")
  }
}
