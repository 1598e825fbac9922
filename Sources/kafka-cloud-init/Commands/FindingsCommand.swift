import Arguments
import Findings
import Text
import YAML

/// Explains diagnostic ids.
enum FindingsCommand {
  static let command = Command(
    "findings",
    operand: Operand(
      "ID",
      .choice(Kind.Words { Diagnostic.ID.allCases.map(\.rawValue) + formerIDs.keys }),
      count: .optional,
      "The diagnostic id; omit it to list all"
    ),
    "Explain errors and warnings",
    details: "The id is shown in brackets at the end of a diagnostic's first line, and in `check --json`.",
    options: [.json],
    examples: [Example("findings zone-changed", "Explain `zone-changed`")]
  )

  /// Maps diagnostic ids from earlier versions of this program to their current names.
  private static let formerIDs: [String: Diagnostic.ID] = ["node-named-twice": .duplicateID]

  static func run(_ invocation: Invocation) throws(FileError) -> ExitStatus {
    let id = invocation.operands.first.map { formerIDs[$0]?.rawValue ?? $0 }
    let explanations = Explanation.all.filter { id == nil || $0.id == id }
    if invocation.has(.json) {
      try writeOutput(Node(.sequence(explanations.map(\.json))).jsonBytes)
    } else {
      try printOutput(explanations.map(\.text).joined(separator: "\n"))
    }
    return .success
  }
}

/// A row of the table in docs/findings.md.
private struct Explanation {
  let id: String
  let meaning: String
  let remedy: String

  static var all: [Explanation] {
    DiagnosticReference.findings.text.split(at: "\n").compactMap { line in
      guard let row = line.rest(after: "| `") else { return nil }
      let cells = row.split(at: " | ")
      return Explanation(
        id: String(cells[0].before("`")),
        meaning: String(cells[1]),
        remedy: String(cells[2].before(" |"))
      )
    }
  }

  var text: String { "\(id)\n  \(meaning.ends(with: ".") ? "" : "for example: ")\(meaning)\n  \(remedy)\n" }

  var json: Node { ["id": .string(id), "meaning": .string(meaning), "remedy": .string(remedy)] }
}
