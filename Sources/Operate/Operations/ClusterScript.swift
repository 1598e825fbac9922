/// `cluster.sh`, which starts `kafka-cloud-init operate` for its directory.
package enum ClusterScript {
  /// The script's name in the output directory.
  package static let path: String = "cluster.sh"

  package static var bytes: [UInt8] { Array(ShellFile.cluster.text.utf8) }
}

/// A variable of a shell script.
typealias ShellSetting = (name: String, value: String)

func flag(_ name: String, _ isSet: Bool) -> ShellSetting { (name, isSet ? "yes" : "") }
