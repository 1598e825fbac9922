import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

extension Diagnostic.ID { static let topicOfOneCopy: Self = .init("topic-of-one-copy") }

/// Reports a service that creates topics with one replica, or with more replicas than there are brokers.
///
/// An explicit replication factor of 1 overrides the broker default, so losing one broker would lose the topic.
struct SingleReplicaTopicRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout DiagnosticCollector) {
    if context.isBuiltIn || context.isOnEarlierNode || !context.isEnabled { return }
    let settings = values(of: context).flatMap(ReplicaSetting.all) + defaults(of: context)
    let brokers = context.cluster.nodes.count
    let wrong = settings.filter { $0.count > brokers || $0.count == 1 && brokers > 1 }
    if wrong.isEmpty { return }
    let destination = TopicDestination(of: context)
    for setting in wrong.prefix(DiagnosticCollector.limit) {
      let (place, source) = (destination.place(of: setting), setting.source)
      let isFlag = source.name == "command" && setting.name == "--replication-factor"
      if place == .elsewhere && !isFlag { continue }
      let isCertain = place == .thisCluster || isFlag && setting.count == 1
      let name = quoted(setting.name) + (source.name == setting.name ? "" : " in `\(source.name)`")
      let fix = isFlag ? "use `--replication-factor \(min(3, brokers))`" : "set \(name) to \(min(3, brokers))"
      diagnostics.append(
        Diagnostic(
          isCertain ? .warning : .note,
          setting.count == 1 ? .topicOfOneCopy : .replicationFactor,
          "service `\(context.name)` \(isCertain ? "creates" : "may create") a topic with replication factor \(setting.count)"
            + "\(isFlag ? "" : " (\(quoted(setting.name)))"), but the cluster has \(brokers) \(brokers == 1 ? "broker" : "brokers")",
          at: source.location ?? context.location,
          help: fix + (isCertain ? "" : ", if the topic is in this cluster")
        )
      )
    }
  }

  private func values(of service: EditedService) -> [ServiceValue] {
    let command = ServiceValue(
      name: "command",
      text: ComposeFile.resolvingDefaults(ServiceRecognition.command(of: service.result)),
      at: (service.result.entry("command") ?? service.result.entry("entrypoint"))?.keyLocation
    )
    // `ConnectWorkerRule` checks a worker's variables.
    let isWorker = ConnectWorker(variables: service.userVariables) != nil
    return service.userVariables.filter { !isWorker || !$0.name.bytewise.hasPrefix("CONNECT_") } + [command]
      + service.userFiles
  }

  /// Karapace's registry creates `_schemas` with one replica by default; its REST proxy creates no topic.
  private func defaults(of service: EditedService) -> [ReplicaSetting] {
    guard service.image.name == "karapace", service.result["env_file"] == nil, service.result["volumes"] == nil else {
      return []
    }
    let text = service.userValues.flatMap(\.words).joined().lowercaseLetters
    if text.bytewise.contains("replicationfactor")
      || text.bytewise.contains("karapaceresttrue") && !text.bytewise.contains("karapaceregistrytrue")
    {
      return []
    }
    return ReplicaSetting.all(in: ServiceValue(name: "KARAPACE_REPLICATION_FACTOR", text: "1", at: nil))
  }
}
