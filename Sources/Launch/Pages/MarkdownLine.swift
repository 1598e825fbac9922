import Text

/// Parses inline Markdown: text, code spans, `*emphasis*`, `**strong**` and links.
struct MarkdownLine {
  private static let commandPrefixes: [String] = ["./", "aws ", "sudo ", "terraform "]

  private let bytes: [UInt8]
  private var parts: [Element.Content] = []
  /// The offset of the first byte that is not yet in `parts`.
  private var consumedCount = 0

  private init(_ text: Substring) {
    bytes = Array(String(text).utf8)
  }

  static func parts(of text: Substring) -> [Element.Content] {
    var line = MarkdownLine(text)
    line.read()
    return line.parts
  }

  /// The cells of a table's row, given without its leading `| `.
  static func cells(of row: Substring) -> [Substring] {
    row.bytewise.replacing("| |", with: "|  |").bytewise.split(separator: " | ", omittingEmptySubsequences: false).map {
      cell in
      Substring(cell.utf8.dropLast(cell.bytewise.hasSuffix(" |") ? 2 : 0)).bytewise.replacing("\\|", with: "|")[...]
    }
  }

  private mutating func read() {
    // The index of the last `[`, which may start a link.
    var label: Int?
    var place = 0
    while place < bytes.count {
      switch bytes[place] {
      case UInt8(ascii: "`"): place = take(.code, at: place)
      case UInt8(ascii: "*"): place = take(has(UInt8(ascii: "*"), at: place + 1) ? .strong : .em, at: place)
      case UInt8(ascii: "["):
        takeText(to: place)
        label = parts.count
        place += 1
        takeText(to: place)
      case UInt8(ascii: "]") where has(UInt8(ascii: "("), at: place + 1):
        place += 1
        guard let start = label else { continue }
        takeText(to: place - 1)
        let end = self.offset(of: UInt8(ascii: ")"), count: 1, from: place)
        let link = Element(.a, [("href", text(place + 1..<end))], Array(parts[(start + 1)...]))
        parts.replaceSubrange(start..., with: [.element(link)])
        place = min(end + 1, bytes.count)
        consumedCount = place
        label = nil
      default: place += 1
      }
    }
    takeText(to: place)
  }

  /// Consumes a span between two equal delimiters, such as `**`, and returns the offset after it.
  ///
  /// If the closing delimiter is missing, the span runs to the end of the line.
  private mutating func take(_ name: Element.Name, at start: Int) -> Int {
    takeText(to: start)
    let delimiter = bytes[start]
    let length = bytes[start...].prefix { $0 == delimiter }.count
    let end = offset(of: delimiter, count: length, from: start + length)
    let inside = start + length..<end
    // A code span with several backticks is padded with one space on each side.
    let isPadded = name == .code && length > 1
    let content: String = text(isPadded ? inside.dropFirst().dropLast() : inside)
    parts.append(.element(name == .code ? Element(name, [], content) : Element(name, [], Self.parts(of: content[...]))))
    if name == .code, Self.commandPrefixes.contains(where: { content.bytewise.hasPrefix($0) }) {
      parts.append(.element(Element(.button, [("type", "button"), ("data-inline", nil)], "Copy")))
    }
    consumedCount = min(end + length, bytes.count)
    return consumedCount
  }

  private func has(_ byte: UInt8, at place: Int) -> Bool { place < bytes.count && bytes[place] == byte }

  /// The offset of the next run of `count` occurrences of `byte`, or the end of the line.
  private func offset(of byte: UInt8, count: Int, from start: Int) -> Int {
    var row = 0
    for place in start..<bytes.count {
      row = bytes[place] == byte ? row + 1 : 0
      if row == count { return place + 1 - count }
    }
    return bytes.count
  }

  private func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

  private mutating func takeText(to place: Int) {
    if consumedCount < place { parts.append(.text(text(consumedCount..<place))) }
    consumedCount = place
  }
}
