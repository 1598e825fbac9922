import Text

/// One expectation from the profile, compared with what was observed on the cluster.
package struct Check: Sendable, Equatable {
  /// The outcome; the raw values appear in the JSON report.
  package enum State: String, Sendable {
    /// The cluster matches the profile.
    case holds
    /// The cluster differs from the profile.
    case fails
    /// The check can't be done from outside the cluster.
    case untold
  }

  /// The subject of the check, such as `host name`.
  ///
  /// This text also identifies the check in the JSON report.
  package let what: String
  /// Where the check applies, such as `broker 2`.
  package let of: String
  package let state: State
  /// The expected value.
  package let planned: String
  /// The observed value.
  package let seen: String
  /// What to do if the check did not pass.
  package let help: String?
  /// Whether a failure persists until someone fixes it.
  var needsManualAction = false

  /// The name of the check in the text report.
  ///
  /// The JSON report uses `what` instead. Don't reword `what`, because scripts match it.
  var title: String {
    what.putting("replicas of", for: "copies of").putting("cluster ID on", for: "cluster id, by")
      .putting("that accept writes", for: "that take writes")
  }

  init(_ what: String, of owner: String, _ state: State, planned: String, seen: String, help: String? = nil) {
    self.what = what
    self.of = owner
    self.state = state
    self.planned = planned
    self.seen = seen
    self.help = state == .holds ? nil : help
  }

  init(_ what: String, of owner: String, _ holds: Bool, planned: String, seen: String, help: String? = nil) {
    self.init(what, of: owner, holds ? .holds : .fails, planned: planned, seen: seen, help: help)
  }
}
