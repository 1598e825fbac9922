import Catalog
import Change
import Cluster
import Findings
import Services
import State
import TestSupport
import Testing
import YAML

/// Resolves a profile that must have no errors.
func cluster(_ profile: String) throws -> Cluster {
  let (cluster, diagnostics) = decide(Source(name: "profile.yaml", text: profile))
  return try #require(cluster, "\(diagnostics.findings)")
}

/// The nodes of a cluster as its compose files describe them.
func nodes(of cluster: Cluster) throws -> [NodeFacts] {
  try cluster.nodes.map { node in
    let file = try #require(compose(node, in: cluster).file)
    return try #require(NodeFacts(id: node.id, composeFile: file))
  }
}

extension Deployment {
  /// Creates a deployment with the facts that these tests need.
  init(
    folder: String,
    nodes: [NodeFacts],
    hasVolumeIdentity: Bool,
    claimsVolumes: Bool?,
    givenID: String?,
    authority: CALocation? = nil,
    instanceProfile: String? = nil,
    makers: [DeliveryForm] = [],
    volumes: [DeployedVolume] = [],
    vpc: Sourced<String>? = nil,
    makesSecurityGroup: Bool? = nil
  ) {
    self.init(folder: folder, nodes: nodes)
    self.hasVolumeIdentity = hasVolumeIdentity
    self.claimsVolumes = claimsVolumes
    self.givenID = givenID
    self.authority = authority
    self.instanceProfile = instanceProfile
    self.makers = makers
    self.volumes = volumes
    self.vpc = vpc
    self.makesSecurityGroup = makesSecurityGroup
  }
}
