import Text

/// The descriptions of the profile keys, taken from docs/profile.md.
extension Schema {
  /// The Markdown table of keys in docs/profile.md.
  package static var reference: String {
    let heading = "| key | description | default |\n"
    let parts = ProfileReference.profile.text.split(at: heading, maxSplits: 1)
    return heading + parts[parts.count - 1].before("\n\n") + "\n"
  }

  /// The description of each key, by key path.
  ///
  /// Markdown links are removed, because they work only in docs/profile.md.
  static let descriptions: [String: String] = {
    let rows = reference.split(at: "\n").compactMap { $0.rest(after: "| `")?.split(at: " | ") }
    return Dictionary(uniqueKeysWithValues: rows.map { (String($0[0].before("`")), plain($0[1])) })
  }()

  private static func plain(_ words: Substring) -> String {
    let parts = words.split(at: "](#", omittingEmptySubsequences: false).map(String.init)
    var text = parts[0]
    for part in parts.dropFirst() {
      let pieces = part.split(at: ")", maxSplits: 1, omittingEmptySubsequences: false)
      let halves = text.split(at: "[", omittingEmptySubsequences: false)
      let shown = halves[halves.count - 1]
      let before = halves.dropLast().joined(separator: "[")
      text = before + (shown == "see below" ? "see docs/profile.md#\(pieces[0])" : shown)
      if pieces.count > 1 { text += pieces[1] }
    }
    return text
  }
}
