import Foundation
import TestSupport
import Testing

/// The operator's IAM policy, against the permissions that the templates need and against requests that it must deny.
///
/// `LocalAWS` evaluates the calls of `cluster.sh` and Terraform in every test that runs them.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct OperatorPolicyTests {
  private static let key = "arn:aws:kms:ap-southeast-2:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab"
  static let boundary = "arn:aws:iam::123456789012:policy/company/permissions-boundary"
  private static let features = """
    security: {}
    metrics: {}
    backup: {days: 7}
    data: {volume: {kms_key: '\(key)'}}
    """

  /// Runs a script in which `draw NAME OPTION...` renders a cluster, and `check NAME...` prints what is wrong with its policy.
  private func run(_ script: String, _ more: String = "") throws -> String {
    let scratch = try Scratch()
    try scratch.write("release: 8.3.0\ncluster_id: KW5G_gHGGG2lmAZFYR_8Ww\n\(more)\n", to: "cluster.yaml")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      draw() {
        "$PROGRAM" render cluster.yaml --set cluster=$1 --set "nodes={count: 3, host: 'kafka-{id}.$1.internal', zones: [ap-southeast-2a]}" \
          "${@:2}" > log 2>&1 || cat log
      }
      check() { (cd output && python3 -B \(Scratch.checkout.path)/Tests/Harnesses/LocalAWS/check_policy.py "$@"); }
      \(script)
      """,
      in: scratch
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
    return outcome.output
  }

  @Test func `the policy allows what each template needs, and fits a managed policy`() throws {
    let long = String(repeating: "long-", count: 7)
    let problems = try run(
      """
      draw \(long)stack --delivery cloudformation --set alarms.email=ops@example.com
      draw \(long)hcl-1 --delivery terraform --set alarms.email=ops@example.com
      draw \(long)hands --delivery launch-template
      for form in cloudformation terraform launch-template; do
        draw \(long)${form:0:5} --delivery $form --set instance.permissions_boundary=\(Self.boundary)
      done
      draw group --delivery cloudformation --set identity=volume
      draw pasted --delivery launch-template --set identity=volume --set route53.zone_id=Z0123456789 --set alarms.email=ops@example.com
      draw own-role --delivery cloudformation --set instance.profile=mine --set security.kms_key=\(Self.key.suffix(36))
      "$PROGRAM" init plain --zones us-east-1a > /dev/null
      "$PROGRAM" render plain > /dev/null 2>&1
      "$PROGRAM" render cluster.yaml --set cluster=addresses --delivery cloudformation > /dev/null 2>&1 \
        --set 'nodes=[{id: 1, host: k1.example, zone: ap-southeast-2a, address: 172.31.0.11}]'
      check $(ls output)
      """,
      Self.features
    )
    #expect(problems == "")
  }

  @Test func `the check reports a missing permission, and one that reaches other teams`() throws {
    let problems = try run(
      """
      draw shop --delivery cloudformation
      sed -i 's/route53:CreateHostedZone/ec2:DeleteVpc/; s/ec2:TerminateInstances/ec2:Halt/' output/shop/iam/operator.json
      check shop | cut -d ' ' -f 2-3 | uniq
      """
    )
    #expect(problems == "allows ec2:DeleteVpc\ndenies route53:CreateHostedZone\nhas the\n")
  }

  @Test func `the policy denies access to the resources of other clusters`() throws {
    let (region, account) = ("ap-southeast-2:123456789012", "123456789012")
    let requests = """
      allowed ec2:TerminateInstances arn:aws:ec2:\(region):instance/i-1 aws:ResourceTag/kafka-cluster=shop
      denied ec2:TerminateInstances arn:aws:ec2:eu-west-1:\(account):instance/i-1 aws:ResourceTag/kafka-cluster=shop
      denied ec2:CreateTags arn:aws:ec2:\(region):instance/i-1
      denied ec2:DeleteVolume arn:aws:ec2:\(region):volume/vol-1 aws:ResourceTag/kafka-cluster=shop-eu
      denied ec2:DeleteSnapshot arn:aws:ec2:ap-southeast-2::snapshot/snap-1 aws:ResourceTag/kafka-cluster=shop
      allowed iam:PutRolePolicy arn:aws:iam::\(account):role/kafka-shop-Broker1Role-A
      denied iam:PutRolePolicy arn:aws:iam::\(account):role/kafka-shop-eu-Broker1Role-A
      denied cloudwatch:DeleteAlarms arn:aws:cloudwatch:\(region):alarm:kafka-shop-eu-broker-1-down
      allowed cloudwatch:PutMetricAlarm arn:aws:cloudwatch:\(region):alarm:kafka-shop-renewal cloudwatch:AlarmActions=arn:aws:sns:\(region):a
      denied cloudwatch:PutMetricAlarm arn:aws:cloudwatch:\(region):alarm:kafka-shop-renewal \
      cloudwatch:AlarmActions=arn:aws:automate:ap-southeast-2:ec2:terminate
      denied sns:DeleteTopic arn:aws:sns:\(region):kafka-shop-eu-AlarmTopic-A
      denied ssm:GetParameter arn:aws:ssm:\(region):parameter/kafka-cloud-init/shop-eu
      allowed s3:PutObject arn:aws:s3:::kafka-templates-ap-southeast-2-\(account)/shop/a
      denied s3:PutObject arn:aws:s3:::kafka-templates-ap-southeast-2-\(account)/shop-eu/a
      denied s3:PutObject arn:aws:s3:::kafka-templates-ap-southeast-2-210987654321/shop/a
      denied kms:PutKeyPolicy \(Self.key) kms:ResourceAliases=alias/payments
      denied kms:ScheduleKeyDeletion \(Self.key) kms:ResourceAliases=alias/kafka-shop-eu
      denied kms:PutKeyPolicy \(Self.key)
      denied kms:TagResource \(Self.key)
      allowed ec2:CreateVolume arn:aws:ec2:\(region):volume/new
      denied ec2:CreateVolume arn:aws:ec2:ap-southeast-2::snapshot/snap-1
      denied ec2:RunInstances arn:aws:ec2:ap-southeast-2::snapshot/snap-1
      denied ec2:CreateSnapshot arn:aws:ec2:\(region):volume/vol-1
      denied ec2:CreateLaunchTemplateVersion arn:aws:ec2:\(region):launch-template/lt-1
      denied ec2:DescribeInstanceAttribute arn:aws:ec2:\(region):instance/i-1
      denied ec2:DescribeVpnConnections *
      denied ec2:DescribeSpotFleetRequests *
      denied route53:DeleteHostedZone arn:aws:route53:::hostedzone/Z1
      denied dlm:DeleteLifecyclePolicy arn:aws:dlm:\(region):policy/policy-1
      denied kms:Decrypt \(Self.key)
      denied route53:ChangeResourceRecordSets arn:aws:route53:::hostedzone/Z1 \
      route53:ChangeResourceRecordSetsNormalizedRecordNames=www.example.com

      """
    let decisions = try run(
      "draw shop --delivery cloudformation --set alarms.email=ops@example.com\ncut -d ' ' -f 2- << END | check shop\n\(requests)END",
      Self.features
    )
    #expect(decisions == requests)
  }

  @Test func `with a boundary, the operator creates and changes no role without it`() throws {
    let role = "arn:aws:iam::123456789012:role/kafka-shop-Broker1Role-A"
    let key = "iam:PermissionsBoundary=\(Self.boundary)"
    let requests =
      ["CreateRole", "PutRolePolicy", "AttachRolePolicy", "UpdateAssumeRolePolicy", "PutRolePermissionsBoundary"].map {
        "allowed iam:\($0) \(role) \(key)\ndenied iam:\($0) \(role)\ndenied iam:\($0) \(role) \(key)-2\n"
      }.joined() + "denied iam:DeleteRolePermissionsBoundary \(role) \(key)\n"
      + ["LaunchTemplateVersionSpecified=false", "LaunchConfigurationName=theirs"].map {
        "denied autoscaling:UpdateAutoScalingGroup arn:aws:autoscaling:ap-southeast-2:123456789012:autoScalingGroup:a:"
          + "autoScalingGroupName/shop-broker-1 autoscaling:\($0)\n"
      }.joined()
    let decisions = try run(
      "draw shop --delivery cloudformation\ncut -d ' ' -f 2- << END | check shop\n\(requests)END",
      "instance: {permissions_boundary: '\(Self.boundary)'}"
    )
    #expect(decisions == requests)
  }

  @Test func `the policy has statements only for features that the launched cluster has had`() throws {
    let names = try run(
      """
      names() { grep -oE '"Sid": "(Stack|AutoScaling|Roles|Alarms|Backup|CAKey)"' output/$1/iam/operator.json | cut -d '"' -f 4 | xargs; }
      draw bare --delivery launch-template
      echo bare: $(names bare)
      with_features() { draw shop --delivery cloudformation --set backup.days=7 --set alarms.email=ops@example.com; }
      with_features
      draw shop --delivery cloudformation
      echo never launched: $(names shop)
      echo 123456789012 ap-southeast-2 > output/shop/launched-in
      with_features
      # An earlier version wrote no policy.
      rm output/shop/iam/operator.json
      for _ in 1 2; do
        draw shop --delivery cloudformation
        echo removed: $(names shop)
      done
      rm output/shop/iam/operator.json
      draw shop --delivery cloudformation
      echo written again: $(names shop)
      """
    )
    #expect(
      names == """
        bare:
        never launched: Stack AutoScaling Roles
        removed: Stack AutoScaling Alarms Backup Roles
        removed: Stack AutoScaling Alarms Backup Roles
        written again: Stack AutoScaling Roles

        """
    )
  }

  @Test func `the backup role may use the customer managed key of the data volumes`() throws {
    let counts = try run(
      """
      for form in cloudformation terraform launch-template; do draw $form --delivery $form; done
      grep -c 'PolicyName: volume-key' output/cloudformation/cloudformation.yaml
      grep -c '"name": "volume-key"' output/terraform/terraform/kafka/main.tf.json
      jq -r .resources.backupKeyPolicy output/launch-template/operator.json | grep -c '\(Self.key)'
      """,
      Self.features
    )
    #expect(counts == "1\n1\n1\n")
  }

  @Test func `a denied call fails the test, even if the script ignores the error`() throws {
    let denied = #expect(throws: LocalAWS.Denied.self) {
      try run(
        """
        draw shop --delivery cloudformation
        as_operator "$PWD"
        aws cloudformation list-stacks &> /dev/null || true
        """
      )
    }
    #expect(
      denied?.description == "operator is not authorized to perform cloudformation:ListStacks on *, for ListStacks"
    )
  }
}
