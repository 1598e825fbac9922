import Foundation
import TestSupport
import Testing

/// Runs the examples of README.md and docs/.
///
/// A block that is indented or fenced as `sh` is run by bash. A `yaml` block is rendered as a profile, merged over the cluster of `init`
/// if it is a fragment. `yaml compose` is an upstream compose file, and `yaml PATH` is an excerpt of that file. Use `text` for the rest.
@Suite(.waiting) struct DocumentationTests {
  private static let initOrders = ["init", "orders", "--zones", "us-east-1a,us-east-1b,us-east-1c"]

  private static func pages(with language: String) -> [String] {
    MarkdownPage.paths.filter { (try? MarkdownPage($0))?.blocks.contains { $0.language == language } ?? true }
  }

  @Test(arguments: pages(with: "yaml")) func `every YAML block renders`(path: String) throws {
    for block in try MarkdownPage(path).blocks where block.language == "yaml" {
      if let file = block.argument, file != "compose" {
        #expect(try MarkdownPage.read(file).contains(block.text), "\(file) lacks these contiguous lines")
        continue
      }
      let scratch = try Scratch()
      #expect(try scratch.run(Self.initOrders).status == 0)
      let isComplete = block.text.contains(#/(?m)^(release|extends):/#)
      try scratch.write(isComplete ? block.text : "extends: orders.yaml\n\(block.text)", to: "profiles/shown.yaml")
      try scratch.write(block.text, to: "compose.yaml")
      let outcome = try scratch.run(
        ["render"] + (block.argument == nil ? ["shown"] : ["orders", "--upstream", "compose.yaml"])
      )
      #expect(outcome.status == 0, "\(block.text)\(outcome.errors)")
    }
  }

  /// Between them, these options make `init` write every key that it can.
  private static let optionsOfInit = [
    "--dev --secure --vpc vpc-01234567 --subnets subnet-01234567 --account 123456789012 --email ops@example.com",
    "--brokers 1", "--asg --hosted-zone Z0123456789",
  ]

  /// To show a key that `init` may have written, use a complete profile, or name the key's path in the text.
  @Test func `a fragment of a profile can be appended to what init writes without a duplicate key`() throws {
    func keys(in text: String) -> Set<Substring> { Set(text.matches(of: #/(?m)^(\w+):/#).map(\.1)) }
    var written: Set<Substring> = []
    for options in Self.optionsOfInit {
      let scratch = try Scratch()
      let outcome = try scratch.run(["init", "orders", "--zones", "us-east-1a"] + options.components(separatedBy: " "))
      try #require(outcome.status == 0, "\(outcome.errors)")
      written.formUnion(keys(in: try scratch.read("profiles/orders.yaml")))
    }
    for path in MarkdownPage.paths {
      for block in try MarkdownPage(path).blocks where block.language == "yaml" && block.argument == nil {
        let shown = keys(in: block.text)
        if !shown.isDisjoint(with: ["release", "extends"]) { continue }
        #expect(shown.intersection(written) == [], "\(path):\n\(block.text)")
      }
    }
  }

  @Test(.enabled(if: LocalAWS.shared != nil, "needs the AWS CLI and moto"), arguments: pages(with: "sh"))
  func `every command runs`(path: String) throws {
    // PasteRecipeTests runs that page without stand-ins.
    let commands = try MarkdownPage(path).blocks
      .filter { $0.language == "sh" && (path != "docs/paste.md" || $0.section == "Check the cluster") }
      .map(\.text).joined()
    let placeholders = Set(commands.matches(of: #/\$([A-Z][A-Z_]+)/#).map(\.1)).map { ": \"${\($0):=example}\"" }
    let scratch = try Scratch()
    let outcome = try #require(LocalAWS.shared).shell(
      """
      CHECKOUT='\(Scratch.checkout.path)' HOME=$PWD
      . "$CHECKOUT/Tests/CommandTests/Documentation/stand-ins.sh"
      kafka-cloud-init \(Self.initOrders.joined(separator: " "))
      kafka-cloud-init render orders
      \(placeholders.joined(separator: "\n"))
      \(commands)
      """,
      in: scratch
    )
    let problems = (try? scratch.read("problems")) ?? ""
    #expect(outcome.status == 0 && problems.isEmpty, "\(problems)\(outcome.errors.suffix(1_000))")
  }

  @Test(arguments: MarkdownPage.paths)
  func `a page has a title, and every code block a language`(path: String) throws {
    let page = try MarkdownPage(path)
    #expect(page.text.hasPrefix("# "))
    let languages = ["sh", "yaml", "text", "json", "hcl", "python", "properties", "swift"]
    #expect(page.blocks.filter { !languages.contains($0.language) }.map(\.text) == [])
  }

  @Test(arguments: MarkdownPage.paths) func `every relative link resolves to a file and heading`(path: String) throws {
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

  @Test func `the README starts with the quickstart and the make commands, and shows a node's id and listeners`() throws
  {
    let readme = try MarkdownPage("README.md")
    let firstScreen = readme.text.split(separator: "\n", omittingEmptySubsequences: false).prefix(24).joined()
    for words in ["launch template", "Auto Scaling", "quickstart/broker-1/user-data.yaml", "make render", "make test"] {
      #expect(firstScreen.contains(words))
    }
    let excerpt = try #require(readme.blocks.first { $0.argument == "output/kraft-prod/broker-2/user-data.yaml" })
    #expect(excerpt.text.contains("KAFKA_NODE_ID: 2") && excerpt.text.contains("KAFKA_ADVERTISED_LISTENERS"))
  }

  @Test func `the README quotes the price that init prints`() throws {
    let price = try #require(try Scratch().run(Self.initOrders).output.firstMatch(of: /about \d+ USD a month/))
    #expect(try MarkdownPage.read("README.md").contains(price.0), "\(price.0)")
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
}
