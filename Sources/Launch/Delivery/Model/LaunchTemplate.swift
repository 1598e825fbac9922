import Bootstrap
package import Catalog
package import Cluster
import Diagnostics
import Services
import Text
package import YAML

/// A launch template, which each `delivery` method converts to its own syntax.
package struct LaunchTemplate: Sendable {
  package let nodeGroup: NodeGroup
  /// The launch template data without the user-data.
  package let fields: Mapping

  /// The input of `aws ec2 create-launch-template --launch-template-data`.
  package func data(userData: [UInt8]) -> YAMLNode {
    var data = fields
    data["UserData"] = .string(base64(userData))
    return YAMLNode(.mapping(data))
  }

  /// Builds the launch template data for one or more nodes.
  ///
  /// Field names and defaults follow RequestLaunchTemplateData in the Amazon EC2 API reference.
  package init(of nodeGroup: NodeGroup, in cluster: Cluster) {
    let node = nodeGroup.nodes[0]
    var data = Mapping()
    data["ImageId"] = .string(nodeGroup.image)
    data["InstanceType"] = .string(node.instanceType.value)
    data["KeyName"] = cluster.keyName.map(YAMLNode.string)
    data["IamInstanceProfile"] = nodeGroup.instanceProfile.map { ["Name": .string($0)] }
    data["MetadataOptions"] = [
      // A hop limit of 1 keeps containers from reading the role's credentials.
      "HttpEndpoint": "enabled", "HttpTokens": "required",
      "HttpPutResponseHopLimit": .integer(nodeGroup.metadataHopLimit),
    ]
    var devices: [YAMLNode] = [
      ["DeviceName": .string(nodeGroup.rootDevice), "Ebs": Self.volume(cluster.rootVolume, deleteOnTermination: true)]
    ]
    if !cluster.claimsVolumes {
      devices.append(
        // The data volume must outlive its instance.
        [
          "DeviceName": .string(cluster.data.device),
          "Ebs": Self.volume(cluster.data.volume, deleteOnTermination: false),
        ]
      )
    }
    data["BlockDeviceMappings"] = YAMLNode(.sequence(devices))
    let groups = cluster.createsSecurityGroup ? nil : YAMLNode(.sequence(cluster.securityGroups.map(YAMLNode.string)))
    // Define a network interface only if the node has a fixed address. If a launch template defines an interface, EC2
    // rejects a subnet or security group that is passed at launch.
    if let address = node.address {
      var interface = Mapping()
      interface["DeviceIndex"] = 0
      interface["PrivateIpAddress"] = .string(address)
      interface["SubnetId"] = cluster.subnet(of: node).map(YAMLNode.string)
      interface["Groups"] = groups
      data["NetworkInterfaces"] = [YAMLNode(.mapping(interface))]
    } else {
      data["SecurityGroupIds"] = groups
    }
    data["TagSpecifications"] = .sequence(
      ["instance", "volume"].map { resource in
        ["ResourceType": .string(resource), "Tags": .sequence(Self.tags(of: resource, nodeGroup, cluster).map(\.pair))]
      }
    )
    self.nodeGroup = nodeGroup
    fields = data
  }

  /// The `Ebs` field of a block device mapping.
  package static func volume(_ volume: Volume, deleteOnTermination: Bool?) -> YAMLNode {
    var fields = Mapping()
    fields["VolumeType"] = .string(volume.type.value.rawValue)
    fields["VolumeSize"] = .integer(volume.size.value)
    fields["Iops"] = volume.iops.map { .integer($0.value) }
    fields["Throughput"] = volume.throughput.map { .integer($0.value) }
    fields["Encrypted"] = .boolean(volume.encrypted.value)
    fields["KmsKeyId"] = volume.kmsKey.map { .string($0.value) }
    fields["DeleteOnTermination"] = deleteOnTermination.map(YAMLNode.boolean)
    return YAMLNode(.mapping(fields))
  }

  /// The tags that a launch template puts on an instance or volume.
  ///
  /// If nodes find their data volumes by the broker id tag, the root volume doesn't get that tag. Otherwise a node
  /// could mistake a root volume for a data volume.
  private static func tags(of resource: String, _ nodeGroup: NodeGroup, _ cluster: Cluster) -> [Tag] {
    let isClaimed = cluster.claimsVolumes && resource == "volume"
    let node = nodeGroup.nodes.count == 1 ? nodeGroup.nodes[0] : nil
    let name = node?.host ?? cluster.name
    return Tag.all(name: isClaimed ? "\(name) root" : name, brokerID: isClaimed ? nil : node?.id, cluster)
  }
}
