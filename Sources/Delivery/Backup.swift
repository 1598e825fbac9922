import Catalog
package import Cluster
import Text
import YAML

/// The Amazon Data Lifecycle Manager policy that takes and expires daily snapshots of the data volumes.
package struct Backup: Sendable {
  private let cluster: Cluster
  private let days: Int

  package init?(of cluster: Cluster) {
    guard let days = cluster.backupDays else { return nil }
    self.cluster = cluster
    self.days = days
  }

  /// The description of the snapshot policy.
  ///
  /// Data Lifecycle Manager accepts only letters, digits, spaces, `_` and `-` here.
  package var description: String { "Daily snapshots of the Kafka cluster \(cluster.name)" }

  var roleName: String { "\(cluster.stackName)-backup" }

  var tags: [Tag] { Tag.identity(of: cluster) }

  var partition: String { AccessPolicy.partition(of: cluster.region ?? "") }

  /// The schedule and retention of the snapshots (see "PolicyDetails" in the Data Lifecycle Manager API reference).
  ///
  /// Snapshots expire by age, not by count. Retention by count would never expire the last snapshots of a deleted volume.
  var details: Node {
    [
      "ResourceTypes": ["VOLUME"], "TargetTags": [Tag.backup(of: cluster).pair],
      "Schedules": [
        [
          "Name": "daily", "CopyTags": true,
          "CreateRule": ["Interval": 24, "IntervalUnit": "HOURS", "Times": ["03:00"]],
          "RetainRule": ["Interval": .integer(days), "IntervalUnit": "DAYS"],
        ]
      ],
    ]
  }

  /// `details` as JSON on one line.
  package var line: String {
    Terraform.text(of: details).putting(" ", for: "\n").split(at: " ").joined(separator: " ")
  }

  static let trust = AccessPolicy.document([
    ["Effect": "Allow", "Principal": ["Service": "dlm.amazonaws.com"], "Action": "sts:AssumeRole"]
  ])

  /// The ARN of the AWS managed policy for Data Lifecycle Manager's IAM role.
  static func policy(in partition: String) -> String {
    "arn:\(partition):iam::aws:policy/service-role/AWSDataLifecycleManagerServiceRole"
  }
}

extension CloudFormation {
  static func add(_ backup: Backup, to resources: inout Mapping) {
    resources["BackupRole"] = [
      "Type": "AWS::IAM::Role",
      "Properties": [
        "AssumeRolePolicyDocument": Backup.trust,
        "ManagedPolicyArns": [["Fn::Sub": .string(Backup.policy(in: "${AWS::Partition}"))]],
      ],
    ]
    resources["Backup"] = [
      "Type": "AWS::DLM::LifecyclePolicy",
      "Properties": [
        "Description": .string(backup.description), "State": "ENABLED",
        "ExecutionRoleArn": attribute("BackupRole", "Arn"), "PolicyDetails": backup.details, "Tags": tags(backup.tags),
      ],
    ]
  }
}

extension Terraform {
  func add(_ backup: Backup, to resources: inout Resources) {
    resources.add(
      "aws_iam_role",
      "backup",
      ["name": .string(backup.roleName), "assume_role_policy": .string(Self.text(of: Backup.trust))]
    )
    resources.add(
      "aws_iam_role_policy_attachment",
      "backup",
      ["role": "${aws_iam_role.backup.name}", "policy_arn": .string(Backup.policy(in: backup.partition))]
    )
    let details = backup.details.mapping
    resources.add(
      "aws_dlm_lifecycle_policy",
      "backup",
      [
        "description": .string(backup.description), "state": "ENABLED",
        "execution_role_arn": "${aws_iam_role.backup.arn}",
        "policy_details": [
          [
            "resource_types": details?["ResourceTypes"] ?? .null,
            "target_tags": Self.tags([.backup(of: stack.cluster)]),
            "schedule": Self.arguments(details?["Schedules"] ?? .null),
          ]
        ],
        "tags": Self.tags(backup.tags),
      ]
    )
  }
}
