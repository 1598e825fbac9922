import Services
package import Findings
import Text
import Catalog
package import Cluster
package import YAML

/// What the role of a launch's instances may do: what their boot steps call, on what is theirs, and nothing else.
///
/// Resources and condition keys are those of the Service Authorization Reference, "Actions, resources, and condition keys"
/// for Amazon EC2, Amazon Route 53 and Amazon EC2 Auto Scaling.
package struct AccessPolicy {
  /// Where what the policy names is, as a form of delivery writes it.
  package struct Place {
    /// The partition of its ARNs.
    let partition: String
    /// The region, where it is known.
    let region: String?
    /// The account's id.
    let account: String
    /// The id of the hosted zone that is made with the rest.
    let madeZone: String
    /// The ARN of the CloudFormation stack that waits for the nodes; nil for none.
    var stack: String? = nil
  }

  /// Stands for the account's id in a file, since only who applies it knows that; no other part of an ARN looks like it.
  static let account = "ACCOUNT"
  /// Stands for the id of a hosted zone that is made.
  static let zone = "ZONE"

  private static let version = "2012-10-17"

  private let cluster: Cluster
  private let launch: Launch
  private let place: Place

  /// Where a launch's policy is in the cluster's folder.
  package static func path(of launch: Launch, in cluster: Cluster) -> String {
    cluster.hasVolumeIdentity ? "iam/policy.json" : "iam/policy-\(launch.folder).json"
  }

  /// The policy of a launch's role; without a place, of the region of the zones and an account that is filled in later.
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

  /// The policy of some statements.
  static func document(_ statements: [Node]) -> Node {
    ["Version": .string(version), "Statement": Node(.sequence(statements))]
  }

  /// The statements of the policy of a launch's role.
  static func statements(of launch: Launch, in cluster: Cluster, at place: Place) -> [Node] {
    AccessPolicy(cluster: cluster, launch: launch, place: place).statements
  }

  /// The most characters of a role's own policies, without white space (IAM user guide, "IAM and AWS STS quotas").
  private static let mostCharacters = 10_240

  /// Reports a policy that IAM would refuse.
  package static func checkSize(in cluster: Cluster, into diagnostics: inout Diagnostics) {
    // The policy of one broker can't be too long.
    guard cluster.makesRoles, cluster.hasVolumeIdentity else { return }
    let size = document(of: cluster.launches[0], in: cluster).jsonBytes.count { $0 > UInt8(ascii: " ") }
    if size <= mostCharacters { return }
    diagnostics.error(
      .tooMuchOutput,
      "the policy of the nodes' role names \(cluster.nodes.count) brokers in \(size) characters, and IAM takes \(mostCharacters)",
      at: cluster.identity.mark ?? cluster.mark,
      help: "use `identity: fixed`, which gives each broker a role of its own"
    )
  }

  /// The policy that lets EC2 instances have the role.
  package static func trust(of cluster: Cluster) -> Node {
    let service = partition(of: cluster.region ?? "") == "aws-cn" ? "ec2.amazonaws.com.cn" : "ec2.amazonaws.com"
    return [
      "Version": .string(version),
      "Statement": [["Effect": "Allow", "Principal": ["Service": .string(service)], "Action": "sts:AssumeRole"]],
    ]
  }

  /// The partition of a region (`partitions.json` of github.com/boto/botocore).
  static func partition(of region: String) -> String {
    partitions.first(where: { region.begins(with: $0.region) })?.name ?? "aws"
  }

  private static let partitions: [(region: String, name: String)] = [
    ("cn-", "aws-cn"), ("us-gov-", "aws-us-gov"), ("eusc-", "aws-eusc"), ("us-iso-", "aws-iso"),
    ("us-isob-", "aws-iso-b"), ("eu-isoe-", "aws-iso-e"), ("us-isof-", "aws-iso-f"),
  ]

  private func arn(_ service: String, _ resource: String) -> String {
    "arn:\(place.partition):\(service):\(place.region ?? "*"):\(place.account):\(resource)"
  }

  private var statements: [Node] {
    (cluster.claimsVolumes ? claiming + volumeKey : [])
      + (place.stack.map { [signal(to: $0)] } ?? [])
      + (cluster.hostedZone.map { zone in
        cluster.madeZone == nil ? [record(in: zone)] : [Self.finding, record(in: place.madeZone)]
      } ?? [])
      + (cluster.hasLifecycleHook ? [hook] : []) + authority + bundle
      + (cluster.alarmReceiver == nil ? [] : [numbers]) + images
      + (cluster.operatingSystem.hasSystemsManagerAgent ? [sessions] : [])
  }

  /// What the agent of Systems Manager needs for sessions, which take no open port and no key.
  ///
  /// The managed policy, AmazonSSMManagedInstanceCore, also reads every parameter of the account. None of these takes a
  /// resource (Service Authorization Reference, "AWS Systems Manager" and "Amazon Session Manager Message Gateway").
  private var sessions: Node {
    [
      "Effect": "Allow",
      "Action": [
        "ssm:UpdateInstanceInformation", "ssmmessages:CreateControlChannel", "ssmmessages:CreateDataChannel",
        "ssmmessages:OpenControlChannel", "ssmmessages:OpenDataChannel",
      ],
      "Resource": "*",
    ]
  }

  /// AttachVolume takes the right to the volume and to the instance, each by its own statement, since the keys of one aren't
  /// there for the other.
  private var claiming: [Node] {
    let ids = launch.nodes.map { Node.string(String($0.id)) }
    let tags = Tag.identity(of: cluster).map { (key: $0.key, value: Node.string($0.value)) }
    func condition(_ tags: [(key: String, value: Node)]) -> Node {
      .mapping(tags.map { ("aws:ResourceTag/\($0.key)", $0.value) })
    }
    let volume = condition(tags + [(Tag.brokerKey, ids.count == 1 ? ids[0] : Node(.sequence(ids)))])
    // An instance isn't known to be any broker where that is up to its volume.
    let instance = ids.count == 1 ? volume : condition(tags)
    // A node detaches its volume only to retry an attachment that is stuck.
    let actions: Node = ["ec2:AttachVolume", "ec2:DetachVolume"]
    var seeing = Mapping()
    seeing["Effect"] = "Allow"
    seeing["Action"] = ["ec2:DescribeTags", "ec2:DescribeVolumes"]
    // They take no resource.
    seeing["Resource"] = "*"
    seeing["Condition"] = place.region.map { ["StringEquals": ["aws:RequestedRegion": .string($0)]] }
    return [
      Node(.mapping(seeing)),
      [
        "Effect": "Allow", "Action": actions, "Resource": .string(arn("ec2", "volume/*")),
        "Condition": ["StringEquals": volume],
      ],
      [
        "Effect": "Allow", "Action": actions, "Resource": .string(arn("ec2", "instance/*")),
        "Condition": [
          "StringEquals": instance,
          // The instance that asks is the one that the volume goes to, as in AWS's own AWSEC2VssSnapshotPolicy.
          "ArnEquals": ["ec2:SourceInstanceARN": .string(arn("ec2", "instance/${ec2:InstanceID}"))],
        ],
      ],
    ]
  }

  /// Attaching an encrypted volume needs its customer managed key (Amazon EBS user guide, "Requirements for Amazon EBS encryption").
  private var volumeKey: [Node] {
    guard let key = cluster.data.volume.customerKey else { return [] }
    return [
      [
        "Effect": "Allow",
        "Action": [
          "kms:CreateGrant", "kms:Decrypt", "kms:DescribeKey", "kms:GenerateDataKeyWithoutPlaintext", "kms:ReEncrypt*",
        ],
        "Resource": .string(key), "Condition": ["StringLike": ["kms:ViaService": "ec2.*.amazonaws.com"]],
      ]
    ]
  }

  /// Sending numbers to the cluster's namespace in CloudWatch, by an action that takes no resource.
  private var numbers: Node {
    [
      "Effect": "Allow", "Action": "cloudwatch:PutMetricData", "Resource": "*",
      "Condition": ["StringEquals": ["cloudwatch:namespace": .string(cluster.stackName)]],
    ]
  }

  /// Telling a stack that a broker is up.
  private func signal(to stack: String) -> Node {
    ["Effect": "Allow", "Action": "cloudformation:SignalResource", "Resource": .string(stack)]
  }

  /// Finding the hosted zone that was made by its name, and whether an instance ends or only stops; neither takes a resource.
  private static let finding: Node = [
    "Effect": "Allow", "Action": ["ec2:DescribeInstances", "route53:ListHostedZonesByName"], "Resource": "*",
  ]

  /// The records of the launch's own names, and only to set their address, or to take them out of a zone that goes with the cluster.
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
        // ForAllValues is also true of a key that isn't there (IAM user guide, "Multivalued context keys").
        "Null": .mapping((values.mapping?.entries ?? []).map { ($0.key, "false") }),
      ],
    ]
  }

  /// The policy of the KMS key that encrypts the authority: the account's administrators decide by IAM who manages and uses it, as with
  /// every key (KMS developer guide, "Default key policy"), and the nodes may decrypt, also by a role of an earlier release.
  static func ofAuthorityKey(nodes: [Node], at place: Place) -> Node {
    let account = Node.string("arn:\(place.partition):iam::\(place.account):root")
    return document([
      [
        "Sid": "Administrators", "Effect": "Allow", "Principal": ["AWS": account], "Action": "kms:*", "Resource": "*",
      ],
      [
        "Sid": "Nodes", "Effect": "Allow", "Principal": ["AWS": Node(.sequence(nodes))], "Action": "kms:Decrypt",
        "Resource": "*",
      ],
    ])
  }

  /// Reading the parameter with the authority of a secured cluster, and no other, by the key that is for it alone.
  ///
  /// Systems Manager tells KMS the parameter (Systems Manager user guide, "How AWS Systems Manager Parameter Store uses AWS KMS"). A policy
  /// names keys by their ids, so a key with an alias is known by that (KMS developer guide, "Use aliases to control access to KMS keys").
  private var authority: [Node] {
    guard let parameter = cluster.security?.parameter else { return [] }
    return [
      [
        "Effect": "Allow", "Action": "ssm:GetParameter", "Resource": .string(arn("ssm", "parameter\(parameter)")),
      ]
    ] + (cluster.authorityKey.map { [decrypting(by: $0, parameter)] } ?? [])
  }

  /// Reading the files of monitoring that the user-data may have no room for.
  private var bundle: [Node] {
    cluster.bundlePath.map { path in
      [["Effect": "Allow", "Action": "ssm:GetParameter", "Resource": .string(arn("ssm", "parameter\(path)/*"))]]
    } ?? []
  }

  /// Decrypting a parameter by a key, which is given by its id, its alias or the ARN of either.
  private func decrypting(by key: String, _ parameter: String) -> Node {
    let name = key.begins(with: "arn:") ? key.split(at: ":").last ?? key[...] : key[...]
    let alias = name.begins(with: "alias/") ? name : nil
    let id = name.rest(after: "key/") ?? name
    var conditions: Mapping = [
      "StringLike": ["kms:EncryptionContext:PARAMETER_ARN": .string(arn("ssm", "parameter\(parameter)"))]
    ]
    conditions["ForAnyValue:StringEquals"] = alias.map { ["kms:ResourceAliases": .string(String($0))] }
    return [
      "Effect": "Allow", "Action": "kms:Decrypt",
      "Resource": .string(
        key.begins(with: "arn:") && alias == nil ? key : arn("kms", "key/\(alias == nil ? id : "*")")
      ),
      "Condition": Node(.mapping(conditions)),
    ]
  }

  /// Pulling the cluster's images from the registries of accounts; the right to log in takes no resource.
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
