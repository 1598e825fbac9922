package struct InstanceType: Decodable, Sendable {
  private struct Processors: Decodable {
    let defaultVCpus: Int
  }

  private enum CodingKeys: String, CodingKey {
    case name = "instanceType"
    case isInFreeTier = "freeTierEligible"
    case vCpuInfo, processorInfo
  }

  private struct Processor: Decodable {
    let supportedArchitectures: [String]
  }

  package let name: String
  package let isInFreeTier: Bool
  private let vCpuInfo: Processors

  private let processorInfo: Processor?

  package var vCPUs: Int { vCpuInfo.defaultVCpus }
  package var isARM: Bool { processorInfo?.supportedArchitectures.contains { $0 == "arm64" } == true }
}

extension AWSClient {
  package func instanceTypes(named names: [String]) throws -> [InstanceType] {
    struct Reply: Decodable {
      let instanceTypes: [InstanceType]
    }
    let reply: Reply = try call(["ec2", "describe-instance-types", "--instance-types"] + names)
    return reply.instanceTypes
  }

  /// The sorted Availability Zones that offer each of these instance types.
  package func zones(offering types: [String]) throws -> [String: [String]] {
    struct Reply: Decodable {
      struct Offering: Decodable {
        let instanceType: String
        let location: String
      }

      let instanceTypeOfferings: [Offering]
    }
    let reply: Reply = try call([
      "ec2", "describe-instance-type-offerings", "--location-type", "availability-zone", "--filters",
      filter("instance-type", types),
    ])
    return Dictionary(grouping: reply.instanceTypeOfferings, by: \.instanceType).mapValues {
      $0.map(\.location).sorted()
    }
  }
}
