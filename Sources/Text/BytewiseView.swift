/// A view of a string whose operations compare bytes, as the programs that read our output do.
///
/// Swift searches and compares strings by grapheme cluster and canonical equivalence (Unicode Annexes 29 and 15). For
/// example, Swift doesn't find `"\n"` in `"\r\n"`, or a `$` that is followed by a combining accent. It also treats the
/// Kelvin sign as `K`. Shells, Docker Compose, Terraform and the kernel all compare bytes. Code in Sources must
/// therefore search, split and compare strings only through this view; a repository test enforces this.
package struct BytewiseView {
  fileprivate let text: Substring

  package func hasPrefix(_ prefix: some StringOrSubstring) -> Bool {
    unsafe withBytes(and: prefix) { text, prefix in unsafe text.starts(with: prefix) }
  }

  package func hasSuffix(_ suffix: some StringOrSubstring) -> Bool {
    unsafe withBytes(and: suffix) { text, suffix in unsafe text.suffix(suffix.count).elementsEqual(suffix) }
  }

  package func contains(_ part: some StringOrSubstring) -> Bool { firstIndex(of: part) != nil }

  package func elementsEqual(_ other: some StringOrSubstring) -> Bool {
    unsafe withBytes(and: other) { text, other in unsafe text.count == other.count && text.starts(with: other) }
  }

  package func split(
    separator: some StringOrSubstring,
    maxSplits: Int = .max,
    omittingEmptySubsequences: Bool = true
  ) -> [Substring] {
    unsafe withBytes(and: separator) { bytes, separator in
      var parts: [Substring] = []
      var start = 0
      while parts.count < maxSplits, let end = unsafe bytes.firstOffset(of: separator, from: start) {
        if start < end || !omittingEmptySubsequences { parts.append(text[index(at: start)..<index(at: end)]) }
        start = end + separator.count
      }
      if start < bytes.count || !omittingEmptySubsequences { parts.append(text[index(at: start)...]) }
      return parts
    }
  }

  package func replacing(_ part: some StringOrSubstring, with replacement: String) -> String {
    guard contains(part) else { return String(text) }
    return split(separator: part, omittingEmptySubsequences: false).joined(separator: replacement)
  }

  /// The index of the first occurrence of `part`, or nil if `part` is empty or doesn't occur.
  ///
  /// UTF-8 guarantees that an occurrence starts and ends at the boundaries of code points.
  fileprivate func firstIndex(of part: some StringOrSubstring) -> String.Index? {
    let offset = unsafe withBytes(and: part) { text, part in unsafe text.firstOffset(of: part, from: 0) }
    return offset.map(index(at:))
  }

  private func index(at offset: Int) -> String.Index { text.utf8.index(text.startIndex, offsetBy: offset) }

  /// Calls `body` with the bytes of both strings.
  ///
  /// Iterating over `utf8` instead takes several times as long, and these functions run for every line of the output.
  private func withBytes<Result>(
    and other: some StringOrSubstring,
    _ body: (UnsafeBufferPointer<UInt8>, UnsafeBufferPointer<UInt8>) -> Result
  ) -> Result {
    var (text, other) = (text, other[...])
    return text.withUTF8 { text in other.withUTF8 { other in unsafe body(text, other) } }
  }
}

/// A `String` or a `Substring`.
package protocol StringOrSubstring: StringProtocol where SubSequence == Substring {}
extension String: StringOrSubstring {}
extension Substring: StringOrSubstring {}

extension StringProtocol where SubSequence == Substring {
  package var bytewise: BytewiseView { BytewiseView(text: self[...]) }

  /// The text after `prefix`, or nil if the string doesn't start with it.
  package func removingPrefix(_ prefix: some StringOrSubstring) -> Substring? {
    bytewise.hasPrefix(prefix) ? self[utf8.index(startIndex, offsetBy: prefix.utf8.count)...] : nil
  }

  /// The text before the first occurrence of `part`, or the whole string if `part` doesn't occur.
  package func prefix(before part: some StringOrSubstring) -> Substring {
    self[..<(bytewise.firstIndex(of: part) ?? endIndex)]
  }
}
