import Bootstrap
import Catalog
import Cluster
import Delivery
package import Diagnostics
import Text

/// Diagnostics about the form of the user-data: text, gzip, or gzip with a bundle.
extension Rendering {
  func reportBundle(into diagnostics: inout DiagnosticCollector) {
    let what = cluster.waitsForBundle ? "part of their configuration" : "the dashboard and alerts"
    diagnostics.note(
      .bundleNeeded,
      "the user-data is too large even as gzip, so the nodes download \(what) from Parameter Store. "
        + (cluster.usesAWSCLI
          ? "Before they boot, upload \(NodeBundle.path) with `cluster.sh launch` or `cluster.sh upload-bundle`"
          : "Deploying the \(cluster.launchMethod == .terraform ? "module" : "stack") stores it there"),
      at: cluster.location,
      help: roleAdvice
    )
  }

  /// Reports what the size limits mean for anyone who reads or deploys the files.
  package func reportPacking(into diagnostics: inout DiagnosticCollector) {
    if cluster.packing.shrunk == .composeFiles {
      diagnostics.note(
        .composeFileEncoded,
        "to fit EC2's size limit as text, the user-data of `\(cluster.name)` has the compose file encoded",
        at: nil,
        help: "`user_data_form: gzip` keeps everything in user-data.yaml readable; you then paste user-data.gz.base64"
      )
    }
    if userData.needsBucket {
      diagnostics.note(
        .bucketNeeded,
        "\(directory)/\(CloudFormation.path) exceeds \(CloudFormation.Template.inlineLimit) bytes, so CloudFormation must read it from S3",
        at: nil,
        help:
          "`cluster.sh launch` uploads it. To deploy it yourself, add `--s3-bucket BUCKET` to `aws cloudformation deploy`"
      )
    }
  }

  /// Reports that the user-data has another form than the files in the output directory.
  ///
  /// `exists` looks up a path in that directory. The files alone decide, so this also covers a draft and the output of any release.
  package func reportFormChange(
    in directory: String,
    exists: (String) -> Bool,
    into diagnostics: inout DiagnosticCollector
  ) {
    let old = nodeGroups.map(\.nodeGroup.directoryName).filter { exists("\($0)/user-data.yaml") }.map {
      groupDirectory in
      Encoding.allCases.last { exists("\(groupDirectory)/user-data.\($0.fileExtension)") } ?? .plain
    }
    let (encoding, hadBundle, hasBundle) = (nodeGroups[0].encoding, exists(NodeBundle.path), cluster.bundle != nil)
    guard let before = old.first(where: { $0 != encoding }) ?? (hadBundle == hasBundle ? nil : old.first) else {
      return
    }
    func name(_ encoding: Encoding, _ hasBundle: Bool) -> String {
      encoding.rawValue + (hasBundle ? " with a bundle" : "")
    }
    let message =
      "the user-data of `\(cluster.name)` changes from \(name(before, hadBundle)) to \(name(encoding, hasBundle))"
    let file =
      "\(directory)/\(nodeGroups.count == 1 ? nodeGroups[0].nodeGroup.directoryName : "broker-ID")/user-data.\(encoding.fileExtension)"
    let checkbox = encoding == .base64 || encoding == .gzipBase64 ? "select" : "clear"
    let paste = "if you paste it, use \(file) and \(checkbox) \"User data has already been base64 encoded\""
    let upload =
      cluster.usesAWSCLI ? "run `cluster.sh upload-bundle` first, and give the instances the role in iam/" : nil
    let actions = hasBundle && !hadBundle ? [upload, roleAdvice].compactMap(\.self) : []
    if actions.isEmpty {
      diagnostics.note(.formChanged, message, at: nil, help: cluster.usesAWSCLI ? paste : nil)
    } else {
      diagnostics.warning(
        .formChanged,
        message,
        at: cluster.location,
        help: ([paste] + actions).joined(separator: "; ")
      )
    }
  }

  /// What a role that the user manages needs for the bundle; nil if the role is generated.
  private var roleAdvice: String? {
    cluster.instanceProfile.map {
      "before an instance is replaced, allow the role of `\($0.value)` to read the bundle: copy the `ssm:GetParameter` statements from "
        + AccessPolicy.path(of: nodeGroups[0].nodeGroup, in: cluster)
    }
  }
}
