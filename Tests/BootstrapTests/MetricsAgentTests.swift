import TestSupport
import Testing

/// What nodes need for their metrics.
@Suite(.waiting, .needsMachine)
struct MetricsAgentTests {
  private func machine() throws -> Machine { try Machine(profile: "\(Machine.plain)\nmetrics: {}") }

  /// Lists the directory that the agent is downloaded to.
  private static let list = "ls /etc/kafka-node/metrics"

  @Test func `the boot continues if the metrics agent is unavailable or has the wrong checksum`() throws {
    let said =
      "kafka-node: could not download the metrics agent. To retry, run: sudo systemctl restart kafka-node\n"
    let machine = try machine()
    try machine.replace("curl", by: "exit 6")
    let away = try machine.run("kafka-node metrics-agent && \(Self.list)")
    #expect(away.output == "\(said)agent.yml\n" && away.status == 0)
    try machine.replace("curl", by: #"while [ "$1" != -o ]; do shift; done; echo other > "$2""#)
    let other = try machine.run("kafka-node metrics-agent 2>&1 | tail -n 1; \(Self.list)/*.jar")
    #expect(other.output.hasPrefix(said) && other.status != 0, "\(other.output)")
  }

  @Test func `the metrics agent is downloaded once and verified`() throws {
    let machine = try machine()
    try machine.replace("curl", by: #"echo "$@" >> /asked; while [ "$1" != -o ]; do shift; done; echo agent > "$2""#)
    try machine.replace("sha256sum", by: "grep -q ^8b67ed40485d475648c36d11d21464b484406f85faf912b3363f71a6a7861320")
    let run = try machine.run(
      "kafka-node metrics-agent; kafka-node metrics-agent; \(Self.list); grep -o 'https:.*' /asked"
    )
    #expect(
      run.output == """
        agent.yml
        jmx_prometheus_javaagent-0.20.0.jar
        https://repo1.maven.org/maven2/io/prometheus/jmx/jmx_prometheus_javaagent/0.20.0/jmx_prometheus_javaagent-0.20.0.jar

        """
    )
  }

  @Test func `the monitoring services of a secured cluster get PEM files`() throws {
    let run = try SecuredNode(profile: "\(Machine.secured)\nmetrics: {}").run(
      """
      umask 077; kafka-node keys 2> /dev/null; kafka-node pem; cd /data/.certificates
      for name in grafana kminion node-exporter prometheus; do
        openssl verify -CAfile $name/ca.pem $name/node.pem > /dev/null && openssl pkey -noout -in $name/node.pem &&
          openssl x509 -noout -subject -nameopt RFC2253 -in $name/node.pem
      done
      stat -c '%a' kminion/node.pem; ls broker
      """
    )
    let names = ["grafana", "kminion", "node-exporter", "prometheus"]
    #expect(
      run.output == names.map { "subject=CN=\($0)\n" }.joined()
        + "644\nca.jks\nca.pem\nclient.properties\njaas.conf\nnode.p12\n"
    )
  }
}
