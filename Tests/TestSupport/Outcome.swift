package import Foundation

#if os(Linux)
  import CSpawn
#endif

/// The exit status and output of a process.
package struct Outcome: Equatable {
  /// The exit status, or the number of the signal that killed the process.
  package let status: Int32
  /// Standard output.
  package let bytes: Data
  /// Standard error.
  package let errors: String

  package init(status: Int32, bytes: Data, errors: String) {
    self.status = status
    self.bytes = bytes
    self.errors = errors
  }

  /// Standard output as text.
  package var output: String { String(decoding: bytes, as: UTF8.self) }
}

extension Outcome {
  /// Runs the program at a path and waits for it.
  ///
  /// With `merging`, standard error goes to standard output.
  ///
  /// Foundation's `Process` polls for the child's exit, which takes longer than most of these programs run. It also passes on
  /// the signal mask of Swift's threads, so `timeout` would not work in the child.
  package init(
    of command: [String],
    environment: [String: String],
    in directory: String,
    input: Data = Data(),
    merging: Bool = false
  ) throws {
    // Files instead of pipes, which could fill up.
    let files = try (0..<3).map { _ in try TemporaryFile() }
    try files[0].write(input)

    var actions = unsafe posix_spawn_file_actions_t()
    var attributes = posix_spawnattr_t()
    unsafe posix_spawn_file_actions_init(&actions)
    unsafe posix_spawnattr_init(&attributes)
    defer {
      unsafe posix_spawn_file_actions_destroy(&actions)
      unsafe posix_spawnattr_destroy(&attributes)
    }
    unsafe posix_spawn_file_actions_addchdir_np(&actions, directory)
    for (stream, file) in [files[0], files[1], merging ? files[1] : files[2]].enumerated() {
      unsafe posix_spawn_file_actions_adddup2(&actions, file.descriptor, Int32(stream))
    }
    var flags = POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF
    #if os(macOS)
      flags |= POSIX_SPAWN_CLOEXEC_DEFAULT
    #else
      unsafe posix_spawn_file_actions_addclosefrom_np(&actions, 3)
    #endif
    unsafe posix_spawnattr_setflags(&attributes, Int16(flags))
    var signals = sigset_t()
    unsafe sigemptyset(&signals)
    unsafe posix_spawnattr_setsigmask(&attributes, &signals)
    unsafe sigaddset(&signals, SIGPIPE)
    unsafe posix_spawnattr_setsigdefault(&attributes, &signals)

    let arguments = unsafe command.map { unsafe strdup($0) } + [nil]
    let variables = unsafe environment.map { unsafe strdup("\($0)=\($1)") } + [nil]
    defer { unsafe (arguments + variables).forEach { unsafe free($0) } }
    var child = pid_t()
    let error = unsafe posix_spawn(&child, command[0], &actions, &attributes, arguments, variables)
    guard error == 0 else { throw POSIXError(POSIXErrorCode(rawValue: error) ?? .ENOENT) }
    var status: Int32 = 0
    while unsafe waitpid(child, &status, 0) == -1 && errno == EINTR {}
    self.init(
      // WIFSIGNALED, WTERMSIG and WEXITSTATUS are macros, which Swift does not import.
      status: status & 0x7f == 0 ? status >> 8 & 0xff : status & 0x7f,
      bytes: try files[1].read(),
      errors: String(decoding: try files[2].read(), as: UTF8.self)
    )
  }

  @safe private final class TemporaryFile {
    private let file: UnsafeMutablePointer<FILE>
    var descriptor: Int32 { unsafe fileno(file) }

    init() throws {
      guard let file = unsafe tmpfile() else { throw POSIXError(POSIXErrorCode(rawValue: errno) ?? .EIO) }
      unsafe self.file = unsafe file
    }

    deinit { unsafe fclose(file) }

    func write(_ data: Data) throws {
      let handle = FileHandle(fileDescriptor: descriptor)
      try handle.write(contentsOf: data)
      try handle.seek(toOffset: 0)
    }

    func read() throws -> Data {
      let handle = FileHandle(fileDescriptor: descriptor)
      try handle.seek(toOffset: 0)
      return try handle.readToEnd() ?? Data()
    }
  }
}
