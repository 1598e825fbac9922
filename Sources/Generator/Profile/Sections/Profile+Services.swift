package import Diagnostics
import Text
import Catalog
import YAML

extension Schema {
  static let services = Section(
    [],
    others: Key(
      "*",
      .optional(.mapping(service)),
      example: "{heap: 1g}",
      description: """
        settings of a service. If any service is listed without settings, only the listed services run. Otherwise the \
        services of the previous render run too, or the default ones with `--not-launched` or without an output directory
        """
    ),
    isEmptyAllowed: false
  )

  private static let service = Section(
    [
      Key(
        "on",
        .list(brokerIDs),
        example: "[1]",
        description: "ids of the nodes that run the service",
        ifOmitted:
          "every node. ZooKeeper and controllers run on the first 1, 3 or 5 nodes. The web UI runs on the first node"
      ),
      Key(
        "image",
        .text(.image),
        example: "registry.example.com/cp-kafka:8.3.0",
        description:
          "image to run, as `[registry/]name:tag`, `name@digest` or both; it must match the release, see docs/services.md",
        ifOmitted: "depends on `release`"
      ),
      Key(
        "heap",
        .memory,
        example: "2g",
        description: "Java heap size, such as `512m` or `2g`",
        ifOmitted: "a share of the instance's memory"
      ),
      Key(
        "environment",
        .mapping(
          Section(
            [],
            others: Key(
              "*",
              .setting(.multiline),
              example: "'10000'",
              description: "value of the variable; in a custom service, it can have several lines"
            ),
            names: .variable
          )
        ),
        example: "{KAFKA_JMX_PORT: '9101'}",
        description: """
          environment variables of the container. You can't set variables that the program sets, such as `CLUSTER_ID`. \
          A port in a variable such as `KAFKA_JMX_PORT` is published on 127.0.0.1 only
          """
      ),
    ] + customService
  )
}

extension Profile {
  /// A service listed in the profile.
  package struct ServiceSettings: Sendable {
    /// The service name in the compose file.
    package let name: Located<String>
    /// The IDs of the nodes that run the service; nil means automatic placement.
    package let nodeIDs: [Located<Int>]?
    /// Overrides the default image.
    package let image: Located<String>?
    /// The JVM heap size in MiB.
    package let heap: Located<Int>?
    /// Extra environment variables for the container.
    package let environment: [Setting]
    /// The settings that only a custom service has.
    package let custom: CustomService
  }
}

extension Reader {
  mutating func services(in top: Object) -> [Profile.ServiceSettings]? {
    guard let node = node("services", in: top) else { return nil }
    if node.sequence?.isEmpty == true || node.mapping?.entries.isEmpty == true {
      diagnostics.error(
        .noServices,
        "`services` is empty",
        at: node.location,
        help: "remove `services` to run the release's default services"
      )
    }
    if let items = node.sequence {
      guard let index = items.firstIndex(where: { $0.mapping != nil }) else {
        return texts("services", in: top).map { Profile.ServiceSettings(name: $0) }
      }
      let help = "write `services` as a mapping, with each service name followed by a colon and any settings"
      reportWrongType(items[index], "services[\(index)]", "a service name", help: help)
      return []
    }
    let shape = top.section["services"].shape
    guard let section = shape.section,
      let object = open(node, section, path: "services", place: "services", shape: shape)
    else { return [] }
    let settings = section.additionalKeys?.shape.section
    return object.mapping.entries.compactMap { entry in
      // Detect mistakes such as `services: {heap: 4g}`, where a setting is not nested under a service name.
      let isSetting =
        settings?.has(entry.key) == true && entry.value.mapping == nil && entry.value.scalar?.type != .null
      if isSetting && isMisplaced(entry, at: "services", among: "a service") { return nil }
      return service(Located(entry.key, at: entry.keyLocation), entry.value, in: object)
    }
  }

  private mutating func service(_ name: Located<String>, _ settings: YAMLNode, in services: Object)
    -> Profile.ServiceSettings
  {
    if settings.scalar?.type == .null { return Profile.ServiceSettings(name: name) }
    if case .boolean(let value) = settings.scalar?.type {
      let help =
        value
        ? "remove the value after the colon"
        : "to disable a service, list only the ones you want, such as `services: [broker, schema-registry]`"
      reportWrongType(settings, services.path(of: name.value), "a mapping of keys to values", help: help)
      return Profile.ServiceSettings(name: name)
    }
    guard let section = services.section.additionalKeys?.shape.section,
      let object = open(settings, section, path: services.path(of: name.value), place: services.schemaPath(of: "*"))
    else { return Profile.ServiceSettings(name: name) }
    var on: [Located<Int>]?
    if let items = list("on", in: object), case .integer(let range) = object.section["on"].shape.item {
      on = discardingIfInvalid { reader in
        items.compactMap { reader.integer($0.node, path: $0.path, range) }
      }
    }
    return Profile.ServiceSettings(
      name: name,
      nodeIDs: on,
      image: text("image", in: object),
      heap: memory("heap", in: object),
      environment: environment(in: object),
      custom: customService(object)
    )
  }

  private mutating func environment(in service: Object) -> [Setting] {
    if let list = service.mapping["environment"], list.sequence != nil {
      let help = "write each `- NAME=value` as `NAME: 'value'`"
      reportWrongType(list, service.path(of: "environment"), "a mapping of keys to values", help: help)
      return []
    }
    guard let object = section("environment", in: service) else { return [] }
    for entry in object.mapping.entries where service.section.has(entry.key) {
      diagnostics.warning(
        .misplacedKey,
        "`\(object.path(of: entry.key))` sets an environment variable, not the service setting of the same name",
        at: entry.keyLocation,
        help: "if you meant the setting, move `\(entry.key)` to the same indentation level as `environment`"
      )
    }
    return settings(in: object)
  }

  mutating func brokerProperties(in top: Object) -> [Setting] {
    guard var object = section("broker", in: top) else { return [] }
    var properties = object.mapping
    properties.entries.removeAll { entry in
      BrokerProperty.definitions(of: entry.key).isEmpty
        && isMisplaced(entry, in: "broker", at: "services", among: "a Kafka property")
    }
    object.mapping = properties
    return settings(in: object)
  }

  /// Reads a mapping with user-defined keys, validating names and values against the schema.
  mutating func settings(in object: Object) -> [Setting] {
    let rule = object.section.additionalKeys?.shape.rule
    return entries(of: object).compactMap { entry in
      let name = object.section.nameFormat.map { check(entry.name, $0, path: object.path) } ?? entry.name
      guard let name, let text = settingText(entry.value, path: entry.path, format: rule) else { return nil }
      let value = rule.map { check(text, $0, path: entry.path) } ?? text
      if entry.value.scalar?.style == .plain,
        ["“", "”", "„", "‘", "’", "«"].contains(where: text.value.bytewise.hasPrefix)
      {
        diagnostics.warning(
          .typographicQuotes,
          "`\(entry.path)` starts with a curly quote, which YAML treats as part of the value",
          at: text.location,
          help:
            "use straight quotes (`'` or `\"`); to keep the curly quotes, put straight quotes around the whole value"
        )
      }
      return value.map { Setting(name, $0) }
    }
  }

  /// Reads the value of an environment variable or Kafka property as a string.
  ///
  /// A boolean becomes lowercase `true` or `false`.
  private mutating func settingText(_ node: YAMLNode, path: String, format: StringFormat?) -> Located<String>? {
    if let scalar = node.scalar, case .boolean(let value) = scalar.type {
      return Located(value ? "true" : "false", at: node.location)
    }
    if node.mapping != nil, var name = path.removingPrefix("broker.").map(String.init) {
      var value = node
      while let inner = value.mapping?.entries.first { (name, value) = ("\(name).\(inner.key)", inner.value) }
      reportWrongType(node, path, "a string", help: "write the full property name as one key, such as `\(name)`")
      return nil
    }
    return string(node, path: path, format: format)
  }
}

extension Profile.ServiceSettings {
  /// A copy of the service that runs on the given nodes.
  package func placed(on: [Located<Int>]?) -> Self {
    Self(name: name, nodeIDs: on, image: image, heap: heap, environment: environment, custom: custom)
  }

  /// A service with default settings.
  package init(name: Located<String>, on: [Located<Int>]? = nil, image: Located<String>? = nil) {
    self.init(name: name, nodeIDs: on, image: image, heap: nil, environment: [], custom: Profile.CustomService())
  }
}
