import AWS
import Operations
import Platform
import Text

/// Pulls new container images before a roll stops a broker.
struct ImagePulls {
  private struct Pull {
    let update: BrokerUpdate
    let image: String
    /// Empty for the node's own.
    let platform: String
  }

  private static let denial: String = "not authorized to perform: ecr:|[.]dkr[.]ecr.*403 Forbidden"

  private var pending: [Pull] = []

  mutating func plan(for update: BrokerUpdate, running old: ComposeFile?, in draft: Draft) {
    for entry in update.composeFile.images.subtracting(old?.images ?? []).sorted(by: {
      $0.lexicographicallyPrecedes($1)
    }) {
      draft.plan.add("Before any broker stops, pull \(entry[0]) on the running nodes that need it.")
      pending.append(Pull(update: update, image: entry[0], platform: entry[1]))
    }
  }

  /// Runs before the deployment, so that no launch template gets a wrong image.
  ///
  /// But only the deployment lets the nodes' role read a new repository of Amazon ECR, so such an image waits for a second call.
  mutating func run(isDeployed: Bool, in execution: Execution) throws {
    let console: Console = execution.console
    pending = try pending.filter { pull in
      let broker: Int = pull.update.broker
      console.progress.show("pulling \(pull.image)", of: broker)
      defer { console.progress.enqueue([broker]) }
      guard let error: String = try failure(of: pull, retriesDenial: isDeployed, in: execution) else { return false }
      let isReplaced: Bool = pull.update.action == .replace
      if isReplaced, let difference: String = try hope(for: broker, after: error, in: execution) {
        console.log(
          "Warning: broker \(broker) cannot pull \(pull.image). Continuing, because its new instance gets \(difference). \(error.lines.first ?? "")"
        )
        return false
      }
      if !isDeployed && Pattern(Self.denial).matches(error) { return true }
      console.log(error)
      if isReplaced {
        console.log(
          "A new instance does not get a login that you add to this one. If you are sure that it can pull the image, run "
            + "\(execution.script) launch --no-wait, and \(execution.script) replace \(broker)."
        )
      }
      throw Failure(
        "broker \(broker) cannot pull \(pull.image), so no broker was restarted. The cause is shown above. Fix that, render, and run "
          + "\(execution.script) roll again.\(isDeployed ? " Do this soon: until then, any replacement instance gets that image." : "")"
      )
    }
  }

  /// The error, if the pull fails.
  ///
  /// A broker that is unreachable must still be replaceable.
  private func failure(of pull: Pull, retriesDenial: Bool, in execution: Execution) throws -> String? {
    let (context, broker): (Context, Int) = (execution.context, pull.update.broker)
    // A new IAM policy takes effect with a delay, so try for two minutes.
    var attemptsLeft: Int = retriesDenial ? 24 : 1
    while true {
      let result: ProcessResult? = try execution.inventory.runningMember(of: broker).map {
        try context.nodes.call(.pull(pull.image, platform: pull.platform, for: broker), on: $0.instance)
      }
      let text: String = result.map { ($0.outputText + $0.errorText).withoutFinalLineBreaks } ?? ""
      guard let result, !result.isSuccess, !result.isUnreachable else {
        text.lines.forEach(context.console.log)
        if result?.isSuccess != true {
          context.console.log("Skipped the pull, because broker \(broker) is unreachable.")
        }
        return nil
      }
      attemptsLeft -= 1
      guard attemptsLeft > 0, Pattern(Self.denial).matches(text) else { return text }
      try context.effects.pause(seconds: 5)
    }
  }

  /// What the broker's next instance gets, with which it may be able to pull what the running one can't.
  private func hope(for broker: Int, after error: String, in execution: Execution) throws -> String? {
    let (context, instance): (Context, Instance) = (execution.context, try execution.member(of: broker).instance)
    guard let node: ClusterDescription.Node = context.cluster.node(broker) else { return nil }
    let types: [String] = Set([instance.type, try context.files.instanceType(of: node)]).sorted()
    if try Set(context.aws.instanceTypes(named: types).map(\.isARM)).count > 1,
      !error.bytewise.contains("An image does not exist.")
    {
      return "another architecture"
    }
    if try context.userData(of: instance.id).pullSettings != context.files.userData(of: node).pullSettings {
      return "other settings for Docker, a registry or a proxy"
    }
    let image: String = try context.files.image(of: node)
    if image.isImageID && image != instance.imageID.description { return "another AMI, which can hold credentials" }
    let profile: String = instance.profile?.name ?? ""
    let keepsProfile: Bool =
      context.cluster.resources.instanceProfile.map { $0 == profile }
      ?? profile.bytewise.hasPrefix(context.cluster.launch.stack)
    if error.bytewise.contains(".dkr.ecr") && !keepsProfile { return "another instance profile" }
    return error.bytewise.contains("no space left on device") ? "an empty root volume" : nil
  }
}

extension UserData {
  /// Its ECR registries, and each of the profile's files and keys that mentions Docker, a proxy or CA certificates.
  fileprivate var pullSettings: [String] {
    // Only some packings write our own daemon.json as a file of its own.
    let generated: Pattern = Pattern(
      "^- (path: (/etc/kafka-node/|/usr/sbin/kafka-node|/etc/systemd/[^\n]*/kafka-)|systemctl )|"
        + #"[{]"live-restore": true, "log-driver": "local", "bip": "[^"]*", "default-address-pools": [^]]*[]][}]"#
    )
    let relevant: Pattern = Pattern("docker|proxy|ca.(cert|trust)")
    return lines.compactMap { $0.withoutLeadingSpace.removingPrefix("REGISTRIES=").map(String.init) }
      + entries.filter { !generated.matches($0) && relevant.matches($0.lowercased()) }
  }
}
