import Findings
import Text
import Catalog
import Cluster
import Services
import YAML

/// Checks that each service's image has a known version that is compatible with the Confluent Platform release.
extension ComposeFile {
  /// Checks a service's image when the profile doesn't set an image for that service.
  ///
  /// Replaces an image that needs a licence or is known to be wrong. Reports an image that can't be verified.
  static func setImage(
    of service: inout Mapping,
    _ name: String,
    as placed: PlacedService?,
    on node: ClusterNode,
    in cluster: Cluster,
    _ diagnostics: inout Diagnostics
  ) {
    checkPlatform(of: service, name, on: node, &diagnostics)
    if let placed { setCommand(of: &service, name, placed, &diagnostics) }
    if let placed, placed.image.mark != nil { return }
    guard let image = service["image"], let text = image.scalar?.text else {
      if let placed, let build = service["build"] {
        diagnostics.error(
          .unknownVersion,
          "cannot determine the release of service `\(name)`, because its image is built on the node",
          at: build.mark,
          help: "add an `image` whose tag is the release, such as "
            + "`\(name):\(ImageReference(placed.facts.image).tag ?? "")`"
        )
      }
      return
    }
    // Skip images that this program generated, which have no source location.
    guard image.mark != nil else { return }
    if let placed, let replacement = cluster.release.replacement(of: text, for: placed.facts) {
      service["image"] = .string(replacement)
      if cluster.release.isLicensed(text) {
        diagnostics.warning(
          .licensedImage,
          "image \(quoted(text)) of service `\(name)` needs a Confluent licence, "
            + "so the nodes run `\(replacement)` instead",
          at: image.mark,
          help: "change the image to `\(replacement)`, and check that you don't use any licensed features"
        )
      }
      checkArchitecture(of: replacement, at: image.mark, name, on: node, &diagnostics)
      return
    }
    // Skip an image name that contains an unset variable: `checkVariables` reports it.
    if !unsetVariables(in: text).isEmpty { return }
    check(text, at: image.mark, name, as: placed, in: cluster, &diagnostics)
    checkArchitecture(of: text, at: image.mark, name, on: node, &diagnostics)
  }

  /// Removes a start command that was written for another image.
  private static func setCommand(
    of service: inout Mapping,
    _ name: String,
    _ placed: PlacedService,
    _ diagnostics: inout Diagnostics
  ) {
    let text = service["image"]?.scalar?.text ?? placed.image.value
    let isOwn =
      placed.image.mark != nil || ImageReference(text).name.isSame(as: ImageReference(placed.facts.image).name)
    guard isOwn, ServiceRecognition.startsForeignServer(service) else { return }
    for key in ["entrypoint", "command"] {
      guard let entry = service.entry(key) else { continue }
      diagnostics.warning(
        .otherCommand,
        "the `\(key)` of service `\(name)` is ignored, because the nodes' image does not contain that start script",
        at: entry.keyMark,
        help:
          "remove `\(key)` from the compose file. If you need your setup commands, end them with `/etc/confluent/docker/run`, which starts the server"
      )
      service[key] = nil
    }
  }

  private static func check(
    _ image: String,
    at mark: SourceMark?,
    _ name: String,
    as placed: PlacedService?,
    in cluster: Cluster,
    _ diagnostics: inout Diagnostics
  ) {
    let release = cluster.release
    let subject = "image \(quoted(image)) of service `\(name)`"
    if let fault = ImageGrammar.fault(in: image) {
      diagnostics.error(.badImage, "invalid \(subject)", at: mark, help: fault)
      return
    }
    let (id, message): (Diagnostic.ID, String)
    switch release.fit(of: image, for: placed?.facts) {
    case .fits: return
    case .isLater(let version):
      // Warn only about the first image, because the file's other images are normally from the same release.
      if diagnostics.all.contains(where: { $0.id == .unknownVersion && $0.severity == .warning }) { return }
      diagnostics.warning(
        .unknownVersion,
        "\(subject) is newer than any release that kafka-cloud-init knows, so it is treated as release \(release.version)",
        at: mark,
        help: "set `release: \(version.text)` in the profile"
      )
      return
    case .doesNot(let reason): (id, message) = (.otherRelease, "\(subject) \(reason)")
    case .moves:
      (id, message) = (
        .movingImage, "\(subject) has no fixed tag, so nodes could run different versions"
      )
    case .untold:
      (id, message) = (.unknownVersion, "cannot determine whether \(subject) belongs to release \(release.version)")
    }
    diagnostics.error(
      id,
      message,
      at: mark,
      help: placed.map { "use `\($0.facts.image)`, or set `services.\(name).image` in the profile" }
        ?? "use an image with the tag \(release.version), or remove the service"
    )
  }

  private static func checkArchitecture(
    of image: String,
    at mark: SourceMark?,
    _ name: String,
    on node: ClusterNode,
    _ diagnostics: inout Diagnostics
  ) {
    guard let architectures = Release.architectures(ofImage: image), !architectures.contains(node.architecture) else {
      return
    }
    diagnostics.error(
      .noImageForArchitecture,
      "image \(quoted(image)) of service `\(name)` only supports \(listed(architectures.map(\.rawValue))), but node "
        + "\(node.id) is \(node.architecture.rawValue) (`\(node.instanceType.value)`)",
      at: mark,
      help: "remove the service, or use an image that supports the node's architecture"
    )
  }

  /// Checks `platform`, which has the form `os/architecture[/variant]` with Go's architecture names.
  private static func checkPlatform(
    of service: Mapping,
    _ name: String,
    on node: ClusterNode,
    _ diagnostics: inout Diagnostics
  ) {
    guard let platform = service["platform"], let text = platform.scalar?.text else { return }
    let names: [Architecture: [String]] = [.x86_64: ["amd64", "x86_64", "x86-64"], .aarch64: ["arm64", "aarch64"]]
    let words = text.utf8.split(separator: UInt8(ascii: "/")).map { String(Substring($0)) }
    let asked = names.first { $0.value.contains(where: words.contains) }?.key
    guard let asked, asked != node.architecture else { return }
    diagnostics.error(
      .noImageForArchitecture,
      "service `\(name)` requires platform \(quoted(text)), "
        + "but node \(node.id) is \(node.architecture.rawValue) (`\(node.instanceType.value)`)",
      at: platform.mark,
      help: "remove `platform`"
    )
  }
}
