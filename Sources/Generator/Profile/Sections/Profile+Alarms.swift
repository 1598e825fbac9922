import YAML
package import Diagnostics

extension Schema {
  /// Where alarm notifications go: an email address or an SNS topic.
  static let alarms = Section([
    Key(
      "email",
      .text(.email),
      example: "ops@example.com",
      description: "email address to notify; SNS first sends it a confirmation request"
    ),
    Key(
      "sns",
      .text(.snsTopic),
      example: "arn:aws:sns:eu-west-1:123456789012:ops",
      description: "ARN of an existing SNS topic to notify, instead of `email`"
    ),
    Key(
      "backup",
      .boolean,
      default: "false",
      example: "true",
      description: "whether a daily snapshot that fails fires an alarm; needs the top-level key `backup`"
    ),
  ])

  /// The settings for daily snapshots of the data volumes.
  ///
  /// AWS keeps a snapshot for at most 100 years (Data Lifecycle Manager API reference, "RetainRule").
  static let backup = Section([
    Key("days", .integer(1...36_500), default: 7, example: "30", description: "days to keep each snapshot")
  ])
}

extension Profile {
  /// Where alarm notifications go.
  package struct Alarms: Sendable {
    /// The location of the `alarms` section.
    package let location: SourceRange?
    package let email: Located<String>?
    /// The ARN of an SNS topic.
    package let topic: Located<String>?
    package let watchesBackups: Located<Bool>
  }
}

extension Reader {
  mutating func alarms(in top: Object) -> Profile.Alarms? {
    guard let object = section("alarms", in: top) else { return nil }
    return Profile.Alarms(
      location: object.location,
      email: text("email", in: object),
      topic: text("sns", in: object),
      watchesBackups: booleanOrDefault("backup", in: object)
    )
  }
}
