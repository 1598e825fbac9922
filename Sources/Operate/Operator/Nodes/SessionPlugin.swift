import Platform

/// The Session Manager plugin of the AWS CLI, without which no session opens.
enum SessionPlugin {
  static let page: String =
    "https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-working-with-install-plugin.html"

  /// Nil if it isn't installed.
  static func version(in effects: Effects) throws -> String? {
    do {
      return String(decoding: try effects.output(of: "session-manager-plugin", ["--version"]), as: UTF8.self).lastLine
    } catch  where error is FileError || error is Failure {
      return nil
    }
  }
}
