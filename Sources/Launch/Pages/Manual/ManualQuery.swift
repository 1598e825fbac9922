import Text

/// Words to find in the manual, whole and in the singular or plural.
package struct ManualQuery {
  /// Where a section has the words, from the best place to the worst.
  package enum Place: Comparable {
    case wholeTitle
    case title
    /// As the beginnings of words in the title, which may be joined, as in "userdata".
    case abbreviatedTitle
    /// In the text, one after the other.
    case phrase
    /// Anywhere in the text.
    case text
    /// Only with the code blocks.
    case code

    package var isTitle: Bool { self <= .abbreviatedTitle }
  }

  package struct Match {
    package let section: ManualSection
    package let place: Place
    /// How often the section has the words one after the other.
    package let count: Int
  }

  private let anchor: String
  private let words: [String]
  /// The accepted spellings of each word.
  private let forms: [Set<String>]

  package init(_ text: String) {
    anchor = ManualSection.anchor(of: text)
    words = Self.words(of: text)
    forms = words.map(Self.forms)
  }

  /// Whether the query has exactly the words of the phrase.
  package func isPhrase(_ phrase: String) -> Bool {
    forms.elementsEqual(Self.words(of: phrase)) { $0.contains($1) }
  }

  package func match(_ section: ManualSection) -> Match? {
    if words.isEmpty { return nil }
    let parts: [Substring] = section.ownText.bytewise.split(separator: "```")
    let prose: String = stride(from: 0, to: parts.count, by: 2).map { parts[$0] }.joined()
    let text: [String] = Self.words(of: Self.withoutLinkTargets(prose))
    let count: Int = text.indices.count { start in
      forms.indices.allSatisfy { Self.has(forms[$0], in: text, at: start + $0) }
    }
    return place(in: section, text: text, hasPhrase: count > 0).map { Match(section: section, place: $0, count: count) }
  }

  private func place(in section: ManualSection, text: [String], hasPhrase: Bool) -> Place? {
    let title: [String] = Self.words(of: section.title)
    let wanted: [Substring] = anchor.bytewise.split(separator: "-")
    if title.joined() == wanted.joined() { return .wholeTitle }
    if hasAllWords(title) { return .title }
    // Without the article, because "acl" doesn't abbreviate "a cluster".
    let endings: [String] = title.indices.map { title[$0] == "a" ? "a" : title[$0...].joined() }
    if wanted.allSatisfy({ word in endings.contains { $0.bytewise.hasPrefix(word) } }) { return .abbreviatedTitle }
    if hasPhrase { return .phrase }
    if hasAllWords(text) { return .text }
    return hasAllWords(Self.words(of: Self.withoutLinkTargets(section.ownText))) ? .code : nil
  }

  private func hasAllWords(_ text: [String]) -> Bool {
    forms.allSatisfy { word in text.indices.contains { Self.has(word, in: text, at: $0) } }
  }

  /// The second words of verbs whose noun is one word, so that "backup" finds "Back up".
  private static let particles: Set<String> = ["back", "down", "in", "out", "up"]

  private static func has(_ forms: Set<String>, in text: [String], at index: Int) -> Bool {
    guard index < text.count else { return false }
    if forms.contains(text[index]) { return true }
    return index + 1 < text.count && particles.contains(text[index + 1])
      && forms.contains(text[index] + text[index + 1])
  }

  private static func forms(of word: String) -> Set<String> {
    let endings: [(singular: String, plural: String)] = [
      ("", "s"), ("s", "ses"), ("x", "xes"), ("h", "hes"), ("y", "ies"),
    ]
    var forms: Set<String> = [word]
    for (singular, plural) in endings {
      if word.bytewise.hasSuffix(singular) { forms.insert(word.dropLast(singular.count) + plural) }
      if word.bytewise.hasSuffix(plural) { forms.insert(word.dropLast(plural.count) + singular) }
    }
    return forms
  }

  private static func words(of text: String) -> [String] {
    Array(text.lowercased().bytewise.replacing("'", with: "").utf8).split { !$0.isASCIILetter && !$0.isASCIIDigit }.map
    { String(decoding: $0, as: UTF8.self) }
  }

  private static func withoutLinkTargets(_ markdown: String) -> String {
    markdown.bytewise.split(separator: "](").enumerated().map { index, part in
      index == 0 ? part : Substring(part.utf8.drop { $0 != UInt8(ascii: ")") })
    }.joined()
  }
}
