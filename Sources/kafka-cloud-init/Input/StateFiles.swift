import Diagnostics
import Operations
import Platform
import State

extension PreviousState {
  /// Reads a cluster's output directory, which need not exist.
  init(directory: String) {
    // A directory that can't be listed may record a launch, which --not-launched must not ignore.
    var (entries, failure): ([String], FileError?) = ([History.launchedPath], nil)
    do throws(FileError) { entries = try names(in: directory) } catch {
      if error.isMissing { entries = [] }
      failure = error
    }
    self = StateLoader.load(directory) { path in
      path.isEmpty ? entries : (try? names(in: "\(directory)/\(path)")) ?? []
    } read: { path in
      do throws(FileError) {
        // A directory that can't be listed is not empty.
        if let failure { throw failure }
        return .success(try readFile("\(directory)/\(path)", .regular))
      } catch {
        return error.isMissing ? nil : .failure(Diagnostic(error, at: nil))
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
    let names = kind(at: directory) == nil ? [] : try Platform.names(in: directory)
    self.init(manifest: kind(at: manifest) == nil ? nil : try readFile(manifest, .regular), names: names) { path in
      try? readFile("\(directory)/\(path)", .regular)
    }
  }
}
