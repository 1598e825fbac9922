/// The operating systems that the boot steps support.
package enum OperatingSystem: Sendable, Hashable, CaseIterable, RawRepresentable {
  case amazonLinux2023
  case amazonLinux2
  case ubuntu24_04
  case ubuntu22_04
  case debian13
  case debian12
  /// A later LTS release, which appears in April of every even year.
  case laterUbuntu(year: Int)

  package static let allCases: [Self] = [
    .amazonLinux2023, .amazonLinux2, .ubuntu24_04, .ubuntu22_04, .debian13, .debian12,
  ]
  /// The raw values of `laterUbuntu`, for the JSON Schema.
  package static let laterUbuntuPattern: String = #"^ubuntu-(2[68]|[3-9][02468])\.04$"#

  package init?(rawValue: String) {
    let later: [Self] = stride(from: 26, to: 100, by: 2).map { .laterUbuntu(year: $0) }
    guard
      let system: Self = Self.allCases.first(where: { $0.rawValue == rawValue })
        ?? later.first(where: { $0.rawValue == rawValue })
    else { return nil }
    self = system
  }

  package var rawValue: String {
    switch self {
    case .amazonLinux2023: "amazon-linux-2023"
    case .amazonLinux2: "amazon-linux-2"
    case .ubuntu24_04: "ubuntu-24.04"
    case .ubuntu22_04: "ubuntu-22.04"
    case .debian13: "debian-13"
    case .debian12: "debian-12"
    case .laterUbuntu(let year): "ubuntu-\(year).04"
    }
  }

  /// The system whose properties apply.
  package var nearestKnown: Self { if case .laterUbuntu = self { .ubuntu24_04 } else { self } }

  /// Whether the operating system's AMIs include the SSM Agent (Systems Manager user guide, "Find AMIs with the SSM
  /// Agent preinstalled").
  package var hasSystemsManagerAgent: Bool {
    switch self {
    case .amazonLinux2023, .amazonLinux2, .ubuntu24_04, .ubuntu22_04, .laterUbuntu: true
    case .debian13, .debian12: false
    }
  }

  package var isAmazonLinux: Bool { self == .amazonLinux2023 || self == .amazonLinux2 }

  /// The version of cloud-init in the operating system's packages.
  ///
  /// Ubuntu's updates follow cloud-init's releases.
  package var cloudInitVersion: Version {
    switch self {
    case .amazonLinux2: Version(19, 3, 0)
    case .amazonLinux2023: Version(22, 2, 2)
    case .debian12: Version(22, 4, 2)
    case .debian13: Version(25, 1, 4)
    case .ubuntu24_04, .ubuntu22_04, .laterUbuntu: Version(26, 1, 0)
    }
  }

  /// Whether cloud-init accepts user-data that was encoded in base64 once too often.
  ///
  /// It does since version 23.3 (canonical/cloud-init#4276), and Amazon Linux has a patch for that (amazon-linux-2023#401).
  package var decodesBase64UserData: Bool { isAmazonLinux || cloudInitVersion >= Version(23, 3, 0) }

  /// The hosts of the package repositories that the AMIs are configured with.
  ///
  /// Sources: amazonlinux/amazon-linux-2023#535; `package_mirrors` in cloud-init's cloud.cfg; debian-cloud-images. Ubuntu's AWS CLI is a snap.
  package func packageHosts(in region: String) -> [String] {
    switch self {
    case .amazonLinux2023:
      ["al2023-repos-\(region)-de612dc2.s3.dualstack.\(region).amazonaws.com", "cdn.amazonlinux.com"]
    case .amazonLinux2: ["amazonlinux-2-repos-\(region).s3.dualstack.\(region).amazonaws.com"]
    case .ubuntu24_04, .ubuntu22_04, .laterUbuntu: ["*.ubuntu.com", "api.snapcraft.io", "*.snapcraftcontent.com"]
    case .debian13, .debian12: ["cdn-aws.deb.debian.org", "deb.debian.org"]
    }
  }

  /// The default SSH user (Amazon EC2 user guide, "Manage system users").
  package var user: String {
    switch self {
    case .amazonLinux2023, .amazonLinux2: "ec2-user"
    case .ubuntu24_04, .ubuntu22_04, .laterUbuntu: "ubuntu"
    case .debian13, .debian12: "admin"
    }
  }

  /// The major version of Docker in the operating system's packages.
  ///
  /// Ubuntu's updates follow Docker's releases.
  package var dockerVersion: Int {
    switch self {
    case .debian12: 20
    case .amazonLinux2023, .amazonLinux2: 25
    case .debian13: 26
    case .ubuntu24_04, .ubuntu22_04, .laterUbuntu: 29
    }
  }

  /// The end-of-support date if support ended before November 2026; otherwise nil.
  ///
  /// Source: Amazon Linux 2 FAQ.
  package var endOfSupport: String? {
    switch self {
    case .amazonLinux2: "2026-06-30"
    case .amazonLinux2023, .ubuntu24_04, .ubuntu22_04, .laterUbuntu, .debian13, .debian12: nil
    }
  }
}

extension OperatingSystem {
  /// The cron daemon to install; nil if the system's AMI has one.
  ///
  /// Sources: the AL2023 user guide, "systemd timers replace cron", and the package lists of debian-cloud-images.
  package var missingCron: (package: String, unit: String)? {
    switch self {
    case .amazonLinux2023: ("cronie", "crond")
    case .debian12, .debian13: ("cron", "cron")
    default: nil
    }
  }
}
