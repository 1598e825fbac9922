package import Foundation

/// A temporary directory with a copy of `profiles`, for running the real program.
///
/// It is removed when the test ends.
package final class Scratch {
  package let url: URL

  /// The checkout that the tests were built from.
  package static let checkout = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent()

  /// The program under test: `$PROGRAM`, or else the debug build beside the tests.
  package static var program: String {
    if let path = ProcessInfo.processInfo.environment["PROGRAM"] { return path }
    #if os(macOS)
      let tests = Bundle.allBundles.first { $0.bundlePath.hasSuffix(".xctest") } ?? .main
      return tests.bundleURL.deletingLastPathComponent().appending(path: "kafka-cloud-init").path
    #else
      return Bundle.main.bundleURL.appending(path: "kafka-cloud-init").path
    #endif
  }

  /// Copies the shipped profiles.
  ///
  /// Unless `isAsShipped`, the services of `prod` run on every node, so that a test can change the nodes' number and ids.
  package init(isAsShipped: Bool = false) throws {
    url = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString, directoryHint: .isDirectory)
    try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true)
    try FileManager.default.copyItem(
      at: Self.checkout.appending(path: "profiles"),
      to: url.appending(path: "profiles")
    )
    if isAsShipped { return }
    try write(read("profiles/prod.yaml").replacing(#/ \{on: \[\d\]\}/#, with: ""), to: "profiles/prod.yaml")
  }

  deinit {
    try? FileManager.default.removeItem(at: url)
  }

  /// Writes a file and creates its parent directories.
  package func write(_ text: String, to path: String) throws { try write(Data(text.utf8), to: path) }

  /// Writes a file and creates its parent directories.
  package func write(_ data: Data, to path: String) throws {
    let file = url.appending(path: path)
    try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try data.write(to: file)
  }

  package func data(_ path: String) throws -> Data { try Data(contentsOf: url.appending(path: path)) }

  package func read(_ path: String) throws -> String { String(decoding: try data(path), as: UTF8.self) }

  /// Runs the program.
  package func run(
    _ arguments: [String],
    input: Data = Data(),
    environment: [String: String] = [:],
    in directory: String = ""
  ) throws -> Outcome {
    try execute([Self.program] + arguments, input: input, environment: environment, in: directory)
  }

  /// Runs a bash script in which `$PROGRAM` is the program.
  package func shell(_ script: String, environment: [String: String] = [:]) throws -> Outcome {
    try execute(["/bin/bash", "-c", script], environment: environment)
  }

  /// Runs the executable at a path.
  package func execute(
    _ command: [String],
    input: Data = Data(),
    environment: [String: String] = [:],
    in directory: String = ""
  ) throws -> Outcome {
    let common = [
      "PATH": ProcessInfo.processInfo.environment["PATH"] ?? "",
      "HOME": url.path,
      "LC_ALL": "C.UTF-8",
      "TERM": "dumb",
      "PROGRAM": Self.program,
      "KAFKA_CLOUD_INIT": Self.program,
      // Under sudo, git reads the checkout only if this names its owner (git-config(1), safe.directory).
      "SUDO_UID": ProcessInfo.processInfo.environment["SUDO_UID"] ?? "0",
    ]
    return try Outcome(
      of: command,
      environment: common.merging(environment) { $1 },
      in: url.appending(path: directory).path,
      input: input
    )
  }

  // MARK: Contents

  /// Maps each relative path under a directory to the file's content, the link's target, or "folder".
  package func tree(_ directory: String) throws -> [String: Data] {
    var tree: [String: Data] = [:]
    let root = url.appending(path: directory).path
    for path in try FileManager.default.subpathsOfDirectory(atPath: root) {
      let full = "\(root)/\(path)"
      switch try FileManager.default.attributesOfItem(atPath: full)[.type] as? FileAttributeType {
      case .typeDirectory?: tree[path] = Data("folder".utf8)
      case .typeSymbolicLink?:
        tree[path] = Data("-> \(try FileManager.default.destinationOfSymbolicLink(atPath: full))".utf8)
      case .typeRegular?: tree[path] = try Data(contentsOf: URL(filePath: full))
      default: tree[path] = Data("special".utf8)
      }
    }
    return tree
  }

  /// The sorted names in a directory, including hidden ones.
  package func names(_ directory: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: url.appending(path: directory).path).sorted()
  }

  package func exists(_ path: String) -> Bool {
    (try? FileManager.default.attributesOfItem(atPath: url.appending(path: path).path)) != nil
  }
}

/// Whether a shell command exits with status 0.
package func works(_ command: String) -> Bool {
  (try? Scratch().shell(command))?.status == 0
}

/// Whether `docker-compose` works, and is version 2 or later as on the nodes.
package let hasCompose = works("[[ $(docker-compose version --short) =~ ^v?[2-9] ]]")

/// Whether strace can inject errors and signals, which needs permission to use ptrace.
package let canInject = works("strace -f --seccomp-bpf -o /dev/null -e inject=getcwd:error=EIO true")

/// Whether a file system can be mounted in a private mount namespace, which needs root.
package let canMount = works("unshare --mount mount -t tmpfs tmpfs /mnt")

extension String {
  /// The text as a double-quoted YAML scalar, in ASCII.
  package var quoted: String {
    "\""
      + unicodeScalars.map { character in
        let plain = (" "..."~").contains(character) && character != "\"" && character != "\\"
        let digits = String(character.value, radix: 16)
        return plain ? String(character) : "\\U" + String(repeating: "0", count: 8 - digits.count) + digits
      }.joined() + "\""
  }
}
