import Diagnostics
import Text
package import Catalog
import YAML

extension Service {
  package static let broker: Service = Service(
    name: "broker",
    title: "Kafka",
    placement: .everyNode,
    facts: { release in
      .confluent(
        .broker,
        in: release,
        image: "cp-kafka",
        license: ServiceFacts.License.apache,
        port: 29092,
        volumes: [ServiceFacts.Volume(directory: "kafka-data", path: "/var/lib/kafka/data")]
      )
    },
    isDefault: { _ in true },
    // Kafka recommends a heap of at most 6 GiB, allocated at startup, and as much page cache as possible (Kafka
    // documentation, "Java Version" and "OS").
    heap: Heap(divisor: 8, bounds: 256...6144, isPreallocated: true),
    isClient: false,
    isRequiredInUpstream: true,
    images: KRaft.images(
      names: ["cp-kafka", "cp-server", "cp-enterprise-kafka", "kafka", "kafka-native", "confluent-local"]
    ),
    identifyingVariables: ["KAFKA_PROCESS_ROLES", "KAFKA_ADVERTISED_LISTENERS", "KAFKA_ZOOKEEPER_CONNECT"],
    portVariables: KRaft.portVariables,
    settings: { release in
      if release.modes == [.kraft] { return [] }
      return [
        ("depends_on", (["zookeeper"] as YAMLNode).inFlow),
        ("environment", ["KAFKA_BROKER_ID": 1, "KAFKA_ZOOKEEPER_CONNECT": "zookeeper:2181"]),
      ]
    },
    runtimeSettings: [
      // Allow time for a controlled shutdown, which first moves all partition leaders to other brokers. Docker's
      // default of 10 seconds is too short.
      ("stop_grace_period", "6m"),
      // A broker needs at least 100,000 file descriptors (Kafka documentation, "OS").
      ("ulimits", (["nofile": 100_000] as YAMLNode).inFlow),
    ],
    licensedVariables: KRaft.licensedVariables,
    variableOwner: { variable, release in
      let setsProperty = variable.bytewise.hasPrefix("KAFKA_") && !release.brokerVariables.contains(variable)
      return KRaft.ownerOfClusterID(variable) ?? (setsProperty ? .brokerProperty : nil)
    },
    replacesVariable: KRaft.replacesVariable,
    variables: brokerVariables,
    certificateName: Certificate.kafka,
    readsJAASFile: true,
    hostNames: brokerNames,
    comments: brokerComments,
    ports: { context in
      let ports = context.cluster.advertisedListeners.map {
        PublishedPort(port: $0.port.value, isLocal: context.cluster.isForInstance($0), location: $0.port.location)
      }
      let isVoter = context.node.isBrokerController && context.cluster.hasPeers
      return ports + (isVoter ? context.cluster.controllerListeners.map { PublishedPort(port: $0.port) } : [])
    },
    ingressPorts: { _, cluster in
      let listeners = cluster.listeners.filter { !cluster.isForInstance($0) }.map { listener in
        IngressPort(
          port: listener.port.value,
          purpose: "Kafka, listener \(listener.name.value)",
          forNodes: cluster.hasPeers
            && (!cluster.isSecured || cluster.isForNodes(listener) || listener.securityProtocol.value == .plaintext),
          isForClients: !cluster.isForNodes(listener),
          isForAdministrators: false,
          hasLogin: cluster.isSecured && listener.securityProtocol.value.usesTLS
        )
      }
      // Open the controller ports here too, even if the controllers run in separate containers.
      let controllers = cluster.hasPeers ? cluster.controllerListeners : []
      return listeners + controllers.map { .forNodes($0.port, Service.controller.title) }
    },
    agent: MetricsAgent(port: MetricsAgent.brokerPort, process: "kafkaServer"),
    runsAsOwner: true,
    healthCheck: { $0.portProbe($0.cluster.interBrokerListener.port.value) },
    summaryNote: { $0.node.isBrokerController ? "and controller, one of \($0.cluster.quorum.count)" : nil },
    upgradeNotes: [
      // Kafka 4.0 removed old protocol versions (KIP-896, and the upgrade notes of Kafka 4.0).
      UpgradeNote(
        version: Version(8, 0, 0),
        text:
          "clients older than Kafka 2.1 can no longer connect, and SCRAM needs librdkafka 2.6.1 or later: upgrade those clients before the brokers"
      ),
      // Kafka 4.1 raised the minimum `segment.bytes` to 1 MiB (LogConfig.java of github.com/apache/kafka). The
      // resulting startup failure was reproduced with 4.1.2 and 4.3.1.
      UpgradeNote(
        version: Version(8, 1, 0),
        text: """
          a broker does not start if a topic has `segment.bytes` below 1 MiB: raise the value with kafka-configs before you upgrade
          """
      ),
    ]
  )
}

/// Makes the node's host names aliases of the broker's container on the compose network.
///
/// Other containers on the node can then reach the broker without DNS.
private func brokerNames(_ context: ServiceContext) -> HostNames {
  let host = context.node.host
  var aliases = [host]
  for case .name(let name) in context.advertisedHosts where name != "localhost" && !aliases.contains(name) {
    aliases.append(name)
  }
  return HostNames(hostName: context.node.isBrokerController ? context.controllerHostName : nil, aliases: aliases)
}

private func brokerComments(_ context: ServiceContext) -> [String: String] {
  let cluster = context.cluster
  let remote = cluster.listeners.filter { !$0.isLocal && !cluster.isForNodes($0) }.map(\.name.value)
  let clients = remote.count > 1 ? remote.filter { $0 != cluster.interBrokerListener.name.value } : remote
  return [
    "KAFKA_LISTENERS": cluster.listeners.count == 1 || clients.isEmpty ? nil : "Clients use \(formattedList(clients)).",
    "extra_hosts": context.resolvesNodeToInstance ? "Lets the broker reach its controller." : nil,
  ].compactMapValues(\.self)
}

extension ServiceContext {
  /// The ports on which other containers on the node can reach the service, preferred port first.
  package var containerPorts: [Int] {
    // Skip listeners that advertise `localhost`. A client in another container would resolve `localhost` to its own
    // container instead of the broker's.
    facts.service == .broker
      ? [client.port] + cluster.listeners.filter { !$0.isLocal }.map(\.port.value)
      : [facts.port].compactMap(\.self) + facts.peerPorts
  }
}

extension BrokerProperty {
  /// How often a SASL client must re-authenticate, in milliseconds (KIP-368).
  ///
  /// A deleted user loses access within an hour. Kafka's Java clients re-authenticate automatically; other clients
  /// reconnect.
  package static let reauthenticationInterval = (name: "KAFKA_CONNECTIONS_MAX_REAUTH_MS", standard: "3600000")

  /// Kafka's default replication factor and min ISR for its internal topics, keyed by environment variable.
  ///
  /// The defaults assume three brokers (KafkaConfig.scala and ShareCoordinatorConfig.java of github.com/apache/kafka).
  package static let defaultReplication: KeyValuePairs = [
    "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR": 3, "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR": 3,
    "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR": 2, "KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR": 3,
    "KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR": 2,
  ]

  /// The broker properties that this program sets itself, each mapped to the profile key that determines its value.
  package static let owned = [
    "advertised.host.name": "listeners", "advertised.listeners": "listeners", "advertised.port": "listeners",
    "broker.id": "nodes", "broker.id.generation.enable": "nodes", "broker.rack": "nodes",
    "host.name": "listeners", "inter.broker.listener.name": "listeners",
    "listener.security.protocol.map": "listeners", "listeners": "listeners", "port": "listeners",
    "security.inter.broker.protocol": "listeners", "log.dir": "data", "log.dirs": "data",
    "zookeeper.connect": "services", "node.id": "nodes", "process.roles": "services",
    "controller.listener.names": "services", "controller.quorum.voters": "services",
    "controller.quorum.bootstrap.servers": "services", "metadata.log.dir": "data",
  ]

  /// The profile key that controls a broker's environment variable, or nil if the user may set the variable directly.
  static func owner(ofVariable variable: String, in release: Release) -> String? {
    guard let name = variable.removingPrefix("KAFKA_") else { return nil }
    let property = release.property(ofVariable: String(name))
    guard let key = owned[property] else { return nil }
    return release.variable(ofBrokerProperty: property) == variable ? key : nil
  }

  /// Whether the profile's `security` section controls this broker property, with or without a listener prefix.
  package static func isOwnedBySecurity(_ name: String) -> Bool {
    ownedBySecurity.contains(name)
      || name.bytewise.hasPrefix("listener.name.") && ownedBySecurity.contains { name.bytewise.hasSuffix(".\($0)") }
  }

  /// Whether the profile's `security` section controls the broker property that this environment variable sets.
  package static func isOwnedBySecurity(variable: String, in release: Release) -> Bool {
    variable.removingPrefix("KAFKA_").map { isOwnedBySecurity(release.property(ofVariable: String($0))) } ?? false
  }

  /// The broker properties that the profile's `security` section controls, including the authorizer settings.
  private static let ownedBySecurity: Set<String> = [
    "allow.everyone.if.no.acl.found", "authorizer.class.name", "principal.builder.class", "sasl.enabled.mechanisms",
    "sasl.jaas.config",
    "ssl.client.auth", "ssl.key.password", "ssl.keystore.certificate.chain", "ssl.keystore.key",
    "ssl.keystore.location", "ssl.keystore.password", "ssl.keystore.type", "ssl.principal.mapping.rules",
    "ssl.truststore.certificates", "ssl.truststore.location", "ssl.truststore.password", "ssl.truststore.type",
    "super.users", "zookeeper.set.acl", "zookeeper.ssl.client.enable",
  ]
}
