package import Diagnostics
import Text
import YAML

extension Schema {
  static let topics = Section(
    [],
    others: Key(
      "*",
      .optional(.mapping(topic)),
      example: "{partitions: 6}",
      description: "a topic; leave the value empty for the defaults"
    ),
    names: .declaredTopic
  )

  private static let topic = Section([
    // `PartitionCountRule` applies the exact limit of a KRaft controller.
    Key(
      "partitions",
      .integer(1...10_000),
      example: "6",
      description: "number of partitions; it can grow but never shrink",
      ifOmitted: "`broker.num.partitions`, or else 1"
    ),
    Key(
      "replicas",
      .integer(brokerCounts),
      example: "3",
      description: "replication factor",
      ifOmitted: "`broker.default.replication.factor`, or else the number of brokers, up to 3"
    ),
    Key(
      "config",
      .mapping(
        Section(
          [],
          others: Key(
            "*",
            .setting(nil),
            example: "86400000",
            description: "value of the setting, as Kafka documents it",
            ifOmitted: "the brokers' setting"
          ),
          names: .property
        )
      ),
      example: "{retention.ms: 86400000}",
      description: "topic settings by their Kafka names, such as `retention.ms: 86400000`"
    ),
  ])
}

extension StringFormat {
  /// The name of a topic to create.
  ///
  /// The wildcard `*` is valid in an ACL, but not here.
  static let declaredTopic = StringFormat(
    id: .badTopic,
    noun: "topic name",
    pattern: #"^(?!\.{1,2}$)[A-Za-z0-9._][A-Za-z0-9._-]{0,248}$"#,
    help: "use up to 249 letters, digits, `.`, `_` and `-`, with no leading `-`"
  ) { !$0.bytewise.elementsEqual("*") && topic.isValid($0) }
}

extension Profile {
  /// A topic declared under `topics` in the profile.
  package struct Topic: Sendable {
    package let name: Located<String>
    /// The number of partitions; nil for the brokers' default.
    package var partitions: Located<Int>?
    /// The replication factor; nil for the brokers' default.
    package var replicas: Located<Int>?
    /// Topic configuration properties, such as `retention.ms`.
    package var config: [Setting] = []
  }
}

extension Reader {
  mutating func topics(in top: Object) -> [Profile.Topic] {
    if let items = top.mapping["topics"]?.sequence { return listedTopics(items, in: top) }
    guard let topics = section("topics", in: top), let section = topics.section.additionalKeys?.shape.section else {
      return []
    }
    return entries(of: topics).compactMap { entry in
      let name = check(entry.name, .declaredTopic, path: topics.path)
      var topic = Profile.Topic(name: entry.name)
      if entry.value.scalar?.type != .null {
        guard let object = open(entry.value, section, path: entry.path, place: topics.schemaPath(of: "*")) else {
          return nil
        }
        topic.partitions = integer("partitions", in: object)
        topic.replicas = integer("replicas", in: object)
        if let config = self.section("config", in: object) { topic.config = settings(in: config) }
      }
      return name == nil ? nil : topic
    }
  }

  private mutating func listedTopics(_ items: [YAMLNode], in top: Object) -> [Profile.Topic] {
    if let index: Int = items.firstIndex(where: { $0.mapping != nil }) {
      let help: String =
        "to give a topic settings, write `topics` as a mapping, such as `topics: {orders: {partitions: 6}}`"
      reportWrongType(items[index], "topics[\(index)]", "a topic name", help: help)
      return []
    }
    return texts("topics", in: top).map { Profile.Topic(name: $0) }
  }
}
