/// Functions that escape text for the programs that read our output.
///
/// The YAML and man page writers do their own escaping.
extension String {
  /// The string quoted as one word for sh, bash or zsh.
  ///
  /// Inside single quotes, only the closing quote is special (POSIX.1-2017, Shell Command Language, 2.2.2).
  package var shellQuoted: String { "'\(bytewise.replacing("'", with: #"'\''"#))'" }

  /// The string as one shell word, quoted only if necessary.
  package var shellQuotedIfNeeded: String {
    let plain = !isEmpty && utf8.allSatisfy { $0.isASCIILetter || $0.isASCIIDigit || "-_./".utf8.contains($0) }
    return plain ? self : shellQuoted
  }

  /// This path as a shell command, with `./` in front if the path is relative.
  package var asShellCommand: String { (bytewise.hasPrefix("/") ? self : "./\(self)").shellQuotedIfNeeded }

  /// The string escaped for a compose file.
  ///
  /// In a compose file, `$` starts a variable and `$$` is a literal dollar sign (Compose specification, "Interpolation").
  package var composeEscaped: String { bytewise.replacing("$", with: "$$") }

  /// The string escaped for Terraform's JSON syntax, which interpolates every string.
  ///
  /// `${` and `%{` start an interpolation or a directive; doubling the first character makes them literal (Terraform
  /// documentation, "Strings and Templates"). Terraform also drops a leading byte order mark (stripUTF8BOM in
  /// github.com/hashicorp/hcl). To preserve the mark, put an empty interpolation before it.
  package var terraformEscaped: String {
    (bytewise.hasPrefix("\u{FEFF}") ? #"${""}"# : "")
      + bytewise.replacing("${", with: "$${").bytewise.replacing("%{", with: "%%{")
  }

  /// Whether CloudFormation would treat part of the string as a dynamic reference.
  ///
  /// CloudFormation resolves `{{resolve:SERVICE:KEY}}` in every property, even one built by an intrinsic function, and
  /// there is no way to escape it (AWS CloudFormation user guide, "Get values stored in other services using dynamic
  /// references"). This check also matches variants with extra spaces or different capitalization.
  package var hasDynamicReference: Bool {
    bytewise.split(separator: "{{", omittingEmptySubsequences: false).dropFirst().contains { part in
      let word = part.utf8.drop { $0 == UInt8(ascii: "{") || $0 == UInt8(ascii: " ") }.prefix(7)
      return String(decoding: word, as: UTF8.self).lowercased() == "resolve"
    }
  }

  /// The string as a Markdown code span.
  ///
  /// The delimiter is longer than any run of backticks in the string (CommonMark 0.31, 6.1). A line break becomes
  /// the space that a span shows for it, because the next line could start a heading.
  package var markdownCode: String {
    let longest = utf8.split { $0 != UInt8(ascii: "`") }.map(\.count).max() ?? 0
    let fence = String(repeating: "`", count: longest + 1)
    let line: String = bytewise.replacing("\n", with: " ").bytewise.replacing("\r", with: " ")
    return longest == 0 ? "`\(line)`" : "\(fence) \(line) \(fence)"
  }

  /// The Markdown as the content of a table's cell, where `|` must be escaped even in a code span (GitHub Flavored Markdown, 4.10).
  package var markdownCell: String { bytewise.replacing("|", with: "\\|") }

  /// The string as a JSON string literal, including the quotes (RFC 8259, section 7).
  package var jsonQuoted: String {
    var bytes: [UInt8] = []
    bytes.append(jsonString: self)
    return String(decoding: bytes, as: UTF8.self)
  }
}

extension String {
  package func hasControlCharacter(except allowed: String = "") -> Bool {
    unicodeScalars.contains { $0.properties.generalCategory == .control && !allowed.unicodeScalars.contains($0) }
  }
}
