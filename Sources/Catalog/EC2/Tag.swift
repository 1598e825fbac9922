/// An AWS resource tag.
package struct Tag: Sendable {
  package let key: String
  package let value: String

  package init(key: String, value: String) {
    self.key = key
    self.value = value
  }

  package static let nameKey = "Name"
  package static let clusterKey = "kafka-cluster"
  /// Distinguishes clusters with the same name.
  package static let clusterIDKey = "kafka-cluster-id"
  package static let brokerKey = "kafka-broker-id"
  /// On an instance: the ids of the data volumes that were created for it.
  package static let volumesKey = "kafka-volumes"
  /// On an instance: its CloudFormation stack and the logical id of its Auto Scaling group.
  package static let stackKey = "kafka-stack"
  /// Selects the data volumes that Data Lifecycle Manager backs up.
  package static let backupKey = "kafka-backup"
  /// Instance tags that the program sets, and a profile therefore can't.
  package static let ownKeys = [nameKey, clusterKey, clusterIDKey, brokerKey, volumesKey, stackKey]

  /// An unquoted `--filters` argument for the AWS CLI that matches any of the values.
  package static func filter(_ key: String, _ values: [String]) -> String {
    "Name=tag:\(key),Values=\(values.joined(separator: ","))"
  }

  /// An unquoted `--filters` argument for the AWS CLI that matches this tag.
  package var filter: String { Self.filter(key, [value]) }
}
