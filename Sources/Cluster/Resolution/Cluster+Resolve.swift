import Catalog
package import Diagnostics
import Profile
import Services
package import YAML

extension Cluster {
  /// Reads a profile, fills in its defaults, and checks it as a whole.
  ///
  /// Returns nil if there are errors. `carryover` looks up the values from the previous render.
  package static func resolve(
    _ document: YAMLNode,
    carryover: (_ name: String, _ isDraft: Bool) -> Carryover = { _, _ in .forPasting },
    into diagnostics: inout DiagnosticCollector
  ) -> Cluster? {
    guard let profile = Profile.read(document, into: &diagnostics) else { return nil }
    let carryover =
      profile.invalidKeys.isDisjoint(with: ["cluster"])
      ? carryover(profile.cluster.value, profile.isDraft.value) : .forPasting
    var invalidKeys = profile.invalidKeys
    let release =
      Release.named(profile.release.value) ?? unknownRelease(profile.release, &invalidKeys, into: &diagnostics)
    var resolver = Resolver(profile: profile, release: release, carryover: carryover)
    if profile.delivery.isUnspecified, !diagnostics.hasErrors {
      resolver.profile.delivery.methods = defaultDelivery(for: resolver)
    }
    let resolution = Resolution(resolver)
    if !diagnostics.hasErrors {
      diagnostics.check(resolution, with: ClusterRules.all)
      return diagnostics.hasErrors ? nil : resolution.resolver.clusterBeforeGrowth() ?? resolution.cluster
    }
    // Even after errors, report the diagnostics that don't depend on the invalid values.
    var found = DiagnosticCollector()
    found.check(resolution, with: ClusterRules.all)
    diagnostics.append(contentsOf: found.filter { invalidKeys.isEmpty || $0.isReliable(despite: invalidKeys) })
    return nil
  }

  /// The maximum number of brokers for which `delivery` defaults to CloudFormation.
  ///
  /// A CloudFormation stack can hold 500 resources, and each broker needs eight (AWS CloudFormation user guide, "Quotas").
  private static let largestDefaultStack = 50

  /// The delivery methods of a profile without `delivery`, which are those of the previous render.
  ///
  /// A new cluster gets CloudFormation if a trial with it passes all rules.
  private static func defaultDelivery(for resolver: Resolver) -> [Located<DeliveryMethod>] {
    if let previous = resolver.carryover.deliveryMethods { return previous.map { Located($0) } }
    var trial = resolver
    trial.profile.delivery.methods = [Located(.cloudformation)]
    let resolution = Resolution(trial)
    var found = DiagnosticCollector()
    found.check(resolution, with: ClusterRules.all)
    let fits = !found.hasErrors && resolution.cluster.nodes.count <= largestDefaultStack
    return (fits ? trial : resolver).profile.delivery.methods
  }
}
