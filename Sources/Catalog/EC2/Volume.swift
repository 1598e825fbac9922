package import Findings

/// An EBS volume as EC2 is asked for it (EC2 API, EbsBlockDevice).
package struct Volume: Sendable {
  /// Its type.
  package let type: Sourced<VolumeType>
  /// Its size in GiB.
  package let size: Sourced<Int>
  /// Provisioned operations a second; nil for what the type has by itself.
  package let iops: Sourced<Int>?
  /// Provisioned throughput in MiB a second; nil for what the type has by itself.
  package let throughput: Sourced<Int>?
  /// Whether EBS encrypts it.
  package let encrypted: Sourced<Bool>
  /// A key ARN or `managedKey`; nil for the account's default EBS key.
  package var kmsKey: Sourced<String>?

  /// The AWS managed key for EBS, which every principal of an account may use through EC2.
  package static let managedKey = "alias/aws/ebs"

  /// The ARN of its key, if that is a customer managed key.
  package var customerKey: String? { kmsKey.flatMap { $0.value == Self.managedKey ? nil : $0.value } }

  /// Makes a volume.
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
