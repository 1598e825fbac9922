import AWS
import Operations
import Platform
import Text

struct TunnelCommand: Command {
  /// AWS supports no older one (Systems Manager user guide, "Session Manager plugin latest version and release history").
  private static let oldestPlugin: [Int] = [1, 2, 764]

  /// Nil for the cluster's first user.
  let user: String?

  func run(in context: Context) throws -> Int32 {
    guard let tunnel: ClusterDescription.Tunnel = context.cluster.tunnel else {
      throw Failure(
        "the brokers have no listener for a tunnel. Add `tunnel: {}` to the profile and render again. If the cluster is running, "
          + "then run \(context.script) roll, which restarts each broker once."
      )
    }
    let user: ClusterDescription.Clients.User? = try context.cluster.clients.user(named: user)
    let brokers: [TunnelSession] = try brokerSessions(of: tunnel, in: context)
    let registry: TunnelSession? = try tunnel.registry.map { try session(to: $0, beside: brokers, in: context) }
    let inventory: Inventory = try context.inventory()
    if try context.nodes.usesAgent(on: try context.runningMember(in: inventory).instance) {
      try checkPlugin(context.effects)
    }
    let login: TunnelInstructions.Login? = try user.map {
      ($0, try saveClientFiles(of: $0.name, for: tunnel, in: inventory, context: context))
    }

    context.console.log("Opening the tunnel to \(context.cluster.name).")
    let sessions: [TunnelSession] = brokers + (registry.map { [$0] } ?? [])
    let jobs: [BackgroundJob<Void, any Error>] = sessions.map { BackgroundJob($0.keepOpen) }
    defer {
      for session in sessions { session.cancel() }
      for job in jobs { try? job.value() }
    }
    // A job finishes only with an error.
    func watch() throws {
      try jobs.first(where: \.isFinished)?.value()
      try context.effects.clock.sleep(seconds: 0.2)
    }
    while sessions.contains(where: { $0.state == .starting }) { try watch() }
    guard brokers.contains(where: { $0.state == .open }) else {
      throw Failure("could not connect to any broker. The errors are shown above.")
    }
    context.console.print(
      TunnelInstructions(tunnel: tunnel, login: login, registryPort: registry?.localPort, script: context.script).text
    )
    while true { try watch() }
  }

  private func brokerSessions(of tunnel: ClusterDescription.Tunnel, in context: Context) throws -> [TunnelSession] {
    try tunnel.brokers.map { broker in
      let (name, port): (String, LocalPort) = ("broker \(broker.id)", LocalPort(broker.localPort))
      try port.requireFree(for: name, or: "set tunnel.base_port in the profile, render, and run \(context.script) roll")
      return TunnelSession(to: name, at: tunnel.port, on: [broker.id], from: port, in: context)
    }
  }

  private func session(
    to registry: ClusterDescription.Tunnel.Registry,
    beside others: [TunnelSession],
    in context: Context
  ) throws -> TunnelSession {
    let (name, port): (String, LocalPort) = (
      "Schema Registry", try LocalPort(chosenIn: context.effects, or: registry.port, for: .tunnel)
    )
    try port.requireFree(for: name, or: "choose another: LOCAL_PORT=18081 \(context.script) tunnel")
    if let other: TunnelSession = others.first(where: { $0.localPort == port }) {
      throw Failure("port \(port.number) for \(name) is needed for \(other.name). Set LOCAL_PORT to another port.")
    }
    return TunnelSession(to: name, at: registry.port, on: registry.brokers, from: port, in: context)
  }

  private func checkPlugin(_ effects: Effects) throws {
    guard let version: String = try SessionPlugin.version(in: effects) else {
      throw Failure("the tunnel needs the Session Manager plugin. Install it: \(SessionPlugin.page)")
    }
    guard version.bytewise.split(separator: ".").compactMap({ Int($0) }).lexicographicallyPrecedes(Self.oldestPlugin)
    else { return }
    throw Failure(
      "the tunnel needs version \(Self.oldestPlugin.joined(by: ".")) or later of the Session Manager plugin, but you have \(version). "
        + "Upgrade it: \(SessionPlugin.page)"
    )
  }

  /// Saves the user's settings for the tunnel, and returns their directory.
  private func saveClientFiles(
    of user: String,
    for tunnel: ClusterDescription.Tunnel,
    in inventory: Inventory,
    context: Context
  ) throws -> String {
    // Fetching the settings runs a command on a node, which the developer's policy denies.
    let trial: ProcessResult = try context.run("true", on: context.runningMember(in: inventory), seconds: 30)
    var files: ClientFiles =
      trial.errorText.bytewise.contains("AccessDenied") && !trial.isSuccess
      ? try savedFiles(of: user, in: context)
      : try ClientFiles.fetch(
        of: user,
        for: tunnel.bootstrapServers,
        from: try context.servingMember(in: inventory),
        in: inventory,
        context: context
      )
    files.edit(ClientFiles.javaName, servers: tunnel.bootstrapServers, adding: TunnelInstructions.javaSetting)
    files.edit(
      ClientFiles.librdkafkaName,
      servers: tunnel.bootstrapServers,
      adding: TunnelInstructions.librdkafkaSetting
    )
    let directory: String = try files.save(in: context.directory, subdirectory: "tunnel")
    return canonicalPath(of: directory) ?? directory
  }

  private func savedFiles(of user: String, in context: Context) throws -> ClientFiles {
    let advice: String =
      "an operator must run \(context.script) connect \(user), and give you the directory \(context.directory.path(of: ClientFiles.directory(of: user)))"
    guard let files: ClientFiles = try ClientFiles(of: user, savedIn: context.directory),
      try SavedCertificate(of: user, in: context)?.hasExpired != true
    else {
      throw Failure(
        "the client settings of \(user) are missing or have expired. With the developer's policy, \(advice)."
      )
    }
    context.console.log(
      "Using the saved client settings, because you may not fetch the current ones. If Kafka rejects them, \(advice)."
    )
    return files
  }
}
