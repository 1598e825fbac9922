import AWS
import Operations
import Platform
import Text

/// Says what to do about each broker.
///
/// It suggests `replace` only for a broker that is known to be down.
struct BrokerAdvice {
  /// An instance that was launched or started less than this many hours ago may still be booting.
  static let bootHours: Int = 2

  let survey: Survey
  let context: Context

  private var inventory: Inventory { survey.inventory }
  private var script: String { context.script }
  private var stillBooting: String {
    "It is still booting, which takes several minutes. Wait, then run \(script) status again"
  }

  /// Empty for a broker that needs nothing.
  func lines(for broker: Int, in condition: BrokerCondition) throws -> [String] {
    let causes: [String] = onStuckVolumes(of: broker)
    if !causes.isEmpty { return causes }
    let instances: [ID<Instance>] = inventory.members(of: broker).map(\.id)
    if instances.count > 1 {
      return ["It has more than one instance: \(instances.joined(by: " ")). Terminate those without its data volume"]
    }
    if condition.report?.isUp != true, let line: String = onMissingVolume(of: broker, on: condition.member) {
      return [line]
    }
    switch condition {
    case .noInstance: return [onMissingInstance(of: broker)]
    case .awaitingVolume: return [onDownBroker(broker, hasInstance: false)]
    case .unreachable(let member, let error): return try onUnreachable(member.instance, of: broker, error: error)
    case .reported(_, let report): return on(report, of: broker)
    case .notRunning(let member):
      return switch member.instance.state {
      case .stopped: ["Run \(script) start"]
      case .pending: [stillBooting]
      default: ["Wait for the instance to change its state"]
      }
    }
  }

  /// On a failed host, a volume can stay attached for hours (EC2 user guide, "Delayed instance termination").
  func onStuckVolumes(of broker: Int) -> [String] {
    inventory.dataVolumes(of: broker).compactMap { volume in
      guard let instance: ID<Instance> = volume.instance, inventory.terminating.contains(instance) else { return nil }
      return
        "\(volume.id) is still attached to \(instance), which is shutting down. If that lasts more than 10 minutes, run: "
        + "aws ec2 detach-volume --region \(context.region) --force --volume-id \(volume.id)"
    }
  }

  private func onMissingVolume(of broker: Int, on member: Member?) -> String? {
    let volumes: [EBSVolume] = inventory.dataVolumes(of: broker)
    if let member, member.disk == nil, volumes.contains(where: { $0.instance == nil }),
      member.instance.zone != volumes[0].zone
    {
      return
        "The instance is in \(member.instance.zone), but its data volume is in \(volumes[0].zone). \(onReplacing(broker))"
    }
    guard volumes.isEmpty, inventory.restoreVolumes.contains(where: { $0.tag.broker == broker && $0.tag.role == .new })
    else { return nil }
    return
      "It waits for its restored volume, which \(script) restore gives it in turn. Do not tag or attach the volume yourself"
  }

  private func on(_ report: NodeReport, of broker: Int) -> [String] {
    var disks: [String] = []
    if report.isDataVolumeNearlyFull {
      disks.append("The data volume is nearly full. Increase data.volume.size, render, and run \(script) launch")
    }
    if report.isRootVolumeNearlyFull {
      disks.append(
        "The root volume is nearly full. To delete unused images, run \(script) shell \(broker) sudo docker image prune -af"
      )
    }
    if !disks.isEmpty { return disks }
    if report.isBooting { return [stillBooting] }
    if report.isDown { return [onDownBroker(broker, hasInstance: true)] }
    // A report that can't be understood is no sign of health.
    if report.hasStaleCertificates || !report.isUp { return ["Run \(script) shell \(broker) sudo kafka-node status"] }
    return report.failedService.map { ["For details, run \(script) logs \(broker) \($0)"] } ?? []
  }

  private func onDownBroker(_ broker: Int, hasInstance: Bool) -> String {
    if inventory.dataVolumes(of: broker).isEmpty { return "No data volume found. \(onLostVolume(of: broker))" }
    return hasInstance
      ? "Run \(script) shell \(broker) sudo kafka-node status"
      : "Wait until an instance in its zone attaches the data volume, then run \(script) status again"
  }

  private func onMissingInstance(of broker: Int) -> String {
    if survey.untagged.contains(where: { $0.broker ?? broker == broker }) {
      "Its instance lacks the cluster's tags. Add them as shown below"
    } else if survey.formerInstances.contains(where: { $0.broker == broker }) {
      "Its instance has no usable data volume, as shown below"
    } else if !inventory.strayMembers.isEmpty {
      "It needs an instance in \(inventory.dataZone(of: broker) ?? "its zone"). Terminate the instance that is in the wrong zone, as shown below"
    } else if context.cluster.launch.needsOwnGroup {
      "Check the capacity and the activity history of your Auto Scaling group. If there is no group yet, run \(script) launch"
    } else {
      "Run \(script) launch"
    }
  }

  /// Kafka doesn't depend on Systems Manager or SSH, so the broker may be healthy.
  private func onUnreachable(_ instance: Instance, of broker: Int, error: String) throws -> [String] {
    let cause: String = "Neither Systems Manager nor SSH can reach it: \(error)"
    let access: String =
      (instance.profile != nil
        ? "Check that its IAM role allows Systems Manager and that it has outbound internet access"
        : "It has no IAM role: attach one that allows Systems Manager, or open port 22")
      + ". Then run \(script) status again"
    if Pattern("AccessDenied|Throttling|RequestLimit").matches(error) {
      return [
        cause,
        "AWS refused the request, which says nothing about the broker. Fix that error, then run \(script) status again",
      ]
    }
    if survey.registeredBrokers.contains(broker) {
      return [cause, "Another broker reports that it is up, so leave it running. \(access)"]
    }
    switch try Lookup({ try context.aws.statusChecks(of: instance.id) }) {
    case .known(let checks) where checks.contains(.impaired):
      return [cause, "It fails EC2's status checks. \(onReplacing(broker))"]
    case .known(let checks) where checks.contains(.initializing): return [cause, stillBooting]
    case .known: break
    case .unknown(let error): context.console.log(error.message)
    }
    if survey.registeredBrokers.isEmpty { return [cause, "Kafka may be healthy, so leave it running. \(access)"] }
    guard instance.launchTime.hours(before: context.effects.clock.now) < Self.bootHours else {
      return [cause, "The other brokers do not see it, so it is down. \(onReplacing(broker))"]
    }
    return [cause] + (try bootError(of: instance.id)) + [
      "The other brokers do not see it. It started recently, and may still be booting. \(access)"
    ]
  }

  private func onReplacing(_ broker: Int) -> String {
    let unseen: [Int] = context.cluster.brokers.filter { $0 != broker && !survey.registeredBrokers.contains($0) }
    if unseen.isEmpty { return "Run \(script) replace \(broker)" }
    return survey.registeredBrokers.isEmpty
      ? "No node reports on the other brokers. If your clients fail, see \"A lost majority\" in docs/recover.md. Otherwise run \(script) replace \(broker)"
      : "No node sees broker \(unseen.joined(by: ", ")) either, so replace would only wait. See \"A lost majority\" in docs/recover.md"
  }

  func onLostVolume(of broker: Int) -> String {
    inventory.brokersWithoutVolume.count > 1
      ? "Another broker has none either. See \"Two volumes are lost\" in docs/recover.md"
      : "Run \(script) replace \(broker)"
  }

  /// The last error of a boot step, if any, from the serial console, which needs no agent or network.
  func bootError(of instance: ID<Instance>) throws -> [String] {
    switch try Lookup({ try context.aws.consoleOutput(of: instance) }) {
    case .known(let text):
      return Self.bootError(onConsole: text)
    case .unknown(let error):
      context.console.logOnce("Note: cannot read boot errors from the console\(error.code.map { " (\($0))" } ?? "")")
      return []
    }
  }

  static func bootError(onConsole text: String) -> [String] {
    let failure: Pattern = Pattern("kafka-node: step [^ ]* failed: ")
    return text.bytewise.replacing("\r", with: "").lines.filter(failure.matches).suffix(1).map { line in
      "step " + line.bytewise.split(separator: "kafka-node: step ", omittingEmptySubsequences: false).suffix(1).joined()
    }
  }
}
