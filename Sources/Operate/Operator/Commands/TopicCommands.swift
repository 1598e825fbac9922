import AWS
import Platform

struct ListTopicsCommand: Command {
  func run(in context: Context) throws -> Int32 {
    let inventory: Inventory = try context.inventory()
    let topics: String = try context.callForTopics(.listTopics, in: inventory)
    if !topics.isEmpty { context.console.print(topics) }
    if let differences: [TopicChange] = try context.topicDifferences(in: inventory) {
      context.console.print("\n\(differences.isEmpty ? TopicChanges.noDifferences : differences.joined(by: "\n"))")
    }
    return 0
  }
}

struct ApplyTopicsCommand: ChangingCommand {
  func plan(in draft: Draft) throws -> Work {
    let changes: TopicChanges = TopicChanges(try draft.context.topicDifferences(in: draft.inventory) ?? [], in: draft)
    return { execution in
      try changes.apply(in: execution)
      execution.console.print(TopicChanges.noDifferences)
    }
  }
}
