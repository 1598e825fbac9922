import Diagnostics
import Rendering
import TestSupport
import Testing

/// The smaller steps, one at a time.
@Suite(.waiting, .needsMachine)
struct StepTests {
  @Test func `data directories are chowned recursively, also after an interruption`() throws {
    let run = try Machine().run(
      """
      \(Machine.mount); mkdir -p /data/kafka-data/topic; touch /data/kafka-data/topic/log
      kafka-node directories; stat -c %u:%g /data/zk-data /data/kafka-data /data/kafka-data/topic/log
      """
    )
    #expect(run.output == "12345:12345\n12345:12345\n12345:12345\n")
  }

  @Test func `passwords are generated once, readable only by root, and passed to Compose`() throws {
    let run = try Machine(profile: Machine.complete.replacing("local-ipv4", with: "host")).run(
      """
      \(Machine.mount); echo APPLICATION_SECRET=mine > /data/.kafka-node; umask 022
      kafka-node secrets; cp /data/.kafka-node /before; kafka-node secrets
      cmp /before /data/.kafka-node; cmp /before /etc/kafka-node/.env; stat -c %a /etc/kafka-node/.env
      sed -E 's/[0-9a-f]{32}/random/' /before
      """
    )
    #expect(run.output == "600\nAPPLICATION_SECRET=mine\nKAFKA_MANAGER_PASSWORD=random\n")
  }

  @Test func `instance metadata is added to Compose's variables`() throws {
    let machine = try Machine(profile: Machine.complete)
    try machine.connect()
    try machine.write("10.0.0.1", to: "/metadata/local-ipv4")
    let run = try machine.run(
      "\(Machine.mount); kafka-node secrets; kafka-node metadata; tail -n 1 /etc/kafka-node/.env"
    )
    #expect(run.output == "LOCAL_IPV4=10.0.0.1\n")
    let again = try machine.run("kafka-node secrets; tail -n 1 /etc/kafka-node/.env")
    #expect(again.output == run.output, "Compose never sees the file without the address")
    let silent = try machine.run("rm -r /metadata; kafka-node metadata")
    #expect(silent.status != 0)
    #expect(silent.output == "kafka-node: the instance metadata service did not return local-ipv4.\n")
  }

  @Test func `the hosts file lists each other node once, also after it was rewritten`() throws {
    let machine = try Machine(profile: Machine.complete)
    try machine.write("127.0.0.1 localhost\n10.9.9.9 old # kafka-node\n", to: "/etc/hosts")
    let run = try machine.run("kafka-node hosts; kafka-node hosts; cat /etc/hosts")
    #expect(
      run.output == """
        127.0.0.1 localhost
        10.0.0.2 kafka-2.example.internal # kafka-node
        10.0.0.3 kafka-3.example.internal # kafka-node

        """
    )
  }

  @Test func `the checkout is the pinned commit, and stays when the branch moves on`() throws {
    let machine = try Machine()
    let commit = try machine.makeRepository()
    try machine.set(["COMMIT": commit])
    let run = try machine.run(
      "kafka-node checkout; rm -r /repository; kafka-node checkout; git -C /opt/kafka-node rev-parse HEAD"
    )
    #expect(run.output == "\(commit)\n")
  }

  @Test func `an upstream file that refers to files of the checkout runs there, after the checkout`() throws {
    let upstream = Source(
      name: "docker-compose.yml",
      text: """
        services:
          zookeeper: {image: 'confluentinc/cp-zookeeper:5.3.1', environment: {ZOOKEEPER_CLIENT_PORT: 2181}}
          broker:
            image: confluentinc/cp-kafka:5.3.1
            volumes: ['./scripts:/scripts']
            environment: {KAFKA_ZOOKEEPER_CONNECT: 'zookeeper:2181'}
        """
    )
    let (rendering, diagnostics) = render(
      Source(name: "test", text: "cluster: prod\n" + Machine.plain),
      upstream: upstream
    )
    let document = String(decoding: try #require(rendering, "\(diagnostics)").nodeGroups[0].document, as: UTF8.self)
    #expect(document.contains(#/ STEPS='.* checkout .*start /#))
    #expect(document.contains("COMPOSE_FILE='/opt/kafka-node/cp-all-in-one/docker-compose.yml'\n"))
  }

  @Test(arguments: ["broker", "zookeeper"])
  func `retrying the companions starts nothing while a part of Kafka is stopped`(container: String) throws {
    let run = try Machine(profile: Machine.withRegistry).run(
      "echo \(container) > /stopped; kafka-node services; grep -c ' up ' /calls"
    )
    #expect(run.output == "kafka-node: \(container) is not running. To start it, run: sudo kafka-node boot\n0\n")
  }

  @Test func `services applies an edit of the broker, even if no companion depends on it`() throws {
    let profile = Machine.plain.replacing("[zookeeper, broker]", with: "{zookeeper: , broker: , own: {image: 'own:1'}}")
    let run = try Machine(profile: profile).run(
      "kafka-node services > /dev/null; sed -n 's/.* --quiet-pull //p' /calls"
    )
    #expect(run.output == "zookeeper broker\n--no-start --no-recreate own\nown\n")
  }

  @Test(arguments: ["kafka-node start", "touch /no-compose; kafka-node start", "kafka-node services"])
  func `a pull that hangs fails its step`(command: String) throws {
    let machine = try Machine(profile: Machine.plain.replacing("broker]", with: "broker, schema-registry]"))
    let run = try machine.run(
      """
      timeout() { /usr/bin/timeout 0.3 "${@:2}"; }
      export -f timeout
      \(Machine.mount); mkdir /data/kafka-data; touch /stalled
      /usr/bin/timeout -s KILL 30 bash -c '\(command) || echo failed' 2>&1 | tail -n 1
      """
    )
    #expect(run.output == "failed\n")
  }

  @Test func `a missing image is reported with its service, and does not block the other services`() throws {
    let machine = try Machine(profile: Machine.plain.replacing("broker]", with: "broker, schema-registry, rest-proxy]"))
    let run = try machine.run(
      "echo schema-registry > /no-image; kafka-node services |& tail -n 1; tail -n 1 /calls | grep -o '[a-z-]*$'"
    )
    #expect(
      run.output
        == "kafka-node: could not start schema-registry (Error response from daemon: manifest unknown)\nrest-proxy\n"
    )
  }

  @Test(arguments: [
    ("137", "Restarting (137) 2 seconds ago. Probably out of memory"), ("1", "Restarting (1) 2 seconds ago\n"),
  ])
  func `verify reports a broker that runs out of memory`(status: String, advice: String) throws {
    let run = try Machine().run(
      "rm /brokers; echo 'broker Restarting (\(status)) 2 seconds ago' > /containers; kafka-node verify"
    )
    #expect(run.output.contains("container broker is not up: \(advice)"), "\(run.output)")
  }

  @Test func `failed pulls back off, up to eight minutes`() throws {
    let machine = try Machine()
    try machine.replace("sleep", by: "[ $1 -lt 30 ] || echo $1 >> /pauses")
    let run = try machine.run(
      """
      \(Machine.mount); echo STEPS=start >> /etc/kafka-node/node.env; echo 6 > /failures
      kafka-node service &> /dev/null; xargs < /pauses
      """
    )
    #expect(run.output == "30 60 120 240 480 480\n")
  }

  @Test func `the retry loop fails when it is killed, so that systemd restarts it`() throws {
    let machine = try Machine(["STEPS": "verify"])
    let run = try machine.run(
      """
      rm /brokers; kafka-node service &> /log &
      until grep -qs failed /log; do sleep 1; done
      kill $!; wait $!; echo $?; grep ^Restart= /etc/systemd/system/kafka-node-boot.service
      """
    )
    #expect(run.output == "1\nRestart=on-failure\n")
  }

  @Test func `the cluster is registered once Kafka Manager is ready`() throws {
    let machine = try Machine(profile: Machine.complete)
    try machine.connect()
    try machine.write("", to: "/not-ready")
    let run = try machine.run(
      """
      \(Machine.mount); kafka-node secrets; kafka-node kafka-manager; echo status $?
      kafka-node kafka-manager; kafka-node kafka-manager; cat /registered; grep -c "$(sed -n 's/^KAFKA.*=//p' /data/.kafka-node)" /calls
      """
    )
    #expect(
      run.output == """
        kafka-node: Kafka Manager did not register the cluster. Run: sudo docker logs kafka-manager
        status 1
        Done!
        already exists
        \(machine.cluster) zookeeper:2181,kafka-2.example.internal:2181,kafka-3.example.internal:2181
        0

        """
    )
  }

  @Test func `the checkout points Compose at the node's file, shows our edits, and can't be edited`() throws {
    let machine = try Machine()
    try machine.makeRepository()
    let run = try machine.run(
      """
      kafka-node checkout; echo '# rolled' >> /etc/kafka-node/docker-compose.yml; kafka-node checkout
      cd /opt/kafka-node/cp-all-in-one
      for edit in 'tee docker-compose.yml' 'tee .env' 'git checkout .' 'touch compose.override.yml'; do
        $edit < /dev/null &> /dev/null && echo $edit
      done
      cat .env; git diff | grep -E '^-version|rolled'
      """
    )
    #expect(run.output == "COMPOSE_FILE=/etc/kafka-node/docker-compose.yml\n-version: \"2\"\n+# rolled\n")
  }
}
