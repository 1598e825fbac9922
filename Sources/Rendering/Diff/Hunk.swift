import Text

/// A run of changed lines with their context, as in a unified diff.
struct Hunk {
  enum LineKind: String {
    case kept = " "
    case removed = "-"
    case added = "+"
  }

  /// The YAML or JSON keys that enclose the first change, such as `services: broker: environment`; may be empty.
  let keys: String
  /// The line number of the first change.
  let line: Int
  /// The lines of the hunk, without line feeds.
  let lines: [(kind: LineKind, text: ArraySlice<UInt8>)]

  /// The fingerprints of this hunk, used to recognize the same change in other files.
  ///
  /// A fingerprint consists of the enclosing YAML keys and the changed lines, without indentation. A hunk in a broker's
  /// file gets a second fingerprint, in which `{id}` replaces the broker id.
  func changes(of broker: Int?) -> [[[UInt8]]] {
    let changed = lines.filter { $0.kind != .kept }.map { kind, text in
      Array(kind.rawValue.utf8) + text.withoutIndentation
    }
    let texts = [Array(keys.utf8)] + changed
    return broker.map { id in [texts, texts.map { $0.replacingNumber(Array(String(id).utf8), with: "{id}") }] } ?? [
      texts
    ]
  }
}

/// The differences between two versions of a text, with up to three lines of context.
func hunks(from old: [UInt8], to new: [UInt8]) -> [Hunk] {
  let lines = script(from: split(old), to: split(new))
  let context = 3
  var ranges: [Range<Int>] = []
  for index in lines.indices where lines[index].kind != .kept {
    let range = max(0, index - context)..<min(lines.count, index + context + 1)
    if let last = ranges.last, range.lowerBound <= last.upperBound {
      ranges[ranges.count - 1] = last.lowerBound..<range.upperBound
    } else {
      ranges.append(range)
    }
  }
  return ranges.map { range in
    let first = lines[range].firstIndex { $0.kind != .kept } ?? range.lowerBound
    return Hunk(
      keys: keys(above: first, in: lines),
      line: lines[..<first].count { $0.kind != .removed } + 1,
      lines: Array(lines[range])
    )
  }
}

private typealias Line = (kind: Hunk.LineKind, text: ArraySlice<UInt8>)

/// Splits text into lines, ignoring the final line feed.
private func split(_ bytes: [UInt8]) -> [ArraySlice<UInt8>] {
  bytes.normalizedText.lines.dropLast()
}

/// The edit script: every line of both versions, marked as kept, removed or added.
private func script(from before: [ArraySlice<UInt8>], to after: [ArraySlice<UInt8>]) -> [Line] {
  var removals = Set<Int>()
  var insertions = Set<Int>()
  for step in after.difference(from: before) {
    switch step {
    case .remove(let offset, _, _): removals.insert(offset)
    case .insert(let offset, _, _): insertions.insert(offset)
    }
  }
  var script: [Line] = []
  var oldIndex = 0
  var newIndex = 0
  while oldIndex < before.count || newIndex < after.count {
    if removals.contains(oldIndex) {
      script.append((.removed, before[oldIndex]))
      oldIndex += 1
    } else if insertions.contains(newIndex) {
      script.append((.added, after[newIndex]))
      newIndex += 1
    } else {
      script.append((.kept, before[oldIndex]))
      oldIndex += 1
      newIndex += 1
    }
  }
  return script
}

/// The YAML or JSON keys that enclose a line, found by indentation.
private func keys(above index: Int, in lines: [Line]) -> String {
  func indentation(_ line: Line) -> Int { line.text.prefix { $0 == UInt8(ascii: " ") }.count }
  var keys: [String] = []
  var margin = indentation(lines[index])
  for line in lines[..<index].reversed() where margin > 0 {
    if line.text.isEmpty || indentation(line) >= margin { continue }
    margin = indentation(line)
    let text = String(decoding: line.text.dropFirst(margin), as: UTF8.self).bytewise.replacing("\"", with: "")
    if text.bytewise.contains(":") {
      keys.insert(String((text.removingPrefix("- ") ?? text[...]).prefix(before: ":")), at: 0)
    }
  }
  return keys.joined(separator: ": ")
}

extension [UInt8] {
  /// Replaces a number, except where it is part of a longer number.
  fileprivate func replacingNumber(_ number: [UInt8], with replacement: String) -> [UInt8] {
    var result: [UInt8] = []
    var rest = self[...]
    while let start = rest.firstIndex(where: \.isASCIIDigit) {
      result += rest[..<start]
      let digits = rest[start...].prefix(while: \.isASCIIDigit)
      result += digits.elementsEqual(number) ? Array(replacement.utf8)[...] : digits
      rest = rest[digits.endIndex...]
    }
    return result + rest
  }
}
