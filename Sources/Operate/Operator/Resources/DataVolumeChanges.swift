import AWS
import Catalog
import Operations
import Text

/// Creates the data volumes of new brokers, and brings the others up to the profile's type, IOPS, throughput and size.
struct DataVolumeChanges {
  /// From slowest to fastest (Amazon EBS user guide, "Amazon EBS volume types").
  private static let types: [String] = ["standard", "sc1", "st1", "gp2", "gp3", "io1", "io2"]

  private let context: Context
  private let blank: [Int]
  private var modifications: [(broker: Int, volume: ID<EBSVolume>, settings: [VolumeSetting])] = []
  private let newBrokers: [Int]

  private var cluster: ClusterDescription { context.cluster }
  private var wanted: ClusterDescription.Resources.Volume { cluster.resources.dataVolume }

  /// The `held` brokers get their volumes only through `createBlankVolumes`.
  ///
  /// A broker with an instance is not new, so it gets a volume only if it is among the `blank` ones, whose loss the user has accepted.
  init(planningIn draft: Draft, holding held: [Int], blank: [Int] = []) {
    (context, self.blank) = (draft.context, blank)
    let candidates: [Int] = draft.cluster.dataVolume.isClaimed ? draft.inventory.brokersWithoutVolume : []
    newBrokers = candidates.filter {
      !held.contains($0) && (blank.contains($0) || draft.inventory.members(of: $0).isEmpty)
    }
    for broker in cluster.brokers {
      if let volume: EBSVolume = draft.inventory.dataVolumes(of: broker).first {
        planUpdate(of: volume, of: broker, in: draft)
      }
    }
    for broker in newBrokers { draft.plan.add("Create a data volume of \(wanted.size) GiB for broker \(broker).") }
  }

  /// A restore must never give a broker a blank volume.
  init(planningIn draft: Draft, for request: DeploymentRequest) {
    let held: [Int] = draft.context.command == .restore ? draft.cluster.brokers : request.held
    self.init(planningIn: draft, holding: held, blank: request.blank)
  }

  /// Never makes a volume smaller or slower than it is.
  ///
  /// The IOPS and throughput of different types can't be compared, so the type then decides.
  private mutating func planUpdate(of volume: EBSVolume, of broker: Int, in draft: Draft) {
    let hasSlowerType: Bool = Self.types.prefix { $0 != wanted.type }.contains(volume.type)
    func isIncrease(from old: Int?, to new: Int) -> Bool { volume.type == wanted.type ? new > old ?? 0 : hasSlowerType }
    var changes: [(setting: VolumeSetting, old: String)] = []
    for setting in wanted.settings() {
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
        context.console.logOnce(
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
        where error.has(anyOf: "ModificationRate", "IncorrectModificationState", "OPTIMIZING")
      {
        context.console.log(
          "Broker \(broker): EBS cannot modify \(volume) again yet. Run \(context.deployingCommand) later. \(error.message)"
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
    try execution.createBlankVolumes(
      for: newBrokers.filter { blank.contains($0) || execution.inventory.members(of: $0).isEmpty }
    )
  }

  func problem(in inventory: Inventory) -> String? {
    if cluster.dataVolume.isClaimed && !inventory.brokersWithoutVolume.isEmpty {
      return "broker \(inventory.brokersWithoutVolume.joined(by: ", ")) has no data volume"
    }
    return Self.problemWithSizes(in: inventory)
  }

  static func problemWithSizes(in inventory: Inventory) -> String? {
    let (cluster, wanted): (ClusterDescription, ClusterDescription.Resources.Volume) = (
      inventory.cluster, inventory.cluster.resources.dataVolume
    )
    let small: [ID<EBSVolume>] = cluster.brokers.flatMap(inventory.dataVolumes).filter { $0.size < wanted.size }.map(
      \.id
    )
    return small.isEmpty ? nil : "these data volumes are smaller than \(wanted.size) GiB: \(small.joined(by: " "))"
  }
}
