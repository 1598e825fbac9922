import Text

/// What a command is going to change, and what it must ask first.
package struct Plan: Sendable {
  /// What needs the user's approval for each resource.
  package enum Action: String, Sendable, CaseIterable {
    case stop, suspend, untag, overwrite, revoke, delete, terminate, detach, disassociate, unprotect
    /// Runs a change set.
    case execute
    /// Removes a resource from Terraform's state.
    case forget
    /// Makes a KMS key usable again.
    case enable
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

    /// What the user must type in place of a yes.
    package let answer: String?

    package init(_ text: String, answeredBy option: Option? = .yes, requiring answer: String? = nil) {
      (self.text, self.option, self.answer) = (text, option, answer)
    }
  }

  /// What a sentence says.
  package enum Kind: Sendable {
    /// The command changes something.
    case change
    /// Something differs from the rendered files, and only the user can change it.
    case manualChange
    /// A consequence, a risk, or something that stays.
    case note
  }

  private var entries: [(sentence: String, kind: Kind)] = []
  package private(set) var questions: [Question] = []
  fileprivate var resources: [Action: Set<String>] = [:]

  package init() {}

  package var sentences: [String] { entries.map(\.sentence) }

  package func sentences(of kind: Kind) -> [String] { entries.filter { $0.kind == kind }.map(\.sentence) }

  /// Whether anything differs from the rendered files.
  package var hasDifferences: Bool { entries.contains { $0.kind != .note } }

  package var deletes: Bool { [.delete, .revoke, .terminate].contains { resources[$0] != nil } }

  /// The resources on which the plan allows this action.
  package func names(for action: Action) -> [String] { resources[action]?.sorted() ?? [] }

  /// Adds a change that destroys nothing.
  package mutating func add(_ sentence: String, as kind: Kind = .change) {
    if !entries.contains(where: { $0.sentence == sentence }) { entries.append((sentence, kind)) }
  }

  package mutating func note(_ sentence: String) { add(sentence, as: .note) }

  /// Allows a destructive action on these resources, each of which the sentence must name.
  ///
  /// Without any, it adds nothing.
  package mutating func allow(
    _ action: Action,
    on names: [some CustomStringConvertible],
    as kind: Kind = .change,
    _ sentence: String
  ) {
    if names.isEmpty { return }
    precondition(
      names.allSatisfy { sentence.bytewise.contains($0.description) },
      "the plan must show each resource: \(sentence)"
    )
    resources[action, default: []].formUnion(names.map(\.description))
    add(sentence, as: kind)
  }

  package mutating func ask(_ text: String, answeredBy option: Option? = .yes, requiring answer: String? = nil) {
    let question: Question = Question(text, answeredBy: option, requiring: answer)
    if !questions.contains(question) { questions.append(question) }
  }

  /// The only source of an `ApprovedPlan`.
  ///
  /// `confirm` must throw unless the user says yes. What an `earlier` plan of the same command allows stays allowed.
  package func approve(after earlier: ApprovedPlan? = nil, confirmingBy confirm: (Question) throws -> Void) rethrows
    -> ApprovedPlan
  {
    try questions.forEach(confirm)
    return ApprovedPlan(resources: resources.merging(earlier?.resources ?? [:]) { $0.union($1) })
  }

  /// Like `approve`, for a plan that was made while an approved one is applied, and that the user is only told about.
  ///
  /// Only with the `joining` actions may it have further resources: those that the command itself has caused to exist.
  package func approve(within earlier: ApprovedPlan, joining: [Action], confirmingBy confirm: (Question) throws -> Void)
    throws -> ApprovedPlan
  {
    // A resource that the command has just created is now overwritten instead. The call decides whether that needs a plan.
    for action in Action.allCases where !(joining + [.create, .overwrite]).contains(action) {
      try earlier.require(action, on: names(for: action))
    }
    var limited: Plan = self
    limited.resources = resources.filter { joining.contains($0.key) }
    return try limited.approve(after: earlier, confirmingBy: confirm)
  }
}

/// The permission for the destructive calls that the user has seen.
package struct ApprovedPlan: Sendable {
  package struct Refusal: Error, CustomStringConvertible {
    package let description: String
  }

  fileprivate let resources: [Plan.Action: Set<String>]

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
