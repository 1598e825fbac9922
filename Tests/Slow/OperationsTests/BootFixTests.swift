import TestSupport
import Testing

extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["gzip", "bundle"])
  func `replace and restore report a launch template without a boot fix, until launch deploys it`(form: String) throws {
    let script = #"""
      \#(Self.snapshots)
      # Remove the fix from the rendered files, as an earlier version wrote them.
      cd output/$CLUSTER
      hash() { sha256sum bundle.sh 2> /dev/null | cut -c -64 | grep . || echo no-bundle; }
      old=$(hash)
      [ ! -e bundle.sh ] || sed -i s/restrict_directories/chmod/g bundle.sh
      for directory in broker-?; do
        sed -i "s/restrict_directories/chmod/g; s/$old/$(hash)/" $directory/user-data.yaml
        sed -i "s|\"UserData\": \"[^\"]*|\"UserData\": \"$(gzip -9 < $directory/user-data.yaml | base64 -w 0)|" $directory/launch-template.json
      done
      cd ../..
      touch lab/no-claim
      cluster launch --no-wait
      back_up 2026-12-21T03:00
      instances > first
      draw
      count() { : > lab/said; cluster "$@" --dry-run > /dev/null || true; grep -c 'template lacks a fix' lab/said || true; }
      count replace 1 | named replace
      count restore 2026-12-21 | named restore
      cluster launch --no-wait
      count replace 1 | named 'replace after launch'
      instances | cmp - first
      """#
    let more = "services: [controller, broker]\nsecurity: {}\nuser_data_form: \(form)"
    let outcome = try run(script, "fix-\(form)", more)
    outcome.expectResults([
      "replace": "1",
      "restore": "1",
      "replace after launch": "0",
    ])
  }
}
