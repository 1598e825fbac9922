import Text

/// A heading of the manual, with all text up to the next heading of its level.
package struct ManualSection {
  package let page: String
  package let title: String
  package let markdown: String
  /// The text before the first subsection.
  let ownText: String

  /// The sections of a page, starting with the whole page.
  package static func all(in markdown: String, page: String) -> [ManualSection] {
    let lines = markdown.bytewise.split(separator: "\n", omittingEmptySubsequences: false)
    var headings: [(line: Int, level: Int, title: Substring)] = []
    var isInCode = false
    for (index, line) in lines.enumerated() {
      if line.bytewise.hasPrefix("```") { isInCode.toggle() }
      if !isInCode, let (level, title) = heading(in: line) { headings.append((index, level, title)) }
    }
    return headings.map { start in
      let end = headings.first { $0.line > start.line && $0.level <= start.level }?.line ?? lines.count
      let ownEnd: Int = headings.first { $0.line > start.line }?.line ?? lines.count
      return ManualSection(
        page: page,
        title: String(start.title),
        markdown: lines[start.line..<end].joined(separator: "\n"),
        ownText: lines[start.line..<ownEnd].joined(separator: "\n")
      )
    }
  }

  static func heading(in line: Substring) -> (level: Int, title: Substring)? {
    let level = line.utf8.prefix { $0 == UInt8(ascii: "#") }.count
    return level == 0 ? nil : line.dropFirst(level).removingPrefix(" ").map { (level, $0) }
  }

  /// The title as one argument.
  package var anchor: String { Self.anchor(of: title) }

  static func anchor(of text: String) -> String {
    text.lowercased().bytewise.replacing("-", with: " ").bytewise.split(separator: " ").map { word in
      String(decoding: word.utf8.filter { $0.isASCIILetter || $0.isASCIIDigit }, as: UTF8.self)
    }.filter { !$0.isEmpty }.joined(separator: "-")
  }
}
