import AWS
import Catalog
import Operations
import Text

/// Creates the data volumes of new brokers, and brings the others up to the profile's type, IOPS, throughput and size.
struct DataVolumeChanges {
  /// From slowest to fastest (Amazon EBS user guide, "Amazon EBS volume types").
  private static let types: [String] = ["standard", "sc1", "st1", "gp2", "gp3", "io1", "io2"]

  private let context: Context
  private let isLaunched: Bool
  private var modifications: [(broker: Int, volume: ID<EBSVolume>, settings: [VolumeSetting])] = []
  private let newBrokers: [Int]

  private var cluster: ClusterDescription { context.cluster }
  private var wanted: ClusterDescription.Resources.Volume { cluster.resources.dataVolume }

  /// The `held` brokers get their volumes only through `create`.
  init(planningIn draft: Draft, holding held: [Int]) {
    (context, isLaunched) = (draft.context, draft.classification.state == .launched)
    // A broker with an instance is not new, so a missing volume of its own means lost data.
    let taken: [Int] = held + draft.inventory.presentBrokers
    newBrokers = draft.cluster.dataVolume.isClaimed ? draft.cluster.brokers.filter { !taken.contains($0) } : []
    for broker in cluster.brokers {
      if let volume: EBSVolume = draft.inventory.dataVolumes(of: broker).first {
        planUpdate(of: volume, of: broker, in: draft)
      }
    }
    for broker in newBrokers { draft.plan.add("Create a data volume of \(wanted.size) GiB for broker \(broker).") }
  }

  private var settings: [VolumeSetting] {
    [
      .type(wanted.type), wanted.iops.map(VolumeSetting.iops), wanted.throughput.map(VolumeSetting.throughput),
      .size(wanted.size),
    ]
    .compactMap(\.self)
  }

  /// Never makes a volume smaller or slower than it is.
  ///
  /// The IOPS and throughput of different types can't be compared, so the type then decides.
  private mutating func planUpdate(of volume: EBSVolume, of broker: Int, in draft: Draft) {
    let hasSlowerType: Bool = Self.types.prefix { $0 != wanted.type }.contains(volume.type)
    func isIncrease(from old: Int?, to new: Int) -> Bool { volume.type == wanted.type ? new > old ?? 0 : hasSlowerType }
    var changes: [(setting: VolumeSetting, old: String)] = []
    for setting in settings {
      let (actual, isNeeded): (String?, Bool) =
        switch setting {
        case .type: (volume.type, hasSlowerType)
        case .iops(let iops): (volume.iops?.description, isIncrease(from: volume.iops, to: iops))
        case .throughput(let speed): (volume.throughput?.description, isIncrease(from: volume.throughput, to: speed))
        case .size(let size): (volume.size.description, size > volume.size)
        }
      if isNeeded {
        changes.append((setting, actual ?? "None"))
      } else if actual != setting.option.value {
        context.console.log(
          "Broker \(broker): keeping the manual change to \(volume.id): \(setting.option.name) is \(actual ?? "None"), not the profile's \(setting.option.value)"
        )
      }
    }
    if changes.isEmpty { return }
    let shown: [String] = changes.map { "\($0.option.name) \($1) → \($0.option.value)" }
    draft.plan.add("Modify the data volume \(volume.id) of broker \(broker): \(shown.joined(by: "; ")).")
    modifications.append((broker, volume.id, changes.map(\.setting)))
  }

  func apply(in execution: Execution) throws {
    for (broker, volume, settings) in modifications {
      do {
        try context.aws.modify(volume, to: settings)
      } catch let error as AWSError
        where ["ModificationRate", "IncorrectModificationState", "OPTIMIZING"].contains(where: error.has)
      {
        context.console.log(
          "Broker \(broker): EBS cannot modify \(volume) again yet. Run \(context.script) \(context.command.rawValue) later. \(error.message)"
        )
        continue
      }
      // EC2 may not list the modification yet, which is an error. `problem` checks the result.
      while case .known(true) = try Lookup({ try context.aws.isBeingModified(volume) }) {
        context.console.logOnce("Broker \(broker): waiting for EBS to modify \(volume)")
        try context.effects.pause(seconds: 5)
      }
    }
    if newBrokers.isEmpty { return }
    try execution.reload()
    try create(for: newBrokers.filter { execution.inventory.members(of: $0).isEmpty }, in: execution)
  }

  /// Gives a blank volume to each of these brokers that has none, unless its launch template does.
  func create(for brokers: [Int], in execution: Execution) throws {
    guard cluster.dataVolume.isClaimed else { return }
    var created: [ID<EBSVolume>] = []
    for node in cluster.nodes
    where brokers.contains(node.broker) && execution.inventory.dataVolumes(of: node.broker).isEmpty {
      guard let zone: String = node.zone else {
        throw Failure("broker \(node.broker) has no zone. Set nodes.zones and render again.")
      }
      let volume: ID<EBSVolume> = try context.aws.createVolume(
        in: zone,
        settings: settings,
        isEncrypted: wanted.isEncrypted,
        key: wanted.key,
        tags: cluster.tags(after: [
          (Tag.nameKey, node.host), (Tag.brokerKey, "\(node.broker)"), (Tag.backupKey, cluster.dataVolume.backupTag),
        ])
      )
      if !isLaunched { try execution.remember([execution.records.fact(.volume, volume)]) }
      created.append(volume)
    }
    if created.isEmpty { return }
    // Until EC2 lists them, another run would create more.
    try context.wait {
      try execution.reload()
      return Set(created).isSubset(of: execution.inventory.dataVolumes.map(\.volume.id))
        ? .done : .waiting("EC2 does not list these volumes as ready yet: \(created.joined(by: " "))")
    }
  }

  func problem(in inventory: Inventory) -> String? {
    if cluster.dataVolume.isClaimed && !inventory.brokersWithoutVolume.isEmpty {
      return "broker \(inventory.brokersWithoutVolume.joined(by: ", ")) has no data volume"
    }
    let small: [ID<EBSVolume>] = cluster.brokers.flatMap(inventory.dataVolumes).filter { $0.size < wanted.size }.map(
      \.id
    )
    return small.isEmpty ? nil : "these data volumes are smaller than \(wanted.size) GiB: \(small.joined(by: " "))"
  }
}
