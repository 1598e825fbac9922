package import Platform
import Text
package import YAML

/// A resource in Terraform's state.
package struct TrackedResource: Sendable {
  package let address: String
  package let isTainted: Bool
  package let values: YAMLNode

  package var id: String? { values["id"]?.text }

  /// Its ARN, if that names another account or region.
  ///
  /// The form is `arn:PARTITION:SERVICE:REGION:ACCOUNT:RESOURCE`, and both can be empty (AWS General Reference, "Amazon Resource
  /// Names (ARNs)").
  package func foreignARN(forAccount account: String, region: String) -> String? {
    guard let arn: String = values["arn"]?.text else { return nil }
    let fields: [Substring] = arn.bytewise.split(separator: ":", omittingEmptySubsequences: false)
    return zip(fields.dropFirst(3), [region, account]).contains { !$0.isEmpty && $0 != $1 } ? arn : nil
  }

  /// Its own tag, or else the one that it gives its instances.
  ///
  /// An Auto Scaling group has `tag` blocks, a launch template `tag_specifications`, and all others the map `tags` (the AWS provider's
  /// documentation).
  package func tag(_ key: String) -> String? {
    values["tags", key]?.text ?? values["tag"]?.items.first { $0["key"]?.text == key }?["value"]?.text
      ?? values["tag_specifications"]?.items.compactMap { $0["tags", key]?.text }.first
  }
}

/// A saved plan of Terraform.
package struct TerraformPlan: Sendable {
  package struct Change: Sendable {
    package enum Action: String, Sendable {
      case create = "Create"
      case update = "Update"
      case delete = "Delete"
      case replace = "Replace"
    }

    package let address: String
    package let action: Action
    package let before: YAMLNode?
    package let after: YAMLNode?

    package var destroys: Bool { action == .delete || action == .replace }
  }

  let path: String
  package let changes: [Change]
  /// Whether anything differs, even if only an output or an address.
  package let hasChanges: Bool
}

/// Runs Terraform, and reads its JSON (Terraform's documentation, "JSON Output Format").
package struct TerraformClient: Sendable {
  private let runner: any ProcessRunner
  private let directory: String
  /// Added to the environment of each run.
  package var environment: [String: String] = [:]

  package init(runner: any ProcessRunner, directory: String) { (self.runner, self.directory) = (runner, directory) }

  package func initialize() throws { try run(["init", "-input=false"]) }

  /// The addresses in the state, which needs no provider.
  package func addresses() throws -> [String] {
    try ignoring("No state file was found") { try run(["state", "list"]) }?.outputText.bytewise.split(separator: "\n")
      .map(String.init) ?? []
  }

  /// Omits data sources.
  package func resources() throws -> [TrackedResource] {
    func resources(in module: YAMLNode?) -> [TrackedResource] {
      let own: [TrackedResource] = (module?["resources"]?.items ?? []).filter { $0["mode"]?.text == "managed" }.map {
        TrackedResource(
          address: $0["address"]?.text ?? "",
          isTainted: $0["tainted"]?.text == "true",
          values: $0["values"] ?? .null
        )
      }
      return own + (module?["child_modules"]?.items ?? []).flatMap(resources)
    }
    return resources(in: try show([])["values", "root_module"])
  }

  private func show(_ paths: [String]) throws -> YAMLNode {
    guard let document: YAMLNode = YAMLNode(parsing: try run(["show", "-json"] + paths).outputText),
      document["format_version"]?.text?.bytewise.hasPrefix("1.") == true
    else { throw AWSError(message: "terraform show returned an unexpected reply.") }
    return document
  }

  /// Shows a plan to the user, and saves it; `arguments` take the place of `TF_CLI_ARGS_plan`.
  package func plan(_ options: [String], arguments: String, savingTo path: String) throws -> TerraformPlan {
    let result: ProcessResult = try run(
      ["plan", "-input=false", "-detailed-exitcode", "-out=\(path)"] + options,
      adding: ["TF_CLI_ARGS_plan": arguments],
      isShown: true,
      accepting: [0, 2]
    )
    let changes: [TerraformPlan.Change] = try (show([path])["resource_changes"]?.items ?? []).compactMap { entry in
      let actions: [String] = entry["change", "actions"]?.items.compactMap(\.text) ?? []
      let action: TerraformPlan.Change.Action? =
        switch Set(actions).intersection(["create", "delete", "update"]) {
        case ["create", "delete"]: .replace
        case ["create"]: .create
        case ["update"]: .update
        case []: nil
        default: .delete
        }
      guard let action, entry["mode"]?.text != "data" else { return nil }
      return TerraformPlan.Change(
        address: entry["address"]?.text ?? "",
        action: action,
        before: entry["change", "before"],
        after: entry["change", "after"]
      )
    }
    return TerraformPlan(path: path, changes: changes, hasChanges: result.status == 2)
  }

  /// Throws unless Terraform can read its configuration and the resources.
  package func checkCanPlan(arguments: String) throws {
    try run(["plan", "-input=false", "-refresh-only"], adding: ["TF_CLI_ARGS_plan": arguments])
  }

  package func importResource(_ id: String, as address: String) throws {
    try run(["import", "-input=false", address, id], isShown: true)
  }

  package func untaint(_ address: String) throws { try run(["untaint", address], isShown: true) }

  /// Throws `AWSError`, whose message is empty if the output `isShown`.
  @discardableResult
  func run(
    _ arguments: [String],
    adding variables: [String: String] = [:],
    isShown: Bool = false,
    accepting statuses: [Int32] = [0]
  ) throws -> ProcessResult {
    var request: ProcessRequest = ProcessRequest("terraform", ["-chdir=\(directory)"] + arguments)
    request.environment = environment.merging(variables) { $1 }
    // After one signal Terraform saves its state and releases its lock. After a second, such as the terminal's, it doesn't.
    (request.hasOwnGroup, request.secondsToExit) = (true, 3_600)
    if isShown { (request.output, request.errors) = (.toErrors, .inherited) }
    let result: ProcessResult = try runner.run(request)
    guard statuses.contains(result.status ?? 1) else { throw AWSError(message: result.errorText) }
    return result
  }
}
