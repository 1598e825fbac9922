import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Finds settings that a service accepts but that cause failures in production.
///
/// The check reads a container's final environment, so it covers settings from both the profile and the user's compose
/// file. Values that this program generated have no source location.
struct SettingsCheck: DiagnosticReporter {
  let cluster: Cluster
  let placed: PlacedService
  let node: ClusterNode
  /// The service's entry in the node's compose file.
  let service: Mapping
  let variables: Mapping
  var diagnostics = Diagnostics()

  init(_ placed: PlacedService, as service: Mapping, on node: ClusterNode, in cluster: Cluster) {
    self.cluster = cluster
    self.placed = placed
    self.node = node
    self.service = service
    variables = service["environment"]?.mapping ?? Mapping()
  }

  /// Checks one service of a node; `services` are all of that node's services.
  mutating func check(among services: Mapping) {
    if placed.facts.service.isOwn { return }
    let isBroker = placed.facts.service == .broker
    // Run the memory checks for every node, because the heap size can differ between nodes. Run the other checks only
    // for the service's first node.
    if isBroker {
      checkStartupMemory()
      checkLoadBuffers()
    }
    guard node.index == placed.firstIndex else { return }
    checkEscapes()
    checkClasses()
    if isBroker {
      checkRetention()
      checkCompaction()
      checkRecordSize()
      checkElection()
      checkTopics()
    } else if !placed.facts.service.isCoreService {
      checkProducer(broker: services[Service.broker.name]?.mapping?["environment"]?.mapping ?? Mapping())
      checkReplicas()
    }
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

  // MARK: Memory

  /// Checks that the log cleaner's buffers fit in the broker's heap.
  ///
  /// The log cleaner allocates them at startup (LogCleaner in github.com/apache/kafka).
  private mutating func checkStartupMemory() {
    guard let heap = placed.heap(on: node), property("log.cleaner.enable")?.value.lowercased() != "false" else {
      return
    }
    let (map, buffer) = (number("log.cleaner.dedupe.buffer.size"), number("log.cleaner.io.buffer.size"))
    // Each cleaner thread uses at most 2 GiB for its share of the deduplication buffer.
    let threads = min(max(number("log.cleaner.threads")?.value ?? 1, 1), 1 << 20)
    let mapSize = min((map?.value ?? 128 << 20) >> 20, threads * 2048)
    let bufferSize = (buffer?.value ?? 0) >> 20
    let needed = mapSize + bufferSize
    // Require 128 MiB of free heap. That is how much Kafka's default buffers leave in the smallest heap that this program chooses.
    if heap - needed >= 128 { return }
    let (largest, setting) =
      bufferSize > mapSize ? ("log.cleaner.io.buffer.size", buffer) : ("log.cleaner.dedupe.buffer.size", map)
    let isFatal = needed >= heap
    diagnostics.append(
      Diagnostic(
        isFatal ? .error : .warning,
        .heapTooSmall,
        "the log cleaner allocates \(needed) MiB at startup, but the broker's heap is \(heap) MiB, so the broker "
          + (isFatal ? "cannot start" : "may run out of memory"),
        at: setting?.mark ?? placed.heap?.mark,
        help: "set `services.broker.heap` to at least `\(needed + 512)m`, or lower `\(largest)`"
      )
    )
  }

  /// Warns if a coordinator's load buffer, such as `offsets.load.buffer.size`, could take half of the heap or more.
  ///
  /// The coordinators use these buffers to read their topics at startup (Kafka documentation, "Broker Configs").
  private mutating func checkLoadBuffers() {
    guard let heap = placed.heap(on: node) else { return }
    for coordinator in ["offsets", "transaction.state.log", "share.coordinator"] {
      guard let size = number("\(coordinator).load.buffer.size"), size.value >> 20 >= heap / 2 else { continue }
      diagnostics.warning(
        .heapTooSmall,
        "`\(coordinator).load.buffer.size` is \(size.value >> 20) MiB, so a restart can fill the broker's \(heap) MiB heap",
        at: size.mark,
        help: "remove the property, or raise `services.broker.heap`"
      )
    }
  }

  // MARK: Replication

  private mutating func checkElection() {
    let unclean = "unclean.leader.election.enable"
    guard let setting = property(unclean), setting.value.lowercased() == "true" else { return }
    diagnostics.warning(
      .uncleanElection,
      "`\(unclean)=true` lets an out-of-sync replica become leader, which can lose records",
      at: setting.mark,
      help: "remove the property unless data loss is acceptable"
    )
  }

  /// Whether a companion service connects to a different Kafka cluster.
  ///
  /// This program can't check settings against that cluster.
  var usesOtherCluster: Bool {
    let own = cluster.clientSettings.bootstrapServers
    return userVariables.contains { $0.name.ends(with: "BOOTSTRAP_SERVERS") && !$0.text.includes(own) }
  }

  /// Checks the replication factors of a companion service's internal topics.
  private mutating func checkReplicas() {
    if usesOtherCluster { return }
    let (brokers, safe) = (cluster.nodes.count, cluster.replicationFactor)
    for (variable, text, mark) in userVariables
    where variable.ends(with: "_REPLICATION_FACTOR") || variable.ends(with: "_REPLICAS") {
      // Skip standby replica counts and min ISR settings, which are not replication factors. Also skip -1, which means
      // the broker's default.
      guard !variable.includes("STANDBY"), !variable.includes("INSYNC"), let count = Int(text), count > 0 else {
        continue
      }
      if count > brokers {
        diagnostics.warning(
          .replicationFactor,
          "`\(variable)` is \(count), but the cluster has \(brokers) \(brokers == 1 ? "broker" : "brokers"), "
            + "so `\(name)` cannot create a topic with that many replicas",
          at: mark,
          help: "use \(safe)"
        )
      } else if count < safe {
        diagnostics.warning(
          .singleCopies,
          "`\(variable)` is \(count), so `\(name)` may stall or lose its state when a broker is down",
          at: mark,
          help: "use \(safe)"
        )
      }
    }
  }
}
