import Cluster
import Findings
import Services
import State

/// Reports a data directory whose host path changes, because the container would start with no data.
struct DataDirectoryRule: ChangeRule, Rule {
  func check(_ change: ClusterChange, into diagnostics: inout Diagnostics) {
    for (before, after) in change.pairs {
      for service in before.serviceNames {
        let own = Service.named(service) == nil ? change.cluster.placement(ofName: service) : nil
        if !after.serviceNames.contains(service) {
          if let own, !before.volumes(ofService: service).isEmpty {
            reportLeft(service, on: after, own, into: &diagnostics)
          }
          continue
        }
        let places = after.volumes(ofService: service)
        for volume in before.volumes(ofService: service) {
          let place = places.first { $0.path == volume.path }?.place
          if place == volume.place { continue }
          if let own {
            // A custom service may mount the same host directory at a new path. Report only a directory that is no longer mounted.
            if !places.contains(where: { $0.place == volume.place }) {
              reportUnused(volume, of: service, own, into: &diagnostics)
            }
            continue
          }
          diagnostics.error(
            .dataMoved,
            place.map {
              "the data directory of `\(service)` in \(change.before.folder) would change from \(volume.place) to \($0)"
            }
              ?? "`\(service)` in \(change.before.folder) would no longer mount its data directory \(volume.place)",
            at: change.cluster.data.mount.mark ?? change.cluster.mark,
            help: "restore the previous directory",
            notes: [Diagnostic.Note("the previous render set the directory here", at: volume.mark)]
          )
        }
      }
    }
  }

  private func reportUnused(
    _ volume: NodeFacts.Volume,
    of service: String,
    _ placed: PlacedService,
    into diagnostics: inout Diagnostics
  ) {
    diagnostics.warning(
      .dataMoved,
      "`\(service)` would no longer mount \(volume.place), and would start without that data",
      at: placed.mark,
      help: "if the service needs the data, keep the entry in `volumes`; the data itself is not deleted",
      notes: [Diagnostic.Note("the previous render set the directory here", at: volume.mark)]
    )
  }

  /// Reports a custom service that moves to another node and leaves its data behind.
  private func reportLeft(
    _ service: String,
    on node: NodeFacts,
    _ placed: PlacedService,
    into diagnostics: inout Diagnostics
  ) {
    diagnostics.warning(
      .dataMoved,
      "`\(service)` would no longer run on node \(node.id), and its data would be left behind on that node",
      at: placed.mark,
      help:
        "if the service needs the data, copy it from the data volume of node \(node.id) before the service starts elsewhere"
    )
  }
}
