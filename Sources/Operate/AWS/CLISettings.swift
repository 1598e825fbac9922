import Platform

/// Overrides the user's settings of the AWS CLI that would change its replies, make it wait for input, or keep secrets.
package enum CLISettings {
  /// The variables to add to the CLI's environment; `scratch` is a private directory that outlives all calls.
  package static func variables(overriding user: [String: String], scratch: String) throws -> [String: String] {
    var variables: [String: String] = [
      "AWS_PAGER": "", "AWS_CLI_ERROR_FORMAT": "legacy", "AWS_CLI_AUTO_PROMPT": "off", "AWS_RETRY_MODE": "standard",
      "AWS_CLI_HISTORY_FILE": "\(scratch)/history", "AWS_MAX_ATTEMPTS": user["AWS_MAX_ATTEMPTS"] ?? "8",
    ]
    if let home: String = user["HOME"], kind(at: "\(home)/.aws/cli/alias") != nil {
      variables["HOME"] = try copy(of: home, in: "\(scratch)/home", without: [".aws", "cli", "alias"])
    }
    return variables
  }

  /// An alias can redefine any command, and no variable turns aliases off.
  ///
  /// So the CLI gets a home that links to all other files.
  private static func copy(of directory: String, in copy: String, without path: ArraySlice<String>) throws -> String {
    try makeDirectory(copy)
    for name in try names(in: directory) {
      if name != path.first {
        try makeSymbolicLink(at: "\(copy)/\(name)", to: "\(directory)/\(name)")
      } else if path.count > 1 {
        _ = try self.copy(of: "\(directory)/\(name)", in: "\(copy)/\(name)", without: path.dropFirst())
      }
    }
    return copy
  }
}
