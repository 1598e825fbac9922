import Text

/// What a change of a broker's settings can cost, in sentences.
///
/// The defaults and their precedence are from the Kafka documentation, "Broker Configs".
struct BrokerRisks {
  private let old: ComposeFile
  private let new: ComposeFile

  init(from old: ComposeFile, to new: ComposeFile) { (self.old, self.new) = (old, new) }

  /// What Kafka is certain to delete sooner.
  var deletions: [String] {
    var records: [String] = []
    let deletes: Bool = new.hasPolicy("delete")
    if deletes && !old.hasPolicy("delete") {
      records.append("old records, where it now keeps the latest record of each key")
    }
    if new.hasPolicy("compact") && !old.hasPolicy("compact") { records.append("all but the latest record of each key") }
    if deletes && new.retention < old.retention {
      records.append(
        "records older than \(Self.time(new.retention)), which it now keeps for \(Self.time(old.retention))"
      )
    }
    if deletes, decrease(of: "LOG_RETENTION_BYTES", default: -1) != nil {
      records.append(
        "the oldest records of a partition that is larger than \(new.setting("LOG_RETENTION_BYTES") ?? "") bytes"
      )
    }
    let offsets: String? = decrease(of: "OFFSETS_RETENTION_MINUTES", default: 10_080).map {
      "Kafka will DELETE the offsets of an idle consumer group after \(Self.time($0.to)) instead of \(Self.time($0.from))."
    }
    return records.map { "Kafka will DELETE \($0), in every topic that does not override this." }
      + [offsets].compactMap(\.self)
  }

  /// What makes a loss more likely, or widens access.
  var others: [String] {
    let risks: [String?] = [
      decrease(of: "MIN_INSYNC_REPLICAS", default: 1).map {
        "A failure can LOSE more records: a write will need \(Self.number($0.to)) instead of \(Self.number($0.from)) replicas."
      },
      decrease(of: "DEFAULT_REPLICATION_FACTOR", default: 1).map {
        "A failure can LOSE more records: a new topic gets \(Self.number($0.to)) instead of \(Self.number($0.from)) replicas."
      },
      isTurnedOn("UNCLEAN_LEADER_ELECTION_ENABLE", default: false)
        ? "A replica that is not in sync can become the leader, and LOSE records." : nil,
      isTurnedOn("DELETE_TOPIC_ENABLE", default: true) ? "Clients will be able to DELETE topics." : nil,
      new.admitsAnybody && !old.admitsAnybody ? "Clients GET ACCESS without an ACL." : nil,
    ]
    let promoted: [Substring] = old.admitsAnybody ? [] : new.superUsers.filter { !old.superUsers.contains($0) }
    return risks.compactMap(\.self) + promoted.map { "\($0) GETS ACCESS to everything, as a super user." }
  }

  private func decrease(of name: String, default value: Double) -> (from: Double, to: Double)? {
    let (before, after): (Double, Double) = (old.limit(name) ?? value.asLimit, new.limit(name) ?? value.asLimit)
    return after < before ? (before, after) : nil
  }

  private func isTurnedOn(_ name: String, default value: Bool) -> Bool {
    !(old.isOn(name) ?? value) && new.isOn(name) ?? value
  }

  private static func number(_ value: Double) -> String { Int(exactly: value)?.description ?? value.description }

  private static func time(_ minutes: Double) -> String {
    if minutes.isInfinite { return "an unlimited time" }
    let units: [(minutes: Double, name: String)] = [(1_440, "day"), (60, "hour")]
    let unit: (minutes: Double, name: String) =
      units.first { minutes.truncatingRemainder(dividingBy: $0.minutes) == 0 } ?? (1, "minute")
    return "\(number(minutes / unit.minutes)) \(unit.name)\(minutes == unit.minutes ? "" : "s")"
  }
}

extension Double {
  /// A negative limit is none.
  fileprivate var asLimit: Double { self < 0 ? .infinity : self }
}

extension ComposeFile {
  /// A value that isn't a number, such as a variable, counts as 0.
  fileprivate func limit(_ name: String) -> Double? { setting(name).map { (Double($0) ?? 0).asLimit } }

  /// Kafka ignores the case (parseType in ConfigDef.java).
  fileprivate func isOn(_ name: String) -> Bool? { setting(name).map { $0.lowercased() == "true" } }

  /// In minutes.
  fileprivate var retention: Double {
    limit("LOG_RETENTION_MS").map { $0 / 60_000 } ?? limit("LOG_RETENTION_MINUTES")
      ?? (limit("LOG_RETENTION_HOURS") ?? 168) * 60
  }

  fileprivate func hasPolicy(_ name: String) -> Bool {
    (setting("LOG_CLEANUP_POLICY") ?? "delete").bytewise.contains(name)
  }

  fileprivate var superUsers: [Substring] { setting("SUPER_USERS")?.bytewise.split(separator: ";") ?? [] }

  fileprivate var admitsAnybody: Bool {
    setting("AUTHORIZER_CLASS_NAME") == nil || superUsers.contains { $0.bytewise.contains("ANONYMOUS") }
      || isOn("ALLOW_EVERYONE_IF_NO_ACL_FOUND") == true
  }
}
