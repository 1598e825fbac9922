import Diagnostics
import State

extension PreviousState {
  /// Reads a cluster's output directory, which need not exist.
  init(directory: String) {
    self = StateLoader.load(directory) { path in
      (try? names(in: "\(directory)/\(path)")) ?? []
    } read: { path in
      let path = "\(directory)/\(path)"
      if kind(at: path) == nil { return nil }
      do throws(FileError) {
        return .success(try readFile(path, .regular))
      } catch {
        return .failure(Diagnostic(error, at: nil))
      }
    }
  }
}

extension GeneratedFileSet {
  /// Reads the previous output in a directory.
  ///
  /// Throws if the directory can't be read. Without its contents, there is no way to tell generated files from the user's files.
  init(in directory: String) throws(FileError) {
    let manifest = "\(directory)/\(RenderManifest.path)"
    let names = kind(at: directory) == nil ? [] : try kafka_cloud_init.names(in: directory)
    self.init(manifest: kind(at: manifest) == nil ? nil : try readFile(manifest, .regular), names: names) { path in
      try? readFile("\(directory)/\(path)", .regular)
    }
  }
}
