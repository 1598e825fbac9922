import Text
import Services
import Catalog
import Bootstrap
import Change
import Cluster
import Compose
import Delivery
package import Findings
import YAML

/// A file of a cluster's folder, which is made when its bytes are asked for, so that a large cluster's never are all there
/// at once.
package struct OutputFile: Sendable {
  /// Where it is in the folder.
  package let path: String
  /// Whether it is a program.
  package let isExecutable: Bool
  private let make: @Sendable () -> [UInt8]

  /// Makes a file of its path and what makes its bytes.
  fileprivate init(_ path: String, isExecutable: Bool = false, _ make: @escaping @Sendable () -> [UInt8]) {
    self.path = path
    self.isExecutable = isExecutable
    self.make = make
  }

  /// Its bytes.
  package var bytes: [UInt8] { make() }
}

extension OutputFile {
  /// A file of a JSON document.
  fileprivate static func json(path: String, make: @escaping @Sendable () -> Node) -> OutputFile {
    OutputFile(path) { make().jsonBytes }
  }
}

extension RenderedLaunch {
  /// The file that Terraform reads: the form that EC2 gets, where there is a file of it.
  fileprivate var terraformFile: Terraform.UserDataFile {
    let name = form.isCompressed ? "user-data.\(form.fileExtension)" : "user-data.yaml"
    return Terraform.UserDataFile(path: "\(launch.folder)/\(name)", isBase64: form == .gzipBase64)
  }
}

extension Rendering {
  /// Makes the list of the files: the record first, then those of each launch together, then those of the cluster.
  func makeFiles() -> [OutputFile] {
    let files = launches.flatMap(files) + scripts + filesOfAWS + filesOfMetrics + filesForPeople
    let paths = files.map(\.path)
    return [.json(path: ClusterRecord.path) { record(of: paths).document }] + files
  }

  private func files(of launch: RenderedLaunch) -> [OutputFile] {
    let folder = launch.launch.folder
    return [OutputFile("\(folder)/user-data.yaml") { launch.document }]
      + (launch.form == .plain
        ? [] : [OutputFile("\(folder)/user-data.\(launch.form.fileExtension)") { launch.encoded(launch.form) }])
      + launch.nodes.map { node in OutputFile("broker-\(node.node.id)/docker-compose.yml") { node.composeFile } }
      + [.json(path: "\(folder)/launch-template.json") { launch.template.data(userData: launch.launched) }]
  }

  /// The readable source of what the user-data packs or downloads.
  private var scripts: [OutputFile] {
    [OutputFile(UserDataBuilder.supportName) { Array(builder.supportSource.utf8) }]
      + (builder.bundle.map { bundle in [OutputFile(NodeBundle.path) { Array(bundle.text.utf8) }] } ?? [])
  }

  /// What AWS and the tools for it take.
  private var filesOfAWS: [OutputFile] {
    var files: [OutputFile] = []
    if cluster.isSecured { files.append(OutputFile("acls") { Array(cluster.aclsFile.utf8) }) }
    if cluster.delivers(.autoscaling) { files += AutoScaling.files(of: stack).map(OutputFile.json) }
    // Terraform and CloudFormation have the policies of the roles that they make.
    if cluster.needsRights, !cluster.makesRoles || cluster.isMadeByHand {
      files += launches.map(\.launch).map { launch in
        .json(path: AccessPolicy.path(of: launch, in: cluster)) { AccessPolicy.document(of: launch, in: cluster) }
      }
      if cluster.makesRoles { files.append(.json(path: "iam/trust.json") { AccessPolicy.trust(of: cluster) }) }
    }
    if cluster.delivers(.terraform) {
      // The module has its user-data in its own folder, which may be all that a run gets.
      files += launches.map { launch in
        OutputFile("\(Terraform.folder)/\(launch.terraformFile.path)") {
          launch.form.isCompressed ? launch.encoded(launch.form) : launch.document
        }
      }
      files += terraform.files.map(OutputFile.json)
    } else if let rest = Terraform.remainder(of: earlier.terraform, cluster) {
      // What mustn't be forgotten of an earlier one.
      files.append(.json(path: Terraform.File.root.path) { rest })
    }
    if cluster.delivers(.cloudformation) {
      files.append(OutputFile(EarlierOutput.cloudFormationPath) { cloudFormation })
    }
    return files
  }

  /// What Prometheus and Grafana take.
  private var filesOfMetrics: [OutputFile] {
    if !cluster.hasMetrics { return [] }
    let metrics = Metrics(of: cluster)
    return [
      OutputFile(Metrics.File.targets) { metrics.prometheus.yamlBytes },
      OutputFile(Metrics.File.alerts) { metrics.alerts.yamlBytes },
      OutputFile(Metrics.File.board) { metrics.boardBytes },
    ]
  }

  /// What people run and read; the page shows the picture and the README.
  private var filesForPeople: [OutputFile] {
    let picture = TopologyPicture(of: cluster)
    let readme = readme
    return [
      OutputFile(ClusterScript.path, isExecutable: true) {
        Array(ClusterScript.text(of: cluster, isOlder: earlier.isOlderThanCommands, nodes: given).utf8)
      },
      OutputFile("topology.svg") { picture.bytes },
      OutputFile("index.html") { page(picture, readme: readme) },
      OutputFile("README.md") { Array(readme.utf8) },
    ]
  }
}

extension Rendering {
  /// What AWS is to have.
  fileprivate var stack: Stack {
    Stack(of: cluster, templates: launches.map(\.template), earlier: earlier)
  }

  /// The Terraform module.
  fileprivate var terraform: Terraform {
    Terraform(of: stack, userData: launches.map(\.terraformFile), before: earlier.terraform)
  }

  /// Reports what the Terraform module breaks in a file of a person's own beside it.
  package func checkTerraform(_ file: Source, into diagnostics: inout Diagnostics) {
    if cluster.delivers(.terraform) { terraform.check(file, into: &diagnostics) }
  }

  /// The largest template that CloudFormation takes inline (AWS CloudFormation user guide, "Quotas").
  private static let largestTemplate = 51_200

  /// The CloudFormation template, with the user-data as text where EC2 takes that.
  ///
  /// Beside gzip it says as much of the nodes as there is room for.
  var cloudFormation: [UInt8] {
    // Many launches can't be short.
    if launches.count > 16 { return template(asGzip: true).bytes() }
    if !launches.contains(where: \.form.isCompressed) {
      let text = template(asGzip: false).bytes()
      if text.count <= Self.largestTemplate { return text }
    }
    let nodes = launches.flatMap(\.nodes)
    let readings: [CloudFormation.Reading] = [
      .document(launches[0].document),
      .summary(steps: UserData.steps(of: nodes, in: cluster), composeFile: nodes[0].composeFile),
    ]
    let template = template(asGzip: true)
    return readings.lazy.map(template.bytes).first { $0.count <= Self.largestTemplate } ?? template.bytes()
  }

  /// The CloudFormation template, with the user-data as text or as gzip.
  func template(asGzip: Bool) -> CloudFormation.Template {
    CloudFormation.Template(
      of: stack,
      userData: launches.map(\.document),
      asGzip: asGzip,
      before: earlier.cloudFormation
    )
  }

  /// Whether a group spreads its instances over zones, which the AWS CLI only knows since November 2024 (release notes of Amazon EC2 Auto
  /// Scaling).
  package var spreadsGroups: Bool {
    cluster.delivers(.autoscaling) && cluster.launches.contains { $0.nodes.zones.count > 1 }
  }

  /// The most launches whose user-data the page carries: some 16 KiB each.
  private static let mostOfPage = 120

  /// The picture of the cluster as an SVG document.
  package var picture: [UInt8] { TopologyPicture(of: cluster).bytes }

  /// The page for whoever pastes.
  fileprivate func page(_ picture: TopologyPicture, readme: String) -> [UInt8] {
    let pasted = launches.map { launch in
      let hasText = launch.form != .gzip && launches.count <= Self.mostOfPage
      return Page.Pasted(
        path: "\(launch.launch.folder)/user-data.\(launch.form.fileExtension)",
        text: hasText ? String(decoding: launch.encoded(launch.form), as: UTF8.self) : nil,
        size: launch.launched.count,
        isBase64: launch.form == .base64 || launch.form == .gzipBase64
      )
    }
    return Page(of: cluster, picture: picture, pasted: pasted, limit: UserData.limit, readme: readme).bytes
  }

  /// The README of the cluster.
  fileprivate var readme: String {
    var otherPorts: [OtherPort] = []
    for node in launches.flatMap(\.nodes) { otherPorts += node.otherPorts.filter { !otherPorts.contains($0) } }
    return ClusterReadme.text(
      of: cluster,
      // The reader stands where the output folder is, wherever the program ran.
      in: folder.split(at: "/").suffix(2).joined(separator: "/"),
      encodings: launches.flatMap { launch in launch.nodes.map { _ in launch.form } },
      otherPorts: otherPorts,
      upstream: upstream.map(Self.fileName)
    )
  }
}
