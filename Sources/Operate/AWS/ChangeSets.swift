import Platform
import Text

/// A template, and the parameters to deploy it with.
package struct StackRequest: Sendable {
  /// CloudFormation reads a larger template only from S3; in bytes.
  package static let maxTemplateSize: Int = 51_200

  package let name: String
  private let templatePath: String
  /// The others keep their values.
  package var parameters: [(name: String, value: String)] = []
  /// Where the CLI uploads a large template.
  package var upload: (bucket: String, prefix: String)?

  package init(name: String, templatePath: String) { (self.name, self.templatePath) = (name, templatePath) }

  var arguments: [String] {
    let storage: [String] = upload.map { ["--s3-bucket", $0.bucket, "--s3-prefix", $0.prefix] } ?? []
    let values: [String] = parameters.isEmpty ? [] : ["--parameter-overrides"] + parameters.map { "\($0)=\($1)" }
    return ["--template-file", templatePath, "--stack-name", name, "--capabilities", "CAPABILITY_IAM"] + storage
      + values
  }
}

/// What an update would do to a stack.
package struct ChangeSet: Sendable {
  package struct Change: Decodable, Sendable {
    package enum Action: String, OpenEnum {
      case add = "Add"
      case remove = "Remove"
      case unknown
    }

    package enum Replacement: String, OpenEnum {
      case certain = "True"
      case conditional = "Conditional"
      case unknown
    }

    private enum CodingKeys: String, CodingKey {
      case name = "logicalResourceID"
      case type = "resourceType"
      case action, replacement
    }

    package let action: Action
    package let name: String
    package let type: String
    package let replacement: Replacement?
  }

  /// A stack must keep resources of these types when it removes or replaces them.
  package static let retainedTypes: [String] = ["AWS::EC2::Volume", "AWS::KMS::Key"]

  package let id: ID<ChangeSet>
  package let stack: String
  package let changes: [Change]

  /// The logical ids of the resources that it destroys.
  var deletions: [String] {
    changes.filter { ($0.action == .remove || $0.replacement == .certain) && !Self.retainedTypes.contains($0.type) }
      .map(
        \.name
      )
  }
}

extension AWSClient {
  /// Nil if the stack is up to date.
  ///
  /// Both texts are from awscli/customizations/cloudformation (deploy.py and exceptions.py).
  package func createChangeSet(for stack: StackRequest) throws -> ID<ChangeSet>? {
    let command: [String] = ["cloudformation", "deploy", "--no-execute-changeset", "--no-fail-on-empty-changeset"]
    let output: String = try run(request(command + stack.arguments)).outputText
    if output.bytewise.contains("No changes to deploy") { return nil }
    let words: [Substring] = output.utf8.split { " \r\n".utf8.contains($0) }.map(Substring.init)
    guard let arn: Substring = words.first(where: { glob("arn:*:changeSet/*", matches: $0) }) else {
      throw AWSError(message: "CloudFormation returned no change set for the stack \(stack.name).")
    }
    return ID(String(arn))
  }

  package func changeSet(_ id: ID<ChangeSet>, ofStack name: String) throws -> ChangeSet {
    struct Reply: Decodable {
      struct Entry: Decodable {
        let resourceChange: ChangeSet.Change
      }

      let changes: [Entry]
    }
    let reply: Reply = try call([
      "cloudformation", "describe-change-set", "--change-set-name", "\(id)", "--stack-name", name,
    ])
    return ChangeSet(id: id, stack: name, changes: reply.changes.map(\.resourceChange))
  }

  package func changeSets(ofStack name: String) throws -> [ID<ChangeSet>] {
    struct Reply: Decodable {
      struct Summary: Decodable {
        let changeSetID: ID<ChangeSet>
      }

      let summaries: [Summary]
    }
    let reply: Reply = try call(["cloudformation", "list-change-sets", "--stack-name", name])
    return reply.summaries.map(\.changeSetID)
  }

  /// False also if that can't be found out.
  package func hasBucket(named name: String, ownedBy account: String) throws -> Bool {
    try Lookup { try perform(["s3api", "head-bucket", "--bucket", name, "--expected-bucket-owner", account]) }.value
      != nil
  }

  /// Does nothing if the account has the bucket.
  package func createBucket(named name: String) throws {
    try ignoring("BucketAlreadyOwnedByYou") { try perform(["s3", "mb", "s3://\(name)"]) }
  }
}
