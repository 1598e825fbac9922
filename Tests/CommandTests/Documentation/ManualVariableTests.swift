import Foundation
import TestSupport
import Testing

/// A user runs the blocks of all pages in one shell, so a variable must mean the same on each.
struct ManualVariableTests {
  /// What the cluster's variables set, each with the options that accept a value of that meaning.
  private static let shared: [String: [String]] = [
    "AWS_REGION": [], "BROKER": [], "CLUSTER": [], "DEVICE": ["--device"], "FILES": [], "FOUND": [], "WILDCARD": [],
    "FILTERS": ["--filters"],
    "GROUP": ["--group-id", "--source-group"], "HOSTS": [],
    "INSTANCE": ["--instance-id", "--instance-ids", "--target"],
    "OUTPUT": [], "OWNED": [], "POLICY": [], "ROLE": ["--role-name"], "TEMPLATE": ["--launch-template-name"],
    "VOLUME": ["--volume-id", "--volume-ids", "--resources"], "VPC": ["--vpc", "--vpc-id"],
    "ZONE": ["--hosted-zone-id", "--id"],
  ]

  private func names(_ pattern: some RegexComponent<(Substring, Substring)>, in text: String) -> Set<String> {
    Set(text.matches(of: pattern).flatMap { $0.1.split(separator: " ").map(String.init) })
  }

  @Test(arguments: MarkdownPage.paths) func `each variable is set by its page, or is one of the cluster's`(path: String)
    throws
  {
    let page = try MarkdownPage(path)
    var known = names(/[Ss]et `(\w+)` to/, in: page.text).subtracting(Self.shared.keys).union([
      "HOME", "PATH", "PWD", "Latest",
    ])
    if page.text.contains(/select_broker|variables[.]sh/) { known.formUnion(Self.shared.keys) }
    for block in page.blocks where block.language == "sh" {
      if block.text.contains(". /etc/kafka-node/node.env") { known.formUnion(["OWNER", "STEPS"]) }
      // Kafka's config providers expand `${file:/…}`.
      for pattern in [/(\w+)=/, /for (\w+) in/, /--slurpfile (\w+)/, /read -r ([\w ]+)/, /\$\{(file):/] {
        known.formUnion(names(pattern, in: block.text))
      }
      #expect(names(/\$\{?([A-Za-z_]\w*)/, in: block.text).subtracting(known) == [], "\(block.text)")
      for use in block.text.matches(of: /(--[a-z-]+) "?\$\{?([A-Z_]+)/) {
        #expect(Self.shared[String(use.2)]?.contains(String(use.1)) != false, "\(use.0)")
      }
      // The nodes' role gets only the nodes' policy, and no loop leaves another value in a shared variable.
      #expect(!(block.text.contains(/\$\{?ROLE\b/) && block.text.contains(/operator|developer/)))
      #expect(names(/for (\w+) in/, in: block.text).isDisjoint(with: Self.shared.keys))
    }
  }

  @Test func `the cluster's variables set all of these`() throws {
    #expect(
      try Set(Self.shared.keys).subtracting(names(/(\w+)=/, in: MarkdownPage.read("output/asg/variables.sh"))) == []
    )
  }
}
