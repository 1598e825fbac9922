import Foundation
import TestSupport
import Testing

/// The generated files, as seen by the AWS CLI, Terraform and cfn-lint.
@Suite(.waiting) struct ToolTests {
  /// Compares the user-data in each launch template's latest version with its source file.
  private static let compareUserData = """
    for file in output/*/*/launch-template.json; do
      folder=$(dirname $file)
      aws ec2 describe-launch-template-versions --versions '$Latest' --output text \
        --launch-template-name $(basename $(dirname $folder))-$(basename $folder) \
        --query 'LaunchTemplateVersions[0].LaunchTemplateData.UserData' | base64 --decode | zcat -f | cmp - $folder/user-data.yaml
    done
    """

  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["plain", "gzip"])
  func `EC2 accepts the launch template and returns the same user-data`(_ encoding: String) throws {
    let scratch = try Scratch()
    let name = "lt-\(encoding)"
    try scratch.write(
      profile(
        name,
        "instance: {security_groups: [sg-01234567], profile: node, key_name: ops, tags: {team: 'it''s $5'}}"
      ),
      to: "cluster.yaml"
    )
    let outcome = try #require(LocalAWS.shared).shell(
      """
      "$PROGRAM" render cluster.yaml --encoding \(encoding) > /dev/null 2>&1
      for id in 1 2 3; do
        aws ec2 create-launch-template --launch-template-name \(name)-broker-$id \
          --launch-template-data file://output/\(name)/broker-$id/launch-template.json > /dev/null
      done
      \(Self.compareUserData)
      """,
      in: scratch
    )
    #expect(outcome == Outcome(status: 0, bytes: Data(), errors: ""))
  }

  @Test(.enabled(if: hasTerraform, missingTerraform))
  func
    `Terraform applies several clusters as modules, plans no further change, and destroys no volume`()
    throws
  {
    let scratch = try Scratch()
    let more = """
      lifecycle_hook: true
      route53: {zone_id: Z0123456789}
      alarms: {email: ops@example.com}
      instance: {tags: {team: 'a ${b} %{c}'}}
      """
    try scratch.write(profile("tf-fixed", more), to: "cluster.yaml")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(region)
      policy=$(aws iam create-policy --policy-name tf-agent --query Policy.Arn --output text \
        --policy-document '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}]}')
      render --delivery terraform --set "instance.policies=[$policy]"
      render --delivery terraform --set cluster=tf-volume --set identity=volume --set nodes.count=2
      render --delivery terraform --set cluster=tf-addresses \
        --set 'nodes=[{id: 1, host: k1.example, zone: ap-northeast-2a, address: 172.31.0.11}]'
      # moto doesn't keep how a group spreads over its zones, so each plan would set it again.
      /usr/bin/python3 -c '
      import json, sys
      module = json.load(open(sys.argv[1]))
      del module["resource"]["aws_autoscaling_group"]["brokers"]["availability_zone_distribution"]
      json.dump(module, open(sys.argv[1], "w"))
      ' output/tf-volume/terraform/kafka/main.tf.json
      cd output/tf-fixed/terraform
      for cluster in volume addresses; do
        echo "module \\"$cluster\\" { source = \\"../../tf-$cluster/terraform/kafka\\" }"
      done > more.tf
      {
        terraform_alone init -no-color && terraform apply -no-color -auto-approve &&
        terraform plan -no-color -detailed-exitcode
      } > log 2>&1 || { tail -n 40 log; exit 1; }
      ! terraform destroy -refresh=false -no-color -auto-approve > log 2>&1
      grep -c 'Instance cannot be destroyed' log
      cd ../../..
      aws iam list-attached-role-policies --role-name kafka-tf-fixed-broker-2 --query 'AttachedPolicies[].PolicyName' --output text
      aws ec2 describe-volumes --filters Name=tag:kafka-cluster,Values=tf-fixed \
        --query "Volumes[0].Tags[?Key=='team'].Value" --output text
      \(Self.compareUserData)
      """,
      in: scratch,
      withTerraform: true
    )
    #expect(outcome == Outcome(status: 0, bytes: Data("6\ntf-agent\na ${b} %{c}\n".utf8), errors: ""))
  }

  private static let kinds = ["fixed", "volume", "one"]

  private func cloudFormation(_ kind: String) throws -> Scratch {
    let scratch = try Scratch()
    try scratch.write(
      profile(
        "cfn-\(kind)",
        "identity: \(kind == "volume" ? "volume" : "fixed")\nlifecycle_hook: true\nroute53: {zone_id: Z0123456789}\n"
          + "alarms: {email: ops@example.com}\nbackup: {}\ninstance: {policies: [CloudWatchAgentServerPolicy]}"
      ),
      to: "cluster.yaml"
    )
    return scratch
  }

  /// A script that renders one kind of template.
  private func render(_ kind: String) -> String {
    "\(region)\nrender --delivery cloudformation \(kind == "one" ? "--set nodes.count=1" : "")"
  }

  @Test(.enabled(if: hasAWS && LocalAWS.has("cfn-lint"), missingAWS))
  func `templates pass cfn-lint`() throws {
    let all = try Scratch()
    let local = try #require(LocalAWS.shared)
    // One run for all templates, because cfn-lint is slow to start.
    for kind in Self.kinds {
      let scratch = try cloudFormation(kind)
      _ = try local.shell(render(kind), in: scratch)
      try all.write(try scratch.read("output/cfn-\(kind)/cloudformation.yaml"), to: "\(kind).yaml")
    }
    let outcome = try local.shell(
      "cfn-lint --regions ap-northeast-2 -- \(Self.kinds.map { "\($0).yaml" }.joined(separator: " "))",
      in: all
    )
    #expect(outcome == Outcome(status: 0, bytes: Data(), errors: ""))
  }

  @Test(.enabled(if: hasAWS, missingAWS), arguments: kinds)
  func `CloudFormation creates the stack`(_ kind: String) throws {
    let scratch = try cloudFormation(kind)
    let name = "cfn-\(kind)"
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(render(kind))
      aws cloudformation create-stack --stack-name \(name) --template-body file://output/\(name)/cloudformation.yaml \
        --capabilities CAPABILITY_IAM > /dev/null
      aws cloudformation describe-stacks --stack-name \(name) --query 'Stacks[0].StackStatus' --output text
      \(Self.compareUserData)
      """,
      in: scratch
    )
    #expect(outcome == Outcome(status: 0, bytes: Data("CREATE_COMPLETE\n".utf8), errors: ""))
  }
}
