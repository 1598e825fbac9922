import Text

/// The result of parsing a command line.
package enum Request: Sendable, Equatable {
  case help(Command?)
  /// `help` with operands that are not the name of a command.
  case manual(Invocation)
  case version
  case run(Invocation)
}

/// A command with its validated arguments.
package struct Invocation: Sendable, Equatable {
  /// The command's index in `Program.commands`.
  package let commandIndex: Int
  /// The operands, in order; `-` stands for standard input or output.
  package let operands: [String]
  /// The values of each option on the command line, by option name.
  ///
  /// A flag has an empty string as its value.
  fileprivate let values: [String: [String]]

  package func has(_ option: Option) -> Bool { values[option.name] != nil }

  /// The option's value, or its default.
  package func value(of option: Option) -> String? { values[option.name]?.last ?? option.value?.default }

  /// All values given for a repeatable option, in order.
  package func values(of option: Option) -> [String] { values[option.name] ?? [] }
}

extension Program {
  /// Parses the arguments after the program name, following GNU and POSIX conventions.
  ///
  /// Options may appear anywhere before `--`, except that a command's options must follow the command. All arguments
  /// after `--help` or `--version` are ignored.
  ///
  /// Two rules are stricter than getopt. First, options can't be abbreviated. Second, a value that starts with a dash
  /// must be written as `--name=-value`. Otherwise an option with a forgotten value would take the next option as its
  /// value.
  ///
  /// - Throws: `UsageError` for the first invalid argument.
  package func parse(_ arguments: [String]) throws(UsageError) -> Request {
    var parser = Parser(program: self, rest: arguments[...])
    return try parser.parse()
  }
}

private struct Parser {
  let program: Program
  var rest: ArraySlice<String>
  var command: Command?
  var operands: [String] = []
  var values: [String: [String]] = [:]

  init(program: Program, rest: ArraySlice<String>) {
    self.program = program
    self.rest = rest
  }

  mutating func parse() throws(UsageError) -> Request {
    var optionsEnded = false
    while let argument = rest.popFirst() {
      if optionsEnded || !argument.bytewise.hasPrefix("-") || argument == "-" {
        try consumeWord(argument)
      } else if argument == "--" {
        optionsEnded = true
      } else if argument.bytewise.hasPrefix("--") {
        try consumeLongOption(argument)
      } else {
        try consumeShortOptions(argument)
      }
      if values[Option.help.name] != nil { return .help(command) }
      if values[Option.version.name] != nil { return .version }
    }
    guard let command, let place = program.commands.firstIndex(where: { $0.name == command.name }) else {
      throw error(.missingCommand)
    }
    let invocation = Invocation(commandIndex: place, operands: operands, values: values)
    let namesNoCommand = operands.count > 1 || operands.contains { program.command(named: $0) == nil }
    if command.name == "help" && !program.pages.isEmpty && namesNoCommand { return .manual(invocation) }
    try checkOperands(of: command)
    for rule in command.rules { try check(rule) }
    if command.name == "help" { return .help(operands.first.flatMap(program.command(named:))) }
    return .run(invocation)
  }

  private func error(_ problem: UsageError.Problem) -> UsageError { UsageError(problem, in: command) }

  private mutating func consumeWord(_ word: String) throws(UsageError) {
    if command != nil {
      operands.append(word)
    } else if let found = program.command(named: word) {
      command = found
    } else {
      throw error(.unknownCommand(word))
    }
  }

  private mutating func consumeLongOption(_ argument: String) throws(UsageError) {
    let parts = argument.bytewise.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
    guard let option = program.options(of: command).first(where: { $0.dashed == parts[0] }) else {
      throw error(.unknownOption(parts[0], argument: parts[0]))
    }
    try consume(option, attached: parts.count > 1 ? parts[1] : nil)
  }

  private mutating func consumeShortOptions(_ argument: String) throws(UsageError) {
    var letters = argument.dropFirst()
    while let letter = letters.popFirst() {
      guard let option = program.options(of: command).first(where: { $0.short == letter }) else {
        throw error(.unknownOption("-\(letter)", argument: argument))
      }
      let value = option.value == nil || letters.isEmpty ? nil : String(letters)
      try consume(option, attached: value)
      if value != nil { return }
    }
  }

  private mutating func consume(_ option: Option, attached: String?) throws(UsageError) {
    var text = attached
    if let value = option.value {
      if text == nil, let next = rest.first, next == "-" || !next.bytewise.hasPrefix("-") {
        text = rest.removeFirst()
      }
      // Treat an empty value as missing: it almost always comes from an unset variable in a script.
      guard let text, !text.isEmpty else { throw error(.missingValue(option)) }
      try check(text, as: value.kind, of: option.dashed)
    } else if attached != nil {
      throw error(.unexpectedValue(option))
    }
    guard option.isRepeatable || values[option.name] == nil else { throw error(.repeated(option)) }
    values[option.name, default: []].append(text ?? "")
  }

  private func check(_ text: String, as kind: Kind, of owner: String) throws(UsageError) {
    if kind == .amount && bytes(in: text) == nil { throw error(.invalidAmount(text, of: owner)) }
    if kind == .duration && seconds(in: text) == nil { throw error(.invalidDuration(text, of: owner)) }
    let (items, choices) =
      switch kind {
      case .choice(let choices): ([text], choices.all())
      case .choices(let choices): (items(of: text), choices)
      case .text, .suggestion, .file, .directory, .duration, .amount, .profile, .node, .assignment:
        ([String](), [String]())
      }
    for item in items where !choices.contains(item) {
      throw error(.invalidValue(item, of: owner, choices: choices))
    }
  }

  private func checkOperands(of command: Command) throws(UsageError) {
    let isReplaced = command.rules.contains {
      if case .replacesOperand(let option) = $0 { values[option.name] != nil } else { false }
    }
    guard let operand = command.operand, !isReplaced else {
      if let first = operands.first { throw error(.extraOperand(first)) }
      return
    }
    if operands.isEmpty && operand.count != .optional { throw error(.missingOperand(operand)) }
    if operands.count > 1 && operand.count != .oneOrMore { throw error(.extraOperand(operands[1])) }
    for text in operands { try check(text, as: operand.kind, of: operand.name) }
  }

  private func check(_ rule: Rule) throws(UsageError) {
    func has(_ option: Option) -> Bool { values[option.name] != nil }
    switch rule {
    case .needs(let option, let other):
      if has(option) && !has(other) { throw error(.needs(option, other)) }
    case .excludes(let option, let other):
      if has(option) && has(other) { throw error(.excludes(option, other)) }
    case .replacesOperand: break
    }
  }
}
