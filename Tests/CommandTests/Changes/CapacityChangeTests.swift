import TestSupport
import Testing

/// The daily capacity of a new cluster, and what a change does to it.
@Suite(.waiting) struct CapacityChangeTests {
  private func running(_ options: String = "") throws -> Scratch {
    let scratch = try Scratch()
    let outcome = try scratch.shell(
      """
      "$PROGRAM" init orders --delivery launch-template --zones us-east-1a,us-east-1b,us-east-1c \(options) &&
        "$PROGRAM" render orders
      """
    )
    try #require(outcome.status == 0, "\(outcome.errors)")
    return scratch
  }

  /// 73.6 GiB hold the retention and one more day: 8 days before, and 31 after.
  @Test func `check, diff and render give the old and the new figure`() throws {
    let scratch = try running()
    let warning = "warning: the cluster's capacity falls from 9.8 GB a day to 2.5 GB a day [capacity-lowered]"
    for command in ["check", "diff", "render"] {
      #expect(try scratch.run([command, "orders", "--set", "broker.log.retention.hours=720"]).errors.contains(warning))
    }
  }

  @Test(arguments: [
    ("broker.log.retention.hours=216", false), ("broker.log.retention.hours=240", true),
    ("broker.log.retention.ms=-1", true), ("broker.log.roll.hours=168", true), ("data.volume.size=200", false),
  ])
  func `only a fall of more than a quarter gets the warning`(setting: String, isWarned: Bool) throws {
    #expect(try running().run(["check", "orders", "--set", setting]).errors.contains("[capacity-lowered]") == isWarned)
  }
}
