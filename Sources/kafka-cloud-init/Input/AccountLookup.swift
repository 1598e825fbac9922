import Catalog
import Text
import Verification

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Asks the AWS CLI for its account and Availability Zones in the background, while `init` prompts for other values.
struct AccountLookup {
  private var zonesQuery: ProcessPool?
  private var identityQuery: ProcessPool?

  init() {
    // Disable instance metadata lookups; otherwise the AWS CLI waits for a service that does not exist on a laptop.
    unsafe setenv("AWS_EC2_METADATA_DISABLED", "true", 1)
    zonesQuery = ProcessPool(
      starting: .aws,
      [
        "ec2", "describe-availability-zones", "--filters", "Name=zone-type,Values=availability-zone",
        "Name=state,Values=available", "--query", "AvailabilityZones[].[ZoneName]", "--output", "text",
      ]
    )
    identityQuery = ProcessPool(
      starting: .aws,
      ["sts", "get-caller-identity", "--query", "Account", "--output", "text"]
    )
  }

  mutating func zones() -> [String] { Self.lines(of: &zonesQuery).filter { Region.ofZone($0) != nil }.sorted() }

  mutating func accountID() -> String? {
    Self.lines(of: &identityQuery).first { $0.utf8.count == 12 && $0.utf8.allSatisfy(\.isASCIIDigit) }
  }

  /// The output lines of a query.
  ///
  /// Empty if the AWS CLI is missing, is not signed in, or doesn't finish within two more seconds.
  private static func lines(of query: inout ProcessPool?) -> [String] {
    guard let reply = query?.result(timeout: 2), reply.status == 0 else { return [] }
    return String(decoding: reply.output, as: UTF8.self).bytewise.split(separator: "\n").map(String.init)
  }
}
