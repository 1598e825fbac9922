import Foundation
import TestSupport
import Testing

/// A user's own repository, with a running cluster and a second environment.
@Suite(.waiting) struct EnvironmentTests {
  private let scratch: Scratch

  init() throws {
    scratch = try Scratch()
    let setup = """
      "$PROGRAM" init orders --asg --zones us-east-1a,us-east-1b,us-east-1c --hosted-zone /hostedzone/Z123 --email a@example.com
      """
    try #require(try scratch.shell(setup).status == 0)
  }

  @Test func `false turns off what the base profile has`() throws {
    let profile =
      "extends: orders.yaml\nbackup: false\nalarms: false\nsecurity: false\nroute53: {zone_id: /hostedzone/Z456}\n"
    try scratch.write(profile, to: "profiles/plain.yaml")
    #expect(try scratch.run(["render", "plain"]).status == 0)
    let readme = try scratch.read("output/orders/README.md")
    #expect(["No alarms", "No backups", "No passwords"].filter { !readme.contains($0) } == [])
    #expect(try scratch.read("output/orders/iam/policy.json").contains("hostedzone/Z456"))
  }

  @Test(arguments: [
    ("backup=null", "`backup: false`"), ("backup.days=0", "`backup: false`"),
    ("alarms.enabled=false", "`alarms: false`"),
    ("security=off", "`security: false`"), ("secure=no", "`security: false`"), ("tls=false", "`security: false`"),
    ("route53=false", "remove the key"), ("backup=true", "`backup: {days: 7}`"),
  ])
  func `the help follows what was written`(setting: String, help: String) throws {
    let outcome = try scratch.run(["check", "orders", "--set", setting])
    #expect(outcome.status == 1 && outcome.errors.contains(help), "\(outcome.errors)")
  }

  @Test func `within profiles, a command uses the running cluster's files, and elsewhere it warns`() throws {
    #expect(try scratch.run(["render", "orders"]).status == 0)
    #expect(try scratch.run(["render", "orders.yaml", "--set", "release=8.1.0"], in: "profiles").status == 1)
    #expect(try scratch.run(["render", "orders.yaml"], in: "profiles").output.contains("nothing changes"))
    #expect(try !scratch.names("profiles").contains("output"))
    #expect(try scratch.run(["check", "../profiles/orders.yaml"], in: "output").errors.contains("[other-output]"))
  }

  @Test func `the generated pages link only to their own files, and the program prints the pages that they name`()
    throws
  {
    #expect(
      try scratch.run([
        "render", "orders", "--set", "nodes.count=6", "--set", "services=[controller, broker, schema-registry]",
      ]).status == 0
    )
    let readme = try scratch.read("output/orders/README.md")
    let files = try scratch.tree("output/orders")
    #expect(readme.matches(of: #/\]\(([^):#]+)[)#]/#).map { String($0.1) }.filter { files[$0] == nil } == [])
    let pages = Set(readme.matches(of: /`kafka-cloud-init help ([a-z-]+)`/).map { String($0.1) })
    #expect(pages.contains("recover"))
    for page in pages { #expect(try scratch.run(["help", page]).output == MarkdownPage.read("docs/\(page).md")) }
    #expect(try scratch.run(["help", "docs/findings.md"]).output.hasPrefix("# "))
    #expect(try scratch.run(["help", "findings"]).output.hasPrefix("Usage: "))
    #expect(readme.contains(",kafka-6.orders.internal:9094") && readme.contains(",https://kafka-3.orders.internal:"))
    #expect(readme.contains("12 vCPUs") && readme.contains("m7i-flex.large") && readme.contains("not run on real AWS"))
  }
}
