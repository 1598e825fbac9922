package import Foundation

/// An empty directory that is removed when the test ends.
package final class TemporaryDirectory {
  package let url: URL

  package init() throws {
    url = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString, directoryHint: .isDirectory)
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
  }

  deinit {
    try? FileManager.default.removeItem(at: url)
  }

  /// Writes a file and creates its parent directories.
  package func write(_ text: String, to path: String, isExecutable: Bool = false) throws {
    let file = url.appending(path: path)
    try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try Data(text.utf8).write(to: file)
    if isExecutable {
      try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: file.path)
    }
  }

  package func read(_ path: String) throws -> String {
    String(decoding: try Data(contentsOf: url.appending(path: path)), as: UTF8.self)
  }
}

/// Whether a command is in `PATH`.
package func isInstalled(_ command: String) -> Bool {
  (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":")
    .contains { FileManager.default.isExecutableFile(atPath: "\($0)/\(command)") }
}

/// Runs a command with the directory as `HOME` and working directory, and its `bin` first in `PATH`.
package func run(_ command: [String], in directory: TemporaryDirectory) throws -> Outcome {
  try Outcome(
    of: ["/usr/bin/env"] + command,
    environment: [
      "PATH": "\(directory.url.path)/bin:\(ProcessInfo.processInfo.environment["PATH"] ?? "")",
      "HOME": directory.url.path,
      "LC_ALL": "C.UTF-8",
      "TERM": "dumb",
    ],
    in: directory.url.path
  )
}
