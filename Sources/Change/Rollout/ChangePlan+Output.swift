package import Findings
import Cluster
import Text
package import YAML

/// The plan as diagnostics, text and JSON.
extension ChangePlan {
  /// The text before the number of a step.
  static let stepLabel = "step "

  /// Reports the effect on existing brokers, with one note for each set of brokers that change in the same way.
  package func report(into diagnostics: inout Diagnostics) {
    for group in groups {
      let id: Diagnostic.ID
      switch group.action {
      case .launch: continue
      case .nothing: id = .changeNothing
      case .users: id = .changeUsers
      case .restart: id = .changeRestart
      case .replacement: id = .changeReplacement
      }
      diagnostics.note(id, "\(folder), \(group.who): \(group.message)", at: nil, help: group.help(folder, cluster))
    }
    if topics.isEmpty { return }
    let names = topics.count > 5 ? "\(topics.count) topics" : listed(topics.map { "`\($0.name)`" })
    diagnostics.note(
      .changeTopics,
      "\(folder), new or changed topics: \(names)",
      at: nil,
      help: Self.applyingTopics(in: folder)
    )
  }

  /// Formats the plan as text: the changes to the brokers and topics, followed by the steps.
  ///
  /// Returns an empty string for a new cluster.
  package func text(colour: Bool) -> String {
    if isOfNewCluster { return "" }
    let nodes = groups.map { group in
      let how =
        isOrdered && group.action == .restart
        ? group.help(folder, cluster, isOrdered: true).map { ": \($0)" } ?? "" : ""
      return "  \(group.who): \(group.message)\(how)\n"
    }
    let topics = topics.map { "  topic \($0.name): \($0.changes.joined(separator: "; "))\n" }
    let prerequisites = prerequisites.map { "  \(paint("first:", colour ? .note : nil)) \($0)\n" }
    let isOne = steps.count == 1
    let steps = steps.enumerated().map { index, step in
      "  \(paint(isOne ? "next:" : "\(Self.stepLabel)\(index + 1):", colour ? .note : nil)) \(step)\n"
    }
    return "\(paint(folder, colour ? .heading : nil))\n" + [nodes, topics, prerequisites, steps].joined().joined()
  }

  /// The plan as JSON: each node's action, and the steps.
  package var json: Node {
    var plan: Mapping = [
      "folder": .string(folder),
      "refused": .boolean(isRefused),
      "nodes": .sequence(
        groups.flatMap { group in group.brokers.map { ($0, group) } }.sorted { $0.0 < $1.0 }.map { id, group in
          [
            "id": .integer(id), "action": .string(group.action.rawValue),
            "changes": Node(.sequence(group.parts.map(\.json))),
          ]
        }
      ),
      "steps": Node(.sequence(steps.map(Node.string))),
      "files": Node(.sequence(files.map { ["path": .string($0.path), "change": .string($0.change)] })),
    ]
    if !prerequisites.isEmpty { plan["prerequisites"] = .sequence(prerequisites.map(Node.string)) }
    if !topics.isEmpty {
      plan["topics"] = .sequence(
        topics.map { ["name": .string($0.name), "changes": .sequence($0.changes.map(Node.string))] }
      )
    }
    return Node(.mapping(plan))
  }
}

extension Diagnostics {
  /// Removes the steps from the warnings, for a command that prints them as part of the plan.
  ///
  /// A rejected change has no plan, so its steps stay.
  package mutating func removeSteps() {
    if hasErrors { return }
    removeNotes { $0.message.begins(with: ChangePlan.stepLabel) }
    remove(.upgradeRoute)
  }
}
