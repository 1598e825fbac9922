import Text

package struct Stack: Decodable, Sendable {
  private struct Parameter: Decodable {
    let parameterKey: String
    let parameterValue: String?
  }

  private enum CodingKeys: String, CodingKey {
    case status = "stackStatus"
    case parameters
  }

  /// Such as `UPDATE_ROLLBACK_COMPLETE`.
  package let status: String
  private let parameters: [Parameter]?

  /// Whether its creation has succeeded.
  package var wasCompleted: Bool {
    status == "CREATE_COMPLETE" || ["UPDATE_", "IMPORT_"].contains(where: status.bytewise.hasPrefix)
  }
  /// Whether it holds nothing but a change set that was never executed.
  package var isInReview: Bool { status == "REVIEW_IN_PROGRESS" }
  package var isIdle: Bool { status.bytewise.hasSuffix("_COMPLETE") }

  /// Nil if the parameter is missing or empty.
  package func value(of name: String) -> String? {
    parameters?.first { $0.parameterKey == name && $0.parameterValue != "" }?.parameterValue
  }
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
    return reply?.stacks.first { $0.status != "DELETE_COMPLETE" }
  }

  /// Nil for a template in JSON, which the CLI prints as an object (json_decode_template_body in botocore's handlers.py).
  package func template(ofStack name: String) throws -> String? {
    struct Body: Decodable {
      let text: String?

      init(from decoder: any Decoder) { text = try? String(from: decoder) }
    }
    struct Reply: Decodable {
      let templateBody: Body
    }
    let reply: Reply = try call(["cloudformation", "get-template", "--stack-name", name])
    return reply.templateBody.text
  }

  package func waitUntilCreated(stack name: String) throws {
    try perform(["cloudformation", "wait", "stack-create-complete", "--stack-name", name])
  }
}
