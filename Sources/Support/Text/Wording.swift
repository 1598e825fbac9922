/// User input in backticks, truncated to 80 characters to keep the message readable.
package func quoted(_ text: String) -> String {
  let start = Substring(text.unicodeScalars.prefix(80))
  return "`\(start)\(start.endIndex == text.endIndex ? "" : "…")`"
}

/// Formats a duration in its largest whole unit, such as `3 days` or `1 hour`.
package func duration(seconds: Int) -> String {
  let units = [(86_400, "day"), (3_600, "hour"), (60, "minute"), (1, "second")]
  let (unit, name) = units.first { seconds >= $0.0 } ?? units[3]
  return "\(seconds / unit) \(name)\(seconds / unit == 1 ? "" : "s")"
}

/// Joins words as in a sentence: "a, b and c".
package func formattedList(_ words: [String], _ conjunction: String = "and") -> String {
  guard let last = words.last, words.count > 1 else { return words.first ?? "" }
  // Convert the slice to an array before joining. Joining a slice is slower, because Swift must instantiate generic
  // types at run time.
  return "\(Array(words.dropLast()).joined(separator: ", ")) \(conjunction) \(last)"
}

/// Breaks text between words, and indents each line after the first.
package func wrapped(_ text: String, width: Int, indentation: Int = 0) -> String {
  var lines: [String] = []
  for word in text.bytewise.replacing("\n", with: " ").bytewise.split(separator: " ") {
    if let last = lines.last, last.count + 1 + word.count <= width {
      lines[lines.count - 1] += " " + word
    } else {
      lines.append(String(word))
    }
  }
  return lines.joined(separator: "\n" + String(repeating: " ", count: indentation))
}
