import Operations
import Platform
import Text

/// The client certificate that `connect` has saved for a user.
struct SavedCertificate {
  private static let warningSeconds: Int = 30 * 86_400

  let hasExpired: Bool
  /// When it expires, and how to renew it.
  let notice: String

  /// Nil if none is saved.
  init?(of user: String, in context: Context) throws {
    guard let pem: [UInt8] = try context.directory.contents(of: "\(ClientFiles.directory(of: user))/\(user).pem") else {
      return nil
    }
    func inspect(_ options: String...) throws -> ProcessResult {
      try context.effects.run("openssl", ["x509", "-noout"] + options, input: pem)
    }
    let isFresh: Bool = try inspect("-checkend", "\(Self.warningSeconds)").isSuccess
    hasExpired = try !isFresh && !inspect("-checkend", "0").isSuccess
    let copying: String =
      context.cluster.clients.securityProtocol == "SSL"
      ? "its settings to the applications again"
      : "\(ClientFiles.directory(of: user)) again to the applications that use Schema Registry"
    let renewal: String = "To renew it, run \(context.script) connect \(user). Then copy \(copying)."
    guard let end: Substring = try inspect("-enddate").outputText.lastLine.removingPrefix("notAfter=") else {
      notice = "Warning: The certificate of \(user) can't be read. \(renewal)"
      return
    }
    notice =
      "\(isFresh ? "" : "Warning: ")The certificate of \(user) \(hasExpired ? "EXPIRED on" : "is valid until") \(end). \(renewal)"
  }
}
