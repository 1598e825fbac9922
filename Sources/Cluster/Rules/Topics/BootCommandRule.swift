import Catalog
import Diagnostics
import YAML

/// Rejects a command in `cloud_config` that deletes topics or records.
struct BootCommandRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout DiagnosticCollector) {
    let cluster = context.cluster
    for key in ["bootcmd", "runcmd"] {
      for item in cluster.cloudConfig[key]?.sequence ?? [] {
        let script = (item.sequence ?? [item]).compactMap { $0.scalar?.text }.joined(separator: " ")
        guard let data = ShellCommand.all(in: script).lazy.compactMap(\.deletedData).first else { continue }
        diagnostics.error(
          .destructiveJob,
          "a command in `cloud_config.\(key)` deletes \(data), and would run again on every new instance",
          at: item.location,
          help: "remove the command, and declare the topics under `topics`. To delete once, use `cluster.sh shell`"
        )
      }
    }
  }
}
