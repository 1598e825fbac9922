import Foundation
import TestSupport
import Testing

/// Profile values that mean what the manual says.
@Suite(.waiting) struct OrdinaryValueTests {
  @Test func `without the checkout, a node fetches nothing, and no service can read its files`() throws {
    let scratch = try Scratch()
    func render(_ volumes: String) throws -> Outcome {
      try scratch.write(
        "services: {broker: {image: 'confluentinc/cp-kafka:8.3.2'}, app: {image: 'a:1', command: [./run], volumes: [\(volumes)]}}",
        to: "stack.yml"
      )
      return try scratch.run(["render", "kraft-dev", "--set", "checkout=false", "--upstream", "stack.yml"])
    }
    #expect(try render("").status == 0)
    let userData = try scratch.read("output/kraft-dev/broker-1/user-data.yaml")
    #expect(!userData.contains("git fetch") && !userData.contains("step_checkout") && !userData.contains("REPOSITORY"))
    #expect(try !scratch.read("output/kraft-dev/README.md").contains("The git checkout"))
    #expect(try render("").output.contains("nothing changes"))
    #expect(try render("'./conf:/conf'").errors.contains(/error: .*`checkout: false`/))
  }

  @Test(arguments: [("cluster=~", "add a name"), ("data=false", "the default of `data` applies")])
  func `the help for a missing value can be followed`(setting: String, help: String) throws {
    #expect(try Scratch().run(["check", "kraft-dev", "--set", setting]).errors.contains(help))
  }

  @Test func `an apostrophe in an address and a bar in a name reach the files`() throws {
    let scratch = try Scratch()
    let settings = ["alarms.email=o'brien@corp.io", "instance.key_name=a | b"].flatMap { ["--set", $0] }
    #expect(try scratch.run(["render", "asg"] + settings).status == 0)
    #expect(try scratch.read("output/asg/alarms.yaml").contains("Endpoint: o'brien@corp.io}"))
    #expect(try scratch.read("output/asg/README.md").contains(#"| Key pair | `a \| b` |"#))
    #expect(try scratch.read("output/asg/index.html").contains("<code>a | b</code>"))
  }

  @Test func `scripts that are too large only together are reported as such`() throws {
    let scratch = try Scratch()
    for name in ["a", "b"] { try scratch.write(String(repeating: "date\n", count: 27_000), to: "\(name).sh") }
    let errors = try scratch.run(["check", "kraft-dev", "--set", "scripts=[a.sh, b.sh]"]).errors
    #expect(errors.contains("total 270000 bytes, but the limit for all together is 262144"), "\(errors)")
  }

  @Test func `init writes no profile that render would reject`() throws {
    let scratch = try Scratch()
    let zones = "us-east-1a,us-east-1b,us-east-1c"
    let outcome = try scratch.run(["init", "shop", "--asg", "--brokers", "600", "--zones", zones])
    #expect(outcome.status == 1 && outcome.errors.contains("use fewer brokers"), "\(outcome.errors.suffix(3_000))")
    #expect(!scratch.exists("profiles/shop.yaml"))
  }

  @Test(arguments: [("ap-northeast-1", "ap-northeast-1a,ap-northeast-1c,ap-northeast-1d"), ("us-west-1", "us-west-2c")])
  func `init advises zones that exist`(region: String, zones: String) throws {
    #expect(try Scratch().run(["init", "shop"], environment: ["AWS_REGION": region]).errors.contains(zones))
  }
}
