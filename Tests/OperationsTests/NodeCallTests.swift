import Foundation
import TestSupport
import Testing

/// How `cluster.sh` sends commands through Systems Manager, and fetches their output.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct NodeCallTests {
  /// Runs a script with the functions of `cluster.sh`.
  ///
  /// Commands run on this machine, and `sent` prints them. The files of the instance i-1 are in lab/i-1.
  private func run(_ script: String) throws -> Outcome {
    let scratch = try Scratch()
    try scratch.write("sent() { cat lab/commands/*.sh; }\n\(script)", to: "test")
    return try #require(LocalAWS.shared).shell(
      #"""
      mkdir -p lab/i-1 tmp; touch lab/i-1/node.env
      {
        echo "NODES=1 VOTERS=1 RELEASE=8.3.0 verbose='' options='' all_online=yes scratch=$PWD"
        echo "DECLARES_TOPICS='' REMOVED_TOPIC_SETTINGS='' TOPIC_MINIMUMS='' DYNAMIC_QUORUM='' MIGRATING='' RESTARTS_ONLY_BROKER=''"
        cd '\#(Scratch.checkout.path)/Sources/Operate/Operations/Commands'
        cat */{head,cli,shell,topic-changes,on-node,node-changes,daily-tools,node-calls}.sh
        cd "$OLDPWD"
        cat test
      } > functions.sh
      LAB=$PWD/lab PATH=\#(LocalAWS.commands):$PATH TMPDIR=$PWD/tmp bash functions.sh
      """#,
      in: scratch
    )
  }

  @Test func `a command arrives unchanged, and the history shows it without a parameter reference`() throws {
    let outcome = try run(
      #"""
      text=$'it\'s "a" \\n $HOME\t\033 é\n{{{ssm:/a}}'
      call_node i-1 printf %s "$text" | cmp - <(printf %s "$text")
      run_on_instance i-1 "printf %s $(quote "$text")" | cmp - <(printf %s "$text")
      run_on_instance i-1 'echo out; echo error >&2; exit 7' || echo $?
      call_node i-1 true visible
      sent | grep -c 'true visible'; sent | grep -c '{{' || true
      """#
    )
    #expect(outcome == Outcome(status: 0, bytes: Data("out\n7\n1\n0\n".utf8), errors: "error\n"))
  }

  @Test func `large inputs, files and replies travel in pieces, and leave nothing on the node`() throws {
    let outcome = try run(
      """
      openssl rand -base64 150000 > acls
      call_node i-1 with_input "$(gzip < acls | encode)" cat | cmp - acls
      send_file i-1 acls
      cmp acls lab/i-1/acls.new
      sent | grep -cF "$(first < acls)" || true
      ls lab/i-1 tmp | xargs
      """
    )
    #expect(outcome == Outcome(status: 0, bytes: Data("0\nlab/i-1: acls.new node.env tmp:\n".utf8), errors: ""))
  }

  @Test func `a failed comparison of topics is not reported as a match`() throws {
    let outcome = try run("serving_instance() { echo i-1; }; list_topic_changes")
    #expect(outcome.status == 1 && outcome.output == "" && outcome.errors.contains("the topic operation failed"))
  }

  @Test func `every topic change is sent once, in batches`() throws {
    let outcome = try run(
      #"call_topics() { sed -n '1p; $p' | xargs; }; send_topic_changes ''; send_topic_changes "$(seq 450)""#
    )
    #expect(outcome.output == "1 200\n201 400\n401 450\n")
  }
}
