import Bootstrap
import Catalog
import Cluster
import Delivery
import Findings
import Services
import Text

/// The steps to launch a cluster in the AWS console, without `cluster.sh launch`.
extension ClusterReadme {
  /// The title of the README section where the HTML page shows its buttons for copying user-data.
  static let pasteTitle = "Show the steps"

  /// The path of each node's user-data file.
  static func userDataPaths(_ cluster: Cluster, _ encodings: [Encoding]) -> [String] {
    zip(cluster.nodes, encodings).map { node, encoding in
      "\(cluster.hasVolumeIdentity ? cluster.launches[0].folder : "broker-\(node.id)")/user-data.\(encoding.fileExtension)"
    }
  }

  static func filesToPaste(_ cluster: Cluster, _ encodings: [Encoding]) -> String {
    let paths = userDataPaths(cluster, encodings)
    if cluster.launches.count == 1 { return "`\(paths[0])`" }
    return Set(encodings).count == 1
      ? "each broker's `broker-ID/user-data.\(encodings[0].fileExtension)`"
      : "each broker's user-data (the file listed under Nodes)"
  }

  static func stackSteps(_ cluster: Cluster) -> String {
    numbered([
      "Open CloudFormation › Create stack › Upload a template file, and choose `DIRECTORY/cloudformation.yaml`.",
      "Name the stack `\(cluster.stackName)`, choose the VPC and subnets, and acknowledge that it creates IAM resources.",
      authorityStep(cluster), bundleStep(cluster), "Wait for `CREATE_COMPLETE`.",
    ])
  }

  static func pasteSteps(_ cluster: Cluster, _ encodings: [Encoding]) -> String {
    let steps = numbered([
      securityGroupStep(cluster), roleStep(cluster), authorityStep(cluster), bundleStep(cluster),
      cluster.hostedZone.map {
        "**DNS.** Associate hosted zone `\($0)` with the VPC. Each node updates its DNS record there at boot."
      },
      cluster.claimsVolumes ? volumesStep(cluster) : nil, templateStep(cluster),
      cluster.claimsVolumes ? nil : attachedVolumeStep(cluster), tagsStep(cluster), userDataStep(cluster, encodings),
      launchStep(cluster), cluster.hostedZone == nil ? recordsStep(cluster) : nil,
    ])
    let backups = cluster.backupDays == nil ? "" : " These steps don't set up the snapshots of `backup`."
    return """
      \(steps)

      The `launch-template.json` next to each user-data file describes the same launch template, as input for `aws ec2 create-launch-template`.\(backups)
      """
  }

  private static func numbered(_ steps: [String?]) -> String {
    steps.compactMap(\.self).enumerated().map { "\($0 + 1). \($1)" }.joined(separator: "\n")
  }

  private static func securityGroupStep(_ cluster: Cluster) -> String {
    let rules = [
      (cluster.openings.filter(\.forNodes), "the group itself"),
      (cluster.openings.filter { $0.forClients && !cluster.isOfBrokers($0) }, "your clients"),
    ].filter { !$0.0.isEmpty }.map { "TCP \(listed($0.map { String($0.port) })) from \($1)" }
    let groups = listed(cluster.securityGroups.map { "`\($0)`" })
    let action = cluster.makesSecurityGroup ? "Create one that allows" : "In \(groups), allow"
    return "**Security group.** \(action) inbound \(rules.joined(separator: "; ")). "
      + "The nodes need outbound access to \(outboundHosts(of: cluster))."
  }

  private static func roleStep(_ cluster: Cluster) -> String {
    guard cluster.needsPermissions else {
      return
        "**IAM.** The nodes need no role. `cluster.sh` reaches them over SSH, or through Systems Manager if their role allows that."
    }
    let first = cluster.launches[0]
    let isShared = cluster.launches.count == 1
    let policy = isShared ? AccessPolicy.path(of: first, in: cluster) : "iam/policy-broker-ID.json"
    let name = first.instanceProfile?.markdownCode ?? ""
    let action =
      !cluster.makesRoles
      ? "Add \(isShared ? "" : "each broker's ")`\(policy)` to the role of instance profile \(name)"
      : isShared
        ? "Create an EC2 role and instance profile named \(name), with the inline policy `\(policy)`"
        : "For each broker, create an EC2 role and instance profile (\(name) and so on) with the inline policy `\(policy)`"
    return "**IAM.** \(action). In the policy, replace `\(AccessPolicy.account)` with your AWS account id."
  }

  private static func authorityStep(_ cluster: Cluster) -> String? {
    cluster.security?.parameter.map { _ in
      "**Certificates.** Run `./cluster.sh authority` to create the certificate authority. The nodes wait for it."
    }
  }

  private static func bundleStep(_ cluster: Cluster) -> String? {
    cluster.bundle.map { _ in
      "**Bundle.** Run `./cluster.sh upload-bundle` to upload the files that don't fit in the user-data."
    }
  }

  private static func describe(_ volume: Volume) -> String {
    [
      "\(volume.size.value) GiB", volume.type.value.rawValue, volume.iops.map { "\($0.value) IOPS" },
      volume.throughput.map { "\($0.value) MiB/s" }, volume.encrypted.value ? "encrypted" : nil,
    ].compactMap(\.self).joined(separator: ", ")
  }

  private static func tags(_ cluster: Cluster, withBrokerID: Bool) -> String {
    let id = isSingle(cluster) ? "`\(cluster.nodes[0].id)`" : "the broker id"
    return listed(
      Tag.identity(of: cluster).map { "`\($0.key)` = `\($0.value)`" }
        + (withBrokerID ? ["`\(Tag.brokerKey)` = \(id)"] : [])
    )
  }

  private static func volumesStep(_ cluster: Cluster) -> String {
    "**Data volumes.** Create one EBS volume per broker (\(describe(cluster.data.volume))) in the zone listed under Nodes. "
      + "Tag it \(tags(cluster, withBrokerID: true))."
  }

  private static func templateStep(_ cluster: Cluster) -> String {
    let types = Set(cluster.nodes.map(\.instanceType.value))
    let type =
      types.count == 1 ? "instance type \(cluster.nodes[0].instanceType.value)" : "the instance type listed under Nodes"
    let count = isSingle(cluster) ? "one" : cluster.hasVolumeIdentity ? "one for all brokers" : "one per broker"
    let hops = cluster.launches.map(\.metadataHopLimit).max() ?? 1
    let settings = [
      "an AMI of \(cluster.operatingSystem.rawValue) for \(architectures(of: cluster))", type,
      "a root volume of \(cluster.rootVolume.size.value) GiB", "the security group",
      cluster.needsPermissions ? "the instance profile" : nil, "a metadata hop limit of \(hops)",
    ]
    return "**Launch template.** Create \(count), with \(listed(settings.compactMap(\.self)))."
      + (cluster.claimsVolumes ? " Don't add a data volume: the node attaches its own." : "")
  }

  private static func attachedVolumeStep(_ cluster: Cluster) -> String {
    "**Data volume.** Add a second volume to the launch template (\(describe(cluster.data.volume))), with device name "
      + "`\(cluster.data.device)` and **Delete on termination: No**."
  }

  /// The instruction for setting tags in the launch template.
  ///
  /// If nodes find their data volumes by tag, the launch template must not tag volumes. The root volume would get the
  /// same tags and look like a data volume.
  private static func tagsStep(_ cluster: Cluster) -> String {
    "**Tags.** In the launch template, tag \(cluster.claimsVolumes ? "instances only (not volumes)" : "instances and volumes") "
      + "with \(tags(cluster, withBrokerID: !cluster.hasVolumeIdentity))."
  }

  private static func userDataStep(_ cluster: Cluster, _ encodings: [Encoding]) -> String {
    let files = filesToPaste(cluster, encodings)
    if encodings.contains(.gzip) { return "**User-data.** Upload \(files) under Advanced details › User data." }
    let checkbox = "\"User data has already been base64 encoded\""
    let hint =
      !encodings.contains(.plain)
      ? " Select \(checkbox)." : Set(encodings).count > 1 ? " For a `.base64` file, select \(checkbox)." : ""
    return "**User-data.** Paste \(files) into Advanced details › User data.\(hint)"
  }

  private static func launchStep(_ cluster: Cluster) -> String {
    let hasAddresses = cluster.nodes[0].address != nil
    let emptyReplacement =
      cluster.claimsVolumes
      ? ""
      : " **In an Auto Scaling group, a replacement starts with an empty data volume.** "
        + "To keep the data, set `data: {claim: true}` and `route53` in the profile."
    guard cluster.delivers(.autoscaling) || cluster.claimsVolumes && !hasAddresses else {
      let zone = cluster.nodes[0].zone == nil ? "" : ", in its broker's zone"
      let address = hasAddresses ? ", with its broker's address as the primary IP" : ""
      return "**Instances.** Launch one instance from \(isSingle(cluster) ? "the" : "each") template\(zone)\(address)."
        + emptyReplacement
    }
    let launch = cluster.launches[0]
    let size = "minimum, desired and maximum capacity \(launch.nodes.count)"
    let groups =
      cluster.launches.count == 1
      ? "Create the group `\(launch.name)` with \(size), and one subnet per zone (\(launch.nodes.zones.joined(separator: ", ")))"
      : "Create one group per broker (`\(launch.name)` and so on) with \(size), and a subnet in that broker's zone"
    let sentences = [
      "**Auto Scaling.** \(groups).",
      launch.nodes.zones.count > 1
        ? "Set the Availability Zone distribution to \"Balanced only\", and suspend the process `\(AutoScalingGroup.suspendedProcess)`."
        : nil,
      cluster.hasLifecycleHook ? "Add a launch lifecycle hook named `\(LifecycleHook.name)`." : nil,
      cluster.delivers(.autoscaling)
        ? "The files in `autoscaling/` are the input for `aws autoscaling create-auto-scaling-group`." : nil,
    ]
    return sentences.compactMap(\.self).joined(separator: " ") + emptyReplacement
  }

  private static func recordsStep(_ cluster: Cluster) -> String {
    let hosts = isSingle(cluster) ? "`\(cluster.nodes[0].host)`" : "each host name listed under Nodes"
    let record = "**DNS.** Create an A record for \(hosts), with its instance's private IP address."
    if cluster.hostNamesFollowInstances { return "\(record) Only clients need it; the nodes use `/etc/hosts`." }
    return
      "\(record) Update it whenever the instance is replaced, or set `route53` in the profile so that each node updates its own DNS record."
  }

  /// The nodes' CPU architectures.
  ///
  /// If the cluster has more than one, each architecture is followed by the ids of its brokers.
  private static func architectures(of cluster: Cluster) -> String {
    let all = Architecture.allCases.compactMap { architecture -> String? in
      let ids = cluster.nodes.filter { $0.architecture == architecture }.map { String($0.id) }
      if ids.isEmpty { return nil }
      return ids.count == cluster.nodes.count
        ? architecture.rawValue : "\(architecture.rawValue) (\(ids.count == 1 ? "broker" : "brokers") \(listed(ids)))"
    }
    return listed(all, "or")
  }
}
