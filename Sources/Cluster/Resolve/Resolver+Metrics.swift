import Findings
import Text
import Profile
import Services

/// The monitoring services.
extension Resolver {
  func isMonitoring(_ name: String) -> Bool { Service.monitoring.contains { $0.name.isSame(as: name) } }

  /// The monitoring services that the profile's `metrics` section adds, with any overrides from its `services` section.
  ///
  /// A custom service with the same name replaces the built-in one.
  func monitoring(
    besides own: [Profile.ServiceSettings]
  ) -> [(facts: ServiceFacts, settings: Profile.ServiceSettings)] {
    guard let metrics = profile.metrics else { return [] }
    return Service.monitoring.compactMap { service in
      let settings = settings(ofName: service.name)
      let isWanted = settings != nil || metrics.services.contains { $0.rawValue.isSame(as: service.name) }
      guard isWanted, !own.contains(where: { $0.name.value.isSame(as: service.name) }),
        let facts = service.facts(release)
      else { return nil }
      let on = settings?.on ?? (service.placement == .oneNode ? defaultNodes(of: service) : nil)
      return (facts, settings?.placed(on: on) ?? Profile.ServiceSettings(name: Sourced(service.name), on: on))
    }
  }

  /// The default nodes for a monitoring service.
  ///
  /// Grafana must run on the same node as Prometheus. If the profile sets `on` for Prometheus, Grafana defaults to the same node.
  ///
  /// Otherwise, use the second node. Avoid the first node, which already has the largest user-data. Also avoid the last
  /// node, because the service would move whenever a node is added.
  func defaultNodes(of service: Service) -> [Sourced<Int>] {
    let ids = patterns.prefix(2).map(\.id.value)
    return service.neighbour.flatMap(settings(ofName:))?.on ?? ids.suffix(1).map { Sourced($0) }
  }
}
