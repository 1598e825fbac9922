#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// A POSIX extended regular expression, as `grep -Ei` reads it.
///
/// Swift's own `Regex` works on characters, and is far slower.
@safe package final class Pattern {
  private let compiled: UnsafeMutablePointer<regex_t>

  /// The expression must be valid, so pass any text from the user through `escaping`.
  package init(_ expression: String) {
    unsafe compiled = .allocate(capacity: 1)
    let status: Int32 = unsafe regcomp(compiled, expression, REG_EXTENDED | REG_ICASE | REG_NOSUB)
    precondition(status == 0, "invalid regular expression")
  }

  deinit {
    unsafe regfree(compiled)
    unsafe compiled.deallocate()
  }

  package func matches(_ text: String) -> Bool { unsafe regexec(compiled, text, 0, nil, 0) == 0 }

  /// An expression that matches the text itself.
  package static func escaping(_ text: String) -> String {
    let bytes: [UInt8] = text.utf8.filter { $0 != 0 }.flatMap {
      #"\.[(){*+?^$|"#.utf8.contains($0) ? [UInt8(ascii: "\\"), $0] : [$0]
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}

/// Whether a shell's wildcard pattern, such as `*.log`, matches a file name.
package func glob(_ pattern: Substring, matches name: Substring) -> Bool {
  unsafe fnmatch(String(pattern), String(name), 0) == 0
}
