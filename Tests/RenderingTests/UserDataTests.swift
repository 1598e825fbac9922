import Bootstrap
import Compose
import Diagnostics
import Rendering
import TestSupport
import Testing
import Text
import YAML

@Suite struct UserDataTests {
  /// A cluster whose user-supplied files cover every way a YAML block scalar can end.
  private func nodeGroups(_ encoding: Encoding) throws -> [RenderedNodeGroup] {
    let profile = """
      cluster: a-b
      release: 8.3.0
      nodes: {count: 4, host: 'k{id}.example'}
      services: {controller: {on: [1, 2, 3]}, broker: {}, own: {image: 'own:1', files: {/etc/own: "  b\\n c\\n"}}}
      cloud_config:
        write_files: [{path: /a, content: "a\\n\\n\\n"}, {path: /b, content: b}]
        runcmd: ["c\\nd\\n\\n"]
        timezone: UTC

      """
    let (rendering, diagnostics) = render(Source(name: "t.yaml", text: profile), encoding: encoding)
    return try #require(rendering, "\(diagnostics.diagnostics)").nodeGroups
  }

  @Test func `file contents are preserved, including leading and trailing whitespace`() throws {
    for nodeGroup in try nodeGroups(.plain) {
      var diagnostics = DiagnosticCollector()
      let tree = YAMLNode.parse(Source(name: "u.yaml", bytes: nodeGroup.document), into: &diagnostics)?.mapping
      let files = try #require(tree?["write_files"]?.sequence, "\(diagnostics.diagnostics)")
      let texts = files.compactMap { $0.mapping?["content"]?.scalar?.text }
      #expect(texts.count == files.count)
      #expect(texts[0].utf8.elementsEqual(nodeGroup.nodes[0].composeFile))
      #expect(texts.contains("  b\n c\n") && texts.suffix(2) == ["a\n\n\n", "b"])
      #expect(tree?["runcmd"]?.sequence?.last?.scalar?.text == "c\nd\n\n")
      #expect(tree?["timezone"]?.scalar?.text == "UTC")
    }
  }

  private func document(_ more: String) throws -> String {
    let profile = "cluster: a\nrelease: 8.3.0\nnodes: {count: 1, host: k.example.com, zones: [eu-west-1a]}\n\(more)\n"
    let (rendering, diagnostics) = render(Source(name: "t.yaml", text: profile))
    return String(decoding: try #require(rendering, "\(diagnostics.diagnostics)").nodeGroups[0].document, as: UTF8.self)
  }

  @Test func `the header warns of an empty replacement, or lists the volume, role and zone that must exist`() throws {
    let plain = try document("delivery: [launch-template]").prefix(before: "write_files:")
    #expect(
      plain.bytewise.contains(
        "Not for Auto Scaling groups: a replacement would start without data."
      )
        && !plain.bytewise.contains("Requires")
    )
    let claiming = try document("data: {claim: true}\nroute53: {zone_id: Z0123456789}").prefix(before: "write_files:")
    #expect(!claiming.bytewise.contains("For Auto Scaling"))
    for need in [
      "data volume with the tags kafka-cluster=a kafka-broker-id=1", "instance profile kafka-a-broker-1",
      "hosted zone Z0123456789",
    ] {
      #expect(claiming.bytewise.contains(need))
    }
  }

  @Test func `a proxy that the profile sets for kafka-node reaches the unit that runs the steps`() throws {
    let file = #"{path: /etc/systemd/system/kafka-node.service.d/a.conf, content: "[Service]\nEnvironment=A=b\n"}"#
    let document = try document("cloud_config: {write_files: [\(file)]}")
    for unit in ["kafka-node", "kafka-node-boot"] { #expect(document.bytewise.contains("/\(unit).service.d/a.conf")) }
  }

  @Test func `gzip user-data decompresses to the launch's complete document`() throws {
    for nodeGroup in try nodeGroups(.gzip) {
      let member = nodeGroup.encoded(.gzip)
      #expect(gunzipped(member) == nodeGroup.document)
      #expect(gunzipped(member + member) == nodeGroup.document + nodeGroup.document)
      #expect(gunzipped(member + member.dropLast()) == nil)
    }
  }
}
