import Foundation
import TestSupport
import Testing

/// How `cluster.sh` finds the executable, and what it passes on.
@Suite(.waiting) struct HandOverTests {
  /// Runs a script beside stand-ins for the executable, each of which prints its directory and its arguments.
  private func run(_ script: String) throws -> Outcome {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "dev"])
    return try scratch.shell(
      #"""
      unset KAFKA_CLOUD_INIT; mkdir tools; ln -s "$(type -P dirname)" tools
      stand_in() { mkdir -p "$1"; printf '#!/bin/sh\nprintf "%%s|" "%s" "$@"; echo\n' "$1" > "$1/kafka-cloud-init"; chmod +x "$1"/*; }
      cluster() { PATH=$PWD/tools:$PWD/bin output/dev/cluster.sh "$@"; }
      \#(script)
      """#
    )
  }

  @Test func `the variable goes before the PATH, and that before the checkout's newer build`() throws {
    let outcome = try run(
      """
      stand_in .build/release; touch -d yesterday .build/release/*; cluster status
      stand_in .build/debug; cluster status
      stand_in bin; cluster status
      stand_in 'my own'; KAFKA_CLOUD_INIT='my own/kafka-cloud-init' cluster status
      """
    )
    let expected = [".build/release", ".build/debug", "bin", "my own"].map {
      "\($0)|operate|output/dev/cluster.sh|status|\n"
    }
    #expect(outcome.output == expected.joined(), "\(outcome)")
  }

  @Test func `a missing executable is named, and no other takes its place`() throws {
    let outcome = try run("cluster status; stand_in bin; KAFKA_CLOUD_INIT=gone cluster status")
    let lines = outcome.errors.split(separator: "\n").map { $0.prefix { $0 != "(" } }
    #expect(
      lines == ["kafka-cloud-init", "gone"].map { "cluster.sh: \($0) is required but was not found. Install it " }
    )
    #expect(outcome.status == 1 && outcome.output == "")
  }

  @Test func `a remote command keeps its options`() throws {
    let outcome = try run("stand_in bin; cluster --verbose shell 1 df -h 'a b'")
    #expect(outcome.output == "bin|operate|output/dev/cluster.sh|--verbose|shell|1|df|-h|a b|\n", "\(outcome)")
  }

  @Test
  func `the Docker wrapper shares the cluster's directory and the AWS settings, but puts no secret in an argument`()
    throws
  {
    let outcome = try run(
      """
      stand_in bin; mv bin/* bin/docker; mkdir elsewhere; cd elsewhere
      export AWS_SECRET_ACCESS_KEY=hidden KAFKA_CLOUD_INIT=\(Scratch.checkout.path)/Scripts/run-in-docker
      PATH=$PWD/../bin:$PATH ../output/dev/cluster.sh logs 1 | sed "s|$HOME||g"
      """
    )
    for part in ["|--volume|/output/dev:/output/dev|", "|--volume|/.aws:/.aws|", "|--env|AWS_SECRET_ACCESS_KEY|"] {
      #expect(outcome.output.contains(part), "\(outcome)")
    }
    #expect(outcome.output.hasSuffix("|kafka-cloud-init|operate|../output/dev/cluster.sh|logs|1|\n"), "\(outcome)")
    #expect(!outcome.output.contains("hidden"))
  }
}
