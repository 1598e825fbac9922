import AWS
import Platform
import Text

/// Runs a command through Systems Manager.
///
/// AWS stores the output for 30 days, so the node encrypts it for a temporary key.
struct AgentTransport: Sendable {
  /// Systems Manager returns the first 24,000 characters of the output (API reference, GetCommandInvocation), and accepts about 100,000 bytes
  /// of parameters.
  ///
  /// Longer replies and calls travel in pieces.
  static let pieceLength: Int = 23_000
  private static let maxPieces: Int = 200
  private static let defaultSeconds: Int = 3_600
  /// The least `executionTimeout` that leaves the agent time to start a script.
  private static let minSeconds: Int = 30
  private static let secondsToDeliver: Int = 10

  /// Runs on the node, with a command, a certificate and `pieceLength` as its arguments.
  ///
  /// It prints `OUTPUT:STATUS:ERRORS`, all on standard output, because the agent adds its own text to standard error. It saves a
  /// longer reply instead, and prints `saved FILE LENGTH`.
  private static let wrapper: String = """
    set -o pipefail
    encrypt() { gzip | openssl smime -encrypt -aes256 -binary -outform DER <(echo "$1") | base64 -w 0; }
    reply=$(
      { errors=$({ bash -c "$1" 3>&- | encrypt "$2" >&3; } 2>&1); status=$?; } 3>&1
      echo ":$status:$(printf %s "$errors" | tail -c 4000 | base64 -w 0)"
    )
    if ((${#reply} <= $3)); then echo "$reply"; else file=$(mktemp) && echo "$reply" > "$file" && echo "saved $file ${#reply}"; fi
    """

  private struct NoAnswer: Error {
    let reason: String
  }

  let aws: AWSClient
  let effects: Effects
  let scratch: String
  let script: String
  private let certificate: Once<String> = Once()

  private var keyPath: String { "\(scratch)/reply.key" }

  init(aws: AWSClient, effects: Effects, scratch: String, script: String) {
    (self.aws, self.effects, self.scratch, self.script) = (aws, effects, scratch, script)
  }

  /// Starts a command with one request, and returns a result for each instance.
  ///
  /// - Throws: `AWSError`, only if that request fails.
  func run(_ command: String, on instances: [ID<Instance>], seconds: Int?) throws -> [ProcessResult] {
    let seconds: Int = seconds ?? Self.defaultSeconds
    let arguments: [String] = [
      Self.wrapper, "cluster.sh", command, try certificate.value(createKeyPair), "\(Self.pieceLength)",
    ]
    let script: String = "bash -c \(arguments.map(\.quotedForNode).joined(separator: " "))"
    let id: ID<CommandInvocation> = try send(script, to: instances, seconds: seconds)
    return try instances.concurrentMap { instance in
      func sendAlone(_ script: String) throws -> String {
        try output(of: send(script, to: [instance], seconds: seconds), on: instance, seconds: seconds, isShared: false)
          ?? ""
      }
      do {
        let reply: String =
          try output(of: id, on: instance, seconds: seconds, isShared: instances.count > 1) ?? sendAlone(script)
        return try decrypted(fetched(reply, by: sendAlone))
      } catch let error as NoAnswer {
        return .unreachable(error.reason)
      } catch let error as AWSError {
        return .refused(error.message)
      }
    }
  }

  /// Returns the certificate.
  private func createKeyPair() throws -> String {
    let options: [String] = ["-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=cluster.sh", "-keyout", keyPath]
    return String(decoding: try effects.output(of: "openssl", ["req"] + options), as: UTF8.self)
  }

  private func send(_ script: String, to instances: [ID<Instance>], seconds: Int) throws -> ID<CommandInvocation> {
    try aws.sendScript(script + "\n", to: instances, seconds: max(seconds, Self.minSeconds))
  }

  /// Nil if a shared command doesn't reach the instance.
  ///
  /// Systems Manager delivers it to one instance first, so a dead one can hold up the others (its user guide, "Using concurrency controls").
  private func output(of id: ID<CommandInvocation>, on instance: ID<Instance>, seconds: Int, isShared: Bool) throws
    -> String?
  {
    let start: Double = effects.clock.now
    while true {
      let invocation: CommandInvocation? = try aws.invocation(id, on: instance)
      if let invocation, invocation.isFinished {
        if invocation.isSuccess { return invocation.standardOutputContent?.lines.first ?? "" }
        if isShared && !invocation.isCancelled { return nil }
        throw NoAnswer(reason: "the command did not finish: \(invocation.status)")
      }
      let elapsed: Double = effects.clock.now - start
      if isShared && invocation?.isRunning != true && elapsed >= Double(min(seconds, Self.secondsToDeliver)) {
        return nil
      }
      guard elapsed < Double(seconds) else { throw NoAnswer(reason: "no answer within \(seconds) seconds") }
      try effects.clock.sleep(seconds: 2)
    }
  }

  /// The reply itself, or the one that the node has saved, which is then deleted.
  private func fetched(_ reply: String, by send: (String) throws -> String) throws -> String {
    let words: [Substring] = reply.bytewise.split(separator: " ")
    guard words.count == 3, words[0] == "saved", let length: Int = Int(words[2]) else { return reply }
    let file: String = String(words[1]).quotedForNode
    let fits: Bool = length <= Self.maxPieces * Self.pieceLength
    let pieces: [String] = try stride(from: 1, through: fits ? length : 0, by: Self.pieceLength).map {
      try send("cut -c \($0)-\($0 + Self.pieceLength - 1) \(file)")
    }
    _ = try send("rm \(file)")
    guard fits else {
      throw NoAnswer(
        reason: "the output is too large to fetch through Systems Manager. Run \(script) shell without a command."
      )
    }
    return pieces.joined()
  }

  private func decrypted(_ reply: String) throws -> ProcessResult {
    let fields: [Substring] = reply.bytewise.split(separator: ":", omittingEmptySubsequences: false)
    guard fields.count == 3, let status: UInt8 = UInt8(fields[1]),
      let message: [UInt8] = decodedBase64(Array(fields[0].utf8)),
      let errors: [UInt8] = fields[2].isEmpty ? [] : decodedBase64(Array(fields[2].utf8))
    else { throw NoAnswer(reason: "the node's reply is incomplete") }
    let compressed: ProcessResult = try effects.run(
      "openssl",
      ["smime", "-decrypt", "-inform", "DER", "-inkey", keyPath],
      input: message
    )
    let output: ProcessResult = try effects.run("gzip", ["-dc"], input: compressed.output)
    let lines: [UInt8] = errors.isEmpty ? [] : errors + [UInt8(ascii: "\n")]
    guard compressed.isSuccess, output.isSuccess else {
      throw NoAnswer(reason: String(decoding: lines, as: UTF8.self) + "the node's reply can't be decrypted")
    }
    return ProcessResult(status: Int32(status), output: output.output, errors: lines)
  }
}
