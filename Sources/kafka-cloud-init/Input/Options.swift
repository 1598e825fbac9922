import Catalog
import Arguments
import Bootstrap
import Profile

extension Operand {
  static let profile = Operand("PROFILE", .profile, profileSummary)

  static let profiles = Operand("PROFILE", .profile, count: .oneOrMore, profileSummary)

  private static let profileSummary = "A path, a NAME (short for `profiles/NAME.yaml`), or `-` for standard input"
}

extension Option {
  static let allowZoneChange = Option(
    "allow-zone-change",
    value: Value("IDS", .node),
    "Let these brokers, such as `2` or `2,5`, move to another zone without their data volumes"
  )

  static let check = Option(
    "check",
    "Write nothing; show the differences from the files on disk, and fail if there are any"
  )

  static let color = Choice.color.option

  static let delivery = Choice.delivery.option

  static let encoding = Choice.encoding.option

  static let json = Option("json", "Print JSON")

  static let manualPage = Option("manual-page", "Print the manual page", isHidden: true)

  static let node = Option("node", value: Value("ID", .node), "Broker id of the node to print, if there are several")

  static let notLaunched: Option = Option(
    "not-launched",
    "Allow any change, because no broker has ever run from the files in the output directory"
  )

  static let output = Option(
    "output",
    short: "o",
    value: Value("DIR", .directory, default: "output"),
    "Output directory"
  )

  static let set = Option(
    "set",
    value: Value("PATH=VALUE", .assignment(Kind.Words { Schema.concretePaths })),
    "Override a value of the profile, such as `nodes.count=3`",
    isRepeatable: true
  )

  static let stdout = Option("stdout", "Print the user-data of one node instead of writing files")

  static let strict: Option = Option("strict", "Fail on warnings too")

  static let svg = Option("svg", "Print a diagram of the cluster (SVG)")

  static let upstream = Option(
    "upstream",
    value: Value("FILE", .file),
    "Start from this compose file instead of the release's default"
  )
}

enum ColorChoice: String, CaseIterable {
  case auto
  case always
  case never
}

extension Choice<ColorChoice> {
  static let color = Choice("color", value: "WHEN", default: .auto, "Color the output")
}

extension Choice<DeliveryMethod> {
  static let delivery = Choice("delivery", values: "METHODS", "Delivery methods; overrides `delivery` in the profile")
}

extension Choice<Encoding> {
  static let encoding = Choice(
    "encoding",
    value: "ENCODING",
    "Encoding of the user-data; by default plain, or gzip+base64 if plain text exceeds EC2's size limit"
  )
}
