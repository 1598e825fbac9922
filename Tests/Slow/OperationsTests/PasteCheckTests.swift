import Foundation
import TestSupport
import Testing

/// Makes a mistake in the console, and follows the repair that `cluster.sh prepare` prints.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct PasteCheckTests {
  @Test func `another broker's user-data needs a new instance and a new volume`() throws {
    let lines = try linesInNewAccount(
      """
      touch lab/no-claim; draw_three draw; administrator prepare
      cp -r output/orders slip; cp slip/broker-1/user-data.* slip/broker-2
      console slip < log
      edit_template orders-broker-2 ".UserData = $(jq .UserData output/orders/broker-2/launch-template.json)"
      refused 'should be broker 2' cluster prepare
      resources | grep -c '^record.*60$'
      follow 'ec2 (terminate|delete-tags)'
      start() { aws ec2 run-instances --launch-template 'LaunchTemplateName=orders-broker-2,Version=$Latest' --subnet-id $1 > started; }
      start $(said 'instance in subnet-[0-9a-f]*' | cut -d ' ' -f 3)
      cluster prepare; said '^Prepared'
      start $(default_subnet b)
      refused 'surplus instance' cluster prepare
      """
    )
    #expect(lines == ["should be broker 2", "3", "Prepared", "surplus instance"])
  }

  @Test func `no repair deletes a data volume with its instance`() throws {
    let lines = try linesInNewAccount(
      """
      touch lab/no-claim; draw; administrator prepare; console output/orders < log; cluster prepare
      first=$(running); sleep 1
      aws ec2 run-instances --launch-template 'LaunchTemplateName=orders-broker-1,Version=$Latest' --subnet-id $(default_subnet a) > started
      second=$(running | grep -vx $first)
      aws ec2 modify-instance-attribute --instance-id $second --block-device-mappings 'DeviceName=/dev/sdf,Ebs={DeleteOnTermination=true}'
      refused "If $second is the surplus|DeleteOnTermination=false|terminate-instances" cluster prepare | sed s/$second/it/
      """
    )
    #expect(lines == ["If it is the surplus", "DeleteOnTermination=false", "terminate-instances"])
  }

  @Test func `a broker in another zone is relocated, not launched again with a blank volume`() throws {
    let lines = try linesInNewAccount(
      """
      touch lab/no-claim; draw_three draw; administrator prepare
      sed s/$(default_subnet b)/$(default_subnet a)/ log | console output/orders
      cluster prepare; said 'relocate 2|blank volume'
      cluster relocate 2 --blank-volumes
      cluster prepare; said '^(Warning|Error|Prepared)'
      """
    )
    #expect(lines == ["relocate 2", "Prepared"])
  }

  @Test(arguments: ["draw", "draw_group"])
  func `prepare, status and delete name an instance without tags`(draw: String) throws {
    let lines = try linesInNewAccount(
      """
      \(draw); administrator prepare
      sed -i '/^| Tags/s/kafka-/forgotten-/g' output/orders/README.md
      console output/orders < log
      for command in status 'delete --yes --and-data' prepare; do refused "resources $(running)" cluster $command | cut -c -9; done
      follow 'ec2 create-tags'
      cluster prepare; said 'add the tags of instances'
      """
    )
    #expect(lines == ["resources", "resources", "resources", "add the tags of instances"])
  }

  @Test func `an instance in the wrong zone is an error, and the group's other mistakes are warnings`() throws {
    let lines = try linesInNewAccount(
      """
      draw_group; cluster prepare
      a=$(default_subnet a) d=$(default_subnet d)
      sed s/$a/$d/ log | console output/orders
      refused 'add a subnet in us-east-1a|is in us-east-1d' cluster prepare
      update() { aws autoscaling update-auto-scaling-group --auto-scaling-group-name orders-brokers "$@"; }
      update --vpc-zone-identifier $a; follow 'ec2 terminate'
      update --vpc-zone-identifier $a,$d --instance-maintenance-policy MinHealthyPercentage=100,MaxHealthyPercentage=110
      cluster prepare; said 'maintenance policy|remove the subnet'
      """
    )
    #expect(lines == ["add a subnet in us-east-1a", "is in us-east-1d", "maintenance policy", "remove the subnet"])
  }

  @Test func `prepare keeps to its VPC, unless the profile names another`() throws {
    let lines = try linesInNewAccount(
      """
      draw_group --set network.clients=[vpc]; cluster prepare
      vpc=$(new_vpc)
      subnet=$(query "Subnets[?CidrBlock == '10.0.0.0/24'].SubnetId" ec2 describe-subnets)
      sed s/$(default_subnet a)/$subnet/ log | console output/orders
      for _ in 1 2; do refused 'set network.vpc' cluster prepare; done
      zones | wc -l
      draw_group --set network.vpc=$vpc
      cluster prepare; zones | wc -l
      """
    )
    #expect(lines == ["set network.vpc", "set network.vpc", "1", "2"])
  }

  @Test func `a missing security group or volume tag is an error, but a group that admits clients only a warning`()
    throws
  {
    let lines = try linesInNewAccount(
      """
      draw; administrator prepare
      own=$(new_security_group own)
      sed -i '/^| Security groups/s/kafka-orders/own/' output/orders/README.md
      console output/orders < log
      aws ec2 delete-tags --resources $(query 'Volumes[].VolumeId' ec2 describe-volumes) --tags Key=kafka-cluster
      refused '^Error: (the data volume|i)' cluster prepare
      follow 'ec2 create-tags'
      aws ec2 authorize-security-group-ingress --group-id $own --protocol tcp --port 1-65535 --cidr 172.31.0.0/16 > log
      cluster prepare; said 'lacks the security group'
      """
    )
    #expect(lines == ["Error: the data volume", "Error: i", "lacks the security group"])
  }

  @Test func `the role, the hop limit, the group's version and its distribution are checked on what runs`() throws {
    let lines = try linesInNewAccount(
      """
      touch lab/no-claim; draw_three draw_group; cluster prepare
      sed -i '/^| Instance profile/d; /^| Availability Zone distribution/d; s/hop limit 1/hop limit 2/' output/orders/README.md
      console output/orders < log
      update() { aws autoscaling update-auto-scaling-group --auto-scaling-group-name orders-brokers "$@"; }
      update --launch-template 'LaunchTemplateName=orders-brokers,Version=$Default'
      edit_template orders-brokers '.IamInstanceProfile.Name = "kafka-orders" | .MetadataOptions.HttpPutResponseHopLimit = 1'
      refused 'hop limit (to|above)|version Latest|Balanced only|no IAM role' cluster prepare | LC_ALL=C sort | uniq -c | xargs
      follow 'ec2 associate'; cluster prepare; follow 'ec2 modify-instance-metadata'
      update --launch-template 'LaunchTemplateName=orders-brokers,Version=$Latest' --availability-zone-distribution CapacityDistributionStrategy=balanced-only
      cluster prepare; said '^(Warning|Error|Prepared)'
      """
    )
    #expect(lines == ["1 Balanced only 3 hop limit above 1 hop limit to 3 no IAM role 1 version Latest", "Prepared"])
  }

  @Test func `a missing role is only a warning if the instance boots without it`() throws {
    let lines = try linesInNewAccount(
      """
      draw; administrator prepare; sed -i '/^| Instance profile/d' output/orders/README.md; console output/orders < log
      draw --set alarms.email=ops@example.com; administrator prepare; said '^Warning: .* no IAM role' | wc -l
      """
    )
    #expect(lines == ["1"])
  }

  @Test func `optional metadata tokens are reported for the template and the instance, despite a hop limit of 1`()
    throws
  {
    let lines = try linesInNewAccount(
      """
      draw_group; cluster prepare
      sed -i 's/IMDSv2 required/IMDSv2 optional/' output/orders/README.md
      console output/orders < log
      cluster prepare; said 'V2 only|does not require metadata tokens'
      follow 'ec2 modify-instance-metadata'
      edit_template orders-brokers 'del(.MetadataOptions.HttpTokens)'
      cluster prepare; said 'V2 only|does not require metadata tokens'
      edit_template orders-brokers '.MetadataOptions.HttpTokens = "required"'
      cluster prepare; said '^(Warning|Error|Prepared)'
      """
    )
    #expect(lines == ["V2 only", "does not require metadata tokens", "V2 only", "Prepared"])
  }

  @Test(arguments: [("debian-12", "", true), ("ubuntu-24.04", "", false), ("ubuntu-24.04", "\\n", true)])
  func `a missed base64 checkbox is a mistake only where cloud-init ignores the result`(
    system: String,
    end: String,
    isMistake: Bool
  ) throws {
    let lines = try linesInNewAccount(
      #"""
      touch lab/no-claim; draw --set instance.operating_system=\#(system); administrator prepare
      cp -r output/orders slip; printf '\#(end)' >> slip/broker-1/user-data.gz.base64
      sed -i 's/already been base64 encoded//' slip/README.md
      console slip < log
      cluster prepare || echo refused
      said 'base64 again, and select|launched without "User data has already|other user-data|not have the rendered' || true
      """#
    )
    #expect(
      lines == (isMistake ? ["refused", "base64 again, and select", "launched without \"User data has already"] : [])
    )
  }

  @Test func `prepare and status warn of a group whose replacement would lose the volume`() throws {
    let lines = try linesInNewAccount(
      """
      touch lab/no-claim; echo 1 > lab/brokers; draw; administrator prepare
      console output/orders < log
      aws autoscaling create-auto-scaling-group --auto-scaling-group-name own --min-size 0 --max-size 1 \
        --launch-template LaunchTemplateName=orders-broker-1 --vpc-zone-identifier $(default_subnet a)
      aws ec2 create-tags --resources $(running) --tags Key=aws:autoscaling:groupName,Value=own
      for command in prepare status; do cluster $command; said 'broker 1 is in the Auto Scaling group own'; done
      """
    )
    #expect(lines == Array(repeating: "broker 1 is in the Auto Scaling group own", count: 2))
  }

  @Test func `launch spreads new brokers without zones, and a running one stays in its zone`() throws {
    let lines = try linesInNewAccount(
      """
      touch lab/no-claim
      placement() { running "join(' ', [Tags[?Key == 'kafka-broker-id'] | [0].Value, Placement.AvailabilityZone])" | sort | xargs; }
      offer() { jq -n '{InstanceTypeOfferings: [{InstanceType: ("m5.large", "t3.small"), Location: ("us-east-1" + $ARGS.positional[])}]}' --args "$@" > offered; }
      offer b c d f
      echo "if [[ \\$2 = describe-instance-type-offerings ]]; then cat $PWD/offered; exit; fi" > lab/replies
      draw; sed -i 's/count: 1/count: 3/; s/, zones: .us-east-1a.//' cluster.yaml
      "$PROGRAM" render cluster.yaml --not-launched &> log
      administrator launch; placement
      offer a b c d f
      cluster replace 2; placement
      """
    )
    #expect(lines == Array(repeating: "1 us-east-1b 2 us-east-1c 3 us-east-1d", count: 2))
  }
}
