import Foundation
import TestSupport
import Testing

/// What `check` says about settings that have caused outages elsewhere.
@Suite(.waiting) struct RiskNoteTests {
  /// The severity of each error, and of each diagnostic that has the id.
  private func severity(of id: String, _ profile: String, brokers: Int = 3, companion: String? = nil) throws -> String {
    let scratch = try Scratch()
    try scratch.write(
      """
      cluster: shop
      release: 8.3.2
      nodes: {count: \(brokers), host: 'kafka-{id}.shop.internal'}
      instance: {operating_system: ubuntu-24.04}
      \(profile)
      """,
      to: "p.yaml"
    )
    try scratch.write("services: {broker: {image: 'confluentinc/cp-kafka:8.3.2'}, \(companion ?? "")}", to: "own.yml")
    return try scratch.run(["check", "--json", "p.yaml"] + (companion == nil ? [] : ["--upstream", "own.yml"])).output
      .matches(of: /"severity": "(\w+)",\s*"id": "([a-z-]+)"/).filter { $0.2 == id || $0.1 == "error" }.map(\.1)
      .joined(separator: " ")
  }

  private func file(_ path: String, _ line: String) -> String {
    "cloud_config:\n  write_files:\n  - path: \(path)\n    content: |\n      \(line)\n"
  }

  private func command(_ line: String) -> String { "cloud_config:\n  runcmd:\n  - |\n    \(line)\n" }

  @Test(arguments: [
    ("/etc/apt/apt.conf.d/52reboot", #"Unattended-Upgrade::Automatic-Reboot "true";"#, "note"),
    ("/etc/apt/apt.conf.d/52reboot", #"Unattended-Upgrade::Automatic-Reboot "false";"#, ""),
    ("/etc/apt/apt.conf.d/52reboot", #"//Unattended-Upgrade::Automatic-Reboot "true";"#, ""),
    ("/etc/apt/apt.conf.d/52reboot", #"Unattended-Upgrade::Automatic-Reboot-WithUsers "true";"#, ""),
    ("/etc/dnf/automatic.conf", "reboot = when-needed", "note"), ("/etc/dnf/automatic.conf", "reboot = never", ""),
    ("/etc/cron.d/weekly", "0 4 * * sun root /sbin/reboot", "note"),
    ("/etc/cron.d/weekly", "@weekly root test -f /run/reboot-required && shutdown -r now", "note"),
    ("/etc/cron.d/weekly", "@reboot root /bin/true", ""), ("/etc/cron.d/weekly", "0 4 * * 0 root logger reboot", ""),
    ("/usr/local/bin/off", #"sed -i 's/Automatic-Reboot "true"/Automatic-Reboot "false"/' 50unattended-upgrades"#, ""),
    ("/etc/cron.weekly/restart", "systemctl reboot", "note"), ("/usr/local/bin/restart", "systemctl reboot", ""),
    ("/etc/systemd/system/weekly.service", "ExecStart=/usr/bin/systemctl reboot", "note"),
  ])
  func `a file that schedules a reboot gets a note`(path: String, line: String, expected: String) throws {
    #expect(try severity(of: "scheduled-reboot", file(path, line)) == expected)
  }

  @Test(arguments: [
    "echo '0 4 * * 0 /sbin/reboot' | crontab -", "systemd-run --on-calendar=weekly systemctl reboot",
    "sed -i 's/^reboot = never/reboot = when-needed/' /etc/dnf/automatic.conf",
    #"echo "Unattended-Upgrade::Automatic-Reboot \"true\";" > /etc/apt/apt.conf.d/52reboot"#,
  ])
  func `a command that schedules a reboot gets a note, unless there is one broker`(line: String) throws {
    #expect(try severity(of: "scheduled-reboot", command(line)) == "note")
    #expect(try severity(of: "scheduled-reboot", command(line), brokers: 1) == "")
  }

  @Test(arguments: [
    ("apt-get install -y jq docker-ce", "note"), ("sudo dnf -y install containerd.io", "note"),
    ("apt install docker-ce=5:27.0.1-1", "note"), ("apt-get -y purge docker.io", "note"),
    ("curl -fsSL https://get.docker.com | sh", "note"),
    ("dnf upgrade -y docker", "note"), ("command -v docker || curl https://get.docker.com | sh", ""),
    ("apt-get install -y docker-compose-plugin", ""), ("echo 'do not apt-get install docker-ce'", ""),
  ])
  func `a late command that replaces Docker gets a note`(line: String, expected: String) throws {
    #expect(try severity(of: "docker-replaced", command(line)) == expected)
    #expect(try severity(of: "docker-replaced", file("/var/lib/cloud/scripts/per-instance/early.sh", line)) == "")
  }

  @Test(arguments: [
    ("broker: {min.insync.replicas: 1}", 3, "note"), ("broker: {min.insync.replicas: 2}", 3, ""),
    ("broker: {min.insync.replicas: 1}", 1, ""), ("topics: {a: {config: {min.insync.replicas: 1}}}", 3, "note"),
    ("topics: {a: {replicas: 2, config: {min.insync.replicas: 1}}}", 3, ""),
  ])
  func `one acknowledging replica of three gets a note`(profile: String, brokers: Int, expected: String) throws {
    #expect(try severity(of: "one-copy", profile, brokers: brokers) == expected)
  }

  @Test(arguments: [
    (
      "confluentinc/cp-schema-registry:8.3.2", "SCHEMA_REGISTRY_KAFKASTORE_", "broker:9093", "SASL_PLAINTEXT", "warning"
    ),
    ("confluentinc/cp-schema-registry:8.3.2", "SCHEMA_REGISTRY_KAFKASTORE_", "broker:9093", "PLAINTEXT", ""),
    ("confluentinc/cp-schema-registry:8.3.2", "SCHEMA_REGISTRY_KAFKASTORE_", "other.example.com:9093", "SASL_SSL", ""),
    ("confluentinc/cp-kafka-connect:8.3.2", "CONNECT_", "broker:9093", "SSL", "warning"),
    ("example/app:1", "KAFKA_", "broker:29092", "sasl_ssl", "note"),
  ])
  func `a service that keeps its protocol for a plaintext listener is named`(
    image: String,
    prefix: String,
    servers: String,
    value: String,
    expected: String
  ) throws {
    let service =
      "own: {image: '\(image)', environment: {\(prefix)BOOTSTRAP_SERVERS: '\(servers)', \(prefix)SECURITY_PROTOCOL: \(value)}}"
    #expect(try severity(of: "listener-protocol", "services: {connect: {heap: 1g}}", companion: service) == expected)
  }

  @Test(arguments: [(0, "warning"), (1, "")])
  func `each cluster of Kafka UI has its own protocol`(index: Int, expected: String) throws {
    let service = """
      ui: {image: 'ghcr.io/kafbat/kafka-ui:v1.5.0', environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: 'broker:9093', \
      KAFKA_CLUSTERS_1_BOOTSTRAPSERVERS: 'other.example.com:9093', KAFKA_CLUSTERS_\(index)_PROPERTIES_SECURITY_PROTOCOL: SASL_SSL}}
      """
    #expect(try severity(of: "listener-protocol", "", companion: service) == expected)
  }
}
