import Foundation
import Operations
import TestSupport
import Testing

/// What can be checked in `cluster.sh` and the nodes' scripts without an AWS API.
@Suite(.waiting) struct ScriptTextTests {
  private static let sources = "\(Scratch.checkout.path)/Sources/Operate"

  @Test func `the scripts for the operator's machine use only bash 3.2 and the tools of macOS`() throws {
    let newer =
      #"mapfile|readarray|\|&|&>>|(declare|local) -[An]|\$\{[a-zA-Z_]+(,|\^|@)|wait -n|\[\[ -v|;&|command aws"#
    let ofGNU = "date (-u )?(-d|--)|sed (-i|-r)|grep -[a-zA-Z]*P|xargs -r|stat -c|readlink -f|sort -V|head -c -"
    // A CA in Parameter Store is edited on that machine. Lines that call Docker run on a node.
    let outcome = try Scratch().shell(
      "grep -nE '\(newer)|\(ofGNU)' \(Self.sources)/Operations/{cluster,variables,OnNode/authority}.sh | grep -vE ':[0-9]+:#|docker'"
    )
    #expect(outcome == Outcome(status: 1, bytes: Data(), errors: ""))
  }

  @Test func `unknown commands and options are usage errors, and each command has help`() throws {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "kraft-dev"])
    for arguments in ["restart", "status --now", "shell", "shell 4 true", "replace", "replace 1,1", "roll 2"] {
      let outcome = try scratch.shell("output/kraft-dev/cluster.sh \(arguments)")
      #expect(
        outcome.status == 64 && outcome.errors.contains("usage: output/kraft-dev/cluster.sh"),
        "\(arguments): \(outcome.errors)"
      )
    }
    #expect(try scratch.shell("output/kraft-dev/cluster.sh destroy").errors.contains("Did you mean delete?"))
    let bare = try scratch.shell(
      """
      mkdir bin
      PATH=$PWD/bin output/kraft-dev/cluster.sh roll
      """
    )
    #expect(bare.errors == "cluster.sh: aws is required but was not found.\n")
    let help = try scratch.shell("cd output; bash kraft-dev/cluster.sh status --help")
    #expect(help.status == 0 && help.output.contains("\n  status [--json]\n    Print one line for each broker"))
    let start = try scratch.shell("trap '' PIPE; output/kraft-dev/cluster.sh --help | head -n 2")
    #expect(start.output.contains("\ncommands: launch replace ") && !start.errors.contains("unknown option"))
  }

  @Test func `every cluster has the same short script, and its node functions define all that they use`() throws {
    let scratch = try Scratch()
    let rendering = try scratch.shell(
      #"""
      set -e
      checkout=\#(Scratch.checkout.path)
      render() { "$PROGRAM" render "$@" > log 2>&1 || cat log; }
      for profile in "$checkout"/{profiles,Tests/Goldens}/*.yaml; do render "$profile" -o "$(basename "$profile" .yaml)"; done
      # stage NAME SETTINGS OPTION...
      stage() {
        echo "{cluster: $1, delivery: [cloudformation], $2}" > "$1.yaml"
        render "$1.yaml"
        render "$1.yaml" "${@:3}"
        jq -e '.stage.number == 1' "output/$1/operator.json" > /dev/null || echo "$1 has no stage"
      }
      nodes="host: 'kafka-{id}.shop.internal', zones: [us-east-1a]"
      stage growth "release: 8.3.0, security: {}, metrics: {}, topics: {orders: {partitions: 1}}, nodes: {count: 1, $nodes}" --set nodes.count=3
      stage migration "release: 7.9.8, services: [zookeeper, broker], nodes: {count: 3, $nodes}" --set migration=controllers \
        --set kafka_cluster_id=KW5G_gHGGG2lmAZFYR_8Ww
      stage security "release: 8.3.0, nodes: {count: 3, $nodes}" --set security.plaintext=everybody
      ls */*/operator.json > descriptions
      """#
    )
    #expect(rendering.status == 0 && rendering.output.isEmpty, "\(rendering)")
    for path in try scratch.read("descriptions").split(separator: "\n").map(String.init) {
      let script = try ClusterDescription.decoding(Array(scratch.data(path))).nodeScript
      try scratch.write(script, to: path.replacing("operator.json", with: "node.sh"))
    }
    let outcome = try scratch.shell(
      #"""
      set -e
      for script in */*/cluster.sh; do cmp "$script" output/growth/cluster.sh; done
      (($(wc -l < output/growth/cluster.sh) <= 40))
      python3 '\#(Scratch.checkout.path)/Tests/Slow/OperationsTests/check_scripts.py' */*/node.sh
      shellcheck output/growth/cluster.sh
      cp '\#(Self.sources)/Operations/OnNode/.shellcheckrc' .
      # Between them, these have every file of node functions. node.env exists only on a node.
      shellcheck --exclude=SC1091 output/{growth,migration}/node.sh prod/*/variables.sh
      """#
    )
    #expect(outcome.status == 0 && outcome.output.isEmpty, "\(outcome.output)\(outcome.errors)")
  }

  @Test func `a failed quorum query does not count as a complete set of voters`() throws {
    let outcome = try Scratch().shell(
      """
      set -o pipefail; . '\(Self.sources)/Operations/OnNode/controllers.sh'
      list_quorum() { false; }; DYNAMIC_QUORUM=yes check_voters 1 2
      """
    )
    #expect(outcome.output == "the controller quorum is unavailable\n", "\(outcome)")
  }

  @Test func `every AWS command in a message has a region`() throws {
    let outcome = try Scratch().shell(
      #"""
      grep -rhE '^[^/]*\baws [a-z0-9]+ [a-z]+-' '\#(Self.sources)/Operator' > printed
      # These variables begin with the option.
      [ -s printed ] && ! grep -vE -e '--region|aws [a-z0-9]+ [a-z-]+ \\[(](options|region|target)[)]' printed
      """#
    )
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test func `a manifest without hashes accepts only instances of its own type and user-data`() throws {
    let scratch = try rendered(profile("shop", release: "8.3.0", ""))
    let outcome = try scratch.shell(
      #"""
      cd output/shop
      sed -i '/"fits[.]/d' cluster.json; sed -i /UserData/d broker-1/launch-template.json
      printf '%s\n' write_files: '- path: /etc/kafka-node/docker-compose.yml' '  content: a' '- path: /b' '' 'runcmd: []' > broker-1/user-data.yaml
      hash=$(printf '%s\n' m5.large write_files: '- path: /b' '' 'runcmd: []' | sha256sum | cut -c -8)
      cd ../..
      "$PROGRAM" render cluster.yaml > /dev/null
      jq -r .launchHashes output/shop/operator.json | grep -oE "\b1:(none|old-$hash)" | sed "s/$hash/HASH/"
      """#
    )
    #expect(outcome.output == "1:old-HASH\n", "\(outcome)")
  }
}
