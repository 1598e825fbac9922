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
      Self.withoutUnusedCalls(parts.filter(isIncluded).map(\.text).joined(separator: "\n"), among: parts)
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
    let lines = support.bytewise.split(separator: "\n").map { $0.utf8.drop { $0 == UInt8(ascii: " ") } }
    return gzip(lines.flatMap { Array($0) + [UInt8(ascii: "\n")] }, isOneLanguage: true)
  }

  /// Removes each line `if is_defined NAME; then …; fi` whose function NAME none of `parts` defines.
  private static func withoutUnusedCalls(_ source: String, among parts: [BootPart]) -> String {
    source.bytewise.split(separator: "\n", omittingEmptySubsequences: false).filter { line in
      guard let call = line.removingPrefix("  if is_defined "), call.bytewise.hasSuffix("; fi") else { return true }
      return parts.contains { $0.text.bytewise.contains("\(call.prefix(before: ";"))() {") }
    }.joined(separator: "\n")
  }

  /// Removes comments and blank lines, as `grep -Ev '^ *(#|$)'` does.
  private static func stripped(_ source: String) -> String {
    let lines = Array(source.utf8).lines.filter { line in
      line.first { $0 != UInt8(ascii: " ") }.map { $0 != UInt8(ascii: "#") } ?? false
    }
    return String(decoding: lines.flatMap { $0 + [UInt8(ascii: "\n")] }, as: UTF8.self)
  }
}
