import Foundation
import TestSupport
import Testing

/// After an accident in the output directory, `render` names the true cause, and the next run works.
@Suite(.waiting, .enabled(if: canMount, "needs root, to mount a file system and to change the user"))
struct AccidentTests {
  /// Runs a script as root, after another user has rendered `kraft-dev`; `render` runs as that user, and prints its status and errors.
  private func run(_ script: String) throws -> String {
    let scratch = try Scratch()
    try scratch.write(
      """
      cp "$PROGRAM" program && chown -R 65534 .
      change='--set broker.num.partitions=7'
      render() {
        setpriv --reuid 65534 --regid 65534 --clear-groups ./program "${COMMAND-render}" kraft-dev "$@" > log 2>&1
        echo $? $(grep -o "error: [^[]*" log)
      }
      render > /dev/null
      \(script)
      """,
      to: "script"
    )
    let outcome = try scratch.shell("unshare --mount bash script")
    #expect(outcome.errors == "")
    return outcome.output
  }

  @Test(arguments: ["output/kraft-dev", "output/kraft-dev/broker-1"])
  func `a read-only directory is named, and nothing is left behind`(directory: String) throws {
    let output = try run(
      "chmod a-w \(directory); render; render $change; ls -A output; chmod u+w \(directory); render $change"
    )
    #expect(output == "0\n74 error: can't write \(directory): Permission denied\nkraft-dev\n0\n")
  }

  @Test(arguments: ["000 output/kraft-dev", "100 output/kraft-dev"])
  func `an unreadable directory is not taken for a new cluster`(mode: String) throws {
    let output = try run("chmod \(mode); COMMAND=check render")
    #expect(output == "1 error: can't read directory output/kraft-dev: Permission denied\n")
  }

  @Test func `the owner can render after root`() throws {
    #expect(try run("./program render kraft-dev $change &> /dev/null; render; ls -A output") == "0\nkraft-dev\n")
  }

  @Test func `a leftover is removed, or else named, and the user's file in it returns`() throws {
    let output = try run(
      """
      leave() { cp -a output/kraft-dev output/.kraft-dev.new; }
      leave; echo mine > output/.kraft-dev.new/notes; chmod -R a-w output/.kraft-dev.new; render $change; cat output/kraft-dev/notes
      leave; chown -R 0 output/.kraft-dev.new/broker-1; render; grep -o 'sudo.*' log
      """
    )
    #expect(
      output == """
        0
        mine
        74 error: can't remove output/.kraft-dev.new/broker-1/docker-compose.yml: Permission denied
        sudo rm -r output/.kraft-dev.new`

        """
    )
  }

  @Test(arguments: ["mount -t tmpfs -o uid=65534 tmpfs", "mkdir other && chown 65534 other && mount --bind other"])
  func `a mount point is rendered like any directory`(mount: String) throws {
    let output = try run(
      """
      mv output/kraft-dev first; mkdir output/kraft-dev; \(mount) output/kraft-dev; chmod a-w output
      mkdir -m 700 output/kraft-dev/lost+found
      render; diff -r -x lost+found first output/kraft-dev; render $change; render $change --check
      """
    )
    #expect(output == "0\n0\n0\n")
  }

  @Test func `a missing manifest or template is named`() throws {
    let output = try run(
      """
      mv output/kraft-dev/cluster.json .; render; mv cluster.json output/kraft-dev; render
      stack='--delivery cloudformation --set nodes.zones=[us-east-1a]'
      render $stack --not-launched; rm output/kraft-dev/cloudformation.yaml; render $stack
      """
    )
    #expect(
      output == """
        1 error: output/kraft-dev/cluster.json is missing, so changes to the running cluster can't be checked
        0
        0
        1 error: output/kraft-dev lacks the files of `cloudformation` that the previous render wrote

        """
    )
  }

  @Test func `init on a full disk leaves no profile`() throws {
    let output = try run(
      """
      mount -t tmpfs -o size=4k tmpfs profiles; cat /dev/zero > profiles/filler 2> /dev/null
      ./program init shop --dev < /dev/null 2>&1 | grep -o 'No space.*device'; rm profiles/filler; ls profiles
      """
    )
    #expect(output == "No space left on device\n")
  }
}
