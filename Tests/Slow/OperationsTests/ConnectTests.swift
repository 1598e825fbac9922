import Foundation
import Operations
import TestSupport
import Testing

/// The node functions of `cluster.sh connect`, with stand-ins for Kafka's tools.
@Suite(.waiting) struct ConnectTests {
  /// Renders a single-node cluster, and returns shell text that loads its node functions.
  private func node(_ more: String, release: String = "8.3.0") throws -> (scratch: Scratch, functions: String) {
    let scratch = try Scratch()
    let profile = "cluster: shop\nrelease: \(release)\nnodes: {count: 1, host: kafka.internal, zones: [us-east-1a]}\n"
    try scratch.write(profile + more, to: "c.yaml")
    let outcome = try scratch.run(["render", "c.yaml"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    try scratch.write("client secret\n1 other\n", to: "etc/keys/passwords")
    try scratch.write("", to: "etc/node.env")
    let script = try ClusterDescription.decoding(Array(scratch.data("output/shop/operator.json"))).nodeScript
    try scratch.write(script, to: "node.sh")
    let functions = """
      MOUNT=$PWD/data BOOTSTRAP='broker:29094 --command-config /etc/client.properties'
      sed "s:/etc/kafka-node:$PWD/etc:; s:/run/:$PWD/:" node.sh > functions
      . ./functions
      tool() {
        if [ "$1" = timeout ]; then shift 2; fi
        echo "$*" >> tools
        case $1 in
          kafka-topics) if [ -e made ]; then echo first; fi; if [[ $* = *--create* ]]; then touch made; fi ;;
          kafka-console-producer) cat > record; if [ -e broken ]; then echo 'ERROR Error when sending message' >&2; fi ;;
          kafka-console-consumer) cat record ;;
          kafka-broker-api-versions)
            grep -q "password=.$(cat $MOUNT/accepted)." || { echo 'errors.SaslAuthenticationException: Authentication failed' && return 1; }
            echo 'kafka.internal:9094 (id: 1 rack: null) -> (' ;;
        esac
      }

      """
    return (scratch, functions)
  }

  @Test func `a record is written and read, and its topic is created once`() throws {
    let (scratch, functions) = try node("")
    let outcome = try scratch.shell(functions + "try_record; try_record; grep -c create tools")
    #expect(outcome.output == "hello\nhello\n1\n", "\(outcome.errors)")
    #expect(
      try scratch.read("tools").contains(
        "kafka-console-producer --bootstrap-server broker:29094 --producer.config /etc/client.properties --topic first\n"
      )
    )
  }

  @Test func `a producer error is detected although the producer exits with status 0`() throws {
    let (scratch, functions) = try node("")
    let outcome = try scratch.shell(functions + "touch broken; try_record")
    #expect(outcome.status == 1 && outcome.output.isEmpty && outcome.errors.contains("Error when sending message"))
  }

  @Test func `the producer of old releases gets --broker-list`() throws {
    let (scratch, functions) = try node("", release: "5.4.0")
    #expect(try scratch.shell(functions + "try_record").status == 0)
    #expect(try scratch.read("tools").contains("kafka-console-producer --broker-list broker:29094"))
  }

  @Test(arguments: [
    ("8.3.0", "security: {}", true), ("7.9.2", "security: {}", false), ("8.3.0", "security: {mechanism: PLAIN}", false),
  ])
  func `the examples state the librdkafka that SCRAM needs`(release: String, security: String, isStated: Bool) throws {
    let script = try node(security + "\n", release: release).scratch.read("output/shop/operator.json")
    #expect(script.contains("need librdkafka 2.6.1 or later") == isStated)
  }

  /// Creates a node's certificate files.
  private static let files = """
    mkdir -p data/.certificates/broker data/.user-certificates
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -keyout key -out data/.certificates/ca.pem 2> /dev/null
    cat key data/.certificates/ca.pem > data/.user-certificates/client.pem
    touch data/.certificates/broker/ca.jks

    """

  @Test func `client settings contain the password, the CA and the client certificate`() throws {
    let (scratch, functions) = try node("security: {}\n")
    let outcome = try scratch.shell(
      functions + Self.files
        + "mkdir got; pack_client_files client SASL_SSL SCRAM-SHA-512 kafka.internal:9094 | tar -x -f - -C got; cd got; ls; stat -c %a kcat.conf; cat kcat.conf"
    )
    #expect(
      outcome.output == """
        ca.jks
        ca.pem
        client.pem
        client.properties
        kcat.conf
        600
        bootstrap.servers=kafka.internal:9094
        security.protocol=SASL_SSL
        ssl.ca.location=ca.pem
        sasl.mechanism=SCRAM-SHA-512
        sasl.username=client
        sasl.password=secret
        ssl.certificate.location=client.pem
        ssl.key.location=client.pem

        """,
      "\(outcome.errors)"
    )
    let properties = try scratch.read("got/client.properties").split(separator: "\n")
    #expect(properties.contains { $0.hasPrefix(#"ssl.truststore.certificates=-----BEGIN CERTIFICATE-----\nMII"#) })
    #expect(properties.contains { $0.hasSuffix(#"ScramLoginModule required username="client" password="secret";"#) })
    #expect(properties.count == 9, "each certificate must be on one line")
  }

  @Test(arguments: [("secret", true), ("changed", false)])
  func `client settings are handed out only if Kafka accepts them`(password: String, isHandedOut: Bool) throws {
    let (scratch, functions) = try node("security: {}\n")
    let outcome = try scratch.shell(
      functions + Self.files
        + "echo \(password) > data/accepted; pack_client_files client SASL_SSL SCRAM-SHA-512 kafka.internal:9094 9094"
    )
    #expect(outcome.output.contains("sasl.password=secret") == isHandedOut, "\(outcome.errors)")
    #expect(outcome.errors.contains("Kafka rejected the credentials") != isHandedOut)
  }

  @Test func `after a restore, Kafka gets the derived passwords, except those that were changed`() throws {
    let (scratch, functions) = try node("security: {}\n")
    let outcome = try scratch.shell(
      functions + """
        mkdir data; echo 'leaked changed' > data/.users; kafka-node() { :; }
        { sed -n '/^has_word/,/^}/p' output/shop/support.sh; echo 'list_users() { echo client leaked; }'; } > etc/support.sh
        echo 'create_user() { echo $1 >> stored; }' >> etc/support.sh
        for STEPS in 'verify passwords' 'verify passwords new-users'; do store_passwords "$(list_changed_passwords)"; done
        cat stored
        """
    )
    #expect(outcome.output == "client\n", "\(outcome.errors)")
  }

  @Test func `a user without a password or certificate gets no partial settings`() throws {
    let (scratch, functions) = try node("security: {}\n")
    let outcome = try scratch.shell(
      functions + Self.files
        + "pack_client_files stranger SASL_SSL PLAIN a:1 || pack_client_files stranger SSL certificates a:1"
    )
    #expect(outcome.status == 1 && outcome.output.isEmpty)
    #expect(outcome.errors.contains("no password for stranger"))
    #expect(outcome.errors.contains("no certificate for stranger"))
  }
}
