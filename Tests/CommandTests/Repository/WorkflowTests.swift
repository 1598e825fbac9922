import Foundation
import TestSupport
import Testing

/// The CI configuration.
@Suite(.waiting) struct WorkflowTests {
  @Test(.enabled(if: LocalAWS.has("check-jsonschema"), "needs check-jsonschema: Scripts/install-python-tools"))
  func `each GitHub workflow matches the published schema`() throws {
    let directory = Scratch.checkout.appending(path: ".github/workflows")
    let outcome = try Scratch().shell(
      "cd '\(directory.path)' && check-jsonschema --builtin-schema vendor.github-workflows *.yaml",
      environment: LocalAWS.environment
    )
    #expect(outcome.status == 0, "\(outcome.output)\(outcome.errors)")
  }

  @Test(arguments: [
    (#"✔ Test "nothing is skipped" passed after 0.1 seconds."#, true, true),
    (#"➜ Test "a disk is formatted" skipped: "needs root and overlayfs: ""#, false, false),
    (#"➜ Test "the module is valid" skipped: "needs Terraform""#, false, true),
    (#"➜ Suite ToolTests skipped: "needs Terraform""#, false, true),
    (#"➜ Test "terraform needs root" skipped: "needs jq""#, false, false),
    (#"➜ Test "terraform is disabled" skipped."#, false, false),
    ("skipped  late-volume            no Kafka client on this machine", false, false),
    ("skipped  mypy is not installed", false, false),
  ])
  func `a skipped test fails CI unless its reason is on the list`(
    line: String,
    passes: Bool,
    passesOnGitHub: Bool
  ) throws {
    let scratch = try Scratch()
    try scratch.write("\(line)\n", to: "test.log")
    let script = Scratch.checkout.appending(path: "Scripts/check-skips").path
    let list = Scratch.checkout.appending(path: ".github/allowed-skips.txt").path
    #expect(try scratch.execute([script, "test.log"]).status == (passes ? 0 : 1))
    #expect(try scratch.execute([script, "--allow", list, "test.log"]).status == (passesOnGitHub ? 0 : 1))
  }

  @Test func `the tests that need root are summed up in one line`() throws {
    let log = """
      ➜ Suite DiskTests skipped: "needs root"
      ➜ Test "a disk is formatted" skipped: "needs root"
      ➜ Test "the module is valid" skipped: "needs Terraform"
      ➜ Test "a disk is full" skipped: "needs root, to mount a file system"

      """
    let script = Scratch.checkout.appending(path: "Scripts/summarize-tests").path
    #expect(
      try Scratch().execute([script, "test"], input: Data(log.utf8)).output == """
        ➜ Test "the module is valid" skipped: "needs Terraform"
        Skipped 2 tests that need root. To run them with sudo: make test AS_ROOT=1

        """
    )
  }

  @Test func `the summary of a failure includes the error at the end of a quoted log`() throws {
    let log = "✘ Test recorded an issue\n" + String(repeating: "Creating...\n", count: 39) + "Error: it exists\n"
    let script = Scratch.checkout.appending(path: "Scripts/summarize-tests").path
    #expect(try Scratch().execute([script, "test"], input: Data(log.utf8)).output == log)
  }

  @Test func `a missing log fails CI`() throws {
    let script = Scratch.checkout.appending(path: "Scripts/check-skips").path
    #expect(try Scratch().execute([script, "test.log"]).status != 0)
  }

  /// CI would otherwise run all tests of a renamed suite, unnoticed.
  @Test func `every sampled suite exists`() throws {
    let outcome = try Scratch().shell(
      """
      cd "$CHECKOUT/Tests/Slow"
      sed '/^#/d; s/^Slow//' sampled-suites.txt | while IFS=. read -r target suite; do
        grep -rq "struct $suite\\b" "$target" || echo "$target.$suite"
      done
      """,
      environment: ["CHECKOUT": Scratch.checkout.path]
    )
    #expect(outcome == Outcome(status: 0, bytes: Data(), errors: ""))
  }
}
