import AWS
import Cluster
import Delivery
import Operations
import Platform
import State
import Text
import YAML

/// The rendered files that commands need besides the description, as they were when the command started.
struct RenderedFiles: Sendable {
  static let sessionPolicy: String = "iam/session.json"
  static let trustPolicy: String = "iam/trust.json"
  static let modulePath: String = "terraform/kafka/main.tf.json"

  private var texts: [String: String] = [:]
  private let directory: OutputDirectory
  private let hasTopics: Bool
  /// The paths of the nodes' IAM policies.
  let policies: [String]

  init(of cluster: ClusterDescription, in directory: OutputDirectory) throws {
    (self.directory, hasTopics) = (directory, cluster.topics?.areDeclared == true)
    policies = try directory.names(in: "iam").filter { glob("policy*.json", matches: $0[...]) }.sorted().map {
      "iam/\($0)"
    }
    let ofNodes: [String] = cluster.nodes.flatMap {
      [
        Self.userDataPath(of: $0), Self.templatePath(of: $0), Self.composePath(of: $0.broker),
        Self.groupPath(of: $0.group),
      ]
    }
    let others: [String] = [
      "topics", "bundle.sh", "acls", CloudFormation.path, AlarmStack.path, Self.trustPolicy, Self.sessionPolicy,
      Self.modulePath, RenderManifest.path,
    ]
    for path in Set(ofNodes + policies + others) {
      texts[path] = try directory.contents(of: path).map { String(decoding: $0, as: UTF8.self) }
    }
  }

  /// Without this file, Kafka would seem to have settings that the profile has dropped.
  func topics() throws(Failure) -> String { hasTopics ? try text(at: "topics") : "" }

  var bundle: String? { texts["bundle.sh"] }
  var template: String? { texts[CloudFormation.path] }
  /// The users and their ACLs; nil unless the cluster is secured.
  var acls: String? { texts["acls"]?.bytewise.replacing("\r", with: "") }

  func document(at path: String) throws(Failure) -> YAMLNode {
    guard let document: YAMLNode = YAMLNode(parsing: try text(at: path)) else { throw damage(at: path) }
    return document
  }

  /// The highest that a launch template has for the instance metadata service.
  func hopLimit(of cluster: ClusterDescription) throws -> Int {
    try cluster.templateNodes.compactMap { try launchTemplate(of: $0).metadataOptions?.hopLimit }.max() ?? 1
  }

  /// Whether `render` is waiting to learn that all nodes have that fix.
  var predatesIndexRepair: Bool {
    texts[RenderManifest.path]?.bytewise.contains(RenderManifest.predatesIndexRepairKey.jsonQuoted) == true
  }

  /// An AMI's id, or `resolve:ssm:` and the parameter that holds the latest one.
  func image(of node: ClusterDescription.Node) throws(Failure) -> String { try launchTemplate(of: node).image ?? "" }

  /// The request that creates an Auto Scaling group.
  static func groupPath(of name: String) -> String { "autoscaling/\(name).json" }

  func exists(_ path: String) -> Bool { texts[path] != nil }

  func userData(of node: ClusterDescription.Node) throws(Failure) -> UserData {
    UserData(try text(at: Self.userDataPath(of: node)))
  }

  func launchTemplate(of node: ClusterDescription.Node) throws(Failure) -> TemplateData {
    guard let data: TemplateData = TemplateData(json: try text(at: Self.templatePath(of: node))) else {
      throw damage(at: Self.templatePath(of: node))
    }
    return data
  }

  func instanceType(of node: ClusterDescription.Node) throws(Failure) -> String {
    guard let type: String = try launchTemplate(of: node).instanceType else {
      throw damage(at: Self.templatePath(of: node))
    }
    return type
  }

  func composeFile(of broker: Int) throws(Failure) -> ComposeFile {
    ComposeFile(try text(at: Self.composePath(of: broker)))
  }

  func text(at path: String) throws(Failure) -> String {
    guard let text: String = texts[path] else {
      throw Failure("\(directory.path(of: path)) is missing. Restore it from git.")
    }
    return text
  }

  func damage(at path: String) -> Failure { Failure("\(directory.path(of: path)) is damaged. Restore it from git.") }

  private static func userDataPath(of node: ClusterDescription.Node) -> String { "\(node.directory)/user-data.yaml" }

  static func templatePath(of node: ClusterDescription.Node) -> String {
    "\(node.directory)/launch-template.json"
  }

  private static func composePath(of broker: Int) -> String { "broker-\(broker)/docker-compose.yml" }
}
