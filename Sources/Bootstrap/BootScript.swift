import Cluster
import Compose
import Text

/// The shell code that runs on a cluster's nodes.
///
/// The code is assembled from the files in `Steps`, leaving out those that the cluster doesn't need.
struct BootScript {
  static let shebang: String = "#!/bin/bash\n"

  /// The files that stay in the user-data when all others move to the bundle.
  ///
  /// They download the bundle. `guard` runs when `packages` first starts Docker.
  private static let loader: Set<StepFile> = [
    .head, .common, .main, .runner, .imds, .aws, .guard, .packages, .beforeBundle, .bundle,
  ]

  /// The text of /usr/sbin/kafka-node.
  let main: String
  /// The text of support.sh as installed on the nodes.
  let support: String
  /// The shell code that nodes download from Parameter Store; empty if all of it fits in the user-data.
  let bundled: String
  /// The source of `support` and then `bundled`, including the comments.
  let source: String

  /// Assembles a single script that serves all nodes.
  ///
  /// Because the nodes share the script, a CloudFormation template has to contain it only once.
  init(for nodes: [RenderedNode], in cluster: Cluster) {
    let parts: [BootPart] = BootPart.needed(by: nodes, in: cluster)
    func isBundled(_ part: BootPart) -> Bool {
      if Self.loader.contains(part.file) { return false }
      return part.destination == .main || part.file == .status
        ? cluster.bundle == .fullWithMainSteps : cluster.waitsForBundle
    }
    func text(where isIncluded: (BootPart) -> Bool) -> String {
      parts.filter(isIncluded).map(\.text).joined(separator: "\n")
    }
    main = "\(Self.shebang)\(text { $0.destination == .main && !isBundled($0) })\nmain \"$@\"\n"
    let kept = text { $0.destination == .support && !isBundled($0) }
    let moved = text(where: isBundled)
    support = Self.stripped(kept)
    bundled = Self.stripped(moved)
    source = Self.shebang + kept + (moved.isEmpty ? "" : "\n# Nodes get the rest from \(NodeBundle.path).\n\n\(moved)")
  }

  /// `support` without indentation, for user-data that embeds it as gzip.
  ///
  /// Only secured clusters have code whose indentation matters (Python), and their user-data is too large for that form.
  var packedSupport: [UInt8] {
    var bytes: [UInt8] = []
    for line in Array(support.utf8).lines where !line.isEmpty {
      bytes += line.drop { $0 == UInt8(ascii: " ") }
      bytes.append(UInt8(ascii: "\n"))
    }
    return gzip(bytes, isOneLanguage: true)
  }

  /// Removes comments and blank lines, as `grep -Ev '^ *(#|$)'` does.
  private static func stripped(_ source: String) -> String {
    var bytes: [UInt8] = []
    for line in Array(source.utf8).lines {
      guard let first: UInt8 = line.first(where: { $0 != UInt8(ascii: " ") }), first != UInt8(ascii: "#") else {
        continue
      }
      bytes += line
      bytes.append(UInt8(ascii: "\n"))
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
