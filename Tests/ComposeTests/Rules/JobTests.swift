import Diagnostics
import TestSupport
import Testing

/// Services that run once on a laptop, but at every boot on the nodes.
@Suite struct JobTests {
  private func ids(_ service: String, more: String = "", nodes: Int = 3) throws -> [String] {
    let file = "services:\n  broker: {image: 'confluentinc/cp-kafka:7.9.0'}\n  job: {\(service)}\n\(more)"
    let cluster = try cluster(profile(nodes: nodes, release: "7.9.0", "services: [broker]"))
    return edit(cluster, node: 0, upstream: Source(name: "t.yaml", text: file)).diagnostics
      .filter { $0.id.hasSuffix("-job") }.map { "\($0.severity) \($0.id)" }
  }

  @Test(arguments: [
    "command: kafka-topics --delete --topic a",
    "entrypoint: [/opt/kafka/bin/kafka-topics.sh], command: [--topic=a, --delete]",
    #"command: [sh, -c, "kafka-topics --topic a \\\n  --delete"]"#,
    #"command: "kafka-topics\n  --delete\n  --topic a""#,
    #"command: [sh, -c, "echo start && $$TOOL --delete --topic a"]"#,
    "command: [sh, -c, 'kafka-topics --list | xargs -n 1 kafka-topics --delete --topic']",
    "command: kafka-delete-records --offset-json-file /f", "command: rpk topic delete a",
    "command: rpk topic trim-prefix a --offset end", "command: kcl admin topic delete a",
    "command: kafkactl delete topic a", "command: 'curl -X DELETE http://proxy:8082/v3/clusters/c/topics/a'",
    "command: 'curl -XPOST http://kafdrop:9000/topic/a/delete'",
    "command: kafka-streams-application-reset --application-id a",
    "command: kafka-configs --alter --topic a --add-config retention.ms=1000",
    "command: [ksql, -e, 'DROP STREAM a DELETE TOPIC;']", "command: zookeeper-shell z deleteall /brokers/topics/a",
    #"command: [python, -c, "admin.delete_topics(['a'])"]"#, "post_start: [{command: kafka-topics --delete --topic a}]",
    "environment: {SCRIPT: kafka-topics --delete --topic a}",
    #"command: [sh, -c, 'echo "DROP STREAM s DELETE TOPIC;" | ksql http://k:8088']"#,
    #"command: [sh, -c, "ksql <<E\nDROP STREAM s\nDELETE TOPIC;\nE"]"#,
    "command: [sh, -c, 'U=http://proxy:8082/v3/clusters/x/topics; curl -X DELETE $$U/a']",
    "command: [sh, -c, 'kafka-configs --alter --add-config retention.ms=60000; kafka-configs --alter --delete-config retention.ms']",
    ##"command: [sh, -c, 'echo "step # 1"; kafka-topics --delete --topic a']"##,
  ])
  func `a service that deletes topics or records is refused`(_ keys: String) throws {
    #expect(try ids("image: 'tools:1', \(keys)") == ["error destructive-job"])
  }

  @Test func `an image's entrypoint and an inline script are checked too`() throws {
    #expect(try ids("image: 'redpandadata/redpanda:v24.1.1', command: topic delete a") == ["error destructive-job"])
    let script = "configs: {s: {content: 'kafka-topics --delete --topic a'}}"
    let service = "image: 'tools:1', command: sh /s, configs: [{source: s, target: /s}]"
    #expect(try ids(service, more: script) == ["error destructive-job"])
  }

  @Test func `a custom service of the profile that deletes a topic is refused`() throws {
    let service = "services: {broker: , wipe: {image: 'tools:1', command: «kafka-topics --delete --topic a»}}"
    let marked = MarkedText(profile(nodes: 1, release: "8.3.0", service))
    #expect(edit(try cluster(marked.text), node: 0).diagnostics == marked.diagnostics([.error("destructive-job")]))
  }

  @Test(
    arguments: [
      "command: kafka-topics --create --topic a --config cleanup.policy=delete",
      "command: 'rpk topic create a -c cleanup.policy=compact,delete'",
      "command: kafka-configs --alter --topic a --delete-config retention.ms",
      #"command: [sh, -c, "\n# kafka-topics --delete --topic a\necho kafka-topics --delete --topic a"]"#,
      ##"command: [sh, -c, "# kafka-topics --delete --topic a\nkafka-topics --create --topic a # was --delete"]"##,
      "command: 'curl -X POST -d @f http://connect:8083/connectors'", "restart: 'no'",
    ],
    [1, 3]
  )
  func `another job gets a note on when and where it runs`(_ keys: String, _ nodes: Int) throws {
    #expect(try ids("image: 'tools:1', \(keys)", nodes: nodes) == ["note repeated-job"])
  }

  @Test func `a job that resets offsets gets a warning`() throws {
    let command = "kafka-consumer-groups --group g --topic a --reset-offsets --to-earliest --execute"
    #expect(try ids("image: 'tools:1', command: \(command)") == ["warning repeated-job"])
  }

  @Test(arguments: [
    "command: rsync --delete a b", "command: gcloud pubsub topics delete a", "command: rpk acl delete --topic a",
    "command: kafka-topics --delete --topic a, profiles: [manual]", "environment: {DELETE_TOPIC_ENABLE: 'true'}",
  ])
  func `a service that deletes nothing in Kafka is accepted`(_ keys: String) throws {
    #expect(try ids("image: 'tools:1', \(keys)") == [])
  }
}
