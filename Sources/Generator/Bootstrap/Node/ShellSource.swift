import Text

/// Turns the files in `Steps` and `Units` into the text that a node gets.
enum ShellSource {
  static let shebang: String = "#!/bin/bash\n"
  private static let condition: String = " # with "

  /// The text without the lines that need a part that is not in `names`.
  ///
  /// A trailing `# with NAME` is a directive, not a comment: its line needs the part NAME.sh. `StepTableTests` rejects other names.
  static func selectingLines(of text: String, for names: Set<String>) -> String {
    // Searching for a rare first byte is much faster than splitting every line.
    let marker: Substring = condition.dropFirst()
    let pieces: [Substring] = text.bytewise.split(separator: marker, omittingEmptySubsequences: false)
    if pieces.count < 2 { return text }
    var selected: String = String(pieces[0])
    for piece in pieces.dropFirst() {
      let name: Substring = piece.prefix(before: "\n")
      if selected.utf8.last != condition.utf8.first {
        selected += "\(marker)\(piece)"
      } else if names.contains(String(name)) {
        selected = String(Substring(selected.utf8.dropLast()))
        selected += Substring(piece.utf8.dropFirst(name.utf8.count))
      } else {
        let lineBreak: String.Index? = selected.utf8.lastIndex(of: UInt8(ascii: "\n"))
        selected = lineBreak.map { String(Substring(selected.utf8[...$0])) } ?? ""
        selected += Substring(piece.utf8.dropFirst(name.utf8.count + 1))
      }
    }
    return selected
  }

  /// Removes comments and blank lines, as `grep -Ev '^ *(#|$)'` does.
  static func withoutComments(_ source: String) -> String { stripped(source, keepsIndentation: true) }

  /// No code in `Steps` depends on its indentation, not even the Python.
  static func withoutCommentsAndIndentation(_ source: String) -> String { stripped(source, keepsIndentation: false) }

  private static func stripped(_ source: String, keepsIndentation: Bool) -> String {
    var bytes: [UInt8] = []
    for line in Array(source.utf8).lines {
      let code = line.withoutIndentation
      if code.isEmpty || code.first == UInt8(ascii: "#") { continue }
      bytes += keepsIndentation ? line : code
      bytes.append(UInt8(ascii: "\n"))
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
