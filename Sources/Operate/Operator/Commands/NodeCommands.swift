import AWS
import Platform

struct LagCommand: Command {
  let group: String?

  func run(in context: Context) throws -> Int32 {
    let member: Member = try context.servingMember(in: try context.inventory())
    return context.console.show(try context.nodes.call(.printLag(group: group), on: member.instance))
  }
}

struct LogsCommand: Command {
  let broker: Int
  let service: String

  func run(in context: Context) throws -> Int32 {
    let member: Member = try context.runningMember(of: broker, in: try context.inventory())
    return context.console.show(try context.nodes.call(.printLog(service: service), on: member.instance))
  }
}

struct ShellCommand: Command {
  let broker: Int
  /// Nil for an interactive shell.
  let command: String?

  func run(in context: Context) throws -> Int32 {
    let instance: Instance = try context.onlyMember(of: broker, in: try context.inventory()).instance
    guard let command else { return try context.attach(to: instance, forwarding: nil) }
    do {
      return context.console.show(try context.nodes.run(command, on: instance, seconds: nil, isLive: true))
    } catch let interruption as Interruption {
      context.console.log("The command may still be running on \(instance.id).")
      throw interruption
    }
  }
}

extension Context {
  /// Gives the terminal to a session until that ends, and returns its exit status.
  func attach(to instance: Instance, forwarding ports: (remote: Int, local: Int)?) throws -> Int32 {
    let usesAgent: Bool = try nodes.usesAgent(on: instance)
    var session: ProcessRequest = try nodes.session(with: instance, forwarding: ports, canPrompt: true)
    (session.input, session.output, session.errors) = (.inherited, .inherited, usesAgent ? .captured : .inherited)
    // The plugin is a child of the AWS CLI, and would keep the port open after a signal to the CLI alone.
    if usesAgent && ports != nil { (session.input, session.hasOwnGroup) = (.bytes([]), true) }
    let result: ProcessResult = try effects.processes.run(session)
    if !result.isSuccess { try ExpiredCredentials.check(result.errorText) }
    return console.show(result)
  }
}
