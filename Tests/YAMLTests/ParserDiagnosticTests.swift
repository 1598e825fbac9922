@testable import YAML
import Diagnostics
import Testing

@Suite struct ParserDiagnosticTests {
  @Test(arguments: ["", "\u{FEFF}", "\n", "# only a comment\n", "---\n", "---\n...\n"])
  func `an empty document is an error`(_ text: String) {
    #expect(diagnostics(in: text) == ["1:1+1 yaml-empty: the document is empty"])
  }

  @Test func `keys that are canonically equivalent but differ in bytes are distinct`() {
    #expect(diagnostics(in: "é: 1\ne\u{301}: 2\nK: 1\n\u{212A}: 2\n") == [])
    #expect(
      diagnostics(in: "e\u{301}: 1\ne\u{301}: 2\n") == [
        "2:1+2 yaml-duplicate-key: duplicate key `e\u{301}` (remove one of the two keys) [1:1+2 first defined here]"
      ]
    )
  }

  @Test(
    .timeLimit(.minutes(10)),
    arguments: [
      ("*a", 0), ("*missing", 1_000), ("!t ", 0), ("&a 1, *a, *b", 0),
    ]
  )
  func `a document full of errors parses quickly and the diagnostics are capped`(
    _ item: String,
    _ anchors: Int
  ) {
    let names = (0..<anchors).map { "&anchor\($0) 1," }.joined()
    let diagnostics = diagnostics(in: "[\(names)" + String(repeating: item + ",\n", count: 1_000) + "]\n")
    #expect(diagnostics.count == 101)
    #expect(diagnostics.last?.contains("900 more errors not shown, starting at this line") == true)
  }

  @Test(arguments: [
    (
      "{a: 1, host: k{id}}",
      "1:15+1 yaml-syntax: inside brackets, an unquoted value can't contain `{` (quote it: 'k{id}')"
    ),
    (
      "{host: kafka-{id}.example.internal, a: 1}",
      "1:14+1 yaml-syntax: inside brackets, an unquoted value can't contain `{` (quote it: 'kafka-{id}.example.internal')"
    ),
    ("{a: {id}.k}", "1:9+1 yaml-syntax: inside brackets, an unquoted value can't contain `}` (quote it: '{id}.k')"),
    (
      "a: 1\nb = 2\nc: 3",
      "2:3+1 yaml-syntax: expected a colon, not `=` (write `key: value` with an ASCII colon and a regular space)"
    ),
    (
      "a: 1\nb\u{FF1A}2\nc: 3",
      "2:2+1 yaml-syntax: found a full-width colon instead of an ASCII colon (write `key: value` with an ASCII colon and a regular space)"
    ),
    ("a: 1\n// b\nc: 3", "2:1+1 yaml-syntax: `//` doesn't start a comment in YAML (use `#`)"),
    (
      "```yaml\na: 1\n```\n",
      "1:1+1 yaml-syntax: a Markdown code fence is not valid YAML (remove the opening and closing lines of backticks)"
    ),
    ("; b\nc: 3", "1:1+1 yaml-syntax: `;` doesn't start a comment in YAML (use `#`)"),
    ("a:\n  – b: 1\n    c: 3", "2:3+1 yaml-syntax: `–` doesn't start a list item in YAML (use an ASCII hyphen, `-`)"),
    ("[a, k{id}]", "1:6+1 yaml-syntax: inside brackets, an unquoted value can't contain `{` (quote it: 'k{id}')"),
  ])
  func `common syntax mistakes get specific help`(_ text: String, _ diagnostic: String) {
    #expect(diagnostics(in: text) == [diagnostic])
  }

  @Test(arguments: [
    (
      "a: 1\n---\nb: 2\n",
      "2:1+3 yaml-documents: a second YAML document starts here (keep only one document in the file)"
    ),
    (
      "a: 1\nb: 2\n'a': 3\n",
      "3:1+3 yaml-duplicate-key: duplicate key `a` (remove one of the two keys) [1:1+1 first defined here]"
    ),
    ("{[a]: 1}", "1:2+1 yaml-key: a list or mapping can't be a key (use a string as the key)"),
    ("? a: b\n: 1", "1:3+1 yaml-key: a list or mapping can't be a key (use a string as the key)"),
    ("x: &x [1]\n*x : 2", "2:1+2 yaml-key: a list or mapping can't be a key (use a string as the key)"),
    ("a: *x", "1:4+2 yaml-unknown-alias: the anchor `&x` is not defined before this alias"),
    (
      "defaults: &defaults 1\nb: *default\n",
      "2:4+8 yaml-unknown-alias: the anchor `&default` is not defined before this alias (did you mean `*defaults`?)"
    ),
    ("a: &a [b, *a]\n", "1:11+2 yaml-recursive-alias: the alias `*a` is used inside the value it refers to"),
    ("a: &a {b: *a}\n", "1:11+2 yaml-recursive-alias: the alias `*a` is used inside the value it refers to"),
    ("a:\n  <<: 1\n", "2:7+1 yaml-merge: the value of `<<` must be a mapping or a list of mappings"),
    ("a:\n  <<: [1, {b: 2}]\n", "2:7+1 yaml-merge: the value of `<<` must be a mapping or a list of mappings"),
    ("a: !vault x\n", "1:4+8 yaml-tag: unknown tag `!vault` (remove the tag)"),
    ("a: !!set {b}\n", "1:4+7 yaml-tag: unknown tag `!!set` (remove the tag)"),
    ("a: !!int abc\n", "1:4+9 yaml-tag: the tag `!!int` doesn't match the type of this value"),
    ("a: !!map [1]\n", "1:4+7 yaml-tag: the tag `!!map` doesn't match the type of this value"),
    ("a: !!str [1]\n", "1:4+7 yaml-tag: the tag `!!str` doesn't match the type of this value"),
  ])
  func `structural errors are reported with their location`(_ text: String, _ diagnostic: String) {
    #expect(diagnostics(in: text) == [diagnostic])
  }

  @Test func `all errors are reported up to the first fatal one`() {
    let ids = diagnostics(in: "a: *x\na: 1\nb: !t 1\nc: [\n").map { $0.split(separator: " ")[1] }
    #expect(ids == ["yaml-unknown-alias:", "yaml-duplicate-key:", "yaml-tag:", "yaml-syntax:"])
  }

  @Test(arguments: [
    "a:\n\tb: 1\n", "a: 1\n\tb: 2\n", "a: |\n\tx\n", "a:\n\t- x\n",
  ])
  func `tab indentation is rejected`(_ text: String) {
    #expect(diagnostics(in: text) == ["2:1+1 yaml-tab: YAML doesn't allow tabs for indentation (use spaces)"])
  }

  @Test(arguments: [
    ("a: [1, 2\n", "1:4+5 this bracket is never closed"),
    ("a: {b: 1\n\n", "1:4+5 this bracket is never closed"),
    ("a: [1", "1:4+2 this bracket is never closed"),
    ("a: {b: 1 # c", "1:4+9 this bracket is never closed"),
    ("a: [1\nb: 2\n", "2:2+1 expected a comma or `]` before this [1:4+2 the list starts here]"),
    ("a: {b: 1 c: 2}\n", "1:11+1 expected a comma or `}` before this [1:4+11 the mapping starts here]"),
    ("a: \"x\nb: 1\n", "1:4+2 this quote is never closed"),
    ("a: 'x\n---\n", "1:4+2 this quote is never closed"),
    ("a: b: c\n", "1:5+1 unexpected colon (if the value contains a colon, put it in quotes)"),
    (
      "a: 1\n b: 2\n",
      "2:3+1 this key is indented differently from the keys before it (indent all keys of a mapping by the same amount)"
    ),
    ("a:x\nb: 2\n", "1:2+1 missing space after this colon (write `a: x`)"),
    ("a: - b\n", "1:4+1 a list can't start here (start the list on a new line)"),
    ("a: @x\n", "1:4+1 an unquoted value can't start with this character (put the value in quotes)"),
    ("a: \"\\q\"\n", #"1:5+1 unknown escape sequence (write `\\` for a backslash, or use single quotes)"#),
    ("a: 1\nb\nc: 3\n", "2:1+1 expected `key: value` (put a colon and a space between the key and its value)"),
    (
      "a:\n  b: 1\n c: 2\n",
      "3:2+1 this line doesn't line up with the keys of the enclosing mapping (indent all keys of a mapping by the same amount)"
        + " [1:1+2 the mapping starts here]"
    ),
    (
      "- a\nb: 1\n",
      "2:1+1 this line doesn't line up with the items of the enclosing list (indent all items of a list by the same amount)"
        + " [1:1+3 the list starts here]"
    ),
    ("a: 'x' y\n", "1:8+1 unexpected text after the end of the value (put the whole value in one pair of quotes)"),
    ("a: ]\n", "1:4+1 expected a value here"),
    ("a: *.log\n", "1:5+1 an anchor or alias needs a name (if the value starts with `&` or `*`, put it in quotes)"),
    ("- a\nb\n", "2:1+1 expected `key: value` (put a colon and a space between the key and its value)"),
    ("[a]\nb\n", "2:1+1 unexpected text after the end of the document (check the indentation)"),
    ("a: |0\n x\n", "1:5+1 found an indentation indicator equal to 0"),
  ])
  func `syntax errors are explained in plain language`(_ text: String, _ diagnostic: String) {
    #expect(diagnostics(in: text).map { $0.replacing("yaml-syntax: ", with: "") } == [diagnostic])
  }

  @Test(arguments: [
    ([0x61, 0x3A, 0x20, 0xC3], 4), ([0xFF, 0xFE, 0x61, 0x00], 1), ([0x61, 0xC0, 0x80], 2),
    ([0x61, 0xED, 0xA0, 0x80], 2),
    ([0xC3, 0xA9, 0x80], 2),
  ])
  func `invalid UTF-8 is reported at its location`(_ bytes: [UInt8], _ column: Int) {
    let source = Source(name: "t.yaml", bytes: Array("x: 1\n".utf8) + bytes)
    #expect(
      diagnostics(in: source) == ["2:\(column)+1 yaml-encoding: the file is not valid UTF-8 (save the file as UTF-8)"]
    )
  }

  @Test(arguments: [
    ("\0", "0000"), ("\u{7}", "0007"), ("\u{7F}", "007F"), ("\u{85}", "0085"), ("\u{9B}", "009B"), ("\u{2028}", "2028"),
    ("\u{2029}", "2029"), ("\u{FEFF}", "FEFF"), ("\u{FFFE}", "FFFE"),
  ])
  func `a character that YAML forbids is reported at its location`(_ character: String, _ number: String) {
    let diagnostic =
      "2:5+1 yaml-character: the character U+\(number) must be escaped in YAML"
      + " (remove the character, or write `\\u\(number)` in double quotes)"
    #expect(diagnostics(in: "a: 1\nb: é\(character)\n") == [diagnostic])
  }

  @Test func `UTF-16 without a byte order mark is detected`() {
    #expect(
      diagnostics(in: "a\0:\0 \01\0") == ["1:2+1 yaml-encoding: the file is not valid UTF-8 (save the file as UTF-8)"]
    )
  }

  @Test func `a lone carriage return is rejected`() {
    let diagnostic = "2:5+1 yaml-character: found a carriage return without a line feed (use LF or CRLF line endings)"
    #expect(diagnostics(in: "a: 1\r\nb: 2\rc: 3\r\n") == [diagnostic])
  }

  @Test func `input over the size limit is rejected`() {
    let text = "a: 1\n" + String(repeating: "#", count: ParserLimit.file.bytes)
    #expect(diagnostics(in: text) == ["1:1+1 yaml-too-large: the input exceeds the size limit of 1048576 bytes"])
  }

  @Test(arguments: [
    String(repeating: "[", count: ParserLimit.depth + 1),
    String(repeating: "[", count: 100_000),
    String(repeating: "[", count: ParserLimit.depth) + "1",
  ])
  func `nesting beyond the depth limit is rejected`(_ text: String) {
    #expect(diagnostics(in: text) == ["1:65+1 yaml-too-deep: the document is nested more than 64 levels deep"])
  }

  @Test func `an alias that exceeds the depth limit is rejected`() {
    let nested = String(repeating: "[", count: 62) + String(repeating: "]", count: 62)
    #expect(diagnostics(in: "a: &a \(nested)\nb: [*a]\n") == [])
    #expect(
      diagnostics(in: "a: &a \(nested)\nb: [[*a]]\n") == [
        "2:6+2 yaml-too-deep: the document is nested more than 64 levels deep"
      ]
    )
  }

  @Test func `a document over the node limit is rejected`() {
    let text = "[" + String(repeating: "1,", count: ParserLimit.file.nodes) + "]"
    #expect(diagnostics(in: text) == ["1:200000+1 yaml-too-many-nodes: the document has more than 100000 YAML nodes"])
  }

  @Test func `aliases that expand beyond the node limit are rejected`() {
    let text =
      "a: &a [1,2,3,4,5,6,7,8,9]\n"
      + ["ab", "bc", "cd", "de", "ef"].map { pair in
        let aliases = Array(repeating: "*\(pair.first ?? "?")", count: 10).joined(separator: ",")
        return "\(pair.last ?? "?"): &\(pair.last ?? "?") [\(aliases)]\n"
      }.joined()
    #expect(diagnostics(in: text).map { $0.split(separator: " ")[1] } == ["yaml-too-many-nodes:"])
  }

  @Test func `aliases that expand to too much text are rejected`() {
    func document(aliases: Int) -> String {
      "a: &a [{k: \(String(repeating: "x", count: 500_000))}]\nb:\n" + String(repeating: "- *a\n", count: aliases)
    }
    #expect(diagnostics(in: document(aliases: 8)) == [])
    let error = "yaml-too-many-nodes: aliases expand to more than 4 MiB of text (use fewer aliases of long values)"
    #expect(diagnostics(in: document(aliases: 9)) == ["11:3+2 \(error)"])
  }
}
