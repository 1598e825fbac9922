import Foundation
import TestSupport
import Testing

/// What can be checked in `cluster.sh` without an AWS API.
@Suite(.waiting) struct ScriptTextTests {
  @Test func `the script uses only bash 3.2 and the tools of macOS`() throws {
    let newer =
      #"mapfile|readarray|\|&|&>>|(declare|local) -[An]|\$\{[a-zA-Z_]+(,|\^|@)|wait -n|\[\[ -v|;&|command aws"#
    let ofGNU = "date (-u )?(-d|--)|sed (-i|-r)|grep -[a-zA-Z]*P|xargs -r|stat -c|readlink -f|sort -V|head -c -"
    // Lines that call Docker run on a node.
    let outcome = try Scratch().shell(
      "grep -nE '\(newer)|\(ofGNU)' \(Scratch.checkout.path)/Sources/Operations/Commands/*/*.sh | grep -vE ':[0-9]+:#|docker'"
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
    let bare = try scratch.shell(
      """
      mkdir bin
      for tool in awk bash dirname echo grep hostname mkdir mktemp mv readlink rm sed wc xargs; do ln -s "$(type -P $tool)" bin; done
      PATH=$PWD/bin output/kraft-dev/cluster.sh status
      """
    )
    #expect(bare.errors == "cluster.sh: openssl is required but was not found.\n")
    let help = try scratch.shell("cd output; bash kraft-dev/cluster.sh status --help")
    #expect(help.status == 0 && help.output.contains("\n  status\n    Print one line for each broker"))
  }

  private static let profiles = ["cloudformation", "terraform", "launch-template"].flatMap { form in
    ["", "security: {}\nbackup: {days: 7}\ncluster_id: KW5G_gHGGG2lmAZFYR_8Ww"].map { "delivery: [\(form)]\n\($0)" }
  }

  @Test(arguments: profiles)
  func `a script defines every function that it calls, and calls every one that it defines`(_ more: String) throws {
    let outcome = try rendered(profile("shop", release: "8.3.0", more)).shell(
      #"""
      functions() { grep -ohE '^[a-z_]+\(\)' "$@" | tr -d '()' | sort -u; }
      script=output/shop/cluster.sh
      bash -n $script
      grep -E '^#(if|else|endif)' $script
      grep -v '^ *#' $script | grep -oE '\b[a-z]+_[a-z_]+\b' | sort | uniq -c | awk '$1 > 1 {print $2}' > repeated
      grep -v '^ *#' $script | grep -oE '\b[a-z]+_[a-z_]+\b' | sort -u > mentioned
      functions \#(Scratch.checkout.path)/Sources/Operations/Commands/*/*.sh | comm -12 - mentioned | comm -23 - <(functions $script)
      echo unused:
      functions $script | grep _ | grep -vE '^(run|make|remove)_' | comm -23 - repeated
      """#
    )
    #expect(outcome.output == "unused:\n" && outcome.errors.isEmpty, "\(outcome)")
  }

  @Test func `a script has no code for what its cluster lacks`() throws {
    let script = try rendered(profile("shop", release: "8.3.0", "")).read("output/shop/cluster.sh")
    for text in [
      "create-grant", "describe-dhcp-options", "create-lifecycle-policy", "PrivateIpAddress=", "launch \"old-",
    ] {
      #expect(!script.contains(text), "\(text)")
    }
    let single = try Scratch()
    _ = try single.run(["render", "kraft-dev"])
    #expect(script.contains("kafka-leader-election"))
    #expect(try !single.read("output/kraft-dev/cluster.sh").contains("kafka-leader-election"))
  }

  @Test func `every AWS command in a message has a region`() throws {
    let outcome = try Scratch().shell(
      #"""
      cat \#(Scratch.checkout.path)/Sources/Operations/Commands/*/*.sh | grep -oE '(run: |^ *"|log "  )aws [a-z0-9]+ [a-z-]+ .*' > printed
      [ -s printed ] && ! grep -v -e --region printed
      """#
    )
    #expect(outcome.status == 0, "\(outcome)")
  }

  @Test func `a manifest without hashes accepts only instances of its own type and user-data`() throws {
    let scratch = try rendered(profile("shop", release: "8.3.0", ""))
    let outcome = try scratch.shell(
      #"""
      cd output/shop
      sed -i '/"fits[.]/d' cluster.json
      printf '%s\n' write_files: '- path: /etc/kafka-node/docker-compose.yml' '  content: a' '- path: /b' '' 'runcmd: []' > broker-1/user-data.yaml
      hash=$(printf '%s\n' m5.large write_files: '- path: /b' '' 'runcmd: []' | sha256sum | cut -c -8)
      cd ../..
      "$PROGRAM" render cluster.yaml > /dev/null
      grep ^ACCEPTED_HASHES= output/shop/cluster.sh | grep -oE "\b1:launch:(none|old-$hash)" | sed "s/$hash/HASH/"
      """#
    )
    #expect(outcome.output == "1:launch:old-HASH\n", "\(outcome)")
  }
}
