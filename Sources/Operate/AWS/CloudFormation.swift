import Text

package struct Stack: Decodable, Sendable {
  private struct Parameter: Decodable {
    let parameterKey: String
    let parameterValue: String?
    let resolvedValue: String?
  }

  private enum CodingKeys: String, CodingKey {
    case status = "stackStatus"
    case parameters, enableTerminationProtection
  }

  /// Such as `UPDATE_ROLLBACK_COMPLETE`.
  package let status: String
  private let parameters: [Parameter]?
  private let enableTerminationProtection: Bool?

  package var isProtected: Bool { enableTerminationProtection == true }
  /// Whether a failed first launch has left it behind, without resources.
  package var isEmpty: Bool { isInReview || status == "ROLLBACK_COMPLETE" }
  /// A review never ends on its own.
  package var isBusy: Bool { status.bytewise.hasSuffix("_IN_PROGRESS") && !isInReview }

  /// Whether it has the parameter, with this value.
  package func has(_ name: String, _ value: String) -> Bool {
    parameters?.contains { $0.parameterKey == name && $0.parameterValue ?? "" == value } == true
  }

  /// What CloudFormation has read from the parameter of Parameter Store that this one names.
  package func resolvedValue(of name: String) -> String? {
    parameters?.first { $0.parameterKey == name }?.resolvedValue
  }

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

package struct StackResource: Decodable, Sendable {
  private enum CodingKeys: String, CodingKey {
    case name = "logicalResourceID"
    case id = "physicalResourceID"
    case type = "resourceType"
    case resourceStatus
  }

  package let name: String
  package let id: String?
  /// Such as `AWS::EC2::Volume`.
  package let type: String
  fileprivate let resourceStatus: String
}

package struct StackEvent: Decodable, Sendable {
  package let eventID: String
  private let resourceStatus: String?
  private let logicalResourceID: String?
  private let resourceStatusReason: String?

  /// Nil unless it reports one.
  package var failure: String? {
    guard resourceStatus?.bytewise.hasSuffix("FAILED") == true else { return nil }
    return [resourceStatus, logicalResourceID, resourceStatusReason].compactMap(\.self).joined(separator: " ")
  }
}

extension AWSClient {
  /// Omits those that have been deleted.
  package func resources(ofStack name: String) throws -> [StackResource] {
    struct Reply: Decodable {
      let stackResourceSummaries: [StackResource]
    }
    let reply: Reply = try call(["cloudformation", "list-stack-resources", "--stack-name", name])
    return reply.stackResourceSummaries.filter { $0.resourceStatus != "DELETE_COMPLETE" }
  }

  /// Newest first; empty if the stack doesn't exist.
  package func events(ofStack name: String) throws -> [StackEvent] {
    struct Reply: Decodable {
      let stackEvents: [StackEvent]
    }
    let reply: Reply? = try ignoring("does not exist") {
      try call(["cloudformation", "describe-stack-events", "--stack-name", name])
    }
    return reply?.stackEvents ?? []
  }

  package func protect(stack name: String) throws {
    try perform([
      "cloudformation", "update-termination-protection", "--stack-name", name, "--enable-termination-protection",
    ])
  }

  package func waitUntilUpdated(stack name: String) throws {
    try perform(["cloudformation", "wait", "stack-update-complete", "--stack-name", name])
  }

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
  package func template(ofStack name: String, in changeSet: ID<ChangeSet>? = nil) throws -> String? {
    struct Body: Decodable {
      let text: String?

      init(from decoder: any Decoder) { text = try? String(from: decoder) }
    }
    struct Reply: Decodable {
      let templateBody: Body
    }
    let reply: Reply = try call(
      ["cloudformation", "get-template", "--stack-name", name] + option("--change-set-name", changeSet)
    )
    return reply.templateBody.text
  }

  package func waitUntilCreated(stack name: String) throws {
    try perform(["cloudformation", "wait", "stack-create-complete", "--stack-name", name])
  }
}
