import Diagnostics
import Profile
import Text
import YAML

/// Reads the files that a profile lists under `scripts`.
enum ScriptFiles {
  /// The names on the node begin with two digits, which keep the order.
  private static let maxCount: Int = 99

  /// The profile with each script added to `cloud_config.write_files`, where the checks of the user's own files apply to it.
  ///
  /// A value of the wrong type is left for the profile's reader to report.
  static func added(to profile: YAMLNode, into diagnostics: inout DiagnosticCollector) -> YAMLNode {
    guard var top: Mapping = profile.mapping, let scripts: [YAMLNode] = top["scripts"]?.sequence, !scripts.isEmpty
    else { return profile }
    if scripts.count > maxCount {
      diagnostics.error(
        .badScript,
        "`scripts` has \(scripts.count) files, but the limit is \(maxCount)",
        at: scripts[maxCount].location,
        help: "combine them"
      )
      return profile
    }
    let files: [YAMLNode] = scripts.enumerated().compactMap { file(of: $1, number: $0 + 1, into: &diagnostics) }
    let config: YAMLNode? = top["cloud_config"].flatMap { $0.scalar?.type == .null ? nil : $0 }
    guard var keys: Mapping = config == nil ? Mapping() : config?.mapping else { return profile }
    let own: YAMLNode? = keys["write_files"].flatMap { $0.scalar?.type == .null ? nil : $0 }
    guard let ownFiles: [YAMLNode] = own == nil ? [] : own?.sequence else { return profile }
    keys["write_files"] = YAMLNode(.sequence(ownFiles + files), location: own?.location)
    top["cloud_config"] = YAMLNode(.mapping(keys), location: config?.location)
    return profile.withContent(.mapping(top))
  }

  private static func file(of script: YAMLNode, number: Int, into diagnostics: inout DiagnosticCollector) -> YAMLNode? {
    guard let scalar = script.scalar, scalar.type == .string else { return nil }
    // With `extends`, the entry's source is the profile that lists it. For `--set`, its name has no directory.
    let source: String = script.location?.source.name ?? ""
    let directory: Substring = source.utf8.lastIndex(of: UInt8(ascii: "/")).map { source[...$0] } ?? "./"
    let path: String = scalar.text.bytewise.hasPrefix("/") ? scalar.text : directory + scalar.text
    func reject(_ reason: String, help: String) -> YAMLNode? {
      diagnostics.error(.badScript, "can't add the script \(quoted(path)): \(reason)", at: script.location, help: help)
      return nil
    }
    let bytes: [UInt8]
    do throws(FileError) { bytes = try readFile(path, .linked).normalizedText } catch {
      return reject(error.reason, help: "use a path relative to this file's directory")
    }
    guard let text = String(validating: bytes, as: UTF8.self), !bytes.contains(0) else {
      return reject("it is not UTF-8 text", help: "list a shell script, which can download other programs")
    }
    if ["#cloud-", "#include", "Content-Type:"].contains(where: text.bytewise.hasPrefix) {
      return reject("it is user-data in another format", help: "copy its keys to `cloud_config`")
    }
    let name: [UInt8] = (scalar.text.bytewise.split(separator: "/").last ?? "").utf8.map {
      $0.isASCIILetter || $0.isASCIIDigit || $0 == UInt8(ascii: ".") ? $0 : UInt8(ascii: "-")
    }
    let target: String =
      "\(Profile.CloudConfig.scriptDirectory)/\(number < 10 ? "0" : "")\(number)-\(String(decoding: name, as: UTF8.self))"
    // Without this line, /bin/sh would run the script, and that is not Bash on Debian and Ubuntu.
    let content: String = text.bytewise.hasPrefix("#!") ? text : "#!/bin/bash\n\(text)"
    let file: Mapping = [
      "path": YAMLNode.string(target).withLocation(script.location), "permissions": .string("0700"),
      "content": YAMLNode.literal(content).withLocation(script.location),
    ]
    return YAMLNode(.mapping(file), location: script.location)
  }
}
