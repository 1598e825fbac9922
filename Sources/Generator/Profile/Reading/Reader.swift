import Diagnostics
import Text
import YAML

/// Reads typed values from a profile's YAML tree and collects diagnostics.
///
/// Each function returns nil if the key is absent or its value is invalid. An invalid value is also reported.
struct Reader {
  /// A mapping in the profile, with its schema section and its path.
  struct Object {
    var mapping: Mapping
    let location: SourceRange?
    let section: Section
    let path: String
    /// The path in the schema, where `*` stands for a user-defined name and `[]` for a list index.
    let schemaPath: String

    func path(of key: String) -> String { path.isEmpty ? key : "\(path).\(key)" }

    func schemaPath(of key: String) -> String { schemaPath.isEmpty ? key : "\(schemaPath).\(key)" }

    static func empty(_ section: Section, _ path: String) -> Self {
      Object(mapping: Mapping(), location: nil, section: section, path: path, schemaPath: path)
    }
  }

  var diagnostics = DiagnosticCollector()

  /// Runs `read` and returns its value, or nil if it reports any diagnostic.
  ///
  /// Discarding a partly valid value avoids misleading errors in later checks.
  mutating func discardingIfInvalid<Value>(_ read: (inout Reader) -> Value) -> Value? {
    let count = diagnostics.count
    let value = read(&self)
    return diagnostics.count == count ? value : nil
  }

  /// The top-level keys whose values produced diagnostics.
  private(set) var invalidKeys: Set<String> = []

  /// Reads a top-level key with `read`.
  ///
  /// If `read` reports a diagnostic, the key is added to `invalidKeys`.
  mutating func trackingErrors<Value>(forKey key: String, _ read: (inout Reader) -> Value) -> Value {
    let count = diagnostics.count
    let value = read(&self)
    if diagnostics.count != count { invalidKeys.insert(key) }
    return value
  }

  /// Returns help text for a profile whose top level is not a YAML mapping.
  private static func topLevelHelp(for node: YAMLNode) -> String {
    let name = node.scalar?.text.bytewise.split(separator: "=").first?.bytewise.split(separator: " ").last ?? ""
    return Schema.profile.has(String(name))
      ? "write `\(name): …`, with a colon and a space between the key and its value"
      : "start the profile with unindented keys, such as `cluster: prod`"
  }

  // MARK: Mappings and lists

  /// Returns the value of a key, and reports an error if a required key is missing.
  mutating func node(_ name: String, in object: Object) -> YAMLNode? {
    let key = object.section[name]
    if let node = object.mapping[name] { return node }
    if let help = key.missingKeyHelp {
      diagnostics.error(
        .missingKey,
        "missing required key `\(object.path(of: name))`",
        at: object.location.map(\.firstCharacter),
        help: help
      )
    }
    return nil
  }

  /// Starts reading a mapping, and reports its unknown keys.
  ///
  /// A misspelled key is reported, and then read as if it were spelled correctly. It is ignored if the mapping also has
  /// the correctly spelled key.
  mutating func open(_ node: YAMLNode, _ section: Section, path: String, place: String, shape: Shape? = nil) -> Object?
  {
    guard var mapping = node.mapping else {
      let key = Schema.entries.first { $0.path.bytewise.elementsEqual(place) }?.key
      reportWrongType(
        node,
        path,
        (shape ?? .mapping(section)).description,
        help: place.isEmpty
          ? Self.topLevelHelp(for: node) : Schema.advice(onVolumeID: node) ?? key.flatMap { hint(node, for: $0) }
      )
      return nil
    }
    if section.additionalKeys != nil {
      if limitingCount(mapping.entries, of: node, path: path) == nil { return nil }
    } else if mapping.entries.contains(where: { !section.has($0.key) }) {
      reportMissingIndentation(&mapping, in: section)
      reportDottedKeys(&mapping, in: section)
      let present = Set(mapping.entries.lazy.map(\.key).filter(section.has))
      var absent = section.keys.map(\.name).filter { !present.contains($0) }
      for (index, entry) in mapping.entries.enumerated() where !section.has(entry.key) {
        let meant = intendedKey(by: entry, in: section, from: absent, at: place)
        reportUnknown(entry, in: section, place: place, meant: meant)
        guard let meant else { continue }
        absent.removeAll { $0 == meant }
        // If the user gave a list of host names, that error has already been reported. Substitute one valid host name
        // so that validation can continue.
        let isList = meant == "host" && entry.value.sequence != nil
        let value = isList ? YAMLNode.string("kafka-{id}.example") : entry.value
        mapping.entries[index] = Mapping.Entry(key: meant, keyLocation: entry.keyLocation, value: value)
      }
    }
    return Object(mapping: mapping, location: node.location, section: section, path: path, schemaPath: place)
  }

  /// Starts reading the mapping under the key `name`; nil if the key is absent or its value is not a mapping.
  mutating func section(_ name: String, in object: Object) -> Object? {
    guard let node = node(name, in: object), let section = object.section[name].shape.section else { return nil }
    return open(
      node,
      section,
      path: object.path(of: name),
      place: object.schemaPath(of: name),
      shape: object.section[name].shape
    )
  }

  /// The entries of a mapping with user-defined keys, each with its path.
  func entries(of object: Object) -> [(name: Located<String>, value: YAMLNode, path: String)] {
    object.mapping.entries.map {
      (Located($0.key, at: $0.keyLocation), $0.value, object.path(of: $0.key))
    }
  }

  /// Returns the items of the list under the key `name`, each with its path.
  mutating func list(_ name: String, in object: Object) -> [(node: YAMLNode, path: String)]? {
    guard let node = node(name, in: object) else { return nil }
    let path = object.path(of: name)
    guard let items = node.sequence else {
      reportWrongType(node, path, object.section[name].shape.description, help: hint(node, for: object.section[name]))
      return nil
    }
    return limitingCount(items, of: node, path: path)?.enumerated().map { ($1, "\(path)[\($0)]") }
  }

  /// Starts reading one item in a list of mappings.
  mutating func item(_ item: (node: YAMLNode, path: String), of name: String, in object: Object) -> Object? {
    guard let section = object.section[name].shape.item?.section else { return nil }
    return open(item.node, section, path: item.path, place: object.schemaPath(of: name) + "[]")
  }

  /// Returns `items`, or reports an error if there are more than a profile allows.
  mutating func limitingCount<Item>(_ items: [Item], of node: YAMLNode, path: String) -> [Item]? {
    if items.count <= Schema.maxItems { return items }
    diagnostics.error(
      .tooManyItems,
      "`\(path)` has \(items.count) items, but the limit is \(Schema.maxItems)",
      at: node.location.map(\.firstCharacter),
      help: "remove items; if a script generated this profile, check the script"
    )
    return nil
  }
}
