import AWS
import Operations

/// Where a certificate authority (CA) is kept.
protocol AuthorityStore {
  /// Checks that the CA is the cluster's to change.
  func addEdit(to plan: inout Plan) throws

  func read(_ edit: AuthorityEdit) throws -> String

  /// Returns the hash of the new version's certificates.
  @discardableResult
  func change(_ edit: AuthorityEdit, under plan: ApprovedPlan) throws -> String
}

/// A function of authority.sh, which reads a CA, and prints a fact about it or its next version.
///
/// It is shell because it runs where the CA is, and a key that is kept on a node must not leave it.
struct AuthorityEdit {
  let words: [String]

  /// Prints how far a rotation has come.
  static let progress: Self = Self(words: ["read_rotation_step"])
  /// Prints the hash of the certificates.
  static let hash: Self = Self(words: ["hash_certificates"])

  static func beginning(step: Int) -> Self { Self(words: ["change_authority", "\(step)"]) }

  static func recording(progress: String) -> Self { Self(words: ["write_rotation_step", progress]) }
}

/// A CA in a file on the only node.
struct AuthorityFile: AuthorityStore {
  private let context: Context
  private let member: Member

  init(in draft: Draft) throws(Failure) {
    context = draft.context
    guard context.cluster.brokers.count == 1 else {
      throw Failure(
        "cannot rotate a CA that is stored in a file on each node. Replace the files manually, as described in docs/secure.md."
      )
    }
    member = try draft.member(of: context.cluster.brokers[0])
  }

  func addEdit(to plan: inout Plan) { plan.add("Overwrite the CA file on the node.") }

  func read(_ edit: AuthorityEdit) throws -> String { try context.output(of: .editCAFile(edit), on: member) }

  func change(_ edit: AuthorityEdit, under plan: ApprovedPlan) throws -> String {
    try context.output(of: .editCAFile(edit), on: member)
    return try read(.hash)
  }
}
