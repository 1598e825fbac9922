import TestSupport
import Testing

/// What `cluster.sh` of a copied profile does beside the original's cluster.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct NeighborTests {
  private static let original = "cluster_id: gy7n4qFqFUGrh-S7O1QHdA\nbackup: {days: 7}"

  /// Runs a script beside the running cluster `shop`.
  ///
  /// `copy` renders its profile as `staging`.
  private func run(_ script: String, _ more: String = original) throws -> Outcome {
    try ClusterScriptTests().runLaunched(
      """
      copy() { sed -i 's/^cluster: shop/cluster: staging/' cluster.yaml && draw --set nodes.count=1 "$@"; }
      staging() { CLUSTER=staging output/staging/cluster.sh "$@" 2>> lab/said < /dev/null; }
      policies() { aws dlm get-lifecycle-policies --query 'Policies[].PolicyId' --output text; }
      days() {
        for id in $(policies); do
          aws dlm get-lifecycle-policy --policy-id $id --output text --query 'Policy.[Tags."kafka-cluster", PolicyDetails.Schedules[0].RetainRule.Interval]'
        done | xargs
      }
      \(script)
      """,
      "launch-template",
      more
    )
  }

  @Test func `a first launch stops at a taken id, and clusters that share one change only their own policy`() throws {
    let outcome = try run(
      """
      copy --set backup.days=1
      staging launch --no-wait || grep -o 'shop already has the ID' lab/said
      # Earlier versions had no such check, and left the backups to the policy that they found.
      data=$(volumes)
      aws ec2 delete-tags --resources $data --tags Key=kafka-cluster-id
      staging launch --no-wait
      aws ec2 create-tags --resources $data --tags Key=kafka-cluster-id,Value=gy7n4qFqFUGrh-S7O1QHdA
      aws dlm delete-lifecycle-policy --policy-id $(aws dlm get-lifecycle-policies --output text --query "Policies[?Tags.\\"kafka-cluster\\"=='staging'].PolicyId")
      cluster delete --dry-run | grep -o 'staging has the same ID, and depends'
      staging launch --no-wait
      days
      cluster delete --dry-run | grep -c depends || true
      staging delete --and-data --no-snapshot --yes > /dev/null
      days
      """
    )
    #expect(
      outcome.output == "shop already has the ID\nstaging has the same ID, and depends\nshop 7 staging 1\n0\nshop 7\n",
      "\(outcome.errors)"
    )
  }

  @Test func `status reports a disabled or missing backup policy, and an upgrade that is not finalized`() throws {
    let outcome = try run(
      """
      export SUPPORTED_METADATA=4.3-IV0 FINALIZED_METADATA=4.3-IV0
      cluster status | cat - lab/said | grep -cE 'policy|finalized' || true
      aws dlm update-lifecycle-policy --policy-id $(policies) --state DISABLED
      cluster status | grep -o 'state DISABLED'
      aws dlm delete-lifecycle-policy --policy-id $(policies)
      FINALIZED_METADATA=4.2-IV1 cluster status | grep -o 'is missing'
      grep -oE '4.2 is not finalized|--metadata 4.3' lab/said
      draw --set release=8.4.0
      cluster roll --dry-run > /dev/null
      grep -o 'NO WAY BACK' lab/said
      """
    )
    #expect(
      outcome.output == "0\nstate DISABLED\nis missing\n4.2 is not finalized\n--metadata 4.3\nNO WAY BACK\n",
      "\(outcome.errors)"
    )
  }

  @Test(arguments: ["launch-template", "cloudformation"])
  func `a first launch stops if its nodes would overwrite another cluster's DNS records`(delivery: String) throws {
    let outcome = try run(
      """
      zone=$(aws route53 create-hosted-zone --name shop.internal. --vpc VPCRegion=$AWS_REGION,VPCId=$VPC --caller-reference own \
        --hosted-zone-config PrivateZone=true --query HostedZone.Id --output text)
      cluster launch --no-wait
      sed -i /^cluster_id/d cluster.yaml
      copy --set route53.zone_id=$zone --delivery \(delivery)
      staging launch --dry-run || grep -o 'kafka-1.shop.internal points to the cluster shop' lab/said
      """
    )
    #expect(outcome.output == "kafka-1.shop.internal points to the cluster shop\n", "\(outcome.errors)")
  }

  @Test func `a copy that names the same parameter neither overwrites nor deletes the CA`() throws {
    let outcome = try ClusterScriptTests().run(
      """
      cluster authority
      draw --set cluster=ca-copy
      output/ca-copy/cluster.sh launch --dry-run 2> said || grep -o 'belongs to the cluster ca-owner' said
      cp output/ca-owner/launched-in output/ca-copy
      output/ca-copy/cluster.sh delete --and-data --no-snapshot --yes &> said
      aws ssm get-parameter --name /company/kafka-ca --query Parameter.Version
      """,
      "ca-owner",
      "security: {authority_parameter: /company/kafka-ca}"
    )
    #expect(outcome.output == "belongs to the cluster ca-owner\n1\n", "\(outcome.errors)")
  }

  @Test func `a copy with the same name and id, but other host names, does not adopt the cluster`() throws {
    let outcome = try run(
      """
      rm -r output; draw --set 'nodes.host=kafka-{id}.staging.internal'
      for command in launch 'delete --yes'; do failed cluster $command | grep -o 'cannot verify'; done
      fault 'ec2 describe-instance-attribute*userData*' 'An error occurred (UnauthorizedOperation)'
      failed cluster stop --yes | grep -om 1 UnauthorizedOperation
      rm lab/fail output/*/broker*/user-data.yaml; failed cluster delete --yes | grep -o 'user-data.yaml is missing'
      """
    )
    #expect(
      outcome.output == "cannot verify\ncannot verify\nUnauthorizedOperation\nuser-data.yaml is missing\n",
      "\(outcome.errors)"
    )
  }
}
