import Platform
import Verification

extension Tool {
  /// Runs the program without a shell, and kills it after `seconds`.
  func run(_ arguments: [String], seconds: Int) throws(FileError) -> ProcessResult {
    do {
      return try ChildProcess(ProcessRequest(name, arguments)).finish(seconds: seconds)
    } catch {
      throw error.isMissing
        ? FileError("run", name, code: error.code, because: "it isn't installed; \(installation)") : error
    }
  }
}
