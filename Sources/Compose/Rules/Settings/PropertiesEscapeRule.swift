import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Warns about values that Java would misread in a `.properties` file, such as a value with a backslash.
///
/// Confluent's images copy values into that file without escaping them. The warning omits the value, which may
/// contain a password. Source: `java.util.Properties.load(InputStream)`.
struct PropertiesEscapeRule: Rule {
  func check(_ context: ContainerSettings, into diagnostics: inout Diagnostics) {
    guard context.placed.facts.image.begins(with: "confluentinc/") else { return }
    let prefixes = ["KAFKA_", "CONNECT_", "KSQL_", "SCHEMA_REGISTRY_", "ZOOKEEPER_"]
    for (variable, text, mark) in context.userVariables
    where prefixes.contains(where: { variable.begins(with: $0) }) && !variable.ends(with: "_OPTS")
      && !variable.includes("_LOG4J_")
    {
      guard let (problem, help) = misreading(of: text, isPEM: text.includes("-----BEGIN ")) else { continue }
      diagnostics.warning(
        .misreadValue,
        "the value of `\(variable)` changes when Java reads it from a .properties file: \(problem)",
        at: mark,
        help: help
      )
    }
  }

  private func misreading(of text: String, isPEM: Bool) -> (problem: String, help: String)? {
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
}
