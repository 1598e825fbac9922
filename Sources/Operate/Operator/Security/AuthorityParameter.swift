import AWS
import Operations
import Platform
import Text

/// A certificate authority (CA) in Parameter Store.
struct AuthorityParameter: AuthorityStore {
  let name: String
  let key: AuthorityKey
  private let context: Context

  init(_ authority: ClusterDescription.Authority, in context: Context) {
    (name, key, self.context) = (authority.parameter, AuthorityKey(of: authority, in: context), context)
  }

  /// The key that encrypts it now; nil if the parameter doesn't exist.
  func currentKey() throws -> ID<KMSKey>? { try context.aws.parameter(named: name)?.keyID }

  /// The CA, with its private key.
  func text() throws -> String { try context.aws.value(ofParameter: name, isSecret: true).withoutFinalLineBreaks }

  /// Nothing can be decrypted with a key that is disabled or being deleted (KMS developer guide, "Key states of AWS KMS keys").
  func unusable(_ key: ID<KMSKey>) -> Failure {
    Failure(
      "the KMS key \(key) is disabled or deleted, so a new instance could not read \(name). Cancel any deletion, then run: "
        + "aws kms enable-key --region \(context.region) --key-id \(key)"
    )
  }

  func addEdit(to plan: inout Plan) throws {
    try checkOwner()
    plan.allow(.overwrite, on: [name], "Overwrite the CA in the parameter \(name).")
  }

  func checkOwner() throws {
    if let owner: Substring = try Self.otherOwner(of: name, sharedKey: key.name, in: context) {
      throw Failure(
        "the CA in \(name) belongs to the cluster \(owner), and this command would overwrite it. Give this cluster its own security.authority_parameter, and render again."
      )
    }
  }

  /// The other cluster that has created a parameter with a name of the user's choice, if its description or that of its key says.
  ///
  /// The profile may name the key of another cluster as its `sharedKey`.
  static func otherOwner(of name: String, sharedKey: String?, in context: Context) throws -> Substring? {
    guard name != "/kafka-cloud-init/\(context.cluster.name)",
      let parameter: Parameter = try context.aws.parameter(named: name)
    else { return nil }
    var owner: Substring? = parameter.description?.removingPrefix(AuthorityKey.descriptionPrefix)
    if owner == nil, let current: ID<KMSKey> = parameter.keyID, "\(current)" != sharedKey {
      owner = try context.aws.keyIfReadable(current)?.description?.removingPrefix(AuthorityKey.descriptionPrefix)
    }
    return owner == context.cluster.name[...] ? nil : owner
  }

  func read(_ edit: AuthorityEdit) throws -> String { try apply(edit, to: text()) }

  private func apply(_ edit: AuthorityEdit, to text: String) throws -> String {
    guard let output: String = try run(edit.words, input: text + "\n") else {
      throw Failure("\(name) has an unexpected format and was not changed.")
    }
    return output
  }

  func change(_ edit: AuthorityEdit, under plan: ApprovedPlan) throws -> String {
    let new: String = try read(edit)
    guard Self.isAuthority(new) else { throw Failure("\(name) has an unexpected format and was not changed.") }
    guard let key: ID<KMSKey> = try currentKey() else {
      throw Failure("Parameter Store does not list \(name). Run this command again.")
    }
    try context.aws.overwriteSecret(named: name, value: new + "\n", key: key, under: plan)
    // A read right after the write could be stale.
    return try apply(.hash, to: new)
  }

  /// A new CA, and the secrets that are stored with it.
  func generate() throws -> String {
    guard let pem: String = try run(["new_authority"], input: ""), Self.isAuthority(pem) else {
      throw Failure("openssl could not create a CA.")
    }
    func random(_ options: String...) throws -> String {
      String(decoding: try context.effects.output(of: "openssl", ["rand"] + options), as: UTF8.self).lastLine
    }
    return "\(pem)\nPASSWORD_SECRET=\(try random("-base64", "24"))\nZOOKEEPER_PASSWORD=\(try random("-hex", "16"))"
  }

  private static func isAuthority(_ text: String) -> Bool {
    text.bytewise.contains("PRIVATE KEY") && text.bytewise.contains("BEGIN CERTIFICATE")
  }

  /// Runs a function of authority.sh on this machine; nil if it fails.
  private func run(_ words: [String], input: String) throws -> String? {
    let result: ProcessResult = try context.effects.run(
      "bash",
      ["-c", context.cluster.authorityScript + #""$@""#, "authority"] + words,
      input: Array(input.utf8)
    )
    return result.isSuccess ? result.outputText.withoutFinalLineBreaks : nil
  }
}
