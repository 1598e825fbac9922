import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// The manual's CI commands, on a real git repository.
@Suite(.waiting) struct PullRequestTests {
  private let page: MarkdownPage

  init() throws { page = try MarkdownPage("docs/paste.md") }

  private func run(_ script: String, options: String = "--asg") throws -> Outcome {
    let scratch = try Scratch()
    try scratch.write(try page.code("workflow"), to: "workflow.yaml")
    return try scratch.shell(
      """
      . '\(Scratch.checkout.path)/Tests/Slow/CommandTests/Documentation/pull-request.sh'
      launch \(options)
      \(script)
      """
    )
  }

  private static let shorterRetention = #"s/^broker:$/&\n  log.retention.hours: 24/"#

  @Test(arguments: [
    ("", ["nothing changes"]),
    ("$a topics: [invoices]", ["topic invoices: new", "which need no restart"]),
    (
      shorterRetention,
      [
        "would delete records older than 24 hours",
        "brokers 1, 2 and 3: the change to `controller` and `broker` needs a restart",
      ]
    ),
    ("$a instance: {type: m5.xlarge}", ["needs a new instance", "`./output/orders/cluster.sh roll`"]),
    (Self.shorterRetention + "; $a draft: true", ["would delete records older than 24 hours", "needs a restart"]),
    ("s/43200/1440/", ["offsets of an idle consumer group after 24 hours instead of 720 hours"]),
    ("s/days: 7/days: 2/", ["backups would be deleted after 2 days instead of 7"]),
  ])
  func `the job summary names the consequences`(edit: String, phrases: [String]) throws {
    let outcome = try run("commit_edit '\(edit)'; run_workflow")
    #expect(outcome.status == 0, "\(outcome)")
    for phrase in phrases { #expect(outcome.output.contains(phrase), "\(outcome.output)") }
  }

  @Test func `deleting the output doesn't get a destructive change past the job`() throws {
    let outcome = try run("rm -r output; commit_edit 's/^release:.*/release: 7.9.0/'; run_workflow")
    #expect(outcome.status == 1 && outcome.output.contains("error: "), "\(outcome)")
  }

  @Test func `the job fails for files that were not rendered again`() throws {
    let outcome = try run("sed -i '\(Self.shorterRetention)' profiles/orders.yaml; git commit -qam Edit; run_workflow")
    #expect(outcome.status == 1 && outcome.output.contains("would delete records"), "\(outcome)")
  }

  @Test func `the commands for other CI systems print the same, and leave the checkout alone`() throws {
    let outcome = try run(
      """
      commit_edit '\(Self.shorterRetention)'
      git update-ref refs/remotes/origin/main main
      PATH=$top/release/bin:$PATH
      \(try page.code("ci"))
      git diff --exit-code
      """
    )
    #expect(outcome.status == 0 && outcome.errors.contains("would delete records older than 24 hours"), "\(outcome)")
  }

  @Test func `the steps for a merge conflict keep both changes`() throws {
    let outcome = try run(
      """
      commit_edit '\(Self.shorterRetention)'
      git checkout --quiet main; commit_edit 's/^  log.roll.hours: 24/  log.roll.hours: 12/'
      git update-ref refs/remotes/origin/main main; git checkout --quiet change
      if git merge origin/main; then exit 9; fi
      PATH=$top/release/bin:$PATH
      \(try page.code("conflict"))
      for setting in 'RETENTION_HOURS: 24' 'ROLL_HOURS: 12'; do grep -q "$setting" output/orders/broker-1/docker-compose.yml; done
      run_workflow
      """
    )
    #expect(outcome.status == 0 && outcome.output.contains("would delete records"), "\(outcome)")
  }

  @Test(arguments: ["--asg", "--delivery launch-template", "--delivery cloudformation", "--delivery terraform"])
  func `the diff hides the derived files, and no others`(options: String) throws {
    let outcome = try run(
      "git diff --numstat $(git hash-object -t tree /dev/null) | awk '$1 == \"-\" {sub(/.*\\//, \"\"); print}' | sort -u",
      options: options
    )
    #expect(outcome.output == "index.html\nlaunch-template.json\ntopology.svg\nuser-data.gz.base64\n", "\(outcome)")
  }
}
