import Foundation
import TestSupport
import Testing

/// Expects a table in Sources/Generator/Catalog/Tables to contain `rows`, or rewrites it during `make tables`.
func expectTable(_ name: String, _ rows: String, sourceLocation: SourceLocation = #_sourceLocation) throws {
  let file = Scratch.checkout.appending(path: "Sources/Generator/Catalog/Tables/\(name).txt")
  if ProcessInfo.processInfo.environment["RENEW_GOLDENS"] != nil {
    try Data(rows.utf8).write(to: file)
  } else {
    #expect(try String(contentsOf: file, encoding: .utf8) == rows, sourceLocation: sourceLocation)
  }
}
