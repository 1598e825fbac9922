package import Catalog
package import Cluster

/// One way to fit a cluster's user-data into EC2's size limit.
///
/// Every packing gives the nodes the same code and the same settings. An encoded file is in gzip and base64. The four main commands,
/// which no packing encodes, are `mkfs.xfs`, fstab, chown and the checkout.
package struct Packing: Sendable {
  /// A way to save bytes.
  package enum Saving: Sendable {
    /// Our code loses its comments and indentation. All of it but the four main commands moves to support.sh, as do the units.
    case compactCode
    /// The settings that the four main commands don't use move to support.sh, and the services' and the user's files are encoded.
    case encodedFiles
    case encodedComposeFiles
    /// The header leaves its advice to the cluster's README.
    case shortHeader
    /// support.sh is one quoted line, because escaped line breaks compress better than indented lines.
    case oneLineSupport
    /// Zopfli compresses what narrowly misses a limit with zlib.
    case zopfli
  }

  // In the text form, support.sh is always encoded.
  static let textWithPlainFiles: Packing = Packing(.text, [.compactCode])
  static let textWithEncodedFiles: Packing = Packing(.text, [.compactCode, .encodedFiles, .zopfli])
  static let textWithShortHeader: Packing = Packing(.text, [.compactCode, .encodedFiles, .shortHeader, .zopfli])
  static let textWithEncodedComposeFiles: Packing = Packing(
    .text,
    [.compactCode, .encodedFiles, .encodedComposeFiles, .zopfli]
  )
  static let smallestText: Packing = Packing(
    .text,
    [.compactCode, .encodedFiles, .encodedComposeFiles, .shortHeader, .zopfli]
  )

  // In the gzip form, the document is compressed as a whole, and so encodes no file.
  static let commentedGzip: Packing = Packing(.gzip, [])
  static let compactGzip: Packing = Packing(.gzip, [.compactCode])
  static let smallestGzip: Packing = Packing(.gzip, [.compactCode, .oneLineSupport, .shortHeader, .zopfli])

  /// The last resort.
  package static let smallestBundle: Packing = Packing(.bundle, smallestGzip.savings, bundle: .fullWithMainSteps)

  /// The packings of the text form, from the most readable to the smallest.
  package static let ofText: [Packing] = [
    textWithPlainFiles, textWithEncodedFiles, textWithShortHeader, textWithEncodedComposeFiles, smallestText,
  ]
  /// The packings of the gzip form, from the most readable to the smallest.
  package static let ofGzip: [Packing] = [commentedGzip, compactGzip, smallestGzip]

  /// The packings of the gzip form for what a bundle leaves in the user-data.
  package static func ofBundle(_ content: BundleContent) -> [Packing] {
    ofGzip.map { Packing(.bundle, $0.savings, bundle: content) }
  }

  package let form: UserDataForm
  /// The content that nodes download; nil unless the form is `bundle`.
  package let bundle: BundleContent?
  private let savings: Set<Saving>

  private init(_ form: UserDataForm, _ savings: Set<Saving>, bundle: BundleContent? = nil) {
    self.form = form
    self.savings = savings
    self.bundle = bundle
  }

  package func uses(_ saving: Saving) -> Bool { savings.contains(saving) }

  /// Whether to try zopfli on user-data that zlib leaves this many bytes over EC2's limit.
  ///
  /// The bound is 5% of that limit. Zopfli saves 7% of hexadecimal text, so it is 20% where the alternative is an error.
  package func triesZopfli(forExcess excess: Int) -> Bool {
    let isLastResort: Bool = bundle == Self.smallestBundle.bundle
    return uses(.zopfli) && (1...(isLastResort ? 3_277 : 820)).contains(excess)
  }

  /// The packing for a CloudFormation template that has space for this user-data only as gzip.
  package var asGzip: Packing {
    if form != .text { return self }
    return uses(.shortHeader) ? .smallestGzip : .compactGzip
  }

  /// Whether support.sh writes the settings that the four main commands don't use.
  ///
  /// That is too late for a script that cloud-init itself runs, and that may read them.
  package func movesSettingsToSupport(in cluster: Cluster) -> Bool {
    uses(.encodedFiles) && !cluster.hasCloudInitScripts
  }
}
