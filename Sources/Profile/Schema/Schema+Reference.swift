import Text

/// The descriptions of the profile keys, taken from docs/profile.md.
extension Schema {
  /// The Markdown table of keys in docs/profile.md.
  package static var reference: String {
    let heading = "| key | description | default |\n"
    let parts = ProfileReference.profile.text.bytewise.split(separator: heading, maxSplits: 1)
    return heading + parts[parts.count - 1].prefix(before: "\n\n") + "\n"
  }

  /// The description of each key, by key path.
  ///
  /// Markdown links are removed, because they work only in docs/profile.md.
  static let descriptions: [String: String] = {
    let rows = reference.bytewise.split(separator: "\n").compactMap {
      $0.removingPrefix("| `")?.bytewise.split(separator: " | ")
    }
    return Dictionary(uniqueKeysWithValues: rows.map { (String($0[0].prefix(before: "`")), plain($0[1])) })
  }()

  private static func plain(_ words: Substring) -> String {
    let parts = words.bytewise.split(separator: "](#", omittingEmptySubsequences: false).map(String.init)
    var text = parts[0]
    for part in parts.dropFirst() {
      let pieces = part.bytewise.split(separator: ")", maxSplits: 1, omittingEmptySubsequences: false)
      let halves = text.bytewise.split(separator: "[", omittingEmptySubsequences: false)
      let shown = halves[halves.count - 1]
      let before = halves.dropLast().joined(separator: "[")
      text = before + (shown == "see below" ? "see docs/profile.md#\(pieces[0])" : shown)
      if pieces.count > 1 { text += pieces[1] }
    }
    return text
  }
}
