/// A value and its location in the profile.
package struct Sourced<Value: Sendable>: Sendable {
  package let value: Value
  /// The source location, or nil for a default value.
  package let mark: SourceMark?

  package init(_ value: Value, at mark: SourceMark? = nil) {
    self.value = value
    self.mark = mark
  }
}

/// A user-defined name and its value, such as an environment variable, a broker property or a tag.
package struct Setting: Sendable {
  package let name: Sourced<String>
  package let value: Sourced<String>

  package init(_ name: Sourced<String>, _ value: Sourced<String>) {
    self.name = name
    self.value = value
  }
}
