import Bootstrap
import Catalog
import Cluster
import Compose
import Diagnostics
import State

/// Chooses the packing of a cluster's user-data.
struct UserDataPacker {
  let cluster: Cluster
  let compose: ComposeFiles
  let encoding: Encoding
  let carryover: Carryover

  /// The user-data in the first packing that fits, or else with the error of the last.
  ///
  /// Within one form, a packing whose CloudFormation template needs no S3 bucket is preferred.
  func pack() -> PackedUserData {
    let packings: [Packing] = candidates
    var attempt: PackedUserData = PackedUserData(as: packings[0], by: self, after: nil)
    var firstFit: PackedUserData?
    for packing in packings.dropFirst() {
      if attempt.excess == 0 {
        if !attempt.needsBucket || cluster.nodeGroups.count > TemplateFile.maxInlineNodeGroups { break }
        firstFit = firstFit ?? attempt
      }
      if let fit: Packing = firstFit?.cluster.packing, (fit.form, fit.bundle) != (packing.form, packing.bundle) {
        break
      }
      if packing.isLastOfForm && !attempt.mayFitWithZopfli { continue }
      attempt = PackedUserData(as: packing, by: self, after: attempt)
    }
    return attempt.excess == 0 && !attempt.needsBucket ? attempt : firstFit ?? attempt
  }

  /// The packings from the form of the profile, of the running cluster, or of earlier versions, in that order.
  private var candidates: [Packing] {
    let all: [Packing] = Packing.all.filter { $0.bundle != .monitoring || cluster.hasMetrics }
    if cluster.requestedForm == nil && carryover.hasMonitoringBundle {
      return Array(all.drop { $0.form != (cluster.hasMetrics ? .bundle : .gzip) })
    }
    let form: UserDataForm = cluster.requestedForm ?? carryover.userDataForm ?? legacyForm
    return Array(all.drop { $0.form != form || $0.bundle == .monitoring })
  }

  private var legacyForm: UserDataForm {
    LegacyUserData.textSize(of: compose.nodes, in: cluster(packedAs: .text)) <= UserData.limit ? .text : .gzip
  }

  func cluster(packedAs packing: Packing) -> Cluster {
    cluster.packed(as: packing, pulling: compose.nodes.joined().flatMap(\.images))
  }
}
