import Text

/// What a command is going to change, and what it must ask first.
package struct Plan: Sendable {
  /// What needs the user's approval for each resource.
  package enum Action: Sendable {
    case stop, suspend, untag, overwrite, revoke, delete
    /// Creates something that takes the place of another, which may be lost or is then hidden.
    case create
  }

  /// What answers a question in advance.
  package enum Option: String, Sendable {
    case yes = "--yes"
    case blankVolumes = "--blank-volumes"
  }

  package struct Question: Equatable, Sendable {
    package let text: String
    /// Nil if only a person can answer.
    package let option: Option?

    package init(_ text: String, answeredBy option: Option? = .yes) { (self.text, self.option) = (text, option) }
  }

  package private(set) var sentences: [String] = []
  package private(set) var questions: [Question] = []
  fileprivate var resources: [Action: Set<String>] = [:]

  package init() {}

  package var deletes: Bool { resources[.delete] != nil || resources[.revoke] != nil }

  /// Adds a change that destroys nothing, or a consequence of one.
  package mutating func add(_ sentence: String) { if !sentences.contains(sentence) { sentences.append(sentence) } }

  /// Allows a destructive action on these resources, each of which the sentence must name.
  ///
  /// Without any, it adds nothing.
  package mutating func allow(_ action: Action, on names: [some CustomStringConvertible], _ sentence: String) {
    if names.isEmpty { return }
    precondition(
      names.allSatisfy { sentence.bytewise.contains($0.description) },
      "the plan must show each resource: \(sentence)"
    )
    resources[action, default: []].formUnion(names.map(\.description))
    add(sentence)
  }

  package mutating func ask(_ text: String, answeredBy option: Option? = .yes) {
    let question: Question = Question(text, answeredBy: option)
    if !questions.contains(question) { questions.append(question) }
  }

  /// The only source of an `ApprovedPlan`.
  ///
  /// `confirm` must throw unless the user says yes.
  package func approve(confirmingBy confirm: (Question) throws -> Void) rethrows -> ApprovedPlan {
    try questions.forEach(confirm)
    return ApprovedPlan(resources: resources)
  }
}

/// The permission for the destructive calls that the user has seen.
///
/// It can't be extended.
package struct ApprovedPlan: Sendable {
  package struct Refusal: Error, CustomStringConvertible {
    package let description: String
  }

  private let resources: [Plan.Action: Set<String>]

  fileprivate init(resources: [Plan.Action: Set<String>]) { self.resources = resources }

  package func allows(_ action: Plan.Action, on name: String) -> Bool { resources[action]?.contains(name) == true }

  /// Returns the names, as arguments.
  @discardableResult
  package func require(_ action: Plan.Action, on resources: [some CustomStringConvertible]) throws(Refusal) -> [String]
  {
    let names: [String] = resources.map(\.description)
    guard let other: String = names.first(where: { !allows(action, on: $0) }) else { return names }
    throw Refusal(
      description:
        "refusing to \(action) \(other), because the plan did not show that. Run this command again for a new plan."
    )
  }
}
