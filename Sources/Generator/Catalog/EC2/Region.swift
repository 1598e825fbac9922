import Text

package enum Region {
  /// The region of an Availability Zone or Local Zone; nil for any other name.
  ///
  /// A zone name is its region followed by a letter, or by a city and a letter, as in `us-west-2-lax-1a` (Amazon EC2 user guide,
  /// "Regions and Zones").
  package static func ofZone(_ zone: String) -> String? {
    let parts = zone.bytewise.split(separator: "-")
    guard let place = parts.firstIndex(where: { $0.utf8.first?.isASCIIDigit == true }), place > 0 else { return nil }
    return String(zone[..<parts[place].utf8.prefix(while: \.isASCIIDigit).endIndex])
  }

  /// The value of `--zones` for three brokers, although an account may have zones with other letters.
  package static func exampleZones(in region: String) -> String {
    (zoneLetters[region] ?? "abc").map { "\(region)\($0)" }.joined(separator: ",")
  }

  /// The regions that don't have the zones a, b and c (aws-cloudformation/cfn-lint#1447).
  private static let zoneLetters: [String: String] = [
    "ap-northeast-1": "acd", "ca-central-1": "abd", "cn-north-1": "abd", regionWithTwoZones: "ac",
  ]

  /// An account sees two of its three zones, and their letters differ between accounts (cloudfoundry/bosh-bootloader#162).
  package static let regionWithTwoZones: String = "us-west-1"

  /// Whether the zone is the b or c that its region skips.
  package static func lacks(zone: String) -> Bool {
    guard let region: String = ofZone(zone), region != regionWithTwoZones, let letters: String = zoneLetters[region]
    else {
      return false
    }
    return "bc".contains { zone == "\(region)\($0)" && !letters.contains($0) }
  }

  /// The regions as of November 2026 (botocore/data/endpoints.json of github.com/boto/botocore).
  ///
  /// Callers must also accept newer regions.
  package static let all = [
    "af-south-1", "ap-east-1", "ap-east-2", "ap-northeast-1", "ap-northeast-2", "ap-northeast-3", "ap-south-1",
    "ap-south-2", "ap-southeast-1", "ap-southeast-2", "ap-southeast-3", "ap-southeast-4", "ap-southeast-5",
    "ap-southeast-6", "ap-southeast-7", "ca-central-1", "ca-west-1", "cn-north-1", "cn-northwest-1", "eu-central-1",
    "eu-central-2", "eu-north-1", "eu-south-1", "eu-south-2", "eu-west-1", "eu-west-2", "eu-west-3", "eusc-de-east-1",
    "il-central-1", "me-central-1", "me-south-1", "mx-central-1", "sa-east-1", "us-east-1", "us-east-2",
    "us-gov-east-1", "us-gov-west-1", "us-west-1", "us-west-2",
  ]
}
