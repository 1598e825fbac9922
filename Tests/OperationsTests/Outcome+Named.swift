import TestSupport

extension Outcome {
  /// The lines that a script has piped to `named NAME`, so that each result has an expectation of its own.
  func lines(named name: String) -> [String] {
    output.split(separator: "\n").filter { $0.hasPrefix("\(name): ") }.map { String($0.dropFirst(name.count + 2)) }
  }
}
