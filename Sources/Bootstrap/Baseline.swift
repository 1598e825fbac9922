import Cluster
import Text

/// The boot code of version 0.6, whose size defines where one form of user-data ends and the next begins.
///
/// Users depend on the form, so our code must not move those boundaries as it grows. gzip's size can't be computed from a
/// table, so `CodeLayout.baseline` builds the user-data with this code to measure it.
enum Baseline {
  private static let texts: [String: String] = Dictionary(
    uniqueKeysWithValues: StepFile.baseline.text.bytewise.split(separator: "==> ").dropFirst().map { section in
      let name: Substring = section.prefix(before: "\n")
      return (String(name), String(section.removingPrefix("\(name)\n") ?? ""))
    }
  )

  /// A part's code in version 0.6; nil if that version had no such part for the cluster.
  static func text(of file: StepFile, in cluster: Cluster) -> String? {
    // `claim` had its own version of that part's function.
    file == .volumeCheck && cluster.claimsVolumes ? nil : texts[file.name]
  }
}
