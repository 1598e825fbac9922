import TestSupport
import Testing

/// What `cluster.sh` does only after a yes, or not at all, because it could lose records or cut off a client.
extension ClusterScriptTests {
  /// `asked COMMAND...` prints the question that has stopped a command.
  ///
  /// `forget` removes what a job that renders into an empty directory lacks.
  private static let consent = #"""
    asked() { : > lab/said; fails cluster "$@" > /dev/null; sed -n 's/ \[y\/N\].*//p' lab/said | masked; }
    forget() { mv output/$CLUSTER/launched-in .; rm -r output; draw "$@"; mv launched-in output/$CLUSTER; }
    """#

  private static let deletion = "Delete the records, offsets or backups that the plan lists?"

  @Test(.enabled(if: hasAWS, missingAWS))
  func `no command shortens the retention unasked, even from an empty directory or after delete`() throws {
    let outcome = try runLaunched(
      """
      \(Self.consent)
      instances > before
      draw --set broker.log.retention.hours=24
      for command in roll launch; do asked $command | named $command; done
      forget --set broker.log.retention.hours=24; asked launch | named 'empty directory'
      cluster launch --yes --no-wait; asked replace 2 | named replace
      instances | cmp - before
      draw; cluster launch --no-wait; cluster delete --yes > /dev/null
      draw --set broker.log.retention.hours=24; asked launch --no-wait | named 'kept volumes'
      draw; cluster launch --no-wait
      """
    )
    outcome.expectResults([
      "roll": Self.deletion, "launch": Self.deletion, "replace": Self.deletion, "empty directory": Self.deletion,
      "kept volumes": Self.deletion,
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["launch-template", "cloudformation"])
  func `backups expire sooner only after a yes`(form: String) throws {
    let outcome = try runLaunched(
      """
      \(Self.consent)
      draw --set backup.days=3; asked roll
      """,
      form,
      "backup: {days: 7}"
    )
    #expect(outcome.output == "\(Self.deletion)\n", "\(outcome)")
  }

  /// The boot test `removed-user` shows that Kafka then rejects the user.
  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll asks before it revokes a dropped user, even if the instances were replaced in between`() throws {
    let outcome = try runLaunched(
      """
      \(Self.consent)
      sed -i 's/, fired: .{topic: orders}.//' cluster.yaml; forget
      cluster launch --no-wait
      for broker in 1 2 3; do cluster replace $broker; done
      asked roll | named question
      grep -o 'REVOKE.*' lab/said | grep -c -e shop -e 'user fired' | named users
      cluster roll --yes | named approved
      cluster roll | named afterwards
      """,
      "launch-template",
      "security: {users: {shop: [{topic: orders}], fired: [{topic: orders}]}}"
    )
    outcome.expectResults([
      "question": "Clients that use these users or ACLs will be cut off. Revoke them?", "users": "1",
      "approved": Self.upToDate, "afterwards": Self.upToDate,
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the plan finds a dropped user in the bundle of a node that cannot list its grants`() throws {
    let outcome = try run(
      """
      touch lab/no-claim; cluster launch --no-wait
      sed -i 's/, fired: .{topic: orders}.//' cluster.yaml; draw
      for broker in 1 2 3; do cluster shell $broker sudo true; done; rm -f lab/i-*/acls lab/node/.users-granted
      roll_plan > /dev/null
      grep -o 'REVOKE.*user .*' lab/said
      """,
      "bundled-users",
      "user_data_form: bundle\nsecurity: {users: {shop: [{topic: orders}], fired: [{topic: orders}]}}"
    )
    #expect(outcome.output == "REVOKE, because the profile no longer has it: user fired\n", "\(outcome)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `replace asks before it leaves the volume behind that the instance holds`() throws {
    let outcome = try runLaunched(
      """
      \(Self.consent)
      . output/shop/variables.sh; select_broker 2 > /dev/null; held=$VOLUME; unset INSTANCE
      aws ec2 delete-tags --resources $held --tags Key=kafka-broker-id
      aws ec2 create-volume --availability-zone ap-northeast-2b --size 100 --tag-specifications \
        'ResourceType=volume,Tags=[{Key=kafka-cluster,Value=shop},{Key=kafka-broker-id,Value=2}]' > /dev/null
      asked replace 2 | named question
      grep -c "Leave $held behind" lab/said | named plan
      """,
      "autoscaling",
      "identity: volume\nroute53: {}"
    )
    outcome.expectResults(["question": "Give broker 2 the volume VOLUME instead of VOLUME?", "plan": "1"])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `files from an empty directory do not take the role from running connectors`() throws {
    let outcome = try run(
      """
      \(Self.consent)
      touch lab/no-claim; draw --set instance.metadata_hop_limit=2; cluster launch --no-wait
      forget; failed cluster launch --no-wait | grep -o 'would lose it'
      draw --set instance.metadata_hop_limit=1; cluster launch --no-wait
      """,
      "connectors",
      "services: {broker: {}, connect: {}}"
    )
    #expect(outcome.status == 0 && outcome.output == "would lose it\n", "\(outcome)")
  }
}
