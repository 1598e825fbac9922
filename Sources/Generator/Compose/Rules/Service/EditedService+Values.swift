import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// A variable, an argument or a file that the user gave a service, as the container gets it.
struct ServiceValue {
  /// The variable's name, the file's path, `command` or `entrypoint`.
  let name: String
  let text: String
  private let range: SourceRange?

  init(name: String, text: String, at range: SourceRange?) {
    self.name = name
    self.text = text
    self.range = range
  }

  /// Nil for a generated value, which has no location.
  fileprivate init?(name: String, _ node: YAMLNode) {
    guard node.location != nil, let text = node.scalar?.text else { return nil }
    self.init(
      name: name,
      text: ComposeFile.resolvingDefaults(text).bytewise.replacing("$$", with: "$"),
      at: node.location
    )
  }

  /// For a secret, the location's source is empty, so that no diagnostic quotes the line.
  var location: SourceRange? {
    guard let range, SecretVariableRule.isSecret(name, ComposeFile.resolvingDefaults(text)) else { return range }
    return SourceRange(source: Source(name: range.source.name, bytes: []), line: range.line, column: range.column)
  }

  var isFile: Bool { name.bytewise.hasPrefix("/") }
  var lines: [Substring] { ConfigurationText.lines(of: text) }
  /// The words of the text, after the name of a variable.
  var words: [String] { (isFile ? [] : [name]) + ConfigurationText.words(of: text) }
}

/// What the user wrote for a service, whether in the profile or in a compose file.
extension EditedService {
  var location: SourceRange? { written.keyLocation ?? placed?.location }
  var image: ImageReference { ImageReference(result["image"]?.scalar?.text ?? "") }
  var usesHostNetwork: Bool { result["network_mode"]?.scalar?.text == "host" }
  /// False if the service has Compose's `profiles`, which the nodes don't activate.
  var isEnabled: Bool { result["profiles"]?.sequence?.isEmpty != false }

  var userVariables: [ServiceValue] {
    (result["environment"]?.mapping?.entries ?? []).compactMap { ServiceValue(name: $0.key, $0.value) }
  }

  var userArguments: [ServiceValue] {
    ["entrypoint", "command"].flatMap { key in (result[key]?.leaves ?? []).compactMap { ServiceValue(name: key, $0) } }
  }

  /// The profile's `files`, and the compose file's `configs` that have `content`.
  var userFiles: [ServiceValue] {
    let files = isBuiltIn ? [] : placed?.facts.service.files(cluster) ?? []
    return files.map { ServiceValue(name: $0.path, text: $0.content, at: placed?.location) }
      + (result["configs"]?.sequence ?? []).compactMap { item in
        guard let name = (item.mapping?["source"] ?? item).scalar?.text,
          let content = file["configs"]?.mapping?[name]?.mapping?["content"]
        else { return nil }
        return ServiceValue(
          name: item.mapping?["target"]?.scalar?.text ?? name,
          text: content.scalar?.text ?? "",
          at: content.location
        )
      }
  }

  var userValues: [ServiceValue] { userVariables + userArguments + userFiles }
}
