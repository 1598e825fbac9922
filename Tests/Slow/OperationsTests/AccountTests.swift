import Foundation
import TestSupport
import Testing

/// How the generated files adapt to an account: its KMS keys, the CIDR blocks of its VPC, and AWS's limits.
@Suite(.waiting) struct AccountTests {
  private static let key = "arn:aws:kms:ap-northeast-2:123456789012:key/1234abcd-12ab-34cd-56ef-1234567890ab"

  private func withKey(_ key: String, _ delivery: String = "terraform, cloudformation") -> String {
    profile("a", release: "8.3.0", "delivery: [\(delivery)]\ndata: {claim: true, volume: {kms_key: '\(key)'}}")
  }

  @Test func `a customer managed key encrypts data and root volumes, and nodes may use it only through EC2`() throws {
    let scratch = try rendered(withKey(Self.key))
    func count(_ text: String, in file: String) throws -> Int {
      try scratch.read("output/a/\(file)").ranges(of: text).count
    }
    #expect(try count("\"KmsKeyId\": \"\(Self.key)\"", in: "broker-1/launch-template.json") == 1)
    #expect(try count("\"kms_key_id\": \"\(Self.key)\"", in: "terraform/kafka/main.tf.json") == 6)
    #expect(try count("KmsKeyId: ", in: "cloudformation.yaml") == 6)
    let file = try rendered(withKey(Self.key, "launch-template")).data("output/a/iam/policy-broker-1.json")
    let policy = try JSONSerialization.jsonObject(with: file)
    let statements = try #require((policy as? [String: Any])?["Statement"] as? [[String: Any]])
    let conditions = statements.filter { $0["Resource"] as? String == Self.key }.map { $0["Condition"] }
    #expect(
      conditions as? [[String: [String: String]]] == [
        ["StringLike": ["kms:ViaService": "ec2.*.amazonaws.com"]], ["Bool": ["kms:GrantIsForAWSResource": "true"]],
      ]
    )
  }

  @Test func `the AWS managed key needs no permission, and Terraform looks up its ARN`() throws {
    let module = try rendered(withKey("alias/aws/ebs")).read("output/a/terraform/kafka/main.tf.json")
    #expect(module.ranges(of: #""kms_key_id": "${data.aws_kms_key.ebs.arn}""#).count == 6)
    #expect(module.contains(#""key_id": "alias/aws/ebs""#) && !module.contains("kms:CreateGrant"))
  }

  @Test(arguments: ["terraform", "cloudformation", "launch-template"])
  func `the key of existing data volumes cannot change`(delivery: String) throws {
    let scratch = try rendered(withKey(Self.key, delivery))
    #expect(try scratch.run(["check", "cluster.yaml"]).status == 0)
    let outcome = try scratch.run(["check", "cluster.yaml", "--set", "data.volume.kms_key=alias/aws/ebs"])
    #expect(outcome.status == 1 && outcome.errors.contains("[encryption-changed]"), "\(outcome.errors)")
  }

  @Test func `a template that is slightly too large gets a dense layout, with the same resources`() throws {
    let scratch = try rendered(
      """
      cluster: orders
      release: 7.3.15
      nodes: {count: 3, host: 'kafka-{id}.orders.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}
      delivery: [cloudformation]
      instance: {type: m5.xlarge}
      services: [zookeeper, broker]
      alarms: {email: ops@example.com}
      """
    )
    let template = try scratch.read("output/orders/cloudformation.yaml")
    #expect(template.utf8.count <= 51_200 && template.contains("SubnetUsEast1a: {Type:"))
    #expect(template.ranges(of: "AWS::AutoScaling::AutoScalingGroup").count == 3)
    // The next render reads it back.
    #expect(try scratch.run(["render", "cluster.yaml", "--check"]).status == 0)
  }

  @Test func `Terraform keeps waiting for brokers after a failed scaling activity`() throws {
    let scratch = try rendered(profile("a", "delivery: [terraform]\nroute53: {zone_id: Z0123456789}"))
    let module = try scratch.read("output/a/terraform/kafka/main.tf.json")
    #expect(module.ranges(of: #""ignore_failed_scaling_activities": true"#).count == 3)
  }

  /// Creates a VPC with two CIDR blocks and renders a cluster into it.
  ///
  /// `sources` prints who may connect to port 29092.
  private static func twoBlocks(_ name: String, _ delivery: String) -> String {
    """
    export AWS_DEFAULT_OUTPUT=text
    vpc=$(aws ec2 create-vpc --cidr-block 10.80.0.0/16 --query Vpc.VpcId)
    aws ec2 associate-vpc-cidr-block --vpc-id $vpc --cidr-block 10.81.0.0/16 > /dev/null
    subnet=$(aws ec2 create-subnet --vpc-id $vpc --cidr-block 10.80.1.0/24 --availability-zone ap-northeast-2a --query Subnet.SubnetId)
    cat > cluster.yaml << END
    cluster: \(name)
    release: 8.3.0
    nodes: {count: 1, host: kafka.example.com, zones: [ap-northeast-2a]}
    services: [broker]
    security: {}
    delivery: [\(delivery)]
    lifecycle_hook: false
    instance: {image: ami-0123456789abcdef0}
    network: {vpc: $vpc, subnets: {ap-northeast-2a: $subnet}, administrators: [10.9.0.0/24]}
    END
    "$PROGRAM" render cluster.yaml > log 2>&1 || cat log
    sources() {
      aws ec2 describe-security-groups --filters Name=vpc-id,Values=$vpc \
        --query 'SecurityGroups[].IpPermissions[?FromPort == `9094`][].IpRanges[].[CidrIp]' | sort
    }
    """
  }

  @Test(.enabled(if: hasTerraform, missingTerraform))
  func `Terraform admits clients from every CIDR block, unless the variable clients is set`() throws {
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.twoBlocks("blocks-tf", "terraform"))
      run() { terraform -chdir=output/blocks-tf/terraform "$@" -no-color > log 2>&1 || { tail -n 30 log; exit 1; }; }
      run get
      run apply -auto-approve -target=module.kafka.aws_vpc_security_group_ingress_rule.port_9094_from_{clients,more_clients}
      sources
      run plan -var clients=10.80.1.0/24
      grep -o 'port_9094_from_more_clients.* destroyed' log
      """,
      in: Scratch(),
      withTerraform: true
    )
    #expect(
      outcome.output == """
        10.80.0.0/16
        10.81.0.0/16
        port_9094_from_more_clients["10.81.0.0/16"] will be destroyed

        """,
      "\(outcome.errors)"
    )
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the security group that the script creates admits every CIDR block, and an existing one no further block`()
    throws
  {
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.twoBlocks("blocks-cli", "launch-template"))
      export LAB=$PWD/lab CLUSTER=blocks-cli PATH=\(LocalAWS.commands):$PATH PATIENCE=0
      mkdir lab
      output/blocks-cli/cluster.sh launch --no-wait < /dev/null > log 2>&1 || cat log
      sources
      aws ec2 associate-vpc-cidr-block --vpc-id $vpc --cidr-block 10.82.0.0/16 > /dev/null
      sed -i /^clients/d output/blocks-cli/launched-in
      output/blocks-cli/cluster.sh launch --no-wait < /dev/null > log 2>&1 || cat log
      sources | wc -l
      grep -o '[0-9./]* cannot connect' log
      """,
      in: Scratch()
    )
    #expect(outcome.output == "10.80.0.0/16\n10.81.0.0/16\n2\n10.82.0.0/16 cannot connect\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS && LocalAWS.has("cfn-lint"), missingAWS))
  func `the template admits further CIDR blocks through a prefix list, and passes cfn-lint`() throws {
    let scratch = try Scratch()
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(Self.twoBlocks("blocks-cfn", "cloudformation"))
      cfn-lint --regions ap-northeast-2 -- output/blocks-cfn/cloudformation.yaml
      # moto has no prefix lists in stacks, so this deploys only the primary block.
      aws cloudformation create-stack --stack-name blocks-cfn --template-body file://output/blocks-cfn/cloudformation.yaml \
        --capabilities CAPABILITY_IAM --parameters ParameterKey=Clients,ParameterValue=10.80.0.0/16 > /dev/null
      sources
      """,
      in: scratch
    )
    #expect(outcome == Outcome(status: 0, bytes: Data("10.80.0.0/16\n".utf8), errors: ""))
    let template = try scratch.read("output/blocks-cfn/cloudformation.yaml")
    #expect(
      template.contains(
        "  MoreClients9094:\n    Type: AWS::EC2::SecurityGroupIngress\n    Condition: HasClients2\n"
      )
    )
    #expect(template.contains("[HasClients5, {Cidr: {Ref: Clients5}}, {Ref: 'AWS::NoValue'}]"))
  }
}
