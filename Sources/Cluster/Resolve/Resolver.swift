package import Findings
import Text
import Catalog
import Profile
import Services
package import YAML

extension Cluster {
  /// Reads a profile, takes the decisions that it leaves open, and sets its values against each other and against the
  /// release; nil when there is an error among the diagnostics.
  ///
  /// `precedent` tells by a cluster's name what it had before; nil where that doesn't count.
  package static func resolve(
    _ document: Node,
    precedent: (String) -> Precedent? = { _ in nil },
    into diagnostics: inout Diagnostics
  ) -> Cluster? {
    guard let profile = Profile.read(document, into: &diagnostics) else { return nil }
    let isOpen = profile.delivery.isOpen || profile.leavesServices
    return resolve(
      profile,
      isOpen && !diagnostics.hasErrors ? precedent(profile.cluster.value) : nil,
      into: &diagnostics
    )
  }

  private static func resolve(
    _ profile: Profile,
    _ precedent: Precedent?,
    into diagnostics: inout Diagnostics
  ) -> Cluster? {
    var doubts = profile.doubts
    let release = Release.named(profile.release.value) ?? unknownRelease(profile.release, &doubts, into: &diagnostics)
    var resolver = Resolver(profile: profile, release: release, running: precedent?.services)
    if let precedent, profile.delivery.isOpen { resolver.deliver(by: precedent.forms) }
    let cluster = resolver.cluster()
    if !diagnostics.hasErrors {
      diagnostics.lend(to: &resolver) { $0.check(cluster) }
      return diagnostics.hasErrors ? nil : cluster
    }
    // Errors before this don't hide those that hold whatever is written instead.
    resolver.check(cluster)
    diagnostics.append(contentsOf: resolver.diagnostics.keeping { doubts.isEmpty || $0.holds(inSpiteOf: doubts) })
    return nil
  }
}

/// The work of `Cluster.resolve`: it decides what the cluster is, and then checks that.
struct Resolver: Examination {
  private(set) var profile: Profile
  let release: Release
  /// The services that the cluster had the last time; nil where that doesn't count.
  let running: [Service]?
  /// The nodes as the profile has them.
  let patterns: [NodePattern]
  /// The services that run, each with what the profile says of it.
  lazy var wantedServices = findServices()
  var diagnostics = Diagnostics()

  init(profile: Profile, release: Release, running: [Service]? = nil) {
    self.profile = profile
    self.release = release
    self.running = running
    patterns = profile.patterns
  }

  /// The most brokers of a stack that nobody has asked for: each has eight of the 500 resources that one may have (AWS CloudFormation
  /// user guide, "Quotas").
  private static let mostOfStack = 50

  /// Takes the forms that the cluster had, or for a new one a stack, if nothing in the profile speaks against that.
  fileprivate mutating func deliver(by forms: [DeliveryForm]?) {
    if let forms {
      profile.delivery.forms = forms.map { Sourced($0) }
      return
    }
    var stack = self
    stack.profile.delivery.forms = [Sourced(.cloudformation)]
    let cluster = stack.cluster()
    stack.check(cluster)
    if !stack.diagnostics.hasErrors, cluster.nodes.count <= Self.mostOfStack { profile = stack.profile }
  }

  /// Finds what is wrong with the profile and with the cluster that it makes.
  ///
  /// Findings at one place are printed in this order.
  mutating func check(_ cluster: Cluster) {
    warnAboutSupport()
    warnAboutLaterPatch()
    checkNodes()
    checkQuorum()
    checkServices()
    checkInstanceTypes()
    checkControllers(cluster.nodes)
    checkListeners()
    checkPorts(cluster.services)
    checkOwnServices(cluster.services, on: cluster.nodes)
    checkOwner()
    checkVolume(profile.data.volume)
    warnAboutSmallVolume()
    checkRootVolume()
    checkVolume(profile.instance.rootVolume)
    checkMountOptions()
    var properties = properties
    diagnostics.lend(to: &properties) { $0.check() }
    checkPair(minInSyncReplicas: cluster.minInSyncReplicas)
    checkSecurity(of: cluster)
    checkContainerNetworks()
    checkHeaps(cluster)
    var origins = OriginCheck(cluster: cluster, profile: profile)
    diagnostics.lend(to: &origins) { $0.check() }
    var delivery = DeliveryCheck(cluster: cluster, profile: profile)
    diagnostics.lend(to: &delivery) { $0.check() }
  }

  /// Takes the decisions that the profile leaves open, as far as it is right.
  mutating func cluster() -> Cluster {
    let quorum = quorum
    let indices = Dictionary(zip(patterns.map(\.id.value), 0...)) { first, _ in first }
    let services = wantedServices.map { placed($0.facts, $0.settings, quorum: quorum, indices: indices) }
    let places = Dictionary(zip(quorum, 1...)) { first, _ in first }
    let nodes = patterns.enumerated().map { node(of: $1, index: $0, placeInQuorum: places[$1.id.value]) }
    let properties = properties
    var cluster = Cluster(
      name: profile.cluster.value,
      mark: profile.cluster.mark,
      givenID: profile.clusterID,
      account: profile.account?.value,
      release: release,
      releaseMark: profile.release.mark,
      nodes: nodes,
      nodesMark: profile.nodes.mark,
      metadata: metadata(on: quorum.compactMap { indices[$0] }.map { nodes[$0] }),
      listeners: listeners(of: nodes),
      security: security,
      hasMetrics: profile.metrics != nil,
      services: services,
      base: release.base(with: services.map(\.facts).filter { Service.named($0.service.name) == nil }),
      brokerProperties: profile.broker,
      // One that has no variable is reported.
      brokerVariables: profile.broker.compactMap { property in
        release.variable(ofBrokerProperty: property.name.value).map {
          ($0, Node.number(or: property.value.value.composeText).marked(property.value.mark))
        }
      },
      replicationFactor: min(3, nodes.count),
      defaultReplicationFactor: properties.copies("default.replication.factor"),
      minInSyncReplicas: properties.leastInSync("min.insync.replicas"),
      transactionMinInSyncReplicas: properties.leastInSync("transaction.state.log.min.isr"),
      checkout: Release.Checkout(
        repository: profile.checkout.repository?.value ?? release.checkout.repository,
        ref: profile.checkout.ref?.value ?? release.checkout.ref,
        directory: profile.checkout.directory?.value ?? release.checkout.directory
      ),
      commit: commit,
      packages: profile.cloudConfig.packages.map(\.value),
      cloudConfig: profile.cloudConfig.others,
      data: dataVolume,
      network: network,
      operatingSystem: profile.instance.operatingSystem.value,
      composeImage: profile.instance.composeImage?.value ?? ComposePlugin.image,
      rootVolume: rootVolume,
      keyName: profile.instance.keyName?.value,
      securityGroups: profile.instance.securityGroups.map(\.value),
      instanceProfile: profile.instance.instanceProfile,
      tags: profile.instance.tags,
      forms: profile.delivery.forms,
      identity: profile.delivery.identity,
      hostedZone: profile.delivery.hostedZone?.value ?? ownDomain(of: nodes),
      // A role of the operator's may lack the right to answer it.
      hasLifecycleHook: profile.delivery.hasLifecycleHook?.value
        ?? (dataVolume.isClaimed.value && profile.instance.instanceProfile == nil
          && profile.delivery.forms.contains { $0.value == .terraform }),
      alarmReceiver: profile.alarms.flatMap { alarms in
        alarms.email.map { .email($0.value) } ?? alarms.topic.map { .topic($0.value) }
      },
      backupDays: profile.backupDays
    )
    let written = NewProfile.brokerProperties(of: release)
    let same = profile.broker.filter { written[$0.name.value]?.scalar?.text == $0.value.value }
    cluster.variablesOfNewProfile = Set(same.compactMap { release.variable(ofBrokerProperty: $0.name.value) })
    cluster.privateImages = PrivateImage.all(of: services.map(\.image.value) + [cluster.composeImage])
    cluster.launches = cluster.launches(
      image: profile.instance.image?.value,
      metadataHopLimit: profile.instance.metadataHopLimit?.value
    )
    return cluster
  }

  /// The broker properties of the profile, ready to be read and to be checked.
  private var properties: BrokerPropertyCheck {
    BrokerPropertyCheck(
      release: release,
      mode: mode,
      brokers: profile.nodes.count,
      properties: profile.broker,
      listeners: listenersOfProperties,
      isSecured: profile.security != nil
    )
  }

  /// The domain of the nodes' names if it is the cluster's own, as `init` writes it, and a hosted zone is made for it.
  ///
  /// A domain that others use would be hidden from them by such a zone.
  private func ownDomain(of nodes: [ClusterNode]) -> String? {
    let domain = "\(profile.cluster.value).internal"
    let delivery = profile.delivery
    guard delivery.forms.allSatisfy(\.value.keepsState), profile.instance.securityGroups.isEmpty,
      profile.instance.instanceProfile == nil, dataVolume.isClaimed.value,
      nodes.allSatisfy({ $0.address == nil && $0.host.ends(with: ".\(domain)") })
    else { return nil }
    return domain
  }

  /// The commit to check out: the profile's, or of the release's own branch the one that is known.
  var commit: String? {
    let checkout = profile.checkout
    let isOwn =
      (checkout.repository?.value ?? release.checkout.repository) == release.checkout.repository
      && (checkout.ref?.value ?? release.checkout.ref) == release.checkout.ref
    return checkout.commit?.value ?? (isOwn ? release.commit : nil)
  }

  /// The services, as the profile names them; where it names none, or only says something of some, the others too.
  var services: [Profile.ServiceSettings] {
    if let asked = profile.services, !profile.leavesServices { return asked }
    let asked = profile.services ?? []
    let names = asked.map(\.name.value) + asked.compactMap { isOwn($0) ? nil : service(meantBy: $0.name.value)?.name }
    // Only one of the two keeps the cluster's metadata.
    let keepers = [Service.zookeeper, .controller].map(\.name)
    let hasKeeper = keepers.contains(where: names.contains)
    let others = othersOfRelease.map(\.name).filter { !names.contains($0) && !(hasKeeper && keepers.contains($0)) }
    return asked + others.map { Profile.ServiceSettings(name: Sourced($0)) }
  }

  /// What runs where the profile names no services: what ran the last time if it says something of some, or the release's own.
  private var othersOfRelease: [Service] {
    if profile.leavesServices, let running {
      return running.filter { release.facts(of: $0) != nil && !$0.isOwn && !isMonitoring($0.name) }
    }
    return release.defaultServices(
      nodes: profile.nodes.count,
      architecture: InstanceType.architecture(of: firstInstanceType.value),
      isSecured: isClosed
    )
  }

  var firstInstanceType: Sourced<String> {
    if case .list(let nodes) = profile.nodes, let type = nodes.first?.instanceType { return type }
    return profile.instance.type
  }

  /// ZooKeeper mode where the profile asks for ZooKeeper, otherwise the better one that the release has.
  var mode: Release.Mode {
    release.modes.contains(.zookeeper) && settings(of: .zookeeper) != nil ? .zookeeper : release.modes[0]
  }

  private func metadata(on nodes: [ClusterNode]) -> Metadata {
    switch mode {
    case .kraft: .kraft(id: profile.clusterID?.value ?? Cluster.id(ofName: profile.cluster.value), voters: nodes)
    case .zookeeper: .zookeeper(ensemble: nodes)
    }
  }

  /// The controllers' listeners, which have their names and ports to themselves.
  var controllerListeners: [KRaft.Listener] {
    mode == .kraft ? KRaft.listeners(isSecured: profile.security != nil, profile.security?.plaintext?.value) : []
  }

  /// The ports of the instance at which Kafka and ZooKeeper serve their metrics.
  var portsOfMetrics: [Int] { profile.metrics == nil ? [] : [MetricsAgent.brokerPort, MetricsAgent.quorumPort] }

  /// Whether strangers can't use the cluster.
  var isClosed: Bool { profile.security != nil && profile.security?.plaintext == nil }

  var isIsolated: Bool { settings(of: .controller) != nil }

  /// Where the profile says how many nodes there are.
  var markOfCount: SourceMark? {
    switch profile.nodes {
    case .pattern(let pattern): pattern.count.mark
    case .list(let nodes): nodes.last?.id.mark
    }
  }

  /// The network, with Docker's own where the profile or else the program puts it.
  private var network: Network {
    let asked = profile.delivery.network
    return Network(
      vpc: asked.vpc,
      subnets: asked.subnets.map { ($0.zone.value, $0.subnet.value) },
      clients: asked.clients.map(\.value),
      administrators: asked.administrators.map(\.value),
      containers: profile.containerNetworks,
      knownAddresses: profile.knownAddresses
    )
  }

  /// What is added to a broker's id for the controller beside it, which is a node of its own in Kafka's eyes.
  static let controllerIDs = 10_000
}
