import Text

extension Program {
  /// The `--help` text for a command, or for the program if `command` is nil.
  ///
  /// The text is wrapped at 80 columns and ends with a line feed.
  package func help(for command: Command?) -> String {
    var sections = ["Usage: \(usage(of: command))", wrapped(command?.summary ?? summary, width: helpWidth)]
    sections += paragraphs(command?.details ?? details).map { wrapped($0, width: helpWidth) }
    if let operand = command?.operand {
      sections.append(section("Arguments", [(operand.name, operand.description)]))
    }
    if command == nil {
      sections.append(section("Commands", commands.map { ($0.name, $0.summary) }))
    }
    if !pages.isEmpty && [nil, "help"].contains(command?.name) {
      sections.append(section("Pages for `help PAGE [SECTION]`", pages.map { ($0.name, $0.title) }))
    }
    let own = command?.visibleOptions ?? []
    if !own.isEmpty {
      sections.append(section("Options", own.map { ($0.label, description(of: $0, in: command)) }))
    }
    sections.append(
      section(
        command == nil ? "Options" : "Global options",
        options.map { ($0.label, description(of: $0, in: command)) }
      )
    )
    if !exitCodes.isEmpty {
      sections.append(section("Exit codes", exitCodes.map { (String($0.code), $0.meaning) }))
    }
    let examples = command?.examples ?? examples
    if !examples.isEmpty {
      sections.append(
        "Examples:\n"
          + examples.map { "  # \($0.summary)\n  \($0.program ?? name) \($0.arguments)" }.joined(separator: "\n")
      )
    }
    return sections.joined(separator: "\n\n") + "\n"
  }

  /// The usage line of a command, or of the program.
  func usage(of command: Command?) -> String {
    guard let command else { return "\(name) COMMAND [OPTION]..." }
    return ([name, command.name, command.operand?.usage].compactMap { $0 } + ["[OPTION]..."])
      .joined(separator: " ")
  }

  /// An option's summary, followed by its choices, default and constraints.
  func description(of option: Option, in command: Command?) -> String {
    var notes: [String] = []
    switch option.value?.kind {
    case .choice(let choices): notes.append(shortList(choices.all()))
    case .choices(let choices): notes.append("comma-separated: \(choices.joined(separator: ", "))")
    default: break
    }
    if let fallback = option.value?.default { notes.append("default: \(fallback)") }
    if option.isRepeatable { notes.append("repeatable") }
    for rule in command?.rules ?? [] {
      switch rule {
      case .needs(option, let other): notes.append("requires `\(other.dashed)`")
      case .excludes(option, let other), .excludes(let other, option): notes.append("conflicts with `\(other.dashed)`")
      default: break
      }
    }
    return notes.isEmpty ? option.summary : "\(option.summary) (\(notes.joined(separator: "; ")))"
  }
}

extension Command {
  /// The options shown in help.
  var visibleOptions: [Option] { options.filter { !$0.isHidden } }
}

extension Operand {
  /// The operand's summary, followed by its choices.
  var description: String {
    if case .choice(let choices) = kind { "\(summary) (\(shortList(choices.all())))" } else { summary }
  }
}

extension Option {
  /// The option's label in help, padded so that the long forms line up.
  fileprivate var label: String { (short.map { "-\($0), " } ?? "    ") + usage }
}

private let helpWidth = 80

/// Lists the choices for help text and error messages.
///
/// If there are more than 12, lists only the first three. Shell completion still offers them all.
func shortList(_ choices: [String]) -> String {
  formattedList(choices.count > 12 ? choices.prefix(3) + ["one of \(choices.count - 3) others"] : choices, "or")
}

/// Splits text into paragraphs at empty lines.
func paragraphs(_ text: String) -> [String] {
  text.bytewise.split(separator: "\n\n").map(String.init)
}

private func section(_ title: String, _ rows: [(label: String, text: String)]) -> String {
  let column = 2 + min(rows.map(\.label.count).max() ?? 0, 24) + 2
  let lines = rows.map { row in
    let label = "  " + row.label
    // If the label is too long for its column, start the description on the next line.
    let gap =
      label.count + 2 > column
      ? "\n" + String(repeating: " ", count: column)
      : String(repeating: " ", count: column - label.count)
    return label + gap + wrapped(row.text, width: helpWidth - column, indentation: column)
  }
  return "\(title):\n" + lines.joined(separator: "\n")
}
