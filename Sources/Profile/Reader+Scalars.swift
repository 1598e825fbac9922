import Catalog
import Findings
import Text
import YAML

/// Readers for scalar values.
extension Reader {
  /// Reads a string and validates it against the key's rule.
  mutating func text(_ name: String, in object: Object) -> Sourced<String>? {
    guard let text = string(name, in: object) else { return nil }
    guard let rule = object.section[name].shape.rule else { return text }
    return check(text, rule, path: object.path(of: name))
  }

  /// Like `text`, but falls back to the key's default.
  mutating func textOrDefault(_ name: String, in object: Object) -> Sourced<String> {
    text(name, in: object) ?? Sourced(object.section[name].standard { $0 })
  }

  /// Reads a list of strings and validates each against the key's rule.
  mutating func texts(_ name: String, in object: Object) -> [Sourced<String>] {
    let rule = object.section[name].shape.item?.rule
    return (list(name, in: object) ?? []).compactMap { item in
      guard let text = string(item.node, path: item.path) else { return nil }
      return rule.map { check(text, $0, path: item.path) } ?? text
    }
  }

  /// Reads a string without applying the key's rule.
  mutating func string(_ name: String, in object: Object) -> Sourced<String>? {
    node(name, in: object).flatMap { string($0, path: object.path(of: name)) }
  }

  /// Reads a scalar as a string, and reports an error for null or an unquoted boolean.
  mutating func string(_ node: Node, path: String) -> Sourced<String>? {
    guard let scalar = node.scalar else {
      wrongType(node, path, "a string")
      return nil
    }
    switch scalar.type {
    case .null:
      diagnostics.error(
        .missingValue,
        "`\(path)` has no value",
        at: node.mark,
        help: "add a value, or remove `\(path)`"
      )
      return nil
    case .boolean:
      return reportUnquotedBoolean(node, scalar, path)
    default:
      if scalar.isAmbiguousBoolean { return reportUnquotedBoolean(node, scalar, path) }
    }
    if scalar.text.unicodeScalars.contains(where: { $0.properties.generalCategory == .control }) {
      diagnostics.error(
        .controlCharacter,
        "`\(path)` contains a control character or a line break",
        at: node.mark,
        help: "write it on one line, or use `>-` so that YAML joins the lines"
      )
      return nil
    }
    return Sourced(scalar.text, at: node.mark)
  }

  private mutating func reportUnquotedBoolean(_ node: Node, _ scalar: Scalar, _ path: String) -> Sourced<String>? {
    diagnostics.error(
      .wrongType,
      "`\(path)` must be a string, but YAML parsers read `\(scalar.text)` as a boolean",
      at: node.mark,
      help: path.begins(with: "broker.")
        ? "write `true` or `false`" : "put it in quotes: '\(scalar.text)'"
    )
    return nil
  }

  /// Reads an integer and checks it against the key's range.
  mutating func integer(_ name: String, in object: Object) -> Sourced<Int>? {
    guard let node = node(name, in: object), case .integer(let range) = object.section[name].shape else { return nil }
    return integer(node, path: object.path(of: name), range, help: hint(node, for: object.section[name]))
  }

  /// Like `integer`, but falls back to the key's default.
  mutating func integerOrDefault(_ name: String, in object: Object) -> Sourced<Int> {
    integer(name, in: object) ?? Sourced(object.section[name].standard { Int($0) })
  }

  mutating func integer(_ node: Node, path: String, _ range: ClosedRange<Int>, help: String? = nil) -> Sourced<Int>? {
    guard let scalar = node.scalar, case .integer(let value) = scalar.type else {
      wrongType(node, path, "an integer from \(range.lowerBound) to \(range.upperBound)", help: help)
      return nil
    }
    guard range.contains(value) else {
      diagnostics.error(
        .outOfRange,
        "`\(path)` must be between \(range.lowerBound) and \(range.upperBound), but is \(scalar.text)",
        at: node.mark
      )
      return nil
    }
    return Sourced(value, at: node.mark)
  }

  mutating func boolean(_ name: String, in object: Object) -> Sourced<Bool>? {
    guard let node = node(name, in: object) else { return nil }
    guard let scalar = node.scalar, case .boolean(let value) = scalar.type else {
      wrongType(
        node,
        object.path(of: name),
        object.section[name].shape.description,
        help: hint(node, for: object.section[name])
      )
      return nil
    }
    return Sourced(value, at: node.mark)
  }

  /// Like `boolean`, but falls back to the key's default.
  mutating func booleanOrDefault(_ name: String, in object: Object) -> Sourced<Bool> {
    boolean(name, in: object) ?? Sourced(object.section[name].standard { Bool($0) })
  }

  /// Reads a memory size such as `512m` or `2g`, and returns it in MiB.
  mutating func memory(_ name: String, in object: Object) -> Sourced<Int>? {
    guard let text = string(name, in: object) else { return nil }
    let units = ["m": 1, "M": 1, "g": 1024, "G": 1024]
    if let unit = units[text.value.utf8.last.map { String(Unicode.Scalar($0)) } ?? ""],
      let count = Int(Substring(text.value.utf8.dropLast())), (1...(1 << 24)).contains(count),
      !text.value.begins(with: "+")
    {
      return Sourced(count * unit, at: text.mark)
    }
    diagnostics.error(
      .badMemory,
      "invalid memory size \(quoted(text.value)) for `\(object.path(of: name))`",
      at: text.mark,
      help: "use an integer followed by `m` (MiB) or `g` (GiB), such as 512m"
    )
    return nil
  }

  /// Returns `text` if it satisfies `rule`, and otherwise reports an error.
  ///
  /// If `text` contains a placeholder such as `{id}`, fill in the placeholder and pass the result as `sample`. The rule
  /// is then applied to `sample`.
  mutating func check(
    _ text: Sourced<String>,
    _ rule: NameRule,
    path: String,
    sample: String? = nil
  ) -> Sourced<String>? {
    if rule.allows(sample ?? text.value) {
      if rule.id == .badZone { checkRegion(of: text, path: path) }
      return text
    }
    diagnostics.error(
      rule.id,
      "invalid \(rule.noun) \(quoted(text.value)) for `\(path)`",
      at: text.mark,
      help: rule.advice(text.value) ?? rule.help
    )
    return nil
  }

  /// Warns about an unknown AWS Region.
  ///
  /// The name may be a typo, but it may also be a new Region, so this is not an error.
  private mutating func checkRegion(of zone: Sourced<String>, path: String) {
    guard let region = Region.ofZone(zone.value), !Region.all.contains(region) else { return }
    let area = Substring(region.utf8.dropLast(region.utf8.reversed().prefix { $0 != UInt8(ascii: "-") }.count))
    let near = Region.all.filter { $0.begins(with: area) }
    diagnostics.warning(
      .unknownRegion,
      "unknown Region `\(region)` in `\(path)`",
      at: zone.mark,
      help: near.isEmpty
        ? "check that this AWS Region exists"
        : "check that this AWS Region exists; known Regions include \(listed(near.map { "`\($0)`" }))"
    )
  }

  /// Reads a key whose value is one of an enum's cases.
  mutating func choice<Choice: RawRepresentable & CaseIterable>(
    _ name: String,
    in object: Object,
    as type: Choice.Type
  ) -> Sourced<Choice>? where Choice.RawValue == String {
    string(name, in: object).flatMap { choice($0, path: object.path(of: name), as: type) }
  }

  /// Like `choice`, but falls back to the key's default.
  mutating func choiceOrDefault<Choice: RawRepresentable & CaseIterable>(
    _ name: String,
    in object: Object,
    as type: Choice.Type
  ) -> Sourced<Choice> where Choice.RawValue == String {
    choice(name, in: object, as: type) ?? Sourced(object.section[name].standard(Choice.init))
  }

  /// Converts a string to an enum case, or reports the valid values.
  mutating func choice<Choice: RawRepresentable & CaseIterable>(
    _ text: Sourced<String>,
    path: String,
    as type: Choice.Type
  ) -> Sourced<Choice>? where Choice.RawValue == String {
    if let choice = Choice(rawValue: text.value) { return Sourced(choice, at: text.mark) }
    let known = Choice.allCases.map(\.rawValue)
    // If the input is a prefix of several valid values, list them all instead of guessing which one the user meant.
    let versions = known.filter { $0.begins(with: text.value) }
    let help =
      versions.count > 1 && !text.value.isEmpty
      ? "use \(listed(versions.map { "`\($0)`" }, "or"))"
      : diagnostics.nearest(to: text.value, in: known, at: text.mark).map { "did you mean `\($0)`?" }
        ?? "use \(listed(known.map { "`\($0)`" }, "or"))"
    diagnostics.error(.unknownValue, "invalid value \(quoted(text.value)) for `\(path)`", at: text.mark, help: help)
    return nil
  }
}
