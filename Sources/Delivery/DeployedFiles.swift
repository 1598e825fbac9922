package import Change
package import Findings
package import Catalog
import Text
package import YAML

/// The Terraform and CloudFormation files of the previous render.
///
/// Terraform and CloudFormation delete any resource that is in these files but missing from the next render.
package struct DeployedFiles: Sendable {
  /// The previous render's Terraform files, which are searched for resources to keep (see `Terraform.kept`).
  package let terraform: [Node]
  private let terraformVariables: Node?
  package let cloudFormation: Node?

  /// Whether the cluster has been rendered before, but there is no sign that `cluster.sh` launched it.
  ///
  /// Such a cluster may have been launched by hand before `cluster.sh` existed, so its resources may have no tags.
  package let isOlderThanCommands: Bool

  /// The features that a launched cluster has had, even if the profile no longer uses them.
  package var features: Set<OperatorPolicy.Feature> = []

  package init(
    terraform: [Node],
    terraformVariables: Node? = nil,
    cloudFormation: Node?,
    isOlderThanCommands: Bool = false
  ) {
    self.isOlderThanCommands = isOlderThanCommands
    self.terraform = terraform
    self.terraformVariables = terraformVariables
    self.cloudFormation = cloudFormation
  }

  /// The `delivery` methods that may have created resources from these files.
  package var makers: [DeliveryForm] {
    (terraform.contains { $0.mapping?["resource"] != nil } ? [.terraform] : [])
      + (cloudFormation == nil ? [] : [.cloudformation])
  }

  /// Whether the files create the security group; nil if they create no resources.
  package var makesSecurityGroup: Bool? {
    if makers.isEmpty { return nil }
    return terraform.contains { $0.mapping?["resource"]?.mapping?["aws_security_group"] != nil }
      || cloudFormation?.mapping?["Resources"]?.mapping?["Nodes"] != nil
  }

  /// Whether the files take the clients' CIDR block as an input.
  var asksForClients: Bool {
    terraformVariables?.mapping?["variable"]?.mapping?["clients"] != nil
      || cloudFormation?.mapping?["Parameters"]?.mapping?["Clients"] != nil
  }

  /// The security group's VPC, if the Terraform or CloudFormation files specify one.
  package var vpc: Sourced<String>? {
    let variable = terraformVariables?.mapping?["variable"]?.mapping?["vpc"]?.mapping?["default"]
    let vpc = variable ?? cloudFormation?.mapping?["Parameters"]?.mapping?["Vpc"]?.mapping?["Default"]
    return vpc.flatMap { vpc in vpc.scalar.map { Sourced($0.text, at: vpc.mark) } }
  }

  package var volumes: [DeployedVolume] {
    let volumes = Terraform.volumes(in: terraform)
    return volumes.isEmpty ? cloudFormation.map(CloudFormation.volumes) ?? [] : volumes
  }

  /// The ports that the generated security group opens between nodes.
  package var portsAmongNodes: [Int] {
    let rules = terraform.flatMap { $0.mapping?["resource"]?.mapping?[Terraform.ruleType]?.mapping?.entries ?? [] }
    let resources = cloudFormation?.mapping?["Resources"]?.mapping?.entries ?? []
    let ports =
      rules.compactMap { Terraform.portAmongNodes(ofRule: $0.key) }
      + resources.compactMap { $0.key.rest(after: CloudFormation.keyOfPort).flatMap { Int($0) } }
    return Set(ports).sorted()
  }
}
