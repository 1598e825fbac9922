import CVersion

enum Version {
  /// The version number of kafka-cloud-init.
  ///
  /// The git tag is this number.
  ///
  /// The number must match the first entry of CHANGELOG.md.
  static let number = "0.14.0"
  /// The date of this version of kafka-cloud-init, shown in the manual page.
  static let date = "2027-01-05"

  /// The version, with the commit if the build recorded one: `0.5.0 (4f2c9d1)`.
  static var description: String {
    let commit = unsafe String(cString: built_from_commit())
    return commit.isEmpty ? number : "\(number) (\(commit))"
  }
}
