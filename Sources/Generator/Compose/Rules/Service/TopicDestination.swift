import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// Finds out in which Kafka cluster a service creates the topics of a `ReplicaSetting`.
struct TopicDestination {
  enum Place {
    case thisCluster
    case elsewhere
    case unknown
  }

  private let isKafkaClient: Bool
  /// The place of each bootstrap setting, by its name.
  private var servers: [String: Place] = [:]
  /// The cluster aliases of MirrorMaker's enabled flows.
  private var sources: Set<String> = []
  private var targets: Set<String> = []
  /// By default, MirrorMaker creates the offset-syncs topic in the source cluster (KIP-716).
  private var syncsAtTarget: Bool = false

  init(of service: EditedService) {
    let words = service.userValues.flatMap(\.words).map { $0.lowercased() }.filter {
      !["-", "plaintext", "ssl", "sasl_ssl", "sasl_plaintext"].contains($0)
    }
    let signs = ["kafka", "karapace", "broker", "bootstrap", "topic", "9092", "replication.factor"]
    // A broker of another cluster has replication factors of its own.
    isKafkaClient =
      (words + [service.image.name]).contains { word in signs.contains { word.bytewise.contains($0) } }
      && !words.contains { $0.bytewise.hasSuffix("advertised_listeners") }
    let hosts = Set(service.cluster.nodes.map(\.host) + [Service.broker.name, "localhost", "127.0.0.1"])
    for (name, value) in zip(words, words.dropFirst()) {
      let flow = name.prefix(before: ".enabled").bytewise.split(separator: "->").map(String.init)
      if flow.count == 2, value == "true", name.bytewise.hasSuffix(".enabled"), !flow[1].bytewise.contains(".") {
        sources.insert(flow[0])
        targets.insert(flow[1])
      } else if name.bytewise.hasSuffix("offset-syncs.topic.location") {
        syncsAtTarget = value == "target"
      } else if name.bytewise.contains("bootstrap") || name.bytewise.hasSuffix("brokers") {
        let place: Place = hosts.contains(value) ? .thisCluster : value.bytewise.contains(".") ? .elsewhere : .unknown
        servers[name] = Self.common([place, servers[name] ?? place])
      }
    }
  }

  func place(of setting: ReplicaSetting) -> Place {
    if !isKafkaClient { return .elsewhere }
    let name = setting.name.lowercased()
    let isAtSource = name.bytewise.contains("offset-syncs") && !syncsAtTarget
    let prefix = name.prefix(before: ".").bytewise.split(separator: "->")
    if let alias = isAtSource ? prefix.first : prefix.last, let place = servers["\(alias).bootstrap.servers"] {
      return place
    }
    if !targets.isEmpty {
      return Self.common((isAtSource ? sources : targets).map { servers["\($0).bootstrap.servers"] ?? .unknown })
    }
    // A client of this cluster may use another replicated system too, and a variable can override a file.
    let isAboutKafka = !setting.source.isFile && ["kafka", "karapace", "topic"].contains { name.bytewise.contains($0) }
    let place = Self.common(Array(servers.values))
    return place == .thisCluster && !isAboutKafka ? .unknown : place
  }

  private static func common(_ places: [Place]) -> Place { Set(places).count == 1 ? places[0] : .unknown }
}
