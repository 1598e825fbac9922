/// An HTML or SVG element, whose text and attribute values are escaped when it is written.
package struct Element: Sendable {
  package enum Content: Sendable {
    case element(Element)
    case text(String)
    /// The unescaped content of a `style` or `script` element, which must not contain `</`.
    case raw(String)
  }

  /// The tags used in our pages and diagrams.
  package enum Name: String, Sendable {
    case a, body, button, code, desc, details, div, em, g, h1, h2, h3, head, html, li, main, meta, ol, p, pre
    case rect, script, section, strong, style, summary, svg, table, td, text, th, title, tr, ul

    /// Whether the element has no end tag in HTML (HTML Living Standard, 13.1.2, "void elements").
    fileprivate var isVoid: Bool { self == .meta }

    /// Whether to write a line break after the element.
    ///
    /// The line breaks keep diffs of generated files readable.
    fileprivate var endsLine: Bool {
      switch self {
      case .a, .code, .details, .em, .html, .main, .strong, .summary, .td, .th: false
      default: true
      }
    }
  }

  package let name: Name
  /// The attributes, in output order.
  ///
  /// An HTML boolean attribute, such as `open`, has a nil value.
  package var attributes: [(name: String, value: String?)]
  package var content: [Content]

  package init(_ name: Name, _ attributes: [(name: String, value: String?)] = [], _ content: [Content] = []) {
    self.name = name
    self.attributes = attributes
    self.content = content
  }

  package init(_ name: Name, _ attributes: [(name: String, value: String?)] = [], _ elements: [Element]) {
    self.init(name, attributes, elements.map(Content.element))
  }

  package init(_ name: Name, _ attributes: [(name: String, value: String?)] = [], _ text: String) {
    self.init(name, attributes, [.text(text)])
  }

  /// Appends the element as HTML; SVG elements are also valid XML.
  package func append(to bytes: inout [UInt8]) {
    let name = name.rawValue.utf8
    bytes.append(UInt8(ascii: "<"))
    bytes += name
    for attribute in attributes {
      bytes.append(UInt8(ascii: " "))
      bytes += attribute.name.utf8
      guard let value = attribute.value else { continue }
      bytes += "=\"".utf8
      bytes.append(markup: value)
      bytes.append(UInt8(ascii: "\""))
    }
    bytes.append(UInt8(ascii: ">"))
    if self.name.isVoid { return }
    for part in content {
      switch part {
      case .element(let element): element.append(to: &bytes)
      case .text(let text): bytes.append(markup: text)
      case .raw(let text): bytes += text.utf8
      }
    }
    bytes += "</".utf8
    bytes += name
    bytes.append(UInt8(ascii: ">"))
    if self.name.endsLine { bytes.append(UInt8(ascii: "\n")) }
  }
}

extension [UInt8] {
  /// Appends `text` escaped for XML or HTML, for use as element content or as a double-quoted attribute value.
  ///
  /// XML cannot represent most control characters (XML 1.0, 2.2), so they become U+FFFD. A carriage return becomes a
  /// character reference, because parsers would otherwise turn it into a line feed (XML 1.0, 2.11).
  package mutating func append(markup text: String) {
    var text = text
    text.withUTF8 { bytes in
      // Most bytes need no escaping, so copy them in runs.
      var start = 0
      var place = 0
      while place < bytes.count {
        if unsafe bytes[place] > UInt8(ascii: ">") && bytes[place] < 0x7F {
          place += 1
          continue
        }
        guard let (escape, length) = unsafe markupEscape(bytes[place...]) else {
          place += 1
          continue
        }
        unsafe append(contentsOf: bytes[start..<place])
        append(contentsOf: escape.utf8)
        place += length
        start = place
      }
      unsafe append(contentsOf: bytes[start...])
    }
  }
}

/// The escaped form and UTF-8 length of the first character, or nil if it needs no escaping.
private func markupEscape(_ text: Slice<UnsafeBufferPointer<UInt8>>) -> (String, length: Int)? {
  switch unsafe text[text.startIndex] {
  case UInt8(ascii: "&"): ("&amp;", 1)
  case UInt8(ascii: "<"): ("&lt;", 1)
  case UInt8(ascii: ">"): ("&gt;", 1)
  case UInt8(ascii: "\""): ("&quot;", 1)
  case UInt8(ascii: "\r"): ("&#13;", 1)
  case UInt8(ascii: "\t"), UInt8(ascii: "\n"): nil
  case 0x00...0x1F, 0x7F: ("\u{FFFD}", 1)
  // Replace the control characters U+0080 to U+009F.
  case 0xC2: unsafe text[text.startIndex + 1] < 0xA0 ? ("\u{FFFD}", 2) : nil
  // Replace U+FFFE and U+FFFF, which XML does not allow.
  case 0xEF: unsafe text[text.startIndex + 1] == 0xBF && text[text.startIndex + 2] > 0xBD ? ("\u{FFFD}", 3) : nil
  default: nil
  }
}
