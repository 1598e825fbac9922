/// A range of IPv4 addresses in CIDR notation.
package struct AddressRange: Sendable, Equatable, CustomStringConvertible {
  /// The network address as an integer.
  private let networkAddress: UInt32
  /// The prefix length in bits.
  package let prefixLength: Int

  private init(first: UInt32, length: Int) {
    self.networkAddress = first
    self.prefixLength = length
  }

  /// Parses a range such as `10.0.0.0/16`, whose host bits must be zero.
  package init?(_ text: String) {
    let halves = text.bytewise.split(separator: "/", omittingEmptySubsequences: false)
    guard halves.count == 2, let length = Int(halves[1]), (0...32).contains(length), halves[1] == String(length),
      let first = Self.number(String(halves[0])), first & ~Self.mask(length) == 0
    else { return nil }
    self.init(first: first, length: length)
  }

  /// Parses an address with a prefix length, such as `10.0.0.1/16`, as the range that it is in.
  package init?(containing text: String) {
    let address: Substring = text.prefix(before: "/")
    guard let number: UInt32 = Self.number(String(address)),
      let length: Int = text.removingPrefix("\(address)/").flatMap({ Int($0) }),
      (0...32).contains(length)
    else { return nil }
    self.init(first: number & Self.mask(length), length: length)
  }

  /// A /32 range containing only `address`.
  package init?(address: String) {
    guard let number = Self.number(address) else { return nil }
    self.init(first: number, length: 32)
  }

  /// Parses a dotted-decimal address, rejecting non-canonical forms such as leading zeros.
  package static func number(_ address: String) -> UInt32? {
    let parts = address.bytewise.split(separator: ".", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { UInt8($0) }
    guard parts.count == 4, numbers.count == 4, zip(parts, numbers).allSatisfy({ $0 == String($1) }) else { return nil }
    return numbers.reduce(0) { $0 << 8 | UInt32($1) }
  }

  private static func mask(_ length: Int) -> UInt32 { length == 0 ? 0 : ~0 << UInt32(32 - length) }

  package var description: String { "\(Self.text(networkAddress))/\(prefixLength)" }

  /// The gateway address (the second address of the range), with the prefix length.
  package var gateway: String { "\(address(at: 1))/\(prefixLength)" }

  package func address(at offset: UInt32) -> String { Self.text(networkAddress + offset) }

  private static func text(_ address: UInt32) -> String {
    stride(from: 24, through: 0, by: -8).map { String(address >> UInt32($0) & 0xFF) }.joined(separator: ".")
  }

  /// All addresses in the range, as integers.
  package var addresses: Range<Int> { Int(networkAddress)..<Int(networkAddress) + (1 << (32 - prefixLength)) }

  package func contains(_ other: Self) -> Bool {
    prefixLength <= other.prefixLength && other.networkAddress & Self.mask(prefixLength) == networkAddress
  }

  /// Whether the two ranges overlap.
  package func overlaps(_ other: Self) -> Bool { contains(other) || other.contains(self) }

  /// Splits the range into equal subnets, and returns the subnet at index `number`.
  ///
  /// Each subnet's prefix is `bits` bits longer than the prefix of the range.
  package func subnet(_ number: Int, bits: Int) -> Self {
    Self(first: networkAddress | UInt32(number) << UInt32(32 - prefixLength - bits), length: prefixLength + bits)
  }
}
