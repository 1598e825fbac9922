import Platform
import TestSupport
import Testing

@Suite(.waiting) struct ChildProcessTests {
  private func run(_ script: String, input: [UInt8] = [], seconds: Int = 60) throws -> ProcessResult {
    try ChildProcess(ProcessRequest("sh", ["-c", script], input: input)).finish(seconds: seconds)
  }

  @Test func `streams that exceed a pipe don't block each other`() throws {
    let input = (0..<1_000_000).map { UInt8(truncatingIfNeeded: $0) }
    let result = try run("head -c 200000 /dev/zero >&2; cat; exit 3", input: input)
    #expect(result.output == input && result.errors.count == 200_000 && result.status == 3)
  }

  @Test func `a signal is reported as a shell reports it, and a timeout as no status`() throws {
    #expect(try run("kill -TERM $$").status == 143)
    #expect(try run("exec sleep 60", seconds: 0).status == nil)
  }

  @Test func `a missing program is an error`() {
    #expect(
      #expect(throws: FileError.self) { try ChildProcess(ProcessRequest("no-such-program", [])) }?.isMissing == true
    )
  }
}
