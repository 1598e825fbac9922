import Catalog
import Change
import Cluster
import Diagnostics
import State
import YAML

/// A cluster with the previous state that it was resolved against.
struct ResolvedProfile {
  let cluster: Cluster
  /// The previous render; nil if it is not compared.
  let state: PreviousState?
  let carryover: Carryover

  /// Resolves a profile, or returns nil if it has errors.
  ///
  /// The state is loaded as soon as the cluster's name is known.
  init?(
    _ profile: Pipeline.Document,
    for purpose: Pipeline.Purpose,
    loadState: (String) -> PreviousState?,
    into diagnostics: inout DiagnosticCollector
  ) {
    // Keep each profile's errors separate, so that one run reports the errors of all profiles.
    var found = profile.diagnostics
    var route: UpgradeRoute?
    var state: PreviousState?
    defer {
      route?.report(isDraft: state?.replacedDraft != nil, into: &diagnostics)
      diagnostics.append(contentsOf: found.sortedByLocation)
    }
    var carryover = Carryover.forPasting
    let load = { (name: String, isDraft: Bool) in
      state = loadState(name).map { isDraft ? $0.forDraft : $0 }
      if let state, purpose != .paste || state.deployment != nil { carryover = state.carryover }
      return carryover
    }
    guard let tree = profile.tree, let cluster = Cluster.resolve(tree, carryover: load, into: &found) else {
      // A distant release often rejects settings that the running one needs. The route says when to change them.
      if let deployment = state?.deployment ?? state?.replacedDraft,
        let release = profile.tree?.mapping?["release"]?.scalar.flatMap({ Release.named($0.text) })
      {
        route = UpgradeRoute(from: deployment, toNewer: release)
      }
      return nil
    }
    self.cluster = cluster
    self.state = state
    self.carryover = carryover
  }

  /// Warns if the cluster uses the name of a built-in profile.
  ///
  /// The warning appears only on the first render, because a running cluster cannot be renamed.
  func checkName(into diagnostics: inout DiagnosticCollector) {
    guard case .absent = state?.content, cluster.explicitClusterID == nil, Cluster.shippedNames.contains(cluster.name)
    else {
      return
    }
    diagnostics.warning(
      .sharedName,
      "`\(cluster.name)` is the name of an example profile; two clusters with the same name in one AWS account can "
        + "claim each other's volumes",
      at: cluster.location,
      help: "choose another name"
    )
  }

  /// Warns if the previous render used `--upstream`, for a render that doesn't.
  ///
  /// The nodes would lose the settings from the upstream compose file, such as retention.
  func checkDroppedUpstream(into diagnostics: inout DiagnosticCollector) {
    guard let name = state?.deployment?.manifest.settings["upstream"]?.mapping?["name"]?.scalar?.text else { return }
    diagnostics.warning(
      .upstreamGone,
      "the previous render used `\(name)`; without `--upstream`, the nodes lose that file's settings",
      at: cluster.location,
      help: "pass the file again with `--upstream FILE`"
    )
  }
}
