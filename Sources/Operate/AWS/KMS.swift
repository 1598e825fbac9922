package struct KMSKey: Decodable, Sendable {
  package enum State: String, OpenEnum {
    case enabled = "Enabled"
    case disabled = "Disabled"
    case pendingDeletion = "PendingDeletion"
    case pendingImport = "PendingImport"
    case unknown
  }

  package let keyID: ID<KMSKey>
  package let keyState: State
  package let description: String?
  package let arn: String
  private let keyManager: String

  package var isCustomerManaged: Bool { keyManager == "CUSTOMER" }
}

extension AWSClient {
  private struct KeyReply: Decodable {
    let keyMetadata: KMSKey
  }

  /// Throws `NotFoundException` if the key doesn't exist, or is too new.
  package func key(_ id: ID<KMSKey>) throws -> KMSKey {
    let reply: KeyReply = try call(["kms", "describe-key", "--key-id", "\(id)"])
    return reply.keyMetadata
  }

  /// Nil if the key is gone, or may not be read.
  package func keyIfReadable(_ id: ID<KMSKey>) throws -> KMSKey? {
    try ignoring("NotFound", "AccessDenied") { try key(id) }
  }

  /// The text of the key's policy, and the principals of its grants.
  package func permissions(on key: ID<KMSKey>) throws -> [String] {
    struct Policy: Decodable {
      let policy: String
    }
    struct Grants: Decodable {
      struct Grant: Decodable {
        let granteePrincipal: String?
      }

      let grants: [Grant]
    }
    let policy: Policy = try call(["kms", "get-key-policy", "--key-id", "\(key)", "--policy-name", "default"])
    let grants: Grants = try call(["kms", "list-grants", "--key-id", "\(key)"])
    return [policy.policy] + grants.grants.compactMap(\.granteePrincipal)
  }

  /// Nil if the alias doesn't exist.
  package func target(ofAlias name: String) throws -> ID<KMSKey>? {
    struct Reply: Decodable {
      struct Alias: Decodable {
        let aliasName: String
        let targetKeyID: ID<KMSKey>?
      }

      let aliases: [Alias]
    }
    let reply: Reply = try call(["kms", "list-aliases"])
    return reply.aliases.first { $0.aliasName == name }?.targetKeyID
  }

  package func createKey(description: String, tag: (key: String, value: String)) throws -> ID<KMSKey> {
    let reply: KeyReply = try call([
      "kms", "create-key", "--description", description, "--tags", "TagKey=\(tag.key),TagValue=\(tag.value)",
    ])
    return reply.keyMetadata.keyID
  }

  package func enableRotation(of key: ID<KMSKey>) throws {
    try perform(["kms", "enable-key-rotation", "--key-id", "\(key)"])
  }

  /// Does nothing if the alias exists.
  package func createAlias(_ name: String, for key: ID<KMSKey>) throws {
    try ignoring("AlreadyExists") {
      try perform(["kms", "create-alias", "--alias-name", name, "--target-key-id", "\(key)"])
    }
  }
}
