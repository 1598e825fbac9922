import Catalog
import Diagnostics
import Text
import YAML

/// A script or file of the user's, or all of `runcmd`, as lines with their locations.
struct UserText {
  enum Kind {
    /// It runs before the data volume is mounted and Docker starts.
    case early
    /// It runs once the broker is up.
    case late
    /// Nothing in the profile runs it.
    case data
  }

  struct Line {
    /// The line with its continuation lines, in which tabs are spaces.
    fileprivate(set) var text: String
    /// The start of the line that opens the here-document, if this line is in one that is only printed or written to a file.
    let hereDocumentCommand: String?
    fileprivate let first: Substring
    fileprivate let index: Int
    fileprivate let node: YAMLNode

    /// The line without its comment, in pieces that are short enough for a `Pattern`.
    ///
    /// Quoted text that is piped to a shell is also a piece of its own.
    var code: [String] {
      let code = ShellCommand.withoutComment(text[...])
      var pieces = [code]
      if code.utf8.count > maxPieceLength {
        pieces = code.bytewise.replacing("&&", with: ";").bytewise.split(separator: ";")
      }
      if pipesToShell(code) { pieces += code.utf8.split { "\"'".utf8.contains($0) }.map(Substring.init) }
      return pieces.filter { !$0.isEmpty }.map { String(decoding: $0.utf8.prefix(maxPieceLength), as: UTF8.self) }
    }

    /// The line in the script's file or in a block scalar, or else the whole value.
    var location: SourceRange? {
      guard let start: SourceRange = node.location else { return nil }
      // A block scalar begins below its indicator, and a script may have gained a `#!` line.
      for number in [0, 1, -1].map({ start.line + index + $0 }) where number > 0 {
        guard let line: String = start.source.line(number), line.withoutLeadingSpace == first else { continue }
        let length: Int = first.unicodeScalars.count
        return SourceRange(
          source: start.source,
          line: number,
          column: line.unicodeScalars.count - length + 1,
          length: length
        )
      }
      return start
    }
  }

  /// In bytes, because the time that a `Pattern` takes can be quadratic in the length of its text.
  private static let maxPieceLength: Int = 1_000

  let path: String
  private(set) var kind: Kind
  /// The lines other than blank ones.
  let lines: [Line]
  /// The `code` of each line, which every pattern searches.
  let code: [[String]]

  private init(path: String, kind: Kind, lines: [Line]) {
    self.path = path
    self.kind = kind
    self.lines = lines
    code = lines.map(\.code)
  }

  static func all(in cluster: Cluster) -> [UserText] {
    let commands: [Line] = (cluster.cloudConfig["runcmd"]?.sequence ?? []).flatMap(lines)
    var texts: [UserText] =
      cluster.ownFiles.map {
        UserText(path: $0.path, kind: cluster.isBootScript($0.path) ? .early : .data, lines: lines(of: $0.content))
      }
      + (commands.isEmpty ? [] : [UserText(path: "", kind: .late, lines: commands)])
    if !texts.contains(where: { $0.kind == .data }) { return texts }
    // A file runs when the command that calls it does.
    let call = Pattern(ScriptMistake.commandStart + "(source +|[.] +)?/")
    for caller in texts where caller.kind != .data {
      let calls = zip(caller.lines, caller.code).flatMap { line, code in
        line.hereDocumentCommand == nil ? code.filter(call.matches) : []
      }
      let words = Set(calls.flatMap { $0.utf8.split { " ;\"'".utf8.contains($0) }.map(Substring.init) })
      for index in texts.indices where texts[index].kind == .data && words.contains(texts[index].path[...]) {
        texts[index].kind = caller.kind
      }
    }
    return texts
  }

  static func lines(of node: YAMLNode) -> [Line] {
    var lines: [Line] = []
    var hereDocument: (command: String, delimiter: String)?
    var isContinued = false
    for (index, indented) in node.commandLine.bytewise.split(separator: "\n", omittingEmptySubsequences: false)
      .enumerated()
    {
      let line = indented.withoutLeadingSpace
      if line.isEmpty { continue }
      let isComment = line.bytewise.hasPrefix("#")
      let hasBackslash = line.bytewise.hasSuffix("\\")
      let whole = isContinued && !isComment ? indented : line
      let text = Substring(whole.utf8.dropLast(hasBackslash ? 1 : 0)).bytewise.replacing("\t", with: " ")
      if isContinued && !isComment {
        lines[lines.count - 1].text += text
      } else {
        lines.append(
          Line(text: text, hereDocumentCommand: hereDocument?.command, first: line, index: index, node: node)
        )
      }
      isContinued = !isComment && (hasBackslash || line.bytewise.hasSuffix("|"))
      if let delimiter = hereDocument?.delimiter {
        if line.bytewise.elementsEqual(delimiter) { hereDocument = nil }
      } else if !isComment, let delimiter = hereDocumentDelimiter(in: text) {
        let command = String(decoding: lines[lines.count - 1].text.utf8.prefix(maxPieceLength), as: UTF8.self)
        if onlyCopiesInput(command) { hereDocument = (command, delimiter) }
      }
    }
    return lines
  }

  /// Any other command, such as `sudo bash` or `su`, may run its here-document.
  private static func onlyCopiesInput(_ command: String) -> Bool {
    programs(in: command[...]).contains(where: ["cat", "tee"].contains) && !pipesToShell(command[...])
  }

  private static func pipesToShell(_ command: Substring) -> Bool {
    command.bytewise.split(separator: "|").dropFirst().contains {
      programs(in: $0).contains(where: ["sh", "bash"].contains)
    }
  }

  /// Each word without its directories.
  private static func programs(in command: Substring) -> [String] {
    let words = command.utf8.split { " |<>(\"'".utf8.contains($0) }
    return words.compactMap { Substring($0).bytewise.split(separator: "/").last.map(String.init) }
  }

  private static func hereDocumentDelimiter(in line: String) -> String? {
    guard let rest: Substring = line.bytewise.split(separator: "<<").dropFirst().first else { return nil }
    let word: [UInt8] = Array(rest.utf8.drop { "- '\"\\".utf8.contains($0) }.prefix { !" '\">|;)".utf8.contains($0) })
    return word.first?.isASCIILetter == true ? String(decoding: word, as: UTF8.self) : nil
  }
}
