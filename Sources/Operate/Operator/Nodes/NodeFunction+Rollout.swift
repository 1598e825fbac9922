import Cluster
import Operations

/// A node's files and images.
extension NodeFunction {
  /// Prints `NodeFiles`, which lists each of the `markers` that the node's code lacks.
  static func describeFiles(markers: [String]) -> Self { Self(words: ["describe_files"] + markers) }
  /// Prints 0 for a broker that is down, 2 for the quorum's leader, and otherwise 1.
  static func printRank(of broker: Int) -> Self { Self(words: ["roll_rank", "\(broker)"]) }

  /// Repeats the boot step that mounts the data volume, and grows its file system.
  static let mount: Self = Self(words: ["kafka-node", "mount"])

  /// `platform` may be empty.
  static func pull(_ image: String, platform: String, for broker: Int) -> Self {
    Self(words: ["pull_missing_image", "\(broker)", image, platform], seconds: 1_200, yieldsToPatience: false)
  }

  /// Prints the certificate of a new key, with which `receiveFile` decrypts one file.
  static let createFileKey: Self = Self(words: ["create_file_key"])
  static func receiveFile(named name: String, encoded: String) -> Self { Self(words: ["receive_file", name, encoded]) }

  /// This function, after another that calls its remaining arguments, which saves a request.
  func following(_ first: Self) -> Self {
    Self(words: first.words + words, seconds: seconds, yieldsToPatience: yieldsToPatience)
  }

  /// Installs the received files, and applies them with a function.
  ///
  /// If that fails, it restores the old files.
  static func installFiles(named names: [String], applyingWith function: Self) -> Self {
    Self(words: ["install_files", names.joined(by: " ")] + function.words, seconds: 3_600, yieldsToPatience: false)
  }

  /// Waits so many seconds for the broker to register.
  static func restart(broker: Int, seconds: Int) -> Self {
    Self(words: ["restart_kafka", "\(broker)", "\(seconds)"], seconds: 3_600, yieldsToPatience: false)
  }

  /// Prints nothing if the node has become a broker within so many minutes.
  static func printBrokerID(olderThan minutes: Int) -> Self {
    Self(words: ["print_broker_id", "\(minutes)"], seconds: 30)
  }
}

/// Elections and the quorum.
extension NodeFunction {
  static let electPreferredLeaders: Self = Self(words: ["elect_preferred_leaders"], seconds: 180)
  /// Prints when the node last ran an unclean election by a setting, and when its broker started, in seconds since 1970.
  static let printElectionTimes: Self = Self(words: ["print_election_times"], seconds: 30)
  /// Starts a broker that the node holds back because its volume is blank.
  static func start(without lost: [Int]) -> Self {
    Self(words: ["start_without"] + lost.map(String.init), seconds: 300)
  }
  /// Prints `none` on a broker that becomes a controller only at its next restart.
  static let printControllerContainer: Self = Self(words: ["controller_container"])

  /// Prints what is left of a single broker's settings.
  static func check(_ growth: ClusterDescription.Lifecycle.Growth) -> Self {
    Self(words: ["check_growth", "\(growth.replicationFactor)", "\(growth.minInSyncReplicas)"])
  }

  init(_ step: Stage.Step) { self.init(words: [step.action.rawValue] + step.arguments, seconds: 900) }
}

/// Users and ACLs. A grant is a line with a user, or with one operation on one resource.
extension NodeFunction {
  static let printACLs: Self = Self(words: ["print_acls"], seconds: 30)
  static let createUsers: Self = Self(words: ["create_users"], seconds: 900)
  static let updateUsers: Self = Self(words: ["update_users"])
  /// Prints all that a profile has granted on this node, and that has not been revoked.
  static let printGrants: Self = Self(words: ["print_grants"], seconds: 30)
  /// Saves that list on the data volume.
  static let recordGrants: Self = Self(words: ["record_grants"], seconds: 30)
  static func revoke(_ grants: [String]) -> Self {
    Self(words: ["revoke_grants", grants.joined(by: "\n")], seconds: 3_600)
  }
  static func forget(_ grants: [String]) -> Self { Self(words: ["forget_grants", grants.joined(by: "\n")]) }
  /// Prints the users whose password somebody has changed on this node.
  static let listChangedPasswords: Self = Self(words: ["list_changed_passwords"], seconds: 600)

  static func storePasswords(except users: [String]) -> Self {
    Self(words: ["store_passwords", users.joined(by: " ")], seconds: 3_600)
  }
}

/// A restore.
extension NodeFunction {
  static let stopContainers: Self = Self(words: ["stop_containers"], seconds: 180)
  /// Deletes the broker's copy of the metadata once its volume is mounted, if the node becomes one of these brokers.
  static func discardMetadata(of brokers: [Int]) -> Self {
    Self(words: ["discard_metadata_after_mount"] + brokers.map(String.init))
  }

  /// Lets the broker start with a copy of its volume.
  static let acceptCopy: Self = Self(words: ["accept_copy"], seconds: 30)
  /// Prints the topics that have partitions on the data volume, but that the cluster doesn't list.
  static let listLostTopics: Self = Self(words: ["list_lost_topics"])

  /// Prints a table of `kafka-transactions find-hanging` for each broker.
  static let listHangingTransactions: Self = Self(words: ["list_hanging_transactions"], seconds: 1_800)

  static func askTransactions(_ arguments: [String]) -> Self { Self(words: ["transactions"] + arguments) }

  /// Fails unless a transaction is still open at that offset.
  static func abort(_ transaction: RestoredTransactions.Transaction) -> Self {
    askTransactions([
      "abort", "--topic=\(transaction.partition.topic)", "--partition=\(transaction.partition.number)",
      "--start-offset=\(transaction.startOffset)",
    ])
  }

  /// Runs the tool of a kind of group.
  static func askGroups(_ kind: GroupOffset.Group.Kind, _ options: [String]) -> Self {
    Self(words: ["ask_groups", kind.rawValue] + options)
  }

  static func reset(_ group: GroupOffset.Group, to offsets: [GroupOffset]) -> Self {
    let rows: [String] = offsets.map { "\($0.partition.topic),\($0.partition.number),\($0.offset)\n" }
    return Self(words: ["reset_offsets", group.kind.rawValue, group.name], input: rows.joined())
  }

  /// Prints the name of each topic.
  static let printTopicNames: Self = Self(words: ["topics", "--list"])
}
