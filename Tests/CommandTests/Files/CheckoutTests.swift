import TestSupport
import Testing

/// An output directory in git and in CI.
@Suite(.waiting) struct CheckoutTests {
  @Test func `a checkout with CRLF leaves the files unchanged`() throws {
    let found = try Scratch().shell(
      """
      "$PROGRAM" render prod --encoding gzip > /dev/null && git init -q && git add output && mv output rendered &&
        git -c core.autocrlf=true checkout -q output && diff -rq rendered output
      """
    )
    #expect(found.status == 0, "\(found.output)")
  }

  @Test func `the user's own gitattributes file is kept`() throws {
    let found = try Scratch().shell(
      """
      mkdir -p output/dev && echo '* -diff' > output/dev/.gitattributes
      "$PROGRAM" render dev > /dev/null && "$PROGRAM" render dev > /dev/null && cat output/dev/.gitattributes
      """
    )
    #expect(found.output == "* -diff\n")
  }

  @Test(arguments: [
    ("rm cluster.sh index.html", 0), ("rm cluster.sh; touch launched-in", 1), ("rm README.md", 1),
    ("echo edited > index.html", 1),
  ])
  func `only a cluster without a recorded launch may lack its script and page`(edit: String, status: Int32) throws {
    let render = "\"$PROGRAM\" render dev"
    #expect(try Scratch().shell("\(render); (cd output/dev; \(edit)); \(render) --check").status == status)
  }

  @Test(arguments: [
    ("prod", 0), ("prod --strict", 1), ("prod --strict --json", 1), ("quickstart --strict --set cluster=shop", 0),
  ])
  func `a strict check fails on a warning, but not on a note`(arguments: String, status: Int32) throws {
    #expect(try Scratch().shell("\"$PROGRAM\" check \(arguments)").status == status)
  }
}
