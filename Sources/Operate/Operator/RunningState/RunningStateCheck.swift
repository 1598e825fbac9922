import AWS
import Operations
import Platform
import Text

/// Refuses rendered files unless the cluster is in their state, or in one that `render` has checked them against.
///
/// The volumes' tag is set before a roll restarts the first broker, and misses changes by hand. So if it doesn't fit, the nodes decide.
struct RunningStateCheck: Planning {
  let draft: Draft

  private var rendered: Requirements { Requirements(cluster.dataVolume.requirements) }

  /// The instances of the brokers that the files have.
  private var members: [(broker: Int, member: Member)] {
    cluster.brokers.flatMap { broker in draft.inventory.members(of: broker).map { (broker, $0) } }
  }

  func run() throws {
    if cluster.dataVolume.mustExist && !draft.inventory.hasVolumesOrInstances {
      throw Failure(
        "these files continue a cluster that has grown or is migrating, and cannot start a new one. To get its data back, run "
          + "\(context.script) restore. For a new cluster, remove this directory and render again."
      )
    }
    let tags: [Requirements] = Set(cluster.brokers.flatMap(draft.inventory.dataVolumes).compactMap(\.requirements))
      .sorted().map(Requirements.init)
    if tags.isEmpty { try checkNodes(tag: nil) }
    for tag in tags where !fits(tag) { try checkNodes(tag: tag) }
  }

  private func fits(_ state: Requirements) -> Bool {
    (["\(rendered)"] + cluster.dataVolume.checkedRequirements).contains { glob($0[...], matches: "\(state)"[...]) }
  }

  private func checkNodes(tag: Requirements?) throws {
    let running: [(broker: Int, member: Member)] = members.filter(\.member.isRunning)
    var silent: [Int] = []
    for (broker, member) in running {
      let answer: ProcessResult = try context.nodes.call(.printRunningComposeFile, on: member.instance)
      if answer.isSuccess && !answer.outputText.lines.isEmpty {
        try check(try state(of: broker, running: ComposeFile(answer.outputText), tag: tag), of: "broker \(broker)")
      } else {
        silent.append(broker)
      }
    }
    switch tag {
    case nil where silent.count == running.count: try checkNewestUserData()
    case let tag? where silent.count == running.count:
      let volumes: [ID<EBSVolume>] = draft.inventory.dataVolumes.filter { $0.volume.requirements == "\(tag)" }.map(
        \.volume.id
      )
      try check(tag, of: "the data on \(volumes.joined(by: " "))")
    case let tag? where !silent.isEmpty:
      draft.plan.note(
        "The tag kafka-requires is \(tag), and broker \(silent.joined(by: " ")) cannot show whether it has run with those settings."
      )
      draft.plan.ask("Continue as if it had not? If unsure, answer no.")
    default: break
    }
  }

  /// A restart may have upgraded the broker since its launch, so only a later release is certain.
  private func checkNewestUserData() throws {
    guard
      let (broker, member) = members.max(by: {
        ($0.member.instance.launchTime, $0.broker) < ($1.member.instance.launchTime, $1.broker)
      }),
      let file: ComposeFile = try context.userData(of: member.id).composeFile(of: broker)
    else { return }
    let (state, subject): (Requirements, String) = (
      try state(of: broker, running: file, tag: nil), "the user-data of \(member.id)"
    )
    if fits(state) { return }
    if rendered.line.lexicographicallyPrecedes(state.line) { throw try refusal(of: state, of: subject) }
    draft.plan.note(
      "No node responds, and \(subject) \(state.mismatch(with: rendered)). render has not checked that change."
    )
    draft.plan.ask("Do the brokers already run the settings of the rendered files? If unsure, answer no.")
  }

  private func state(of broker: Int, running file: ComposeFile, tag: Requirements?) throws -> Requirements {
    let own: ComposeFile = try context.files.composeFile(of: broker)
    return Requirements { field in
      // A migration or a growth changes the data before it changes the compose files. Only a ZooKeeper ensemble is changed by hand.
      if let tag, field == .metadata || field == .quorum && (tag[.metadata] != "zookeeper" || file.quorum != own.quorum)
      {
        return tag[field]
      }
      // A compose file shows less than the profile, such as no release for an image of the user's own.
      let value: String? = file[field] == own[field] ? rendered[field] : file[field]
      // The only static quorum that can become dynamic is a single broker's.
      return field == .quorum ? value ?? "\(broker)" : value
    }
  }

  private func check(_ state: Requirements, of subject: String) throws {
    if fits(state) { return }
    guard fits(Requirements { $0 == .security ? rendered[$0] : state[$0] }) else {
      throw try refusal(of: state, of: subject)
    }
    // The stages exist so that old and new brokers can talk to each other, which they need not if none runs.
    for member in draft.inventory.members where member.instance.state != .stopped {
      if try context.nodes.call(.isBrokerStopped, on: member.instance).isSuccess { continue }
      context.console.log(
        "To change the security of all nodes at once, first stop Kafka on each: \(context.script) shell BROKER sudo kafka-node stop"
      )
      throw try refusal(of: state, of: subject)
    }
    let (old, new): (String, String) = (state[.security] ?? "", rendered[.security] ?? "")
    draft.plan.note("No broker is running, so security changes all at once: \(old) → \(new).")
    if old != "off" && new != "on" { draft.addRisk("Clients GET ACCESS without an ACL.") }
  }

  private func refusal(of state: Requirements, of subject: String) throws -> Failure {
    try FittingCommit(of: .state(state), in: context).map { context.console.log($0.advice) }
    return Failure(
      "\(subject) \(state.mismatch(with: rendered)), and render has not checked that change. Nothing was changed. Get the output directory "
        + "that was last deployed, from git or from the person who deployed it. Then render over that directory, without --not-launched. "
        + "If it is lost, see \"The output directory is lost\" in docs/recover.md."
    )
  }
}
