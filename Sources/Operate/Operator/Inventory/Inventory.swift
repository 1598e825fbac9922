import AWS
import Operations
import Platform

/// An instance of the cluster.
struct Member: Sendable {
  let instance: Instance
  /// Nil until the instance has attached a data volume that says which broker it is.
  let broker: Int?
  /// The volume at the data device, which may be no data volume any more.
  let disk: ID<EBSVolume>?

  var id: ID<Instance> { instance.id }
  var isRunning: Bool { instance.state == .running }
}

/// The cluster's instances and volumes at one moment.
struct Inventory: Sendable {
  typealias DataVolume = (broker: Int, volume: EBSVolume)

  let cluster: ClusterDescription
  /// Sorted by broker; those without one come first.
  let members: [Member]
  /// The instances that are shutting down, which aren't members.
  let terminating: [ID<Instance>]
  /// The instances of another cluster of the same name.
  let foreign: [ID<Instance>]
  /// Sorted by broker.
  ///
  /// A volume in the state `error` counts as lost (Amazon EBS user guide, "Volume states").
  let dataVolumes: [DataVolume]
  let restoreVolumes: [(tag: RestoreTag, volume: EBSVolume)]
  /// The cluster's volumes that are neither, such as a data volume that has failed or lost its broker's tag.
  let otherVolumes: [EBSVolume]
  /// The ids of all that was listed.
  private let listed: Set<String>

  /// Sorts what EC2 lists under the cluster's name.
  init(of cluster: ClusterDescription, instances: [Instance], volumes: [EBSVolume]) {
    self.cluster = cluster
    // Root volumes have the instances' tags too.
    let ownVolumes: [EBSVolume] = volumes.filter {
      cluster.hasSameID(as: $0) && $0.state != .deleting && !$0.isDeletedOnTermination
    }
    let dataVolumes: [DataVolume] = ownVolumes.filter { $0.state != .error }
      .compactMap { volume in volume.taggedBroker.map { ($0, volume) } }
      .sorted { ($0.broker, $0.volume.id) < ($1.broker, $1.volume.id) }
    self.dataVolumes = dataVolumes
    restoreVolumes = ownVolumes.compactMap { volume in RestoreTag(of: volume).map { ($0, volume) } }
      .sorted { ($0.tag.broker, $0.volume.id) < ($1.tag.broker, $1.volume.id) }
    otherVolumes = ownVolumes.filter { volume in
      RestoreTag(of: volume) == nil && !dataVolumes.contains { $0.volume.id == volume.id }
    }
    listed = Set(instances.map(\.id.description) + volumes.map(\.id.description))

    let remaining: [Instance] = instances.filter { $0.state != .shuttingDown }
    terminating = instances.filter { $0.state == .shuttingDown && cluster.hasSameID(as: $0) }.map(\.id)
    foreign = remaining.filter { !cluster.hasSameID(as: $0) }.map(\.id)
    members = remaining.filter(cluster.hasSameID).map { instance in
      Member(
        instance: instance,
        broker: instance.taggedBroker ?? dataVolumes.first { $0.volume.instance == instance.id }?.broker,
        disk: instance.volume(at: cluster.dataVolume.device)
      )
    }
    // If only volumes identify the brokers, an instance without one may be booting.
    .filter { $0.broker != nil || cluster.dataVolume.givesIdentity }
    .sorted { ($0.broker ?? 0, $0.id) < ($1.broker ?? 0, $1.id) }
  }

  static func load(of cluster: ClusterDescription, from aws: AWSClient) throws -> Inventory {
    let volumes: BackgroundJob<[EBSVolume], any Error> = BackgroundJob { try aws.volumes(tagged: cluster.nameTag) }
    let instances: [Instance] = try aws.instances(
      in: [.pending, .running, .stopping, .stopped, .shuttingDown],
      tagged: cluster.nameTag
    )
    return Inventory(of: cluster, instances: instances, volumes: try volumes.value())
  }

  /// Lists again.
  ///
  /// An answer can omit a resource that exists (EC2 API reference, "Eventual consistency"), so two in a row must.
  func reloaded(in context: Context) throws -> Inventory {
    let next: Inventory = try context.inventory()
    if next.listed.isSuperset(of: listed) { return next }
    try context.effects.pause(seconds: 4)
    return try next.reloaded(in: context)
  }

  func members(of broker: Int?) -> [Member] { members.filter { $0.broker == broker } }

  func dataVolumes(of broker: Int) -> [EBSVolume] { dataVolumes.filter { $0.broker == broker }.map(\.volume) }

  /// The data volumes, and those of a restore.
  var volumeIDs: [ID<EBSVolume>] {
    let ids: [ID<EBSVolume>] = dataVolumes.map(\.volume.id)
    return ids + restoreVolumes.map(\.volume.id).filter { !ids.contains($0) }
  }

  var hasVolumesOrInstances: Bool { !dataVolumes.isEmpty || !members.isEmpty }
  /// The Auto Scaling groups of the instances.
  var groups: [String] { Set(members.compactMap(\.instance.autoScalingGroup)).sorted() }
  var running: [Member] { members.filter(\.isRunning) }
  var brokersWithoutInstance: [Int] { nodesWithoutInstance.map(\.broker) }
  var nodesWithoutInstance: [ClusterDescription.Node] { cluster.nodes.filter { members(of: $0.broker).isEmpty } }
  var brokersWithoutVolume: [Int] { cluster.brokers.filter { dataVolumes(of: $0).isEmpty } }
  /// The brokers that have a data volume or an instance.
  var presentBrokers: [Int] { cluster.brokers.filter { !dataVolumes(of: $0).isEmpty || !members(of: $0).isEmpty } }
  var isStopped: Bool { members.contains(where: \.instance.isMarkedAsStopped) }

  /// The Availability Zone that the broker's instance must be in, if it is known.
  func dataZone(of broker: Int) -> String? { dataVolumes(of: broker).first?.zone ?? cluster.node(broker)?.zone }

  /// The instances that have no data volume, and are in a zone where no broker lacks an instance.
  var strayMembers: [Member] {
    let zones: [String] = brokersWithoutInstance.compactMap(dataZone)
    return members(of: nil).filter { $0.disk == nil && !zones.contains($0.instance.zone) }
  }

  func hasAddress(_ address: String) -> Bool { members.contains { $0.instance.privateAddress == address } }

  /// The backup whose restore was interrupted after it had set the data volumes aside.
  var pendingRestore: String? {
    let restored: [(tag: RestoreTag, volume: EBSVolume)] = restoreVolumes.filter { $0.tag.role == .new }
    guard Set(dataVolumes.map(\.volume.id)).isSubset(of: restored.map(\.volume.id)) else { return nil }
    let holdsOldVolume: Bool = restoreVolumes.contains { tag, volume in
      tag.role == .old && members.contains { $0.id == volume.instance }
    }
    return restored.first { holdsOldVolume || dataVolumes(of: $0.tag.broker).isEmpty }?.tag.time
  }
}
