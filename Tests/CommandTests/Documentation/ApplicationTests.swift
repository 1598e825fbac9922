import Cluster
import TestSupport
import Testing

/// What the manual and the generated files give to the developer of an application.
@Suite(.waiting) struct ApplicationTests {
  private func settings(in text: some StringProtocol) -> Set<String> {
    Set(String(text).matches(of: /[`"]([a-z.]+)(?:=|": "?)(\w+)[`",]/).map { "\($0.1)=\($0.2)" })
  }

  @Test func `the manual has exactly the settings that connect prints`() throws {
    let rows = try MarkdownPage.read("docs/use.md").split(separator: "\n")
    let librdkafka = ApplicationSettings.librdkafka + ApplicationSettings.librdkafkaProducer
    for (start, expected) in [
      ("| Java |", ApplicationSettings.java + ApplicationSettings.javaProducer), ("| librdkafka", librdkafka),
      ("- Java:", ApplicationSettings.javaRegistry), ("- Python:", ApplicationSettings.pythonRegistry),
    ] {
      #expect(settings(in: try #require(rows.first { $0.hasPrefix(start) })) == Set(expected.map { "\($0)=\($1)" }))
    }
    let programs = try MarkdownPage.paths.flatMap { try MarkdownPage($0).blocks }.filter {
      $0.text.contains("Producer(")
    }
    #expect(Set(programs.map { settings(in: $0.text) }) == [Set(librdkafka.map { "\($0)=\($1)" })])
  }

  @Test(arguments: [("dev", true), ("prod", true), ("kraft-prod", false)])
  func `an old registry's README and connect name serializers that work`(name: String, isOld: Bool) throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", name]).status == 0)
    for file in ["README.md", "operator.json"] {
      let text = try scratch.read("output/\(name)/\(file)")
      #expect(text.contains("confluent-kafka 2.6.1") == isOld && text.contains("max.retries") != isOld, "\(file)")
      #expect(text.contains("http.connect.timeout.ms") && text.contains("enable.idempotence"), "\(file)")
    }
  }

  @Test(arguments: [("--users shop", "User:shop\n"), ("", "")])
  func `a new user may purge its own topics, and client may not`(option: String, expected: String) throws {
    let outcome = try Scratch().shell(
      """
      { "$PROGRAM" init a --dev --secure \(option) && "$PROGRAM" render a; } &> /dev/null &&
        awk '/^--allow.*operation Delete/ {print $2}' output/a/acls
      """
    )
    #expect(outcome.status == 0 && outcome.output == expected)
  }

  @Test(arguments: [
    ("--no-secure --brokers 1 --instance-type t3.small", 0),
    ("--dev --instance-type t3.micro", 1024 - 256 - 150 - 500),
  ])
  func `plan subtracts the overhead, and notes once if nothing is left`(options: String, left: Int) throws {
    let outcome = try Scratch().shell("\"$PROGRAM\" init a \(options) &> /dev/null; \"$PROGRAM\" plan a")
    #expect(outcome.output.contains("about \(left) MiB left"), "\(outcome.output)")
    #expect(outcome.errors.matches(of: /note: .* out of memory/).count == (left == 0 ? 1 : 0))
  }
}
