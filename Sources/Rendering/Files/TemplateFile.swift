import Bootstrap
import Cluster
import Compose
import Delivery

/// The CloudFormation template of a cluster, with its user-data.
struct TemplateFile {
  /// With more launch templates, the template needs S3 whatever the encoding.
  static let maxInlineNodeGroups: Int = 16

  let userData: UserDataPacker
  let carryover: Carryover

  /// The AWS resources that the cluster needs.
  var stack: Stack {
    Stack(
      of: userData.cluster,
      templates: userData.nodeGroups.map(\.template),
      bundle: userData.builder.bundle,
      carryover: carryover
    )
  }

  /// The contents of the file.
  ///
  /// The user-data is embedded as plain text if the size limits of EC2 and CloudFormation allow that. Otherwise it is
  /// compressed, and a readable copy or a summary is added to the template's metadata if there is space.
  var bytes: [UInt8] {
    if let measured: [UInt8] = userData.template { return measured }
    let nodeGroups: [RenderedNodeGroup] = userData.nodeGroups
    let limit: Int = CloudFormation.Template.inlineLimit
    if nodeGroups.count > Self.maxInlineNodeGroups { return template(asGzip: true).bytes() }
    if !nodeGroups.contains(where: \.form.isCompressed) {
      let text: [UInt8] = template(asGzip: false).bytes()
      if text.count <= limit { return text }
    }
    let nodes: [RenderedNode] = nodeGroups.flatMap(\.nodes)
    let readings: [CloudFormation.ReadableUserData] = [
      .document(userData.builder.documentForGzip(of: nodeGroups[0].userData)),
      .summary(steps: UserData.steps(of: nodes, in: userData.cluster), composeFile: nodes[0].composeFile),
    ]
    let template: CloudFormation.Template = template(asGzip: true)
    return readings.lazy.map(template.bytes).first { $0.count <= limit } ?? template.bytes()
  }

  /// The template, with the user-data as text or as gzip.
  func template(asGzip: Bool) -> CloudFormation.Template {
    CloudFormation.Template(
      of: stack,
      userData: userData.nodeGroups.map { asGzip ? userData.builder.documentForGzip(of: $0.userData) : $0.document },
      asGzip: asGzip
    )
  }
}
