import Catalog
import Findings
import Profile
import Services

/// Warnings about unknown or unsupported releases and operating systems.
extension Resolver {
  /// Warns about a Confluent Platform patch release that is too new for kafka-cloud-init to know.
  mutating func warnAboutLaterPatch() {
    if release.isKnown { return }
    let line = "\(release.line.major).\(release.line.minor)"
    diagnostics.warning(
      .unknownRelease,
      "release \(release.version) is newer than any release that kafka-cloud-init knows, so it is treated as the latest known \(line) release",
      at: profile.release.mark,
      help: "read its release notes, and check that the image `\(release.facts(of: .broker)?.image ?? "")` exists"
    )
  }

  mutating func warnAboutSupport() {
    let system = profile.instance.operatingSystem
    if let end = system.value.endOfSupport {
      diagnostics.warning(
        .operatingSystemSupport,
        "\(system.value.rawValue) has been out of support since \(end), and no longer receives fixes",
        at: system.mark,
        help:
          "use `\(OperatingSystem.amazonLinux2023.rawValue)`. The data volumes are kept when you change the operating system"
      )
    }
    if let fault = release.knownFaults.first(where: \.dependsOnMachine) {
      let next = Version(release.number.major, release.number.minor, release.number.patch + 1)
      diagnostics.warning(
        .brokenImage,
        "release \(release.version) may not start: \(fault.description)",
        at: profile.release.mark,
        help: "set `release: \(next.text)` or a later patch"
      )
    }
    if release.line.isSupported { return }
    diagnostics.warning(
      .endOfSupport,
      "release \(release.version) has been out of support since \(release.endOfSupport), and its images may be removed",
      at: profile.release.mark,
      help:
        "check that your nodes can pull \(release.facts(of: .broker)?.image ?? "its images"), or use mirrored images"
    )
  }
}
