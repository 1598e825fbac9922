import TestSupport
import Testing

/// Runs `cluster.sh` against a local AWS API, with its stand-ins for nodes.
@Suite(.waiting) struct ClusterScriptTests {
  static let upToDate = "All brokers are up to date."
  static let throttled = "An error occurred (RequestLimitExceeded): Request limit exceeded"

  static func cancelled(without option: String) -> String {
    "cluster.sh: cancelled. To confirm without a prompt, pass \(option)."
  }

  /// Runs a script next to the output directory of a three-broker cluster.
  ///
  /// `cluster` runs its cluster.sh, and `draw` renders it again. `instances` and `volumes` print the resource IDs. `failed` runs a
  /// command that must fail and prints its last message, and `fails` prints only its output. `fault CALL ERROR` makes AWS calls fail.
  /// `roll_plan` prints what `roll --dry-run` plans for each broker. `named NAME` marks its input for `Outcome.expectResults(_:)`.
  func run(_ script: String, _ name: String, _ more: String = "") throws -> Outcome {
    // The resident Terraform provider knows only the shared account.
    try run(after: "\(more.contains("terraform") ? region : Self.enterNewAccount)\ndraw", script, name, more)
  }

  /// An account with only its default resources, and the shell text of `region` for it.
  private static let blank: (account: String, region: String) = {
    let account = LocalAWS.newAccount()
    return (
      account, (try? LocalAWS.shared?.shell("AWS_ACCESS_KEY_ID=\(account)\n\(findRegion)", in: Scratch()))?.output ?? ""
    )
  }()

  /// In a shared account, each listing would go through the resources of all tests, and could never be repeated.
  private static var enterNewAccount: String {
    """
    export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount())
    curl --silent --show-error --fail "$AWS_ENDPOINT_URL/copy-account/\(blank.account)/$AWS_ACCESS_KEY_ID"
    \(blank.region)
    """
  }

  /// Runs a script as `run` does, but with the cluster `shop` already up, in the account `$AWS_ACCESS_KEY_ID`.
  func runLaunched(_ script: String, _ form: String = "launch-template", _ more: String = "") throws -> Outcome {
    let launch = """
      \(findRegion) > region
      \(form == "launch-template" ? "touch lab/no-claim" : "")
      draw
      cluster launch > /dev/null
      """
    let preparation = Self.launchOnce(as: "$(cksum < cluster.yaml | tr -d ' ')", launch) + "\n. ./region"
    return try run(after: preparation, script, "shop", "delivery: [\(form)]\n\(more)")
  }

  /// Shell text that launches a cluster in a new account.
  ///
  /// Only the first test with this key runs the commands. The others get a copy of its files and of its account.
  static func launchOnce(as key: String, _ commands: String) -> String {
    """
    export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount())
    copy_account() { curl --silent --show-error --fail "$AWS_ENDPOINT_URL/copy-account/$1/$2"; }
    launched=$LOCAL_AWS/launched-\(key)
    {
      flock 8
      if [ ! -d "$launched" ]; then
        \(commands)
        echo $AWS_ACCESS_KEY_ID \(LocalAWS.newAccount()) > accounts
        copy_account $(< accounts)
        rm lab/{all,calls,said}
        cp -a . "$launched"
      else
        cp -a "$launched"/. .
        read -r first kept < accounts
        copy_account $kept $AWS_ACCESS_KEY_ID
        sed -i s/$first/$AWS_ACCESS_KEY_ID/ output/$CLUSTER/launched-in
      fi
    } 8> "$launched.lock"
    """
  }

  private func run(after preparation: String, _ script: String, _ name: String, _ more: String) throws -> Outcome {
    let scratch = try Scratch()
    let zones = "[ap-northeast-2a, ap-northeast-2b, ap-northeast-2c]"
    let nodes = "nodes: {count: 3, host: 'kafka-{id}.\(name).internal', zones: \(zones)}"
    let more = more.contains("delivery:") ? more : "delivery: [launch-template]\n\(more)"
    try scratch.write("cluster: \(name)\nrelease: 8.3.0\n\(nodes)\n\(more)\n", to: "cluster.yaml")
    try scratch.write("MOUNT=$LAB/node BOOTSTRAP=localhost:29092\n", to: "lab/node/node.env")
    let hasTerraform = more.contains("terraform")
    try scratch.write("1\n2\n3\n", to: "lab/brokers")
    return try #require(LocalAWS.shared).shell(
      """
      export LAB=$PWD/lab CLUSTER=\(name) PATH=\(LocalAWS.commands):$PATH PATIENCE=0 CALM=0 AWS_MAX_ATTEMPTS=1
      \(hasTerraform ? "export TF_CLI_ARGS_apply='-auto-approve -no-color'" : "")
      draw() {
        if grep -q cloudformation cluster.yaml; then
          # As with a profile from `init`, the script looks up the VPC and its subnets.
          "$PROGRAM" render cluster.yaml --set instance.image=$IMAGE "$@" > /dev/null 2>&1
          return
        fi
        local groups=''
        if grep -q autoscaling cluster.yaml; then groups="--set instance.security_groups=[$GROUP]"; fi
        render --set network.administrators=[10.9.0.0/24] $groups "$@"
      }
      cluster() { output/\(name)/cluster.sh "$@" 2>> lab/said < /dev/null; }
      tagged() { aws ec2 "$1" --filters Name=tag:kafka-cluster,Values=\(name) "${@:2}" --output text; }
      instances() {
        tagged describe-instances Name=instance-state-name,Values=running --query 'Reservations[].Instances[].[InstanceId]' | sort
      }
      masked() { sed -E 's/\\bi-[0-9a-f]+/INSTANCE/g; s/vol-[0-9a-f]+/VOLUME/g; s:output/\(name)/cluster.sh:SELF:g'"; s/$AWS_ACCESS_KEY_ID/ACCOUNT/g"; }
      failed() { if "$@"; then echo "succeeded: $*"; else tail -n 1 lab/said | masked; fi; }
      # `set -e` ignores the status of `! COMMAND`.
      fails() { if "$@"; then echo "succeeded: $*" >&2 && return 1; fi; }
      trap '[ $? = 0 ] || { echo "The last command was: $BASH_COMMAND" && tail -n 12 lab/said; } >&2' EXIT
      named() { awk -v name="$1" '{print name "\\t" $0}'; }
      roll_plan() { cluster roll --dry-run; }
      fault() { printf '%s\\t%s\\n' "$@" > lab/fail; }
      volumes() { tagged describe-volumes Name=tag-key,Values=kafka-broker-id --query 'Volumes[].[VolumeId]' | sort; }
      \(preparation)
      \(script)
      """,
      in: scratch,
      withTerraform: hasTerraform
    )
  }

  private static let forms = [
    ("cloudformation", "delivery: [cloudformation]"), ("aws-cli", ""), ("groups", "delivery: [autoscaling]"),
    // The local API cannot read back the hosted zone that the module would create.
    ("terraform", "delivery: [terraform]\nroute53: {zone_id: Z0123456789}"),
  ]

  @Test(.enabled(if: hasAWS, missingAWS), arguments: hasTerraform ? forms : forms.dropLast())
  func `launch is idempotent, replace keeps the data volumes, and delete requires the cluster name`(
    _ form: String,
    _ more: String
  ) throws {
    // Two in a row where the script launches the instances itself.
    let replaced = form == "aws-cli" ? 2 : 1
    let outcome = try run(
      """
      if [ \(form) = aws-cli ]; then touch lab/no-claim; fi
      cluster launch | named launch
      instances > first
      volumes > data
      cluster launch --no-wait
      instances | cmp - first
      for broker in $(seq \(replaced)); do
        cluster replace $broker
        # The instance is new, and the data volumes are the same.
        instances | comm -12 - first | wc -l | named 'kept instances'
        instances | wc -l | named 'instances after replace'
        volumes | cmp - data
      done
      cluster status | sed 's/ i-[0-9a-f]* / /' | named status
      echo other | fails output/run-\(form)/cluster.sh delete 2> /dev/null
      instances | wc -l | named 'instances after a wrong name'
      echo run-\(form) | output/run-\(form)/cluster.sh delete 2> /dev/null | cut -d . -f 1 | named delete
      instances | wc -l | named 'instances after delete'
      volumes | cmp - data
      # A new launch reuses the data volumes.
      cluster launch > /dev/null
      instances | wc -l | named 'instances after a new launch'
      volumes | cmp - data
      for data in '' --and-data; do
        echo run-\(form) | output/run-\(form)/cluster.sh delete $data > /dev/null 2>> lab/said
      done
      volumes | wc -l | named 'volumes after --and-data'
      """,
      "run-\(form)",
      more
    )
    let name = "run-\(form)"
    let brokers = (1...3).map { "\($0) kafka-\($0).\(name).internal up, sees 1 2 3, volume 12%\n" }.joined()
    outcome.expectResults([
      "launch": "All brokers are up. To send a test record, run: output/\(name)/cluster.sh connect",
      "kept instances": replaced == 2 ? "2\n1" : "2",
      "instances after replace": replaced == 2 ? "3\n3" : "3",
      "status": "\(brokers)healthy",
      "instances after a wrong name": "3",
      "delete": "Deleted \(name)",
      "instances after delete": "0",
      "instances after a new launch": "3",
      "volumes after --and-data": "0",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll restarts or replaces as needed, and resumes after a failure`() throws {
    let outcome = try run(
      """
      # Removing a package from the profile requires no change on running nodes.
      draw --set cloud_config.packages=[jq]
      cluster launch > /dev/null
      draw
      roll_plan | named 'plan without the package'
      draw --set broker.log.retention.hours=720
      roll_plan | named 'plan for a setting'
      cluster roll | named roll
      instances > first
      draw --set broker.log.retention.hours=720 --set instance.type=m5.xlarge
      # The connection breaks after broker 3's instance is terminated. Broker 2, the quorum leader, is last.
      second=$(tagged describe-instances Name=tag:kafka-broker-id,Values=3 --query 'Reservations[].Instances[].[InstanceId]')
      fault "ec2 wait instance-terminated *$second" 'Connection was closed'
      fails cluster roll
      instances | comm -12 - first | wc -l | named 'old instances after the failure'
      rm lab/fail
      cluster roll | named 'resumed roll'
      instances | comm -12 - first | wc -l | named 'old instances'
      # Nothing is left to change, but one broker is down.
      echo 3 > lab/down
      failed cluster roll | named 'broker down'
      : > lab/down
      fault 'ssm send-command*' 'An error occurred (AccessDeniedException): not authorized'
      failed cluster roll | named 'access denied'
      rm lab/fail
      roll_plan | named 'last plan'
      """,
      "run-rolled",
      "delivery: [autoscaling]"
    )
    outcome.expectResults([
      "plan without the package": Self.upToDate,
      "plan for a setting": "1 restart\n3 restart\n2 restart",
      "roll": Self.upToDate,
      "old instances after the failure": "1",
      "resumed roll": Self.upToDate,
      "old instances": "0",
      "broker down": """
      cluster.sh: timed out: broker 3 is not registered. Check SELF status, then run this command again.
      """,
      "access denied": """
      cluster.sh: cannot read the configuration of broker 1: An error occurred (AccessDeniedException): not authorized. \
      If the instance is broken, run SELF replace 1.
      """,
      "last plan": Self.upToDate,
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `launch waits for users, new ACLs need no restart, and status reports unrenewed certificates`() throws {
    let outcome = try run(
      """
      echo "STEPS='verify new-users'" >> lab/node/node.env
      echo 'Kafka rejected the ACLs' > lab/refuse-new-users
      failed cluster launch | named 'rejected ACLs'
      rm lab/refuse-new-users
      cluster launch > /dev/null
      sed -i 's/topic: orders/&}, {topic: bills/' cluster.yaml
      draw
      roll_plan | named plan
      : > lab/calls
      cluster roll | named roll
      grep -cE 'kafka-node users|restart' lab/calls | named 'steps on the nodes'
      roll_plan | named 'last plan'
      mkdir lab/node/keys
      echo 0 $(date -d '290 days' +%s) > lab/node/keys/ends
      fails cluster status | sed -n 's/ i-[0-9a-f]* / /; 1,2p' | named status
      """,
      "run-secured",
      "delivery: [autoscaling]\nsecurity: {users: {shop: [{topic: orders}]}}"
    )
    outcome.expectResults([
      "rejected ACLs": """
      cluster.sh: timed out: INSTANCE has not created the users and ACLs: Kafka rejected the ACLs. Check SELF status, then run this \
      command again.
      """,
      "plan": "1 grant\n3 grant\n2 grant",
      "roll": Self.upToDate,
      "steps on the nodes": "3",
      "last plan": Self.upToDate,
      "status": """
      1 kafka-1.run-secured.internal up, sees 1 2 3, certificates not renewed, volume 12%
        Run output/run-secured/cluster.sh shell 1 sudo kafka-node status
      """,
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a failed launch resumes, and launch enlarges volumes`() throws {
    let outcome = try run(
      """
      touch lab/no-claim
      "$PROGRAM" render cluster.yaml --set network.administrators=[10.9.0.0/24] > /dev/null 2>&1
      fault 'ec2 describe-vpcs *is-default*' ''
      failed cluster launch | grep -o 'no default VPC' | named 'launch without a VPC'
      draw
      vpc=$(aws ec2 create-vpc --cidr-block 10.77.0.0/16 --query Vpc.VpcId --output text)
      other=$(aws ec2 create-security-group --group-name kafka-$CLUSTER --vpc-id $vpc --description other --query GroupId --output text)
      fault 'ec2 run-instances *broker-2,*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster launch | named 'throttled launch'
      rm lab/fail
      instances > first
      cluster launch --no-wait
      instances | comm -12 - first | wc -l | named 'kept instances'
      instances | wc -l | named instances
      tagged describe-instances Name=instance.group-id,Values=$other | named 'in the group of another VPC'
      touch lab/paged
      instances | sed 's/$/ 97%/' > lab/use
      fails cluster status | sed 's/ i-[0-9a-f]* / /; /^A larger volume/,$d' | named status
      draw --set data.volume.size=200
      : > lab/calls
      cluster launch > /dev/null
      grep -oE 'modify-volume|size 200|kafka-node mount' lab/calls | named enlargement
      """,
      "run-faults"
    )
    let full = (1...3).map {
      """
      \($0) kafka-\($0).run-faults.internal up, sees 1 2 3, volume 97%
        The data volume is nearly full. Increase data.volume.size, render, and run output/run-faults/cluster.sh launch
      """
    }
    let enlargement = ["modify-volume\nsize 200", "kafka-node mount"].flatMap { Array(repeating: $0, count: 3) }
    outcome.expectResults([
      "launch without a VPC": "no default VPC",
      "throttled launch": Self.throttled,
      "kept instances": "1",
      "instances": "3",
      "in the group of another VPC": "",
      "status": full.joined(separator: "\n"),
      "enlargement": enlargement.joined(separator: "\n"),
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `move completes a reassignment, and ui connects through Systems Manager or SSH`() throws {
    let outcome = try runLaunched(
      """
      fault 'ssm send-command*' 'An error occurred (ThrottlingException): Rate exceeded'
      echo KAFKA_UI_PASSWORD=ab+c= > lab/node/.kafka-node
      : > lab/calls
      failed cluster move 2,3 | named 'throttled move'
      rm lab/fail
      cluster move 2,3 | named move
      grep -o '^move .*' lab/calls | named reassignment
      cluster ui | named ui
      grep -o 'port.*' lab/calls | tail -n 1 | named session
      touch lab/no-agent
      cluster ui | named 'ui without the agent'
      grep -o -e '-L .*' lab/tunnels | named tunnel
      touch lab/shut
      failed cluster ui | named 'ui without SSH'
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "throttled move": "cluster.sh: could not reach broker 2. Check SELF status, then run this command again.",
      "move": "All partitions are on brokers 2,3, and the throttle is removed.",
      "reassignment": """
      move of {"version": 1, "topics": [{"topic": "__consumer_offsets"},{"topic": "failed-orders"}]}
      move to {"version":1,"partitions":["new"]} --execute --throttle 50000000
      """,
      "ui": "http://localhost:8080, user admin, password ab+c=",
      "session": "portNumber=8080,localPortNumber=8080",
      "ui without the agent": "http://localhost:8080, user admin, password ab+c=",
      "tunnel": "-L 8080:localhost:8080",
      "ui without SSH": "ssh: connect to host 10.0.0.1 port 22: Connection timed out",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a command that would lose data or the quorum is refused before anything is terminated`() throws {
    let outcome = try runLaunched(
      """
      instances > first
      echo 3 > lab/behind
      failed cluster replace 1 | named 'lagging replica'
      : > lab/behind
      copy=$(aws ec2 create-volume --availability-zone ap-northeast-2a --size 1 --query VolumeId --output text)
      aws ec2 create-tags --resources $copy --tags Key=kafka-cluster,Value=shop Key=kafka-broker-id,Value=1
      failed cluster replace 1 | named 'two volumes'
      aws ec2 delete-tags --resources $copy --tags Key=kafka-broker-id
      aws ssm put-parameter --name /kafka-cloud-init/shop/lock --type String --value 'elsewhere, process 1' > /dev/null
      failed cluster roll | named lock
      aws ssm delete-parameter --name /kafka-cloud-init/shop/lock
      # A forged lock cannot make the script remove an arbitrary directory.
      mkdir precious
      aws ssm put-parameter --name /kafka-cloud-init/shop/lock --type String > /dev/null \
        --value "$(echo $(hostname) $(readlink /proc/self/ns/pid)), process 4194305 in $PWD/precious"
      fails cluster launch
      rmdir precious
      aws ssm delete-parameter --name /kafka-cloud-init/shop/lock
      fault 'ec2 describe-volumes*' 'An error occurred (UnauthorizedOperation): You are not authorized'
      failed cluster replace 1 | named 'denied listing'
      rm lab/fail
      sed 's/$/ 97%/' first > lab/use
      failed cluster move 1,2,3 | named 'full volume'
      instances | cmp - first
      aws ec2 run-instances --image-id $IMAGE --tag-specifications \
        'ResourceType=instance,Tags=[{Key=kafka-cluster,Value=shop},{Key=kafka-cluster-id,Value=other}]' > /dev/null
      failed cluster launch | named namesake
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "lagging replica": """
      cluster.sh: timed out: 1 of 1 partitions are under-replicated. Check SELF status, then run this command again.
      """,
      "two volumes": """
      cluster.sh: broker 1 has more than one data volume: VOLUME VOLUME. Remove the tag kafka-broker-id from the wrong ones.
      """,
      "lock": """
      cluster.sh: the cluster is locked by elsewhere, process 1. If that process is gone, run: aws ssm delete-parameter \
      --region ap-northeast-2 --name /kafka-cloud-init/shop/lock
      """,
      "denied listing": "An error occurred (UnauthorizedOperation): You are not authorized",
      "full volume": """
      cluster.sh: the data volume of broker 1 is 97% full, and a reassignment needs free space. Increase data.volume.size, \
      render, and run SELF launch.
      """,
      "namesake": "cluster.sh: another cluster named shop is running in this region. Choose a different name.",
    ])
  }
}
