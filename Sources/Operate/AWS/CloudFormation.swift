import Text

package struct Stack: Decodable, Sendable {
  private let stackStatus: String

  /// Whether its creation has succeeded.
  package var wasCompleted: Bool { stackStatus == "CREATE_COMPLETE" || stackStatus.bytewise.hasPrefix("UPDATE_") }
}

extension AWSClient {
  /// Nil if the stack doesn't exist.
  package func stack(named name: String) throws -> Stack? {
    struct Reply: Decodable {
      let stacks: [Stack]
    }
    let reply: Reply? = try ignoring("does not exist") {
      try call(["cloudformation", "describe-stacks", "--stack-name", name])
    }
    return reply?.stacks.first
  }
}
