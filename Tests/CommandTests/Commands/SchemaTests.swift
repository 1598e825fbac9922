import Foundation
import TestSupport
import Testing

/// Validates the user-data with cloud-init's own schema check.
@Suite(.waiting) struct SchemaTests {
  private static let fixedAddresses = """
    cluster: fixed
    release: 5.3.1
    nodes:
    - {id: 1, host: kafka-1.example.internal, address: 10.0.1.11, zone: eu-west-1a}
    - {id: 2, host: kafka-2.example.internal, address: 10.0.2.11, zone: eu-west-1b, instance_type: m5.xlarge}
    - {id: 3, host: kafka-3.example.internal, address: 10.0.3.11, zone: eu-west-1c}
    listeners:
    - {name: INTERNAL, port: 29092}
    - {name: OUTSIDE, port: 9094, advertise: public-ipv4}
    """

  private static let additions = """
    extends: profiles/dev.yaml
    cluster: more
    instance: {operating_system: ubuntu-24.04}
    cloud_config:
      packages: [htop, "python3-pip"]
      write_files:
      - {path: /etc/motd, content: "hello\\n", permissions: "0644", append: true}
      - {path: /etc/blob, content: aGVsbG8=, encoding: b64, owner: "root:root"}
      runcmd: ["echo done", [touch, "/run/a b"]]
      timezone: Asia/Seoul
      users: [default, {name: ops, groups: [adm], ssh_authorized_keys: [ssh-ed25519 AAAA]}]
      ntp: {enabled: true, servers: [169.254.169.123]}
      final_message: up after $UPTIME
    """

  @Test(.enabled(if: hasCloudInit, "needs cloud-init"))
  func `cloud-init reports no errors or deprecations in any form of user-data`() throws {
    let scratch = try Scratch()
    try scratch.write(Self.fixedAddresses, to: "fixed.yaml")
    try scratch.write(Self.additions, to: "more.yaml")
    var documents: [String] = []
    for (form, ending, decode) in [("plain", "yaml", "cat"), ("gzip", "gz", "gunzip")] {
      let profiles = ["dev", "prod", "./fixed.yaml", "./more.yaml"]
      #expect(try scratch.run(["render"] + profiles + ["--output", form, "--encoding", form]).status == 0)
      // The other nodes' user-data differs from the first's only in names and numbers.
      let files = try scratch.tree(form).keys.filter { $0.hasSuffix("/broker-1/user-data.\(ending)") }.sorted()
      #expect(files.count == profiles.count)
      for file in files {
        documents.append("\(form)-\(documents.count).yaml")
        _ = try scratch.shell("\(decode) < \(form)/\(file) > \(documents[documents.count - 1])")
      }
    }
    #expect(try scratch.cloudConfigProblems(in: documents) == [])
  }

  @Test(.enabled(if: hasCloudInit, "needs cloud-init"))
  func `the schema check reports invalid and deprecated keys`() throws {
    let scratch = try Scratch()
    try scratch.write("#cloud-config\nwrite_files: {path: a}\n", to: "a.yaml")
    try scratch.write("#cloud-config\napt_update: true\n", to: "b.yaml")
    #expect(
      try scratch.cloudConfigProblems(in: ["a.yaml", "b.yaml"]) == [
        "a.yaml: invalid write_files", "b.yaml: deprecated apt_update",
      ]
    )
  }
}
