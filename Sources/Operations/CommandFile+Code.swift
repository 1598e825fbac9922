import Bootstrap
import Text

/// Plugins/EmbedFiles generates `CommandFile`, with a property for each shell file in `Commands`.
extension CommandFile {
  // The files in Bootstrap/Steps whose functions `cluster.sh` also runs on the nodes.
  static let createTopic = CommandFile(.createTopic)
  static let kafka = CommandFile(.kafka)

  private init(_ step: StepFile) {
    self.init(name: step.name, text: step.text)
  }

  /// The file's text without its `#!` line.
  var code: Substring { text.removingPrefix("#!/bin/bash\n") ?? text[...] }
}
