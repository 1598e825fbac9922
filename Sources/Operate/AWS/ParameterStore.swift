/// A parameter; each listing has only some of its properties.
package struct Parameter: Decodable, Sendable {
  package let name: String
  package let value: String?
  /// The key that encrypts it, as it was given.
  package let keyID: ID<KMSKey>?
  package let description: String?
}

extension AWSClient {
  /// Nil if the parameter doesn't exist.
  package func parameter(named name: String) throws -> Parameter? {
    try parameters(["describe-parameters", "--parameter-filters", "Key=Name,Values=\(name)"]).first
  }

  package func parameters(below path: String) throws -> [Parameter] {
    try parameters(["get-parameters-by-path", "--path", path])
  }

  /// All parameters that are encrypted, without their values.
  package func secrets() throws -> [Parameter] {
    try parameters(["describe-parameters", "--parameter-filters", "Key=Type,Values=SecureString"])
  }

  func parameters(_ arguments: [String]) throws -> [Parameter] {
    struct Reply: Decodable {
      let parameters: [Parameter]
    }
    let reply: Reply = try call(["ssm"] + arguments)
    return reply.parameters
  }

  package func value(ofParameter name: String, isSecret: Bool = false) throws -> String {
    struct Reply: Decodable {
      struct Content: Decodable {
        let value: String
      }

      let parameter: Content
    }
    let reply: Reply = try call(["ssm", "get-parameter"] + (isSecret ? ["--with-decryption"] : []) + ["--name", name])
    return reply.parameter.value
  }

  /// Fails if the parameter exists.
  ///
  /// The value stays out of the arguments, which other processes can read.
  package func createSecret(named name: String, value: String, key: ID<KMSKey>, description: String) throws {
    try perform(
      ["ssm", "put-parameter", "--key-id", "\(key)", "--name", name] + Self.secretType + ["--description", description]
        + Self.valueFromInput,
      input: value
    )
  }

  /// Stores a value whose name contains its hash, so that a second call overwrites nothing else.
  package func storeHashedParameter(named name: String, value: String) throws {
    try perform(["ssm", "put-parameter", "--overwrite", "--name", name, "--type", "String", "--value", value])
  }

  static let secretType: [String] = ["--type", "SecureString", "--tier", "Intelligent-Tiering"]
  static let valueFromInput: [String] = ["--value", "file:///dev/stdin"]
}

/// A parameter whose value names the one command that may change a cluster.
package struct LockParameter: Sendable {
  package let name: String

  package init(ofCluster cluster: String) { name = "/kafka-cloud-init/\(cluster)/lock" }
}

extension AWSClient {
  /// Returns false if the lock exists, unless `takingOver` is set.
  package func acquire(_ lock: LockParameter, for owner: String, takingOver: Bool) throws -> Bool {
    let options: [String] =
      ["--name", lock.name, "--type", "String", "--value", owner] + (takingOver ? ["--overwrite"] : [])
    return try ignoring("ParameterAlreadyExists") { try perform(["ssm", "put-parameter"] + options) } != nil
  }

  package func owner(of lock: LockParameter) throws -> String? {
    try ignoring("ParameterNotFound") { try value(ofParameter: lock.name) }
  }
}
