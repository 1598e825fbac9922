import Catalog
package import Findings
import Profile
import Services
package import YAML

extension Cluster {
  /// Reads a profile, fills in its defaults, and checks it as a whole.
  ///
  /// Returns nil if there are errors. `carryover` looks up the values from the previous render.
  package static func resolve(
    _ document: Node,
    carryover: (_ name: String, _ isDraft: Bool) -> Carryover = { _, _ in .forPasting },
    into diagnostics: inout Diagnostics
  ) -> Cluster? {
    guard let profile = Profile.read(document, into: &diagnostics) else { return nil }
    let carryover =
      profile.doubts.isDisjoint(with: ["cluster"])
      ? carryover(profile.cluster.value, profile.isDraft.value) : .forPasting
    var doubts = profile.doubts
    let release = Release.named(profile.release.value) ?? unknownRelease(profile.release, &doubts, into: &diagnostics)
    var resolver = Resolver(profile: profile, release: release, carryover: carryover)
    if profile.delivery.isOpen, !diagnostics.hasErrors {
      resolver.profile.delivery.forms = defaultDelivery(for: resolver)
    }
    let resolution = Resolution(resolver)
    if !diagnostics.hasErrors {
      diagnostics.check(resolution, with: ClusterRules.all)
      return diagnostics.hasErrors ? nil : resolution.resolver.clusterBeforeGrowth() ?? resolution.cluster
    }
    // Even after errors, report the diagnostics that don't depend on the invalid values.
    var found = Diagnostics()
    found.check(resolution, with: ClusterRules.all)
    diagnostics.append(contentsOf: found.keeping { doubts.isEmpty || $0.holds(despite: doubts) })
    return nil
  }

  /// The maximum number of brokers for which `delivery` defaults to CloudFormation.
  ///
  /// A CloudFormation stack can hold 500 resources, and each broker needs eight (AWS CloudFormation user guide, "Quotas").
  private static let largestDefaultStack = 50

  /// The delivery methods of a profile without `delivery`, which are those of the previous render.
  ///
  /// A new cluster gets CloudFormation if a trial with it passes all rules.
  private static func defaultDelivery(for resolver: Resolver) -> [Sourced<DeliveryForm>] {
    if let previous = resolver.carryover.deliveryMethods { return previous.map { Sourced($0) } }
    var trial = resolver
    trial.profile.delivery.forms = [Sourced(.cloudformation)]
    let resolution = Resolution(trial)
    var found = Diagnostics()
    found.check(resolution, with: ClusterRules.all)
    let fits = !found.hasErrors && resolution.cluster.nodes.count <= largestDefaultStack
    return (fits ? trial : resolver).profile.delivery.forms
  }
}
