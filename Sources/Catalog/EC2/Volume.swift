package import Findings

/// The requested properties of an EBS volume (EC2 API, EbsBlockDevice).
package struct Volume: Sendable {
  package let type: Sourced<VolumeType>
  /// In GiB.
  package let size: Sourced<Int>
  /// Nil for the type's default.
  package let iops: Sourced<Int>?
  /// In MiB/s; nil for the type's default.
  package let throughput: Sourced<Int>?
  package let encrypted: Sourced<Bool>
  /// A key ARN or `managedKey`; nil for the account's default EBS key.
  package var kmsKey: Sourced<String>?

  /// The AWS managed key for EBS, which every principal of an account may use through EC2.
  package static let managedKey = "alias/aws/ebs"

  /// The ARN of the volume's KMS key, if it is a customer managed key.
  package var customerKey: String? { kmsKey.flatMap { $0.value == Self.managedKey ? nil : $0.value } }

  package init(
    type: Sourced<VolumeType>,
    size: Sourced<Int>,
    iops: Sourced<Int>?,
    throughput: Sourced<Int>?,
    encrypted: Sourced<Bool>,
    kmsKey: Sourced<String>? = nil
  ) {
    self.type = type
    self.size = size
    self.iops = iops
    self.throughput = throughput
    self.encrypted = encrypted
    self.kmsKey = kmsKey
  }
}
