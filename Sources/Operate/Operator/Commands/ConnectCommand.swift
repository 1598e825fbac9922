import AWS
import Operations
import Platform
import Text

struct ConnectCommand: Command {
  /// Nil for the cluster's first user.
  let user: String?

  func run(in context: Context) throws -> Int32 {
    let (clients, console): (ClusterDescription.Clients, Console) = (context.cluster.clients, context.console)
    let user: ClusterDescription.Clients.User? = try clients.user(named: user)
    let inventory: Inventory = try context.inventory()
    let member: Member = try context.servingMember(in: inventory)
    let exampleServers: String =
      try clients.instanceListener.map { try inventory.servers(of: $0) } ?? clients.bootstrapServers
    // A host name without a domain has no DNS record.
    let servers: String = clients.bootstrapServers.bytewise.contains(".") ? clients.bootstrapServers : exampleServers
    func filledIn(_ lines: [String]) -> String {
      let values: [(String, String)] = [
        ("@SERVERS@", exampleServers), ("@HOST@", String(exampleServers.prefix(before: ":"))),
        ("@USER@", user?.name ?? ""),
      ]
      return values.reduce(lines.joined(separator: "\n")) { $0.bytewise.replacing($1.0, with: $1.1) }
    }

    let trial: ProcessResult = try context.nodes.call(.tryRecord, on: member.instance)
    for line in trial.errorText.lines { console.log(line) }
    guard trial.isSuccess else { throw Failure("could not write and read a record. Check \(context.script) status.") }
    console.print("Wrote a record to the topic `first` and read it back.")
    if let user {
      var files: ClientFiles = try ClientFiles.fetch(
        of: user.name,
        for: servers,
        from: member,
        in: inventory,
        context: context
      )
      files.addSpringSettings(filledIn(clients.springSettings))
      try files.save(in: context.directory)
      try printLogin(of: user, in: context)
    } else {
      console.print("Applications connect to these bootstrap servers, without TLS or authentication:\n\n    \(servers)")
      if let advice: String = clients.admissionAdvice { console.log("\(advice) Then run \(context.script) roll.") }
    }
    if let port: Int = clients.instanceListener?.port {
      console.print(
        "\nThe examples use the addresses that port \(port) advertises. They can change when an instance is stopped or replaced."
      )
    }
    let path: String = "\(user.map { ClientFiles.directory(of: $0.name) } ?? OutputDirectory.untracked)/examples.txt"
    try context.directory.saveUntracked(Array("\(filledIn(clients.examples))\n".utf8), as: path)
    console.print(
      "\nThe client code for Java, Spring Boot, Python and Node.js is in \(context.directory.path(of: path))"
    )
    return 0
  }

  private func printLogin(of user: ClusterDescription.Clients.User, in context: Context) throws {
    context.console.print(
      "Logged in as \(user.name). The client settings are in \(context.directory.path(of: ClientFiles.directory(of: user.name))): "
        + "client.properties for Java, spring.properties for Spring Boot, and kcat.conf for librdkafka clients. Run your application "
        + "in a copy of that directory. These files hold the credentials, so do not commit them."
    )
    if let notice: String = try SavedCertificate(of: user.name, in: context)?.notice { context.console.print(notice) }
    let test: String = user.readsTestTopic ? "-t first -C -e" : "-L"
    context.console.print(
      "To test them, copy that directory to a machine in the VPC and run:\n\n    kcat -F kcat.conf \(test)"
    )
  }
}
