import Diagnostics
import Profile
import TestSupport
import Testing
import YAML

/// Merging of profiles through `extends` and `--set`.
@Suite struct OverlayTests {
  private func parsed(_ text: String, name: String = "t.yaml") throws -> YAMLNode {
    var diagnostics = DiagnosticCollector()
    let node = YAMLNode.parse(Source(name: name, text: text), into: &diagnostics)
    #expect(diagnostics.diagnostics == [])
    return try #require(node)
  }

  private func json(_ node: YAMLNode) -> String {
    var bytes: [UInt8] = []
    node.appendJSON(to: &bytes)
    return String(decoding: bytes, as: UTF8.self)
  }

  // MARK: extends

  @Test(arguments: [
    ("{a: 1, b: 2}", "{b: 3}", "{a: 1, b: 3}"),
    ("{a: 1}", "{b: 2}", "{a: 1, b: 2}"),
    ("{a: {x: 1, y: 2}}", "{a: {y: 3, z: 4}}", "{a: {x: 1, y: 3, z: 4}}"),
    ("{a: [1, 2]}", "{a: [3]}", "{a: [3]}"),
    ("{a: [1, 2]}", "{a: {x: 1}}", "{a: {x: 1}}"),
    ("{a: {x: 1}}", "{a: [1]}", "{a: [1]}"),
    ("{a: {x: 1}}", "{a: 1}", "{a: 1}"),
    ("{a: 1}", "{a: ~}", "{a: ~}"),
    ("{a: 1}", "{}", "{a: 1}"),
    ("{é: 1}", "{e\u{301}: 2}", "{é: 1, e\u{301}: 2}"),
  ])
  func `mappings are merged key by key and other values are replaced`(
    _ lower: String,
    _ upper: String,
    _ result: String
  ) throws {
    #expect(json(try parsed(lower).overlaid(with: parsed(upper))) == json(try parsed(result)))
  }

  @Test func `a diagnostic points to the file that the value came from`() throws {
    let lower = try parsed("cluster: Base\nrelease: 5.3.1\ndata: {mount: /etc}\n", name: "base.yaml")
    let upper = try parsed("nodes: {count: 0, host: a.example}\ndata: {device: /dev/sda}\n", name: "top.yaml")
    var diagnostics = DiagnosticCollector()
    _ = Profile.read(lower.overlaid(with: upper), into: &diagnostics)
    let places = diagnostics.all.map { "\($0.location?.source.name ?? ""):\($0.location?.line ?? 0) \($0.id.rawValue)" }
    #expect(
      Set(places) == [
        "base.yaml:1 bad-cluster-name", "base.yaml:3 bad-mount", "top.yaml:1 out-of-range", "top.yaml:2 bad-device",
      ]
    )
  }

  // MARK: --set

  /// Applies an override that is expected to be valid.
  private func applying(_ argument: String, to profile: String) throws -> YAMLNode {
    var diagnostics = DiagnosticCollector()
    let override = try #require(Override(argument, into: &diagnostics))
    let node = override.applied(to: try parsed(profile), into: &diagnostics)
    #expect(diagnostics.diagnostics == [])
    return node
  }

  @Test(arguments: [
    ("a=2", "{a: 1}", "{a: 2}"),
    ("b=2", "{a: 1}", "{a: 1, b: 2}"),
    ("a.b.c=1", "{}", "{a: {b: {c: 1}}}"),
    ("a.b=1", "{a: ~}", "{a: {b: 1}}"),
    ("a=", "{a: 1}", "{a: ''}"),
    ("a=b=c", "{a: 1}", "{a: b=c}"),
    ("a=[1, {b: [2, 3]}]", "{}", "{a: [1, {b: [2, 3]}]}"),
    ("nodes[1].host=x", "{nodes: [{host: a}, {host: b}]}", "{nodes: [{host: a}, {host: x}]}"),
    ("a[0][1]=9", "{a: [[1, 2], 3]}", "{a: [[1, 9], 3]}"),
    ("broker.log.retention.hours=72", "{}", "{broker: {log.retention.hours: 72}}"),
    ("broker.a[0]=1", "{broker: {b: 2}}", "{broker: {b: 2, 'a[0]': 1}}"),
    ("broker={a.b: 1}", "{broker: {c: 2}}", "{broker: {a.b: 1}}"),
    ("services.connect.environment.A=x", "{services: {connect: ~}}", "{services: {connect: {environment: {A: x}}}}"),
    ("a='yes'", "{}", "{a: 'yes'}"),
    ("a=$(id) `id` ${X} %s", "{}", "{a: '$(id) `id` ${X} %s'}"),
    ("a=-x", "{}", "{a: -x}"),
    ("a=ä", "{ü: 1}", "{ü: 1, a: ä}"),
    ("a=ticket #42", "{}", "{a: 'ticket #42'}"),
    ("a=#42", "{}", "{a: '#42'}"),
    ("a={b: x #1, 'c #2': 3}", "{}", "{a: {b: 'x #1', 'c #2': 3}}"),
    ("a=one\ntwo # three\n", "{}", "{a: \"one\\ntwo # three\\n\"}"),
    ("a=\n- 1 # one\n- 2\n", "{}", "{a: [1, 2]}"),
  ])
  func `the value is set at its path`(_ argument: String, _ profile: String, _ result: String) throws {
    #expect(json(try applying(argument, to: profile)) == json(try parsed(result)))
  }

  @Test func `a diagnostic about a value points into the argument`() throws {
    let text = MarkedText("nodes.count=«0»")
    let profile = try applying(text.text, to: minimal)
    var diagnostics = DiagnosticCollector()
    _ = Profile.read(profile, into: &diagnostics)
    let location = try #require(diagnostics.all.first?.location)
    #expect(location.source.name == "--set" && [location.place] == text.places)
    #expect(location.source.line(1) == "nodes.count=0")
  }

  @Test(arguments: ["\u{600}", "\u{301}", "\u{200D}"])
  func `combining characters don't hide the separators in an argument`(_ combiningMark: String) throws {
    var diagnostics = DiagnosticCollector()
    let base = try parsed("{a: [x]}")
    for argument in ["b=\(combiningMark)", "\(combiningMark).c=\(combiningMark)", "a[0]=\(combiningMark)y"] {
      let override = try #require(Override(argument, into: &diagnostics))
      #expect(override.applied(to: base, into: &diagnostics).mapping?.entries.isEmpty == false)
    }
    #expect(diagnostics.diagnostics == [])
    #expect(Override("a[\(combiningMark)0]=1", into: &diagnostics) == nil)
  }

  @Test func `a diagnostic about a key points to the whole argument`() throws {
    let text = MarkedText("«nodes.cuont=3»")
    let profile = try applying("nodes.cuont=3", to: minimal)
    var diagnostics = DiagnosticCollector()
    _ = Profile.read(profile, into: &diagnostics)
    let diagnostic = try #require(diagnostics.all.first)
    #expect(diagnostic.id == .unknownKey && diagnostic.help == "did you mean `count`?")
    #expect(diagnostic.location?.source.name == "--set" && [diagnostic.location?.place] == text.places)
  }

  /// Expects one diagnostic for a `--set` argument, at the marked location.
  private func expect(
    _ argument: String,
    to profile: String = "{}",
    gives diagnostic: ExpectedDiagnostic,
    sourceLocation: SourceLocation = #_sourceLocation
  ) throws {
    let text = MarkedText(argument)
    var diagnostics = DiagnosticCollector()
    let argument = text.text
    if let override = Override(argument, into: &diagnostics) {
      _ = override.applied(to: try parsed(profile), into: &diagnostics)
    }
    #expect(diagnostics.diagnostics == text.diagnostics([diagnostic]), sourceLocation: sourceLocation)
  }

  @Test(arguments: [
    "nodes.count", "=3", ".=3", "a.=3", ".a=3", "a..b=3", "a[=3", "a[]=3", "a[x]=3", "a[-1]=3", "a[0=3", "[0]=3",
    "a[99999999999999999999]=1", "a[0]b=1",
  ])
  func `a malformed argument is rejected`(_ argument: String) throws {
    try expect("«\(argument)»", gives: .error("bad-override"))
  }

  @Test func `extends can't be set on the command line`() throws {
    try expect("«extends=base.yaml»", gives: .error("bad-override"))
  }

  @Test func `setting a key inside a list is rejected`() throws {
    try expect("«services.broker.heap=1g»", to: "{services: [broker]}", gives: .error("bad-override"))
  }

  @Test func `setting a key inside a scalar is rejected`() throws {
    try expect("«instance.type.size=large»", to: "{instance: {type: m5.large}}", gives: .error("bad-override"))
  }

  @Test func `an index past the end of a list is rejected`() throws {
    try expect("«nodes[2].host=a»", to: "{nodes: [{}, {}]}", gives: .error("bad-override"))
  }

  @Test(arguments: ["{nodes: {count: 1}}", "{nodes: 1}", "{}"])
  func `indexing a value that isn't a list is rejected`(_ profile: String) throws {
    try expect("«nodes[0].host=a»", to: profile, gives: .error("bad-override"))
  }

  @Test func `invalid YAML is reported at its location in the argument`() throws {
    try expect("nodes.zones=«[a»", gives: .error("yaml-syntax"))
  }
}
