extension AWSClient {
  package func hasAlarm(named name: String) throws -> Bool {
    struct Reply: Decodable {
      struct Alarm: Decodable {}

      let metricAlarms: [Alarm]
    }
    let reply: Reply = try call(["cloudwatch", "describe-alarms", "--alarm-names", name])
    return !reply.metricAlarms.isEmpty
  }

  package func enableActions(ofAlarms names: [String]) throws { try perform("enable-alarm-actions", onAlarms: names) }

  /// Each call accepts up to 100 names (CloudWatch API reference, DisableAlarmActions).
  func perform(_ operation: String, onAlarms names: [String]) throws {
    for start in stride(from: 0, to: names.count, by: 100) {
      try perform(["cloudwatch", operation, "--alarm-names"] + names[start...].prefix(100))
    }
  }
}
