import Catalog
import Platform
import Text

/// Asks the AWS CLI for its account and Availability Zones in the background, while `init` prompts for other values.
struct AccountLookup {
  private let zonesQuery: ChildProcess? = Self.start([
    "ec2", "describe-availability-zones", "--filters", "Name=zone-type,Values=availability-zone",
    "Name=state,Values=available", "--query", "AvailabilityZones[].[ZoneName]",
  ])
  private let identityQuery: ChildProcess? = Self.start(["sts", "get-caller-identity", "--query", "Account"])

  func zones() -> [String] { Self.lines(of: zonesQuery).filter { Region.ofZone($0) != nil }.sorted() }

  func accountID() -> String? {
    Self.lines(of: identityQuery).first { $0.utf8.count == 12 && $0.utf8.allSatisfy(\.isASCIIDigit) }
  }

  private static func start(_ arguments: [String]) -> ChildProcess? {
    var request: ProcessRequest = ProcessRequest("aws", arguments + ["--output", "text"])
    // Otherwise the AWS CLI waits for a service that does not exist on a laptop.
    request.environment = ["AWS_EC2_METADATA_DISABLED": "true"]
    return try? ChildProcess(request)
  }

  /// The output lines of a query.
  ///
  /// Empty if the AWS CLI is missing, is not signed in, or doesn't finish within two more seconds.
  private static func lines(of query: ChildProcess?) -> [String] {
    guard let reply: ProcessResult = query?.finish(seconds: 2), reply.isSuccess else { return [] }
    return reply.outputText.bytewise.split(separator: "\n").map(String.init)
  }
}
