import Foundation
import TestSupport
import Testing

/// Follows each recipe of docs/paste.md against the local AWS API, and checks what a booting node would find there.
@Suite(.waiting, .enabled(if: LocalAWS.shared != nil, "needs the AWS CLI and moto")) struct PasteRecipeTests {
  private static let recipes = ["One broker", "Three brokers", "An Auto Scaling group", "Your own Terraform"]

  private static let group =
    String(repeating: "instance without broker id\n", count: 3) + """
      free volume 1 us-east-1a
      free volume 2 us-east-1b
      free volume 3 us-east-1c
      group 3 3 3 AZRebalance
      role matches

      """

  /// Runs a recipe under its own cluster name, because all tests share one API, and returns the inspection's output.
  private func follow(_ recipe: String, as name: String, after: String = "") throws -> String {
    let scratch = try Scratch()
    let blocks = try MarkdownPage("docs/paste.md").blocks.filter {
      ["Prepare the network", recipe].contains($0.section)
    }
    var configuration = blocks.filter { $0.language == "hcl" }.map(\.text)
    if let settings = configuration.firstIndex(where: { $0.hasPrefix("image_id") }) {
      let text = configuration.remove(at: settings)
      try scratch.write(
        configuration.joined().replacing("  # … your settings\n", with: text).replacing("orders", with: name),
        to: "main.tf"
      )
    }
    let script = """
      kafka-cloud-init() { "$PROGRAM" "$@"; }
      \(configuration.isEmpty ? "" : "export TF_CLI_ARGS_apply=-auto-approve; terraform() { terraform_alone \"$@\"; }")
      {
      \(blocks.filter { $0.language == "sh" }.map(\.text).joined())
      } > log
      \(after)
      \(try MarkdownPage.read("Tests/Documentation/inspect-recipe.sh"))
      """
    // Route 53's hosted zone ids start with Z, which a profile requires; moto's don't.
    let adapted = script.replacing(#"--hosted-zone "$ZONE""#, with: "--hosted-zone Z$ZONE")
    let outcome = try #require(LocalAWS.shared)
      .shell(adapted.replacing("orders", with: name), in: scratch, withTerraform: !configuration.isEmpty)
    #expect(outcome.status == 0, "\(outcome.errors.suffix(2_000))")
    return outcome.output
  }

  @Test func `every recipe has a test`() throws {
    let sections = Set(try MarkdownPage("docs/paste.md").blocks.map(\.section))
    #expect(sections.subtracting(["Prepare the network", "Check the cluster"]) == Set(Self.recipes))
  }

  @Test func `one broker gets its user-data, a data volume that is kept, and a DNS record`() throws {
    let found = try follow(Self.recipes[0], as: "paste-one")
    #expect(found == "instance 1 us-east-1a kafka.paste-one.internal. deletes volume: False\n")
  }

  @Test func `three brokers each get their own user-data, zone and DNS record`() throws {
    let expected = zip(1...3, ["a", "b", "c"]).map {
      "instance \($0) us-east-1\($1) kafka-\($0).paste-three.internal. deletes volume: False\n"
    }
    #expect(try follow(Self.recipes[1], as: "paste-three") == expected.joined())
  }

  @Test func `the Auto Scaling group's instances find a tagged volume in each zone, and may attach it`() throws {
    #expect(try follow(Self.recipes[2], as: "paste-group") == Self.group)
  }

  @Test(.enabled(if: LocalAWS.has("terraform") && LocalAWS.providers != nil, "needs terraform and its AWS provider"))
  func `the Terraform recipe creates the same resources as the Auto Scaling recipe`() throws {
    let template = """
      TEMPLATE=$(aws autoscaling describe-auto-scaling-groups --auto-scaling-group-names orders-brokers \
        --query 'AutoScalingGroups[0].LaunchTemplate.LaunchTemplateName' --output text)
      """
    #expect(try follow(Self.recipes[3], as: "paste-terraform", after: template) == Self.group)
  }
}
