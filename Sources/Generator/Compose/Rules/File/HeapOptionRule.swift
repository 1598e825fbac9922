import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// Repeats the check of `HeapRule` with the `-Xmx` of custom and third-party services.
///
/// The result is a note, because an image may ignore the variable that has the option.
struct HeapOptionRule: Rule {
  func check(_ context: EditedFile, into diagnostics: inout DiagnosticCollector) {
    let (cluster, node) = (context.cluster, context.node)
    var sum = 0
    var options: [(service: String, size: Located<Int>)] = []
    for entry in context.services.entries where entry.value.mapping?["profiles"]?.sequence?.isEmpty != false {
      let placed = cluster.placement(ofName: entry.key)
      let option =
        placed == nil ? entry.value.mapping?.heapOption.map { Located($0, at: entry.keyLocation) } : placed?.heapOption
      sum += option?.value ?? placed?.heap(on: node) ?? 0
      if let option { options.append((entry.key, option)) }
    }
    let limit = node.memory * Cluster.heapLimitPercent / 100
    guard sum > limit, let largest = options.max(by: { $0.size.value < $1.size.value }),
      !diagnostics.all.contains(where: { $0.id == .heapsTooLarge })
    else { return }
    diagnostics.note(
      .heapsTooLarge,
      "with the `-Xmx` of service `\(largest.service)` (\(largest.size.value) MiB), the heaps on node \(node.id) total \(sum) MiB, "
        + "but `\(node.instanceType.value)` has only \(limit) MiB available for heaps",
      at: largest.size.location,
      help: "lower `-Xmx`, run fewer services on the node, or use an instance with more memory"
    )
  }
}

extension Mapping {
  /// The `-Xmx` of a Compose service, in MiB.
  var heapOption: Int? {
    let variables = ComposeFile.variables(of: self).entries.map { ($0.key, $0.value.scalar?.text ?? "") }
    let values = variables + [("command", ServiceRecognition.command(of: self))]
    return HeapOption.size(in: values.map { ($0, ComposeFile.resolvingDefaults($1)) })
  }
}
