import Testing
import Text

@Suite struct AddressRangeTests {
  @Test(arguments: ["0.0.0.0/0", "10.0.0.0/8", "128.0.0.0/1", "192.0.2.1/32", "255.255.255.254/31"])
  func `a range prints as it was parsed`(_ text: String) {
    #expect(AddressRange(text)?.description == text)
  }

  @Test(arguments: [
    "", "10.0.0.0", "10.0.0.0/", "/8", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/08", "10.0.0.0/+8", "10.0.0/8",
    "10.0.0.0.0/8", "010.0.0.0/8", "10.0.0.256/32", "10.0.0.1/31", "10.0.0.0/8/8", "::/0", " 10.0.0.0/8",
    "11.0.0.0/7", "0.0.0.1/0",
  ])
  func `malformed ranges and ranges with host bits set are rejected`(_ text: String) {
    #expect(AddressRange(text) == nil)
  }

  @Test(arguments: [
    ("10.0.0.0/8", "10.1.2.0/24", true), ("10.1.2.0/24", "10.0.0.0/8", true), ("10.0.0.0/8", "11.0.0.0/8", false),
    ("0.0.0.0/0", "255.255.255.255/32", true), ("10.0.0.0/25", "10.0.0.128/25", false),
    ("10.0.0.128/25", "10.0.0.0/24", true), ("172.16.0.0/12", "172.32.0.0/16", false),
  ])
  func `two ranges overlap if one contains the other`(_ one: String, _ other: String, _ touch: Bool) throws {
    #expect(try #require(AddressRange(one)).overlaps(try #require(AddressRange(other))) == touch)
  }

  @Test func `a range can be split into subnets`() throws {
    let range = try #require(AddressRange("10.1.0.0/16"))
    #expect(
      (0..<4).map { range.subnet($0, bits: 2).description } == [
        "10.1.0.0/18", "10.1.64.0/18", "10.1.128.0/18", "10.1.192.0/18",
      ]
    )
    #expect(range.subnet(255, bits: 8).gateway == "10.1.255.1/24")
  }

  @Test func `a single address is a range with prefix length 32`() {
    #expect(AddressRange(address: "10.0.1.11")?.description == "10.0.1.11/32")
    #expect(AddressRange(address: "10.0.1") == nil && AddressRange(address: "kafka") == nil)
  }
}
