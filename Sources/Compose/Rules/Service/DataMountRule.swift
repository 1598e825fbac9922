import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Checks the host directories that a service mounts.
///
/// Rejects a writable mount of the cluster's data. Warns about a mount that exposes the private keys of a secured cluster.
struct DataMountRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout Diagnostics) {
    guard context.placed == nil else { return }
    let (service, cluster) = (context.written, context.cluster)
    let mount = cluster.data.mount.value
    let folders = cluster.services.flatMap(\.facts.volumes).map(\.directory)
    for item in service.value.mapping?["volumes"]?.sequence ?? [] {
      guard let source = item.hostPath, source.begins(with: "/") else { continue }
      let isAbove = "\(mount)/".begins(with: source.ends(with: "/") ? source : "\(source)/")
      let folder = source.rest(after: "\(mount)/")?.before("/") ?? ""
      if item.isMountedReadOnly {
        if cluster.isSecured { diagnostics.warnAboutKeys(in: source, of: service.key, mount: mount, at: item.mark) }
      } else if isAbove || folder.begins(with: ".") || folders.contains(String(folder)) {
        diagnostics.error(
          .dataMountedForWriting,
          "service `\(service.key)` has write access to \(quoted(source)), which contains the broker's data",
          at: item.mark,
          help: "add `:ro`, or give the service its own directory, such as `\(mount)/\(service.key)-data`"
        )
      }
    }
  }
}
