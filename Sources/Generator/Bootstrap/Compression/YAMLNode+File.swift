import Text
package import YAML

/// An entry of `write_files`, whose encodings are those of cloud-init's cc_write_files.py.
extension YAMLNode {
  /// The bytes that cloud-init writes; nil if the entry has no content.
  package var decodedContent: [UInt8]? {
    guard let content: String = mapping?["content"]?.scalar?.text else { return nil }
    let bytes: [UInt8] = Array(content.utf8)
    // YAML turns the line breaks in a long unquoted value into spaces.
    guard mapping?["encoding"]?.scalar?.text.bytewise.hasSuffix("64") == true,
      let inner: [UInt8] = decodedBase64(bytes.filter { $0 != UInt8(ascii: " ") })
    else { return bytes }
    return gunzipped(inner) ?? inner
  }

  /// An entry for a script.
  static func executable(at path: String, content: String) -> YAMLNode {
    // cloud-init's schema requires the permissions as a string.
    ["path": .string(path), "permissions": .string("0755"), "content": .literal(content)]
  }
}
