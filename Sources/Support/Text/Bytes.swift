#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

extension UnsafeBufferPointer<UInt8> {
  /// Whether `part` occurs at the offset.
  @usableFromInline func matches(_ part: Self, at offset: Int) -> Bool {
    guard offset >= 0 && offset + part.count <= count else { return false }
    guard let base = baseAddress, let wanted = part.baseAddress else { return true }
    return unsafe memcmp(base + offset, wanted, part.count) == 0
  }

  /// The offset of the first occurrence of `part` at or after `start`; nil if `part` is empty or doesn't occur.
  @usableFromInline func firstOffset(of part: Self, from start: Int) -> Int? {
    guard let first = unsafe part.first else { return nil }
    var start = start
    while let offset = unsafe firstOffset(of: first, from: start) {
      if unsafe matches(part, at: offset) { return offset }
      start = offset + 1
    }
    return nil
  }

  func firstOffset(of byte: UInt8, from start: Int) -> Int? {
    guard start < count, let base = baseAddress, let found = unsafe memchr(base + start, Int32(byte), count - start)
    else { return nil }
    return unsafe UnsafeRawPointer(found) - UnsafeRawPointer(base)
  }
}

extension [UInt8] {
  /// All lines, including empty ones, without their line feeds.
  package var lines: [ArraySlice<UInt8>] { components(separatedBy: UInt8(ascii: "\n")) }

  /// Splits the bytes at each `separator`, and keeps empty pieces.
  ///
  /// This is three times as fast as the standard `split`.
  package func components(separatedBy separator: UInt8) -> [ArraySlice<UInt8>] {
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

  /// The number of bytes at the end that `other` also ends with.
  package func commonSuffixCount(with other: Self) -> Int {
    zip(reversed(), other.reversed()).prefix { $0 == $1 }.count
  }
}

extension ArraySlice<UInt8> {
  /// The line without its leading spaces.
  package var withoutIndentation: Self { drop { $0 == UInt8(ascii: " ") } }
}

extension UInt8 {
  package var isASCIIDigit: Bool { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(self) }

  package var isASCIIUppercase: Bool { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains(self) }

  package var isASCIILetter: Bool { isASCIIUppercase || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(self) }
}
