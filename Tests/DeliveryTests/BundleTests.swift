import TestSupport
import Testing

/// Where a secured cluster keeps the files of monitoring for which its user-data has no room.
@Suite(.waiting) struct BundleTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `launch keeps the files where the nodes may read them, and delete takes them away`() throws {
    let scratch = try Scratch()
    let more = "identity: volume\ndelivery: [autoscaling]\nsecurity: {}\nmetrics: {}"
    try scratch.write(profile("no-room", release: "8.3.0", more), to: "cluster.yaml")
    let outcome = try #require(LocalAWS.shared).shell(
      """
      \(region)
      export LAB=$PWD/lab CLUSTER=no-room PATH=\(AuthorityKeyTests.commands):$PATH PATIENCE=0 AWS_MAX_ATTEMPTS=1
      mkdir lab
      touch lab/no-claim
      names() { aws ssm get-parameters-by-path --path /kafka-cloud-init/no-room/board --query 'Parameters[].[Name]' --output text | sort; }
      render --set "instance.security_groups=[$GROUP]"
      cd output/no-room
      # No instance claims a volume here, and so launch ends by waiting for them.
      ./cluster.sh launch --no-wait > /dev/null 2>&1 || true
      for name in $(names); do
        aws ssm get-parameter --name $name --query Parameter.Value --output text | base64 -d | gzip -d | cmp - "${name##*/}" && echo $name
      done
      grep -o 'parameter/kafka-cloud-init/no-room/board/.*"' iam/policy.json
      ./cluster.sh --yes delete > ../../lab/said 2>&1 || cat ../../lab/said
      names
      """,
      in: scratch
    )
    #expect(
      outcome.output == """
        /kafka-cloud-init/no-room/board/alerts.yml
        /kafka-cloud-init/no-room/board/board.json
        /kafka-cloud-init/no-room/board/prometheus.yml
        parameter/kafka-cloud-init/no-room/board/*"

        """
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }
}
