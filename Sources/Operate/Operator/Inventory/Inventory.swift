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
  var group: String? { instance.autoScalingGroup }
  /// For a message.
  var brokerName: String { broker?.description ?? "unknown" }
}

/// The cluster's instances and volumes at one moment.
struct Inventory: Sendable {
  typealias DataVolume = (broker: Int, volume: EBSVolume)

  /// What a command knows that the tags don't show yet, or any more.
  struct View: Sendable {
    /// Whether the resources without a cluster id are the cluster's too.
    var includesUnmarked: Bool = false
    /// The instances that have lost the data volume that said which broker they are.
    var formerBrokers: [ID<Instance>: Int] = [:]
    /// The restored volumes that count as data volumes even before they have their broker's tag.
    var orderedVolumes: [ID<EBSVolume>] = []
  }

  let cluster: ClusterDescription
  let view: View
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
  /// The volumes of another cluster of the same name.
  let foreignVolumes: [EBSVolume]
  /// The data volumes that only `View.orderedVolumes` makes such.
  let withheld: [DataVolume]
  private let listed: (instances: [Instance], volumes: [EBSVolume])

  /// Sorts what EC2 lists under the cluster's name.
  init(of cluster: ClusterDescription, instances: [Instance], volumes: [EBSVolume], view: View = View()) {
    (self.cluster, self.view, listed) = (cluster, view, (instances, volumes))
    func isOwn(_ resource: some Tagged) -> Bool {
      cluster.hasSameID(as: resource) || view.includesUnmarked && resource.clusterID == nil
    }
    // Root volumes have the instances' tags too.
    let lasting: [EBSVolume] = volumes.filter { $0.exists && !$0.isDeletedOnTermination }
    let (ownVolumes, usable): ([EBSVolume], [EBSVolume]) = (
      lasting.filter(isOwn), lasting.filter { isOwn($0) && $0.state != .error }
    )
    foreignVolumes = lasting.filter { !isOwn($0) }
    withheld = usable.filter { $0.taggedBroker == nil && view.orderedVolumes.contains($0.id) }
      .compactMap { volume in RestoreTag(of: volume).map { ($0.broker, volume) } }
    let tagged: [DataVolume] = usable.compactMap { volume in volume.taggedBroker.map { ($0, volume) } }
    let dataVolumes: [DataVolume] = (tagged + withheld).sorted { ($0.broker, $0.volume.id) < ($1.broker, $1.volume.id) }
    self.dataVolumes = dataVolumes
    restoreVolumes = ownVolumes.compactMap { volume in RestoreTag(of: volume).map { ($0, volume) } }
      .sorted { ($0.tag.broker, $0.volume.id) < ($1.tag.broker, $1.volume.id) }
    otherVolumes = ownVolumes.filter { volume in
      RestoreTag(of: volume) == nil && !dataVolumes.contains { $0.volume.id == volume.id }
    }

    let remaining: [Instance] = instances.filter { $0.state != .shuttingDown }
    terminating = instances.filter { $0.state == .shuttingDown && isOwn($0) }.map(\.id)
    foreign = remaining.filter { !isOwn($0) }.map(\.id)
    members = remaining.filter(isOwn).map { instance in
      Member(
        instance: instance,
        broker: view.formerBrokers[instance.id] ?? instance.taggedBroker
          ?? dataVolumes.first { $0.volume.instance == instance.id }?.broker,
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

  /// The same listing, sorted in another way.
  func seen(in view: View) -> Inventory {
    Inventory(of: cluster, instances: listed.instances, volumes: listed.volumes, view: view)
  }

  private var listedIDs: Set<String> {
    Set(listed.instances.map(\.id.description) + listed.volumes.map(\.id.description))
  }

  /// Lists again.
  ///
  /// An answer can omit a resource that exists (EC2 API reference, "Eventual consistency"), so two in a row must.
  func reloaded(in context: Context, changing change: (inout View) -> Void = { _ in }) throws -> Inventory {
    var view: View = view
    change(&view)
    let next: Inventory = try context.inventory().seen(in: view)
    if next.listedIDs.isSuperset(of: listedIDs) { return next }
    try context.effects.pause(seconds: 4)
    return try next.reloaded(in: context)
  }

  func members(of broker: Int?) -> [Member] { members.filter { $0.broker == broker } }

  func members(ofAny brokers: [Int]) -> [Member] { members.filter { $0.broker.map(brokers.contains) == true } }
  func members(among ids: [ID<Instance>]) -> [Member] { members.filter { ids.contains($0.id) } }
  func runningMember(of broker: Int) -> Member? { running.first { $0.broker == broker } }
  /// The running instances that have a broker.
  var runningBrokers: [Member] { running.filter { $0.broker != nil } }
  /// The instances of the brokers that the profile no longer has.
  var removedMembers: [Member] { members.filter { $0.broker.map(cluster.brokers.contains) == false } }

  /// The volumes that EC2 deletes with the members.
  var rootVolumes: [EBSVolume] {
    listed.volumes.filter { volume in volume.isDeletedOnTermination && members.contains { $0.id == volume.instance } }
  }

  var dataVolumeIDs: [ID<EBSVolume>] { dataVolumes.map(\.volume.id) }
  /// The volumes of a restore that no broker has.
  var setAside: [(tag: RestoreTag, volume: EBSVolume)] {
    restoreVolumes.filter { !dataVolumeIDs.contains($0.volume.id) }
  }

  /// Whether the instance is the cluster's, even if it is shutting down.
  func has(_ instance: ID<Instance>) -> Bool {
    terminating.contains(instance) || members.contains { $0.id == instance }
  }

  func dataVolumes(of broker: Int) -> [EBSVolume] { dataVolumes.filter { $0.broker == broker }.map(\.volume) }

  /// The data volumes, and those of a restore.
  var allVolumes: [DataVolume] { dataVolumes + setAside.map { ($0.tag.broker, $0.volume) } }
  var volumeIDs: [ID<EBSVolume>] { allVolumes.map(\.volume.id) }
  var oldestDataVolumeTime: Timestamp? { dataVolumes.map(\.volume.createTime).min() }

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

  /// The backup whose restore has given a broker its volume, but has not reported success.
  var unfinishedRestore: String? {
    restoreVolumes.first { $0.tag.role == .new && dataVolumeIDs.contains($0.volume.id) }?.tag.time
  }

  /// The backup whose restore was interrupted after it had set the data volumes aside.
  var pendingRestore: String? {
    let restored: [(tag: RestoreTag, volume: EBSVolume)] = restoreVolumes.filter { $0.tag.role == .new }
    guard Set(dataVolumeIDs).isSubset(of: restored.map(\.volume.id)) else { return nil }
    let holdsOldVolume: Bool = restoreVolumes.contains { tag, volume in
      tag.role == .old && members.contains { $0.id == volume.instance }
    }
    return restored.first { holdsOldVolume || dataVolumes(of: $0.tag.broker).isEmpty }?.tag.time
  }
}

extension Inventory {
  /// Nil if each broker has one running instance, with its data volume.
  var problemWithBrokers: String? {
    for broker in cluster.brokers {
      let members: [Member] = members(of: broker)
      guard members.count == 1, members[0].isRunning else {
        let found: [String] = members.map { "\($0.id) (\($0.instance.state.rawValue))" }
        return
          "broker \(broker) should have one running instance, but has \(found.isEmpty ? "none" : found.joined(by: " "))"
      }
      if members[0].disk == nil && !dataVolumes(of: broker).contains(where: { $0.instance == members[0].id }) {
        return "\(members[0].id) of broker \(broker) has no data volume attached"
      }
    }
    return nil
  }
}
