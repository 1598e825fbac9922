import Operations
import Text

/// The arguments of `cluster.sh`.
struct Invocation: Sendable {
  let name: OperatorCommand
  private let operands: [String]
  let options: Set<OperatorCommand.Option>

  init(_ arguments: [String]) throws(UsageError) {
    var (words, options, rest): ([String], [String], ArraySlice<String>) = ([], [], arguments[...])
    // After its broker, `shell` takes all arguments as the remote command.
    while words.count < 2 || words[0] != OperatorCommand.shell.rawValue, let argument: String = rest.popFirst() {
      if argument.bytewise.hasPrefix("-") { options.append(argument) } else { words.append(argument) }
    }
    guard let name: OperatorCommand = words.first.flatMap(OperatorCommand.init) else {
      throw UsageError(
        message: "the commands of `operate` are \(formattedList(OperatorCommand.allCases.map(\.rawValue)))",
        command: nil
      )
    }
    self.name = name
    operands = words.dropFirst() + (rest.isEmpty ? [] : [rest.joined(separator: " ")])
    self.options = Set(options.compactMap(OperatorCommand.Option.init))
    let known: [String] = (name.options + [.verbose, .yes]).map(\.rawValue)
    if let unknown: String = options.first(where: { !known.contains($0) }) {
      throw usageError("unknown option \(unknown) for \(name)")
    }
    if operands.count > name.operands.count {
      throw usageError("too many arguments for \(name): \(operands.joined(separator: " "))")
    }
  }

  func command(for cluster: ClusterDescription) throws(UsageError) -> any Command {
    if options.contains(.apply) && cluster.topics == nil {
      throw usageError("the profile has no topics to apply")
    }
    let second: String? = operands.dropFirst().first
    return switch name {
    case .prepare: PrepareCommand()
    case .connect: ConnectCommand(user: operands.first)
    case .status: StatusCommand()
    case .lag: LagCommand(group: operands.first)
    case .logs: LogsCommand(broker: try broker(of: cluster), service: second ?? "broker")
    case .shell: ShellCommand(broker: try broker(of: cluster), command: second)
    case .ui: UICommand(service: operands.first)
    case .tunnel: TunnelCommand(user: operands.first)
    case .stop: StopCommand()
    case .start: StartCommand()
    case .move: MoveCommand(brokers: try brokers(of: cluster))
    case .topics: options.contains(.apply) ? ApplyTopicsCommand() : ListTopicsCommand()
    case .renew: options.contains(.authority) ? RotateAuthorityCommand() : RenewCommand()
    case .authority: AuthorityCommand()
    case .uploadBundle: UploadBundleCommand()
    }
  }

  private func broker(of cluster: ClusterDescription) throws(UsageError) -> Int {
    if operands.first?.bytewise.contains(",") == true { throw usageError("\(name) accepts only one broker") }
    return try brokers(of: cluster)[0]
  }

  private func brokers(of cluster: ClusterDescription) throws(UsageError) -> [Int] {
    let words: [Substring] = operands.first?.bytewise.split(separator: ",") ?? []
    let brokers: [Int] = words.compactMap { word in cluster.brokers.first { String($0) == word } }
    if brokers.isEmpty || brokers.count < words.count {
      throw usageError("specify a broker of \(cluster.name): \(cluster.brokers.joined(by: " "))")
    }
    return brokers
  }

  private func usageError(_ message: String) -> UsageError { UsageError(message: message, command: name) }
}
