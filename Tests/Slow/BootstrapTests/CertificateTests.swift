import TestSupport
import Testing

@testable import BootstrapTests

/// The keys and certificates of a secured node.
@Suite(.waiting, .needsMachine)
struct CertificateTests {
  @Test(.enabled(if: isInstalled("keytool"), "keytool is missing"))
  func `Java reads the stores: brokers share one user, each service has its own, and all host names are included`()
    throws
  {
    let node = try SecuredNode()
    let run = try node.run(
      """
      kafka-node keys 2> /dev/null; cd /data/.certificates
      # Two CA certificates, as during a rotation.
      cat ca.pem >> /data/.authority; kafka-node certificates 2> /dev/null
      export password=$(sed -n 's/^KEY_STORE_PASSWORD=//p' /data/.kafka-node)
      list() { keytool -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -list -storepass:env password -keystore "$@"; }
      list broker/node.p12 -v | sed -nE 's/^ *(Owner|Issuer|DNSName|Certificate chain length|Entry type): /\\1 /p'
      list broker/ca.jks | grep -E 'Keystore type|trusted'
      for store in node https; do
        openssl pkcs12 -in schema-registry/$store.p12 -passin env:password -nokeys -clcerts > /certificate
        openssl x509 -in /certificate -noout -subject -nameopt RFC2253 -ext keyUsage,extendedKeyUsage,subjectAltName | sed 's/^ *//'
        openssl x509 -in /certificate -noout -checkend 31449600 > /dev/null && echo valid for a year
      done
      """
    )
    #expect(
      run.output == """
        Entry type PrivateKeyEntry
        Certificate chain length 2
        Owner CN=kafka
        Issuer CN=\(node.machine.cluster)
        DNSName broker
        DNSName localhost
        DNSName kafka.example.internal
        Owner CN=\(node.machine.cluster)
        Issuer CN=\(node.machine.cluster)
        Keystore type: JKS
        000, Jan 1, 1970, trustedCertEntry,\(" ")
        001, Jan 1, 1970, trustedCertEntry,\(" ")
        subject=CN=schema-registry
        X509v3 Key Usage: critical
        Digital Signature
        X509v3 Extended Key Usage:\(" ")
        TLS Web Client Authentication
        X509v3 Subject Alternative Name:\(" ")
        DNS:schema-registry
        valid for a year
        subject=CN=localhost
        X509v3 Key Usage: critical
        Digital Signature
        X509v3 Extended Key Usage:\(" ")
        TLS Web Server Authentication, TLS Web Client Authentication
        X509v3 Subject Alternative Name:\(" ")
        DNS:schema-registry, DNS:localhost, DNS:kafka.example.internal
        valid for a year

        """
    )
  }

  @Test func `keys are readable only by root and their own container`() throws {
    let run = try SecuredNode().run(
      """
      mkdir -p /data/kafka-data /data/.certificates/broker; touch /data/.certificates/broker/node.p12
      kafka-node keys 2> /dev/null; kafka-node passwords; kafka-node user-certificates &> /dev/null; cd /data
      ls -A; stat -c '%a %u %n' .[ak]* kafka-data; cd /etc/kafka-node; stat -c '%a %u %n' keys keys/* keys/{users,broker}/*
      """
    )
    #expect(
      run.output == """
        .authority
        .certificates
        .kafka-node
        .pinned-ca.pem
        .user-certificates
        .users
        kafka-data
        600 0 .authority
        600 0 .kafka-node
        700 1000 kafka-data
        700 0 keys
        500 1000 keys/broker
        644 0 keys/ca.pem
        644 0 keys/ends
        644 0 keys/made-for
        600 0 keys/passwords
        500 1000 keys/schema-registry
        755 0 keys/users
        600 0 keys/users/client.pem
        400 1000 keys/broker/ca.jks
        400 1000 keys/broker/ca.pem
        400 1000 keys/broker/client.properties
        400 1000 keys/broker/jaas.conf
        400 1000 keys/broker/node.p12

        """
    )
  }

  @Test func `certificates are kept until the node's address changes or an operator renews them`() throws {
    let node = try SecuredNode(
      profile: Machine.secured + "\nlisteners: [{name: CLIENT, port: 9092, advertise: public-ipv4}]\n"
    )
    try node.machine.connect()
    let names = """
      export password=$(sed -n 's/^KEY_STORE_PASSWORD=//p' /data/.kafka-node)
      openssl pkcs12 -in /data/.certificates/broker/node.p12 -nokeys -clcerts -passin env:password |
        openssl x509 -noout -ext subjectAltName | tail -n 1 | xargs
      """
    let check = """
      sha256sum --status -c /sum 2> /dev/null && echo same || echo new
      sha256sum /data/.certificates/broker/node.p12 > /sum
      """
    var output = ""
    for address in ["192.0.2.1", "192.0.2.1", "192.0.2.2"] {
      try node.machine.write(address, to: "/metadata/public-ipv4")
      output += try node.run("touch /sum; kafka-node keys &> /dev/null; \(names)\n\(check)").output
    }
    output += try node.run("kafka-node certificates &> /dev/null; \(check)").output
    let others = "DNS:broker, DNS:localhost, DNS:kafka.example.internal"
    #expect(
      output == """
        \(others), IP Address:192.0.2.1
        new
        \(others), IP Address:192.0.2.1
        same
        \(others), IP Address:192.0.2.2
        new
        new

        """
    )
  }

  @Test func `after a power loss during renewal, the next boot has a complete set of certificates from one CA`() throws
  {
    let node = try SecuredNode()
    try node.machine.replace(
      "cp",
      by: """
        if [ "$1" != -r ] || [ ! -e /cut ]; then exec /usr/bin/cp "$@"; fi
        rm /cut; /usr/bin/cp -r services/broker "${@: -1}"; kill -9 $PPID
        """
    )
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; rm /data/.authority; touch /cut
      kafka-node certificates &> /dev/null; echo status $?; kafka-node keys &> /dev/null
      export password=$(sed -n 's/^KEY_STORE_PASSWORD=//p' /data/.kafka-node); cd /data/.certificates
      for service in broker schema-registry; do
        openssl pkcs12 -in $service/node.p12 -passin env:password -nokeys -clcerts |
          openssl verify -CAfile /data/.authority > /dev/null && echo signed
        cmp ca.pem $service/ca.pem
      done
      """
    )
    #expect(run.output == "status 137\nsigned\nsigned\n")
  }

  @Test func `with PLAIN, the JAAS file lists the profile's users, including new ones`() throws {
    let node = try SecuredNode("{mechanism: PLAIN, users: {orders: [], shop.app: []}}")
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; sed -i 's/^user orders$/user 10/' /etc/kafka-node/acls; kafka-node keys &> /dev/null
      cat \(SecuredNode.passwords) /data/.certificates/broker/jaas.conf
      """
    )
    let passwords =
      /^orders .{32}\nshop.app (.{32})\n10 (.{32})\nKafkaServer .*\nuser_10="\2"\nuser_shop.app="\1"\n; };\n$/
    #expect(run.output.contains(passwords), "\(run.output)")
  }

  @Test func `Kafka Manager gets complete consumer settings, and nodes log in to ZooKeeper`() throws {
    let node = try SecuredNode(
      "{authority_file: /authority.pem}",
      profile: Machine.secured.replacing("8.3.0", with: "7.9.0")
        .replacing("[broker, schema-registry]", with: "[zookeeper, broker, kafka-manager]")
    )
    try node.machine.write(SecuredNode.ca, to: "/authority.pem")
    let run = try node.run(
      """
      kafka-node keys &> /dev/null; cd /data/.certificates
      grep -c deserializer=org.apache.kafka {kafka-manager,broker}/client.properties
      grep -o 'user.*0123456789abcdef"' {broker,zookeeper}/jaas.conf
      """
    )
    #expect(
      run.output == """
        kafka-manager/client.properties:2
        broker/client.properties:0
        broker/jaas.conf:username="kafka" password="0123456789abcdef"
        broker/jaas.conf:user_kafka="0123456789abcdef"
        zookeeper/jaas.conf:username="kafka" password="0123456789abcdef"
        zookeeper/jaas.conf:user_kafka="0123456789abcdef"

        """
    )
  }

  @Test func `a node renews its certificates monthly, and restarts before those in use expire`() throws {
    let node = try SecuredNode()
    // Docker says when the containers started, and the day of the test is set by what the files say.
    try node.machine.replace(
      "docker",
      by: """
        case "$*" in
          inspect*) cat /started ;;
          'exec broker env') echo KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=INTERNAL:SSL,PLAIN:PLAINTEXT,CLIENT:SASL_SSL ;;
          *kafka-configs*) echo "docker ${*: -1}" >> /asked ;;
          *kafka-topics*) cat /lagging ;;
          *kafka-metadata-quorum*) echo 1 9 0 99000 99000 Leader; [ ! -e /hung ] || echo 2 5 4 1 1 Follower ;;
        esac
        """
    )
    try node.machine.replace("systemctl", by: #"[[ $* != *restart* ]] || echo "systemctl $*" >> /asked"#)
    let run = try node.run(
      """
      kafka-node keys 2> /dev/null; kafka-node user-certificates &> /dev/null
      cd /etc/kafka-node/keys; date -Is -d '1 minute' > /started; touch /lagging
      renew() { kafka-node renewal 2>&1 | grep ^kafka-node; cat /asked; : > /asked; wc -l < ends; }
      touch /asked; renew; touch -d '31 days ago' made-for; renew
      echo "$(date -d '-310 days' +%s) $(date -d '29 days 1 hour' +%s)" > ends; date -Is -d '-300 days' > /started
      # The CA expires on the same day as the containers' certificates, so a restart would not help.
      renew; echo "$(date +%s) $(date -d '365 days' +%s)" >> ends
      kafka-node status | grep certificates; printf '\\tTopic: a\\tPartition: 0\\tLeader: 1\\tReplicas: 1,2\\tIsr: 1\\n' > /lagging; renew; : > /lagging
      touch /hung; renew; rm /hung; renew
      : > /data/.authority; kafka-node renewal &> /dev/null; echo status $?
      """
    )
    let store = "ssl.keystore.location=/etc/kafka/secrets/node.p12"
    #expect(
      run.output == """
        1
        docker listener.name.internal.\(store),listener.name.client.\(store)
        2
        1
        the containers' certificates are valid for 29 days
        kafka-node: the restart is postponed by a day: 1 of 1 partitions are under-replicated.
        2
        kafka-node: the restart is postponed by a day: controller 2 is not in a quorum.
        2
        systemctl --no-block restart kafka-node
        2
        status 1

        """
    )
  }

  @Test func `a new or returned volume on the same instance gets key stores with its own password`() throws {
    // A CA on the volume would be new too, and that alone would renew the certificates.
    let node = try SecuredNode("{authority_file: /authority.pem}")
    try node.machine.write(SecuredNode.ca, to: "/authority.pem")
    let run = try node.run(
      """
      open() {
        kafka-node keys 2> /dev/null; export password=$(sed -n 's/^KEY_STORE_PASSWORD=//p' /data/.kafka-node)
        openssl pkcs12 -in /data/.certificates/broker/node.p12 -noout -passin env:password && echo opened $1
      }
      open first; cp -a /data /first; find /data -mindepth 1 -delete; kafka-node directories; kafka-node secrets; open new
      mount --bind /first /data; open returned
      """
    )
    #expect(run.output == "opened first\nopened new\nopened returned\n")
  }

  @Test func `a node that was off for a year renews its certificates before it waits for the cluster`() throws {
    let node = try SecuredNode("{authority_file: /authority.pem}")
    try node.machine.write(SecuredNode.ca, to: "/authority.pem")
    let run = try node.run(
      """
      new() { sha256sum --status -c /sum && echo same || echo new; sha256sum /data/.certificates/broker/node.p12 > /sum; }
      kafka-node keys 2> /dev/null; sha256sum /data/.certificates/broker/node.p12 > /sum; kafka-node keys; new
      # The other nodes have rotated the CA meanwhile.
      openssl x509 -in /authority.pem >> /authority.pem; kafka-node keys 2> /dev/null; new
      sed -i 's/ .*/ 1/' /data/.certificates/ends; kafka-node keys 2> /dev/null; new
      # While they are valid, a reboot does not need the CA.
      rm /authority.pem; kafka-node keys; new
      sed -i 's/ .*/ 1/' /data/.certificates/ends; kafka-node keys 2>&1 | grep -o "/authority.pem is missing"
      """
    )
    #expect(run.output == "same\nnew\nnew\nsame\n/authority.pem is missing\n")
  }
}
