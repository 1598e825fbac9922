import TestSupport
import Testing

extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `connect saves the client code where git ignores it, and render keeps it`() throws {
    let outcome = try runLaunched(
      """
      cluster connect | grep . | named printed
      draw --set broker.num.io.threads=9
      grep -m 1 -o 'kafka-1.shop.internal:9092' output/shop/secrets/examples.txt | named servers
      git init -q; git check-ignore output/shop/secrets/examples.txt | named ignored
      """
    )
    outcome.expectResults([
      "printed": """
      Wrote a record to the topic `first` and read it back.
      Applications connect to these bootstrap servers, without TLS or authentication:
          kafka-1.shop.internal:9092,kafka-2.shop.internal:9092,kafka-3.shop.internal:9092
      The client code for Java, Spring Boot, Python and Node.js is in output/shop/secrets/examples.txt
      """,
      "servers": "kafka-1.shop.internal:9092", "ignored": "output/shop/secrets/examples.txt",
    ])
  }
}
