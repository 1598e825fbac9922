import AWS
import Operations
import Platform
import Synchronization
import Text

/// Reaches a node through Systems Manager if its agent is online, and otherwise through SSH.
final class NodeChannel: NodeAccess {
  private typealias Call = (instance: Instance, text: String, seconds: Int)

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
    try effects.answers.result(of: function, on: instance.id)
      ?? send(text(of: function), to: instance, seconds: timeLimit(of: function))
  }

  func call(_ batches: [NodeBatch]) throws -> [[ProcessResult]] {
    try prepare(batches.map(\.instance))
    let calls: [Call] = try batches.map { instance, functions in
      (
        instance, try functions.map { "print_result \(try text(of: $0))" }.joined(separator: "; "),
        functions.map(timeLimit).max() ?? 0
      )
    }
    let replies: [ProcessResult] =
      try sendTogether(calls) ?? calls.concurrentMap { try self.send($0.text, to: $0.instance, seconds: $0.seconds) }
    return zip(batches, replies).map { batch, reply in
      let results: [ProcessResult] = reply.outputText.lines.compactMap(ProcessResult.init(printed:))
      if reply.isSuccess && results.count == batch.functions.count { return results }
      return batch.functions.map { _ in reply.isSuccess ? .unreachable("the node's reply is incomplete") : reply }
    }
  }

  /// Nil if they don't fit into one request of Systems Manager, or if that fails, as it does for one instance that is gone.
  private func sendTogether(_ calls: [Call]) throws -> [ProcessResult]? {
    let ids: [ID<Instance>] = calls.map(\.instance.id)
    // The agent sets this variable (prepareEnvironment in agent/executers/executers.go of github.com/aws/amazon-ssm-agent).
    let choice: String =
      "case $AWS_SSM_INSTANCE_ID in \(calls.map { "\($0.instance.id)) call=\($0.text.quotedForNode) ;; " }.joined())*) exit 255 ;; esac"
    guard (2...AWSClient.maxTargets).contains(calls.count), choice.utf8.count <= AgentTransport.pieceLength,
      online.withLock({ $0.isSuperset(of: ids) })
    else { return nil }
    let command: String = "\(choice); \(try commandPrefix())\"$call\""
    return try Lookup { try agent.run(command, on: ids, seconds: calls.map(\.seconds).max()) }.value
  }

  /// A command that defines the node functions as root, and then runs what is appended to its last word.
  private func commandPrefix() throws -> String {
    "sudo bash -c \"$(echo \(try encodedFunctions.value { try encoded(cluster.nodeScript) }) | base64 --decode | gzip -d)\n\""
  }

  private func timeLimit(of function: NodeFunction) -> Int {
    function.yieldsToPatience ? effects.timeLimit(atMost: function.seconds) : function.seconds
  }

  private func text(of function: NodeFunction) throws -> String {
    let words: [String] = try (function.input.map { ["with_input", try encoded($0)] } ?? []) + function.words
    return words.map { $0.isEmpty ? "''" : $0.shellQuotedIfNeeded }.joined(separator: " ")
  }

  private func send(_ text: String, to instance: Instance, seconds: Int) throws -> ProcessResult {
    var call: String = text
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
    return try run(commandPrefix() + call.quotedForNode, on: instance, seconds: seconds, isLive: false)
  }

  private func encoded(_ text: String) throws -> String {
    base64(try effects.output(of: "gzip", ["-n"], input: Array(text.utf8)))
  }

  func run(_ command: String, on instance: Instance, seconds: Int?, isLive: Bool) throws -> ProcessResult {
    do {
      return try routesThroughAgent(to: instance)
        ? try agent.run(command, on: [instance.id], seconds: seconds)[0]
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

extension ProcessResult {
  /// Reads a line of the node function `print_result`.
  fileprivate init?(printed line: String) {
    let fields: [Substring] = line.bytewise.split(separator: ":", omittingEmptySubsequences: false)
    let streams: [[UInt8]] = fields.dropFirst().compactMap { $0.isEmpty ? [] : decodedBase64(Array($0.utf8)) }
    guard let status: UInt8 = UInt8(fields[0]), fields.count == 3, streams.count == 2 else { return nil }
    self.init(status: Int32(status), output: streams[0], errors: streams[1])
  }
}

extension String {
  /// The text as one shell word, without `{{`, with which Systems Manager's references to parameters begin.
  var quotedForNode: String { shellQuoted.bytewise.replacing("{{", with: "{''{''") }
}
