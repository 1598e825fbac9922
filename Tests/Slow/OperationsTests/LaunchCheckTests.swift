import Foundation
import TestSupport
import Testing

/// The checks that `cluster.sh launch` runs before it creates anything, against the local API.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct LaunchCheckTests {
  /// Answers the calls that moto lacks from environment variables, denies those in DENIED, and stops at the first call that would
  /// create something.
  ///
  /// The values are those of botocore's models for freetier, service-quotas and ec2.
  private static let replies = """
    if [[ " ${DENIED-} " = *" $2 "* ]]; then echo "An error occurred (AccessDenied) when calling $2" >&2 && exit 254; fi
    case $2 in
      get-account-* | get-service-quota | get-ebs-*) AWS_SESSION_TOKEN=ask-$AWS_SESSION_TOKEN "$real" "$@" 2> /dev/null || true ;;
    esac
    case $2 in
      get-account-plan-state) exec jq -n --arg plan "${PLAN-PAID}" '{accountPlanType: $plan}' ;;
      get-service-quota) exec jq -n "{Quota: {Value: ${QUOTA-9999.0}}}" ;;
      get-ebs-default-kms-key-id) exec jq -n --arg key "${DEFAULT_KEY-alias/aws/ebs}" '{KmsKeyId: $key}' ;;
      create-* | deploy | run-instances) echo "launched: $*" >&2 && exit 254 ;;
    esac

    """

  /// Runs a script with a VPC that has one subnet in us-east-1a, and returns its output with placeholders for ids.
  ///
  /// `launch ARGUMENTS` renders a new cluster with those arguments and prints what the checks report.
  private func run(_ name: String, _ script: String) throws -> String {
    let scratch = try Scratch()
    try scratch.write(Self.replies, to: "lab/replies")
    try scratch.write(
      """
      cluster: \(name)
      release: 8.3.0
      nodes: {count: 1, host: kafka.\(name).internal, zones: [us-east-1a]}
      delivery: [cloudformation]
      instance: {image: ami-0123456789abcdef0}
      """,
      to: "cluster.yaml"
    )
    let outcome = try #require(LocalAWS.shared).shell(
      """
      export AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1 AWS_DEFAULT_OUTPUT=text
      vpc=$(aws ec2 create-vpc --cidr-block 10.78.0.0/16 --query Vpc.VpcId)
      subnet=$(aws ec2 create-subnet --vpc-id $vpc --cidr-block 10.78.1.0/24 --availability-zone us-east-1a --query Subnet.SubnetId)
      launch() {
        rm -rf output
        "$PROGRAM" render cluster.yaml --set network.vpc=$vpc "$@" > log 2>&1 || cat log
        LAB=$PWD/lab CLUSTER=\(name) PATH=\(LocalAWS.commands):$PATH output/\(name)/cluster.sh launch --no-wait < /dev/null > log 2>&1 || true
        grep -oE '^(error|warning|note: skipped|  aws ).*|^launched|Nothing was launched' log | grep -vE "${IGNORED-^$}"
      }
      \(script)
      """,
      in: scratch
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
    return outcome.output.replacing(/\b(vpc|subnet|rtb)-[0-9a-f]{8,}/) { $0.1.uppercased() }
      .replacing(/arn:aws:kms:us-east-1:\d+:key\/[0-9a-f-]+/, with: "KEY")
  }

  /// Prepares a VPC that passes the DNS check, and ignores its missing default route.
  private static let withDNS = """
    aws ec2 modify-vpc-attribute --vpc-id $vpc --enable-dns-hostnames
    IGNORED='no default route'
    """

  @Test func `an unavailable type, the Free plan and a low quota are all reported, and block the launch`() throws {
    let output = try run(
      "check-types",
      """
      \(Self.withDNS)
      IGNORED='outbound access' PLAN=FREE QUOTA=1.0 launch --set 'nodes.zones=[us-east-1e]' | sed -E 's/with [0-9]+ in/with N in/; s/value [0-9]+$/value N/'
      PLAN=FREE launch --set instance.type=m7i-flex.large
      """
    )
    #expect(
      output == """
        error: m5.large is not offered in us-east-1e. Change instance.type, or use these zones: \
        us-east-1a us-east-1b us-east-1c us-east-1d us-east-1f
        error: Account 123456789012 is on the Free plan, which does not allow m5.large. Set instance.type to m7i-flex.large, or upgrade: \
        aws freetier upgrade-account-plan --region us-east-1 --account-plan-type PAID
        error: The brokers need 2 vCPUs, but the quota in us-east-1 is 1, with N in use. Request an increase: \
        aws service-quotas request-service-quota-increase --region us-east-1 --service-code ec2 --quota-code L-1216C47A --desired-value N
        Nothing was launched
        launched

        """
    )
  }

  @Test func `a listener that advertises a public address needs a subnet that assigns one`() throws {
    let output = try run(
      "check-public",
      """
      \(Self.withDNS)
      echo '
      listeners: [{name: CLIENT, port: 9092}, {name: OUTSIDE, port: 9096, advertise: public-ipv4}]' >> cluster.yaml
      launch || grep -o 'listener OUTSIDE .* assigns none' log
      aws ec2 modify-subnet-attribute --subnet-id $subnet --map-public-ip-on-launch
      launch
      """
    )
    #expect(output == "listener OUTSIDE advertises a public address, but SUBNET of broker 1 assigns none\nlaunched\n")
  }

  @Test func `launch prints the monthly cost, or that it is unknown`() throws {
    let output = try run(
      "check-cost",
      """
      \(Self.withDNS)
      for type in m5.large i4i.large; do
        launch --set instance.type=$type > /dev/null
        grep -oE 'The cluster costs about|The monthly cost is unknown' log
      done
      """
    )
    #expect(output == "The cluster costs about\nThe monthly cost is unknown\n")
  }

  @Test func `a check that is denied is skipped with a note, and the launch continues`() throws {
    let output = try run(
      "check-denied",
      """
      export DENIED='describe-instance-type-offerings get-account-plan-state get-service-quota describe-route-tables describe-vpc-attribute get-ebs-default-kms-key-id'
      launch | cut -d : -f 1,2
      """
    )
    let checks = ["instance type", "account plan", "vCPU quota", "outbound access", "DNS", "EBS key"]
    #expect(output == checks.map { "note: skipped the \($0) check\n" }.joined() + "launched\n")
  }

  @Test func `a subnet without outbound access gets a warning until it has a route and public addresses`() throws {
    let output = try run(
      "check-routes",
      """
      aws ec2 modify-vpc-attribute --vpc-id $vpc --enable-dns-hostnames
      launch
      gateway=$(aws ec2 create-internet-gateway --query InternetGateway.InternetGatewayId)
      aws ec2 attach-internet-gateway --vpc-id $vpc --internet-gateway-id $gateway
      table=$(aws ec2 create-route-table --vpc-id $vpc --query RouteTable.RouteTableId)
      aws ec2 associate-route-table --route-table-id $table --subnet-id $subnet > /dev/null
      aws ec2 create-route --route-table-id $table --destination-cidr-block 0.0.0.0/0 --gateway-id $gateway > /dev/null
      launch
      aws ec2 modify-subnet-attribute --subnet-id $subnet --map-public-ip-on-launch
      launch
      """
    )
    #expect(
      output == """
        warning: SUBNET has no default route. Nodes must download packages and images. Add one: aws ec2 create-route --region us-east-1 \
        --route-table-id RTB --destination-cidr-block 0.0.0.0/0 --nat-gateway-id NAT_GATEWAY (in a public subnet: --gateway-id INTERNET_GATEWAY)
        launched
        warning: SUBNET routes to an internet gateway, but assigns no public IP addresses. Nodes must download packages and images. Use a \
        subnet with a NAT gateway, or run: aws ec2 modify-subnet-attribute --region us-east-1 --subnet-id SUBNET --map-public-ip-on-launch
        launched
        launched

        """
    )
  }

  @Test func `a VPC without DNS host names blocks only a private hosted zone, and custom DNS servers only warn`() throws
  {
    let output = try run(
      "check-dns",
      """
      IGNORED='no default route'
      launch
      launch --set nodes.host=kafka.example.com | cut -d ' ' -f 1,2
      aws ec2 modify-vpc-attribute --vpc-id $vpc --enable-dns-hostnames
      options=$(aws ec2 create-dhcp-options --dhcp-configurations Key=domain-name-servers,Values=10.78.0.2,10.9.9.9 --query DhcpOptions.DhcpOptionsId)
      aws ec2 associate-dhcp-options --vpc-id $vpc --dhcp-options-id $options
      launch
      """
    )
    #expect(
      output == """
        error: enableDnsHostnames is off in VPC, so host names in a private hosted zone do not resolve. Turn it on: \
        aws ec2 modify-vpc-attribute --region us-east-1 --vpc-id VPC --enable-dns-hostnames
        Nothing was launched
        warning: enableDnsHostnames
        launched
        warning: VPC uses custom DNS servers (10.9.9.9). The brokers resolve each other only if those servers forward \
        check-dns.internal to the VPC's resolver, 10.78.0.2. Add a forwarding rule, or give each node an address in the profile.
        launched

        """
    )
  }

  @Test func `a customer managed EBS key warns until it is named and granted, and a disabled one blocks`() throws {
    let output = try run(
      "check-key",
      """
      \(Self.withDNS)
      export DEFAULT_KEY=$(aws kms create-key --query KeyMetadata.Arn)
      launch | cut -d ' ' -f 1-6
      # The printed fix must work.
      eval "$(grep '^  aws kms create-grant' log)" > /dev/null
      launch --set data.volume.kms_key=$DEFAULT_KEY
      aws kms disable-key --key-id ${DEFAULT_KEY##*/}
      launch --set data.volume.kms_key=$DEFAULT_KEY
      launch --set data.volume.kms_key=alias/aws/ebs
      """
    )
    #expect(
      output == """
        warning: The account's default EBS key
        warning: No key policy or grant
          aws iam create-service-linked-role --region
          aws kms create-grant --region
        launched
        launched
        error: The EBS key KEY is disabled. Enable it: aws kms enable-key --region us-east-1 --key-id KEY
        Nothing was launched
        launched

        """
    )
  }

  @Test func `a new stack gets every CIDR block of the VPC and the newest AMI`() throws {
    let output = try run(
      "check-blocks",
      """
      \(Self.withDNS)
      for block in 10.79.0.0/16 100.64.0.0/16; do aws ec2 associate-vpc-cidr-block --vpc-id $vpc --cidr-block $block > /dev/null; done
      sed -i /^instance:/d cluster.yaml
      launch --set network.clients=[vpc]
      grep -oE '(Clients[0-9]?=[^ ]*|ImageId=ami-)' log | awk '!seen[$0]++'
      """
    )
    #expect(output == "launched\nClients=10.78.0.0/16\nClients2=10.79.0.0/16\nClients3=100.64.0.0/16\nImageId=ami-\n")
  }

  @Test func `a range of Docker's that overlaps the VPC blocks the launch`() throws {
    let output = try run(
      "check-range",
      """
      \(Self.withDNS)
      printf '%s\\n' 'services: {broker: {image: "confluentinc/cp-kafka:8.3.0"}}' \\
        'networks: {default: {ipam: {config: [{subnet: 10.0.0.0/8}]}}}' > stack.yml
      { launch --set network.containers=10.78.9.0/24; launch --upstream stack.yml; launch --set network.containers=10.79.0.0/24; } | cut -d , -f 1
      """
    )
    #expect(
      output == """
        error: Docker's range 10.78.9.0/24 overlaps 10.78.0.0/16 of VPC
        Nothing was launched
        error: Docker's range 10.0.0.0/8 overlaps 10.78.0.0/16 of VPC
        Nothing was launched
        launched

        """
    )
  }
}
