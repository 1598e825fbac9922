import Diagnostics
import Testing
import YAML

@Suite struct ParserTests {
  @Test func `scalars keep their text and style`() throws {
    let text = """
      - plain
      - 'single ''x'''
      - "double \\u00E9"
      - |
        literal
          block
      - >-
        folded
        block
      - !!str 12
      -
      """
    let scalars = try YAMLNode.parsed(text).sequence?.map(\.scalar)
    #expect(
      scalars == [
        Scalar("plain", style: .plain),
        Scalar("single 'x'", style: .singleQuoted),
        Scalar("double é", style: .doubleQuoted),
        Scalar("literal\n  block\n", style: .literal),
        Scalar("folded block", style: .folded),
        Scalar("12", style: .string),
        Scalar("", style: .plain),
      ]
    )
  }

  @Test func `mappings keep their order and flow collections stay flow`() throws {
    let node = try YAMLNode.parsed("b: {y: 1}\na: [2]\nc:\n- 3\n")
    let mapping = try #require(node.mapping)
    #expect(mapping.entries.map(\.key) == ["b", "a", "c"])
    #expect(mapping.entries.map(\.value.isFlow) == [true, true, false])
  }

  @Test func `locations are 1-based, count characters and stop at the end of the first line`() throws {
    let node = try YAMLNode.parsed(
      "\u{FEFF}ключ: é🚀x # why\r\nother:   |\r\n  a\r\n  b\r\nlist: [one, \"two\r\n  three\"]\r\n"
    )
    let entries = try #require(node.mapping?.entries)
    let items = try #require(entries[2].value.sequence)
    let locations = [
      entries[0].keyLocation, entries[0].value.location, entries[1].value.location, items[0].location,
      items[1].location,
    ]
    #expect(
      locations.map { [$0?.line, $0?.column, $0?.length] } == [
        [1, 1, 4], [1, 7, 3], [2, 10, 1], [5, 8, 3], [5, 13, 4],
      ]
    )
    #expect(node.mapping?["other"]?.scalar?.text == "a\nb\n")
  }

  @Test func `an alias is a copy with the location of the alias`() throws {
    let mapping = try #require(try YAMLNode.parsed("a: &x {k: v}\nb: *x\n").mapping)
    #expect(mapping["a"]?.shape == mapping["b"]?.shape)
    #expect(mapping["b"]?.location?.line == 2)
    #expect(mapping["b"]?.mapping?["k"]?.location?.line == 1)
  }

  @Test func `an anchor can be redefined`() throws {
    #expect(try YAMLNode.parsed("[&a 1, *a, &a 2, *a]").json == "[\n  1,\n  1,\n  2,\n  2\n]\n")
  }

  @Test(arguments: [
    (
      "the mapping's own keys win regardless of order", "{b: &b {k: 1, l: 1}, m: {k: 2, <<: *b, n: 3}}",
      "{k: 2, n: 3, l: 1}"
    ),
    ("the earlier mapping wins", "{b: [&x {k: 1}, &y {k: 2, l: 2}], m: {<<: [*x, *y]}}", "{k: 1, l: 2}"),
    ("merges are transitive", "{b: &b {k: 1}, c: &c {<<: *b}, m: {<<: *c}}", "{k: 1}"),
    ("an inline mapping", "m: {<<: {k: 1}}", "{k: 1}"),
    ("a quoted key is not a merge key", "m: {'<<': {k: 1}}", "{'<<': {k: 1}}"),
  ])
  func `merge keys follow YAML 1.1`(_ reason: String, _ text: String, _ merged: String) throws {
    #expect(try YAMLNode.parsed(text).mapping?["m"]?.shape == YAMLNode.parsed(merged).shape, "\(reason)")
  }

  @Test(arguments: [
    ("!!str 1", "'1'"), ("!!int '1'", "1"), ("!!float 1", "1"), ("!!bool 'true'", "true"), ("!!null ''", "null"),
    ("!!map {a: 1}", "{a: 1}"), ("!!seq [1]", "[1]"), ("!!str 'x'", "x"), ("!<tag:yaml.org,2002:str> 1", "'1'"),
  ])
  func `core tags set the type`(_ text: String, _ same: String) throws {
    #expect(try YAMLNode.parsed("[\(text)]").json == YAMLNode.parsed("[\(same)]").json)
  }

  @Test(arguments: [
    "a: 1\r\nb: 2\r\n", "\u{FEFF}a: 1\nb: 2", "---\na: 1\nb: 2\n...\n", "%YAML 1.2\n---\na: 1\nb: 2", "{a: 1,\tb: 2}",
  ])
  func `equivalent spellings parse to the same document`(_ text: String) throws {
    #expect(try YAMLNode.parsed(text).shape == YAMLNode.parsed("{a: 1, b: 2}").shape)
  }

  @Test func `a document exactly at the limits is accepted`() throws {
    let items = Array(repeating: "1", count: ParserLimit.file.nodes - 1)
    #expect(try YAMLNode.parsed("[" + items.joined(separator: ",") + "]").sequence?.count == items.count)
    let nested = String(repeating: "[", count: ParserLimit.depth) + String(repeating: "]", count: ParserLimit.depth)
    #expect(diagnostics(in: nested) == [])
    let text = "a: 1\n" + String(repeating: "#", count: ParserLimit.file.bytes - 5)
    #expect(diagnostics(in: text) == [])
  }
}
