import Text

/// Lays out the manual's Markdown for a terminal.
///
/// Neither a code block nor a code span is wrapped, so that a command can be copied.
package struct TerminalPage {
  private let width: Int
  private let isColored: Bool
  private var lines: ArraySlice<Line>

  private struct Line {
    let indentation: Int
    let text: Substring

    init(_ line: Substring) {
      indentation = line.utf8.prefix { $0 == UInt8(ascii: " ") }.count
      text = line.dropFirst(indentation)
    }

    var isFence: Bool { text.bytewise.hasPrefix("```") }
    var tableRow: Substring? { text.removingPrefix("| ") }
    /// `- ` or `1. `; empty unless the line starts a list item.
    var marker: Substring {
      let digits = text.utf8.prefix { $0.isASCIIDigit }.count
      return text.dropFirst(digits).bytewise.hasPrefix(digits == 0 ? "- " : ". ") ? text.prefix(digits + 2) : ""
    }
    var continuesParagraph: Bool { !text.isEmpty && marker.isEmpty && !isFence && tableRow == nil }
  }

  package static func text(of markdown: String, width: Int, isColored: Bool) -> String {
    let lines = markdown.bytewise.split(separator: "\n", omittingEmptySubsequences: false).map(Line.init)
    var page = TerminalPage(width: width, isColored: isColored, lines: lines[...])
    var output: [String] = []
    while let line = page.lines.popFirst() {
      if line.text.isEmpty && output.last?.isEmpty != false { continue }
      output += page.block(from: line)
    }
    if output.last?.isEmpty == false { output.append("") }
    return output.joined(separator: "\n")
  }

  private mutating func block(from line: Line) -> [String] {
    if line.text.isEmpty { return [""] }
    if line.isFence { return code(after: line) }
    if line.indentation >= 4 { return [spaces(line.indentation) + line.text] }
    if ["<!--", "!["].contains(where: line.text.bytewise.hasPrefix) { return [] }
    if let heading = ManualSection.heading(in: line.text) { return self.heading(heading.title, level: heading.level) }
    if line.tableRow != nil { return table([line] + take { $0.tableRow != nil }.dropFirst()) }
    let text = ([line.text.dropFirst(line.marker.count)] + take(while: \.continuesParagraph).map(\.text)).joined(
      separator: " "
    )
    return prose(text).wrapped(at: width, after: spaces(line.indentation) + line.marker)
  }

  private mutating func take(while condition: (Line) -> Bool) -> [Line] {
    let taken = lines.prefix(while: condition)
    lines.removeFirst(taken.count)
    return Array(taken)
  }

  private mutating func code(after fence: Line) -> [String] {
    let body = take { !$0.isFence }
    lines = lines.dropFirst()
    // Indentation would change the meaning of pasted YAML or Python.
    let isShell = ["```sh", "```text"].contains(where: fence.text.bytewise.hasPrefix)
    let shift = isShell ? 2 : -fence.indentation
    return body.map { $0.text.isEmpty ? "" : spaces($0.indentation + shift) + $0.text }
  }

  private func heading(_ title: Substring, level: Int) -> [String] {
    let text = prose("**\(title)**")
    let rule = ["=", "-", "."][min(level, 3) - 1]
    return text.wrapped(at: width, after: "") + [String(repeating: rule, count: min(text.width, width))]
  }

  /// Columns if they fit, and otherwise one list item for each row.
  private func table(_ lines: [Line]) -> [String] {
    let margin = spaces(lines[0].indentation)
    let cells = lines.compactMap(\.tableRow).map { MarkdownLine.cells(of: $0).map(String.init) }
    let (header, body) = (cells[0], cells.dropFirst())
    let rows = [header.map { prose("**\($0)**") }] + body.map { $0.map(prose) }
    let widths = header.indices.map { column in rows.compactMap { $0.dropFirst(column).first?.width }.max() ?? 0 }
    if margin.count + 2 * widths.count + widths.reduce(0, +) <= width {
      return rows.map { row in
        let padded = zip(row.dropLast(), widths).map { $0.text + spaces($1 - $0.width) }
        return ([margin] + padded + row.suffix(1).map(\.text)).joined(separator: "  ")
      }
    }
    return body.flatMap { row in
      zip(header, row).filter { !$1.isEmpty }.enumerated().flatMap { index, field in
        prose("**\(field.0):** \(field.1)").wrapped(at: width, after: margin + (index == 0 ? "- " : "  "))
      } + [""]
    }
  }

  private func prose(_ markdown: String) -> Prose { Prose(markdown, isColored: isColored) }
}

private func spaces(_ count: Int) -> String { String(repeating: " ", count: count) }

/// Inline Markdown as words, between which a line may break.
private struct Prose {
  /// The width is that of the text without escape sequences.
  private var words: [(text: String, width: Int)] = [("", 0)]
  private let isColored: Bool

  init(_ markdown: String, isColored: Bool) {
    self.isColored = isColored
    add(MarkdownLine.parts(of: markdown[...]), style: nil)
    words.removeAll { $0.width == 0 }
  }

  var text: String { words.map(\.text).joined(separator: " ") }
  var width: Int { max(0, words.reduce(-1) { $0 + 1 + $1.width }) }

  /// The first line starts with `lead`, and the others are indented as far.
  func wrapped(at limit: Int, after lead: String) -> [String] {
    var lines: [String] = []
    var column = limit
    for word in words {
      if column + 1 + word.width <= limit {
        lines[lines.count - 1] += " \(word.text)"
        column += 1 + word.width
      } else {
        lines.append((lines.isEmpty ? lead : spaces(lead.count)) + word.text)
        column = lead.count + word.width
      }
    }
    return lines
  }

  private mutating func add(_ parts: [Element.Content], style: ANSIStyle?) {
    for part in parts {
      switch part {
      case .element(let element): add(element, style: style)
      case .text(let text), .raw(let text):
        for (index, word) in text.bytewise.split(separator: " ", omittingEmptySubsequences: false).enumerated() {
          if index > 0 { words.append(("", 0)) }
          extendWord(with: String(word), style: style)
        }
      }
    }
  }

  private mutating func add(_ element: Element, style: ANSIStyle?) {
    switch (element.name, element.content.first) {
    case (.code, .text(let code)): extendWord(with: "`\(code)`", style: style)
    case (.strong, _), (.em, _): add(element.content, style: .heading)
    case (.a, _):
      add(element.content, style: style)
      guard let destination = element.attributes.first?.value.flatMap(Self.destination) else { return }
      words.append(("", 0))
      extendWord(with: "(\(destination))", style: .note)
    default: break
    }
  }

  private mutating func extendWord(with text: String, style: ANSIStyle?) {
    if text.isEmpty { return }
    words[words.count - 1].text += styled(text, isColored ? style : nil)
    words[words.count - 1].width += text.count
  }

  /// How to follow a link without a browser; nil within the page.
  private static func destination(of link: String) -> String? {
    if link.bytewise.hasPrefix("#") { return nil }
    if let file = link.removingPrefix("../") { return String(file.prefix(before: "#")) }
    if link.bytewise.contains("://") || !link.bytewise.contains(".md") { return link }
    // Without a section, the extension tells the page findings.md from the command.
    return "help \(link.bytewise.replacing(".md#", with: " "))"
  }
}
