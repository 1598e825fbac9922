import Text

/// Decides whether a key in one section can have been meant for another.
extension Schema {
  /// Whether a key at `place` can mean the key of that name in `home`, even if it is a common word such as `type`.
  static func isRelated(_ home: String, to place: String) -> Bool {
    func isNested(_ inner: String, in outer: String) -> Bool {
      [".", "["].contains { inner.bytewise.hasPrefix(outer + $0) }
    }
    return place.isEmpty || home == place || isNested(home, in: place) || isNested(place, in: home)
      || relatedSections[place]?.contains(home) == true
  }

  /// The sections that describe the same thing, although neither is nested in the other.
  private static let relatedSections: [String: [String]] = [
    "broker": ["services.*", "nodes", "nodes[]", "instance", "data.volume"],
    "cloud_config": ["instance"],
    "instance": ["nodes", "data.volume"],
    "network": ["nodes"],
    "nodes": ["instance"],
    "nodes[]": ["instance"],
  ]

  /// Whether a profile key, or a synonym of one, has other meanings at `place`.
  static func isAmbiguous(_ name: String, at place: String) -> Bool {
    let isAboutNodes = ["broker", "checkout", "cloud_config", "data", "instance", "network", "nodes"].contains {
      place.bytewise.hasPrefix($0)
    }
    return place == "security.users.*[]" || commonWords.contains(name) || !isAboutNodes && nodeWords.contains(name)
  }

  private static let commonWords: Set<String> = Set(
    """
    account address claim clients cluster command commit config configs configuration containers count days directory dns domain \
    email env environment files format group host hostname hosts id identity image labels mechanism memory name number on operations \
    options owner pid plaintext policies port ports prefix profile properties protocol ref replicas repository settings size tag tags target topic type user
    """.bytewise.split(separator: " ").map(String.init)
  )
  /// These have one meaning only in the sections that describe the nodes.
  private static let nodeWords: Set<String> = [
    "data", "device", "encrypted", "kms_key", "mount", "network", "throughput", "volume", "zone", "zones",
  ]
}
