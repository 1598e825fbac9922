import Arguments
import Catalog
import Platform
import Rendering
import YAML

enum CatalogCommand {
  static let command = Command("catalog", "List the known releases of Confluent Platform", options: [.json])

  static func run(_ invocation: Invocation) throws(FileError) -> ExitStatus {
    if invocation.has(.json) {
      try writeOutput(YAMLNode(.sequence(Release.all.map(\.json))).jsonBytes)
    } else {
      try printOutput(ReleaseLine.all.map(\.text).joined(separator: "\n"))
    }
    return .success
  }
}
