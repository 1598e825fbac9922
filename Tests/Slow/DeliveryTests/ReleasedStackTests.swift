import Foundation
import TestSupport
import Testing

/// Updating a cluster of an earlier release replaces no broker and no data volume.
@Suite(.waiting, .serialized) struct ReleasedStackTests {
  private static let release = Scratch.checkout.appending(path: "Tests/Released/a0ca915").path
  private static let replaced = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "replaced.py").path

  /// Copies a released output directory, and renders its profile both over it and into an empty one.
  private static func render(_ profile: String) -> String {
    """
    export AWS_REGION=eu-west-1 AWS_DEFAULT_REGION=eu-west-1
    mkdir old; cp -r \(release)/output/\(profile) old/; cp -r old over
    for folder in over fresh; do
      "$PROGRAM" render \(release)/profiles/\(profile).yaml --output $folder > /dev/null 2>&1
    done
    """
  }

  @Test(.enabled(if: hasAWS && LocalAWS.has("cfn-lint"), missingAWS))
  func `an update of a stack replaces and deletes nothing`() throws {
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.render("cloudformation"))
      template=cloudformation/cloudformation.yaml
      for folder in over fresh; do
        "$(dirname "$(type -P moto_server)")/python3" \(Self.replaced) old/$template $folder/$template
      done
      # The comparison does detect replacements.
      sed 's/GroupDescription: /&All /; s/^  Broker1Volume:/  Other:/' fresh/$template > other.yaml
      "$(dirname "$(type -P moto_server)")/python3" \(Self.replaced) old/$template other.yaml
      """,
      in: Scratch()
    )
    let found = "Nodes replaced for /properties/GroupDescription\nBroker1Volume deleted\n"
    #expect(outcome == Outcome(status: 0, bytes: Data(found.utf8), errors: ""))
  }

  @Test(.enabled(if: hasTerraform, missingTerraform))
  func `an apply replaces and destroys nothing, and without its state creates no second volume`() throws {
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.render("terraform"))
      VPC=$(aws ec2 describe-vpcs --query 'Vpcs[0].VpcId' --output text)
      subnet=$(aws ec2 describe-subnets --filters Name=availability-zone,Values=eu-west-1a --query 'Subnets[0].SubnetId' --output text)
      export TF_VAR_vpc=$VPC TF_VAR_subnets="{\\"eu-west-1a\\" = \\"$subnet\\"}"
      image=$(aws ec2 describe-images --query 'Images[0].ImageId' --output text)
      sed -i "s/resolve:ssm:[^\\"]*/$image/" old/terraform/terraform/kafka/main.tf.json
      run() { terraform -chdir=$folder/terraform/terraform "$@" -no-color > log 2>&1; }
      volumes() { aws ec2 describe-volumes --filters Name=tag:kafka-cluster,Values=terraform Name=tag-key,Values=kafka-broker-id --query 'Volumes[].VolumeId' --output text; }
      folder=old
      run get; run apply -auto-approve || { tail log; exit 1; }
      before=$(volumes)
      folder=fresh
      cp old/terraform/terraform/terraform.tfstate fresh/terraform/terraform/
      run get; run apply -auto-approve || { tail log; exit 1; }
      grep -o '# .* will be .*' log | sort; grep ^Plan: log
      rm fresh/terraform/terraform/terraform.tfstate
      ! run apply -auto-approve
      grep -o 'Role with name .* already exists' log
      [ "$(volumes)" = "$before" ]
      """,
      in: Scratch(),
      withTerraform: true
    )
    let plan = """
      # module.kafka.aws_autoscaling_group.broker_1 will be updated in-place
      # module.kafka.aws_autoscaling_lifecycle_hook.broker_1 will be created
      # module.kafka.aws_ebs_volume.broker_1 will be updated in-place
      # module.kafka.aws_iam_role_policy.broker_1 will be updated in-place
      # module.kafka.aws_launch_template.broker_1 will be updated in-place
      # module.kafka.terraform_data.image_x86_64 will be created
      Plan: 2 to add, 4 to change, 0 to destroy.
      Role with name kafka-terraform-broker-1 already exists

      """
    #expect(outcome == Outcome(status: 0, bytes: Data(plan.utf8), errors: ""))
  }
}
