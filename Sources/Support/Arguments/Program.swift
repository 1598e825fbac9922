/// The definition of a command-line interface, which drives the parser, help, shell completion and manual page.
package struct Program: Sendable {
  /// The executable's name.
  package let name: String
  /// The version, without a leading `v`.
  package let version: String
  /// A one-line summary with no final period.
  package let summary: String
  /// A longer description, with empty lines between paragraphs and literals in backticks.
  package let details: String
  /// The commands in the order shown in help; `help` is appended automatically.
  package let commands: [Command]
  /// The manual's pages, which `help` accepts too; one with the name of a command ends in `.md`.
  let pages: [(name: String, title: String)]
  /// The global options; `--help` and `--version` are appended automatically.
  package let options: [Option]
  /// The exit codes, which are the same for all commands.
  package let exitCodes: [ExitCode]
  /// The examples shown in the top-level help.
  package let examples: [Example]

  package init(
    name: String,
    version: String,
    summary: String,
    details: String = "",
    commands: [Command],
    pages: [(name: String, title: String)] = [],
    options: [Option] = [],
    exitCodes: [ExitCode] = [],
    examples: [Example] = []
  ) {
    self.name = name
    self.version = version
    self.summary = summary
    self.details = details
    let names = commands.map(\.name)
    self.pages = pages.map { (names.contains($0.name) ? "\($0.name).md" : $0.name, $0.title) }
    self.commands = commands + [Self.helpCommand(for: names, pages: self.pages.map(\.name))]
    self.options = options + [.help, .version]
    self.exitCodes = exitCodes
    self.examples = examples
  }

  func command(named name: String) -> Command? { commands.first { $0.name == name } }

  private static func helpCommand(for commands: [String], pages: [String]) -> Command {
    let topics = Kind.choice(Kind.Words { commands + pages })
    if pages.isEmpty {
      let operand = Operand(
        "COMMAND",
        topics,
        count: .optional,
        "The command to describe; if omitted, list all commands"
      )
      return Command("help", operand: operand, "Print help for the program or for a command")
    }
    return Command(
      "help",
      operand: Operand("TOPIC [SECTION]", topics, count: .optional, "A command or a page; if omitted, list them all"),
      "Print help for a command, or a page of the manual",
      details: """
        SECTION is some words of a heading or of the text; without a page, all pages are searched. The best match is printed, \
        and the others are listed. On a terminal, the text is wrapped, and shown \
        in `$PAGER` or less. Piped, it is Markdown.
        """
    )
  }

  /// The options that a command accepts, including global and hidden options.
  ///
  /// If `command` is nil, only the global options are returned.
  func options(of command: Command?) -> [Option] { (command?.options ?? []) + options }
}

package struct Command: Sendable, Equatable {
  package let name: String
  /// The positional argument, if the command has one.
  package let operand: Operand?
  /// A one-line summary with no final period.
  package let summary: String
  /// A longer description, with empty lines between paragraphs.
  package let details: String
  /// The options specific to this command.
  package let options: [Option]
  /// Constraints between the options.
  package let rules: [Rule]
  package let examples: [Example]

  package init(
    _ name: String,
    operand: Operand? = nil,
    _ summary: String,
    details: String = "",
    options: [Option] = [],
    rules: [Rule] = [],
    examples: [Example] = []
  ) {
    self.name = name
    self.operand = operand
    self.summary = summary
    self.details = details
    self.options = options
    self.rules = rules
    self.examples = examples
  }
}

/// A constraint between an option and another argument.
package enum Rule: Sendable, Equatable {
  /// The first option requires the second.
  case needs(Option, Option)
  /// The two options can't be used together.
  case excludes(Option, Option)
  /// The command accepts no operand when the option is given.
  case replacesOperand(Option)
}

/// A command-line option, with or without a value.
package struct Option: Sendable, Equatable {
  package struct Value: Sendable, Equatable {
    /// The uppercase placeholder shown in help.
    package let name: String
    package let kind: Kind
    package let `default`: String?

    package init(_ name: String, _ kind: Kind = .text, default: String? = nil) {
      self.name = name
      self.kind = kind
      self.default = `default`
    }
  }

  /// The long name, without its dashes.
  package let name: String
  /// The letter of the short form, if it has one.
  package let short: Character?
  /// The value, or nil for a flag.
  package let value: Value?
  /// A one-line summary with no final period.
  package let summary: String
  /// Whether the option may be given more than once.
  package let isRepeatable: Bool
  /// Whether the option is omitted from help, completion and the manual page.
  package let isHidden: Bool
  /// Names that users may guess; they are rejected with a pointer to this option.
  let synonyms: [String]

  package init(
    _ name: String,
    short: Character? = nil,
    value: Value? = nil,
    _ summary: String,
    isRepeatable: Bool = false,
    isHidden: Bool = false,
    synonyms: [String] = []
  ) {
    self.name = name
    self.short = short
    self.value = value
    self.summary = summary
    self.isRepeatable = isRepeatable
    self.isHidden = isHidden
    self.synonyms = synonyms
  }

  /// The long form with its dashes.
  var dashed: String { "--\(name)" }

  /// The option and its placeholder, as shown in a usage line.
  var usage: String { value.map { "\(dashed) \($0.name)" } ?? dashed }

  static let help = Option("help", short: "h", "Print help")

  static let version = Option("version", "Print the version")
}

/// A positional argument.
package struct Operand: Sendable, Equatable {
  package enum Count: Sendable {
    case optional
    case one
    case oneOrMore
  }

  /// The uppercase placeholder shown in help.
  package let name: String
  package let kind: Kind
  package let count: Count
  /// A one-line summary with no final period.
  package let summary: String

  package init(_ name: String, _ kind: Kind = .text, count: Count = .one, _ summary: String) {
    self.name = name
    self.kind = kind
    self.count = count
    self.summary = summary
  }

  /// The operand as shown in a usage line.
  var usage: String {
    switch count {
    case .optional: "[\(name)]"
    case .one: name
    case .oneOrMore: "\(name)..."
    }
  }
}

/// The kind of a value, which determines how it is validated and completed.
package enum Kind: Sendable, Equatable {
  /// Any text, with no completion.
  case text
  case file
  case directory
  /// A duration, such as `90s`, `15m` or `1h30m`.
  case duration
  /// A size in bytes, such as `500k` or `2m`.
  case amount
  /// Exactly one of these words.
  case choice(Words)
  /// Any text, with these words offered for completion.
  case suggestion(Words)
  /// A comma-separated list of these words.
  case choices([String])
  /// A profile: either the NAME in `profiles/NAME.yaml` or the path of a `.yaml` file.
  case profile
  /// The ID of a node in the profile given on the command line.
  case node
  /// An assignment `KEY=VALUE`; the words are the profile keys to offer for completion.
  case assignment(Words)

  /// A word list that is computed on demand, because most runs never need it.
  package struct Words: Sendable, Equatable, ExpressibleByArrayLiteral {
    package let all: @Sendable () -> [String]

    package init(_ all: @escaping @Sendable () -> [String]) { self.all = all }

    package init(arrayLiteral words: String...) { all = { words } }

    package static func == (one: Self, other: Self) -> Bool { one.all() == other.all() }
  }
}

/// An exit code and its meaning.
package struct ExitCode: Sendable {
  package let code: Int32
  /// A one-line description with no final period.
  package let meaning: String

  package init(_ code: Int32, _ meaning: String) {
    self.code = code
    self.meaning = meaning
  }
}

/// A usage example.
package struct Example: Sendable, Equatable {
  /// The arguments after the program name.
  package let arguments: String
  /// A one-line summary with no final period.
  package let summary: String
  /// Another program that the example runs instead.
  package let program: String?

  package init(_ arguments: String, _ summary: String, program: String? = nil) {
    self.program = program
    self.arguments = arguments
    self.summary = summary
  }
}
