import Catalog
import Cluster
import Findings
import Profile
import Rendering
import Text
import YAML

/// The names of the profiles in `profiles/`.
func profileNames() -> [String] {
  ((try? names(in: "profiles")) ?? []).filter { $0.ends(with: ".yaml") }.map { String(Substring($0.utf8.dropLast(5))) }
    .sorted()
}

/// Reads profiles and upstream compose files.
///
/// `extends` and `--set` are applied to each profile.
struct Input {
  /// The longest allowed chain of `extends`.
  private static let maxExtendsDepth = 15

  private let overrides: [Override]
  /// Errors in the values of `--set`.
  let diagnostics: Diagnostics
  private(set) var isUnreadable = false
  /// The profiles that the current profile extends, directly or indirectly.
  ///
  /// `mark` is the location of the `extends` key that refers to each one.
  private var bases: [(tree: Node, mark: SourceMark?)] = []

  /// The maximum number of `--set` overrides.
  ///
  /// The limit exists because each override copies the whole parsed profile.
  private static let maxOverrides = 1_000

  init(overrides: [String] = [], delivery: [DeliveryForm]? = nil) {
    var diagnostics = Diagnostics()
    if overrides.count > Self.maxOverrides {
      diagnostics.error(
        .tooManyOverrides,
        "`--set` is given \(overrides.count) times; the limit is \(Self.maxOverrides)",
        at: nil,
        help: "move the values to a profile that extends this one"
      )
    }
    let values = overrides.prefix(Self.maxOverrides).compactMap { Override($0, into: &diagnostics) }
    self.overrides =
      values.filter(\.isName) + values.filter { !$0.isName }
      + [delivery.map(Override.init(delivery:))].compactMap(\.self)
    self.diagnostics = diagnostics
  }

  mutating func profile(_ profile: String) -> Pipeline.Document {
    var found = Diagnostics()
    bases = []
    let document = document(of: profile, into: &found)
      .map { overrides.reduce($0) { $1.applied(to: $0, into: &found) } }
    if let base = bases.first(where: { document?.sharesHosts(with: $0.tree) ?? false }) {
      found.warning(
        .sharedHosts,
        "this cluster has the same host names as the profile that it extends, so clients could reach the wrong cluster",
        at: base.mark,
        help: "set a different `nodes.host`"
      )
    }
    return Pipeline.Document(document, findings: found)
  }

  mutating func composeFile(_ path: String) -> Pipeline.Document {
    var found = Diagnostics()
    let document = parse(path, as: .composeFile, at: nil, into: &found)
    return Pipeline.Document(document, findings: found)
  }

  /// Reads a profile, given either its path or a bare name such as `prod` for profiles/prod.yaml.
  private mutating func document(of profile: String, into diagnostics: inout Diagnostics) -> Node? {
    let isPath = profile == "-" || profile.includes("/") || profile.ends(with: ".yaml") || profile.ends(with: ".yml")
    let path = isPath ? profile : "profiles/\(profile).yaml"
    if !isPath && kind(at: path) == nil {
      diagnostics.error(
        .noSuchProfile,
        "profile `\(path)` not found",
        at: nil,
        help: ["\(profile).yaml", "profiles/\(profile).yml", "\(profile).yml"].first { kind(at: $0) != nil }
          .map { "`\($0)` exists; pass it by its path: `\($0.includes("/") ? "" : "./")\($0)`" }
          ?? nearest(to: profile, in: profileNames()).map { "did you mean `\($0)`?" }
          ?? "create it with `kafka-cloud-init init`, or pass the path of a profile"
      )
      isUnreadable = true
      return nil
    }
    return document(path, extendedBy: [], at: nil, into: &diagnostics)
  }

  /// Reads and parses a file.
  ///
  /// `mark` is the location of the `extends` key that names the file, or nil if the path comes from the command line.
  private mutating func parse(
    _ path: String,
    as kind: FileContent,
    at mark: SourceMark?,
    into diagnostics: inout Diagnostics
  ) -> Node? {
    let source: Source
    do throws(FileError) {
      let bytes = try readFile(path, mark == nil ? .piped : .linked).inUTF8
      source = Source(name: path == "-" ? "<standard input>" : path, bytes: bytes)
    } catch {
      diagnostics.append(Diagnostic(error, at: mark))
      isUnreadable = true
      return nil
    }
    var found = Diagnostics()
    let document = Node.parse(source, allowsDuplicateKeys: kind.id == FileContent.profile.id, into: &found)
    let isNamedAsOne = mark == nil && kind.isNamed(path)
    let fault =
      isNamedAsOne
      ? kind.isComposeFile(document) ? FileContent.isComposeFile : nil
      : kind.fault(of: source, document: found.hasErrors ? nil : document, findings: found.all)
    if let fault {
      diagnostics.error(
        kind.id,
        "`\(path)` is not a \(kind.noun): \(fault)",
        at: mark,
        help: fault == FileContent.isComposeFile && mark == nil
          ? "specify a profile, and pass this file with `--upstream`" : "specify \(kind.description)"
      )
      return nil
    }
    if !kind.beginning.isEmpty, found.all.contains(where: { $0.id == .yamlEmpty }) {
      diagnostics.append(
        Diagnostic(
          .error,
          .yamlEmpty,
          "this \(kind.noun) is empty",
          at: SourceMark(source: source, line: 1, column: 1),
          help: "start with these lines, or run `kafka-cloud-init init`",
          example: kind.beginning
        )
      )
      return nil
    }
    diagnostics.append(contentsOf: found)
    return document
  }

  /// Reads a profile and merges it over the one that it extends.
  private mutating func document(
    _ path: String,
    extendedBy upper: [String],
    at mark: SourceMark?,
    into diagnostics: inout Diagnostics
  ) -> Node? {
    guard let document = parse(path, as: .profile, at: mark, into: &diagnostics) else { return nil }
    guard var mapping = document.mapping, let lower = mapping["extends"] else { return document }
    mapping["extends"] = nil
    guard let name = lower.scalar?.text, !name.isEmpty, name.utf8.allSatisfy({ $0 >= 0x20 }) else {
      diagnostics.error(
        .wrongType,
        "`extends` must be the path of another profile",
        at: lower.mark,
        help: "use a path relative to this file's directory, such as `extends: base.yaml`"
      )
      return nil
    }
    let directory = path.utf8.lastIndex(of: UInt8(ascii: "/")).map { path[..<path.utf8.index(after: $0)] } ?? ""
    let lowerPath = name.begins(with: "/") ? name : directory + name
    if upper.count == Self.maxExtendsDepth {
      diagnostics.error(
        .extendsTooDeep,
        "the chain of `extends` is longer than \(Self.maxExtendsDepth + 1) files",
        at: lower.mark,
        help: "check whether a file extends itself through a different path"
      )
      return nil
    }
    if upper.contains(lowerPath) || lowerPath == path {
      diagnostics.error(
        .extendsLoop,
        "`\(name)` also extends this profile",
        at: lower.mark,
        help: "remove `extends` from one of the profiles to break the loop"
      )
      return nil
    }
    guard kind(at: lowerPath) != nil else {
      diagnostics.error(
        .noSuchProfile,
        "profile `\(lowerPath)` in `extends` not found",
        at: lower.mark,
        help: "use a path relative to this file's directory"
      )
      return nil
    }
    guard var base = self.document(lowerPath, extendedBy: upper + [path], at: lower.mark, into: &diagnostics) else {
      return nil
    }
    // `draft` is not inherited: the base profile can't know whether this cluster runs.
    if var settings = base.mapping {
      settings["draft"] = nil
      base = base.holding(.mapping(settings))
    }
    bases.append((base, lower.mark))
    return base.extended(by: Node(.mapping(mapping), mark: document.mark))
  }
}

extension [UInt8] {
  /// Converts the bytes to UTF-8 if they are UTF-16 with a byte order mark.
  ///
  /// PowerShell's `>` operator and some editors write such files.
  fileprivate var inUTF8: [UInt8] {
    guard let low = [[0xFF, 0xFE], [0xFE, 0xFF]].firstIndex(where: starts), count.isMultiple(of: 2) else { return self }
    let units = stride(from: 2, to: count, by: 2).map { UInt16(self[$0 + low]) | UInt16(self[$0 + 1 - low]) << 8 }
    return String(validating: units, as: UTF16.self).map { Array($0.utf8) } ?? self
  }
}

extension Diagnostic {
  /// Creates a diagnostic for a file error.
  ///
  /// `mark` is the place in a profile that refers to the file, if any.
  init(_ error: FileError, at mark: SourceMark?) {
    self.init(.error, .inputOutput, "can't \(error.action) \(error.path): \(error.reason)", at: mark)
  }
}
