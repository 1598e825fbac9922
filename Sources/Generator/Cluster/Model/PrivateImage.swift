import Catalog
import Text

/// An image in a private Amazon ECR registry.
package struct PrivateImage: Sendable, Hashable {
  /// The registry's host name.
  package let registry: String
  package let account: String
  package let region: String
  /// The repository name.
  package let name: String

  /// Parses an ECR reference, and returns nil for any other image.
  ///
  /// Example: `123456789012.dkr.ecr.eu-west-1.amazonaws.com/kafka:8.3.0` (Amazon ECR user guide, "Private registry
  /// authentication").
  init?(_ reference: String) {
    guard reference.bytewise.contains(".dkr.") else { return nil }
    let path = ImageReference(reference).repository
    registry = String(path.prefix(before: "/"))
    name = path.removingPrefix("\(registry)/").map(String.init) ?? ""
    let labels = registry.bytewise.split(separator: ".")
    guard labels.count > 5, labels[1].bytewise.elementsEqual("dkr"), labels[2].bytewise.hasPrefix("ecr"),
      labels[4].bytewise.elementsEqual("amazonaws"),
      !name.isEmpty
    else { return nil }
    account = String(labels[0])
    region = String(labels[3])
  }

  /// The distinct ECR images among `references`.
  package static func all(of references: [String]) -> [PrivateImage] {
    references.compactMap { PrivateImage($0) }.reduce(into: []) { images, image in
      if !images.contains(image) { images.append(image) }
    }
  }
}
