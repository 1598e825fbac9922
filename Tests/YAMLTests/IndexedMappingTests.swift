import Testing
import YAML

@Suite struct IndexedMappingTests {
  @Test("Behaves like Mapping for any number of keys", arguments: [0, 3, 63, 64, 65, 200])
  func changes(count: Int) {
    var mapping = Mapping((0..<count).map { Mapping.Entry(key: "\($0)", value: .integer($0)) })
    var indexed = IndexedMapping(mapping)
    // Update existing keys and add enough to trigger indexing. A removed key is appended when it is set again.
    for number in Array(0..<count + 70) + Array(0..<count + 70) {
      let value: YAMLNode? = number % 3 == 0 ? nil : .integer(number * 2)
      mapping["\(number)"] = value
      indexed["\(number)"] = value
      mapping["0"] = mapping["0"] == nil ? .null : nil
      indexed["0"] = indexed["0"] == nil ? .null : nil
    }
    #expect((indexed["0"] == nil) == (mapping["0"] == nil) && indexed["1"]?.scalar?.text == "2")
    #expect(YAMLNode(.mapping(indexed.mapping)).yamlBytes == YAMLNode(.mapping(mapping)).yamlBytes)
  }
}
