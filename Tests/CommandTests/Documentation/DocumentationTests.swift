import Cluster
import Foundation
import TestSupport
import Testing

/// Checks the examples and the links of README.md and docs/.
///
/// A block that is indented or fenced as `sh` is run by ManualCommandTests. A `yaml` block is rendered as a whole profile, unless it is one of
/// ManualEditTests. `yaml compose` is an upstream compose file, and `yaml PATH` is an excerpt of that file. Use `text` for the rest.
@Suite(.waiting) struct DocumentationTests {
  static let initOrders = ["init", "orders", "--zones", "us-east-1a,us-east-1b,us-east-1c"]

  @Test(arguments: MarkdownPage.paths(with: "yaml")) func `every YAML block renders`(path: String) throws {
    for block in try MarkdownPage(path).blocks
    where block.language == "yaml" && block.edit == nil && block.name != "workflow" {
      if let file = block.argument, file != "compose" {
        for lines in block.text.split(separator: #/ *# …\n/#) {
          #expect(try MarkdownPage.read(file).contains(lines), "\(file) lacks \(lines)")
        }
        continue
      }
      let scratch = try Scratch()
      #expect(try scratch.run(Self.initOrders).status == 0)
      try scratch.write(block.text, to: "profiles/shown.yaml")
      try scratch.write(block.text, to: "compose.yaml")
      let outcome = try scratch.run(
        ["render"] + (block.argument == nil ? ["shown"] : ["orders", "--upstream", "compose.yaml"])
      )
      #expect(outcome.status == 0, "\(block.text)\(outcome.errors)")
    }
  }

  @Test(arguments: MarkdownPage.paths)
  func `a page has a title, and every code block a language`(path: String) throws {
    let page = try MarkdownPage(path)
    #expect(page.text.hasPrefix("# "))
    let languages = ["sh", "yaml", "text", "json", "hcl", "python", "properties", "swift"]
    #expect(page.blocks.filter { !languages.contains($0.language) }.map(\.text) == [])
  }

  @Test(
    arguments: MarkdownPage.paths + [
      "CHANGELOG.md", "SECURITY.md", "output/asg/README.md", "output/quickstart/README.md",
    ]
  )
  func `every relative link resolves to a file and heading`(path: String) throws {
    let page = Scratch.checkout.appending(path: path)
    for link in try MarkdownPage.read(path).matches(of: #/\]\(([^):#]*)(?:#([^)]*))?\)/#) {
      let target = link.1.isEmpty ? page : page.deletingLastPathComponent().appending(path: link.1)
      #expect(FileManager.default.fileExists(atPath: target.path), "\(link.0)")
      guard let anchor = link.2, let text = try? String(contentsOf: target, encoding: .utf8) else { continue }
      // GitHub's anchors: lower case, hyphens for spaces, and no other punctuation.
      let anchors = text.split(separator: "\n").filter { $0.hasPrefix("#") }.map { heading in
        heading.drop { $0 == "#" }.dropFirst().lowercased().replacing(" ", with: "-")
          .filter { $0.isLetter || $0.isNumber || "-_".contains($0) }
      }
      #expect(anchors.contains(String(anchor)), "\(link.0)")
    }
  }

  @Test func `messages and generated pages refer to pages and sections that exist`() throws {
    let pattern = #"("[A-Z][a-z ]+\\?" in )?(docs/[a-z/-]+|DESIGN)\.md"#
    let search = ["/usr/bin/env", "grep", "-rhoE", pattern]
    let found = try Scratch().execute(
      search + ["Sources", "profiles", "output"].map { "\(Scratch.checkout.path)/\($0)" }
    )
    let references = Set(found.output.split(separator: "\n"))
    #expect(references.count > 10)
    for reference in references {
      let page = try? MarkdownPage.read(String(reference.split(separator: " ").last ?? ""))
      let section = reference.firstMatch(of: /"([A-Za-z ]+)/).map { "# \($0.1)\n" } ?? "# "
      #expect(page?.contains(section) == true, "\(reference)")
    }
  }

  @Test func `each procedure that render can name is a section of its page`() throws {
    let procedures = try MarkdownPage.read("Sources/Generator/Cluster/Model/Procedure.swift").matches(
      of: #/"(.+)",\s+in: "(.+)"/#
    )
    #expect(procedures.count > 20)
    for procedure in procedures {
      #expect(try MarkdownPage.read(String(procedure.2)).contains("# \(procedure.1)\n"), "\(procedure.0)")
    }
    for procedure in [Procedure.largerDisks, .users, .securing, .topics].map(\.byHand) {
      #expect(try MarkdownPage.read(procedure.page).contains("# \(procedure.title)\n"))
    }
  }

  /// Completion offers every key of the schema, except those that the user names.
  @Test func `the profile reference lists exactly the keys of the schema`() throws {
    let offered = try Scratch().run(["complete", "render", "--set", ""]).output.split(separator: "\n")
      .filter { !$0.hasPrefix("broker.") }.map { String($0.dropLast()) }
    let documented = try MarkdownPage.read("docs/profile.md").matches(
      of: #/^\| `([^`]+)` \|/#.anchorsMatchLineEndings()
    )
    .map { String($0.1).replacing("[]", with: "[0]") }
    #expect(documented.count > 40)
    for key in documented where !key.contains("*") && key != "extends" {
      #expect(offered.contains(key), "there is no key \(key)")
    }
    for key in offered {
      let isThere = documented.contains { $0 == key || $0.hasPrefix("\(key).") }
      #expect(isThere, "docs/profile.md lacks \(key)")
    }
  }

  @Test func `the tutorial shows the profile that its command writes`() throws {
    func settings(_ profile: String) -> [Substring] {
      profile.replacing(#/ *#.*|cluster_id: .*/#, with: "").split(separator: "\n")
    }
    let page: MarkdownPage = try MarkdownPage("docs/tutorial.md")
    let scratch: Scratch = try Scratch()
    #expect(try scratch.shell(page.code("init").replacing("kafka-cloud-init", with: "$PROGRAM")).status == 0)
    #expect(try settings(scratch.read("profiles/orders.yaml")) == settings(page.code("profile")))
  }
}
