import Bootstrap
import Diagnostics
import Platform
import Profile
import Text
import YAML

/// Reads the files that a profile lists under `scripts`.
enum ScriptFiles {
  /// The names on the node begin with two digits, which keep the order.
  private static let maxCount: Int = 99
  /// The limit in bytes on all scripts together.
  ///
  /// To fit EC2's limit, more would have to shrink to a sixteenth.
  private static let maxSize: Int = 16 * UserData.limit
  /// The first line of user-data that is not a shell script (cloud-init's manual, "User-data formats").
  ///
  /// A header must fill its line, because a comment such as `#Includes the agent` may begin like one.
  private static let otherFormatHeader: String =
    "^(#cloud-(config(-archive|-jsonp)?|boothook)|#include(-once)?( +[a-z0-9]+://[^ ]+)?|#part-handler|## template: *jinja)"
    + "[[:space:]]*$|^(content-type:|mime-version:|<powershell>)"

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
    var space: Int = maxSize
    let files: [YAMLNode] = scripts.enumerated().compactMap {
      file(of: $1, number: $0 + 1, space: &space, into: &diagnostics)
    }
    let config: YAMLNode? = top["cloud_config"].flatMap { $0.scalar?.type == .null ? nil : $0 }
    guard var keys: Mapping = config == nil ? Mapping() : config?.mapping else { return profile }
    let own: YAMLNode? = keys["write_files"].flatMap { $0.scalar?.type == .null ? nil : $0 }
    guard let ownFiles: [YAMLNode] = own == nil ? [] : own?.sequence else { return profile }
    keys["write_files"] = YAMLNode(.sequence(ownFiles + files), location: own?.location)
    top["cloud_config"] = YAMLNode(.mapping(keys), location: config?.location)
    return profile.withContent(.mapping(top))
  }

  private static func file(
    of script: YAMLNode,
    number: Int,
    space: inout Int,
    into diagnostics: inout DiagnosticCollector
  ) -> YAMLNode? {
    guard let scalar = script.scalar, scalar.type != .null else { return nil }
    // With `extends`, the entry's source is the profile that lists it. For `--set`, its name has no directory.
    let profile: String = script.location?.source.name ?? ""
    let directory: Substring = profile.utf8.lastIndex(of: UInt8(ascii: "/")).map { profile[...$0] } ?? "./"
    let path: String = scalar.text.bytewise.hasPrefix("/") ? scalar.text : directory + scalar.text
    func reject(_ reason: String, help: String) -> YAMLNode? {
      diagnostics.error(.badScript, "can't add the script \(quoted(path)): \(reason)", at: script.location, help: help)
      return nil
    }
    let download: String = "store it in S3, and list a short script that downloads it"
    let source: Source
    do throws(FileError) {
      source = Source(name: String(path.removingPrefix("./") ?? path[...]), bytes: try readFile(path, .linked))
    } catch {
      return reject(
        error.reason,
        help: error.isTooLarge ? download : "name a readable file, relative to this file's directory"
      )
    }
    if source.bytes.count > maxSize
      || source.bytes.count > UserData.limit && Compressor.zlib.gzip(source.bytes).count > UserData.limit
    {
      return reject(
        "its \(source.bytes.count) bytes can't fit into EC2's \(UserData.limit) bytes of user-data",
        help: download
      )
    }
    if source.bytes.count > space {
      return reject(
        "the scripts up to this one total \(maxSize - space + source.bytes.count) bytes, but the limit for all together is \(maxSize)",
        help: download
      )
    }
    space -= source.bytes.count
    guard let raw = String(validating: source.bytes.dropFirst(source.byteOrderMarkLength), as: UTF8.self),
      !source.bytes.contains(0)
    else {
      return reject("it is not UTF-8 text", help: "list a shell script in UTF-8, which can download other programs")
    }
    let text: String = raw.bytewise.replacing("\r\n", with: "\n")
    if let (reason, help) = obstacle(in: text, path: path) { return reject(reason, help: help) }
    let name: [UInt8] = (scalar.text.bytewise.split(separator: "/").last ?? "").utf8.map {
      $0.isASCIILetter || $0.isASCIIDigit || $0 == UInt8(ascii: ".") ? $0 : UInt8(ascii: "-")
    }
    let target: String =
      "\(Profile.CloudConfig.scriptDirectory)/\(number < 10 ? "0" : "")\(number)-\(String(decoding: name, as: UTF8.self))"
    // Without this line, /bin/sh would run the script, and that is not Bash on Debian and Ubuntu.
    let content: String = text.bytewise.hasPrefix("#!") ? text : "#!/bin/bash\n\(text)"
    let file: Mapping = [
      "path": YAMLNode.string(target).withLocation(script.location), "permissions": .string("0700"),
      "content": YAMLNode.literal(content).withLocation(SourceRange(source: source, line: 1, column: 1)),
    ]
    return YAMLNode(.mapping(file), location: script.location)
  }

  /// Why the node could not run the text.
  private static func obstacle(in text: String, path: String) -> (reason: String, help: String)? {
    let start: String = text.withoutLeadingSpace.prefix(before: "\n").lowercased()
    if start.bytewise.contains("\r") { return ("its lines end with CR", "save it with LF or CRLF line ends") }
    if text.bytewise.hasPrefix("#!") { return nil }
    if text.bytewise.hasPrefix("#cloud-config") || Pattern(otherFormatHeader).matches(start) {
      return (
        "it is user-data in another format", "list only its shell scripts here, and copy its keys to `cloud_config`"
      )
    }
    let isOtherLanguage: Bool =
      Pattern("^#! */").matches(start)
      ? !Pattern("[/ ](ba|da)?sh([[:space:]]|$)").matches(start) : Pattern("[.](py|pl|rb|js|ps1)$").matches(path)
    return isOtherLanguage
      ? ("it does not begin with `#!`, so Bash would run it", "put its `#!` line at the very start") : nil
  }
}
