import AWS
import Bootstrap
import Operations
import Text

/// Gives the flush of each write only to nodes that can take it, and only after a yes.
enum Flush {
  private static let line: String = "^ *KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: '?1'?[[:space:]]*$"
  private static let refusal: String =
    "set log.flush.interval.messages to 9223372036854775807 under broker in the profile"

  private static func isSet(in lines: [String]) -> Bool { lines.contains(where: Pattern(line).matches) }

  /// The compose file for a node that keeps its instance.
  ///
  /// With the flush, every segment roll leaves an index that only `NodeFix.indexRepair` makes safe. So a node without that fix gets a
  /// file without the line.
  static func safeVersion(of file: ComposeFile, for node: NodeFiles) -> ComposeFile {
    guard node.lacks(NodeFix.indexRepair.marker), !isSet(in: node.lines) else { return file }
    let (lines, flush): ([Substring], Pattern) = (
      file.text.bytewise.split(separator: "\n", omittingEmptySubsequences: false), Pattern(line)
    )
    return ComposeFile(lines.filter { !flush.matches(String($0)) }.joined(separator: "\n"))
  }

  static func planChange(from old: ComposeFile?, to new: ComposeFile, in draft: Draft) {
    guard isSet(in: new.text.lines), !isSet(in: old?.text.lines ?? []) else { return }
    draft.plan.note(
      "Kafka will flush each write, so that a power loss costs no acknowledged record. That can cost most of the throughput. To decline it, "
        + "\(refusal), and render."
    )
    draft.plan.ask("Flush each write?")
  }

  /// `render` gives a running cluster of three or more brokers no flush by default, but a job may render into an empty directory.
  static func checkIsChosen(for cluster: ClusterDescription, running nodes: [NodeFiles]) throws(Failure) {
    guard cluster.lifecycle.flushesByDefault, cluster.nodes.count >= 3, cluster.stage == nil, !nodes.isEmpty,
      !isSet(in: nodes.flatMap(\.lines))
    else { return }
    throw Failure(
      "the rendered files flush each write, because the profile does not spread the brokers over several zones. The running brokers do not, "
        + "and it can cost most of the throughput. Name their zones in the profile, or set log.flush.interval.messages to 1 under broker. "
        + "To decline, \(refusal). Then render again."
    )
  }
}
