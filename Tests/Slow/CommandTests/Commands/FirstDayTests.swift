import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// The mistakes that new users make, and what they are told.
@Suite(.waiting) struct FirstDayTests {
  @Test func `a copied profile leaves the original's files alone, but may have its own directory`() throws {
    let scratch = try Scratch(isAsShipped: true)
    try scratch.write(
      scratch.read("profiles/kraft-prod.yaml").replacing("count: 3", with: "count: 1"),
      to: "profiles/staging.yaml"
    )
    #expect(try !scratch.run(["render", "kraft-prod"]).errors.contains("[duplicate-cluster]"))
    let files = try scratch.tree("output")
    let outcome = try scratch.run(["render", "staging"])
    #expect(
      outcome.status == 1 && outcome.errors.contains(#/staging.yaml:\d+:\d+: warning: profiles/kraft-prod.yaml/#),
      "\(outcome)"
    )
    #expect(try scratch.tree("output") == files)
    for threads in [9, 10] {
      #expect(
        try scratch.run(["render", "staging", "-o", "other", "--set", "broker.num.io.threads=\(threads)"]).status == 0
      )
    }
  }

  @Test(arguments: [
    "mkdir profiles/archive; sed 1d profiles/kraft-dev.yaml > profiles/archive/old.yaml",
    "echo 'extends: kraft-dev.yaml' > profiles/live.yaml",
  ])
  func `an overlay or an archived copy fails no job when a new version changes the files`(copy: String) throws {
    let outcome = try Scratch(isAsShipped: true).shell(
      """
      set -e
      "$PROGRAM" render kraft-dev &> log
      \(copy)
      rm output/kraft-dev/broker-1/launch-template.json
      "$PROGRAM" render kraft-dev
      """
    )
    #expect(outcome.status == 0 && !outcome.errors.contains("[duplicate-cluster]"), "\(outcome.errors)")
  }

  @Test(arguments: [("kraft-dev", "live"), ("live", "kraft-dev")])
  func `a profile and its overlay get only a note about their shared directory`(rendered: String, checked: String)
    throws
  {
    let scratch = try Scratch()
    try scratch.write("extends: kraft-dev.yaml\nbroker: {num.io.threads: 9}\n", to: "profiles/live.yaml")
    try #require(scratch.run(["render", rendered]).status == 0)
    let errors = try scratch.run(["check", checked]).errors
    #expect(errors.contains("note: profiles/\(rendered).yaml also has the cluster name"), "\(errors)")
  }

  @Test func `the search for a copied profile does not parse unrelated YAML files`() throws {
    let outcome = try Scratch().shell(
      """
      milliseconds() {
        local TIMEFORMAT='%3U %3S'
        { time "$PROGRAM" check kraft-dev &> log; } 2>&1 | awk '{ print int(($1 + $2) * 1000) }'
      }
      "$PROGRAM" render kraft-dev &> log
      milliseconds
      { echo items:; seq -f '- {name: n%g, cluster: kraft-dev, ports: [1, 2]}' 2500; } > manifest
      for number in $(seq 100); do cp manifest "profiles/manifest-$number.yaml"; done
      milliseconds
      """
    )
    let times = outcome.output.split(separator: "\n").compactMap { Int($0) }
    #expect(times.count == 2 && times[1] <= 2 * times[0] + 500, "\(outcome)")
  }

  @Test(arguments: [
    (
      "sed 's/partitions: 3/partitions: 6/' profiles/kraft-dev.yaml > copy.yaml; run render copy.yaml",
      "[duplicate-cluster]"
    ),
    ("echo 'timezone: UTC' >> output/kraft-dev/broker-1/user-data.yaml; run render kraft-dev", "[edited-file]"),
    ("run check kraft-dev --set cluster=renamed", "output/renamed does not exist"),
    ("run check kraft-dev -o other --set 'security.users.app=[{topic: orders}]'", "{group: app}"),
    ("run launch kraft-dev", "cluster.sh launch"), ("run init x --region us-east-1", "--zones"),
  ])
  func `a mistake gets a hint`(command: String, hint: String) throws {
    let outcome = try Scratch().shell("run() { \"$PROGRAM\" \"$@\"; }; run render kraft-dev &> log; \(command)")
    #expect(outcome.errors.contains(hint), "\(outcome.errors)")
  }

  @Test(arguments: [false, true]) func `prod on release 8 is first pointed to kraft-prod`(isRendered: Bool)
    throws
  {
    let scratch = try Scratch(isAsShipped: true)
    if isRendered { _ = try scratch.run(["render", "prod"]) }
    #expect(
      try scratch.run(["check", "prod", "--set", "release=8.3.0"]).errors.prefix { $0 != "\n" }.contains("`kraft-prod`")
    )
  }

  @Test func `the suggested command prints an id that a running cluster accepts`() throws {
    let outcome = try Scratch().shell(
      #"""
      "$PROGRAM" render dev
      id=$(eval "$("$PROGRAM" check dev 2>&1 | grep -oP 'command prints: `\K[^`]+')")
      "$PROGRAM" render dev --set cluster_id=$id && grep -q earlier-volume output/dev/support.sh
      """#
    )
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test(arguments: [
    "broker.max.decompressed.message.bytes=100000", "services={broker: , connect: {image: 'example/connect:8.4.0'}}",
  ])
  func `what a newer catalog has learned stays a warning`(setting: String) throws {
    let outcome = try Scratch().run(["check", "kraft-dev", "--set", setting])
    #expect(outcome.status == 0 && outcome.errors.contains(/warning: .*\[unknown-/), "\(outcome)")
  }

  @Test(arguments: [
    ("init shop --zones us-east-1 2>&1 | tail -n 10", "error:"), ("init shop", "--asg --zones"),
    ("init shop --tls", "did you mean `--secure`?"),
    ("check kraft-dev --set release=4.3", "`release: 8.3.2`"), ("check kraft-dev --set release=8", "`release: 8.3.2`"),
    ("--help", "\n  ./output/orders/cluster.sh launch\n"),
    ("render prod > /dev/null; $PROGRAM render prod --set data.claim=true", "can't move into Auto Scaling groups"),
    (
      "render prod > /dev/null; $PROGRAM render prod --set data.volume.size=999",
      "next: `./output/prod/cluster.sh roll` modifies"
    ),
    ("render asg --set 'security={}' > /dev/null; sed -n '/^## Connect/,/9094/p' output/asg/README.md", "SASL_SSL"),
  ])
  func `a first attempt ends with the next step`(command: String, step: String) throws {
    #expect(try Scratch().shell("exec 2>&1; $PROGRAM \(command)").output.contains(step))
  }

  @Test(arguments: ["asg", "dev", "prod", "quickstart"])
  func `the section Launch starts with the file to paste, and has few commands`(name: String) throws {
    let readme = try MarkdownPage.read("output/\(name)/README.md")
    let section = try #require(readme.split(separator: "\n## ").first { $0.hasPrefix("Launch\n") })
    let lines = section.split(separator: "\n")
    #expect(lines[1].contains("/user-data.") && lines.count { $0.hasPrefix("    ") } <= 10 && !section.contains("()"))
  }

  @Test func `compose needs no node for one broker`() throws {
    let outcome: Outcome = try Scratch().run(["compose", "dev"])
    #expect(outcome.status == 0 && outcome.output.contains("KAFKA_BROKER_ID: 1"))
  }

  @Test(arguments: [("--no-secure", true), ("--no-secure --release 5.3.1", true), ("", false), ("--dev", false)])
  func `a new profile names REST Proxy if it runs`(options: String, runs: Bool) throws {
    let outcome: Outcome = try Scratch().shell("$PROGRAM init shop \(options) && cat profiles/shop.yaml")
    #expect(outcome.status == 0 && outcome.output.contains(/# By default.*rest-proxy/) == runs)
  }

  @Test func `the questions fit the terminal, and warn of an open cluster`() throws {
    let output: String = try Scratch().shell(
      #"printf '3\nus-east-1a\n\nno\n\n' | script -qec 'stty cols 50; PATH= "$PROGRAM" init shop --asg' /dev/null"#
    ).output
    #expect(output.contains("read and delete everything") && output.contains("survive a\r\nfailure"), "\(output)")
  }

  @Test(arguments: ["gzip", "bundle"]) func `a chosen form is not blamed on the size`(form: String) throws {
    let errors: String = try Scratch().run(["render", "kraft-dev", "--stdout", "--set", "user_data_form=\(form)"])
      .errors
    #expect(errors.contains("`user_data_form: \(form)`") && !errors.contains(/too large|limit/), "\(errors)")
  }

  @Test(arguments: [("", false), (", zones: [us-east-1a]", true)])
  func `printed user-data says if it differs from the files`(zones: String, differs: Bool) throws {
    let scratch: Scratch = try Scratch()
    try scratch.write(
      "cluster: shop\nrelease: 8.3.2\nnodes: {count: 1, host: k.shop.internal\(zones)}\n",
      to: "profiles/shop.yaml"
    )
    let printed: Outcome = try scratch.run(["render", "shop", "--stdout", "--encoding", "plain"])
    #expect(printed.errors.contains("differs from the files") == differs)
    #expect(try scratch.run(["render", "shop"]).status == 0)
    #expect(try (scratch.read("output/shop/broker-1/user-data.yaml") != printed.output) == differs)
  }

  @Test(arguments: [("\u{A0}", "non-breaking space"), ("\u{3000}", "`cluster: shop`"), ("\u{200B}", "`cluster: shop`")])
  func `the advice for an odd space does not repeat it`(space: String, advice: String) throws {
    let scratch: Scratch = try Scratch()
    try scratch.write("cluster:\(space)shop\n# A comment.\nrelease: 8.3.2\n", to: "profiles/shop.yaml")
    #expect(try scratch.run(["check", "shop"]).errors.contains(advice))
  }

  @Test(arguments: ["check", "render"], [("8.4.1", true), ("8.3.2", false)])
  func `the first step of an upgrade is final, unless it is a patch`(
    command: String,
    target: (release: String, isFinal: Bool)
  ) throws {
    let errors: String = try Scratch().shell(
      "$PROGRAM render kraft-dev; $PROGRAM \(command) kraft-dev --set release=\(target.release)"
    ).errors
    #expect(errors.contains("Once one broker runs the new release") == target.isFinal)
  }
}
