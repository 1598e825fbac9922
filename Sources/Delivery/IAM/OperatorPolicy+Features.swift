import Catalog
import Cluster
import Services
import Text
package import YAML

/// The statements that only some clusters need.
extension OperatorPolicy {
  /// A kind of resource that a cluster may have; the raw value is the `Sid` of its first statement.
  package enum Feature: String, CaseIterable, Sendable {
    case stack = "Stack"
    case groups = "AutoScaling"
    case securityGroup = "SecurityGroup"
    case interfaces = "NetworkInterfaces"
    case roles = "Roles"
    case dns = "DNS"
    case alarms = "Alarms"
    case backup = "Backup"
    case authorityKey = "CAKey"

    func isUsed(by cluster: Cluster) -> Bool {
      switch self {
      case .stack: cluster.delivers(.cloudformation)
      case .groups: cluster.hasGroups || cluster.isPastedIntoGroups
      case .securityGroup: cluster.createsSecurityGroup
      case .interfaces: cluster.tracksResources && cluster.nodes.contains { $0.address != nil }
      case .roles: cluster.createsIAMRoles
      case .dns: cluster.managedZone != nil || cluster.scriptWritesDNSRecords
      case .alarms: cluster.alarmReceiver != nil
      case .backup: cluster.backupDays != nil
      case .authorityKey: cluster.caKeyAlias != nil
      }
    }

    /// The resource types in CloudFormation and Terraform that show that the feature was deployed.
    private var resourceTypes: [String] {
      switch self {
      case .stack, .groups: []
      case .securityGroup: ["AWS::EC2::SecurityGroup", "aws_security_group"]
      case .interfaces: ["AWS::EC2::NetworkInterface", "aws_network_interface"]
      case .roles: ["AWS::IAM::InstanceProfile", "aws_iam_instance_profile"]
      case .dns: ["AWS::Route53::HostedZone", "aws_route53_zone"]
      case .alarms: ["AWS::CloudWatch::Alarm", "aws_cloudwatch_metric_alarm"]
      case .backup: ["AWS::DLM::LifecyclePolicy", "aws_dlm_lifecycle_policy"]
      case .authorityKey: ["AWS::KMS::Key", "aws_kms_key"]
      }
    }

    /// The features of the previous render.
    ///
    /// Its policy lists them. Earlier versions of this program wrote none, so the template and the module are searched too.
    package static func all(inPolicy policy: YAMLNode?, cloudFormation: YAMLNode?, terraform: [YAMLNode]) -> Set<
      Feature
    > {
      let names = (policy?.mapping?["Statement"]?.sequence ?? []).compactMap { $0.mapping?["Sid"]?.scalar?.text }
      let resources = cloudFormation?.mapping?["Resources"]?.mapping?.entries ?? []
      var types = Set(resources.compactMap { $0.value.mapping?["Type"]?.scalar?.text })
      for module in terraform { types.formUnion((module.mapping?["resource"]?.mapping?.entries ?? []).map(\.key)) }
      return Set(allCases.filter { names.contains($0.rawValue) || !types.isDisjoint(with: $0.resourceTypes) })
    }
  }

  func statements(of feature: Feature) -> [YAMLNode] {
    let name = feature.rawValue
    switch feature {
    case .stack: return stack(name)
    case .groups: return groups(name)
    case .securityGroup:
      let actions = [
        "ec2:AuthorizeSecurityGroup*", "ec2:CreateSecurityGroup", "ec2:DeleteSecurityGroup",
        "ec2:ModifySecurityGroupRules", "ec2:RevokeSecurityGroup*", "ec2:UpdateSecurityGroupRule*",
      ]
      return [allow(name, actions, on: [arn("ec2", "*")])]
    case .interfaces:
      let actions = ["ec2:CreateNetworkInterface", "ec2:DeleteNetworkInterface", "ec2:ModifyNetworkInterfaceAttribute"]
      return [allow(name, actions, on: [arn("ec2", "*")])]
    case .roles: return [allow(name, Self.roleActions + ["iam:*InstanceProfile*"], on: roles)]
    case .dns: return [dns(name)]
    case .alarms: return [alarms(name)]
    case .backup: return backup(name)
    case .authorityKey: return [authorityKey(name)]
    }
  }

  private func stack(_ name: String) -> [YAMLNode] {
    let bucket = "arn:\(partition):s3:::kafka-templates-\(cluster.region ?? "*")-${aws:PrincipalAccount}"
    return [
      allow(
        name,
        ["cloudformation:*", "s3:CreateBucket", "s3:GetObject", "s3:ListBucket", "s3:PutObject"],
        on: [arn("cloudformation", "stack/\(cluster.stackName)/*"), bucket, "\(bucket)/*"]
      ),
      // CloudFormation tags some resources only after it has created them.
      allow(
        "StackResources",
        ["ec2:*ManagedPrefixList*", "ec2:CreateTags", "ec2:DeleteTags", "ec2:ModifyVolumeAttribute"],
        on: ["*"],
        if: ["StringEquals": ["aws:CalledViaFirst": "cloudformation.amazonaws.com"]]
      ),
    ]
  }

  private func groups(_ name: String) -> [YAMLNode] {
    [
      allow(
        name,
        ["autoscaling:*"],
        on: [arn("autoscaling", "autoScalingGroup:*:autoScalingGroupName/\(cluster.name)-broker*")]
      ),
      allow(
        "AutoScalingRole",
        ["iam:CreateServiceLinkedRole"],
        on: ["*"],
        if: ["StringEquals": ["iam:AWSServiceName": "autoscaling.amazonaws.com"]]
      ),
    ]
  }

  private static let roleActions = ["iam:*Role", "iam:*RolePolic*", "iam:UpdateRoleDescription"]

  /// The start of the names that CloudFormation generates for roles and instance profiles.
  ///
  /// It shortens the stack's name to fit a role's name into 64 characters, but keeps at least 25 (IdentifierUtils in
  /// github.com/aws-cloudformation/cloudformation-cli-java-plugin).
  private var generatedPrefix: String {
    cluster.stackName.utf8.count > 25 ? "\(cluster.stackName.prefix(25))*" : cluster.stackName
  }

  /// Whether resources can have the names that Terraform and `cluster.sh` choose, instead of generated ones.
  private var hasFixedNames: Bool { cluster.usesAWSCLI || cluster.delivers(.terraform) }

  /// The nodes' roles and instance profiles.
  ///
  /// The patterns are longer than `kafka-orders*`, which would also match the cluster `orders-eu`.
  private var roles: [String] {
    [("role", "Role"), ("instance-profile", "Profile")].flatMap { type, logicalID in
      let generated =
        features.contains(.stack) ? ["\(generatedPrefix)-Broker*", "\(generatedPrefix)-\(logicalID)-*"] : []
      let fixed = hasFixedNames ? [cluster.stackName, "\(cluster.stackName)-broker-*"] : []
      return (generated + fixed).map { iam("\(type)/\($0)") }
    }
  }

  /// Allows managing a hosted zone, and the DNS records of the cluster's domain.
  ///
  /// The condition holds for the other actions, whose requests lack its key. Route 53 deletes only empty zones.
  private func dns(_ name: String) -> YAMLNode {
    let domains = (cluster.managedZone ?? cluster.commonDomain).map { [$0.lowercased(), "*.\($0.lowercased())"] }
    let ofZone = cluster.tracksResources ? ["route53:ChangeTagsForResource", "route53:DeleteHostedZone"] : []
    return allow(
      name,
      ["route53:ChangeResourceRecordSets", "route53:CreateHostedZone", "route53:Get*", "route53:List*"] + ofZone,
      on: ["*"],
      if: domains.map {
        ["ForAllValues:StringLike": ["route53:ChangeResourceRecordSetsNormalizedRecordNames": list($0)]]
      }
        ?? ["Null": ["route53:ChangeResourceRecordSetsNormalizedRecordNames": "true"]]
    )
  }

  private func alarms(_ name: String) -> YAMLNode {
    let topics = (features.contains(.stack) ? ["AlarmTopic-*"] : []) + (hasFixedNames ? ["alarms"] : [])
    return allow(
      name,
      ["cloudwatch:*", "sns:*"],
      on: Alarm.namePatterns.map { arn("cloudwatch", "alarm:\(cluster.stackName)-\($0)") }
        + topics.map { arn("sns", "\(cluster.stackName)-\($0)") }
    )
  }

  private func backup(_ name: String) -> [YAMLNode] {
    var roles: [String] = []
    if features.contains(.stack) { roles.append("role/\(generatedPrefix)-BackupRole-*") }
    if cluster.delivers(.terraform) { roles.append("role/\(cluster.stackName)-backup") }
    // `aws dlm create-default-role` reads the managed policy. If the console created the role, its path is service-role/.
    if cluster.usesAWSCLI {
      roles += ["role/*AWSDataLifecycleManagerDefaultRole", "policy/*/AWSDataLifecycleManager*"]
    }
    return [
      allow(name, ["dlm:*"], on: ["*"]),
      allow("BackupRole", Self.roleActions + (cluster.usesAWSCLI ? ["iam:GetPolicy*"] : []), on: roles.map(iam)),
    ]
  }

  /// Allows managing the CA's KMS key, but no key that has another alias.
  ///
  /// The condition can't require the alias: the key has none while it is created, or after its stack is deleted.
  private func authorityKey(_ name: String) -> YAMLNode {
    allow(
      name,
      [
        "kms:*Alias*", "kms:CancelKeyDeletion", "kms:CreateKey", "kms:EnableKey*", "kms:GetKeyRotationStatus",
        "kms:ListResourceTags", "kms:PutKeyPolicy", "kms:ScheduleKeyDeletion", "kms:TagResource",
        "kms:UpdateKeyDescription",
      ],
      on: ["*"],
      if: ["ForAllValues:StringEquals": ["kms:ResourceAliases": .string("alias/\(cluster.stackName)")]]
    )
  }
}
