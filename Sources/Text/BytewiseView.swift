/// A view of a string whose operations compare bytes, as the programs that read our output do.
///
/// Swift searches and compares strings by grapheme cluster and canonical equivalence (Unicode Annexes 29 and 15). For
/// example, Swift doesn't find `"\n"` in `"\r\n"`, or a `$` that is followed by a combining accent. It also treats the
/// Kelvin sign as `K`. Shells, Docker Compose, Terraform and the kernel all compare bytes. Code in Sources must
/// therefore search, split and compare strings only through this view; a repository test enforces this.
///
/// Generic functions aren't specialized across modules, and each use of `StringProtocol` in them would look up type metadata
/// at run time. So they only convert their arguments to `Substring`.
package struct BytewiseView {
  fileprivate let text: Substring

  package func hasPrefix(_ prefix: some StringOrSubstring) -> Bool {
    unsafe withBytes(and: prefix.substring) { text, prefix in unsafe text.starts(with: prefix) }
  }

  package func hasSuffix(_ suffix: some StringOrSubstring) -> Bool {
    unsafe withBytes(and: suffix.substring) { text, suffix in unsafe text.suffix(suffix.count).elementsEqual(suffix) }
  }

  package func contains(_ part: some StringOrSubstring) -> Bool { firstOffset(of: part.substring) != nil }

  package func elementsEqual(_ other: some StringOrSubstring) -> Bool {
    unsafe withBytes(and: other.substring) { text, other in unsafe text.count == other.count && text.starts(with: other)
    }
  }

  package func split(
    separator: some StringOrSubstring,
    maxSplits: Int = .max,
    omittingEmptySubsequences: Bool = true
  ) -> [Substring] {
    unsafe withBytes(and: separator.substring) { bytes, separator in
      var parts: [Substring] = []
      var start = 0
      while parts.count < maxSplits, let end = unsafe bytes.firstOffset(of: separator, from: start) {
        if start < end || !omittingEmptySubsequences { parts.append(slice(start..<end)) }
        start = end + separator.count
      }
      if start < bytes.count || !omittingEmptySubsequences { parts.append(slice(start..<bytes.count)) }
      return parts
    }
  }

  package func replacing(_ part: some StringOrSubstring, with replacement: String) -> String {
    guard contains(part) else { return String(text) }
    return split(separator: part, omittingEmptySubsequences: false).joined(separator: replacement)
  }

  /// The offset of the first occurrence of `part`, or nil if `part` is empty or doesn't occur.
  ///
  /// UTF-8 guarantees that an occurrence starts and ends at the boundaries of code points.
  fileprivate func firstOffset(of part: Substring) -> Int? {
    unsafe withBytes(and: part) { text, part in unsafe text.firstOffset(of: part, from: 0) }
  }

  fileprivate var count: Int { text.utf8.count }

  fileprivate func slice(_ offsets: Range<Int>) -> Substring {
    let start = text.utf8.index(text.startIndex, offsetBy: offsets.lowerBound)
    return text[start..<text.utf8.index(start, offsetBy: offsets.count)]
  }

  /// Calls `body` with the bytes of both strings.
  ///
  /// Iterating over `utf8` instead takes several times as long, and these functions run for every line of the output.
  private func withBytes<Result>(
    and other: Substring,
    _ body: (UnsafeBufferPointer<UInt8>, UnsafeBufferPointer<UInt8>) -> Result
  ) -> Result {
    var (text, other) = (text, other)
    return text.withUTF8 { text in other.withUTF8 { other in unsafe body(text, other) } }
  }
}

/// A `String` or a `Substring`.
package protocol StringOrSubstring {
  var substring: Substring { get }
}

extension String: StringOrSubstring {
  package var substring: Substring { Substring(self) }
}

extension Substring: StringOrSubstring {
  package var substring: Substring { self }
}

extension StringOrSubstring {
  package var bytewise: BytewiseView { BytewiseView(text: substring) }

  /// The text after `prefix`, or nil if the string doesn't start with it.
  package func removingPrefix(_ prefix: some StringOrSubstring) -> Substring? {
    let view = bytewise
    return view.hasPrefix(prefix) ? view.slice(prefix.bytewise.count..<view.count) : nil
  }

  /// The text before the first occurrence of `part`, or the whole string if `part` doesn't occur.
  package func prefix(before part: some StringOrSubstring) -> Substring {
    let view = bytewise
    return view.firstOffset(of: part.substring).map { view.slice(0..<$0) } ?? view.text
  }
}
