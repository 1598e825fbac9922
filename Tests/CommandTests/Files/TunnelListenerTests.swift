import Foundation
import TestSupport
import Testing

/// What the profile key `tunnel` and `init --dev` generate.
@Suite(.waiting) struct TunnelListenerTests {
  private let scratch: Scratch
  private static let shop = """
    cluster: shop
    release: 8.3.0
    nodes: {count: 3, host: 'kafka-{id}.shop.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}

    """

  init() throws { scratch = try Scratch() }

  @discardableResult private func render(_ more: String, of profile: String = shop) throws -> Outcome {
    try scratch.write(profile + more, to: "shop.yaml")
    return try scratch.run(["render", "shop.yaml"])
  }

  @Test func `each broker advertises its own port, and publishes the listener only on its loopback address`() throws {
    #expect(try render("tunnel: {base_port: 19000}").status == 0)
    for id in 1...3 {
      let file = try scratch.read("output/shop/broker-\(id)/docker-compose.yml")
      for text in [",TUNNEL://localhost:1900\(id)\n", "TUNNEL:PLAINTEXT", "127.0.0.1:19000:19000"] {
        #expect(file.contains(text), "\(file)")
      }
    }
    #expect(try !scratch.read("output/shop/cloudformation.yaml").contains("Port: 19000"))
    #expect(try scratch.read("output/shop/README.md").contains("cluster.sh tunnel\n"))
  }

  @Test(arguments: [("{}", "SASL_SSL"), ("{mechanism: certificates}", "SSL")])
  func `a secured cluster demands credentials in the tunnel`(_ security: String, _ expected: String) throws {
    #expect(try render("tunnel: {}\nsecurity: \(security)").status == 0)
    #expect(try scratch.read("output/shop/broker-1/docker-compose.yml").contains("TUNNEL:\(expected)"))
    #expect(try scratch.read("output/shop/operator.json").contains(#""port" : 8085"#))
  }

  @Test func `a certificate that the client listener requires is required in the tunnel too`() throws {
    let outcome = try render("tunnel: {}\nsecurity: {}\nbroker: {listener.name.client.ssl.client.auth: required}")
    #expect(outcome.status == 0, "\(outcome.errors)")
    let file = try scratch.read("output/shop/broker-1/docker-compose.yml")
    #expect(file.contains("KAFKA_LISTENER_NAME_TUNNEL_SSL_CLIENT_AUTH: required"))
  }

  @Test(arguments: ["", "security: {}\n", "identity: volume\n"])
  func `adding or removing the key restarts the brokers, and replaces no instance`(_ more: String) throws {
    let warnings = try render(more).errors.matches(of: /warning:/).count
    for key in ["tunnel: {}", ""] {
      let outcome = try render(more + key)
      #expect(outcome.status == 0 && outcome.errors.matches(of: /warning:/).count <= warnings, "\(outcome.errors)")
      #expect(outcome.output.contains("restart") && !outcome.output.contains("replace"), "\(outcome.output)")
    }
  }

  @Test(arguments: [
    ("tunnel: {base_port: 9092}", "4:21: error: port 9092 of `tunnel` is already used by `broker`"),
    ("tunnel: {base_port: 8082}", "4:21: error: port 8082 of `tunnel` is already used by `rest-proxy`"),
    ("tunnel: {base_port: 8079}", "4:21: error: the tunnel would forward both broker 2 and Schema Registry"),
    ("tunnel: {base_port: 65533}", "help: set `tunnel.base_port` to at most 65532"),
    ("tunnel: {base_port: 80}", "4:21: error:"), ("tunnel: true", "tunnel: {}"),
    ("tunnel: {}\nlisteners: [{name: TUNNEL, port: 9092}]", "5:20: error: the listener name `TUNNEL` is reserved"),
  ])
  func `an unusable port or name is an error`(_ more: String, _ message: String) throws {
    let outcome = try render(more)
    #expect(outcome.status == 1 && outcome.errors.contains(message), "\(outcome.errors)")
  }

  @Test(arguments: [[], ["--zones", "us-east-1a"], ["--secure", "--zones", "us-east-1a"], ["--release", "5.3.1"]])
  func `init --dev writes one cheap broker with the tunnel, and prints its price`(_ options: [String]) throws {
    let outcome = try scratch.run(["init", "box", "--dev"] + options)
    let price = try #require(outcome.output.firstMatch(of: /1 broker .* about (\d+) USD a month/), "\(outcome.errors)")
    #expect(Int(price.1) ?? .max <= 21)
    #expect(outcome.output.hasSuffix("box/cluster.sh launch\n  then: ./output/box/cluster.sh tunnel\n"))
    #expect(options.contains("5.3.1") || !outcome.errors.contains("warning:"), "\(outcome.errors)")
    #expect(try scratch.run(["render", "box"]).status == 0)
    let file = try scratch.read("output/box/broker-1/docker-compose.yml")
    #expect(file.contains("TUNNEL://localhost:") && file.contains(/KAFKA_AUTO_CREATE_TOPICS_ENABLE: .?true/))
  }

  @Test(arguments: [["--brokers", "3"], ["--asg"], ["--address", "10.0.0.1,10.0.0.2"]])
  func `init --dev rejects options for several brokers`(_ options: [String]) throws {
    #expect(try scratch.run(["init", "box", "--dev"] + options).status == 64)
  }
}
