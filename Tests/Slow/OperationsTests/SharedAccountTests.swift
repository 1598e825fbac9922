import Foundation
import TestSupport
import Testing

/// Runs a script with the functions of shared-account.sh in a new account, and returns the lines that it prints.
func linesInNewAccount(_ script: String) throws -> [String] {
  let scratch = try Scratch()
  try scratch.write("MOUNT=$LAB/node BOOTSTRAP=localhost:29092\n", to: "lab/node/node.env")
  try scratch.write("1\n2\n3\n", to: "lab/brokers")
  let outcome = try #require(LocalAWS.shared).shell(
    """
    export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount()) AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1 AWS_MAX_ATTEMPTS=1
    export LAB=$PWD/lab CLUSTER=orders PATIENCE=0 CALM=0 PATH=\(LocalAWS.commands):$PATH
    . '\(Scratch.checkout.path)/Tests/Slow/OperationsTests/shared-account.sh'
    \(script)
    """,
    in: scratch
  )
  let log = (try? scratch.read("log")) ?? ""
  try #require(outcome.status == 0, "\(outcome.output)\(log.suffix(2_000))\(outcome.errors.suffix(1_000))")
  return outcome.output.split(separator: "\n").map(String.init)
}

/// What `cluster.sh` does beside other teams' resources, and with what an earlier run has left.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct SharedAccountTests {
  @Test func `a company's zone gets no wildcard, and is hidden only after a question`() throws {
    let lines = try linesInNewAccount(
      """
      CLUSTER=shop; create_zone > log; put_record db.eu.orders.internal 10.1.2.3
      draw --set nodes.host=kafka.eu.orders.internal --set 'route53={}' --delivery cloudformation
      refused 'db.eu.orders.internal' cluster launch --no-wait
      draw_group --set nodes.host=kafka.eu.orders.internal
      refused 'Hide these' cluster prepare
      draw_group; cluster prepare; records
      """
    )
    #expect(lines == ["db.eu.orders.internal", "Hide these", "db.eu.orders.internal. kafka-1.orders.internal."])
  }

  @Test(arguments: ["", "create_zone > log"])
  func `a new cluster refuses reserved host names, and deletes only its own`(zone: String) throws {
    let lines = try linesInNewAccount(
      """
      \(zone)
      draw_three draw; administrator prepare
      CLUSTER=second; draw_three draw
      for command in prepare launch; do refused 'has reserved' administrator $command; done
      draw_three draw --set 'nodes.host=second-{id}.orders.internal'; administrator prepare
      draw_three draw; administrator delete --yes; records
      """
    )
    let records = "kafka-1.orders.internal. kafka-2.orders.internal. kafka-3.orders.internal."
    #expect(lines == ["has reserved", "has reserved", records])
  }

  @Test(arguments: [("prepare", "administrator must run"), ("launch --no-wait", "If nothing there uses it")])
  func `delete keeps a DNS record from another VPC, and the association of a cluster that has run`(
    command: String,
    advice: String
  ) throws {
    let lines = try linesInNewAccount(
      """
      draw_group --set route53.zone_id=$(create_zone) --set network.vpc=$(new_vpc)
      cluster \(command)
      put_record kafka-1.orders.internal 10.0.9.9
      denied delete --yes; said '\(advice)'
      follow 'route53 disassociate'
      records; query 'length(VPCs)' route53 get-hosted-zone --id $(zones)
      """
    )
    #expect(lines == [advice, "kafka-1.orders.internal.", "1"])
  }

  @Test(arguments: ["prepare", "launch --no-wait"])
  func `a backup policy that was edited to keep months is not reset without a yes`(command: String) throws {
    let lines = try linesInNewAccount(
      #"""
      draw_group --set backup.days=7; cluster \#(command)
      id=$(query 'Policies[].PolicyId' dlm get-lifecycle-policies)
      details() { aws dlm get-lifecycle-policy --policy-id $id --query Policy.PolicyDetails --output json; }
      aws dlm update-lifecycle-policy --policy-id $id --policy-details "$(details | sed s/DAYS/MONTHS/)"
      refused 'DELETE backups after 7 days' cluster \#(command)
      details | grep -oE 'DAYS|MONTHS'
      cluster \#(command) --yes; details | grep -oE 'DAYS|MONTHS'
      """#
    )
    #expect(lines == ["DELETE backups after 7 days", "MONTHS", "DAYS"])
  }

  @Test(arguments: ["prepare", "launch --no-wait"])
  func `a single broker that waits for its lost volume gets the approved blank one`(command: String) throws {
    let lines = try linesInNewAccount(
      #"""
      draw --set data.claim=true --set 'route53={}'; cluster prepare; console output/orders < log; cluster prepare
      touch lab/no-claim
      volume=$(query 'Volumes[].VolumeId' ec2 describe-volumes --filters Name=tag-key,Values=kafka-broker-id)
      aws ec2 detach-volume --volume-id $volume --instance-id $(running) --device /dev/sdf > log; aws ec2 delete-volume --volume-id $volume
      refused 'pass --blank-volumes' cluster \#(command)
      rm lab/no-claim; cluster \#(command) --blank-volumes
      query 'length(Volumes)' ec2 describe-volumes --filters Name=tag-key,Values=kafka-broker-id
      """#
    )
    #expect(lines == ["pass --blank-volumes", "1"])
  }

  @Test func `the script and the variables find a hosted zone on the second page`() throws {
    let lines = try linesInNewAccount(
      #"""
      draw_group; cluster prepare
      cat > lab/replies << 'END'
      if [[ $* = *zones-by-vpc* && $* != *--next-token* ]]; then
        case $* in
          *'--output json') echo '{"HostedZoneSummaries": [{"Name": "other.test.", "HostedZoneId": "Z1"}], "NextToken": "two"}' ;;
          *) printf 'None\ttwo\n' ;;
        esac
        exit
      fi
      END
      for command in prepare launch; do cluster $command --dry-run; said 'Create the private' || echo found; done
      . output/orders/variables.sh; zones | grep -cx "${ZONE##*/}"
      """#
    )
    #expect(lines == ["found", "found", "1"])
  }

  @Test func `an old AWS CLI and a shared VPC stop a launch before anything is billed`() throws {
    let lines = try linesInNewAccount(
      """
      draw_three draw_group --set 'security={}'
      echo 'if [[ $* = *skeleton* ]]; then echo AutoScalingGroupName && exit; fi' > lab/replies
      "$PROGRAM" check cluster.yaml -o new --set identity=volume --set nodes.count=3 --set 'nodes.zones=[us-east-1a, us-east-1b, us-east-1c]' &> log
      said 'too old'
      refused 'too old' cluster launch
      rm lab/replies; fail_call '*create-hosted-zone*' '(InvalidVPCId)'
      refused 'another account' cluster launch
      resources | cut -f 1
      """
    )
    // The security group precedes the hosted zone, so that another checkout recognizes the placeholders.
    #expect(lines == ["too old", "too old", "another account", "security-group"])
  }

  @Test func `one KMS key survives an interruption, and delete finds all that a changed profile has left`() throws {
    let lines = try linesInNewAccount(
      """
      draw_three draw_group --set 'security={}' --set backup.days=7
      fail_call 'kms create-alias*' 'Could not connect'
      refused 'Could not connect' cluster prepare
      rm lab/fail
      echo 'if [[ $* = *--*key-id* && $1 = kms ]] && mkdir "$LAB/$2" 2> /dev/null; then echo NotFoundException >&2 && exit 254; fi' > lab/replies
      cluster prepare
      rm lab/replies; grep -c 'kms create-key' lab/calls
      key=$(query "Aliases[?AliasName == 'alias/kafka-orders'].TargetKeyId" kms list-aliases)
      query KeyRotationEnabled kms get-key-rotation-status --key-id $key
      draw --set network.vpc=$(new_vpc) --set data.claim=true --set nodes.host=kafka.moved.internal
      administrator prepare
      aws iam put-role-policy --role-name kafka-orders --policy-name company --policy-document file://output/orders/iam/developer.json
      administrator delete --yes --and-data --no-snapshot
      resources; query KeyMetadata.KeyState kms describe-key --key-id $key
      """
    )
    #expect(lines == ["Could not connect", "1", "True", "PendingDeletion"])
  }

  @Test(arguments: [
    (
      "aws kms create-alias --alias-name alias/kafka-orders --target-key-id $(query KeyMetadata.KeyId kms create-key)",
      ""
    ),
    ("", "aws ssm put-parameter --name /other --type SecureString --value secret --key-id alias/kafka-orders > log"),
  ])
  func `delete keeps a KMS key and its alias that somebody else has created or uses`(before: String, after: String)
    throws
  {
    let lines = try linesInNewAccount(
      """
      \(before)
      draw_three draw_group --set 'security={}'; cluster authority
      \(after)
      administrator delete --yes --and-data --no-snapshot
      query KeyMetadata.KeyState kms describe-key --key-id alias/kafka-orders
      """
    )
    #expect(lines == ["Enabled"])
  }

  @Test func `--yes creates no new CA for a cluster that has run`() throws {
    let lines = try linesInNewAccount(
      """
      draw_three draw_group --set 'security={}' --set cluster_id=gy7n4qFqFUGrh-S7O1QHdA
      cluster launch --no-wait
      aws ssm delete-parameter --name /kafka-cloud-init/orders
      refused 'No option answers' cluster authority --yes
      rm output/orders/launched-in
      aws ec2 delete-tags --resources $(query 'Volumes[].VolumeId' ec2 describe-volumes) --tags Key=kafka-requires
      fail_call 'ssm send-command*' InvalidInstanceId
      refused 'No option answers' cluster prepare --yes
      aws autoscaling delete-auto-scaling-group --force-delete --auto-scaling-group-name orders-brokers
      refused 'No option answers' cluster launch --no-wait --yes
      """
    )
    #expect(lines == Array(repeating: "No option answers", count: 3))
  }

  @Test func `kept data returns with its role and zone, and a prepared namesake cannot delete it`() throws {
    let lines = try linesInNewAccount(
      """
      touch lab/no-claim; draw; administrator prepare
      draw -o other --set network.vpc=$(new_vpc); BASH_ENV= other/orders/cluster.sh prepare &> log
      draw -o second; second/orders/cluster.sh prepare &> log
      second/orders/cluster.sh delete --yes &> log || said 'cannot verify'
      cluster launch --no-wait; resources > before
      cluster delete --yes
      other/orders/cluster.sh delete --yes --and-data --no-snapshot &> log || said 'cannot verify'
      cluster launch --no-wait; resources | diff before -
      aws ec2 terminate-instances --instance-ids $(running) > log
      cluster prepare; said 'Launch template|launch instead'
      """
    )
    #expect(lines == ["cannot verify", "cannot verify", "launch instead"])
  }

  @Test func `a backup makes a launch ask for a blank volume, unless this directory has deleted the data`() throws {
    let lines = try linesInNewAccount(
      """
      draw_group; cluster prepare
      aws ec2 create-snapshot --volume-id $(query 'Volumes[].VolumeId' ec2 describe-volumes) \
        --tag-specifications 'ResourceType=snapshot,Tags=[{Key=kafka-cluster,Value=orders},{Key=kafka-broker-id,Value=1}]' > log
      cluster delete --yes --and-data --no-snapshot
      cluster prepare --dry-run; said 'blank volume' || echo unasked
      rm -f output/orders/prepared-in
      refused 'pass --blank-volumes' cluster launch --no-wait --yes
      """
    )
    #expect(lines == ["unasked", "pass --blank-volumes"])
  }

  @Test func `a denied alarm stack stops neither launch nor delete`() throws {
    let lines = try linesInNewAccount(
      """
      draw_group --set alarms.email=ops@corp.test
      fail_call 'cloudformation de[lp]*' AccessDenied
      cluster launch --no-wait; said 'NO ALARMS'
      mv lab/fail .; follow cloudformation; mv fail lab
      cluster delete --yes --and-data --no-snapshot
      rm lab/fail; follow cloudformation; resources
      """
    )
    #expect(lines == ["NO ALARMS"])
  }

  @Test(arguments: [
    ("SecurityGroupIds", ""), ("NetworkInterfaces[0].Groups", ", address: 172.31.0.9"),
  ])
  func `a new template version keeps what was added by hand, and drops what the profile has removed`(
    field: String,
    address: String
  ) throws {
    let lines = try linesInNewAccount(
      """
      a=$(new_security_group a) b=$(new_security_group b) hand=$(new_security_group hand)
      deploy() { draw --set 'nodes=[{id: 1, host: kafka.internal, zone: us-east-1a\(address)}]' "$@" && cluster launch --no-wait; }
      deploy --set "instance.security_groups=[$a, $b]"
      # Version 0.10 has recorded no resources.
      sed -i /^resource/d output/orders/launched-in
      edit_template orders-broker-1 '.\(field) += ["'$hand'"] | .IamInstanceProfile.Name = "company"'
      for team in one two; do deploy --set "instance.security_groups=[$a]" --set instance.tags.team=$team; done
      said 'team=one → team=two'
      latest orders-broker-1 '.\(field)[], .IamInstanceProfile.Name' | sed "s/$a/a/; s/$hand/hand/"
      """
    )
    #expect(lines == ["team=one → team=two", "hand", "a", "company"])
  }

  @Test(arguments: [("y", "kafka-orders"), ("n", "company")])
  func `a first launch asks about a foreign instance profile, and later ones keep to the answer`(
    answer: String,
    profile: String
  ) throws {
    let lines = try linesInNewAccount(
      """
      touch lab/no-claim; draw_group
      aws iam create-instance-profile --instance-profile-name company > log
      aws ec2 create-launch-template --launch-template-name orders-brokers \
        --launch-template-data "$(jq '.IamInstanceProfile.Name = "company"' output/orders/brokers/launch-template.json)" > log
      BASH_ENV= output/orders/cluster.sh launch --no-wait <<< \(answer) &> log; said 'company with kafka-orders'
      draw_group --set instance.tags.team=one; administrator launch --no-wait --yes
      said 'Set the policy' || latest orders-brokers .IamInstanceProfile.Name
      """
    )
    #expect(lines == ["company with kafka-orders", profile])
  }
}
