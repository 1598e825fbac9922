import Foundation
import TestSupport
import Testing

/// User-data at EC2's limit of 16,384 bytes.
@Suite(.waiting) struct SizeTests {
  /// Writes a profile that adds about `count` bytes of compressible or random text to the user-data.
  private func scratch(adding count: Int, compressible: Bool) throws -> Scratch {
    let scratch = try Scratch()
    var generator = SeededGenerator(seed: 1)
    let letters = Array("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789+-")
    let text = (0..<count).map { String(letters[compressible ? $0 % 64 : Int.random(in: 0..<64, using: &generator)]) }
    try scratch.write(
      "extends: profiles/prod.yaml\ncloud_config:\n  write_files:\n  - {path: /etc/large, content: \(text.joined())}\n",
      to: "large.yaml"
    )
    return scratch
  }

  @Test func `user-data over the limit is compressed, and the template, README and plan reflect that`() throws {
    let scratch = try scratch(adding: 20_000, compressible: true)
    let outcome = try scratch.run(["render", "./large.yaml"])
    #expect(outcome.status == 0)
    for node in 1...3 {
      let directory = "output/prod/broker-\(node)"
      #expect(
        try scratch.names(directory)
          == ["docker-compose.yml", "launch-template.json", "user-data.gz.base64", "user-data.yaml"]
      )
      let same = "cd \(directory); base64 --decode user-data.gz.base64 | gunzip | cmp - user-data.yaml"
      #expect(try scratch.shell(same) == Outcome(status: 0, bytes: Data(), errors: ""))
      let template = try scratch.read("\(directory)/launch-template.json")
      #expect(template.contains("\"UserData\": \"\(try scratch.read("\(directory)/user-data.gz.base64"))\""))
      #expect(try scratch.read("output/prod/README.md").contains("(broker-\(node)/user-data.gz.base64)"))
    }
    #expect(
      try scratch.read("output/prod/README.md").contains("Select \"User data has already been base64 encoded\"")
    )
    #expect(try scratch.run(["plan", "./large.yaml"]).output.contains(" of 16384 bytes with gzip (required); "))
  }

  @Test func `a cluster that outgrows its form is told to name its containers`() throws {
    let scratch: Scratch = try scratch(adding: 7_000, compressible: false)
    try scratch.write("services: {broker: {image: 'confluentinc/cp-kafka:5.3.1'}, web: {image: 'a/b:1'}}", to: "c.yaml")
    #expect(try scratch.run(["render", "prod"]).status == 0)
    let errors: String = try scratch.run(["check", "./large.yaml", "--upstream", "c.yaml"]).errors
    #expect(errors.contains("`container_name` of `web`"), "\(errors)")
  }

  @Test(arguments: [("plain", true), ("base64", true), ("gzip", false), ("gzip+base64", false)])
  func `--stdout keeps the encoding and warns above the EC2 limit`(encoding: String, isWarned: Bool) throws {
    let scratch = try scratch(adding: 20_000, compressible: true)
    let outcome = try scratch.run(["render", "./large.yaml", "--stdout", "--node", "1", "--encoding", encoding])
    #expect(outcome.status == 0)
    #expect(
      outcome.errors.contains(
        " bytes, and EC2's limit is 16384 [user-data-over-limit]\n  help: use `--encoding gzip+base64`\n"
      ) == isWarned
    )
  }

  @Test(arguments: ["render", "render --encoding gzip", "plan", "check", "diff", "render --node 1 --stdout"])
  func `user-data that is too large even as gzip is rejected with a size breakdown`(command: String) throws {
    let scratch = try scratch(adding: 40_000, compressible: false)
    let outcome = try scratch.run(command.split(separator: " ").map(String.init) + ["./large.yaml"])
    #expect(outcome.status == 1)
    #expect(outcome.bytes.isEmpty)
    #expect(!scratch.exists("output"))
    #expect(
      outcome.errors.contains(
        /error: the user-data of node 1 is \d+ bytes even as gzip; EC2's limit is 16384 \[user-data-too-large\]\n/
      )
    )
    #expect(
      outcome.errors.contains("\n  help: shorten `cloud_config` or the files of your own services, or download ")
    )
    #expect(outcome.errors.contains(/\nkafka-cloud-init: note: 40\d{3} bytes before gzip: \/etc\/large\n/))
    #expect(
      outcome.errors.contains(
        /\nkafka-cloud-init: note: \d+ bytes before gzip: \/etc\/kafka-node\/docker-compose.yml\n/
      )
    )
  }

  @Test func `a profile that has grown too large leaves the previous output unchanged`() throws {
    let scratch = try scratch(adding: 40_000, compressible: false)
    _ = try scratch.run(["render", "prod"])
    let before = try scratch.tree("output")
    #expect(try scratch.run(["render", "dev", "./large.yaml"]).status == 1)
    #expect(try scratch.tree("output") == before)
  }

  /// zlib leaves this hexadecimal text more than 5% over the limit.
  @Test func `user-data is not rejected if zopfli makes it fit`() throws {
    let outcome: Outcome = try Scratch().shell(
      #"""
      text=$(for n in $(seq 336); do echo $n | sha256sum; done | tr -dc 0-9a-f)
      "$PROGRAM" check asg --set "cloud_config.write_files=[{path: /etc/x, content: x$text}]"
      """#
    )
    #expect(outcome.status == 0, "\(outcome.errors.prefix(500))")
  }
}
