import Foundation
import TestSupport
import Testing

/// Which files the program reads, and how much of their content it may print.
@Suite(.waiting) struct FileContentTests {
  /// Checks a profile that extends the named file.
  private func check(_ name: String, in scratch: Scratch) throws -> Outcome {
    try scratch.write("cluster: a\nextends: \(name)\n", to: "profiles/a.yaml")
    return try scratch.run(["check", "a"])
  }

  // MARK: Regular files

  @Test(arguments: [
    ("pipe", "named pipe", "mkfifo profiles/pipe"), ("link", "named pipe", "mkfifo p && ln -s ../p profiles/link"),
    ("/dev/zero", "device", "true"), ("/dev/null", "device", "true"), ("/dev/tty", "device", "true"),
    ("zero", "device", "ln -s /dev/zero profiles/zero"),
  ])
  func `a pipe or device as a base is rejected at the extends line`(name: String, kind: String, prepare: String) throws
  {
    let scratch = try Scratch()
    #expect(try scratch.shell(prepare).status == 0)
    let outcome = try check(name, in: scratch)
    #expect(outcome.status == 74)
    let path = name.hasPrefix("/") ? name : "profiles/\(name)"
    #expect(
      outcome.errors == """
        profiles/a.yaml:2:10: error: can't read \(path): it is a \(kind), and only regular files are read [input-output]
          extends: \(name)
                   ^\(String(repeating: "~", count: name.count - 1))

        """
    )
  }

  @Test func `a socket as a base is rejected at the extends line`() throws {
    let scratch = try Scratch()
    let bind = "import socket; socket.socket(socket.AF_UNIX).bind('profiles/s')"
    #expect(try scratch.execute(["/usr/bin/python3", "-c", bind]).status == 0)
    let outcome = try check("s", in: scratch)
    #expect(outcome.status == 74)
    #expect(
      outcome.errors.hasPrefix(
        "profiles/a.yaml:2:10: error: can't read profiles/s: it is a socket, and only regular files are read [input-output]\n"
      )
    )
  }

  @Test func `standard input as a base is rejected, because reading it could block`() throws {
    let scratch = try Scratch()
    try scratch.write("cluster: a\nextends: /dev/stdin\n", to: "profiles/a.yaml")
    let outcome = try scratch.shell("cat profiles/dev.yaml | \"$PROGRAM\" check a")
    #expect(outcome.status == 74)
    #expect(outcome.errors.hasPrefix("profiles/a.yaml:2:10: error: can't read /dev/stdin: it is a named pipe, "))
  }

  @Test func `a compose file as a base doesn't leak its passwords`() throws {
    let scratch = try Scratch()
    try scratch.write("services:\n  db:\n    environment:\n      - PASSWORD=hunter2\n", to: "profiles/compose.yml")
    let outcome = try check("compose.yml", in: scratch)
    #expect(
      outcome.errors.contains("error: `profiles/compose.yml` is not a profile: it is a compose file [not-a-profile]\n")
    )
    #expect(!outcome.errors.contains("hunter2"), "\(outcome.errors)")
  }

  @Test func `the help suggests the path of a profile in the working directory`() throws {
    let scratch = try Scratch()
    try scratch.write("cluster: orders\n", to: "orders.yaml")
    let errors = try scratch.run(["plan", "orders"]).errors
    #expect(errors.contains("help: `orders.yaml` exists; pass it by its path: `./orders.yaml`\n"), "\(errors)")
  }

  @Test func `an oversized file is rejected before it is read`() throws {
    let scratch = try Scratch()
    #expect(try scratch.shell("truncate -s 1T profiles/large.yaml").status == 0)
    let outcome = try check("large.yaml", in: scratch)
    #expect(outcome.status == 74)
    #expect(
      outcome.errors.hasPrefix(
        "profiles/a.yaml:2:10: error: can't read profiles/large.yaml: File too large [input-output]\n"
      )
    )
  }

  @Test(arguments: ["check pipe", "render ./pipe", "compose dev --node 1 --upstream pipe"])
  func `a named pipe on the command line doesn't block`(command: String) throws {
    let scratch = try Scratch()
    let outcome = try scratch.shell("mkfifo pipe profiles/pipe.yaml && \"$PROGRAM\" \(command)")
    #expect(outcome.status == 74)
    #expect(outcome.errors.contains(": it is a named pipe, and only regular files are read [input-output]\n"))
  }

  @Test(arguments: ["check <(cat profiles/dev.yaml)", "check /dev/stdin < profiles/dev.yaml"])
  func `process substitution and redirected standard input are read`(command: String) throws {
    let outcome = try Scratch().execute(["/usr/bin/env", "bash", "-c", "\"$PROGRAM\" \(command)"])
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(arguments: [
    ("mkfifo", "named pipe"), ("ln -s /etc/hostname", "symbolic link"), ("ln -s /dev/zero", "symbolic link"),
  ])
  func `diff doesn't read a pipe or link in place of an output file`(make: String, kind: String) throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "dev"]).status == 0)
    #expect(try scratch.shell("rm output/dev/README.md && \(make) output/dev/README.md").status == 0)
    let outcome = try scratch.run(["diff", "dev"])
    #expect(outcome.status == 74)
    #expect(outcome.output.isEmpty)
    #expect(
      outcome.errors.contains(
        "can't read output/dev/README.md: it is a \(kind), and only regular files are read [input-output]\n"
      )
    )
  }

  @Test func `a named pipe in place of a previous compose file doesn't block`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "dev"]).status == 0)
    let path = "output/dev/broker-1/docker-compose.yml"
    #expect(try scratch.shell("rm \(path) && mkfifo \(path)").status == 0)
    let outcome = try scratch.run(["check", "dev"])
    #expect(outcome.status != 0, "an unreadable file must not count as unchanged")
    #expect(outcome.errors.contains("error: can't read \(path): it is a named pipe, and only regular files are read"))
  }

  // MARK: Files that aren't profiles

  private static let secret = "wJalrXUtnFEMI"

  @Test(arguments: [
    ("[default]\naws_access_key_id = \(secret)\naws_secret_access_key = \(secret)\n", "it has invalid YAML at line 2"),
    ("aws_secret_access_key: \(secret)\n", "it has none of the expected keys"),
    ("apiVersion: v1\nkind: Secret\ndata: {password: \(secret)}\n", "it has unexpected keys"),
    ("{\"auths\": {\"docker.io\": {\"auth\": \"\(secret)\"}}}\n", "it has none of the expected keys"),
    ("- \(secret)\n", "it contains a list instead of YAML keys and values"),
    ("\(secret)\n", "it contains a single value instead of YAML keys and values"),
    ("PASSWORD=\(secret)\n", "it contains a single value instead of YAML keys and values"),
    ("machine a\n  password: \(secret)\n", "it has invalid YAML at line 2"),
    ("-----BEGIN KEY-----\n\(secret): \(secret): \(secret)\n", "it has invalid YAML at line 2"),
    ("password: \(secret)\npassword: \(secret)\n", "it has invalid YAML at line 2"),
    ("cluster: a\n--- \n\(secret): b\n", "it has invalid YAML at line 2"),
    ("", "it is empty"), ("# \(secret)\n", "it is empty"), ("\u{0}\(secret)", "it has invalid YAML at line 1"),
  ])
  func `a base that isn't a profile is rejected without printing its content`(text: String, why: String) throws {
    for name in ["credentials", "secret.yaml"] {
      let scratch = try Scratch()
      try scratch.write(text, to: "profiles/\(name)")
      let outcome = try check(name, in: scratch)
      #expect(outcome.status == 1)
      #expect(
        outcome.errors == """
          profiles/a.yaml:2:10: error: `profiles/\(name)` is not a profile: \(why) [not-a-profile]
            extends: \(name)
                     ^\(String(repeating: "~", count: name.count - 1))
            help: specify a file of keys and values such as `cluster`, `release` and `nodes`

          """
      )
    }
  }

  @Test(arguments: [
    ("cluster: b\nnodse: 1\n", "profiles/base.yaml:2:1: error: unknown key `nodse` [unknown-key]\n  nodse: 1\n"),
    (
      "broker: {a.b: 1}\nnodes: 'a\n",
      "profiles/base.yaml:2:8: error: this quote is never closed [yaml-syntax]\n  nodes: 'a\n"
    ),
    (
      "cluster: b\ncluster: c\n",
      "profiles/base.yaml:2:1: error: duplicate key `cluster` [yaml-duplicate-key]\n"
    ),
    (
      "cluster: b\n---\ncluster: c\n",
      "profiles/base.yaml:2:1: error: a second YAML document starts here [yaml-documents]\n"
    ),
  ])
  func `errors in a base that is a profile are printed with their lines`(text: String, diagnostic: String) throws {
    let scratch = try Scratch()
    try scratch.write(text, to: "profiles/base.yaml")
    let outcome = try check("base.yaml", in: scratch)
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains(diagnostic), "\(outcome.errors)")
  }

  @Test func `an empty base changes nothing`() throws {
    let scratch = try Scratch()
    try scratch.write("{}\n", to: "profiles/base.yaml")
    try scratch.write("extends: base.yaml\n" + (try scratch.read("profiles/dev.yaml")), to: "profiles/a.yaml")
    #expect(try scratch.run(["check", "a"]).status == 0)
  }

  @Test(arguments: ["check", "render", "plan"])
  func `a file with another extension is quoted only if it is a profile`(command: String) throws {
    let scratch = try Scratch()
    try scratch.write("[default]\naws_secret_access_key = \(Self.secret)\n", to: ".aws/credentials")
    let outcome = try scratch.run([command, ".aws/credentials"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors == """
        kafka-cloud-init: error: `.aws/credentials` is not a profile: it has invalid YAML at line 2 [not-a-profile]
          help: specify a file of keys and values such as `cluster`, `release` and `nodes`

        """
    )
    try scratch.write("cluster: a\nnodes: x\n", to: "profile.txt")
    #expect(try scratch.run([command, "./profile.txt"]).errors.contains("./profile.txt:2:8: error: "))
  }

  @Test(arguments: [String.Encoding.utf16LittleEndian, .utf16BigEndian])
  func `a UTF-16 profile with a byte order mark is read`(encoding: String.Encoding) throws {
    let scratch = try Scratch()
    let text = "\u{FEFF}" + (try scratch.read("profiles/kraft-dev.yaml"))
    try scratch.write(try #require(text.data(using: encoding)), to: "saved.yaml")
    #expect(
      try scratch.run(["plan", "saved.yaml", "--json"]).bytes == scratch.run(["plan", "kraft-dev", "--json"]).bytes
    )
  }

  @Test func `a compose file given as a profile gets a single error`() throws {
    let scratch = try Scratch()
    try scratch.write("version: '2'\nservices:\n  broker: {image: 'confluentinc/cp-server:7.4.0'}\n", to: "up.yml")
    #expect(
      try scratch.run(["render", "up.yml"]).errors == """
        kafka-cloud-init: error: `up.yml` is not a profile: it is a compose file [not-a-profile]
          help: specify a profile, and pass this file with `--upstream`

        """
    )
  }

  @Test func `an upstream file with another extension is quoted only if it is a compose file`() throws {
    let scratch = try Scratch()
    try scratch.write("aws_secret_access_key: \(Self.secret)\n", to: ".aws/credentials")
    let outcome = try scratch.run(["compose", "dev", "--node", "1", "--upstream", ".aws/credentials"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        "`.aws/credentials` is not a compose file: it has none of the expected keys [not-a-compose-file]\n"
      )
    )
    #expect(
      outcome.errors.contains("  help: specify a file with `services`, such as a docker-compose.yml of cp-all-in-one\n")
    )
    #expect(!outcome.errors.contains(Self.secret))
  }
}
