import AWS
import Operations
import Platform
import Synchronization
import Text

/// Reaches a node through Systems Manager if its agent is online, and otherwise through SSH.
final class NodeChannel: NodeAccess {
  private let cluster: ClusterDescription
  private let aws: AWSClient
  private let effects: Effects
  private let agent: AgentTransport
  private let ssh: SSHTransport
  /// The instances whose agents are known to be online.
  private let online: Mutex<Set<ID<Instance>>> = Mutex([])
  /// The node functions, compressed and in base64.
  private let encodedFunctions: Once<String> = Once()

  init(cluster: ClusterDescription, aws: AWSClient, effects: Effects, console: Console, scratch: String, script: String)
  {
    self.cluster = cluster
    self.aws = aws
    self.effects = effects
    agent = AgentTransport(aws: aws, effects: effects, scratch: scratch, script: script)
    ssh = SSHTransport(
      settings: cluster.ssh,
      aws: aws,
      effects: effects,
      console: console,
      scratch: scratch,
      script: script
    )
  }

  func prepare(_ instances: [Instance]) throws { if !instances.isEmpty { _ = try areOnline(instances) } }

  func call(_ function: NodeFunction, on instance: Instance) throws -> ProcessResult {
    let seconds: Int = function.yieldsToPatience ? effects.timeLimit(atMost: function.seconds) : function.seconds
    let words: [String] = try (function.input.map { ["with_input", try encoded($0)] } ?? []) + function.words
    var call: String = words.map { $0.isEmpty ? "''" : $0.shellQuotedIfNeeded }.joined(separator: " ")
    if call.utf8.count > AgentTransport.pieceLength {
      let (file, text): (String, String) = (
        "/run/kafka-node.call.\(UInt32.random(in: 0 ... .max))", base64(Array(call.utf8))
      )
      for start in stride(from: 0, to: text.utf8.count, by: AgentTransport.pieceLength) {
        let piece: Substring = Substring(text.utf8.dropFirst(start).prefix(AgentTransport.pieceLength))
        let result: ProcessResult = try run(
          "echo \(piece) | sudo bash -c 'umask 077; cat >> \(file)'",
          on: instance,
          seconds: seconds,
          isLive: false
        )
        guard result.isSuccess else { return result }
      }
      call = #"call=$(base64 --decode \#(file)) && rm \#(file) && eval "$call""#
    }
    // A short call isn't encoded, so that the history of Systems Manager shows it.
    let functions: String = try encodedFunctions.value { try encoded(cluster.nodeScript) }
    let command: String = "sudo bash -c \"$(echo \(functions) | base64 --decode | gzip -d)\n\"\(call.quotedForNode)"
    return try run(command, on: instance, seconds: seconds, isLive: false)
  }

  private func encoded(_ text: String) throws -> String {
    base64(try effects.output(of: "gzip", ["-n"], input: Array(text.utf8)))
  }

  func run(_ command: String, on instance: Instance, seconds: Int?, isLive: Bool) throws -> ProcessResult {
    do {
      return try routesThroughAgent(to: instance)
        ? try agent.run(command, on: instance.id, seconds: seconds)
        : try ssh.run(command, on: instance, seconds: seconds, isLive: isLive)
    } catch let error as AWSError {
      return .refused(error.message)
    }
  }

  func usesAgent(on instance: Instance) throws -> Bool {
    if case .known(true) = try areOnline([instance]) { true } else { false }
  }

  func session(with instance: Instance, forwarding ports: (remote: Int, local: Int)?, canPrompt: Bool) throws
    -> ProcessRequest
  {
    try routesThroughAgent(to: instance)
      ? aws.session(with: instance.id, forwarding: ports)
      : try ssh.session(with: instance, forwarding: ports, canPrompt: canPrompt)
  }

  /// A refusal of Systems Manager may be a policy, so SSH then needs the user's consent.
  private func routesThroughAgent(to instance: Instance) throws -> Bool {
    switch try areOnline([instance]) {
    case .known(let isOnline): return isOnline
    case .unknown where effects.variable("USE_SSH") != nil: return false
    case .unknown(let error):
      throw AWSError(
        message: "\(error.message.lastLine) (To use SSH instead of Systems Manager, set USE_SSH=yes.)"
      )
    }
  }

  private func areOnline(_ instances: [Instance]) throws -> Lookup<Bool> {
    let ids: [ID<Instance>] = instances.map(\.id)
    if online.withLock({ $0.isSuperset(of: ids) }) { return .known(true) }
    let answer: Lookup<Bool> = try Lookup { try aws.areAgentsOnline(on: ids) }
    if case .known(true) = answer { online.withLock { $0.formUnion(ids) } }
    return answer
  }
}

extension String {
  /// The text as one shell word, without `{{`, with which Systems Manager's references to parameters begin.
  var quotedForNode: String { shellQuoted.bytewise.replacing("{{", with: "{''{''") }
}
