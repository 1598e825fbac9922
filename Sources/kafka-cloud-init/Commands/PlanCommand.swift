import Arguments
import Platform
import Rendering
import YAML

enum PlanCommand {
  static let command = Command(
    "plan",
    operand: .profile,
    "Summarize the cluster",
    details:
      "Shows the bootstrap servers, ports, storage capacity, throughput and monthly cost, and each node's zone, services, heap sizes and user-data size.",
    options: [.output, .rate, .svg, .upstream, .set, .notLaunched, .json],
    rules: [.excludes(.svg, .json)],
    examples: [
      Example("plan prod", "Summarize `profiles/prod.yaml`"),
      Example("plan prod --rate 2m", "Estimate when the disks fill up if producers send 2 MB per second"),
      Example("plan prod --svg > prod.svg", "Draw the cluster as a diagram"),
    ]
  )

  static func run(_ invocation: Invocation) throws(FileError) -> ExitStatus {
    var run = CommandContext(invocation)
    guard let rendering = run.renderings(for: .inspect)?.first else { return run.finish() }
    if invocation.has(.svg) {
      try writeOutput(rendering.diagram)
      return run.finish()
    }
    let plan = ClusterSummary(of: rendering, rate: invocation.amount(of: .rate))
    if invocation.has(.json) { try writeOutput(plan.json.jsonBytes) } else { try printOutput(plan.text) }
    return run.finish()
  }
}

extension Option {
  fileprivate static let rate = Option(
    "rate",
    value: Value("BYTES", .amount),
    "Estimate disk usage and the cost of traffic at this many bytes per second, such as `500k` or `2m`"
  )
}
