import TestSupport
import Testing

extension ClusterScriptTests {
  /// `interrupt` stops a replacement of broker 2 once it has its new instance, and saves the instances in `new`.
  ///
  /// `again` replaces it again, and prints how many of those instances are left.
  private static let interruptedReplacement = """
    interrupt() { instances > old; echo 2 > lab/down; fails cluster replace 2; : > lab/down; instances > new; fails cmp -s old new; }
    again() { cluster replace 2; instances | comm -12 - new | wc -l; }
    """

  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["launch-template", "cloudformation"])
  func `an interrupted replace keeps its new instance, until a command has finished it`(form: String) throws {
    let outcome = try runLaunched(
      """
      \(Self.interruptedReplacement)
      interrupt; again | named resumed
      again | named repeated
      interrupt; cluster launch > /dev/null; again | named 'after launch'
      """,
      form
    )
    outcome.expectResults(["resumed": "3", "repeated": "2", "after launch": "2"])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `an interrupted replace gives up only a new instance that is known to be down, and expires after a day`() throws
  {
    let outcome = try runLaunched(
      """
      \(Self.interruptedReplacement)
      launched() {
        echo "[ \\$2 != describe-instances ] || { \\$real \\"\\$@\\" | sed -E 's/(LaunchTime.: .)[^\\"]*/\\1$(date -u -d "$1 ago" +%FT%TZ)/'; exit; }" > lab/replies
        cluster replace 2 --dry-run | grep -oE 'Resume the replacement|Replace broker 2'
      }
      interrupt
      launched '2 hours' | named up
      echo 2 > lab/down
      launched '10 minutes' | named booting
      launched '2 hours' | named down
      fails cluster replace 2 --yes < /dev/null; instances | diff - new
      fault 'ssm send-command*' 'An error occurred (ThrottlingException)'; launched '2 hours' | named unreachable; rm lab/fail
      : > lab/down
      sed -i 's/^replacing 2 20../replacing 2 2020/' output/shop/launched-in; launched '10 minutes' | named expired
      """
    )
    let (resumed, replaced) = ("Resume the replacement", "Replace broker 2")
    outcome.expectResults([
      "up": resumed, "booting": resumed, "down": replaced, "unreachable": resumed, "expired": replaced,
    ])
  }
}
