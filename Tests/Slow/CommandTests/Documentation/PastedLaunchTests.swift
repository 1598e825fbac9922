import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// Follows the steps of a cluster's README against the local AWS API, up to a `cluster.sh status` that reaches stand-ins for the nodes.
@Suite(.waiting, .enabled(if: LocalAWS.shared != nil, "needs the AWS CLI and moto")) struct PastedLaunchTests {
  private static let zones = "--zones us-east-1a,us-east-1b,us-east-1c"
  private static let volumes = "volumes: 1 us-east-1a 2 us-east-1b 3 us-east-1c"
  private static let three = "instances: 3\n\(volumes)\nrecords: instance instance instance\nhealthy\n"
  private static let group =
    "instances: 3\n\(volumes)\nrecords: 192.0.2.1 192.0.2.1 192.0.2.1\ngroup: 3 3 3 AZRebalance 66 100\nhealthy\n"

  private let page: MarkdownPage

  init() throws { page = try MarkdownPage("docs/paste.md") }

  /// Follows the README of the cluster `orders` in an empty account.
  /// - Parameters:
  ///   - setup: commands that render the cluster.
  ///   - withTerraform: whether to use the manual's Terraform configuration instead of the console.
  ///   - after: commands to run after the steps.
  /// - Returns: the output of the inspection, the last line of the status, and the output of `after`.
  /// - Throws: if a command fails.
  private func follow(_ setup: String, withTerraform: Bool = false, after: String = "") throws -> String {
    let scratch = try Scratch()
    try scratch.write("MOUNT=$LAB/node BOOTSTRAP=localhost:29092\n", to: "lab/node/node.env")
    let account = LocalAWS.newAccount()
    func run(_ script: String) throws -> String {
      let outcome = try #require(LocalAWS.shared).shell(
        """
        export AWS_ACCESS_KEY_ID=\(account) AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1 AWS_MAX_ATTEMPTS=1
        export LAB=$PWD/lab CLUSTER=orders PATIENCE=0 CALM=0 PATH=\(LocalAWS.commands):$PATH
        kafka-cloud-init() { "$PROGRAM" "$@"; }
        \(script)
        """,
        in: scratch,
        withTerraform: withTerraform
      )
      let log = (try? scratch.read("log")) ?? ""
      try #require(outcome.status == 0, "\(log.suffix(600))\(outcome.output)\(outcome.errors.suffix(1_500))")
      return outcome.output
    }
    _ = try run(setup)
    let readme = MarkdownPage(text: try scratch.read("output/orders/README.md"))
    try scratch.write(page.code("terraform-template", "terraform-group"), to: "main.tf")
    let terraform = """
      terraform_alone init
      AWS_SESSION_TOKEN=administrator terraform_alone apply -auto-approve -var directory=brokers -var security_group=$GROUP \
        -var "subnets=$(grep -o 'subnet-[0-9a-f]*' prepared | jq -Rnc '[inputs]')"
      """
    return try run(
      """
      ls output/orders | sed -n 's/^broker-//p' > lab/brokers
      grep -qs AttachVolume output/orders/iam/policy* || touch lab/no-claim
      { BASH_ENV= \(try readme.code("Prepare")) } > prepared
      . output/orders/variables.sh
      # Do what `prepare` asks of the user's own security group and role.
      for port in $(sed -n 's/ from the nodes//p; s/ from the VPC//p; s/ from your applications//p' prepared | tr -s ', ' '\\n' | sort -u); do
        aws ec2 authorize-security-group-ingress --group-id $GROUP --protocol tcp --port $port --cidr 10.0.0.0/8 > log
      done
      for file in $(sed -n 's/^Add \\([^ ]*\\) to the role.*/\\1/p' prepared); do
        aws iam put-role-policy --role-name own --policy-name kafka --policy-document file://$file
      done
      { \(withTerraform ? terraform : "console output/orders < prepared"); } > log
      { \(try readme.code("Check")) } > log
      inspect() { (. '\(Scratch.checkout.path)/Tests/Slow/CommandTests/Documentation/inspect-launch.sh'); }
      inspect
      select_broker 1 > log
      [[ $INSTANCE = i-* && $VOLUME = vol-* ]]
      output/orders/cluster.sh status > log
      tail -n 1 log
      \(after)
      """
    )
  }

  @Test func `one broker is reachable and backed up, and stays reachable from a new template version`() throws {
    let after = """
      grep -c 'not being backed up' log || true
      aws dlm get-lifecycle-policies --query 'length(Policies)'
      kafka-cloud-init render orders --set broker.log.retention.hours=720 &> log
      output/orders/cluster.sh launch --no-wait &> log
      inspect > log
      ls lab | grep -c no-agent || true
      """
    let found = try follow(page.code("one-broker"), after: after)
    #expect(found == "instances: 1\nvolumes: 1 us-east-1a\nrecords: instance\nhealthy\n0\n1\n0\n")
  }

  @Test func `the manual's replacement keeps the data volume, and stops if EC2 creates a second`() throws {
    let manual = try MarkdownPage("docs/by-hand.md")
    let after = """
      \(try manual.code("terminate-single"))
      { \(try manual.code("launch-single").replacing("--block-device-mappings DeviceName=$DEVICE,NoDevice=", with: "")) } | grep -o 'second data volume' || true
      OLD=$VOLUME
      { \(try manual.code("launch-single")) } > log
      if [ "$INSTANCE $VOLUME" = "$NEW $OLD" ]; then echo kept; fi
      """
    #expect(try follow(page.code("one-broker"), after: after).hasSuffix("healthy\nsecond data volume\nkept\n"))
  }

  @Test func `three brokers get their own user-data, zone and DNS record, and the manual opens a new port`()
    throws
  {
    let after = """
      \(try MarkdownPage("docs/by-hand.md").code("open-port"))
      aws ec2 describe-security-groups --group-ids "$GROUP" --output text \
        --query 'SecurityGroups[].IpPermissions[?FromPort==`8083`][].[IpRanges[].CidrIp, UserIdGroupPairs[].GroupId][][]' |
        sed "s/$GROUP/nodes/" | xargs -n 1 | sort | xargs
      """
    #expect(try follow(page.code("three-brokers"), after: after) == Self.three + "172.31.0.0/16 nodes\n")
  }

  @Test func `a group's instances find their volumes, and cluster.sh leaves launching to the group`() throws {
    let setup = """
      \(try MarkdownPage("README.md").code("init"))
      cat >> profiles/orders.yaml << 'EOF'
      instance: {tags: {'cost center': 'a, "b" \\ it''s $DIRECTORY'}}
      EOF
      sed -i 's/^services:.*/services: {controller: {on: [1, 2, 3]}, broker: }/' profiles/orders.yaml
      rm -r output
      kafka-cloud-init render orders
      """
    let after = """
      aws ec2 describe-volumes --filters Name=tag:kafka-broker-id,Values=1 --query "Volumes[].Tags[?Key=='cost center'][].Value" --output text
      kafka-cloud-init render orders --set nodes.count=6 &> log
      output/orders/cluster.sh launch --no-wait --blank-volumes &> log
      inspect > log
      head -n 1 log
      """
    #expect(try follow(setup, after: after) == Self.group + "a, \"b\" \\ it's $DIRECTORY\ninstances: 6\n")
  }

  @Test func `the front page launches a cluster with alarms, and the manual deletes all of it, also in zsh`() throws {
    let deletion = try MarkdownPage("docs/by-hand.md").code(
      "delete-instances",
      "delete-settings",
      "delete-records",
      "delete-zone",
      "delete-data"
    )
    let after = """
      cfn-lint output/orders/alarms.yaml
      count() {
        for call in 'cloudwatch describe-alarms MetricAlarms' 'sns list-topics Topics' 'autoscaling describe-auto-scaling-groups AutoScalingGroups' \
          'ec2 describe-volumes Volumes[?Size==`100`]' 'ec2 describe-launch-templates LaunchTemplates' 'iam list-instance-profiles InstanceProfiles' \
          'route53 list-hosted-zones HostedZones'; do aws ${call% *} --query "length(${call##* })"; done | xargs
      }
      \(try MarkdownPage("docs/change.md").code("test-alarm"))
      aws cloudwatch describe-alarms --state-value ALARM --query 'MetricAlarms[].AlarmName' --output text
      cat > delete << 'END'
      \(deletion)END
      # Without the variables, the commands must select nothing.
      for shell in bash zsh; do env -u CLUSTER $shell delete &> log || true; done
      count
      echo . output/orders/variables.sh | cat - delete > script
      zsh -e script
      count
      """
    let found = try follow(MarkdownPage("README.md").code("init"), after: after)
    #expect(found == Self.group + "kafka-orders-broker-1-down\n15 1 1 3 1 1 1\n0 0 0 0 0 0 0\n")
  }

  @Test func `without route53, a group gets its DNS records, and status shows its instances that have no volume yet`()
    throws
  {
    let after = """
      touch lab/no-claim
      aws ec2 describe-volumes --filters Name=tag:kafka-broker-id,Values=1 --query 'Volumes[].[VolumeId, Attachments[0].InstanceId]' \
        --output text | { read -r volume instance; aws ec2 detach-volume --volume-id $volume --instance-id $instance --device /dev/sdf > log; }
      { output/orders/cluster.sh status || true; } | grep -oE 'booting|no instance|not attached a data volume|cluster.sh launch'
      """
    let setup = """
      kafka-cloud-init init orders --no-secure --clients vpc \(Self.zones) --delivery launch-template
      kafka-cloud-init render orders --set identity=volume
      """
    let expected = Self.group.replacing("192.0.2.1", with: "instance") + "booting\nnot attached a data volume\n"
    #expect(try follow(setup, after: after) == expected)
  }

  @Test func `a secured cluster with a bundle gets its roles, CA and bundle`() throws {
    let setup = """
      kafka-cloud-init init orders --secure \(Self.zones) --delivery launch-template
      kafka-cloud-init render orders --set metrics={} --set 'services=[controller, broker, prometheus, grafana]'
      test -e output/orders/bundle.sh
      """
    let after = "aws ssm describe-parameters --query 'Parameters[].[Type]' --output text | sort -u | xargs"
    #expect(try follow(setup, after: after) == Self.three + "SecureString String\n")
  }

  @Test func `a broker runs in a private subnet of its security group's VPC, also after replace`() throws {
    let setup = """
      VPC=$(aws ec2 create-vpc --cidr-block 10.0.0.0/16 --query Vpc.VpcId --output text)
      aws ec2 modify-vpc-attribute --vpc-id $VPC --enable-dns-hostnames
      subnet() { aws ec2 create-subnet --vpc-id $VPC --availability-zone us-east-1a --cidr-block $1 --query Subnet.SubnetId --output text; }
      aws ec2 modify-subnet-attribute --subnet-id "$(subnet 10.0.1.0/24)" --map-public-ip-on-launch
      subnet 10.0.2.0/24 > private
      kafka-cloud-init init orders --no-secure --clients vpc --brokers 1 --zones us-east-1a --delivery launch-template --security-groups \
        "$(aws ec2 create-security-group --group-name own --description own --vpc-id $VPC --query GroupId --output text)"
      sed -i '/^cluster_id/d' profiles/orders.yaml
      kafka-cloud-init render orders
      """
    let after = """
      output/orders/cluster.sh replace 1 &> log < /dev/null
      aws ec2 describe-instances --filters Name=instance-state-name,Values=running --output text \
        --query 'Reservations[].Instances[].[SubnetId]' | cmp - private
      """
    #expect(try follow(setup, after: after) == "instances: 1\nvolumes: 1 us-east-1a\nrecords: instance\nhealthy\n")
  }

  @Test(arguments: [
    "instance.profile=own",
    "nodes='[{id: 1, host: kafka.internal, zone: us-east-1a, address: 172.31.0.9}]'",
    "nodes='[{id: 1, host: kafka.internal}]'",
  ])
  func `a broker with its own role, a fixed address or no zone is reachable`(setting: String) throws {
    let setup = """
      aws iam create-role --role-name own --assume-role-policy-document '{}'
      aws iam create-instance-profile --instance-profile-name own
      aws iam add-role-to-instance-profile --instance-profile-name own --role-name own
      printf '%s\\n' 'cluster: orders' 'release: 8.3.0' 'nodes: {count: 1, host: kafka.internal, zones: [us-east-1a]}' > orders.yaml
      kafka-cloud-init render orders.yaml --delivery launch-template --set network.clients=[vpc] --set \(setting)
      """
    let found = try follow(setup)
    #expect(found.hasPrefix("instances: 1\n") && found.hasSuffix("healthy\n"), "\(found)")
  }

  @Test func `a broker on Debian is reachable over SSH, and status gives the cause when it is not`() throws {
    let setup = """
      kafka-cloud-init init orders --no-secure --clients vpc --brokers 1 --zones us-east-1a --delivery launch-template
      kafka-cloud-init render orders --set instance.operating_system=debian-13
      """
    let after = "touch lab/shut; { output/orders/cluster.sh status || true; } | grep -o 'It has no IAM role'"
    #expect(try follow(setup, after: after).hasSuffix("healthy\nIt has no IAM role\n"))
  }

  @Test func `each broker gets its own group from the files of delivery autoscaling`() throws {
    let setup = """
      kafka-cloud-init init orders --no-secure --clients vpc --brokers 1 --zones us-east-1a --delivery autoscaling \
        --subnets "$(aws ec2 describe-subnets --filters Name=availability-zone,Values=us-east-1a --query 'Subnets[0].SubnetId' --output text)" \
        --security-groups "$(aws ec2 create-security-group --group-name own --description own --query GroupId --output text)"
      kafka-cloud-init render orders
      """
    let expected = "instances: 1\nvolumes: 1 us-east-1a\nrecords: instance\ngroup: 1 1 1 AZRebalance 0 100\nhealthy\n"
    #expect(try follow(setup) == expected)
  }

  @Test(.enabled(if: LocalAWS.has("terraform") && LocalAWS.providers != nil, "needs terraform and its AWS provider"))
  func `the manual's Terraform configuration creates a group with all settings of the launch template`() throws {
    let setup = """
      \(try MarkdownPage("README.md").code("init"))
      KEY=$(aws kms create-key --query KeyMetadata.Arn --output text)
      kafka-cloud-init render orders --not-launched --set data.volume.kms_key=$KEY --set 'instance={key_name: own, tags: {team: a}, root_volume: {iops: 4000, throughput: 200}}'
      """
    let after = """
      fields() { jq -S '.TagSpecifications[].Tags |= sort | {ImageId, InstanceType, KeyName, BlockDeviceMappings, MetadataOptions, TagSpecifications}'; }
      aws ec2 describe-launch-template-versions --launch-template-name orders-brokers --query 'LaunchTemplateVersions[0].LaunchTemplateData' | fields > actual
      fields < output/orders/brokers/launch-template.json | diff - actual
      grep -cE 'KmsKeyId|Iops|Throughput|team' actual
      """
    #expect(try follow(setup, withTerraform: true, after: after) == Self.group + "5\n")
  }

  @Test func `the committed quickstart launches without a role or a hosted zone, and its deletion keeps the data`()
    throws
  {
    let outcome = try #require(LocalAWS.shared).shell(
      """
      export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount())
      ln -s '\(Scratch.checkout.path)/output' .
      PATH=$PATH:\(LocalAWS.commands) console output/quickstart < /dev/null
      . output/quickstart/variables.sh
      select_broker 1 > log
      aws ec2 describe-instance-attribute --instance-id $INSTANCE --attribute userData --query UserData.Value --output text |
        base64 --decode | cmp - output/quickstart/broker-1/user-data.yaml
      aws ec2 describe-security-groups --query 'sort(SecurityGroups[].IpPermissions[].FromPort)' --output text --group-ids \
        $(aws ec2 describe-instances --query 'Reservations[].Instances[].SecurityGroups[].GroupId' --output text)
      { \(try MarkdownPage("docs/by-hand.md").code("delete-instances")) } > log
      aws ec2 describe-volumes --query 'length(Volumes[?Size==`20`])'
      """,
      in: Scratch()
    )
    #expect(outcome.output == "8081\t9092\n1\n", "\(outcome.errors)")
  }

  @Test func `the pasted quickstart takes a setting, a domain, a web UI and alarms from cluster.sh`() throws {
    let scratch = try Scratch()
    try scratch.write("MOUNT=$LAB/node BOOTSTRAP=localhost:29092\n", to: "lab/node/node.env")
    try scratch.write("1\n", to: "lab/brokers")
    try scratch.write("", to: "lab/no-claim")
    try scratch.write(MarkdownPage.read("profiles/quickstart.yaml"), to: "profiles/quickstart.yaml")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount()) AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1
      export LAB=$PWD/lab CLUSTER=quickstart PATIENCE=0 CALM=0 PATH=\(LocalAWS.commands):$PATH
      kafka-cloud-init() { "$PROGRAM" "$@"; }
      kafka-cloud-init render quickstart > log
      console output/quickstart < /dev/null
      # Every team's quickstart looks the same, so its owner confirms it once.
      eval "$(output/quickstart/cluster.sh roll 2>&1 < /dev/null | sed -n 's/.*If it is, run: //p')"
      for edit in 's/partitions: 3/partitions: 6/' 's/host: kafka-{id}/&.quickstart.internal/' \
        's/schema-registry:/kafka-ui:/; $a alarms: {email: ops@example.com}'; do
        sed -i "$edit" profiles/quickstart.yaml
        { kafka-cloud-init render quickstart && output/quickstart/cluster.sh roll; } >> said 2>&1 || { cat said >&2; exit 1; }
      done
      grep -oE '^(Broker 1: restarting|The bootstrap address is now|All brokers are up to date)' said
      grep -o 'cluster.sh ui' output/quickstart/README.md
      """,
      in: scratch
    )
    let restart = "Broker 1: restarting\nAll brokers are up to date\n"
    #expect(
      outcome.output == "\(restart)\(restart)The bootstrap address is now\nAll brokers are up to date\ncluster.sh ui\n",
      "\(outcome.errors)"
    )
  }

  @Test(.enabled(if: hasTerraform, missingTerraform), arguments: ["text", "gzip"])
  func `the user's own Terraform and CloudFormation deliver the user-data in any form`(form: String) throws {
    let scratch = try Scratch()
    let provider = "provider \"aws\" {\n  skip_requesting_account_id = true\n}\n"
    try scratch.write(
      provider
        + page.code("terraform-template", "terraform-instance").replacing(
          "orders-${var.directory}",
          with: "own-\(form)"
        ),
      to: "main.tf"
    )
    let outcome = try #require(LocalAWS.shared).shell(
      """
      kafka-cloud-init() { "$PROGRAM" "$@" &> log; }
      kafka-cloud-init init orders --no-secure --clients vpc --brokers 1 --zones us-east-1a --delivery launch-template
      sed -i '/^user_data_form/s/text/\(form)/; $a instance: {image: ami-0123456789abcdef0}' profiles/orders.yaml
      export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount())
      kafka-cloud-init render orders
      terraform_alone init > log
      AWS_SESSION_TOKEN=administrator terraform_alone apply -auto-approve -var directory=broker-1 -var subnet=$(aws ec2 describe-subnets --query 'Subnets[0].SubnetId' --output text) \
        -var security_group=$(aws ec2 describe-security-groups --query 'SecurityGroups[0].GroupId' --output text) > log
      aws ec2 describe-instances --filters Name=tag:kafka-broker-id,Values=1 | grep m5.large
      echo '{}' > stack.json
      \(try page.code("cloudformation").replacing("orders-broker-1", with: "stack-\(form)"))
      cfn-lint stack-with-broker.json
      aws cloudformation create-stack --stack-name own-\(form) --template-body file://stack-with-broker.json > log
      for name in own stack; do
        aws ec2 describe-launch-template-versions --launch-template-name $name-\(form) --versions 1 --output text \\
          --query 'LaunchTemplateVersions[].LaunchTemplateData.UserData' | base64 -d | gzip -dcf | cmp - output/orders/broker-1/user-data.yaml
      done
      """,
      in: scratch,
      withTerraform: true
    )
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test func `prepare creates no hosted zone for a company's domain, but uses one that exists`() throws {
    let setup = """
      kafka-cloud-init init orders --no-secure --clients vpc \(Self.zones) --delivery launch-template --host 'kafka-{id}.acme.com'
      kafka-cloud-init render orders
      BASH_ENV= output/orders/cluster.sh prepare 2> log
      grep -q 'Create no private hosted zone' log
      test -z "$(aws route53 list-hosted-zones --query HostedZones --output text)"
      VPC=$(aws ec2 describe-vpcs --query 'Vpcs[0].VpcId' --output text)
      aws route53 create-hosted-zone --name acme.com --vpc VPCRegion=us-east-1,VPCId=$VPC --hosted-zone-config PrivateZone=true --caller-reference own
      """
    #expect(try follow(setup) == Self.three)
  }

  @Test func `the steps and cluster.sh attach managed policies, which don't block the role's deletion`() throws {
    let setup = """
      for name in a b; do
        aws iam create-policy --policy-name $name --query Policy.Arn --output text > $name \
          --policy-document '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}]}'
      done
      kafka-cloud-init init orders --dev --clients vpc --zones us-east-1a --delivery launch-template
      kafka-cloud-init render orders --set "instance.policies=[$(< a)]"
      """
    let after = """
      kafka-cloud-init render orders --set "instance.policies=[$(< b)]" &> log
      output/orders/cluster.sh launch --no-wait &> log
      aws iam list-attached-role-policies --role-name kafka-orders-broker-1 --query 'AttachedPolicies[].PolicyName' --output text
      output/orders/cluster.sh delete --yes &> log
      aws iam list-roles --query 'length(Roles)'
      """
    #expect(try follow(setup, after: after).hasSuffix("healthy\na\tb\n0\n"))
  }
}
