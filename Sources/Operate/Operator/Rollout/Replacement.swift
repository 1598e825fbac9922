import AWS
import Operations
import Platform

/// Replaces a broker's instance, once all other brokers are in sync.
struct Replacement: Applying {
  let execution: Execution
  let launcher: InstanceLauncher?

  /// The advice is for a timeout before and after the termination.
  func run(for broker: Int, advice: String? = nil, adviceAfterwards: String) throws {
    let old: Member? = try memberIfAny(of: broker)
    if let old {
      try terminate(old, of: broker, advice: advice)
      try execution.waitForTermination(of: [old.id])
    }
    try start(broker, isInGroup: old?.group != nil, advice: adviceAfterwards)
  }

  /// Gives the broker the instance or the volume that it lacks, and waits until the cluster is healthy.
  func start(_ broker: Int, isInGroup: Bool, advice: String) throws {
    // An Auto Scaling group launches the successor, even one that the user has created.
    if !isInGroup { try launcher?.launch([broker], in: execution) }
    console.progress.show("waiting for the new instance. This takes several minutes.", of: broker)
    try HealthWait(in: execution, advice: advice).run(showing: [broker])
    guard try changesAddress(of: broker),
      let listener: ClusterDescription.Clients.InstanceListener = cluster.clients.instanceListener
    else { return }
    console.log("The bootstrap address is now \(try inventory.servers(of: listener)). Update your clients.")
  }

  private func terminate(_ old: Member, of broker: Int, advice: String?) throws {
    try execution.plan.require(.terminate, on: [old.id])
    try HealthWait(in: execution, advice: advice).run(
      without: broker,
      hint:
        "Only if status shows that broker \(broker) is down too, terminate \(old.id) in the EC2 console and run \(script) launch. Its data volume is kept."
    )
    let current: [Member] = inventory.members(among: [old.id])
    try checkGroupsReplace(current)
    try launcher?.prepareSuccessors(of: current, in: execution)
    console.progress.show("stopping Kafka and terminating \(old.id)", of: broker)
    let result: ProcessResult = try execution.stopKafka(on: old)
    if result.isRefused {
      try context.confirm(
        Plan.Question("AWS refused the request to stop Kafka. Terminate the instance anyway?", answeredBy: nil)
      )
    }
    if !result.isSuccess {
      console.log("Could not stop Kafka. Terminating the instance without a controlled shutdown.")
    }
    try aws.terminate([old.id], under: execution.plan)
  }
}

extension Execution {
  /// A controlled shutdown, before the instance is terminated; prints its errors.
  func stopKafka(on member: Member) throws -> ProcessResult {
    let result: ProcessResult = try context.run("sudo systemctl stop kafka-node", on: member, seconds: 600)
    result.errorText.lines.forEach(console.log)
    return result
  }
}

extension Situated {
  /// Throws unless a new instance would get the broker's data volume.
  func checkIsReplaceable(_ broker: Int) throws {
    try checkZones(of: volume(of: broker).map { [(broker, $0)] } ?? [])
    guard let member: Member = try memberIfAny(of: broker), member.group != nil, !cluster.dataVolume.isClaimed else {
      return
    }
    throw Failure(
      "the Auto Scaling group would give the new instance a blank volume, because data.claim is false. If every partition has another replica, "
        + "run: aws autoscaling terminate-instance-in-auto-scaling-group --region \(context.region) --no-should-decrement-desired-capacity "
        + "--instance-id \(member.id)"
    )
  }

  func checkHasVolume(_ broker: Int) throws(Failure) {
    guard inventory.dataVolumes(of: broker).isEmpty else { return }
    throw Failure("no data volume found for broker \(broker). Run \(script) replace \(broker) first.")
  }

  /// Whether clients must learn the address of the broker's next instance.
  func changesAddress(of broker: Int) throws -> Bool {
    guard let host: ClusterDescription.Clients.InstanceListener.Host = cluster.clients.instanceListener?.host else {
      return false
    }
    return try [.publicAddress, .publicName].contains(host)
      || cluster.node(broker).flatMap { try context.files.launchTemplate(of: $0).fixedAddress } == nil
  }
}
