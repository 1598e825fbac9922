import Text

extension String {
  /// The lines that aren't empty.
  var lines: [String] { bytewise.split(separator: "\n").map(String.init) }

  var withoutFinalLineBreaks: String {
    String(Substring(utf8.dropLast(utf8.reversed().prefix { $0 == UInt8(ascii: "\n") }.count)))
  }

  /// The line of a program's errors that usually says the most.
  var lastLine: String { lines.last ?? "" }
}

extension Sequence {
  /// Keeps the first element with each value.
  func uniqued(by value: (Element) -> some Hashable) -> [Element] {
    var seen: Set<AnyHashable> = []
    return filter { seen.insert(value($0)).inserted }
  }
}

extension Sequence where Element: CustomStringConvertible {
  func joined(by separator: String) -> String { map(\.description).joined(separator: separator) }
}
