import Catalog
import Platform
import Text
import YAML

/// The reason for a failed metadata request, as reported by librdkafka.
package struct MetadataError: Error, Sendable {
  let reason: String
  /// The version of librdkafka that kcat uses, if it was logged.
  let librdkafka: Version?
}

/// A broker's response to a metadata request.
struct ClusterMetadata: Sendable {
  struct Partition: Sendable {
    let id: Int
    /// The leader's broker ID, or nil if the partition is offline.
    let leader: Int?
    /// The IDs of the brokers that hold a replica.
    let replicas: [Int]
    /// The IDs of the in-sync replicas.
    let inSync: [Int]
  }

  struct Topic: Sendable {
    let name: String
    let partitions: [Partition]
    /// The lowest replica count of any partition.
    var replicationFactor: Int { partitions.map(\.replicas.count).min() ?? 0 }
  }

  let clusterID: String?
  /// The broker ID reported as the controller, if any.
  let controllerID: Int?
  /// The registered brokers, with the address each advertises on this listener.
  let brokers: [Int: Endpoint]
  let topics: [Topic]

  /// Parses the output of `kcat -L -J -d metadata`.
  static func read(_ reply: ProcessResult) -> Result<ClusterMetadata, MetadataError> {
    let log = String(decoding: reply.errors, as: UTF8.self).bytewise.split(separator: "\n")
    guard reply.status == 0, let answer = YAMLNode.parseResponse(reply.output[...]) else {
      return .failure(MetadataError(reason: reason(in: log), librdkafka: librdkafka(in: log)))
    }
    let brokers = (answer["brokers"]?.sequence ?? []).compactMap { broker -> (Int, Endpoint)? in
      guard let id = broker["id"]?.integer, let name = broker["name"]?.string, let endpoint = Endpoint(name)
      else { return nil }
      return (id, endpoint)
    }
    // Use the first cluster ID in the log, which comes from the queried broker. Later IDs may come from other brokers.
    let clusterID = log.lazy.compactMap { line in
      let parts = line.bytewise.split(separator: " ClusterId: ", maxSplits: 1)
      return parts.count == 2 ? String(parts[1].prefix(before: ",")) : nil
    }.first
    return .success(
      ClusterMetadata(
        clusterID: clusterID,
        controllerID: answer["controllerid"]?.integer.flatMap { $0 < 0 ? nil : $0 },
        brokers: Dictionary(brokers) { first, _ in first },
        topics: (answer["topics"]?.sequence ?? []).map(topic)
      )
    )
  }

  private static func topic(_ node: YAMLNode) -> Topic {
    func ids(_ node: YAMLNode?) -> [Int] { (node?.sequence ?? []).compactMap { $0["id"]?.integer } }
    return Topic(
      name: node["topic"]?.scalar?.text ?? "",
      partitions: (node["partitions"]?.sequence ?? []).map { partition in
        Partition(
          id: partition["partition"]?.integer ?? 0,
          leader: partition["leader"]?.integer.flatMap { $0 < 0 ? nil : $0 },
          replicas: ids(partition["replicas"]),
          inSync: ids(partition["isrs"])
        )
      }
    )
  }

  /// Extracts the version from librdkafka's debug line `…|INIT|CLIENT| librdkafka v2.0.2 (0x20002ff) …`.
  private static func librdkafka(in log: [Substring]) -> Version? {
    let line = log.first { $0.bytewise.contains("|INIT|") }?.bytewise.split(separator: " librdkafka v").last
    let numbers =
      line?.prefix(before: " ").prefix(before: "-").bytewise.split(separator: ".").compactMap { Int($0) } ?? []
    return numbers.count == 3 ? Version(numbers[0], numbers[1], numbers[2]) : nil
  }

  /// Extracts librdkafka's connection error (`…|FAIL|CLIENT| BROKER: REASON (after …)`), or else kcat's own error.
  private static func reason(in log: [Substring]) -> String {
    for line in log {
      let parts = line.bytewise.split(separator: "|", maxSplits: 4, omittingEmptySubsequences: false)
      guard parts.count == 5, parts[2].bytewise.elementsEqual("FAIL") else { continue }
      let words = parts[4].bytewise.split(separator: ": ", maxSplits: 1)
      return String((words.last ?? parts[4]).prefix(before: " (after "))
    }
    let error = log.lazy.compactMap { $0.removingPrefix("% ERROR: ") }.first
    return error.map { String($0.prefix(before: " (Are the brokers")) } ?? "no answer"
  }
}
