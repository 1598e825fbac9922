package import Diagnostics

extension Schema {
  /// The profile keys that say where nodes download Confluent's cp-all-in-one repository from.
  static let checkout = Section([
    Key(
      "repository",
      .text(.repository),
      example: "https://git.example.com/cp-all-in-one.git",
      description: "URL of the git repository",
      ifOmitted: "depends on `release`"
    ),
    Key("ref", .text(.ref), example: "8.3.0-post", description: "branch or tag", ifOmitted: "depends on `release`"),
    Key(
      "directory",
      .text(.directory),
      example: "cp-all-in-one-community",
      description: "directory that holds docker-compose.yml",
      ifOmitted: "depends on `release`"
    ),
    Key(
      "commit",
      .text(.commit),
      example: "0123456789abcdef0123456789abcdef01234567",
      description: "full commit id to check out",
      ifOmitted:
        "depends on `release`. If you set another repository or branch, no commit is pinned and you get a warning"
    ),
  ])
}

extension Profile {
  /// The git repository, revision and directory from which nodes check out cp-all-in-one.
  ///
  /// If a field is nil, the default for the Confluent Platform release applies.
  package struct Checkout: Sendable {
    package let isEnabled: Bool
    package let repository: Located<String>?
    /// The branch or tag.
    package let ref: Located<String>?
    /// The directory that contains docker-compose.yml.
    package let directory: Located<String>?
    /// The full hash of the commit that the checkout must match.
    package let commit: Located<String>?
  }
}

extension Reader {
  mutating func checkout(in top: Object, isEnabled: Bool) -> Profile.Checkout {
    let object = section("checkout", in: top) ?? .empty(Schema.checkout, "checkout")
    return Profile.Checkout(
      isEnabled: isEnabled,
      repository: text("repository", in: object),
      ref: text("ref", in: object),
      directory: text("directory", in: object),
      commit: text("commit", in: object)
    )
  }
}
