import Foundation
import TestSupport
import Testing

/// The completions for each command line, both from the program and through every shell.
@Suite(.waiting) struct CompletionTests {
  private static let shells = ["bash", "zsh", "fish"]

  /// Command lines with the completions of their last word.
  private static let cases: [(line: String, offered: [String])] = [
    ("com", ["completion", "compose"]), ("--co", ["--color"]), ("--color ", ["always", "auto", "never"]),
    ("--color never com", ["completion", "compose"]), ("help ch", ["change", "check"]),
    ("completion ", ["bash", "fish", "zsh"]), ("completion --m", []), ("completion bash ", []), ("catalog ", []),
    ("gone ", []),
    (
      "render ",
      [
        "a folder/", "asg", "dev", "kraft-dev", "kraft-prod", "other.yaml", "prod", "profiles/", "quickstart",
        "x$(touch ran)`touch ran`",
      ]
    ),
    ("render dev p", ["prod", "profiles/"]), ("render profiles/d", ["profiles/dev.yaml"]),
    ("render --s", ["--set", "--stdout", "--strict"]), ("render --stdout --set a=1 --s", ["--set", "--strict"]),
    ("render -- --c", []),
    ("render --encoding g", ["gzip", "gzip+base64"]),
    ("render --encoding=g", ["--encoding=gzip", "--encoding=gzip+base64"]),
    ("render --output=p", ["--output=profiles/"]), ("render -o p", ["profiles/"]),
    ("render --upstream o", ["other.txt", "other.yaml"]), ("render --upstream ~/o", ["~/other.txt", "~/other.yaml"]),
    ("render --upstream .h", [".hidden"]),
    ("render --set nodes.c", ["nodes.count="]), ("render --set=nodes.c", ["--set=nodes.count="]),
    ("render --set release=8.4", ["release=8.4.0", "release=8.4.1"]),
    ("render --set=lifecycle_hook=t", ["--set=lifecycle_hook=true"]),
    ("render --set instance.type=m5.l", ["instance.type=m5.large"]),
    ("render --set nodes[2].instance_type=m5.l", ["nodes[2].instance_type=m5.large"]),
    ("render --set listeners[0].protocol=SASL_S", ["listeners[0].protocol=SASL_SSL"]),
    ("render --set broker.log.retention.h", ["broker.log.retention.hours="]), ("render --set cluster=", []),
    ("compose dev ", []), ("compose prod --node ", ["1", "2", "3"]),
    ("compose prod --node=", ["--node=1", "--node=2", "--node=3"]),
    ("compose --set cluster=x --color=never prod --node ", ["1", "2", "3"]), ("compose unknown --node ", []),
    ("render prod --delivery te", ["terraform"]),
    ("render prod --delivery terraform,l", ["terraform,launch-template"]), ("render prod --delivery=terraform,t", []),
    ("init --release 8.4", ["8.4.0", "8.4.1"]), ("findings zone-", ["zone-changed", "zone-quorum"]),
  ]

  private func scratch() throws -> Scratch {
    let scratch = try Scratch()
    for path in [
      "profiles/no.txt", "profiles/x$(touch ran)`touch ran`.yaml", "other.yaml", "other.txt", ".hidden", "a folder/x",
    ] {
      try scratch.write("", to: path)
    }
    return scratch
  }

  @Test func `the completions match the last word`() throws {
    let scratch = try scratch()
    for (line, offered) in Self.cases {
      let outcome = try scratch.run(
        ["complete"] + line.split(separator: " ", omittingEmptySubsequences: false).map(String.init)
      )
      let words = outcome.output.split(separator: "\n").map { String($0.prefix { $0 != "\t" }) }
      #expect(words.sorted() == offered, "\(line)")
    }
  }

  /// zsh would treat such a bracket as the start of an array subscript.
  @Test func `a list item is completed inside brackets`() throws {
    #expect(try Scratch().run(["complete", "render", "--set", "delivery=[t"]).output == "delivery=[terraform]\n")
  }

  @Test func `a completion includes its description`() throws {
    #expect(
      try Scratch().run(["complete", "cat"]).output == "catalog\tList the known releases of Confluent Platform\n"
    )
  }

  @Test(.enabled(if: shells.allSatisfy(isInstalled), "bash, zsh or fish is not installed"), arguments: shells)
  func `every shell offers the program's completions`(shell: String) throws {
    let scratch = try scratch()
    // Use one shell for all lines, because starting it takes longer than completing a line.
    let offers = try offers(of: shell, in: scratch).components(separatedBy: "\(Self.separator)\n").dropLast()
    #expect(offers.count == Self.cases.count)
    for (output, (line, offered)) in zip(offers, Self.cases) {
      let found = Set(output.split(separator: "\n").map { String($0.prefix { $0 != "\t" }) })
      #expect(found == Set(offered.map { shell == "bash" ? inBash($0, line: line) : $0 }), "\(line)")
    }
    #expect(!scratch.exists("ran"))
  }

  /// bash replaces only the text after the last `=`, and inserts it without quoting.
  private func inBash(_ word: String, line: String) -> String {
    var word = word
    let typed = line.split(separator: " ").last ?? ""
    if !line.hasSuffix(" "), let sign = typed.lastIndex(of: "=") { word.removeFirst(typed[...sign].count) }
    return word == "a folder/" ? #"a\ folder/"# : word.hasPrefix("x$") ? #"x\$\(touch\ ran\)\`touch\ ran\`"# : word
  }

  @Test(.enabled(if: isInstalled("shellcheck"), "shellcheck is not installed"))
  func `the bash completion script passes shellcheck`() throws {
    let script = "\"$PROGRAM\" completion bash | shellcheck --shell=bash -"
    #expect(try Scratch().shell(script) == Outcome(status: 0, bytes: Data(), errors: ""))
  }

  @Test func `prints the manual page`() throws {
    #expect(try Scratch().run(["completion", "--manual-page"]).output.hasPrefix(".TH KAFKA-CLOUD-INIT 1 "))
  }

  @Test(.enabled(if: isInstalled("mandoc"), "mandoc is not installed"))
  func `mandoc reads the manual page without a warning`() throws {
    let scratch = try Scratch()
    try scratch.write(scratch.run(["completion", "--manual-page"]).output, to: "page.1")
    #expect(try scratch.shell("mandoc -T lint -W warning page.1") == Outcome(status: 0, bytes: Data(), errors: ""))
  }

  // MARK: The shells

  /// Marks the end of one line's completions.
  private static let separator = "\u{1E}"

  /// A shell's completions for every line, each list followed by the separator.
  private func offers(of shell: String, in scratch: Scratch) throws -> String {
    let directory = try TemporaryDirectory()
    try directory.write("#!/bin/sh\nexec '\(Scratch.program)' \"$@\"\n", to: "kafka-cloud-init", isExecutable: true)
    let path = "\(directory.url.path):\(ProcessInfo.processInfo.environment["PATH"] ?? "")"
    let script = try scratch.run(["completion", shell]).output
    try directory.write(script, to: "_kafka-cloud-init")
    let lines = Self.cases.map { "kafka-cloud-init " + $0.line }
    func run(_ command: [String]) throws -> Outcome {
      try scratch.execute(["/usr/bin/env"] + command, environment: ["PATH": path, "SCRIPTS": directory.url.path])
    }
    switch shell {
    case "fish":
      let driver =
        "source $SCRIPTS/_kafka-cloud-init; for line in $argv; complete -C $line; echo \(Self.separator); end"
      return try run(["fish", "--no-config", "-c", driver] + lines).output
    case "bash":
      return try run(["bash", "--norc", "-c", Self.bashDriver, "bash"] + lines.flatMap(readlineWords)).output
    default:
      try directory.write(Self.zshDriver, to: ".zshrc")
      try directory.write(lines.joined(separator: "\n"), to: ".lines")
      try directory.write("", to: ".offered")
      let drive = "zmodload zsh/zpty; zpty shell 'ZDOTDIR=$SCRIPTS zsh -d -i'; while zpty -r shell; do :; done"
      let terminal = try run(["zsh", "-f", "-c", drive])
      #expect(!(terminal.output + terminal.errors).contains("_kafka"), "the completion script printed an error")
      return try directory.read(".offered")
    }
  }

  /// Splits a line into words as readline does, which also splits at `=`.
  private func readlineWords(_ line: String) -> [String] {
    var words = [""]
    for character in line {
      switch character {
      case " ": words.append("")
      case "=": words += ["=", ""]
      default: words[words.count - 1].append(character)
      }
    }
    return words + [Self.separator]
  }

  private static let bashDriver = """
    source "$SCRIPTS/_kafka-cloud-init"
    COMP_WORDS=()
    for word; do
      if [ "$word" != \(separator) ]; then COMP_WORDS+=("$word"); continue; fi
      COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
      unset COMPREPLY
      _kafka_cloud_init kafka-cloud-init
      printf '%s\\n' "${COMPREPLY[@]}" "$word"
      COMP_WORDS=()
    done
    """

  /// Completes the lines in an interactive zsh on a pseudo-terminal, and logs every completion that is added.
  private static let zshDriver = """
    fpath=($SCRIPTS $fpath)
    autoload -Uz compinit && compinit -u -D
    compadd() {
      local -a found
      if [[ -z ${(M)@:#-[ADO]} ]]; then
        builtin compadd -O found "$@"
        print -rl -- $found >> $SCRIPTS/.offered
      fi
      builtin compadd "$@"
    }
    capture() {
      local line
      for line in "${(@f)$(<$SCRIPTS/.lines)}"; do
        BUFFER=$line
        CURSOR=$#BUFFER
        zle list-choices
        print \(separator) >> $SCRIPTS/.offered
      done
      exit
    }
    zle -N zle-line-init capture
    """
}
