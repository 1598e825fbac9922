import Operations

/// What a command knows of the cluster while it plans.
///
/// Unlike a `Draft`, it can be read by several threads.
struct Situation: Sendable {
  let context: Context
  let network: ClusterNetwork
  let classification: Classification
  var records: Records

  var cluster: ClusterDescription { context.cluster }
  var inventory: Inventory { records.inventory }
}
