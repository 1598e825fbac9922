package import Findings
import Text
package import Catalog
import Profile
import Services

extension Cluster {
  package struct DataVolume: Sendable {
    package let device: String
    package let mount: Sourced<String>
    /// The mount options for /etc/fstab.
    package let options: String
    package let owner: Release.Owner
    /// Whether a booting instance finds the volume by tag; if not, the volume is created with the instance.
    package let isClaimed: Sourced<Bool>
    package let format: FormatPolicy
    package let volume: Volume
  }
}

extension Resolver {
  /// The data volume's settings, with defaults applied.
  ///
  /// In an Auto Scaling group, an instance attaches the existing data volume by default, so that the data survives a replacement.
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

  /// The root volume's settings.
  ///
  /// By default, the root volume uses the same KMS key as the data volume. This avoids depending on the account's
  /// default EBS key as well: if that key were unusable, the instance would fail to launch.
  var rootVolume: Volume {
    var volume = profile.instance.rootVolume
    if volume.kmsKey == nil, volume.encrypted.value { volume.kmsKey = profile.data.volume.kmsKey }
    return volume
  }

  /// The value of `data.owner` if the setting has no effect; otherwise nil.
  ///
  /// Newer images ignore the setting, because they can run only as their built-in user.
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
      "owner \(owner.value.uid):\(owner.value.gid) is ignored, because the images of release \(release.version) always run as "
        + "\(release.owner.uid):\(release.owner.gid)",
      at: owner.mark,
      help: "remove `owner`; it applies only to releases up to 5.5"
    )
  }

  /// Checks a volume against the limits of its type.
  mutating func checkVolume(_ volume: Volume) {
    let findings = diagnostics.count
    let type = volume.type.value
    if !type.sizes.contains(volume.size.value) {
      diagnostics.error(
        .volumeSize,
        "invalid size of \(volume.size.value) GiB for volume type \(type.rawValue)",
        at: volume.size.mark ?? volume.type.mark,
        help: "use a size from \(type.sizes.lowerBound) to \(type.sizes.upperBound) GiB"
      )
    }
    switch (type.operations, volume.iops) {
    case (nil, let iops?):
      diagnostics.error(
        .volumeIOPS,
        "volume type \(type.rawValue) doesn't support `iops`",
        at: iops.mark,
        help: "remove `iops`, or use gp3"
      )
    case (let range?, let iops?) where !range.contains(iops.value):
      diagnostics.error(
        .volumeIOPS,
        "volume type \(type.rawValue) doesn't support \(iops.value) IOPS",
        at: iops.mark,
        help: "use a value from \(range.lowerBound) to \(range.upperBound)"
      )
    case (_, nil) where type.needsOperations:
      diagnostics.error(
        .volumeIOPS,
        "volume type \(type.rawValue) requires `iops`",
        at: volume.type.mark,
        help: "set `iops`, or use gp3"
      )
    default: break
    }
    if let throughput = volume.throughput, type.operationsPerMiB == nil {
      diagnostics.error(
        .volumeThroughput,
        "volume type \(type.rawValue) doesn't support `throughput`",
        at: throughput.mark,
        help: "remove `throughput`, or use gp3"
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
        help: "remove either `kms_key` or `encrypted: false`"
      )
    }
    // A KMS key can be used only in its own region (AWS KMS developer guide, "Key ARN").
    let region = patterns.lazy.compactMap(\.zone?.value).first.flatMap(Region.ofZone)
    guard let region, let other = volume.customerKey?.split(at: ":")[3], other != region else { return }
    diagnostics.error(
      .badKMSKey,
      "the KMS key is in region `\(other)`, but the volumes are in `\(region)`",
      at: key.mark,
      help: "use a KMS key in `\(region)`"
    )
  }

  mutating func checkRatios(_ volume: Volume) {
    let type = volume.type.value
    let size = volume.size.value
    // A volume of any size may have its type's baseline IOPS. Apply the limit on IOPS per GiB only above that baseline.
    if let ratio = type.operationsPerGiB, let iops = volume.iops, iops.value > type.standardOperations ?? 0,
      iops.value > ratio * size
    {
      diagnostics.error(
        .volumeIOPS,
        "\(iops.value) IOPS is too many for a \(size) GiB \(type.rawValue) volume",
        at: iops.mark,
        help: "use at most \(ratio * size) IOPS (\(ratio) per GiB), or enlarge the volume"
      )
    }
    if let ratio = type.operationsPerMiB, let throughput = volume.throughput,
      let operations = volume.iops?.value ?? type.standardOperations, throughput.value * ratio > operations
    {
      diagnostics.error(
        .volumeThroughput,
        "\(throughput.value) MiB/s is too much for a \(type.rawValue) volume with \(operations) IOPS",
        at: throughput.mark,
        help:
          "set `iops` to \(throughput.value * ratio) (\(ratio) per MiB/s), or use at most \(operations / ratio) MiB/s"
      )
    }
  }

  /// Warns about a data volume smaller than 10 GiB.
  ///
  /// Such a volume fills up quickly, because Kafka never deletes a partition's active segment. A segment grows to 1 GiB
  /// by default (`log.segment.bytes`).
  mutating func warnAboutSmallVolume() {
    let size = profile.data.volume.size
    if size.value >= 10 { return }
    diagnostics.warning(
      .smallVolume,
      "a data volume of \(size.value) GiB will fill up quickly: Kafka never deletes a partition's active segment, which grows to 1 GiB",
      at: size.mark,
      help: "use a larger size in GiB, such as 100"
    )
  }

  mutating func checkRootVolume() {
    let volume = profile.instance.rootVolume
    if !volume.type.value.canBoot {
      diagnostics.error(
        .rootVolume,
        "volume type \(volume.type.value.rawValue) can't be used for a root volume",
        at: volume.type.mark,
        help: "use gp3"
      )
    } else if volume.size.value < 8 {
      diagnostics.error(
        .rootVolume,
        "a root volume of \(volume.size.value) GiB is smaller than the AMI",
        at: volume.size.mark,
        help: "use 30 GiB, which is enough for the container images of all services"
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
        help: "set `data.options` to `\(options.value),nofail`"
      )
    }
  }
}
