import TestSupport
import Testing

/// Changes of the compose file that need a boot step or a login which a running node lacks.
@Suite(.waiting) struct BootNeedTests {
  private static let registry = "123456789012.dkr.ecr.ap-northeast-2.amazonaws.com"
  private static let broker = "services: {broker: {image: '\(registry)/cp-kafka:8.3.0'}}"
  private static let compose = "instance: {compose_image: '\(registry)/compose:2'}"

  @Test(arguments: [
    ("", broker, true), ("", compose, true), (broker, broker.replacing("1234", with: "4321"), true),
    ("services: [broker]", "services: [broker, schema-registry]", true),
    ("listeners: [{name: PLAINTEXT, port: 9092}]", "listeners: [{name: PLAINTEXT, port: 9192}]", true),
    (broker, broker.replacing("/cp-", with: "/other/cp-"), false), (compose, "\(compose)\n\(broker)", false),
    (broker, "", false),
    (
      "services: {app: {image: 'a/b:1'}}",
      "services: {app: {image: 'a/b:1', command: [./run], environment: {file: ./a}}}", false
    ),
    ("services: [broker, schema-registry]", "services: [broker, schema-registry, rest-proxy]", false),
  ])
  func `only a new need replaces the instances, and only once`(old: String, new: String, replaces: Bool) throws {
    let head = profile("a", release: "8.3.0", "").replacing("count: 3", with: "count: 1")
    let scratch = try rendered(head + old)
    let running = try #require(NodeSettings.all(of: "a", in: scratch)["1"])
    try scratch.write(head + new, to: "cluster.yaml")
    let outcome = try scratch.run(["render", "cluster.yaml"])
    #expect((outcome.output + outcome.errors).contains(replaces ? "needs a new instance" : "needs a restart"))
    #expect(try #require(NodeSettings.all(of: "a", in: scratch)["1"]).replaces(running) == replaces)
    let manifest = try scratch.read("output/a/cluster.json")
    #expect(
      try scratch.run(["render", "cluster.yaml"]).status == 0 && scratch.read("output/a/cluster.json") == manifest
    )
  }

  @Test func `removing security replaces the instances, which could no longer renew their certificates`() throws {
    let head = profile("a", release: "8.3.0", "services: [controller, broker]\n")
    let scratch = try rendered(head + "security: {plaintext: everybody}")
    try scratch.write(head, to: "cluster.yaml")
    let plan = try scratch.run(["render", "cluster.yaml", "--json"]).output
    #expect(plan.ranges(of: #""action": "replacement""#).count == 3, "\(plan)")
  }

  @Test func `a missing boot fix is a note, once, and restarts nothing`() throws {
    let scratch = try rendered(profile("a", release: "8.3.0", "security: {}\nuser_data_form: bundle"))
    let outcome = try scratch.shell(
      """
      sed -i /restrict_directories/d output/a/bundle.sh
      for _ in 1 2; do "$PROGRAM" render cluster.yaml 2>&1 | grep -oE 'note: output/a.* lacks a fix|needs a (restart|new instance)'; done
      """
    )
    #expect(outcome.output == "note: output/a: the previous user-data lacks a fix\n")
  }

  @Test func `an image from ECR replaces only the nodes that pull it, and lack its registry`() throws {
    let scratch = try rendered(profile("a", release: "8.3.0", "services: {app: {image: 'a/b:1', on: [1]}}"))
    var renders = [try NodeSettings.all(of: "a", in: scratch)]
    for nodes in ["1", "1, 2"] {
      _ = try scratch.run([
        "render", "cluster.yaml", "--set", "services.app={image: '\(Self.registry)/b:1', on: [\(nodes)]}",
      ])
      renders.append(try NodeSettings.all(of: "a", in: scratch))
    }
    func replaced(_ old: Int, _ new: Int) -> [String] {
      renders[old].filter { renders[new][$0.key]?.replaces($0.value) != false }.keys.sorted()
    }
    #expect([replaced(0, 1), replaced(0, 2), replaced(1, 2)] == [["1"], ["1", "2"], []])
  }

  @Test(arguments: ["bundle.sh", "broker-1/user-data.yaml"])
  func `a missing generated file replaces nothing`(path: String) throws {
    let scratch = try rendered(profile("a", release: "8.3.0", "security: {}\nuser_data_form: bundle\n\(Self.compose)"))
    let outcome = try scratch.shell("rm output/a/\(path); \"$PROGRAM\" render cluster.yaml --json")
    #expect(outcome.status == 0 && !outcome.output.contains(/"replacement"|fix-pending/), "\(outcome.output)")
  }

  /// For each key, its values, each with what it gives to an instance and asks of it.
  private static let choices: [(key: String, values: [(value: String, needs: Set<String>)])] = [
    (
      "services", [("[broker]", []), ("[broker, rest-proxy]", ["step"]), ("[broker, kafka-ui]", ["step", "password"])]
    ),
    ("listeners", ["29092", "29093"].map { ("[{name: PLAINTEXT, port: \($0)}, {name: CLIENT, port: 9092}]", [$0]) }),
    ("instance.type", [("m5.large", ["m5"]), ("m6i.large", ["m6i"])]),
    ("instance.compose_image", [("a/compose:2", []), ("\(registry)/compose:2", ["login"])]),
    ("broker.num.io.threads", [("4", []), ("6", [])]),
  ]

  @Test(arguments: 1...4)
  func `through edits and undos, an instance from any render is replaced exactly if it lacks something`(seed: Int)
    throws
  {
    var generator = SeededGenerator(seed: UInt64(seed))
    let scratch = try Scratch()
    try scratch.write(profile("a", release: "8.3.0", "").replacing("count: 3", with: "count: 1"), to: "cluster.yaml")
    var instances: [(hash: String, has: Set<String>)] = []
    func render(_ state: [Int]) throws {
      let settings = zip(Self.choices, state).map { "\($0.key)=\($0.values[$1].value)" }
      let outcome = try scratch.run(["render", "cluster.yaml"] + settings.flatMap { ["--set", $0] })
      try #require(outcome.status == 0, "\(outcome.errors)")
      let needs = Set(zip(Self.choices, state).flatMap { $0.values[$1].needs })
      let hash = try #require(scratch.read("output/a/broker-1/user-data.yaml").firstMatch(of: /, launch (\w+)/)).1
      let accepted = try #require(scratch.read("output/a/cluster.json").firstMatch(of: /"fits.launch": (.*)/)).1
      instances.append((String(hash), needs))
      for instance in instances {
        #expect(accepted.contains(instance.hash) == needs.isSubset(of: instance.has), "\(instance.has) for \(needs)")
      }
    }
    var state = Self.choices.map { Int.random(in: $0.values.indices, using: &generator) }
    try render(state)
    for index in (Array(state.indices) + [0, 0]).shuffled(using: &generator) {
      let count = Self.choices[index].values.count
      var edited = state
      edited[index] = (state[index] + Int.random(in: 1..<count, using: &generator)) % count
      try render(edited)
      if Bool.random(using: &generator) { state = edited } else { try render(state) }
    }
  }

  @Test func `putting the last companion back plans a restart, and mentions newer instances`() throws {
    let scratch = try rendered(profile("a", release: "8.3.0", "services: [broker, rest-proxy]"))
    _ = try scratch.run(["render", "cluster.yaml", "--set", "services=[broker]"])
    let outcome = try scratch.run(["render", "cluster.yaml"])
    #expect((outcome.output + outcome.errors).contains("needs a restart. It undoes an earlier change"))
  }
}
