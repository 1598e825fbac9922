import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

extension EditedService {
  /// The commands that the user wrote for the service: in its start command, hooks, health check, variables and scripts.
  var commands: [(command: ShellCommand, mark: SourceMark)] {
    let service = result
    let hooks = ["pre_start", "post_start", "pre_stop"].flatMap { service[$0]?.sequence ?? [] }
    let others =
      hooks.compactMap { $0.mapping?["command"] } + [service["healthcheck"]?.mapping?["test"]].compactMap(\.self)
      + (service["environment"]?.mapping?.entries.map(\.value) ?? []).filter {
        $0.mark != nil && $0.scalar?.text.includes(" ") == true
      }
    let start = ["entrypoint", "command"].compactMap { service[$0] }.flatMap(\.leaves)
    let image = service["image"]?.scalar?.text ?? ""
    let written = ([start] + others.map(\.leaves)).compactMap { parts -> (text: String, mark: SourceMark)? in
      // Point to the last part, which is the script in `[sh, -c, SCRIPT]`. Generated parts have no source location.
      guard let mark = parts.last(where: { $0.mark != nil })?.mark else { return nil }
      return (parts.compactMap { $0.scalar?.text }.joined(separator: " "), mark)
    }
    return (written + scripts).flatMap { text, mark in
      ShellCommand.all(in: ComposeFile.resolvingDefaults(text), image: image).map { ($0, mark) }
    }
  }

  /// The service's files and configs that are scripts, or that its command names.
  private var scripts: [(text: String, mark: SourceMark)] {
    if isBuiltIn && result["configs"] == nil { return [] }
    var files: [(path: String, text: String, mark: SourceMark?)] = []
    if let placed, !isBuiltIn { files = placed.facts.service.files(cluster).map { ($0.path, $0.content, placed.mark) } }
    for item in result["configs"]?.sequence ?? [] {
      guard let name = (item.mapping?["source"] ?? item).scalar?.text,
        let content = file["configs"]?.mapping?[name]?.mapping?["content"]
      else { continue }
      files.append((item.mapping?["target"]?.scalar?.text ?? name, content.scalar?.text ?? "", content.mark))
    }
    let command = ServiceRecognition.command(of: result)
    return files.compactMap { path, text, mark in
      guard let mark, let name = path.split(at: "/").last,
        text.begins(with: "#!") || name.ends(with: ".sh") || command.includes(name)
      else { return nil }
      return (text, mark)
    }
  }

  /// Whether the service is probably meant to run once and exit.
  var isJob: Bool {
    if isBuiltIn { return false }
    if commands.contains(where: \.command.changesKafka) { return true }
    if placed != nil { return false }
    let command = ServiceRecognition.command(of: result)
    let nameParts = name.putting("-", for: "_").split(at: "-")
    return isAwaited || result["restart"]?.scalar?.text == "no"
      || ["kafka-topics", "kafka-configs", "kafka-acls"].contains { command.includes($0) }
      || nameParts.contains { ["init", "setup", "seed", "create", "migrate"].contains($0) }
  }
}
