import Catalog
import Diagnostics
import Profile
import Services

extension Diagnostic.ID { static let unknownRelease: Self = .init("unknown-release") }

/// Warns about a Confluent Platform patch release that is too new for kafka-cloud-init to know.
struct LaterPatchRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout DiagnosticCollector) {
    if context.release.isKnown { return }
    let line = "\(context.release.line.major).\(context.release.line.minor)"
    diagnostics.warning(
      .unknownRelease,
      "release \(context.release.version) is newer than any release that kafka-cloud-init knows, so it is treated as the latest known \(line) release",
      at: context.profile.release.location,
      help:
        "read its release notes, and check that the image `\(context.release.facts(of: .broker)?.image ?? "")` exists"
    )
  }
}
