import Operations
import Text

/// Says how to recover from a full data volume.
struct FullVolumeAdvice {
  let reports: [(broker: Int, report: NodeReport)]
  let cluster: ClusterDescription
  let script: String

  private var ports: String { cluster.clients.ports.joined(by: ",") }
  private var areClientsBlocked: Bool { reports.contains(where: \.report.blocksClients) }

  var lines: [String] {
    onFreeingSpace
      + (areClientsBlocked
        ? ["Once every data volume is below 85%, admit the clients again:", firewallRule("-D")] : [])
  }

  private var onFreeingSpace: [String] {
    guard let full: Int = reports.first(where: \.report.isDataVolumeNearlyFull)?.broker else { return [] }
    let change: String = "--alter --entity-type topics --entity-name TOPIC --add-config retention.ms=MILLISECONDS"
    return ["A larger volume keeps all records. To DELETE old records instead:"]
      + (reports.contains(where: \.report.isStoppedByFullVolume) ? onRestarting : []) + [
        "  Find the largest topics, and shorten their retention. Within ten minutes, Kafka deletes the older records, even unread ones.",
        "    \(script) shell \(full) 'sudo du -m \(cluster.dataVolume.mount)/kafka-data | sort -n | tail'",
        "    \(script) shell \(full) 'sudo kafka-node tool \(configTool) \(change)'",
        "  That setting stays. To return to the default later, pass --delete-config retention.ms instead of --add-config.",
      ]
  }

  /// Producers that retry would fill the reserve before Kafka has deleted anything, so they are stopped first.
  private var onRestarting: [String] {
    let stopping: [String] =
      ports.isEmpty
      ? ["  Stop all producers."]
      : [
        "  Stop all producers, or block port \(ports) until the next reboot. That blocks consumers too, but not connectors.",
        firewallRule("-I"),
      ]
    return (areClientsBlocked ? [] : stopping) + [
      "  Release the reserved space, and wait until \(script) status shows that the brokers are up. Repeat this if another one fills up.",
      onEveryNode("sudo rm -f \(cluster.dataVolume.mount)/reserve"),
    ]
  }

  /// Before Kafka 2.5, topic settings need ZooKeeper.
  private var configTool: String {
    guard ["5.3.", "5.4."].contains(where: cluster.release.bytewise.hasPrefix) else { return "kafka-configs" }
    return (cluster.isSecured ? "env KAFKA_OPTS=-Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf " : "")
      + "kafka-configs --zookeeper $(sudo docker exec broker printenv KAFKA_ZOOKEEPER_CONNECT)"
  }

  /// The table `mangle` sees packets before Docker forwards them, including those of open connections.
  private func firewallRule(_ action: String) -> String {
    onEveryNode("sudo iptables -t mangle \(action) PREROUTING -p tcp -m multiport --dports \(ports) -j DROP")
  }

  private func onEveryNode(_ command: String) -> String {
    "    for id in \(cluster.brokers.joined(by: " ")); do \(script) shell $id '\(command)'; done"
  }
}
