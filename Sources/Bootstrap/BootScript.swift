import Cluster
import Compose
import Text

/// The shell code that runs on a cluster's nodes.
///
/// The code is assembled from the files in `Steps`, leaving out those that the cluster doesn't need. A line that ends in
/// `# with NAME` is left out together with the file NAME.sh.
struct BootScript {
  static let shebang: String = "#!/bin/bash\n"
  private static let condition: String = " # with "

  /// The files that stay in the user-data when all others move to the bundle.
  ///
  /// They download the bundle. `guard` runs when `packages` first starts Docker.
  private static let loader: Set<StepFile> = [
    .head, .common, .main, .runner, .imds, .aws, .guard, .packages, .beforeBundle, .bundle,
  ]

  /// The text of /usr/sbin/kafka-node.
  let main: String
  /// The source of support.sh, including the comments.
  private let kept: String
  /// The source of the code that nodes download from Parameter Store; empty if all of it fits in the user-data.
  private let moved: String

  /// Assembles a single script that serves all nodes, whose support.sh ends with `installer`.
  ///
  /// Because the nodes share the script, a CloudFormation template has to contain it only once.
  init(for nodes: [RenderedNode], in cluster: Cluster, installer: String?) {
    let layout: CodeLayout = cluster.userDataFormat.layout
    let parts: [BootPart] = BootPart.needed(by: nodes, in: cluster)
    let names: Set<String> = Set(parts.map(\.name))
    func isBundled(_ part: BootPart) -> Bool {
      if Self.loader.contains(part.file) { return false }
      return part.destination != .support || part.file == .status
        ? cluster.bundle == .fullWithMainSteps : cluster.waitsForBundle
    }
    func text(where isIncluded: (BootPart) -> Bool) -> String {
      parts.filter(isIncluded).compactMap { part in
        layout == .baseline ? Baseline.text(of: part.file, in: cluster) : Self.text(of: part, among: names)
      }.joined(separator: "\n")
    }
    let plain: String = text { $0.isPlainText(in: layout) && !isBundled($0) } + "\nmain \"$@\"\n"
    let hasComments: Bool = layout == .readable || layout == .baseline
    main = Self.shebang + (hasComments ? plain : Self.stripped(plain, keepsIndentation: true))
    kept = text { !$0.isPlainText(in: layout) && !isBundled($0) } + (installer.map { "\n\($0)" } ?? "")
    moved = text(where: isBundled)
  }

  /// The source of support.sh and then of the bundle's code, including the comments.
  var source: String {
    Self.shebang + kept + (moved.isEmpty ? "" : "\n# Nodes get the rest from \(NodeBundle.path).\n\n\(moved)")
  }

  /// The text of support.sh as installed on the nodes.
  func support(keepsIndentation: Bool) -> String { Self.stripped(kept, keepsIndentation: keepsIndentation) }

  var bundled: String { Self.stripped(moved, keepsIndentation: true) }

  /// A part's text, without the lines that need a part that is not in `names`.
  private static func text(of part: BootPart, among names: Set<String>) -> String {
    let text: String = String(part.text)
    if !text.bytewise.contains(condition) { return text }
    return text.bytewise.split(separator: "\n", omittingEmptySubsequences: false).compactMap { line -> Substring? in
      let pieces: [Substring] = line.bytewise.split(separator: condition)
      if pieces.count < 2 { return line }
      return names.contains(String(pieces[1])) ? pieces[0] : nil
    }.joined(separator: "\n")
  }

  /// Removes comments and blank lines, as `grep -Ev '^ *(#|$)'` does.
  ///
  /// No code in `Steps` depends on its indentation, not even the Python.
  private static func stripped(_ source: String, keepsIndentation: Bool) -> String {
    var bytes: [UInt8] = []
    for line in Array(source.utf8).lines {
      let code: ArraySlice<UInt8> = line.drop { $0 == UInt8(ascii: " ") }
      if code.isEmpty || code.first == UInt8(ascii: "#") { continue }
      bytes += keepsIndentation ? line : code
      bytes.append(UInt8(ascii: "\n"))
    }
    return String(decoding: bytes, as: UTF8.self)
  }
}
