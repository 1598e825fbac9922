import Findings

extension Diagnostics {
  /// Reports each value that is equal to an earlier one.
  mutating func reportDuplicates<Value: Hashable>(
    in values: [Sourced<Value>],
    _ id: Diagnostic.ID,
    message: (Value) -> String
  ) {
    var first: [Value: SourceMark?] = [:]
    for value in values {
      if let earlier = first[value.value] {
        error(
          id,
          message(value.value),
          at: value.mark,
          notes: [Diagnostic.Note("first used here", at: earlier)]
        )
      } else {
        first[value.value] = value.mark
      }
    }
  }
}
