import Catalog
package import Cluster
import Text
package import YAML

/// The IAM policy of the person or CI job that runs `cluster.sh`.
///
/// It includes the calls that CloudFormation and Terraform make with the operator's credentials. Resources and condition keys follow
/// the Service Authorization Reference. Some actions are wildcards, to stay within the 6,144 characters of a managed policy.
package struct OperatorPolicy {
  /// The policy's path in the cluster's directory.
  package static let path = "iam/operator.json"

  let cluster: Cluster
  let features: Set<Feature>

  /// The IAM policy document.
  ///
  /// `deployed` lists the features whose resources may still exist, so that the operator can delete them.
  package static func document(of cluster: Cluster, deployed: Set<Feature>) -> YAMLNode {
    let policy = OperatorPolicy(
      cluster: cluster,
      features: deployed.union(Feature.allCases.filter { $0.isUsed(by: cluster) })
    )
    return AccessPolicy.document(
      policy.core + Feature.allCases.filter(policy.features.contains).flatMap(policy.statements)
    )
  }

  /// The statements that every cluster needs.
  private var core: [YAMLNode] {
    let hasOwnTag: YAMLNode = ["StringEquals": ["aws:ResourceTag/\(Tag.clusterKey)": .string(cluster.name)]]
    let parameters = ["/kafka-cloud-init/\(cluster.name)/*"] + [cluster.security?.parameter].compactMap(\.self)
    return [
      allow("Read", reads, on: ["*"]),
      allow(
        "Create",
        [
          "ec2:CreateLaunchTemplate*", "ec2:CreateSnapshot", "ec2:CreateVolume", "ec2:DeleteLaunchTemplate",
          "ec2:ModifyLaunchTemplate", "ec2:RunInstances",
        ],
        on: [arn("ec2", "*")]
      ),
      // Tags decide what the next two statements allow, so other resources must not get them later.
      allow("TagAtCreation", ["ec2:CreateTags"], on: [arn("ec2", "*")], if: ["Null": ["ec2:CreateAction": "false"]]),
      allow(
        "Operate",
        [
          "ec2:AttachVolume", "ec2:CreateTags", "ec2:DeleteTags", "ec2:DetachVolume", "ec2:ModifyVolume",
          "ec2:StartInstances", "ec2:StopInstances", "ec2:TerminateInstances", "ec2-instance-connect:SendSSHPublicKey",
          "ssm:SendCommand", "ssm:StartSession",
        ],
        on: [arn("ec2", "*")],
        if: hasOwnTag
      ),
      allow("DeleteData", ["ec2:DeleteSnapshot", "ec2:DeleteVolume"], on: [arn("ec2", "*")], if: hasOwnTag),
      allow(
        "Documents",
        ["ssm:SendCommand", "ssm:StartSession"],
        on: ["AWS-RunShellScript", "AWS-StartPortForwardingSession", "SSM-SessionManagerRunShell"].map {
          arn("ssm", "document/\($0)")
        }
      ),
      allow("Parameters", ["ssm:*Parameter*", "ssm:*Tags*"], on: parameters.map { arn("ssm", "parameter\($0)") }),
      // Any volume may need this, because the account's default EBS key can be customer managed.
      allow(
        "UseKeys",
        ["kms:CreateGrant", "kms:Decrypt", "kms:Encrypt", "kms:GenerateDataKey*", "kms:ReEncrypt*"],
        on: ["*"],
        if: [
          "StringLike": [
            "kms:ViaService": list((cluster.caKMSKey == nil ? ["ec2"] : ["ec2", "ssm"]).map { "\($0).*" })
          ]
        ]
      ),
      images,
    ] + ownRole
  }

  /// The actions that read, or that continue a session; most accept no resource.
  private var reads: [String] {
    let actions = [
      "ec2:Describe*", "ec2:GetConsoleOutput", "ec2:GetEbsDefaultKmsKeyId", "freetier:GetAccountPlanState",
      "kms:DescribeKey", "kms:GetKeyPolicy", "kms:ListGrants", "servicequotas:GetServiceQuota",
      "ssm:DescribeInstanceInformation", "ssm:DescribeParameters", "ssm:GetCommandInvocation", "ssm:ResumeSession",
      "ssm:TerminateSession", "ssmmessages:OpenDataChannel",
    ]
    return ["autoscaling:Describe*"] + actions + (features.contains(.alarms) ? ["cloudwatch:DescribeAlarms"] : [])
  }

  /// Allows looking up the latest AMI.
  private var images: YAMLNode {
    // A deployed launch template or stack may still refer to the public parameter of another operating system.
    let own = Set(cluster.nodeGroups.compactMap(\.imageParameter)).filter { !$0.bytewise.hasPrefix("/aws/service/") }
    return allow(
      "Images",
      ["ssm:GetParameter*"],
      on: (["/aws/service/*"] + own.sorted()).map { arn("ssm", "parameter\($0)") }
    )
  }

  /// Allows launching instances with the profile's `instance.profile`, whose role can have any name, or with the README's role.
  private var ownRole: [YAMLNode] {
    guard let role = cluster.instanceProfile == nil ? cluster.sessionRole : "*" else { return [] }
    let toEC2: YAMLNode = ["StringLike": ["iam:PassedToService": "ec2.amazonaws.com*"]]
    return [allow("PassRole", ["iam:PassRole"], on: [iam("role/\(role)")], if: toEC2)]
  }

  func allow(_ name: String, _ actions: [String], on resources: [String], if condition: YAMLNode? = nil) -> YAMLNode {
    var statement: Mapping = [
      "Sid": .string(name), "Effect": "Allow", "Action": list(actions), "Resource": list(resources),
    ]
    statement["Condition"] = condition
    return YAMLNode(.mapping(statement))
  }

  func list(_ texts: [String]) -> YAMLNode {
    texts.count == 1 ? .string(texts[0]) : .sequence(texts.map(YAMLNode.string))
  }

  var partition: String { AccessPolicy.partition(of: cluster.region ?? "") }

  /// An ARN in the cluster's region, for any account; that includes AWS's own documents, parameters and AMIs, which have none.
  func arn(_ service: String, _ resource: String) -> String {
    "arn:\(partition):\(service):\(cluster.region ?? "*"):*:\(resource)"
  }

  func iam(_ resource: String) -> String { "arn:\(partition):iam::*:\(resource)" }
}
