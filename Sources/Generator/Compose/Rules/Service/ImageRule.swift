import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// Checks that a service's image has a known version that is compatible with the release, unless the profile sets it.
struct ImageRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout DiagnosticCollector) {
    let (service, name, placed) = (context.original, context.name, context.placed)
    let (node, cluster) = (context.node, context.cluster)
    if let placed, placed.image.location != nil { return }
    guard let image = service["image"], let text = image.scalar?.text else {
      if let placed, let build = service["build"] {
        diagnostics.error(
          .unknownVersion,
          "cannot determine the release of service `\(name)`, because its image is built on the node",
          at: build.location,
          help: "add an `image` whose tag is the release, such as "
            + "`\(name):\(ImageReference(placed.facts.image).tag ?? "")`"
        )
      }
      return
    }
    // Skip images that this program generated, which have no source location.
    guard image.location != nil else { return }
    if let replacement = context.replacementImage {
      if cluster.release.isLicensed(text) {
        diagnostics.warning(
          .licensedImage,
          "image \(quoted(text)) of service `\(name)` needs a Confluent license, "
            + "so the nodes run `\(replacement)` instead",
          at: image.location,
          help: "change the image to `\(replacement)`, and check that you don't use any licensed features"
        )
      }
      checkArchitecture(of: replacement, at: image.location, name, on: node, into: &diagnostics)
      return
    }
    // Skip an image name that contains an unset variable: `LocalInputRule` reports it.
    if !ComposeFile.unsetVariables(in: text).isEmpty { return }
    checkVersion(of: text, at: image.location, in: context, into: &diagnostics)
    checkArchitecture(of: text, at: image.location, name, on: node, into: &diagnostics)
  }

  private func checkVersion(
    of image: String,
    at location: SourceRange?,
    in service: EditedService,
    into diagnostics: inout DiagnosticCollector
  ) {
    let (name, placed, release) = (service.name, service.placed, service.cluster.release)
    let subject = "image \(quoted(image)) of service `\(name)`"
    if let fault = ImageGrammar.syntaxError(in: image) {
      diagnostics.error(.badImage, "invalid \(subject)", at: location, help: fault)
      return
    }
    let (id, message): (Diagnostic.ID, String)
    switch release.compatibility(of: image, for: placed?.facts) {
    case .compatible: return
    case .laterPatch(let version):
      // Warn only about the first image, because the file's other images are normally from the same release.
      if diagnostics.all.contains(where: { $0.id == .unknownVersion && $0.severity == .warning }) { return }
      diagnostics.warning(
        .unknownVersion,
        "\(subject) is newer than any release that kafka-cloud-init knows, so it is treated as release \(release.version)",
        at: location,
        help: "set `release: \(version.text)` in the profile"
      )
      return
    case .incompatible(let reason)
    where placed == nil && service.role != .server && !ImageReference(image).hasFloatingTag:
      return diagnostics.reportClientImage(ImageReference(image), "\(subject) \(reason)", in: release, at: location)
    case .incompatible(let reason): (id, message) = (.otherRelease, "\(subject) \(reason)")
    case .floatingTag:
      (id, message) = (
        .movingImage, "\(subject) has no fixed tag, so nodes could run different versions"
      )
    case .unknownVersion:
      (id, message) = (.unknownVersion, "cannot determine whether \(subject) belongs to release \(release.version)")
    }
    diagnostics.error(
      id,
      message,
      at: location,
      help: placed.map { "use `\($0.facts.image)`, or set `services.\(name).image` in the profile" }
        ?? "use an image with the tag \(release.version), or remove the service"
    )
  }

  private func checkArchitecture(
    of image: String,
    at location: SourceRange?,
    _ name: String,
    on node: ClusterNode,
    into diagnostics: inout DiagnosticCollector
  ) {
    guard let architectures = Release.architectures(ofImage: image), !architectures.contains(node.architecture) else {
      return
    }
    diagnostics.error(
      .noImageForArchitecture,
      "image \(quoted(image)) of service `\(name)` only supports \(formattedList(architectures.map(\.rawValue))), but node "
        + "\(node.id) is \(node.architecture.rawValue) (`\(node.instanceType.value)`)",
      at: location,
      help: "remove the service, or use an image that supports the node's architecture"
    )
  }
}
