import Testing

@testable import Arguments

@Suite struct DurationTests {
  @Test(arguments: [("90s", 90), ("15m", 900), ("2h", 7200), ("1h30m", 5400), ("0s", 0), ("168h", 604_800)])
  func `a duration is a sequence of numbers with units`(_ text: String, _ seconds: Int) {
    #expect(Arguments.seconds(in: text) == seconds)
  }

  @Test(arguments: ["", "15", "m", "1.5h", "-5s", "30m1h", "5m5m", "5m 5s", "169h", "99999999999999999999s"])
  func `invalid durations and those over a week are rejected`(_ text: String) {
    #expect(Arguments.seconds(in: text) == nil)
  }
}
