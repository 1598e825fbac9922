import Catalog
import YAML

extension Service {
  package static let restProxy: Service = Service(
    name: "rest-proxy",
    title: "REST Proxy",
    facts: { release in
      .confluent(.restProxy, in: release, image: "cp-kafka-rest", port: 8082, heapVariable: "KAFKAREST_HEAP_OPTS")
    },
    isDefault: { !$0.isSecured },
    heap: Heap(divisor: 32, bounds: 256...1024),
    returnsHostName: true,
    images: ImageRules(
      names: ["cp-kafka-rest"],
      // The image exits if this variable is set (`configure` of github.com/confluentinc/kafka-rest-images).
      unsupportedVariables: ["KAFKA_REST_PORT": "remove the variable, and set the port in `KAFKA_REST_LISTENERS`"]
    ),
    identifyingVariables: ["KAFKA_REST_BOOTSTRAP_SERVERS"],
    portVariables: ["KAFKA_REST_LISTENERS"],
    settings: { _ in [afterBroker, ("environment", ["KAFKA_REST_HOST_NAME": "rest-proxy"])] },
    variables: { context in
      // REST Proxy uses this host name in the URLs that it returns (UriUtils of github.com/confluentinc/kafka-rest).
      [.set("KAFKA_REST_HOST_NAME", text: context.node.host)]
        + [.address("KAFKA_REST_BOOTSTRAP_SERVERS", context.client.bootstrapServers)]
        + context.client.securityVariables(prefix: "KAFKA_REST_CLIENT_")
        + [
          .address("KAFKA_REST_SCHEMA_REGISTRY_URL", context.url(of: .schemaRegistry)),
          // Give each REST Proxy a unique id, because a consumer exists only on the REST Proxy that created it.
          .set("KAFKA_REST_ID", text: context.runsOnSeveralNodes ? "rest-proxy-\(context.node.id)" : nil),
        ] + context.acknowledgements("KAFKA_REST_PRODUCER_ACKS")
    },
    isForNodes: false,
    // Anyone who can reach REST Proxy can use Kafka with these ACLs.
    acls: { _ in [ACL(.topic, [.describeConfigs, .read, .write]), ACL(.group, [.read])] },
    healthCheck: { $0.portProbe($0.port) },
    // Check the status with API v2, which every release has (Confluent documentation, REST Proxy API reference).
    statusPath: "brokers",
    // Since release 6.0, API v3 lists the brokers with their racks (REST Proxy API v3, "List Brokers").
    brokersPath: { release, cluster in
      release.number >= Version(6, 0, 0) ? "v3/clusters/\(cluster)/brokers" : nil
    },
    exampleRequest: Request(
      path: "topics/first",
      type: "application/vnd.kafka.json.v2+json",
      body: #"{"records": [{"value": {"said": "hello"}}]}"#
    )
  )
}
