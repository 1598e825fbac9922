extension [UInt8] {
  /// Appends `text` as a JSON string literal (RFC 8259, section 7).
  package mutating func append(jsonString text: String) {
    append(UInt8(ascii: "\""))
    var text = text
    text.withUTF8 { bytes in
      // Most bytes need no escaping, so copy them in runs.
      var start = 0
      while let place = unsafe firstEscaped(in: bytes, from: start) {
        unsafe append(contentsOf: UnsafeBufferPointer(rebasing: bytes[start..<place]))
        unsafe append(jsonEscape: bytes[place])
        start = place + 1
      }
      unsafe append(contentsOf: UnsafeBufferPointer(rebasing: bytes[start...]))
    }
    append(UInt8(ascii: "\""))
  }

  /// Appends the JSON escape sequence for a quotation mark, backslash or control character.
  private mutating func append(jsonEscape byte: UInt8) {
    append(UInt8(ascii: "\\"))
    switch byte {
    case UInt8(ascii: "\""), UInt8(ascii: "\\"): append(byte)
    case UInt8(ascii: "\n"): append(UInt8(ascii: "n"))
    case UInt8(ascii: "\t"): append(UInt8(ascii: "t"))
    case UInt8(ascii: "\r"): append(UInt8(ascii: "r"))
    default: append(contentsOf: "u00\(byte < 0x10 ? "0" : "")\(String(byte, radix: 16))".utf8)
    }
  }
}

/// The offset of the first byte at or after `start` that must be escaped in JSON.
private func firstEscaped(in bytes: UnsafeBufferPointer<UInt8>, from start: Int) -> Int? {
  let words = UnsafeRawBufferPointer(bytes)
  var place = start
  while place + 8 <= bytes.count, unsafe !hasEscaped(words.loadUnaligned(fromByteOffset: place, as: UInt64.self)) {
    place += 8
  }
  while place < bytes.count {
    let byte = unsafe bytes[place]
    if byte < 0x20 || byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") { return place }
    place += 1
  }
  return nil
}

/// Tests eight bytes at once, and returns whether any of them must be escaped in JSON.
///
/// Source: Sean Eron Anderson, "Bit Twiddling Hacks", "Determine if a word has a byte less than n".
private func hasEscaped(_ bytes: UInt64) -> Bool {
  let each: UInt64 = 0x0101_0101_0101_0101
  // Returns a mask in which some byte has its high bit set if any input byte is less than `bound`. Ignore the other bits.
  func marks(_ bytes: UInt64, below bound: UInt64) -> UInt64 { (bytes &- each &* bound) & ~bytes }
  let found =
    marks(bytes, below: 0x20) | marks(bytes ^ each &* 0x22, below: 1) | marks(bytes ^ each &* 0x5C, below: 1)
  return found & (each &* 0x80) != 0
}
