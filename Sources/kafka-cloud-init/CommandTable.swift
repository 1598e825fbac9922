import Arguments
import Platform

extension Program {
  static let kafkaCloudInit = Program(
    name: "kafka-cloud-init",
    version: Version.number,
    summary: "Generate cloud-init user-data for Kafka brokers on EC2 from a short profile",
    commands: Subcommand.all.map(\.command),
    pages: Manual.pages.map { ($0.name, $0.title) },
    options: [.color],
    exitCodes: [
      ExitCode(0, "Success"),
      ExitCode(1, "A profile has an error, or `--check`, `diff` or `verify` found a difference"),
      ExitCode(UsageError.exitCode, "Invalid command line"),
      ExitCode(74, "A file could not be read or written, or a required program is missing"),
    ],
    examples: [
      Example("init orders --asg --zones us-east-1a,us-east-1b,us-east-1c", "Write a profile for three brokers"),
      Example("render orders", "Write their user-data to `output/orders`"),
      Example(
        "launch",
        "Launch them; to paste the user-data yourself, run `prepare` instead",
        program: "./output/orders/cluster.sh"
      ),
      Example("help tutorial", "Read a page of the manual"),
      Example("help retention", "Search the manual"),
    ]
  )
}

struct Subcommand {
  let command: Command
  let run: @Sendable (Invocation) throws(FileError) -> ExitStatus

  /// All subcommands, in the order in which `--help` lists them.
  static let all = [
    Subcommand(command: InitCommand.command, run: InitCommand.run),
    Subcommand(command: RenderCommand.command, run: RenderCommand.run),
    Subcommand(command: PlanCommand.command, run: PlanCommand.run),
    Subcommand(command: CheckCommand.command, run: CheckCommand.run),
    Subcommand(command: ComposeCommand.command, run: ComposeCommand.run),
    Subcommand(command: DiffCommand.command, run: DiffCommand.run),
    Subcommand(command: VerifyCommand.command, run: VerifyCommand.run),
    Subcommand(command: CatalogCommand.command, run: CatalogCommand.run),
    Subcommand(command: SchemaCommand.command, run: SchemaCommand.run),
    Subcommand(command: DiagnosticsCommand.command, run: DiagnosticsCommand.run),
    Subcommand(command: CompletionCommand.command, run: CompletionCommand.run),
  ]
}
