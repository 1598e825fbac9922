import Text

extension LegacyOutputReader {
  /// The files that kafka-cloud-init 0.1 or 0.2 may have written into a directory with these entries.
  static func generatedFiles(names: [String]) -> [PathPattern] {
    first + (names.contains { $0.isSame(as: "kafka-node.sh") } ? second : [])
  }

  /// The files that kafka-cloud-init 0.1 wrote.
  private static let first: [PathPattern] =
    ["README.md", "cloudformation.yaml", "terraform/main.tf.json", "iam/policy.json", "iam/trust.json"]
    + ["autoscaling/{name}-broker-{id}.json", "autoscaling/{name}-brokers.json", "broker-{id}/docker-compose.yml"]
    + ["broker-{id}", "brokers"].flatMap { folder in
      ["launch-template.json", "user-data.yaml", "user-data.gz", "user-data.base64", "user-data.gz.base64"].map {
        PathPattern("\(folder)/\($0)")
      }
    }

  /// The additional files that kafka-cloud-init 0.2 wrote.
  private static let second: [PathPattern] =
    ["kafka-node.sh", "acls", "topology.svg", "index.html", "iam/policy-broker-{id}.json"]
    + ["variables", "outputs", "moved", "kafka/main", "kafka/variables", "kafka/outputs", "kafka/versions"].map {
      PathPattern("terraform/\($0).tf.json")
    }
}
