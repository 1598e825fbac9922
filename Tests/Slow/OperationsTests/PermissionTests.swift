import TestSupport
import Testing

/// The life cycle under the operator's policy, with a permissions boundary and with the resources of earlier versions.
extension ClusterScriptTests {
  @Test(
    .enabled(if: hasAWS, missingAWS),
    arguments: ["cloudformation", "launch-template"] + (hasTerraform ? ["terraform"] : [])
  )
  func `every role has the boundary, from launch to delete`(form: String) throws {
    let boundary = "arn:aws:iam::123456789012:policy/boundary"
    // With Terraform, the local API supports neither Data Lifecycle Manager nor a new hosted zone.
    let more = form == "terraform" ? "route53: {zone_id: Z0123456789}" : "backup: {days: 7}"
    let outcome = try run(
      """
      if [ \(form) = launch-template ]; then touch lab/no-claim; fi
      roles() { aws iam list-roles --query "Roles[?contains(RoleName, '$CLUSTER')].[RoleName]" --output text; }
      cluster launch --no-wait
      for role in $(roles); do
        aws iam get-role --role-name $role --query Role.PermissionsBoundary.PermissionsBoundaryArn --output text
      done | uniq -c | xargs | named boundaries
      cluster delete --and-data --no-snapshot --yes > /dev/null
      roles | named 'roles after delete'
      """,
      "bound-\(form.prefix(4))",
      "delivery: [\(form)]\nsecurity: {}\ninstance: {permissions_boundary: '\(boundary)'}\n\(more)"
    )
    outcome.expectResults([
      "boundaries": "\(form == "terraform" ? 3 : 4) \(boundary)",
      "roles after delete": "",
    ])
  }

  /// Step 3 of "If a node is compromised" in SECURITY.md.
  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["cloudformation", "launch-template"])
  func `a broker whose volume was untagged gets a blank one, and the old one is kept`(form: String) throws {
    let outcome = try runLaunched(
      """
      own() { tagged describe-volumes Name=tag:kafka-broker-id,Values=2 --query 'Volumes[].VolumeId'; }
      old=$(own)
      aws ec2 delete-tags --resources $old --tags Key=kafka-broker-id
      cluster replace 2 --blank-volumes > /dev/null
      aws ec2 describe-volumes --volume-ids $old $(own) --query 'Volumes[].[State]' --output text | sort | xargs
      """,
      form
    )
    #expect(outcome.output == "available in-use\n", "\(outcome)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the untagged resources of an earlier version stay operable`() throws {
    let outcome = try runLaunched(
      """
      aws ec2 delete-tags --tags Key=kafka-cluster --resources $(tagged describe-security-groups --query 'SecurityGroups[].GroupId') \
        $(aws ec2 describe-launch-templates --query 'LaunchTemplates[].LaunchTemplateId' --output text)
      draw --set instance.type=m5.xlarge
      DENIED_CALLS=$PWD/denied cluster launch --no-wait || grep -o -m 1 'ec2:Create[A-Za-z]*' denied | named 'denied call'
      rm output/shop/iam/developer.json
      for _ in 1 2; do draw --set instance.type=m5.xlarge; done
      grep -c Untagged output/shop/README.md | named notes
      cluster launch --no-wait
      cluster delete --yes > /dev/null
      rm output/shop/iam/operator.json
      draw
      grep -c Untagged output/shop/iam/operator.json | named 'statements after delete' || true
      """
    )
    outcome.expectResults([
      "denied call": "ec2:CreateLaunchTemplateVersion",
      "notes": "1",
      "statements after delete": "0",
    ])
  }
}
