import Synchronization
import Text

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// A running program, whose pipes are served while its owner waits for it.
package final class ChildProcess {
  /// A program that writes more than this many bytes to a captured stream is killed.
  private static let maxBytes: Int = 64 << 20
  /// A program that another thread starts must not inherit a pipe before that is marked to be closed.
  private static let startLock: Mutex<Void> = Mutex(())
  /// Runs its arguments, and ends its process group once its input closes, which the kernel does even if this process is killed.
  private static let watchdog: String = #"exec 3<&0; { read -r _ <&3; kill -TERM 0; } & exec "$@" < /dev/null 3<&-"#

  private var id: pid_t = 0
  private let hasOwnGroup: Bool
  /// This process's ends of the pipes, by the child's descriptor.
  private var pipes: [Int32: Int32] = [:]
  private var unsent: ArraySlice<UInt8> = []
  private var received: [Int32: [UInt8]] = [:]
  private var result: ProcessResult?

  /// Starts a program.
  package init(_ request: ProcessRequest) throws(FileError) {
    hasOwnGroup = request.hasOwnGroup
    // If this process has inherited that SIGCHLD is ignored, the kernel discards exit statuses (waitpid(2), "Notes").
    _ = signal(SIGCHLD, SIG_DFL)
    let words: [String] =
      (hasOwnGroup ? ["/bin/sh", "-c", Self.watchdog, "sh"] : []) + [request.program] + request.arguments
    let isPiped: [Bool] = [request.input != .inherited, request.output == .captured, request.errors == .captured]
    let code: Int32 = Self.startLock.withLock { _ in
      var childEnds: [Int32: Int32] = [:]
      defer { for end in childEnds.values { close(end) } }
      for stream in [STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO] where isPiped[Int(stream)] {
        var ends: [Int32] = [0, 0]
        guard unsafe pipe(&ends) == 0 else { return errno }
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        (childEnds[stream], pipes[stream]) = stream == STDIN_FILENO ? (ends[0], ends[1]) : (ends[1], ends[0])
      }
      let redirection: [Int32: Int32] = request.output == .toErrors ? [STDOUT_FILENO: STDERR_FILENO] : [:]
      return spawn(words, adding: request.environment, streams: childEnds.merging(redirection) { $1 })
    }
    if code != 0 { throw FileError("run", request.program, code: code) }
    for end in pipes.values { _ = fcntl(end, F_SETFL, O_NONBLOCK) }
    if case .bytes(let bytes) = request.input { unsent = bytes[...] }
    sendInput()
  }

  deinit { for end in pipes.values { close(end) } }

  /// What the program has written so far, to both streams.
  package var textSoFar: String {
    String(decoding: received[STDOUT_FILENO, default: []] + received[STDERR_FILENO, default: []], as: UTF8.self)
  }

  package enum Signal {
    case interrupt, terminate, kill
  }

  package func send(_ signal: Signal) {
    // The id of a process that has been waited for may be reused. The watchdog keeps that of a group.
    guard result == nil || hasOwnGroup else { return }
    let numbers: [Signal: Int32] = [.interrupt: SIGINT, .terminate: SIGTERM, .kill: SIGKILL]
    kill(hasOwnGroup ? -id : id, numbers[signal] ?? 0)
  }

  /// Waits for the program to exit; nil if it is still running afterwards.
  @discardableResult
  package func wait(milliseconds: Int) -> ProcessResult? {
    let deadline: Int = uptime() + milliseconds
    while result == nil {
      var status: Int32 = 0
      let hasExited: Bool = unsafe waitpid(id, &status, WNOHANG) == id
      // A grandchild may keep a pipe open, so don't wait for the end of the output.
      for stream in [STDOUT_FILENO, STDERR_FILENO] { receive(stream) }
      sendInput()
      if hasExited {
        // Swift can't import the macros WIFEXITED and WEXITSTATUS.
        let code: Int32 = status & 0x7F == 0 ? (status >> 8) & 0xFF : 128 + status & 0x7F
        result = ProcessResult(
          status: code,
          output: received[STDOUT_FILENO] ?? [],
          errors: received[STDERR_FILENO] ?? []
        )
      } else if uptime() >= deadline {
        break
      } else {
        waitForPipes(milliseconds: deadline - uptime())
      }
    }
    return result
  }

  /// Waits for the program to exit, and kills it if it doesn't.
  package func finish(seconds: Int) -> ProcessResult {
    if let result: ProcessResult = wait(milliseconds: seconds * 1_000) { return result }
    send(.kill)
    let killed: ProcessResult? = wait(milliseconds: 5_000)
    return ProcessResult(status: nil, output: killed?.output ?? [], errors: killed?.errors ?? [])
  }

  private func waitForPipes(milliseconds: Int) {
    var events: [pollfd] = pipes.filter { $0.key != STDIN_FILENO || !unsent.isEmpty }.map {
      pollfd(fd: $0.value, events: Int16($0.key == STDIN_FILENO ? POLLOUT : POLLIN), revents: 0)
    }
    // poll(2) can't report an exit, which follows shortly once a program has closed its pipes.
    let limit: Int = events.isEmpty && !received.isEmpty ? 1 : 20
    _ = unsafe poll(&events, nfds_t(events.count), Int32(max(0, min(milliseconds, limit))))
  }

  private func receive(_ stream: Int32) {
    var chunk: [UInt8] = [UInt8](repeating: 0, count: 1 << 16)
    // A pipe holds less than this, and a program that writes without end must not keep its owner here.
    for _ in 0..<16 {
      guard let end: Int32 = pipes[stream] else { return }
      let count: Int = unsafe read(end, &chunk, chunk.count)
      if count < 0 && (errno == EAGAIN || errno == EINTR) { return }
      received[stream, default: []] += chunk.prefix(max(0, count))
      let isTooLong: Bool = received[stream, default: []].count > Self.maxBytes
      if isTooLong { send(.kill) }
      if count <= 0 || isTooLong { closePipe(stream) }
    }
  }

  private func sendInput() {
    guard let end: Int32 = pipes[STDIN_FILENO], !hasOwnGroup else { return }
    let count: Int = unsafe unsent.withUnsafeBytes { unsafe write(end, $0.baseAddress, $0.count) }
    if count < 0 && (errno == EAGAIN || errno == EINTR) { return }
    // A program may exit without reading all of its input.
    unsent = count < 0 ? [] : unsent.dropFirst(count)
    if unsent.isEmpty { closePipe(STDIN_FILENO) }
  }

  private func closePipe(_ stream: Int32) { if let end: Int32 = pipes.removeValue(forKey: stream) { close(end) } }

  /// Returns 0, or the number of the error.
  private func spawn(_ words: [String], adding variables: [String: String], streams: [Int32: Int32]) -> Int32 {
    #if canImport(Darwin)
      var actions: posix_spawn_file_actions_t?
      var attributes: posix_spawnattr_t?
    #else
      var actions: posix_spawn_file_actions_t = unsafe posix_spawn_file_actions_t()
      var attributes: posix_spawnattr_t = posix_spawnattr_t()
    #endif
    unsafe posix_spawn_file_actions_init(&actions)
    unsafe posix_spawnattr_init(&attributes)
    defer {
      unsafe posix_spawn_file_actions_destroy(&actions)
      unsafe posix_spawnattr_destroy(&attributes)
    }
    for (stream, end) in streams { unsafe posix_spawn_file_actions_adddup2(&actions, end, stream) }
    // The child would inherit that this process ignores SIGPIPE, and that its worker threads block all signals.
    var signals: sigset_t = sigset_t()
    unsafe sigemptyset(&signals)
    unsafe posix_spawnattr_setsigmask(&attributes, &signals)
    unsafe sigaddset(&signals, SIGPIPE)
    unsafe posix_spawnattr_setsigdefault(&attributes, &signals)
    let flags: Int32 = POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK | (hasOwnGroup ? POSIX_SPAWN_SETPGROUP : 0)
    unsafe posix_spawnattr_setflags(&attributes, Int16(flags))
    let settings: [String] = environment().merging(variables) { $1 }.map { "\($0)=\($1)" }
    let lists: [[UnsafeMutablePointer<CChar>?]] = unsafe [words, settings].map { list in
      unsafe list.map { unsafe strdup($0) } + [nil]
    }
    defer { unsafe lists.joined().forEach { unsafe free($0) } }
    return unsafe posix_spawnp(&id, words[0], &actions, &attributes, lists[0], lists[1])
  }
}

/// The environment variables of this process.
package func environment() -> [String: String] {
  var variables: [String: String] = [:]
  var index: Int = 0
  while let entry: UnsafeMutablePointer<CChar> = unsafe environ[index] {
    let text: String = unsafe String(cString: entry)
    let name: Substring = text.prefix(before: "=")
    variables[String(name)] = text.removingPrefix("\(name)=").map(String.init)
    index += 1
  }
  return variables
}
