package import YAML

extension Metrics {
  /// The dashboard for Grafana 13, with the alert and health panels at the top (Grafana documentation, "Dashboard JSON model").
  ///
  /// Each panel title must be self-explanatory: the user-data has no space for panel descriptions.
  package var dashboard: Node {
    let panels = ([alertsPanel] + tiles + graphs).enumerated().map { $1.node(id: $0 + 1) }
    return [
      "uid": .string(cluster.name), "title": .string("Kafka \(cluster.name)"), "tags": (["kafka"] as Node).inFlow,
      "schemaVersion": 42, "editable": true, "graphTooltip": 1, "refresh": "30s",
      "time": (["from": "now-6h", "to": "now"] as Node).inFlow,
      // Let the user choose the Prometheus data source. Grafana selects the first one by default.
      "templating": [
        "list": [
          (["type": "datasource", "name": "source", "label": "Prometheus", "query": "prometheus"] as Node).inFlow
        ]
      ],
      "panels": Node(.sequence(panels)),
    ]
  }

  /// The contents of `board.json`.
  package var dashboardBytes: [UInt8] {
    var bytes: [UInt8] = []
    dashboard.appendJSON(to: &bytes, keepsFlow: true)
    return bytes
  }

  private struct Panel {
    var type = "timeseries"
    let title: String
    let query: String
    var legend = "broker {{broker}}"
    /// The position and size on Grafana's 24-column grid.
    var place: (x: Int, y: Int, width: Int, height: Int)
    /// A Grafana unit id.
    var unit = "short"
    /// Additional field settings, such as `min`.
    var defaults: Mapping
    let options: Node

    /// The panel's JSON, with one field per line.
    func node(id: Int) -> Node {
      var defaults = defaults
      defaults["unit"] = .string(unit)
      let place: Node = [
        "x": .integer(place.x), "y": .integer(place.y), "w": .integer(place.width), "h": .integer(place.height),
      ]
      let target: Node = ["refId": "A", "expr": .string(query), "legendFormat": .string(legend)]
      return [
        "id": .integer(id), "type": .string(type), "title": .string(title), "gridPos": place.inFlow,
        "datasource": (["type": "prometheus", "uid": "${source}"] as Node).inFlow,
        "targets": Node(.sequence([target]), isFlow: true),
        "fieldConfig": (["defaults": Node(.mapping(defaults)), "overrides": []] as Node).inFlow,
        "options": options.inFlow,
      ]
    }
  }

  /// Builds the colour thresholds of a Grafana panel.
  ///
  /// `first` is the base colour. Each pair in `others` sets the colour for values at or above its threshold.
  private func colours(_ first: String, _ others: (value: String, colour: String)...) -> Node {
    let steps =
      [["color": .string(first), "value": .null] as Node]
      + others.map { ["color": .string($0.colour), "value": Node(.scalar(Scalar($0.value, style: .plain)))] }
    return ["mode": "absolute", "steps": Node(.sequence(steps))]
  }

  /// Grafana value mappings, which display a text and a colour instead of a value.
  private func words(_ words: (value: String, text: Node, colour: Node)...) -> Node {
    [["type": "value", "options": .mapping(words.map { ($0.value, ["text": $0.text, "color": $0.colour]) })]]
  }

  private var alertsPanel: Panel {
    let firing = series("ALERTS", #"alertstate="firing""#)
    // Draw a green line when no alert is firing, so that an empty panel always means missing data.
    let none = #"label_replace(vector(0), "alertname", "none", "", "") unless on () \#(firing)"#
    return Panel(
      type: "state-timeline",
      title: "Alerts",
      query: "max by (alertname) (\(firing)) or \(none)",
      legend: "{{alertname}}",
      place: (0, 0, 24, 5),
      defaults: [
        "thresholds": colours("green", ("1", "red")),
        "mappings": words(("0", "healthy", "green"), ("1", "firing", "red")),
      ],
      options: [
        "showValue": "never", "mergeValues": true,
        "legend": ["showLegend": false, "displayMode": "list", "placement": "bottom"],
      ]
    )
  }

  // MARK: Stat panels

  private var tiles: [Panel] {
    let count = cluster.nodes.count
    let redAboveZero = colours("green", ("1", "red"))
    func replicas(_ metric: String) -> String { "sum(\(series("kafka_server_replicamanager_\(metric)")))" }
    func controller(_ metric: String) -> String { series("kafka_controller_kafkacontroller_\(metric)count") }
    let tiles: [(title: String, query: String, unit: String, defaults: Mapping)] = [
      (
        "Brokers up (of \(count))", "sum(\(series("up", #"job="broker""#)))", "none",
        ["thresholds": colours("red", ("\(count)", "green"))]
      ),
      (
        "Active controller", "sum(\(controller("activecontroller")))", "none",
        [
          "thresholds": colours("red", ("1", "green"), ("2", "red")),
          "mappings": words(("0", "none", "red"), ("1", "one", "green")),
        ]
      ),
      ("Offline partitions", "max(\(controller("offlinepartitions")))", "none", ["thresholds": redAboveZero]),
      ("Partitions under min ISR", replicas("underminisrpartitioncount"), "none", ["thresholds": redAboveZero]),
      (
        "Under-replicated partitions", replicas("underreplicatedpartitions"), "none",
        ["thresholds": colours("green", ("1", "orange"))]
      ),
      (
        "Time until disk full", "min(\(secondsToFullDisk))", "s",
        [
          "thresholds": colours("red", ("86400", "orange"), ("604800", "green")),
          "mappings": words(("31536000", "over a year", "green")),
        ]
      ),
    ]
    return tiles.enumerated().map { index, tile in
      var defaults = tile.defaults
      defaults["noValue"] = "no data"
      return Panel(
        type: "stat",
        title: tile.title,
        query: tile.query,
        legend: "",
        place: (4 * index, 5, 4, 4),
        unit: tile.unit,
        defaults: defaults,
        options: ["colorMode": "value", "graphMode": "none", "reduceOptions": ["calcs": ["lastNotNull"]]]
      )
    }
  }

  // MARK: Graphs

  private var graphs: [Panel] {
    func rate(_ series: String) -> String { "sum by (broker) (rate(\(series)[$__rate_interval]))" }
    func brokerSeries(_ metric: String) -> String { series(metric, #"job="broker""#) }
    func topics(_ name: String) -> String {
      rate(brokerSeries("kafka_server_brokertopicmetrics_\(name)persec_total"))
    }
    let lag = "topk(10, sum by (group_id) (\(series("kminion_kafka_consumer_group_topic_lag"))))"
    let idle = series("node_cpu_seconds_total", #"mode="idle""#)
    let writes = series("kafka_network_requestmetrics_totaltimems_p99", #"job="broker",request="Produce""#)
    let shrinks = rate(brokerSeries("kafka_server_replicamanager_isrshrinkspersec_total"))
    let graphs: [(title: String, query: String, unit: String)] = [
      ("Bytes in", topics("bytesin"), "Bps"),
      ("Bytes out", topics("bytesout"), "Bps"),
      ("Records in per second", topics("messagesin"), "short"),
      ("Produce latency (p99)", writes, "ms"),
      (
        "Failed requests per second", "\(topics("failedproducerequests")) + \(topics("failedfetchrequests"))", "short"
      ),
      ("Consumer lag (records)", lag, "short"),
      ("Data volume usage (alert at 80%)", usedDisk, "percentunit"),
      ("CPU usage", "1 - avg by (broker) (rate(\(idle)[$__rate_interval]))", "percentunit"),
      ("Broker thread usage (alert at 70%)", busyThreads, "percentunit"),
      ("ISR shrinks per minute", "60 * \(shrinks)", "short"),
      ("Partition leaders per broker", brokerSeries("kafka_server_replicamanager_leadercount"), "short"),
      ("Time in JVM garbage collection", rate(brokerSeries("jvm_gc_collection_seconds_sum")), "percentunit"),
    ]
    return graphs.enumerated().map { index, graph in
      var defaults: Mapping = ["min": 0, "custom": ["fillOpacity": 10]]
      if graph.unit == "percentunit" { defaults["max"] = 1 }
      return Panel(
        title: graph.title,
        query: graph.query,
        legend: graph.query == lag ? "{{group_id}}" : "broker {{broker}}",
        place: (index % 3 * 8, 9 + index / 3 * 7, 8, 7),
        unit: graph.unit,
        defaults: defaults,
        options: [
          "legend": ["displayMode": "list", "placement": "bottom", "showLegend": true, "calcs": []],
          "tooltip": ["mode": "multi", "sort": "desc"],
        ]
      )
    }
  }
}
