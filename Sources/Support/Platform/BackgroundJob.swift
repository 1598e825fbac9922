import Dispatch
import Synchronization

/// Blocking work on a thread of its own, such as waiting for a program.
///
/// Swift's tasks share one thread for each core, which such work would use up. No job outlives its owner's reference to it.
package final class BackgroundJob<Value: Sendable, Failure: Error> {
  private final class Outcome: Sendable {
    let result: Mutex<Result<Value, Failure>?> = Mutex(nil)
  }

  private let group: DispatchGroup = DispatchGroup()
  private let outcome: Outcome = Outcome()

  package init(_ work: @escaping @Sendable () throws(Failure) -> Value) {
    DispatchQueue(label: "job").async(group: group) { [outcome] in
      let result: Result<Value, Failure> = Result(catching: work)
      outcome.result.withLock { $0 = result }
    }
  }

  deinit { group.wait() }

  package var isFinished: Bool { finishes(withinSeconds: 0) }

  package func finishes(withinSeconds seconds: Int) -> Bool {
    group.wait(timeout: .now() + .seconds(seconds)) == .success
  }

  /// Waits for the work, and returns its result or throws its error.
  package func value() throws(Failure) -> Value {
    group.wait()
    guard let result: Result<Value, Failure> = outcome.result.withLock({ $0 }) else {
      preconditionFailure("a finished job has a result")
    }
    return try result.get()
  }
}

/// Runs `action` twice a second on another thread, until `work` has ended.
package func repeating<Value>(_ action: @escaping @Sendable () -> Void, during work: () throws -> Value) rethrows
  -> Value
{
  let end: DispatchSemaphore = DispatchSemaphore(value: 0)
  let job: BackgroundJob<Void, Never> = BackgroundJob {
    while end.wait(timeout: .now() + .milliseconds(500)) == .timedOut { action() }
  }
  defer {
    end.signal()
    job.value()
  }
  return try work()
}

/// Lets only so many threads do something at the same time.
package struct Slots: Sendable {
  private let free: DispatchSemaphore

  package init(count: Int) { free = DispatchSemaphore(value: count) }

  package func withOne<Value>(_ work: () throws -> Value) rethrows -> Value {
    free.wait()
    defer { free.signal() }
    return try work()
  }
}

extension Sequence where Element: Sendable {
  /// Transforms up to `limit` elements at a time, and keeps their order.
  package func concurrentMap<Value: Sendable, Failure: Error>(
    limit: Int = 32,
    _ transform: @escaping @Sendable (Element) throws(Failure) -> Value
  ) throws(Failure) -> [Value] {
    let slots: DispatchSemaphore = DispatchSemaphore(value: limit)
    let jobs: [BackgroundJob<Value, Failure>] = map { element in
      slots.wait()
      return BackgroundJob { () throws(Failure) in
        defer { slots.signal() }
        return try transform(element)
      }
    }
    return try jobs.map { job throws(Failure) in try job.value() }
  }
}
