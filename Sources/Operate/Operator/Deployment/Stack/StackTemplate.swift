import AWS
import Text
import YAML

/// A CloudFormation template, rendered or deployed.
struct StackTemplate {
  struct Opening: Hashable {
    let port: Int
    let source: String
  }

  let text: String
  private let document: YAMLNode

  /// A template that can't be read has no resources.
  init(_ text: String) { (self.text, document) = (text.withoutFinalLineBreaks, YAMLNode(parsing: text) ?? .null) }

  /// The definition of the resource with this logical id.
  subscript(resource: String) -> YAMLNode? { document["Resources", resource] }

  func hasParameter(_ name: String) -> Bool { document["Parameters", name] != nil }

  /// The values that its resources have for a tag.
  func values(ofTag key: String) -> [String] {
    document.descendants.filter { $0["Key"]?.text == key }.compactMap { $0["Value"]?.text }
  }

  /// The values that are ARNs.
  var arns: [String] { document.leaves.compactMap(\.text).filter { $0.bytewise.hasPrefix("arn:") } }

  var hasPermissionsBoundary: Bool { document.descendants.contains { $0["PermissionsBoundary"] != nil } }

  var backupDays: Int? {
    self["Backup"]?["Properties", "PolicyDetails", "Schedules"]?.items.first?["RetainRule", "Interval"]?.text.flatMap {
      Int($0)
    }
  }

  /// The rules of the security group.
  ///
  /// Those for an optional parameter count only if the stack `hasClients`, because an update keeps the parameters' values.
  func openings(hasClients: Bool) -> [Opening] {
    (self["Nodes"]?["Properties", "SecurityGroupIngress"]?.items ?? []).compactMap { item in
      let rule: YAMLNode = item["Fn::If"]?.items.dropFirst().first ?? item
      guard let port: Int = rule["FromPort"]?.text.flatMap({ Int($0) }),
        let source: YAMLNode = rule["CidrIp"] ?? rule["SourceSecurityGroupId"] ?? rule["SourcePrefixListId"]
      else { return nil }
      guard let parameter: String = source["Ref"]?.text else {
        return source.text.map { Opening(port: port, source: $0) }
      }
      return hasClients || item["Fn::If"] == nil
        ? Opening(port: port, source: "the CIDR blocks of the parameter \(parameter)") : nil
    }.uniqued(by: \.self)
  }
}
