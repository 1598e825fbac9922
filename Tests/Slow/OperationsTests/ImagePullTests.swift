import Foundation
import TestSupport
import Testing

/// How `roll` pulls images, and when it gives up on a broker.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct ImagePullTests {
  private static let launched = """
    touch lab/no-claim; echo 1 > lab/brokers
    image() { draw --set "services.broker.image=$1" "${@:2}"; : > lab/calls; }
    actions() { grep -oE '^(docker pull [^ ]*|systemctl restart|ec2 (terminate-instances|create-launch-template))' lab/calls | xargs; }
    image ${FIRST:-mirror/kafka:8.3.0}; cluster launch
    """

  @Test func `a failed pull changes nothing, and only a new image that the node lacks is pulled`() throws {
    let lines = try linesInNewAccount(
      """
      \(Self.launched)
      echo 'Error response from daemon: manifest unknown' > lab/pull-error
      image mirror/kafka:8.3.0-2; refused 'An image does not exist' cluster roll; actions
      image mirror/kafka:8.3.0-2 --set instance.type=m6g.large --set 'cloud_config.runcmd=[date]'
      refused 'no broker was restarted' cluster roll
      rm lab/pull-error
      image mirror/kafka:8.3.0-2; cluster roll; actions
      echo mirror/kafka:8.3.0 >> lab/$(running)/images
      image mirror/kafka:8.3.0; cluster roll; actions
      echo 8.3.0-2 > lab/fatal; echo '# 8.3.0-2' >> lab/$(running)/docker-compose.yml
      image mirror/kafka:8.3.0-3; cluster roll; said 'broker 1 is down[.]'; actions
      """
    )
    let (pull, restart) = ("docker pull mirror/kafka:8.3.0-2", "ec2 create-launch-template systemctl restart")
    #expect(
      lines == [
        "An image does not exist", pull, "no broker was restarted", "\(pull) \(restart)", restart, "broker 1 is down.",
        restart,
      ]
    )
  }

  @Test(arguments: [
    ("mirror/kafka:8.3.0-2 --set instance.type=m6g.large", "another architecture"),
    (
      "mirror/kafka:8.3.0-2 --set 'cloud_config.write_files=[{path: /etc/environment, content: https_proxy=http://p}]'",
      "other settings"
    ),
    ("123456789012.dkr.ecr.us-east-1.amazonaws.com/kafka:8.3.0", "other settings"),
  ])
  func `a failed pull only warns if the new instance pulls in another way`(change: String, reason: String) throws {
    let lines = try linesInNewAccount(
      """
      \(Self.launched)
      echo failed > lab/pull-error
      image \(change); cluster roll
      said 'its new instance gets [a-z]* [a-z]*'; grep -c '^ec2 terminate-instances' lab/calls
      """
    )
    #expect(lines == ["its new instance gets \(reason)", "1"])
  }

  @Test func `a new ECR repository is pulled once the role may read it`() throws {
    let lines = try linesInNewAccount(
      """
      FIRST=123456789012.dkr.ecr.us-east-1.amazonaws.com/kafka:8.3.0
      \(Self.launched)
      echo 'denied: User: node is not authorized to perform: ecr:BatchGetImage' > lab/pull-error
      echo '[ "$2" != put-role-policy ] || rm -f "$LAB/pull-error"' > lab/replies
      image ${FIRST/kafka/other}; cluster roll; actions | sed 's/ 1234[^ ]*//g'
      """
    )
    #expect(lines == ["docker pull ec2 create-launch-template docker pull systemctl restart"])
  }

  /// Each case is the number of exits, as an expression of the seconds since the restart.
  @Test(arguments: [("SECONDS / 5", 60), ("SECONDS / 40", 200), ("0", 900), ("SECONDS < 40 ? SECONDS / 5 : 8", 900)])
  func `only a broker that keeps exiting loses its 15 minutes`(exits: String, seconds: Int) throws {
    let outcome = try Scratch().shell(
      """
      . \(Scratch.checkout.path)/Sources/Operate/Operations/OnNode/node-changes.sh
      unset SECONDS; SECONDS=0
      sleep() { SECONDS=$((SECONDS + $1)); }
      is_registered() { false; }
      timeout() { echo $((\(exits))); }
      wait_until_registered 1 900 > /dev/null || echo $SECONDS
      """
    )
    #expect(outcome.output == "\(seconds)\n")
  }
}
