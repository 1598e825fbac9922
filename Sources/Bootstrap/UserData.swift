import Services
import Catalog
package import Cluster
package import Compose
import Text
import YAML

/// The user-data of a node: one `#cloud-config` document in plain text.
package struct UserData: Sendable {
  /// EC2's limit in bytes, before base64 (Amazon EC2 user guide, "Work with instance user data").
  package static let limit = 16_384

  /// The document, as cloud-init reads it.
  package let document: [UInt8]
  /// What the document is made of, with the bytes that each part takes in it.
  package let parts: [(name: String, size: Int)]

  /// The user-data of each launch of a cluster, from the nodes of each and the mark by which `cluster.sh` knows the launch.
  package static func all(of cluster: Cluster, nodes: [[RenderedNode]], marks: [String]) -> [UserData] {
    // In a stack all have the same script, so that it stands there once.
    let common = cluster.signalsStack ? BootScript(for: nodes.flatMap(\.self), in: cluster) : nil
    // Most nodes of a cluster have the same script.
    var known: [[String]: Script] = [:]
    let scripts = nodes.map { nodes in
      let script = common ?? BootScript(for: nodes, in: cluster)
      let made = known[script.key] ?? Script(script.text)
      known[script.key] = made
      return made
    }
    let end = End(of: cluster)
    let own = zip(nodes, marks).map { Own(of: $0, mark: $1, in: cluster, thrift: .none) }
    func userData(_ place: Int, _ comments: BootScript.Comments) -> UserData {
      UserData(own[place], scripts[place].file(with: comments), end)
    }
    // There gzip makes two parts of each, which together are longer; and what all end with must be the same.
    lazy var isTight = nodes.indices.contains { userData($0, .all).isTooLarge(leaving: common == nil ? 0 : 1_024) }
    return nodes.indices.map { place in
      // Most scripts are too long with all their comments, which shows before they are made.
      if own[place].size + scripts[place].size + end.size <= limit - 500 {
        let whole = userData(place, .all)
        if whole.spare >= 500 { return whole }
      }
      let concise = userData(place, .ofSteps)
      if concise.spare >= 500 { return concise }
      let whole = userData(place, .all)
      if whole.spare < 0 && concise.spare >= 0 { return concise }
      if !isTight { return whole }
      let brief = userData(place, .none)
      if !brief.isTooLarge() { return brief }
      func thrifty(_ thrift: BootScript.Thrift) -> UserData {
        let script = BootScript(for: nodes[place], in: cluster, thrift: thrift).text
        return UserData(
          Own(of: nodes[place], mark: marks[place], in: cluster, thrift: thrift),
          Script(script).file(with: .none),
          end,
          isThrifty: true
        )
      }
      let least = thrifty(.rights)
      return least.isTooLarge() && cluster.bundlePath != nil ? thrifty(.board) : least
    }
  }

  /// How many bytes more EC2 would take in plain text, which somebody may want to add by hand.
  private var spare: Int { Self.limit - document.count }

  /// Whether EC2 takes it in no form; gzip makes less than half of a document, so smaller ones need no look.
  private func isTooLarge(leaving room: Int = 0) -> Bool {
    let most = Self.limit - room
    return document.count > 2 * most && compressed.count > most
  }

  /// The boot steps of some nodes, each with its name and its purpose.
  package static func steps(of nodes: [RenderedNode], in cluster: Cluster) -> [(step: String, text: String)] {
    BootScript(for: nodes, in: cluster).comments
  }

  /// Makes the user-data of its parts.
  ///
  /// Where room is short, files of one kind stand side by side, of which gzip makes less.
  private init(_ own: Own, _ script: Part, _ end: End, isThrifty: Bool = false) {
    let ofNodes = end.acls + [script] + end.files
    let parts = own.files + (isThrifty ? ofNodes + own.ofServices : own.ofServices + ofNodes) + end.rest
    document = Array("\(own.header)write_files:\n".utf8) + parts.flatMap(\.text)
    self.parts = parts.map { ($0.name, $0.text.count) }
  }

  /// The document as a gzip member.
  package var compressed: [UInt8] { gzip(document) }

  /// The files of every node: what all have in common, and what each has by itself.
  private static func sharedFiles(of nodes: [RenderedNode], in cluster: Cluster, thrift: BootScript.Thrift) -> [Part] {
    let environment = NodeEnvironment.shared(by: nodes, in: cluster, thrift: thrift)
    var files = [
      file("/etc/kafka-node/node.env", environment.all),
      file("/etc/kafka-node/broker.env", "# Of the broker whose volume is claimed.\n"),
    ]
    for (node, own) in zip(nodes, environment.own) {
      let path = "/etc/kafka-node/broker-\(node.node.id)"
      files.append(file("\(path).env", own))
      files.append(file("\(path).yml", String(decoding: node.composeFile, as: UTF8.self)))
    }
    return files
  }

  // MARK: The document

  /// The comments at the top, for the reader; cloud-init wants its own mark in the first line.
  private static func header(of nodes: [ClusterNode], in cluster: Cluster, mark: String) -> String {
    let whose =
      cluster.hasVolumeIdentity
      ? "any of the \(nodes.count) brokers of \(cluster.name); the data volume that the node claims says which"
      : "broker \(nodes[0].id) of \(cluster.name), \(nodes[0].host)"
    return """
      #cloud-config
      # kafka-cloud-init: \(whose), launch \(mark)
      # No broker? On the instance: sudo kafka-node status. Mend what it names, then: sudo kafka-node boot

      """
  }

  /// A part of a document.
  private struct Part {
    let name: String
    let text: [UInt8]
  }

  /// The files that tell an instance which broker it is, or which brokers it can be by its data volume.
  private struct Own {
    let header: String
    let files: [Part]
    let ofServices: [Part]

    /// The bytes that it takes.
    var size: Int { (files + ofServices).reduce(0) { $0 + $1.text.count } }

    init(of nodes: [RenderedNode], mark: String, in cluster: Cluster, thrift: BootScript.Thrift) {
      let clusterNodes = nodes.map(\.node)
      header = UserData.header(of: clusterNodes, in: cluster, mark: mark)
      files =
        cluster.hasVolumeIdentity
        ? sharedFiles(of: nodes, in: cluster, thrift: thrift)
        : [
          file("/etc/kafka-node/docker-compose.yml", String(decoding: nodes[0].composeFile, as: UTF8.self)),
          file("/etc/kafka-node/node.env", NodeEnvironment.text(for: nodes[0], in: cluster, thrift: thrift)),
        ]
      ofServices = cluster.files(on: clusterNodes).map { other in
        // Docker would make a folder of what isn't there.
        file(other.path, thrift == .board && other.copy != nil ? "{}\n" : other.content)
      }
    }
  }

  /// The script of some nodes, whose file is made once with each number of comments.
  private final class Script {
    /// The least bytes of its file with all of them: its lines stand two columns in.
    let size: Int
    private let text: String
    private var files: [BootScript.Comments: Part] = [:]

    init(_ text: String) {
      self.text = text
      size = text.utf8.count + 2 * Array(text.utf8).lines.filter { !$0.isEmpty }.count
    }

    func file(with comments: BootScript.Comments) -> Part {
      let file =
        files[comments]
        ?? UserData.file("/usr/sbin/kafka-node", BootScript.text(text, with: comments), permissions: "0755")
      files[comments] = file
      return file
    }
  }

  /// The parts of a document that are the same on every node: the files beside the boot script, and the profile's `cloud_config`.
  private struct End {
    /// Items of write_files that go on with those of a node, behind whose lines they stand: before the script, and behind it.
    let acls, files: [Part]
    let rest: [Part]

    /// The bytes that it takes.
    var size: Int { (acls + files + rest).reduce(0) { $0 + $1.text.count } }

    init(of cluster: Cluster) {
      let others = cluster.cloudConfig
      acls = cluster.isSecured ? [file(Security.aclsPath, cluster.acls.map { "\($0)\n" }.joined())] : []
      files = SystemFile.all(of: cluster).map { file($0.path, $0.content) }
      let otherFiles = others["write_files"]?.sequence ?? []
      let commands = others["runcmd"]?.sequence ?? []
      let start = SystemFile.commands(of: cluster) + (commands.isEmpty ? [] : [SystemFile.wait])
      var tree: Mapping = ["runcmd": Node(.sequence(start.map(Node.string) + commands))]
      tree.entries += others.entries.filter { $0.key != "write_files" && tree[$0.key] == nil }
      rest =
        otherFiles.map { Part(name: $0.mapping?["path"]?.scalar?.text ?? "", text: Node(.sequence([$0])).yamlBytes) }
        + tree.entries.map { Part(name: $0.key, text: Node(.mapping(Mapping([$0]))).yamlBytes) }
    }
  }

  /// A file as an item of write_files; without a mode cloud-init makes it 0644.
  ///
  /// Its text stands two columns in, where libyaml would take four: two bytes less for each of some 400 lines.
  private static func file(_ path: String, _ content: String, permissions: String? = nil) -> Part {
    var item: Mapping = ["path": .string(path)]
    // cloud-init's schema wants a string.
    item["permissions"] = permissions.map(Node.string)
    // libyaml takes some 80 instructions for each byte, and would write such a text as it is.
    let block = block(content)
    if block == nil { item["content"] = .literal(content) }
    var text = Array("-\n".utf8)
    // A text that begins with a blank says how far it stands in from its key.
    let (wide, narrow) = (Array("content: |2".utf8), Array("content: |1".utf8))
    for line in Node(.mapping(item)).yamlBytes.lines {
      if line.starts(with: wide) {
        text += [UInt8(ascii: " ")] + narrow + line.dropFirst(wide.count)
      } else {
        if let first = line.first, first != UInt8(ascii: " ") { text.append(UInt8(ascii: " ")) }
        text += line
      }
      text.append(UInt8(ascii: "\n"))
    }
    text.removeLast()
    if let block { text += Array(" content: |\n".utf8) + block }
    return Part(name: path, text: text)
  }

  /// The lines of a text as a literal block of YAML has them, two columns in; nil if the text needs another sign than `|`, or quotes.
  ///
  /// The text needs neither if all its lines are printable ASCII and end in no blank, and if none of them is empty at its start, at
  /// its end or below another empty line.
  private static func block(_ text: String) -> [UInt8]? {
    if text.begins(with: " ") { return nil }
    var block: [UInt8] = []
    block.reserveCapacity(text.utf8.count * 9 / 8)
    var wasEmpty = true
    for line in Array(text.utf8).lines {
      if line.isEmpty {
        if wasEmpty { return nil }
      } else {
        guard line.last != UInt8(ascii: " "), line.allSatisfy({ (0x20..<0x7F).contains($0) }) else { return nil }
        block.append(UInt8(ascii: " "))
        block.append(UInt8(ascii: " "))
        block += line
      }
      block.append(UInt8(ascii: "\n"))
      wasEmpty = line.isEmpty
    }
    block.removeLast()
    return wasEmpty ? block : nil
  }
}
