import Foundation
import TestSupport
import Testing

@testable import Pages
import Text

/// A cluster's HTML page, in a real browser.
@Suite(.waiting) struct PageTests {
  static let hasBrowser = isInstalled("chromium") && isInstalled("chromedriver")

  private struct Seen: Decodable {
    let title: String
    let buttons: [String: String]
    let commands: [String]
    let outside: [String]
    let fits: Bool
    let diagramScale: Double
    let brokenWords: [String]
    let contents: [String]
    let inlineCommands: [String]
    let nameless: [String]
    let requests: [String]
    let errors: [String]
  }

  /// Renders a profile, and returns what the browser saw and the README.
  private func seen(_ profile: String, _ arguments: [String] = []) throws -> (page: Seen, readme: String) {
    let scratch = try Scratch()
    try scratch.write(profile, to: "profiles/c.yaml")
    let outcome = try scratch.run(["render", "c"] + arguments)
    #expect(outcome.status == 0, "\(outcome.errors)")
    let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "page.py").path
    let result = try scratch.shell("/usr/bin/python3 '\(script)' output/shop")
    #expect(result.status == 0, "\(result.errors)")
    return (try JSONDecoder().decode(Seen.self, from: result.bytes), try scratch.read("output/shop/README.md"))
  }

  private static let hostile = """
    cluster: shop
    release: 8.3.0
    nodes: {count: 1, host: kafka.internal}
    services: [broker]
    data: {format: never}
    cloud_config:
      write_files:
      - path: /etc/motd
        content: "</script><script>throw 1</script><!-- <script> ]]> \\r\\n\\ttab \\u2028 e\\u0301 \\U0001F600 $& `x` &lt; \\\\u003c"

    """

  @Test(.enabled(if: hasBrowser, "needs chromium and chromedriver"))
  func `every button copies its exact text by keyboard, and the page makes no network request`() throws {
    let (page, readme) = try seen(Self.hostile)
    #expect(page.title == "Kafka cluster shop")
    #expect(page.buttons == ["broker-1/user-data.gz.base64": "same"])
    #expect(page.requests == ["index.html"] && page.errors == [])
    #expect(page.outside == [] && page.nameless == [])
    let commands = readme.split(separator: "\n", omittingEmptySubsequences: false).split { !$0.hasPrefix("    ") }
      .map { $0.map { $0.dropFirst(4) }.joined(separator: "\n") }
    #expect(page.commands == commands)
    #expect(
      page.inlineCommands == ["sudo kafka-node format", "./output/shop/cluster.sh delete", "sudo kafka-node format"]
    )
    #expect(page.contents == readme.matches(of: #/\n(?:## |\*\*(?=Step))([^*\n]+)/#).map { String($0.1) })
  }

  @Test(.enabled(if: hasBrowser, "needs chromium and chromedriver"))
  func `the button copies base64 when that is what EC2 needs`() throws {
    let page = try seen(Self.hostile, ["--encoding", "gzip+base64"]).page
    #expect(page.buttons == ["broker-1/user-data.gz.base64": "same"])
  }

  @Test func `an instance profile name is escaped in Markdown`() throws {
    let scratch = try Scratch()
    try scratch.write(profile("shop", "delivery: [terraform]\ninstance: {profile: a_b}"), to: "profiles/c.yaml")
    let outcome = try scratch.run(["render", "c"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(try scratch.read("output/shop/index.html").contains("instance profile <code>a_b</code>"))
  }

  @Test func `binary user-data has no copy button`() throws {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "kraft-dev", "--encoding", "gzip"])
    let page = try scratch.read("output/kraft-dev/index.html")
    #expect(
      page.contains("bytes: upload it as a file") && !page.contains("<button type=\"button\" data-file")
    )
  }

  @Test(.enabled(if: hasBrowser, "needs chromium and chromedriver"), arguments: ["1280,720", "390,700"])
  func `the page fits the screen, no word breaks, and the diagram stays legible`(size: String)
    throws
  {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "prod", "--delivery", "cloudformation"]).status == 0)
    let script = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "page.py").path
    let result = try scratch.shell("/usr/bin/python3 '\(script)' output/prod \(size)")
    #expect(result.status == 0, "\(result.errors)")
    let page = try JSONDecoder().decode(Seen.self, from: result.bytes)
    #expect(page.commands.first == "./output/prod/cluster.sh launch")
    #expect(page.fits)
    #expect(page.diagramScale > 0.8 && page.brokenWords == [])
  }

  @Test func `a hundred nodes stay below two megabytes`() throws {
    let scratch = try Scratch()
    try scratch.write(
      "cluster: shop\nrelease: 8.3.0\nnodes: {count: 100, host: 'k-{id}.internal', zones: [us-east-1a]}\n",
      to: "profiles/c.yaml"
    )
    #expect(try scratch.run(["render", "c"]).status == 0)
    #expect(try scratch.data("output/shop/index.html").count < 2_000_000)
  }

  @Test(arguments: [
    ("a `b` **c**", "<p>a <code>b</code> <strong>c</strong></p>\n"),
    ("as *Get in* says", "<p>as <em>Get in</em> says</p>\n"),
    ("see [`x`](y/x) and [z](w).", "<p>see <a href=\"y/x\"><code>x</code></a> and <a href=\"w\">z</a>.</p>\n"),
    ("`[a](b)` [c](d)", "<p><code>[a](b)</code> <a href=\"d\">c</a></p>\n"),
    ("`` a`[b](javascript:c)` `` d", "<p><code>a`[b](javascript:c)`</code> d</p>\n"),
    ("`<script>` & [no link]", "<p><code>&lt;script&gt;</code> &amp; [no link]</p>\n"),
    (
      "```hcl\na {\n}\n```",
      "<div class=\"command\"><button type=\"button\" data-command>Copy</button>\n<pre tabindex=\"0\"><code>a {\n}</code></pre>\n</div>\n"
    ),
    ("1. a\n2. b", "<ol><li>a</li>\n<li>b</li>\n</ol>\n"),
    ("<details><summary>a</summary>\n\nb\n\n</details>", "<details><summary>a</summary><p>b</p>\n</details>"),
    (
      "| a | b |\n| --- | --- |\n| 1 | `2` |",
      "<table><tr><th>a</th><th>b</th></tr>\n<tr><td>1</td><td><code>2</code></td></tr>\n</table>\n"
    ),
  ])
  func `the README's Markdown converts to HTML`(_ markdown: String, _ html: String) throws {
    let section = try #require(ReadmePage("# t\n\n\(markdown)\n").sections.first)
    var bytes: [UInt8] = []
    for element in section.content { element.append(to: &bytes) }
    #expect(String(decoding: bytes, as: UTF8.self) == html)
  }
}
