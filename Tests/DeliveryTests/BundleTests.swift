import TestSupport
import Testing

/// How `cluster.sh` manages the bundle in Parameter Store.
@Suite(.waiting) struct BundleTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `launch and upload-bundle store the bundle where nodes may read it, and delete removes it`() throws {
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
      # No instance claims a volume here, so launch times out.
      ./cluster.sh launch --no-wait > /dev/null 2>&1 || true
      bundle=$(sed -n "s/^ *BUNDLE='\\(.*\\)'/\\1/p" brokers/user-data.yaml)
      download() { for name in $(names | sed 's/.*-//' | sort -n); do aws ssm get-parameter --name $bundle-$name --query Parameter.Value --output text; done; }
      download | base64 -d | gzip -d | sha256sum | grep -c ${bundle##*/}
      aws ssm delete-parameter --name $bundle-1
      ./cluster.sh upload-bundle 2> /dev/null
      download | base64 -d | gzip -d | cmp - bundle.sh
      echo >> bundle.sh; ./cluster.sh upload-bundle 2>&1 | grep -o 'does not match' || true
      grep -o 'parameter/kafka-cloud-init/no-room/board/.*"' iam/policy.json
      ./cluster.sh --yes delete > ../../lab/said 2>&1 || cat ../../lab/said
      names
      """,
      in: scratch
    )
    #expect(
      outcome.output == """
        1
        Uploaded bundle.sh to /kafka-cloud-init/no-room/board.
        does not match
        parameter/kafka-cloud-init/no-room/board/*"

        """
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }
}
