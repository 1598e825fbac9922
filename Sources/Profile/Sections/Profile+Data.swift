import Text
package import Catalog
package import Diagnostics
import YAML

extension Schema {
  static let data = Section([
    Key("device", .text(.device), default: "/dev/sdf", example: "/dev/sdg"),
    Key("mount", .text(.mount), default: "/data", example: "/kafka"),
    Key("owner", .text(.owner), example: "1000:1000"),
    Key("options", .text(.mountOptions), default: "defaults,noatime,nofail", example: "defaults,nofail"),
    Key("claim", .boolean, example: "true"),
    Key("format", .choice(of: FormatPolicy.self), default: "if-unused", example: "never"),
    Key("volume", .mapping(volume(size: 100))),
  ])

  /// The profile keys that configure an EBS volume; `size` is the default size in GiB.
  static func volume(size: Int) -> Section {
    Section([
      Key("type", .choice(of: VolumeType.self), default: "gp3", example: "gp3"),
      Key("size", .integer(1...65_536), default: .integer(size), example: "100", unit: "GiB"),
      Key("iops", .integer(100...256_000), example: "4000"),
      Key("throughput", .integer(125...2_000), example: "250", unit: "MiB a second"),
      Key("encrypted", .boolean, default: true, example: "true"),
      Key("kms_key", .text(.volumeKey), example: "alias/aws/ebs"),
    ])
  }
}

extension Profile {
  package struct DataVolume: Sendable {
    package let device: Located<String>
    package let mount: Located<String>
    /// The owner of the data directories; nil for the release's default.
    package let owner: Located<Release.Owner>?
    /// The mount options for the data volume in /etc/fstab.
    package let options: Located<String>
    /// Whether a booting instance finds the volume by its tags and attaches it; nil for the default.
    package let claim: Located<Bool>?
    package let format: Located<FormatPolicy>
    package let volume: Volume
  }
}

extension Reader {
  mutating func dataVolume(in top: Object) -> Profile.DataVolume {
    let object = section("data", in: top) ?? .empty(Schema.data, "data")
    return Profile.DataVolume(
      device: textOrDefault("device", in: object),
      mount: textOrDefault("mount", in: object),
      owner: owner(in: object),
      options: mountOptions("options", in: object),
      claim: boolean("claim", in: object),
      format: choiceOrDefault("format", in: object, as: FormatPolicy.self),
      volume: volume("volume", in: object)
    )
  }

  /// Reads a volume's settings.
  ///
  /// If any value is invalid, returns the defaults for all of them, because the values depend on each other.
  mutating func volume(_ name: String, in parent: Object) -> Volume {
    guard let section = parent.section[name].shape.section else { preconditionFailure("`\(name)` is no section") }
    let nothing = Object.empty(section, parent.path(of: name))
    return discardingIfInvalid { $0.volume(in: $0.section(name, in: parent) ?? nothing) } ?? volume(in: nothing)
  }

  private mutating func volume(in object: Object) -> Volume {
    Volume(
      type: choiceOrDefault("type", in: object, as: VolumeType.self),
      size: integerOrDefault("size", in: object),
      iops: integer("iops", in: object),
      throughput: integer("throughput", in: object),
      encrypted: booleanOrDefault("encrypted", in: object),
      kmsKey: text("kms_key", in: object)
    )
  }

  private mutating func owner(in data: Object) -> Located<Release.Owner>? {
    guard let text = text("owner", in: data) else { return nil }
    let ids = text.value.bytewise.split(separator: ":").compactMap { Int($0) }
    guard let uid = ids.first, let gid = ids.last else { return nil }
    return Located(Release.Owner(uid: uid, gid: gid), at: text.location)
  }
}
