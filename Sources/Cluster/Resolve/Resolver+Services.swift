import Findings
import Text
import Catalog
import Profile
import Services

/// Which services run on which nodes.
extension Resolver {
  /// The services to run: built-in services in start order, then monitoring services, then custom services.
  func findServices() -> [(facts: ServiceFacts, settings: Profile.ServiceSettings)] {
    let asked = Dictionary(servicesOfRelease.compactMap { asked in asked.service.map { ($0, asked.settings) } }) { $1 }
    let own = services.filter(isOwn)
    return release.services.compactMap { facts in asked[facts.service].map { (facts, $0) } }
      + monitoring(besides: own) + own.map { (ownFacts($0), $0) }
  }

  /// The built-in services that the profile lists, in order.
  ///
  /// `service` is nil if the release has no service of that name.
  private var servicesOfRelease: [(settings: Profile.ServiceSettings, service: Service?)] {
    services.filter { !isOwn($0) && (profile.metrics == nil || !isMonitoring($0.name.value)) }
      .map { ($0, service(meantBy: $0.name.value)) }
  }

  func service(meantBy name: String) -> Service? {
    if let service = Service.named(name), release.facts(of: service) != nil { return service }
    if name == Service.zookeeper.name || release.droppedServices.contains(name) || isMonitoring(name) { return nil }
    if name.lowercased() == "kafka" { return .broker }
    return nearest(to: name, in: release.services.map(\.service.name)).flatMap(Service.named)
  }

  /// Whether this entry under `services` defines a custom service rather than configuring a built-in one.
  ///
  /// A custom service has an `image`, and its name does not resemble the name of a built-in service.
  func isOwn(_ settings: Profile.ServiceSettings) -> Bool {
    let name = settings.name.value
    if settings.image == nil || Service.named(name) != nil { return false }
    // Setting only `image` on a monitoring service such as Grafana replaces the image. It does not make the service a custom one.
    if isMonitoring(name) { return profile.metrics == nil || !settings.own.keys.isEmpty }
    return nearest(to: name, in: Service.all.map(\.name)) == nil
  }

  mutating func checkServices() {
    var asked: [Service: Profile.ServiceSettings] = [:]
    for (settings, service) in servicesOfRelease {
      checkKeys(settings)
      if service?.name != settings.name.value {
        reportUnknownService(settings, meant: service)
      } else if let service, let earlier = asked[service] {
        diagnostics.error(
          .duplicateService,
          "duplicate service `\(service.name)`",
          at: settings.name.mark,
          notes: [Diagnostic.Note("first listed here", at: earlier.name.mark)]
        )
      }
      if let service { asked[service] = settings }
    }
    for service in mode == .kraft ? [Service.broker] : [.broker, .zookeeper] where asked[service] == nil {
      diagnostics.error(
        .missingService,
        "`services` is missing `\(service.name)`",
        at: services.first?.name.mark,
        help: "add the service: release \(release.version) requires it"
      )
    }
    checkModes(asked)
    for (facts, settings) in wantedServices {
      if facts.service.isOwn {
        checkOwn(settings)
      } else if isMonitoring(facts.service.name) {
        checkMonitoring(facts.service, settings)
      }
      checkPlacement(facts, settings)
      checkOwned(settings, facts)
      if let fault = release.knownFaults.first(where: { $0.stops == facts.service.name }), settings.image == nil {
        diagnostics.error(
          .brokenImage,
          "`\(facts.service.name)` of release \(release.version) does not start: \(fault.description)",
          at: settings.name.mark,
          help: fault.remedy
        )
      }
    }
  }

  /// Rejects profile keys that are valid only for custom services.
  private mutating func checkKeys(_ settings: Profile.ServiceSettings) {
    guard let service = Service.named(settings.name.value) else { return }
    for key in settings.own.keys {
      diagnostics.error(
        .ownServiceKey,
        "`services.\(service.name).\(key.value)` cannot be set: it applies only to custom services",
        at: key.mark,
        help: "remove `\(key.value)`; `\(service.name)` accepts only `on`, `image`, `heap` and `environment`"
      )
    }
  }

  /// Reports services that don't support the cluster's metadata mode, or whose license is unclear.
  mutating func checkModes(_ asked: [Service: Profile.ServiceSettings]) {
    if mode == .zookeeper, profile.migration == nil, let controller = asked[.controller] {
      diagnostics.error(
        .twoModes,
        "`services` has both `zookeeper` and `controller`",
        at: controller.name.mark,
        help: "keep `controller` for a new cluster, or `zookeeper` for an existing ZooKeeper cluster"
      )
    }
    for service in Service.all {
      guard let settings = asked[service] else { continue }
      if mode == .kraft, let successor = service.successor {
        diagnostics.error(
          .needsZooKeeper,
          "\(service.name) requires ZooKeeper, but this cluster uses KRaft",
          at: settings.name.mark,
          help: "use `\(successor)`"
        )
      }
      if service.hasDoubtfulLicence(release) {
        diagnostics.warning(
          .doubtfulLicence,
          "Confluent's documentation is inconsistent on whether \(service.title) in release \(release.version) requires an enterprise licence",
          at: settings.name.mark,
          help: "ask Confluent before you rely on it"
        )
      }
    }
  }

  /// Reports a service name that the release does not have.
  private mutating func reportUnknownService(_ settings: Profile.ServiceSettings, meant: Service?) {
    let name = settings.name
    if name.value == Service.zookeeper.name {
      diagnostics.error(
        .noZooKeeper,
        "release \(release.version) has no ZooKeeper: Kafka \(release.kafkaVersion) supports only KRaft",
        at: name.mark,
        help:
          "remove `zookeeper`. If the cluster already runs with ZooKeeper, migrate it to KRaft before you upgrade to 8.0 or later"
      )
      return
    }
    if release.droppedServices.contains(name.value) {
      diagnostics.error(
        .licensedService,
        "service `\(name.value)` is not available as a built-in service. kafka-cloud-init omits services that require an enterprise licence or only generate sample data",
        at: name.mark,
        help: "remove the service, or set `image` to run it as a custom service"
      )
      return
    }
    if isMonitoring(name.value) {
      diagnostics.error(
        .unknownService,
        "`\(name.value)` is a monitoring service, but the profile has no `metrics` key",
        at: name.mark,
        help: "add `metrics: {}`, or set `image` to run it as a custom service"
      )
      return
    }
    diagnostics.error(
      .unknownService,
      "release \(release.version) has no service \(quoted(name.value))",
      at: name.mark,
      help: meant.map {
        "did you mean `\($0.name)`?"
          + (settings.image == nil ? "" : " For a custom service, choose a less similar name")
      } ?? "use \(listed(release.services.map { "`\($0.service.name)`" }, "or")); for a custom service, set `image`"
    )
  }

  func placed(
    _ facts: ServiceFacts,
    _ settings: Profile.ServiceSettings,
    quorum: [Int],
    indices: [Int: Int]
  ) -> PlacedService {
    var asked = settings.on.map { Set($0.map(\.value)) }
    // In the first stage of an expansion, the new nodes don't exist yet. If a service is placed only on new nodes, run
    // it on the first node for now.
    if asked?.allSatisfy({ indices[$0] == nil }) == true { asked = Set(patterns.prefix(1).map(\.id.value)) }
    let on =
      switch facts.service.placement {
      case .oneNode: asked ?? Set(patterns.prefix(1).map(\.id.value))
      case .quorum: Set(quorum)
      case .anywhere, .everyNode: asked
      }
    return PlacedService(
      facts: facts,
      mark: settings.on?.first?.mark ?? settings.name.mark,
      image: settings.image ?? Sourced(facts.image),
      on: on,
      firstIndex: on?.compactMap { indices[$0] }.min() ?? 0,
      heap: settings.heap,
      environment: settings.environment
    )
  }

  private mutating func checkPlacement(_ facts: ServiceFacts, _ settings: Profile.ServiceSettings) {
    guard let asked = settings.on else { return }
    let name = facts.service.name
    let ids = patterns.map(\.id.value)
    let (on, all) = (Set(asked.map(\.value)), Set(ids))
    for id in asked where !all.contains(id.value) {
      diagnostics.error(
        .unknownNode,
        "`services.\(name).on` lists node \(id.value), which does not exist",
        at: id.mark,
        help: "use the cluster's node ids: \(shortList(ids))"
      )
    }
    checkUnique(asked, .duplicateID) { "`services.\(name).on` lists node \($0) twice" }
    if asked.isEmpty {
      diagnostics.error(
        .noNode,
        "`services.\(name).on` is an empty list",
        at: settings.name.mark,
        help: "list at least one node, or remove the service"
      )
    } else if facts.service.placement == .everyNode && on.isStrictSubset(of: all) {
      diagnostics.error(
        .brokerPlacement,
        "`services.\(name).on` omits some nodes, but every node must run a broker",
        at: asked[0].mark,
        help: "remove `on`"
      )
    } else if facts.service.placement == .oneNode && on.count > 1 {
      diagnostics.error(
        .oneUserInterface,
        "\(name) is placed on \(on.count) nodes, but can run on only one",
        at: asked[1].mark,
        help: "list one node; a single copy of the service covers the whole cluster"
      )
    }
  }

  func settings(of service: Service) -> Profile.ServiceSettings? { settings(ofName: service.name) }

  func settings(ofName name: String) -> Profile.ServiceSettings? { services.first { $0.name.value.isSame(as: name) } }
}
