import Catalog
package import Diagnostics
import Profile
import Services
package import YAML

/// A profile that has been read but not resolved.
///
/// Later modules see only what they need to find the cluster's previous state.
package struct ClusterRequest {
  /// The maximum number of brokers for which `delivery` defaults to CloudFormation.
  ///
  /// A CloudFormation stack can hold 500 resources, and each broker needs eight (AWS CloudFormation user guide, "Quotas").
  private static let largestDefaultStack: Int = 50

  private let profile: Profile

  /// The cluster's name; nil if it is missing or invalid.
  package var name: String? { profile.invalidKeys.isDisjoint(with: ["cluster"]) ? profile.cluster.value : nil }

  /// Reads a profile, or returns nil if the document isn't a mapping.
  package init?(_ document: YAMLNode, into diagnostics: inout DiagnosticCollector) {
    guard let profile: Profile = Profile.read(document, into: &diagnostics) else { return nil }
    self.profile = profile
  }

  /// Fills in the profile's defaults and checks it as a whole; returns nil if `diagnostics` then has errors.
  package func resolved(with carryover: Carryover = .forPasting, into diagnostics: inout DiagnosticCollector)
    -> Cluster?
  {
    var invalidKeys: Set<String> = profile.invalidKeys
    let release: Release =
      Release.named(profile.release.value) ?? Cluster.unknownRelease(profile.release, &invalidKeys, into: &diagnostics)
    var resolver: Resolver = Resolver(profile: profile, release: release, carryover: carryover)
    if diagnostics.hasErrors {
      // Even after errors, report the diagnostics that don't depend on the invalid values.
      var found: DiagnosticCollector = DiagnosticCollector()
      found.check(Resolution(resolver), with: ClusterRules.all)
      diagnostics.append(contentsOf: found.filter { invalidKeys.isEmpty || $0.isReliable(despite: invalidKeys) })
      return nil
    }
    if profile.delivery.isUnspecified, let previous: [DeliveryMethod] = carryover.deliveryMethods {
      resolver.profile.delivery.methods = previous.map { Located($0) }
    }
    let stack: Resolution? =
      profile.delivery.isUnspecified && carryover.deliveryMethods == nil ? Self.defaultStack(from: resolver) : nil
    var resolution: Resolution = stack ?? Resolution(resolver)
    diagnostics.check(resolution, with: ClusterRules.general)
    var found: DiagnosticCollector = diagnostics
    found.check(resolution, with: ClusterRules.delivery)
    // A profile that is not valid with CloudFormation gets launch templates.
    if stack != nil && found.hasErrors {
      (resolution, found) = (Resolution(resolver), diagnostics)
      found.check(resolution, with: ClusterRules.delivery)
    }
    diagnostics = found
    return diagnostics.hasErrors ? nil : resolution.resolver.clusterBeforeGrowth() ?? resolution.cluster
  }

  /// A new cluster with CloudFormation; nil if a stack can't hold it.
  private static func defaultStack(from resolver: Resolver) -> Resolution? {
    guard resolver.patterns.count <= largestDefaultStack, resolver.patterns.allSatisfy({ $0.zone != nil }) else {
      return nil
    }
    var resolver: Resolver = resolver
    resolver.profile.delivery.methods = [Located(.cloudformation)]
    return Resolution(resolver)
  }
}
