import AWS
import Operations
import Text

/// Finds the cluster's VPC and hosted zone.
struct ClusterNetwork {
  private let records: Records
  private let context: Context
  /// Nil if a subnet, a security group or the default VPC decides.
  private(set) var chosenVPC: ID<VPC>?

  private var cluster: ClusterDescription { context.cluster }

  /// Unless the profile decides, the cluster keeps to its recorded VPC, except if all its instances can work in another.
  init(of records: Records, in context: Context) throws {
    (self.records, self.context, chosenVPC) = (records, context, context.cluster.network.vpc.map(ID.init))
    guard chosenVPC == nil, cluster.nodes.allSatisfy({ $0.subnet == nil }) else { return }
    if cluster.network.securityGroups.isEmpty && !cluster.launch.tracksResources { chosenVPC = records.recordedVPC }
    if let running: ID<VPC> = records.instanceVPCs.first {
      if try chosenVPC.map({ try !records.instanceVPCs.contains($0) && resolvesHostNames(in: running) }) != false {
        chosenVPC = running
      }
    } else if chosenVPC == nil, cluster.launch.needsOwnGroup, !records.inventory.dataVolumes.isEmpty {
      chosenVPC = try context.taggedGroups().first?.subnets.first.flatMap(context.aws.subnet)?.vpcID
    }
  }

  /// Nil if it would be the default VPC, and the region has none.
  func vpcIfAny() throws -> ID<VPC>? {
    if let chosenVPC { return chosenVPC }
    if let subnet: String = (cluster.nodes.compactMap(\.subnet) + records.history.subnets).first {
      return try context.aws.subnet(ID(subnet))?.vpcID
    }
    if !cluster.launch.tracksResources, let group: String = cluster.network.securityGroups.first {
      return try context.aws.securityGroup(ID(group))?.vpcID
    }
    return try context.aws.defaultVPC()?.vpcID
  }

  /// The VPC in which the host names must resolve.
  func dnsVPC() throws -> ID<VPC> {
    guard let vpc: ID<VPC> = try (records.recordedVPC == nil ? records.instanceVPCs.first : nil) ?? vpcIfAny() else {
      throw Failure(
        "\(context.region) has no default VPC. Set network.vpc and network.subnets in the profile, and render again."
      )
    }
    return vpc
  }

  /// That VPC's private hosted zone for the domain of the host names.
  func privateZone(of vpc: ID<VPC>) throws -> ID<HostedZone>? {
    try cluster.dns.domain.flatMap { domain in
      try explainingSharedVPC(vpc) { try context.aws.privateZone(for: domain, of: vpc, in: context.region) }
    }
  }

  /// The zone of the host names; nil if there is none, or it may not be read.
  func hostedZone() throws -> HostedZone? {
    try (cluster.dns.existingZone.map(ID.init) ?? privateZone(of: dnsVPC())).flatMap(details)
  }

  /// Nil if the zone is gone, or may not be read.
  func details(of zone: ID<HostedZone>) throws -> HostedZone? {
    if case .known(let details) = try Lookup(tolerating: \.isDenial, { try context.aws.hostedZone(zone) }) {
      details
    } else {
      nil
    }
  }

  /// False if the host names are in a private hosted zone that this VPC lacks.
  private func resolvesHostNames(in vpc: ID<VPC>) throws -> Bool {
    guard cluster.dns.hasOwnZone || cluster.dns.existingZone != nil || cluster.dns.isWrittenByOperator,
      let zone: HostedZone = try hostedZone()
    else { return true }
    return zone.vpcs.isEmpty || zone.vpcs.contains(vpc)
  }

  /// Route 53 rejects another account's VPC with InvalidVPCId (its API reference, CreateHostedZone).
  func explainingSharedVPC<Value>(_ vpc: ID<VPC>, _ call: () throws -> Value) throws -> Value {
    do {
      return try call()
    } catch let error as AWSError
      where ["InvalidVPCId", "NotAuthorizedException", "not owned"].contains(where: error.has)
    {
      throw AWSError(
        message:
          "\(error.message)\n\(vpc) may belong to another account. Only the owner of a shared VPC can associate a private hosted zone "
          + "with it. Create the zone in a VPC of your own account, have the owner associate it, and set route53.zone_id (docs/cluster-sh.md).",
        status: error.status
      )
    }
  }
}

extension DNSRecord {
  /// The address of a host name until its node starts.
  ///
  /// It is reserved for documentation (RFC 5737).
  static let placeholder: String = "192.0.2.1"

  var isPlaceholder: Bool { values == [Self.placeholder] }
}

extension Records {
  private static let zoneCommentPrefix: String = "Created by kafka-cloud-init for "

  /// The comment tells whose a hosted zone is.
  var zoneComment: String { Self.zoneCommentPrefix + cluster.name }

  /// A zone that the profile names is the user's.
  func isOwn(_ zone: HostedZone) -> Bool {
    "\(zone.id)" != cluster.dns.existingZone && (zone.comment == zoneComment || hasRecorded(.zone, zone.id))
  }

  func belongsToNeighbor(_ zone: HostedZone) -> Bool {
    zone.comment?.bytewise.hasPrefix(Self.zoneCommentPrefix) == true && zone.comment != zoneComment
  }
}
