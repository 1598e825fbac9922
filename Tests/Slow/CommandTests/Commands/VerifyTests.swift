import Foundation
import TestSupport
import Testing

/// Runs `verify` against a real broker.
///
/// VerificationTests covers the rest with recorded responses.
@Suite(.waiting) struct VerifyTests {
  /// Starts a combined broker and controller, with a private network and hosts file that disappear when the script
  /// exits.
  private static let broker = """
    ip link set lo up
    { cat /etc/hosts; echo 127.0.0.1 kafka-1.shop.test; } > hosts
    mount --bind hosts /etc/hosts
    cat > server.properties <<'END'
    process.roles=broker,controller
    node.id=1
    controller.quorum.voters=1@127.0.0.1:9093
    listeners=CLIENTS://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
    advertised.listeners=CLIENTS://kafka-1.shop.test:9092
    listener.security.protocol.map=CLIENTS:PLAINTEXT,CONTROLLER:PLAINTEXT
    inter.broker.listener.name=CLIENTS
    controller.listener.names=CONTROLLER
    log.dirs=data
    END
    classes=$(/usr/bin/python3 -Bc 'import sys; sys.path.insert(0, sys.argv[1]); import runtime
    print(*runtime.class_path(runtime.kafka_version("8.3.0")), sep=":")' "$CHECKOUT/Tests/Harnesses/KafkaRuntime")
    # Write what kafka-storage format would, to avoid starting another JVM.
    mkdir data
    # Use tmpfs, because the local disk may be full.
    mount -t tmpfs data data
    printf '%s\\n' version=1 cluster.id=kshopAAAAAAAAAAAAAAAAA node.id=1 > data/meta.properties
    java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$classes" kafka.Kafka server.properties > log 2>&1 &
    """

  @Test(
    .enabled(if: canMount, "needs root, to mount a file system"),
    .enabled(
      if: ReleaseParser.runtime != nil && ["kcat", "curl", "ip"].allSatisfy(isInstalled),
      "needs kcat, curl, ip and Kafka's jars: make kafka-runtime"
    )
  )
  func `a real broker matches its own profile and no other`() throws {
    let scratch = try Scratch()
    try scratch.write(
      """
      cluster: shop
      release: 8.3.0
      cluster_id: kshopAAAAAAAAAAAAAAAAA
      nodes: {count: 1, host: 'kafka-{id}.shop.test'}
      services: [broker]
      listeners: [{name: CLIENTS, port: 9092, advertise: host}]

      """,
      to: "profiles/shop.yaml"
    )
    try scratch.write(
      """
      \(Self.broker)
      "$PROGRAM" verify shop --wait 2m 2> /dev/null | head -n 1
      for other in nodes.count=2 listeners[0].port=9094 cluster_id=AnotherAAAAAAAAAAAAAAA; do
        "$PROGRAM" verify shop --set "$other" > table || echo "$? for $other"
        sed -n 's/  */ /g; s/^WRONG //p' table
      done

      """,
      to: "script"
    )
    let outcome = try scratch.shell(
      "unshare --mount --net --pid --fork --kill-child bash script",
      environment: ["CHECKOUT": Scratch.checkout.path, "KAFKA_RUNTIME_DIR": ReleaseParser.runtime?.path ?? ""]
    )
    #expect(
      outcome.output == """
        shop matches its profile; 1 check can't be done from here
        1 for nodes.count=2
        host name broker 2 a unique address doesn't resolve
        registration broker 2 registered not registered
        1 for listeners[0].port=9094
        port 9094 (listener CLIENTS) broker 1 open refused
        Kafka cluster a broker returns metadata no broker responded
        1 for cluster_id=AnotherAAAAAAAAAAAAAAA
        cluster ID on CLIENTS broker 1 AnotherAAAAAAAAAAAAAAA kshopAAAAAAAAAAAAAAAAA

        """,
      "\(outcome.errors)"
    )
  }
}
