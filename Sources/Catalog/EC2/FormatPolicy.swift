/// When a node may create a file system on its data volume.
package enum FormatPolicy: String, Sendable, CaseIterable {
  /// At boot, if nothing has been written to the volume.
  case ifUnused = "if-unused"
  /// Only when an operator runs `kafka-node format`.
  case never
}
