import Foundation
import TestSupport
import Testing

/// What `help` prints on a terminal.
func helpOnTerminal(_ arguments: String, columns: Int = 80, pager: String = "") throws -> String {
  let outcome = try Scratch().shell(
    "NO_COLOR=1 PAGER='\(pager)' script -qec 'stty cols \(columns); \"$PROGRAM\" help \(arguments)' /dev/null < /dev/null"
  )
  #expect(outcome.status == 0)
  return outcome.output.replacingOccurrences(of: "\r\n", with: "\n")
}
