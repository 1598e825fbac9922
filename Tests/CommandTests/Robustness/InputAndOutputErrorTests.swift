import Foundation
import TestSupport
import Testing

@Suite(.waiting) struct InputAndOutputErrorTests {
  @Test(arguments: [
    ("prd", "profile `profiles/prd.yaml` not found", "did you mean `prod`?"),
    (
      "staging", "profile `profiles/staging.yaml` not found",
      "create it with `kafka-cloud-init init`, or pass the path of a profile"
    ),
    ("gone.yaml", "can't read gone.yaml: No such file or directory", nil),
    (
      "profiles", "profile `profiles/profiles.yaml` not found",
      "create it with `kafka-cloud-init init`, or pass the path of a profile"
    ),
    ("profiles/", "can't read profiles/: Is a directory", nil),
    ("profiles/dev.yaml/x", "can't read profiles/dev.yaml/x: Not a directory", nil),
  ])
  func `an unreadable profile exits with status 74 and the reason`(
    profile: String,
    message: String,
    help: String?
  ) throws {
    let outcome = try Scratch().run(["render", profile])
    #expect(outcome.status == 74)
    let id = help == nil ? "input-output" : "no-such-profile"
    #expect(outcome.errors == "kafka-cloud-init: error: \(message) [\(id)]\n" + (help.map { "  help: \($0)\n" } ?? ""))
  }

  @Test(.enabled(if: canInject, "needs strace and permission to trace"))
  func `a profile without read permission exits with status 74`() throws {
    let inject = "strace -o /dev/null -P profiles/dev.yaml -e inject=openat:error=EACCES"
    let outcome = try Scratch().shell("\(inject) \"$PROGRAM\" render dev")
    #expect(outcome.status == 74)
    #expect(
      outcome.errors.hasSuffix(
        "kafka-cloud-init: error: can't read profiles/dev.yaml: Permission denied [input-output]\n"
      )
    )
  }

  @Test func `an unreadable upstream file exits with status 74`() throws {
    let outcome = try Scratch().run(["compose", "dev", "--node", "1", "--upstream", "gone.yml"])
    #expect(outcome.status == 74)
    #expect(
      outcome.errors.contains(
        "kafka-cloud-init: error: can't read gone.yml: No such file or directory [input-output]\n"
      )
    )
  }

  @Test func `an endless device is not read`() throws {
    let outcome = try Scratch().run(["check", "/dev/zero"])
    #expect(outcome.status == 74)
    #expect(
      outcome.errors
        == "kafka-cloud-init: error: can't read /dev/zero: it is a device, and only regular files are read [input-output]\n"
    )
  }

  @Test(
    .enabled(if: FileManager.default.fileExists(atPath: "/dev/full"), "needs Linux's /dev/full"),
    arguments: [
      "--help", "--version", "plan prod", "plan prod --json", "check prod --json", "compose prod --node 1", "catalog",
      "catalog --json", "render prod --check", "render dev --stdout", "diff prod", "completion bash", "render prod",
    ]
  )
  func `a full standard output exits with status 74`(command: String) throws {
    let outcome = try Scratch().shell("\"$PROGRAM\" \(command) > /dev/full")
    #expect(outcome.status == 74)
    #expect(
      outcome.errors.hasSuffix(
        "kafka-cloud-init: error: can't write standard output: No space left on device [input-output]\n"
      )
    )
  }

  @Test func `a closed pipe makes the program exit silently`() throws {
    let outcome = try Scratch().shell(
      "\"$PROGRAM\" schema | head -1; echo ${PIPESTATUS[0]}"
    )
    #expect(outcome.output.hasPrefix("{"))
    #expect(outcome.output.hasSuffix("\n74\n"))
    #expect(outcome.errors.isEmpty)
  }

  @Test func `a closed standard output or input exits with status 74, and no file receives the output`() throws {
    let scratch = try Scratch()
    #expect(try scratch.shell("\"$PROGRAM\" render dev >&-").status == 74)
    #expect(try scratch.shell("\"$PROGRAM\" render dev --check").status == 0)
    #expect(try scratch.shell("\"$PROGRAM\" check - <&-").status == 74)
    #expect(try scratch.shell("\"$PROGRAM\" check dev 2>&-").status == 0)
  }
}

@Suite(.waiting) struct ColorTests {
  private let escape = "\u{1B}["

  @Test(arguments: [
    ([], false), (["--color", "auto"], false), (["--color", "never"], false), (["--color", "always"], true),
  ])
  func `redirected diagnostics are coloured only on request`(options: [String], isColored: Bool) throws {
    let outcome = try Scratch().run(["check", "dev"] + options, environment: ["TERM": "xterm"])
    #expect(outcome.errors.contains(escape) == isColored)
  }

  @Test(arguments: ["check gone", "render dev --output profiles/dev.yaml", "catalog > /dev/full"])
  func `input and output errors respect the colour option`(command: String) throws {
    let script = "script --quiet --return --command '\"$PROGRAM\" --color never \(command)' /dev/null"
    #expect(try Scratch().shell(script, environment: ["TERM": "xterm"]).output.contains(escape) == false)
    #expect(try Scratch().shell("\"$PROGRAM\" --color always \(command)").errors.contains(escape))
  }

  @Test func `NO_COLOR doesn't override --color always`() throws {
    let outcome = try Scratch().run(["check", "dev", "--color=always"], environment: ["NO_COLOR": "1"])
    #expect(outcome.errors.contains(escape))
  }

  @Test(
    .enabled(if: isInstalled("script"), "needs script from util-linux to create a terminal"),
    arguments: [
      ("", ["TERM": "xterm"], true), ("", ["TERM": "xterm", "NO_COLOR": ""], true),
      ("", ["TERM": "xterm", "NO_COLOR": "1"], false), ("", ["TERM": "dumb"], false),
      ("--color never", ["TERM": "xterm"], false), ("--color auto", ["TERM": "xterm"], true),
    ]
  )
  func `a terminal gets colours unless they are disabled`(
    options: String,
    environment: [String: String],
    isColored: Bool
  ) throws {
    let command = "script --quiet --return --command '\"$PROGRAM\" check dev \(options)' /dev/null"
    let outcome = try Scratch().shell(command, environment: environment)
    #expect(outcome.status == 0)
    #expect(outcome.output.contains("has been out of support"))
    #expect(outcome.output.contains(escape) == isColored)
  }

  @Test func `JSON output is never coloured`() throws {
    for command in ["plan", "check"] {
      #expect(try !Scratch().run([command, "dev", "--json", "--color", "always"]).output.contains(escape))
    }
  }
}
