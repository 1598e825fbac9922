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
    self[..<(self[...].firstPlace(of: part[...])?.lowerBound ?? endIndex)]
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
    unsafe withBytes { bytes in
      unsafe prefix.withBytes { prefix in
        unsafe bytes.count >= prefix.count && prefix.elementsEqual(bytes.prefix(prefix.count))
      }
    }
  }

  @usableFromInline
  func hasBytes(atEnd suffix: Substring) -> Bool {
    unsafe withBytes { bytes in
      unsafe suffix.withBytes { suffix in
        unsafe bytes.count >= suffix.count && suffix.elementsEqual(bytes.suffix(suffix.count))
      }
    }
  }

  @usableFromInline
  func parts(between separator: Substring, maxSplits: Int, omitsEmpty: Bool) -> [Substring] {
    var parts: [Substring] = []
    var rest = self
    while parts.count < maxSplits, let place = rest.firstPlace(of: separator) {
      if rest.startIndex < place.lowerBound || !omitsEmpty { parts.append(rest[..<place.lowerBound]) }
      rest = rest[place.upperBound...]
    }
    if rest.startIndex < endIndex || !omitsEmpty { parts.append(rest) }
    return parts
  }

  @usableFromInline
  func putting(_ replacement: String, inPlaceOf part: Substring) -> String {
    if firstPlace(of: part) == nil { return String(self) }
    var result: [UInt8] = []
    result.reserveCapacity(utf8.count + replacement.utf8.count)
    unsafe withBytes { bytes in
      unsafe part.withBytes { part in
        var end = 0
        while let place = unsafe bytes.firstPlace(of: part, from: end) {
          unsafe result.append(contentsOf: UnsafeBufferPointer(rebasing: bytes[end..<place]))
          result += replacement.utf8
          end = place + part.count
        }
        unsafe result.append(contentsOf: UnsafeBufferPointer(rebasing: bytes[end...]))
      }
    }
    return String(decoding: result, as: UTF8.self)
  }

  /// The range of the first occurrence of `part`, or nil if `part` is empty or doesn't occur.
  ///
  /// UTF-8 guarantees that the range starts and ends at character boundaries.
  @usableFromInline
  func firstPlace(of part: Substring) -> Range<Index>? {
    let offset = unsafe withBytes { bytes in unsafe part.withBytes { unsafe bytes.firstPlace(of: $0) } }
    guard let offset else { return nil }
    let start = utf8.index(startIndex, offsetBy: offset)
    return start..<utf8.index(start, offsetBy: part.utf8.count)
  }

  /// Calls `body` with the UTF-8 bytes, copying them first if they aren't contiguous.
  fileprivate func withBytes<Answer>(_ body: (UnsafeBufferPointer<UInt8>) -> Answer) -> Answer {
    var text = self
    return text.withUTF8 { unsafe body($0) }
  }
}

extension String {
  /// Compares two strings byte by byte.
  ///
  /// The lengths are compared first, because most keys in a lookup already differ in length.
  @inlinable
  package func isSame(as other: String) -> Bool { utf8.count == other.utf8.count && hasBytes(of: other) }

  @usableFromInline
  func hasBytes(of other: String) -> Bool {
    let answer = unsafe utf8.withContiguousStorageIfAvailable { text in
      unsafe other.utf8.withContiguousStorageIfAvailable { unsafe text.isSame(as: $0) }
    }
    return (answer ?? nil) ?? utf8.elementsEqual(other.utf8)
  }
}

extension UnsafeBufferPointer<UInt8> {
  /// Compares the bytes of two buffers, which must have the same length.
  fileprivate func isSame(as other: UnsafeBufferPointer<UInt8>) -> Bool {
    guard let start = baseAddress, let otherStart = other.baseAddress else { return true }
    return unsafe memcmp(start, otherStart, count) == 0
  }

  /// The offset of the first occurrence of `part` at or after `start`; nil if `part` is empty or doesn't occur.
  fileprivate func firstPlace(of part: UnsafeBufferPointer<UInt8>, from start: Int = 0) -> Int? {
    guard let first = unsafe part.first, let base = baseAddress, let wanted = part.baseAddress else { return nil }
    var start = start
    while let place = unsafe firstPlace(of: first, from: start), place + part.count <= count {
      if unsafe memcmp(base + place, wanted, part.count) == 0 { return place }
      start = place + 1
    }
    return nil
  }

  /// The offset of the first occurrence of `byte` at or after `start`.
  package func firstPlace(of byte: UInt8, from start: Int = 0) -> Int? {
    guard start < count, let base = baseAddress, let place = unsafe memchr(base + start, Int32(byte), count - start)
    else { return nil }
    return unsafe UnsafeRawPointer(place) - UnsafeRawPointer(base)
  }
}

extension [UInt8] {
  /// All lines, including empty ones, without their line feeds.
  package var lines: [ArraySlice<UInt8>] { pieces(between: UInt8(ascii: "\n")) }

  /// Splits the bytes at each `separator`, and keeps empty pieces.
  ///
  /// This is three times as fast as the standard `split`.
  package func pieces(between separator: UInt8) -> [ArraySlice<UInt8>] {
    var pieces: [ArraySlice<UInt8>] = []
    var start = 0
    unsafe withUnsafeBufferPointer { bytes in
      while let end = unsafe bytes.firstPlace(of: separator, from: start) {
        pieces.append(self[start..<end])
        start = end + 1
      }
    }
    pieces.append(self[start...])
    return pieces
  }
}

extension UInt8 {
  package var isDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }

  package var isCapital: Bool { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(self) }

  package var isLetter: Bool { isCapital || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self) }
}
