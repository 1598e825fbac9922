import Catalog
import YAML

extension Service {
  /// Prometheus, which scrapes the metrics and evaluates the alerts.
  package static let prometheus: Service = Service(
    name: "prometheus",
    title: "Prometheus",
    placement: .oneNode,
    facts: { _ in
      .monitoring(
        .prometheus,
        image: "prom/prometheus:v3.13.4",
        port: 9090,
        volumes: [ServiceFacts.Volume(directory: "prometheus-data", path: "/prometheus")]
      )
    },
    heap: nil,
    isClient: false,
    images: ImageRules(isVersionedIndependently: true),
    settings: { _ in
      [
        (
          "command",
          [
            "--config.file=/etc/prometheus/prometheus.yml", "--web.config.file=/etc/prometheus/web.yml",
            "--storage.tsdb.path=/prometheus", "--storage.tsdb.retention.time=15d", "--storage.tsdb.retention.size=2GB",
          ]
        ),
        ("mem_limit", "512m"),
      ]
    },
    variables: { _ in [] },
    certificateName: "prometheus",
    hasHTTPS: true,
    audience: .administrators,
    files: { cluster in
      let metrics = Metrics(of: cluster)
      return [
        ServiceFile(
          path: "/etc/prometheus/prometheus.yml",
          metrics.prometheus.yamlBytes,
          choice: metrics.targets
        ),
        ServiceFile(path: "/etc/prometheus/alerts.yml", metrics.alerts.yamlBytes),
        ServiceFile(path: "/etc/prometheus/web.yml", metrics.web.yamlBytes),
      ]
    },
    // Run Prometheus as the owner of the data directories. The image's default user, `nobody`, cannot write to the
    // mounted directory (Dockerfile of github.com/prometheus/prometheus).
    alwaysRunsAsOwner: true,
    usesPublishedPorts: true
  )
}

extension ServiceFacts {
  /// The image, port and volumes of a monitoring service.
  ///
  /// The same image works with every release and CPU architecture.
  static func monitoring(
    _ service: Service,
    image: String,
    license: String = License.apache,
    port: Int,
    volumes: [Volume] = []
  ) -> ServiceFacts {
    ServiceFacts(
      service: service,
      image: image,
      license: license,
      port: port,
      peerPorts: [],
      volumes: volumes,
      heapVariable: nil,
      architectures: Architecture.allCases
    )
  }
}
