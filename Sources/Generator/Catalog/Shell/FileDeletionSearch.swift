import Text

/// Finds the commands that delete files in data directories.
///
/// Give it the commands of one script, in order. It follows plain variables and `cd`, and interprets nothing else.
package struct FileDeletionSearch {
  package struct Match {
    package let directory: DataDirectory
    /// False if the command has a condition that may spare the records.
    package fileprivate(set) var isCertain: Bool
    /// False if it is meant for Kafka's files but misses them on a node, as a container's path does outside the container.
    package fileprivate(set) var reachesRecords: Bool
    /// Whether the command does so by writing to the file.
    fileprivate(set) var isRedirection: Bool = false
  }

  private let directories: [DataDirectory]
  private var shell: ShellState = ShellState()

  init(in directories: [DataDirectory]) { self.directories = directories }

  mutating func match(_ command: ShellCommand) -> Match? {
    let words: [String] = shell.words(in: command.text)
    defer {
      shell.follow(words)
      followListing(words)
    }
    if var found: Match = match(DeletedFiles.overwritten(by: words)), found.reachesRecords {
      found.isRedirection = true
      return found
    }
    // A command such as `grep` or `chown` only mentions a tool.
    if command.handlesOnlyFiles && !words.has("mv", "rsync") { return nil }
    guard var found: Match = match(DeletedFiles.all(ofCommand: words, in: command.file ?? "")) else { return nil }
    let isElsewhere: Bool = words.has("ssh") || words.programs.has("docker") && words.has("exec", "run")
    if found.directory.mountDepth == nil {
      found.reachesRecords = found.reachesRecords && isElsewhere && words.has("broker", "controller", "zookeeper")
    } else if isElsewhere {
      // A path in a container or on another host may be unrelated to the node's path of the same name.
      found.isCertain = false
    }
    return found
  }

  /// Lets a variable stand for the most dangerous of the paths in `for NAME in …`, `find … | while read NAME` or `NAME=$(find …)`.
  private mutating func followListing(_ words: [String]) {
    let assigned: Substring? = words.first { $0.bytewise.hasSuffix("=$") }?.prefix(before: "=")
    guard let name: Substring = words.after("for", "read")?.operands.first?[...] ?? assigned else { return }
    if let arguments: [String] = words.after("find") {
      let found: Match? = match(DeletedFiles.found(arguments))
      return shell.set(name, to: found?.isCertain == true ? found.map { "\($0.directory.path)/*" } : nil)
    }
    let paths: [String] = (words.after("in", "ls") ?? []).operands.compactMap(shell.absolute)
    shell.set(name, to: paths.first { match([DeletedFiles(path: $0)])?.isCertain == true })
  }

  private func match(_ all: [DeletedFiles]) -> Match? {
    let matches: [Match] = all.flatMap { files in directories.compactMap { match(files, in: $0) } }
    return matches.first(where: \.isCertain) ?? matches.first
  }

  private func match(_ files: DeletedFiles, in directory: DataDirectory) -> Match? {
    guard let relation: DataDirectory.Relation = shell.absolute(files.path).flatMap(directory.relation) else {
      return nil
    }
    var match: Match = Match(directory: directory, isCertain: files.isCertain, reachesRecords: true)
    switch relation {
    case .above(let levels):
      let isOutsideVolume: Bool = directory.depth - levels < directory.mountDepth ?? 0
      // A segment is two levels below the directory.
      if files.reach < levels + 2 || files.staysOnFileSystem && isOutsideVolume { return nil }
      if files.needsDataDirectory && levels > 0 { match.isCertain = false }
    case .tooShallow(let isByWildcard):
      match.reachesRecords = false
      if isByWildcard { match.isCertain = false }
    case .within: break
    }
    return match
  }
}
