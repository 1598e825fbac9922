import TestSupport
import Testing

/// `cluster.sh` keeps working for a cluster's owner, and asks anybody else.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct OwnershipTests {
  private static let backUp = """
    back_up() {
      local volume=$(query "Volumes[?Tags[?Key=='kafka-broker-id']].VolumeId" ec2 describe-volumes)
      snapshot=$(query SnapshotId ec2 create-snapshot --volume-id $volume)
      aws ec2 create-tags --resources $snapshot --tags "$(aws ec2 describe-volumes --volume-ids $volume --query 'Volumes[0].Tags' --output json)"
      aws ec2 create-tags --resources $snapshot --tags Key=kafka-backup,Value=orders
    }
    """

  @Test func `a failed launch neither deletes nor restores a namesake unasked`() throws {
    let lines = try linesInNewAccount(
      """
      \(Self.backUp)
      touch lab/no-claim; draw; fail_call 'ec2 run-instances --launch-template*' VcpuLimitExceeded
      refused VcpuLimitExceeded administrator launch --no-wait | uniq; rm lab/fail; mv output failed
      draw --set nodes.host=kafka.second.internal; administrator launch --no-wait; back_up; running > before
      rm -r output; mv failed output
      refused 'Is it your cluster' administrator delete --yes --and-data --no-snapshot
      refused 'Is it your cluster' administrator restore 2099-01-01 --yes
      running | cmp - before
      """
    )
    #expect(lines == ["VcpuLimitExceeded", "Is it your cluster", "Is it your cluster"])
  }

  @Test func `the owner is not asked after a restore, in an older checkout, or with the history of version 0.10`()
    throws
  {
    let lines = try linesInNewAccount(
      """
      \(Self.backUp)
      touch lab/no-claim; echo 1 > lab/brokers; draw; cluster launch --no-wait; cp -r output older; back_up
      draw --set instance.type=m5.xlarge; cluster restore 2099-01-01 --yes
      plan() { cluster delete --dry-run; said 'ANOTHER TEAM|Terminate'; }
      plan; rm -r output; mv older output; plan
      sed -i /^resource/d output/orders/launched-in; cluster delete --yes; running | wc -l
      """
    )
    #expect(lines == ["Terminate", "Terminate", "0"])
  }

  /// A cluster without an ID, which is prepared in the default VPC, but pasted into another.
  private static let pastedElsewhere = """
    paste_into() {
      local subnet=$(query 'Subnets[0].SubnetId' ec2 describe-subnets --filters Name=vpc-id,Values=$1 Name=availability-zone,Values=us-east-1a)
      aws ec2 run-instances --image-id ami-0123456789abcdef0 --subnet-id $subnet --user-data file://output/orders/broker-1/user-data.yaml \
        --tag-specifications 'ResourceType=instance,Tags=[{Key=kafka-cluster,Value=orders},{Key=kafka-broker-id,Value=1}]' > /dev/null
    }
    plan() { administrator delete --dry-run; said 'ANOTHER TEAM' || echo own; }
    touch lab/no-claim; draw; administrator prepare; paste_into $(new_vpc)
    """

  @Test(arguments: [
    #"! administrator stop --yes; eval "$(sed -n 's/.*If it is, run: //p' log)""#,
    #"echo 'up 1' >> output/orders/prepared-in; mv output/orders/{prepared,launched}-in; plan > /dev/null; eval "$(sed -n 's/.*allows delete --yes: //p' log)""#,
  ])
  func `a confirmed owner is believed, but the confirmation covers no later namesake`(confirmation: String) throws {
    let lines = try linesInNewAccount(
      """
      \(Self.pastedElsewhere)
      \(confirmation)
      plan
      administrator prepare --yes || true
      aws ec2 terminate-instances --instance-ids $(running) > /dev/null; paste_into $(new_vpc)
      plan
      """
    )
    #expect(lines == ["own", "ANOTHER TEAM"])
  }

  @Test func `a history that names no resource covers no instance outside the prepared network`() throws {
    let lines = try linesInNewAccount(
      """
      \(Self.pastedElsewhere)
      printf "$AWS_ACCESS_KEY_ID us-east-1\\nup 1\\n" > output/orders/launched-in
      plan
      """
    )
    #expect(lines == ["ANOTHER TEAM"])
  }

  @Test func `a job does not adopt another team's launch of a shipped profile`() throws {
    let lines = try linesInNewAccount(
      """
      CLUSTER=quickstart; touch lab/no-claim; draw; cluster launch --no-wait; running > before
      rm -r output; draw
      refused 'cannot verify' cluster launch --no-wait --yes
      refused 'cannot verify' cluster delete --and-data --no-snapshot --yes
      running | cmp - before
      """
    )
    #expect(lines == ["cannot verify", "cannot verify"])
  }

  @Test func `a prepared cluster grows and is secured after a backup, and returns after delete without its directory`()
    throws
  {
    let lines = try linesInNewAccount(
      """
      \(Self.backUp)
      draw_group; cluster prepare; back_up
      secure() { draw_three draw_group --set 'security={}'; }
      secure; cluster prepare; cluster delete --yes --and-data --no-snapshot
      rm -r output; secure
      refused "$snapshot stay unused" cluster launch --no-wait --yes | cut -d ' ' -f 2-
      cluster launch --no-wait --yes --blank-volumes; running | wc -l
      """
    )
    #expect(lines == ["stay unused", "3"])
  }

  @Test(arguments: [false, true])
  func `another checkout continues after the placeholders`(hasOwnGroup: Bool) throws {
    let lines = try linesInNewAccount(
      """
      create_zone > log; zone=$(zones)
      draw_group --set route53.zone_id=${zone##*/} \(hasOwnGroup ? "--set instance.security_groups=[$(new_security_group own)]" : "")
      fail_call 'iam create-role*' AccessDenied; refused 'an administrator must' cluster prepare; rm lab/fail output/orders/prepared-in
      refused 'reserved for this cluster' administrator prepare --yes
      BASH_ENV='' output/orders/cluster.sh prepare <<< y &> log
      """
    )
    #expect(lines == ["an administrator must", hasOwnGroup ? "reserved for this cluster" : "succeeded"])
  }

  @Test func `delete keeps the security group of a bastion, which is no broker although it sets CLUSTER`() throws {
    let lines = try linesInNewAccount(
      """
      draw_group; cluster launch --no-wait
      group() { query "SecurityGroups[?GroupName == 'kafka-orders'].GroupId" ec2 describe-security-groups; }
      bastion=$(query 'Instances[].InstanceId' ec2 run-instances --image-id ami-0123456789abcdef0 --security-group-ids $(group) --user-data CLUSTER=orders)
      cluster delete --yes --and-data --no-snapshot
      said "$(group), which is also used by $bastion" | wc -l; said '^Deleted'; [ "$(running)" = $bastion ]; group | wc -w
      """
    )
    #expect(lines == ["1", "Deleted", "1"])
  }
}
