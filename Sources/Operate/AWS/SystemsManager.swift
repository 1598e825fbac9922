package import Platform
import Text

/// A script that Systems Manager runs on one instance.
package struct CommandInvocation: Decodable, Sendable {
  /// Such as `Success` or `TimedOut` (Systems Manager API reference, GetCommandInvocation).
  package let status: String
  /// The first 24,000 characters.
  package let standardOutputContent: String?

  package var isFinished: Bool { !["Pending", "InProgress", "Delayed", "Cancelling"].contains(status) }
  package var isSuccess: Bool { status == "Success" }
  package var isCancelled: Bool { status == "Cancelled" }
  package var isRunning: Bool { status == "InProgress" }
}

/// A session of Session Manager.
package enum Session {}

extension AWSClient {
  /// Whether the agent of every one of these instances is online.
  package func areAgentsOnline(on instances: [ID<Instance>]) throws -> Bool {
    struct Reply: Decodable {
      struct Agent: Decodable {
        let pingStatus: String?
      }

      let instanceInformationList: [Agent]
    }
    let ids: String = instances.map(\.description).joined(separator: ",")
    let reply: Reply = try call(["ssm", "describe-instance-information", "--filters", "Key=InstanceIds,Values=\(ids)"])
    return reply.instanceInformationList.count { $0.pingStatus == "Online" } == instances.count
  }

  /// The most instances that one command can name (Systems Manager API reference, SendCommand).
  package static let maxTargets: Int = 50

  /// Starts a shell script as root, which the agent ends after `seconds`.
  package func sendScript(_ script: String, to instances: [ID<Instance>], seconds: Int) throws -> ID<CommandInvocation>
  {
    struct Reply: Decodable {
      struct Command: Decodable {
        let commandID: ID<CommandInvocation>
      }

      let command: Command
    }
    let parameters: String = #"{"executionTimeout": ["\#(seconds)"], "commands": [\#(script.jsonQuoted)]}"#
    let reply: Reply = try call(
      ["ssm", "send-command", "--instance-ids"] + instances.map(\.description) + [
        "--document-name", "AWS-RunShellScript", "--timeout-seconds", "60", "--parameters", parameters,
        // By default, one failure keeps the command from the remaining instances (its user guide, "Using error controls").
        "--max-errors", "100%",
      ]
    )
    return reply.command.commandID
  }

  /// Nil for the first moments, in which Systems Manager doesn't know a new command yet.
  package func invocation(_ id: ID<CommandInvocation>, on instance: ID<Instance>) throws -> CommandInvocation? {
    try ignoring("InvocationDoesNotExist") {
      try call(["ssm", "get-command-invocation", "--instance-id", "\(instance)", "--command-id", "\(id)"])
    }
  }

  /// The program that holds a session open: a shell, or else a forwarded port.
  package func session(with instance: ID<Instance>, forwarding ports: (remote: Int, local: Int)? = nil)
    -> ProcessRequest
  {
    let forwarding: [String]? = ports.map {
      [
        "--document-name", "AWS-StartPortForwardingSession", "--parameters",
        "portNumber=\($0.remote),localPortNumber=\($0.local)",
      ]
    }
    return request(["ssm", "start-session", "--target", "\(instance)"] + (forwarding ?? []))
  }

  /// Ends a session, also after an interruption, and without waiting long for a network that may be gone.
  package func terminate(_ session: ID<Session>) throws {
    try attempting(times: 1).cleaningUp.perform([
      "ssm", "terminate-session", "--session-id", "\(session)", "--cli-connect-timeout", "5",
    ])
  }
}
