import Change
import Compose
import Diagnostics
import Rendering
import State
import TestSupport
import Testing

/// Comparison with a previous render, using in-memory files.
@Suite struct PreviousStateTests {
  private static let profile = """
    cluster: a
    release: 7.9.8
    nodes: {count: 3, host: 'k{id}.example', zones: [eu-west-1a]}
    services: [zookeeper, broker]
    delivery: [terraform]

    """

  /// Renders a profile and returns its files by path.
  private func files(_ profile: String = profile) throws -> [String: [UInt8]] {
    let (rendering, diagnostics) = render(Source(name: "t.yaml", text: profile))
    let files = try #require(rendering, "\(diagnostics.diagnostics)").files
    return Dictionary(uniqueKeysWithValues: files.map { ($0.path, $0.bytes) })
  }

  private func earlier(_ files: [String: [UInt8]]) -> PreviousState {
    let names = Set(files.keys.map { String($0.prefix { $0 != "/" }) }).sorted()
    return StateLoader.load(
      "output/a",
      list: { $0.isEmpty ? names : [] },
      read: { path in files[path].map { .success($0) } }
    )
  }

  /// The diagnostic ids caused by rendering over `files`, excluding those that the profile produces on its own.
  private func diagnostics(_ profile: String = profile, after files: [String: [UInt8]]) -> [String] {
    let alone = render(Source(name: "t.yaml", text: profile)).diagnostics.all.map(\.id.rawValue)
    return render(Source(name: "t.yaml", text: profile), earlier: earlier(files)).diagnostics.all.map(\.id.rawValue)
      .filter {
        !alone.contains($0)
      }
  }

  @Test func `an empty output directory counts as a first render`() {
    #expect(earlier([:]).deployment == nil)
    #expect(diagnostics(after: [:]) == [])
  }

  @Test func `rendering the same profile again reports nothing`() throws {
    #expect(diagnostics(after: try files()) == [])
  }

  @Test func `changes are checked against the new compose files`() throws {
    #expect(
      diagnostics(Self.profile + "data: {mount: /srv/kafka}\n", after: try files())
        == ["never-launched"] + Array(repeating: "data-moved", count: 3)
    )
  }

  @Test func `a rejected change still produces files for preview`() throws {
    let profile = Source(name: "t.yaml", text: Self.profile + "data: {mount: /srv/kafka}\n")
    let (rendering, diagnostics) = render(profile, earlier: earlier(try files()))
    #expect(diagnostics.hasErrors)
    #expect(rendering?.files.count == 34)
  }

  @Test func `an unreadable Terraform module stops the render, because the resources to keep are unknown`() throws {
    var files = try files()
    files["terraform/kafka/main.tf.json"] = Array("{".utf8)
    let (rendering, diagnostics) = render(Source(name: "t.yaml", text: Self.profile), earlier: earlier(files))
    #expect(rendering == nil)
    #expect(diagnostics.all.filter { $0.id == .unreadableEarlierOutput }.map(\.severity) == [.error])
  }

  @Test func `volumes from the previous Terraform module are carried into the new one`() throws {
    let next = Self.profile.replacing("[terraform]", with: "[launch-template]") + "data: {claim: true}\n"
    let rendering = render(Source(name: "t.yaml", text: next), earlier: earlier(try files())).rendering
    let module = rendering?.files.first { $0.path == "terraform/main.tf.json" }?.bytes
    #expect(String(decoding: module ?? [], as: UTF8.self).contains("\"from\": \"aws_ebs_volume.broker_3\""))
  }

  private static let damages = [
    ("", "the file is empty"), ("\u{0}c\u{0}l", "the file is not UTF-8 text"),
    ("version https://git-lfs.github.com/spec/v1\noid sha256:1\n", "the file is a Git LFS pointer"),
    (
      "a: 1\n<<<<<<< HEAD\nb: 1\n",
      "the file has merge conflict markers, so changes to the running cluster can't be checked"
    ),
    ("a: [", "this file is not in the generated format, so changes to the running cluster can't be checked"),
  ]

  @Test(arguments: ["broker-2/docker-compose.yml", "cluster.json", "terraform/kafka/main.tf.json"], damages)
  func `an unreadable file is an error and nothing is rendered`(
    path: String,
    damage: (text: String, message: String)
  ) throws {
    var files = try files()
    files[path] = Array(damage.text.utf8)
    let (rendering, diagnostics) = render(Source(name: "t.yaml", text: Self.profile), earlier: earlier(files))
    #expect(rendering == nil)
    let errors = diagnostics.all.filter { $0.severity == .error }
    #expect(errors.map(\.message) == [damage.message])
    #expect(errors.first?.location?.source.name == "output/a/\(path)")
    #expect(errors.first?.help?.contains("git ") == true)
  }

  @Test func `each missing compose file is an error, even if all are missing`() throws {
    for missing in [[2], [1, 2, 3]] {
      var files = try files()
      for id in missing { files["broker-\(id)/docker-compose.yml"] = nil }
      #expect(diagnostics(after: files) == ["never-launched"] + missing.map { _ in "missing-earlier-output" })
    }
  }

  @Test func `CRLF, a byte order mark and trailing spaces do not count as changes`() throws {
    let files = try files().mapValues { bytes in
      // Base64 files have no final newline, so leave them unchanged.
      if bytes.last != UInt8(ascii: "\n") { return bytes }
      return [0xEF, 0xBB, 0xBF]
        + Array(String(decoding: bytes, as: UTF8.self).replacing("\n", with: " \r\n").utf8).dropLast(3)
    }
    #expect(diagnostics(after: files) == [])
    let rendering = render(Source(name: "t.yaml", text: Self.profile), earlier: earlier(files)).rendering
    #expect(rendering?.files.compactMap { FileChange($0.path, from: files[$0.path], to: $0.bytes) }.isEmpty == true)
    #expect(rendering?.rollout.changes.values.allSatisfy { $0.parts.isEmpty } == true)
  }
}
