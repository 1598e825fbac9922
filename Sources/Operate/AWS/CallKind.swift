package import Platform
import Text

/// What a run of a program can do to the answers of AWS.
package enum CallKind: Sendable {
  /// It asks AWS, and changes nothing.
  case read
  /// It is a part of a command on a node.
  case node
  /// It changes something in AWS, or waits for a change.
  case change
  /// It does not involve AWS.
  case local

  private static let readVerbs: [String] = ["describe-", "get-", "head-", "list-"]

  package init(of request: ProcessRequest) {
    let operation: String = request.arguments.dropFirst().first ?? ""
    let isRehearsal: Bool = !Set(request.arguments).isDisjoint(with: ["--dry-run", "--generate-cli-skeleton"])
    self =
      switch (request.program, operation) {
      case ("aws", "get-command-invocation"), ("aws", "send-command"), ("aws", "send-ssh-public-key"), ("ssh", _): .node
      case ("aws", _) where isRehearsal || Self.readVerbs.contains(where: operation.bytewise.hasPrefix): .read
      case ("aws", _), ("terraform", _): .change
      default: .local
      }
  }
}

extension ProcessResult {
  /// Whether AWS has answered a read, if only by denying it, or by saying that a resource is missing or a dry run has succeeded.
  package var isAnswer: Bool {
    isSuccess
      || AWSError(message: errorText).has(
        anyOf: AWSClient.missingEntity,
        "NotFound",
        "does not exist",
        "DryRunOperation",
        "AccessDenied",
        "UnauthorizedOperation"
      )
  }
}
