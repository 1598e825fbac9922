import Pages
import Text

/// The order of the manual's pages, and of the results of a search.
enum Manual {
  /// In the order in which a user needs them.
  static let pages: [ManualPage] = [
    .tutorial, .concepts, .launch, .paste, .secure, .use, .monitor, .troubleshooting, .change, .services, .cloudConfig,
    .upgrade, .recover, .move, .limits, .clusterSh, .byHand, .profile, .findings, .iam, .node, .testing, .oldReleases,
  ]

  /// These pages repeat the tasks of others, or mention almost every word.
  private static let secondaryPages: [String] = [
    ManualPage.tutorial, .byHand, .profile, .findings, .iam, .node, .testing,
  ].map(\.name)

  /// The titles that users look for by a word that is not in them.
  private static let titles: [String: [String]] = [
    "Take over a hand-made broker": ["adopt", "existing", "import"],
    "Copy topics from another Kafka": ["mirrormaker", "mirror-maker", "mm2"],
    "Secure a cluster": ["security"],
    "Change how long records are kept": ["retention"],
    "Restore one topic": [
      "deleted topic", "deleted topics", "topic deleted", "deleted a topic", "lost topic", "undelete",
    ],
  ]

  /// The sections that have the words, with the best first.
  static func sections(matching words: String, in page: ManualPage?) -> [ManualSection] {
    let sections: [ManualSection] = pages.flatMap(\.sections)
    let matches: [ManualQuery.Match] = ranked(sections.compactMap(ManualQuery(words).match))
    guard let page else {
      let named: [ManualSection] = sections.filter { titles[$0.title]?.contains(words.lowercased()) == true }
      return named + matches.map(\.section).filter { $0.title != named.first?.title }
    }
    let own: [ManualQuery.Match] = matches.filter { $0.section.page == page.name }
    if let best = own.first, best.place == .wholeTitle { return [best.section] }
    // The README of an earlier version can cite a section that has moved to another page.
    let candidates: [[ManualQuery.Match]] = [
      own.filter { $0.place.isTitle }, matches.filter { $0.place == .wholeTitle }, own, matches,
    ]
    return (candidates.first { !$0.isEmpty } ?? []).map(\.section)
  }

  private static func ranked(_ matches: [ManualQuery.Match]) -> [ManualQuery.Match] {
    let old: String = ManualPage.oldReleases.name
    let counts: [String: Int] = Dictionary(matches.map { ($0.section.page, $0.count) }, uniquingKeysWith: +)
    // Such as "ZooKeeper", which the other pages only mention in passing.
    let isAboutOldReleases: Bool = counts[old] == counts.values.max()
    func rank(_ match: ManualQuery.Match) -> (Int, Int, ManualQuery.Place, Int, Int) {
      let isInTitle: Bool = match.place.isTitle
      let isLast: Bool = match.section.page == old && !(isAboutOldReleases && isInTitle)
      let isSecondary: Bool = secondaryPages.contains(match.section.page)
      return (
        isInTitle ? 0 : 1, isLast ? 1 : 0, match.place, isSecondary ? 1 : 0,
        isInTitle ? match.section.title.count : -match.count
      )
    }
    return matches.sorted { rank($0) < rank($1) }
  }
}

extension ManualPage {
  var title: String { String(text.prefix(before: "\n").removingPrefix("# ") ?? "") }

  var sections: [ManualSection] { ManualSection.all(in: text, page: name) }
}
