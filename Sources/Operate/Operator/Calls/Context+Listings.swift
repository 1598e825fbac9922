import AWS
import Operations
import YAML

/// Reads the resources of all brokers with one request, whose answer `RecentAnswers` keeps for the other brokers.
extension Context {
  /// The names of the cluster's launch templates, and of its Auto Scaling groups.
  private var templateNames: [String] { cluster.templateNodes.map(\.group) }

  /// Nil if the group doesn't exist.
  func autoScalingGroup(named name: String) throws -> AutoScalingGroup? {
    guard templateNames.count > 1, templateNames.contains(name) else { return try aws.autoScalingGroup(named: name) }
    return try aws.autoScalingGroups(named: templateNames).first { $0.name == name }
  }

  /// Nil if the launch template or that version doesn't exist.
  func version(_ reference: TemplateReference) throws -> TemplateVersion? {
    guard let name: String = reference.name, templateNames.contains(name) else { return try aws.version(reference) }
    let latest: TemplateVersion? = try aws.latestVersions(ofTemplates: templateNames).first { $0.name == name }
    let isLatest: Bool = [TemplateReference.latestVersion, latest?.number.description].contains(reference.version)
    return try isLatest ? latest : aws.version(reference)
  }

  /// All settings of the latest version of one of the cluster's launch templates.
  func latestSettings(ofTemplate name: String) throws -> YAMLNode? {
    try aws.latestSettings(ofTemplates: templateNames).first { $0.name == name }?.settings
  }
}
