/// The bytes in base64 (RFC 4648, section 4) on one line, with padding.
package func base64(_ bytes: [UInt8]) -> String {
  let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
  let size = (bytes.count + 2) / 3 * 4
  return unsafe String(unsafeUninitializedCapacity: size) { text in
    unsafe bytes.withUnsafeBufferPointer { bytes in
      unsafe alphabet.withUnsafeBufferPointer { alphabet in
        func write(_ first: UInt8, _ second: UInt8, _ third: UInt8, at place: Int) {
          let group = Int(first) << 16 | Int(second) << 8 | Int(third)
          unsafe text[place] = alphabet[group >> 18]
          unsafe text[place + 1] = alphabet[group >> 12 & 63]
          unsafe text[place + 2] = alphabet[group >> 6 & 63]
          unsafe text[place + 3] = alphabet[group & 63]
        }
        let whole = bytes.count / 3
        for group in 0..<whole {
          unsafe write(bytes[3 * group], bytes[3 * group + 1], bytes[3 * group + 2], at: 4 * group)
        }
        if 3 * whole < bytes.count {
          let second = unsafe 3 * whole + 1 < bytes.count ? bytes[3 * whole + 1] : 0
          unsafe write(bytes[3 * whole], second, 0, at: 4 * whole)
        }
      }
    }
    // Pad the last group of four characters with `=`.
    for place in (size - (3 - bytes.count % 3) % 3)..<size { unsafe text[place] = UInt8(ascii: "=") }
    return size
  }
}

/// Decodes base64 (RFC 4648, section 4), ignoring line breaks; nil if it is invalid.
package func decodedBase64(_ text: [UInt8]) -> [UInt8]? {
  var bytes: [UInt8] = []
  bytes.reserveCapacity(text.count / 4 * 3)
  var (bits, digits, padding) = (0, 0, 0)
  for byte in text where byte != UInt8(ascii: "\n") && byte != UInt8(ascii: "\r") {
    let value: UInt8
    switch byte {
    case UInt8(ascii: "A")...UInt8(ascii: "Z"): value = byte - UInt8(ascii: "A")
    case UInt8(ascii: "a")...UInt8(ascii: "z"): value = byte - UInt8(ascii: "a") + 26
    case UInt8(ascii: "0")...UInt8(ascii: "9"): value = byte - UInt8(ascii: "0") + 52
    case UInt8(ascii: "+"): value = 62
    case UInt8(ascii: "/"): value = 63
    case UInt8(ascii: "="):
      padding += 1
      continue
    default: return nil
    }
    if padding > 0 { return nil }
    bits = (bits << 6 | Int(value)) & 0xFF_FFFF
    digits += 1
    if digits % 4 != 1 { bytes.append(UInt8(truncatingIfNeeded: bits >> ((4 - digits % 4) % 4 * 2))) }
  }
  return !bytes.isEmpty && (digits + padding) % 4 == 0 && padding < 3 ? bytes : nil
}
