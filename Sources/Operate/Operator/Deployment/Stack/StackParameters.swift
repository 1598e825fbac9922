import AWS
import Operations
import Text

/// Chooses the values of a stack's parameters.
///
/// Those that it leaves out keep theirs.
struct StackParameters: Planning {
  typealias Value = (name: String, value: String)
  private typealias Parameter = ClusterDescription.Lifecycle.StackParameter

  /// CloudFormation looks up only the values of AWS-specific parameter types, not of a String (its user guide, "Parameters syntax").
  private static let dummyVolume: String = "vol-00000000000000000"

  let draft: Draft
  /// Nil if it doesn't exist yet.
  let stack: Stack?
  let resources: [StackResource]
  let template: StackTemplate
  let retainedKey: ID<KMSKey>?

  /// The value with which the stack creates no volume for this broker; nil if it has no such parameter.
  static func withoutVolume(for broker: Int, of cluster: ClusterDescription) -> Value? {
    cluster.lifecycle.stackParameters.first { $0.broker == broker }.map { ($0.name, dummyVolume) }
  }

  func choose() throws -> [Value] {
    try cluster.lifecycle.stackParameters.flatMap(values) + cluster.lifecycle.images.flatMap(values)
  }

  private func values(for parameter: Parameter) throws -> [Value] {
    let current: String? = stack?.value(of: parameter.name)
    let value: (any CustomStringConvertible)?
    switch parameter.kind {
    case .clients: return try clients()
    case .vpc: value = try current == nil ? network.vpc() : nil
    case .subnet: value = try current == nil ? subnet(in: parameter.zone ?? "") : nil
    // Unless this stack has a KMS key for the CA, it reuses the one that an earlier stack left behind.
    case .key: value = current == nil && resource(behind: parameter) == nil ? retainedKey : nil
    // It keeps the data volume that it has, or else gets the one that an earlier stack left behind.
    case .volume:
      let own: String? = current ?? resource(behind: parameter)?.id
      value = try inventory.dataVolumeIDs.contains { "\($0)" == own } ? nil : volume(of: parameter.broker ?? 0)?.id
    }
    return value.map { [(parameter.name, $0.description)] } ?? []
  }

  /// What the stack creates unless the parameter `NAMEId` is set.
  private func resource(behind parameter: Parameter) -> StackResource? {
    resources.first { "\($0.name)Id" == parameter.name }
  }

  /// The zone's default subnet, or its only one.
  private func subnet(in zone: String) throws -> ID<Subnet> {
    let all: [Subnet] = try network.subnets().filter { $0.zone == zone }
    let candidates: [ID<Subnet>] = (all.contains(where: \.isDefault) ? all.filter(\.isDefault) : all).map(\.id)
    guard candidates.count == 1 else {
      throw Failure(
        "Cannot choose a subnet of \(try network.vpc()) in \(zone). Set network.subnets in the profile, and render again. Found: "
          + (candidates.isEmpty ? "none" : candidates.joined(by: " "))
      )
    }
    return candidates[0]
  }

  /// The parameters for the VPC's CIDR blocks.
  ///
  /// If the user has set `Clients` to another, the profile must ask for them.
  private func clients() throws -> [Value] {
    guard template.hasParameter("Clients") else { return [] }
    let current: String? = stack?.value(of: "Clients")
    // Without a login, a stack keeps what it admits, and a new one admits nobody.
    if cluster.lifecycle.awaitsClients { return [("Clients", current ?? "")] }
    let vpc: VPC = try network.details(of: stack?.value(of: "Vpc").map(ID.init))
    let first: String = current ?? vpc.blocks[0]
    guard first == vpc.blocks[0] || cluster.resources.admitsWholeVPC else { return [] }
    let others: [String] = (2...5).map { "Clients\($0)" }
    let admitted: [String] = (["Clients"] + others).compactMap { stack?.value(of: $0) }
    let free: [String] = others.filter { stack?.value(of: $0) == nil }
    let blocks: [String] = draft.clientBlocks(of: vpc, admitted: admitted).filter {
      $0 != first && !admitted.contains($0)
    }
    for block in blocks.dropFirst(free.count) {
      console.logOnce(
        "warning: Clients in \(block) cannot connect: the stack admits clients from at most five VPC CIDR blocks. Set network.clients."
      )
    }
    return (current == nil ? [("Clients", first)] : []) + zip(free, blocks).map { ($0, $1) }
  }

  /// Pins the AMI, so that replacement instances match the other brokers.
  ///
  /// It changes only with `--new-image` or a new operating system.
  private func values(for source: ClusterDescription.Lifecycle.ImageSource) throws -> [Value] {
    let (name, current): (String, String?) = (source.stackParameter, stack?.value(of: source.stackParameter))
    // The user may have set a parameter of their own.
    let path: String = current.flatMap { $0.bytewise.hasPrefix("/aws/service/") ? nil : $0 } ?? source.path
    let keepsImage: Bool = current == path && !context.options.contains(.newImage)
    if keepsImage && stack?.value(of: "\(name)Id") != nil { return [] }
    let resolved: String? = keepsImage ? stack?.resolvedValue(of: name).flatMap { $0.isImageID ? $0 : nil } : nil
    return [(name, path), ("\(name)Id", try resolved ?? context.resolve(image: "resolve:ssm:\(path)").description)]
  }
}
