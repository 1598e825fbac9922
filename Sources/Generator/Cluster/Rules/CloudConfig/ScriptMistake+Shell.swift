/// Regular expressions for the places in a line of shell code, each marked with `‸` in its example.
extension ScriptMistake {
  /// `xargs ‸mkdir`, but not `echo "run mkdir"`: for a command whose name is unmistakable wherever it stands.
  static let wordStart: String = anyOf("^", outsideQuotes + #"[ ;&|({`/=\]"#, quotedCode + optional(".*[ ;&|({/]"))

  /// `true && sudo /sbin/‸reboot`, but not `echo reboot`: for a command whose name is also an ordinary word.
  static let commandStart: String = "\(statementStart) *(\(wrapper) +)*\(optional(backslash))\(optional(directory))"

  /// `curl -s ‸--user`: from a command's name to any of its arguments.
  static let toArgument: String = " \(optional("[^;&|]*[ =]"))\(optional(quote))"

  /// `echo text > ‸file`.
  static let redirection: String = "\(anyOf(outsideQuotes, quotedCode + ".*"))> *\(optional(quote))"

  /// `touch "first‸" second`.
  static let wordEnd: String = optional(quote) + anyOf("$", "[ ;&|)]")

  /// `cp first second‸ 2> log`.
  static let commandEnd: String = "\(quote)* *\(anyOf("$", "[;&|)]", "[0-9]?>"))"

  private static let quote: String = #"["']"#
  private static let backslash: String = #"\\"#
  private static let directory: String = "/[a-z/]*/"

  /// From the start of the line to any place where no quote is open.
  private static let outsideQuotes: String = "^" + anyOf(#"[^"'\]"#, backslash + ".", #""[^"]*""#, "'[^']*'") + "*"

  /// `bash -c "‸` or `"$(‸`: text that runs although it is quoted.
  private static let quotedCode: String = anyOf("\(interpreter) *\(quote)", #"\$\("#)
  private static let interpreter: String = anyOf(#"(sh|su|runuser)( [^"']*)? -[a-z]*c"#, "eval", "<<<")

  /// `true;‸ sudo reboot`.
  private static let statementStart: String = anyOf("^", outsideQuotes + "[;&|({`]", quotedCode + optional(".*[;&|({]"))

  /// A word that can precede a command's name, as each does in `if timeout -v 5s env A=b`.
  private static let wrapper: String = {
    let keyword: String = "if|then|else|do|while|until|!"
    let launcher: String = "sudo( -u [^ ]+)?|nohup|exec|env|timeout|retry|\(optional(directory))(ba)?sh"
    let option: String = "-[a-z-]+"
    let duration: String = "[0-9]+[smh]?"
    let assignment: String = #"[a-z_]+=[^ "'(]*"#
    return anyOf(keyword, launcher, option, duration, assignment)
  }()

  private static func anyOf(_ expressions: String...) -> String { "(\(expressions.joined(separator: "|")))" }

  private static func optional(_ expression: String) -> String { "(\(expression))?" }
}
