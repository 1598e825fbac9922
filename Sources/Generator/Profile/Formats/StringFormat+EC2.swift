import Catalog
import Diagnostics
import Text

extension StringFormat {
  /// An EC2 resource id: a prefix and 8 or 17 hexadecimal digits (Amazon EC2 user guide, "Resource IDs").
  private static func resource(_ id: Diagnostic.ID, _ noun: String, prefix: String) -> StringFormat {
    StringFormat(
      id: id,
      noun: noun,
      pattern: "^\(prefix)-(?:[0-9a-f]{8}|[0-9a-f]{17})$",
      help: "use an ID such as \(prefix)-0123456789abcdef0"
    ) { text in
      guard let digits = text.removingPrefix("\(prefix)-")?.utf8 else { return false }
      return [8, 17].contains(digits.count)
        && digits.allSatisfy { (48...57).contains($0) || (97...102).contains($0) }
    }
  }

  static let vpc = resource(.badVPC, "VPC ID", prefix: "vpc")
  static let subnet = resource(.badSubnet, "subnet ID", prefix: "subnet")
  static let securityGroup = resource(.badSecurityGroup, "security group ID", prefix: "sg")
  static let machineImage = resource(.badImageID, "AMI ID", prefix: "ami")

  /// An AWS account id (AWS Account Management reference guide, "View AWS account identifiers").
  static let account = StringFormat(
    id: .badAccount,
    noun: "AWS account ID",
    pattern: "^[0-9]{12}$",
    help: "write the 12-digit account ID in quotes; to find it, run `aws sts get-caller-identity --query Account`",
    isValid: isAccount
  )

  @Sendable private static func isAccount(_ text: String) -> Bool {
    text.utf8.count == 12 && text.utf8.allSatisfy(\.isASCIIDigit)
  }

  /// The KMS key that encrypts an EBS volume.
  ///
  /// A customer managed key must be given as an ARN, because IAM policies and Terraform need the ARN. The AWS managed
  /// key may be given as `alias/aws/ebs`.
  static let volumeKey = StringFormat(
    id: .badKMSKey,
    noun: "KMS key for EBS",
    pattern:
      "^(?:alias/aws/ebs|arn:aws[a-z-]*:kms:[a-z0-9-]+:[0-9]{12}:key/(?:mrk-[0-9a-f]{32}|[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}))$",
    help:
      "write `alias/aws/ebs`, or the key ARN that `aws kms describe-key --key-id KEY --query KeyMetadata.Arn` prints"
  ) { text in
    if text == Volume.managedKey { return true }
    let parts = text.bytewise.split(separator: ":", omittingEmptySubsequences: false)
    return isARN(parts, of: "kms") && parts[5].removingPrefix("key/").map { kmsKey.isValid(String($0)) } == true
  }

  private static func isARN(_ parts: [Substring], of service: Substring) -> Bool {
    parts.count == 6 && parts[0] == "arn" && parts[1].bytewise.hasPrefix("aws")
      && parts[1].hasValidCharacters(3...20, allowing: "-")
      && parts[2] == service && parts[3].hasValidCharacters(1...30, allowing: "-") && isAccount(String(parts[4]))
  }

  /// The name of an Availability Zone, such as `us-east-1a`, or of a Local Zone, such as `us-west-2-lax-1a`.
  static let zone = StringFormat(
    id: .badZone,
    noun: "Availability Zone",
    pattern:
      #"^[a-z]{2,5}(?:-[a-z]{2,5})?-(?:\#(directions.joined(separator: "|")))-[0-9]{1,2}(?:-[a-z]{3}-[0-9]{1,2})?[a-z]$"#,
    help: "use a region followed by a zone letter, such as ap-northeast-2a",
    isValid: isZone,
    advice: { text in
      if isZone(text + "a") && Region.ofZone(text + "a") == text {
        return "the value is a Region; add a zone letter, as in `\(text)a`"
      }
      let plain = text.lowercased()
      let letter = plain.utf8.last.flatMap { $0.isASCIILetter ? String(Unicode.Scalar($0)) : nil } ?? "a"
      let region = Region.ofZone(plain) ?? plain
      // Suggest a similar zone only if at most two characters follow the Region name. A longer suffix is unlikely to be
      // a mistyped zone letter.
      let isNear = plain.utf8.count <= region.utf8.count + 2
      let meant = isZone(plain) ? plain : isNear ? nearest(to: region, in: Region.all).map { $0 + letter } : nil
      return meant.map { "did you mean `\($0)`?" }
    }
  )

  /// The words that can precede the number in a region name.
  private static let directions = [
    "central", "east", "north", "northeast", "northwest", "south", "southeast", "southwest", "west",
  ]

  @Sendable private static func isZone(_ text: String) -> Bool {
    guard let region = Region.ofZone(text) else { return false }
    func isWord(_ part: Substring, _ lengths: ClosedRange<Int>) -> Bool {
      lengths.contains(part.utf8.count) && part.utf8.allSatisfy { $0.isASCIILetter && !$0.isASCIIUppercase }
    }
    let parts = region.bytewise.split(separator: "-", omittingEmptySubsequences: false)
    guard (3...4).contains(parts.count), parts[parts.count - 1].utf8.count <= 2,
      directions.contains(String(parts[parts.count - 2])), parts.dropLast(2).allSatisfy({ isWord($0, 2...5) })
    else { return false }
    let rest = text.removingPrefix(region)?.bytewise.split(separator: "-", omittingEmptySubsequences: false) ?? []
    if rest.count == 1 { return isWord(rest[0], 1...1) }
    guard rest.count == 3, rest[0].isEmpty, isWord(rest[1], 3...3) else { return false }
    let digits = rest[2].utf8.prefix(while: \.isASCIIDigit)
    return (1...2).contains(digits.count) && isWord(Substring(rest[2].utf8.dropFirst(digits.count)), 1...1)
  }

  static let email = StringFormat(
    id: .badEmail,
    noun: "email address",
    pattern: #"^[A-Za-z0-9._%+!#$&'*/=?^~-]{1,64}@[A-Za-z0-9-]+(?:\.[A-Za-z0-9-]+)+$"#,
    help: "use a single address in ASCII, without a name or spaces, such as ops@example.com"
  ) { text in
    let parts = text.bytewise.split(separator: "@", omittingEmptySubsequences: false)
    guard parts.count == 2, parts[0].hasValidCharacters(1...64, allowing: "._%+!#$&'*/=?^~-") else { return false }
    let labels = parts[1].bytewise.split(separator: ".", omittingEmptySubsequences: false)
    return labels.count > 1 && labels.allSatisfy { $0.hasValidCharacters(1...63, allowing: "-") }
  }

  /// The ARN of an SNS topic (Service Authorization Reference, "Amazon SNS").
  static let snsTopic = StringFormat(
    id: .badSNSTopic,
    noun: "SNS topic ARN",
    pattern: #"^arn:aws[a-z-]*:sns:[a-z0-9-]+:[0-9]{12}:[A-Za-z0-9_-]{1,256}$"#,
    help: "use an ARN such as arn:aws:sns:eu-west-1:123456789012:ops"
  ) { text in
    let parts = text.bytewise.split(separator: ":", omittingEmptySubsequences: false)
    return isARN(parts, of: "sns") && parts[5].hasValidCharacters(1...256, allowing: "_-")
  }

  /// An instance profile's name (IAM API, CreateInstanceProfile).
  static let instanceProfile = StringFormat(
    id: .badInstanceProfile,
    noun: "instance profile name",
    pattern: #"^(?!-)[A-Za-z0-9+=,.@_-]{1,128}$"#,
    help: "use the name, not the ARN: up to 128 letters, digits and + = , . @ _ -, not starting with -"
  ) { text in
    text.hasValidCharacters(1...128, allowing: "+=,.@_-") && !text.bytewise.hasPrefix("-")
  }

  /// The ARN of a managed policy, or the path and name of an AWS managed policy (IAM API, CreatePolicy).
  static let policy = StringFormat(
    id: .badPolicy,
    noun: "IAM policy",
    pattern: #"^(?:arn:aws[a-z-]*:iam::(?:aws|[0-9]{12}):policy/)?[A-Za-z0-9+=,.@_/-]{1,640}$"#,
    help: "use the name of an AWS managed policy, or an ARN such as arn:aws:iam::123456789012:policy/NAME"
  ) { isPolicy($0) }

  static let policyARN: StringFormat = StringFormat(
    id: .badPolicy,
    noun: "IAM policy ARN",
    pattern: #"^arn:aws[a-z-]*:iam::(?:aws|[0-9]{12}):policy/[A-Za-z0-9+=,.@_/-]{1,640}$"#,
    help: "use an ARN such as arn:aws:iam::123456789012:policy/NAME"
  ) { $0.bytewise.hasPrefix("arn:") && isPolicy($0) }

  private static func isPolicy(_ text: String) -> Bool {
    let parts = text.bytewise.split(separator: ":", omittingEmptySubsequences: false)
    var name: Substring? = text[...]
    if parts.count == 6, parts[0] == "arn", parts[2] == "iam", parts[3].isEmpty,
      parts[1].removingPrefix("aws")?.utf8.allSatisfy({
        $0.isASCIILetter && !$0.isASCIIUppercase || $0 == UInt8(ascii: "-")
      }) == true,
      parts[4] == "aws" || parts[4].utf8.count == 12 && parts[4].utf8.allSatisfy(\.isASCIIDigit)
    {
      name = parts[5].removingPrefix("policy/")
    }
    return String(name ?? "").hasValidCharacters(1...640, allowing: "+=,.@_/-")
  }

  /// A hosted zone's id (Route 53 API, ResourceId: up to 32 characters).
  static let hostedZone = StringFormat(
    id: .badHostedZone,
    noun: "hosted zone ID",
    pattern: #"^(/hostedzone/)?Z[0-9A-Z]{1,31}$"#,
    help: "use an ID such as Z0123456789ABCDEFGHIJ"
  ) { path in
    let text = hostedZoneID(in: path)
    return (2...32).contains(text.utf8.count) && text.bytewise.hasPrefix("Z")
      && text.utf8.allSatisfy { (48...57).contains($0) || (65...90).contains($0) }
  }

  /// Removes the prefix with which Route 53 prints a hosted zone's id.
  static func hostedZoneID(in text: String) -> String { text.removingPrefix("/hostedzone/").map(String.init) ?? text }

  /// The name of an EC2 key pair (EC2 API, CreateKeyPair: up to 255 ASCII characters).
  static let keyName = StringFormat(
    id: .badKeyName,
    noun: "key pair name",
    pattern: #"^[ -~]{1,255}$"#,
    help: "use up to 255 printable ASCII characters"
  ) { text in
    (1...255).contains(text.utf8.count) && text.utf8.allSatisfy { (0x20...0x7E).contains($0) }
  }

  /// A tag key, limited to the characters that all AWS services accept (Amazon EC2 user guide, "Tag restrictions").
  static let tagKey = StringFormat(
    id: .badTagKey,
    noun: "tag key",
    pattern: #"^(?![Aa][Ww][Ss]:)(?! )(?!.* $)[^\x00-\x1F!-*;<>?\[-^`{-\x7F]{1,128}$"#,
    help: "use up to 128 letters, digits, spaces and + - = . , _ : / @, not starting with aws:"
  ) { text in
    (1...128).contains(text.unicodeScalars.count) && !text.lowercased().bytewise.hasPrefix("aws:")
      && !text.bytewise.hasPrefix(" ") && !text.bytewise.hasSuffix(" ")
      && text.utf8.allSatisfy { $0 >= 0x80 || $0.isASCIILetter || $0.isASCIIDigit || " +-=.,_:/@".utf8.contains($0) }
  }

  /// A tag's value (Amazon EC2 user guide, "Tag restrictions").
  static let tagValue = StringFormat(
    id: .badTagValue,
    noun: "tag value",
    pattern: #"^.{0,256}$"#,
    help: "use up to 256 characters"
  ) { text in text.unicodeScalars.count <= 256 }

  /// An IPv4 CIDR block with no host bits set.
  static let addressRange: StringFormat = StringFormat(
    id: .badAddressRange,
    noun: "IPv4 CIDR block",
    pattern: #"^(?:(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])(?:\.|(?=/))){4}/(?:3[0-2]|[12]?[0-9])$"#,
    help: "use a network address and a prefix length, such as 10.0.0.0/16",
    isValid: { AddressRange($0) != nil },
    advice: { text in
      AddressRange.number(text) == nil || text.bytewise.hasSuffix(".0") ? nil : "for a single address, use `\(text)/32`"
    }
  )

  static let clientSource: StringFormat = {
    let formats: [StringFormat] = [addressRange, securityGroup, resource(.badAddressRange, "", prefix: "pl")]
    return StringFormat(
      id: .badAddressRange,
      noun: "source",
      pattern: (formats.map(\.pattern) + ["^vpc$"]).joined(separator: "|"),
      help: "use a CIDR block such as 10.0.0.0/16, the ID of a security group (sg-…) or prefix list (pl-…), or `vpc`",
      isValid: { text in text == "vpc" || formats.contains { $0.isValid(text) } },
      advice: addressRange.advice
    )
  }()
}
