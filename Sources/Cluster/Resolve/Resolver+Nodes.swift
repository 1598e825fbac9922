import Findings
import Text
import Catalog
import Profile
import Services

/// Node ids, host names, addresses and zones.
extension Resolver {
  /// A node as the profile describes it, before it is checked against the other nodes.
  struct NodePattern {
    let id: Sourced<Int>
    var host: Sourced<String>
    let zone: Sourced<String>?
    let address: Sourced<String>?
    let instanceType: Sourced<String>
    /// The memory that the profile sets, in MiB; it overrides the known memory of the instance type.
    let memory: Int?
  }

  func node(of pattern: NodePattern, index: Int, placeInQuorum place: Int?) -> ClusterNode {
    let type = InstanceType.named(pattern.instanceType.value)
    return ClusterNode(
      index: index,
      id: pattern.id.value,
      mark: pattern.id.mark,
      host: pattern.host.value,
      zone: pattern.zone,
      address: pattern.address?.value,
      instanceType: pattern.instanceType,
      memory: pattern.memory ?? type?.memory ?? profile.instance.memory?.value ?? 0,
      zooKeeperServerID: hasZooKeeper ? place : nil,
      controllerID: hasControllers && place != nil ? pattern.id.value + (isIsolated ? Self.controllerIDs : 0) : nil
    )
  }

  mutating func checkInstanceTypes() {
    for pattern in patterns { checkInstanceType(pattern) }
  }

  private mutating func checkInstanceType(_ pattern: NodePattern) {
    let type = InstanceType.named(pattern.instanceType.value)
    let architecture = InstanceType.architecture(of: pattern.instanceType.value)
    if !release.architectures.contains(architecture) {
      diagnostics.error(
        .noImageForArchitecture,
        "`\(pattern.instanceType.value)` is an \(architecture.rawValue) instance type, but release \(release.version) has "
          + "images only for \(listed(release.architectures.map(\.rawValue)))",
        at: pattern.instanceType.mark,
        help: "use an instance type with a supported architecture, such as m5.large"
      )
    }
    if type == nil && profile.instance.memory == nil {
      // For the example in the help text, assume the usual memory of this instance size.
      let memory = Int(8192 * (InstanceType.multiple(of: pattern.instanceType.value) ?? 1))
      let example = memory < 1024 ? "\(memory)m" : "\(memory / 1024)g"
      diagnostics.error(
        .unknownInstanceType,
        "cannot determine the memory of unknown instance type `\(pattern.instanceType.value)`",
        at: pattern.instanceType.mark,
        help: diagnostics.nearest(
          to: pattern.instanceType.value,
          in: InstanceType.sizes(of: String(pattern.instanceType.value.before("."))).map(\.name),
          at: pattern.instanceType.mark
        ).map { "did you mean `\($0)`? If not, set its memory, such as `instance: {memory: \(example)}`" }
          ?? "set its memory, such as `instance: {memory: \(example)}`"
      )
    }
    if let type, let asked = pattern.memory ?? profile.instance.memory?.value, asked > type.memory {
      diagnostics.error(
        .badMemory,
        "`memory` is \(asked) MiB, but `\(pattern.instanceType.value)` has only \(type.memory) MiB",
        at: profile.instance.memory?.mark ?? pattern.instanceType.mark,
        help: "remove `memory`: it is needed only for unknown instance types"
      )
    }
  }

  mutating func checkNodes() {
    switch profile.nodes {
    case .list:
      checkUnique(patterns.map(\.id), .duplicateID) { "duplicate broker id \($0)" }
      checkUnique(patterns.map { Sourced($0.host.value.lowercased(), at: $0.host.mark) }, .duplicateHost) {
        "duplicate host name `\($0)`"
      }
      checkUnique(patterns.compactMap(\.address), .duplicateAddress) { "duplicate address \($0)" }
      checkAddresses()
      for node in patterns { checkName(node.host) }
    case .pattern(let pattern):
      if patterns.count > 1 && patterns[0].host.value == patterns[1].host.value {
        diagnostics.error(
          .oneHost,
          "all \(pattern.count.value) nodes would have the same host name `\(pattern.host.value)`",
          at: pattern.host.mark,
          help: "add {id} to the host name, such as kafka-{id}.example.internal",
          notes: [Diagnostic.Note("the number of nodes is set here", at: pattern.count.mark)]
        )
      }
      // The last id has the most digits, so it gives the longest host name.
      guard let last = patterns.last else { return }
      checkName(last.host)
      if last.id.value > Int(Int32.max) {
        diagnostics.error(
          .idTooLarge,
          "the last broker id would be \(last.id.value), but Kafka's maximum is \(Int32.max)",
          at: pattern.firstID.mark,
          help: "use a smaller `first_id`"
        )
      }
    }
  }

  /// Checks a host name after `{id}` has been substituted.
  mutating func checkName(_ name: Sourced<String>) {
    if !NameRule.host.allows(name.value) {
      diagnostics.error(
        .badHostName,
        "host name `\(name.value)` is too long",
        at: name.mark,
        help: "use at most 63 characters per label and 253 in total, including the broker id"
      )
    }
    if Service.named(name.value.lowercased()) != nil {
      diagnostics.error(
        .serviceName,
        "host name `\(name.value)` is also a service name, so containers would resolve it to that service",
        at: name.mark,
        help: "choose another host name, such as kafka.example.internal"
      )
    }
  }

  mutating func checkUnique<Value: Hashable>(
    _ values: [Sourced<Value>],
    _ id: Diagnostic.ID,
    message: (Value) -> String
  ) {
    var first: [Value: SourceMark?] = [:]
    for value in values {
      if let earlier = first[value.value] {
        diagnostics.error(
          id,
          message(value.value),
          at: value.mark,
          notes: [Diagnostic.Note("first used here", at: earlier)]
        )
      } else {
        first[value.value] = value.mark
      }
    }
  }

  mutating func checkAddresses() {
    guard let example = patterns.first(where: { $0.address != nil }) else { return }
    for node in patterns where node.address == nil {
      diagnostics.error(
        .missingAddress,
        "node \(node.id.value) has no `address`, but other nodes do",
        at: node.id.mark,
        help: "set `address` on every node, or remove it from all nodes and use DNS",
        notes: [Diagnostic.Note("an address is given here", at: example.address?.mark)]
      )
    }
  }

  /// Lists up to ten ids, then the number of remaining ids.
  func shortList(_ ids: [Int]) -> String {
    let shown = ids.prefix(10).map(String.init)
    return ids.count > 10 ? shown.joined(separator: ", ") + " and \(ids.count - 10) more" : listed(shown)
  }
}

extension Profile {
  /// The nodes that the profile lists or generates from a pattern.
  var patterns: [Resolver.NodePattern] {
    switch nodes {
    case .list(let nodes):
      return nodes.map { node in
        Resolver.NodePattern(
          id: node.id,
          host: Sourced(node.host.value.putting(String(node.id.value), for: "{id}"), at: node.host.mark),
          zone: node.zone,
          address: node.address,
          instanceType: node.instanceType ?? instance.type,
          memory: node.instanceType == nil ? instance.memory?.value : nil
        )
      }
    case .pattern(let pattern):
      return (0..<pattern.count.value).map { index in
        let id = pattern.firstID.value + index
        return Resolver.NodePattern(
          id: Sourced(id, at: pattern.firstID.mark),
          host: Sourced(pattern.host.value.putting(String(id), for: "{id}"), at: pattern.host.mark),
          zone: pattern.zones.isEmpty ? nil : pattern.zones[index % pattern.zones.count],
          address: nil,
          instanceType: instance.type,
          memory: instance.memory?.value
        )
      }
    }
  }
}

extension Profile.Nodes {
  /// The source location of the node count, or of the first listed node.
  var mark: SourceMark? {
    switch self {
    case .pattern(let pattern): pattern.count.mark
    case .list(let nodes): nodes.first?.id.mark
    }
  }
}
