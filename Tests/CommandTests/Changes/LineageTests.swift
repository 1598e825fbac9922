import TestSupport
import Testing

/// What a render keeps of the one before it.
@Suite(.waiting) struct LineageTests {
  private func run(_ profile: String, _ script: String) throws -> String {
    try rendered(profile).shell(
      #"""
      render() { "$PROGRAM" render cluster.yaml "$@" > log 2>&1 || cat log; }
      states() { jq -r '[.requires, .deploys_over // "-"] | join(" over ")' output/shop/cluster.json | sed 's,/metadata[^ ]*,,g'; }
      \#(script)
      """#
    ).output
  }

  @Test func `the files list the state that render checked them against, and none with --not-launched`() throws {
    let output = try run(
      profile("shop", release: "8.1.0", ""),
      "states; for edit in release=8.2.0 broker.num.partitions=2 release=8.3.0; do edits+=\" --set $edit\"; render $edits; states; done\nrender $edits --not-launched; states"
    )
    #expect(
      output.replacing("release:", with: "") == "8.1 over -\n8.2 over 8.1\n8.2 over 8.1\n8.3 over 8.2\n8.3 over -\n"
    )
  }

  /// That version has the requirements only in `cluster.sh`.
  @Test func `a directory of version 0.5 can begin and continue an upgrade`() throws {
    let output = try run(
      profile("shop", release: "8.1.0", ""),
      #"""
      for _ in 1 2; do
        echo "REQUIRES='$(jq -r .requires output/shop/cluster.json)'" >> output/shop/cluster.sh
        sed -Ei '/"(requires|deploys_over)"/d' output/shop/cluster.json
        render --set release=8.2.0; states
      done
      """#
    )
    #expect(output.replacing("release:", with: "") == "8.2 over 8.1\n8.2 over 8.[0-2]/* [0-7].*\n")
  }

  @Test func `--not-launched keeps a removed block for each Terraform volume that it drops`() throws {
    let output = try run(
      profile("shop", release: "8.3.0", "delivery: [terraform]"),
      """
      render --not-launched --set nodes.count=4; render --not-launched; render --check
      jq -r '.removed[].from' output/shop/terraform/kafka/main.tf.json | grep volume
      """
    )
    #expect(output == "aws_ebs_volume.broker_4\n")
  }

  @Test func `JSON has the steps of an upgrade in mode-changed too`() throws {
    let output = try run(
      profile("shop", release: "7.0.0", ""),
      """
      "$PROGRAM" check cluster.yaml --set release=7.5.2 --json | jq -r '.. | objects | select(.notes | tostring | test("step 1")) | .id'
      """
    )
    #expect(output == "upgrade-route\nmode-changed\n")
  }
}
