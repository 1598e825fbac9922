import Foundation
import TestSupport
import Testing
import Text

/// Compares the output with golden files, for each delivery method, identity, mode and major option.
///
/// The profiles and their expected output are in `Tests/Goldens`; `make goldens` regenerates the output. Each profile lists the files
/// that it is about after `# Golden files:`, so that a change does not repeat in every directory. `RepositoryTests` checks the
/// `output` directory, which holds the exact user-data of the shipped profiles.
@Suite(.waiting) struct GoldenTests {
  /// Whether this run regenerates the golden files.
  private static let isWritten = ProcessInfo.processInfo.environment["RENEW_GOLDENS"] != nil

  /// A profile in `Tests/Goldens`.
  struct Golden: CustomTestStringConvertible {
    let name: String

    static let directory = Scratch.checkout.appending(path: "Tests/Goldens")

    static let all = ((try? FileManager.default.contentsOfDirectory(atPath: directory.path)) ?? []).sorted()
      .filter { $0.hasSuffix(".yaml") }.map { Golden(name: String($0.dropLast(5))) }

    var testDescription: String { name }

    /// The directory with the expected output.
    var url: URL { Self.directory.appending(path: name) }

    /// The paths that the profile lists as its golden files, where a final `*` matches the rest of a path.
    private func selectedPaths(among paths: some Collection<String>) throws -> Set<String> {
      let label = "# Golden files:"
      let patterns = try MarkdownPage.read("Tests/Goldens/\(name).yaml").split(separator: "\n")
        .filter { $0.hasPrefix(label) }.flatMap { $0.dropFirst(label.count).split(separator: " ") }
      try #require(!patterns.isEmpty, "add a line `\(label) PATH...` to \(name).yaml")
      var selected: Set<String> = []
      for pattern in patterns {
        let found = paths.filter { pattern.hasSuffix("*") ? $0.hasPrefix(pattern.dropLast()) : $0 == pattern }
        try #require(!found.isEmpty, "\(name).yaml lists \(pattern), which was not rendered")
        selected.formUnion(found)
      }
      return selected
    }

    /// Renders the profile's golden files, replacing embedded copies of other output files with their paths.
    func rendered() throws -> [String: String] {
      let scratch = try Scratch()
      let upstream = Self.directory.appending(path: "\(name).upstream.yml").path
      let outcome = try scratch.run(
        ["render", Self.directory.appending(path: "\(name).yaml").path]
          + (FileManager.default.fileExists(atPath: upstream) ? ["--upstream", upstream] : [])
          // Fix the form: near EC2's limit, the layout could change whenever a boot step gains a line.
          + (name == "plain" ? [] : ["--set", "user_data_form=gzip"])
      )
      try #require(outcome.status == 0, "\(outcome.errors)")
      var files = try scratch.tree("output/\(name)").filter { $0.value != Data("folder".utf8) }
      let parts = Part.all(of: files)
      let selected = try selectedPaths(among: files.keys)
      if selected.contains("cloudformation.yaml"), let template = files["cloudformation.yaml"] {
        files["cloudformation.yaml"] = try Self.withoutCopies(String(decoding: template, as: UTF8.self), files, scratch)
      }
      return files.filter { selected.contains($0.key) && !$0.key.hasSuffix("user-data.gz.base64") }
        // The page only repeats the README, the diagram and the user-data.
        .filter { $0.key != "index.html" }
        .mapValues { data in parts.reduce(String(decoding: data, as: UTF8.self)) { $1.cut(out: $0) } }
        .mapValues { Self.withoutSupport(hasScript ? $0 : Self.withoutScript($0)) }
        .filter { hasScript || !["support.sh", "bundle.sh"].contains($0.key) }
        .mapValues { $0.replacing(#/(BUNDLE='.*/)[0-9a-f]{64}/#) { "\($0.1)(its hash)" } }
    }

    /// Replaces duplicated content in a CloudFormation template with placeholders.
    ///
    /// That content is the boot step comments, the bundle, and the two gzip members of the user-data, of which the second is shared.
    private static func withoutCopies(_ template: String, _ files: [String: Data], _ scratch: Scratch) throws -> Data {
      var template = template.replacing(#/\n {6}Gzip\d: /#, with: "")
        .replacing(#/[0-9a-f]{64}(-\d+\n +Type: String\n +Value: ).*/#) { "(its hash)\($0.1)(part of the bundle)" }
      let words = Set(template.matches(of: #/H4sI[A-Za-z0-9+\/]{200,}=*/#).map { String($0.0) })
      let documents = files.filter { $0.key.hasSuffix("/user-data.yaml") }
        .mapValues { String(decoding: $0, as: UTF8.self) }
      let texts = try words.map { word in
        (word, try scratch.shell("base64 --decode <<< \"$WORD\" | gunzip", environment: ["WORD": word]).output)
      }
      let ends = texts.filter { _, text in documents.values.allSatisfy { $0.hasSuffix(text) && $0 != text } }
      for (word, text) in texts {
        for (path, document) in documents where document == text {
          template = template.bytewise.replacing(word, with: "(\(path), as gzip)")
        }
        for (path, document) in documents where ends.contains(where: { document == text + $0.1 }) {
          template = template.bytewise.replacing(word, with: "(\(path) up to the common end, as gzip)")
        }
      }
      for (word, _) in ends {
        template = template.bytewise.replacing(word, with: "(the common end of all user-data.yaml, as gzip)")
      }
      template = template.replacing(#/\n {4}Steps:\n(?: {6}.*\n)+/#) { steps in
        steps.0.replacing(#/\n( {6}[a-z-]+:) .*/#) { "\n\($0.1) (its comment)" }
      }
      return Data(template.utf8)
    }

    /// Only one golden includes the boot script, so that editing a boot step changes no other golden.
    private var hasScript: Bool { name == "every-step" }

    /// Replaces the boot script with a placeholder.
    private static func withoutScript(_ text: String) -> String {
      text.replacing(#/( path: /usr/sbin/kafka-node\n *permissions: '0755'\n *content: \|\n)(?: {4}.*\n|\n)+/#) {
        "\($0.1)    (the script)\n"
      }
    }

    /// Replaces the support functions with a placeholder, whether they are packed or not.
    private static func withoutSupport(_ text: String) -> String {
      text.replacing(#/( path: /etc/kafka-node/support.sh\n)(?: {2}.*\n|\n)+/#) { "\($0.1)  (support.sh)\n" }
    }
  }

  /// A file that is embedded in other files, as a text block or as a base64 string.
  struct Part {
    let path: String
    let lines: [Substring]
    let words: [String]

    static func all(of files: [String: Data]) -> [Part] {
      // Largest first, because user-data embeds the other files. Between two copies, prefer the node's own directory.
      files.sorted { ($1.value.count, $0.key.count, $0.key) < ($0.value.count, $1.key.count, $1.key) }.compactMap {
        path,
        data in
        let text = String(decoding: data, as: UTF8.self)
        switch path.split(separator: "/").last {
        case "user-data.gz.base64": return Part(path: path, lines: [], words: [text])
        case "user-data.yaml", "docker-compose.yml":
          return Part(
            path: path,
            lines: text.split(separator: "\n", omittingEmptySubsequences: false).dropLast(),
            words: [data.base64EncodedString()]
          )
        default: return nil
        }
      }
    }

    /// Replaces each copy of the file in `text` with the file's path.
    func cut(out text: String) -> String {
      var text = text
      for word in words { text = text.bytewise.replacing(word, with: "(\(path))") }
      guard let first = lines.first(where: { !$0.isEmpty }), text.bytewise.contains(first) else { return text }
      var rest = text.bytewise.split(separator: "\n", omittingEmptySubsequences: false)[...]
      var kept: [Substring] = []
      while let line = rest.popFirst() {
        kept.append(line)
        guard line.hasSuffix(first) else { continue }
        let indent = line.dropLast(first.count)
        let block = lines.map { $0.isEmpty ? $0 : indent + $0 }
        if !indent.isEmpty, indent.allSatisfy({ $0 == " " }), ([line] + rest).starts(with: block) {
          kept[kept.count - 1] = "\(indent)(\(path))"
          rest = rest.dropFirst(block.count - 1)
        }
      }
      return kept.joined(separator: "\n")
    }
  }

  @Test(arguments: Golden.all)
  func `the output matches the golden files, which make goldens regenerates`(_ golden: Golden) throws {
    let rendered = try golden.rendered()
    if Self.isWritten {
      try? FileManager.default.removeItem(at: golden.url)
      for (path, text) in rendered {
        let file = golden.url.appending(path: path)
        try FileManager.default.createDirectory(
          at: file.deletingLastPathComponent(),
          withIntermediateDirectories: true
        )
        try Data(text.utf8).write(to: file)
      }
      return
    }
    let scratch = try Scratch()
    for (path, text) in rendered { try scratch.write(text, to: "now/\(path)") }
    let difference = try scratch.shell(
      "diff --recursive --unified=1 --new-file \"$GOLDEN\" now | sed 's|^\\([-+]\\{3\\}\\) .*/\\(now\\|Goldens\\)/|\\1 |' | cut -c -160",
      environment: ["GOLDEN": golden.url.path]
    )
    let lines = difference.output.split(separator: "\n")
    #expect(
      lines.isEmpty && difference.errors.isEmpty,
      "\(difference.errors)\(lines.prefix(24).joined(separator: "\n"))\n… \(lines.count) diff lines in total"
    )
  }

  @Test(.enabled(if: !isWritten, "the golden files are being regenerated"))
  func `each golden directory has a profile`() throws {
    let names = try FileManager.default.contentsOfDirectory(atPath: Golden.directory.path)
    let directories = names.filter { !$0.contains(".") }
    #expect(directories.sorted() == Golden.all.map(\.name))
    #expect(directories.count > 15)
  }

  @Test(.enabled(if: !isWritten, "the golden files are being regenerated"))
  func `editing a boot step affects only one golden`() throws {
    // Search for a step's function, its comment, and any base64-encoded gzip data.
    let signs = "step_mount|Adds the volume to fstab|H4sI"
    let found = try Scratch().shell(
      "grep -rlE '\(signs)' \"$GOLDENS\"",
      environment: ["GOLDENS": Golden.directory.path]
    )
    let names = Set(
      found.output.split(separator: "\n").map { $0.dropFirst(Golden.directory.path.count + 1).prefix { $0 != "/" } }
    )
    #expect(names == ["every-step"])
  }
}
