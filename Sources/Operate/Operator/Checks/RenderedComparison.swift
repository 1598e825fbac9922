import Platform
import AWS
import Operations
import Text

/// Compares instances and launch templates with the rendered files.
extension Situated {
  /// How the instance differs from the rendered files, as a predicate; nil if it needs no replacement.
  func difference(of member: Member, as node: ClusterDescription.Node) throws -> String? {
    let source: String = try context.files.image(of: node)
    return try difference(
      of: context.userData(of: member.id),
      type: member.instance.type,
      image: (
        member.instance.imageID.description,
        context.options.contains(.newImage) ? context.resolve(image: source).description : source
      ),
      as: node
    )
  }

  /// Any AMI matches the latest one of an operating system.
  private func difference(
    of userData: UserData,
    type: String,
    image: (actual: String, rendered: String),
    as node: ClusterDescription.Node
  ) throws -> String? {
    let renderedType: String = try context.files.instanceType(of: node)
    var changes: [String] = type == renderedType ? [] : ["instance type \(type) → \(renderedType)"]
    if image.actual.isImageID && image.rendered.isImageID && image.actual != image.rendered {
      changes.append("AMI \(image.actual) → \(image.rendered)")
    }
    if !userData.isCurrent(for: node.broker, of: cluster, onType: type) { changes.append("user-data") }
    return changes.isEmpty ? nil : "differs from the rendered files (\(changes.joined(by: ", ")))"
  }

  func problem(withNewInstanceOf node: ClusterDescription.Node) throws -> String? {
    guard let member: Member = try memberIfAny(of: node.broker) else { return "broker \(node.broker) has no instance" }
    return try difference(of: member, as: node).map { "the new instance \(member.id) of broker \(node.broker) \($0)" }
  }

  /// That of the node's next instance; nil if its Auto Scaling group doesn't exist.
  func nextTemplate(of node: ClusterDescription.Node) throws -> TemplateReference? {
    let running: String? = inventory.members(of: node.broker).compactMap(\.group).first
    guard let group: String = running ?? (cluster.launch.createsGroups ? node.group : nil) else {
      return TemplateReference(latestOf: node.group)
    }
    return try context.autoScalingGroup(named: group)?.template
  }

  /// What the node's next instance would get; nil without a launch template.
  func nextVersion(of node: ClusterDescription.Node) throws -> TemplateVersion? {
    try nextTemplate(of: node).flatMap(context.version)
  }

  /// How the launch template of the node's next instance differs from the rendered files, as a clause.
  func problem(withTemplateOf node: ClusterDescription.Node) throws -> String? {
    guard let template: TemplateReference = try nextTemplate(of: node) else {
      return "found no launch template for the Auto Scaling group of broker \(node.broker)"
    }
    guard let version: TemplateVersion = try context.version(template) else {
      return "found no launch template \(template.label)"
    }
    let userData: UserData = version.userData
    // A group can set the instance type itself, and a template can name a parameter instead of an AMI. The new instance is verified too.
    var problem: String? = try difference(
      of: userData,
      type: version.data.instanceType ?? context.files.instanceType(of: node),
      image: (version.data.image ?? "", context.files.image(of: node)),
      as: node
    )
    if problem == nil, try userData.updatableFiles != context.files.userData(of: node).updatableFiles {
      problem = "does not have the rendered compose file or ACLs"
    }
    return problem.map { "version \(template.version) of the launch template \(template.label) \($0)" }
  }

  /// Like `problem(withTemplateOf:)`, but no deployment updates an Auto Scaling group of the user's own, so that gets only a warning.
  func problem(withDeployedTemplateOf node: ClusterDescription.Node) throws -> String? {
    guard let problem: String = try problem(withTemplateOf: node) else { return nil }
    guard inventory.members(of: node.broker).contains(where: { $0.group ?? node.group != node.group }) else {
      return problem
    }
    console.logOnce(
      "Warning: \(problem). Update it: until then, a replacement of broker \(node.broker) would not get the rendered files."
    )
    return nil
  }

  /// Throws unless each broker's next instance would get the rendered files.
  func checkTemplates(of brokers: [Int]) throws {
    for node in cluster.nodes(of: brokers) {
      guard let problem: String = try problem(withTemplateOf: node) else { continue }
      throw Failure(
        "\(problem), so broker \(node.broker) was not replaced. Run \(script) launch --no-wait to deploy the rendered files. If the Auto "
          + "Scaling group or its launch template is your own, update it yourself."
      )
    }
  }

  /// Those of the brokers whose next instances get a launch template that no deployment updates.
  func nodesWithOwnTemplate(among brokers: [Int]) throws -> [ClusterDescription.Node] {
    try cluster.nodes(of: brokers).filter { node in
      guard let group: String = inventory.members(of: node.broker).compactMap(\.group).first,
        !cluster.launch.tracksResources || group != node.group
      else { return false }
      let template: TemplateReference? = try context.autoScalingGroup(named: group)?.template
      return template?.name != node.group || template?.version != TemplateReference.latestVersion
    }
  }

  /// The boot code of the node's next instance, with its bundle; nil without a launch template.
  func deployedCode(of node: ClusterDescription.Node) throws -> String? {
    guard let userData: UserData = try nextVersion(of: node)?.userData else { return nil }
    let bundle: String? = try Bundle.text(of: userData, in: context)
    if let name: String = userData.bundle, bundle == nil {
      throw Failure(
        "Parameter Store lacks the bundle \(name), which the launch template of broker \(node.broker) names."
      )
    }
    return userData.lines.joined(separator: "\n") + (bundle ?? "")
  }
}

extension Execution {
  /// Every broker must have a running instance with its data volume, and the `renewed` ones must run the rendered files.
  func verifyBrokers(renewed: [Int], advice: String? = nil) throws {
    try verify(advice: advice) { inventory.problemWithBrokers }
    try context.checkIsUnambiguous(inventory)
    if renewed.isEmpty { return }
    _ = try inventory.members(ofAny: renewed).concurrentMap { [context] in try context.userData(of: $0.id) }
    try verify(advice: advice) { try cluster.nodes(of: renewed).firstResult(of: problem(withNewInstanceOf:)) }
  }
}

extension Context {
  /// `image` is the id of an AMI, or `resolve:ssm:` and the parameter that holds the latest one of an operating system.
  func resolve(image: String) throws -> ID<Image> {
    if image.isImageID { return ID(image) }
    return try latestImages.value(for: image) {
      guard let id: ID<Image> = try aws.image(inParameter: String(image.removingPrefix("resolve:ssm:") ?? image[...]))
      else {
        throw Failure("found no AMI for \(image) in \(region). Set instance.image in the profile and render again.")
      }
      return id
    }
  }
}

extension TemplateVersion {
  var userData: UserData { UserData(base64: data.encodedUserData ?? "") }
}

extension String {
  var isImageID: Bool { bytewise.hasPrefix("ami-") }
}
