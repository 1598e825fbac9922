import Synchronization

/// A value that the first of several threads computes for all.
final class Once<Value: Sendable>: Sendable {
  private let stored: Mutex<Value?> = Mutex(nil)

  func value(_ compute: () throws -> Value) rethrows -> Value {
    try stored.withLock { stored in
      let value: Value = try stored ?? compute()
      stored = value
      return value
    }
  }
}

/// Like `Once`, for each key.
final class Memo<Key: Hashable & Sendable, Value: Sendable>: Sendable {
  private let stored: Mutex<[Key: Once<Value>]> = Mutex([:])

  func value(for key: Key, _ compute: () throws -> Value) rethrows -> Value {
    let once: Once<Value> = stored.withLock { stored in
      let once: Once<Value> = stored[key] ?? Once()
      stored[key] = once
      return once
    }
    return try once.value(compute)
  }
}
