import AWS
import Operations
import Platform
import Text

/// Checks what was entered in the EC2 console.
///
/// An instance that can't work is an error. A launch template or group that differs is a warning, because the manual runs `prepare`
/// during changes.
struct PasteReview: Sendable, Situated {
  enum Mistake: Sendable, CustomStringConvertible {
    case error(String)
    case warning(String)
    /// A step that repairs the mistake before it.
    case repair(String)

    var isError: Bool { if case .error = self { true } else { false } }

    var description: String {
      switch self {
      case .error(let text): "Error: \(text)"
      case .warning(let text): "Warning: \(text)"
      case .repair(let text): "  - \(text)"
      }
    }
  }

  static let checkbox: String = #""User data has already been base64 encoded""#
  static let unreadable: String = "Without that, the user-data is encoded twice, and cloud-init ignores it."

  let situation: Situation
  let untagged: [UntaggedInstance]
  /// The one that the operator has created, if it exists.
  let securityGroup: ID<SecurityGroup>?
  let subnets: SubnetChoice
  /// The highest that a rendered launch template has.
  let hopLimit: Int

  var advice: InstanceAdvice { InstanceAdvice(survey: Survey(of: inventory), context: context) }

  init(of situation: Situation, untagged: [UntaggedInstance], securityGroup: ID<SecurityGroup>?) throws {
    (self.situation, self.untagged, self.securityGroup) = (situation, untagged, securityGroup)
    subnets = SubnetChoice(in: situation)
    hopLimit = try situation.context.files.hopLimit(of: situation.cluster)
  }

  /// What it has found until a request fails still counts.
  func collect(into mistakes: inout [Mistake]) throws {
    let all: [Instance] = inventory.members.map(\.instance) + untagged.map(\.instance)
    let names: [String] = Set(all.compactMap(\.autoScalingGroup) + cluster.nodes.map(\.group)).sorted()
    let found: [AutoScalingGroup?] = try names.concurrentMap(limit: 8) { name in
      try context.unlessDenied(checking: "Auto Scaling groups") { try context.aws.autoScalingGroup(named: name) } ?? nil
    }
    let groups: [String: AutoScalingGroup] = Dictionary(uniqueKeysWithValues: zip(names, found)).compactMapValues(
      \.self
    )
    mistakes += try cluster.templateNodes.concurrentMap(limit: 8) { try self.mistakes(inTemplateOf: $0, among: groups) }
      .joined()
    for (name, group) in groups.sorted(by: { $0.key < $1.key }) {
      mistakes += try self.mistakes(in: group, named: name)
    }
    mistakes += missingTags
    mistakes += try inventory.members.filter { $0.broker.map(cluster.brokers.contains) != false }
      .concurrentMap(limit: 8) { try InstanceReview(of: $0, in: self).mistakes() }.joined()
  }

  private var missingTags: [Mistake] {
    let unnamed: [UntaggedInstance] =
      cluster.hasSharedTemplate
      ? [] : inventory.members(of: nil).map { UntaggedInstance(instance: $0.instance, broker: nil) }
    return (untagged + unnamed).map { found in
      let volume: ID<EBSVolume>? = found.instance.volume(at: cluster.dataVolume.device)
      return .error(
        "\(found.instance.id) lacks the cluster's tags, by which this script and the nodes' policy find it. Add the tags as an administrator: "
          + advice.taggingCommand(for: found.instance.id, of: found.broker, volume: volume)
      )
    }
  }

  private var roleRisk: String {
    "every container can use the instance role\(cluster.authority == nil ? "" : ", and read the key of the CA")"
  }
  var hopLimitRisk: String { "With a higher one, \(roleRisk)." }
  /// The hop limit applies only to the request for a token (EC2 API reference, InstanceMetadataOptionsRequest).
  var tokenRisk: String { "If tokens are optional, \(roleRisk), whatever the hop limit." }

  func isUnreadable(_ userData: UserData) -> Bool {
    userData.secondEncoding.map { $0 == .withLineBreak || !cluster.launch.decodesUserData } ?? false
  }

  /// Has the name of the cluster's own group as long as that doesn't exist.
  func securityGroups(missingFrom present: [ID<SecurityGroup>]) -> [String] {
    let own: [String] = cluster.network.securityGroups
    return (own.isEmpty ? [securityGroup?.description ?? cluster.securityGroupName] : own).filter {
      !present.contains(ID($0))
    }
  }
}
