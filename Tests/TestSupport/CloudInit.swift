import Foundation
import Testing

/// The command of a Python that has cloud-init's modules, whether they are installed or come from Scripts/unpack-tools.
package let cloudInitPython = [
  "/usr/bin/env", "PYTHONPATH=\(Scratch.checkout.path)/.build/tools/root/usr/lib/python3/dist-packages",
  "/usr/bin/python3",
]

package let hasCloudInit =
  (try? Scratch().execute(cloudInitPython + ["-c", "import cloudinit.user_data"]))?.status == 0

extension Scratch {
  /// The keys that cloud-init's schema rejects or deprecates, as `FILE: invalid KEY` or `FILE: deprecated KEY`.
  ///
  /// `cloud-init schema` exits with 0 for a deprecated key, and its wording differs between versions.
  package func cloudConfigProblems(in files: [String]) throws -> [Substring] {
    let program = """
      import sys, yaml
      from cloudinit.config import schema
      for file in sys.argv[1:]:
          text = open(file).read()
          assert text.startswith("#cloud-config\\n"), file
          try:
              schema.validate_cloudconfig_schema(yaml.safe_load(text), schema.get_schema(), strict=True)
          except schema.SchemaValidationError as error:
              for kind, problems in (("invalid", error.schema_errors), ("deprecated", error.schema_deprecations)):
                  for problem in problems or []: print(f"{file}: {kind} {problem.path}")
      """
    let outcome = try execute(cloudInitPython + ["-c", program] + files)
    try #require(outcome.status == 0, "\(outcome.errors)")
    return outcome.output.split(separator: "\n")
  }
}
