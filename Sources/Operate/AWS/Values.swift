import Text

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// The id of an AWS resource, which can't be mistaken for that of another kind.
package struct ID<Resource>: Hashable, Comparable, Decodable, Sendable, CustomStringConvertible {
  package let description: String

  package init(_ text: String) { description = text }

  package init(from decoder: any Decoder) throws { self.init(try String(from: decoder)) }

  package static func < (first: Self, second: Self) -> Bool { first.description < second.description }
}

/// The tags of an EC2 resource.
package struct Tags: Decodable, Sendable {
  private struct Tag: Decodable {
    let key: String
    /// A launch template may omit it.
    let value: String?
  }

  private let values: [String: String]

  package init(from decoder: any Decoder) throws {
    values = Dictionary(try [Tag](from: decoder).map { ($0.key, $0.value ?? "") }) { first, _ in first }
  }

  package subscript(key: String) -> String? { values[key] }

  package var keys: [String] { values.keys.sorted() }
}

/// A resource with tags, which AWS omits from its reply if there are none.
package protocol Tagged {
  var tags: Tags? { get }
}

/// A time in UTC.
package struct Timestamp: Comparable, Decodable, Sendable {
  /// The time to the second, such as `2026-12-20T03:00:07`.
  ///
  /// Versions 1 and 2 of the CLI write what follows differently.
  package let text: String
  private let seconds: Double
  /// What follows the seconds, such as their fraction.
  private let rest: Substring

  /// Reads ISO 8601, in which the seconds may be missing.
  package init?(_ text: String) {
    let whole: String = String((text + ":00").prefix(19))
    guard let date: Date = try? Date(whole + "Z", strategy: .iso8601) else { return nil }
    (self.text, rest) = (whole, text.dropFirst(19))
    seconds = date.timeIntervalSince1970
  }

  /// `now` is in seconds since 1970.
  package init(now: Double) {
    (seconds, rest) = (now.rounded(.down), "")
    text = String(Date(timeIntervalSince1970: seconds).formatted(.iso8601).prefix(19))
  }

  package init(from decoder: any Decoder) throws {
    guard let time: Timestamp = Timestamp(try String(from: decoder)) else {
      throw DecodingError.dataCorrupted(.init(codingPath: decoder.codingPath, debugDescription: "invalid time"))
    }
    self = time
  }

  /// `text` with the fraction of a second, if AWS has reported one.
  package var exactText: String { text + rest.prefix(before: "Z").prefix(before: "+") }

  /// Since 1970, as in Kafka's timestamps.
  package var milliseconds: Int { Int(seconds) * 1_000 }

  /// Such as `2026-12-20`.
  package var day: String { String(text.prefix(10)) }
  /// Such as `2026-12-20T03:00`.
  package var minute: String { String(text.prefix(16)) }

  /// The whole minutes of the clock from an earlier time to this one.
  package func minutes(since earlier: Timestamp) -> Int { Int(seconds / 60) - Int(earlier.seconds / 60) }

  /// The whole hours until `now`, which is in seconds since 1970.
  package func hours(before now: Double) -> Int { (Int(now / 60) - Int(seconds / 60)) / 60 }

  package static func < (first: Self, second: Self) -> Bool {
    (first.seconds, first.rest) < (second.seconds, second.rest)
  }
}

/// An enum of AWS's, which may gain values.
package protocol OpenEnum: Decodable, Sendable, RawRepresentable<String> {
  /// Stands for any value that this program doesn't know.
  static var unknown: Self { get }
}

extension OpenEnum {
  package init(from decoder: any Decoder) throws { self = Self(rawValue: try String(from: decoder)) ?? .unknown }
}

/// A filter of an EC2 listing, in the CLI's shorthand syntax.
func filter(_ name: String, _ values: some Sequence<some CustomStringConvertible>) -> String {
  "Name=\(name),Values=\(values.map(\.description).joined(separator: ","))"
}
