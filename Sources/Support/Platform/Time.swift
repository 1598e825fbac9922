#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// A monotonic clock, in milliseconds.
package func uptime() -> Int {
  var time: timespec = timespec()
  unsafe clock_gettime(CLOCK_MONOTONIC, &time)
  return time.tv_sec * 1_000 + time.tv_nsec / 1_000_000
}

package func pause(_ milliseconds: Int) { _ = poll(nil, 0, Int32(milliseconds)) }
