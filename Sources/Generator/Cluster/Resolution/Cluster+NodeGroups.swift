import Diagnostics
import Catalog
import Services

/// Groups the nodes into launch templates.
extension Cluster {
  /// Builds the launch templates, using the profile's AMI and metadata hop limit if they are set.
  func nodeGroups(image: String?, metadataHopLimit hopLimit: Int?) -> [NodeGroup] {
    func nodeGroup(_ name: String, directory: String, _ nodes: [ClusterNode]) -> NodeGroup {
      let newest = MachineImage.of(operatingSystem, nodes[0].architecture)
      return NodeGroup(
        name: "\(self.name)-\(name)",
        directoryName: directory,
        nodes: nodes,
        image: image ?? "resolve:ssm:\(newest.parameter)",
        rootDevice: newest.rootDevice,
        instanceProfile: roleName(of: directory),
        metadataHopLimit: hopLimit ?? self.metadataHopLimit(of: nodes)
      )
    }
    if hasVolumeIdentity { return [nodeGroup("brokers", directory: "brokers", nodes)] }
    return nodes.map { nodeGroup("broker-\($0.id)", directory: "broker-\($0.id)", [$0]) }
  }

  /// The name of the IAM instance profile for a launch template.
  ///
  /// If the user supplies no instance profile and the nodes need IAM permissions, generate a name.
  private func roleName(of directory: String) -> String? {
    // The name always fits IAM's limit of 64 characters (IAM API, CreateRole). A cluster name has at most 40
    // characters, and a broker id at most 10.
    instanceProfile?.value ?? (needsPermissions ? hasVolumeIdentity ? stackName : "\(stackName)-\(directory)" : nil)
  }

  /// A copy of the cluster whose nodes have the IAM roles to download these images and this bundle.
  ///
  /// The profile alone determines neither: an upstream compose file can add images, and the size of the user-data selects the bundle.
  package func downloading(images: [String], bundle: BundleContent?) -> Cluster {
    var copy: Cluster = self
    copy.privateImages = PrivateImage.all(of: images + [composeImage])
    copy.bundle = bundle
    for index in nodeGroups.indices {
      copy.nodeGroups[index].instanceProfile = copy.roleName(of: nodeGroups[index].directoryName)
    }
    copy.resolveRoutes()
    return copy
  }

  /// The default hop limit of the instance metadata service.
  ///
  /// A limit of 2 lets containers use the instance role, and so anyone who can reach Kafka Connect, which has no login. Only
  /// connectors that already have the role keep it, and not in a secured cluster, where it can read the CA's private key.
  ///
  /// Source: Amazon EC2 user guide, "Configure the Instance Metadata Service options".
  private func metadataHopLimit(of nodes: [ClusterNode]) -> Int {
    runsOpenConnect(on: nodes) && nodes.contains { inheritance.connectorsWithRole.contains($0.id) } ? 2 : 1
  }

  private func runsOpenConnect(on nodes: [ClusterNode]) -> Bool {
    !isSecured && services.contains { $0.facts.service.usesInstanceRole && nodes.contains(where: $0.runs(on:)) }
  }

  /// The brokers whose connectors get no role only by default, although running ones may have it.
  package var brokersWithoutConnectorRole: [Int] {
    if setsHopLimit { return [] }
    return nodeGroups.filter { $0.metadataHopLimit == 1 && runsOpenConnect(on: $0.nodes) }.map { $0.nodes[0].id }
  }
}
