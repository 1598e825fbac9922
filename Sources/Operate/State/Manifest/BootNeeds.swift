import Bootstrap
import Catalog
package import Cluster
package import Compose
import Services
import Text
package import YAML

/// The words of node.env without which a compose file can't work, and which a restart doesn't bring to a node.
///
/// A node's manifest entry lists only the needs that were added since its first render. Listing all would change the launch hash of
/// clusters that already run with them.
package enum BootNeeds {
  /// In a manifest key, the variable's name follows this.
  package static let prefix: String = "added."

  /// Adds the needs that are not among `original`, for the variables that it has.
  package static func add(
    of node: RenderedNode,
    in cluster: Cluster,
    beyond original: [String: Set<String>],
    to entry: inout Mapping
  ) {
    if original.isEmpty { return }
    let steps = steps(
      services: node.hasOtherServices,
      checkout: node.needsCheckout,
      userCertificates: cluster.hasUserCertificates
    )
    // The stages of `security` switch the tools' listener themselves.
    let server = cluster.isSecured ? [] : Array(words(cluster.toolBootstrapServer).prefix(1))
    for (name, needs) in [
      ("STEPS", steps), ("REGISTRIES", cluster.privateImages.map(\.registry)), ("BOOTSTRAP", server),
    ] {
      let added = original[name].map { Set(needs).subtracting($0).sorted() } ?? []
      if !added.isEmpty { entry[prefix + name] = .string(added.joined(separator: " ")) }
    }
  }

  /// The needs that each node has had since its first render, by broker id and variable.
  static func original(in deployment: Deployment) -> [Int: [String: Set<String>]] {
    // Earlier versions chose other steps and listeners for the same profile, and a new version alone must not replace a node.
    let version = deployment.manifest.text("program").flatMap(Version.init) ?? Version(0, 0, 0)
    let code = version >= Version(0, 10, 0) ? deployment.nodeCode : nil
    let hasCertificates = code?.bytewise.contains("step_\(StepFile.userCertificates.name)(") ?? true
    let server = words(of: "BOOTSTRAP", in: code)
    // Only node.env has the registry of Compose's own image, and the oldest nodes lack that variable.
    let images = deployment.nodes.flatMap(services).compactMap { $0.value.mapping?["image"]?.scalar?.text }
    let registries =
      PrivateImage.all(of: images).map(\.registry) + (words(of: "REGISTRIES", in: deployment.nodeCode) ?? [])

    var original: [Int: [String: Set<String>]] = [:]
    for node in deployment.nodes {
      let steps = steps(
        services: services(of: node).contains { Service.named($0.key)?.isCoreService != true },
        checkout: node.composeFile.namesRelativeFile,
        // Adding `security` replaces the instance anyway.
        userCertificates: hasCertificates || !node.isSecured
      )
      var needs = ["STEPS": steps, "REGISTRIES": registries]
      needs["BOOTSTRAP"] = node.isSecured ? nil : server
      for (name, all) in needs {
        let added = deployment.manifest.nodes[node.id]?[prefix + name]?.scalar?.text ?? ""
        original[node.id, default: [:]][name] = Set(all).subtracting(words(added))
      }
    }
    return original
  }

  private static func steps(services: Bool, checkout: Bool, userCertificates: Bool) -> [String] {
    let steps: [StepFile?] = [
      services ? .services : nil, checkout ? .checkout : nil, userCertificates ? .userCertificates : nil,
    ]
    return steps.compactMap { $0?.name }
  }

  private static func services(of node: NodeSnapshot) -> [Mapping.Entry] {
    node.composeFile.mapping?["services"]?.mapping?.entries ?? []
  }

  private static func words(of variable: String, in code: String?) -> [String]? {
    let value = code?.bytewise.split(separator: "\n\(variable)='", maxSplits: 1).dropFirst().first
    return value.map { words(String($0.prefix(before: "'"))) }
  }

  private static func words(_ text: String) -> [String] { text.bytewise.split(separator: " ").map(String.init) }
}
