import Bootstrap
import Catalog
import Cluster

/// Chooses the packing of a cluster's user-data.
struct UserDataPacker {
  let cluster: Cluster
  let compose: ComposeFiles
  let encoding: Encoding
  let carryover: Carryover

  /// The user-data in the first packing that fits, starting with the form of the profile or of the running cluster.
  ///
  /// If it fits none, the result has an error.
  func pack() -> PackedUserData {
    let form: UserDataForm = cluster.requestedForm ?? carryover.userDataForm ?? .gzip
    for packing in Packing.all(from: form).dropLast() {
      let packed: PackedUserData = attempt(packing)
      if !packed.isRejected { return packed }
    }
    return attempt(.denseBundle)
  }

  private func attempt(_ packing: Packing) -> PackedUserData {
    PackedUserData(of: cluster, compose: compose, packedAs: packing, encoding: encoding, carryover: carryover)
  }
}
