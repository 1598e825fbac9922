import Foundation
import TestSupport
import Testing

/// Validates the Prometheus files with promtool, and the dashboard against Grafana's fields.
@Suite(.waiting) struct MetricsFileTests {
  private static let checkDashboard = Scratch.checkout.appending(path: "Tests/Harnesses/Grafana/check-dashboard").path

  private func rendered(_ more: String = "services: [zookeeper, broker]") throws -> Scratch {
    let scratch = try Scratch()
    let nodes = "{count: 3, host: 'kafka-{id}.example.internal'}"
    try scratch.write(
      "cluster: watched\nrelease: 7.9.0\nnodes: \(nodes)\nmetrics: {}\n\(more)\n",
      to: "profiles/watched.yaml"
    )
    let outcome = try scratch.run(["render", "watched"])
    try #require(outcome.status == 0, "\(outcome.errors)")
    return scratch
  }

  /// Each metric's series, healthy except for a fault from minute 30 to 89, with the alerts that it fires.
  private static let series = [
    (#"up{job="broker""#, "1+0x29 0+0x59 1+0x59", "KafkaBrokerDown"),
    (#"up{job="zookeeper""#, "1+0x29 0+0x59 1+0x59", "KafkaQuorumMemberDown"),
    (#"up{job="kminion""#, "1+0x29 0+0x59 1+0x59", "KafkaExporterDown"),
    (
      #"kafka_controller_kafkacontroller_offlinepartitionscount{job="broker""#, "0+0x29 3+0x59 0+0x59",
      "KafkaOfflinePartitions"
    ),
    (
      #"kafka_controller_kafkacontroller_activecontrollercount{job="broker""#, "1+0x29 0+0x59 1+0x59",
      "KafkaNoController"
    ),
    (
      #"kafka_server_replicamanager_underminisrpartitioncount{job="broker""#, "0+0x29 3+0x59 0+0x59", "KafkaUnderMinIsr"
    ),
    (
      #"kafka_server_replicamanager_underreplicatedpartitions{job="broker""#, "0+0x29 3+0x59 0+0x59",
      "KafkaUnderReplicated"
    ),
    (
      #"kafka_controller_controllerstats_uncleanleaderelectionspersec_total{job="broker""#, "0+0x29 1+1x59 60+0x59",
      "KafkaUncleanElection"
    ),
    (
      #"kafka_network_socketserver_networkprocessoravgidlepercent{job="broker""#, "0.9+0x29 0.1+0x59 0.9+0x59",
      "KafkaBrokerBusy"
    ),
    (#"kafka_server_kafkarequesthandlerpool_requesthandleravgidlepercent{job="broker""#, "0.9+0x149", ""),
    (#"node_filesystem_size_bytes{mountpoint="/data""#, "100000+0x149", ""),
    (
      #"node_filesystem_avail_bytes{mountpoint="/data""#, "90000+0x29 15000-100x59 90000+0x59",
      "KafkaDiskFilling KafkaDiskFullSoon"
    ),
    (
      #"kminion_kafka_consumer_group_topic_lag{group_id="g",topic_name="t""#, "0+0x29 5000+100x59 0+0x59",
      "KafkaConsumerBehind"
    ),
    (#"kminion_kafka_consumer_group_topic_offset_sum{group_id="g",topic_name="t""#, "0+99x29 2900+0x59 2900+99x59", ""),
  ]

  @Test(.enabled(if: isInstalled("promtool"), "needs promtool: Scripts/unpack-tools prometheus"))
  func `Prometheus accepts the files, and each alert fires and resolves`() throws {
    let scratch = try rendered()
    let inputs = Self.series.map { "  - {series: '\($0.0),cluster=\"watched\",broker=\"1\"}', values: '\($0.1)'}\n" }
    let alerts = Self.series.flatMap { $0.2.split(separator: " ") }
    func expected(_ minute: Int, _ names: [Substring]) -> String {
      let samples = names.map { "{labels: '{alertname=\"\($0)\"}', value: 1}" }.joined(separator: ", ")
      return
        "  - expr: count by (alertname) (ALERTS{alertstate=\"firing\"})\n    eval_time: \(minute)m\n    exp_samples: [\(samples)]\n"
    }
    try scratch.write(
      """
      rule_files: [alerts.yml]
      tests:
      - interval: 1m
        input_series:
      \(inputs.joined())  promql_expr_test:
      \(expected(29, []))\(expected(85, alerts))\(expected(149, []))
      """,
      to: "output/watched/test.yml"
    )
    let outcome = try scratch.shell(
      "cd output/watched && promtool check config prometheus.yml && promtool test rules test.yml"
    )
    #expect(outcome.status == 0, "\(outcome.output)\(outcome.errors)")
    // Every alert must be covered.
    #expect(
      try scratch.read("output/watched/alerts.yml").matches(of: #/- alert: (\w+)/#).map(\.1).sorted() == alerts.sorted()
    )
  }

  @Test(.enabled(if: works("/usr/bin/python3 -c 'import jsonschema'"), "needs python3-jsonschema"))
  func `Grafana knows every field of the dashboard`() throws {
    let outcome = try rendered().execute([Self.checkDashboard, "output/watched/board.json"])
    #expect(outcome.status == 0, "\(outcome.output)\(outcome.errors)")
  }
}
