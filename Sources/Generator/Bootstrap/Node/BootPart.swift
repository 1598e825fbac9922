import Cluster
import Compose
import Services
import Text

/// A shell file in the `Steps` directory, which defines a boot step or supporting functions.
struct BootPart: Sendable {
  /// What decides whether a node needs a part.
  ///
  /// A struct would copy the whole cluster for each condition.
  final class Context {
    let rendered: RenderedNode
    let cluster: Cluster

    init(rendered: RenderedNode, cluster: Cluster) {
      self.rendered = rendered
      self.cluster = cluster
    }

    var node: ClusterNode { rendered.node }
  }

  typealias Condition = @Sendable (Context) -> Bool

  /// Where a script from `Steps` is installed on the node, unless it moves to the bundle.
  enum Destination {
    /// /usr/sbin/kafka-node, as plain text.
    case mainScript
    /// The same, unless the packing is `text` or dense, which moves the part to support.sh.
    case mainScriptUnlessCompact
    /// /etc/kafka-node/support.sh.
    case support
  }

  let file: StepFile
  /// Whether the file is a boot step, which means that it defines the function `step_NAME`.
  var isStep: Bool = false
  /// Whether the boot continues, and the node counts as healthy, if the step fails.
  var isOptional: Bool = false
  let destination: Destination
  /// `isNeeded` in Markdown, for the table in docs/node.md.
  var conditionDescription: StaticString = ""
  let isNeeded: Condition
  var variables: [NodeVariable] = []

  static func step(
    _ file: StepFile,
    in destination: Destination = .support,
    isOptional: Bool = false,
    with conditionDescription: StaticString = "every profile",
    isNeeded: @escaping Condition = { _ in true }
  ) -> BootPart {
    BootPart(
      file: file,
      isStep: true,
      isOptional: isOptional,
      destination: destination,
      conditionDescription: conditionDescription,
      isNeeded: isNeeded
    )
  }

  static func functions(
    _ file: StepFile,
    in destination: Destination = .support,
    isNeeded: @escaping Condition = { _ in true }
  ) -> BootPart {
    BootPart(file: file, destination: destination, isNeeded: isNeeded)
  }

  /// The part with variables, which are written to the node.env of each node that needs the part.
  func reading(_ variables: [NodeVariable]) -> BootPart {
    var part: BootPart = self
    part.variables = variables
    return part
  }

  var name: String { file.name }

  /// The file's text without its `#!/bin/bash` line.
  var text: Substring { file.text.removingPrefix(ShellSource.shebang) ?? file.text[...] }

  /// The comment at the top of the file.
  var summary: String {
    text.bytewise.split(separator: "\n").prefix { $0.bytewise.hasPrefix("# ") }.map { $0.dropFirst(2) }.joined(
      separator: " "
    )
  }

  /// The parts that any of these nodes needs, in boot order.
  static func needed(by nodes: [RenderedNode], in cluster: Cluster) -> [BootPart] {
    var files: Set<StepFile> = []
    let contexts = nodes.map { Context(rendered: $0, cluster: cluster) }
    return all.filter { part in contexts.contains(where: part.isNeeded) && files.insert(part.file).inserted }
  }
}
