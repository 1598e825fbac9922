import Text

/// One command or pipeline of a script, reduced to its words, for recognizing what it does to Kafka.
///
/// The script is not interpreted, so a command counts even if a condition guards it.
package struct ShellCommand {
  /// The words in lowercase, without quotes and brackets.
  ///
  /// `--topic=a` is two words.
  package let words: [String]
  /// The command as it was written.
  let text: String
  /// The words without directories and without `.sh`, followed by the name of the image, whose entrypoint may be a tool.
  private let programs: Set<String>
  /// The first of those names that is not a shell or an option.
  private let program: String?
  private let isPipeline: Bool
  private let script: Script
  /// The file that the command's text is written to, instead of being run.
  package let file: String?
  /// The file that holds the command, if that runs only when something calls it.
  private let source: String?

  /// What a script does with several commands, or with a statement that spans several lines.
  private struct Script {
    /// Whether it runs ksqlDB's `DROP STREAM name DELETE TOPIC`, which usually arrives through a pipe or a here-document.
    let dropsTopic: Bool
    /// Whether it has the URL of a topic API, which a later request may take from a variable.
    let hasTopicURL: Bool
    /// Whether it removes a topic's retention, as it would after a purge.
    let resetsRetention: Bool

    init(words: [String], image: String) {
      let pairs = zip(words, words.dropFirst())
      dropsTopic =
        words.contains { $0 == "drop" } && pairs.contains { $0 == "delete" && $1 == "topic" }
        && (words + [image]).contains { $0.bytewise.contains("ksql") || $0.bytewise.contains(":8088") }
      hasTopicURL = words.contains { $0.bytewise.hasSuffix("/topics") || $0.bytewise.hasSuffix("/topics/") }
      resetsRetention = pairs.contains { $0 == "--delete-config" && $1.bytewise.hasPrefix("retention.") }
    }
  }

  /// Splits a script into commands, leaving out comments and messages.
  ///
  /// `file` is the script's path, if it runs only when something calls it.
  package static func all(in script: String, image: String = "", file: String? = nil) -> [ShellCommand] {
    let sections = ShellSection.all(in: script).map { (file: $0.file, commands: commands(in: $0.text)) }
    let name = ImageReference(image).name
    let whole = Script(words: sections.flatMap(\.commands).flatMap(words(of:)), image: name)
    return sections.flatMap { written, commands in
      commands.compactMap { ShellCommand($0, in: whole, image: name, file: written ?? file, source: file) }
    }
  }

  /// Splits even within quotes, which may hold the script of `sh -c`.
  private static func commands(in script: String) -> [Substring] {
    var lines: [String] = []
    for line in script.bytewise.replacing("\\\n", with: " ").bytewise.split(separator: "\n").map(withoutComment) {
      guard let first = line.utf8.first(where: { !" \t".utf8.contains($0) }) else { continue }
      // Compose splits a command that is a string at line breaks too, so an option may start a line.
      if first == UInt8(ascii: "-"), !lines.isEmpty {
        lines[lines.count - 1] += " \(line)"
      } else {
        lines.append(String(line))
      }
    }
    // An escaped `;` only ends the command of `find -exec`.
    return lines.map { $0.bytewise.replacing("\\;", with: "+").bytewise.replacing(" ';'", with: " +") }.flatMap {
      $0.bytewise.replacing("&&", with: ";").bytewise.replacing("||", with: ";").bytewise.split(separator: ";")
    }
  }

  /// Cuts a line at the first `#` that begins a word and is not quoted.
  package static func withoutComment(_ line: Substring) -> Substring {
    var (quote, previous): (UInt8?, UInt8) = (nil, UInt8(ascii: " "))
    for (index, byte) in zip(line.utf8.indices, line.utf8) {
      if quote == nil, byte == UInt8(ascii: "#"), " \t".utf8.contains(previous) {
        return Substring(line.utf8[..<index])
      }
      if "\"'".utf8.contains(byte), quote == nil || quote == byte { quote = quote == nil ? byte : nil }
      previous = byte
    }
    return line
  }

  private static func words(of text: Substring) -> [String] {
    text.lowercased().utf8.split { " \t\r\"'`\\()[]{},=|&".utf8.contains($0) }.map { String(Substring($0)) }
  }

  private init?(_ text: Substring, in script: Script, image: String, file: String?, source: String?) {
    self.text = String(text)
    self.script = script
    self.file = file?.lowercased()
    self.source = source?.lowercased()
    let all = Self.words(of: text)
    // Skip the `delete` of `cleanup.policy=compact,delete`.
    words = zip([""] + all, all).filter { $1 != "delete" || !($0.bytewise.hasSuffix("policy") || $0 == "compact") }.map
    { $1 }
    let names = words.map(Self.name)
    programs = Set(names + [image])
    program = names.first { !["sh", "bash", "then", "else", "do", "sudo"].contains($0) && !$0.bytewise.hasPrefix("-") }
    isPipeline = ["|", "$(", "`", " & "].contains { text.bytewise.contains($0) }
    let isMessage =
      file == nil && ["echo", "printf"].contains(program)
      && !["|", ">", "$(", "`", "&"].contains { text.bytewise.contains($0) }
    if isMessage || has("--help", "--dry-run") { return nil }
  }

  private func has(_ candidates: String...) -> Bool { candidates.contains(where: words.contains) }

  private func runs(_ candidates: String...) -> Bool { candidates.contains(where: programs.contains) }

  private func hasWord(containing parts: String...) -> Bool {
    words.contains { word in parts.contains { word.bytewise.contains($0) } }
  }

  /// Whether the command runs one of the Kafka clients that have subcommands such as `topic delete`.
  private var runsSubcommandClient: Bool {
    runs("rpk", "redpanda", "kcl", "kaf", "kafkactl", "topicctl", "confluent", "confluent-cli", "kafkacli", "kafka-cli")
      && !has("acl", "acls", "group", "consumer-group", "consumer-group-offset", "config", "configs")
  }

  /// A command that deletes the user's data.
  package struct Deletion {
    package let script: Int
    package let command: ShellCommand
    /// A word for what it deletes.
    package let data: String
    /// Nil unless it deletes files.
    package let files: FileDeletionSearch.Match?

    package var isCertain: Bool { files?.isCertain != false }
  }

  /// Finds the deletions in scripts, which run in this order.
  ///
  /// A smoke test doesn't count, and neither does text in a file that nothing runs.
  package static func deletions(
    in scripts: [[ShellCommand]],
    directories: [DataDirectory],
    declaredTopics: some Sequence<String>
  ) -> [Deletion] {
    let commands: [ShellCommand] = scripts.flatMap(\.self)
    let found: [(offset: Int, element: Deletion?)] = scripts.indices.flatMap { script in
      var search: FileDeletionSearch = FileDeletionSearch(in: directories)
      return scripts[script].map { command -> Deletion? in
        let files: FileDeletionSearch.Match? = search.match(command)
        return (files == nil ? command.deletedData : "records").map {
          Deletion(script: script, command: command, data: $0, files: files)
        }
      }
    }.enumerated().filter { $0.element != nil }
    if found.isEmpty { return [] }
    let run = commands.filter { $0.file == nil && !$0.handlesOnlyFiles }
    let (isRun, listsTopics) = (filesRun(by: commands), run.contains { $0.has("--list", "list") })
    var lastCreations: [String: Int] = [:]
    for (index, command) in commands.enumerated() where command.file == nil && command.has("--create", "create") {
      // A variable may later hold the name of any listed topic.
      if let topic = command.topic, !(listsTopics && topic.bytewise.hasPrefix("$")) { lastCreations[topic] = index }
    }
    for topic in declaredTopics { lastCreations[topic.lowercased()] = nil }
    return found.compactMap { index, deletion in
      let isRedirection: Bool = deletion?.files?.isRedirection == true
      if let file: String = isRedirection ? commands[index].source : commands[index].file {
        return isRun(file) ? deletion : nil
      }
      let isKept: Bool = commands[index].topic.flatMap { lastCreations[$0] } ?? .max >= index
      return deletion?.data == "records" || isKept ? deletion : nil
    }
  }

  /// A test of whether one of the commands, the system itself, or a file that either runs, may run a file.
  package static func filesRun(by commands: [ShellCommand]) -> (String) -> Bool {
    let systemPaths: [String] = ["cron", "systemd", "rc.local", "/var/lib/cloud", "/etc/logrotate", "tmpfiles.d/"]
    func isRunBySystem(_ file: String) -> Bool { systemPaths.contains { file.bytewise.contains($0) } }
    var uncalled: [String: [ShellCommand]] = [:]
    var pending: [ShellCommand] = []
    for command in commands where !command.handlesOnlyFiles || command.hasWord(containing: "/etc/cron") {
      if let file: String = command.file, !isRunBySystem(file) {
        uncalled[name(of: file), default: []].append(command)
      } else {
        pending.append(command)
      }
    }
    var programs: Set<String> = []
    while let command: ShellCommand = pending.popLast() {
      programs.formUnion(command.programs)
      for program in command.programs { pending += uncalled.removeValue(forKey: program) ?? [] }
    }
    return { programs.contains(name(of: $0)) || isRunBySystem($0) }
  }

  private static func name(of path: String) -> String {
    String((path.bytewise.split(separator: "/").last ?? "").prefix(before: ".sh"))
  }

  /// The words that name the command's topics, up to the next option.
  private var topic: String? {
    guard
      let index = words.firstIndex(where: { $0 == "--topic" })
        ?? words.lastIndex(where: ["topic", "create", "delete"].contains)
    else { return nil }
    return words[(index + 1)...].prefix { !$0.bytewise.hasPrefix("-") && !$0.bytewise.contains(">") }.joined(
      separator: " "
    )
  }

  /// Whether the command runs none of its arguments, so that a tool's name in it is only text or a path.
  package var handlesOnlyFiles: Bool {
    !isPipeline
      && [
        "alias", "aws", "chmod", "chown", "cp", "grep", "ln", "ls", "man", "mkdir", "mv", "rsync", "touch", "type",
        "which",
      ].contains(program)
  }

  private var deletedData: String? {
    handlesOnlyFiles ? nil : deletesRecords ? "records" : deletesTopics ? "topics" : nil
  }

  private var deletesTopics: Bool {
    // The tool's name may be in a variable. The tools for groups have `--delete` and `--topic` too.
    if has("--delete") && !has("--group", "--all-groups") {
      if runs("kafka-topics") || has("--topic") || hasWord(containing: ".topiccommand") { return true }
    }
    if runsSubcommandClient && has("topic", "topics") && has("delete", "rm") { return true }
    // Both tools delete the internal topics of a Kafka Streams application, which hold its state.
    if runs("kafka-streams-application-reset") || hasWord(containing: ".streamsresetter") { return true }
    if has("--delete-internal-topic", "--delete-all-internal-topics") { return true }
    if script.dropsTopic { return true }
    if hasWord(containing: "/admin/delete_topics/") { return true }
    if has("deleteall", "rmr") && (has("/brokers") || hasWord(containing: "/brokers/topics")) { return true }
    // The admin clients of Python, Java, Go and JavaScript.
    return hasWord(containing: ".delete_topics", ".deletetopics") || callsDeleteOnTopic
  }

  /// Whether the command calls the HTTP API of REST Proxy or of a web UI to delete a topic or its records.
  private var callsDeleteOnTopic: Bool {
    let namesTopic =
      hasWord(containing: "/topics/", "/topic/")
      || script.hasTopicURL && runs("curl", "wget") && hasWord(containing: "$")
    guard namesTopic, !hasWord(containing: "/configs", "/connectors/", "/subjects/") else { return false }
    // Kafdrop and CMAK delete a topic with a POST request.
    return has("delete", "-xdelete", "requests.delete") || words.contains { $0.bytewise.hasSuffix("/delete") }
  }

  private var deletesRecords: Bool {
    if runs("kafka-delete-records") { return true }
    if hasWord(containing: ".deleterecords", ".delete_records", ".deletetopicrecords") { return true }
    if runsSubcommandClient && (has("trim-prefix", "delete-records") || has("delete") && has("records")) { return true }
    // A common way to empty a topic is to lower its retention to almost nothing, or for a moment.
    let hasNoRetention = zip(words, words.dropFirst()).contains { name, value in
      ["retention.ms", "retention.bytes"].contains(name)
        && Int(value).map { $0 >= 0 && ($0 <= 10_000 || script.resetsRetention) } == true
    }
    return hasNoRetention && has("--alter", "alter-config", "alter", "set-config")
  }

  /// Whether the command moves the committed offsets of a group.
  package var resetsOffsets: Bool {
    has("--reset-offsets") && has("--execute") || has("--delete-offsets")
      || runs("kafka-consumer-groups", "kafka-share-groups") && has("--delete")
      || runs("rpk", "redpanda") && has("group") && has("seek", "delete", "offset-delete")
  }

  /// Whether the command creates or changes topics, ACLs or connectors, or writes records.
  package var changesKafka: Bool {
    runs("kafka-topics", "kafka-configs", "kafka-acls") && has("--create", "--alter", "--add", "--remove")
      || runs("kafka-console-producer", "kafka-avro-console-producer")
      || runsSubcommandClient && has("create", "produce")
      || hasWord(containing: "/connectors", "/subjects/") && has("post", "put", "-xpost", "-xput", "-d", "--data")
  }
}
