import Foundation
import TestSupport
import Testing

@Suite(.waiting, .enabled(if: isInstalled("jq"), "needs jq"))
struct LaunchTemplateTests {
  /// Applies a jq filter to a node's launch template.
  private func value(_ filter: String, _ scratch: Scratch, _ directory: String) throws -> String {
    let outcome = try scratch.shell(
      "jq --compact-output --raw-output '\(filter)' output/\(directory)/launch-template.json"
    )
    #expect(outcome.errors.isEmpty)
    return outcome.output
  }

  @Test(arguments: 1...3)
  func `contains the node's user-data as one line of base64`(node: Int) throws {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "prod"])
    let text = try value(".UserData", scratch, "prod/broker-\(node)")
    #expect(text.dropLast().allSatisfy { $0.isASCII && !$0.isWhitespace })
    #expect(
      try text.dropLast() == scratch.read("output/prod/broker-\(node)/user-data.gz.base64")
    )
  }

  @Test(arguments: ["gzip", "gzip+base64"])
  func `contains gzip if that encoding is requested`(encoding: String) throws {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "dev", "--encoding", encoding])
    let decoded = try scratch.shell(
      "cd output/dev/broker-1; jq --raw-output .UserData launch-template.json | base64 --decode | gunzip | cmp - user-data.yaml"
    )
    #expect(decoded == Outcome(status: 0, bytes: Data(), errors: ""))
  }

  @Test func `sets IMDSv2, an encrypted data volume that outlives the instance, and tags`() throws {
    let scratch = try Scratch()
    let volume = "data.volume={type: io2, size: 200, iops: 4000}"
    _ = try scratch.run(["render", "prod", "--set", volume])
    let fields: [(String, String)] = [
      (".InstanceType", "m5.large"),
      (".ImageId", "resolve:ssm:/aws/service/ami-amazon-linux-latest/al2023-ami-kernel-default-x86_64"),
      (
        ".MetadataOptions",
        #"{"HttpEndpoint":"enabled","HttpTokens":"required","HttpPutResponseHopLimit":1}"#
      ),
      (".BlockDeviceMappings[1].DeviceName", "/dev/sdf"),
      (
        ".BlockDeviceMappings[1].Ebs",
        #"{"VolumeType":"io2","VolumeSize":200,"Iops":4000,"Encrypted":true,"DeleteOnTermination":false}"#
      ),
      ("[.TagSpecifications[].ResourceType]", #"["instance","volume"]"#),
      (
        ".TagSpecifications[0].Tags | map({(.Key): .Value}) | add",
        #"{"Name":"kafka-2.example.internal","kafka-cluster":"prod","kafka-broker-id":"2"}"#
      ),
    ]
    for (filter, expected) in fields { #expect(try value(filter, scratch, "prod/broker-2") == expected + "\n") }
  }

  @Test(arguments: [
    ("services=[zookeeper, broker]", [1, 1, 1]),
    ("services={broker: {}, zookeeper: {}, connect: {on: [2]}}", [1, 1, 1]),
    ("instance.metadata_hop_limit=3", [3, 3, 3]),
  ])
  func `raises the metadata hop limit only on request`(set: String, limits: [Int])
    throws
  {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "prod", "--set", set])
    for (node, limit) in zip(1..., limits) {
      #expect(try value(".MetadataOptions.HttpPutResponseHopLimit", scratch, "prod/broker-\(node)") == "\(limit)\n")
    }
  }

  @Test func `has no network interface, so a launch can choose the subnet and security groups`() throws {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "dev"])
    #expect(try value("has(\"NetworkInterfaces\")", scratch, "dev/broker-1") == "false\n")
  }

  @Test func `sets a node's fixed address`() throws {
    let scratch = try Scratch()
    try scratch.write(
      "cluster: a\nrelease: 5.3.1\nnodes: [{id: 4, host: kafka.example.com, address: 10.0.1.11}]\n",
      to: "a.yaml"
    )
    _ = try scratch.run(["render", "a.yaml"])
    #expect(
      try value(".NetworkInterfaces", scratch, "a/broker-4") == #"[{"DeviceIndex":0,"PrivateIpAddress":"10.0.1.11"}]"#
        + "\n"
    )
  }
}
