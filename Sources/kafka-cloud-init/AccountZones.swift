import Catalog
import Text
import Verification

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Looks up the Availability Zones of the AWS CLI's region in the background, while `init` prompts for other values.
struct AccountZones {
  private var programs: Programs?

  init() {
    // Otherwise the CLI waits for the instance metadata service, which does not exist on a laptop.
    unsafe setenv("AWS_EC2_METADATA_DISABLED", "true", 1)
    programs = Programs(
      starting: .aws,
      [
        "ec2", "describe-availability-zones", "--filters", "Name=zone-type,Values=availability-zone",
        "Name=state,Values=available", "--query", "AvailabilityZones[].[ZoneName]", "--output", "text",
      ]
    )
  }

  /// The sorted zones; empty if the CLI is missing, is not signed in, or needs more than two further seconds.
  mutating func answer() -> [String] {
    guard let reply = programs?.reply(timeout: 2), reply.status == 0 else { return [] }
    return String(decoding: reply.output, as: UTF8.self).split(at: "\n").map(String.init)
      .filter { Region.ofZone($0) != nil }.sorted()
  }
}
