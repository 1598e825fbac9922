import Foundation
import TestSupport
import Testing

/// What can happen on the operator's machine while a command runs.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct DisturbanceTests {
  @Test func `a render during a command doesn't disturb it`() throws {
    let outcome = try ClusterScriptTests().run(
      #"""
      touch lab/no-claim
      declare -p PROGRAM IMAGE SUBNETS VPC PWD | sed 's/ PWD=/ home=/' > lab/replies
      declare -f render draw >> lab/replies
      echo 'if [[ $* = $(< "$LAB/moment") && -z ${INSTANCE-} ]]; then
        echo never > "$LAB/moment"; (cd "$home"; AWS_SESSION_TOKEN= draw --set "topics=[t$$]" > /dev/null)
      fi' >> lab/replies
      echo 'ec2 run-instances --launch-template*' > lab/moment
      cluster launch > /dev/null
      cat lab/moment; grep -c '^up 1 2 3$' output/disturbed/launched-in
      sed -i /^up/d output/disturbed/launched-in
      declared=$(cut -d ' ' -f 1 output/disturbed/topics)
      echo 'ssm put-parameter*' > lab/moment
      cluster topics --apply
      cat lab/moment; grep -c '^up 1 2 3$' output/disturbed/launched-in
      grep -c "Topic $declared: create" lab/said
      fails grep -qw "$declared" output/disturbed/topics
      """#,
      "disturbed"
    )
    #expect(
      outcome.status == 0 && outcome.output == "never\n1\nThe topics match the profile.\nnever\n1\n1\n",
      "\(outcome)"
    )
  }

  @Test func `a signal ends the children and releases the lock, and each side takes over the other's lock`() throws {
    let outcome = try ClusterScriptTests().runLaunched(
      #"""
      lock() { aws ssm get-parameters --names /kafka-cloud-init/shop/lock --query 'length(Parameters)'; }
      # signal SIGNAL CALL COMMAND...
      signal() {
        rm -f lab/child
        echo "if [[ \$* = '$2'* ]]; then echo \$\$ > \$LAB/child; exec /bin/sleep 60; fi" > lab/replies
        output/shop/cluster.sh "${@:3}" 2> lab/said > /dev/null < /dev/null &
        until [ -s lab/child ]; do /bin/sleep 0.1; done
        kill -"$1" $!
        wait $! 2> /dev/null || echo "$3: $?, locks: $(lock)"
        if kill "$(< lab/child)" 2> /dev/null; then echo 'the child was left'; fi
        rm lab/replies
      }
      signal TERM 'ec2 stop-instances --instance-ids' stop --yes
      tail -n 1 lab/said | masked
      signal KILL 'ec2 describe-volumes' start
      signal KILL 'ec2 describe-volumes' launch
      cluster start
      lock
      """#
    )
    #expect(
      outcome.output == """
        stop: 130, locks: 0
        cluster.sh: interrupted. To resume, run this command again, or run SELF start.
        start: 137, locks: 1
        the child was left
        launch: 137, locks: 1
        the child was left
        All brokers are up.
        0

        """,
      "\(outcome)"
    )
  }
}
