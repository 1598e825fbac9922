import Text

/// Whom the credentials belong to.
package struct Caller: Decodable, Sendable {
  package let account: String
  private let arn: String

  /// The second field of every ARN in the account, such as `aws-cn`.
  package var partition: String { arn.bytewise.split(separator: ":").dropFirst().prefix(1).joined() }
}

extension AWSClient {
  package func caller() throws -> Caller { try call(["sts", "get-caller-identity"]) }
}
