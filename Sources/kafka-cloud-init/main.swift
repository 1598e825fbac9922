import Arguments
import Catalog
import Diagnostics
import Platform
import Text

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

// When a reader such as `head` closes the pipe, fail the write instead of dying from the signal.
_ = signal(SIGPIPE, SIG_IGN)
exit(operate(CommandLine.arguments.dropFirst()) ?? run(Array(CommandLine.arguments.dropFirst())).rawValue)

private func run(_ arguments: [String]) -> ExitStatus {
  let program = Program.kafkaCloudInit
  // Handle `complete` without the argument parser, which would reject an unfinished command line.
  if arguments.first == "complete" {
    return (try? CompletionCommand.complete(Array(arguments.dropFirst()))) ?? .inputOrOutput
  }
  let request: Request
  do throws(UsageError) {
    request = try program.parse(arguments)
  } catch {
    report([program.diagnostic(for: error, help: gettingStartedHelp(after: error, in: arguments))], color: .auto)
    return .usage
  }
  var color = ColorChoice.auto
  do throws(FileError) {
    switch request {
    case .version: try printOutput("\(program.name) \(Version.description)\n")
    case .help(let command): try printOutput(program.help(for: command))
    case .manual(let invocation): return try HelpCommand.run(invocation)
    case .run(let invocation):
      color = invocation.value(of: .color) ?? .auto
      return try Subcommand.all[invocation.commandIndex].run(invocation)
    }
    return .success
  } catch {
    // If a reader such as `head` closed standard output, there is nothing to report.
    if error.code != EPIPE { report([Diagnostic(error, at: nil)], color: color) }
    return .inputOrOutput
  }
}

/// The hint for a mistake that new users often make; nil for other usage errors.
private func gettingStartedHelp(after error: UsageError, in arguments: [String]) -> String? {
  let program = Program.kafkaCloudInit.name
  switch error.problem {
  case .missingCommand, .missingOperand(.profile), .missingOperand(.profiles): break
  case .unknownCommand(let word)
  where ["prepare", "launch", "roll", "status", "connect", "tunnel", "delete"].contains(word):
    return "`\(word)` is a command of the script that `render` writes: run `./output/CLUSTER/cluster.sh \(word)`"
  case .unknownOption("--region", _) where error.command?.name == "init":
    let words = arguments.flatMap { $0.bytewise.split(separator: "=").map(String.init) }
    let given = words.drop { $0 != "--region" }.prefix(2).first(where: Region.all.contains)
    let region = given ?? InitCommand.configuredRegion ?? "us-east-1"
    return "the zones select the region: use `--zones \(Region.exampleZones(in: region))`, or others from "
      + "`aws ec2 describe-availability-zones --region \(region)`"
  default: return nil
  }
  let names = profileNames()
  guard let name = names.first else { return "run `\(program) init` to create a profile" }
  let command = error.command?.name ?? "plan"
  return "try `\(program) \(command) \(name)`" + (names.count > 1 ? ", or another name from profiles/" : "")
    + (error.command == nil ? "; `\(program) --help` lists all commands" : "")
}
