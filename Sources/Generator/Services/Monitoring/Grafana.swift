import YAML

extension Service {
  /// Grafana, which serves the dashboard.
  ///
  /// Avoid versions 13.2.0 and 13.2.1, which can fail to load the Prometheus plugin (github.com/grafana/grafana issues
  /// 130921 and 131956).
  package static let grafana: Service = Service(
    name: "grafana",
    title: "Grafana",
    placement: .oneNode,
    facts: { _ in
      .monitoring(
        .grafana,
        image: "grafana/grafana:13.1.4",
        license: "AGPL-3.0",
        port: 3000,
        volumes: [ServiceFacts.Volume(directory: "grafana-data", path: "/var/lib/grafana")]
      )
    },
    heap: nil,
    queriedService: "prometheus",
    isClient: false,
    images: ImageRules(isVersionedIndependently: true),
    // Grafana needs at least 512 MB (Grafana documentation, "Install Grafana").
    settings: { _ in [("mem_limit", "768m")] },
    // The variable names come from the Grafana documentation, "Configure Grafana".
    variables: { context in
      let certificate = "\(Certificate.path)/node.pem"
      let https: [Variable] = [
        .set("GF_SERVER_PROTOCOL", "https"), .set("GF_SERVER_CERT_FILE", text: certificate),
        .set("GF_SERVER_CERT_KEY", text: certificate),
      ]
      return [
        // The node generates the password at first boot, and Compose reads it from the `.env` file.
        .set("GF_SECURITY_ADMIN_PASSWORD", text: "${\(password)}"),
        .set("GF_USERS_ALLOW_SIGN_UP", "false"),
        .set("GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH", text: dashboardPath),
        // Stop Grafana from making any requests to the internet.
        .set("GF_ANALYTICS_REPORTING_ENABLED", "false"), .set("GF_ANALYTICS_CHECK_FOR_UPDATES", "false"),
        .set("GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES", "false"), .set("GF_PLUGINS_PREINSTALL_DISABLED", "true"),
      ] + (context.cluster.isFullySecured ? https : [])
    },
    certificateName: "grafana",
    hasHTTPS: true,
    files: { cluster in
      let directory = "/etc/grafana/provisioning"
      return [
        ServiceFile(path: "\(directory)/datasources/prometheus.yaml", source(in: cluster).yamlBytes),
        ServiceFile(path: "\(directory)/dashboards/kafka.yaml", dashboardProvider.yamlBytes),
        ServiceFile(path: dashboardPath, Metrics(of: cluster).dashboardBytes),
      ]
    },
    // Run Grafana as the owner of the data directories instead of the image's uid 472. Grafana works as any user that
    // can write to its data directory (packaging/docker/run.sh of github.com/grafana/grafana).
    alwaysRunsAsOwner: true,
    statusPath: "api/health",
    secrets: [password],
    login: Login(user: "admin", password: password)
  )
}

private let password = "GRAFANA_PASSWORD"
private let dashboardPath = "/etc/grafana/boards/kafka.json"

/// The dashboard provider (Grafana documentation, "Provision Grafana").
private var dashboardProvider: YAMLNode {
  [
    "apiVersion": 1,
    "providers": [["name": "Kafka", "type": "file", "options": ["path": "/etc/grafana/boards"]]],
  ]
}

/// The Grafana data source that queries Prometheus on the same node.
///
/// In a fully secured cluster, Grafana presents a client certificate, because Prometheus requires one.
private func source(in cluster: any ClusterContext) -> YAMLNode {
  let service = Service.prometheus
  var source: Mapping = [
    "name": "Prometheus", "type": "prometheus", "uid": "prometheus", "isDefault": true,
    "url": .string(
      "\(service.scheme(in: cluster))://\(service.name):\(cluster.placement(ofService: service)?.port ?? 9090)"
    ),
  ]
  if cluster.isFullySecured {
    let certificate: YAMLNode = .string("$__file{\(Certificate.path)/node.pem}")
    source["jsonData"] = ["tlsAuth": true, "tlsAuthWithCACert": true]
    source["secureJsonData"] = [
      "tlsCACert": .string("$__file{\(Certificate.path)/ca.pem}"), "tlsClientCert": certificate,
      "tlsClientKey": certificate,
    ]
  }
  return ["apiVersion": 1, "datasources": [YAMLNode(.mapping(source))]]
}
