package import Findings
import Text
package import Catalog
import Profile
import Services

extension Cluster {
  /// The data volume of a node: the disk, where it is mounted, and whose it is.
  package struct DataVolume: Sendable {
    /// The device name of the block device mapping.
    package let device: String
    /// The mount point.
    package let mount: Sourced<String>
    /// The options of its line in /etc/fstab.
    package let options: String
    /// The user and group of the data directories.
    package let owner: Release.Owner
    /// Whether a booting instance claims it by its tags; otherwise it is made with the instance.
    package let isClaimed: Sourced<Bool>
    /// When a node may format it.
    package let format: FormatPolicy
    /// The EBS volume.
    package let volume: Volume
  }
}

/// EBS volumes and how they are mounted.
extension Resolver {
  /// The data volume, which a group's instances claim unless the profile says otherwise: a replacement goes on with it.
  var dataVolume: Cluster.DataVolume {
    let asked = profile.data
    let group = profile.delivery.forms.first(where: \.value.hasGroups)
    let isClaimed = profile.delivery.identity.value == .volume || (asked.claim?.value ?? (group != nil))
    return Cluster.DataVolume(
      device: asked.device.value,
      mount: asked.mount,
      options: asked.options.value,
      owner: ignoredOwner == nil ? asked.owner?.value ?? release.owner : release.owner,
      isClaimed: Sourced(isClaimed, at: asked.claim?.mark ?? profile.delivery.forms.first?.mark),
      format: asked.format.value,
      volume: asked.volume
    )
  }

  /// The root volume, which uses the data volume's KMS key unless it has its own: an unusable default key would stop it too.
  var rootVolume: Volume {
    var volume = profile.instance.rootVolume
    if volume.kmsKey == nil, volume.encrypted.value { volume.kmsKey = profile.data.volume.kmsKey }
    return volume
  }

  /// An owner of the data that isn't the user of the release's images, which run as no other.
  private var ignoredOwner: Sourced<Release.Owner>? {
    guard let owner = profile.data.owner, release.owner.uid != 0, owner.value.uid != release.owner.uid,
      settings(of: .broker)?.image == nil
    else { return nil }
    return owner
  }

  mutating func checkOwner() {
    guard let owner = ignoredOwner else { return }
    diagnostics.warning(
      .ownerOfImage,
      "the images of release \(release.version) run as \(release.owner.uid):\(release.owner.gid), which owns the data in place of "
        + "\(owner.value.uid):\(owner.value.gid)",
      at: owner.mark,
      help: "remove `owner`, which is for releases up to 5.5"
    )
  }

  /// Sets what is asked of a volume against what its type can be.
  mutating func checkVolume(_ volume: Volume) {
    let findings = diagnostics.count
    let type = volume.type.value
    if !type.sizes.contains(volume.size.value) {
      diagnostics.error(
        .volumeSize,
        "a volume of type \(type.rawValue) can't have \(volume.size.value) GiB",
        at: volume.size.mark ?? volume.type.mark,
        help: "use \(type.sizes.lowerBound) to \(type.sizes.upperBound) GiB"
      )
    }
    switch (type.operations, volume.iops) {
    case (nil, let iops?):
      diagnostics.error(
        .volumeIOPS,
        "a volume of type \(type.rawValue) takes no `iops`",
        at: iops.mark,
        help: "remove it, or use gp3"
      )
    case (let range?, let iops?) where !range.contains(iops.value):
      diagnostics.error(
        .volumeIOPS,
        "a volume of type \(type.rawValue) can't have \(iops.value) IOPS",
        at: iops.mark,
        help: "use \(range.lowerBound) to \(range.upperBound)"
      )
    case (_, nil) where type.needsOperations:
      diagnostics.error(
        .volumeIOPS,
        "a volume of type \(type.rawValue) needs `iops`",
        at: volume.type.mark,
        help: "add it, or use gp3"
      )
    default: break
    }
    if let throughput = volume.throughput, type.operationsPerMiB == nil {
      diagnostics.error(
        .volumeThroughput,
        "a volume of type \(type.rawValue) takes no `throughput`",
        at: throughput.mark,
        help: "remove it, or use gp3"
      )
    }
    if diagnostics.count == findings { checkRatios(volume) }
    checkKey(of: volume)
  }

  private mutating func checkKey(of volume: Volume) {
    guard let key = volume.kmsKey else { return }
    if !volume.encrypted.value {
      diagnostics.error(
        .badKMSKey,
        "`kms_key` is set for a volume with `encrypted: false`",
        at: key.mark,
        help: "remove one of the two"
      )
    }
    // A KMS key can be used only in its own region (AWS KMS developer guide, "Key ARN").
    let region = patterns.lazy.compactMap(\.zone?.value).first.flatMap(Region.ofZone)
    guard let region, let other = volume.customerKey?.split(at: ":")[3], other != region else { return }
    diagnostics.error(
      .badKMSKey,
      "the KMS key is in region `\(other)`, but the volumes are in `\(region)`",
      at: key.mark,
      help: "use a key in `\(region)`"
    )
  }

  /// What a volume's size and IOPS allow.
  mutating func checkRatios(_ volume: Volume) {
    let type = volume.type.value
    let size = volume.size.value
    // What a volume has at any size can be asked of every size.
    if let ratio = type.operationsPerGiB, let iops = volume.iops, iops.value > type.standardOperations ?? 0,
      iops.value > ratio * size
    {
      diagnostics.error(
        .volumeIOPS,
        "a volume of type \(type.rawValue) with \(size) GiB can't have \(iops.value) IOPS",
        at: iops.mark,
        help: "use up to \(ratio * size), which is \(ratio) for each GiB, or make it larger"
      )
    }
    if let ratio = type.operationsPerMiB, let throughput = volume.throughput,
      let operations = volume.iops?.value ?? type.standardOperations, throughput.value * ratio > operations
    {
      diagnostics.error(
        .volumeThroughput,
        "a volume of type \(type.rawValue) with \(operations) IOPS can't have \(throughput.value) MiB/s",
        at: throughput.mark,
        help:
          "give it \(throughput.value * ratio) `iops`, four for each MiB/s, or use up to \(operations / ratio)"
      )
    }
  }

  /// Kafka deletes whole segments, of 1 GiB by `log.segment.bytes`, and never the one that is written to.
  mutating func warnAboutSmallVolume() {
    let size = profile.data.volume.size
    if size.value >= 10 { return }
    diagnostics.warning(
      .smallVolume,
      "a data volume of \(size.value) GiB fills up soon: Kafka keeps at least the last gigabyte of every partition",
      at: size.mark,
      help: "write a larger number, such as 100; it is in GiB"
    )
  }

  mutating func checkRootVolume() {
    let volume = profile.instance.rootVolume
    if !volume.type.value.canBoot {
      diagnostics.error(
        .rootVolume,
        "a volume of type \(volume.type.value.rawValue) can't be a root volume",
        at: volume.type.mark,
        help: "use gp3"
      )
    } else if volume.size.value < 8 {
      diagnostics.error(
        .rootVolume,
        "a root volume of \(volume.size.value) GiB is smaller than the machine image",
        at: volume.size.mark,
        help: "use 30, which is enough for the images of all services"
      )
    }
  }

  mutating func checkMountOptions() {
    let options = profile.data.options
    if !options.value.split(at: ",").contains(where: { $0 == "nofail" }) {
      diagnostics.error(
        .noNofail,
        "`data.options` lacks `nofail`: if the volume is missing, the instance stops booting before SSH starts",
        at: options.mark,
        help: "add it: \(options.value),nofail"
      )
    }
  }
}
