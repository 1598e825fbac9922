import Text

/// An EC2 instance type with the facts that the plan of a node needs; all that are known are Nitro (Amazon EC2 user guide,
/// "Instances built on the AWS Nitro System").
package struct InstanceType: Sendable {
  /// Its memory in MiB.
  package let memory: Int
  /// Its processors' architecture.
  package let architecture: Architecture
}

extension InstanceType {
  private static let lines = Table.instanceTypes.split(at: "\n")

  /// The sizes of a family, the smallest first, and the memory of `large` in MiB, which EC2 doubles from size to size.
  private static func row(of family: Substring) -> (large: Int, sizes: [String])? {
    for line in lines where line.includes(family) {
      let parts = line.split(at: ": ")
      if !parts[1].split(at: " ").contains(family) { continue }
      let words = parts[0].split(at: " ").map(String.init)
      return (Int(words[0]) ?? 0, Array(words.dropFirst()))
    }
    return nil
  }

  /// The type of that name, such as `m5.large`; nil when EC2 has none, or the program doesn't know it.
  package static func named(_ name: String) -> InstanceType? {
    let parts = name.split(at: ".", omittingEmptySubsequences: false)
    guard parts.count == 2, let family = row(of: parts[0]), family.sizes.contains(String(parts[1])),
      let multiple = multiple(of: name)
    else { return nil }
    return InstanceType(memory: Int(Double(family.large) * multiple), architecture: architecture(of: name))
  }

  /// The names up to some 150 GiB of memory, by family and size: what is offered where a type is to be written.
  package static let commonNames: [String] = lines.flatMap { $0.split(at: ": ")[1].split(at: " ") }
    .map(String.init).sorted()
    .flatMap { family in sizes(of: family).filter { $0.memory <= 150 << 10 }.map(\.name) }

  /// The types of a family by memory, the smallest first; none when the family isn't known.
  package static func sizes(of family: String) -> [(name: String, memory: Int)] {
    (row(of: family[...])?.sizes ?? []).compactMap { size in
      let name = "\(family).\(size)"
      return named(name).map { (name, $0.memory) }
    }
  }

  /// The architecture of the type of that name, also of one that isn't known.
  ///
  /// A `g` after the generation's digit marks Amazon's own Arm processors, as in `m6g`, `c7gn` and `t4g`; the first of
  /// them, `a1`, is older than that rule.
  package static func architecture(of name: String) -> Architecture {
    let family = name.before(".")
    let marks = family.utf8.drop { !$0.isDigit }.drop { $0.isDigit }
    return marks.first == UInt8(ascii: "g") || family == "a1" ? .aarch64 : .x86_64
  }

  /// Seconds after which a security group drops an idle TCP connection on Nitro v6 (EC2 API,
  /// ConnectionTrackingSpecificationRequest). Earlier generations wait five days.
  package static let nitroV6IdleSeconds = 350

  /// Whether a type runs on Nitro v6 or later: generation 8 and up, except the first Graviton4 families such as m8g and m8gd.
  package static func isNitroV6(_ name: String) -> Bool {
    let rest = name.before(".").utf8.drop { !$0.isDigit }
    let generation = Int(String(decoding: rest.prefix(while: \.isDigit), as: UTF8.self)) ?? 0
    return generation >= 8 && !["8g", "8gd"].contains(String(decoding: rest, as: UTF8.self))
  }

  /// How many times the size `large` of its family a type is; nil for a name that isn't one.
  package static func multiple(of name: String) -> Double? {
    let parts = name.split(at: ".", omittingEmptySubsequences: false)
    guard parts.count == 2 else { return nil }
    switch parts[1] {
    case "nano": return 1 / 16
    case "micro": return 1 / 8
    case "small": return 1 / 4
    case "medium": return 1 / 2
    case "large": return 1
    case "xlarge": return 2
    default:
      guard parts[1].ends(with: "xlarge"), let count = Int(parts[1].before("xlarge")), (2...96).contains(count)
      else { return nil }
      return Double(2 * count)
    }
  }
}
