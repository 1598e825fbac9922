import Bootstrap
import Diagnostics
import Rendering
import State
import TestSupport
import Testing

@Suite struct OutputFileTests {
  private static let heads = [
    "cluster: a-b\nrelease: 8.3.0\nnodes: {count: 3, host: 'k{id}.example', zones: [eu-west-1a]}\n",
    """
    cluster: a
    release: 7.9.8
    nodes: {count: 5, first_id: 1000, host: 'k{id}.example', zones: [eu-west-1a]}
    services: [zookeeper, broker]
    identity: volume

    """,
  ]

  private static let deliveries = [
    "launch-template", "autoscaling", "terraform", "cloudformation", "autoscaling, terraform",
  ]

  /// Renders a profile that is expected to be valid.
  private func rendering(_ profile: String, encoding: Encoding = .plain) throws -> Rendering {
    let (rendering, diagnostics) = render(Source(name: "t.yaml", text: profile), encoding: encoding)
    return try #require(rendering, "\(diagnostics.diagnostics)")
  }

  private func profile(_ head: String, _ delivery: String) -> String {
    """
    \(head)delivery: [\(delivery)]
    data: {claim: true}
    instance: {security_groups: [sg-0123456789abcdef0]}
    network: {subnets: {eu-west-1a: subnet-0123456789abcdef0}}

    """
  }

  @Test(arguments: heads, deliveries)
  func `every output file is listed in the render manifest and has a unique path`(
    head: String,
    delivery: String
  ) throws {
    for encoding in Encoding.allCases {
      let files = try rendering(profile(head, delivery), encoding: encoding).files
      let paths = files.map(\.path)
      let written = GeneratedFileSet(manifest: files[0].bytes, names: [])
      #expect(paths.filter { !written.contains($0) } == [])
      #expect(Set(paths).count == paths.count)
    }
  }

  @Test(arguments: [
    "terraform/terraform.tfstate", "terraform", "broker-1", "broker-1/notes.txt", "broker-01/user-data.yaml",
    "broker-x/user-data.yaml", "broker--1/user-data.yaml", "broker-4294967296/user-data.yaml", "broker-/user-data.yaml",
    "broker-1/user-data.yaml/x", "x/broker-1/user-data.yaml", "brokers/docker-compose.yml", "autoscaling/-brokers.json",
    "autoscaling/a-broker-1.json.bak", "autoscaling/a/b-brokers.json", "iam/policy-broker-1x.json", "readme.md", "",
  ])
  func `a file with an unknown name is not treated as generated`(path: String) {
    #expect(!GeneratedFileSet(manifest: nil, names: ["kafka-node.sh"]).contains(path))
  }

  @Test(arguments: [
    "README.md", "cloudformation.yaml", "terraform/main.tf.json", "terraform/kafka/main.tf.json",
    "broker-0/docker-compose.yml",
    "broker-4294967295/user-data.gz.base64", "brokers/user-data.yaml", "autoscaling/a-broker-1-brokers.json",
    "autoscaling/a-brokers-broker-12.json", "iam/policy.json", "iam/policy-broker-1.json", "iam/trust.json",
  ])
  func `a file written by an earlier release is treated as generated`(path: String) {
    #expect(GeneratedFileSet(manifest: nil, names: ["kafka-node.sh"]).contains(path))
  }

  @Test func `an HTML page in the first release's output is treated as the user's file`() {
    #expect(!GeneratedFileSet(manifest: nil, names: []).contains("index.html"))
  }

  @Test func `files are grouped by node, followed by the cluster-wide files`() throws {
    let paths = try rendering(Self.heads[0], encoding: .gzip).files.map(\.path)
    let node = ["user-data.yaml", "user-data.gz", "user-data.gz.base64", "docker-compose.yml", "launch-template.json"]
    let nodes = (1...3).flatMap { id in node.map { "broker-\(id)/\($0)" } }
    #expect(
      paths == ["cluster.json"] + nodes + [
        "support.sh", "iam/operator.json", "iam/developer.json", "iam/session.json", "iam/trust.json", "variables.sh",
        "cluster.sh", "operator.json", "topology.svg", "index.html",
        "README.md", ".gitattributes",
      ]
    )
  }

  @Test func `file contents do not depend on the order of generation`() throws {
    let files = try rendering(profile(Self.heads[0], "terraform, cloudformation")).files
    #expect(files.map(\.bytes) == files.reversed().map(\.bytes).reversed())
  }
}
