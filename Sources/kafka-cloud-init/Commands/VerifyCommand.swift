import Arguments
import Platform
import Verification
import YAML

enum VerifyCommand {
  static let command = Command(
    "verify",
    operand: .profile,
    "Compare a running cluster with its profile, from this machine",
    details: """
      Checks host names, ports, brokers, racks, topics, replicas and the companion services, and prints how to fix \
      each difference. It changes nothing, and needs `kcat` and `curl`.

      For a listener with TLS or authentication, pass `--client-properties` with a file of librdkafka properties, such as `ssl.ca.location=ca.pem`.
      """,
    options: [.wait, .clientProperties, .output, .json, .set],
    examples: [
      Example("verify prod", "Check the running cluster against `profiles/prod.yaml`"),
      Example("verify prod --wait 15m", "After a launch, wait up to 15 minutes for all checks to pass"),
    ]
  )

  /// Milliseconds between checks.
  private static let interval = 5_000

  static func run(_ invocation: Invocation) throws(FileError) -> ExitStatus {
    var run = CommandContext(invocation)
    guard let cluster = run.clusters().first, !run.hasErrors else { return run.finish() }
    let properties = invocation.value(of: .clientProperties)
    var text: String?
    // Read the file now, so that a missing file gets a clear error. If kcat found it missing, the error would look the
    // same as for an unreachable broker.
    if let properties { text = String(decoding: try readFile(properties, .linked), as: UTF8.self) }
    let verification = Verification(of: cluster, clientProperties: text)
    let start = uptime()
    let end = start + 1000 * (invocation.seconds(of: .wait) ?? 0)
    var lastProgress = ""
    while true {
      var results = ProbeResults()
      while case let probes = verification.probes(after: results), !probes.isEmpty {
        try results.run(probes, clientProperties: properties)
      }
      let report = VerificationReport(verification, results)
      if !report.canImprove || uptime() >= end {
        if invocation.has(.json) { try writeOutput(report.json.jsonBytes) } else { try printOutput(report.text) }
        return report.passed ? .success : .failure
      }
      // Print the first report immediately, so that the user can start fixing problems during the wait.
      if lastProgress.isEmpty { writeErrors("\(report.text)\n") }
      if report.progress != lastProgress {
        lastProgress = report.progress
        writeErrors("after \((uptime() - start) / 1000) s: \(lastProgress)\n")
      }
      pause(min(interval, max(0, end - uptime())))
    }
  }
}

extension ProbeResults {
  /// Runs the checks, concurrently where possible.
  fileprivate mutating func run(_ probes: [Probe], clientProperties: String?) throws(FileError) {
    var hasWaited = false
    for case .disks(let endpoint, let isRepeated) in probes {
      if isRepeated && !hasWaited { pause(1000 * Probe.diskSampleInterval) }
      hasWaited = hasWaited || isRepeated
      let answer = address(of: endpoint.host).flatMap {
        response(
          from: Endpoint(host: $0, port: endpoint.port),
          to: LogDirectories.request,
          timeout: Probe.timeoutSeconds
        )
      }
      record(answer.flatMap(LogDirectories.init), of: endpoint)
    }
    for case .topicConfig(let endpoint, let topic, let settings) in probes {
      let request = TopicConfig.request(topic: topic, settings: settings)
      let answer = address(of: endpoint.host).flatMap {
        response(from: Endpoint(host: $0, port: endpoint.port), to: request, timeout: Probe.timeoutSeconds)
      }
      record(answer.flatMap(TopicConfig.init), ofTopic: topic)
    }
    let commands = probes.compactMap { probe in
      probe.command(clientProperties: clientProperties).map { (probe, $0) }
    }
    let replies = try commands.map(\.1).concurrentMap(limit: 16) { command throws(FileError) in
      try command.tool.run(command.arguments, seconds: Probe.timeoutSeconds)
    }
    for (command, reply) in zip(commands, replies) { record(reply, to: command.0) }
    let endpoints = probes.compactMap { probe -> (Endpoint, at: Endpoint)? in
      guard case .connection(let endpoint) = probe, let address = address(of: endpoint.host) else { return nil }
      return (endpoint, Endpoint(host: address, port: endpoint.port))
    }
    for (endpoint, connection) in zip(endpoints, connections(to: endpoints.map(\.at), timeout: Probe.timeoutSeconds)) {
      record(connection, to: endpoint.0)
    }
  }
}

extension Option {
  fileprivate static let clientProperties = Option(
    "client-properties",
    value: Value("FILE", .file),
    "File of librdkafka properties, for listeners with TLS or authentication"
  )

  fileprivate static let wait = Option(
    "wait",
    value: Value("TIME", .duration),
    "Repeat the checks until they pass, for at most this long, such as `15m`"
  )
}
