import Foundation
import TestSupport
import Testing

/// `cluster.sh tunnel`, under the developer's policy, with stand-ins for the Session Manager plugin and SSH.
///
/// Tests/Harnesses/RealKafka/tunnel sends records through it to real Kafka.
@Suite(.waiting, .enabled(if: works("unshare --net ip link set lo up"), "needs root"), .enabled(if: hasAWS, missingAWS))
struct TunnelTests {
  private static let three = profile("shop", release: "8.3.0", "tunnel: {base_port: 19000}")
  private static let single = """
    cluster: shop
    release: 5.3.1
    nodes: {count: 1, host: kafka.internal, zones: [ap-northeast-2a]}
    services: [zookeeper, broker]

    """

  /// Runs the script with the functions of tunnel.sh, in namespaces that end with it.
  private func run(_ profile: String, _ script: String) throws -> String {
    let scratch = try rendered(profile)
    try scratch.write(". '\(Scratch.checkout.path)/Tests/Slow/OperationsTests/tunnel.sh'\n\(script)", to: "test.sh")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount()) PATH=\(LocalAWS.commands):$PATH
      unshare --net --pid --fork --mount-proc env --default-signal bash test.sh 2>&1
      """,
      in: scratch
    )
    return outcome.output.replacing("output/shop/", with: "")
  }

  @Test func `each broker has its own port, a session follows a new instance, and Ctrl-C ends all sessions`() throws {
    let output = try run(
      Self.three,
      """
      for broker in 1 2 3; do launch $broker i-$broker; done
      start_tunnel
      for port in 19001 19002 19003 8081; do ask $port; done
      aws ec2 terminate-instances --instance-ids $(< i-2) > /dev/null
      launch 2 i-new
      eventually grep -q Connected said
      ask 19002
      stop_tunnel INT
      diff <(sort sessions) <(sort terminated)
      cat said
      """
    )
    let servers = "localhost:19001,localhost:19002,localhost:19003"
    #expect(
      output == """
        i-1:19000
        i-2:19000
        i-3:19000
        i-1:8081
        i-new:19000
        status 130
        Opening the tunnel to shop.

        The tunnel is open until you press Ctrl-C. It carries less than 1 MB/s per broker.

        Java clients:

            bootstrap.servers=\(servers)
            fetch.max.bytes=4000000

        librdkafka clients (Python, Node.js, Go and .NET):

            bootstrap.servers=\(servers)
            broker.address.family=v4

        Schema Registry:

            schema.registry.url=http://localhost:8081

        To write and read a record, run this in another terminal:

            echo hello | kcat -b \(servers) -X broker.address.family=v4 -t first -P
            kcat -b \(servers) -X broker.address.family=v4 -t first -C -e

        If the topic `first` does not exist yet, cluster.sh connect creates it.
        The session to broker 2 ended. Reconnecting.
        Connected to broker 2.

        """
    )
  }

  @Test func `a broker without an instance is reported, and the others are forwarded through SSH`() throws {
    let output = try run(
      Self.three,
      """
      launch 2 i-2; launch 3 i-3
      touch no-agent
      POLICY=operator LOCAL_PORT=18081 start_tunnel
      ask 19003; ask 18081
      stop_tunnel TERM
      grep -e Cannot -e registry.url said
      grep -c BatchMode=yes tunnels
      """
    )
    #expect(
      output == """
        i-3:19000
        i-2:8081
        status 130
        Cannot connect to broker 1: it has no running instance. Check cluster.sh status.
            schema.registry.url=http://localhost:18081
        3

        """
    )
  }

  @Test func `a single broker's localhost listener needs no key, and its port is freed after SIGKILL`() throws {
    #expect(
      try run(Self.single, "launch 1 i-1; start_tunnel; ask 9092; stop_tunnel KILL") == "i-1:9092\nstatus 137\n"
    )
  }

  @Test func `a port that is taken or invalid is an error, and no session starts`() throws {
    let output = try run(
      Self.three,
      """
      tunnel() { output/shop/cluster.sh tunnel 2>&1 | head -n 1; }
      occupy 8081; tunnel
      LOCAL_PORT=19001 tunnel
      LOCAL_PORT=http tunnel
      occupy 19003; tunnel
      wc -l < sessions
      """
    )
    #expect(
      output == """
        cluster.sh: port 8081 for Schema Registry is already in use on this machine. Stop the program that uses it (see lsof -i :8081), \
        or choose another: LOCAL_PORT=18081 cluster.sh tunnel.
        cluster.sh: port 19001 for Schema Registry is needed for broker 1. Set LOCAL_PORT to another port.
        cluster.sh: invalid port http for LOCAL_PORT
        cluster.sh: port 19003 for broker 3 is already in use on this machine. Stop the program that uses it (see lsof -i :19003), \
        or set tunnel.base_port in the profile, render, and run cluster.sh roll.
        2

        """
    )
  }

  @Test func `a tunnel that cannot work exits with the cause`() throws {
    let output = try run(
      Self.single,
      """
      tunnel() { output/shop/cluster.sh tunnel > said 2>&1; echo "$? $(grep -v -e ^Opening -e 'shown above' said | named)"; }
      tunnel
      launch 1 i-1
      PLUGIN_VERSION=1.2.707.0 tunnel | cut -d : -f 1,2
      touch $(< i-1).closed; tunnel
      refuse() { printf 'ssm start-session*\\tAn error occurred (%s) when calling the StartSession operation\\n' $1 > fail; }
      refuse AccessDeniedException; tunnel
      refuse ExpiredTokenException; tunnel | tail -n 1
      eventually is_closed
      """
    )
    #expect(
      output == """
        1 cluster.sh: no instance is running. Check cluster.sh status.
        1 cluster.sh: the tunnel needs version 1.2.764 or later of the Session Manager plugin, but you have 1.2.707.0. Upgrade it
        1 Cannot connect to broker 1: nothing listens on port 9092 of i-1. If you have changed the profile, run cluster.sh roll. \
        Otherwise check cluster.sh status.
        1 Cannot connect to broker 1: An error occurred (AccessDeniedException) when calling the StartSession operation
        cluster.sh: your AWS credentials are expired, invalid or missing. To resume, sign in again, then run this command again.

        """
    )
  }

  @Test func `without a listener, the command prints the key to add`() throws {
    let output = try run(profile("shop", ""), "output/shop/cluster.sh tunnel; echo $?")
    #expect(output.contains("Add `tunnel: {}` to the profile") && output.hasSuffix("\n1\n"), "\(output)")
  }

  @Test func `a developer uses the client settings that an operator has handed over`() throws {
    let output = try run(
      Self.single + "security: {}\ntunnel: {base_port: 19000}\n",
      """
      launch 1 i-1
      DENIED_CALLS=$PWD/denied output/shop/cluster.sh tunnel 2>&1 | tail -n 1
      mkdir -p output/shop/secrets/client
      printf 'bootstrap.servers=kafka.internal:9094\\nsasl.password=p\\n' | tee output/shop/secrets/client/{kcat.conf,client.properties,ca.pem} > /dev/null
      for _ in 1 2; do DENIED_CALLS=$PWD/denied start_tunnel; stop_tunnel INT; rm said; done
      cd output/shop/secrets/client/tunnel
      cat kcat.conf; stat -c '%a %n' *
      """
    )
    #expect(
      output == """
        cluster.sh: the client settings of client are missing or have expired. With the developer's policy, an operator must run \
        cluster.sh connect client, and give you the directory secrets/client.
        status 130
        status 130
        bootstrap.servers=localhost:19001
        sasl.password=p
        broker.address.family=v4
        600 ca.pem
        600 client.properties
        600 kcat.conf

        """
    )
  }
}
