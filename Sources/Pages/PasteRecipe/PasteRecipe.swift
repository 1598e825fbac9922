import Catalog
import Cluster
import Diagnostics
import Services
import Text

/// The AWS CLI commands that launch a cluster from its user-data, with the cluster's own values.
///
/// Resources get the names that `cluster.sh launch` would give them, so that `roll`, `replace` and `delete` find them. The commands
/// must also work when they are pasted into an interactive zsh: they have no comments, and no `!` outside single quotes.
struct PasteRecipe {
  struct Step {
    let title: String
    let text: String
    var commands: [String] = []
  }

  let cluster: Cluster
  /// The path of the output directory.
  let directory: String

  /// The last step of every way to launch without `cluster.sh launch`.
  static let endOfDraft =
    "Once the brokers run, delete the line `draft: true` from the profile, if it is there. "
    + "From then on, `render` rejects changes that would destroy the cluster."

  /// The numbered steps in Markdown.
  var text: String { Self.text(of: steps) }

  static func text(of steps: [Step]) -> String {
    steps.enumerated().map { index, step in
      let code = step.commands.flatMap { $0.bytewise.split(separator: "\n") }.map { "\n    \($0)" }.joined()
      return "**Step \(index + 1): \(step.title).** \(step.text)\(code.isEmpty ? "" : "\n")\(code)"
    }.joined(separator: "\n\n")
  }

  private var steps: [Step] {
    let steps: [Step?] = [
      network, hostedZone, securityGroup, role, certificateAuthority, bundle, volumes, templates,
      cluster.isPastedIntoGroups ? groups : instances,
      records, caFile, backups, check, Step(title: "Profile", text: Self.endOfDraft),
    ]
    return steps.compactMap(\.self)
  }

  private var script: String { "\(directory)/cluster.sh".asShellCommand }

  /// The path of a generated file, as a shell word.
  func path(_ file: String) -> String { "\(directory)/\(file)".shellQuotedIfNeeded }

  /// The AWS CLI's filters for the cluster's resources.
  var filters: String { Tag.identity(of: cluster).map(\.filter).joined(separator: " ") }

  /// Runs `body` for each row of arguments: directly for one row, otherwise as a shell function.
  ///
  /// An argument must need no quotes. `body` may use it inside double quotes.
  func repeating(_ function: String, for rows: [[String]], _ body: ([String]) -> String) -> [String] {
    if rows.count == 1 { return [body(rows[0])] }
    let lines = body(rows[0].indices.map { "$\($0 + 1)" }).bytewise.split(separator: "\n").map { "  \($0)" }
    return ["\(function)() {"] + lines + ["}"] + rows.map { ([function] + $0).joined(separator: " ") }
  }

  private var certificateAuthority: Step? {
    if cluster.security?.parameter == nil { return nil }
    return Step(
      title: "Certificates",
      text: "The nodes wait for this command. It creates \(ClusterReadme.sharedCA(of: cluster))",
      commands: ["\(script) authority"]
    )
  }

  private var caFile: Step? {
    cluster.security?.file.map { file in
      Step(
        title: "Certificates",
        text:
          "Unless the AMI has it, copy `\(directory)/\(ClusterReadme.secrets)/authority.pem` to `\(file)` on every instance, "
          + "for example with `scp`."
      )
    }
  }

  private var bundle: Step? {
    if cluster.bundle == nil { return nil }
    return Step(
      title: "Bundle",
      text: "The nodes download the files that don't fit in the user-data from Parameter Store.",
      commands: ["\(script) upload-bundle"]
    )
  }

  private var check: Step {
    Step(
      title: "Check",
      text: "The first boot takes up to ten minutes. This prints each broker's state until the cluster is `healthy`."
        + (cluster.data.format == .never
          ? " Meanwhile, run `\(script) shell ID sudo kafka-node format` for each broker." : ""),
      commands: ["until \(script) status; do sleep 30; done"]
    )
  }
}
