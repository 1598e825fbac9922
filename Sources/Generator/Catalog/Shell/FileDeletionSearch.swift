import Text

/// Finds the commands that delete files in data directories.
///
/// Give it the commands of one script, in order. It follows plain variables and `cd`, and interprets nothing else.
package struct FileDeletionSearch {
  package struct Match {
    /// False if the command has a condition that may spare the records.
    package fileprivate(set) var isCertain: Bool
    fileprivate let directory: DataDirectory

    /// Whether the path is the node's, rather than a container's.
    package var isOnNode: Bool { directory.mountDepth != nil }
  }

  private let directories: [DataDirectory]
  private var shell: ShellState = ShellState()

  init(in directories: [DataDirectory]) { self.directories = directories }

  mutating func match(_ command: ShellCommand) -> Match? {
    let words: [String] = shell.words(in: command.text)
    // A command such as `grep` or `chown` only mentions a tool.
    let isMention: Bool = command.handlesOnlyFiles && !words.has("mv", "rsync")
    var found: Match? = isMention ? nil : match(DeletedFiles.all(ofCommand: words, in: command.file ?? ""))
    // A path in a container or on another host may be unrelated to the node's path of the same name.
    if found?.isOnNode == true, words.has("ssh") || words.programs.has("docker") && words.has("exec", "run") {
      found?.isCertain = false
    }
    shell.follow(words)
    followLoop(words)
    return found
  }

  /// Lets the variable of `for NAME in PATHS` or `find PATHS | while read NAME` stand for the most dangerous of the paths.
  private mutating func followLoop(_ words: [String]) {
    guard let name: String = words.after("for", "read")?.operands.first else { return }
    if let arguments: [String] = words.after("find") {
      let found: Match? = match(DeletedFiles.found(arguments))
      return shell.set(name[...], to: found?.isCertain == true ? found.map { "\($0.directory.path)/*" } : nil)
    }
    let paths: [String] = (words.after("in", "ls") ?? []).operands.compactMap(shell.absolute)
    shell.set(name[...], to: paths.first { match([DeletedFiles(path: $0)])?.isCertain == true })
  }

  private func match(_ all: [DeletedFiles]) -> Match? {
    let matches: [Match] = all.flatMap { files in directories.compactMap { match(files, in: $0) } }
    return matches.first(where: \.isCertain) ?? matches.first
  }

  private func match(_ files: DeletedFiles, in directory: DataDirectory) -> Match? {
    guard let relation: DataDirectory.Relation = shell.absolute(files.path).flatMap(directory.relation) else {
      return nil
    }
    var isCertain: Bool = files.isCertain
    switch relation {
    case .above(let levels):
      let isOutsideVolume: Bool = directory.depth - levels < directory.mountDepth ?? 0
      if files.reach <= levels || files.staysOnFileSystem && isOutsideVolume { return nil }
    case .perhapsWithin: isCertain = false
    case .within: break
    }
    return Match(isCertain: isCertain, directory: directory)
  }
}
