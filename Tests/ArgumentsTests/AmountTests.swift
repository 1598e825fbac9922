import Testing

@testable import Arguments

struct AmountTests {
  @Test(arguments: [
    ("1", 1), ("500k", 500_000), ("2m", 2_000_000), ("3g", 3_000_000_000), ("1000000g", 1_000_000_000_000_000),
  ])
  func `a size is a number with an optional decimal unit`(_ text: String, _ amount: Int) {
    #expect(bytes(in: text) == amount)
  }

  @Test(arguments: ["", "0", "k", "-1", "1.5m", "2M", "2mb", "1000001g", "99999999999999999999"])
  func `invalid sizes are rejected`(_ text: String) { #expect(bytes(in: text) == nil) }
}
