import Foundation
import Operations
import TestSupport
import Testing
import Text

@testable import CommandTests

/// Compatibility with output directories written by earlier releases, using the samples in Tests/Released.
///
/// Users still run those clusters. Upgrading the program must require no action on them, except as explained here.
@Suite(.waiting) struct ReleasedTests {
  /// Runs `check` on a profile whose output was rendered by an earlier release.
  private func check(_ profile: String, by commit: String, _ more: [String] = []) throws -> Outcome {
    try released(commit).run(["check", "profiles/\(profile).yaml"] + more, in: "released")
  }

  private func released(_ commit: String) throws -> Scratch {
    let scratch = try Scratch()
    let directory = scratch.url.appending(path: "released")
    try FileManager.default.copyItem(at: Scratch.checkout.appending(path: "Tests/Released/\(commit)"), to: directory)
    return scratch
  }

  /// The first line of each diagnostic, excluding those that are unrelated to the previous render.
  private func diagnostics(_ outcome: Outcome) -> [Substring] {
    outcome.errors.split(separator: "\n").filter { line in
      line.contains(#/: (note|warning|error): /#)
        && !line.contains(
          #/out of support|resolve to the old address|has no `cluster_id`|no alarm fires|data-fix-pending|also runs|user-data of .* changes from/#
        )
    }
  }

  @Test(arguments: [
    ("9c89dd4", "dev"), ("9c89dd4", "prod"),
    ("9c89dd4", "kraft-prod"),
    ("a0ca915", "dev"), ("a0ca915", "prod"),
    ("a0ca915", "kraft-prod"),
    ("a0ca915", "secured"), ("a0ca915", "terraform"),
    ("a0ca915", "cloudformation"),
  ])
  func `running nodes need only the fixes and the flush after an upgrade`(
    commit: String,
    profile: String
  ) throws {
    let outcome = try check(profile, by: commit)
    #expect(outcome.status == 0)
    // Kafka UI closes its metrics, and REST Proxy and ksqlDB get acks=all.
    let services = /(`(kafka-ui|rest-proxy|ksql(db)?-server)`(, | and )?)+/
    for line in diagnostics(outcome) where !line.contains(/note: (`runcmd` waits|user)/) {
      #expect(line.hasPrefix("kafka-cloud-init: note: output/\(profile), broker"), "\(line)")
      #expect(
        line.replacing(services, with: "")
          .contains(
            /: (no restart is needed|the change to  needs a restart|the change to `log.flush[^,]* needs a new instance)/
          ),
        "\(line)"
      )
    }
  }

  @Test(arguments: ["ad84741", "8b3afd3", "8bc8c92", "b7dfc42", "c4e1a49", "03a110c"])
  func `a launched cluster with a manifest needs only the flush, and is still protected`(commit: String) throws {
    let scratch = try released(commit)
    func run(_ command: String, _ more: String...) throws -> Outcome {
      try scratch.run([command, "profiles/launched.yaml"] + more, in: "released")
    }
    #expect(try run("check", "--set", "data.mount=/srv/kafka").errors.contains(/error: .*\[data-moved\]/))
    #expect(try run("check", "--set", "instance.type=m5a.large").errors.contains(/InstanceType.* needs a new instance/))
    let history = try? scratch.read("released/output/launched/launched-in")
    let outcome = try run("render")
    #expect(
      outcome.status == 0 && !outcome.output.contains(#/the change to (?!`log.flush).* needs a /#),
      "\(outcome.output)\(outcome.errors)"
    )
    #expect((try? scratch.read("released/output/launched/launched-in")) == history)
    #expect(try !scratch.read("released/output/launched/cluster.json").contains("may_be_launched_manually"))
  }

  @Test(arguments: ["8bc8c92", "b7dfc42", "c4e1a49", "03a110c"], [true, false])
  func `growth continues from the recorded stage`(commit: String, isDone: Bool) throws {
    let scratch = try released(commit)
    if !isDone { #expect(try scratch.shell("sed -i '/ done$/d' released/output/growing/launched-in").status == 0) }
    let outcome = try scratch.run(["render", "profiles/growing.yaml"], in: "released")
    #expect(outcome.errors.contains("these files are stage \(isDone ? 2 : 1) of 3"), "\(outcome.errors)")
    #expect(scratch.exists("released/output/growing/broker-3") == isDone)
  }

  /// Version 0.5 wrote today's manifest with `requires` only in `cluster.sh`, and did not record what it had rendered over.
  @Test(arguments: [
    ("release: 8.3.0, security: {}", "release:8.3/metadata:kraft-combined/security:off/quorum:1", true),
    ("release: 8.3.0", "release:8.3/metadata:kraft-combined/security:on/quorum:1", false),
    ("release: 8.3.0", "release:8.3/metadata:kraft-combined/security:off/quorum:dynamic-1+2+3", false),
    ("release: 7.6.0, services: [zookeeper, broker]", "release:7.6/metadata:zookeeper/security:off/quorum:1+2", true),
    (
      "release: 7.6.0, services: [zookeeper, broker]",
      "release:7.9/protocol:3.6/metadata:zookeeper/security:off/quorum:1", true
    ),
    ("release: 7.6.0, services: [zookeeper, broker]", "release:7.9/metadata:zookeeper/security:off/quorum:1", false),
  ])
  func `a change without a stage that version 0.5 has rendered can be deployed`(keys: String, tag: String, fits: Bool)
    throws
  {
    let scratch = try rendered("{cluster: shop, nodes: {count: 1, host: kafka.internal}, \(keys)}")
    let outcome = try scratch.shell(
      """
      echo "REQUIRES='$(jq -r .requires output/shop/cluster.json)'" >> output/shop/cluster.sh
      sed -i '/^ *"requires":/d' output/shop/cluster.json && "$PROGRAM" render cluster.yaml &> log
      """
    )
    try #require(outcome.status == 0, "\(outcome)")
    let volume = try scratch.description(of: "shop").dataVolume
    let patterns = [volume.requirements] + volume.checkedRequirements
    #expect(patterns.contains { glob($0[...], matches: tag[...]) } == fits, "\(patterns)")
  }

  /// A clone lacks the script of most shipped profiles, and version 0.4 recorded a launch by hand only in that file.
  @Test(arguments: [("8bc8c92", true), ("b7dfc42", false), ("c4e1a49", false), ("03a110c", false)])
  func `a missing script suggests a launch by hand only if the manifest can't tell`(commit: String, isMarked: Bool)
    throws
  {
    let scratch = try released(commit)
    let render = "rm output/launched/{cluster.sh,launched-in}; \"$PROGRAM\" render profiles/launched.yaml"
    #expect(try scratch.shell("cd released; \(render)").status == 0)
    #expect(try scratch.read("released/output/launched/cluster.json").contains("may_be_launched_manually") == isMarked)
  }

  @Test(arguments: [("a0ca915", "prod", true), ("a0ca915", "dev", false)])
  func `a fix that protects data is reported once, if the cluster needs it`(
    commit: String,
    name: String,
    isNeeded: Bool
  )
    throws
  {
    let scratch = try released(commit)
    let first = try scratch.run(["render", "profiles/\(name).yaml"], in: "released")
    #expect(first.status == 0 && first.errors.contains("a blank volume can erase all replicas") == isNeeded)
    #expect(first.errors.contains("a power loss can make Kafka delete whole segments"))
    #expect(try !scratch.run(["render", "profiles/\(name).yaml"], in: "released").errors.contains("data-fix-pending"))
  }

  /// Version 0.1 ran Connect from a sample image, possibly of a different release, and had no plugin directory.
  @Test(arguments: [("terraform", "broker 1"), ("cloudformation", "brokers 1, 2 and 3")])
  func `Connect from version 0.1 needs a new instance to move to the release's image`(
    profile: String,
    brokers: String
  ) throws {
    let outcome = try check(profile, by: "9c89dd4")
    #expect(outcome.status == 0, "\(outcome.errors)")
    let change = /the change to `connect`(,| and) node.env \(DATA_DIRECTORIES\).* needs a new instance/
    #expect(outcome.errors.contains(change) && outcome.errors.contains("\(brokers): the change"), "\(outcome.errors)")
  }

  @Test(arguments: [("9c89dd4", "prod"), ("a0ca915", "prod")])
  func `changing a broker property requires only a restart`(commit: String, profile: String) throws {
    let outcome = try check(profile, by: commit, ["--set", "broker.log.retention.hours=200"])
    #expect(
      diagnostics(outcome).contains { $0.contains(/: the change to `broker`.* needs a restart$/) },
      "\(outcome.errors)"
    )
  }

  /// Versions 0.1 and 0.2 generated systemd files too, and the user's files must not be mistaken for those.
  @Test func `an unchanged Docker proxy file from the profile requires no action`() throws {
    let scratch = try released("a0ca915")
    let path = "/etc/systemd/system/docker.service.d/proxy.conf"
    let userData = "released/output/dev/broker-1/user-data.yaml"
    try scratch.write(scratch.read(userData) + "- path: \(path)\n  content: '[Service]'\n", to: userData)
    #expect(try scratch.shell("sed -i '/^runcmd:/,/^- [^p]/d' \(userData)").status == 0)
    // Otherwise the user-data counts as edited by hand.
    #expect(try scratch.shell("sed -i /UserData/d released/output/dev/*/launch-template.json").status == 0)
    let file = "cloud_config.write_files=[{path: \(path), content: '[Service]'}]"
    let outcome = try scratch.run(["check", "profiles/dev.yaml", "--set", file], in: "released")
    #expect(outcome.errors.contains("output/dev, broker 1: the change to `log.flush"), "\(outcome.errors)")
  }

  /// Versions 0.1 and 0.2 leave a newer version's render manifest in place.
  @Test func `a stale manifest is ignored when an earlier release rendered last`() throws {
    let scratch = try released("a0ca915")
    let render = "\"$PROGRAM\" render profiles/dev.yaml"
    #expect(try scratch.shell("cd released; \(render); cp output/dev/cluster.json output/kraft-prod").status == 0)
    let fewer = try scratch.run(["check", "profiles/kraft-prod.yaml", "--set", "nodes.count=1"], in: "released")
    #expect(fewer.errors.contains("[removed-node]"), "\(fewer.errors)")
    #expect(try scratch.run(["render", "profiles/kraft-prod.yaml"], in: "released").status == 0)
    #expect(try scratch.shell("cat released/output/kraft-prod/kafka-node.sh").status != 0)
  }

  @Test func `the user's own files are never overwritten or silently broken`() throws {
    let scratch = try released("9c89dd4")
    try scratch.write("mine", to: "released/output/terraform/index.html")
    let own = "output \"volume_ids\" { value = aws_security_group.nodes.id }\n"
    try scratch.write(own, to: "released/output/terraform/terraform/own.tf")
    let outcome = try scratch.run(["render", "profiles/terraform.yaml"], in: "released")
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains("output/terraform/index.html was not generated by kafka-cloud-init"),
      "\(outcome.errors)"
    )
    #expect(outcome.errors.contains("replace it with `module.kafka.security_group_id` before the next apply"))
    #expect(outcome.errors.contains("the generated root module already has an output `volume_ids`"))
    #expect(try scratch.read("released/output/terraform/index.html") == "mine")
  }

  private static let changes = [
    ("data.options=defaults,nofail", "node.env (FSTAB_OPTIONS)"),
    ("cloud_config.packages=[htop]", "node.env (PACKAGES)"), ("cloud_config.timezone=Asia/Seoul", "`timezone`"),
    ("cloud_config.runcmd=[date]", "`runcmd`"),
    ("cloud_config.write_files=[{path: /etc/motd, content: a}]", "/etc/motd"),
    ("instance.type=m5a.large", "InstanceType"), ("instance.key_name=ops", "KeyName"),
  ]

  @Test(arguments: ["9c89dd4", "a0ca915"], changes)
  func `profile changes are still reported`(commit: String, change: (set: String, part: String)) throws {
    let outcome = try check("kraft-prod", by: commit, ["--set", change.set])
    let found = diagnostics(outcome).filter { $0.contains(" needs a new instance") }
    #expect(!found.isEmpty && found.allSatisfy { $0.contains(change.part) }, "\(outcome.errors)")
  }
}
