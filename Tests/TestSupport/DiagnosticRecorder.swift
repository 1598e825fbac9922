import Diagnostics
import Foundation
import Synchronization
import Testing

/// The text of a diagnostic, as recorded in `Tests/Goldens/findings.txt`.
///
/// Tests expect diagnostics by id and location only. Wording is reviewed in the diff of that file, which `make goldens`
/// regenerates from the diagnostics that the tests compare.
package struct DiagnosticRecorder {
  let message: String
  let help: String?
  let notes: [String]
  private let head: String

  init(_ diagnostic: Diagnostic) {
    message = diagnostic.message
    help = diagnostic.help
    notes = diagnostic.notes.map(\.message)
    head = "\(diagnostic.id.rawValue): \(diagnostic.severity)"
  }

  /// The entry in the file: id, severity and message, then the help, then the notes.
  private var lines: String {
    let more = [help, notes.isEmpty ? nil : "\(Self.note)\(notes.joined(separator: " | "))"].compactMap(\.self)
    return (["\(head): \(message)"] + more.map { "  \($0)" }).map { $0.replacing("\n", with: "\\n") }.joined(
      separator: "\n"
    )
  }

  private static let note = "with: "
  private static let url = Scratch.checkout.appending(path: "Tests/Goldens/findings.txt")
  private static let isWritten = ProcessInfo.processInfo.environment["RENEW_GOLDENS"] != nil
  private static let known = Mutex(entries(of: (try? String(contentsOf: url, encoding: .utf8)) ?? ""))

  private static func entries(of text: String) -> Set<String> {
    var entries: Set<String> = []
    var entry = ""
    for line in text.split(separator: "\n") {
      if !line.hasPrefix("  "), !entry.isEmpty {
        entries.insert(entry)
        entry = ""
      }
      entry += entry.isEmpty ? line : "\n\(line)"
    }
    return entry.isEmpty ? entries : entries.union([entry])
  }

  /// Whether the file has this text.
  ///
  /// During `make goldens`, the text is added instead.
  var isKnown: Bool {
    let text = lines
    return Self.known.withLock { known in
      if !Self.isWritten { return known.contains(text) }
      known.insert(text)
      return Self.savesAtExit
    }
  }

  /// Saving after each new text would sort and write the whole file more than a thousand times.
  private static let savesAtExit = atexit { DiagnosticRecorder.save() } == 0

  private static func save() {
    let text = known.withLock { $0.sorted().joined(separator: "\n") + "\n" }
    try? Data(text.utf8).write(to: url)
  }

  /// Every recorded message and its help, by diagnostic id.
  package static var all: [String: [(message: String, help: String?)]] {
    var all: [String: [(message: String, help: String?)]] = [:]
    for entry in known.withLock({ $0 }).sorted() {
      let lines = entry.split(separator: "\n").map(String.init)
      let parts = lines[0].split(separator: ": ", maxSplits: 2)
      let help = lines.dropFirst().first.map { String($0.dropFirst(2)) }.flatMap { $0.hasPrefix(note) ? nil : $0 }
      all[String(parts[0]), default: []].append((String(parts[2]), help))
    }
    return all
  }
}
