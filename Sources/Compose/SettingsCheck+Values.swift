import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Finds values that a service would misread, and Java classes that are missing from its image.
extension SettingsCheck {
  /// Warns about values that Java would misread in a `.properties` file, such as a value with a backslash.
  ///
  /// Confluent's images copy values into that file without escaping them. The warning omits the value, which may
  /// contain a password. Source: `java.util.Properties.load(InputStream)`.
  mutating func checkEscapes() {
    guard placed.facts.image.begins(with: "confluentinc/") else { return }
    let prefixes = ["KAFKA_", "CONNECT_", "KSQL_", "SCHEMA_REGISTRY_", "ZOOKEEPER_"]
    for (variable, text, mark) in userVariables
    where prefixes.contains(where: { variable.begins(with: $0) }) && !variable.ends(with: "_OPTS")
      && !variable.includes("_LOG4J_")
    {
      guard let (problem, help) = Self.misreading(of: text, isPEM: text.includes("-----BEGIN ")) else { continue }
      diagnostics.warning(
        .misreadValue,
        "the value of `\(variable)` changes when Java reads it from a .properties file: \(problem)",
        at: mark,
        help: help
      )
    }
  }

  private static func misreading(of text: String, isPEM: Bool) -> (problem: String, help: String)? {
    if text.utf8.contains(where: { $0 >= 0x80 }) {
      return (
        "the file is read as ISO 8859-1, which garbles non-ASCII characters",
        #"write each such character as a Unicode escape, such as `\u00fc` for `ü`, and each backslash as `\\`"#
      )
    }
    // Ignore escape sequences that are probably deliberate: a doubled backslash, a line continuation, and `\n` in PEM text.
    var rest = text.putting("", for: #"\\"#).putting("", for: "\\\n")
    if isPEM { rest = rest.putting("", for: #"\n"#) }
    let hasLoneBackslash = rest.split(at: "\\", omittingEmptySubsequences: false).dropFirst().contains { part in
      guard let digits = part.rest(after: "u")?.utf8.prefix(4), digits.count == 4 else { return true }
      return UInt16(String(decoding: digits, as: UTF8.self), radix: 16) == nil
    }
    if hasLoneBackslash { return ("a backslash starts an escape sequence", #"write each backslash as `\\`"#) }
    if rest.split(at: "\n").count > 1 {
      return (
        "a line break ends the value", "write the value on one line, or end each line but the last with a backslash"
      )
    }
    return nil
  }

  /// Broker properties that hold Java class names, although Kafka doesn't declare them with type `class`.
  private static let classLists = [
    "group.consumer.assignors", "group.share.assignors", "kafka.metrics.reporters", "metric.reporters",
    "security.providers",
  ]

  /// Warns about classes that are not in Confluent's image, unless the user mounts files or sets a class path.
  mutating func checkClasses() {
    // Skip Connect, because it also loads classes from its plugin directory on the data volume.
    guard service["image"]?.isConfluentImage == true, placed.facts.service.state?.plugins == nil,
      variables["CLASSPATH"] == nil, !(service["volumes"]?.sequence ?? []).contains(where: { $0.mark != nil })
    else { return }
    let isCore = placed.facts.service.isCoreService
    let included = ["org.apache.", "kafka.", "java.", "com.sun."] + (isCore ? [] : ["io.confluent.", "org.eclipse."])
    for (variable, text, mark) in userVariables {
      let property = variable.lowercased().putting(".", for: "_")
      // Skip Confluent Server's metrics reporter, because `BrokerPropertyCheck` already reports it.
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
}
