import Operations
import AWS

/// What a command, or a part of one, does once its plan is approved.
typealias Work = (Execution) throws -> Void

/// A command that changes the cluster.
///
/// Under the lock it plans, has the plan approved, applies it, and verifies the result.
protocol ChangingCommand: Command {
  var needs: Needs { get }

  /// Runs the checks, and adds to `draft.plan`. It changes nothing.
  func plan(in draft: Draft) throws -> Work
}

/// What a command requires of the cluster.
struct Needs: Sendable {
  /// The kinds of ownership that need no question.
  var trusted: [Classification.Ownership] = [.own, .found]
  /// The kinds of ownership that are enough without a terminal, unless `--yes` would also answer all further questions.
  var unattended: [Classification.Ownership] = [.pasted, .similar]
  var acceptsStoppedCluster: Bool = false
  var acceptsInterruptedRestore: Bool = false
  /// Whether it leaves alone a resource that only has one of the cluster's names.
  ///
  /// Otherwise such a one is an error.
  var acceptsUnrelatedResources: Bool = false
  /// Whether the rendered files must fit the running cluster.
  var checksFiles: Bool = true
  /// Whether it gives a new `cluster_id` to resources that were launched without one.
  var addsClusterID: Bool = false
  /// Whether the history says that the cluster was launched, even if it has not run.
  var recordsLaunch: Bool = true
  /// Whether the history gets the unused volumes that look like the cluster's, which then count as proven.
  ///
  /// Only the commands that create the first volumes need that: one may have been interrupted before it recorded a volume.
  var adoptsVolumes: Bool = false
}

extension ChangingCommand {
  var needs: Needs { Needs() }

  func run(in context: Context) throws -> Int32 {
    var differs: Bool = false
    try ClusterLock.hold(in: context) {
      let draft: Draft = try Draft(in: context, needs: needs)
      defer { draft.cleanUp() }
      let work: Work = try plan(in: draft)
      differs = draft.plan.hasDifferences
      try draft.approve().map(work)
    }
    return differs && context.options.contains(.check) ? 1 : 0
  }
}
