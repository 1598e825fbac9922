import Arguments
import Compose

enum ComposeCommand {
  static let command = Command(
    "compose",
    operand: .profile,
    "Print the compose file of a node",
    options: [.node, .output, .upstream, .set],
    rules: [.required(.node)],
    examples: [Example("compose prod --node 2", "Print the compose file of broker 2")]
  )

  static func run(_ invocation: Invocation) throws(FileError) -> ExitStatus {
    var run = Run(invocation)
    guard !run.hasErrors, let (_, node) = run.renderedNode() else { return run.finish() }
    try writeOutput(node.composeFile)
    return run.finish()
  }
}
