import Foundation
import TestSupport
import Testing

/// `route53: {}`, which gives a cluster its own private hosted zone.
@Suite(.waiting) struct OwnZoneTests {
  private let scratch: Scratch

  init() throws {
    scratch = try Scratch()
    try #require(scratch.run(["init", "orders", "--asg", "--zones", "us-east-1a,us-east-1b,us-east-1c"]).status == 0)
  }

  @Test(arguments: [("kafka-{id}.orders.internal", "orders.internal"), ("b{id}.kafka.acme.com", "kafka.acme.com")])
  func `the nodes find the zone by name, and their policy has a placeholder for its id`(host: String, zone: String)
    throws
  {
    #expect(try scratch.run(["render", "orders", "--strict", "--set", "nodes.host=\(host)"]).status == 0)
    #expect(try scratch.read("output/orders/brokers/user-data.yaml").contains("HOSTED_ZONE='\(zone)'"))
    #expect(try scratch.read("output/orders/iam/policy.json").contains("hostedzone/ZONE\""))
  }

  @Test(arguments: [
    (["asg"], "ZONE"), (["asg", "--set", "route53.zone_id=Z1"], "Z1"), (["company"], "Z2"), (["more"], "Z2"),
  ])
  func `the shipped asg has its own zone, unless an id is set or inherited`(arguments: [String], zone: String) throws {
    try scratch.write("extends: asg.yaml\nroute53: {zone_id: Z2}\n", to: "profiles/company.yaml")
    try scratch.write("extends: company.yaml\nroute53: {}\n", to: "profiles/more.yaml")
    #expect(try scratch.run(["render"] + arguments).status == 0)
    #expect(try scratch.read("output/asg/iam/policy.json").contains("hostedzone/\(zone)\""))
  }

  @Test(arguments: [
    ["--set", "nodes.host=kafka-{id}.acme.com"], ["--set", "nodes.host=kafka-{id}"],
    ["--delivery", "cloudformation", "--set", "instance.security_groups=[sg-0123456789abcdef0]"],
  ])
  func `a zone that would hide a domain, or has no name or VPC, is rejected`(options: [String]) throws {
    let outcome = try scratch.run(["render", "orders"] + options)
    #expect(
      outcome.status == 1 && outcome.errors.contains(/orders.yaml:\d+:10: error: .*\[no-own-zone\]/),
      "\(outcome.errors)"
    )
  }
}
