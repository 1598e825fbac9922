import AWS
import Operations
import Text

/// The arguments of `cluster.sh`.
struct Invocation: Sendable {
  let name: OperatorCommand
  private let operands: [String]
  let options: Set<OperatorCommand.Option>

  /// Prints the help, and returns nil, if that is what the arguments ask for.
  init?(_ arguments: [String], help: Help, console: Console) throws(UsageError) {
    var (words, options, rest): ([String], [String], ArraySlice<String>) = ([], [], arguments[...])
    // After its broker, `shell` takes all arguments as the remote command.
    while words.count < 2 || words[0] != OperatorCommand.shell.rawValue, let argument: String = rest.popFirst() {
      if argument.bytewise.hasPrefix("-") { options.append(argument) } else { words.append(argument) }
    }
    let named: OperatorCommand? = try words.first.map(help.command)
    guard let name: OperatorCommand = named, Set(options).isDisjoint(with: ["--help", "-h"]) else {
      console.print(help.text(for: named))
      return nil
    }
    self.name = name
    operands = words.dropFirst() + (rest.isEmpty ? [] : [rest.joined(separator: " ")])
    let given: Set<OperatorCommand.Option> = Set(options.compactMap(OperatorCommand.Option.init))
    self.options = given.contains(.check) ? given.union([.dryRun]) : given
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
    if options.contains(.noSnapshot) && !options.contains(.andData) {
      throw usageError("--no-snapshot requires --and-data.")
    }
    if options.contains(.newImage) && cluster.lifecycle.images.isEmpty {
      throw usageError("--new-image has no effect, because the profile sets instance.image.")
    }
    let hasPlan: Bool = !(name == .restore && operands.isEmpty || name == .topics && !options.contains(.apply))
    if options.contains(.json) && name != .status && !(hasPlan && options.contains(.dryRun)) {
      throw usageError("--json requires --dry-run, and a command that changes the cluster.")
    }
    let second: String? = operands.dropFirst().first
    return switch name {
    case .launch: LaunchCommand()
    case .replace: ReplaceCommand(broker: try broker(of: cluster))
    case .restore: try operands.isEmpty ? ListBackupsCommand() : RestoreCommand(limit: time())
    case .roll: RollCommand()
    case .delete: DeleteCommand()
    case .relocate: RelocateCommand(brokers: try brokers(of: cluster))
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

  /// A time in UTC, without its fraction of a second and its zone.
  private func time() throws(UsageError) -> String {
    let format: Pattern = Pattern(
      "^20[0-9]{2}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])(T([01][0-9]|2[0-3])(:[0-5][0-9]){0,2}[.0-9]*(Z|[+]00:00)?)?$"
    )
    guard format.matches(operands[0]) else {
      throw usageError("invalid time \(operands[0]). Use 2026-12-21 or 2026-12-21T03:01.")
    }
    return String(operands[0].prefix { !".Z+".contains($0) })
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
