import Foundation
import TestSupport
import Testing

/// Runs the installer of Kafka's jars with a list of one jar, against a Maven repository in a directory.
@Suite(.waiting, .enabled(if: isInstalled("python3") && isInstalled("zstd"), "needs Python and zstd"))
struct KafkaRuntimeTests {
  private let scratch: Scratch

  init() throws {
    scratch = try Scratch()
    let outcome = try run(
      """
      mkdir -p Tests/Harnesses/KafkaRuntime repository/org/example/demo/1.0 cache
      cp "$CHECKOUT"/Tests/Harnesses/KafkaRuntime/{install,runtime.py} Tests/Harnesses/KafkaRuntime
      echo code > Demo.class
      echo text > README
      python3 -m zipfile --create "$JAR" Demo.class README
      echo "$(sha256sum Demo.class | sha256sum | cut -c -64)  org.example:demo:1.0" > Tests/Harnesses/KafkaRuntime/jars.txt
      """
    )
    try #require(outcome.status == 0, "\(outcome.errors)")
  }

  private func run(_ script: String) throws -> Outcome {
    try scratch.shell(
      "set -e\n\(script)",
      environment: [
        "CHECKOUT": Scratch.checkout.path,
        "JAR": "repository/org/example/demo/1.0/demo-1.0.jar",
        "MAVEN_REPOSITORY": scratch.url.appending(path: "repository").absoluteString,
      ]
    )
  }

  private var isComplete: Bool { scratch.exists(".build/kafka-runtime/installed.txt") }

  @Test func `a download is cached, and only its verified files are installed`() throws {
    let outcome = try run(
      """
      KAFKA_RUNTIME_CACHE=cache Tests/Harnesses/KafkaRuntime/install > /dev/null
      cmp "$JAR" cache/demo-1.0.jar
      python3 -m zipfile --extract .build/kafka-runtime/jars/demo-1.0.jar installed
      ls installed
      """
    )
    #expect(outcome.output == "Demo.class\n", "\(outcome.errors)")
    #expect(isComplete)
  }

  @Test func `an archive in the cache replaces the repository`() throws {
    let outcome = try run(
      """
      python3 -m zipfile --create demo-1.0.jar Demo.class
      tar -c demo-1.0.jar | zstd > cache/jars.tar.zst
      rm "$JAR"
      KAFKA_RUNTIME_CACHE=cache Tests/Harnesses/KafkaRuntime/install
      """
    )
    #expect(isComplete, "\(outcome.errors)")
  }

  @Test func `a damaged jar in the cache is downloaded again`() throws {
    let outcome = try run(
      "echo damaged > cache/demo-1.0.jar; KAFKA_RUNTIME_CACHE=cache Tests/Harnesses/KafkaRuntime/install"
    )
    #expect(outcome.errors.contains("ignoring demo-1.0.jar in cache"))
    #expect(isComplete)
  }

  @Test(arguments: [
    (#"echo other > Demo.class; python3 -m zipfile --create "$JAR" Demo.class"#, "but jars.txt pins"),
    (#"echo more > More.class; python3 -m zipfile --create "$JAR" Demo.class More.class"#, "but jars.txt pins"),
    (#"echo '<html>' > "$JAR""#, "not a valid jar"),
  ])
  func `a download that differs from its checksum is rejected`(change: String, message: String) throws {
    let outcome = try run("\(change); Tests/Harnesses/KafkaRuntime/install")
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains(message))
    #expect(!isComplete && !scratch.exists(".build/kafka-runtime/jars/demo-1.0.jar"))
  }

  @Test func `every jar of a class path is pinned`() throws {
    let outcome = try run(
      #"""
      cd "$CHECKOUT/Tests/Harnesses/KafkaRuntime"
      comm -23 <(sort -u class-paths/*) <(awk -F : '!/^#/ { print $2 "-" $3 ".jar" }' jars.txt | sort)
      """#
    )
    #expect(outcome == Outcome(status: 0, bytes: Data(), errors: ""))
  }
}
