import Text

package struct HostedZone: Sendable {
  /// What a listing shows of a zone.
  package typealias Summary = (id: ID<HostedZone>, domain: String)

  package let id: ID<HostedZone>
  package let domain: String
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
  /// Nil for an alias.
  package let ttl: Int?
  private let resourceRecords: [Value]?
  private let aliasTarget: Alias?

  package var host: String { plain(name) }
  /// The change that deletes it, in the CLI's shorthand syntax; only for an A record with one address.
  package var deletion: String { Self.changes("DELETE", of: [(host, values.first ?? "")], ttl: ttl ?? 0) }

  static func changes(_ action: String, of records: [(host: String, address: String)], ttl: Int) -> String {
    let changes: [String] = records.map {
      "{Action=\(action),ResourceRecordSet={Name=\($0),Type=A,TTL=\(ttl),ResourceRecords=[{Value=\($1)}]}}"
    }
    return "Changes=[\(changes.joined(separator: ","))]"
  }

  package var isAddress: Bool { type == "A" }
  /// Whether it answers a query for an IPv4 address.
  package var resolves: Bool { isAddress || type == "CNAME" }
  /// Addresses, or the name that it points to.
  package var values: [String] { resourceRecords?.map(\.value) ?? aliasTarget.map { [$0.dnsName] } ?? [] }

  /// Whether it is one of the two that Route 53 creates with the zone of this domain.
  package func isPartOfZone(for domain: String) -> Bool { host == domain && (type == "NS" || type == "SOA") }
}

/// A name without the final dot.
///
/// Route 53 lists names in lowercase, and an asterisk in octal.
func plain(_ name: String) -> String {
  name.bytewise.split(separator: ".").joined(separator: ".").bytewise.replacing(#"\052"#, with: "*")
}

private struct ZoneEntry: Decodable {
  struct Settings: Decodable {
    let comment: String?
    let privateZone: Bool?
  }

  let id: String
  let name: String
  let config: Settings?
}

extension ID<HostedZone> {
  /// Some replies have the prefix `/hostedzone/`.
  fileprivate init(path: String) { self.init(path.bytewise.split(separator: "/").suffix(1).joined()) }
}

extension AWSClient {
  package static let missingZone: String = "NoSuchHostedZone"

  /// The CLI has no paginator for this call (github.com/boto/botocore/issues/3772).
  package func privateZones(of vpc: ID<VPC>, in region: String) throws -> [HostedZone.Summary] {
    struct Reply: Decodable {
      struct Summary: Decodable {
        let name: String
        let hostedZoneID: String
      }

      let hostedZoneSummaries: [Summary]
      let nextToken: String?
    }
    var zones: [HostedZone.Summary] = []
    var next: [String] = []
    repeat {
      let page: Reply = try call(
        ["route53", "list-hosted-zones-by-vpc", "--vpc-id", "\(vpc)", "--vpc-region", region, "--no-paginate"] + next
      )
      zones += page.hostedZoneSummaries.map { (ID(path: $0.hostedZoneID), plain($0.name)) }
      next = page.nextToken.map { $0.isEmpty ? [] : ["--next-token", $0] } ?? []
    } while !next.isEmpty
    return zones
  }

  package func publicZones() throws -> [HostedZone.Summary] {
    struct Reply: Decodable {
      let hostedZones: [ZoneEntry]
    }
    let reply: Reply = try call(["route53", "list-hosted-zones"])
    return reply.hostedZones.filter { $0.config?.privateZone != true }.map { (ID(path: $0.id), plain($0.name)) }
  }

  /// Throws `missingZone` if the zone doesn't exist.
  package func hostedZone(_ id: ID<HostedZone>) throws -> HostedZone {
    struct Reply: Decodable {
      struct Association: Decodable {
        let vpcID: ID<VPC>
      }

      let hostedZone: ZoneEntry
      let vpcs: [Association]?
    }
    let reply: Reply = try call(["route53", "get-hosted-zone", "--id", "\(id)"])
    return HostedZone(
      id: id,
      domain: plain(reply.hostedZone.name),
      comment: reply.hostedZone.config?.comment,
      vpcs: (reply.vpcs ?? []).map(\.vpcID)
    )
  }

  package func associate(_ zone: ID<HostedZone>, with vpc: ID<VPC>, in region: String) throws {
    try perform([
      "route53", "associate-vpc-with-hosted-zone", "--hosted-zone-id", "\(zone)", "--vpc",
      "VPCRegion=\(region),VPCId=\(vpc)",
    ])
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
      let hostedZone: ZoneEntry
    }
    let reply: Reply = try call([
      "route53", "create-hosted-zone", "--name", "\(domain).", "--vpc", "VPCRegion=\(region),VPCId=\(vpc)",
      "--hosted-zone-config", "PrivateZone=true,Comment=\(comment)", "--caller-reference", reference,
    ])
    return ID(path: reply.hostedZone.id)
  }
}
