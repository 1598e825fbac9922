import Foundation
import TestSupport
import Testing

/// After an interrupted run, the output directory holds either the complete old version or the complete new one.
@Suite(.waiting) struct InterruptionTests {
  /// The user's own files in the output directory.
  private static let foreign = ["terraform/backend.tf": Data("own".utf8), "notes.txt": Data("notes".utf8)]
  private static let original = "render two/two.yaml --encoding gzip --not-launched"
  /// Two brokers give several kinds of directory and keep it fast, since every system call needs its own run.
  private static let two =
    "extends: ../shipped/prod.yaml\nnodes: {count: 2}\nservices: [zookeeper, broker]\n"
  /// A valid change that removes files and adds a directory.
  ///
  /// Only `--not-launched` loses a user-data file.
  private static let change = "render zone/zone.yaml --not-launched"
  private static let zone = """
    extends: ../two/two.yaml
    route53: {zone_id: Z0123456789ABCDEFGHIJ}

    """

  /// Each profile has its own directory, because `render` also reads the output for each neighbor with the same cluster name.
  private func withProfiles() throws -> Scratch {
    let scratch = try Scratch()
    #expect(try scratch.shell("mv profiles shipped").status == 0)
    try scratch.write(Self.two, to: "two/two.yaml")
    try scratch.write(Self.zone, to: "zone/zone.yaml")
    return scratch
  }

  /// A scratch directory with the file trees of the old and the new version.
  private func rendered() throws -> (scratch: Scratch, old: [String: Data], new: [String: Data]) {
    let scratch = try withProfiles()
    for (command, root) in [(Self.original, "old"), (Self.change, "new")] {
      #expect(try scratch.shell("\"$PROGRAM\" \(command) && mv output \(root)").status == 0)
    }
    for (path, data) in Self.foreign {
      for root in ["old", "new"] { try scratch.write(data, to: "\(root)/prod/\(path)") }
    }
    return (scratch, try scratch.tree("old"), try scratch.tree("new"))
  }

  /// Resets the output to the old version.
  private func restore(_ scratch: Scratch) throws {
    #expect(try scratch.shell("rm -rf output && cp -a old output").status == 0)
  }

  /// Only for injecting errors: with the seccomp filter, which speeds up all other calls, strace 6.1 can't inject
  /// signals.
  private let strace = "strace -f --seccomp-bpf"

  private static let calls = [
    "openat", "mkdir", "write", "close", "linkat", "chmod", "lchown", "renameat2", "unlink", "rmdir",
  ]

  @Test(.enabled(if: canInject, "needs strace and permission to trace"), arguments: calls)
  func `a kill at any system call leaves the old or the new version, and the next run cleans up`(call: String) throws {
    let (scratch, old, new) = try rendered()
    try restore(scratch)
    // The calls before main belong to the dynamic loader.
    for count in stride(from: 1, through: 200, by: call == "openat" || call == "close" ? 5 : 1) {
      let inject = "strace -o /dev/null -e trace=\(call) -e inject=\(call):signal=KILL:when=\(count)"
      let outcome = try scratch.shell("exec \(inject) \"$PROGRAM\" \(Self.change) 2> /dev/null")
      let left = try scratch.tree("output").filter { !$0.key.hasPrefix(".prod.new") }
      #expect(left == old || left == new, "\(call) \(count)")
      let next = try scratch.shell("\"$PROGRAM\" \(Self.original)")
      #expect(next.status == 0, "\(call) \(count): \(next.errors)")
      #expect(try scratch.tree("output") == old, "\(call) \(count)")
      // Once the count exceeds the run's last call, the process is no longer killed.
      if outcome.status == 0 {
        #expect(left == new && count > 1)
        return
      }
    }
    Issue.record("\(call): the run never finished")
  }

  @Test(
    .enabled(if: canInject, "needs strace and permission to trace"),
    arguments: [("write", "ENOSPC"), ("write", "EIO"), ("mkdir", "ENOSPC"), ("mkdir", "EACCES"), ("close", "EDQUOT")]
  )
  func `a failed system call leaves the old version and no temporary files`(call: String, error: String) throws {
    let (scratch, old, new) = try rendered()
    try restore(scratch)
    var failures = 0
    for count in 1...100 {
      // A failed close of a read-only file loses nothing, so the run may succeed.
      let inject = "\(strace) -o log -e trace=\(call) -e inject=\(call):error=\(error):when=\(count)"
      let outcome = try scratch.shell("\(inject) \"$PROGRAM\" \(Self.change)")
      if outcome.errors.contains("error while loading shared libraries") { continue }
      if try scratch.tree("output") == new {
        // The last writes only print the diagnostics and the summary.
        #expect([0, 74].contains(outcome.status), "\(call) \(count)")
        if try !scratch.read("log").contains("INJECTED") { break }
        try restore(scratch)
        continue
      }
      failures += 1
      #expect(outcome.status == 74, "\(call) \(count)")
      #expect(outcome.errors.contains("kafka-cloud-init: error: can't "), "\(call) \(count)")
      #expect(try scratch.tree("output") == old, "\(call) \(count)")
    }
    #expect(failures > 3)
  }

  @Test(
    .enabled(if: canInject, "needs strace and permission to trace"),
    arguments: [("getdents64", "EIO"), ("openat", "EMFILE"), ("unlink", "EIO"), ("rmdir", "EBUSY"), ("rename", "EIO")]
  )
  func `a failed directory operation loses nothing`(call: String, error: String) throws {
    let (scratch, old, new) = try rendered()
    try restore(scratch)
    for count in stride(from: 1, through: 200, by: call == "openat" ? 3 : 1) {
      let inject = "\(strace) -o log -e trace=\(call) -e inject=\(call):error=\(error):when=\(count)"
      let outcome = try scratch.shell("\(inject) \"$PROGRAM\" \(Self.change)")
      if outcome.errors.contains("error while loading shared libraries") { continue }
      // The next run cleans up whatever could not be removed.
      let left = try scratch.tree("output").filter { !$0.key.hasPrefix(".prod.new") }
      #expect(left == new || outcome.status != 0 && left == old, "\(call) \(count)")
      if try !scratch.read("log").contains("INJECTED") { return }
      #expect(try scratch.shell("\"$PROGRAM\" \(Self.original)").status == 0)
      #expect(try scratch.tree("output") == old, "\(call) \(count)")
    }
    Issue.record("\(call): the run never finished")
  }

  @Test(.enabled(if: canMount, "needs root, to mount a file system"), arguments: [0, 16, 40])
  func `a full disk exits with status 74 and leaves the old version intact`(spare: Int) throws {
    let (scratch, old, _) = try rendered()
    let outcome = try scratch.shell(
      """
      unshare --mount bash -c 'mkdir output after && mount -t tmpfs -o size=1m tmpfs output && cp -a old/. output
      head -c \(spare)K /dev/zero > output/spare; cat /dev/zero > output/filler 2> /dev/null; rm output/spare
      "$PROGRAM" \(Self.change); status=$?; rm output/filler; cp -a output/. after; exit $status'
      """
    )
    #expect(outcome.status == 74)
    #expect(outcome.errors.contains(": No space left on device [input-output]\n"))
    #expect(try scratch.tree("after") == old)
  }

  @Test(
    .enabled(if: canInject, "needs strace and permission to trace"),
    arguments: ["renameat2:error=EINVAL", "renameat2:error=EXDEV", "linkat:error=EPERM"]
  )
  func `without atomic exchange or hard links, files are written one by one and the user's are kept`(fault: String)
    throws
  {
    let (scratch, _, new) = try rendered()
    try restore(scratch)
    let call = fault.prefix { $0 != ":" }
    let inject = "\(strace) -o log -e trace=\(call) -e inject=\(fault)"
    #expect(try scratch.shell("\(inject) \"$PROGRAM\" \(Self.change)").status == 0)
    #expect(try scratch.read("log").contains("INJECTED"))
    #expect(try scratch.tree("output") == new)
  }

  @Test func `after a crash, the user's files are restored and temporary files are removed`() throws {
    let (scratch, old, _) = try rendered()
    try restore(scratch)
    try scratch.write("half", to: "output/.prod.new/broker-9/user-data.yaml")
    try scratch.write("half", to: "output/.prod.new/README.md")
    try scratch.write("older", to: "output/.prod.new/notes.txt")
    try scratch.write("kept", to: "output/.prod.new/late.txt")
    _ = try scratch.shell("mkdir output/.prod.new/broker-7")
    #expect(try scratch.shell("\"$PROGRAM\" \(Self.original)").status == 0)
    #expect(try scratch.tree("output") == old.merging(["prod/late.txt": Data("kept".utf8)]) { $1 })
  }

  @Test(arguments: 1...4)
  func `two concurrent runs produce one of the two results`(round: Int) throws {
    let scratch = try withProfiles()
    let commands = [Self.original, Self.change]
    var results: [[String: Data]] = []
    for command in commands {
      #expect(try scratch.shell("\"$PROGRAM\" \(command) --output one/output").status == 0)
      results.append(try scratch.tree("one/output"))
    }
    let script = """
      "$PROGRAM" \(commands[0]) & first=$!
      "$PROGRAM" \(commands[1]) & second=$!
      wait $first && wait $second
      """
    let outcome = try scratch.shell(script)
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(results.contains(try scratch.tree("output")))
  }
}
