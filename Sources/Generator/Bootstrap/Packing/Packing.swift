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
    /// The header lacks the command that shows the node's status.
    case noTroubleshooting
    /// The header lacks the warning about Auto Scaling, and the list of what must exist before a launch.
    case noAdvice
    /// The header lacks the advertised listeners of an encoded compose file.
    case noListeners
    /// support.sh is one quoted line, because escaped line breaks compress better than indented lines.
    case oneLineSupport
    /// Zopfli compresses what narrowly misses a limit with zlib.
    case zopfli
  }

  // In the text form, support.sh is always encoded.
  private static let textWithPlainFiles: Packing = Packing(.text, [.compactCode])
  private static let textWithEncodedFiles: Packing = textWithPlainFiles.adding(.encodedFiles, .zopfli)
  private static let textWithEncodedComposeFiles: Packing = textWithEncodedFiles.adding(.encodedComposeFiles)

  // In the gzip form, the document is compressed as a whole, and so encodes no file.
  private static let commentedGzip: Packing = Packing(.gzip, [])
  private static let compactGzip: Packing = commentedGzip.adding(.compactCode)
  private static let denseGzip: Packing = compactGzip.adding(.oneLineSupport, .zopfli)
  private static let smallestGzip: Packing = denseGzip.adding(.noTroubleshooting, .noAdvice)

  /// The last resort.
  package static let smallestBundle: Packing = Packing(.bundle, smallestGzip.savings, bundle: .fullWithMainSteps)

  /// The packings of the text form, from the most readable to the smallest.
  ///
  /// They give up the troubleshooting line first, then the plain compose file, then the advice, and last the listeners.
  package static let ofText: [Packing] = [
    textWithPlainFiles,
    textWithEncodedFiles,
    textWithEncodedFiles.adding(.noTroubleshooting),
    textWithEncodedComposeFiles,
    textWithEncodedComposeFiles.adding(.noTroubleshooting),
    textWithEncodedFiles.adding(.noTroubleshooting, .noAdvice),
    textWithEncodedComposeFiles.adding(.noTroubleshooting, .noAdvice),
    textWithEncodedComposeFiles.adding(.noTroubleshooting, .noAdvice, .noListeners),
  ]
  /// The packings of the gzip form, from the most readable to the smallest.
  package static let ofGzip: [Packing] = [
    commentedGzip, compactGzip, denseGzip, denseGzip.adding(.noTroubleshooting), smallestGzip,
  ]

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

  private func adding(_ more: Saving...) -> Packing { Packing(form, savings.union(more), bundle: bundle) }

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
    return uses(.noAdvice) ? .smallestGzip : .compactGzip
  }

  /// Whether support.sh writes the settings that the four main commands don't use.
  ///
  /// That is too late for a script that cloud-init itself runs, and that may read them.
  package func movesSettingsToSupport(in cluster: Cluster) -> Bool {
    uses(.encodedFiles) && !cluster.hasCloudInitScripts
  }
}
