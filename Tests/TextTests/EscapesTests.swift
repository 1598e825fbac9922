import Text
import Testing

@Suite struct EscapesTests {
  /// Characters to place next to the one that must be escaped.
  private static let locations = ["", "\u{600}", "\u{301}", "\u{200D}", "\u{FEFF}"]

  private func expect(_ text: String, is expected: String, _ location: SourceLocation = #_sourceLocation) {
    #expect(Array(text.utf8) == Array(expected.utf8), "\(text.debugDescription)", sourceLocation: location)
  }

  @Test(arguments: locations) func `a single quote is escaped for the shell next to any character`(_ location: String) {
    expect("\(location)'\(location)".shellQuoted, is: "'\(location)'\\''\(location)'")
  }

  @Test(arguments: locations) func `a dollar sign is doubled for Compose`(_ location: String) {
    expect("\(location)$\(location){A}\(location)$$".composeEscaped, is: "\(location)$$\(location){A}\(location)$$$$")
  }

  @Test(arguments: locations) func `Terraform template sequences are escaped`(_ location: String) {
    expect("a\(location)${a}\(location)%{b}".terraformEscaped, is: "a\(location)$${a}\(location)%%{b}")
    expect("a\(location)$${a}$%{b}%${c}".terraformEscaped, is: "a\(location)$$${a}$%%{b}%$${c}")
    expect("$\(location){".terraformEscaped, is: location.isEmpty ? "$${" : "$\(location){")
  }

  @Test(arguments: [("\"", #"\""#), ("\\", #"\\"#), ("\u{1F}", #"\u001f"#), ("é", "é")])
  func `JSON is escaped at every position of the blocks that are searched at once`(text: String, escaped: String) {
    for offset in 0..<40 {
      let (before, after) = (String(repeating: " ", count: offset), String(repeating: "~", count: 39 - offset))
      var bytes: [UInt8] = []
      bytes.append(jsonString: before + text + after)
      expect(String(decoding: bytes, as: UTF8.self), is: "\"\(before)\(escaped)\(after)\"")
    }
  }

  @Test func `a leading byte order mark is preserved for Terraform`() {
    expect("\u{FEFF}${a}".terraformEscaped, is: "${\"\"}\u{FEFF}$${a}")
  }

  @Test(arguments: [
    ("a", "`a`"), ("a`b", "`` a`b ``"), ("``", "``` `` ```"), ("`[a](javascript:b)`", "`` `[a](javascript:b)` ``"),
  ])
  func `a Markdown code span can contain backticks`(_ text: String, _ code: String) {
    expect(text.markdownCode, is: code)
  }

  @Test(arguments: locations) func `quotes, backslashes and line feeds are escaped in JSON next to any character`(
    _ location: String
  ) {
    expect(
      "\(location)\"\(location)\\\(location)\n\(location)".jsonQuoted,
      is: "\"\(location)\\\"\(location)\\\\\(location)\\n\(location)\""
    )
  }

  @Test(arguments: [
    ("\"", #"\""#), ("\\", #"\\"#), ("\n", #"\n"#), ("\u{0}", #"\u0000"#), ("\u{1F}", #"\u001f"#), (" ", " "),
    ("!", "!"),
    ("#", "#"), ("[", "["), ("]", "]"), ("\u{7F}", "\u{7F}"),
  ])
  func `a character is escaped at every offset in a JSON string`(_ character: String, _ written: String) {
    for place in 0..<20 {
      let (before, behind) = (String(repeating: "é", count: place), String(repeating: "a", count: 20 - place))
      expect("\(before)\(character)\(behind)".jsonQuoted, is: "\"\(before)\(written)\(behind)\"")
    }
  }

  @Test(arguments: [
    "{{resolve:ssm:/a}}", "a{{resolve:secretsmanager:a}}b", "{{{resolve:ssm:a}}", "{{ resolve:ssm:a}}", "{{RESOLVE:a}}",
    "\u{600}{{resolve:ssm:a}}", "{{a}}{{resolve:",
  ])
  func `CloudFormation dynamic references are detected`(_ text: String) { #expect(text.hasDynamicReference) }

  @Test(arguments: ["", "{{ jinja }}", "{resolve:ssm:a}", "resolve:ssm:a", "{{.Names}}", "{{\u{301}resolve:ssm:a}}"])
  func `similar text is not mistaken for a dynamic reference`(_ text: String) { #expect(!text.hasDynamicReference) }
}
