import Foundation
import TestSupport
import Testing

/// Runs the commands of a cluster's README against the local AWS API, up to a `cluster.sh status` that reaches stand-ins for the nodes.
@Suite(.waiting, .enabled(if: LocalAWS.shared != nil, "needs the AWS CLI and moto")) struct PasteRecipeTests {
  private static let zones = "--zones us-east-1a,us-east-1b,us-east-1c"
  private static let volumes = "volumes: 1 us-east-1a 2 us-east-1b 3 us-east-1c"
  private static let three = "instances: 3\n\(volumes)\nrecords: instance instance instance\nhealthy\n"
  private static let group =
    "instances: 3\n\(volumes)\nrecords: 192.0.2.1 192.0.2.1 192.0.2.1\ngroup: 3 3 3 AZRebalance\nhealthy\n"

  /// The commands of a section of docs/paste.md.
  private func documented(_ section: String) throws -> String {
    try MarkdownPage("docs/paste.md").blocks.filter { $0.section == section }.map(\.text).joined()
  }

  /// Follows the README of the cluster `orders` in an empty account.
  /// - Parameters:
  ///   - setup: commands that render the cluster.
  ///   - withTerraform: whether to use the README's Terraform configuration instead of the steps that it replaces.
  ///   - after: commands to run after the recipe.
  /// - Returns: the output of the inspection, the last line of the recipe's check, and the output of `after`.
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
        curl() { echo 198.51.100.7; }
        export -f curl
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
    let readme = try scratch.read("output/orders/README.md")
    let replaced = withTerraform ? ["IAM", "Data volumes", "Launch template", "Auto Scaling group"] : []
    let launch = try #require(readme.firstMatch(of: #/\*\*Step 1: .*?\*\*Step \d+: Profile/#.dotMatchesNewlines()))
    let steps = launch.0.split(separator: "**Step ").filter { step in !replaced.contains { step.contains(": \($0).**") }
    }
    var blocks = MarkdownPage(text: steps.joined()).blocks.map(\.text)
    let check = blocks.removeLast()
    if withTerraform {
      let all = MarkdownPage(text: readme).blocks
      let index = try #require(all.firstIndex { $0.language == "hcl" })
      try scratch.write(all[index].text, to: "main.tf")
      blocks += [
        "export TF_CLI_ARGS_apply=-auto-approve; terraform() { terraform_alone \"$@\"; }\n", all[index + 1].text,
        "TEMPLATE=$(aws ec2 describe-launch-templates --query 'LaunchTemplates[].LaunchTemplateName' --output text)\n",
      ]
    }
    return try run(
      """
      ls output/orders | sed -n 's/^broker-//p' > lab/brokers
      grep -qs AttachVolume output/orders/iam/policy* || touch lab/no-claim
      # The stand-in's nodes claim their volumes when these are listed, which a waiter doesn't do through it.
      aws() { if [ "$2" = wait ]; then command aws ec2 describe-volumes > /dev/null; fi; command aws "$@"; }
      {
      \(blocks.joined())
      } > log
      inspect() { (. '\(Scratch.checkout.path)/Tests/CommandTests/Documentation/inspect-recipe.sh'); }
      inspect
      # The check must pass without a retry.
      (sleep() { exit 1; }; \(check)) > log
      sed -i /^draft:/d profiles/*.yaml
      tail -n 1 log
      \(after)
      """
    )
  }

  @Test func `one broker is reachable and backed up, and stays reachable from a new template version`() throws {
    let after = """
      grep -c 'not being backed up' log || true
      cat lab/policy
      kafka-cloud-init render orders --set broker.log.retention.hours=24 &> log
      output/orders/cluster.sh launch --no-wait &> log
      inspect > log
      ls lab | grep -c no-agent || true
      """
    let found = try follow(documented("One broker"), after: after)
    #expect(found == "instances: 1\nvolumes: 1 us-east-1a\nrecords: instance\nhealthy\n0\npolicy-1\n0\n")
  }

  @Test func `three brokers get their own user-data, zone and DNS record, and the printed command opens a new port`()
    throws
  {
    let after = """
      kafka-cloud-init render orders --set 'services=[controller, broker, connect]' 2> log | sed -n 's/.*: open port 8083: //p' > command
      (unset GROUP VPC; . ./command) > log
      aws ec2 describe-security-groups --group-ids "$GROUP" --output text \
        --query 'SecurityGroups[].IpPermissions[?FromPort==`8083`][].[IpRanges[].CidrIp, UserIdGroupPairs[].GroupId][][]' |
        sed "s/$GROUP/nodes/" | xargs -n 1 | sort | xargs
      """
    #expect(try follow(documented("Three brokers"), after: after) == Self.three + "172.31.0.0/16 nodes\n")
  }

  @Test func `a group's instances find their volumes, and cluster.sh leaves launching to the group`() throws {
    let setup = """
      \(try documented("An Auto Scaling group"))
      cat >> profiles/orders.yaml << 'EOF'
      instance: {tags: {'cost center': 'a, "b" \\ it''s $DIRECTORY'}}
      services: {controller: {on: [1, 2, 3]}, broker: }
      EOF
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
    #expect(try follow(setup, after: after) == Self.group + "a, \"b\" \\ it's $DIRECTORY\ninstances: 3\n")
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
      kafka-cloud-init init orders \(Self.zones) --delivery launch-template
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
      subnet() { aws ec2 create-subnet --vpc-id $VPC --availability-zone us-east-1a --cidr-block $1 --query Subnet.SubnetId --output text; }
      aws ec2 modify-subnet-attribute --subnet-id "$(subnet 10.0.1.0/24)" --map-public-ip-on-launch
      subnet 10.0.2.0/24 > private
      kafka-cloud-init init orders --brokers 1 --zones us-east-1a --delivery launch-template --security-groups \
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
      kafka-cloud-init render orders.yaml --delivery launch-template --set \(setting)
      """
    let found = try follow(setup)
    #expect(found.hasPrefix("instances: 1\n") && found.hasSuffix("healthy\n"), "\(found)")
  }

  @Test func `a broker on Debian is reachable over SSH, and status gives the cause when it is not`() throws {
    let setup = """
      kafka-cloud-init init orders --brokers 1 --zones us-east-1a --delivery launch-template
      kafka-cloud-init render orders --set instance.operating_system=debian-13
      """
    let after = "touch lab/shut; { output/orders/cluster.sh status || true; } | grep -o 'It has no IAM role'"
    #expect(try follow(setup, after: after).hasSuffix("healthy\nIt has no IAM role\n"))
  }

  @Test func `each broker gets its own group from the files of delivery autoscaling`() throws {
    let setup = """
      kafka-cloud-init init orders --brokers 1 --zones us-east-1a --delivery autoscaling \
        --subnets "$(aws ec2 describe-subnets --filters Name=availability-zone,Values=us-east-1a --query 'Subnets[0].SubnetId' --output text)" \
        --security-groups "$(aws ec2 create-security-group --group-name own --description own --query GroupId --output text)"
      kafka-cloud-init render orders
      """
    let expected = "instances: 1\nvolumes: 1 us-east-1a\nrecords: instance\ngroup: 1 1 1 AZRebalance\nhealthy\n"
    #expect(try follow(setup) == expected)
  }

  @Test(.enabled(if: LocalAWS.has("terraform") && LocalAWS.providers != nil, "needs terraform and its AWS provider"))
  func `the Terraform configuration creates the same resources as the commands`() throws {
    #expect(try follow(documented("An Auto Scaling group"), withTerraform: true) == Self.group)
  }

  @Test func `the committed quickstart launches without a role or a hosted zone, and its deletion keeps the data`()
    throws
  {
    let blocks = try MarkdownPage("output/quickstart/README.md").blocks.map(\.text)
    let outcome = try #require(LocalAWS.shared).shell(
      """
      export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount())
      ln -s '\(Scratch.checkout.path)/output' .
      { \(blocks.prefix(3).joined()) } > log
      sed -E 's/lt-[0-9a-f]+/TEMPLATE/; s/^[0-9.]+:/ADDRESS:/' log
      aws ec2 describe-instance-attribute --instance-id $INSTANCE --attribute userData --query UserData.Value --output text |
        base64 --decode | cmp - output/quickstart/broker-1/user-data.yaml
      aws ec2 describe-security-groups --query 'sort(SecurityGroups[].IpPermissions[].FromPort)' --output text --group-ids \
        $(aws ec2 describe-instances --query 'Reservations[].Instances[].SecurityGroups[].GroupId' --output text)
      unset INSTANCE GROUP VPC
      { \(blocks[blocks.count - 1]) } > log
      aws ec2 describe-volumes --query 'length(Volumes[?Size==`20`])'
      """,
      in: Scratch()
    )
    #expect(outcome.output == "\"TEMPLATE\"\nADDRESS:9092\n8081\t9092\n1\n", "\(outcome.errors)")
  }

  @Test func `the pasted quickstart takes a setting, a domain and a web UI as its README says`() throws {
    let blocks = try MarkdownPage("output/quickstart/README.md").blocks
    let change = try #require(blocks.first { $0.section == "Change it" }).text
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
      curl() { echo 198.51.100.7; }
      export -f curl
      kafka-cloud-init render quickstart > log
      { \(blocks.prefix(3).map(\.text).joined()) } > log
      for edit in '/^draft:/d; s/partitions: 3/partitions: 6/' 's/host: kafka-{id}/&.quickstart.internal/' 's/schema-registry:/kafka-ui:/'; do
        sed -i "$edit" profiles/quickstart.yaml
        { \(change) } >> said 2>&1 || { cat said >&2; exit 1; }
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
    let blocks = try MarkdownPage("docs/paste.md").blocks.filter { $0.section.hasPrefix("In your own") }.map(\.text)
    let scratch = try Scratch()
    let provider = "provider \"aws\" {\n  skip_requesting_account_id = true\n}\n"
    try scratch.write(provider + blocks[0].replacing("orders-broker-1", with: "own-\(form)"), to: "main.tf")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      kafka-cloud-init() { "$PROGRAM" "$@" &> log; }
      kafka-cloud-init init orders --brokers 1 --zones us-east-1a --delivery launch-template
      sed -i '/^user_data_form/s/text/\(form)/' profiles/orders.yaml
      kafka-cloud-init render orders
      \(blocks[3])
      AWS_SESSION_TOKEN=administrator terraform apply -auto-approve > log
      echo '{}' > stack.json
      \(blocks[1].replacing("orders-broker-1", with: "stack-\(form)"))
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

  @Test func `the steps create nothing for a company's domain that has no private hosted zone`() throws {
    let setup = """
      kafka-cloud-init init orders \(Self.zones) --delivery launch-template --host 'kafka-{id}.acme.com'
      kafka-cloud-init render orders
      sed -n '/Step 1: /,/Step 4: /s/^    //p' output/orders/README.md | { ! bash -e 2> log; }
      grep -q 'no private hosted zone for acme.com' log
      test -z "$(aws route53 list-hosted-zones --query HostedZones --output text)"
      VPC=$(aws ec2 describe-vpcs --query 'Vpcs[0].VpcId' --output text)
      eval "$(grep -o 'aws route53 create-hosted-zone[^`]*' output/orders/README.md)"
      """
    #expect(try follow(setup) == Self.three)
  }

  @Test func `the steps and cluster.sh attach managed policies, which don't block the role's deletion`() throws {
    let setup = """
      for name in a b; do
        aws iam create-policy --policy-name $name --query Policy.Arn --output text > $name \
          --policy-document '{"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "s3:GetObject", "Resource": "*"}]}'
      done
      kafka-cloud-init init orders --dev --zones us-east-1a --delivery launch-template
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
