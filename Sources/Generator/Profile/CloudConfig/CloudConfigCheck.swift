import Diagnostics
import Text
import YAML

extension Reader {
  /// Checks a `cloud_config` key that has no dedicated validation.
  ///
  /// Keys known to be safe are type-checked, and keys known to be harmful are rejected. Any other key gets a warning
  /// that it is not validated.
  mutating func checkCloudConfig(_ entry: Mapping.Entry, mount: String) {
    let path = "cloud_config.\(entry.key)"
    if let reason = CloudConfigKey.rejectionReason(entry.key) {
      rejectKey(path, at: entry.keyLocation, reason)
      return
    }
    if let type = CloudConfigKey.harmless(entry.key) {
      check(entry.value, type, path: path, mount: mount)
      return
    }
    if let type = CloudConfigKey.unassessed(entry.key) {
      check(entry.value, type, path: path, mount: mount)
      warnUnchecked(
        path,
        at: entry.keyLocation,
        help: "make sure that this key doesn't interfere with the data volume, Docker or the boot steps"
      )
      return
    }
    if isMisplaced(entry, in: "cloud_config", at: "", among: "a cloud-init key") { return }
    checkUnknown(entry, CloudConfigKey.names, path: path)
  }

  /// Reports an error if the key looks like a misspelled cloud-init key, and otherwise a warning.
  private mutating func checkUnknown(_ entry: Mapping.Entry, _ known: [String], path: String) {
    if let near = diagnostics.nearest(to: entry.key, in: known, at: entry.keyLocation) {
      diagnostics.error(
        .unknownKey,
        "unknown key \(quoted(entry.key))",
        at: entry.keyLocation,
        help: "did you mean `\(near)`?"
      )
    } else {
      warnUnchecked(
        path,
        at: entry.keyLocation,
        help: "check the spelling: cloud-init has no such key and may ignore it"
      )
    }
  }

  private mutating func warnUnchecked(_ path: String, at location: SourceRange?, help: String) {
    diagnostics.warning(
      .uncheckedKey,
      "\(quoted(path)) is passed to cloud-init without validation",
      at: location,
      help: help
    )
  }

  private mutating func rejectKey(_ path: String, at location: SourceRange?, _ reason: String) {
    diagnostics.error(.refusedKey, "`\(path)` is not allowed", at: location, help: "remove the key: \(reason)")
  }

  /// Validates a value against cloud-init's schema.
  mutating func check(_ node: YAMLNode, _ type: CloudConfigType, path: String, mount: String) {
    switch type {
    case .anything:
      // Any value is valid here, but still reject forbidden nested keys such as `lxd.preseed`.
      for entry in node.mapping?.entries ?? [] { checkRefused(entry, path: path) }
      return
    case .either(let types):
      if let type = types.first(where: { node.matches($0) }) {
        check(node, type, path: path, mount: mount)
        return
      }
    case _ where !node.matches(type): break
    case .list(let type):
      for (index, item) in (node.sequence ?? []).enumerated() {
        check(item, type, path: "\(path)[\(index)]", mount: mount)
      }
      return
    case .names(let type):
      for entry in node.mapping?.entries ?? [] {
        if checkRefused(entry, path: path) { continue }
        check(entry.value, type, path: "\(path).\(entry.key)", mount: mount)
      }
      return
    case .fields(let fields, let required):
      checkFields(node, fields, required, path: path, mount: mount)
      return
    case .path:
      checkPath(node, node.scalar?.text ?? "", path: path, mount: mount)
      return
    case .redirection:
      checkRedirection(node, path: path, mount: mount)
      return
    case .text, .boolean, .integer, .null, .choice: return
    }
    let isText = node.scalar.map { $0.type != .null } == true && type.acceptsString
    reportWrongType(node, path, type.description, help: isText ? "put it in quotes: '\(node.scalar?.text ?? "")'" : nil)
  }

  private mutating func checkFields(
    _ node: YAMLNode,
    _ fields: [String: CloudConfigType],
    _ required: [[String]],
    path: String,
    mount: String
  ) {
    let entries = node.mapping?.entries ?? []
    let count = diagnostics.count
    for entry in entries {
      if checkRefused(entry, path: path) { continue }
      // Also accept hyphens in place of underscores in a key name, because older versions of cloud-init use hyphens.
      if let type = fields[entry.key] ?? fields[entry.key.bytewise.replacing("-", with: "_")] {
        check(entry.value, type, path: "\(path).\(entry.key)", mount: mount)
      } else {
        checkUnknown(entry, fields.keys.sorted(), path: "\(path).\(entry.key)")
      }
    }
    // If this mapping already has a diagnostic, don't report missing keys. A required key may be present but misspelled.
    if diagnostics.count > count { return }
    for group in required where !entries.contains(where: { group.contains($0.key) }) {
      diagnostics.error(
        .missingKey,
        "missing required key `\(path).\(group[0])`",
        at: node.location.map(\.firstCharacter),
        help: "add `\(group[0])`; otherwise cloud-init skips this entry"
      )
    }
  }

  @discardableResult
  private mutating func checkRefused(_ entry: Mapping.Entry, path: String) -> Bool {
    let prefix = "cloud_config."
    let path = "\(path).\(entry.key)"
    guard let reason = CloudConfigKey.rejectionReason(path.removingPrefix(prefix).map(String.init) ?? "") else {
      return false
    }
    rejectKey(path, at: entry.keyLocation, reason)
    return true
  }

  // MARK: Paths

  /// Checks the file path in an output redirection such as `>> /var/log/boot.log`.
  ///
  /// A pipe to a command (`| command`) has no file path to check.
  private mutating func checkRedirection(_ node: YAMLNode, path: String, mount: String) {
    let text = node.scalar?.text ?? ""
    var rest = text.utf8[...]
    while let first = rest.first, first == UInt8(ascii: ">") || first == UInt8(ascii: " ") { rest.removeFirst() }
    if rest.first == UInt8(ascii: "|") { return }
    checkPath(node, String(decoding: rest, as: UTF8.self), path: path, mount: mount)
  }

  /// Checks that a user-supplied path is allowed, and returns whether it is.
  @discardableResult
  mutating func checkPath(_ node: YAMLNode, _ text: String, path: String, mount: String) -> Bool {
    let place = NodePath(text, mount: mount)
    if place.hasParentReference {
      diagnostics.error(
        .badPath,
        "invalid path \(quoted(text)) for `\(path)`: it contains `..`",
        at: node.location,
        help: "write the path without `..`"
      )
      return false
    }
    switch place.restriction {
    case .generated:
      diagnostics.error(
        .takenPath,
        "path \(quoted(text)) in `\(path)` is reserved for kafka-cloud-init's own files",
        at: node.location,
        help: "choose another path"
      )
    case .belowMount:
      diagnostics.error(
        .pathBelowMount,
        "`\(path)` is inside the data volume's mount point `\(mount)`",
        at: node.location,
        help:
          "create the file in `runcmd` instead. Otherwise cloud-init writes it before the data volume is mounted, and "
          + "the mount hides the file"
      )
    case .refused(let reason):
      diagnostics.error(
        .refusedPath,
        "path \(quoted(text)) is not allowed in `\(path)`",
        at: node.location,
        help: "choose another path: \(reason)"
      )
    case nil: return true
    }
    return false
  }
}

extension YAMLNode {
  /// Whether cloud-init would read this YAML value as `type`.
  ///
  /// The contents of a list or mapping are not checked.
  fileprivate func matches(_ type: CloudConfigType) -> Bool {
    switch type {
    case .text, .path, .redirection: return pyYAMLType == .text
    case .boolean: return pyYAMLType == .boolean
    case .integer: return pyYAMLType == .integer
    case .null: return pyYAMLType == .null
    case .choice(let texts): return pyYAMLType == .text && texts.contains(scalar?.text ?? "")
    case .list: return sequence != nil
    case .fields, .names: return mapping != nil
    case .either(let types): return types.contains { matches($0) }
    case .anything: return true
    }
  }

  private var pyYAMLType: PyYAMLType? {
    scalar.map { $0.style == .plain ? PyYAMLType(plain: $0.text) : .text }
  }
}

extension CloudConfigType {
  /// Whether the type accepts a string, and doesn't accept a list or mapping.
  ///
  /// For such a type, the user can fix a type error by quoting the value.
  fileprivate var acceptsString: Bool {
    switch self {
    case .text, .path, .redirection: true
    case .either(let types): types.contains { $0.acceptsString } && types.allSatisfy(\.isScalar)
    default: false
    }
  }

  private var isScalar: Bool {
    switch self {
    case .list, .fields, .names, .anything: false
    default: true
    }
  }
}
