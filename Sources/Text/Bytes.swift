#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// String operations that compare bytes, as the programs that read our output do.
///
/// Swift searches and compares strings by grapheme cluster and canonical equivalence (Unicode Annexes 29 and 15). For
/// example, Swift doesn't find `"\n"` in `"\r\n"`, or a `$` that is followed by a combining accent. It also treats the
/// Kelvin sign as `K`. Shells, Docker Compose, Terraform and the kernel all compare bytes. Code in Sources must
/// therefore search, split and compare strings only with these functions; a repository test enforces this.
///
/// For speed, the generic functions are inlined and only forward to non-generic functions on `Substring`.
extension StringProtocol where SubSequence == Substring {
  @inlinable
  package func begins<Other: StringProtocol>(with prefix: Other) -> Bool where Other.SubSequence == Substring {
    self[...].hasBytes(atStart: prefix[...])
  }

  @inlinable
  package func ends<Other: StringProtocol>(with suffix: Other) -> Bool where Other.SubSequence == Substring {
    self[...].hasBytes(atEnd: suffix[...])
  }

  @inlinable
  package func includes<Other: StringProtocol>(_ part: Other) -> Bool where Other.SubSequence == Substring {
    self[...].firstPlace(of: part[...]) != nil
  }

  @inlinable
  package func isSame<Other: StringProtocol>(as other: Other) -> Bool where Other.SubSequence == Substring {
    utf8.count == other.utf8.count && self[...].hasBytes(atStart: other[...])
  }

  /// The text after `prefix`, or nil if the string doesn't start with it.
  @inlinable
  package func rest<Other: StringProtocol>(after prefix: Other) -> Substring? where Other.SubSequence == Substring {
    begins(with: prefix) ? self[utf8.index(startIndex, offsetBy: prefix.utf8.count)...] : nil
  }

  /// The text before the first occurrence of `part`, or the whole string if `part` doesn't occur.
  @inlinable
  package func before<Other: StringProtocol>(_ part: Other) -> Substring where Other.SubSequence == Substring {
    self[..<(self[...].firstPlace(of: part[...]) ?? endIndex)]
  }

  /// Splits the string at each `separator`, omitting empty parts by default.
  @inlinable
  package func split<Other: StringProtocol>(
    at separator: Other,
    maxSplits: Int = .max,
    omittingEmptySubsequences: Bool = true
  ) -> [Substring] where Other.SubSequence == Substring {
    self[...].parts(between: separator[...], maxSplits: maxSplits, omitsEmpty: omittingEmptySubsequences)
  }

  /// Replaces every occurrence of `part` with `replacement`.
  @inlinable
  package func putting<Other: StringProtocol>(_ replacement: String, for part: Other) -> String
  where Other.SubSequence == Substring {
    self[...].putting(replacement, inPlaceOf: part[...])
  }
}

extension Substring {
  @usableFromInline
  func hasBytes(atStart prefix: Substring) -> Bool {
    unsafe withBytes(and: prefix) { text, prefix in unsafe text.starts(with: prefix) }
  }

  @usableFromInline
  func hasBytes(atEnd suffix: Substring) -> Bool {
    unsafe withBytes(and: suffix) { text, suffix in unsafe text.suffix(suffix.count).elementsEqual(suffix) }
  }

  @usableFromInline
  func parts(between separator: Substring, maxSplits: Int, omitsEmpty: Bool) -> [Substring] {
    unsafe withBytes(and: separator) { text, separator in
      var parts: [Substring] = []
      var start = 0
      while parts.count < maxSplits, let end = unsafe text.firstOffset(of: separator, from: start) {
        if start < end || !omitsEmpty { parts.append(self[index(atOffset: start)..<index(atOffset: end)]) }
        start = end + separator.count
      }
      if start < text.count || !omitsEmpty { parts.append(self[index(atOffset: start)...]) }
      return parts
    }
  }

  @usableFromInline
  func putting(_ replacement: String, inPlaceOf part: Substring) -> String {
    if firstPlace(of: part) == nil { return String(self) }
    return parts(between: part, maxSplits: .max, omitsEmpty: false).joined(separator: replacement)
  }

  /// The index of the first occurrence of `part`, or nil if `part` is empty or doesn't occur.
  ///
  /// UTF-8 guarantees that an occurrence starts and ends at the boundaries of code points.
  @usableFromInline
  func firstPlace(of part: Substring) -> Index? {
    let offset = unsafe withBytes(and: part) { text, part in unsafe text.firstOffset(of: part, from: 0) }
    return offset.map(index(atOffset:))
  }

  private func index(atOffset offset: Int) -> Index { utf8.index(startIndex, offsetBy: offset) }

  /// Calls `body` with the bytes of both strings.
  ///
  /// Iterating over `utf8` instead takes several times as long, and these functions run for every line of the output.
  private func withBytes<Result>(
    and other: Substring,
    _ body: (UnsafeBufferPointer<UInt8>, UnsafeBufferPointer<UInt8>) -> Result
  ) -> Result {
    var (text, other) = (self, other)
    return text.withUTF8 { text in other.withUTF8 { other in unsafe body(text, other) } }
  }
}

extension UnsafeBufferPointer<UInt8> {
  /// The offset of the first occurrence of `part` at or after `start`; nil if `part` is empty or doesn't occur.
  fileprivate func firstOffset(of part: Self, from start: Int) -> Int? {
    guard let first = unsafe part.first, let wanted = part.baseAddress, let base = baseAddress else { return nil }
    var start = start
    while let offset = unsafe firstOffset(of: first, from: start), offset + part.count <= count {
      if unsafe memcmp(base + offset, wanted, part.count) == 0 { return offset }
      start = offset + 1
    }
    return nil
  }

  fileprivate func firstOffset(of byte: UInt8, from start: Int) -> Int? {
    guard start < count, let base = baseAddress, let found = unsafe memchr(base + start, Int32(byte), count - start)
    else { return nil }
    return unsafe UnsafeRawPointer(found) - UnsafeRawPointer(base)
  }
}

extension String {
  /// Compares two strings byte by byte.
  ///
  /// Most keys in a lookup already differ in length, and this overload rejects them without creating substrings.
  @inlinable
  package func isSame(as other: String) -> Bool {
    utf8.count == other.utf8.count && self[...].hasBytes(atStart: other[...])
  }
}

extension [UInt8] {
  /// All lines, including empty ones, without their line feeds.
  package var lines: [ArraySlice<UInt8>] { pieces(between: UInt8(ascii: "\n")) }

  /// Splits the bytes at each `separator`, and keeps empty pieces.
  ///
  /// This is three times as fast as the standard `split`.
  package func pieces(between separator: UInt8) -> [ArraySlice<UInt8>] {
    unsafe withUnsafeBufferPointer { bytes in
      var pieces: [ArraySlice<UInt8>] = []
      var start = 0
      while let end = unsafe bytes.firstOffset(of: separator, from: start) {
        pieces.append(self[start..<end])
        start = end + 1
      }
      pieces.append(self[start...])
      return pieces
    }
  }
}

extension UInt8 {
  package var isDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }

  package var isCapital: Bool { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(self) }

  package var isLetter: Bool { isCapital || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self) }
}
