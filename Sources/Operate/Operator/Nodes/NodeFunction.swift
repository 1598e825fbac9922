import Operations
import Text

/// A call of one of `ClusterDescription.nodeFunctions`.
struct NodeFunction: Sendable, Equatable {
  /// The function's name and arguments.
  let words: [String]
  var seconds: Int = 120
  /// Whether `PATIENCE` may shorten `seconds`.
  var yieldsToPatience: Bool = true
  /// Its standard input.
  var input: String?

  static func isRegistered(broker: Int) -> Self { Self(words: ["is_registered", "\(broker)"]) }

  /// Prints a `NodeReport`, which lists each of the `markers` that the node's code lacks.
  static func reportStatus(broker: Int, checksCluster: Bool, markers: [String]) -> Self {
    Self(words: ["report_status", "\(broker)", checksCluster ? "" : "skip"] + markers, seconds: 240)
  }

  /// Prints the newest metadata version that the broker supports, and the one in use.
  static let printMetadataVersions: Self = Self(words: ["print_metadata_versions"])

  static func printLog(service: String) -> Self { Self(words: ["print_log", service]) }

  static func printLag(group: String?) -> Self {
    Self(words: ["print_lag"] + (group.map { [$0] } ?? []), seconds: 240, yieldsToPatience: false)
  }

  /// Writes a record to the topic `first`, and reads one.
  static let tryRecord: Self = Self(words: ["try_record"], seconds: 240, yieldsToPatience: false)

  /// Prints a tar archive of a user's client settings for `servers`, unless the broker rejects them.
  static func packClientFiles(user: String, servers: String, of cluster: ClusterDescription) -> Self {
    let clients: ClusterDescription.Clients = cluster.clients
    return Self(
      words: [
        "pack_client_files", user, clients.securityProtocol, clients.saslMechanism ?? "", servers, "\(clients.port)",
      ],
      seconds: 120 + 15 * cluster.nodes.count,
      yieldsToPatience: false
    )
  }
}

/// The cluster's health. A check prints its problems, and nothing if there are none.
extension NodeFunction {
  static func checkCluster(without node: ClusterDescription.Node?) -> Self {
    Self(words: ["check_cluster", node?.broker.description ?? "", node?.host ?? ""])
  }

  /// Whether the cluster can lose these brokers' data; `voter` is the one among them that is in the quorum.
  static func checkRedundancy(of brokers: [Int], voter: ClusterDescription.Node?) -> Self {
    Self(words: ["check_without_brokers", brokers.joined(by: " "), voter?.broker.description ?? "", voter?.host ?? ""])
  }

  /// Like `electLeaders`, as a check.
  static func tryElection(without broker: Int) -> Self { Self(words: ["try_election", "\(broker)"]) }

  /// With TLS, only its own node can tell whether a ZooKeeper server has joined.
  static let checkOwnVoter: Self = Self(words: ["check_own_voter"])
  /// Prints the brokers that the node sees, even if its own is down.
  static let printBrokers: Self = Self(words: ["print_brokers"], seconds: 60)
  /// Prints `BROKER STATE PARTITION` for each partition that is `offline` or `read-only` while that broker is down.
  static let listFewReplicas: Self = Self(words: ["list_few_replicas"])

  static func checkVoters(_ voters: [Int]) -> Self { Self(words: ["check_voters"] + voters.map(String.init)) }

  /// Gives a leader to the partitions whose last in-sync replica was on one of these brokers; prints why not, if it fails.
  static func electLeaders(without brokers: [Int]) -> Self {
    Self(words: ["elect_leaders", brokers.joined(by: " ")], seconds: 300)
  }

  static let checkCaughtUp: Self = Self(words: ["check_caught_up"], seconds: 900)

  static func joinQuorum(as host: String) -> Self { Self(words: ["join_quorum", host], seconds: 900) }

  static func repairVoter(as host: String) -> Self { Self(words: ["repair_voter", host], seconds: 900) }
}

/// The broker's container.
extension NodeFunction {
  static let printRunningComposeFile: Self = Self(words: ["print_running_compose_file"], seconds: 30)
  static let printComposeFile: Self = Self(words: ["cat", "/etc/kafka-node/docker-compose.yml"], seconds: 30)
  static let isBrokerStopped: Self = Self(words: ["is_broker_stopped"], seconds: 30)
  static let stopBroker: Self = Self(words: ["stop_broker"], seconds: 420, yieldsToPatience: false)
  static let startBroker: Self = Self(words: ["start_broker"])
}

/// Partitions and topics. A function that continues a reassignment prints its progress, and nothing once it has finished.
extension NodeFunction {
  /// Prints a percentage.
  static let printVolumeUsage: Self = Self(words: ["volume_usage"])

  static func printSavedMove(to brokers: [Int]) -> Self { Self(words: ["print_saved_move", brokers.joined(by: ",")]) }

  static func continueMove(to brokers: [Int]) -> Self {
    Self(words: ["continue_reassignment", brokers.joined(by: ",")])
  }

  static func printTopics(outside brokers: [Int]) -> Self {
    Self(words: ["print_topics_elsewhere", brokers.joined(by: ",")])
  }

  static let printPendingReplication: Self = Self(words: ["print_pending_replication"])

  static func continueReplication(to factors: [String]) -> Self {
    Self(words: ["continue_replication"] + factors)
  }

  static let listTopics: Self = Self(words: ["list_topics"], input: "")

  /// Prints one `TopicChange` on each line.
  static func compareTopics(with declared: String, limits: ClusterDescription.Topics) -> Self {
    Self(
      words: ["plan_topics", limits.removedSettings.joined(separator: " "), limits.minimums.joined(separator: " ")],
      input: declared
    )
  }

  /// Remembers which settings came from the profile, so that they are unset once it drops them.
  static func recordTopics(_ declared: String) -> Self { Self(words: ["record_topics"], input: declared) }

  static func changeTopics(_ changes: some Sequence<TopicChange>) -> Self {
    Self(words: ["change_topics"], seconds: 3_600, yieldsToPatience: false, input: changes.map { "\($0)\n" }.joined())
  }
}

/// Certificates, and the certificate authority (CA).
extension NodeFunction {
  static let areCertificatesFresh: Self = Self(words: ["are_certificates_fresh"])
  /// Prints a word if the node trusts a CA.
  static let hasCA: Self = Self(words: ["has_ca"])
  /// Prints the CA on the data volume, with its private key; nothing if the node gets it from Parameter Store.
  static let printOwnCA: Self = Self(words: ["print_own_ca"])

  static func editCAFile(_ edit: AuthorityEdit) -> Self { Self(words: ["edit_ca_file"] + edit.words) }

  /// Prints a word unless the broker had loaded the certificates with this hash already.
  static func restart(withCA hash: String) -> Self { Self(words: ["restart_with_ca", hash], seconds: 1_800) }

  static func hasLoaded(ca hash: String) -> Self { Self(words: ["has_loaded_ca", hash]) }
}
