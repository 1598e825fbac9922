import Text
import Catalog
import YAML

/// How Terraform has values.
extension Terraform {
  /// A value of the profile, in which Terraform would read `${` and `%{` as the start of a template.
  static func literal(_ text: String) -> Node { .string(text.terraformText) }

  /// The ARN of the AWS managed key for EBS.
  static let managedKeyARN = "${data.aws_kms_key.ebs.arn}"

  /// The subnet in a zone.
  func subnet(in zone: String) -> Node {
    .string("${\(asksForSubnets ? "local" : "var").subnets[\"\(zone)\"]}")
  }

  /// The content of a file beside the module, as the provider takes user-data: in base64.
  ///
  /// A compressed form is what the program wrote, and not `base64gzip` of the plain one: other bytes of the same text would
  /// make a new version of every template. `filebase64` takes any bytes, `file` only UTF-8, which base64 is.
  static func content(of file: UserDataFile) -> Node {
    .string("${\(file.isBase64 ? "file" : "filebase64")(\"${path.module}/\(file.path)\")}")
  }

  /// A policy as the text of an argument, with the account's id where it belongs.
  static func json(_ document: Node) -> Node {
    .string(
      text(of: document).terraformText.putting(
        ":${data.aws_caller_identity.current.account_id}:",
        for: ":\(AccessPolicy.account):"
      )
      .putting("hostedzone/${aws_route53_zone.nodes.zone_id}\"", for: "hostedzone/\(AccessPolicy.zone)\"")
    )
  }

  /// A document on one line.
  static func text(of document: Node) -> String {
    var bytes: [UInt8] = []
    document.appendJSON(to: &bytes)
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Tags as a map.
  static func tags(_ tags: [Tag]) -> Node {
    .mapping(tags.map { ($0.key, literal($0.value)) })
  }

  /// The tags of a kind of resource that a launch template makes.
  static func tagSpecification(_ specification: Mapping, volumes: [DataVolume]) -> Node {
    let tags = (specification["Tags"]?.sequence ?? []).compactMap(\.mapping).map {
      Tag(key: $0["Key"]?.scalar?.text ?? "", value: $0["Value"]?.scalar?.text ?? "")
    }
    var map = Self.tags(tags).mapping ?? Mapping()
    if specification["ResourceType"]?.scalar?.text == "instance", !volumes.isEmpty {
      map[Tag.volumesKey] = .string(volumes.map { "${\(volumeAddress($0.brokerID)).id}" }.joined(separator: " "))
    }
    return ["resource_type": specification["ResourceType"] ?? .null, "tags": Node(.mapping(map))]
  }

  /// The fields of an EC2 request as the provider's arguments: the same names in another case.
  static func arguments(_ node: Node) -> Node {
    switch node.content {
    // The provider accepts only a key ARN.
    case .scalar(let scalar) where scalar.text == Volume.managedKey: .string(managedKeyARN)
    case .scalar(let scalar): scalar.style == .plain ? node : literal(scalar.text)
    case .sequence(let items): .sequence(items.map(arguments))
    case .mapping(let mapping): .mapping(mapping.entries.map { (snakeCase($0.key), arguments($0.value)) })
    }
  }

  /// `VolumeSize` as `volume_size`.
  static func snakeCase(_ name: String) -> String {
    var text = ""
    for byte in name.utf8 {
      if byte.isCapital && !text.isEmpty { text += "_" }
      text += String(Unicode.Scalar(byte)).lowercased()
    }
    return text
  }
}
