import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Rejects invalid property values, which would prevent Kafka from starting.
struct BrokerVariableRule: Rule {
  func check(_ context: BrokerContainer, into diagnostics: inout Diagnostics) {
    let properties = context.propertiesOfFile
    if properties.isEmpty { return }
    let known = BrokerProperty.Known(to: context.cluster.release.kafka)
    for (name, entry, mark) in properties {
      guard let scalar = entry.value.scalar, scalar.type != .null, let property = known[name],
        ComposeFile.unsetVariables(in: scalar.text).isEmpty
      else { continue }
      // Kafka trims whitespace and parses booleans case-insensitively (ConfigDef.parseType).
      let value = ComposeFile.resolvingDefaults(scalar.text).putting("", for: " ")
      let text = property.type == "boolean" ? value.lowercased() : value
      guard let wanted = property.typeWanted(insteadOf: text) ?? property.valueWanted(insteadOf: text) else { continue }
      diagnostics.error(
        .propertyValue,
        "invalid value \(quoted(scalar.text)) for `\(entry.key)`: "
          + "Kafka \(context.cluster.release.kafkaVersion) requires \(wanted)",
        at: entry.value.mark ?? mark
      )
    }
  }
}
