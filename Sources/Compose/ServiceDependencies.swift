import Findings
import Text
import YAML

extension ComposeFile {
  /// The services that must exit before another service starts.
  static func awaitedServices(in services: Mapping) -> Set<String> {
    var names: Set<String> = []
    for service in services.entries {
      for dependency in service.value.mapping?["depends_on"]?.mapping?.entries ?? [] {
        let condition = dependency.value.mapping?["condition"]?.scalar?.text
        if condition == "service_completed_successfully" { names.insert(dependency.key) }
      }
    }
    return names
  }

  /// The services that must start before `service`.
  static func dependencies(of service: Mapping) -> [(name: String, mark: SourceMark?, key: String)] {
    let order = names(in: service["depends_on"]).map { ($0.name, $0.mark, "depends_on") }
    let lists = ["links", "volumes_from"].flatMap { key in
      (service[key]?.sequence ?? []).compactMap { item -> (String, SourceMark?, String)? in
        guard let text = item.scalar?.text, !text.begins(with: "container:") else { return nil }
        return (String(text.before(":")), item.mark, key)
      }
    }
    let shared = ["network_mode", "ipc", "pid", "uts", "cgroup"].compactMap { key -> (String, SourceMark?, String)? in
      guard let value = service[key], let name = value.scalar?.text.rest(after: "service:") else { return nil }
      return (String(name), value.mark, key)
    }
    return (order + lists + shared).map { (name: $0.0, mark: $0.1, key: $0.2) }
  }

  /// The items of a list, or the keys of a mapping.
  static func names(in node: Node?) -> [(name: String, mark: SourceMark?)] {
    node?.mapping?.entries.map { ($0.key, $0.keyMark) }
      ?? node?.sequence?.compactMap { item in item.scalar.map { ($0.text, item.mark) } } ?? []
  }
}
