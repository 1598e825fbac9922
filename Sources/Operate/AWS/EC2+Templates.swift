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

extension AWSClient {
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
