import Text

package struct HostedZone: Sendable {
  package let id: ID<HostedZone>
  package let comment: String?
  /// Empty for a public zone.
  package let vpcs: [ID<VPC>]
}

package struct DNSRecord: Decodable, Sendable {
  private struct Value: Decodable {
    let value: String
  }

  private struct Alias: Decodable {
    let dnsName: String
  }

  private let name: String
  private let type: String
  private let resourceRecords: [Value]?
  private let aliasTarget: Alias?

  /// The name in lowercase, without the final dot.
  ///
  /// Route 53 lists an asterisk in octal.
  package var host: String {
    name.bytewise.split(separator: ".").joined(separator: ".").bytewise.replacing(#"\052"#, with: "*")
  }
  package var isAddress: Bool { type == "A" }
  /// Whether it answers a query for an IPv4 address.
  package var resolves: Bool { isAddress || type == "CNAME" }
  /// Addresses, or the name that it points to.
  package var values: [String] { resourceRecords?.map(\.value) ?? aliasTarget.map { [$0.dnsName] } ?? [] }
}

extension ID<HostedZone> {
  /// Some replies have the prefix `/hostedzone/`.
  fileprivate init(path: String) { self.init(path.bytewise.split(separator: "/").suffix(1).joined()) }
}

extension AWSClient {
  /// The VPC's private hosted zone for this domain.
  ///
  /// The CLI has no paginator for this call (github.com/boto/botocore/issues/3772).
  package func privateZone(for domain: String, of vpc: ID<VPC>, in region: String) throws -> ID<HostedZone>? {
    struct Reply: Decodable {
      struct Summary: Decodable {
        let name: String
        let hostedZoneID: String
      }

      let hostedZoneSummaries: [Summary]
      let nextToken: String?
    }
    var next: [String] = []
    repeat {
      let page: Reply = try call(
        ["route53", "list-hosted-zones-by-vpc", "--vpc-id", "\(vpc)", "--vpc-region", region, "--no-paginate"] + next
      )
      if let zone: Reply.Summary = page.hostedZoneSummaries.first(where: { $0.name == "\(domain)." }) {
        return ID(path: zone.hostedZoneID)
      }
      next = page.nextToken.map { $0.isEmpty ? [] : ["--next-token", $0] } ?? []
    } while !next.isEmpty
    return nil
  }

  /// Nil if the zone doesn't exist.
  package func hostedZone(_ id: ID<HostedZone>) throws -> HostedZone? {
    struct Reply: Decodable {
      struct Settings: Decodable {
        let comment: String?
      }
      struct Zone: Decodable {
        let config: Settings?
      }
      struct Association: Decodable {
        let vpcID: ID<VPC>
      }

      let hostedZone: Zone
      let vpcs: [Association]?
    }
    let reply: Reply? = try ignoring("NoSuchHostedZone") { try call(["route53", "get-hosted-zone", "--id", "\(id)"]) }
    return reply.map { HostedZone(id: id, comment: $0.hostedZone.config?.comment, vpcs: ($0.vpcs ?? []).map(\.vpcID)) }
  }

  package func records(in zone: ID<HostedZone>) throws -> [DNSRecord] {
    struct Reply: Decodable {
      let resourceRecordSets: [DNSRecord]
    }
    let reply: Reply = try call(["route53", "list-resource-record-sets", "--hosted-zone-id", "\(zone)"])
    return reply.resourceRecordSets
  }

  /// `reference` must be new, or Route 53 takes the call for a retry.
  package func createPrivateZone(
    for domain: String,
    of vpc: ID<VPC>,
    in region: String,
    comment: String,
    reference: String
  ) throws -> ID<HostedZone> {
    struct Reply: Decodable {
      struct Zone: Decodable {
        let id: String
      }

      let hostedZone: Zone
    }
    let reply: Reply = try call([
      "route53", "create-hosted-zone", "--name", "\(domain).", "--vpc", "VPCRegion=\(region),VPCId=\(vpc)",
      "--hosted-zone-config", "PrivateZone=true,Comment=\(comment)", "--caller-reference", reference,
    ])
    return ID(path: reply.hostedZone.id)
  }
}
