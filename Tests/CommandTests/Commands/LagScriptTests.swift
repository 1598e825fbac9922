import Foundation
import TestSupport
import Testing

/// `print_lag`, given the output of Kafka 4.3.1's tools.
@Suite(.waiting) struct LagScriptTests {
  private func lag(_ group: String = "", release: String = "8.3.0") throws -> Outcome {
    let sources = Scratch.checkout.appending(path: "Sources").path
    return try Scratch().shell(
      #"""
      RELEASE=\#(release) BOOTSTRAP=broker
      . "$(find '\#(sources)' -name daily-tools.sh)"
      tool() {
        case "$3 ${*:8}" in
          'kafka-share-groups --list') echo mailers ;;
          'kafka-share-groups --describe --group=mailers') printf '\nGROUP TOPIC LAG\nmailers a 4711\n' ;;
          'kafka-streams-groups --list') ;;
          'kafka-consumer-groups --list') echo 'Error: mine' ;;
          *--all-groups | *'--group=Error: mine') printf '\nGROUP TOPIC LAG\nError: mine ErrorLog 3\n' ;;
          *) printf '\nError: Executing consumer group command failed due to Group x not found.\n' ;;
        esac
      }
      print_lag \#(group)
      """#
    )
  }

  @Test(arguments: ["5.3.1", "7.9.0", "8.3.0"])
  func `a group's name is not taken for an error`(_ release: String) throws {
    let outcome = try lag(release: release)
    #expect(outcome.status == 0 && outcome.output.hasSuffix("Error: mine ErrorLog 3\n"))
    #expect(outcome.output.contains("mailers a 4711") == (release == "8.3.0"))
  }

  @Test func `a share group can be named`() throws {
    #expect(try lag("mailers").output == "The share group mailers:\nGROUP TOPIC LAG\nmailers a 4711\n")
  }

  @Test func `an unknown group is an error`() throws {
    let outcome = try lag("x")
    #expect(outcome.status != 0 && outcome.errors.contains("not found"))
  }
}
