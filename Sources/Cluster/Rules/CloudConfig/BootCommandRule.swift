import Catalog
package import Diagnostics
import YAML

extension Diagnostic.ID { package static let destructiveJob: Self = .init("destructive-job") }

/// Rejects a command in `cloud_config` that deletes topics or records.
struct BootCommandRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout DiagnosticCollector) {
    let cluster = context.cluster
    let commands = cluster.bootCommands.flatMap { node in ShellCommand.all(in: node.commandLine).map { ($0, node) } }
    for (index, data) in ShellCommand.deletions(in: commands.map(\.0), declaredTopics: cluster.topics.map(\.name.value))
    {
      let node = commands[index].1
      diagnostics.append(
        Diagnostic(
          cluster.previousCommands.contains([node]) ? .warning : .error,
          .destructiveJob,
          "a command in `cloud_config` deletes \(data), and would run again on every new instance",
          at: node.location,
          help: "remove the command, and declare the topics under `topics`. To delete once, use `cluster.sh shell`"
        )
      )
    }
  }
}
