import Text

/// A mapping with constant-time lookups and updates, for mappings with many keys.
package struct IndexedMapping {
  /// All entries, including those marked in `removed`.
  private var all: Mapping
  private var removed: Set<Int> = []
  /// The index of each key.
  ///
  /// This is nil for a small mapping, because a linear search is faster there.
  private var places: [[UInt8]: Int]?
  private static let few = 64

  package init(_ mapping: Mapping) {
    all = mapping
    places = mapping.entries.count > Self.few ? mapping.places : nil
  }

  private func place(of key: String) -> Int? {
    places.map { $0[Array(key.utf8)] } ?? all.place(of: key)
  }

  /// Setting a value updates the key in place or appends it; setting nil removes it.
  package subscript(key: String) -> Node? {
    get { place(of: key).map { all.entries[$0].value } }
    set {
      guard places != nil else {
        all[key] = newValue
        if all.entries.count > Self.few { places = all.places }
        return
      }
      switch (place(of: key), newValue) {
      case (let place?, let value?): all.entries[place].value = value
      case (let place?, nil):
        removed.insert(place)
        places?[Array(key.utf8)] = nil
      case (nil, let value?):
        places?[Array(key.utf8)] = all.entries.count
        all.entries.append(Mapping.Entry(key: key, value: value))
      case (nil, nil): break
      }
    }
  }

  /// The mapping with all changes applied.
  package var mapping: Mapping {
    removed.isEmpty ? all : Mapping(all.entries.indices.filter { !removed.contains($0) }.map { all.entries[$0] })
  }
}
