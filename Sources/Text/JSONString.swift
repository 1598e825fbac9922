extension [UInt8] {
  /// Appends `text` as a JSON string literal (RFC 8259, section 7).
  package mutating func append(jsonString text: String) {
    append(UInt8(ascii: "\""))
    var text = text
    text.withUTF8 { bytes in
      var rest = unsafe bytes
      while let index = unsafe rest.firstIndex(where: { $0.needsJSONEscape }) {
        unsafe append(contentsOf: rest.extracting(..<index))
        unsafe append(jsonEscape: rest[index])
        unsafe rest = rest.extracting((index + 1)...)
      }
      unsafe append(contentsOf: rest)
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

extension UInt8 {
  fileprivate var needsJSONEscape: Bool { self < 0x20 || self == UInt8(ascii: "\"") || self == UInt8(ascii: "\\") }
}
