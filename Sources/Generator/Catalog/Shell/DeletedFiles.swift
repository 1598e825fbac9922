import Text

/// The files at or below one path that a command removes or overwrites.
struct DeletedFiles {
  /// It may be relative, and have wildcards.
  let path: String
  /// How many levels below `path` the command reaches.
  var reach: Int = .max
  var staysOnFileSystem: Bool = false
  /// False if a filter may spare the records.
  var isCertain: Bool = true
  /// Whether a filter selects names that could be a topic's, but outside Kafka's directories are more likely those of other files.
  var needsDataDirectory: Bool = false

  private static let removers: Set<String> = ["rm", "unlink", "shred", "truncate"]
  private static let recursiveRemovers: Set<String> = ["mv", "tmpwatch", "tmpreaper"]
  /// These replace a file, unless an option keeps it.
  private static let compressors: Set<String> = ["gzip", "bzip2", "xz"]
  /// The options of `find` that don't spare an old segment.
  private static let harmlessTests: Set<String> = [
    "-H", "-L", "-P", "-amin", "-atime", "-cmin", "-ctime", "-daystart", "-delete", "-depth", "-ls", "-maxdepth",
    "-mindepth",
    "-mmin", "-mount", "-mtime", "-not", "-o", "-print", "-print0", "-size", "-type", "-xdev",
  ]

  /// What a command deletes, or a line of the configuration `file`.
  static func all(ofCommand words: [String], in file: String) -> [DeletedFiles] {
    let fields: [String] = Array(words.drop(while: ["echo", "printf", "-e"].contains))
    return removed(by: words) + (file.bytewise.contains("logrotate") ? rotated(fields) : [])
      + (file.bytewise.contains("tmpfiles.d/") ? expired(fields) : [])
  }

  private static func removed(by words: [String]) -> [DeletedFiles] {
    let programs: [String] = words.programs
    func arguments(of program: String) -> [String]? { programs.after(program).map { words.suffix($0.count) } }
    if let paths: [String] = arguments(of: "rsync")?.operands {
      let destination: [String] = words.contains { $0.bytewise.hasPrefix("--del") } ? paths.suffix(1) : []
      return (words.has("--remove-source-files") ? paths.dropLast() : destination).map { DeletedFiles(path: $0) }
    }
    if words.has("--remove-files") { return arguments(of: "tar")?.operands.map { DeletedFiles(path: $0) } ?? [] }
    let remover: Int? = programs.indices.first { isRemover(at: $0, of: programs) }
    if let filters: [String] = arguments(of: "find") {
      // The files reach the remover through an option, a pipe, or a command substitution.
      let before: [String] = words.prefix(remover ?? 0).reversed().prefix { !$0.bytewise.contains("|") }
      let passesFiles: Bool = before.has("-exec", "-execdir", "xargs") || remover ?? .max < words.count - filters.count
      return passesFiles || words.has("-delete") ? found(filters) : []
    }
    guard let remover else { return [] }
    let rest: [String] = Array(words[(remover + 1)...])
    let isRecursive: Bool =
      recursiveRemovers.contains(programs[remover]) || rest.contains(where: Pattern("^(-[a-z]*r|--recursive)").matches)
    var paths: [String] = rest.operands
    if programs[remover] == "mv" { paths = rest.has("-t") ? Array(paths.dropFirst()) : paths.dropLast() }
    if words.has("xargs"), let listed: [String] = arguments(of: "ls")?.operands {
      paths += listed.isEmpty ? ["*"] : listed
    }
    return paths.map { DeletedFiles(path: $0, reach: isRecursive ? .max : 0, isCertain: !words.has("grep")) }
  }

  /// The log files that a command empties with `>`.
  static func overwritten(by words: [String]) -> [DeletedFiles] {
    (words.after(">") ?? []).prefix(1).filter { $0.bytewise.hasSuffix(".log") || $0.bytewise.hasSuffix("*") }.map {
      DeletedFiles(path: $0, reach: 0)
    }
  }

  private static func isRemover(at index: Int, of programs: [String]) -> Bool {
    // `docker rm` and `aws s3 rm` delete no file.
    if index > 0, ["docker", "s3", "git"].contains(programs[index - 1]), programs[index] == "rm" { return false }
    if compressors.contains(programs[index]) { return !Array(programs[index...].prefix(4)).has("-c", "-k", "-t") }
    return removers.contains(programs[index]) || recursiveRemovers.contains(programs[index])
  }

  /// The files that `find` selects with these arguments (find(1)).
  static func found(_ arguments: [String]) -> [DeletedFiles] {
    let tests: [String] = arguments.prefix { !["-exec", "-execdir", "|"].contains($0) }
    var (names, isCertain): ([String], Bool) = ([], !arguments.has("grep"))
    for (index, word) in tests.enumerated() where word.bytewise.hasPrefix("-") {
      let isNegated: Bool = index > 0 && ["!", "-not"].contains(tests[index - 1])
      if ["-name", "-iname"].contains(word), let name: String = tests.dropFirst(index + 1).first {
        if !isNegated { names.append(name) } else if DataDirectory.mayHoldRecords(name[...]) { isCertain = false }
      } else if !harmlessTests.contains(word), Int(word) == nil {
        isCertain = false
      }
    }
    let wanted: [String] = names.filter { DataDirectory.mayHoldRecords($0[...]) }
    let type: String? = tests.after("-type", "-xtype")?.first
    if !names.isEmpty && wanted.isEmpty && !tests.has("-prune") || !["f", "d", nil].contains(type) { return [] }
    let selectsSegments: Bool = wanted.contains { glob($0[...], matches: DataDirectory.segmentName) }
    // A directory at the greatest depth would be removed with all its files.
    let selectsOnlyFiles: Bool = type == "f" || !wanted.isEmpty && wanted.allSatisfy { $0.bytewise.hasSuffix(".log") }
    let depth: Int? = selectsOnlyFiles ? tests.after("-maxdepth")?.first.flatMap { Int($0) } : nil
    let paths: [String] = arguments.drop(while: ["-H", "-L", "-P"].contains).prefix {
      !$0.bytewise.hasPrefix("-") && !["!", "|"].contains($0)
    }
    let staysOnFileSystem: Bool = arguments.has("-xdev", "-mount")
    return (paths.isEmpty ? ["."] : paths).map {
      DeletedFiles(
        path: $0,
        reach: depth ?? .max,
        staysOnFileSystem: staysOnFileSystem,
        isCertain: isCertain,
        needsDataDirectory: !names.isEmpty && !selectsSegments
      )
    }
  }

  /// A definition starts with the paths of its files (logrotate(8)).
  private static func rotated(_ fields: [String]) -> [DeletedFiles] {
    fields.prefix { $0.bytewise.hasPrefix("/") }.map { DeletedFiles(path: String($0.prefix(before: "{")), reach: 0) }
  }

  /// A line has a type, a path, a mode, a user, a group and an age (tmpfiles.d(5)).
  private static func expired(_ words: [String]) -> [DeletedFiles] {
    let fields: [String] = words.prefix { !$0.bytewise.contains(">") }
    guard fields.count > 1, fields[0].utf8.count <= 2, let type: UInt8 = fields[0].utf8.first else { return [] }
    let hasAge: Bool = fields.count > 5 && fields[5] != "-" && "devqQC".utf8.contains(type)
    return hasAge || "DR".utf8.contains(type) ? [DeletedFiles(path: fields[1])] : []
  }
}
