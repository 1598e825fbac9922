import AWS
import Platform

typealias NodeBatch = (instance: Instance, functions: [NodeFunction])

/// The one way to reach a node.
///
/// A node may be compromised, so nothing that it returns is run, or used as a path on this machine. If a node can't be reached, the
/// result is `unreachable` or `refused`.
protocol NodeAccess: Sendable {
  /// Finds out for several instances at once how to reach them, which saves a request for each.
  func prepare(_ instances: [Instance]) throws

  /// Runs one of the node functions as root.
  func call(_ function: NodeFunction, on instance: Instance) throws -> ProcessResult

  /// Runs the functions of all these nodes with as few requests as it can, and returns a result for each function of each node.
  ///
  /// The nodes work at the same time. On each, a function runs even if the one before it has failed, and all share the longest time limit.
  /// A function may run twice, so it must change nothing.
  func call(_ batches: [NodeBatch]) throws -> [[ProcessResult]]

  /// Runs a shell command, for at most `seconds` if they are given.
  ///
  /// With `isLive`, its output may go straight to the terminal, instead of into the result.
  func run(_ command: String, on instance: Instance, seconds: Int?, isLive: Bool) throws -> ProcessResult

  /// Whether the instance is reached through Systems Manager, rather than SSH.
  func usesAgent(on instance: Instance) throws -> Bool

  /// The program that opens a shell, or that forwards a local port to the instance's loopback address.
  ///
  /// Without `canPrompt`, it fails instead of asking for anything.
  func session(with instance: Instance, forwarding ports: (remote: Int, local: Int)?, canPrompt: Bool) throws
    -> ProcessRequest
}

/// The results of a command that has not run, or whose outcome is unknown.
extension ProcessResult {
  var isUnreachable: Bool { status == Self.unreachable("").status }
  var isRefused: Bool { status == Self.refused("").status }

  /// ssh exits with this status too.
  static func unreachable(_ reason: String) -> Self { Self(status: 255, errors: Array("\(reason)\n".utf8)) }

  /// AWS refused the request, which says nothing about the node.
  ///
  /// The AWS CLI exits with this status too.
  static func refused(_ reason: String) -> Self { Self(status: 254, errors: Array("\(reason)\n".utf8)) }
}
