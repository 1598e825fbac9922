import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// Runs `cluster.sh prepare`, and what can precede and follow it, against the local AWS API.
@Suite(.waiting, .enabled(if: LocalAWS.shared != nil, "needs the AWS CLI and moto")) struct PrepareTests {
  private static let inOwnVPC = "OWN=$(own_vpc); aws ec2 modify-vpc-attribute --vpc-id $OWN --enable-dns-hostnames"

  /// Runs a script in a new account, after the front page's commands up to `render`.
  private func run(before: String = "", options: String = "", _ script: String) throws -> String {
    let (scratch, page) = (try Scratch(), try MarkdownPage("README.md"))
    try scratch.write("MOUNT=$LAB/node BOOTSTRAP=localhost:29092\n", to: "lab/node/node.env")
    try scratch.write("1\n2\n3\n", to: "lab/brokers")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount()) AWS_REGION=us-east-1 AWS_DEFAULT_REGION=us-east-1 AWS_MAX_ATTEMPTS=1
      export LAB=$PWD/lab CLUSTER=orders PATIENCE=0 CALM=0 PATH=\(LocalAWS.commands):$PATH
      . '\(Scratch.checkout.path)/Tests/Slow/CommandTests/Documentation/launch.sh'
      kafka-cloud-init() { "$PROGRAM" "$@" &> log; }
      \(before)
      \(try page.code("init").replacing("--asg", with: "--asg --cluster-id gy7n4qFqFUGrh-S7O1QHdA \(options)"))
      \(script)
      """,
      in: scratch
    )
    let log = (try? scratch.read("log")) ?? ""
    try #require(outcome.status == 0, "\(script)\n\(log.suffix(1_500))\(outcome.output)\(outcome.errors.suffix(1_500))")
    return outcome.output
  }

  @Test(arguments: [("acme.com", "y", false), ("acme.com", "acme.com", true), ("shop.internal", "y", true)])
  func `launch creates a zone for a shared domain only if you type it`(
    domain: String,
    answer: String,
    creates: Bool
  ) throws {
    let zones = try run(
      """
      kafka-cloud-init render prod --set 'nodes.host=k{id}.\(domain)'
      # The first question is about the default VPC of the local API, which has no route to the internet.
      printf '%s\\n' y \(answer) | CLUSTER=prod script -qec 'output/prod/cluster.sh launch' /dev/null > log
      grep -q 'has no private hosted zone for \(domain)' log
      query 'HostedZones[].[Name]' route53 list-hosted-zones
      """
    )
    #expect(zones == (creates ? "\(domain).\n" : ""))
  }

  @Test(arguments: [false, true])
  func `pasting and launch give the same resources, and delete leaves none`(isSecured: Bool) throws {
    let results = try ["cluster prepare; console output/orders < log; cluster prepare", "cluster launch"].map { route in
      try run(
        before: isSecured ? Self.inOwnVPC : "",
        options: isSecured ? "--vpc $OWN" : "--no-secure --clients vpc",
        """
        \(route)
        counts; resources
        aws iam get-role-policy --role-name kafka-orders --policy-name boot | grep -q hostedzone/$(zones)
        cluster delete --yes --and-data --no-snapshot
        resources | diff /dev/null -
        """
      )
    }
    #expect(results[0] == results[1])
    #expect(results[0].contains(/^1\d alarm 1 backup 1 group 3 instance .* 4 record .* 3 volume 1 zone\n/))
  }

  @Test(arguments: [("dev", 1), ("prod", 3)])
  func `single instances need an administrator once, and delete leaves nothing`(name: String, count: Int) throws {
    let output = try run(
      """
      export CLUSTER=\(name) AWS_REGION=ap-northeast-2 AWS_DEFAULT_REGION=ap-northeast-2
      export OWN_ADDRESS=
      kafka-cloud-init render \(name)
      DENIED_CALLS=$PWD/expected cluster prepare || grep -o 'an administrator must run' log
      BASH_ENV= cluster prepare
      console output/\(name) < log
      cluster delete --yes --and-data || grep -o 'cannot verify' log
      cluster prepare
      resources | grep -c '^record.*60$'
      cluster delete --yes --and-data --no-snapshot
      resources
      """
    )
    #expect(output == "an administrator must run\ncannot verify\n\(count)\n")
  }

  @Test func `a prepared cluster with volumes is not launched until an instance has run`() throws {
    let output = try run(
      """
      cluster prepare --dry-run; resources
      cluster prepare
      kafka-cloud-init render orders --not-launched --set release=8.1.0
      . output/orders/variables.sh
      lose() { select_broker 2 > log && aws ec2 delete-volume --volume-id $VOLUME; }
      lose; cluster prepare; counts
      console output/orders < log
      aws autoscaling delete-auto-scaling-group --force-delete --auto-scaling-group-name orders-brokers
      lose; cluster prepare || grep -o 'pass --blank-volumes' log
      """
    )
    #expect(
      output
        == "1 backup 1 key 2 parameter 1 profile 4 record 1 role 1 security-group 3 volume 1 zone\npass --blank-volumes\n"
    )
  }

  @Test func `status asks for the second prepare, which warns about mistakes in the console`() throws {
    let output = try run(
      """
      cluster prepare; console output/orders < log
      cluster status; grep -o 'prepare again' log
      cluster prepare; grep ^Warning log || true
      aws ec2 create-launch-template-version --launch-template-name orders-brokers --launch-template-data UserData=AAAA > log
      aws autoscaling update-auto-scaling-group --auto-scaling-group-name orders-brokers --max-size 6 --health-check-type ELB
      aws autoscaling resume-processes --auto-scaling-group-name orders-brokers
      cluster prepare; grep -oE 'differs from|m5.large,|tags of|profile[.]|group[.]|3 to 6|only EC2|AZRebalance|may fail' log
      """
    )
    #expect(
      output
        == "prepare again\ndiffers from\nm5.large,\ntags of\nprofile.\ngroup.\n3 to 6\nonly EC2\nAZRebalance\nmay fail\n"
    )
  }

  @Test func `delete keeps a role that prepare has not provided`() throws {
    let output = try run(
      """
      export CLUSTER=dev AWS_REGION=ap-northeast-2 AWS_DEFAULT_REGION=ap-northeast-2
      kafka-cloud-init render dev
      BASH_ENV= cluster prepare
      sed -i /^role/d output/dev/prepared-in
      cluster delete --yes
      counts
      """
    )
    #expect(output == "1 profile 1 role\n")
  }

  @Test func `a volume counts as lost after AWS has forgotten the instances that deleted their DNS records`() throws {
    let output = try run(
      """
      cluster prepare
      . output/orders/variables.sh
      query "ResourceRecordSets[?starts_with(Name, 'kafka-')].[Name, TTL, ResourceRecords[0].Value]" \\
        route53 list-resource-record-sets --hosted-zone-id $(zones) > records
      while read -r -u 3 record; do set_record DELETE $record > log; done 3< records
      select_broker 2 > log && aws ec2 delete-volume --volume-id $VOLUME
      cluster prepare || grep -o 'pass --blank-volumes' log
      """
    )
    #expect(output == "pass --blank-volumes\n")
  }

  @Test(arguments: [("03a110c", "Check"), ("be3485d", "Paste")])
  func `prepare and the variables recognize what an earlier README has created`(release: String, step: String) throws {
    let output = try run(
      options: "--hosted-zone $(create_zone)",
      """
      old_steps \(release) \(step)
      cluster prepare
      grep -E '^ +Create (a|the) (data|IAM|security|DNS|private)' log || true
      zsh -ec '. output/orders/variables.sh; echo ${GROUP%-*} $(create_volume 1 us-east-1a a | cut -c -3)'
      resources | cut -f 1 | grep -E 'backup|role|security|volume' | xargs
      """
    )
    #expect(output == "sg vol\nbackup role security-group volume volume volume\n")
  }

  @Test(arguments: ["cluster_id=AAAn4qFqFUGrh-S7O1QHdA", "cluster=staging"])
  func `a copy with the same name or host names adopts nothing, and delete keeps a zone with other records`(
    setting: String
  ) throws {
    let output = try run(
      """
      cluster prepare
      resources > before
      kafka-cloud-init render orders -o copy --set \(setting)
      for command in prepare launch 'delete --yes'; do copy/*/cluster.sh $command &> log < /dev/null || echo refused; done
      resources | diff before -
      . output/orders/variables.sh
      set_record CREATE db.orders.internal 9 10.9.9.9 > log
      cluster delete --yes
      counts
      """
    )
    #expect(output == "refused\nrefused\nrefused\n1 key 1 parameter 1 record 3 volume 1 zone\n")
  }

  @Test(arguments: [
    ("--hosted-zone $(create_zone) --host 'kafka-{id}.myorders.internal'", "is outside"),
    ("--vpc $(own_vpc)", "enableDnsHostnames"),
  ])
  func `both commands create nothing if the host names could not resolve`(options: String, cause: String) throws {
    let script = """
      for command in prepare launch; do cluster $command || grep ^error log | grep -o '\(cause)'; done
      resources | sed /^zone/d
      """
    #expect(try run(options: options, script) == "\(cause)\n\(cause)\n")
  }

  @Test func `both commands leave a DNS record of something else alone`() throws {
    let output = try run(
      options: "--hosted-zone $(create_zone)",
      """
      . output/orders/variables.sh
      set_record CREATE kafka-1.orders.internal 9 10.9.9.9 > log
      for command in prepare launch; do cluster $command || grep -o 'Overwrite the DNS record' log; done
      counts
      """
    )
    #expect(output == "Overwrite the DNS record\nOverwrite the DNS record\n1 record 1 zone\n")
  }

  @Test func `a group of the user's own is neither changed nor deleted, and leaves no DNS record`() throws {
    let output = try run(
      """
      sed -i s/kafka-created-by/team/ output/orders/README.md
      cluster prepare; console output/orders < log; register_nodes
      : > lab/all
      cluster launch --no-wait
      cluster delete --yes || grep -o 'was not created by this script' log
      grep '^autoscaling [^d]' lab/all || true
      aws autoscaling delete-auto-scaling-group --force-delete --auto-scaling-group-name orders-brokers
      cluster delete --yes
      counts
      """
    )
    #expect(output == "was not created by this script\n1 key 1 parameter 3 volume\n")
  }

  @Test func `single instances launch in their own VPC, after a question on a terminal if it has no route`() throws {
    let output = try run(
      before: Self.inOwnVPC,
      """
      rm -r profiles/orders.yaml output
      kafka-cloud-init init orders --no-secure --zones us-east-1a,us-east-1b,us-east-1c --delivery launch-template --vpc $OWN
      kafka-cloud-init render orders
      cat > lab/replies << 'END'
      [[ $* != *is-default*json ]] || echo '{"Vpcs": []}'
      [[ $* != *is-default* ]] || exit 0
      END
      . output/orders/variables.sh
      BASH_ENV= cluster prepare
      echo n | script -qec 'output/orders/cluster.sh launch' /dev/null > log || grep -o 'Launch anyway' log
      cluster launch
      query 'Reservations[].Instances[].[PrivateIpAddress]' ec2 describe-instances | cut -d . -f -3 | sort | xargs
      resources | grep -c '^template.*kafka-orders'
      """
    )
    #expect(output == "Launch anyway\n10.0.3 10.0.4 10.0.5\n3\n")
  }

  @Test func `the tutorial's commands print what it says, and leave nothing behind`() throws {
    let page = try MarkdownPage("docs/tutorial.md")
    let commands = page.blocks.filter { $0.language == "sh" && $0.name != nil }.map(\.text).joined()
    let output = try run(
      """
      rm -r profiles/orders.yaml output
      kafka-cloud-init() { "$PROGRAM" "$@"; }
      mkdir lab/node/{.certificates,keys}
      echo 'client secret' > lab/node/keys/passwords
      openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=ca -keyout key -out lab/node/.certificates/ca.pem 2> log
      { \(commands) } < <(yes orders)
      grep -q 'kafka-node tool kafka-topics --create --topic payments' lab/calls
      resources | diff /dev/null -
      """
    )
    let shown = page.blocks.filter { $0.language == "text" }.flatMap { $0.text.split(separator: "\n") }
    let figures = page.text.matches(of: /\d+ USD a month/).map(\.0)
    #expect(shown.count > 2 && figures.count == 1)
    #expect((shown + figures).filter { !output.contains($0) } == [])
  }

  @Test func `the manual's staging environment launches without backups and alarms`() throws {
    let output = try run(
      """
      cat > profiles/staging.yaml << 'END'
      \(try MarkdownPage("docs/profile.md").code("staging"))END
      kafka-cloud-init check orders staging --strict
      kafka-cloud-init render staging
      CLUSTER=staging output/staging/cluster.sh launch --no-wait &> log
      resources | cut -f 1 | uniq | xargs
      """
    )
    #expect(output == "group instance key parameter profile record role security-group subnet template volume zone\n")
  }

  @Test func `launch retries new resources and enlarges its group, and delete waits for a starting instance`() throws {
    let output = try run(
      """
      cat > lab/replies << 'END'
      once() { if mkdir "$LAB/$1" 2> /dev/null; then echo "$1" >&2 && exit 254; fi; }
      case $* in
        *authorize-security-group-ingress*) once InvalidGroup.NotFound ;;
        *create-auto-scaling-group*) once 'Invalid IAM Instance Profile name' ;;
        *'wait instance-terminated'*) echo 'Waiter encountered a terminal failure state' >&2 && exit 255 ;;
      esac
      END
      sed -i 's/^services:.*/services: {controller: {on: [1, 2, 3]}, broker: {}}/' profiles/orders.yaml
      for count in 3 6; do
        kafka-cloud-init render orders --set nodes.count=$count
        cluster launch --no-wait
        resources | grep ^group | cut -f 3,5
      done
      cluster delete --yes
      """
    )
    #expect(output == "3\t66\n6\t83\n")
  }

  @Test(arguments: ["s/^cluster: orders/cluster: staging/", "/^cluster_id/d", "s/gy7n4/AAAn4/"])
  func `the manual deletes nothing of the cluster whose profile was copied`(edit: String) throws {
    let deletion = try MarkdownPage("docs/by-hand.md").code(
      "delete-instances",
      "delete-settings",
      "delete-records",
      "delete-data"
    )
    let output = try run(
      options: "--hosted-zone $(create_zone)",
      """
      cluster launch --no-wait
      register_nodes
      resources > before
      sed '\(edit)' profiles/orders.yaml | kafka-cloud-init render - -o copy
      echo . copy/*/variables.sh > script
      cat >> script << 'END'
      \(deletion)END
      bash script &> log || true
      resources | diff before - && echo unchanged
      """
    )
    #expect(output == "unchanged\n")
  }
}
