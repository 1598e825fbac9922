import Text

/// Reads a script or a configuration file without knowing its format.
package enum ConfigurationText {
  /// The lines without the comments of shell, properties, YAML, TOML, INI, HOCON, SQL and XML.
  package static func lines(of text: String) -> [Substring] {
    var blockEnd: String?
    return text.bytewise.split(separator: "\n").compactMap { line -> Substring? in
      let start = line.withoutLeadingSpace
      if let end = blockEnd ?? (start.bytewise.hasPrefix("<!--") ? "-->" : start.bytewise.hasPrefix("/*") ? "*/" : nil)
      {
        blockEnd = start.bytewise.contains(end) ? nil : end
        return nil
      }
      if ["#", "!", ";", "//", "-- "].contains(where: { start.bytewise.hasPrefix($0) }) { return nil }
      return ShellCommand.withoutComment(line).prefix(before: " // ")
    }
  }

  /// The names and values outside comments, so that `a.b=1`, `"a.b": 1` and `a.b 1` give the same two words.
  ///
  /// MirrorMaker's `a->b.enabled` is one word, and so is a shell's `$1`.
  package static func words(of text: String) -> [String] {
    lines(of: text).flatMap { line in
      line.utf8.split { !$0.isASCIILetter && !$0.isASCIIDigit && !"._->$".utf8.contains($0) }.map {
        String(Substring($0))
      }
    }
  }
}

extension String {
  /// A setting's name in a form that is the same for `a.b`, `A_B`, `--a-b` and `aB`.
  package var lowercaseLetters: String { String(decoding: lowercased().utf8.filter(\.isASCIILetter), as: UTF8.self) }
}
