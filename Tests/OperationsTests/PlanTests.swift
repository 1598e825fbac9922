import Foundation
import TestSupport
import Testing

/// The phases of the commands of `cluster.sh`, and the rules that keep destructive calls inside them.
@Suite(.waiting) struct PlanTests {
  private static let commands = "\(Scratch.checkout.path)/Sources/Operate/Operations/Commands"

  /// Runs a script with the plan's functions.
  ///
  /// The output lists the calls of `aws`, and the cluster's instances are the lines of the file `listed`.
  private func run(_ script: String, options: String = "", input: String = "") throws -> Outcome {
    let scratch = try Scratch()
    try scratch.write(script, to: "test")
    try scratch.write(input, to: "input")
    return try scratch.shell(
      #"""
      echo '1 i-1' > listed
      {
        echo "NODES=1 name=replace options=' \#(options)' scratch=$PWD"
        cat '\#(Self.commands)'/Core/{head,plan,destructive,resources}.sh '\#(Self.commands)'/Checks/older-files.sh
        echo 'load_resources() { INSTANCES=$(cat listed) DATA_VOLUMES="" RESTORE_VOLUMES=""; }'
        echo 'aws() { echo "$*" >> calls; }; sleep() { :; }; check_unlisted_volumes() { :; }; load_resources'
        cat test
      } > cluster.sh
      bash cluster.sh < input && status=0 || status=$?
      cat calls 2> /dev/null
      exit $status
      """#
    )
  }

  private static let planned = """
    plan_action terminate i-1 'Terminate i-1.'
    plan_question 'Continue?'

    """

  @Test func `a CA that disappears after the plan is not replaced`() throws {
    let outcome = try run(
      """
      CLUSTER=shop AUTHORITY_PARAMETER=/ca
      for part in removal parameter; do . '\(Self.commands)'/Security/ca-$part.sh; done
      review_plan
      create_ca
      """
    )
    #expect(outcome.errors.contains("refusing to create /ca, because the plan did not show that"))
  }

  @Test(arguments: [("key-of-orders", true), ("alias/kafka-shop", false)])
  func `an earlier version's CA can use another cluster's KMS key if the profile names it`(key: String, isOwn: Bool)
    throws
  {
    let outcome = try run(
      """
      CLUSTER=shop AUTHORITY_PARAMETER=/ca AUTHORITY_KEY=\(key)
      for part in removal parameter; do . '\(Self.commands)'/Security/ca-$part.sh; done
      aws() { echo key-of-orders None; }; or_empty() { echo Authority of the Kafka cluster orders; }
      check_ca_owner
      """
    )
    #expect(isOwn ? outcome.status == 0 : outcome.errors.contains("belongs to the cluster orders"), "\(outcome)")
  }

  @Test func `a CA that is listed late is created only once`() throws {
    let outcome = try run(
      """
      CLUSTER=shop AUTHORITY_PARAMETER=/ca AUTHORITY_KEY=alias/own ROLE_POLICIES=
      for part in removal parameter; do . '\(Self.commands)'/Security/ca-$part.sh; done
      record_resource() { :; }; retrying() { "${@:2}"; }
      remember() { :; }; read_first_ca() { echo CA; }; aws() { cat >> calls; }
      touch key
      current_ca_key() { cat key; }; sleep() { echo alias/own > key; }
      plan_ca_creation >&2
      review_plan >&2
      create_ca >&2
      create_ca >&2
      """
    )
    #expect(outcome.output == "CA\n")
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test func `an approved plan is applied, and a resource that the command created can join it`() throws {
    let outcome = try run(
      Self.planned
        + "review_plan; terminate_instances i-1; join_plan delete vol-1 'Delete vol-1.'; delete_volume vol-1",
      input: "y\n"
    )
    #expect(outcome.output == "ec2 terminate-instances --instance-ids i-1\nec2 delete-volume --volume-id vol-1\n")
    #expect(outcome.errors == "Plan:\n  Terminate i-1.\nContinue? [y/N] Added to the plan: Delete vol-1.\n")
  }

  @Test(arguments: [("NotYet", Int32(254)), ("Denied", 254), ("+ aws", 0)])
  func `a call that may be retried keeps its status and its standard error`(error: String, status: Int32) throws {
    let outcome = try run(". '\(Self.commands)/Core/cli.sh'; retrying NotYet sh -c 'echo \(error) >&2; exit \(status)'")
    #expect(outcome == Outcome(status: status, bytes: Data(), errors: "\(error)\n"))
  }

  @Test(arguments: ["prepared", "voters-added", "done"])
  func `a grown quorum is healthy only after each controller is a voter again`(progress: String) throws {
    let outcome = try run(
      """
      . '\(Self.commands)/Checks/health.sh'; . '\(Self.commands)/Stages/voters.sh'
      VOTERS='1 2' STAGE_REPAIR=repair_voters CALM=0 next_report=999
      update_dns() { :; }; instances() { echo i-1; }; nodes() { echo 1 2; }; node() { echo host; }
      is_stage() { [ "$1" = \(progress) ]; }
      call_node() { [[ $2 != check_voters || -e joined ]] || echo 'the controller of broker 2 is not a voter, so'; }
      run_stage_step() { echo "$1 $2" | tee joined; }
      is_healthy '' || [ ! -e joined ]
      check_and_repair is_healthy '' repair_voters || is_healthy ''
      """
    )
    #expect(outcome.status == 0)
    let steps = "1 check_caught_up\n2 check_caught_up\n1 join_quorum\n2 join_quorum\n"
    #expect(outcome.output == (progress == "prepared" ? "" : steps))
  }

  @Test func `a failed quorum query does not count as a complete set of voters`() throws {
    let outcome = try run(
      ". '\(Self.commands)/OnNode/controllers.sh'; list_quorum() { false; }; DYNAMIC_QUORUM=yes check_voters 1 2"
    )
    #expect(outcome.output == "the controller quorum is unavailable\n")
  }

  @Test func `the temporary directory is removed while a job's subshell still writes to it`() throws {
    let outcome = try run(
      """
      mkdir temporary
      CLUSTER=orders TMPDIR=$PWD/temporary
      . '\(Self.commands)/Core/lock.sh'
      trap 'clean_up; ls temporary' EXIT
      { (for file in {1..20000}; do : > "$scratch/$file"; done); :; } &> /dev/null &
      until [ -e "$scratch/1000" ]; do :; done
      """
    )
    #expect(outcome == Outcome(status: 0, bytes: Data(), errors: ""))
  }

  @Test func `a dry run prints the plan, asks nothing and changes nothing`() throws {
    let outcome = try run(Self.planned + "review_plan; terminate_instances i-1", options: "--dry-run")
    #expect(outcome == Outcome(status: 0, bytes: Data("Plan:\n  Terminate i-1.\n".utf8), errors: ""))
  }

  @Test(arguments: [
    ("terminate_instances i-1", "refusing to terminate i-1"),
    ("review_plan; terminate_instances 'i-1 i-2'", "refusing to terminate i-2"),
    ("review_plan; terminate_instances i-", "refusing to terminate i-,"),
    ("review_plan; terminate_instances ''", "without an ID"),
    ("review_plan; remove_tags i-1 Name", "refusing to untag i-1"),
    ("review_plan; plan_action delete vol-1 'Delete vol-1.'", "refusing to delete vol-1"),
    ("plan_action delete vol-1 'Delete a volume.'", "does not show vol-1"),
    ("echo '1 i-2' > listed; review_plan; terminate_instances i-1", "differ from those in the plan"),
    (": > listed; review_plan; terminate_instances i-1", "differ from those in the plan"),
    ("review_plan; confirm_exception 'Anyway?'; terminate_instances i-1", "No option answers this question"),
    ("plan_question 'Blank?' --blank-volumes; review_plan; terminate_instances i-1", "pass --blank-volumes"),
    ("review_plan; never() { unmet 'i-1 is running'; }; verify never", "planned state: i-1 is running"),
  ])
  func `--yes approves the printed plan and nothing else`(script: String, message: String) throws {
    let outcome = try run(Self.planned + script, options: "--yes")
    #expect(outcome.status == 1 && outcome.output.isEmpty && outcome.errors.contains(message), "\(outcome)")
  }

  @Test func `only destructive.sh makes destructive calls, and only plan.sh lets --yes answer a question`() throws {
    let verbs =
      "terminate|stop|reboot|delete|detach|remove|revoke|deregister|disassociate|disable|suspend|schedule|execute"
    let calls = [
      #"aws [a-z0-9-]+ "?(\#(verbs)|change-resource|update-stack|rm |rb |modify-instance|set-)"#, "--overwrite",
      "--no-enable-", "--no-disable-", "aws cloudformation deploy",
      "-chdir=terraform (apply|destroy|taint|state (rm|push))",
    ]
    // Commands in messages have --region. A session, the lock and the bundle, whose name is its hash, hold nothing that could be lost.
    let harmless =
      #"--region|terminate-session|--no-execute-changeset|--dry-run|put-parameter .*--name "\$(lock|name-\$number)""#
    let outcome = try Scratch().shell(
      #"""
      cd '\#(Self.commands)'
      code() { grep -nE "$1" */*.sh | grep -v "^Core/$2:" | grep -vE '^[^:]*:[0-9]+: *#'; }
      code '\#(calls.joined(separator: "|"))' destructive.sh | grep -vE -e '\#(harmless)'
      code '\bconfirm "|options=.*--yes' plan.sh
      """#
    )
    #expect(outcome.output == "" && outcome.errors == "", "\(outcome)")
  }

  @Test func `each destructive function checks the plan`() throws {
    let outcome = try Scratch().shell(
      #"""
      . '\#(Self.commands)/Core/destructive.sh'
      for function in $(grep -oE '^[a-z_]+\(\)' '\#(Self.commands)/Core/destructive.sh' | tr -d '()'); do
        declare -f $function | grep -q require_planned || echo $function
      done
      """#
    )
    #expect(outcome.output == "delete_lock\nsuspend_rebalancing\ndelete_change_set\n", "\(outcome)")
  }

  @Test func `a difference shows old and new values, unless they could be secret`() throws {
    let outcome = try run(
      #"""
      . '\#(Self.commands)/Core/differences.sh'
      compose() {
        printf '%s\n' services: '  broker:' "    image: kafka:$1" '    environment:' "      KAFKA_SSL_KEY_PASSWORD: p$1" '      KAFKA_SAME: 1' \
          "      DATABASE: d$1" '    command: |' "      login: l$1"
      }
      list_changes "$(compose 1)" "$(compose 2)"; echo
      list_changes "$(jq <<< '{"Groups": ["a", "b"], "Key": "k"}')" "$(jq --indent 4 <<< '[{"Groups": ["c", "a"], "Key": null}]')"
      """#
    )
    #expect(
      outcome.output == """
        broker.image kafka:1 → kafka:2; broker.KAFKA_SSL_KEY_PASSWORD changes; broker.DATABASE changes; broker.command changes
        Groups b → c; Key k → none
        """
    )
  }

  @Test func `a plan that terminates without asking pauses only on a terminal`() throws {
    let outcome = try run(
      """
      if [ "${1-}" ]; then plan_action terminate i-1 'Terminate i-1.' && review_plan; exit; fi
      rm -r plan; bash cluster.sh inner 2>&1 | grep -c Ctrl-C || true
      rm -r plan; script -qec 'bash cluster.sh inner' /dev/null | grep -c Ctrl-C
      """
    )
    #expect(outcome.output == "0\n1\n", "\(outcome)")
  }

  @Test(arguments: [("y", true), ("Yes ", true), ("n", false), ("", false), ("yum update", false)])
  func `only a yes answers a question`(answer: String, applies: Bool) throws {
    let outcome = try run("plan_question 'Delete?' && review_plan && echo applied", input: "\(answer)\n")
    #expect(outcome.output.contains("applied") == applies && (outcome.status == 0) == applies, "\(outcome)")
  }

  @Test func `a resource of a compact template is compared value by value`() throws {
    let outcome = try run(
      #"""
      . '\#(Self.commands)/Core/differences.sh'
      . '\#(Self.commands)/Delivery/cloudformation.sh'
      old=$(printf '%s\n' '  A:' '    Properties:' '      Size: 1' '      Tags:' "      - {Key: 'a, b'}" '      UserData: x' '  B: {}' | definition A)
      list_changes "$old" "$(definition A <<< "  A: {Properties: {Size: 2, Tags: [{Key: 'a, b'}], UserData: {'Fn::Join': [y]}}}")"
      """#
    )
    #expect(outcome.output == "Size 1 → 2; UserData changes", "\(outcome)")
  }
}
