package import Findings

/// Test input in which `«…»` marks the location of a diagnostic, and `‹…›` the location of a note.
package struct MarkedText {
  /// The text without the marks, under the name `t.yaml`.
  package let source: Source
  /// The text without the marks.
  package var text: String { String(decoding: source.bytes, as: UTF8.self) }
  /// The locations marked with `«…»`.
  package let places: [Place]
  private let notePlaces: [Place]

  /// Marks must not span lines or nest within a mark of the same kind.
  package init(_ text: String) {
    var bare = ""
    var line = 1
    var column = 1
    var starts: [Character: (line: Int, column: Int)] = [:]
    var places: [Character: [Place]] = [:]
    for character in text.unicodeScalars {
      switch character {
      case "«", "‹":
        starts[Character(character)] = (line, column)
        continue
      case "»", "›":
        let opening: Character = character == "»" ? "«" : "‹"
        guard let start = starts.removeValue(forKey: opening) else { fatalError("\(character) without \(opening)") }
        places[opening, default: []].append(
          Place(line: start.line, column: start.column, length: column - start.column)
        )
        continue
      case "\n":
        line += 1
        column = 1
      default:
        column += 1
      }
      bare.unicodeScalars.append(character)
    }
    source = Source(name: "t.yaml", text: bare)
    self.places = places["«"] ?? []
    notePlaces = places["‹"] ?? []
  }

  /// Assigns the marked locations to the expected diagnostics and their notes, in order.
  ///
  /// Surplus diagnostics get the last location.
  package func findings(_ expected: [Finding]) -> [Finding] {
    var noteIndex = 0
    return expected.enumerated().map { index, finding in
      var finding = finding
      finding.place = index < places.count ? places[index] : places.last
      for note in finding.notes.indices {
        finding.notes[note] = noteIndex < notePlaces.count ? notePlaces[noteIndex] : notePlaces.last
        noteIndex += 1
      }
      return finding
    }
  }
}

/// A location in `t.yaml`.
package struct Place: Equatable, Comparable, CustomStringConvertible {
  let line: Int
  let column: Int
  let length: Int

  package var description: String { "\(line):\(column)+\(length)" }

  package static func < (first: Place, second: Place) -> Bool {
    (first.line, first.column) < (second.line, second.column)
  }
}

/// A diagnostic as tests compare it: by severity, id and locations.
///
/// Its text is checked against `Tests/Goldens/findings.txt`.
package struct Finding: Equatable, CustomStringConvertible {
  package let severity: Diagnostic.Severity
  package let id: String
  var place: Place?
  /// The location of each note; nil for a note about another file.
  var notes: [Place?]
  /// Nil for an expected diagnostic.
  private var text: FindingText?
  package var message: String { text?.message ?? "" }
  package var help: String? { text?.help }

  init(_ finding: Diagnostic) {
    severity = finding.severity
    id = finding.id.rawValue
    place = finding.mark?.place
    notes = finding.notes.map { $0.mark?.place }
    text = FindingText(finding)
  }

  private init(_ severity: Diagnostic.Severity, _ id: String, notes: Int) {
    self.severity = severity
    self.id = id
    self.notes = Array(repeating: nil, count: notes)
  }

  /// Also requires each text to be in `Tests/Goldens/findings.txt`.
  package static func == (first: Finding, second: Finding) -> Bool {
    (first.severity, first.id, first.place) == (second.severity, second.id, second.place) && first.notes == second.notes
      && (first.text?.isKnown ?? true) && (second.text?.isKnown ?? true)
  }

  /// For tests in which the notes refer to another file.
  package var withoutNotes: Finding {
    var finding = self
    finding.notes = []
    return finding
  }

  /// An expected error with this number of notes.
  package static func error(_ id: String, notes: Int = 0) -> Finding { Finding(.error, id, notes: notes) }

  /// An expected warning with this number of notes.
  package static func warning(_ id: String, notes: Int = 0) -> Finding { Finding(.warning, id, notes: notes) }

  /// An expected note.
  package static func note(_ id: String) -> Finding { Finding(.note, id, notes: 0) }

  package var description: String {
    let notes = notes.map { " [\($0?.description ?? "no place")]" }.joined()
    let text = text.map { text in
      let known = text.isKnown ? "" : " [not in Tests/Goldens/findings.txt; run `make goldens`]"
      return ": \(text.message)\(text.help.map { " (\($0))" } ?? "")\(known)"
    }
    return "\(place?.description ?? "no place") \(severity) \(id)\(notes)\(text ?? "")"
  }
}

extension SourceMark {
  package var place: Place { Place(line: line, column: column, length: length) }
}

extension Diagnostics {
  /// The diagnostics, sorted by location.
  package var findings: [Finding] {
    all.map { Finding($0) }.enumerated().sorted { first, second in
      switch (first.element.place, second.element.place) {
      case (let one?, let other?) where one != other: one < other
      case (nil, _?): true
      case (_?, nil): false
      default: first.offset < second.offset
      }
    }.map(\.element)
  }
}
