import Text

/// A shell file with the content that doesn't fit in the user-data.
///
/// The `bundle` step downloads the file from Parameter Store.
package struct NodeBundle: Sendable {
  /// The bundle's file name in the output directory.
  package static let path = "bundle.sh"

  /// The file's text.
  package let text: String

  /// Creates a bundle with the given shell functions and files.
  ///
  /// The function `install_bundle` writes the files.
  init(functions: String, files: [NodeFile]) {
    var paths: Set<String> = []
    // Overwrite each file in place instead of replacing it, because a running container may have the file mounted.
    let commands = files.filter { paths.insert($0.path).inserted }.map { file in
      let path = file.path.shellWord
      return "  mkdir -p \"$(dirname \(path))\"\n  printf %s \(file.content.shellWord) > \(path)\n"
    }
    text = """
      #!/bin/bash
      # What does not fit into the user-data. Nodes check this file's SHA-256, so do not edit it.

      \(functions.isEmpty ? "" : functions + "\n")install_bundle() {
        umask 022
      \(commands.joined())}

      """
  }

  /// The line of node.env that gives the bundle's path in Parameter Store.
  ///
  /// The path includes the bundle's hash. An instance launched from an older version of the launch template therefore
  /// downloads the matching older bundle.
  func setting(below path: String) -> String { "BUNDLE=\("\(path)/\(text.sha256)".shellWord)\n" }
}
