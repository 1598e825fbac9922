import Arguments
import Compose
import Platform
import Rendering

enum ComposeCommand {
  static let command = Command(
    "compose",
    operand: .profile,
    "Print the compose file of a node",
    options: [.node, .output, .upstream, .set, .notLaunched],
    examples: [Example("compose prod --node 2", "Print the compose file of broker 2")]
  )

  static func run(_ invocation: Invocation) throws(FileError) -> ExitStatus {
    var run = CommandContext(invocation)
    guard let (_, _, node) = run.renderedNode(for: .inspect) else { return run.finish() }
    try writeOutput(node.composeFile)
    return run.finish()
  }
}
