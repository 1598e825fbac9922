import Text

/// A call that failed, or whose reply can't be used.
package struct AWSError: Error {
  /// The CLI's error text, without empty lines.
  package let message: String
  /// The CLI's exit status.
  package let status: Int32

  package init(message: String, status: Int32 = 1) {
    self.message = message.bytewise.split(separator: "\n").joined(separator: "\n")
    self.status = status
  }

  /// Whether IAM denied the call.
  package var isDenial: Bool { has(code: "AccessDenied") || has(code: "UnauthorizedOperation") }

  /// Such as `UnauthorizedOperation`; nil if the CLI itself has failed.
  package var code: String? {
    message.bytewise.split(separator: "An error occurred (", omittingEmptySubsequences: false).dropFirst().first.map {
      String($0.prefix(before: ")"))
    }
  }

  package func has(code: String) -> Bool { message.bytewise.contains(code) }

  package func has(anyOf codes: String...) -> Bool { codes.contains(where: has) }
}

/// The credentials are expired, invalid or missing.
///
/// This is no `AWSError`, so that a caller that tolerates a failed call gives no advice after it.
package struct ExpiredCredentials: Error {
  package let message: String

  /// The errors of AWS, and of the CLI itself (exceptions.py and credentials.py in botocore).
  private static let errors: String = [
    "ExpiredToken", "RequestExpired", "Request has expired", "token has expired", "(is|still) expired",
    "session .*has expired", "aws login", "Error (when retrieving|loading) (SSO|login|token|credentials)",
    "Unable to locate credentials", "Cannot refresh credentials", "InvalidClientTokenId", "UnrecognizedClient",
    "InvalidAccessKeyId", #"\(InvalidToken\)"#, "validate the provided access credentials",
  ].joined(separator: "|")

  /// Throws if the CLI's error text says so.
  package static func check(_ text: String) throws(ExpiredCredentials) {
    if Pattern(errors).matches(text) { throw ExpiredCredentials(message: AWSError(message: text).message) }
  }
}

/// The result of a read that a command can do without: a failure is "unknown", and never "none".
package enum Lookup<Value: Sendable>: Sendable {
  case known(Value)
  case unknown(AWSError)

  /// Nil if it is unknown.
  package var value: Value? { if case .known(let value) = self { value } else { nil } }

  /// Catches only `AWSError`, and only if `isTolerable` accepts it.
  package init(tolerating isTolerable: (AWSError) -> Bool = { _ in true }, _ read: () throws -> Value) throws {
    do {
      self = .known(try read())
    } catch let error as AWSError where isTolerable(error) {
      self = .unknown(error)
    }
  }
}

/// The result of a call, or nil if it fails with one of these codes, such as that of a missing resource.
@discardableResult
package func ignoring<Value>(_ codes: String..., in call: () throws -> Value) throws -> Value? {
  do {
    return try call()
  } catch let error as AWSError where codes.contains(where: error.has) {
    return nil
  }
}
