import Diagnostics
import Text
import CLibYAML

extension Parser {
  /// Translates libyaml's error into a message for users who don't know YAML's grammar.
  var syntaxError: Diagnostic {
    let mark = unsafe parser.pointee.problem_mark
    let here = location(from: mark, to: mark)
    let failure = Failure(
      problem: unsafe parser.pointee.problem.map { unsafe String(cString: $0) } ?? "invalid YAML",
      mark: mark,
      here: here,
      context: unsafe parser.pointee.context == nil ? nil : location(from: parser.pointee.context_mark),
      line: source.line(here.line)?.unicodeScalars ?? String.UnicodeScalarView()
    )
    let mistake = strayText(near: failure) ?? earlierMistake(causing: failure) ?? mistake(at: failure)
    return mistake.diagnostic(at: here, context: failure.context)
  }

  /// What libyaml reports.
  private struct Failure {
    let problem: String
    let mark: yaml_mark_t
    let here: SourceRange
    /// The start of the construct that was being read.
    let context: SourceRange?
    let line: String.UnicodeScalarView

    var character: Unicode.Scalar? { line.dropFirst(mark.column).first }
    var followsText: Bool { line.prefix(mark.column).contains { $0.value != 0x20 } }
    var followsColon: Bool { line.prefix(mark.column).contains { $0.value == 0x3A } }
  }

  private func place(_ line: Int, _ column: Int) -> SourceRange {
    SourceRange(source: source, line: line, column: column)
  }

  /// Finds what an editor or git has left, which can cause any of libyaml's errors.
  private func strayText(near failure: Failure) -> SyntaxMistake? {
    let line = failure.here.line
    if failure.character == "\t" { return .tab }
    if let text = source.line(line), text.bytewise.contains(":\u{A0}") {
      return .separator(.noBreakSpace, at: place(line, text.prefix(before: "\u{A0}").unicodeScalars.count + 1))
    }
    for number in [failure.context?.line ?? line, line - 1, line, line + 1] {
      guard number > 0, let text = source.line(number) else { continue }
      if ["<<<<<<< ", ">>>>>>> "].contains(where: text.bytewise.hasPrefix) {
        return .mergeConflict(at: place(number, 1))
      }
      let margin = text.utf8.prefix { $0 == UInt8(ascii: " ") }.count
      if Substring(text.utf8.dropFirst(margin)).bytewise.hasPrefix("\u{A0}") {
        return .noBreakIndentation(at: place(number, margin + 1))
      }
    }
    return nil
  }

  /// Finds a line that libyaml has taken for a string, so that it fails only at a later one.
  private func earlierMistake(causing failure: Failure) -> SyntaxMistake? {
    let line = failure.here.line
    return switch failure.problem {
    case "did not find expected <document start>": firstJoinedLine(before: line).map { missingSpace(in: $0) }
    case "could not find expected ':'": unreadableLine(before: (failure.context?.line ?? line) + 1)
    case "mapping values are not allowed in this context":
      unreadableLine(before: line) ?? joinedLine(before: line).map { missingSpace(in: $0) }
    default: nil
    }
  }

  private func mistake(at failure: Failure) -> SyntaxMistake {
    switch failure.problem {
    case "could not find expected ':'": .missingColon
    case "mapping values are not allowed in this context": failure.followsColon ? .secondColon : .overindentedKey
    case "block sequence entries are not allowed in this context": .listInLine
    case "found character that cannot start any token":
      failure.line.starts(with: "```".unicodeScalars) ? .codeFence : .reservedCharacter
    case "found unknown escape character": .unknownEscape
    case "found unexpected end of stream", "found unexpected document indicator": .unclosedQuote
    case "did not find expected ',' or ']'": mistake(inBracketsAt: failure) ?? .missingCommaInList
    case "did not find expected ',' or '}'": mistake(inBracketsAt: failure) ?? .missingCommaInMapping
    case "did not find expected key": failure.followsText ? .textAfterValue : .misalignedKey
    case "did not find expected <document start>": failure.followsText ? .textAfterValue : .textAfterDocument
    case "did not find expected node content": .missingValue
    case "did not find expected alphabetic or numeric character": .unnamedAnchor
    case "did not find expected '-' indicator": .misalignedItem
    default: .other(failure.problem)
    }
  }

  private func mistake(inBracketsAt failure: Failure) -> SyntaxMistake? {
    if isEnd(failure.mark) { return .unclosedBracket }
    let brace = failure.character == "{" ? "{" : "}"
    return value(beforeBraceAt: failure.mark.column, in: failure.line).map { .unquotedBrace(brace, value: $0) }
  }

  /// Diagnoses the previous line if it isn't `key: value`.
  ///
  /// Recognizes comments from other languages, list items with the wrong dash, lookalike characters and equals signs.
  private func unreadableLine(before line: Int) -> SyntaxMistake? {
    guard line > 1, let text = source.line(line - 1) else { return nil }
    let indentation = text.utf8.prefix { $0 == UInt8(ascii: " ") }.count
    let start = String(Substring(text.utf8.dropFirst(indentation)))
    if let sign = ["//", "/*", ";", "--"].first(where: start.bytewise.hasPrefix), !start.bytewise.hasPrefix("---") {
      return .commentSign(sign, at: place(line - 1, indentation + 1))
    }
    if let sign = ["–", "—", "−", "•"].first(where: start.bytewise.hasPrefix) {
      return .bullet(sign, at: place(line - 1, indentation + 1))
    }
    if text.bytewise.contains(": ") { return nil }
    return SyntaxMistake.Separator.allCases.first { text.bytewise.contains($0.rawValue) }.map {
      .separator($0, at: place(line - 1, text.prefix(before: $0.rawValue).unicodeScalars.count + 1))
    }
  }

  private func missingSpace(in number: Int) -> SyntaxMistake {
    let text = source.line(number) ?? ""
    let key = text.prefix(before: ":")
    let value: Substring = text.removingPrefix("\(key):") ?? ""
    if value.bytewise.hasPrefix("\u{A0}") {
      return .separator(.noBreakSpace, at: place(number, key.unicodeScalars.count + 2))
    }
    let invisible: [Unicode.GeneralCategory] = [.spaceSeparator, .format]
    return .missingSpace(
      key: key.bytewise.replacing(" ", with: ""),
      value: Substring(value.unicodeScalars.drop { invisible.contains($0.properties.generalCategory) }),
      at: place(number, key.unicodeScalars.count + 1)
    )
  }

  /// Searches the preceding lines for `key:value` without a space.
  ///
  /// If such a line comes first in the file, YAML reads it as a string that makes up the whole document.
  private func firstJoinedLine(before line: Int) -> Int? {
    for number in max(2, line - 5)...max(2, line) {
      if let joined = joinedLine(before: number) { return joined }
    }
    return nil
  }

  /// Returns the number of the previous line if that line is `key:value` with no space after the colon.
  ///
  /// YAML reads such a line as a single string.
  private func joinedLine(before line: Int) -> Int? {
    guard line > 1, let text = source.line(line - 1), !text.bytewise.contains(": "), !text.bytewise.contains("://")
    else { return nil }
    let name = text.prefix(before: ":").utf8.drop { $0 == UInt8(ascii: " ") }
    let isKey = !name.isEmpty && name.allSatisfy { $0.isASCIILetter || $0.isASCIIDigit || $0 == UInt8(ascii: "_") }
    return isKey && text.utf8.count > text.prefix(before: ":").utf8.count + 1 ? line - 1 : nil
  }

  /// The unquoted value that contains the brace at `column`, such as `kafka-{id}.example`.
  func value(beforeBraceAt column: Int, in line: String.UnicodeScalarView) -> String? {
    let ends: [Unicode.Scalar] = [" ", ",", "[", "]"]
    let before = String(
      String.UnicodeScalarView(line.prefix(column).reversed().prefix { !ends.contains($0) && $0 != "{" }.reversed())
    )
    let rest = line.dropFirst(column)
    // The position of libyaml's error depends on the value. In `{id}.example` it is after the closing brace, but in
    // `kafka-{id}` it is before the opening brace.
    let isBehind = before.bytewise.hasSuffix("}") && rest.first != " "
    let openingBrace = line.prefix(column).lastIndex { $0.value == 0x7B }
    guard rest.first == "{" && !before.isEmpty || isBehind && openingBrace != nil, !before.bytewise.contains("'"),
      !before.bytewise.contains("\"")
    else { return nil }
    var value = isBehind ? String(line.prefix(column)[(openingBrace ?? line.startIndex)...]) : before
    var depth = 0
    for character in rest {
      if ends.contains(character) || character == "}" && depth == 0 { break }
      if character == "{" { depth += 1 }
      if character == "}" { depth -= 1 }
      value.unicodeScalars.append(character)
    }
    return value.utf8.count <= 80 ? value : nil
  }

  /// Whether `location` is at the end of the input.
  ///
  /// If the input doesn't end with a line break, libyaml adds one. The position after that added line break also counts
  /// as the end.
  func isEnd(_ location: yaml_mark_t) -> Bool {
    location.line >= lineLengths.count
      || location.line == lineLengths.count - 1 && location.column == lineLengths[location.line]
  }
}
