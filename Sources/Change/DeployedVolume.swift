import Findings
package import YAML

/// The data volume that a broker has by the files of an earlier run.
package struct DeployedVolume: Sendable {
  /// The broker it is tagged for.
  package let brokerID: Int
  /// The Availability Zone, with its place in the file.
  let zone: (text: String, mark: SourceMark?)?
  /// The size in GiB.
  let size: (value: Int, mark: SourceMark?)?
  /// Whether EBS encrypts it.
  let isEncrypted: (value: Bool, mark: SourceMark?)?
  /// Its type, IOPS and throughput, where no tool changes them on a volume that is there.
  let performance: [String?]?
  /// The KMS key that the profile named; nil for the account's default key.
  package var kmsKey: String?

  /// Makes one of the values of the file.
  package init(brokerID: Int, zone: Node?, size: Node?, encrypted: Node?, performance: [Node?]? = nil) {
    self.brokerID = brokerID
    self.zone = zone.flatMap { node in node.scalar.map { ($0.text, node.mark) } }
    self.size = size.flatMap { node in node.scalar.flatMap { Int($0.text) }.map { ($0, node.mark) } }
    self.performance = performance?.map { $0?.scalar?.text }
    self.isEncrypted = encrypted.flatMap { node in node.scalar.flatMap { Bool($0.text) }.map { ($0, node.mark) } }
  }

  /// Takes the volume of what a node was given; nil where it has none.
  init?(ofBroker brokerID: Int, given facts: Mapping) {
    guard let volume = facts["volume"]?.mapping else { return nil }
    self.init(
      brokerID: brokerID,
      zone: facts["zone"],
      size: volume["VolumeSize"],
      encrypted: volume["Encrypted"],
      performance: [volume["VolumeType"], volume["Iops"], volume["Throughput"]]
    )
    kmsKey = volume["KmsKeyId"]?.scalar?.text
  }
}
