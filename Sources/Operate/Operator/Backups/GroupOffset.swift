import Text

struct Partition: Hashable, Sendable {
  let topic: String
  let number: Int

  /// Reads the lines `TOPIC,PARTITION,OFFSET` of a tool's `--export`, which quotes a long name.
  static func offsets(inExport text: String) -> [Partition: Int] {
    var offsets: [Partition: Int] = [:]
    for cells in text.lines.map({ $0.bytewise.split(separator: ",") }) where cells.count == 3 {
      if let number: Int = Int(cells[1]) {
        offsets[Partition(topic: cells[0].filter { $0 != "\"" }, number: number)] = Int(cells[2])
      }
    }
    return offsets
  }
}

/// The offset of the next record that a group reads from a partition.
struct GroupOffset: Hashable, Sendable {
  struct Group: Hashable, Sendable {
    /// Each has its own tool, `kafka-KIND-groups`.
    enum Kind: String, Sendable { case consumer, share, streams }

    let kind: Kind
    let name: String
  }

  let group: Group
  let partition: Partition
  let offset: Int

  /// Reads the tables that a tool prints for `--describe`.
  ///
  /// A group's name can have spaces, so it ends where the heading TOPIC starts. Java pads it by UTF-16 code units.
  static func all(inTables text: String, of kind: Group.Kind) -> [GroupOffset] {
    var (headings, width): ([String], Int) = ([], 0)
    return text.lines.compactMap { line in
      if line.words.starts(with: ["GROUP", "TOPIC", "PARTITION"]) {
        (headings, width) = (Array(line.words.dropFirst()), line.prefix(before: "TOPIC").utf16.count)
        return nil
      }
      let row: [String] = String(decoding: line.utf16.dropFirst(width), as: UTF16.self).words
      let cells: [String: String] = Dictionary(zip(headings, row)) { first, _ in first }
      let name: [UInt16] = line.utf16.prefix(width).reversed().drop { $0 == 0x20 }.reversed()
      // A partition without an end no longer exists.
      guard name.count < width, cells["LOG-END-OFFSET"] != "-", let topic: String = cells["TOPIC"],
        let partition: Int = cells["PARTITION"].flatMap({ Int($0) }),
        let offset: Int = cells[kind == .share ? "START-OFFSET" : "CURRENT-OFFSET"].flatMap({ Int($0) })
      else { return nil }
      return GroupOffset(
        group: Group(kind: kind, name: String(decoding: name, as: UTF16.self)),
        partition: Partition(topic: topic, number: partition),
        offset: offset
      )
    }
  }

  /// The form in which an unfinished restore saves it.
  var line: String { "\(group.kind.rawValue) \(partition.topic) \(partition.number) \(offset) \(group.name)" }
}

extension GroupOffset {
  init?(line: String) {
    let words: [Substring] = line.bytewise.split(separator: " ", omittingEmptySubsequences: false)
    guard words.count >= 5, let kind: Group.Kind = Group.Kind(rawValue: String(words[0])),
      let number: Int = Int(words[2]),
      let offset: Int = Int(words[3])
    else { return nil }
    self.init(
      group: Group(kind: kind, name: words.dropFirst(4).joined(separator: " ")),
      partition: Partition(topic: String(words[1]), number: number),
      offset: offset
    )
  }
}
