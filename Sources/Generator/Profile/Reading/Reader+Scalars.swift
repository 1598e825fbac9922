import Catalog
import Diagnostics
import Text
import YAML

/// Readers for scalar values.
extension Reader {
  /// Reads a string and validates it against the key's rule.
  mutating func text(_ name: String, in object: Object) -> Located<String>? {
    guard let text = string(name, in: object) else { return nil }
    guard let rule = object.section[name].shape.rule else { return text }
    return check(text, rule, path: object.path(of: name))
  }

  /// Like `text`, but falls back to the key's default.
  mutating func textOrDefault(_ name: String, in object: Object) -> Located<String> {
    text(name, in: object) ?? Located(object.section[name].parsedDefault { $0 })
  }

  /// Reads a list of strings and validates each against the key's rule.
  mutating func texts(_ name: String, in object: Object) -> [Located<String>] {
    let rule = object.section[name].shape.item?.rule
    return (list(name, in: object) ?? []).compactMap { item in
      guard let text = string(item.node, path: item.path, format: rule) else { return nil }
      return rule.map { check(text, $0, path: item.path) } ?? text
    }
  }

  /// Reads a string without applying the key's rule.
  mutating func string(_ name: String, in object: Object) -> Located<String>? {
    node(name, in: object).flatMap { string($0, path: object.path(of: name), key: object.section[name]) }
  }

  /// Reads a scalar as a string, and reports an error for null or an unquoted boolean.
  mutating func string(_ node: YAMLNode, path: String, format: StringFormat? = nil, key: Key? = nil) -> Located<String>?
  {
    guard let scalar = node.scalar else {
      reportWrongType(node, path, "a string", help: format?.id == .badVolume ? format?.help : nil)
      return nil
    }
    switch scalar.type {
    case .null:
      diagnostics.error(
        .missingValue,
        "`\(path)` has no value",
        at: node.location,
        help: key?.missingKeyHelp ?? "add a value, or remove `\(path)`"
      )
      return nil
    case .boolean:
      return reportUnquotedBoolean(node, scalar, path)
    default:
      if scalar.isAmbiguousBoolean { return reportUnquotedBoolean(node, scalar, path) }
    }
    let isMultiline = format?.isMultiline == true
    if scalar.text.hasControlCharacter(except: isMultiline ? "\n\t" : "") {
      diagnostics.error(
        .controlCharacter,
        "`\(path)` contains a control character\(isMultiline ? "" : " or a line break")",
        at: node.location,
        help: isMultiline ? format?.help : StringFormat.oneLineHelp
      )
      return nil
    }
    return Located(scalar.text, at: node.location)
  }

  private mutating func reportUnquotedBoolean(_ node: YAMLNode, _ scalar: Scalar, _ path: String) -> Located<String>? {
    diagnostics.error(
      .wrongType,
      "`\(path)` must be a string, but YAML parsers read `\(scalar.text)` as a boolean",
      at: node.location,
      help: path.bytewise.hasPrefix("broker.")
        ? "write `true` or `false`" : "put it in quotes: '\(scalar.text)'"
    )
    return nil
  }

  /// Reads an integer and checks it against the key's range.
  mutating func integer(_ name: String, in object: Object) -> Located<Int>? {
    guard let node = node(name, in: object), case .integer(let range) = object.section[name].shape else { return nil }
    return integer(node, path: object.path(of: name), range, help: hint(node, for: object.section[name]))
  }

  /// Like `integer`, but falls back to the key's default.
  mutating func integerOrDefault(_ name: String, in object: Object) -> Located<Int> {
    integer(name, in: object) ?? Located(object.section[name].parsedDefault { Int($0) })
  }

  mutating func integer(_ node: YAMLNode, path: String, _ range: ClosedRange<Int>, help: String? = nil) -> Located<Int>?
  {
    guard let scalar = node.scalar, case .integer(let value) = scalar.type else {
      reportWrongType(node, path, "an integer from \(range.lowerBound) to \(range.upperBound)", help: help)
      return nil
    }
    guard range.contains(value) else {
      diagnostics.error(
        .outOfRange,
        "`\(path)` must be between \(range.lowerBound) and \(range.upperBound), but is \(scalar.text)",
        at: node.location,
        help: path == "backup.days" && value == 0 ? Schema.helpToTurnOff(path) : nil
      )
      return nil
    }
    return Located(value, at: node.location)
  }

  mutating func boolean(_ name: String, in object: Object) -> Located<Bool>? {
    guard let node = node(name, in: object) else { return nil }
    guard let scalar = node.scalar, case .boolean(let value) = scalar.type else {
      reportWrongType(
        node,
        object.path(of: name),
        object.section[name].shape.description,
        help: hint(node, for: object.section[name])
      )
      return nil
    }
    return Located(value, at: node.location)
  }

  /// Like `boolean`, but falls back to the key's default.
  mutating func booleanOrDefault(_ name: String, in object: Object) -> Located<Bool> {
    boolean(name, in: object) ?? Located(object.section[name].parsedDefault { Bool($0) })
  }

  /// Reads a memory size such as `512m` or `2g`, and returns it in MiB.
  mutating func memory(_ name: String, in object: Object) -> Located<Int>? {
    guard let text = string(name, in: object) else { return nil }
    let units = ["m": 1, "M": 1, "g": 1024, "G": 1024]
    if let unit = units[text.value.utf8.last.map { String(Unicode.Scalar($0)) } ?? ""],
      let count = Int(Substring(text.value.utf8.dropLast())), (1...(1 << 24)).contains(count),
      !text.value.bytewise.hasPrefix("+")
    {
      return Located(count * unit, at: text.location)
    }
    diagnostics.error(
      .badMemory,
      "invalid memory size \(quoted(text.value)) for `\(object.path(of: name))`",
      at: text.location,
      help: "use an integer followed by `m` (MiB) or `g` (GiB), such as 512m"
    )
    return nil
  }

  /// Returns `text` if it satisfies `rule`, and otherwise reports an error.
  ///
  /// If `text` contains a placeholder such as `{id}`, fill in the placeholder and pass the result as `sample`. The rule
  /// is then applied to `sample`.
  mutating func check(
    _ text: Located<String>,
    _ rule: StringFormat,
    path: String,
    sample: String? = nil
  ) -> Located<String>? {
    if rule.isValid(sample ?? text.value) {
      if rule.id == .badZone { checkRegion(of: text, path: path) }
      return text
    }
    diagnostics.error(
      rule.id,
      "invalid \(rule.noun) \(quoted(text.value)) for `\(path)`",
      at: text.location,
      help: rule.advice(text.value) ?? rule.help
    )
    return nil
  }

  /// Warns about an unknown AWS Region or zone.
  ///
  /// The name may be a typo, but it may also be a new Region, so this is not an error.
  private mutating func checkRegion(of zone: Located<String>, path: String) {
    guard let region = Region.ofZone(zone.value) else { return }
    if Region.lacks(zone: zone.value) {
      diagnostics.warning(
        .unknownRegion,
        "AWS offers no zone `\(zone.value)` to new accounts",
        at: zone.location,
        help:
          "use one of \(Region.exampleZones(in: region)), or check with `aws ec2 describe-availability-zones --region \(region)`"
      )
    }
    if Region.all.contains(region) { return }
    let area = Substring(region.utf8.dropLast(region.utf8.reversed().prefix { $0 != UInt8(ascii: "-") }.count))
    let near = Region.all.filter { $0.bytewise.hasPrefix(area) }
    diagnostics.warning(
      .unknownRegion,
      "unknown Region `\(region)` in `\(path)`",
      at: zone.location,
      help: near.isEmpty
        ? "check that this AWS Region exists"
        : "check that this AWS Region exists; known Regions include \(formattedList(near.map { "`\($0)`" }))"
    )
  }

  /// Reads a key whose value is one of an enum's cases.
  mutating func choice<Choice: RawRepresentable & CaseIterable>(
    _ name: String,
    in object: Object,
    as type: Choice.Type
  ) -> Located<Choice>? where Choice.RawValue == String {
    string(name, in: object).flatMap { choice($0, path: object.path(of: name), as: type) }
  }

  /// Like `choice`, but falls back to the key's default.
  mutating func choiceOrDefault<Choice: RawRepresentable & CaseIterable>(
    _ name: String,
    in object: Object,
    as type: Choice.Type
  ) -> Located<Choice> where Choice.RawValue == String {
    choice(name, in: object, as: type) ?? Located(object.section[name].parsedDefault(Choice.init))
  }

  /// Converts a string to an enum case, or reports the valid values.
  mutating func choice<Choice: RawRepresentable & CaseIterable>(
    _ text: Located<String>,
    path: String,
    as type: Choice.Type
  ) -> Located<Choice>? where Choice.RawValue == String {
    if let choice = Choice(rawValue: text.value) { return Located(choice, at: text.location) }
    let known = Choice.allCases.map(\.rawValue)
    // If the input is a prefix of several valid values, list them all instead of guessing which one the user meant.
    let versions = known.filter { $0.bytewise.hasPrefix(text.value) }
    let help =
      versions.count > 1 && !text.value.isEmpty
      ? "use \(formattedList(versions.map { "`\($0)`" }, "or"))"
      : diagnostics.nearest(to: text.value, in: known, at: text.location).map { "did you mean `\($0)`?" }
        ?? "use \(formattedList(known.map { "`\($0)`" }, "or"))"
    diagnostics.error(.unknownValue, "invalid value \(quoted(text.value)) for `\(path)`", at: text.location, help: help)
    return nil
  }
}
