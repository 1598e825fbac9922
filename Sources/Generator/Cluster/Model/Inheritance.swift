/// What a running cluster keeps, although a new one would not get it or would be rejected for it.
package struct Inheritance: Sendable {
  /// The client ports without a login that the whole VPC can reach although the profile doesn't say so.
  package enum VPCAccess: Sendable {
    case allPorts
    case ports([ClosedRange<Int>])
  }

  package var vpcAccess: VPCAccess = .ports([])
  /// The sources that the profile admitted to Kafka.
  package var clients: Set<String> = []
  /// The retention times in milliseconds, by topic; the brokers' default has the empty name.
  package var retentions: [String: String] = [:]
  /// The ids of the brokers whose Kafka Connect can use the instance role.
  package var connectorsWithRole: Set<Int> = []
  /// The address of Docker's bridge on the nodes, with its prefix length.
  package var dockerBridge: String?
}
