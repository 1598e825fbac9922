import AWS
import Operations
import Platform
import Text

/// Lets only one command change the cluster at a time.
///
/// The value of its parameter names the owner's machine, process and temporary directory. The next command on that machine can so
/// take over from one that was killed.
struct ClusterLock {
  /// A file by which a command keeps its temporary directory, because it has not released the lock.
  private static let marker: String = "locked"

  private let context: Context
  private let parameter: LockParameter
  private let owner: String

  /// Runs `body` under the lock.
  ///
  /// A dry run takes none, so that it can run beside another command.
  static func hold(in context: Context, during body: () throws -> Void) throws {
    context.console.log("Cluster \(context.cluster.name) in account \(context.account), \(context.region)")
    if context.options.contains(.dryRun) { return try body() }
    let lock: ClusterLock = ClusterLock(
      context: context,
      parameter: LockParameter(ofCluster: context.cluster.name),
      owner: "\(LocalProcess.machine), process \(LocalProcess.current.id) in \(context.scratch)"
    )
    context.console.resume(by: Console.usualResumption)
    defer { lock.release() }
    try context.wait(until: lock.acquire)
    try body()
  }

  /// Deletes a command's temporary directory.
  ///
  /// One that the lock still names is only emptied.
  static func clear(_ scratch: String) {
    let isNamed: Bool = kind(at: "\(scratch)/\(marker)") != nil
    try? remove(scratch)
    if isNamed { _ = try? makeDirectory(scratch, isPrivate: true) }
  }

  /// Doesn't read the parameter back after writing it, because that read could be stale.
  ///
  /// After a parameter is deleted, its name can stay in use for 30 seconds (Systems Manager API reference, DeleteParameter).
  private func acquire() throws -> Progress {
    // A call that seems to fail may have taken effect.
    try writeFile([], to: markerPath)
    if try context.aws.acquire(parameter, for: owner, takingOver: false) { return .done }
    try remove(markerPath)
    guard let other: String = try context.aws.owner(of: parameter) else {
      return .waiting("another command has just taken or released the lock")
    }
    guard other == owner || takeOver(from: other) else {
      throw Failure(
        "the cluster is locked by \(other). If that process is gone, run: aws ssm delete-parameter --region \(context.region) --name \(parameter.name)"
      )
    }
    try writeFile([], to: markerPath)
    _ = try context.aws.acquire(parameter, for: owner, takingOver: true)
    return .done
  }

  private var markerPath: String { "\(context.scratch)/\(Self.marker)" }

  /// Succeeds if that owner ran on this machine and has exited, and then only for one process.
  private func takeOver(from other: String) -> Bool {
    let machine: Substring = other.prefix(before: ", process ")
    guard let rest: Substring = other.removingPrefix("\(machine), process "),
      let process: Int32 = Int32(rest.prefix(before: " in ")),
      let directory: Substring = rest.removingPrefix("\(process) in "),
      // Anyone who can write the parameter controls this path.
      glob("*/kafka-cluster.??????", matches: directory)
    else { return false }
    // On macOS the host name changes with the network. The directory identifies the machine, because TMPDIR is local there.
    #if !os(macOS)
      guard machine == LocalProcess.machine else { return false }
    #endif
    return !LocalProcess(id: process).isRunning
      && claimDirectory(String(directory), movingTo: "\(context.scratch)/abandoned")
  }

  private func release() {
    guard kind(at: markerPath) != nil else { return }
    let aws: AWSClient = context.aws.attempting(times: 3).cleaningUp
    do {
      if try aws.owner(of: parameter) ?? owner == owner { try aws.release(parameter) }
      try remove(markerPath)
    } catch {
      if !(error is ExpiredCredentials) { context.console.log(Console.message(of: error)) }
      context.console.log("Could not release the lock. The next command on this machine will take it over.")
    }
  }
}
