import Arguments
import Change
import Diagnostics
import Platform
import Rendering
import YAML

enum DiffCommand {
  static let command = Command(
    "diff",
    operand: .profile,
    "Show what render would change, and how it affects the nodes",
    details: """
      Shows each change once, with gzip and base64 decoded. Then lists what each node needs (no action, a restart or a new \
      instance), and the commands to run.
      """,
    options: [.output, .delivery, .upstream, .set, .allowZoneChange, .notLaunched, .json]
  )

  static func run(_ invocation: Invocation) throws(FileError) -> ExitStatus {
    var run = CommandContext(invocation)
    guard let renderings = run.renderings(for: .write), !run.failsOnWarning else { return run.finish() }
    let color = invocation.value(of: .color) ?? .auto
    var documents: [YAMLNode] = []
    var text = ""
    var isSame = true
    for rendering in renderings {
      var files: [FileChange] = try run.changes(of: rendering)
      if invocation.has(.check) && !rendering.hasRecordedLaunch {
        files.removeAll {
          if case .new = $0.content { Rendering.optionalPaths.contains($0.path) } else { false }
        }
      }
      if !files.isEmpty { isSame = false }
      let plan = run.plan(of: files, rendering)
      if invocation.has(.json) {
        documents.append(plan.json)
        continue
      }
      // Show the diff even if the change was rejected. The plan then lists no steps.
      let summary = plan.text(color: color.isOnOutput)
      let difference = DirectoryDiff(of: files, in: plan.directory).text(color: color.isOnOutput)
      text += difference + (summary.isEmpty || difference.isEmpty ? "" : "\n") + summary
    }
    run.diagnostics.removeSteps()
    let status = run.finish()
    if invocation.has(.json) {
      try writeOutput(YAMLNode(.sequence(documents)).jsonBytes)
    } else {
      try printOutput(text)
    }
    return isSame ? status : .failure
  }
}
