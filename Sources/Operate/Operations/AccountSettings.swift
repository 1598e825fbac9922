import Catalog
import Cluster
import Delivery
import Diagnostics

/// The `cluster.sh` variables that are used for pre-launch checks and AMI selection.
enum AccountSettings {
  static func all(of cluster: Cluster) -> [(name: String, value: String)] {
    let keys = [cluster.data.volume, cluster.rootVolume].filter(\.encrypted.value).map { $0.kmsKey?.value ?? "default" }
    let images = cluster.nodeGroups.compactMap { nodeGroup in
      nodeGroup.imageParameter.map { path in
        let address = Terraform.inModule("\(Terraform.imageType).\(Terraform.imageKey(of: nodeGroup))")
        return "\(CloudFormation.imageKey(of: nodeGroup)) \(path) \(address)"
      }
    }
    return [
      ("EBS_KEYS", Set(keys).sorted().joined(separator: " ")),
      ("PRIVATE_ZONE", cluster.managedZone ?? ""),
      ("HOSTED_ZONE", cluster.existingZoneID ?? ""),
      ("IMAGES", Set(images).sorted().joined(separator: "\n")),
    ]
  }
}
