import Text

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// An error from reading or writing a file.
package struct FileError: Error {
  /// The verb that follows "can't" in the message.
  package let action: String
  package let path: String
  package let code: Int32
  package let reason: String
  /// What the user can do, if the reason doesn't say that.
  package var help: String?

  package var isTooLarge: Bool { code == EFBIG }
  package var isMissing: Bool { code == ENOENT || code == ENOTDIR }

  /// Creates an error for a failed file operation.
  ///
  /// `code` defaults to `errno`, and `reason` defaults to the `strerror` text for the code.
  package init(_ action: String, _ path: String, code: Int32? = nil, because reason: String? = nil) {
    let code: Int32 = code ?? errno
    self.action = action
    self.path = path
    self.code = code
    self.reason = if let reason { reason } else { unsafe String(cString: strerror(code)) }
  }
}

/// The file size limit in bytes, far above the size of any profile or compose file.
private let largestFile = 16 << 20

/// Which kinds of file `readFile` accepts.
package enum ReadableKind {
  /// Regular files only.
  case regular
  /// Regular files and symbolic links to them.
  case linked
  /// Regular files, symbolic links and shell pipes such as `<(command)`.
  ///
  /// Use this only for paths given on the command line.
  case piped
}

/// Reads a file, or standard input for `-`.
///
/// The file type is checked before opening: a FIFO would block forever, and opening some devices has side effects.
package func readFile(_ path: String, _ kind: ReadableKind) throws(FileError) -> [UInt8] {
  if path == "-" { return try readAll(STDIN_FILENO, path) }
  var status = stat()
  guard unsafe (kind == .regular ? lstat : stat)(path, &status) == 0 else { throw FileError("read", path) }
  let isPipe = kind == .piped && status.st_mode & S_IFMT == S_IFIFO && isOpenDescriptor(path)
  if !isPipe { try requireRegular(status, path) }
  // Open the file without blocking, in case it was replaced by a FIFO or a device after the check above.
  let safeFlags = O_NONBLOCK | O_NOCTTY | (kind == .regular ? O_NOFOLLOW : 0)
  let descriptor = unsafe open(path, O_RDONLY | O_CLOEXEC | (isPipe ? 0 : safeFlags))
  guard descriptor >= 0 else { throw FileError("read", path) }
  defer { close(descriptor) }
  guard unsafe fstat(descriptor, &status) == 0 else { throw FileError("read", path) }
  if !isPipe { try requireRegular(status, path) }
  return try readAll(descriptor, path)
}

/// Whether the path names a file descriptor that is already open.
private func isOpenDescriptor(_ path: String) -> Bool {
  path == "/dev/stdin" || path.bytewise.hasPrefix("/dev/fd/") || path.bytewise.hasPrefix("/proc/self/fd/")
}

private func requireRegular(_ status: stat, _ path: String) throws(FileError) {
  let found: String
  switch status.st_mode & S_IFMT {
  case S_IFREG:
    if status.st_size > largestFile { throw FileError("read", path, code: EFBIG) }
    return
  case S_IFDIR: throw FileError("read", path, code: EISDIR)
  case S_IFIFO: found = "named pipe"
  case S_IFSOCK: found = "socket"
  case S_IFLNK: found = "symbolic link"
  default: found = "device"
  }
  throw FileError("read", path, code: EINVAL, because: "it is a \(found), and only regular files are read")
}

private func readAll(_ descriptor: Int32, _ path: String) throws(FileError) -> [UInt8] {
  var bytes: [UInt8] = []
  var chunk = [UInt8](repeating: 0, count: 1 << 16)
  while true {
    let count = unsafe chunk.withUnsafeMutableBytes { unsafe read(descriptor, $0.baseAddress, $0.count) }
    if count == 0 { return bytes }
    if count < 0 {
      if errno == EINTR { continue }
      throw FileError("read", path)
    }
    bytes += chunk[..<count]
    if bytes.count > largestFile { throw FileError("read", path, code: EFBIG) }
  }
}

func writeAll(_ bytes: [UInt8], to descriptor: Int32, path: String) throws(FileError) {
  var start = 0
  while start < bytes.count {
    let count = unsafe bytes.withUnsafeBytes {
      unsafe write(descriptor, $0.baseAddress?.advanced(by: start), $0.count - start)
    }
    if count < 0 {
      if errno == EINTR { continue }
      throw FileError("write", path)
    }
    start += count
  }
}

package func writeOutput(_ bytes: [UInt8]) throws(FileError) {
  try writeAll(bytes, to: STDOUT_FILENO, path: "standard output")
}

/// Writes to standard error, ignoring failures because there is nowhere left to report them.
package func writeErrors(_ text: String) {
  try? writeAll(Array(text.utf8), to: STDERR_FILENO, path: "standard error")
}

/// Creates a file.
///
/// Fails if the file already exists, and leaves none if it can't be written whole.
package func writeFile(_ bytes: [UInt8], to path: String, isExecutable: Bool = false, isPrivate: Bool = false)
  throws(FileError)
{
  let mode: mode_t = (isExecutable ? 0o777 : 0o666) & (isPrivate ? 0o700 : 0o777)
  let descriptor = unsafe open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode)
  guard descriptor >= 0 else { throw FileError("write", path) }
  var failure: FileError?
  do throws(FileError) { try writeAll(bytes, to: descriptor, path: path) } catch { failure = error }
  // Check the result of `close`, because some file systems report a full disk only then.
  if close(descriptor) != 0 && failure == nil { failure = FileError("write", path) }
  guard let failure else { return }
  unsafe unlink(path)
  throw failure
}

/// Creates a directory and any missing parents.
///
/// - Returns: the directories created, outermost first.
@discardableResult
package func makeDirectory(_ path: String, isPrivate: Bool = false) throws(FileError) -> [String] {
  let mode: mode_t = isPrivate ? 0o700 : 0o777
  if unsafe mkdir(path, mode) == 0 { return [path] }
  if errno == EEXIST {
    var status = stat()
    if unsafe stat(path, &status) == 0 && status.st_mode & S_IFMT == S_IFDIR { return [] }
    throw FileError("create directory", path, code: ENOTDIR)
  }
  guard errno == ENOENT, let slash = path.utf8.lastIndex(of: UInt8(ascii: "/")), slash > path.startIndex else {
    throw FileError("create directory", path)
  }
  let outer = try makeDirectory(String(path[..<slash]), isPrivate: isPrivate)
  if unsafe mkdir(path, mode) == 0 { return outer + [path] }
  if errno == EEXIST { return outer }
  let error = FileError("create directory", path)
  for directory in outer.reversed() { unsafe rmdir(directory) }
  throw error
}

package enum FileKind {
  case directory
  /// Anything else, including a symbolic link.
  case other
}

/// The type of the file at a path, without following symbolic links; nil if nothing is there.
package func kind(at path: String) -> FileKind? {
  var status = stat()
  guard unsafe lstat(path, &status) == 0 else { return nil }
  return status.st_mode & S_IFMT == S_IFDIR ? .directory : .other
}

/// The sorted entries of a directory; empty if it does not exist.
package func names(in directory: String) throws(FileError) -> [String] {
  guard let stream = unsafe opendir(directory) else {
    if errno == ENOENT { return [] }
    throw FileError("read directory", directory)
  }
  defer { unsafe closedir(stream) }
  var names: [String] = []
  errno = 0
  while let entry = unsafe readdir(stream) {
    let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) {
      unsafe $0.withMemoryRebound(to: CChar.self, capacity: Int(NAME_MAX) + 1) { unsafe String(cString: $0) }
    }
    if name != "." && name != ".." { names.append(name) }
    errno = 0
  }
  if errno != 0 { throw FileError("read directory", directory) }
  return names.sorted()
}

/// The sorted relative paths of all files below a directory.
package func files(below directory: String) throws(FileError) -> [String] {
  var files: [String] = []
  // Only root can read this directory of a file system.
  for name in try names(in: directory) where name != "lost+found" {
    let path = "\(directory)/\(name)"
    files += kind(at: path) == .directory ? try Platform.files(below: path).map { "\(name)/\($0)" } : [name]
  }
  return files
}

/// Removes a file or directory tree, if it exists, even if its directories are read-only.
package func remove(_ path: String) throws(FileError) {
  guard let kind: FileKind = kind(at: path) else { return }
  if kind == .directory {
    _ = unsafe chmod(path, 0o700)
    for name in try names(in: path) { try remove("\(path)/\(name)") }
  }
  if unsafe (kind == .directory ? rmdir : unlink)(path) != 0 { throw FileError("remove", path) }
}

/// Whether no file can be renamed between a directory and its parent.
package func isMountPoint(_ directory: String) -> Bool {
  var (own, parent): (stat, stat) = (stat(), stat())
  guard unsafe stat(directory, &own) == 0, unsafe stat("\(directory)/..", &parent) == 0 else { return false }
  // A bind mount may have its parent's device. Linux compares the mounts before it looks at the names, and never renames `.`.
  return unsafe own.st_dev != parent.st_dev || rename("\(directory)/.", "\(directory)/../.") != 0 && errno == EXDEV
}

/// The absolute path without symbolic links; nil if there is no such file.
package func canonicalPath(of path: String) -> String? {
  guard let resolved = unsafe realpath(path, nil) else { return nil }
  defer { unsafe free(resolved) }
  return unsafe String(cString: resolved)
}
