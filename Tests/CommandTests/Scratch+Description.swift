import Operations
import TestSupport

extension Scratch {
  /// The `operator.json` of a cluster in `output`.
  func description(of cluster: String) throws -> ClusterDescription {
    try ClusterDescription.decoding(Array(data("output/\(cluster)/\(ClusterDescription.path)")))
  }
}

extension ClusterDescription {
  /// The ports that the operator opens to a source; nil if it has no rule for that.
  func ports(openTo source: String) -> [Int]? { resources.ingress.first { $0.source == source }?.ports }
}
