import Operations
import Platform
import Text

/// The rendered files that commands need besides the description, as they were when the command started.
struct RenderedFiles: Sendable {
  private var texts: [String: String] = [:]
  private let directory: OutputDirectory
  private let hasTopics: Bool

  init(of cluster: ClusterDescription, in directory: OutputDirectory) throws {
    (self.directory, hasTopics) = (directory, cluster.topics?.areDeclared == true)
    let ofNodes: [String] = cluster.nodes.flatMap { [Self.userDataPath(of: $0), Self.composePath(of: $0.broker)] }
    for path in Set(ofNodes + ["topics", "bundle.sh", "cloudformation.yaml"]) {
      texts[path] = try directory.contents(of: path).map { String(decoding: $0, as: UTF8.self) }
    }
  }

  /// Without this file, Kafka would seem to have settings that the profile has dropped.
  func topics() throws(Failure) -> String { hasTopics ? try required("topics") : "" }

  var bundle: String? { texts["bundle.sh"] }
  var template: String? { texts["cloudformation.yaml"] }

  /// Nil if only a stack's template has it.
  func userData(of node: ClusterDescription.Node) -> UserData? {
    texts[Self.userDataPath(of: node)].map { UserData($0) }
  }

  func composeFile(of broker: Int) throws(Failure) -> ComposeFile {
    ComposeFile(try required(Self.composePath(of: broker)))
  }

  private func required(_ path: String) throws(Failure) -> String {
    guard let text: String = texts[path] else {
      throw Failure("\(directory.path(of: path)) is missing. Restore it from git.")
    }
    return text
  }

  private static func userDataPath(of node: ClusterDescription.Node) -> String { "\(node.directory)/user-data.yaml" }

  private static func composePath(of broker: Int) -> String { "broker-\(broker)/docker-compose.yml" }
}
