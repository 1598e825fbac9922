import Text

/// A Kafka broker property, as KafkaConfig defines it for a range of Kafka versions.
package struct BrokerProperty: Sendable {
  /// Restrictions on the value in addition to its type.
  package enum Values: Sendable, Equatable {
    /// Any value of the right type.
    case any
    /// A number in one of these ranges, which are in ascending order.
    case ranges([Range])
    /// One of these strings, or any combination of them for a list property.
    case choice([String])

    /// An inclusive numeric range.
    package struct Range: Sendable, Equatable {
      /// The minimum, or nil if there is none.
      package let minimum: String?
      /// The maximum, or nil if there is none.
      package let maximum: String?

      package init(least: String?, most: String?) {
        self.minimum = least
        self.maximum = most
      }
    }
  }

  package let name: String
  /// Kafka's name for the type, such as `int` or `list`.
  package let type: String
  /// The first Kafka version that defines the property this way.
  package let first: KafkaVersion
  /// The last Kafka version that defines the property this way, or nil if the definition is still current.
  package let last: KafkaVersion?
  package let values: Values
}

/// An Apache Kafka version without its patch number.
package struct KafkaVersion: Sendable, Comparable, CustomStringConvertible {
  package let major: Int
  package let minor: Int

  /// Parses a version such as `2.3` or `2.3.1`.
  package init?(_ text: some StringProtocol) {
    let text = String(text)
    let first = text.prefix(before: ".")
    guard let major = Int(first), let minor = text.removingPrefix("\(first).").flatMap({ Int($0.prefix(before: ".")) })
    else { return nil }
    self.major = major
    self.minor = minor
  }

  package var description: String { "\(major).\(minor)" }

  package static func < (one: Self, other: Self) -> Bool { (one.major, one.minor) < (other.major, other.minor) }

  /// The next version, such as 3.0 after 2.8 and 4.0 after 3.9.
  package var next: Self {
    let endsMajor = Self.lastMinors[major] == minor
    return Self(endsMajor ? major + 1 : major, endsMajor ? 0 : minor + 1)
  }

  /// Whether this version number exists or may exist in the future.
  package var exists: Bool { minor <= (Self.lastMinors[major] ?? .max) }

  /// Maps each past major version of Kafka to its last minor version.
  private static let lastMinors = [0: 11, 1: 1, 2: 8, 3: 9]

  package init(_ major: Int, _ minor: Int) {
    self.major = major
    self.minor = minor
  }
}

extension BrokerProperty {
  /// The broker properties of one Kafka version.
  package struct VersionCatalog: Sendable {
    private let version: KafkaVersion

    package init(to version: KafkaVersion) { self.version = version }

    /// The property's definition, or nil if this version doesn't have it.
    package subscript(name: String) -> BrokerProperty? {
      BrokerProperty.definitions(of: name).last { $0.isKnown(to: version) }
    }

    /// All definitions, sorted by name.
    package var all: [BrokerProperty] {
      BrokerProperty.all.filter { $0.isKnown(to: version) }.sorted { $0.name < $1.name }
    }
  }

  /// Every definition of the named property, oldest first; empty if no Kafka version has it.
  ///
  /// Only the matching lines are parsed, because parsing the whole table takes longer than reading a profile.
  package static func definitions(of name: String) -> [BrokerProperty] {
    table.bytewise.split(separator: "\n\(name) ", omittingEmptySubsequences: false).dropFirst()
      .compactMap { BrokerProperty(line: "\(name) \($0.prefix(before: "\n"))") }
      .filter { $0.name.bytewise.elementsEqual(name) }
  }

  /// Whether this definition applies to the given Kafka version.
  package func isKnown(to version: KafkaVersion) -> Bool {
    first <= version && (last.map { version <= $0 } ?? true)
  }

  /// All definitions: first those from KafkaConfig, sorted by name and version, then those from other broker
  /// components.
  package static let all: [BrokerProperty] = table.bytewise.split(separator: "\n").compactMap(BrokerProperty.init)

  private static let table = "\n\(Table.brokerProperties)\(definedElsewhere)\n"

  /// Properties that KafkaConfig doesn't define but that other broker components read.
  ///
  /// Source: the classes SimpleAclAuthorizer, AclAuthorizer, StandardAuthorizer, AbstractConfig and JmxReporter in each
  /// version's jars.
  private static let definedElsewhere = """
    allow.everyone.if.no.acl.found boolean 2.3-
    authorizer.zookeeper.connection.timeout.ms int 2.3-3.9
    authorizer.zookeeper.max.in.flight.requests int 2.3-3.9
    authorizer.zookeeper.session.timeout.ms int 2.3-3.9
    authorizer.zookeeper.url string 2.3-3.9
    config.providers list 2.3-4.1
    metrics.jmx.blacklist string 2.6-3.9
    metrics.jmx.exclude string 2.7-
    metrics.jmx.include string 2.7-
    metrics.jmx.whitelist string 2.6-3.9
    super.users string 2.3-
    """

  /// Whether the property has a prefix, such as `config.providers.`, that Kafka passes to a plugin or other component.
  package static func hasPluginPrefix(_ name: String, byKafka version: KafkaVersion) -> Bool {
    prefixes.contains { $0.isKnown(to: version) && name.bytewise.hasPrefix($0.name) && name != $0.name }
  }

  /// Property prefixes that Kafka passes to other components.
  ///
  /// Source: the classes AclAuthorizer, AbstractConfig, KafkaServer and RemoteLogManagerConfig in each version's jars.
  /// Up to Kafka 2.5, Confluent's wrapper around the broker reads the properties that start with `confluent.support.`
  /// (bin/kafka-server-start.sh).
  private static let prefixes = """
    authorizer.zookeeper. string 2.5-3.9
    config.providers. string 2.3-
    confluent.support. string 2.3-2.5
    metrics.context. string 2.6-
    rlmm.config. string 3.6-
    rsm.config. string 3.6-
    """.bytewise.split(separator: "\n").compactMap(BrokerProperty.init)

  /// Parses a table row: name, type, versions and allowed values.
  init?(line: Substring) {
    let words = line.bytewise.split(separator: " ")
    guard words.count >= 3 else { return nil }
    let versions = words[2].bytewise.split(separator: "-")
    guard let first = versions.first.flatMap({ KafkaVersion($0) }) else { return nil }
    name = String(words[0])
    type = String(words[1])
    self.first = first
    last = versions.count > 1 ? KafkaVersion(versions[1]) : nil
    guard words.count > 3 else {
      values = .any
      return
    }
    let choices = words[3].bytewise.split(separator: "|")
    values =
      words[3].bytewise.contains("...")
      ? .ranges(
        choices.map { range in
          let ends = range.bytewise.split(separator: "...", omittingEmptySubsequences: false).map {
            $0.isEmpty ? nil : String($0)
          }
          return Values.Range(least: ends[0], most: ends[ends.count - 1])
        }
      ) : .choice(choices.map(String.init))
  }
}
