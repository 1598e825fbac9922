package import Catalog
package import Diagnostics
package import Text
import YAML

extension Schema {
  static let network = Section([
    Key(
      "vpc",
      .text(.vpc),
      example: "vpc-0123456789abcdef0",
      description: "id of the VPC",
      ifOmitted: "the VPC of the subnets, or else the default VPC"
    ),
    Key(
      "subnets",
      .mapping(
        Section(
          [],
          others: Key(
            "*",
            .text(.subnet),
            example: "subnet-0123456789abcdef0",
            description: "id of the subnet in this zone"
          ),
          names: .zone
        )
      ),
      example: "{ap-northeast-2a: subnet-0123456789abcdef0}",
      description: "subnet for each Availability Zone, such as `{ap-northeast-2a: subnet-0123456789abcdef0}`",
      ifOmitted: "the default subnets"
    ),
    Key(
      "clients",
      .list(.text(.clientSource)),
      example: "[10.0.0.0/16]",
      description:
        "CIDR blocks, security groups (`sg-…`) and prefix lists (`pl-…`) that clients connect from; `vpc` is the whole VPC",
      ifOmitted: "the VPC on ports with a login; on the others, only those that a running cluster already admits"
    ),
    Key(
      "administrators",
      .list(.text(.addressRange)),
      example: "[10.0.9.0/24]",
      description: "CIDR blocks that may reach the web UI and SSH"
    ),
    Key(
      "containers",
      .text(.addressRange),
      example: "172.30.0.0/24",
      description:
        "private CIDR block for Docker's networks on each node, /12 to /24; it must not contain any host that containers connect to",
      ifOmitted: "an unused /24 in 198.18.0.0/16"
    ),
  ])

  static let route53 = Section([
    Key(
      "zone_id",
      .text(.hostedZone),
      example: "Z0123456789ABCDEFGHIJ",
      description: "id of the hosted zone for the host names. Without it, the cluster gets its own private zone"
    )
  ])
}

extension Profile {
  /// How the cluster is deployed to EC2.
  package struct Delivery: Sendable {
    package var methods: [Located<DeliveryMethod>]
    /// Whether the profile omits `delivery`.
    package let isUnspecified: Bool
    package let identity: Located<BrokerIdentity>
    /// The id of the hosted zone in which each node writes its DNS record.
    package let hostedZone: Located<String>?
    /// Whether the profile has `route53` without a `zone_id`.
    package let wantsOwnZone: Located<Bool>
    /// Whether the Auto Scaling groups wait until a new broker is in sync; nil for the default.
    package let hasLifecycleHook: Located<Bool>?
    package let userDataForm: UserDataForm?
    package let network: Network
  }

  package struct Network: Sendable {
    package let vpc: Located<String>?
    package let subnets: [(zone: Located<String>, subnet: Located<String>)]
    /// The CIDR blocks that clients connect from.
    package let clients: [Located<String>]
    /// The CIDR blocks that administrators connect from.
    package let administrators: [Located<String>]
    /// The CIDR block for Docker's networks on each node; nil for the default.
    package let containers: Located<AddressRange>?
  }
}

extension Reader {
  mutating func delivery(in top: Object) -> Profile.Delivery {
    let forms = (list("delivery", in: top) ?? []).compactMap { item in
      string(item.node, path: item.path).flatMap { choice($0, path: item.path, as: DeliveryMethod.self) }
    }
    let route53 = section("route53", in: top)
    let zoneID = route53.flatMap { text("zone_id", in: $0) }
    return Profile.Delivery(
      methods: forms.isEmpty ? [Located(.launchTemplate)] : forms,
      isUnspecified: forms.isEmpty,
      identity: choiceOrDefault("identity", in: top, as: BrokerIdentity.self),
      hostedZone: zoneID.map {
        Located(StringFormat.hostedZoneID(in: $0.value), at: $0.location)
      },
      wantsOwnZone: Located(route53 != nil && zoneID == nil, at: top.mapping["route53"]?.location),
      hasLifecycleHook: boolean("lifecycle_hook", in: top),
      userDataForm: choice("user_data_form", in: top, as: UserDataForm.self)?.value,
      network: network(in: top)
    )
  }

  private mutating func network(in top: Object) -> Profile.Network {
    let object = section("network", in: top) ?? .empty(Schema.network, "network")
    return Profile.Network(
      vpc: text("vpc", in: object),
      subnets: section("subnets", in: object).map { subnets(in: $0) } ?? [],
      clients: texts("clients", in: object),
      administrators: texts("administrators", in: object),
      containers: text("containers", in: object).flatMap { text in
        AddressRange(text.value).map { Located($0, at: text.location) }
      }
    )
  }

  private mutating func subnets(in object: Object) -> [(zone: Located<String>, subnet: Located<String>)] {
    entries(of: object).compactMap { entry in
      let zone = check(entry.name, .zone, path: object.path)
      let subnet = string(entry.value, path: entry.path).flatMap { check($0, .subnet, path: entry.path) }
      guard let zone, let subnet else { return nil }
      return (zone: zone, subnet: subnet)
    }
  }
}
