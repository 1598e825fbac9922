import Text
package import YAML

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// An AMI, as DescribeImages reports it.
package struct Image: Decodable, Sendable {
  package let imageID: ID<Image>
  package let ownerID: String
  package let creationDate: Timestamp
}

package struct LaunchTemplate: Decodable, Sendable {
  package let launchTemplateID: ID<LaunchTemplate>
  package let launchTemplateName: String
}

/// Selects a version of a launch template.
package struct TemplateReference: Decodable, Sendable {
  package static let latestVersion: String = "$Latest"

  private enum CodingKeys: String, CodingKey {
    case id = "launchTemplateID"
    case name = "launchTemplateName"
    case givenVersion = "version"
  }

  private var id: ID<LaunchTemplate>?
  package let name: String?
  private var givenVersion: String?

  package init(latestOf name: String) { (self.name, givenVersion) = (name, Self.latestVersion) }

  /// A number, `$Latest` or `$Default`.
  package var version: String { givenVersion ?? "$Default" }

  /// Its id, or else its name.
  package var label: String { id?.description ?? name ?? "" }

  package var latest: TemplateReference {
    var reference: TemplateReference = self
    reference.givenVersion = Self.latestVersion
    return reference
  }

  fileprivate var selector: [String] {
    id == nil ? option("--launch-template-name", name) : option("--launch-template-id", id)
  }
}

package struct TemplateVersion: Decodable, Sendable {
  private enum CodingKeys: String, CodingKey {
    case name = "launchTemplateName"
    case number = "versionNumber"
    case data = "launchTemplateData"
    case description = "versionDescription"
  }

  package let name: String
  package let number: Int
  package let data: TemplateData
  package let description: String?
}

/// The settings in a launch template, or in a request for one.
package struct TemplateData: Decodable, Sendable {
  private struct Interface: Decodable {
    let privateIpAddress: String?
    let groups: [ID<SecurityGroup>]?
  }

  private struct Specification: Decodable {
    let resourceType: String?
    let tags: Tags?
  }

  private enum CodingKeys: String, CodingKey {
    case image = "imageID"
    case profile = "iamInstanceProfile"
    case encodedUserData = "userData"
    case keyName, instanceType, metadataOptions, securityGroupIds, networkInterfaces, tagSpecifications
  }

  /// The id of an AMI, or `resolve:ssm:` and the parameter that holds one.
  package let image: String?
  package let instanceType: String?
  package let keyName: String?
  package let profile: InstanceProfile?
  package let metadataOptions: MetadataOptions?
  package let encodedUserData: String?
  private let securityGroupIds: [ID<SecurityGroup>]?
  private let networkInterfaces: [Interface]?
  private let tagSpecifications: [Specification]?

  /// Nil if the JSON is damaged.
  package init?(json: String) {
    guard let data: TemplateData = try? JSONDecoder.forAWS.decode(Self.self, from: Data(json.utf8)) else { return nil }
    self = data
  }

  package var hasNetworkInterface: Bool { networkInterfaces?.isEmpty == false }
  /// The values that the instance or its volumes get for a tag.
  package func values(ofTag key: String) -> [String] { (tagSpecifications ?? []).compactMap { $0.tags?[key] } }

  package var fixedAddress: String? { networkInterfaces?.first?.privateIpAddress }
  package var instanceTags: Tags? { tagSpecifications?.first { $0.resourceType == "instance" }?.tags }

  /// A network interface has its own list (EC2 API reference, RequestLaunchTemplateData).
  package var securityGroups: [ID<SecurityGroup>] {
    (securityGroupIds ?? []) + (networkInterfaces?.first?.groups ?? [])
  }
}

extension AWSClient {
  /// Nil if the launch template or that version doesn't exist.
  package func version(_ reference: TemplateReference) throws -> TemplateVersion? {
    try versions(selectedBy: reference.selector + ["--versions", reference.version]).first
  }

  package func allVersions(of template: TemplateReference) throws -> [TemplateVersion] {
    try versions(selectedBy: template.selector)
  }

  /// The latest version of each of these launch templates that exists.
  package func latestVersions(ofTemplates names: [String]) throws -> [TemplateVersion] {
    try versions(selectedBy: selectorOfLatest(names))
  }

  /// All settings of those versions, including the ones that this program doesn't know, by the template's name.
  package func latestSettings(ofTemplates names: [String]) throws -> [(name: String?, settings: YAMLNode?)] {
    try ignoring("NotFound", "does not exist") {
      try document(
        "LaunchTemplateVersions",
        from: ["ec2", "describe-launch-template-versions"] + selectorOfLatest(names)
      )
    }?.items.map { ($0["LaunchTemplateName"]?.text, $0["LaunchTemplateData"]) } ?? []
  }

  /// A request names one launch template, or else gets all of the account (EC2 API reference, DescribeLaunchTemplateVersions).
  ///
  /// The CLI then drops those of others, with their user-data.
  private func selectorOfLatest(_ names: [String]) -> [String] {
    let list: String = YAMLNode.sequence(names.map(YAMLNode.string)).argument
    let query: String = "{LaunchTemplateVersions: LaunchTemplateVersions[?contains(`\(list)`, LaunchTemplateName)]}"
    return (names.count == 1 ? ["--launch-template-name", names[0]] : ["--query", query]) + [
      "--versions", TemplateReference.latestVersion,
    ]
  }

  /// Adds a version with the settings in a JSON file.
  ///
  /// With `tags`, it creates the launch template.
  package func addVersion(
    toTemplate name: String,
    fromFile path: String,
    description: String,
    creatingWith tags: [(key: String, value: String)]?
  ) throws {
    let operation: String = tags == nil ? "create-launch-template-version" : "create-launch-template"
    let options: [String] = ["--version-description", description, "--launch-template-data", "file://\(path)"]
    try perform(
      ["ec2", operation, "--launch-template-name", name] + options
        + (tags.map { tagSpecification(of: "launch-template", $0) } ?? [])
    )
  }

  /// The AMI whose id a parameter holds; nil if there is no such parameter, or it holds something else.
  package func image(inParameter path: String) throws -> ID<Image>? {
    try parameters(["get-parameters", "--names", path]).compactMap(\.value).first { $0.bytewise.hasPrefix("ami-") }.map(
      ID.init
    )
  }

  private func versions(selectedBy options: [String]) throws -> [TemplateVersion] {
    struct Reply: Decodable {
      let launchTemplateVersions: [TemplateVersion]
    }
    let reply: Reply? = try ignoring("NotFound", "does not exist") {
      try call(["ec2", "describe-launch-template-versions"] + options)
    }
    return reply?.launchTemplateVersions ?? []
  }

  /// The AMIs of any owner whose names match one of these wildcard patterns.
  package func images(named patterns: [String]) throws -> [Image] {
    struct Reply: Decodable {
      let images: [Image]
    }
    let reply: Reply = try call([
      "ec2", "describe-images", "--include-deprecated", "--filters", filter("name", patterns),
    ])
    return reply.images
  }

  package func launchTemplates() throws -> [LaunchTemplate] {
    struct Reply: Decodable {
      let launchTemplates: [LaunchTemplate]
    }
    let reply: Reply = try call(["ec2", "describe-launch-templates"])
    return reply.launchTemplates
  }
}
