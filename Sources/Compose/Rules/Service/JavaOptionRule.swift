import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Reports JVM options that would stop Java from starting, given the Java version in this Confluent Platform release.
struct JavaOptionRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout Diagnostics) {
    guard let placed = context.placed else { return }
    let (written, release) = (context.written, context.cluster.release)
    // Check only Confluent images: other vendors' images ship their own Java version.
    guard placed.facts.image.begins(with: "confluentinc/") else { return }
    let settings = placed.environment.map { (name: $0.name.value, text: $0.value.value, mark: $0.value.mark) }
    let others = ComposeFile.variables(of: written.value.mapping ?? Mapping()).entries.filter { variable in
      variable.key != placed.facts.heapVariable && !settings.contains { $0.name == variable.key }
    }.map { (name: $0.key, text: $0.value.scalar?.text ?? "", mark: $0.value.mark) }
    for (name, text, mark) in settings + others
    where mark != nil && ["OPTS", "OPTIONS", "ARGS"].contains(where: { name.ends(with: $0) }) {
      guard let (option, help) = release.refusedJavaOption(in: text) else { continue }
      diagnostics.error(
        .javaOption,
        "`\(name)` of service `\(placed.facts.service.name)` contains \(quoted(option)), which prevents Java "
          + "\(release.java) (release \(release.version)) from starting",
        at: mark,
        help: help ?? "remove the option"
      )
    }
  }
}
