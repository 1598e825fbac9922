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
  /// The key of the tag that distinguishes clusters with the same name.
  package static let clusterIDKey = "kafka-cluster-id"
  /// Distinguishes an Auto Scaling group that `cluster.sh` may delete from the user's own.
  package static let creator: Tag = Tag(key: "kafka-created-by", value: "kafka-cloud-init")
  package static let brokerKey = "kafka-broker-id"
  /// An instance tag that lists the ids of the instance's data volumes.
  package static let volumesKey = "kafka-volumes"
  /// The key of the instance tag that holds the CloudFormation stack and the Auto Scaling group's logical id.
  package static let stackKey = "kafka-stack"
  /// The key of the tag that selects data volumes for backup by Data Lifecycle Manager.
  package static let backupKey = "kafka-backup"
  /// The key of the tag that records which settings the data of a volume or snapshot requires.
  package static let requirementsKey = "kafka-requires"
  /// The instance tags that the program sets.
  ///
  /// A profile can't set these tags.
  package static let reservedKeys = [nameKey, clusterKey, clusterIDKey, brokerKey, volumesKey, stackKey]

  /// An unquoted `--filters` argument for the AWS CLI that matches any of the values.
  package static func filter(_ key: String, _ values: [String]) -> String {
    "Name=tag:\(key),Values=\(values.joined(separator: ","))"
  }

  /// An unquoted `--filters` argument for the AWS CLI that matches this tag.
  package var filter: String { Self.filter(key, [value]) }
}
