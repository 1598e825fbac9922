import Diagnostics
import Text
package import Catalog
package import Services
import YAML

extension Cluster {
  /// The AWS region of the nodes, if their zones are known.
  package var region: String? { nodes.compactMap(\.zone?.value).first.flatMap(Region.ofZone) }

  /// The subnet that the profile lists for the node's Availability Zone, if any.
  package func subnet(of node: ClusterNode) -> String? { node.zone.flatMap { network.subnet(in: $0.value) } }

  /// Whether the profile's `delivery` includes `form`.
  package func delivers(_ form: DeliveryMethod) -> Bool { deliveryMethods.contains { $0.value == form } }

  /// Whether a booting instance finds its data volume by tag and attaches it.
  package var claimsVolumes: Bool { data.isClaimed.value }

  /// Whether a node reads its broker id from a tag on its data volume.
  package var hasVolumeIdentity: Bool { identity.value == .volume }

  /// The domain of the hosted zone that is created with the cluster; nil if the cluster creates no zone.
  package var managedZone: String? { hostedZone.flatMap { $0.bytewise.contains(".") ? $0 : nil } }

  /// The id of the profile's own hosted zone; nil if it names none.
  package var existingZoneID: String? { managedZone == nil ? hostedZone : nil }

  /// The longest domain that all the nodes' host names share; nil if there is none.
  ///
  /// For a single node, this is the whole host name.
  package var commonDomain: String? {
    let names = nodes.map { Array($0.host.bytewise.split(separator: ".").reversed()) }
    if names.count == 1 { return nodes[0].host }
    var common = names[0][...]
    for name in names { common = common.prefix(zip(common, name).prefix { $0 == $1 }.count) }
    return common.isEmpty ? nil : common.reversed().map { String($0) }.joined(separator: ".")
  }

  /// Whether a node's host name automatically resolves to the new instance after a replacement.
  package var hostNamesFollowInstances: Bool { hostedZone != nil || nodes.allSatisfy { $0.address != nil } }

  /// Whether the nodes find each other through DNS, rather than by fixed addresses.
  package var resolvesPeersByDNS: Bool { nodes.count > 1 && nodes[0].address == nil }

  /// Whether no public DNS server can know the host names.
  package var hasPrivateHostNames: Bool {
    managedZone != nil || nodes[0].host.lowercased().bytewise.hasSuffix(".internal")
  }

  package func isHostName(_ name: String) -> Bool { nodes.contains { $0.host.lowercased() == name.lowercased() } }

  /// Whether anything outside a node must resolve the host names.
  ///
  /// Nothing does if a single broker advertises its address. Its own containers resolve the name without DNS.
  package var needsHostNames: Bool {
    if nodes.count > 1 || isSecured || hasMetrics || hostedZone != nil { return true }
    return services.contains(where: \.facts.service.returnsHostName) || !externalClientListener.advertisesInstance
      || clientListeners.contains { !isInterBroker($0) && !$0.advertisesInstance }
  }

  /// Whether somebody must point the host name at each new instance.
  package var needsDNSRecords: Bool { !hostNamesFollowInstances && needsHostNames }

  /// Whether `cluster.sh` writes DNS records.
  ///
  /// Clients may use a name with a domain as their bootstrap server, even if the broker advertises its address.
  package var scriptWritesDNSRecords: Bool {
    needsDNSRecords || !hostNamesFollowInstances && nodes[0].host.bytewise.contains(".")
  }

  /// Whether `managedZone`, or else `commonDomain`, probably has other DNS records, which a new private hosted zone would hide in the VPC.
  ///
  /// Source: Route 53 developer guide, "Considerations when working with a private hosted zone".
  package var hasSharedDomain: Bool {
    guard let labels = (managedZone ?? commonDomain)?.lowercased().bytewise.split(separator: ".") else { return false }
    // These top-level domains are not public, but EC2's own host names are in ec2.internal and compute.internal.
    let isPrivate =
      ["example", "test"].contains(labels.last)
      || labels.last == "internal" && !["ec2", "compute", nil].contains(labels.dropLast().last)
    if nodes.count == 1 && managedZone == nil {
      return labels.count == 2 && !isPrivate && !labels[0].bytewise.contains("kafka")
    }
    return !isPrivate && !(labels.count > 2 && labels[0].bytewise.contains("kafka"))
  }

  /// Whether `route53.zone_id` is still the placeholder of the profile `asg`.
  package var hasExampleZone: Bool { hostedZone == "Z0123456789ABCDEFGHIJ" }

  /// Whether the nodes call AWS at boot, and so need the AWS CLI and an instance role.
  package var callsAWS: Bool {
    claimsVolumes || hostedZone != nil || hasLifecycleHook || security?.parameter != nil || alarmReceiver != nil
      || hasBundle
  }

  /// Whether the boot steps need IAM permissions, to call AWS or to pull their images.
  package var needsPermissionsToBoot: Bool { callsAWS || !privateImages.isEmpty }

  package var needsPermissions: Bool { needsPermissionsToBoot || !policies.isEmpty }

  /// The name of the CloudFormation stack.
  ///
  /// Cluster-wide resources, such as the security group, have the same name.
  package var stackName: String { "kafka-\(name)" }

  /// Whether the nodes signal the CloudFormation stack when they are up.
  ///
  /// Signaling needs an IAM permission, so nodes signal only if the stack creates their IAM roles.
  package var signalsStack: Bool { delivers(.cloudformation) && claimsVolumes && createsIAMRoles }

  /// Whether IAM roles are created for the nodes.
  ///
  /// They are created if the nodes need permissions and the user supplies no IAM instance profile.
  package var createsIAMRoles: Bool { needsPermissions && instanceProfile == nil }

  /// Whether a security group is created, which happens if the profile lists no existing one.
  package var createsSecurityGroup: Bool { securityGroups.isEmpty }

  /// The configuration files that the given nodes need in addition to their compose files.
  package func files(on nodes: [ClusterNode]) -> [ServiceFile] {
    (hasMetrics ? [ServiceFile(path: MetricsAgent.rulesHostPath, MetricsAgent.rules.yamlBytes)] : [])
      + services.filter { placed in nodes.contains(where: placed.runs(on:)) }.flatMap { placed in
        let service = placed.facts.service
        return service.files(self).map { $0.moved(to: service.hostPath(of: $0)) }
      }
  }

  /// The contents of the `acls` file, with one user or ACL per line.
  package var aclsFile: String { acls.map { "\($0)\n" }.joined() }

  /// Whether the `init` command generated the cluster id.
  ///
  /// Before `init` existed, cluster ids came from `kafka-storage random-uuid` or were derived from the cluster name.
  package var hasGeneratedID: Bool {
    explicitClusterID.map { !Self.isKafkaUUID($0.value) && $0.value != Self.id(ofName: name) } ?? false
  }

  /// Whether `kafka-storage random-uuid` could have printed this id.
  ///
  /// That command prints a version 4 UUID (RFC 9562, section 5.4). In base64, the version bits are in the ninth
  /// character and the variant bits in the eleventh.
  package static func isKafkaUUID(_ id: String) -> Bool {
    let characters = Array(id)
    return characters.count == 22 && "QRST".contains(characters[8]) && "CGKOSWaeimquy26-".contains(characters[10])
  }
}
