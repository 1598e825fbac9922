import Services
package import Findings
import Text
import Catalog
package import Cluster
package import YAML

/// The IAM policy of a node's role.
///
/// The policy allows only the actions that the boot steps call, and only on the node's own resources.
///
/// Resources and condition keys follow the Service Authorization Reference for Amazon EC2, Amazon Route 53 and Amazon EC2 Auto Scaling.
package struct AccessPolicy {
  /// The AWS partition, region and account to use in ARNs.
  ///
  /// Each value may be a placeholder or an expression for the tool that deploys the policy.
  package struct Place {
    let partition: String
    let region: String?
    let account: String
    /// The id of the hosted zone that is created with the cluster.
    let madeZone: String
    /// The ARN of the CloudFormation stack that waits for the nodes, if any.
    var stack: String? = nil

    func arn(_ service: String, _ resource: String) -> String {
      "arn:\(partition):\(service):\(region ?? "*"):\(account):\(resource)"
    }

    /// The condition that limits decryption to one Systems Manager parameter.
    func decrypts(_ parameter: String) -> Mapping {
      ["StringLike": ["kms:EncryptionContext:PARAMETER_ARN": .string(arn("ssm", "parameter\(parameter)"))]]
    }
  }

  /// A placeholder for the account id, filled in at deployment.
  package static let account = "ACCOUNT"
  /// A placeholder for the id of the hosted zone that is created with the cluster.
  static let zone = "ZONE"

  private static let version = "2012-10-17"

  private let cluster: Cluster
  private let launch: Launch
  private let place: Place

  /// The policy's path in the cluster's directory.
  package static func path(of launch: Launch, in cluster: Cluster) -> String {
    cluster.hasVolumeIdentity ? "iam/policy.json" : "iam/policy-\(launch.folder).json"
  }

  /// The IAM policy document for the nodes of a launch template.
  ///
  /// If `place` is nil, the ARNs use the cluster's region, with placeholders for the account and the hosted zone.
  package static func document(of launch: Launch, in cluster: Cluster, at place: Place? = nil) -> Node {
    let place =
      place
      ?? Place(
        partition: partition(of: cluster.region ?? ""),
        region: cluster.region,
        account: account,
        madeZone: zone
      )
    return document(statements(of: launch, in: cluster, at: place))
  }

  static func document(_ statements: [Node]) -> Node {
    ["Version": .string(version), "Statement": Node(.sequence(statements))]
  }

  static func statements(of launch: Launch, in cluster: Cluster, at place: Place) -> [Node] {
    AccessPolicy(cluster: cluster, launch: launch, place: place).statements
  }

  /// The maximum total length of an IAM role's inline policies, not counting white space.
  ///
  /// Source: IAM user guide, "IAM and AWS STS quotas".
  private static let sizeLimit = 10_240

  package static func checkSize(in cluster: Cluster, into diagnostics: inout Diagnostics) {
    // Check the size only if all brokers share one role. A policy for a single broker is always small enough.
    guard cluster.makesRoles, cluster.hasVolumeIdentity else { return }
    let size = document(of: cluster.launches[0], in: cluster).jsonBytes.count { $0 > UInt8(ascii: " ") }
    if size <= sizeLimit { return }
    diagnostics.error(
      .tooMuchOutput,
      "the IAM policy for \(cluster.nodes.count) brokers has \(size) characters, but the limit is \(sizeLimit)",
      at: cluster.identity.mark ?? cluster.mark,
      help: "use `identity: fixed`, which gives each broker its own role"
    )
  }

  /// The AWS partition of a region, such as `aws` or `aws-cn` (see `partitions.json` in github.com/boto/botocore).
  static func partition(of region: String) -> String {
    partitions.first(where: { region.begins(with: $0.region) })?.name ?? "aws"
  }

  private static let partitions: [(region: String, name: String)] = [
    ("cn-", "aws-cn"), ("us-gov-", "aws-us-gov"), ("eusc-", "aws-eusc"), ("us-iso-", "aws-iso"),
    ("us-isob-", "aws-iso-b"), ("eu-isoe-", "aws-iso-e"), ("us-isof-", "aws-iso-f"),
  ]

  private func arn(_ service: String, _ resource: String) -> String { place.arn(service, resource) }

  private var statements: [Node] {
    descriptions + (cluster.claimsVolumes ? dataVolumeAccess + volumeKey : [])
      + (place.stack.map { [signal(to: $0)] } ?? [])
      + (cluster.hostedZone.map { zone in
        cluster.madeZone == nil ? [record(in: zone)] : [Self.zoneLookup, record(in: place.madeZone)]
      } ?? [])
      + (cluster.hasLifecycleHook ? [hook] : []) + authority + bundle
      + (cluster.alarmReceiver == nil ? [] : [metrics]) + images
      + (cluster.operatingSystem.hasSystemsManagerAgent ? [Self.sessions] : [])
  }

  /// The actions that the SSM Agent needs for Session Manager.
  ///
  /// Don't use the managed policy AmazonSSMManagedInstanceCore instead: it allows reading every parameter in the account.
  ///
  /// `Resource` is `*` because none of these actions supports resource-level permissions.
  private static var sessions: Node {
    [
      "Effect": "Allow",
      "Action": [
        "ssm:UpdateInstanceInformation", "ssmmessages:CreateControlChannel", "ssmmessages:CreateDataChannel",
        "ssmmessages:OpenControlChannel", "ssmmessages:OpenDataChannel",
      ],
      "Resource": "*",
    ]
  }

  /// The policy of a node that needs no permissions to boot.
  package static var sessionsDocument: Node { document([sessions]) }

  /// Allows finding the data volume, and checking whether the instance is terminating before its DNS record is deleted.
  private var descriptions: [Node] {
    let actions: [Node] =
      (cluster.madeZone == nil ? [] : ["ec2:DescribeInstances"])
      + (cluster.claimsVolumes ? ["ec2:DescribeTags", "ec2:DescribeVolumes"] : [])
    if actions.isEmpty { return [] }
    // The `Describe` actions don't support resource-level permissions.
    var statement: Mapping = ["Effect": "Allow", "Action": .sequence(actions), "Resource": "*"]
    statement["Condition"] = place.region.map { ["StringEquals": ["aws:RequestedRegion": .string($0)]] }
    return [Node(.mapping(statement))]
  }

  /// Permissions to attach the data volume.
  ///
  /// The volume and the instance need separate statements, because they have different condition keys.
  private var dataVolumeAccess: [Node] {
    let ids = launch.nodes.map { Node.string(String($0.id)) }
    let tags = Tag.identity(of: cluster).map { (key: $0.key, value: Node.string($0.value)) }
    func condition(_ tags: [(key: String, value: Node)]) -> Node {
      .mapping(tags.map { ("aws:ResourceTag/\($0.key)", $0.value) })
    }
    let volume = condition(tags + [(Tag.brokerKey, ids.count == 1 ? ids[0] : Node(.sequence(ids)))])
    // If several brokers share the launch template (`identity: volume`), their instances have no broker id tag to match.
    let instance = ids.count == 1 ? volume : condition(tags)
    // A node detaches its volume only to retry an attachment that is stuck.
    let actions: Node = ["ec2:AttachVolume", "ec2:DetachVolume"]
    return [
      [
        "Effect": "Allow", "Action": actions, "Resource": .string(arn("ec2", "volume/*")),
        "Condition": ["StringEquals": volume],
      ],
      [
        "Effect": "Allow", "Action": actions, "Resource": .string(arn("ec2", "instance/*")),
        "Condition": [
          "StringEquals": instance,
          // Let an instance attach volumes only to itself. AWS uses the same condition in its AWSEC2VssSnapshotPolicy.
          "ArnEquals": ["ec2:SourceInstanceARN": .string(arn("ec2", "instance/${ec2:InstanceID}"))],
        ],
      ],
    ]
  }

  /// Without this permission, a node can't attach a data volume that has a customer managed key.
  private var volumeKey: [Node] { cluster.data.volume.customerKey.map(Self.useOfVolumeKey) ?? [] }

  /// Allows using a KMS key through EBS.
  ///
  /// Source: Amazon EBS user guide, "Requirements for Amazon EBS encryption".
  static func useOfVolumeKey(_ key: String) -> [Node] {
    [
      [
        "Effect": "Allow",
        "Action": ["kms:Decrypt", "kms:DescribeKey", "kms:GenerateDataKeyWithoutPlaintext", "kms:ReEncrypt*"],
        "Resource": .string(key), "Condition": ["StringLike": ["kms:ViaService": "ec2.*.amazonaws.com"]],
      ],
      [
        "Effect": "Allow", "Action": "kms:CreateGrant", "Resource": .string(key),
        "Condition": ["Bool": ["kms:GrantIsForAWSResource": "true"]],
      ],
    ]
  }

  /// Allows PutMetricData, restricted by namespace because the action doesn't support resource-level permissions.
  private var metrics: Node {
    [
      "Effect": "Allow", "Action": "cloudwatch:PutMetricData", "Resource": "*",
      "Condition": ["StringEquals": ["cloudwatch:namespace": .string(cluster.stackName)]],
    ]
  }

  private func signal(to stack: String) -> Node {
    ["Effect": "Allow", "Action": "cloudformation:SignalResource", "Resource": .string(stack)]
  }

  /// Allows finding the hosted zone by name; the action doesn't support resource-level permissions.
  private static let zoneLookup: Node = ["Effect": "Allow", "Action": "route53:ListHostedZonesByName", "Resource": "*"]

  /// Allows changing only the A records of this launch template's nodes.
  ///
  /// A node may delete its DNS record only if the hosted zone was created with the cluster.
  private func record(in zone: String) -> Node {
    let names = Node(.sequence(launch.nodes.map { .string($0.host.lowercased()) }))
    let values: Node = [
      "route53:ChangeResourceRecordSetsNormalizedRecordNames": names,
      "route53:ChangeResourceRecordSetsRecordTypes": ["A"],
      "route53:ChangeResourceRecordSetsActions": cluster.madeZone == nil ? ["UPSERT"] : ["UPSERT", "DELETE"],
    ]
    return [
      "Effect": "Allow", "Action": "route53:ChangeResourceRecordSets",
      "Resource": .string("arn:\(place.partition):route53:::hostedzone/\(zone)"),
      "Condition": [
        "ForAllValues:StringEquals": values,
        // Require each condition key to be present in the request. On its own, ForAllValues also allows a request that
        // lacks the condition key (IAM user guide, "Multivalued context keys").
        "Null": .mapping((values.mapping?.entries ?? []).map { ($0.key, "false") }),
      ],
    ]
  }

  /// Allows reading and decrypting the Systems Manager parameter that stores the CA.
  ///
  /// A condition on the encryption context limits decryption to this one parameter. Systems Manager puts the
  /// parameter's ARN in that context.
  ///
  /// If the KMS key is given by its alias, a second condition matches the alias. IAM does not accept an alias as the resource.
  ///
  /// Sources: Systems Manager user guide, "How AWS Systems Manager Parameter Store uses AWS KMS"; KMS developer guide,
  /// "Use aliases to control access to KMS keys".
  private var authority: [Node] {
    guard let parameter = cluster.security?.parameter else { return [] }
    return [
      [
        "Effect": "Allow", "Action": "ssm:GetParameter", "Resource": .string(arn("ssm", "parameter\(parameter)")),
      ]
    ] + (cluster.authorityKey.map { [decryption(with: $0, parameter)] } ?? [])
  }

  /// Allows reading the bundle: files that didn't fit in the user-data.
  private var bundle: [Node] {
    cluster.bundlePath.map { path in
      [["Effect": "Allow", "Action": "ssm:GetParameter", "Resource": .string(arn("ssm", "parameter\(path)/*"))]]
    } ?? []
  }

  /// Allows decrypting a parameter with `key`, which is a KMS key id, an alias, or the ARN of either.
  private func decryption(with key: String, _ parameter: String) -> Node {
    let name = key.begins(with: "arn:") ? key.split(at: ":").last ?? key[...] : key[...]
    let alias = name.begins(with: "alias/") ? name : nil
    let id = name.rest(after: "key/") ?? name
    var conditions = place.decrypts(parameter)
    conditions["ForAnyValue:StringEquals"] = alias.map { ["kms:ResourceAliases": .string(String($0))] }
    return [
      "Effect": "Allow", "Action": "kms:Decrypt",
      "Resource": .string(
        key.begins(with: "arn:") && alias == nil ? key : arn("kms", "key/\(alias == nil ? id : "*")")
      ),
      "Condition": Node(.mapping(conditions)),
    ]
  }

  /// Allows pulling the cluster's images from Amazon ECR.
  ///
  /// GetAuthorizationToken doesn't support resource-level permissions.
  private var images: [Node] {
    if cluster.privateImages.isEmpty { return [] }
    let repositories = cluster.privateImages.map { image in
      "arn:\(place.partition):ecr:\(image.region):\(image.account):repository/\(image.name)"
    }
    return [
      ["Effect": "Allow", "Action": "ecr:GetAuthorizationToken", "Resource": "*"],
      [
        "Effect": "Allow", "Action": ["ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"],
        "Resource": Node(.sequence(Set(repositories).sorted().map(Node.string))),
      ],
    ]
  }

  private var hook: Node {
    [
      "Effect": "Allow",
      "Action": ["autoscaling:CompleteLifecycleAction", "autoscaling:RecordLifecycleActionHeartbeat"],
      "Resource": .string(arn("autoscaling", "autoScalingGroup:*:autoScalingGroupName/\(launch.name)")),
    ]
  }
}
