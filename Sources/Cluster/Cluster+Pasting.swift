import Catalog
import Findings
import Services

/// What `cluster.sh launch` can't do for a profile, so that the user must do it.
extension Cluster {
  /// Whether the profile describes one Auto Scaling group that nothing creates for the user.
  package var needsOwnGroup: Bool { launchForm == .launchTemplate && hasVolumeIdentity }

  /// Whether `launch` would use the default VPC, although the profile has resources that may be in another one.
  package var mayLaunchInWrongVPC: Bool {
    let hasNetwork = network.vpc != nil || !network.subnets.isEmpty
    // A stack or a module gets subnets of the profile's VPC. A single instance without a subnet gets a default subnet.
    guard launchForm == .launchTemplate else { return !makesSecurityGroup && !hasNetwork }
    return (hasNetwork || !makesSecurityGroup) && nodes.contains { subnet(of: $0) == nil }
  }

  /// Whether instances must be launched with the commands in the cluster's README, because `launch` would ignore the profile's
  /// Auto Scaling group or VPC.
  package var isLaunchedOnlyByHand: Bool { needsOwnGroup || launchForm == .launchTemplate && mayLaunchInWrongVPC }
}
