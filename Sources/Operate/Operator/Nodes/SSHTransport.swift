import AWS
import Operations
import Platform

/// Reaches a node through SSH, with a temporary key from EC2 Instance Connect, or else with the user's own keys.
struct SSHTransport: Sendable {
  /// How long the login may take, beyond a command's own time limit.
  private static let loginSeconds: Int = 60

  let settings: ClusterDescription.SSH
  let aws: AWSClient
  let effects: Effects
  let console: Console
  let scratch: String
  let script: String
  private let keyPath: Once<String> = Once()

  init(
    settings: ClusterDescription.SSH,
    aws: AWSClient,
    effects: Effects,
    console: Console,
    scratch: String,
    script: String
  ) {
    (self.settings, self.aws, self.effects) = (settings, aws, effects)
    (self.console, self.scratch, self.script) = (console, scratch, script)
  }

  func run(_ command: String, on instance: Instance, seconds: Int?, isLive: Bool) throws -> ProcessResult {
    let guarded: String = """
      if grep -sqvx \(instance.id) /var/lib/cloud/data/instance-id; then echo 'another instance now has this address' >&2; exit 255; fi
      \(seconds.map { "timeout \($0) " } ?? "")bash -c \(command.quotedForNode)
      """
    var request: ProcessRequest = try request(to: instance, arguments: [guarded])
    if isLive { (request.output, request.errors) = (.inherited, .inherited) }
    request.timeLimit = seconds.map { $0 + Self.loginSeconds }
    let result: ProcessResult = try effects.processes.run(request)
    return result.status == nil ? .unreachable("no answer within \(request.timeLimit ?? 0) seconds") : result
  }

  func session(with instance: Instance, forwarding ports: (remote: Int, local: Int)?, canPrompt: Bool) throws
    -> ProcessRequest
  {
    // A shared connection (ControlMaster) would keep the port open after this ssh exits.
    let forwarding: [String]? = ports.map {
      ["-o", "ControlPath=none", "-o", "ExitOnForwardFailure=yes", "-N", "-L", "\($0.local):localhost:\($0.remote)"]
    }
    return try request(to: instance, arguments: (canPrompt ? [] : ["-o", "BatchMode=yes"]) + (forwarding ?? []))
  }

  private func request(to instance: Instance, arguments: [String]) throws -> ProcessRequest {
    console.logOnce(
      "Note: \(instance.id) is not reachable through Systems Manager. Trying SSH, with a temporary key from EC2 Instance Connect."
    )
    if settings.admitsLastOperator {
      console.logOnce("If SSH times out because this machine's address has changed, run \(script) launch --no-wait.")
    }
    let key: String = try keyPath.value(createKey)
    // If this fails, the user's own keys may still work.
    _ = try Lookup { try aws.sendSSHKey(file: "\(key).pub", to: instance.id, user: settings.user) }
    let address: String = (settings.usesPublicAddress ? instance.publicAddress : nil) ?? instance.privateAddress ?? ""
    // Addresses are reused, so the host key is stored under the instance's id.
    let options: [String] = [
      "HostKeyAlias=\(instance.id)", "StrictHostKeyChecking=accept-new", "LogLevel=ERROR", "ConnectTimeout=10",
      "ServerAliveInterval=15",
    ]
    return ProcessRequest(
      "ssh",
      ["-i", key] + options.flatMap { ["-o", $0] } + ["\(settings.user)@\(address)"] + arguments
    )
  }

  private func createKey() throws -> String {
    let path: String = "\(scratch)/ssh"
    try effects.output(of: "ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", path])
    return path
  }
}
