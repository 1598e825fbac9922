import Foundation
import TestSupport
import Testing

/// How a render treats the existing contents of the output directory.
@Suite(.waiting) struct OutputDirectoryTests {
  /// A directory with `prod` rendered, plus some of the user's own files.
  private func rendered() throws -> Scratch {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "prod"]).status == 0)
    try scratch.write("state", to: "output/prod/terraform.tfstate")
    try scratch.write("nested", to: "output/prod/terraform/.terraform/modules/a.json")
    try scratch.write("notes", to: "output/prod/broker-3/notes.txt")
    try scratch.write("backup", to: "output/prod/broker-x/user-data.yaml")
    try scratch.write("backup", to: "output/prod/broker-03/user-data.yaml")
    let script = """
      cd output/prod && mkdir empty && mkfifo pipe && ln -s /nowhere/at/all broken && ln -s terraform linked
      ln terraform.tfstate hard && chmod 700 terraform && chmod 600 terraform.tfstate && chmod 2750 .
      """
    #expect(try scratch.shell(script).status == 0)
    return scratch
  }

  /// Removes the nodes from the manifest, so that changing them isn't rejected as destructive.
  private func forget(_ scratch: Scratch) throws {
    let script = #"sed -i '/^  "nodes": {/,/^  },/c\  "nodes": {},' output/prod/cluster.json"#
    #expect(try scratch.shell(script).status == 0)
  }

  /// The owner, mode, type, inode and modification time of everything that `find` matches.
  private func facts(_ scratch: Scratch, _ find: String) throws -> [Substring] {
    try scratch.shell("cd output/prod && find \(find) -printf '%P %u:%g %m %y %i %T@ %l\\n' | sort").output
      .split(separator: "\n")
  }

  private static let foreign =
    "terraform terraform.tfstate broker-3/notes.txt broker-x broker-03 empty pipe broken linked hard"

  private static let changes = [
    ["nodes.count=1"], ["nodes.count=5"], ["data.mount=/srv/kafka"], ["nodes.first_id=7"],
  ]

  @Test func `cluster.sh has at most 40 lines, and is the same for every cluster`() throws {
    let scratch = try Scratch()
    let profiles = ["secured-kraft", "no-network"].map { "\(Scratch.checkout.path)/Tests/Goldens/\($0).yaml" }
    try #require(try scratch.run(["render", "quickstart", "prod", "asg"] + profiles).status == 0)
    let scripts = try scratch.tree("output").filter { $0.key.hasSuffix("/cluster.sh") }.values
    #expect(scripts.count == 5 && Set(scripts).count == 1)
    #expect(scripts.allSatisfy { script in script.count { $0 == UInt8(ascii: "\n") } <= 40 })
  }

  @Test(.enabled(if: works("find . -maxdepth 0 -printf ''"), "needs GNU find"), arguments: changes)
  func `the user's own files are left untouched`(change: [String]) throws {
    let scratch = try rendered()
    let before = try facts(scratch, Self.foreign)
    #expect(before.count > 10)
    try forget(scratch)
    #expect(try scratch.run(["render", "prod", "--set"] + change).status == 0)
    #expect(try facts(scratch, Self.foreign) == before)
    #expect(try facts(scratch, ". -maxdepth 0")[0].contains(" 2750 d "))
    #expect(try scratch.names("output") == ["prod"])
  }

  @Test func `a removed broker's directory is deleted unless it holds other files`() throws {
    let scratch = try rendered()
    try forget(scratch)
    #expect(try scratch.run(["render", "prod", "--set", "nodes.count=1"]).status == 0)
    #expect(!scratch.exists("output/prod/broker-2"))
    #expect(try scratch.names("output/prod/broker-3") == ["notes.txt"])
    #expect(try scratch.names("output/prod/broker-1").count == 4)
  }

  @Test(arguments: ["", "touch mine.json"])
  func `a generated file is written into a directory that has no other generated file`(command: String) throws {
    let scratch = try rendered()
    #expect(try scratch.shell("cd output/prod/iam && rm ./* && { \(command)\n:; }").status == 0)
    #expect(try scratch.run(["render", "prod"]).status == 0)
    #expect(scratch.exists("output/prod/iam/operator.json"))
    #expect(scratch.exists("output/prod/iam/mine.json") == !command.isEmpty)
  }

  @Test func `--not-launched deletes the user-data in the previous encoding`() throws {
    let scratch = try Scratch(isAsShipped: true)
    _ = try scratch.run(["render", "quickstart", "--encoding", "gzip"])
    _ = try scratch.run(["render", "quickstart", "--encoding", "base64", "--not-launched"])
    #expect(
      try scratch.names("output/quickstart/broker-1")
        == ["docker-compose.yml", "launch-template.json", "user-data.base64", "user-data.yaml"]
    )
  }

  @Test(.enabled(if: works("find . -maxdepth 0 -printf ''"), "needs GNU find"))
  func `unchanged output is not rewritten`() throws {
    let scratch = try rendered()
    let before = try facts(scratch, ".")
    #expect(try scratch.run(["render", "prod"]).status == 0)
    #expect(try facts(scratch, ".") == before)
  }

  @Test func `other clusters' output is left untouched`() throws {
    let scratch = try rendered()
    let before = try scratch.tree("output/prod")
    _ = try scratch.run(["render", "dev"])
    #expect(try scratch.tree("output/prod") == before)
  }

  @Test(arguments: ["output", "output/prod"])
  func `a symbolic link is followed and kept`(path: String) throws {
    let scratch = try Scratch()
    #expect(
      try scratch.shell("mkdir -p elsewhere \(path) && rmdir \(path) && ln -s \"$PWD/elsewhere\" \(path)").status == 0
    )
    for count in 1...2 {
      #expect(try scratch.run(["render", "prod", "--set", "nodes.count=\(count)"]).status == 0)
    }
    #expect(try scratch.shell("test -L \(path)").status == 0)
    #expect(
      try scratch.names("output/prod") == [
        ".gitattributes", "README.md", "broker-1", "broker-2", "cluster.json", "cluster.sh", "iam", "index.html",
        "operator.json",
        "support.sh",
        "topology.svg", "variables.sh",
      ]
    )
    #expect(try scratch.names("elsewhere").count == (path == "output" ? 1 : 12))
  }

  // MARK: Conflicting paths

  @Test(arguments: [
    ("output", "file", "create directory output: Not a directory"),
    ("output", "link", "create directory output: Not a directory"),
    ("output/prod", "file", "replace output/prod: Not a directory"),
    ("output/prod", "link", "replace output/prod: No such file or directory"),
    ("output/prod/README.md", "folder", "replace output/prod/README.md: Is a directory"),
    ("output/prod/broker-1", "file", "replace output/prod/broker-1: Not a directory"),
    ("output/prod/broker-2", "link", "replace output/prod/broker-2: Not a directory"),
    ("output/prod/broker-3/user-data.yaml", "folder", "replace output/prod/broker-3/user-data.yaml: Is a directory"),
  ])
  func `a conflicting path is reported, and nothing changes`(path: String, thing: String, message: String) throws {
    let scratch = try Scratch()
    if path.contains("prod/") {
      _ = try scratch.run(["render", "prod"])
      try forget(scratch)
    }
    let make = ["file": "echo mine > \(path)", "folder": "mkdir -p \(path)", "link": "ln -s /nowhere \(path)"]
    _ = try scratch.shell("mkdir -p $(dirname \(path)); rm -rf \(path); \(try #require(make[thing]))")
    let before = try scratch.tree("")
    let outcome = try scratch.run(["render", "dev", "prod"])
    #expect(outcome.status == 74)
    #expect(outcome.errors == "kafka-cloud-init: error: can't \(message) [input-output]\n")
    #expect(try scratch.tree("") == before)
  }

  @Test(.enabled(if: canMount, "needs root, to mount a file system"))
  func `a read-only directory exits with status 74`() throws {
    let outcome = try Scratch().shell(
      """
      unshare --mount bash -c 'mkdir output && mount -t tmpfs tmpfs output && "$PROGRAM" render dev 2> /dev/null &&
      mount -o remount,ro output && "$PROGRAM" render dev --set instance.type=m5.xlarge; echo $?; ls -A output'
      """
    )
    #expect(outcome.output.hasSuffix("\n74\ndev\n"))
    #expect(
      outcome.errors.hasSuffix("error: can't create directory output/.dev.new: Read-only file system [input-output]\n")
    )
  }

  @Test(.enabled(if: canInject, "needs strace and permission to trace"), arguments: ["output", "new/output"])
  func `a directory that can't be created exits with status 74 and leaves nothing behind`(directory: String) throws {
    let scratch = try Scratch()
    let inject = "strace -o /dev/null -e inject=mkdir:error=EACCES:when=3"
    let outcome = try scratch.shell("\(inject) \"$PROGRAM\" render dev --output \(directory)")
    #expect(outcome.status == 74)
    #expect(outcome.errors.contains("error: can't create directory \(directory)"))
    #expect(outcome.errors.contains(": Permission denied [input-output]\n"))
    #expect(try scratch.names("") == ["profiles"])
  }

  // MARK: Permissions

  @Test(arguments: [("022", "644", "755"), ("077", "600", "700"), ("002", "664", "775")])
  func `file and directory modes follow the umask`(mask: String, file: String, directory: String) throws {
    let scratch = try Scratch()
    #expect(try scratch.shell("umask \(mask); \"$PROGRAM\" render dev").status == 0)
    let modes = try scratch.shell(
      """
      cd output && find . -type f ! -name cluster.sh -exec stat -c %a {} + | sort -u
      stat -c %a . dev dev/broker-1 dev/cluster.sh | sort -u
      """
    )
    #expect(modes.output == "\(file)\n\(directory)\n")
    // An archive or a checkout can lose the executable bit.
    let again = "chmod 600 output/dev/cluster.sh; \"$PROGRAM\" render dev > /dev/null; test -x output/dev/cluster.sh"
    #expect(try scratch.shell(again).status == 0)
  }
}
