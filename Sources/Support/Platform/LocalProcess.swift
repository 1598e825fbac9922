#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// A process on this machine.
package struct LocalProcess {
  package let id: Int32

  package init(id: Int32) { self.id = id }

  package static var current: LocalProcess { LocalProcess(id: getpid()) }

  package var isRunning: Bool { kill(id, 0) == 0 }

  /// Where process ids have a meaning: the host's name, and on Linux its PID namespace, which differs between containers.
  package static var machine: String {
    var (host, namespace): ([CChar], [CChar]) = (Array(repeating: 0, count: 256), Array(repeating: 0, count: 256))
    _ = unsafe gethostname(&host, host.count - 1)
    _ = unsafe readlink("/proc/self/ns/pid", &namespace, namespace.count - 1)
    return [host, namespace].map { String(decoding: $0.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self) }
      .filter { !$0.isEmpty }.joined(separator: " ")
  }
}
