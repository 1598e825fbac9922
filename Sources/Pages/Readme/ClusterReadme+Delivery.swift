import Catalog
import Cluster
import Delivery
import Diagnostics
import Services
import Text

/// The sections on IAM permissions and on Terraform.
extension ClusterReadme {
  /// The section on IAM permissions; empty if the instances need no role.
  static func permissions(_ cluster: Cluster) -> String {
    if !cluster.createsIAMRoles {
      guard cluster.needsPermissions, let profile = cluster.instanceProfile?.value else { return "" }
      let paths = cluster.nodeGroups.map {
        "[`\(AccessPolicy.path(of: $0, in: cluster))`](\(AccessPolicy.path(of: $0, in: cluster)))"
      }
      return """
        You manage the role of instance profile \(profile.markdownCode). It needs the permissions in \(formattedList(paths)), with \
        `\(AccessPolicy.account)` replaced by your AWS account id. Without them, no node starts.
        """
    }
    let isShared = cluster.hasVolumeIdentity && !isSingle(cluster)
    let actions = [
      cluster.claimsVolumes
        ? isShared ? "attach any free data volume of this cluster" : "attach its own data volume" : nil,
      cluster.hostedZone == nil ? nil : isShared ? "update the DNS record of any broker" : "update its own DNS record",
      cluster.hasLifecycleHook
        ? "complete the lifecycle hook for \(isShared ? "any instance of the group" : "its own group")" : nil,
      cluster.signalsStack ? "signal the stack" : nil,
      cluster.security?.parameter == nil ? nil : "read the cluster's certificate authority",
      cluster.bundle == nil ? nil : "read the cluster's bundle from Parameter Store",
      cluster.privateImages.isEmpty ? nil : "pull the cluster's images from Amazon ECR",
      cluster.alarmReceiver == nil ? nil : "publish metrics to the CloudWatch namespace `\(cluster.stackName)`",
      cluster.operatingSystem.hasSystemsManagerAgent ? "accept Systems Manager sessions" : nil,
      cluster.policies.isEmpty
        ? nil : "use the permissions of \(formattedList(cluster.policies.map(\.value.markdownCode)))",
    ].compactMap(\.self)
    let volumes =
      cluster.claimsVolumes
      ? " The role can list other teams' resources, because IAM can't restrict actions such as `ec2:DescribeVolumes`. If your account encrypts EBS volumes with a customer managed KMS key, "
        + "the role also needs `kms:CreateGrant` on that key\(cluster.hasGroups ? ", and the key policy must allow `AWSServiceRoleForAutoScaling`" : "")."
      : ""
    let shared =
      " An instance could therefore take another broker's free volume or host name. `identity: fixed` gives each broker its own role."
    return
      "\(isShared ? "All instances share one role, which lets each of them" : "Each broker has a role, which lets its instance") "
      + "\(formattedList(actions)).\(isShared ? shared : "")\(volumes) To use your own role, set `instance.profile` in the profile."
  }

  static func terraform(_ cluster: Cluster) -> String {
    let volumes = """
      Terraform never destroys a data volume: `prevent_destroy` rejects any plan that would do so. If you remove a broker from the profile, its volume is \
      removed from the state and remains in EC2. Before you add that broker again, import the volume, or Terraform creates a second one. For \
      broker \(cluster.nodes[0].id): `terraform -chdir=DIRECTORY/terraform import \(Terraform.inModule(Terraform.volumeAddress(cluster.nodes[0].id))) VOLUME`.


      """
    return """
      \(cluster.claimsVolumes ? volumes : "")To store the state remotely, add a `backend` in your own file next to `main.tf.json`. \
      `terraform/\(Terraform.moduleName)` is a self-contained module without a provider, which you can use in your own configuration:

      ```hcl
      module "kafka" {
        source = "./\(cluster.name)/terraform/\(Terraform.moduleName)"
      }
      ```

      \(cluster.security?.parameter == nil ? "" : "Run `./cluster.sh authority` during the apply, because the nodes wait for the certificate authority. ")\
      \(PasteRecipe.endOfDraft)
      """
  }
}
