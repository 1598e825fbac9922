import Synchronization

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// SIGINT, SIGTERM or SIGHUP as an error, so that every caller cleans up as it does after a failure.
package struct Interruption: Error {
  private static let number: Atomic<Int32> = Atomic(0)

  package init() {}

  /// From now on, these signals no longer end the process, but set `current`.
  ///
  /// One that is ignored, as under `nohup`, stays so.
  package static func catchSignals() {
    // A signal handler must not be the first to use a lazy variable.
    number.store(0, ordering: .relaxed)
    for caught in [SIGINT, SIGTERM, SIGHUP] {
      let previous: sig_t? = signal(caught) { Interruption.number.store($0, ordering: .relaxed) }
      if unsafe unsafeBitCast(previous, to: Int.self) == unsafeBitCast(SIG_IGN, to: Int.self) {
        _ = signal(caught, SIG_IGN)
      }
    }
  }

  package static var current: Interruption? { number.load(ordering: .relaxed) == 0 ? nil : Interruption() }

  /// Forgets a Ctrl-C on the terminal, which the children in the foreground have received too.
  static func ignoreOneFromKeyboard() {
    if isatty(STDIN_FILENO) == 1 { _ = number.compareExchange(expected: SIGINT, desired: 0, ordering: .relaxed) }
  }
}
