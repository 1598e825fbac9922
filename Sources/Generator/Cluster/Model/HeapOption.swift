import Catalog
import Text

/// Java's `-Xmx`, as a user gives it to a service.
package enum HeapOption {
  /// The heap size in MiB that a service's variables, arguments and files state.
  ///
  /// Java's command line overrides `JAVA_TOOL_OPTIONS`. The image decides which of the others it reads, so the largest counts.
  package static func size(in values: [(name: String, text: String)]) -> Int? {
    let found = values.filter { $0.text.bytewise.contains("-X") }.compactMap { name, text in
      size(in: text).map { (rank: name == "JAVA_TOOL_OPTIONS" ? 0 : $0, size: $0) }
    }
    return found.max { $0.rank < $1.rank }?.size
  }

  /// Java uses the last of several options.
  private static func size(in text: String) -> Int? {
    let shifts = ["": 0, "k": 10, "m": 20, "g": 30, "t": 40]
    return ConfigurationText.words(of: text.bytewise.replacing("-XX:MaxHeapSize=", with: "-Xmx")).compactMap {
      word -> Int? in
      guard let size = word.removingPrefix("-Xmx")?.utf8 else { return nil }
      let digits = size.prefix(while: \.isASCIIDigit)
      guard let shift = shifts[Substring(size[digits.endIndex...]).lowercased()], let number = Int(Substring(digits)),
        number <= Int.max >> shift
      else { return nil }
      return (number << shift) >> 20
    }.last
  }
}
