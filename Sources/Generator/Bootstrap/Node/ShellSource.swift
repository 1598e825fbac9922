import Text

/// Turns the files in `Steps` and `Units` into the text that a node gets.
enum ShellSource {
  static let shebang: String = "#!/bin/bash\n"
  private static let condition: String = " # with "

  /// The text without the lines that need a part that is not in `names`.
  ///
  /// A line that ends in `# with NAME` needs the part NAME.sh.
  static func selectingLines(of text: String, for names: Set<String>) -> String {
    // Searching for a rare first byte is much faster.
    if !text.bytewise.contains(condition.dropFirst()) { return text }
    let pieces = text.bytewise.split(separator: condition)
    return pieces.dropFirst().reduce(into: String(pieces[0])) { selected, piece in
      let name = piece.prefix(before: "\n")
      if !names.contains(String(name)) {
        selected.removeSubrange((selected.utf8.lastIndex(of: UInt8(ascii: "\n")) ?? selected.startIndex)...)
      }
      selected += piece[name.endIndex...]
    }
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
