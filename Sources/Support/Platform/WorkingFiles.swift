#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Creates a directory that only the user can read, with a random suffix after `prefix`.
package func makeTemporaryDirectory(prefix: String) throws(FileError) -> String {
  var template: [CChar] = Array("\(prefix)XXXXXX".utf8CString)
  guard unsafe mkdtemp(&template) != nil else { throw FileError("create directory", prefix) }
  return String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
}

/// Replaces a file in one step, so that a reader never sees a part of it, and a symbolic link there is not followed.
package func replaceFile(at path: String, with bytes: [UInt8], isPrivate: Bool) throws(FileError) {
  let new: String = "\(path).\(getpid()).new"
  try writeFile(bytes, to: new, isPrivate: isPrivate)
  if unsafe rename(new, path) == 0 { return }
  let error: FileError = FileError("replace", path)
  try remove(new)
  throw error
}

package func makeSymbolicLink(at path: String, to target: String) throws(FileError) {
  if unsafe symlink(target, path) != 0 { throw FileError("create link", path) }
}

/// Adds to the end of a file, which is created if necessary.
///
/// Unlike a new file, this reaches all of its hard links.
package func append(_ bytes: [UInt8], toFile path: String) throws(FileError) {
  let descriptor: Int32 = unsafe open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o666)
  guard descriptor >= 0 else { throw FileError("write", path) }
  defer { close(descriptor) }
  try writeAll(bytes, to: descriptor, path: path)
}

/// Moves a directory that this user owns.
///
/// Of several processes that try, only one succeeds.
package func claimDirectory(_ path: String, movingTo new: String) -> Bool {
  var status: stat = stat()
  return unsafe lstat(path, &status) == 0 && status.st_uid == getuid() && rename(path, new) == 0
}
