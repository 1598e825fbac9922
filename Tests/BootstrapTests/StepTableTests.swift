import Foundation
import TestSupport
import Testing

@testable import Bootstrap

@Suite(.waiting) struct StepTableTests {
  @Test func `the boot page describes each step with the first sentence of its comment`() throws {
    let rows = BootPart.all.filter(\.isStep).map {
      "| `\($0.name)` | \($0.summary.replacing(/\. [A-Z].*/, with: ".")) | \($0.conditionDescription) |\n"
    }
    try expectTable("| Step | What it does | With |\n| --- | --- | --- |\n" + rows.joined(), inPage: "docs/node.md")
  }

  @Test func `each variable is declared for only one file`() {
    for (name, declarations) in Dictionary(grouping: NodeVariable.all, by: \.variable.name) {
      #expect(Set(declarations.map { BootPart.all[$0.part].name }).count == 1, "\(name)")
    }
  }

  @Test func `every with-directive names a part`() throws {
    let lines = try Scratch().shell(
      "cd '\(Scratch.checkout.path)/Sources/Generator/Bootstrap' && grep -rh '# with' Steps Units"
    ).output
    let names = lines.split(separator: "\n").compactMap { $0.firstMatch(of: #/ # with (.*)/#).map { String($0.1) } }
    #expect(!names.isEmpty && Set(names).subtracting(BootPart.all.map(\.name)) == [])
  }
}
