package import Catalog
package import Diagnostics
import Text
package import YAML

extension YAMLNode {
  /// Merges this base profile with `upper`, the profile that extends it.
  package func extended(by upper: YAMLNode) -> YAMLNode {
    let base: YAMLNode = inherited(by: upper).withMapping(forList: "topics")
    var changes: YAMLNode = upper
    // An entry without a value only names a topic or a service, as an empty mapping does.
    for key in ["services", "topics"] {
      guard var profile: Mapping = changes.mapping, let named: Mapping = profile[key]?.mapping,
        let inherited: IndexedMapping = base.mapping?[key]?.mapping.map(IndexedMapping.init)
      else { continue }
      profile[key]?.content = .mapping(
        Mapping(named.entries.filter { $0.value.scalar?.type != .null || inherited[$0.key] == nil })
      )
      changes.content = .mapping(profile)
    }
    return base.overlaid(with: changes)
  }

  /// This profile with a list of names written as the mapping that it stands for, so that a mapping can be merged into it.
  fileprivate func withMapping(forList key: String) -> YAMLNode {
    guard var profile: Mapping = mapping, let items: [YAMLNode] = profile[key]?.sequence else { return self }
    let entries: [Mapping.Entry] = items.compactMap { item in
      item.scalar.flatMap {
        $0.type == .null ? nil : Mapping.Entry(key: $0.text, keyLocation: item.location, value: .null)
      }
    }
    // The reader reports any other item.
    if entries.count < items.count { return self }
    profile[key]?.content = .mapping(Mapping(entries))
    return withContent(.mapping(profile))
  }

  /// Returns the values that the profile `upper` inherits from this base profile.
  ///
  /// If `upper` defines a different cluster, it doesn't inherit the cluster ids or `migration`.
  fileprivate func inherited(by upper: YAMLNode) -> YAMLNode {
    guard var taken = mapping, upper.mapping?["cluster"] != nil, !upper.describesSameCluster(as: self) else {
      return self
    }
    for key in ["cluster_id", "kafka_cluster_id", "migration"] { taken[key] = nil }
    return withContent(.mapping(taken))
  }

  private func describesSameCluster(as other: YAMLNode) -> Bool {
    let names = [self, other].map { $0.mapping?["cluster"]?.scalar?.text ?? "" }
    return names[0].bytewise.elementsEqual(names[1])
  }

  /// Whether this profile defines a different cluster from `base` but uses some of the same host names.
  package func sharesHosts(with base: YAMLNode) -> Bool {
    func hosts(_ profile: YAMLNode) -> [String] {
      let nodes = profile.mapping?["nodes"]
      return (nodes?.sequence ?? [nodes].compactMap(\.self)).compactMap { $0.mapping?["host"]?.scalar?.text }
    }
    return base.mapping?["cluster"] != nil && !describesSameCluster(as: base)
      && !Set(hosts(self)).isDisjoint(with: hosts(base))
  }

  /// Merges `upper` into this YAML value: mappings are merged key by key, and all other values are replaced.
  package func overlaid(with upper: YAMLNode) -> YAMLNode {
    guard var mapping, let changes = upper.mapping else { return upper }
    let places = mapping.keyIndices
    for entry in changes.entries {
      if let index = places[Array(entry.key.utf8)] {
        let merged = mapping.entries[index].value.overlaid(with: entry.value)
        mapping.entries[index] = Mapping.Entry(key: entry.key, keyLocation: entry.keyLocation, value: merged)
      } else {
        mapping.entries.append(entry)
      }
    }
    return YAMLNode(.mapping(mapping), location: upper.location, isFlow: isFlow)
  }
}

/// A profile value set on the command line, with `--set PATH=VALUE` or a dedicated option.
package struct Override: Sendable {
  /// One component of the path.
  private enum Step {
    case key(String)
    case index(Int)
  }

  private let steps: [Step]
  private let value: YAMLNode
  private let location: SourceRange

  /// Parses `PATH=VALUE`, where PATH is a dotted path such as `nodes[0].host` and VALUE is YAML.
  ///
  /// Kafka property names contain dots, so the path is not split after `broker.` or after a topic's `config.`. Reports
  /// an error and returns nil if the argument is invalid.
  package init?(_ argument: String, into diagnostics: inout DiagnosticCollector) {
    let source = Source(name: "--set", text: argument)
    location = SourceRange(source: source, line: 1, column: 1, length: argument.unicodeScalars.count)
    let parts = argument.bytewise.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, let steps = Self.steps(parts[0]) else {
      diagnostics.error(
        .badOverride,
        "\(quoted("--set \(argument)")) is not in the form PATH=VALUE",
        at: location,
        help: "write, for example, `--set nodes.count=3` or `--set nodes[0].host=kafka.example.com`"
      )
      return nil
    }
    if case .key("extends") = steps[0] {
      diagnostics.error(
        .badOverride,
        "`extends` can't be changed with `--set`",
        at: location,
        help: "put `extends` in a profile and pass that profile instead"
      )
      return nil
    }
    guard let value = Self.value(parts[1], behind: parts[0], in: source, into: &diagnostics) else { return nil }
    self.value = value
    self.steps = steps
  }

  /// Replaces the profile's `delivery` with the value of `--delivery`.
  package init(delivery forms: [DeliveryMethod]) {
    let names = forms.map(\.rawValue)
    let text = names.joined(separator: ",")
    let source = Source(name: "--delivery", text: text)
    location = SourceRange(source: source, line: 1, column: 1, length: text.unicodeScalars.count)
    steps = [.key("delivery")]
    var column = 1
    var items: [YAMLNode] = []
    for name in names {
      let length = name.unicodeScalars.count
      items.append(.string(name).withLocation(SourceRange(source: source, line: 1, column: column, length: length)))
      column += length + 1
    }
    value = YAMLNode(.sequence(items), location: location)
  }

  /// Parses the value as YAML, except that `#` is an ordinary character and doesn't start a comment.
  private static func value(
    _ text: Substring,
    behind path: Substring,
    in source: Source,
    into diagnostics: inout DiagnosticCollector
  ) -> YAMLNode? {
    // Replace the path with spaces so that diagnostics point at the right column of the argument.
    let column = path.unicodeScalars.count + 1
    let blanks = String(repeating: " ", count: column)
    let location = SourceRange(source: source, line: 1, column: column + 1, length: text.unicodeScalars.count)
    if text.isEmpty { return .string("").withLocation(location) }
    let hasLines = text.bytewise.contains("\n")
    var found = DiagnosticCollector()
    let yaml = Source(
      name: "--set",
      text: blanks + (hasLines ? String(text) : text.bytewise.replacing("#", with: hashPlaceholder))
    )
    let node = YAMLNode.parse(yaml, into: &found)?.moved(to: source)
    for diagnostic in found.all { diagnostics.append(diagnostic.moved(to: source)) }
    // Keep a multi-line value as written, because YAML would fold the lines of a plain scalar into one.
    return hasLines && node?.scalar?.style == .plain ? .string(String(text)).withLocation(location) : node
  }

  /// A placeholder for `#` during parsing.
  ///
  /// This code point never occurs in text (Unicode 16, 23.7, "Noncharacters").
  fileprivate static let hashPlaceholder = "\u{10FFFF}"

  private static func steps(_ path: Substring) -> [Step]? {
    if let property = path.removingPrefix("broker."), !property.isEmpty {
      return [.key("broker"), .key(String(property))]
    }
    if let rest = path.removingPrefix("topics."), rest.bytewise.contains(".config.") {
      let topic = String(rest.prefix(before: ".config."))
      if let setting = rest.removingPrefix("\(topic).config."), !topic.isEmpty, !setting.isEmpty {
        return [.key("topics"), .key(topic), .key("config"), .key(String(setting))]
      }
    }
    var steps: [Step] = []
    for part in path.bytewise.split(separator: ".", omittingEmptySubsequences: false) {
      let pieces = part.bytewise.split(separator: "[", omittingEmptySubsequences: false)
      guard let key = pieces.first, !key.isEmpty else { return nil }
      steps.append(.key(String(key)))
      for piece in pieces.dropFirst() {
        guard piece.bytewise.hasSuffix("]"), let index = Int(Substring(piece.utf8.dropLast())), index >= 0 else {
          return nil
        }
        steps.append(.index(index))
      }
    }
    return steps
  }

  /// Whether this argument sets the cluster's name.
  ///
  /// Apply this argument first. Renaming the cluster removes its `cluster_id`, and must not remove one that another
  /// argument has set.
  package var isName: Bool {
    if case .key("cluster") = steps[0] { steps.count == 1 } else { false }
  }

  /// Returns the profile with this value set, or reports an error if the path is invalid.
  package func applied(to profile: YAMLNode, into diagnostics: inout DiagnosticCollector) -> YAMLNode {
    var base: YAMLNode = isName ? profile.inherited(by: ["cluster": value]) : profile.withMapping(forList: "topics")
    // A mapping in which every service has settings would no longer list the services, but add the default ones.
    if steps.count > 1, case .key("services") = steps[0], case .key(let name) = steps[1],
      profile.mapping?["services"]?.sequence?.contains(where: { $0.scalar?.text != name }) == true
    {
      base = base.withMapping(forList: "services")
    }
    return set(steps[...], in: base, path: "", &diagnostics)
  }

  private func set(
    _ steps: ArraySlice<Step>,
    in node: YAMLNode?,
    path: String,
    _ diagnostics: inout DiagnosticCollector
  ) -> YAMLNode {
    guard let step = steps.first else { return value }
    let rest = steps.dropFirst()
    switch step {
    case .key(let key):
      guard var mapping = node.map({ $0.scalar?.type == .null ? Mapping() : $0.mapping }) ?? Mapping() else {
        let kind = node?.sequence == nil ? "a single value" : "a list"
        return rejection(
          node,
          "can't set key \(quoted(key)) because `\(path)` is \(kind)",
          "set the entire value of `\(path)` instead",
          &diagnostics
        )
      }
      let path = path.isEmpty ? key : "\(path).\(key)"
      let changed = set(rest, in: mapping[key], path: path, &diagnostics)
      if mapping[key] != nil {
        mapping[key] = changed
      } else {
        mapping.entries.append(Mapping.Entry(key: key, keyLocation: location, value: changed))
      }
      return YAMLNode(.mapping(mapping), location: node?.location ?? location)
    case .index(let index):
      guard var items = node?.sequence else {
        return rejection(
          node,
          "can't set item \(index) because `\(path)` is not a list",
          "set the entire value of `\(path)` instead",
          &diagnostics
        )
      }
      guard items.indices.contains(index) else {
        let help = "use the index of an existing item; the first is 0"
        return rejection(
          node,
          "index \(index) is out of range for `\(path)`: the length of the list is \(items.count)",
          help,
          &diagnostics
        )
      }
      items[index] = set(rest, in: items[index], path: "\(path)[\(index)]", &diagnostics)
      return YAMLNode(.sequence(items), location: node?.location)
    }
  }

  private func rejection(_ node: YAMLNode?, _ message: String, _ help: String, _ diagnostics: inout DiagnosticCollector)
    -> YAMLNode
  {
    diagnostics.error(.badOverride, message, at: location, help: help)
    return node ?? .null
  }
}

extension YAMLNode {
  /// Turns each `hashPlaceholder` placeholder back into `#`, and makes all locations refer to `source`.
  fileprivate func moved(to source: Source) -> YAMLNode {
    let content: Content =
      switch self.content {
      case .scalar(let scalar):
        .scalar(Scalar(scalar.text.bytewise.replacing(Override.hashPlaceholder, with: "#"), style: scalar.style))
      case .sequence(let items): .sequence(items.map { $0.moved(to: source) })
      case .mapping(let mapping):
        .mapping(
          Mapping(
            mapping.entries.map { entry in
              Mapping.Entry(
                key: entry.key.bytewise.replacing(Override.hashPlaceholder, with: "#"),
                keyLocation: entry.keyLocation?.moved(to: source),
                value: entry.value.moved(to: source)
              )
            }
          )
        )
      }
    return YAMLNode(content, location: location?.moved(to: source), isFlow: isFlow)
  }
}

extension SourceRange {
  fileprivate func moved(to source: Source) -> SourceRange {
    SourceRange(source: source, line: line, column: column, length: length)
  }
}

extension Diagnostic {
  fileprivate func moved(to source: Source) -> Diagnostic {
    let notes = notes.map { Note($0.message, at: $0.location?.moved(to: source)) }
    return Diagnostic(
      severity,
      id,
      message,
      at: location?.moved(to: source),
      help: help,
      example: example,
      notes: notes
    )
  }
}
