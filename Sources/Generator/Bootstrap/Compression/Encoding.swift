/// How user-data is encoded for EC2.
package enum Encoding: String, Sendable, CaseIterable {
  /// Plain text, ready to paste.
  case plain
  /// gzip, which cloud-init recognises by its content.
  case gzip
  /// base64 on one line.
  case base64
  /// gzip in base64 on one line, for the console option "User data has already been base64 encoded".
  case gzipBase64 = "gzip+base64"

  /// The name of the user-data's file in this encoding.
  package var fileName: String {
    switch self {
    case .plain: "user-data.yaml"
    case .gzip: "user-data.gz"
    case .base64: "user-data.base64"
    case .gzipBase64: "user-data.gz.base64"
    }
  }

  /// Whether the encoding uses gzip.
  package var isCompressed: Bool { self == .gzip || self == .gzipBase64 }
}
