import Foundation
import TestSupport
import Testing

/// How our code gives way to the profile's content, without changing the form of the user-data.
@Suite(.waiting) struct LayoutTests {
  private struct Result {
    let form: String
    let document: String
    /// The document's text with that of its encoded file.
    let code: String
    let warning: String?
  }

  private static let boundaries = ((try? MarkdownPage.read("Tests/Released/09d11dd/boundaries.txt")) ?? "")
    .matches(of: /(\S+) (\w+) (\d+)/).map { (String($0.output.1), String($0.output.2), Int($0.output.3) ?? 0) }

  /// Renders a profile with a file of `padding` characters that gzip can't shorten much.
  private func render(_ profile: String, padding: Int? = nil, _ options: String = "") throws -> Result {
    let scratch = try Scratch()
    let file = padding.map { "--set \"cloud_config={write_files: [{path: /a, content: '${noise:0:\($0)}'}]}\"" } ?? ""
    let outcome = try scratch.shell(
      """
      noise=$(head -c 15000 /dev/zero | openssl enc -aes-128-ctr -K \(String(repeating: "1", count: 32)) -iv 0 2> /dev/null | base64 -w 0)
      "$PROGRAM" render '\(Scratch.checkout.path)/\(profile)' \(file) \(options) > /dev/null && mv output/* out || exit
      for file in out/*/launch-template.json; do [ $(jq -r .UserData $file | base64 -d | wc -c) -le 16384 ] || exit; done
      set -- out/*/user-data.yaml
      cp $1 document
      { cat $1; sed -n 's/^  content: H4sI/H4sI/p' $1 | base64 -d | gunzip; cat out/bundle.sh; } > code 2> /dev/null
      if [ -e out/bundle.sh ]; then echo bundle; elif [ -e ${1%.yaml}.gz.base64 ]; then echo gzip; else echo text; fi
      """
    )
    try #require(outcome.status == 0, "\(outcome.errors)")
    return try Result(
      form: String(outcome.output.dropLast()),
      document: scratch.read("document"),
      code: scratch.read("code"),
      warning: outcome.errors.firstMatch(of: /(?s)leaves out .*\[code-omitted\].*?help: [^\n]*/).map {
        String($0.output)
      }
    )
  }

  @Test(arguments: boundaries)
  func `a form ends at the same byte as in version 0.6`(profile: String, form: String, padding: Int) throws {
    #expect(try render(profile, padding: padding).form == form)
    #expect(try render(profile, padding: padding + 1).form != form)
  }

  @Test(arguments: ["asg", "dev", "kraft-dev", "kraft-prod", "prod", "quickstart"])
  func `a shipped profile has all code, and shows what it does to the disk`(name: String) throws {
    let result = try render("profiles/\(name).yaml")
    #expect(result.warning == nil)
    for command in ["mkfs.xfs -f", "/etc/fstab", "chown -R", "git checkout", "KAFKA_ADVERTISED_LISTENERS"] {
      #expect(result.document.contains(command), "\(command)")
    }
  }

  @Test(arguments: [("text", 0...554), ("gzip", 8000...10_813)])
  func `diagnosis is left out before protection, and the warning's remedy brings both back`(
    form: String,
    paddings: ClosedRange<Int>
  ) throws {
    var omissions = 0
    for padding in stride(from: paddings.upperBound, through: paddings.lowerBound, by: -paddings.count / 6) {
      let result = try render("profiles/prod.yaml", padding: padding)
      let (diagnoses, protects) = (result.code.contains("check_ensemble"), result.code.contains("wait_if_blank"))
      #expect(result.form == form && (protects || !diagnoses))
      #expect((result.warning?.contains("check of the quorum") == true) == !diagnoses)
      #expect((result.warning?.contains("blank volume") == true) == !protects)
      guard let key = result.warning?.firstMatch(of: /`user_data_form: (\w+)`/)?.output.1 else { continue }
      omissions += 1
      let next = try render("profiles/prod.yaml", padding: padding, "--set user_data_form=\(key)")
      #expect(next.form == key && next.warning == nil && next.code.contains("check_ensemble"))
    }
    #expect(omissions > 0)
  }

  @Test(arguments: ["", "--secure"]) func `a new profile for pasting has all code`(option: String) throws {
    let outcome = try Scratch().shell(
      """
      "$PROGRAM" init orders \(option) --zones us-east-1a,us-east-1b,us-east-1c --delivery launch-template && "$PROGRAM" render orders
      """
    )
    #expect(outcome.status == 0 && !outcome.errors.contains("code-omitted"), "\(outcome.errors)")
  }

  @Test func `a template that needed no bucket in version 0.6 needs one only if the profile says so`() throws {
    let scratch = try rendered(
      """
      cluster: orders
      release: 7.3.15
      nodes: {count: 3, host: 'kafka-{id}.orders.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}
      delivery: [cloudformation]
      metrics: {}
      """
    )
    #expect(try scratch.read("output/orders/cloudformation.yaml").utf8.count <= 51_200)
    let warning = try scratch.run(["render", "cluster.yaml"]).errors
    let form = try #require(warning.firstMatch(of: /`user_data_form: (\w+)`.*S3/)?.output.1)
    let lifted = try scratch.run(["render", "cluster.yaml", "--set", "user_data_form=\(form)"])
    #expect(lifted.status == 0 && !lifted.errors.contains("code-omitted"))
    #expect(try scratch.read("output/orders/cloudformation.yaml").utf8.count > 51_200)
  }

  @Test func `a unit that the profile replaces is not installed over it`() throws {
    let path = "/etc/systemd/system/kafka-room.service"
    let result = try render(
      "profiles/kraft-dev.yaml",
      "--set 'cloud_config={write_files: [{path: \(path), content: a}]}'"
    )
    #expect(result.code.contains("/dev/stdin /etc/systemd/system/kafka-node.service"))
    #expect(!result.code.contains("/dev/stdin \(path)"))
  }
}
