import Catalog
import Diagnostics
import Text
import YAML

/// The environment of a node's broker.
func brokerVariables(_ context: ServiceContext) -> [Variable] {
  let role = BrokerRole(context)
  var variables = identity(of: role, context)
  variables += listeners(of: role, context)
  variables += replication(in: context.cluster)
  variables += otherDefaults(in: context.cluster)
  if context.cluster.flushesByDefault { variables.append(Variable(name: FlushSetting.variable, value: .unlessSet(1))) }
  variables += security(in: context.cluster)
  KRaft.addProperties(of: context.cluster, to: &variables)
  if role != .brokerAndController {
    // Remove `controller.quorum.auto.join.enable`, which Kafka rejects unless the process is a controller (KafkaConfig.scala).
    variables.removeAll { $0.name == KRaft.autoJoin }
    variables.append(.set(KRaft.autoJoin, nil))
  }
  return variables
}

/// How a broker's process relates to the cluster's metadata.
private enum BrokerRole {
  case zooKeeperBroker
  /// It registers with ZooKeeper, and also with the controllers that are taking over.
  case migratingBroker
  case kraftBroker
  case brokerAndController

  init(_ context: ServiceContext) {
    switch context.cluster.mode {
    case .kraft: self = context.node.isBrokerController ? .brokerAndController : .kraftBroker
    case .zookeeper: self = context.cluster.migration?.stage == .brokers ? .migratingBroker : .zooKeeperBroker
    }
  }

  func controllerListeners(in cluster: any ClusterContext) -> [KRaft.Listener] {
    switch self {
    case .zooKeeperBroker: []
    // A broker always connects to the controllers on their first listener.
    case .migratingBroker, .kraftBroker: Array(cluster.controllerListeners.prefix(1))
    case .brokerAndController: cluster.controllerListeners
    }
  }
}

/// The broker's id and rack, and where it registers them.
private func identity(of role: BrokerRole, _ context: ServiceContext) -> [Variable] {
  let (cluster, id) = (context.cluster, context.node.id)
  let controllers = role.controllerListeners(in: cluster)
  let usesZooKeeper = cluster.mode == .zookeeper
  var variables: [Variable] = [
    .set("KAFKA_BROKER_ID", usesZooKeeper ? .integer(id) : nil),
    // While Kafka can generate ids, it rejects a configured one above `reserved.broker.max.id` (1000).
    .set("KAFKA_BROKER_ID_GENERATION_ENABLE", usesZooKeeper && id > 1000 ? "false" : nil),
  ]
  switch role {
  case .zooKeeperBroker: break
  case .migratingBroker:
    variables += KRaft.quorumVariables(controllers, in: cluster) + [.set(Migration.variable, "true")]
  case .kraftBroker: variables += KRaft.variables(id: id, roles: "broker", controllers, in: cluster)
  case .brokerAndController: variables += KRaft.variables(id: id, roles: "broker,controller", controllers, in: cluster)
  }
  return variables + [
    .set("KAFKA_BROKER_RACK", text: context.node.zone?.value),
    .set("KAFKA_ZOOKEEPER_CONNECT", text: usesZooKeeper ? context.zooKeeperConnect : nil),
  ]
}

private func listeners(of role: BrokerRole, _ context: ServiceContext) -> [Variable] {
  let (cluster, node) = (context.cluster, context.node)
  let (listeners, controllers) = (cluster.advertisedListeners, role.controllerListeners(in: cluster))
  var bound = listeners.map { "\($0.name.value)://0.0.0.0:\($0.port.value)" }
  if role == .brokerAndController { bound += controllers.map(\.listenersEntry) }
  let advertised = listeners.map {
    "\($0.name.value)://\($0.advertisedHost(on: node).composeText):\($0.advertisedPort(on: node))"
  }
  let protocols = listeners.map { "\($0.name.value):\($0.securityProtocol.value.rawValue)" }
  let interBroker = cluster.interBrokerListener
  let isKafkaDefault = interBroker.name.value == "PLAINTEXT" && interBroker.securityProtocol.value == .plaintext
  func list(_ items: [String]) -> YAMLNode {
    YAMLNode.string(items.joined(separator: ",")).withLocation(listeners.first?.name.location)
  }
  return [
    .set("KAFKA_LISTENERS", list(bound)),
    .set("KAFKA_ADVERTISED_LISTENERS", list(advertised)),
    .set("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", list(protocols + controllers.map(\.protocolMapEntry))),
    .set("KAFKA_INTER_BROKER_LISTENER_NAME", text: isKafkaDefault ? nil : interBroker.name.value),
  ]
}

/// How new topics and Kafka's internal topics are replicated.
private func replication(in cluster: any ClusterContext) -> [Variable] {
  let ofNewTopics: [Variable] = [
    Variable(name: "KAFKA_AUTO_CREATE_TOPICS_ENABLE", value: .unlessSet("false")),
    .set("KAFKA_DEFAULT_REPLICATION_FACTOR", .integer(cluster.replicationFactor)),
    .set("KAFKA_MIN_INSYNC_REPLICAS", .integer(cluster.minInSyncReplicas)),
  ]
  let adjustsShareGroups = cluster.release.hasShareGroups && cluster.nodeCount < 3
  let ofInternalTopics = BrokerProperty.defaultReplication.map { name, kafkaDefault in
    let count = name.bytewise.hasSuffix("_MIN_ISR") ? cluster.transactionMinInSyncReplicas : cluster.replicationFactor
    let isNeeded = name.bytewise.contains("_SHARE_") ? adjustsShareGroups : count != kafkaDefault
    return Variable(name: name, value: isNeeded ? .set(.integer(count)) : .replacingIfSet(.integer(count)))
  }
  return ofNewTopics + ofInternalTopics
}

private func otherDefaults(in cluster: any ClusterContext) -> [Variable] {
  [
    // In a single-node cluster, rebalance consumer groups without delay. Larger clusters keep Kafka's default of three seconds, which
    // helps when many consumers start together.
    .set("KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", cluster.hasPeers ? nil : 0),
    .set("KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE", cluster.release.reportsToConfluent ? "false" : nil),
  ]
}

private func security(in cluster: any ClusterContext) -> [Variable] {
  guard let mechanism = cluster.mechanism else { return [] }
  let (usesSASL, usesZooKeeper) = (mechanism.loginModule != nil, cluster.mode == .zookeeper)
  var variables = cluster.securityVariables(in: cluster.mode)
  variables.append(.set("KAFKA_SASL_ENABLED_MECHANISMS", text: usesSASL ? mechanism.rawValue : nil))
  if usesSASL {
    let interval = BrokerProperty.reauthenticationInterval
    variables.append(Variable(name: interval.name, value: .unlessSet(.string(interval.standard))))
  }
  // A broker that doesn't authenticate to ZooKeeper yet would be unable to update protected znodes.
  variables.append(.set("KAFKA_ZOOKEEPER_SET_ACL", usesZooKeeper && cluster.isFullySecured ? "true" : nil))
  variables.append(Variable(name: "KAFKA_OPTS", value: .option(Certificate.loginOption)))
  if usesZooKeeper { variables += cluster.zooKeeperClientVariables }
  if usesZooKeeper && cluster.plaintext == .everybody { variables += withoutZooKeeperSASL }
  return variables
}

/// For the first stage of securing a cluster: a broker exits if it tries SASL with a ZooKeeper server that doesn't support it yet.
private let withoutZooKeeperSASL: [Variable] = [
  // Kafka's JaasUtils allows this only without a login context for ZooKeeper, so `clientconfig` names one that doesn't exist.
  Variable(name: "KAFKA_OPTS", value: .option("-Dzookeeper.sasl.client=false -Dzookeeper.sasl.clientconfig=None")),
  // The image's readiness check doesn't read KAFKA_OPTS (`check_zookeeper_ready` in cub.py of github.com/confluentinc/confluent-docker-utils).
  .set("ZOOKEEPER_SASL_ENABLED", "false"),
]
