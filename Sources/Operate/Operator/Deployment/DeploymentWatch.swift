import AWS
import Platform

/// Helps a stack or module that blocks until its brokers are up.
///
/// Meanwhile it creates the CA, and prints boot errors before a rollback can terminate the instances.
struct DeploymentWatch: Applying {
  private static let secondsBetweenRounds: Int = 20

  let execution: Execution
  let authority: AuthorityChanges?
  /// Whatever else the brokers need from the command.
  let round: Work

  func run(_ deployment: @escaping @Sendable () throws -> Void) throws {
    let job: BackgroundJob<Void, any Error> = BackgroundJob(deployment)
    let interval: Double = Double(context.effects.timeLimit(atMost: Self.secondsBetweenRounds))
    var (missingCA, lastRound): (AuthorityChanges?, Double) = (authority, context.effects.clock.now)
    while !job.finishes(withinSeconds: 3) {
      context.effects.answers.forget()
      try attempt {
        guard try missingCA?.canCreate() == true else { return }
        try missingCA?.provide(in: execution)
        missingCA = nil
      }
      guard context.effects.clock.now >= lastRound + interval else { continue }
      try attempt {
        try reportBootErrors()
        try round(execution)
      }
      lastRound = context.effects.clock.now
    }
    do {
      try job.value()
    } catch let error as AWSError {
      try attempt(reportBootErrors)
      throw error
    }
  }

  private func reportBootErrors() throws {
    try execution.reload()
    try BootErrors(in: execution).report()
  }

  /// The deployment continues whatever fails here, and the next round tries again.
  private func attempt(_ work: () throws -> Void) throws {
    do {
      try work()
    } catch  where error is AWSError || error is Failure || error is ApprovedPlan.Refusal {
      console.logOnce(Console.message(of: error))
    }
  }
}
