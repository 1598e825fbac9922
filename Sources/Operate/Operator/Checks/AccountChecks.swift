import AWS
import Operations
import Platform
import Text

/// Checks the account's quotas, network and keys before brokers get new instances.
///
/// Only a problem that is certain to fail the launch is an error, and a check that can't be made is skipped.
struct AccountChecks: Sendable {
  enum Finding: Sendable, Hashable, CustomStringConvertible {
    case error(String)
    case warning(String)

    var isError: Bool { if case .error = self { true } else { false } }

    var description: String {
      switch self {
      case .error(let text): "error: \(text)"
      case .warning(let text): "warning: \(text)"
      }
    }
  }

  /// What it has found until a request fails still counts.
  private typealias Check = (name: String, run: @Sendable (inout [Finding]) throws -> Void)

  /// The standard instance families share one vCPU quota (EC2 user guide, "On-Demand Instance quotas").
  private static let quotaCode: String = "L-1216C47A"
  private static let standardType: String = "^[acdhimrtz][0-9]"

  let situation: Situation
  /// Those that get new instances.
  let nodes: [ClusterDescription.Node]
  /// One for each of the nodes.
  private let types: [String]
  private let typeDetails: Once<[InstanceType]> = Once()

  var context: Context { situation.context }
  var cluster: ClusterDescription { situation.cluster }
  var aws: AWSClient { context.aws.attempting(times: 2) }

  /// Whether a node has no instance of its type yet.
  private let needsCapacity: Bool

  /// Prints the findings about these nodes' new instances, and throws if one is an error.
  static func run(for nodes: [ClusterDescription.Node], in draft: Draft) throws {
    let context: Context = draft.context
    // An instance without a broker is still booting.
    if nodes.isEmpty || !draft.inventory.members(of: nil).isEmpty { return }
    let types: [String] = try nodes.map(context.files.instanceType)
    let needsCapacity: Bool = zip(nodes, types).contains { node, type in
      draft.inventory.members(of: node.broker).map(\.instance.type) != [type]
    }
    if needsCapacity {
      draft.allowReading(forSeconds: 5)
      draft.plan.note(
        draft.cluster.resources.cost.map { "The cluster costs \($0)." }
          ?? "The monthly cost is unknown; run kafka-cloud-init plan to see which prices are missing."
      )
    }
    let findings: [Finding] = try Self(
      situation: draft.situation,
      nodes: nodes,
      types: types,
      needsCapacity: needsCapacity
    ).findings()
    for finding in findings { context.console.logOnce("\(finding)") }
    if findings.contains(where: \.isError) {
      throw Failure(
        "Nothing was \(context.command == .prepare ? "changed" : "launched"). Fix the errors above and run \(context.script) \(context.command.rawValue) again."
      )
    }
    if context.command == .launch, context.console.isInteractive,
      findings.contains(where: { "\($0)".bytewise.hasPrefix("warning: subnet-") })
    {
      draft.plan.ask(
        "A subnet has no outbound internet access, so its nodes need a proxy or mirrors to start. Launch anyway?"
      )
    }
    if !findings.isEmpty { draft.allowReading(forSeconds: Draft.longReading) }
    if try SessionPlugin.version(in: context.effects) == nil {
      context.console.logOnce(
        "note: \(context.script) tunnel, ui and shell need the Session Manager plugin: \(SessionPlugin.page)"
      )
    }
  }

  private func findings() throws -> [Finding] {
    let capacity: [Check] = [
      ("instance type", checkOfferings), ("account plan", checkPlan), ("vCPU quota", checkQuota),
    ]
    let checks: [Check] =
      (needsCapacity ? capacity : []) + [
        ("outbound access", checkOutboundAccess), ("hosted zone", checkHostedZone), ("DNS", checkDNS),
        ("Docker range", checkDockerRanges),
      ] + cluster.resources.volumeKeys.map { key in ("EBS key", { try check(volumeKey: key, into: &$0) }) }
    let results: [(findings: [Finding], note: String?)] = try checks.concurrentMap { name, run in
      var findings: [Finding] = []
      do {
        try run(&findings)
        return (findings, nil)
      } catch  where error is AWSError || error is Failure {
        return (findings, "note: skipped the \(name) check: \(Console.message(of: error).lastLine)")
      }
    }
    results.compactMap(\.note).forEach(context.console.logOnce)
    return results.flatMap(\.findings).uniqued(by: \.self)
  }

  /// RunInstances fails with Unsupported in a zone that does not offer the type (EC2 API reference, "Error codes").
  @Sendable private func checkOfferings(into findings: inout [Finding]) throws {
    let offered: [String: [String]] = try aws.zones(offering: Set(types).sorted())
    for (node, type) in zip(nodes, types) {
      let zones: [String] = offered[type] ?? []
      if zones.contains(where: { $0 == node.zone ?? $0 }) { continue }
      let alternative: String = zones.isEmpty ? "" : ", or use these zones: \(zones.joined(by: " "))"
      findings.append(
        .error("\(type) is not offered in \(node.zone ?? context.region). Change instance.type\(alternative)")
      )
    }
  }

  private func details() throws -> [InstanceType] {
    try typeDetails.value { try aws.instanceTypes(named: Set(types).sorted()) }
  }

  /// The AWS Free plan allows only free-tier instance types (github.com/aws-samples/eks-workshop-v2/issues/1644).
  @Sendable private func checkPlan(into findings: inout [Finding]) throws {
    guard try aws.isOnFreePlan() else { return }
    let paid: [String] = try details().filter { !$0.isInFreeTier }.map(\.name)
    if paid.isEmpty { return }
    findings.append(
      .error(
        "Account \(context.account) is on the Free plan, which does not allow \(paid.joined(by: " ")). Set instance.type to m7i-flex.large, "
          + "or upgrade: aws freetier upgrade-account-plan --region us-east-1 --account-plan-type PAID"
      )
    )
  }

  @Sendable private func checkQuota(into findings: inout [Finding]) throws {
    let (quota, standard): (Int, Pattern) = (try aws.ec2Quota(code: Self.quotaCode), Pattern(Self.standardType))
    let needed: Int = try details().filter { standard.matches($0.name) }.reduce(0) { sum, type in
      sum + type.vCPUs * types.count { $0 == type.name }
    }
    let replaced: [ID<Instance>] = situation.inventory.members(ofAny: nodes.map(\.broker)).map(\.id)
    let used: Int = try aws.instances(in: [.pending, .running])
      .filter { $0.isOnDemand && standard.matches($0.type) && !replaced.contains($0.id) }
      .reduce(0) { $0 + $1.vCPUs }
    guard needed > 0, used + needed > quota else { return }
    findings.append(
      .error(
        "The brokers need \(needed) vCPUs, but the quota in \(context.region) is \(quota), with \(used) in use. Request an increase: "
          + "aws service-quotas request-service-quota-increase --region \(context.region) --service-code ec2 --quota-code \(Self.quotaCode) "
          + "--desired-value \(used + needed)"
      )
    )
  }

  /// EBS can't create or attach a volume whose KMS key is unusable (KMS developer guide, "How unusable KMS keys affect data keys").
  private func check(volumeKey named: String?, into findings: inout [Finding]) throws {
    let name: ID<KMSKey> = try named.map(ID.init) ?? aws.defaultEBSKey()
    if name.description.bytewise.hasSuffix("alias/aws/ebs") { return }
    let key: KMSKey = try aws.key(name)
    guard key.isCustomerManaged else { return }
    let options: String = "--region \(context.region) --key-id \(key.arn)"
    switch key.keyState {
    case .disabled:
      findings.append(.error("The EBS key \(key.arn) is disabled. Enable it: aws kms enable-key \(options)"))
    case .pendingDeletion, .pendingImport:
      findings.append(
        .error("The EBS key \(key.arn) is in state \(key.keyState.rawValue). Set data.volume.kms_key to another key.")
      )
    case .enabled, .unknown: break
    }
    if named == nil && cluster.dataVolume.isClaimed && situation.inventory.dataVolumes.isEmpty {
      findings.append(
        .warning(
          "The account's default EBS key is customer managed, and the nodes' roles may be unable to attach volumes with it. "
            + "Set data.volume.kms_key to \(key.arn) or to alias/aws/ebs."
        )
      )
    }
    // The key policy can allow the role without naming it (Auto Scaling user guide, "Required AWS KMS key policy").
    let role: String = "AWSServiceRoleForAutoScaling"
    guard cluster.launch.createsGroups || cluster.launch.needsOwnGroup,
      try !aws.permissions(on: ID(key.arn)).contains(where: { $0.bytewise.contains(role) })
    else { return }
    findings.append(
      .warning(
        """
        No key policy or grant explicitly gives \(role) access to \(key.arn), so Auto Scaling may be unable to launch instances. \
        Run these (the first fails if the role exists):
          aws iam create-service-linked-role --region \(context.region) --aws-service-name autoscaling.amazonaws.com
          aws kms create-grant \(options) --grantee-principal \
        arn:\(context.partition):iam::\(context.account):role/aws-service-role/autoscaling.amazonaws.com/\(role) --operations Encrypt Decrypt \
        ReEncryptFrom ReEncryptTo GenerateDataKey GenerateDataKeyWithoutPlaintext DescribeKey CreateGrant
        """
      )
    )
  }
}
