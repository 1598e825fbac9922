import TestSupport
import Testing

extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `an existing group gets its maintenance policy, and an old AWS CLI only causes a warning`() throws {
    let outcome = try runLaunched(
      """
      policy() { aws autoscaling describe-auto-scaling-groups --query 'AutoScalingGroups[].InstanceMaintenancePolicy.MinHealthyPercentage' --output text; }
      aws autoscaling update-auto-scaling-group --auto-scaling-group-name shop-broker-1 \
        --instance-maintenance-policy MinHealthyPercentage=100,MaxHealthyPercentage=110
      printf '*--instance-maintenance-policy*\\tUnknown options\\n' > lab/fail
      cluster launch --no-wait
      policy | named 'old CLI'
      rm lab/fail
      cluster launch --no-wait
      policy | named 'new CLI'
      grep -c 'Give the Auto Scaling group' lab/said | named 'planned changes'
      """,
      "autoscaling"
    )
    outcome.expectResults([
      "old CLI": "100\t0\t0",
      "new CLI": "0\t0\t0",
      "planned changes": "2",
    ])
  }
}
