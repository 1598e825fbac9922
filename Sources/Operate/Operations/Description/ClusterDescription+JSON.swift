#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

extension ClusterDescription {
  package enum ReadError: Error {
    /// A later version of this program wrote the file.
    case newerFormat(Int)
    case damaged
  }

  private struct Header: Decodable {
    let format: Int
  }

  package static func decoding(_ json: [UInt8]) throws(ReadError) -> ClusterDescription {
    let decoder: JSONDecoder = JSONDecoder()
    guard let header: Header = try? decoder.decode(Header.self, from: Data(json)) else { throw .damaged }
    guard header.format <= Self.currentFormat else { throw .newerFormat(header.format) }
    guard let description: ClusterDescription = try? decoder.decode(self, from: Data(json)), !description.nodes.isEmpty
    else {
      throw .damaged
    }
    return description
  }

  /// Sorted, with one fact on each line, so that git can show and merge a change.
  package var json: [UInt8] {
    let encoder: JSONEncoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    guard let data: Data = try? encoder.encode(self) else { preconditionFailure("strings and integers can be encoded") }
    return Array(data) + [UInt8(ascii: "\n")]
  }
}
