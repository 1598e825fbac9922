package import Catalog
package import Diagnostics
import YAML

extension Schema {
  static let instance = Section([
    Key("type", .text(.instanceType), default: "m5.large", example: "m5.xlarge", description: "EC2 instance type"),
    Key(
      "memory",
      .memory,
      example: "8g",
      description: "memory of the instance type, such as `8g`; required only for a type that the program doesn't know"
    ),
    Key(
      "operating_system",
      .choice(of: OperatingSystem.self),
      default: "amazon-linux-2023",
      example: "debian-13",
      description:
        "`amazon-linux-2023`, `amazon-linux-2`, `ubuntu-24.04`, `ubuntu-22.04`, `debian-13` or `debian-12`. A later Ubuntu LTS is accepted with a warning"
    ),
    Key(
      "image",
      .text(.machineImage),
      example: "ami-0123456789abcdef0",
      description: """
        id of an AMI with that operating system, its root device name and its default user. The node installs Docker, git, \
        xfsprogs, nvme-cli and, if it needs them, OpenSSL and the AWS CLI. The AMI must fit the instance type and `root_volume`, \
        have nothing at the mount point, and have cloud-init, systemd, bash, curl, e2fsprogs, iproute and procps. `cluster.sh` \
        needs the Systems Manager agent, which minimal AMIs lack, or else SSH from `network.administrators`
        """,
      ifOmitted:
        "the newest AMI at each launch, until [`cluster.sh` pins it](cluster-sh.md#what-to-expect)"
    ),
    Key(
      "profile",
      .text(.instanceProfile),
      example: "kafka-broker",
      description: "name of an existing instance profile for the nodes",
      ifOmitted: "a generated instance profile, if the nodes need any IAM permissions"
    ),
    Key(
      "policies",
      .list(.text(.policy)),
      example: "[CloudWatchAgentServerPolicy]",
      description:
        "managed policies to attach to the nodes' role: ARNs, or names of AWS managed policies. Not with `instance.profile`"
    ),
    Key(
      "permissions_boundary",
      .text(.policyARN),
      example: "arn:aws:iam::123456789012:policy/boundary",
      description:
        "ARN of the managed policy that is the [permissions boundary](iam.md#set-a-permissions-boundary) of every generated role"
    ),
    Key(
      "compose_image",
      .text(.image),
      example: "123456789012.dkr.ecr.eu-west-1.amazonaws.com/docker/compose-bin:v2.40.3",
      description:
        "image to copy Docker Compose from if the operating system has no package, such as a copy of `docker/compose-bin` in your registry",
      ifOmitted: "`docker/compose-bin` on Docker Hub"
    ),
    // EC2 accepts a hop limit from 1 to 64 (EC2 API, LaunchTemplateInstanceMetadataOptionsRequest).
    Key(
      "metadata_hop_limit",
      .integer(1...64),
      example: "2",
      description:
        "hop limit of the instance metadata service, 1 to 64; with 2 or more, every container can use the instance's IAM role",
      ifOmitted: "1. Without `security`, a node that already runs `connect` with 2 keeps that"
    ),
    Key(
      "security_groups",
      .list(.text(.securityGroup)),
      example: "[sg-0123456789abcdef0]",
      description: "ids of existing security groups",
      ifOmitted: "a generated security group"
    ),
    Key("key_name", .text(.keyName), example: "operations", description: "name of the EC2 key pair for SSH"),
    // The default of 30 GiB is enough for the Git checkout and the Docker images of all services.
    Key("root_volume", .mapping(volume(size: 30, isRoot: true)), description: "the root volume"),
    Key(
      "tags",
      .mapping(
        Section(
          [],
          others: Key("*", .setting(.tagValue), example: "data", description: "value of the tag"),
          names: .tagKey
        )
      ),
      example: "{team: data}",
      description: "tags for the instances and their volumes, such as `{team: data}`"
    ),
  ])
}

extension Profile {
  package struct Instance: Sendable {
    package let type: Located<String>
    /// The instance's memory in MiB.
    ///
    /// Required for an instance type that the program doesn't know.
    package let memory: Located<Int>?
    package let operatingSystem: Located<OperatingSystem>
    /// The AMI id; nil for the operating system's latest AMI.
    package let image: Located<String>?
    package let instanceProfile: Located<String>?
    package let policies: [Located<String>]
    package let permissionsBoundary: Located<String>?
    /// The container image that provides the Docker Compose binary; nil for the default.
    package let composeImage: Located<String>?
    package let metadataHopLimit: Located<Int>?
    package let securityGroups: [Located<String>]
    package let keyName: Located<String>?
    package let rootVolume: Volume
    package let tags: [Setting]
  }
}

extension Reader {
  mutating func instance(in top: Object) -> Profile.Instance {
    let object = section("instance", in: top) ?? .empty(Schema.instance, "instance")
    return Profile.Instance(
      type: textOrDefault("type", in: object),
      memory: memory("memory", in: object),
      operatingSystem: choiceOrDefault("operating_system", in: object, as: OperatingSystem.self),
      image: text("image", in: object),
      instanceProfile: text("profile", in: object),
      policies: policies(in: object),
      permissionsBoundary: text("permissions_boundary", in: object),
      composeImage: text("compose_image", in: object),
      metadataHopLimit: integer("metadata_hop_limit", in: object),
      securityGroups: texts("security_groups", in: object),
      keyName: text("key_name", in: object),
      rootVolume: volume("root_volume", in: object),
      tags: tags(in: object, hasClusterID: top.mapping["cluster_id"] != nil)
    )
  }

  /// The quota "Managed policies per role" is 10, and can be raised to this (IAM user guide, "IAM and AWS STS quotas").
  private static let maxPolicyCount: Int = 25

  private mutating func policies(in instance: Object) -> [Located<String>] {
    let policies = texts("policies", in: instance)
    if let first = policies.first, instance.mapping["profile"] != nil {
      diagnostics.error(
        .badPolicy,
        "`instance.policies` applies to a generated role, but you manage the role of `instance.profile`",
        at: first.location,
        help: "attach the policies to that role yourself, or remove `instance.profile`"
      )
    } else if Set(policies.map(\.value)).count > Self.maxPolicyCount {
      diagnostics.error(
        .badPolicy,
        "`instance.policies` has \(policies.count) policies, but IAM allows at most \(Self.maxPolicyCount) for one role",
        at: policies[Self.maxPolicyCount].location,
        help: "combine them into fewer policies"
      )
      return []
    } else if policies.count > 10 {
      diagnostics.warning(
        .badPolicy,
        "`instance.policies` has \(policies.count) policies, which may exceed your account's quota for one role",
        at: policies[10].location,
        help: "use at most 10, or check the IAM quota \"Managed policies per role\""
      )
    }
    return policies
  }

  private mutating func tags(in instance: Object, hasClusterID: Bool) -> [Setting] {
    guard let object = section("tags", in: instance) else { return [] }
    let count = hasClusterID ? Tag.reservedKeys.count : Tag.reservedKeys.count - 1
    if object.mapping.entries.count > 50 - count {
      diagnostics.error(
        .tooManyTags,
        "`instance.tags` has \(object.mapping.entries.count) tags",
        at: object.mapping.entries[50 - count].keyLocation,
        help:
          "use at most \(50 - count) tags: EC2 allows 50 per instance, and kafka-cloud-init adds \(count) of its own"
      )
    } else if object.mapping.entries.count == 50 - count, let last = object.mapping.entries.last {
      // Only a warning, because earlier releases accepted this number.
      diagnostics.warning(
        .tooManyTags,
        "with \(50 - count) tags in `instance.tags`, backups and `cluster.sh restore` can exceed EC2's limit of 50 tags",
        at: last.keyLocation,
        help: "remove one tag"
      )
    }
    for entry in object.mapping.entries
    where (Tag.reservedKeys + [Tag.backupKey, Tag.requirementsKey]).contains(entry.key) {
      diagnostics.error(
        .ownedTag,
        "tag `\(entry.key)` is reserved by kafka-cloud-init",
        at: entry.keyLocation,
        help: "choose another tag key"
      )
    }
    return settings(in: object)
  }
}
