import Findings

extension Diagnostics {
  /// Appends the diagnostics as a JSON array of objects, with null for absent fields.
  package func appendJSON(to output: inout [UInt8]) {
    Node(.sequence(all.map(\.node))).appendJSON(to: &output)
  }
}

extension Diagnostic {
  fileprivate var node: Node {
    .mapping(
      [("severity", .string(severity.rawValue)), ("id", .string(id.rawValue)), ("message", .string(message))]
        + place(mark) + [("help", help.map(Node.string) ?? .null), ("notes", .sequence(notes.map(\.node)))]
    )
  }
}

extension Diagnostic.Note {
  fileprivate var node: Node { .mapping([("message", .string(message))] + place(mark)) }
}

private func place(_ mark: SourceMark?) -> [(String, Node)] {
  [
    ("file", (mark?.source.name).map(Node.string) ?? .null), ("line", (mark?.line).map(Node.integer) ?? .null),
    ("column", (mark?.column).map(Node.integer) ?? .null), ("length", (mark?.length).map(Node.integer) ?? .null),
  ]
}
