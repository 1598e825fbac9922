import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Warns about classes that are not in Confluent's image, unless the user mounts files or sets a class path.
struct MissingClassRule: Rule {
  func check(_ context: ContainerSettings, into diagnostics: inout Diagnostics) {
    // Skip Connect, because it also loads classes from its plugin directory on the data volume.
    guard context.service["image"]?.isConfluentImage == true, context.placed.facts.service.state?.plugins == nil,
      context.variables["CLASSPATH"] == nil,
      !(context.service["volumes"]?.sequence ?? []).contains(where: { $0.mark != nil })
    else { return }
    let isCore = context.placed.facts.service.isCoreService
    let included = ["org.apache.", "kafka.", "java.", "com.sun."] + (isCore ? [] : ["io.confluent.", "org.eclipse."])
    for (variable, text, mark) in context.userVariables {
      let property = variable.lowercased().putting(".", for: "_")
      // Skip Confluent Server's metrics reporter, because `PropertyRelationRule` already reports it.
      if variable == "KAFKA_METRIC_REPORTERS" && text.includes("io.confluent.") { continue }
      let names: [String]
      if property.ends(with: ".sasl.jaas.config") {
        names = text.split(at: " ").prefix(1).map(String.init)
      } else if ([".class", ".classes", ".class.name"] + Self.classLists).contains(where: { property.ends(with: $0) }) {
        names = text.putting("", for: " ").split(at: ",").map(String.init)
      } else {
        continue
      }
      let missing = names.first { name in
        name.includes(".") && name.utf8.allSatisfy { $0.isLetter || $0.isDigit || "._$".utf8.contains($0) }
          && !included.contains { name.begins(with: $0) }
      }
      guard let missing else { continue }
      diagnostics.warning(
        .notInImage,
        "`\(variable)` refers to class \(quoted(missing)), which is not in the image or in a volume",
        at: mark,
        help:
          "build an image that contains the JAR and set it as the service's `image`, or mount the JAR with `--upstream`"
      )
    }
  }

  /// Broker properties that hold Java class names, although Kafka doesn't declare them with type `class`.
  private static let classLists = [
    "group.consumer.assignors", "group.share.assignors", "kafka.metrics.reporters", "metric.reporters",
    "security.providers",
  ]
}
