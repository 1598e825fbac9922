import Foundation
import TestSupport
import Testing

/// The IAM policies of the nodes' roles, statement by statement.
@Suite(.waiting) struct AccessPolicyTests {
  private static let more = "delivery: [autoscaling]\nlifecycle_hook: true\nroute53: {zone_id: Z0123456789}"

  /// A policy's statements, keyed by actions and resource type.
  private func statements(_ path: String, identity: String = "fixed", zone: String = "ap-northeast-2") throws
    -> [String: Any]
  {
    let scratch = try Scratch()
    let text = profile("shop", "\(Self.more)\nidentity: \(identity)").replacing(
      "ap-northeast-2",
      with: zone
    )
    try scratch.write(text.replacing("kafka-{id}", with: "Kafka-{id}"), to: "cluster.yaml")
    let subnets = "abc".map { "\(zone)\($0): subnet-01234567" }.joined(separator: ", ")
    let outcome = try scratch.run([
      "render", "cluster.yaml", "--set", "network.subnets={\(subnets)}", "--set",
      "instance.security_groups=[sg-01234567]",
    ])
    #expect(outcome.status == 0, "\(outcome.errors)")
    let document = try JSONSerialization.jsonObject(with: scratch.data("output/shop/\(path)")) as? [String: Any]
    var statements: [String: Any] = [:]
    for statement in try #require(document?["Statement"] as? [[String: Any]]) {
      #expect(statement["Effect"] as? String == "Allow")
      let action = (statement["Action"] as? String) ?? (statement["Action"] as? [String])?.joined(separator: ", ") ?? ""
      let resource = (statement["Resource"] as? String)?.split(separator: ":").last?.split(separator: "/").first ?? ""
      statements["\(action) \(resource)"] = ["Resource": statement["Resource"], "Condition": statement["Condition"]]
    }
    return statements
  }

  private func expect(_ statement: Any?, _ json: String, sourceLocation: SourceLocation = #_sourceLocation) throws {
    let expected = try JSONSerialization.jsonObject(with: Data(json.utf8)) as? NSDictionary
    #expect(statement as? NSDictionary == expected, sourceLocation: sourceLocation)
  }

  @Test func `a role may pull the cluster's images from Amazon ECR, and no others`() throws {
    let scratch = try Scratch()
    let image = "123456789012.dkr.ecr.eu-west-1.amazonaws.com/shop/cp-kafka:8.3.0"
    try scratch.write(
      "cluster: shop\nrelease: 8.3.0\nnodes: {count: 1, host: kafka.example.com}\nservices: {broker: {image: '\(image)'}}\n",
      to: "shop.yaml"
    )
    #expect(try scratch.run(["render", "shop.yaml"]).status == 0)
    let policy = try scratch.read("output/shop/iam/policy-broker-1.json")
    #expect(policy.contains("ecr:GetAuthorizationToken"))
    #expect(policy.contains("\"arn:aws:ecr:eu-west-1:123456789012:repository/shop/cp-kafka\""), "\(policy)")
  }

  @Test func `a role allows Session Manager, but reads no parameter`() throws {
    let actions = """
      ssm:UpdateInstanceInformation, ssmmessages:CreateControlChannel, ssmmessages:CreateDataChannel, \
      ssmmessages:OpenControlChannel, ssmmessages:OpenDataChannel *
      """
    let statements = try statements("iam/policy-broker-2.json")
    #expect((statements[actions] as? [String: Any?])?["Resource"] as? String == "*")
    #expect(!statements.keys.contains { $0.contains("GetParameter") })
  }

  @Test
  func `a role of a secured cluster can read and decrypt only the CA parameter and the bundle`()
    throws
  {
    let scratch = try Scratch()
    try scratch.write(
      """
      cluster: safe
      release: 8.3.0
      nodes: {count: 3, host: 'kafka-{id}.example', zones: [eu-west-1a]}
      security: {kms_key: 1234abcd-12ab-34cd-56ef-1234567890ab}
      delivery: [launch-template]
      """,
      to: "cluster.yaml"
    )
    #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
    let policy = try scratch.read("output/safe/iam/policy-broker-2.json")
    #expect(policy.contains(#""arn:aws:ssm:eu-west-1:ACCOUNT:parameter/kafka-cloud-init/safe""#))
    #expect(
      policy.contains(
        #""kms:EncryptionContext:PARAMETER_ARN": "arn:aws:ssm:eu-west-1:ACCOUNT:parameter/kafka-cloud-init/safe""#
      )
    )
    #expect(policy.matches(of: /ssm:GetParameter|kms:Decrypt/).count == 3)
    #expect(policy.contains(":parameter/kafka-cloud-init/safe/board/"))
    #expect(policy.contains(#""arn:aws:kms:eu-west-1:ACCOUNT:key/1234abcd-12ab-34cd-56ef-1234567890ab""#))
    // A generated key has no id yet, so the policy matches its alias.
    #expect(try scratch.run(["render", "cluster.yaml", "--set", "security={}"]).status == 0)
    let made = try scratch.read("output/safe/iam/policy-broker-2.json")
    #expect(made.contains(#""kms:ResourceAliases": "alias/kafka-safe""#))
  }

  @Test func `a broker's role describes volumes in its own region only`() throws {
    try expect(
      statements("iam/policy-broker-2.json")["ec2:DescribeTags, ec2:DescribeVolumes *"],
      #"{"Resource": "*", "Condition": {"StringEquals": {"aws:RequestedRegion": "ap-northeast-2"}}}"#
    )
  }

  @Test func `a broker's role attaches and detaches only the volume with the broker's tags`() throws {
    try expect(
      statements("iam/policy-broker-2.json")["ec2:AttachVolume, ec2:DetachVolume volume"],
      """
      {"Resource": "arn:aws:ec2:ap-northeast-2:ACCOUNT:volume/*", "Condition": {"StringEquals":
        {"aws:ResourceTag/kafka-cluster": "shop", "aws:ResourceTag/kafka-broker-id": "2"}}}
      """
    )
  }

  @Test func `a broker's role attaches and detaches volumes only on the calling instance`() throws {
    try expect(
      statements("iam/policy-broker-2.json")["ec2:AttachVolume, ec2:DetachVolume instance"],
      """
      {"Resource": "arn:aws:ec2:ap-northeast-2:ACCOUNT:instance/*", "Condition": {
        "StringEquals": {"aws:ResourceTag/kafka-cluster": "shop", "aws:ResourceTag/kafka-broker-id": "2"},
        "ArnEquals": {"ec2:SourceInstanceARN": "arn:aws:ec2:ap-northeast-2:ACCOUNT:instance/${ec2:InstanceID}"}}}
      """
    )
  }

  @Test func `a broker's role writes only its own A record, and the condition keys must be present`() throws {
    try expect(
      statements("iam/policy-broker-2.json")["route53:ChangeResourceRecordSets hostedzone"],
      """
      {"Resource": "arn:aws:route53:::hostedzone/Z0123456789", "Condition": {
        "ForAllValues:StringEquals": {
          "route53:ChangeResourceRecordSetsNormalizedRecordNames": ["kafka-2.example"],
          "route53:ChangeResourceRecordSetsRecordTypes": ["A"],
          "route53:ChangeResourceRecordSetsActions": ["UPSERT"]},
        "Null": {
          "route53:ChangeResourceRecordSetsNormalizedRecordNames": "false",
          "route53:ChangeResourceRecordSetsRecordTypes": "false",
          "route53:ChangeResourceRecordSetsActions": "false"}}}
      """
    )
  }

  @Test func `a broker's role completes lifecycle actions only for its own Auto Scaling group`() throws {
    let actions = "autoscaling:CompleteLifecycleAction, autoscaling:RecordLifecycleActionHeartbeat"
    let statement = try statements("iam/policy-broker-2.json")["\(actions) autoScalingGroupName"] as? [String: Any]
    #expect(
      statement?["Resource"] as? String
        == "arn:aws:autoscaling:ap-northeast-2:ACCOUNT:autoScalingGroup:*:autoScalingGroupName/shop-broker-2"
    )
  }

  @Test func `the shared role attaches the cluster's data volumes only to the calling instance`() throws {
    let statements = try statements("iam/policy.json", identity: "volume")
    try expect(
      statements["ec2:AttachVolume, ec2:DetachVolume volume"],
      """
      {"Resource": "arn:aws:ec2:ap-northeast-2:ACCOUNT:volume/*", "Condition": {"StringEquals":
        {"aws:ResourceTag/kafka-cluster": "shop", "aws:ResourceTag/kafka-broker-id": ["1", "2", "3"]}}}
      """
    )
    try expect(
      statements["ec2:AttachVolume, ec2:DetachVolume instance"],
      """
      {"Resource": "arn:aws:ec2:ap-northeast-2:ACCOUNT:instance/*", "Condition": {
        "StringEquals": {"aws:ResourceTag/kafka-cluster": "shop"},
        "ArnEquals": {"ec2:SourceInstanceARN": "arn:aws:ec2:ap-northeast-2:ACCOUNT:instance/${ec2:InstanceID}"}}}
      """
    )
  }

  @Test(arguments: [("cn-north-1", "aws-cn"), ("us-gov-west-1", "aws-us-gov")])
  func `ARNs use the region's partition`(region: String, partition: String) throws {
    let statement =
      try statements("iam/policy-broker-1.json", zone: region)["ec2:AttachVolume, ec2:DetachVolume volume"]
      as? [String: Any]
    #expect(statement?["Resource"] as? String == "arn:\(partition):ec2:\(region):ACCOUNT:volume/*")
  }

  @Test func `no role is created if the profile names an instance profile`() throws {
    let scratch = try Scratch()
    try scratch.write(
      profile("shop", "delivery: [terraform, cloudformation]\ninstance: {profile: mine}"),
      to: "cluster.yaml"
    )
    #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
    for file in ["terraform/kafka/main.tf.json", "cloudformation.yaml"] {
      let text = try scratch.read("output/shop/\(file)")
      #expect(!text.contains("aws_iam_role") && !text.contains("AWS::IAM") && text.contains("mine"))
    }
    let readme = try scratch.read("output/shop/README.md")
    #expect(
      readme.contains(
        "You manage the role of instance profile `mine`. The role needs the permissions in [`iam/policy-broker-1.json`]"
      )
    )
    #expect(try scratch.read("output/shop/iam/policy-broker-1.json").contains("ec2:AttachVolume"))
    #expect(!scratch.exists("output/shop/iam/trust.json"))
  }

  @Test(arguments: [
    (
      "fixed",
      "Each broker has a role, which lets its instance attach its own data volume"
    ),
    ("volume", "An instance could therefore take another broker's free volume or host name."),
  ])
  func `the README explains the roles, and the risk of a shared one`(identity: String, text: String)
    throws
  {
    let scratch = try Scratch()
    try scratch.write(
      profile("shop", "delivery: [terraform]\nidentity: \(identity)\nroute53: {zone_id: Z0123456789}"),
      to: "cluster.yaml"
    )
    #expect(try scratch.run(["render", "cluster.yaml"]).status == 0)
    #expect(try scratch.read("output/shop/README.md").contains(text))
  }
}
