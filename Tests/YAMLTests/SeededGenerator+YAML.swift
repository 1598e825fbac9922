import TestSupport
import YAML

extension SeededGenerator {
  /// A short random mix of YAML punctuation and ordinary characters.
  mutating func text() -> String {
    let pieces = [
      "a", "b c", "true", "~", "0", "17", "1e3", ".", "-", "- ", "--", "---", "?", "? ", ":", ": ", ",", "[", "]", "{",
      "}", "#", " #", "&", "*", "!", "|", ">", "'", "\"", "%", "@", "`", "\\", "<<", "=", "_", "+", "/", " ", "  ",
      "\n", "\n\n", " \n", "\n ", "\t", "\r", "\r\n", "é", "日本", "🚀", "\u{301}", "\u{85}", "\u{A0}", "\u{2028}",
      "\u{2029}", "\u{FEFF}", "\u{FFFE}", "\u{1}", "\u{7F}", "\0", "\u{1B}[", "...", "yes",
    ]
    let count = Int.random(in: 0...6, using: &self)
    return (0..<count).map { _ in pieces.randomElement(using: &self) ?? "" }.joined()
  }

  /// A random tree whose strings use a mix of quoting styles.
  mutating func node(depth: Int = 0) -> YAMLNode {
    let isFlow = Bool.random(using: &self)
    let count = Int.random(in: 0...3, using: &self)
    switch Int.random(in: depth == 0 ? 7...9 : 0...(depth > 4 ? 6 : 9), using: &self) {
    case 0: return .integer(Int.random(in: -9...9, using: &self))
    case 1: return .null
    case 2: return .literal(text())
    case 3: return YAMLNode(.scalar(Scalar(text(), style: .singleQuoted)))
    case 4: return YAMLNode(.scalar(Scalar(text(), style: .folded)))
    case 5: return YAMLNode(.scalar(Scalar("", style: .plain)))
    case 6: return .string(text())
    case 7, 8: return YAMLNode(.sequence((0..<count).map { _ in node(depth: depth + 1) }), isFlow: isFlow && depth > 1)
    default:
      var mapping = Mapping()
      for _ in 0..<count { mapping[text()] = node(depth: depth + 1) }
      return YAMLNode(.mapping(mapping), isFlow: isFlow && depth > 1)
    }
  }
}
