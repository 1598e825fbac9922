import Services
import Findings
import Text
import Catalog
import Profile
import YAML

/// Checks the delivery settings against the nodes.
struct DeliveryCheck: DiagnosticReporter {
  let cluster: Cluster
  let profile: Profile
  var diagnostics = Diagnostics()

  mutating func check() {
    checkRegion()
    checkRanges()
    if cluster.delivers(.cloudformation) { checkDynamicReferences() }
    let group = cluster.forms.first(where: \.value.hasGroups)
    if cluster.hasVolumeIdentity { checkVolumeIdentity() }
    if let hook = profile.delivery.hasLifecycleHook, hook.value, group == nil {
      diagnostics.error(
        .noGroup,
        "`lifecycle_hook` needs an Auto Scaling group, but `delivery` creates none",
        at: hook.mark,
        help: "remove `lifecycle_hook`, or set `delivery` to `autoscaling`, `cloudformation` or `terraform`"
      )
    }
    checkAlarms()
    if group != nil { checkVolumes() }
    checkLogin(group)
    checkSubnets()
    checkLimits()
    if let group, cluster.hostedZone == nil, cluster.nodes.contains(where: { $0.address == nil }) {
      diagnostics.warning(
        .staleName,
        "if Auto Scaling replaces a broker, its host name will still resolve to the old address",
        at: group.mark ?? cluster.mark,
        help:
          "run `cluster.sh launch` after each replacement, or let the nodes update their DNS records: `route53: {zone_id: ID}`"
      )
    }
    if let zoneless = cluster.nodes.first(where: { $0.zone == nil }), group != nil || cluster.claimsVolumes {
      diagnostics.error(
        .missingZone,
        "node \(zoneless.id) has no Availability Zone, but its data volume needs one",
        at: group?.mark ?? profile.data.claim?.mark ?? cluster.mark,
        help: "add a zone, such as `zones: [ap-northeast-2a]`"
      )
    }
    if let group = cluster.forms.first(where: { $0.value == .autoscaling }) { checkGroups(group) }
  }

  private mutating func checkAlarms() {
    guard let alarms = profile.alarms else { return }
    if !cluster.keepsState {
      diagnostics.error(
        .noAlarms,
        "`alarms` needs Terraform or CloudFormation, but `delivery` has neither",
        at: alarms.mark,
        help: "write `delivery: [cloudformation]` or `delivery: [terraform]`, or remove `alarms`"
      )
    }
    if let topic = alarms.topic, alarms.email != nil {
      diagnostics.error(
        .alarmReceiver,
        "`alarms` has both `email` and `sns`",
        at: topic.mark,
        help: "remove `email`, and subscribe the email address to the SNS topic"
      )
    }
    if alarms.topic == nil, alarms.email == nil {
      diagnostics.error(
        .alarmReceiver,
        "`alarms` needs `email` or `sns`",
        at: alarms.mark,
        help: "write `alarms: {email: ops@example.com}`"
      )
    }
    let region = alarms.topic.map { $0.value.split(at: ":")[3] }
    if let region, let own = cluster.region, region != own {
      diagnostics.error(
        .alarmReceiver,
        "the SNS topic is in region `\(region)`, but the alarms are in `\(own)`",
        at: alarms.topic?.mark,
        help: "use a topic in `\(own)`"
      )
    }
  }

  /// Checks that all nodes are in one region, because volumes, AMIs and launch templates are regional.
  private mutating func checkRegion() {
    guard let region = cluster.region else { return }
    guard let other = cluster.nodes.first(where: { ($0.zone?.value).flatMap(Region.ofZone) ?? region != region })
    else {
      return
    }
    diagnostics.error(
      .severalRegions,
      "node \(other.id) is in zone `\(other.zone?.value ?? "")`, but other nodes are in region `\(region)`",
      at: other.zone?.mark,
      help: "use zones that are all in the same region"
    )
  }

  /// Rejects `{{resolve` in tags and in the EC2 key pair name, because CloudFormation would treat it as a dynamic reference.
  ///
  /// `{{resolve` is safe in the user-data, which is encoded.
  private mutating func checkDynamicReferences() {
    let instance = profile.instance
    var texts = instance.tags.map { (path: "instance.tags.\($0.name.value)", text: $0.value) }
    if let name = instance.keyName { texts.append((path: "instance.key_name", text: name)) }
    for (path, text) in texts where text.value.hasDynamicReference {
      diagnostics.error(
        .dynamicReference,
        "`\(path)` is \(quoted(text.value)), which CloudFormation would treat as a dynamic reference",
        at: text.mark,
        help:
          "remove `{{resolve` from the value, or use another `delivery`. A CloudFormation template has no way to escape this text"
      )
    }
  }

  /// Checks the requirements of `identity: volume`, where all nodes share one launch template.
  private mutating func checkVolumeIdentity() {
    let identity = cluster.identity
    if profile.data.claim?.value == false {
      diagnostics.error(
        .identityNeedsClaim,
        "`identity: volume` needs `data.claim`, because a node gets its broker id from the volume that it attaches",
        at: profile.data.claim?.mark,
        help: "remove `claim: false`, or use `identity: fixed`"
      )
    }
    if let node = cluster.nodes.first(where: { $0.address != nil }) {
      diagnostics.error(
        .identityAndAddress,
        "node \(node.id) can't have a fixed address with `identity: volume`. The address must be assigned at launch, before the instance has a broker id",
        at: identity.mark,
        help: "use `identity: fixed`, or remove the addresses and use DNS, for example with `route53`"
      )
    }
    if let node = cluster.nodes.first(where: { $0.instanceType.value != cluster.nodes[0].instanceType.value }) {
      diagnostics.error(
        .identityAndTypes,
        "node \(node.id) has a different instance type, but with `identity: volume` all nodes share one launch template",
        at: node.instanceType.mark,
        help: "use the same instance type for all nodes, or set `identity: fixed`"
      )
    }
    let counts = Dictionary(grouping: cluster.nodes.compactMap(\.zone?.value)) { $0 }.mapValues(\.count)
    if Set(counts.values).count > 1 {
      diagnostics.error(
        .unevenZones,
        "the brokers are spread unevenly over the zones, but an Auto Scaling group spreads its instances evenly",
        at: identity.mark,
        help: "give each of the \(counts.count) zones the same number of brokers; for three brokers, list three zones"
      )
    }
  }

  /// Warns that with `claim: false` a replacement instance starts with an empty data volume.
  ///
  /// Auto Scaling replaces an unhealthy instance on its own (Amazon EC2 Auto Scaling user guide, "Health checks for
  /// instances").
  private mutating func checkVolumes() {
    if profile.data.claim?.value == false && !cluster.hasVolumeIdentity {
      diagnostics.warning(
        .blankReplacement,
        "with `claim: false`, each instance that Auto Scaling launches starts with an empty data volume",
        at: profile.data.claim?.mark,
        help: "remove `claim: false`, so that a replacement instance attaches the previous instance's volume"
      )
    }
  }

  /// Warns if there would be no way to log in to the instances.
  private mutating func checkLogin(_ group: Sourced<DeliveryForm>?) {
    let instance = profile.instance
    let system = instance.operatingSystem
    // An AMI with the SSM Agent allows login through Session Manager. Such an AMI also accepts SSH keys from EC2
    // Instance Connect if port 22 is reachable. In a cluster without Auto Scaling groups, `cluster.sh` opens that port.
    let hasSessions = system.value.hasSystemsManagerAgent && cluster.makesRoles
    let acceptsKeys =
      system.value.hasSystemsManagerAgent
      && !(group != nil && cluster.network.administrators.isEmpty && cluster.makesSecurityGroup)
    let keys = ["users", "ssh_authorized_keys", "ssh_import_id", "chpasswd", "password"]
    let hasUsers =
      cluster.cloudConfig.entries.contains { keys.contains($0.key) }
      || cluster.cloudConfig["runcmd"]?.sequence?.isEmpty == false
    if hasSessions || acceptsKeys || hasUsers || instance.keyName != nil || instance.instanceProfile != nil { return }
    diagnostics.warning(
      .noWayIn,
      "you can't log in to the instances: they have no key pair, and no role for Session Manager",
      at: group?.mark ?? system.mark ?? cluster.mark,
      help: "set `instance: {key_name: NAME}`, or add users under `cloud_config.users`"
    )
  }

  /// Checks the profile's subnets; a node without a subnet is launched into the default VPC.
  private mutating func checkSubnets() {
    let network = profile.delivery.network
    let zone = cluster.nodes.first { $0.zone != nil && cluster.subnet(of: $0) == nil }?.zone
    let example = "`network: {subnets: {\(zone?.value ?? "eu-west-1a"): subnet-0123456789abcdef0}}`"
    if !network.subnets.isEmpty {
      if !cluster.hasGroups, cluster.nodes.contains(where: { $0.zone == nil }) {
        diagnostics.warning(
          .missingZone,
          "`network.subnets` has no effect on nodes without an Availability Zone",
          at: network.subnets[0].zone.mark ?? cluster.mark,
          help: "add zones under `nodes`, such as `zones: [\(network.subnets[0].zone.value)]`"
        )
      }
      guard let zone, !cluster.delivers(.autoscaling) else { return }
      diagnostics.warning(
        .missingSubnet,
        "a node is in zone `\(zone.value)`, but `network.subnets` has no subnet for that zone",
        at: zone.mark ?? network.subnets[0].zone.mark ?? cluster.mark,
        help: "add the subnet, such as \(example)"
      )
    } else if let vpc = network.vpc, !cluster.hasGroups, cluster.makesSecurityGroup {
      diagnostics.warning(
        .missingSubnet,
        "`network.subnets` is missing, so the nodes launch into default subnets, which may not be in `\(vpc.value)`",
        at: vpc.mark,
        help: "unless that is the default VPC, add a subnet for each node's zone, such as \(example)"
      )
    } else if !cluster.hasGroups, let address = cluster.nodes.compactMap(\.address).first,
      let range = AddressRange("\(address)/32"), AddressRange(Self.defaultVPC)?.touches(range) == false
    {
      diagnostics.warning(
        .foreignAddress,
        "`cluster.sh` would launch the instances into the default VPC, but address \(address) isn't in that VPC",
        at: cluster.nodes.first { $0.address != nil }?.mark ?? cluster.mark,
        help: "add a subnet for each node's zone, such as \(example)"
      )
    }
  }

  private mutating func checkGroups(_ group: Sourced<DeliveryForm>) {
    if let node = cluster.nodes.first(where: { $0.zone != nil && cluster.subnet(of: $0) == nil }) {
      diagnostics.error(
        .missingSubnet,
        "the Auto Scaling group needs a subnet in zone `\(node.zone?.value ?? "")`, but `network.subnets` has none",
        at: group.mark,
        help: "add the subnet, such as `network: {subnets: {\(node.zone?.value ?? ""): subnet-0123456789abcdef0}}`"
      )
    }
    if cluster.makesSecurityGroup {
      diagnostics.error(
        .missingSecurityGroup,
        "`delivery: [autoscaling]` needs an existing security group",
        at: group.mark,
        help:
          "add a security group, such as `instance: {security_groups: [sg-0123456789abcdef0]}`, or set `delivery` to `terraform` or `cloudformation` to have one created"
      )
    }
    if case .list(let nodes) = profile.nodes, let address = nodes.compactMap(\.address).first {
      diagnostics.error(
        .addressInAGroup,
        "a replacement instance can't get address \(address.value) while the previous instance still has it",
        at: address.mark,
        help:
          "remove the addresses, or set `delivery` to `terraform` or `cloudformation`. Those two methods keep each address on a network interface that moves to the new instance"
      )
    }
  }
}
