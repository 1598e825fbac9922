import AWS
import Foundation
import Operations
import Platform
import TestSupport
import Testing

@testable import Operator

/// What keeps a command from removing something whose loss the user hasn't asked for.
@Suite(.waiting) struct RemovalTests {
  /// The members are those of the EC2 API reference's InstanceBlockDeviceMapping.
  @Test(arguments: ["/dev/sdf", "/dev/sdb"], [true, false])
  func `an instance is not terminated with its data, at any device and even if EC2 does not list the volume yet`(
    device: String,
    isDeleted: Bool
  ) throws {
    var fake = FakeCluster()
    fake.replies = { request in
      guard request.operation == "describe-instances" else { return nil }
      let instance: [String: Any] = [
        "InstanceId": "i-1", "State": ["Name": "running"], "LaunchTime": FakeMachine.start, "ImageId": "ami-1",
        "InstanceType": "m5.large", "Placement": ["AvailabilityZone": "us-east-1a"], "RootDeviceName": "/dev/xvda",
        "Tags": [["Key": "kafka-cluster", "Value": "shop"]],
        "BlockDeviceMappings": [
          ["DeviceName": "/dev/xvda", "Ebs": ["VolumeId": "vol-root", "DeleteOnTermination": true]],
          ["DeviceName": device, "Ebs": ["VolumeId": "vol-1", "DeleteOnTermination": isDeleted]],
        ],
      ]
      return try .json(["Reservations": [["Instances": [instance]]]])
    }
    let draft = try FakeAccount(fake).draft().draft
    let message = refusal { try draft.planTermination(of: draft.inventory.members, "Terminate i-1.") }
    #expect(message.hasPrefix("terminating i-1 would delete vol-1,") == isDeleted)
    #expect(message.contains("DeviceName=\(device),") == isDeleted)
  }

  /// The state is in Terraform's "JSON Output Format".
  @Test(arguments: [
    ("shop", nil, ""), ("billing", nil, "the Terraform state has resources of the cluster billing"),
    ("shop", "gy7n4qFqFUGrh-S7O1QHdA", "the Terraform state belongs to another cluster named shop"),
    ("", nil, "the Terraform state has only resources that are not part of shop"),
  ])
  func `delete refuses the Terraform state of anything else`(name: String, id: String?, expected: String) throws {
    let address = name.isEmpty ? "aws_autoscaling_group.web" : "module.kafka.aws_autoscaling_group.broker_1"
    let tags =
      [["key": "kafka-cluster", "value": name]] + (id.map { [["key": "kafka-cluster-id", "value": $0]] } ?? [])
    let (account, fake) = (try FakeAccount(), FakeCluster())
    let machine = FakeMachine { request in
      guard request.program == "terraform" else { return try fake.answer(to: request) }
      guard request.arguments.contains("show") else { return .success("\(address)\n") }
      let resource: [String: Any] = ["address": address, "mode": "managed", "values": ["id": "group", "tag": tags]]
      return try .json([
        "format_version": "1.0", "values": ["root_module": ["child_modules": [["resources": [resource]]]]],
      ])
    }
    let context = try fake.context(on: machine, in: "\(account.scratch.url.path)/output/shop")
    let (draft, provisioner) = (try Draft(in: context, needs: DeleteCommand().needs), TerraformProvisioner(in: context))
    try provisioner.load(in: draft)
    let message = refusal { _ = try provisioner.planRemoval(in: draft) }
    #expect(expected.isEmpty ? message.isEmpty : message.hasPrefix(expected))
    #expect(draft.plan.names(for: .delete) == (expected.isEmpty ? [address] : []))
  }
}
