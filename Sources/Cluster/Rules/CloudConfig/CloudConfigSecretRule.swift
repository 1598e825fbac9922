import Diagnostics
import Text
import YAML

/// Warns about the cloud-config keys whose values are secrets, and about secrets in scripts and commands.
struct CloudConfigSecretRule: Rule {
  private static let paths = [
    "password", "user.plain_text_passwd", "users.plain_text_passwd", "chpasswd.list", "chpasswd.users.password",
    "ssh_keys", "ubuntu_pro.token", "ubuntu_advantage.token",
  ]

  func check(_ context: Resolution, into diagnostics: inout DiagnosticCollector) {
    for path in Self.paths where !context.cluster.cloudConfigEntries(at: path).isEmpty {
      diagnostics.warning(
        .secretsInUserData,
        "`cloud_config.\(path)` puts a secret into the user-data, where anyone who can describe the instance can read it",
        // A diagnostic prints its source line, so it must not point to the secret.
        at: context.cluster.location,
        help: "download the secret in `runcmd`, with a permission from `instance.policies`"
      )
    }
    // A diagnostic quotes its line, so these point to the cluster and not to the secret.
    let environment: [YAMLNode] = context.cluster.ownFiles.filter { $0.path == "/etc/environment" }.map(\.content)
    for name in Set((context.cluster.bootCommands + environment).flatMap { Self.secrets(in: $0.commandLine) }).sorted()
    {
      diagnostics.warning(
        .secretsInUserData,
        "a script or command puts \(name) into the user-data, where anyone who can describe the instance can read it",
        at: context.cluster.location,
        help: "make the script download the secret, with a permission from `instance.policies`"
      )
    }
  }

  /// Describes each literal secret, without its value.
  private static func secrets(in script: String) -> [String] {
    let words: [String] = script.utf8.split { " \t\n;".utf8.contains($0) }.map {
      String(decoding: $0.filter { !"\"'".utf8.contains($0) }, as: UTF8.self)
    }
    return zip(words, words.dropFirst() + [""]).compactMap { word, next in
      let authority: Substring = (word.bytewise.split(separator: "://").dropFirst().first ?? "").prefix(before: "/")
      if authority.bytewise.contains("@"), authority.prefix(before: "@").bytewise.contains(":"),
        !authority.bytewise.contains("$")
      {
        return "the password of a URL"
      }
      // The forms are NAME=VALUE, --NAME VALUE, and the HTTP headers `NAME: VALUE` and `Authorization: Bearer VALUE`.
      let name: Substring = word.prefix(before: "=").prefix(before: ":")
      let takesNext: Bool = word.bytewise.hasPrefix("--") || word == "\(name):" || word == "Bearer"
      let value: Substring = word.removingPrefix("\(name)=") ?? (takesNext ? next[...] : "")
      let suffixes: [String] = [
        "password", "passwd", "secret", "token", "api_key", "apikey", "access_key", "license_key", "secret_key",
        "bearer",
      ]
      let plainName: String = name.lowercased().bytewise.replacing("-", with: "_")
      let isLiteral: Bool = value.utf8.count >= 6 && !["$", "`", "/", "-"].contains { value.bytewise.hasPrefix($0) }
      return isLiteral && suffixes.contains(where: plainName.bytewise.hasSuffix)
        ? "the value of \(quoted(String(name)))" : nil
    }
  }
}
