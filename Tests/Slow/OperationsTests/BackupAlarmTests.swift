import TestSupport
import Testing

/// The alarm stack, and the key `alarms.backup`.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct BackupAlarmTests {
  private static let alarms = "alarms: {email: ops@corp.test, backup: true}"

  @Test func `the alarm follows the backup policy, under the policy of a profile without the key`() throws {
    let lines = try linesInNewAccount(
      """
      echo 1 > lab/brokers
      policy() { query 'Policies[].PolicyId' dlm get-lifecycle-policies; }
      watched() { query 'Stacks[].Parameters[].ParameterValue' cloudformation describe-stacks | sed "s/$(policy)/current/"; }
      with() { draw_group --set backup.days=7 --set alarms.email=ops@corp.test "$@"; }
      with; cluster launch; cp -r output/orders before
      with --set alarms.backup=true; diff -r {before,output/orders}/iam; cmp {before,output/orders}/brokers/user-data.yaml
      cluster launch; watched
      : > lab/calls; cluster launch; grep -c ^cloudformation lab/calls || true
      aws dlm delete-lifecycle-policy --policy-id "$(policy)"
      fail_call 'cloudformation deploy*' AccessDenied; cluster prepare; said 'NO ALARM'; rm lab/fail
      cp output/orders/broker-1/docker-compose.yml lab/$(running); cluster roll; watched
      """
    )
    #expect(lines == ["current", "0", "NO ALARM", "current"])
  }

  @Test func `roll creates the alarms, and updates them`() throws {
    let lines = try linesInNewAccount(
      """
      echo 1 > lab/brokers; draw_group; cluster launch
      deployed() { query TemplateBody cloudformation get-template --stack-name alarms-kafka-orders | grep -o '[a-z]*@corp.test'; }
      for name in ops oncall; do draw_group --set alarms.email=$name@corp.test; cluster roll; deployed; done
      """
    )
    #expect(lines == ["ops@corp.test", "oncall@corp.test"])
  }

  @Test func `each delivery method watches its own policy`() throws {
    let methods = "delivery: [launch-template, cloudformation, terraform]"
    let scratch = try rendered(profile("a", "\(methods)\nbackup: {}\n\(Self.alarms)"))
    let outcome = try #require(LocalAWS.shared).shell(
      """
      cd output/a; cfn-lint alarms.yaml cloudformation.yaml
      grep -ho 'DLMPolicyId, [^}]*}' alarms.yaml cloudformation.yaml
      find . -name '*.tf.json' -exec jq -c '.resource.aws_cloudwatch_metric_alarm.broker_backups // empty |
        [.namespace, .metric_name, .dimensions.DLMPolicyId, .statistic, .period, .comparison_operator, .threshold]' {} +
      """,
      in: scratch
    )
    #expect(
      outcome.output == """
        DLMPolicyId, Value: {Ref: BackupPolicyId}
        DLMPolicyId, Value: {Ref: Backup}
        ["AWS/EBS","SnapshotsCreateFailed","${aws_dlm_lifecycle_policy.backup.id}","Sum",3600,"GreaterThanThreshold",0]

        """,
      "\(outcome.errors)"
    )
  }
}
