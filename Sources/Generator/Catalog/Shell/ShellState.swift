import Text

/// The plain variables and the working directory that a script has set so far.
struct ShellState {
  /// In bytes, so that a value that refers to itself can't grow without limit.
  private static let maxValueLength: Int = 1_000

  private var variables: [Substring: String] = [:]

  /// The words of a command, without quotes, and with known variables and a list in braces expanded.
  func words(in text: String) -> [String] {
    let unquoted: String = String(decoding: text.utf8.filter { !"\"'\\".utf8.contains($0) }, as: UTF8.self)
    // The `$` of a command substitution stays in the words around it, which are then no known paths.
    let plain: String = unquoted.bytewise.split(separator: "`", omittingEmptySubsequences: false).enumerated()
      .map { $0.isMultiple(of: 2) ? String($1) : "$(\($1))" }.joined().bytewise.replacing(")/", with: " $/")
      .bytewise.replacing("|", with: " | ").bytewise.replacing(">", with: " > ").bytewise.replacing(">  >", with: ">>")
    return expanded(plain).utf8.split { " \t\r()&".utf8.contains($0) }.map(Substring.init).flatMap { word -> [String] in
      // The command of a systemd unit follows its key directly.
      if word.bytewise.hasPrefix("Exec") { return word.bytewise.split(separator: "=", maxSplits: 1).map(String.init) }
      let parts: [Substring] = word.bytewise.replacing("}", with: "{").bytewise.split(
        separator: "{",
        omittingEmptySubsequences: false
      )
      guard parts.count == 3, parts[1].bytewise.contains(",") else { return [String(word)] }
      return parts[1].bytewise.split(separator: ",").prefix(16).map { "\(parts[0])\($0)\(parts[2])" }
    }
  }

  /// Nil if the path depends on something unknown, or is on another host.
  func absolute(_ path: String) -> String? {
    if path.bytewise.hasPrefix("/") { return path }
    let isRemote: Bool = path.prefix(before: "/").bytewise.contains(":")
    return path.utf8.first.map("$~".utf8.contains) == false && !isRemote
      ? variables["PWD"].map { "\($0)/\(path)" } : nil
  }

  mutating func follow(_ words: [String]) {
    for (index, word) in words.enumerated() {
      let name: Substring = Self.name(startingIn: word[...])
      if !name.isEmpty, let value: Substring = word.removingPrefix("\(name)=") {
        // The quotes around a list of paths are gone.
        let others: ArraySlice<String> = words[(index + 1)...].prefix(16).prefix { $0.bytewise.hasPrefix("/") }
        set(
          name,
          to: ([String(value)] + (index + others.count + 1 == words.count ? others : [])).joined(separator: " ")
        )
      }
    }
    if let arguments: [String] = words.after("cd", "pushd", "popd") {
      set("PWD", to: arguments.operands.first.flatMap(absolute))
    }
  }

  mutating func set(_ name: Substring, to value: String?) {
    variables[name] = (1..<Self.maxValueLength).contains(value?.utf8.count ?? 0) ? value : nil
  }

  private func expanded(_ text: String) -> String {
    let pieces: [Substring] = text.bytewise.split(separator: "$", omittingEmptySubsequences: false)
    return pieces.dropFirst().reduce(into: String(pieces[0])) { result, piece in
      let inBraces: Substring? = piece.removingPrefix("{")?.prefix(before: "}")
      let name: Substring = Self.name(startingIn: inBraces ?? piece)
      let fallback: String? = inBraces?.removingPrefix("\(name):-").map(String.init)
      let length: Int = inBraces.map { $0.utf8.count + 2 } ?? name.utf8.count
      result += (variables[name] ?? fallback).map { $0 + Substring(piece.utf8.dropFirst(length)) } ?? "$" + piece
    }
  }

  private static func name(startingIn text: Substring) -> Substring {
    Substring(text.utf8.prefix { $0.isASCIILetter || $0.isASCIIDigit || $0 == UInt8(ascii: "_") })
  }
}

/// The words of a command.
extension [String] {
  func has(_ candidates: String...) -> Bool { contains(where: candidates.contains) }

  /// The words that follow the first of the candidates; nil if there is none.
  func after(_ candidates: String...) -> [String]? {
    firstIndex(where: candidates.contains).map { Array(self[($0 + 1)...]) }
  }

  /// Each word without its directories.
  var programs: [String] { map { String($0.bytewise.split(separator: "/").last ?? "") } }

  /// The words up to a pipe or a redirection, without options and numbers.
  var operands: [String] {
    prefix { !$0.utf8.contains(where: "|>".utf8.contains) }.filter { !$0.bytewise.hasPrefix("-") && Int($0) == nil }
  }
}
