import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// The final environment of a built-in service, which has settings from both the profile and the user's compose file.
///
/// Values that this program generated have no source location.
struct ContainerSettings {
  let cluster: Cluster
  let placed: PlacedService
  let node: ClusterNode
  /// The service's entry in the node's compose file.
  let service: Mapping
  let variables: Mapping
  /// The variables of the broker on the same node.
  let brokerVariables: Mapping

  init(_ placed: PlacedService, in file: EditedFile) {
    cluster = file.cluster
    self.placed = placed
    node = file.node
    service = file.services[placed.facts.service.name]?.mapping ?? Mapping()
    variables = service["environment"]?.mapping ?? Mapping()
    brokerVariables = file.services[Service.broker.name]?.mapping?["environment"]?.mapping ?? Mapping()
  }

  var name: String { placed.facts.service.name }

  /// The variables that the user set.
  var userVariables: [(name: String, text: String, mark: SourceMark)] {
    variables.entries.compactMap { entry in
      guard let mark = entry.value.mark, let text = entry.value.scalar?.text else { return nil }
      return (entry.key, text, mark)
    }
  }

  /// Reads a broker property from the given `environment`, or by default from this service's variables.
  func property(_ name: String, in environment: Mapping? = nil) -> Sourced<String>? {
    guard let variable = cluster.release.variable(ofBrokerProperty: name),
      let value = (environment ?? variables)[variable], let text = value.scalar?.text
    else { return nil }
    return Sourced(ComposeFile.resolvingDefaults(text), at: value.mark)
  }

  func number(_ name: String, in environment: Mapping? = nil) -> Sourced<Int>? {
    property(name, in: environment).flatMap { text in Int(text.value).map { Sourced($0, at: text.mark) } }
  }

  /// Whether a companion service connects to a different Kafka cluster.
  ///
  /// This program can't check settings against that cluster.
  var usesOtherCluster: Bool {
    let own = cluster.clientSettings.bootstrapServers
    return userVariables.contains { $0.name.ends(with: "BOOTSTRAP_SERVERS") && !$0.text.includes(own) }
  }

  /// The size of the data volume in GiB.
  var volume: Int { cluster.data.volume.size.value }

  /// Reads a duration from the first property in `units` that is set, and converts it to milliseconds.
  ///
  /// A negative value means unlimited, and is returned as infinity.
  func time(_ units: KeyValuePairs<String, Double>) -> Sourced<Double>? {
    for (name, unit) in units {
      guard let time = number(name) else { continue }
      return Sourced(time.value < 0 ? .infinity : Double(time.value) * unit, at: time.mark)
    }
    return nil
  }

  /// Estimates the GiB that a topic uses on the broker that holds the most replicas.
  ///
  /// `bytes` is the size of each partition.
  func sizeOnBroker(_ bytes: Int, partitions: Int, replicas: Int) -> Double {
    (Double(partitions) * Double(replicas) / Double(cluster.nodes.count)).rounded(.up) * Double(bytes) / Double(1 << 30)
  }
}

extension Topic {
  func number(_ setting: String) -> Sourced<Int>? {
    self[setting].flatMap { text in Int(text.value).map { Sourced($0, at: text.mark) } }
  }
}
