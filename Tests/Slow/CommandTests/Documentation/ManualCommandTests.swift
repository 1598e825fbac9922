import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// Runs the shell blocks of README.md and docs/ with bash.
@Suite(.waiting) struct ManualCommandTests {
  @Test(.enabled(if: LocalAWS.shared != nil, "needs the AWS CLI and moto"), arguments: MarkdownPage.paths(with: "sh"))
  func `every command runs`(path: String) throws {
    // PastedLaunchTests and PullRequestTests run the named blocks of that page without stand-ins, and ConfluentFileTests the block `upstream`.
    let commands = try MarkdownPage(path).blocks.filter {
      $0.language == "sh" && (path != "docs/paste.md" || $0.name == nil) && $0.name != "upstream"
    }
    .map(\.text).joined()
    let placeholders = Set(commands.matches(of: #/\$([A-Z][A-Z_]+)/#).map(\.1)).map { ": \"${\($0):=example}\"" }
    let scratch = try Scratch()
    let outcome = try #require(LocalAWS.shared).shell(
      """
      CHECKOUT='\(Scratch.checkout.path)' HOME=$PWD AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount())
      . "$CHECKOUT/Tests/Slow/CommandTests/Documentation/stand-ins.sh"
      kafka-cloud-init \(DocumentationTests.initOrders.joined(separator: " ")) --delivery launch-template --email ops@example.com
      kafka-cloud-init render orders
      . output/orders/variables.sh
      select_broker 1
      STOPPED=i-0 OPERATOR_ROLE=example
      \(placeholders.joined(separator: "\n"))
      \(commands)
      """,
      in: scratch
    )
    let problems = (try? scratch.read("problems")) ?? ""
    #expect(outcome.status == 0 && problems.isEmpty, "\(problems)\(outcome.errors.suffix(1_000))")
  }
}
