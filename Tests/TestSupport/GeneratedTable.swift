import Foundation
import Testing

/// Checks that a page has a Markdown table, which is found by its first line.
///
/// During `make goldens`, the table is written instead.
package func expectTable(_ table: String, inPage path: String) throws {
  let page = Scratch.checkout.appending(path: path)
  var lines = try String(contentsOf: page, encoding: .utf8).components(separatedBy: "\n")
  let rows = table.split(separator: "\n").map(String.init)
  let start = try #require(lines.firstIndex(of: rows[0]))
  let old = lines[start...].prefix { !$0.isEmpty }
  if ProcessInfo.processInfo.environment["RENEW_GOLDENS"] == nil {
    #expect(Array(rows.difference(from: old)) == [], "run `make goldens` to update \(path)")
  } else {
    lines.replaceSubrange(old.indices, with: rows)
    try Data(lines.joined(separator: "\n").utf8).write(to: page, options: .atomic)
  }
}
